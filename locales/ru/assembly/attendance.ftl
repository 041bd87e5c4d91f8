# RSVPs.

rsvp-coming = Буду очно
rsvp-online = Буду онлайн
rsvp-colleague = Придёт коллега
rsvp-not_coming = Не смогу
rsvp-is-coming = Придут очно
rsvp-is-online = Будут онлайн
rsvp-is-colleague = Придёт коллега
rsvp-is-not_coming = Не смогут
rsvp-is-missing = Нет ответа
rsvp-is-entered = { $answer } (внёс организатор)
rsvp-saved = <b>Ответ записан: { $name } — «{ $answer }».</b>
    { $title }, { $at }
rsvp-own = { $name }: ваш ответ — «{ $answer }».
rsvp-column = Ответ
table-replies = Ответы и явка
rsvp-link = Ссылка
rsvp-open-meeting = О собрании
rsvp-colleague-add = Чтобы коллега мог голосовать, добавьте его.
rsvp-colleague-ask = Голосовать могут только представители организации. Если коллеги среди них нет, попросите основного представителя или организаторов добавить его.
rsvp-counts = Очно — { $coming }, онлайн — { $online }, придёт коллега — { $colleague }, не смогут — { $not_coming }, не ответили — { $silent }.
rsvp-enter = Внести ответ
rsvp-change = Изменить ответ
rsvp-entered = Ответ внесён: { $name } — «{ $answer }».
rsvp-closed = Собрание уже началось, ответы больше не принимаются.
rsvp-own-answer-stands = { $name }: организация уже ответила сама. Посмотрите её ответ в списке «Кто придёт».
rsvp-from-calendar = Ответ из календаря: { $status ->
        [accepted] приглашение принято
        [declined] приглашение отклонено
       *[tentative] под вопросом
    }, { $title }.

# The list and the quorum.

attendance-who-comes = Кто придёт
attendance-who-came = Кто пришёл
attendance-who-came-question = Кто пришёл?
attendance-forecast = Обещали быть: { $count } из { $eligible } с правом голоса. { $missing ->
        [0] Для кворума достаточно.
       *[other] Для кворума нужно ещё { $missing }.
    }
attendance-quorum = Присутствуют: { $count } из { $eligible } с правом голоса. { $missing ->
        [0] Кворум есть.
       *[other] Кворума нет, не хватает { $missing }.
    }
attendance-quorum-past = Присутствовали: { $count } из { $eligible } с правом голоса. { $missing ->
        [0] Кворум был.
       *[other] Для кворума не хватило { $missing }.
    }
attendance-organisation = Организация
attendance-status = Участие
attendance-person = Представитель
attendance-position = Должность
attendance-meeting = Собрание
attendance-observer = { $name } (наблюдатель)
attendance-guest = { $name } (гость)
attendance-entered-later = { $name } (в списке с более поздней даты)
attendance-guest-came = ✓ на собрании
attendance-no-name = имя не указано
attendance-is-in_person = ✓ очно
attendance-is-online = ✓ онлайн
attendance-is-left = ушли раньше
attendance-is-absent = не было
attendance-own = { $name }: отметка есть ({ $status }).

# Checking oneself in.

attendance-here-in_person = Я на месте
attendance-here-online = Я на связи
attendance-checked-in = <b>Вы отмечены на собрании: { $names }.</b>
attendance-guest-checked-in = <b>Вы отмечены на собрании как гость.</b>
attendance-not-open = Регистрация откроется за час до начала. Собрание начнётся: { $at }.
attendance-closed = Собрание завершено. Если вы были на нём и не отмечены, напишите организаторам.
attendance-mode-impossible = Так принять участие в этом собрании нельзя. Выберите другую кнопку.
attendance-not-representative = Отметиться сами могут представители приглашённых организаций и гости. Попросите секретаря собрания отметить вас.
attendance-not-invited = Этой организации нет среди приглашённых на собрание.

# Who came?

attendance-all-promised = Все, кто обещал: { $count }
attendance-all-everybody = Все организации: { $count }
attendance-tick = Отметить
attendance-correct = Исправить
attendance-to-agenda = К повестке
attendance-entered = <b>Отмечено организаций: { $count }.</b>
attendance-unnamed = Не указано, кто пришёл: { $names }{ $others ->
        [0] {""}
       *[other] {" "}и ещё { $others }
    }. Имя можно вписать в списке «Кто пришёл?».
attendance-saved = Отметки сохранены.
form-name-attendance = кто пришёл
form-send-attendance = Сохранить
question-attendance_ticks = <b>Кто пришёл?</b> Отметьте кнопками или напишите названия через запятую.
field-attendance_ticks = <b>Кто пришёл?</b>
label-attendance_ticks = Кто пришёл

attendance-which = Какая организация?
attendance-which-hint = Выберите её или напишите часть названия.
attendance-set-in_person = Пришли очно
attendance-set-online = Подключились
attendance-set-left = Ушли раньше
attendance-set-absent = Снять отметку
attendance-set-person = Указать, кто пришёл
attendance-row = Записано: { $name } — { $status }
form-name-attendee = кто пришёл от организации
form-send-attendee = Сохранить
question-attendance_person = <b>Кто пришёл от организации?</b> Выберите человека или напишите ФИО и через запятую должность.
attendance-one-person = Напишите одного человека, в одну строку: ФИО и через запятую должность.

# The sign-in sheet.

sign-in-sheet = Лист регистрации
sign-in-title = ЛИСТ РЕГИСТРАЦИИ
sign-in-when = { $at }
sign-in-voters = Участники с правом голоса
sign-in-others = Приглашённые без права голоса
sign-in-number = №
sign-in-organisation = Организация
sign-in-person = Представитель
sign-in-authority = Полномочия
sign-in-signature = Подпись
sign-in-secretary = Секретарь

# The projector.

projector = Экран для зала
projector-link = Откройте эту ссылку на компьютере в зале, входить не нужно:
    { $url }

    Она показывает QR-код для регистрации, кворум, текущий пункт и итоги голосований. Изменить по ней ничего нельзя, а с концом собрания она перестанет работать.
projector-open = Открыть экран
projector-ended = Собрание завершено, или ссылка неверна.
projector-scan = Чтобы отметиться, наведите камеру телефона
projector-item = <b>Пункт { $number } из { $total }. { $title }</b>
projector-speaker = Докладчик: { $name }
projector-turnout = <b>Идёт голосование.</b> Проголосовали { $voted } из { $present }.
projector-on-paper = <b>Идёт голосование бюллетенями.</b>
projector-result = <b>Итог по пункту { $number }</b>
