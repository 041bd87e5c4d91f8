# Spreadsheets to download.

tables = Таблицы Excel
search-words-tables = выгрузить выгрузка экспорт скачать эксель xlsx
tables-details = Это рабочие таблицы, в них есть конфиденциальные сведения.
# These two also name the file and its sheet, which has room for 31 characters.
table-participants = Участники (не для пересылки)
table-tasks = Задачи (не для пересылки)
table-ready = В таблице «{ $title }» { $rows ->
        [0] пока только заголовки
        [one] { $rows } строка
        [few] { $rows } строки
       *[many] { $rows } строк
    }.
table-missing = Такой таблицы нет. Выберите другую.
table-task = Задача
table-task-text = { $request }: «{ $title }»
table-task-late = { $task } — срок прошёл
table-until = Срок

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
sheet-heading-status = Участие
sheet-heading-name = Контактное лицо
sheet-heading-position = Должность
sheet-heading-phone = Телефон
sheet-heading-email = Почта
sheet-heading-role = Роль представителя
sheet-status-votes = с правом голоса
sheet-status-observes = наблюдатель
sheet-role-main = основной представитель
sheet-role-representative = представитель
sheet-role-contact = контактное лицо
sheet-values = Возможные значения
