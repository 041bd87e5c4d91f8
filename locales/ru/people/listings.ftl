# Listed people, their welcome and their invitations.

record-name-listing = Человек в организации
person-nameless = без имени
form-name-listing = новый человек
form-send-listing = Добавить
form-name-replacement = замена человека
form-send-replacement = Заменить
listing-add = Добавить человека
listing-replace = Заменить
listing-make-main = Сделать основным
listing-erase = Стереть данные
listing-own-addresses = Мои адреса
listing-add-email = Указать свою почту
listing-added = { $name } теперь в списке.{ $gets_email ->
        [True] {""}
       *[False] {" "}Писем не будет: передайте человеку приглашение.
    }
listing-is-main = { $name } теперь основной представитель.
listing-is-over = Этого человека больше нет в списке организации.
listing-not-yours = Список людей меняет основной представитель организации или организатор.
listing-needs-name = Укажите имя или почту.
listing-address-is-bots = С этого адреса пишет сам бот. Укажите почту человека.
listing-same-address = Этот адрес у того, кого вы заменяете, и с ним остался бы доступ. Укажите личную почту нового человека или оставьте поле пустым и передайте приглашение. Передать адрес преемнику может организатор.
listing-address-known = Адрес { $email } уже записан за другим именем: { $name }.
listing-mailbox-of-organiser = С этим адресом входит организатор: { $name }. Укажите другую почту или оставьте поле пустым и передайте приглашение.
listing-mailbox-has-no-name = Это общий ящик, у него нет имени. Чтобы указать человека, добавьте его в организацию отдельно.
listing-mailbox-notice = Адрес { $email } отмечен как общий ящик
listing-mailbox-notice-body = Сообщения кластера на него приходят, но голосовать с ним нельзя. { $name } сможет входить через Telegram или с личной почтой: попросите приглашение у организаторов.
listing-power-ends-early = Доверенность не может закончиться раньше, чем выдана. Проверьте даты.
question-listing_name = <b>Как зовут человека?</b>

    После ФИО можно через запятую добавить должность, почту и телефон.
field-listing_name = <b>Фамилия, имя, отчество</b>
label-listing_name = Имя
question-listing_email = <b>Почта</b>
label-listing_email = Почта
listing-email-unconfirmed = { $email } (не подтверждена)
question-listing_holder = <b>Это тот же человек, общий ящик или адрес перешёл к преемнику?</b>

    Общий ящик получает сообщения, но не голосует; люди с таким адресом входят по приглашению.
label-listing_holder = Чей адрес
listing-holder-same_person = Тот же человек
listing-holder-shared_mailbox = Общий ящик
listing-holder-passed = Перешёл к преемнику
listing-was-named = Сейчас в этой карточке { $name }.
question-listing_renamed = <b>Это тот же человек или преемник?</b>

    Преемник получит новую карточку, без переписки, прав и голосов предшественника.
label-listing_renamed = Чьё имя
listing-renamed-same_person = Тот же человек
listing-renamed-successor = Преемник
listing-same-email = Тот же адрес
listing-old-address-is = Прежний адрес: { $email }.
question-listing_old_address = <b>Что будет с прежним адресом?</b>

    Если этот ящик будет читать преемник, передайте адрес: кто читает ящик, тот может войти как его владелец.
label-listing_old_address = Прежний адрес
listing-old-address-passed = Переходит к преемнику
listing-old-address-kept = Остаётся у владельца
listing-old-address-shared_mailbox = Становится общим ящиком
listing-successor-gets-new-card = Преемник получит новую карточку. Прежние телефон и доверенность в неё не переносятся.
question-listing_role = <b>Будет ли этот человек голосовать за организацию?</b>
    
    Основной представитель голосует и ведёт список коллег.
