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

column-name-invalid = Name the column in words, for example: Fee.
column-name-taken = There is already a column with this name: { $name }. Choose another name.
column-unit-invalid = Type only the unit, without a number, for example: million roubles. You will enter the numbers in the register.

## Adding, editing and deleting a column

record-name-register_column = Register column
    .long-job = Adding a column is easier on the website
    .long-job-why = There you fill it in right in the table.
    .record-delete-sure = Delete the column?
column-new = Add a column
column-added = The column has been added. Enter its values here, in the register or on the organisations’ cards.
form-name-register_column = new column
form-send-register_column = Add
column-form-summary = Fees, headcount, notes: whatever you keep for each organisation. Members will not see one another’s values.
label-column_name = Name
question-column_name = <b>What is the column called?</b>

    Put any unit after a comma, for example: Revenue, million roubles
field-column_name = <b>Name</b> For example: Fee, Employees, Agreement signed.
label-column_content = What it holds
question-column_content = <b>What will the column hold?</b>

    “By year” means one value for each year. You can change this while the column is empty.
column-content-number = Number
column-content-number-by-year = Number by year
column-content-yes-no = Yes/no
column-content-yes-no-by-year = Yes/no by year
column-content-text = Text
column-content-text-by-year = Text by year
label-column_unit = Unit
question-column_unit = <b>Unit</b>

    For example: roubles, million roubles, people. If you change it, the numbers already entered are not converted.
label-column_summed = Add up
question-column_summed = <b>Add the numbers up</b>

    Turn this off for averages, years and ratings. Percentages are never added up.
label-column_printing = In papers
question-column_printing = <b>How is the column printed in papers?</b>

    An organisation’s answer is never printed more openly than the request said.
column-printing-not_printed = Not printed
column-printing-total_only = Total only
column-printing-by_organisation = By organisation
column-printing-total-hint = Without names, if there are at least three values.
column-printing-by-organisation-hint = Each organisation’s value beside its name.
column-is-not-printed = Not printed in papers
column-is-printed-as-total = Papers print only the total
column-is-printed-by-organisation = Papers print it by organisation
column-not-converted = The numbers stay as they are: they are not converted to the new unit.
column-unit-is-answered = Organisations have already given values in the old unit, and in the new one their answers would mean something else. Keep the old unit, or add a new column.
column-loss-is-asked = Organisations are now being asked for this column. It will leave that request too.
column-loss = { $count ->
        [0] The column has no values. Any earlier ones will be erased from its history.
        [one] { $count } value will be deleted with the column, and earlier ones erased from its history.
       *[other] { $count } values will be deleted with the column, and earlier ones erased from its history.
    }

## The register and a column's card

column-list = Your columns
column-open = Open the column
column-value = Value
column-search = Name or value
column-year = Year { $year }
column-table-note = Columns with a lock are for organisers; an organisation sees only what it was asked for. To change a value, press it; “—” means that it is not known. The role and the status are changed below an organisation’s name.
column-totals-title = Total for { $count } { $count ->
        [one] organisation
       *[other] organisations
    }
column-covers = { $known } of { $count } known
column-yes-count = “Yes”: { $yes }
column-filter-unknown = Not filled in
column-filter-known = Filled in
column-chip-unknown = { $name }: not filled in
column-chip-known = { $name }: filled in
column-chip-yes = { $name }: yes
column-chip-no = { $name }: no
column-order-largest = Largest first
column-order-smallest = Smallest first
column-order-yes = “Yes” first
column-order-no = “No” first
column-order-alphabetical = A to Z
column-order-reverse = Z to A
column-order-name = By name

## Changing a value

column-for-staff = For organisers
cell-field = { $column }: { $organisation }
cell-now = Now
cell-ask-number = Type the new number.
cell-ask-yes-no = Choose the answer.
cell-ask-text = Type the new text.
form-name-cell_value = a value in the register
question-cell_value = <b>What is the new value?</b>
form-send-cell_value = Save
cell-answer-yes = Yes
cell-answer-no = No
cell-clear = Clear
cell-accept = Save { $value }
cell-far-off = { $number } is hundreds of times off the other values of “{ $name }”, or more. Check the number and its unit.
cell-seen = { $text } (the organisation sees it)
cell-seen-hint = The organisation will see this value.
cell-saved = Saved: { $organisation } · { $column } — { $value }
cell-cleared = The value has been cleared: { $organisation } · { $column }

## The history of values, merging and deleting

value-history = Register columns
value-history-years = By year
value-history-changes = Changes
cell-in-year = { $year } — { $value }
cell-of-duplicate = in the record that was merged away: { $name }
cell-of-deleted-organisation = A deleted organisation
column-merge-conflicts = The two differ in your columns. The values that are dropped stay in the value history.
    { $lines }
column-merge-conflict = • { $column }: { $kept } stays, not { $dropped }
column-merge-kept = Where the merged record had other values, they are kept in the value history.
column-merge-seen = These columns were asked for, so the representatives of both records will see the values that stay: { $names }.
column-loss-with-organisation = { $count ->
        [one] { $count } value of this organisation will be deleted from your columns.
       *[other] { $count } values of this organisation will be deleted from your columns.
    }

organisation-status-option = Status: { $status }
directory-not-joined-note = not joined yet

sheet-own-column = own column
quantity-invalid = Type one number in digits, such as 1250.5. If it is not known, type a dash.
quantity-ambiguous = This number can be read in two ways. Type { $whole } or { $fraction }, whichever you meant.
quantity-too-long = The number has too many digits: the limit is { $limit }. Check it or round it.
quantity-without-unit = Only a number is needed here, without words. Did you mean { $number }?
quantity-other-scale = The unit here is “{ $unit }”. Did you mean { $number } { $unit }?
quantity-other-unit = The unit here is “{ $unit }”. Convert the figure and type only the number.
