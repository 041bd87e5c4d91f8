# The inbox: messages to the organisers, and their answers.

## For senders

inbox-write = Написать организаторам
form-name-inbox_item = сообщение организаторам
form-send-inbox_item = Отправить
question-inbox_text = <b>Напишите организаторам</b>

    Их ответ придёт вам сообщением.
field-inbox_text = <b>Сообщение</b>
label-inbox_text = Текст
question-inbox_files = <b>Файлы</b>
label-inbox_files = Файлы
inbox-empty-message = Напишите текст или приложите файл.
inbox-offer = <b>Отправить это организаторам?</b>
    Пока сообщение никому не ушло.
inbox-words-change-nothing = <b>Сообщение — не голос и не ответ, оно их не меняет.</b> Для этого есть кнопки ниже.
inbox-vote-stands = «{ $title }»: поданный голос остаётся в силе.
inbox-answer-stands = «{ $title }»: прежний ответ остаётся в силе.
inbox-numbered = { $number }. { $text }
inbox-open-request = { $number }. { $type ->
        [meeting] Собрание { $day }
        [poll] Опрос до { $day }
        [ballot] Голосование в зале
       *[absentee_vote] Голосование до { $day }
    }
inbox-offer-expired = Это сообщение никому не ушло и уже не хранится. Напишите его ещё раз.
inbox-unsent = Это сообщение пока никому не отправлено.
inbox-send = Отправить организаторам
inbox-tasks = Мои задачи · { $count }
inbox-sent = <b>Передали организаторам</b>
    Ответ придёт сюда.
inbox-sent-toast = Отправлено
inbox-sent-from-page = <b>Отправлено организаторам.</b>
inbox-not-a-vote = <b>Это не голос:</b> словами голосовать нельзя. Откройте голосование и выберите вариант.
inbox-to-ballot = К голосованию
inbox-text-only = Файлы, фото и голосовые мы принимаем только от участников, поэтому они не отправлены. Напишите организаторам текстом.
inbox-enough = Сообщение не отправлено: за сутки от вас пришло слишком много. Напишите через 24 часа.
inbox-unverified-own = В письме указан ваш адрес, но отправитель не подтверждён. Если писали не вы, сообщите организаторам.
inbox-shortened = Здесь только начало письма. Целиком оно в файле email.txt.
inbox-answer-heading = { $count ->
        [0] Сообщение от организаторов
       *[other] Ответ организаторов
    }
inbox-you-wrote = <b>Вы писали</b>
    <blockquote>{ $text }</blockquote>

## For staff

menu-inbox = Входящие
record-name-inbox_item = Сообщение
record-name-inbox_answer = Ответ организаторов
inbox-task = { $count ->
        [one] { $count } сообщение ждёт ответа
        [few] { $count } сообщения ждут ответа
       *[other] { $count } сообщений ждут ответа
    }
inbox-task-button = Разобрать
inbox-task-quote = { $name }: «{ $text }»
inbox-task-sender = Пишет { $name }
inbox-task-words = «{ $text }»
inbox-none = Новых сообщений нет
inbox-none-hint = Сюда приходит всё, что пишут организаторам: в чате, на сайте и по почте.
inbox-group-open = Ждут ответа
inbox-group-closed = Закрыты
inbox-thread = Переписка
inbox-heading = { $count ->
        [0] Переписка: { $sender }
       *[other] Пишет { $sender }
    }
inbox-sender = { $name }, { $organisation }
inbox-sender-unverified = { $sender } (не подтверждено)
inbox-no-organisation = без организации
inbox-only-files = { $kind ->
        [voice] Голосовое сообщение
        [audio] Аудиозапись
        [video] Видео
        [video_note] Видеосообщение
        [photo] Фото
        [document] Файл
       *[many] Файлы
    }
inbox-staff-wrote = Сообщение от организаторов
# It is also given $type, so a type of record can reword it.
inbox-subject = { $kind } «{ $title }»
inbox-subject-application = Заявка на вступление
inbox-about = <i>{ $title }</i>
inbox-email-subject = Письмо «{ $text }»
inbox-files-not-theirs = Из чужого сообщения файлы можно убрать, но добавить нельзя. Свой файл приложите к ответу.
inbox-forwarded = Переслано, автор — { $author }:
# These stand above what can be read of a message that is neither a text nor a file.
content-contact = Контакт:
content-location = Место на карте:
content-poll = Опрос в Telegram:
content-checklist = Список задач:
content-sticker = Стикер:
content-other = Сообщение, которое бот не может показать целиком. Спросите у отправителя, что в нём было.
inbox-quoted = В ответ на:
    <blockquote>{ $text }</blockquote>
inbox-continued = { $text }

    Это только начало.
inbox-read-all = Прочитать целиком
inbox-unverified = Отправитель не подтверждён
inbox-unverified-hint = Письмо мог написать кто угодно. Прежде чем выполнять просьбу или открывать файлы, позвоните. Ответ уйдёт на адрес из карточки.
inbox-cannot-vote = В голосовании это сообщение не учитывается.
inbox-open-ballots = <b>Автору открыты голосования.</b> Это сообщение в них не учитывается:
inbox-quoted-title = «{ $title }»
inbox-state-open = Ждёт ответа
inbox-state-closed = Закрыто
inbox-close = Закрыть
inbox-reopen = Вернуть во входящие
inbox-unfile = Отменить запись
inbox-file-as = Записать как ответ
inbox-file-as-one = Записать как ответ: { $name }
inbox-choice = { $option } — { $title }
inbox-filed-as = Записано
inbox-cannot-file = Не записано: организация с тех пор ответила сама, или ответы уже не принимаются.
inbox-reply-goes-to-sender = <i>Ответ на это уведомление сразу уйдёт автору сообщения.</i>
inbox-answer = Ответить
inbox-to = Получатель — { $name }
form-name-inbox_answer = сообщение от организаторов
form-send-inbox_answer = Отправить
inbox-answer-review = Отправить сообщение?
question-inbox_answer_text = <b>Что написать от имени организаторов?</b>

    Ответ на это сообщение придёт во «Входящие».
label-inbox_answer_text = Текст
question-inbox_answer_files = <b>Файлы</b>
label-inbox_answer_files = Файлы
inbox-answer-sent = Отправлено.
inbox-invitation-by-email = Ответ не отправлен: он ушёл бы по почте, а приглашения бот по почте не посылает. Измените «Текст», убрав ссылку, и передайте её сами: со своей почты или в мессенджере.
inbox-unverified-answer = Ваш ответ не отправлен: отправитель письма не подтверждён. Откройте «Сообщения», затем «Входящие», выберите сообщение и нажмите «Ответить».