label-listing_role = Роль
listing-role-main = Основной представитель
listing-role-representative = Представитель
listing-role-contact = Контактное лицо
listing-role-choice-representative = Представитель: голосует
listing-role-choice-contact = Контактное лицо: не голосует
listing-role-choice-main = Основной представитель
listing-review = { $organisation }: добавить человека?
listing-replace-review = { $organisation }: заменить человека?
listing-main-changes = ⚠️ Основной представитель может быть только один: { $name } станет обычным представителем.
listing-loses-access = ⚠️ { $name } потеряет доступ к организации.
listing-contact-line-stays = ⚠️ У организации { $organisation } останется прежний контакт для партнёров: { $line }. Его видят все участники. Если он устарел, исправьте его в карточке организации.
listing-full-name-goes = ⚠️ Вместе с прежним именем удалится и полное имя для протоколов: { $name }. В оформленных протоколах оно останется.
listing-new-email-ends-mail = ⚠️ { $name } больше не будет получать письма на { $email }.
listing-new-email-ends-access = ⚠️ { $name } потеряет доступ к организации, в том числе в Telegram. Чтобы сменить почту и сохранить доступ, человек должен указать её сам, в своих настройках.
question-listing_position = <b>Должность</b>
label-listing_position = Должность
question-listing_phone = <b>Телефон</b>
label-listing_phone = Телефон
question-listing_power = <b>Действует по доверенности</b>
label-listing_power = Доверенность
question-listing_power_number = <b>Номер доверенности</b>
label-listing_power_number = Номер
question-listing_power_date = <b>Когда выдана доверенность?</b>
label-listing_power_date = Выдана
question-listing_power_until = <b>По какой день она действует?</b>
label-listing_power_until = Действует по
question-listing_power_scan = <b>Скан доверенности</b>
label-listing_power_scan = Скан
listing-contacts = Контакты
listing-basis = Основание
listing-joined-telegram = Получает сообщения в Telegram
listing-joined-email = Пользуется сайтом и почтой
listing-not-joined = Входа ещё не было
listing-no-address = Нет адреса: передайте приглашение
listing-unreachable = Сообщения не доходят
listing-role-notice = { $name } теперь { $role ->
        [main] основной представитель
        [representative] представитель
       *[contact] контактное лицо
    } организации { $organisation }
listing-ended = Вы больше не в списке организации { $name }
listing-ended-by = Автор изменения — { $name }. Если это ошибка, свяжитесь с организаторами.
listing-ended-erased = Организаторы стёрли ваши персональные данные, поэтому войти и голосовать вы больше не можете.
listing-no-longer-main = У организации { $organisation } новый основной представитель
listing-no-longer-main-body = Вы остаётесь представителем и можете голосовать, но добавлять и убирать коллег больше не можете.
listing-now-contact = Теперь вы контактное лицо организации { $organisation }
listing-now-contact-body = Сообщения будут приходить, но голосовать вы больше не можете.
listing-power-now-expired = Ваша доверенность от организации { $organisation } отмечена как истёкшая
listing-power-now-expired-body = Ваш голос учитывается, но с пометкой, что срок доверенности истёк.
listing-ended-add-email = Если вместо этого указали вашу почту, нажмите «Указать свою почту», и доступ вернётся.
power-of-attorney = доверенность{ $number }{ $issued }{ $until }
power-number = {" "}№ { $value }
power-issued = {" "}от { $value }
power-until = , действует по { $value }
power-expired = { $power } — срок истёк
power-ends = { $day } истекает доверенность, по которой действует { $name }
power-ends-body = Внесите новую в карточку представителя. Иначе голоса, поданные им от имени организации { $organisation }, будут учтены с пометкой, что срок доверенности истёк.
merge-person = { $name }, { $email }
merge-people-body = <b>Уйдёт из списков:</b> { $duplicate }
    <b>Останется:</b> { $survivor }

    Перейдут задачи и места в организациях: { $organisations }. Почта, Telegram и права организатора не переносятся.
