# Outgoing and incoming email.

email-footer-reply = Ответ на это письмо получит секретариат.
email-from-stranger-subject = Ваше письмо не передано
email-from-stranger =
    Этот адрес нам незнаком, поэтому письмо никому не передано и не сохранено.

    Если вы участник кластера, напишите с адреса, на который приходят наши письма. Если ещё нет, войдите на сайт: { $address }
email-unreadable = <b>Не удалось передать входящее письмо.</b> Возможно, оно слишком большое, повреждено, отправлено программой, не подтверждено или от отправителя слишком много писем. Такие письма отмечены флажком в почтовом ящике кластера: посмотрите их там. Сегодня это напоминание не повторится.
email-files-resend = Не переданы файлы: { $files }. Они слишком большие, их слишком много, внутри не то, что обещает название, или в них есть код для входа либо личная ссылка. Уберите такие коды и ссылки, сохраните файлы заново, например в PDF, и отправьте отдельно.
email-files-refused = Не поместились или не прошли проверку файлы: { $names }. Они остались в почтовом ящике кластера.

## The layout

# $type is the type of record that the email is about. An eyebrow takes precedence.
email-kind = { $type ->
        [absentee_vote] Заочное голосование
        [action_item] Дорожная карта
        [application] Вступление в кластер
        [ballot] Голосование
        [body] Совет и группы
        [group_chat] Группа в Telegram
        [inbox_answer] Переписка
        [inbox_item] Переписка
        [listing] Реестр участников
        [meeting] Собрание
        [minutes] Протокол
        [organisation] Реестр участников
        [person] Реестр участников
        [poll] Опрос
        [roadmap] Дорожная карта
       *[other] Служебное сообщение
    }
email-kind-invitation = Приглашение
email-kind-reminder = Напоминание
email-kind-dissent = Особое мнение
email-kind-entry-undone = Внесённый ответ отменён
email-kind-response-entered = Внесён ваш ответ
email-kind-staff = Организаторы кластера
email-kind-vote-counted = Голос учтён
email-deadline = Срок
email-on-behalf-of = От чьего имени
email-when = Когда
email-where = Где
email-about = О чём речь
email-answer-by = Просим ответить
email-application-sent = Подана
email-application-trade = Чем занимается
email-organisation = Организация
email-procedure = Порядок
email-reason = Причина
email-signer = Подпись
email-vote = Голос
email-vote-code = Код голоса
email-was-announced = Было объявлено
email-was-planned = Назначенная дата
email-you-wrote = Вы писали
email-answer-can-change = До закрытия опроса ответ можно изменить
email-one-vote = Один голос от организации
email-vote-can-change = До закрытия голос можно изменить
email-vote-is-final = Изменить тайный голос нельзя
email-count = { $done } из { $total }
email-agenda = Повестка дня
email-agenda-speaker = Докладчик: { $name }
email-agenda-minutes = { $count } мин
email-agenda-late = включено или изменено после извещения
email-questions = Вопросы
email-greeting = Здравствуйте!
# $name is a given name with a patronymic.
email-greeting-named = { $gender ->
        [female] Уважаемая
       *[male] Уважаемый
    } { $name }!
email-files = Файлы
email-options = Варианты
email-may-abstain = Можно также воздержаться.
email-may-reject-all = Можно также воздержаться или голосовать против всех.
# $type is the type of record that the email is about.
email-vote-button = { $type ->
        [poll] Ответить
       *[other] Проголосовать
    }
email-open = { $type ->
        [absentee_vote] Открыть голосование
        [action_item] Открыть в дорожной карте
        [agenda_item] Открыть протокол
        [announcement] Открыть объявление
        [ballot] Открыть голосование
        [body] Посмотреть состав
        [inbox_item] Открыть сообщение
        [listing] Открыть карточку
        [meeting] О собрании
        [minutes] Открыть протокол
        [organisation] Открыть карточку
        [person] Открыть карточку
        [poll] Открыть опрос
       *[other] Открыть на сайте
    }
email-if-links-fail = Если ссылки не открываются, напишите нам в ответ на это письмо.
email-signed =
    С уважением,
    секретариат кластера
email-signed-by =
    С уважением,
    { $name },
    секретариат кластера

## Subjects and titles that only an email has

email-subject-vote = Просим проголосовать до { $day }: { $questions }
email-subject-vote-is-cast = Ваша организация проголосовала: { $questions }
email-subject-vote-is-over = Голосование завершено: { $questions }
email-subject-results = Итоги голосования: { $questions }
email-subject-poll = Просим ответить на опрос до { $day }: { $question }
email-title-questions = { $count ->
        [one] На голосование вынесен { $count } вопрос
        [few] На голосование вынесены { $count } вопроса
       *[many] На голосование вынесено { $count } вопросов
    }
