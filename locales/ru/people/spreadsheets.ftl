# Importing participants from a spreadsheet.

sheet-heading-short_name = Краткое название
sheet-heading-full_name = Полное название
sheet-heading-inn = ИНН
sheet-heading-ogrn = ОГРН
sheet-heading-kpp = КПП
sheet-heading-legal_form = Правовая форма
sheet-heading-cluster_role = Роль в кластере
sheet-heading-specialisation = Специализация
sheet-heading-offers = Предложения
sheet-heading-needs = Потребности
sheet-heading-address = Адрес
sheet-heading-votes = Участие
sheet-heading-name = Контактное лицо
sheet-heading-position = Должность
sheet-heading-phone = Телефон
sheet-heading-email = Почта
sheet-is-votes = с правом голоса
sheet-is-observes = наблюдатель

sheet-example-short_name = ООО «Пример»
sheet-example-full_name = Общество с ограниченной ответственностью «Пример»
sheet-example-ogrn = 1165400000000
sheet-example-kpp = 540001001
sheet-example-specialisation = Эндопротезы крупных суставов
sheet-example-offers = Серийное производство имплантатов
sheet-example-needs = Площадка клинических испытаний
sheet-example-address = 630000, г. Новосибирск, ул. Примерная, д. 1
sheet-example-name = Иванова Анна Петровна
sheet-example-position = Главный инженер
sheet-example-phone = +7 383 000-00-01
sheet-example-email = name@example.org

sheet-title = Участники
sheet-values = Возможные значения
sheet-send = Загрузить из Excel
sheet-get-template = Скачать образец
sheet-template = <b>Образец списка участников.</b> Обязательно только название. Строку с примером можно оставить: она не загружается. Заполненный файл пришлите сюда.

question-sheet = <b>Пришлите список участников файлом: Excel (.xlsx, .xls), .ods или .csv.</b>
    Подойдёт ваш обычный список, если в нём есть названия организаций, лучше с ИНН. Порядок столбцов не важен.

    Сначала покажу, что изменится. Без вашего согласия ничего не сохраню.
form-name-participants_list = список участников
form-expects-this-file = Здесь нужен файл до 20 МБ. Приложите его к сообщению.

sheet-reading = Проверяю список
sheet-reading-details = Обычно это занимает несколько секунд. Пока ничего не сохранено.

sheet-unreadable-broken = <b>Файл не читается.</b> Откройте его в Excel, сохраните как «Книга Excel (.xlsx)» и пришлите ещё раз.
sheet-unreadable-protected = <b>Файл защищён паролем.</b> Снимите пароль, сохраните файл и пришлите ещё раз.
sheet-unreadable-too_large = <b>Таблица слишком большая.</b> Скопируйте строки с участниками в новую книгу и пришлите её.
sheet-unreadable-empty = <b>В файле нет ни одной организации.</b> Впишите их под заголовками столбцов и пришлите файл ещё раз.
sheet-unreadable-no_columns = <b>Не найден столбец с названиями организаций.</b>
sheet-unreadable-no_sheet = <b>В файле нет листа с таким номером.</b>
sheet-unreadable-lost = <b>Файл не удалось получить.</b> Пришлите его ещё раз.

sheet-error = { $column } «{ $typed }»: { $why }
sheet-error-missing = { $column }: { $why }
sheet-nameless = без названия
sheet-errors = Строки с ошибками
sheet-to-correct = Что исправить
sheet-left-out = Ошибки — в файле: исправьте и пришлите.
sheet-more = … и ещё { $count }

