# A list of participants from Excel: the template, the check, the import.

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
list-heading-email = E-mail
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
list-send = Load from Excel
list-take-template = Get the template
list-template = <b>Template for a list of participants.</b> Only the name and the INN are required. You may leave the example row: it is not loaded. Send the filled-in file here.

question-sheet = <b>Send the list of participants as a file: Excel (.xlsx, .xls), .ods or .csv.</b>
    Your usual list will do if it has columns with the name of the organisation and its INN. The order of the columns does not matter.

    You will see first what changes. Nothing is saved without your word.
form-name-participants_list = list of participants
form-expects-this-file = A file of up to 20 MB is needed here. Attach it to your message.

list-reading = <b>Checking the list.</b> This usually takes a few seconds. Nothing is saved yet.

list-fault-broken = <b>The file cannot be read.</b> Open it in Excel, save it as an Excel workbook (.xlsx) and send it again.
list-fault-protected = <b>The file is protected by a password.</b> Remove the password, save the file and send it again.
list-fault-too_large = <b>The table is too large.</b> Copy the rows with the participants into a new workbook and send that.
list-fault-empty = <b>There is no organisation in the file.</b> Enter them below the headings and send the file again.
list-fault-no_columns = <b>This does not look like a list of participants: there are no columns with a name and an INN.</b> Head the columns “Name” and “INN”, or take the template.
list-fault-lost = <b>The file did not arrive.</b> Please send it again.

list-flawed = { $rows ->
        [one] <b>The list is not loaded: { $rows } row has a mistake.</b>
       *[other] <b>The list is not loaded: { $rows } rows have mistakes.</b>
    }
list-flaw = — row { NUMBER($row, useGrouping: 0) }, { $name }. { $column } “{ $typed }”: { $why }
list-flaw-missing = — row { NUMBER($row, useGrouping: 0) }, { $name }. { $column }: { $why }
list-nameless = no name
list-mend = { $rows ->
        [1] Correct it in the file and send the file again.
       *[other] Correct them in the file and send the file again.
    } Nothing is saved.
list-load-rest = Load the others ({ $count })
list-faulty = Rows with mistakes
list-to-correct = What to correct
list-left-out = The rows with mistakes are not loaded: they are in this file. Correct them right there and send it here.
list-take-flaws = All mistakes as a file
list-more = … and { $count } more

list-needs-inn = 10 digits are needed, 12 for an entrepreneur
list-needs-ogrn = 13 digits are needed, 15 for an entrepreneur
list-needs-kpp = 9 characters are needed
list-needs-short_name = enter the name of the organisation
list-needs-cluster_role = there is no such role. The template lists the roles; the cell may stay empty
list-needs-votes = write “with a vote” or “observer”
list-needs-phone = a number with its area code is needed
list-needs-email = an address like name@example.org is needed
list-needs-text = words are needed
list-wrong-checksum = a slip, the control digit does not match
list-wrong-meant = a slip. Perhaps { $meant } is meant
list-wrong-long = too long, { $limit } { $limit ->
        [one] character fits
       *[other] characters fit
    }
list-wrong-rounded = Excel has rounded the number. Format the column as text and enter the number again
list-wrong-repeated = the organisation is in row { NUMBER($row, useGrouping: 0) } already

list-checked = <b>The list is checked and has no mistakes.</b>
    New organisations: { $new }. Different from their cards: { $renewed }. Unchanged: { $same }.
list-checked-rest = { $rows ->
        [one] <b>{ $rows } row with mistakes is left out, the others can be loaded.</b>
       *[other] <b>{ $rows } rows with mistakes are left out, the others can be loaded.</b>
    } Afterwards you get a file with the mistakes alone.
    New organisations: { $new }. Different from their cards: { $renewed }. Unchanged: { $same }.
list-new = <b>Will become participants</b>
    { $lines }
list-new-line = — { $name }, INN { $inn }
list-renewed = <b>Different from their cards</b>
    { $lines }
