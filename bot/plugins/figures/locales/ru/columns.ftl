## Values of the register's own columns

cell-expects-yes-or-no = Ответьте «да» или «нет». Если неизвестно, поставьте прочерк.
cell-unknown = —
cell-yes = да
cell-no = нет
cell-with-unit = { $number } { $unit }

## Totals

column-no-values = Значений пока нет
column-coverage = По данным { $known } из { $count } { $count ->
        [one] организации
       *[other] организаций
    }
column-total-unknown = Значений пока нет.
column-total-sum = Всего { $amount } — по данным { $known } из { $count } { $count ->
        [one] организации
       *[other] организаций
    }.
column-total-answers = «Да» — { $yes }, «нет» — { $no }, по данным { $known } из { $count } { $count ->
        [one] организации
       *[other] организаций
    }.
column-total-texts = Заполнено у { $known } из { $count } { $count ->
        [one] организации
       *[other] организаций
    }.

## A column

column-name-invalid = Назовите столбец словами, например: Взнос.
column-name-taken = Столбец с таким названием уже есть: { $name }. Выберите другое название.
column-unit-invalid = Здесь нужна только единица измерения, без числа, например: млн руб. Сами числа вы внесёте в реестре.

## Adding, editing and deleting a column

record-name-register_column = Столбец реестра
    .long-job = Добавить столбец удобнее на сайте
    .long-job-why = Там его можно заполнить прямо в таблице.
    .record-delete-sure = Удалить столбец?
column-new = Добавить столбец
column-added = Столбец добавлен. Внесите значения здесь, в реестре или в карточках организаций.
form-name-register_column = новый столбец
form-send-register_column = Добавить
column-form-summary = Взносы, численность, заметки — всё, что вы ведёте по каждой организации. Участники чужих значений не увидят.
label-column_name = Название
question-column_name = <b>Как назвать столбец?</b>

    Единицу измерения напишите после запятой, например: Выручка, млн руб.
field-column_name = <b>Название</b> Например: Взнос, Численность, Соглашение подписано.
label-column_content = Что в столбце
question-column_content = <b>Что будет в столбце?</b>

    «По годам» — своё значение на каждый год. Выбор можно изменить, пока столбец пуст.
column-content-number = Число
column-content-number-by-year = Число по годам
column-content-yes-no = Да/нет
column-content-yes-no-by-year = Да/нет по годам
column-content-text = Текст
column-content-text-by-year = Текст по годам
label-column_unit = Единица измерения
question-column_unit = <b>Единица измерения</b>

    Например: руб., млн руб., чел. Если её сменить, уже внесённые числа не пересчитываются.
label-column_summed = Считать сумму
question-column_summed = <b>Считать сумму</b>

    Отключите для средних величин, годов и рейтингов. Проценты не складываются никогда.
label-column_printing = В документах
question-column_printing = <b>Как печатать столбец в документах?</b>

    Ответ организации не печатается подробнее, чем было сказано в запросе.
column-printing-not_printed = Не печатать
column-printing-total_only = Только итог
column-printing-by_organisation = По организациям
column-printing-total-hint = Без названий, если есть хотя бы три значения.
column-printing-by-organisation-hint = Значение каждой организации рядом с её названием.
column-is-not-printed = В документах не печатается
column-is-printed-as-total = В документах печатается только итог
column-is-printed-by-organisation = В документах печатается по организациям
column-not-converted = Числа останутся прежними: в новую единицу измерения они не пересчитываются.
column-unit-is-answered = Организации уже сообщили значения в прежней единице измерения, а в новой их ответы означали бы другое. Оставьте прежнюю единицу или добавьте новый столбец.
column-loss-is-asked = Сейчас этот столбец запрошен у организаций. Из запроса он тоже исчезнет.
column-loss = { $count ->
        [0] Значений в столбце нет. Прежние значения будут стёрты из истории.
        [one] Вместе со столбцом удалится { $count } значение, а прежние будут стёрты из истории.
        [few] Вместе со столбцом удалятся { $count } значения, а прежние будут стёрты из истории.
       *[other] Вместе со столбцом удалятся { $count } значений, а прежние будут стёрты из истории.
    }