list-needs-inn = нужны 10 цифр, у предпринимателя 12
list-needs-ogrn = нужны 13 цифр, а у предпринимателя 15
list-needs-kpp = нужны 9 знаков
list-needs-short_name = впишите название организации
list-needs-cluster_role = такой роли нет. Возможные роли есть в образце; ячейку можно оставить пустой
list-needs-votes = напишите «с правом голоса» или «наблюдатель», иначе новый участник будет наблюдателем
list-needs-name = нужно имя человека
list-needs-phone = нужен номер с кодом города
list-needs-country-code = нужен номер с «+» и кодом страны
list-needs-email = нужен адрес вида name@example.org
list-needs-text = нужны слова
list-altered-zero = добавлен ноль в начале, { $value }
list-altered-first = взято только { $value }
list-altered-name = сокращено
list-altered-merged = объединена со строкой { NUMBER($row, useGrouping: 0) }. Разным организациям нужны разные ИНН или названия
list-altered-other = записана как другая форма
list-wrong-formula = ошибка формулы вместо значения
list-wrong-checksum = опечатка, контрольная цифра не сходится
list-wrong-meant = опечатка. Возможно, это { $meant }
list-wrong-long = слишком длинно, помещается { $limit } { $limit ->
        [one] знак
        [few] знака
       *[many] знаков
    }
list-wrong-rounded = Excel округлил номер. Задайте столбцу формат «Текстовый» и введите номер заново
list-wrong-repeated = организация уже есть в строке { NUMBER($row, useGrouping: 0) }

sheet-choose-columns = Какой столбец прочитан неверно?
sheet-choose-name_column = В каком столбце названия организаций?
sheet-choose-header_row = В какой строке заголовки столбцов?
sheet-choose-sheet = Какой лист загрузить?
sheet-choose-rows = Какую строку пропустить?
sheet-choose-rows-details = Сначала идут строки без ИНН. Чтобы вернуть строку со знаком ×, нажмите на неё.
sheet-choose-meaning = Что в этом столбце?
sheet-choice = { $number }. { $title }
sheet-change-columns = Изменить столбцы или лист
sheet-change-header_row = Строка заголовков
sheet-change-sheet = Другой лист
sheet-change-rows = Убрать строку
sheet-no-header = Заголовков нет
sheet-skip-column = Пропустить
sheet-show-result = Показать результат
sheet-to-preview = К проверке списка

sheet-checked = { $rows ->
        [0] Проверьте, верно ли прочитан список
        [one] В списке ошибка в { $rows } строке
       *[other] В списке ошибки в { $rows } строках
    }
sheet-understood = Как прочитан файл
sheet-name = Лист «{ $name }», включая скрытые и отфильтрованные строки.
sheet-header-rows = Заголовки в строке { $row } и следующей.
sheet-header-row = { $row ->
        [0] Строки заголовков нет.
       *[other] Заголовки в строке { $row }.
    }
sheet-all-by-name = ИНН нет, поэтому организации сверяются с участниками по названию.
sheet-by-name = Без ИНН: сверяются с участниками по названию
sheet-ignored = Пропущено
sheet-ignored-sheet = лист { $number }: { $name }
sheet-ignored-column = столбец { $number }: { $title }
sheet-ignored-row = строка { NUMBER($row, useGrouping: 0) }: { $text }
sheet-rejected = Эти строки не загрузятся, пока вы не исправите их в файле
sheet-dropped = Можно загрузить без этих ячеек
sheet-altered = Исправлено при чтении
sheet-out = Уже не участники, их список не вернёт
sheet-ambiguous = Не загрузятся: возможен повтор, нужен верный ИНН в файле и в карточке
sheet-former-people = Эти контакты не загрузятся: возможно, человек выбыл или стёр свои данные. Нового сотрудника пригласите из карточки
sheet-new = Станут участниками
sheet-updates = Отличаются от карточек
sheet-votes-kept = Право голоса из файла учитывается только для новых организаций.
sheet-difference = { $column }: { $before } → { $after }
sheet-heading-of = { $column } ({ $name })
sheet-addition = { $column }: { $after }
sheet-what-follows = С правом голоса: { $voters }, { $wait ->
        [0] оно действует сразу
       *[other] когда его подтвердит второй организатор или истечёт срок возражений
    }. Наблюдателей: { $observers }. При загрузке контактным лицам ничего не отправляется.
sheet-recipients = Об изменениях в карточках узнают представители этих организаций. Если контактное лицо заменено, прежнее теряет доступ и приглашение.
sheet-add-new = Загрузить новые ({ $count })
sheet-add-all = Загрузить и обновить ({ $count })
sheet-update = Обновить карточки ({ $count })
sheet-drop = Не загружать
sheet-get-check = Вся проверка файлом