list-renewal = — { $name }
    { $changes }
list-difference = { $column }: { $before } → { $after }
list-heading-of = { $column } ({ $name })
list-addition = { $column }: { $after }
list-out = No longer participants, and the list does not bring them back: { $names }.
list-unknown = These columns are not loaded: { $names }.
    If you need them, name them as in the template (“Specialisation”, “Offers”, “Needs”, “Address”, “Contact person”, “Position”, “Phone”, “E-mail”) and send the file again.
list-what-follows = New organisations start without a vote; a second organiser confirms it. The bot sends nothing to the contact persons.
list-who-is-told = The representatives of these organisations are told what changes on their cards.
list-keep-new = Load the new ones ({ $count })
list-keep-all = Load and update ({ $count })
list-renew = Update the cards ({ $count })
list-drop = Do not load
list-take-check = The whole check as a file

list-check = Check of the list
list-check-file = <b>Check of the list:</b> a row for each finding.
list-finding-row = Row
list-finding-name = Organisation
list-finding-column = Column
list-finding-before = Now
list-finding-after = What was found
list-is-new = New organisation

list-loaded = <b>The list is loaded.</b> New participants: { $new }, updated cards: { $renewed }.
list-votes-wait = A vote is proposed for the new participants.
list-is-kept = <b>The list is loaded.</b> New participants: { $new }.
list-is-dropped = <b>The list was not loaded.</b> To come back to it, send the file again.
list-card-renewed = <b>An organiser has updated the card of your organisation.</b>
    { $change }

    If anything is wrong, write to the organisers.
list-source = from a list loaded on { $day }
list-source-console = from a list loaded on { $day } by the operator of the bot

list-of-console = <b>The operator of the bot has loaded a list of participants.</b> New: { $new }, updated cards: { $renewed }.
list-of-console-votes = The new participants have no vote yet. If you propose it, a second organiser confirms.
list-propose-votes = Propose their votes
list-leave-observers = Leave them observers
list-votes-proposed = <b>The vote is proposed, organisations: { $count }.</b>
list-left-observers = <b>They remain observers, organisations: { $count }.</b> The card of a participant lets you propose its vote.

list-changed-meanwhile = The cards of participants have changed while you were looking. Check once more what the list changes.
list-decided = This list is decided already.
list-none-such = There is no such list. Please send the file again.

desk-list = decide whether to load the list of participants, organisations: { $count }
desk-open-list = List of participants
desk-list-votes = decide whether the new participants vote, organisations: { $count }

kept-lists = Lists of participants that you have sent
kept-list = { $at }: { $state }
kept-list-sent = being checked
kept-list-read = checked
kept-list-kept = loaded
kept-list-dropped = not loaded

# Excel tables: what an organiser takes away from the bot as a file.

menu-tables = Excel tables
tables = <b>Excel tables.</b> Choose what to download. You can correct the list of participants in Excel and load it again.
tables-take = Download to Excel
table-participants = Participants
table-representatives = Representatives
table-tasks = Open tasks
table-decisions = Decisions
table-drawn = <b>{ $title }.</b> Rows: { $rows }.
table-none-such = There is no such table. Choose another one.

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
table-decision-meeting = Day of the meeting
table-decision-minutes = Minutes No.
table-roadmap = Road map
table-number = Number
table-phase = Phase
table-milestone = Milestone
table-due = Due
table-owner = Responsible
table-status = Status
table-done = Done on
table-replies = Replies to invitations
table-reply-meeting = Meeting
table-reply-name = Organisation
table-reply-votes = Takes part
table-reply-answer = Reply
table-reply-how = How it came
table-votes = Votes by name
table-vote-ballot = Ballot
table-vote-name = Organisation
table-vote-choice = Vote
table-vote-how = How it was entered
table-deliveries = Delivery of announcements
table-announcement = Announcement
table-vote-none = did not vote
table-reply-none = no answer
