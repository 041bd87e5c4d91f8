# Inquiries to the organisers and their answers.

inquiry-ask = Спросить организаторов
inquiry-ask-again = Написать ещё
inquiry-pass-on = Передать организаторам
inquiry-offer = <b>Передать организаторам?</b>
    <blockquote>{ $text }</blockquote>
inquiry-offer-is-old = Это сообщение уже не хранится. Напишите его ещё раз.
question-inquiry = <b>Напишите организаторам.</b> Ответ придёт сюда.
form-name-inquiry = сообщение организаторам
inquiry-asked = <b>Сообщение № { $number } передано организаторам.</b> Ответ придёт сюда.
inquiry-written = Мои сообщения
inquiry-list = Ваши сообщения организаторам
inquiry-none = Вы ещё не писали организаторам.
inquiry-own-line = { $day } — { $state ->
        [answered] <b>есть ответ</b>
        [read] прочитано
       *[waits] ждёт ответа
    }
inquiry-own = Ваше сообщение № { $number }
inquiry-own-answer = <b>Ответ организаторов</b>, { $at }
    { $answer }
inquiry-own-read = Организаторы прочитали его. Ответ не понадобился.
inquiry-own-waits = Ответа ещё нет. Когда он появится, вам придёт сообщение.
inquiry-not-yours = Это не ваше сообщение. Показываем ваши.
inquiry-for = От организации: { $names }.
inquiry-for-which = Если сообщение только от одной из них, выберите её:
inquiry-text = <blockquote>{ $text }</blockquote>
inquiry-about = О чём: { $subject }
inquiry-enough = Без ответа уже { $many ->
        [one] { $many } ваше сообщение
        [few] { $many } ваших сообщения
       *[many] { $many } ваших сообщений
    }. Дождитесь ответа на одно из них и напишите снова.
inquiry-nobody-reads = Другого организатора пока нет: прочитать сообщение некому.

inquiry-card = Сообщение № { $number } организаторам
inquiry-from-contact = { $name } (контактное лицо из списка)
inquiry-no-organisation = пока без организации
inquiry-quoted = В ответ на:
    <blockquote>{ $text }</blockquote>
inquiry-by-email = Пришло письмом. Тема: { $subject }
inquiry-shortened = Здесь не всё: опущен конец длинного текста.
inquiry-full-text = { $count ->
        [0] Полный текст
       *[other] Полный текст и файлы: { $count }
    }
inquiry-unverified = письмо, отправитель не подтверждён
inquiry-unverified-warning = <b>Отправитель не подтверждён:</b> письмо мог написать кто угодно. Прежде чем выполнять просьбу или открывать файлы, позвоните.
inquiry-unverified-own = Это письмо с вашим адресом, но отправитель не подтверждён, поэтому текст мы не повторяем. Если писали не вы, сообщите организаторам.
inquiry-unverified-refused = Письмо с вашим адресом не передано: отправитель не подтверждён. Если писали вы, отправьте то же через бота или страницу участника.
inquiry-files = { $count ->
        [one] { $count } файл
        [few] { $count } файла
       *[many] { $count } файлов
    }
inquiry-files-of = Файлы к сообщению № { $number }
inquiry-answer = Ответить
inquiry-read = Прочитано
inquiry-supplement = Дополнить ответ
inquiry-open = К сообщению
inquiry-to-announcement = К объявлению
inquiry-to-meeting = К собранию
inquiry-to-ballot = К голосованию
inquiry-to-milestone = К вехе
inquiry-to-application = К заявке
inquiry-needs-none = <b>Прочитано.</b> Ответ не понадобился.
inquiry-answer-line = <b>Ответ:</b> { $name }, { $at }
    { $answer }
inquiry-answered-by = <b>Ответ на сообщение № { $number }:</b> { $name }, { $at }

    { $answer }
question-inquiry_answer = <b>Ваш ответ от имени организаторов.</b> Его передадут без вашего имени.
form-name-inquiry_answer = ответ на сообщение
question-inquiry_supplement = <b>Чем дополнить ответ?</b> Текст передадут без вашего имени.
form-name-inquiry_supplement = дополнение к ответу
question-inquiry_by_letter = <b>Ваш ответ от имени организаторов.</b>
form-name-inquiry_by_letter = ответ, присланный письмом
form-send-inquiry_by_letter = Отправить ответ
inquiry-confirm-answer = <b>Ваш ответ на сообщение № { $number } ещё не отправлен.</b> Нажмите «Отправить ответ», и его передадут без вашего имени. Передаётся только текст, без файлов.
    <blockquote>{ $text }</blockquote>
inquiry-answered = Ответ организаторов на ваше сообщение № { $number }
inquiry-was-read = Организаторы прочитали ваше сообщение № { $number }.
inquiry-you-wrote = Вы писали:
    <blockquote>{ $text }</blockquote>
inquiry-answered-already = На это сообщение уже есть ответ: { $name }. Его можно дополнить.
inquiry-missing = Такого сообщения нет. Что ждёт ответа, видно здесь: /desk.
inquiry-no-author = Автор отозвал согласие на обработку данных, поэтому ответить уже нельзя.
inquiry-erased = Сообщение № { $number } стёрто.
inquiry-pending = ответить на сообщение № { $number }: { $name }
inquiry-pending-unverified = ответить на сообщение № { $number }: { $name } (отправитель не подтверждён)
inquiry-pending-open = Сообщение № { $number }

# Free messages and edits to submitted messages.

free-offer = <b>Что сделать с этим текстом?</b>
    <blockquote>{ $text }</blockquote>
free-announce = Сделать объявлением
free-to-colleagues = Другим организаторам
free-edit-late = <b>Правка не учтена: это сообщение уже отправлено ({ $form }).</b> В силе то, что было в нём при отправке. Как исправить, показывают кнопки ниже.

free-not-sent = Ваше сообщение никому не отправлено.
free-only-this = Уйдёт только это сообщение. Чтобы передать и предыдущее, нажмите кнопку под ним.
free-declined = Хорошо, ничего не отправлено.
free-welcome = Обращайтесь! Если что-то ждёт вашего подтверждения, нажмите кнопку.
inquiry-from = От кого
inquiry-sender = { $name }, { $organisation }
inquiry-sent-at = Отправлено
