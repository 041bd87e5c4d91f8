# What all records share: editing, removing, history, recall, reminders and the call list.

record-as-text = Скопировать как текст
record-as-text-title = Текст для пересылки
record-as-text-hint = Скопируйте его и отправьте тем, до кого наши сообщения не доходят.
record-text = <pre>{ $text }</pre>
record-open = Открыть
record-details = Подробнее
record-post-failed = ⚠️ В группе опубликовать не удалось.
record-files = Файлы
record-file-is-deleted = Этот файл удалён.
record-delivery = Рассылка нынешним участникам
record-responses = Ответы
record-delivered = Доставлено
record-sending = Рассылаем { $count ->
        [one] { $count } организации
       *[other] { $count } организациям
    }
record-delivered-to-all = Доставлено всем.
record-delivered-to = { $type ->
        [announcement] Доставлено { $done } из { $total } { $total ->
            [one] нынешнего участника
           *[other] нынешних участников
        }
       *[other] Доставлено { $done } из { $total }
    }
record-answered = Ответили
record-share = { $label } { $done } из { $total }

record-edit = Изменить
record-move = { $type ->
        [absentee_vote] Продлить
        [poll] Продлить
       *[other] Перенести
    }
record-editing = { $kind }: правка
record-save = Сохранить
record-saved = Сохранено.
record-edit-sure = <b>Сохранить правку?</b>
    { $title }
record-edit-drops = ⚠️ <b>Будет удалено:</b>
    { $answers }
record-move-sure = { $type ->
        [absentee_vote] <b>Переносим срок?</b>
        [poll] <b>Переносим срок?</b>
       *[other] <b>Переносим?</b>
    }
record-moves-to = <b>Новая дата: { $date }</b>
record-goes = { $count ->
        [one] Получит { $count } человек
        [few] Получат { $count } человека
       *[other] Получат { $count } человек
    }, { $delayed ->
        [0] сразу
       *[other] в течение 10 минут
    }.
record-goes-to = Это сообщение получит { $name }, { $delayed ->
        [0] сразу
       *[other] в течение 10 минут
    }.
record-ask-to-tell = <b>Сообщить о правке?</b>
record-save-and-tell = Исправить и сообщить
record-save-silently = Исправить без сообщения
record-move-and-tell = Перенести и сообщить
move-give-reason = Указать причину
move-use-as-reason = Сделать это причиной
question-move_reason = <b>Почему переносим?</b>
label-move_reason = Причина переноса
record-changes-told-at = Сообщение о правках уйдёт в { $time }.
record-changed-meanwhile = <b>Поле «{ $label }» только что изменил кто-то другой.</b> Оставьте новое значение или ответьте ещё раз. Ваш вариант: { $yours }
record-fixed-meanwhile = <b>Поле «{ $label }» уже нельзя изменить,</b> поэтому ваш вариант не учтён: { $yours }
record-changed = Уточнение: { $title }
# $field is the key of the only question whose answer has changed.
record-changed-kind = { $field ->
        [meeting_start] Новое время
        [meeting_until] Новое время окончания
        [meeting_reply_by] Новый срок ответа
        [meeting_place] Новое место
        [meeting_link] Новая ссылка
        [absentee_open_until] Новый срок
        [poll_until] Новый срок
        [meeting_format] Новый формат
        [meeting_agenda] Изменена повестка
        [meeting_files] Новые файлы
        [poll_question] Изменён вопрос
        [poll_dates] Новые даты
        [poll_options] Новые варианты
       *[other] Уточнение
    }
record-news = <b>{ $news }</b>
record-changed-news = Уточнение
record-changed-subject = { $kind }: { $title }
record-changed-opening = Просим учесть изменения.

record-delete = Удалить
record-delete-sure = Удалить { $type ->
        [absentee_vote] голосование
        [action_item] поручение
        [agenda_item] вопрос повестки
        [announcement] объявление
        [ballot] голосование
        [body] совет или группу
        [inbox_answer] ответ
        [inbox_item] сообщение
        [listing] человека из списка
        [meeting] собрание
        [milestone] пункт дорожной карты
        [organisation] организацию
        [poll] опрос
        [report] отчёт
       *[other] запись
    }?
