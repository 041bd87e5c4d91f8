# Importing participants from a spreadsheet.

list-heading-short_name = Short name
list-heading-full_name = Full name
list-heading-inn = INN
list-heading-ogrn = OGRN
list-heading-kpp = KPP
list-heading-legal_form = Legal form
list-heading-cluster_role = Role in the cluster
list-heading-specialisation = Specialisation
list-heading-offers = Offers
list-heading-needs = Needs
list-heading-address = Address
list-heading-votes = Takes part
list-heading-name = Contact person
list-heading-position = Position
list-heading-phone = Phone
list-heading-email = Email
list-is-votes = with a vote
list-is-observes = observer

list-example-short_name = OOO Example
list-example-full_name = Example Limited Liability Company
list-example-ogrn = 1165400000000
list-example-kpp = 540001001
list-example-specialisation = Endoprostheses of large joints
list-example-offers = Serial production of implants
list-example-needs = A site for clinical trials
list-example-address = 1 Primernaya St, Novosibirsk 630000
list-example-name = Anna Ivanova
list-example-position = Chief engineer
list-example-phone = +7 383 000-00-01
list-example-email = name@example.org

list-title = Participants
list-values = Possible values
list-send = Import from Excel
list-take-template = Download template
list-template = <b>Template for a participant list.</b> Only the name and the INN are required. You may leave the example row: it is not imported. Send the filled-in file here.

question-sheet = <b>Send the participant list as a file: Excel (.xlsx, .xls), .ods or .csv.</b>
    Your usual list will do if it has columns with the name of the organisation and its INN. The order of the columns does not matter.

    You will see a preview first. Nothing is saved until you confirm.
form-name-participants_list = participant list
form-expects-this-file = A file of up to 20 MB is needed here. Attach it to your message.

list-reading = <b>Checking the list.</b> This usually takes a few seconds. Nothing is saved yet.

list-fault-broken = <b>The file cannot be read.</b> Open it in Excel, save it as an Excel workbook (.xlsx) and send it again.
list-fault-protected = <b>The file is protected by a password.</b> Remove the password, save the file and send it again.
list-fault-too_large = <b>The table is too large.</b> Copy the rows with the participants into a new workbook and send that.
list-fault-empty = <b>There are no organisations in the file.</b> Enter them below the headings and send the file again.
list-fault-no_columns = <b>This does not look like a participant list: there are no columns with a name and an INN.</b> Name the columns “Name” and “INN”, or use the template.
list-fault-lost = <b>The file did not arrive.</b> Please send it again.

list-flawed = { $rows ->
        [one] <b>The list was not imported: { $rows } row has an error.</b>
       *[other] <b>The list was not imported: { $rows } rows have errors.</b>
    }
list-flaw = — row { NUMBER($row, useGrouping: 0) }, { $name }. { $column } “{ $typed }”: { $why }
list-flaw-missing = — row { NUMBER($row, useGrouping: 0) }, { $name }. { $column }: { $why }
list-nameless = no name
list-mend = { $rows ->
        [1] Correct it in the file and send the file again.
       *[other] Correct them in the file and send the file again.
    } Nothing has been saved.
list-load-rest = Import the rest ({ $count })
list-faulty = Rows with errors
list-to-correct = What to correct
list-left-out = The rows with errors are not imported: they are in this file. Correct them right there and send it here.
list-take-flaws = Download errors
list-more = … and { $count } more

list-needs-inn = 10 digits are needed, 12 for an entrepreneur
list-needs-ogrn = 13 digits are needed, 15 for an entrepreneur
list-needs-kpp = 9 characters are needed
list-needs-short_name = enter the name of the organisation
list-needs-cluster_role = there is no such role. The template lists the roles; the cell may stay empty
list-needs-votes = enter “with a vote” or “observer”
list-needs-phone = a number with its area code is needed
list-needs-email = an address like name@example.org is needed
list-needs-text = enter some text
list-wrong-checksum = the check digit does not match
list-wrong-meant = possible typo. Did you mean { $meant }?
list-wrong-long = too long, { $limit } { $limit ->
        [one] character is allowed
       *[other] characters are allowed
    }
list-wrong-rounded = Excel has rounded the number. Format the column as text and enter the number again
list-wrong-repeated = the organisation is in row { NUMBER($row, useGrouping: 0) } already

list-checked = <b>No errors found.</b>
    New organisations: { $new }. Different from their profiles: { $renewed }. Unchanged: { $same }.
