# Creating and managing invitations.

invitation-button = Пригласить
invitation-list = { $name }: приглашения
invitation-list-details = По ссылке приходит один человек, она действует 7 дней. Если у организации уже есть основной представитель, нового подтверждает он.
invitation-new = Новая ссылка
invitation-contact = Пригласить: { $name }
invitation-for-anybody = Любой сотрудник
invitation-for-organiser = Новый организатор
invitation-line-open = { $addressee }: ссылка действует до { $until }. Приглашает { $inviter }
invitation-line-expired = { $addressee }: срок ссылки истёк, { $until }. Приглашение: { $inviter }
invitation-line-revoked = { $addressee }: ссылка отозвана. Приглашение: { $inviter }
invitation-line-taken = { $invitee }: ссылка открыта { $at }, анкета ещё не отправлена. Приглашение: { $inviter }
invitation-line-confirmed = { $invitee }: вход по ссылке, { $at }. Приглашение: { $inviter }
invitation-line-declined = { $invitee }, { $at }: приглашение закончилось ничем. Приглашение: { $inviter }
invitation-of = { $name }: приглашение
invitation-revoke = Отозвать ссылку

invitation-text = { $inviter } приглашает вас представлять организацию { $name }.
invitation-text-organiser = { $inviter } приглашает вас в организаторы: принимать заявки, созывать собрания, вести голосования.
invitation-link = Откройте ссылку и ответьте на вопросы: { $link }
    Она подойдёт одному человеку и действует до { $until }.
invitation-other-way = Без Telegram: { $page } — войдите там по своей почте.
invitation-by-email = Отправить письмом
invitation-send = Приглашение готово. Отправьте его письмом или передайте ссылку сами: она подойдёт одному человеку.
invitation-forward = Перешлите сообщение со ссылкой тому, кого приглашаете. Она подойдёт одному человеку.

invitation-all = Скачать приглашения
invitation-all-title = Приглашения
invitation-all-made = { $count ->
        [one] <b>Готова { $count } ссылка для организации, у которой ещё нет представителя.</b>
        [few] <b>Готовы { $count } ссылки для организаций, у которых ещё нет представителя.</b>
       *[other] <b>Готовы { $count } ссылок для организаций, у которых ещё нет представителя.</b>
    }
    Разошлите письма сами: пока никому ничего не отправлено. В таблице — ссылки, контакты и готовые письма. На этом листе — QR-коды: откройте его в браузере и распечатайте.
    Сохраните оба файла: показать эти ссылки ещё раз будет нельзя. Они действуют до { $until }.
invitation-column-organisation = Организация
invitation-column-contact = Контакт
invitation-column-phone = Телефон
invitation-column-email = Электронная почта
invitation-column-link = Ссылка
invitation-column-email-text = Текст письма
invitation-email = Здравствуйте. { $name } — в списке участников. Кластер: { $cluster }. Собрания, голосования и документы кластера — в его боте в Telegram. Чтобы представлять в нём организацию, откройте ссылку: { $link } Она подойдёт одному человеку и действует до { $until }. Если ссылка не открывается, найдите в Telegram { $bot } и отправьте её сообщением. С уважением, { $inviter }.
invitation-email-page = Здравствуйте. { $name } — в списке участников. Кластер: { $cluster }. Собрания, голосования и документы кластера — на странице участника. Чтобы представлять на ней организацию, откройте ссылку и войдите по своей электронной почте: { $link } Ссылка подойдёт одному человеку и действует до { $until }. С уважением, { $inviter }.
invitation-email-source = Ваши контакты мы знаем { $source }. Чтобы их стереть, откройте ссылку и нажмите «Удалить мои данные» или ответьте на это письмо.

invitation-organiser-came = { $name } соглашается стать организатором
invitation-organiser-came-details = Подтвердите, если это тот, кого вы приглашали.
    Как входит: { $account }
invitation-organiser-confirm = Подтвердить
invitation-organiser-decline = Это не тот человек
invitation-organiser-declined = <b>{ $name } не станет организатором.</b> Если это ошибка, сделайте новую ссылку: /organisers.
invitation-you-are-declined = Организатором вы не стали: приглашение не подтвердили
invitation-you-are-declined-body = Если это ошибка, попросите новую ссылку.
task-organiser-came = подтвердить нового организатора: { $name }
task-open-organiser = Новый организатор