not-joined = Ещё не подключились
not-joined-done = Приглашать некого
not-joined-nobody = Все, кто указан по имени, уже подключились.
welcome-column = Приветствие
welcome-sent-at = Отправлено { $at }
welcome-not-sent = Без приветствия
welcome-impossible = Нужно приглашение
welcome-everybody = Поприветствовать всех ({ $count })
welcome-send = Отправить приветствие
welcome-again = Повторить приветствие
welcome-nobody = Приветствие уже отправлено всем, у кого есть почта.
welcome-sent = Приветствие отправлено на { $count } { $count ->
        [one] адрес
        [few] адреса
       *[many] адресов
    }.
welcome-title = { $cluster } приветствует вас
welcome-place = Вы — { $role ->
        [main] основной представитель
        [representative] представитель
       *[contact] контактное лицо
    } организации { $organisation }.
welcome-body = Сюда будут приходить приглашения и объявления. Чтобы участвовать в работе кластера, войдите на сайт или в Telegram: мы пришлём код на эту почту.
welcome-on-website = Войти на сайт
welcome-in-telegram = Открыть в Telegram
invitation-button = Пригласить
invitation-title = Приглашение
invitation-cut = Ссылка-приглашение убрана из текста: она личная, и воспользоваться ею мог бы любой читатель. Передайте её адресату сами или вставьте в ответ на его сообщение из Telegram.
invitation-not-emailed = Приглашения по почте не отправляются, поэтому ссылка убрана. Попросите организаторов передать её другим способом.
invitation-text = { $name }, { $organisation }: подключитесь по ссылке, чтобы получать сообщения и участвовать в работе кластера ({ $cluster }).
    { $links }
    Приглашение личное и одноразовое, действует по { $day }.
invitation-file = Скачать приглашения
invitation-file-made = В файле { $count } { $count ->
        [one] приглашение
        [few] приглашения
       *[many] приглашений
    }. Передайте каждому только его ссылку: кто её откроет, тот и займёт место в организации.
invitation-question = Это вы? Если нет, передайте ссылку тому, кому она адресована.
invitation-take = Да, это я
invitation-taken = Вы подключились к организации { $organisation }
invitation-add-email = Чтобы входить и на сайт, нажмите «Указать свою почту».
invitation-confirm-email = Ваша почта { $email } ещё не подтверждена. Чтобы входить и на сайт, нажмите «Подтвердить почту».
invitation-taken-by = Приглашение принято { $at } из учётной записи «{ $name }».
invitation-is-yours = Это ваше приглашение, и вы уже подключены.
invitation-is-over = Приглашение уже использовано или больше не действует. Попросите новое у того, кто его прислал.
listing-keeps-own-address = Общий ящик { $email } нельзя указать для человека, который уже подключился: он потерял бы доступ. Почта осталась прежней. Чтобы сообщения шли и на этот ящик, добавьте его в организацию без имени, как контактное лицо.
listing-same-mailbox = { $email } и { $listed } — один и тот же ящик, поэтому адрес остаётся прежним. Чтобы записать остальные изменения, сохраните ещё раз.
record-replaced-listing = Сохранено в новой карточке. Прежняя больше не даёт доступа.
listing-moved = От организации { $organisation } теперь выступает { $name }
listing-moved-body = Если это вы, всё в порядке. Чтобы и дальше получать письма и голосовать с этой почты, добавьте её в настройках новой учётной записи.
    
    Если это не вы, то письма и голос организации перешли к другому человеку.
welcome-body-shared = Это общий ящик: сюда будут приходить приглашения на собрания, голосования и объявления, и на приглашение можно ответить прямо из письма. Войти и голосовать с ним нельзя. Представителям нужны личные приглашения: попросите их у организаторов.
listing-name-required = Укажите имя.
listing-address-of = В кластере этот адрес известен под именем: { $name }.
listing-address-on-card = Адрес { $email } уже есть в карточке этой организации: { $name }. Заново добавлять этого человека не нужно. Если это кто-то другой, укажите его личный адрес или пропустите вопрос.
merge-is-other-person = Эта почта принадлежит другому человеку: { $name }. Исправьте адрес в карточке или удалите её.
