# Importing participants from a spreadsheet.

sheet-heading-short_name = Short name
sheet-heading-full_name = Full name
sheet-heading-inn = INN
sheet-heading-ogrn = OGRN
sheet-heading-kpp = KPP
sheet-heading-legal_form = Legal form
sheet-heading-cluster_role = Role in the cluster
sheet-heading-specialisation = Specialisation
sheet-heading-offers = Offers
sheet-heading-needs = Needs
sheet-heading-address = Address
sheet-heading-votes = Takes part
sheet-heading-name = Contact person
sheet-heading-position = Position
sheet-heading-phone = Phone
sheet-heading-email = Email
sheet-is-votes = with a vote
sheet-is-observes = observer

sheet-example-short_name = Example LLC
sheet-example-full_name = Example Limited Liability Company
sheet-example-ogrn = 1165400000000
sheet-example-kpp = 540001001
sheet-example-specialisation = Endoprostheses of large joints
sheet-example-offers = Serial production of implants
sheet-example-needs = A site for clinical trials
sheet-example-address = 1 Primernaya St, Novosibirsk 630000
sheet-example-name = Anna Ivanova
sheet-example-position = Chief engineer
sheet-example-phone = +7 383 000-00-01
sheet-example-email = name@example.org

sheet-title = Participants
sheet-values = Possible values
sheet-send = Import from Excel
sheet-get-template = Download template
sheet-template = <b>Template for a participant list.</b> Only the name is required. You may leave the example row: it is not imported. Send the filled-in file here.

question-sheet = <b>Send the participant list as a file: Excel (.xlsx, .xls), .ods or .csv.</b>
    Your usual list will do if it has the names of the organisations, preferably with INNs. The order of the columns does not matter.

    You will see a preview first. Nothing is saved until you confirm.
form-name-participants_list = participant list
form-expects-this-file = A file of up to 20 MB is needed here. Attach it to your message.

sheet-reading = Checking the list
sheet-reading-details = This usually takes a few seconds. Nothing is saved yet.

sheet-unreadable-broken = <b>The file cannot be read.</b> Open it in Excel, save it as an Excel workbook (.xlsx) and send it again.
sheet-unreadable-protected = <b>The file is protected by a password.</b> Remove the password, save the file and send it again.
sheet-unreadable-too_large = <b>The table is too large.</b> Copy the rows with the participants into a new workbook and send that.
sheet-unreadable-empty = <b>There are no organisations in the file.</b> Enter them below the headings and send the file again.
sheet-unreadable-no_columns = <b>No column with the names of organisations was found.</b>
sheet-unreadable-no_sheet = <b>The file has no sheet with this number.</b>
sheet-unreadable-lost = <b>The file did not arrive.</b> Please send it again.

sheet-error = { $column } “{ $typed }”: { $why }
sheet-error-missing = { $column }: { $why }
sheet-nameless = no name
sheet-errors = Rows with errors
sheet-to-correct = What to correct
sheet-left-out = Correct this file’s rows and resend it.
sheet-more = … and { $count } more

list-needs-inn = 10 digits are needed, 12 for an entrepreneur
list-needs-ogrn = 13 digits are needed, 15 for an entrepreneur
list-needs-kpp = 9 characters are needed
list-needs-short_name = enter the name of the organisation
list-needs-cluster_role = there is no such role. The template lists the roles; the cell may stay empty
list-needs-votes = enter “with a vote” or “observer”, or a new participant will be an observer
list-needs-name = the name of a person is needed
list-needs-phone = a number with its area code is needed; outside Russia, with + and the country code
list-needs-country-code = begin the number with + and the country code
list-needs-email = an address like name@example.org is needed
list-needs-text = enter some text
list-altered-zero = a leading zero was added, { $value }
list-altered-first = only { $value } was taken
list-altered-name = shortened
list-altered-merged = merged with row { NUMBER($row, useGrouping: 0) }. Different organisations need different INNs or names
list-altered-other = recorded as another form
list-wrong-formula = a formula error instead of a value
list-wrong-checksum = the check digit does not match
list-wrong-meant = possible typo. Did you mean { $meant }?
list-wrong-long = too long, { $limit } { $limit ->
        [one] character is allowed
       *[other] characters are allowed
    }
list-wrong-rounded = Excel has rounded the number. Format the column as text and enter the number again
list-wrong-repeated = the organisation is in row { NUMBER($row, useGrouping: 0) } already

sheet-choose-columns = Which column was misread?
sheet-choose-name_column = Which column has the names of the organisations?
sheet-choose-header_row = Which row has the column headings?
sheet-choose-sheet = Which sheet should be imported?
sheet-choose-rows = Which row should be left out?
sheet-choose-rows-details = Rows without an INN come first. Press a row marked × to bring it back.
sheet-choose-meaning = What is in this column?
sheet-choice = { $number }. { $title }
sheet-change-columns = Change columns or sheet
sheet-change-header_row = Header row
sheet-change-sheet = Another sheet
sheet-change-rows = Leave out a row
sheet-no-header = No headings
sheet-skip-column = Leave out
sheet-show-result = Show result
sheet-to-preview = Back to preview

sheet-checked = { $rows ->
        [0] Check that the list was read correctly
        [one] { $rows } row has an error
       *[other] { $rows } rows have errors
    }
