# RSVPs.

meeting-answer-in_person = Буду очно
meeting-answer-online = Буду онлайн
meeting-answer-deputy = Придёт коллега
meeting-answer-declined = Не смогу
meeting-rsvp-saved = <b>Ответ записан: { $name } — «{ $answer }».</b>
    { $title }, { $at }

meeting-colleague-add = Чтобы коллега мог голосовать, добавьте его.
meeting-colleague-ask = Если коллеги ещё нет в списке организации, попросите основного представителя или организаторов добавить: голосовать могут только её представители.

meeting-replies-closed = Собрание уже началось, ответы больше не принимаются.
meeting-answer-impossible = Так принять участие в этом собрании нельзя. Выберите другой ответ.

meeting-nobody-yet = Пока никто не ответил, что придёт.
meeting-observer = { $name } (наблюдатель)
meeting-counts = Очно — { $in_person }, онлайн — { $online }, придёт коллега — { $deputy }, не смогут — { $declined }, не ответили — { $non_responders }.

meeting-entered-in_person = Придут очно
meeting-entered-online = Будут онлайн
meeting-entered-deputy = Придёт коллега
meeting-entered-declined = Не смогут
meeting-reply-entered = Организатор отметил ответ вашей организации: { $name } — { $answer }
meeting-reply-correct = Собрание: { $title }. Если это не так, измените ответ.
meeting-reply-unreachable = не на связи, позвоните
meeting-reply-record = Записать ответ
meeting-reply-change = Изменить ответ
meeting-contact = Представитель
meeting-is-it-a-reply = <b>Это ответ на приглашение?</b> { $title }, { $at }. Ответьте кнопкой ниже.
meeting-not-by-text = <b>Ответ на приглашение ещё не записан.</b> { $title }, { $at }. Чтобы он был учтён, выберите его здесь.

task-meeting = ответить, придёте ли: { $title }
task-meeting-open = Ответить на приглашение
table-replies = Ответы на приглашения
table-reply-meeting = Собрание
table-reply-name = Организация
table-reply-votes = Участие
table-reply-answer = Ответ
table-reply-how = Как получен
table-reply-none = не ответила