## The register and a column's card

column-list = Ваши столбцы
column-open = Открыть столбец
column-value = Значение
column-search = Название или значение
column-year = { $year } год
column-table-note = Столбцы с замком видят организаторы; организация видит только то, что у неё запросили. Чтобы изменить значение, нажмите на него; «—» означает, что оно неизвестно. Роль и статус меняются под названием организации.
column-totals-title = Итого по { $count } { $count ->
        [one] организации
       *[other] организациям
    }
column-covers = данные { $known } из { $count }
column-yes-count = «Да» — { $yes }
column-filter-unknown = Не заполнено
column-filter-known = Заполнено
column-chip-unknown = { $name }: не заполнено
column-chip-known = { $name }: заполнено
column-chip-yes = { $name }: да
column-chip-no = { $name }: нет
column-order-largest = По убыванию
column-order-smallest = По возрастанию
column-order-yes = Сначала «да»
column-order-no = Сначала «нет»
column-order-alphabetical = От А до Я
column-order-reverse = От Я до А
column-order-name = По названию

## Changing a value

column-for-staff = Для организаторов
cell-field = { $column }: { $organisation }
cell-now = Сейчас
cell-ask-number = Напишите новое число.
cell-ask-yes-no = Выберите ответ.
cell-ask-text = Напишите новый текст.
form-name-cell_value = значение в реестре
question-cell_value = <b>Какое новое значение?</b>
form-send-cell_value = Записать
cell-answer-yes = Да
cell-answer-no = Нет
cell-clear = Очистить
cell-accept = Записать { $value }
cell-far-off = { $number } отличается от других значений столбца «{ $name }» в сотни раз или больше. Проверьте число и единицу измерения.
cell-seen = { $text } (видно организации)
cell-seen-hint = Организация увидит это значение.
cell-saved = Сохранено: { $organisation } · { $column } — { $value }
cell-cleared = Значение очищено: { $organisation } · { $column }

## The history of values, merging and deleting

value-history = Столбцы реестра
value-history-years = По годам
value-history-changes = Изменения
cell-in-year = { $year } — { $value }
cell-of-duplicate = в записи, которая исчезла при объединении: { $name }
cell-of-deleted-organisation = Удалённая организация
column-merge-conflicts = В ваших столбцах значения расходятся. Отброшенные сохранятся в истории значений.
    { $lines }
column-merge-conflict = • { $column }: останется { $kept }, а не { $dropped }
column-merge-kept = Значения исчезнувшей записи, которые расходились с этими, сохранены в истории значений.
column-merge-seen = Эти столбцы запрашивались, поэтому оставшиеся в них значения увидят представители обеих записей: { $names }.
column-loss-with-organisation = { $count ->
        [one] Из ваших столбцов удалится { $count } значение этой организации.
        [few] Из ваших столбцов удалятся { $count } значения этой организации.
       *[other] Из ваших столбцов удалятся { $count } значений этой организации.
    }

organisation-status-option = Статус: { $status }
directory-not-joined-note = ещё не подключились

sheet-own-column = свой столбец
quantity-invalid = Напишите одно число цифрами, например 1 250,5. Если оно неизвестно, поставьте прочерк.
quantity-ambiguous = Это число можно прочитать двояко. Напишите { $whole } или { $fraction } — что вы имели в виду.
quantity-too-long = В числе слишком много цифр, их может быть не больше { $limit }. Проверьте его или округлите.
quantity-without-unit = Здесь нужно только число, без слов. Вы имели в виду { $number }?
quantity-other-scale = Единица измерения здесь — «{ $unit }». Вы имели в виду { $number } { $unit }?
quantity-other-unit = Единица измерения здесь — «{ $unit }». Пересчитайте значение и напишите только число.
