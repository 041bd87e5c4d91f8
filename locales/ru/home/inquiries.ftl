# Inquiries to the organisers and their answers.

questions-ask = Спросить организаторов
questions-ask-again = Написать ещё
questions-pass-on = Передать организаторам
questions-offer = <b>Передать организаторам?</b>
    <blockquote>{ $text }</blockquote>
questions-offer-is-old = Это сообщение уже не хранится. Напишите его ещё раз.
question-inquiry = <b>Напишите организаторам одним сообщением.</b> Ответ придёт сюда.
form-name-inquiry = сообщение организаторам
questions-asked = <b>Сообщение № { $number } передано организаторам.</b> Ответ придёт сюда.
questions-written = Мои сообщения
questions-list = <b>Ваши сообщения организаторам</b>
    Чтобы прочитать ответ, выберите вопрос.
questions-none = Вы ещё не писали организаторам.
questions-own-line = { $day }: «{ $start }» — { $state ->
        [answered] <b>есть ответ</b>
        [read] прочитано
       *[waits] ждёт ответа
    }
questions-own = <b>Ваше сообщение № { $number }</b>
    { $at }
questions-own-answer = <b>Ответ организаторов</b>, { $at }
    { $answer }
questions-own-read = Организаторы прочитали его. Ответ не понадобился.
questions-own-waits = Ответа ещё нет. Когда он появится, вам придёт сообщение.
questions-not-yours = Это не ваше сообщение. Показываем ваши.
questions-for = От организации: { $names }.
questions-for-which = Если сообщение только от одной из них, выберите её:
questions-words = <blockquote>{ $text }</blockquote>
questions-about = О чём: { $subject }
questions-enough = Без ответа уже { $many ->
        [one] { $many } ваше сообщение
        [few] { $many } ваших сообщения
       *[many] { $many } ваших сообщений
    }. Дождитесь ответа на одно из них и напишите снова.
questions-nobody-reads = Другого организатора пока нет: прочитать сообщение некому.

questions-card = <b>Сообщение № { $number } организаторам</b>
    { $name }, { $organisation }
    { $at }
questions-no-organisation = пока без организации
questions-quoted = В ответ на:
    <blockquote>{ $text }</blockquote>
questions-by-letter = Пришло письмом.
questions-files = { $count ->
        [one] { $count } файл
        [few] { $count } файла
       *[many] { $count } файлов
    }
questions-files-of = Файлы к сообщению № { $number }
questions-answer = Ответить
questions-read = Прочитано
questions-supplement = Дополнить ответ
questions-open = К сообщению
questions-to-announcement = К объявлению
questions-to-meeting = К собранию
questions-to-ballot = К голосованию
questions-to-milestone = К вехе
questions-to-application = К заявке
questions-needs-none = <b>Прочитано.</b> Ответ не понадобился.
questions-answer-line = <b>Ответ:</b> { $name }, { $at }
    { $answer }
questions-answered-by = <b>Ответ на сообщение № { $number }:</b> { $name }, { $at }

    { $answer }
question-inquiry_answer = <b>Ваш ответ от имени организаторов:</b> напишите его одним сообщением. Его передадут без вашего имени.
form-name-inquiry_answer = ответ на сообщение
question-inquiry_supplement = <b>Чем дополнить ответ?</b> Напишите одним сообщением. Его передадут без вашего имени.
form-name-inquiry_supplement = дополнение к ответу
question-inquiry_by_letter = <b>Ваш ответ от имени организаторов:</b> напишите его одним сообщением.
form-name-inquiry_by_letter = ответ, присланный письмом
form-send-inquiry_by_letter = Отправить ответ
questions-confirm-answer = <b>Ваш ответ на сообщение № { $number } ещё не отправлен.</b> Нажмите «Отправить ответ», и его передадут без вашего имени.
    <blockquote>{ $text }</blockquote>
questions-answered = <b>Ответ организаторов на ваше сообщение № { $number }</b>

    { $answer }
questions-was-read = Организаторы прочитали ваше сообщение № { $number }.
questions-you-wrote = Вы писали:
    <blockquote>{ $text }</blockquote>
questions-answered-already = На это сообщение уже есть ответ: { $name }. Его можно дополнить.
questions-none-such = Такого сообщения нет. Что ждёт ответа, видно здесь: /desk.
questions-forgotten = Автор отозвал согласие на обработку данных, поэтому ответить уже нельзя.
questions-erased = Сообщение № { $number } стёрто.
questions-waits = ответить на сообщение № { $number }: { $name }
questions-waits-open = Сообщение № { $number }

# Free messages and edits to submitted messages.

unasked-offer = <b>Что сделать с этим текстом?</b>
    <blockquote>{ $text }</blockquote>
unasked-announce = Сделать объявлением
unasked-to-colleagues = Другим организаторам
unasked-only-last = Передать только последнее
unasked-stands = <b>Правка не учтена: это сообщение уже отправлено ({ $form }).</b> В силе то, что было в нём при отправке. Как исправить, показывают кнопки ниже.