record-delete-yes = Удалить
record-with-files = Вместе с записью удалятся файлы: { $names }
record-will-be-recalled = Сообщения исчезнут из чатов, если Telegram это позволит, а ссылки закроются. Получателям сразу придёт уведомление.
record-open-items = Что сейчас идёт в кластере
record-cannot-be-undone = Восстановить будет нельзя.
record-is-permanent = Это уже вступило в силу: ни удалить, ни отменить нельзя.
record-is-relied-on = Удалить уже нельзя: на эту запись опираются ответы или протоколы.
record-deleted = Удалено.
record-is-deleted = Эта запись удалена { $at } ({ $kind }).
record-cancel = Отозвать
record-cancelling = { $kind }: отзыв
question-record_reason = <b>Почему отзываете?</b>

    Запись останется, а причину увидят получатели.
record-cancel-sure = Отозвать «{ $title }»?
record-cancel-yes = Да, отозвать
record-reason = Причина: { $reason }
record-cancelled = Отозвано.
plan-cancel = Отменить
plan-cancelling = { $kind }: отмена
question-plan_reason = <b>Почему отменяете?</b>
plan-cancel-sure = Отменить «{ $title }»?
plan-cancel-yes = Да, отменить
plan-cancelled = Отменено.
plan-cancelled-by = Отменено { $at }, { $name }
record-is-fixed = Это уже нельзя изменить.
record-is-cancelled = Это уже отменено или отозвано, изменить ничего нельзя.

card-superseded = { $title } — <i>см. ниже</i>
card-unavailable = Это удалено или больше вам не доступно.
card-changed = Здесь есть изменения. Откройте, чтобы прочитать новый текст.
card-result-cancelled = ⚠️ <b>Итог голосования из этого сообщения отменён</b>
card-result-corrected = ⚠️ <b>После этого сообщения подсчёт исправлен</b>
card-organisations-answer = Ответ вашей организации: { $answer }
card-colleagues-answer = Ответ { $organisation }: { $answer }
    { $name }, { $at }
card-code-cancelled = ⚠️ Голосование отменено
card-see-below = <i>См. ниже</i>
card-news-changed = <b>С тех пор были изменения. Сейчас так:</b>
card-recounted = Подсчёт исправлен. Было: { $earlier }
card-wording-corrected = ⚠️ <b>После этого сообщения внесена редакционная правка</b>
card-minutes-void = ⚠️ <b>Это собрание или голосование отменено</b>
card-minutes-replaced = ⚠️ <b>У этого протокола есть новая редакция</b>
card-minutes-signed = <b>Сообщение устарело: последняя редакция протокола подписана</b>

record-placeholder = Сообщение отозвано.
record-placeholder-replaced = Сообщение заменено исправленным.
record-recalled-title = Отзываем сообщение «{ $title }»
record-recalled-news = Отозвано
record-recalled-untitled = { $kind }: сообщение отозвано
record-was-sent = Мы направили вам сообщение { $at }. { $explanation }
record-recalled = Теперь оно отозвано: просим не учитывать и не пересылать его. Отвечать не нужно.
record-no-longer-yours = К вам оно больше не относится: просим не учитывать и не пересылать его. Отвечать не нужно.
record-file-recalled-title = Файл отозван: { $title }
record-file-recalled-news = Файл отозван
record-file-recalled = Файл был в сообщении, которое мы отправили вам { $at }. Не пересылайте его и удалите, если сохранили. Следом придёт то же сообщение без него.
record-recalled-files = { $count ->
        [1] Отозван файл
       *[other] Отозваны файлы
    }: { $names }
recall-progress = Убрано из чатов: { $removed } из { $total }.{ $waiting ->
        [0] {""}
       *[other] {" "}В очереди: { $waiting }.
    }
record-show-recall = У кого осталось сообщение
recall-may-still-have = У кого могло остаться
recall-holder = { $name }, { $organisation }, { $phone }
recall-by-email = письмо не удалить; ссылки на удалённые файлы закрыты
recall-not-deleted = удалить сообщение в Telegram не удалось

record-history = История
history-title = История изменений
history-created = Создано { $at }, { $name }
history-edited = Изменено { $at }, { $name }
record-cancelled-by = Отозвано { $at }, { $name }
history-deleted = Удалено { $at }, { $name }
history-was-now = <b>{ $label }</b>
    Было: { $old }
    Стало: { $new }
