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

email-kind-notice = Уведомление
email-kind-invitation = Приглашение
email-kind-reminder = Напоминание
email-deadline = Срок
email-on-behalf-of = От чьего имени
email-when = Когда
email-where = Где
email-greeting = Здравствуйте!
# $name is a given name with a patronymic.
email-greeting-named = { $gender ->
        [female] Уважаемая
       *[male] Уважаемый
    } { $name }!
email-files = Файлы
email-options = Варианты
# $type is the type of record that the email is about.
email-vote-button = { $type ->
        [poll] Ответить
       *[other] Проголосовать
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

email-subject-vote = Голосование до { $day }: { $questions }
email-subject-results = Итоги голосования: { $questions }
email-subject-poll = Опрос до { $day }: { $question }
email-title-code = Код подтверждения
email-title-vote-receipt = Голос учтён: { $question }
email-title-vote-taken-back = Внесённый голос отменён: { $question }
email-title-vote-replaced = Ваш голос заменён: { $question }
email-title-response-entered = Внесён ваш ответ: { $title }
email-title-entry-undone = Внесённый ответ отменён: { $title }
email-title-body-members = Изменение состава: { $name }
email-title-body-dissolved = Орган распущен: { $name }
email-title-body-deleted = Орган кластера удалён организаторами
email-title-project-left = Изменение состава проекта: { $title }
email-title-draft = Новый черновик: { $title }
email-title-review = Обсуждение документа: { $title }
email-title-inbox-receipt = Ваше письмо получено секретариатом
email-title-file-not-saved = Файл не сохранён: { $name }
email-title-file-not-sent = Не удалось отправить файл
email-title-problem = Техническая неполадка в кластере
email-subject-minutes = { $minutes }: { $title }
email-subject-minutes-reminder = Напоминание: протокол ждёт вашей подписи — { $title }
email-minutes-opening = Направляем протокол: { $title }.
email-results-opening = Сообщаем итоги голосования.
email-welcome-opening = Ваш адрес внесён в реестр участников кластера.
email-review-opening = Просим ознакомиться с документом и прислать замечания.
email-link-opening = Направляем сведения о связи вашей организации с другим участником кластера.
email-code-opening = Направляем код, чтобы подтвердить, что это ваш адрес.
email-poll-opening = Просим вашу организацию ответить на вопрос.

## The footer, and stopping the mail

email-listed-by = Ваш адрес указан для организации { $organisation }; автор записи — { $name }.
email-listed = Ваш адрес указан в списке кластера для организации { $organisation }.
email-stop-not-me = Это не я / не писать мне
email-stop = Не писать мне
email-stop-title = Больше не писать вам?
email-stop-text = Письма кластера на { $address } прекратятся, в том числе приглашения на собрания и бюллетени. Организаторы узнают, что этот адрес закрыт.
email-stop-confirm = Не писать мне
email-stopped-title = Писем больше не будет
email-stopped-text = Мы больше не пишем на { $address }. Если передумаете, войдите на сайт с этим адресом: письма возобновятся.
email-stop-invalid = Эта ссылка больше не действует. Если письма ещё приходят, откройте ссылку из последнего.
email-stopped-task = Владелец адреса { $address } отказался от писем
email-bounced-task = Адреса { $address } не существует
email-closed-task-hint = укажите другой адрес или уберите человека из списка
email-closed-open = Исправить адрес

## Seeing an email before it is sent

email-resent = Это исправленное письмо. Оно заменяет то, которое мы отправили вам раньше.

email-preview-button = Посмотреть письмо
email-preview-title = Так будет выглядеть письмо
email-preview-unsent = Пока ничего не отправлено. Ссылки при просмотре не работают.
email-preview-by-email = По почте его { $count ->
        [one] получит { $count } человек
        [few] получат { $count } человека
       *[many] получат { $count } человек
    }
email-preview-by-chat = Сообщение в Telegram { $count ->
        [one] получит { $count } человек
        [few] получат { $count } человека
       *[many] получат { $count } человек
    }
email-preview-later = Уйдёт не сразу: { $when }
email-preview-to = Первый адресат
email-preview-subject = Тема
email-preview-send = Отправить
email-preview-chat-title = Так будет выглядеть сообщение
email-preview-chat = Пока ничего не отправлено. Писем не будет: все адресаты читают нас в Telegram.
email-preview-nobody = Письма не будет: сейчас его некому отправить.
email-preview-silent-edit = Об этой правке письма не будет. Чтобы оно ушло, измените что-нибудь и включите уведомление получателей.

## The page of an emailed link

email-link-needs-code = Для этого нужно войти. Мы отправим код на тот же адрес, куда пришло письмо.
email-link-send-code = Получить код
email-link-code-follows = Мы отправим код для входа на тот же адрес, куда пришло письмо.
email-link-code-hint = Если для действия нужен вход, мы отправим код на тот же адрес, куда пришло письмо.
