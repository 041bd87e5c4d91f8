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

column-kind-number = Число
column-kind-yes-no = Да или нет
column-kind-text = Текст
column-printing-none = Не печатать
column-printing-total = Только итог
column-printing-by-organisation = По организациям
column-name-invalid = Назовите столбец словами, например: Взнос.
column-name-taken = Столбец с таким названием уже есть: { $name }. Выберите другое название.
column-unit-invalid = Здесь нужна только единица измерения, без числа, например: млн руб. Сами числа вы внесёте в реестре.
