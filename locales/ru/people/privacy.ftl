# Exporting and erasing personal data.

mydata = <b>В файле всё, что о вас хранится.</b>
    { $consents }

    Отозвать согласие и стереть данные можно кнопкой ниже.
mydata-forget = Отозвать согласие
forget-sure = <b>Отозвать согласие и стереть ваши данные? Вернуть их будет нельзя.</b>
    Сразу сотрутся имя, контакты, ответы, черновики и сообщения к вам. Заявка, которая на проверке, будет отозвана, ваши роли закончатся; голос организации перейдёт тому, кто представляет её дольше всех.

    Останутся действия организации под случайным номером и на сутки — число ваших заявок и сообщений без ответа, без имени. Полученные сообщения мы стереть не можем: удалите их сами.
forget-yes = Да, стереть
forget-done = <b>Согласие отозвано, ваши данные стёрты.</b>
    Полученные сообщения удалите сами, если они вам не нужны. Вернуться можно в любое время: /start.

# Contents of the /mydata file.

kept = Что о вас хранится

kept-person = Вы
kept-name = Имя: { $name }
kept-telegram = Номер учётной записи Telegram: { $address }
kept-email = Адрес электронной почты: { $address }
kept-language = Язык: { $language }
kept-role = Ваша роль: { $role }
kept-consent = Согласие на обработку персональных данных, версия { $version }, дано { $at }: { $by }.
kept-by-telegram = вход через Telegram
kept-by-email = вход по электронной почте

kept-organisations = Кого вы представляете
kept-amendments = Что вы исправляли в карточках
kept-amendment = { $at }. { $difference }
kept-powers = Какие полномочия вы указывали
kept-power = { $at }: { $authority }
kept-mandates = Полномочия, которые закончились
kept-mandate = { $short_name }, { $ended_at }
    Причина: { $reason }
kept-applications = Ваши заявки
kept-drafts = Начатое и не отправленное
kept-draft = <b>{ $form }</b>
    { $lines }

kept-replies = Ваши ответы на приглашения
kept-reply = «{ $title }», { $starts_at }
    { $organisation }: { $answer }. Ответ дан { $at }.
kept-attendance = Регистрация на собраниях
kept-registration = «{ $title }»
    { $organisation }: { $mode ->
        [online] дистанционно
       *[other] очно
    }, { $at }
kept-wrong-codes = Неверные коды для входа на собрание
kept-wrong-code = Подряд: { $many }, последний { $at }. Через 12 часов они не учитываются, а с новым кодом удаляются.
kept-votes = Ваши голоса
kept-vote = «{ $title }»
    { $organisation }: { $choice }, { $at }
kept-dissents = Ваши особые мнения
kept-dissent = «{ $title }»
    { $organisation }: { $text }
kept-reports = Что вы сообщали о вехах
kept-report = «{ $title }»
    { $event }

kept-announcements = Объявления, которые вы написали
kept-corrections = Исправления объявлений, которые вы написали
kept-announcement = <b>№ { $number }, { $at }</b>
    { $text }
kept-acknowledgements = С какими объявлениями вы ознакомились
kept-acknowledgement = № { $number }, { $at }
kept-questions = Сообщения организаторам и ответы
kept-question = { $asked_at }
    Сообщение: { $text }
    Ответ: { $answer }
kept-unanswered = пока нет
kept-searches = Что вы искали среди участников
kept-search = { $looked_at }: { $words }
kept-acquaintances = Просьбы связаться
kept-contact-asked = { $asked_at }: { $asking } просит { $asked } связаться. Слова: { $words }
kept-contact-answered = { $asked_at }: { $asking } просит { $asked } связаться, вы ответили
kept-no-words = нет

kept-assignments = Поручения, которые вам дали
kept-assignment = { $text }
    { $at }

kept-minutes = Что вы записали в протоколы
kept-minutes-text = «{ $title }»{ $item ->
        [0] { "" }
       *[other] , пункт { $item }
    }, { $at }
    { $text }

kept-unaddressed = Что вы написали и никому не передали
kept-loose = { $asked_at }
    { $text }

kept-messages = Что вам присылали
kept-message = <b>{ $at }</b>
    { $text }

kept-check = Для проверки
kept-checksum = Контрольная сумма текста, с которым вы согласились (SHA-256). По ней можно убедиться, что текст согласия с тех пор не меняли.
    { $sha256 }
