# The comments under a remote ballot.

discussion = Обсуждение
discussion-button = { $count ->
        [0] Обсуждение
       *[other] Обсуждение · { $count }
    }
discussion-start = Обсудить
discussion-read = Читать обсуждение
discussion-count = В обсуждении { $count ->
        [one] { $count } комментарий
        [few] { $count } комментария
       *[many] { $count } комментариев
    }.
discussion-of-previous-round = Обсуждение прошлого тура
discussion-is-empty = Комментариев пока нет. Задайте вопрос или приведите свои доводы.
discussion-is-closed = Обсуждение закрыто вместе с голосованием.
discussion-is-for-members = Писать здесь могут организаторы и представители организаций, которые входят в этот совет или группу.
discussion-is-only-remote = Обсуждение бывает только у заочного голосования, которое уже началось.

discussion-comment = Комментарий
discussion-by-staff = Организаторы
discussion-edited-mark = изменён
discussion-removed-mark = Комментарий удалён организаторами.
discussion-note = <i>{ $text }</i>
discussion-comment-is-gone = Этот комментарий удалён автором.
discussion-earlier-versions = Прежний текст
discussion-until-edit = До правки ({ $at })
discussion-removed-by = Удалено { $at }, { $name }.

discussion-write = Написать комментарий
discussion-field = Комментарий для всех участников
discussion-send = Отправить
form-name-ballot_comment = комментарий
form-send-ballot_comment = Опубликовать
question-ballot_comment =
    <b>Напишите комментарий</b>

    Его увидят все участники, с вашим именем и названием организации. В протокол он не попадёт.
field-ballot_comment = <b>Ваш комментарий</b> Его увидят все участники. В протокол он не попадёт.
discussion-preview = <b>Опубликовать этот комментарий для всех участников?</b>

    { $text }
discussion-published = Комментарий опубликован.
discussion-published-is-no-vote = Комментарий опубликован. <b>Он не заменяет голос:</b> ваша организация ещё не проголосовала.
discussion-go-vote = Проголосовать
discussion-not-published = Комментарий не опубликован. { $reason } Вот ваш текст, его можно скопировать и отправить организаторам:

    { $text }
discussion-edited = Комментарий сохранён.

discussion-delete-sure = Удалить этот комментарий?
discussion-remove-effect = Текст сотрётся навсегда, автор получит сообщение. На месте комментария все увидят, что его удалили организаторы.
discussion-was-removed = Организаторы удалили ваш комментарий к голосованию.
discussion-deleted = Комментарий удалён.

data-table-ballot_comments = Комментарии к голосованиям