invitation-none = Такого приглашения нет.
invitation-not-yours = Приглашать могут организаторы и основной представитель организации.
invitation-too-many = { $limit } ссылок для этой организации ещё ждут. Отзовите ненужные и сделайте новую.
invitation-contact-came = Этого человека больше нет среди контактов: возможно, он уже вошёл. Сделайте новую ссылку.
invitation-nobody-left = Приглашать некого: у каждого участника есть представитель или ждут уже 20 ссылок.
invitation-cannot-be-revoked = По этой ссылке уже кто-то пришёл и ответил, или её отозвали раньше. Показываем, как обстоят дела сейчас.
invitation-settled = Решение о новом организаторе уже принято. Показываем, как обстоят дела сейчас.

data-invitations = Приглашения
data-invitation = { $name }
    { $summary }

# Accepting an invitation.

invitee-invited = <b>{ $inviter } приглашает вас представлять организацию { $name }.</b>
invitee-invited-organiser = <b>{ $inviter } приглашает вас в организаторы кластера.</b> Организаторы принимают заявки, созывают собрания и ведут голосования.
invitee-source = Кого приглашают: { $name }. Данные этого человека мы знаем { $source }. Стереть их можно сразу: «Удалить мои данные».
invitee-is-it-you = Вы — { $contact }?
invitee-are-details-yours = Это ваши контактные данные?
invitee-it-is-me = Да, это я
invitee-another = Я другой сотрудник
invitee-erase = Удалить мои данные
invitee-accept = Принять приглашение
invitee-accept-organiser = Стать организатором

invitee-erase-sure = <b>Стереть, что здесь известно об этом человеке: { $name }?</b>
    Имя, должность, телефон и почта исчезнут с карточки организации, а эта ссылка перестанет действовать. Об этом узнает тот, кто вас пригласил.
invitee-erase-yes = Да, стереть
invitee-erased = <b>Имя, должность и контакты стёрты.</b> Ссылка больше не действует.
invitee-contact-erased = { $name }: контакт стёрт по просьбе этого человека
invitee-contact-erased-body = Ссылка для него больше не действует. Если нужен другой представитель, сделайте новую.

invitee-welcome = Теперь вы представляете организацию { $name }
invitee-vote-pending = <b>{ $name }: ответы приняты.</b> Представителя подтверждают два организатора.
invitee-came = { $organisation }: { $basis ->
        [contact] контактное лицо
       *[other] представитель
    } теперь на связи
invitee-came-body = { $name }, { $position }, { $phone }.
invitee-organiser-pending = <b>Осталось подтверждение.</b> { $inviter } увидит ваше согласие и подтвердит, что пришли вы. Затем нужно согласие второго организатора или срок для возражений. Ответ придёт сюда.

form-name-invited = анкета представителя
form-send-invited = Отправить

invitation-own = Это приглашение сделали вы: перешлите ссылку тому, кого приглашаете. Себя пригласить нельзя, но можно подать заявку.
invitation-is-done = По этой ссылке вы уже пришли. Всё, что вам доступно, — в меню.
invitation-used = По этой ссылке уже пришёл другой человек. Попросите новую у того, кто вас пригласил, или подайте заявку сами.
invitation-is-expired = Срок этой ссылки истёк. Попросите новую у того, кто вас пригласил, или подайте заявку сами.
invitation-is-revoked = Эта ссылка больше не действует. Попросите новую у того, кто вас пригласил, или подайте заявку сами.
invitee-is-organiser = Вы уже организатор: приглашение вам не нужно.
invitation-everyone = Разослать приглашения
invitation-joined = Присоединились { $joined } из { $total }
invitation-recipients = Получат письмо с личной ссылкой
invitation-needs-link = Этим бот написать не может: перешлите ссылку сами
invitation-emailed = Письмо уже отправляли
invitation-email-all = Отправить письма ({ $count })
invitation-queued = Приглашения отправляются: { $count }.
invitation-email-limit = На остальные адреса сегодня ушло слишком много писем. Пригласите их завтра.
invitation-recipients-changed = Получатели изменились или уже приглашены. Проверьте список ещё раз.
invitation-status-unsent = ещё не приглашали
invitation-status-sent = приглашение отправлено
invitation-status-failed = не доставлено, проверьте адрес
invitation-status-expired = срок ссылки истёк
invitation-status-revoked = ссылка отозвана
invitation-join = Присоединиться на сайте
invitation-join-telegram = Присоединиться в Telegram
invitation-email-why = Присоединитесь, чтобы отвечать на приглашения и участвовать в работе кластера. Ссылка подойдёт одному человеку и действует не меньше 7 дней.
    { $cluster }: вы указаны как контактное лицо организации { $name }. Ваш адрес мы знаем { $source }. Чтобы не получать писем, нажмите «Удалить мои данные».
