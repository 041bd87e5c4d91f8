## Values of the register's own columns

cell-expects-yes-or-no = Answer “yes” or “no”. If it is not known, type a dash.
cell-unknown = —
cell-yes = yes
cell-no = no
cell-with-unit = { $number } { $unit }

## Totals

column-no-values = No values yet
column-coverage = Known for { $known } of { $count } { $count ->
        [one] organisation
       *[other] organisations
    }
column-total-unknown = There are no values yet.
column-total-sum = The total is { $amount }, for { $known } of { $count } { $count ->
        [one] organisation
       *[other] organisations
    }.
column-total-answers = “Yes” for { $yes } and “no” for { $no }, which covers { $known } of { $count } { $count ->
        [one] organisation
       *[other] organisations
    }.
column-total-texts = Filled in for { $known } of { $count } { $count ->
        [one] organisation
       *[other] organisations
    }.

## A column

column-kind-number = Number
column-kind-yes-no = Yes or no
column-kind-text = Text
column-printing-none = Not printed
column-printing-total = Total only
column-printing-by-organisation = By organisation
column-name-invalid = Name the column in words, for example: Fee.
column-name-taken = There is already a column with this name: { $name }. Choose another name.
column-unit-invalid = Type only the unit, without a number, for example: million roubles. You will enter the numbers in the register.