sheet-understood = How the file was read
sheet-name = Sheet “{ $name }”, including any hidden or filtered rows.
sheet-header-rows = Headings are in row { $row } and the next.
sheet-header-row = { $row ->
        [0] There is no header row.
       *[other] Headings are in row { $row }.
    }
sheet-all-by-name = There are no INNs, so organisations are matched with participants by name.
sheet-by-name = No INN: matched with participants by name
sheet-ignored = Left out
sheet-ignored-sheet = sheet { $number }: { $name }
sheet-ignored-column = column { $number }: { $title }
sheet-ignored-row = row { NUMBER($row, useGrouping: 0) }: { $text }
sheet-rejected = These rows are not imported until you correct them in the file
sheet-dropped = Can be imported without these cells
sheet-altered = Altered while reading
sheet-out = No longer participants, and the list does not bring them back
sheet-ambiguous = Not imported: possible duplicates, so the file and the profile need a valid INN
sheet-former-people = Contacts not imported: they may have left or erased their data. Invite a new colleague from the profile
sheet-new = Will become participants
sheet-updates = Different from their profiles
sheet-votes-kept = Voting rights in the file apply only to new organisations.
sheet-difference = { $column }: { $before } → { $after }
sheet-heading-of = { $column } ({ $name })
sheet-addition = { $column }: { $after }
sheet-what-follows = With a vote: { $voters }, { $wait ->
        [0] effective at once
       *[other] once a second organiser confirms it or the time for objections ends
    }. Observers: { $observers }. Importing sends nothing to the contact persons.
sheet-recipients = The representatives of these organisations will be notified of changes to their profiles. A replaced contact person loses their access and invitation.
sheet-add-new = Import new ({ $count })
sheet-add-all = Import and update ({ $count })
sheet-update = Update profiles ({ $count })
sheet-drop = Do not import
sheet-get-check = Download full report

sheet-check = Import preview
sheet-check-file = <b>Import preview:</b> one row per finding.
sheet-finding-row = Row
sheet-finding-name = Organisation
sheet-finding-column = Column
sheet-finding-before = Now
sheet-finding-after = What was found
sheet-is-ignored = Left out
sheet-is-new = New organisation

sheet-loaded = <b>List imported.</b> New participants: { $new }, updated: { $updated }.
sheet-votes-granted = <b>Organisations granted voting rights: { $count }.</b>
sheet-is-kept = <b>The list has been imported.</b> New participants: { $new }.
sheet-is-dropped = <b>The list was not imported.</b> To come back to it, send the file again.
sheet-card-updated = An organiser has updated your organisation’s profile

sheet-of-console = The bot operator has imported a participant list
sheet-of-console-details = New: { $new }, updated profiles: { $updated }.
sheet-of-console-votes = The new participants have no vote yet. If you propose it, a second organiser confirms; before the cluster’s first ballot, it applies at once.
sheet-propose-votes = Propose voting rights
sheet-leave-observers = Keep as observers
sheet-votes-proposed = <b>Voting rights proposed: { $count }.</b>
sheet-left-observers = <b>Organisations remaining observers: { $count }.</b> You can propose voting rights from a participant’s profile.

sheet-conflict = Some profiles or the choice of columns have changed since this preview. Review the changes again.
sheet-decided = This list has already been processed.
sheet-missing = List not found. Please send the file again.

task-sheet = decide whether to import the participant list, organisations: { $count }
task-open-sheet = Participant list
task-sheet-votes = decide whether the new participants vote, organisations: { $count }

data-sheets = Participant lists you uploaded
data-sheet = { $at }: { $state }
data-sheet-sent = being checked
data-sheet-read = checked
data-sheet-kept = imported
data-sheet-dropped = not imported

# Spreadsheet exports.

menu-tables = Spreadsheets
tables = Spreadsheets
tables-details = Choose what to download. You can correct the participant list in Excel and import it again.
tables-get = Download to Excel
table-participants = Participants
table-representatives = Representatives
table-tasks = Open tasks
table-ready = <b>{ $title }.</b> Rows: { $rows }.
table-missing = Table not found. Choose another one.

table-task = Task
table-until = Due
table-standing = Status
table-standing-main = main representative
table-standing-deputy = representative
table-standing-contact = contact person
table-valid-until = Authority until
table-number = Number
table-done = Done on
table-phase = Phase
table-milestone = Milestone
table-due = Due
table-owner = Responsible
table-status = Status
participant-add = Add a participant
form-name-participant = new participant
form-send-participant = Add
question-contact_name = <b>Contact person:</b> name and, after a comma, position
question-contact_email = <b>Their email</b>, for the invitation and meeting notices
label-contact_name = Contact person
label-contact_email = Email
participant-one-name = Send one name on one line. To add several organisations at once, upload the list as a file: /participants.
participant-exists = { $name }: an organisation with this name or INN is already listed. If this is another one, change the name or the INN.
participant-added = <b>{ $name } has been added.</b>
sheet-counts = Nothing is saved yet. New organisations: { $new }. Different from their profiles: { $updated }. Unchanged: { $same }.
sheet-row = row { NUMBER($number, useGrouping: 0) }, { $name }
sheet-read-as = Read as
sheet-sample = First value
sheet-card-updated-details = If anything is wrong, contact the organisers.