list-checked-rest = { $rows ->
        [one] <b>{ $rows } row with errors will be skipped; the others can be imported.</b>
       *[other] <b>{ $rows } rows with errors will be skipped; the others can be imported.</b>
    } You will then get a file with the skipped rows.
    New organisations: { $new }. Different from their profiles: { $renewed }. Unchanged: { $same }.
list-new = <b>Will become participants</b>
    { $lines }
list-new-line = — { $name }, INN { $inn }
list-renewed = <b>Different from their profiles</b>
    { $lines }
list-renewal = — { $name }
    { $changes }
list-difference = { $column }: { $before } → { $after }
list-heading-of = { $column } ({ $name })
list-addition = { $column }: { $after }
list-out = No longer participants, and the list does not bring them back: { $names }.
list-unknown = These columns are not imported: { $names }.
    If you need them, name them as in the template (“Specialisation”, “Offers”, “Needs”, “Address”, “Contact person”, “Position”, “Phone”, “Email”) and send the file again.
list-what-follows = New organisations start without a vote; a second organiser confirms it. The bot sends nothing to the contact persons.
list-who-is-told = The representatives of these organisations will be notified of changes to their profiles.
list-keep-new = Import new ({ $count })
list-keep-all = Import and update ({ $count })
list-renew = Update profiles ({ $count })
list-drop = Do not import
list-take-check = Download full report

list-check = Import preview
list-check-file = <b>Import preview:</b> one row per finding.
list-finding-row = Row
list-finding-name = Organisation
list-finding-column = Column
list-finding-before = Now
list-finding-after = What was found
list-is-new = New organisation

list-loaded = <b>The list has been imported.</b> New participants: { $new }, updated profiles: { $renewed }.
list-votes-wait = Voting rights have been proposed for the new participants.
list-is-kept = <b>The list has been imported.</b> New participants: { $new }.
list-is-dropped = <b>The list was not imported.</b> To come back to it, send the file again.
list-card-renewed = <b>An organiser has updated your organisation’s profile.</b>
    { $change }

    If anything is wrong, contact the organisers.
list-source = from a list imported on { $day }
list-source-console = from a list imported on { $day } by the bot operator

list-of-console = <b>The bot operator has imported a participant list.</b> New: { $new }, updated profiles: { $renewed }.
list-of-console-votes = The new participants have no vote yet. If you propose it, a second organiser confirms.
list-propose-votes = Propose voting rights
list-leave-observers = Keep as observers
list-votes-proposed = <b>Organisations proposed for voting rights: { $count }.</b>
list-left-observers = <b>Organisations remaining observers: { $count }.</b> You can propose voting rights from a participant’s profile.

list-changed-meanwhile = Some profiles have changed since this preview. Review the changes again.
list-decided = This list has already been processed.
list-none-such = List not found. Please send the file again.

desk-list = decide whether to import the participant list, organisations: { $count }
desk-open-list = Participant list
desk-list-votes = decide whether the new participants vote, organisations: { $count }

kept-lists = Participant lists you uploaded
kept-list = { $at }: { $state }
kept-list-sent = being checked
kept-list-read = checked
kept-list-kept = imported
kept-list-dropped = not imported

# Spreadsheet exports.

menu-tables = Spreadsheets
tables = <b>Spreadsheets.</b> Choose what to download. You can correct the participant list in Excel and import it again.
tables-take = Download to Excel
table-participants = Participants
table-representatives = Representatives
table-tasks = Open tasks
table-decisions = Decisions
table-drawn = <b>{ $title }.</b> Rows: { $rows }.
table-none-such = Table not found. Choose another one.

table-task = Task
table-until = Due
table-standing = Status
table-standing-main = main representative
table-standing-deputy = representative
table-standing-contact = contact person
table-valid-until = Authority until
table-decision-number = Number
table-decision-on = Date
table-decision-title = Question
table-decision-text = Decision
table-decision-option = Chosen option
table-decision-votes = Votes
table-decision-meeting = Meeting date
table-decision-minutes = Minutes No.
table-roadmap = Roadmap
table-number = Number
table-phase = Phase
table-milestone = Milestone
table-due = Due
table-owner = Responsible
table-status = Status
table-done = Done on
table-replies = RSVPs
table-reply-meeting = Meeting
table-reply-name = Organisation
table-reply-votes = Takes part
table-reply-answer = Reply
table-reply-how = Source
table-votes = Votes by name
table-vote-ballot = Ballot
table-vote-name = Organisation
table-vote-choice = Vote
table-vote-how = Source
table-deliveries = Announcement delivery
table-announcement = Announcement
table-vote-none = did not vote
table-reply-none = no answer