history-erased = <b>{ $label }</b>: значения стёрты
history-empty = нет
history-erase = Стереть старые значения
history-erase-sure = Стереть старые значения?
history-erase-body = В истории останутся только сведения о том, кто, когда и какое поле менял.
history-erase-yes = Да, стереть

response-task = { $type ->
        [action_item] Выполнить и сообщить
       *[other] Ждём вашего ответа
    }
response-task-due = { $type ->
        [absentee_vote] Проголосовать
        [action_item] Выполнить и сообщить
        [announcement] Прочитать
       *[other] Ответить
    } { $deadline }
response-task-button = { $type ->
        [absentee_vote] Проголосовать
        [action_item] Отчитаться
        [announcement] Прочитать
       *[other] Ответить
    }
response-entered = Организаторы внесли ваш ответ
response-answer = Ответ
response-recorded = Ваш ответ записан
response-own-restored = Внесённый ответ отменён, действует ваш прежний
response-entry-undone = Внесённый ответ отменён, ждём вашего
reminder-title = { $type ->
        [absentee_vote] Напоминаем о голосовании
        [action_item] Напоминаем об отчёте
        [announcement] Напоминаем об объявлении
        [meeting] Просим ответить на приглашение
        [poll] Напоминаем об опросе
       *[other] Напоминаем, что ждём ответа
    }: { $title }
reminder-news = Ждём ответа { $by }
reminder-late-news = Ждём ответа: срок прошёл { $day }
reminder-late = Срок прошёл { $day }.
reminder-button = Напомнить всем
record-remind = { $count ->
        [one] Напомнить { $count } неответившему
       *[other] Напомнить { $count } неответившим
    }
reminder-sent = Напоминание отправлено.
reminder-not-now = Сегодня уже напоминали, или все ответили. Напоминать можно раз в день.
call-list-button = Кто не ответил
call-list-entered-button = Внесённые ответы
call-list-unreached-button = Кому не дошло
call-list-task = { $type ->
        [action_item] { $count ->
            [one] Не отчиталась { $count } организация
            [few] Не отчитались { $count } организации
           *[other] Не отчитались { $count } организаций
        }
        [meeting] { $count ->
            [one] На приглашение не ответила { $count } организация
            [few] На приглашение не ответили { $count } организации
           *[other] На приглашение не ответили { $count } организаций
        }
       *[other] { $count ->
            [one] Не ответила { $count } организация
            [few] Не ответили { $count } организации
           *[other] Не ответили { $count } организаций
        }
    }
call-list-task-late = срок прошёл
call-list-unreached = Не доставлено
call-list-waiting = Ещё отправляется
call-list-silent = Получили, но не ответили
call-list-entered = Внесено организаторами
call-list-organisation = Организация
call-list-contact = Кому звонить
call-list-how-to-enter = Чтобы внести ответ за организацию, нажмите её цифру.
call-list-found = Найдено: { $count }
call-list-type-more = Показаны первые. Уточните название.
call-list-has-answered = ответ уже получен
call-list-empty = Звонить некому
call-list-empty-hint = Все получили сообщение, и ничьего ответа мы не ждём.
call-list-person = { $person }, { $phone }
call-list-nobody = нет ни представителя, ни телефона
email-fault-mailbox-full = ящик переполнен; повторяем попытки
email-fault-deferred = почтовый сервер пока не принял письмо; повторяем попытки
email-fault-refused = почтовый сервер отклонил письмо
email-fault-unconfirmed = почтовый сервер не подтвердил приём письма, оно могло не дойти
email-fault-bounced = письмо вернулось; отчёт лежит в ящике бота
email-fault-with-reply = { $reason } ({ $reply })

pending-whom-to-phone = <b>Позвоните: сообщения не доходят до { $count } { $count ->
        [one] организации
       *[other] организаций
    }</b>
    { $lines }
pending-line = { $name }: { $contact }
pending-unreachable = { $count ->
        [one] Не получит { $count } организация
        [few] Не получат { $count } организации
       *[other] Не получат { $count } организаций
    }. Передайте им ссылки-приглашения из раздела «Участники» или сообщите сами.
pending-more = и ещё { $count }
filing-answered-since = Организация позже ответила сама, и её собственный ответ остаётся в силе.
