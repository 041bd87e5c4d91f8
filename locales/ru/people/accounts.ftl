# Start, the emailed code, the account page and the link to the website.

start-greeting = Здесь приглашают на собрания, голосуют и находят партнёров.
start-before-writing = <b>Организаторам можно написать, как только вы согласитесь на обработку данных.</b> До этого мы не сохраняем и не передаём ваших слов.
start-consent-above = Согласие даётся кнопкой в сообщении выше. Если её нет, снова откройте ссылку, по которой пришли, или отправьте /start.
start-write-to-operator = Без согласия можно обратиться к оператору данных: { $operator }, { $address }
start-code-refused = Ссылка не подошла. Проверьте её или попросите новую у того, кто её дал.
start-short-description = Собрания, голосования, дорожная карта и объявления. { $cluster }
start-description = { $cluster }. Здесь представители организаций узнают о собраниях, голосуют и находят партнёров. Нажмите «Начать».

# The account page.
menu-account = Учётная запись
account-addresses = Вход и сообщения
account-email-missing = Не указана
account-telegram-missing = Не подключён
account-website = Сайт
account-website-body = Если вы входили с чужого устройства, выйдите сразу везде.
account-email = Почта
account-telegram = Telegram
account-telegram-id = ID { $id }
account-unreachable = { $address } (сообщения не доходят)
account-edit-name = Изменить имя
account-give-name = Указать имя
account-name-saved = Имя сохранено.
task-own-name = Укажите своё имя
task-own-name-why = Его увидят другие участники
question-own_name = <b>Как вас зовут?</b>

    Напишите имя и фамилию: так вас увидят остальные.
form-name-own_name = ваше имя
account-rename-sure = Сменить имя на «{ $name }»?
account-card-keeps-name = ⚠️ В списке организации { $organisation }, а значит, и в протоколах останется имя { $name }. Чтобы сменить и его, измените свою карточку в организации.
account-add-email = Добавить почту
account-confirm-email = Подтвердить почту
account-change-email = Сменить почту
account-add-telegram = Подключить Telegram
account-remove-email = Отключить почту
account-remove-telegram = Отключить Telegram
account-remove-sure = Отключить { $address }?
account-remove-effect = Входить и получать сообщения этим способом будет нельзя.
account-remove-yes = Да, отключить
account-removed = Вы отключили { $address }.
account-last-address = Единственный способ входа отключить нельзя. Сначала добавьте другой.
account-sign-out = Выйти везде
account-signed-out = Вы вышли с сайта на всех устройствах.
account-my-data = Всё, что о вас хранится, можно получить одним файлом.
address-telegram = Telegram (ID { $id })
address-telegram-named = Telegram ({ $name }, ID { $id })

# Proving an email address.
menu-on-the-list = Я в списке: указать почту
question-own_email = <b>Напишите адрес своей почты:</b> на него придёт код. Если вас внесли в список участников, нужен адрес из этого списка.
    Тот, кто читает эту почту, сможет входить и голосовать от вашего имени, поэтому чужой или общий адрес не подойдёт.
question-confirm_email = <b>Прислать код, чтобы подтвердить почту?</b>
    Кто читает этот ящик, сможет входить и голосовать от вашего имени. Если он чужой или общий, напишите другой адрес.
account-offered-email = Адрес: { $email }
account-send-code = Прислать код
form-name-own_email = ваша почта
account-no-email = В этом кластере почта не настроена. Если вы есть в списке, попросите у организаторов приглашение.
account-email-already = Почта { $email } уже ваша.
account-email-added = Почта { $email } подтверждена.
account-not-listed = Почта { $email } подтверждена, но в списке участников её нет.
account-shared-mailbox = { $email } — общий ящик: письма на него приходят, но войти по нему нельзя. Укажите личную почту или попросите у организаторов приглашение.
code-title = Код из письма
code-field = Код
code-sent = Введите здесь код из письма, отправленного на { $email }. Он действует { $minutes } мин. Если письма нет, проверьте папку «Спам».
code-confirm = Подтвердить
code-ask-again = Запросить новый код
code-none = Действующего кода нет. Запросите новый.
code-other-way = Если письмо задерживается или не приходит, попросите приглашение у организаторов или у основного представителя вашей организации: с ним код не нужен.
code-format = В коде { $digits } цифр. Скопируйте его из письма.
code-wrong = Код не подошёл. { $left ->
        [one] Осталась { $left } попытка
        [few] Осталось { $left } попытки
       *[many] Осталось { $left } попыток
    }.
code-used-up = Код не подошёл, и попытки закончились. Запросите новый.
code-expired = Код больше не действует. Запросите новый.
code-cancelled = В тексте был код для входа. Мы убрали его и отменили, чтобы им не воспользовались другие. Запросите новый и введите там же, где запросили: на сайте или в этом чате.
code-not-asked-here = Похоже на код из письма, но здесь он не подходит: истёк или запрошен на сайте. Код действует недолго и только там, где его запросили.
code-too-many = Кодов запрошено слишком много. Введите тот, что уже пришёл, попробуйте через час или попросите у организаторов приглашение.
code-only-if-known = Сейчас запрошено очень много кодов. Если ваш адрес есть в списке, письмо должно прийти. Если его нет, попробуйте позже или попросите у организаторов приглашение.
code-email-subject = { $cluster } направляет вам код подтверждения
# bot/lib/vocabulary/people.py recognises these words.
code-email-code = Одноразовый код: <b>{ $code }</b>
code-email-to-sign-in = Введите его на той странице сайта, где вы его запросили.
code-email-to-add = Его запросил пользователь { $requester }, чтобы сделать эту почту своей. Если это вы, введите код там, где запросили.
code-email-warning = Код действует { $minutes } мин. <b>Никому его не сообщайте, даже организаторам:</b> тот, кто его введёт, сможет голосовать от вашего имени. Если вы ничего не запрашивали, просто удалите письмо.

# The chat's link to the website.
menu-website = Открыть сайт
search-words-menu-website = войти зайти вход
website-link = Кнопка откроет сайт от вашего имени: один раз, в течение { $minutes ->
        [one] { $minutes } минуты
        [few] { $minutes } минут
       *[many] { $minutes } минут
    }. Не пересылайте это сообщение.
website-link-open = Перейти на сайт
long-job = { $job ->
        [merge] Объединить записи
        [rules] Изменить правила
        [minutes] Исправить протокол
       *[form] Писать тексты
    } удобнее на сайте
long-job-why = { $job ->
        [merge] Там виден весь список сразу.
       *[form] Там все поля на одной странице.
    }
long-job-open = Открыть на сайте
long-job-continue = Продолжить здесь

notice-new-session = Новый вход в вашу учётную запись
notice-new-session-body = На сайт вошли через { $address }. Если это не вы, откройте учётную запись, отключите этот способ входа и напишите организаторам.
notice-address-added = К вашей учётной записи добавлен адрес
notice-address-added-body = Пользователь { $requester } ввёл код из письма на { $email }: теперь у этих адресов одна учётная запись. Если это не вы, откройте учётную запись, отключите чужой способ входа и напишите организаторам.
notice-address-removed = Этот адрес отключён от учётной записи
notice-address-removed-body = Через { $address } больше нельзя входить и получать сообщения. Если это сделали не вы, напишите организаторам.