sheet-check = Проверка списка
sheet-check-file = <b>Проверка списка:</b> каждая находка отдельной строкой.
sheet-finding-row = Строка
sheet-finding-name = Организация
sheet-finding-column = Столбец
sheet-finding-before = Сейчас
sheet-finding-after = Что найдено
sheet-is-ignored = Пропущено
sheet-is-new = Новая организация

sheet-loaded = <b>Список загружен.</b> Новых участников: { $new }, обновлено: { $updated }.
sheet-votes-granted = <b>Право голоса предоставлено, организаций: { $count }.</b>
sheet-is-kept = <b>Список загружен.</b> Новых участников: { $new }.
sheet-is-dropped = <b>Список не загружен.</b> Чтобы вернуться к нему, пришлите файл ещё раз.
sheet-card-updated = Организатор обновил карточку вашей организации

sheet-of-console = Администратор бота загрузил список участников
sheet-of-console-details = Новых: { $new }, обновлено карточек: { $updated }.
sheet-of-console-votes = Новые участники пока без права голоса. Если вы предложите его, второй организатор подтвердит; до первого голосования оно действует сразу.
sheet-propose-votes = Предложить право голоса
sheet-leave-observers = Оставить наблюдателями
sheet-votes-proposed = <b>Право голоса предложено, организаций: { $count }.</b>
sheet-left-observers = <b>Остаются наблюдателями, организаций: { $count }.</b> Дать право голоса можно на карточке участника.

sheet-conflict = Карточки участников или выбор столбцов изменились. Проверьте ещё раз, что изменит список.
sheet-decided = По этому списку решение уже принято.
sheet-missing = Такого списка нет. Пришлите файл ещё раз.

task-sheet = решить, загружать ли список участников, организаций: { $count }
task-open-sheet = Список участников
task-sheet-votes = решить, голосуют ли новые участники, организаций: { $count }

data-sheets = Списки участников, которые вы присылали
data-sheet = { $at }: { $state }
data-sheet-sent = проверяется
data-sheet-read = проверен
data-sheet-kept = загружен
data-sheet-dropped = не загружен

# Spreadsheet exports.

menu-tables = Таблицы Excel
tables = Таблицы Excel
tables-details = Выберите, что скачать. Список участников можно исправить в Excel и загрузить обратно.
tables-get = Скачать в Excel
table-participants = Участники
table-representatives = Представители
table-tasks = Открытые задачи
table-ready = <b>{ $title }.</b> Строк: { $rows }.
table-missing = Такой таблицы нет. Выберите другую.

table-task = Задача
table-until = Срок
table-standing = Статус
table-standing-main = основной представитель
table-standing-deputy = представитель
table-standing-contact = контактное лицо
table-valid-until = Полномочия до
table-number = Номер
table-done = Выполнена
table-phase = Этап
table-milestone = Веха
table-due = Срок
table-owner = Ответственный
table-status = Состояние
participant-add = Добавить участника
form-name-participant = новый участник
form-send-participant = Добавить
question-contact_name = <b>Контактное лицо:</b> имя и через запятую должность
question-contact_email = <b>Почта этого человека</b> для приглашения и извещений о собраниях
label-contact_name = Контактное лицо
label-contact_email = Почта
participant-one-name = Здесь нужно одно название в одну строку. Чтобы добавить сразу несколько организаций, загрузите список файлом: /participants.
participant-exists = { $name }: организация с таким названием или ИНН уже есть. Если это другая, исправьте название или ИНН.
participant-added = <b>Участник добавлен: { $name }.</b>
sheet-counts = Пока ничего не сохранено. Новых организаций: { $new }. Отличаются от карточек: { $updated }. Без изменений: { $same }.
sheet-row = строка { NUMBER($number, useGrouping: 0) }, { $name }
sheet-read-as = Прочитан как
sheet-sample = Первое значение
sheet-card-updated-details = Если что-то неверно, напишите организаторам.
