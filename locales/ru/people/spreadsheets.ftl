# Importing participants from a spreadsheet.

list-heading-short_name = Краткое название
list-heading-full_name = Полное название
list-heading-inn = ИНН
list-heading-ogrn = ОГРН
list-heading-kpp = КПП
list-heading-legal_form = Правовая форма
list-heading-cluster_role = Роль в кластере
list-heading-specialisation = Специализация
list-heading-offers = Предложения
list-heading-needs = Потребности
list-heading-address = Адрес
list-heading-votes = Участие
list-heading-name = Контактное лицо
list-heading-position = Должность
list-heading-phone = Телефон
list-heading-email = Почта
list-is-votes = с правом голоса
list-is-observes = наблюдатель

list-example-short_name = ООО «Пример»
list-example-full_name = Общество с ограниченной ответственностью «Пример»
list-example-ogrn = 1165400000000
list-example-kpp = 540001001
list-example-specialisation = Эндопротезы крупных суставов
list-example-offers = Серийное производство имплантатов
list-example-needs = Площадка клинических испытаний
list-example-address = 630000, г. Новосибирск, ул. Примерная, д. 1
list-example-name = Иванова Анна Петровна
list-example-position = Главный инженер
list-example-phone = +7 383 000-00-01
list-example-email = name@example.org

list-title = Участники
list-values = Возможные значения
list-send = Загрузить из Excel
list-take-template = Скачать образец
list-template = <b>Образец списка участников.</b> Обязательны только название и ИНН. Строку с примером можно оставить: она не загружается. Заполненный файл пришлите сюда.

question-sheet = <b>Пришлите список участников файлом: Excel (.xlsx, .xls), .ods или .csv.</b>
    Подойдёт ваш обычный список, если в нём есть столбцы с названием организации и ИНН. Порядок столбцов не важен.

    Сначала покажу, что изменится. Без вашего согласия ничего не сохраню.
form-name-participants_list = список участников
form-expects-this-file = Здесь нужен файл до 20 МБ. Приложите его к сообщению.

list-reading = <b>Проверяю список.</b> Обычно это занимает несколько секунд. Пока ничего не сохранено.

list-fault-broken = <b>Файл не читается.</b> Откройте его в Excel, сохраните как «Книга Excel (.xlsx)» и пришлите ещё раз.
list-fault-protected = <b>Файл защищён паролем.</b> Снимите пароль, сохраните файл и пришлите ещё раз.
list-fault-too_large = <b>Таблица слишком большая.</b> Скопируйте строки с участниками в новую книгу и пришлите её.
list-fault-empty = <b>В файле нет ни одной организации.</b> Впишите их под заголовками столбцов и пришлите файл ещё раз.
list-fault-no_columns = <b>Это не похоже на список участников: нет столбцов с названием организации и ИНН.</b> Подпишите столбцы «Название» и «ИНН» или возьмите образец.
list-fault-lost = <b>Файл не удалось получить.</b> Пришлите его ещё раз.

list-flawed = { $rows ->
        [one] <b>Список не загружен: ошибка в { $rows } строке.</b>
       *[other] <b>Список не загружен: ошибки в { $rows } строках.</b>
    }
list-flaw = — строка { NUMBER($row, useGrouping: 0) }, { $name }. { $column } «{ $typed }»: { $why }
list-flaw-missing = — строка { NUMBER($row, useGrouping: 0) }, { $name }. { $column }: { $why }
list-nameless = без названия
list-mend = { $rows ->
        [1] Исправьте её в файле и пришлите его ещё раз.
       *[other] Исправьте их в файле и пришлите его ещё раз.
    } Ничего не сохранено.
list-load-rest = Загрузить остальные ({ $count })
list-faulty = Строки с ошибками
list-to-correct = Что исправить
list-left-out = Строки с ошибками не загружены: они в этом файле. Исправьте их прямо в нём и пришлите его сюда.
list-take-flaws = Все ошибки файлом
list-more = … и ещё { $count }

list-needs-inn = нужны 10 цифр, у предпринимателя 12
list-needs-ogrn = нужны 13 цифр, а у предпринимателя 15
list-needs-kpp = нужны 9 знаков
list-needs-short_name = впишите название организации
list-needs-cluster_role = такой роли нет. Возможные роли есть в образце; ячейку можно оставить пустой
list-needs-votes = напишите «с правом голоса» или «наблюдатель»
list-needs-phone = нужен номер с кодом города
list-needs-email = нужен адрес вида name@example.org
list-needs-text = нужны слова
list-wrong-checksum = опечатка, контрольная цифра не сходится
list-wrong-meant = опечатка. Возможно, это { $meant }
list-wrong-long = слишком длинно, помещается { $limit } { $limit ->
        [one] знак
        [few] знака
       *[many] знаков
    }
list-wrong-rounded = Excel округлил номер. Задайте столбцу формат «Текстовый» и введите номер заново
list-wrong-repeated = организация уже есть в строке { NUMBER($row, useGrouping: 0) }

list-checked = <b>Список проверен, ошибок нет.</b>
    Новых организаций: { $new }. Отличаются от карточек: { $renewed }. Без изменений: { $same }.
