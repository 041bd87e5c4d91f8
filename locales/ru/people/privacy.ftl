# Exporting and erasing personal data.

mydata = Ваши данные
mydata-body = В файле всё, что мы о вас храним. Он открывается в любом браузере.
mydata-open = Скачать данные
mydata-erase = Стереть мои данные
erase-sure = Отозвать согласие и стереть ваши данные?
erase-person-sure = { $name }: стереть данные?
erase-is-final = Вернуть их будет нельзя.
erase-what-goes = Сразу сотрутся имя, адреса, телефон, должность, доверенность, заявки, черновики и переписка с организаторами. Адреса и телефоны исчезнут и из карточки организации, её столбцов и их истории, если не указаны у другого человека. Полномочия и роли закончатся, коллеги по организации получат уведомление.
erase-contact-goes = ⚠️ У организации { $organisation } сотрётся и контакт для партнёров: в нём те же фамилия, почта или телефон.
erase-contact-quoted = ⚠️ У организации { $organisation } сотрётся и контакт для партнёров: { $line }
erase-contact-cleared = У организации { $organisation } стёрт контакт для партнёров
erase-contact-cleared-body = В нём был указан человек, чьи персональные данные стёрты. Новый контакт можно указать в карточке организации.
data-what-remains = <b>Что остаётся после удаления данных.</b>
    • В оформленных протоколах и итогах голосований имя сохраняется. Протоколы, записи к ним, решения, голосования, особые мнения и принятые документы не меняются, как и названия организаций и групп в журнале изменений.
    • Голоса, ответы, замечания и документы, поданные от организации или кластера, остаются за ними, без имени автора.
    • Остаются телефон и адрес, которые указаны и у другого человека. Прежняя запись о том же человеке стирается, только если под ней не входили, у неё нет роли и в ней одно из его имён.
    • Другие тексты, например комментарии, объявления и проекты, сами не меняются. Организаторы получают список тех, где есть фамилия или контакты, и решают, что исправить или удалить. В сканах и большинстве других файлов поиск не ведётся. У отменённого остаются текст и причина, но из отозванного объявления контакты стираются.
    • Доставленные другим сообщения остаются у них, а копии хранятся до 180 дней. Чужие заявки, незаконченные формы и загруженные списки остаются, пока они в работе и не истёк срок их хранения.
    • Остаются даты согласия, без имени, и отпечатки (хеши) адресов и телефонов: чтобы человек не вернулся незаметно при загрузке списка, остановленные письма не возобновились и действовал дневной предел сообщений. Отпечатки найденных слов хранятся, пока организаторы их не проверят.
    • В резервных копиях всё хранится, пока они не будут удалены через 30 дней; сбой сервера может это задержать. После восстановления из копии данные стираются снова. Но если сервер будет утрачен до следующей копии, данные вернутся, и стереть их придётся ещё раз.
erase-yes = Да, стереть
erase-done = Согласие отозвано, ваши данные стёрты
erase-done-note = Полученные сообщения удалите сами, если они вам не нужны. Вернуться можно в любое время: для этого снова понадобится ваше согласие.
erase-last-organiser = Единственный организатор уйти не может. Сначала назначьте другого.
erase-notice = { $organisation }: список представителей изменился
erase-notice-body = { $role ->
        [main] Данные основного представителя стёрты, его полномочия закончились. Нового назначат организаторы.
        [representative] Данные одного из представителей стёрты, его полномочия закончились.
       *[contact] Данные одного из контактных лиц стёрты, в списке его больше нет.
    }

# Erasure by staff.

erase-everybody = Персональные данные
erase-everybody-note = Все, о ком что-то хранится, включая заявителей и бывших представителей. Если человек просит стереть его данные, проверьте, нет ли у него второй записи.
erase-everybody-none = Кроме ваших, ничьи данные не хранятся
erase-person-listed = { $organisation }, { $email }
erase-person-former = Раньше: { $organisation }, { $email }
erase-person-unlisted = Без организации, запись от { $at }, { $email }
erase-button = Стереть
erase-whose = <b>Чьи данные стереть?</b>
erase-person-done = Данные стёрты.
erase-nothing-left = Эти данные уже стёрты или объединены с другой записью.

# What an erasure leaves for staff to judge.

erase-check-task = Персональные данные стёрты: проверьте тексты, где они могли остаться
erase-check-open = Проверить тексты
erase-check = Что проверить после удаления данных
erase-check-note = Здесь есть фамилия этого человека, телефон или почта либо текст из загруженного списка. Откройте каждую запись и исправьте или удалите то, что относится к нему. После правки сотрите и прежние значения в её истории.
erase-check-none = Непроверенных текстов не осталось.
erase-check-history = История · { $record }
erase-check-person = Ещё одна запись о человеке
erase-check-settings = Настройки кластера
erase-check-done = Всё проверено
erase-check-sure = Оставить остальные тексты как есть?
erase-check-sure-note = Задача закроется, и составить этот список заново будет нельзя.
erase-check-yes = Да, оставить
erase-check-closed = Тексты проверены.

# The /mydata file. A column is printed only if it has a label here: never give one to a secret.

data-title = Что о вас хранится
data-line = { $label }: { $value }

data-table-people = Вы
data-table-identities = Ваши адреса
data-table-former_details = Отпечатки ваших прежних имён и контактов
data-table-consents = Согласие на обработку данных
data-table-organisers = Права организатора
data-table-listings = Роли в организациях
data-table-applications = Заявки
data-table-invitations = Приглашения
data-table-activity = Журнал изменений
data-table-drafts = Незаконченные формы
data-table-typed_messages = Недавние сообщения, которые ещё можно править
data-table-text_targets = Экран, который ждёт вашего ответа
data-table-cards = Обновляемые сообщения
data-table-outbox = Сообщения вам и о вас
data-table-files = Присланные файлы
data-table-changes = Создание и правка записей
data-table-responses = Ответы на запросы
data-table-meetings = Собрания
data-table-meeting_guests = Приглашения на собрания гостем
data-table-seats = Ответы на приглашения и участие в собраниях
data-table-votes = Голоса
data-table-dissents = Особые мнения
data-table-minutes = Оформление и подписание протоколов
data-table-action_items = Поручения
data-table-reports = Отчёты о выполнении
data-table-review_comments = Замечания к документам
data-table-inbox_items = Сообщения организаторам
data-table-inbox_answers = Ответы на сообщения
data-table-journal = Технический журнал
data-table-others = Сколько ещё записей связано с вами

data-column-name = Имя или название
data-column-full_name = Полное имя для протоколов
data-column-language = Язык
data-column-address = Почта или номер в Telegram
data-column-version = Редакция текста
data-column-organisation = Организация
data-column-meeting = Собрание
data-column-rsvp = Ответ на приглашение
data-column-rsvp_at = Время ответа
data-column-ballot = Голосование
data-column-role = Роль
data-column-position = Должность
data-column-phone = Телефон
data-column-unconfirmed_email = Почта, не подтверждена
data-column-power_number = Номер доверенности
data-column-power_date = Дата доверенности
data-column-power_until = Срок доверенности
data-column-sent_at = Отправлено
data-column-choice = Выбор
data-choice-secret = тайный, с вашим именем не хранится
data-column-text = Текст
data-column-html = Текст
data-column-at = Когда
data-column-written_at = Когда
data-column-created_at = Запись создана
data-column-signed_in_at = Первый вход
data-column-verified_at = Подтверждено
data-column-agreed_at = Дано
data-column-withdrawn_at = Отозвано
data-column-listed_at = Начало
data-column-since = Начало
data-column-ended_at = Окончание
