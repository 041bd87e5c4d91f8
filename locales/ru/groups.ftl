# The cluster's Telegram groups and channels.

## For staff

group-chats = Группа в Telegram
group-chats-how = В подключённой группе бот публикует собрания, опросы, голосования и их итоги. Поимённых ответов, контактов и ссылок на видеосвязь там нет: в группе бывают посторонние.
group-chats-none = Групп пока нет
group-chats-none-hint = Нажмите «Подключить группу» и выберите её в Telegram. Если вы в ней не администратор, перешлите ему ссылку.
group-links = Ссылки для администратора группы
group-connect = Подключить группу
group-connect-channel = Подключить канал
group-link-for = Ссылка: { $body }
group-link-how = Нажмите кнопку или перешлите эту ссылку администратору группы. Она сработает один раз в течение недели:
    { $link }

    Если ссылка только добавила бота или он должен писать в отдельную тему или в канал, добавьте его туда и отправьте там команду:
    <code>{ $command }</code>
group-chat-connected = подключена
group-chat-disconnected = отключена
group-chat-broken = не работает
group-chat-disconnect = Отключить
group-chat-again = Возобновить
group-chat-connected-notice = Подключено: «{ $title }»
group-chat-failed = Бот не может писать в «{ $title }»
group-chat-problem-removed = Бота удалили или запретили ему писать. Верните его и нажмите «Возобновить».
group-chat-problem-topic = Тема закрыта или удалена. Откройте её и нажмите «Возобновить» или подключите другую тему.
group-chat-problem-refused = Telegram отклонил сообщение. Проверьте права бота и нажмите «Возобновить».

## Answers to commands in a group

group-greeting = Это бот кластера «{ $cluster }». Он будет публиковать здесь собрания, опросы и итоги, когда группу подключат по ссылке от организатора.

    Если подтверждения не будет, значит, ссылка потеряла код. Тогда организатору нужно открыть в личном чате с ботом «Настройки», «Группа в Telegram», выбрать, для кого она, а администратору группы — отправить сюда показанную там команду.
group-reply-in-private = Ответы отсюда не попадают во «Входящие» организаторов: напишите боту в личный чат.
group-only-private = Здесь бот публикует общие новости кластера «{ $cluster }». По своим вопросам пишите ему в личный чат.
group-open-private = Открыть личный чат
group-connected = <b>Подключено.</b>
group-purpose = { $body }: бот будет публиковать собрания, опросы, голосования и их итоги.
group-not-admin = Подключить группу может только её администратор. Перешлите ссылку ему.
group-try-again = Telegram не сообщил боту, администратор ли вы. Сделайте бота администратором группы и отправьте команду ещё раз.
group-sent-as-channel = Вы пишете от имени канала, поэтому бот не видит, администратор ли вы. Нажмите на значок рядом с полем ввода, выберите свой аккаунт и отправьте команду ещё раз.
group-code-refused = Ссылка неполная, уже использована или устарела. Скопируйте её целиком или попросите у организатора новую.

## Posts

group-online = Онлайн
group-new-meeting-date = Новое время: { $when }
group-new-poll-deadline = Новый срок опроса: { $at }
group-new-vote-deadline = Новый срок голосования: { $at }
group-numbered = { $number }. { $text }
group-withdrawn = Голосование по вопросу отменено.
group-more = И ещё { $count }.
group-answered = { $count ->
        [0] Ответов пока нет
        [one] Ответила { $count } организация из { $total }
        [few] Ответили { $count } организации из { $total }
       *[other] Ответили { $count } организаций из { $total }
    }.
group-vote-deadline = Голосование до { $at }, в личном чате с ботом
group-voted = { $count ->
        [0] Голосов пока нет
        [one] Проголосовала { $count } организация из { $total }
        [few] Проголосовали { $count } организации из { $total }
       *[other] Проголосовали { $count } организаций из { $total }
    }.
group-vote = Голосовать
group-open = Подробнее
group-meeting-results = Итоги собрания
group-vote-results = Итоги заочного голосования
group-milestone-line = • { $text }
group-milestone-due = Срок — { $due }

## Pop-ups, and the private chat after a link

group-answer-saved = Ответ записан: { $name } — «{ $answer }».
group-answer-removed = Ответ организации { $name } снят.
group-button-expired = Эта кнопка больше не действует. Откройте личный чат с ботом.
group-members-only = Это доступно только участникам кластера. Если вы участник, подтвердите свою почту или попросите приглашение у организаторов.
group-not-for-you = Эта запись удалена или адресована не вашей организации.