list-checked-rest = { $rows ->
        [one] <b>{ $rows } строка с ошибками не загрузится, остальные можно загрузить.</b>
        [few] <b>{ $rows } строки с ошибками не загрузятся, остальные можно загрузить.</b>
       *[other] <b>{ $rows } строк с ошибками не загрузятся, остальные можно загрузить.</b>
    } После загрузки пришлю файл только с ошибками.
    Новых организаций: { $new }. Отличаются от карточек: { $renewed }. Без изменений: { $same }.
list-new = <b>Станут участниками</b>
    { $lines }
list-new-line = — { $name }, ИНН { $inn }
list-renewed = <b>Отличаются от карточек</b>
    { $lines }
list-renewal = — { $name }
    { $changes }
list-difference = { $column }: { $before } → { $after }
list-heading-of = { $column } ({ $name })
list-addition = { $column }: { $after }
list-out = Уже не участники, их список не вернёт: { $names }.
list-unknown = Эти столбцы не загружаются: { $names }.
    Если они нужны, назовите их как в образце («Специализация», «Предложения», «Потребности», «Адрес», «Контактное лицо», «Должность», «Телефон», «Почта») и пришлите файл ещё раз.
list-what-follows = Новые организации войдут без права голоса, его подтвердит второй организатор. Контактным лицам бот ничего не отправит.
list-who-is-told = Об изменениях в карточках узнают представители этих организаций.
list-keep-new = Загрузить новые ({ $count })
list-keep-all = Загрузить и обновить ({ $count })
list-renew = Обновить карточки ({ $count })
list-drop = Не загружать
list-take-check = Вся проверка файлом

list-check = Проверка списка
list-check-file = <b>Проверка списка:</b> каждая находка отдельной строкой.
list-finding-row = Строка
list-finding-name = Организация
list-finding-column = Столбец
list-finding-before = Сейчас
list-finding-after = Что найдено
list-is-new = Новая организация

list-loaded = <b>Список загружен.</b> Новых участников: { $new }, обновлено карточек: { $renewed }.
list-votes-wait = Право голоса для новых участников предложено.
list-is-kept = <b>Список загружен.</b> Новых участников: { $new }.
list-is-dropped = <b>Список не загружен.</b> Чтобы вернуться к нему, пришлите файл ещё раз.
list-card-renewed = <b>Организатор обновил карточку вашей организации.</b>
    { $change }

    Если что-то неверно, напишите организаторам.
list-source = из списка, загруженного { $day }
list-source-console = из списка, загруженного { $day } администратором бота

list-of-console = <b>Администратор бота загрузил список участников.</b> Новых: { $new }, обновлено карточек: { $renewed }.
list-of-console-votes = Новые участники пока без права голоса. Если вы предложите его, второй организатор подтвердит.
list-propose-votes = Предложить право голоса
list-leave-observers = Оставить наблюдателями
list-votes-proposed = <b>Право голоса предложено, организаций: { $count }.</b>
list-left-observers = <b>Остаются наблюдателями, организаций: { $count }.</b> Дать право голоса можно на карточке участника.

list-changed-meanwhile = Карточки участников изменились, пока вы смотрели. Проверьте ещё раз, что изменит список.
list-decided = По этому списку решение уже принято.
list-none-such = Такого списка нет. Пришлите файл ещё раз.

desk-list = решить, загружать ли список участников, организаций: { $count }
desk-open-list = Список участников
desk-list-votes = решить, голосуют ли новые участники, организаций: { $count }

kept-lists = Списки участников, которые вы присылали
kept-list = { $at }: { $state }
kept-list-sent = проверяется
kept-list-read = проверен
kept-list-kept = загружен
kept-list-dropped = не загружен

# Spreadsheet exports.

menu-tables = Таблицы Excel
tables = <b>Таблицы Excel.</b> Выберите, что скачать. Список участников можно исправить в Excel и загрузить обратно.
tables-take = Скачать в Excel
table-participants = Участники
table-representatives = Представители
table-tasks = Открытые задачи
table-decisions = Решения
table-drawn = <b>{ $title }.</b> Строк: { $rows }.
table-none-such = Такой таблицы нет. Выберите другую.

table-task = Задача
table-until = Срок
table-standing = Статус
table-standing-main = основной представитель
table-standing-deputy = представитель
table-standing-contact = контактное лицо
table-valid-until = Полномочия до
table-decision-number = Номер
table-decision-on = Дата
table-decision-title = Вопрос
table-decision-text = Решение
table-decision-option = Выбранный вариант
table-decision-votes = Голоса
table-decision-meeting = День собрания
table-decision-minutes = Протокол №
table-roadmap = Дорожная карта
table-number = Номер
table-phase = Этап
table-milestone = Веха
table-due = Срок
table-owner = Ответственный
table-status = Состояние
table-done = Выполнена
table-replies = Ответы на приглашения
table-reply-meeting = Собрание
table-reply-name = Организация
table-reply-votes = Участие
table-reply-answer = Ответ
table-reply-how = Как получен
table-votes = Голоса поимённо
table-vote-ballot = Голосование
table-vote-name = Организация
table-vote-choice = Голос
table-vote-how = Как внесён
table-deliveries = Доставка объявлений
table-announcement = Объявление
table-vote-none = не голосовала
table-reply-none = не ответила