email-title-code = Код подтверждения
email-title-body-members = Изменение состава: { $name }
email-title-body-dissolved = Состав распущен: { $name }
email-title-body-deleted = Удаление совета или рабочей группы
email-title-inbox-receipt = Ваше письмо получено секретариатом
email-title-file-not-saved = Файл не сохранён: { $name }
email-title-file-not-sent = Не удалось отправить файл
email-title-problem = Техническая неполадка в кластере
email-subject-minutes = { $minutes }: { $title }
email-subject-minutes-to-sign = Просим подписать протокол № { $number } ({ $title })
email-subject-minutes-reminder = Напоминаем, что протокол ждёт вашей подписи ({ $title })
email-minutes-opening = Направляем вам протокол «{ $title }».
email-results-opening = Голосование завершено. Сообщаем его итоги.
email-welcome-opening = Ваш адрес внесён в реестр участников кластера.
email-code-opening = Направляем код, чтобы подтвердить, что это ваш адрес.
email-application = Поступила заявка на вступление в кластер. Просим рассмотреть её.
email-application-refused = Благодарим за интерес к кластеру. К сожалению, мы не можем принять вашу заявку.
email-appointed = Сообщаем, что вы назначены организатором кластера.
email-body-dissolved = Сообщаем, что работа совета или группы, куда входила ваша организация, завершена.
email-colleague-listed = Сообщаем, что в реестр кластера от вашей организации внесён ещё один человек.
email-dismissed = Сообщаем, что ваши полномочия организатора кластера прекращены.
email-dissent = Сообщаем, что по этому вопросу заявлено особое мнение.
email-entry-undone = Организаторы отменили ответ, который раньше внесли за вашу организацию. Просим вас ответить самостоятельно.
email-file = Направляем файл, который вы запросили.
email-group-connected = Сообщаем, что к кластеру подключена группа в Telegram.
email-group-failed = Сообщения кластера перестали приходить в эту группу.
email-hall-ballot = На собрании «{ $meeting }» открыто голосование. Просим вашу организацию принять в нём участие.
email-inbox-item = Организаторам пришло сообщение. Приводим его текст.
email-inbox-receipt = Благодарим за письмо: оно передано организаторам кластера.
email-listing-ended = Сообщаем, что в реестре кластера вы больше не указаны от этой организации. Адресованные ей письма приходить вам не будут.
email-meeting-cancelled = Сообщаем, что собрание, на которое мы вас приглашали, не состоится.
email-merged = Ваша организация значилась в реестре кластера дважды, и мы объединили эти записи.
email-minutes-scan = Направляем вам скан подписанного протокола.
email-minutes-signed = Сообщаем, что протокол подписан.
email-own-restored = Организаторы отменили ответ, который раньше внесли за вашу организацию. Снова действует ваш прежний ответ.
email-poll-closed = Опрос закрыт. Благодарим всех, кто ответил.
email-power-ends = Напоминаем, что срок доверенности представителя вашей организации подходит к концу.
email-problem = Сообщаем о технической неполадке в работе кластера.
email-reminder = { $type ->
        [absentee_vote] Напоминаем, что ваша организация ещё не проголосовала.
        [action_item] Напоминаем, что ваша организация ещё не сообщила о выполнении.
        [announcement] Напоминаем о нашем объявлении и просим подтвердить, что вы его прочитали.
        [meeting] Напоминаем о приглашении и просим сообщить, примет ли ваша организация участие.
       *[other] Напоминаем, что мы ждём ответа вашей организации.
    }
email-response-entered = Организаторы внесли ответ за вашу организацию. Если он неверен, просим ответить самостоятельно или сообщить нам.
email-status-changed = Сообщаем, что статус вашей организации в кластере изменён.
email-vote-cancelled = Сообщаем, что заочное голосование отменено. Голосовать больше не нужно, а поданные голоса не учитываются.
email-vote-counted = Подтверждаем, что голос учтён. В итогах голосования его можно будет найти по коду.
email-vote-entered = Сообщаем, что организаторы внесли { $count ->
        [1] голос
       *[other] голоса
    } от имени вашей организации.
email-vote-is-over = На заочное голосование выносились вопросы, приведённые ниже. Голоса больше не принимаются.
email-vote-replaced = Сообщаем, что ваш голос по этому вопросу заменил другой представитель организации, { $person }.
email-vote-taken-back = Организаторы отменили голос, который раньше внесли по этому вопросу от имени вашей организации. Он больше не учитывается.
email-poll-opening = Просим вашу организацию ответить на вопрос.

## The footer, and stopping the mail

email-listed-by = Ваш адрес указан в реестре кластера для связи с организацией { $organisation }. Автор записи — { $name }.
email-listed = Ваш адрес указан в реестре кластера для связи с организацией { $organisation }.
email-stop-not-me = Это не мой адрес или письма не нужны
email-stop = Отказаться от писем
email-stop-title = Больше не писать вам?
email-stop-text = Письма кластера на { $address } прекратятся, в том числе приглашения на собрания и голосования. Организаторы узнают, что этот адрес закрыт.
email-stop-confirm = Не писать мне
email-stopped-title = Писем больше не будет
email-stopped-text = Мы больше не пишем на { $address }. Если передумаете, запросите на сайте код для входа на этот адрес и введите его: письма возобновятся.
email-stop-invalid = Эта ссылка больше не действует. Если письма ещё приходят, откройте ссылку из последнего.
email-stopped-task = Владелец адреса { $address } отказался от писем
email-refused-task = Письмо не дошло до { $address }
email-bounced-task = Адреса { $address } не существует
email-closed-task-hint = укажите другой адрес или уберите человека из списка
email-closed-open = Исправить адрес

## Seeing an email before it is sent

email-resent = Это исправленное письмо. Оно заменяет то, которое мы отправили вам раньше.

## The page of an emailed link

email-link-needs-code = Для этого нужно войти. Мы отправим код на тот же адрес, куда пришло письмо.
email-link-send-code = Получить код
email-link-code-follows = Мы отправим код для входа на тот же адрес, куда пришло письмо.
email-link-code-hint = Если для действия нужен вход, мы отправим код на тот же адрес, куда пришло письмо.
