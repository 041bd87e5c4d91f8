# Start, the emailed code, the account page and the link to the website.

start-greeting = Здесь ваша организация узнаёт о собраниях, голосует и находит партнёров. Чтобы начать, нужно ваше согласие на обработку данных.
start-before-writing = <b>Организаторам можно написать, как только вы согласитесь на обработку данных.</b> До этого мы не сохраняем и не передаём ваших слов.
start-consent-above = Согласие даётся кнопкой в сообщении выше. Если её нет, снова откройте ссылку, по которой пришли, или отправьте /start.
start-write-to-operator = Без согласия можно обратиться к оператору: { $operator }, { $address }
start-code-refused = Ссылка не подошла. Проверьте её или попросите новую у того, кто её дал.
start-short-description = Собрания, голосования, дорожная карта и объявления. { $cluster }
start-description = { $cluster }. Здесь представители организаций узнают о собраниях, голосуют и находят партнёров. Нажмите «Начать».

# The account page.
menu-account = Учётная запись
account-name = Имя
account-email = Почта
account-telegram = Telegram
account-telegram-id = ID { $id }
account-unreachable = { $address } (сообщения не доходят)
account-telegram-first = Сообщения приходят в Telegram, а если он недоступен — на почту.
account-edit-name = Изменить имя
account-give-name = Указать имя
account-name-saved = Имя сохранено.
task-own-name = Укажите своё имя: его увидят другие участники.
question-own_name = <b>Как вас зовут?</b> Напишите имя и фамилию: так вас увидят остальные.
form-name-own_name = ваше имя
account-add-email = Добавить почту
account-change-email = Сменить почту
account-add-telegram = Подключить Telegram
account-remove-email = Отключить почту
account-remove-telegram = Отключить Telegram
account-remove-sure = Отключить { $address }?
account-remove-effect = Входить и получать сообщения этим способом будет нельзя.
account-remove-yes = Да, отключить
account-removed = Отключено: { $address }.
account-last-address = Единственный способ входа отключить нельзя. Сначала добавьте другой.
account-sign-out = Выйти на всех устройствах
account-signed-out = Вы вышли с сайта на всех устройствах.
account-my-data = Всё, что о вас хранится: /mydata
address-telegram = Telegram (ID { $id })
address-telegram-named = Telegram ({ $name }, ID { $id })

# Proving an email address.
menu-on-the-list = Я в списке: указать почту
question-own_email = <b>Напишите адрес своей почты:</b> на него придёт код. Если вас внесли в список участников, нужен адрес из этого списка.
    Тот, кто читает эту почту, сможет входить и голосовать от вашего имени, поэтому чужой или общий адрес не подойдёт.
form-name-own_email = ваша почта
account-no-email = В этом кластере почта не настроена. Если вы есть в списке, попросите у организаторов приглашение.
account-email-already = Почта { $email } уже ваша.
account-email-added = Почта { $email } подтверждена.
account-not-listed = Почта { $email } подтверждена, но в списке участников её нет. Если вас внесли с другим адресом, смените почту в настройках; иначе напишите организаторам или подайте заявку.
account-shared-mailbox = { $email } — общий ящик, войти по нему нельзя. Укажите личную почту или попросите у организаторов приглашение.
code-title = Код из письма
code-field = Код
code-sent = Введите здесь код из письма, отправленного на { $email }. Он действует { $minutes } мин. Если письма нет, проверьте папку «Спам».
code-confirm = Подтвердить
code-ask-again = Запросить новый код
code-none = Действующего кода нет. Запросите новый.
code-format = В коде { $digits } цифр. Скопируйте его из письма.
code-wrong = Код не подошёл. Осталось попыток: { $left }.
code-used-up = Код не подошёл, и попытки закончились. Запросите новый.
code-expired = Код больше не действует. Запросите новый.
code-not-asked-here = Похоже на код из письма. Он действует недолго и только там, где его запросили: на сайте или в этом чате.
code-too-many = Кодов запрошено слишком много. Попробуйте через час.
code-only-if-known = Сейчас запрошено очень много кодов. Если ваш адрес есть в списке или вы уже входили с ним, письмо всё равно придёт. Если нет, попробуйте позже.
code-email-subject = Ваш код подтверждения почты: { $cluster }
# bot/features/people/accounts/rules.py recognises these words.
code-email-code = Одноразовый код: <b>{ $code }</b>
code-email-to-sign-in = Введите его на той странице сайта, где вы его запросили.
code-email-to-add = Его запросил пользователь { $requester }, чтобы сделать эту почту своей. Если это вы, введите код там, где запросили.
code-email-warning = Код действует { $minutes } мин. <b>Никому его не сообщайте, даже организаторам:</b> тот, кто его введёт, сможет голосовать от вашего имени. Если вы ничего не запрашивали, просто удалите письмо.

# The chat's link to the website.
menu-website = Открыть сайт
website-link = Ссылка открывает сайт от вашего имени. Она действует { $minutes } мин. и только один раз. Не пересылайте её.
website-link-open = Перейти на сайт

notice-new-session = Новый вход в вашу учётную запись
notice-new-session-body = На сайт вошли через { $address }. Если это не вы, откройте учётную запись, отключите этот способ входа и напишите организаторам.
notice-address-added = К вашей учётной записи добавлен адрес
notice-address-added-body = Пользователь { $requester } ввёл код из письма на { $email }: теперь это один человек. Если это не вы, откройте учётную запись, отключите чужой способ входа и напишите организаторам.
notice-address-removed = Этот адрес отключён от учётной записи
notice-address-removed-body = Через { $address } больше нельзя входить и получать сообщения. Если это сделали не вы, напишите организаторам.
