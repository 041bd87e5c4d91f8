# Importing a list of participants.

import-start = Import a list
directory-import = Import a list
import-register-hint = You can import a list from an Excel file, or paste it as text.
import-one-file = Send one spreadsheet at a time.
import-doubtful-list = Is this a list of participants?
import-doubtful-list-body = These would be added as organisations: { $names }. The list has no INN, telephone or email, so it may be something else. Nothing is saved yet.
import-are-participants = Yes, these are participants
import-template-hint = The table of participants is also the template: you can add to it and import it again.
form-name-import = participant list
question-import_source = <b>Send the participant list as a file (Excel, ODS, CSV) or as text</b>

    Send a table as a file, because Telegram loses its columns. In a text, write one organisation per line:
    Lad LLC — Anna Orlova, director@example.org

    Only the name is required. You will see a preview first.
field-import_source = <b>Paste the participant list or choose a file (Excel, ODS, CSV).</b>
    Cells from Excel or Word will do, or one organisation per line: Lad LLC — Anna Orlova, director@example.org. Only the name is required.
import-source-missing = A file or the text of the list is needed.
import-paste-too-long = <b>This part was not added: the list is too long for a text.</b> Send it as a file.

import-reading = Reading the list
import-reading-details = It usually takes a few seconds.
import-send-file = Send a file
import-show = Show result
import-unreadable-broken = The file cannot be read
import-unreadable-broken-body = Open it in Excel, save it as an Excel workbook (.xlsx) and send it again.
import-unreadable-protected = The file is protected by a password
import-unreadable-protected-body = Remove the password, save the file and send it again.
import-unreadable-too_large = The table is too large
import-unreadable-too_large-body = Copy the rows with the participants, 5,000 at most, into a new workbook and send that.
import-unreadable-spread = This XLS file cannot be read
import-unreadable-spread-body = Its cells lie too far apart: one stray space far from the table is enough. Save it as XLSX and send it again.
import-unreadable-empty = There are no organisations in the list
import-unreadable-empty-body = Enter them and send the list again.
import-unreadable-no_names = No column with the names of organisations was found
import-unreadable-no_names-body = Point it out, or send another list.
import-unreadable-run_on = The chat has lost the table’s columns
import-unreadable-run_on-body = The statuses have run into the other cells, so it is not clear who votes. Send the table as a file, or copy it from the original and paste it on the website.
import-unreadable-lost = The file did not arrive
import-unreadable-lost-body = Please send it again.

import-preview = Check the list
import-count-new = New organisations
import-count-people = New people
import-count-to-complete = Cards to complete
import-count-completed = Cards completed
import-count-unchanged = Unchanged
import-count-skipped = Rows left out
import-warnings = What to check
import-no-person-name = An address, but no person’s name: <b>{ $names }</b>. If the list has one, put a comma before it and send the list again.
import-authorities-vote = ⚠️ <b>{ $count ->
        [1] A public authority gets
       *[other] Public authorities get
    } a vote,</b> as the list says: { $names }.
import-vote-without-role = <b>With a vote, although neither a role nor a status is given: { $count }.</b> If one is a public authority that should not vote, make it an observer on its card after the import.
import-further-voters = <b>Besides the main representatives, { $count } more { $count ->
        [one] person
       *[other] people
    } can vote:</b> { $names }. After the import, a person’s role can be changed on their card.
import-layout = How the list was read
import-unread = { $count } { $count ->
        [one] value
       *[other] values
    } could not be read. Whatever the cards then lack becomes a task for the organisers.
import-what-follows = Nothing is saved yet.
import-nothing-new = There is nothing new to import.
import-sheet = Sheet
import-columns = Columns
import-unused = not imported
import-column = { $title } → { $meaning }
import-first-values = First values
import-far-off = Unlike the other values
import-far-off-count = Numbers that are hundreds of times off the others in their column: { $count }. Check their units.
import-answer-statuses = Nothing is saved yet. To import the list, first say below who votes.
import-statuses = Do they vote?
import-status-words = “{ $words }”
import-status-remarks = Participants with a remark
import-status-authorities = Public authorities
import-status-unanswered = Your answer is needed.
import-status-votes = They will have a vote.
import-status-observes = They will be observers.
import-status-left-out = They will be left out.
import-make-voters = With a vote
import-make-observers = Observers
import-make-left-out = Do not add
import-all-observers = Make all observers
import-not-all-observers = Not all are observers
import-doubtful = A participant, or a subheading?
import-is-subheading = It will be left out, with a task to check it.
import-is-participant = It will be imported as a participant.
import-make-participant = A participant
import-make-subheading = Not a participant
import-erased = Somebody was erased. Add this person?
import-erased-here = The data of somebody at { $organisation } has been erased, and this may be that person.
import-erased-contact = This telephone or email belonged to somebody whose data has been erased.
import-erased-is-left-out = Not added. Add them only if this is somebody else, or if they have agreed again.
import-erased-is-added = They will be added.
import-erased-add = Add the person
import-erased-leave-out = Do not add
import-likely = The same organisation?
import-likely-row = { $name } (row { NUMBER($row, useGrouping: 0) })
import-is-same-organisation = Taken as the same one. The row only completes its card.
import-is-other-organisation = Taken as another one. It is added separately.
import-is-undecided = Without an answer it is added as an observer, with a task to check it.
import-make-same-organisation = The same one
import-make-other-organisation = Another one
import-shared = The same person, a shared mailbox, or a successor?
import-shared-row = { $email }: { $names }
import-is-shared = Taken as a shared mailbox. It gets the emails, and the people join by invitation.
import-is-taken-away = { $name } will no longer sign in with this address, and will be told so.
import-is-somebody-else = Taken as different people. The address stays with the organiser.
import-is-passed = The address passes to { $successor }, without the messages, rights or votes of { $name }, who is told and stays listed until you delete that card.
import-is-one-person = Taken as the same person, { $name }.
import-make-shared = Shared mailbox
import-make-somebody-else = Different people
import-make-one-person = Same person
import-new = New organisations
import-completed = To be completed
import-unchanged = Left as they are
import-skipped = Left out
import-organisation = { $name }, { $inn }, { $status }
import-person = + { $details }, { $phone }, { $role }
import-filled = + { $column }: { $value }
import-filled-person = + { $column } ({ $name }): { $value }
import-row = Row { NUMBER($row, useGrouping: 0) }: { $text }

import-will-be-left-out = is left out
import-was-left-out = was left out
import-note-read-as = { $column } “{ $cell }” is read as { $value }
import-note-formula = { $column } { $outcome }: it holds the formula error { $cell }
import-note-rounded = { $column } “{ $cell }” { $outcome }: Excel has rounded the number. Format the column as text and enter the number again
import-note-typo = { $column } “{ $cell }” { $outcome } as a typo. Did you mean { $value }?
import-note-checksum = { $column } “{ $cell }” { $outcome }: the check digit does not match
import-note-too-long = { $column } “{ $cell }” { $outcome }: it is too long
import-note-invalid = { $column } “{ $cell }” { $outcome }: { $expected ->
        [inn] 10 digits are needed, 12 for an entrepreneur
        [ogrn] 13 digits are needed, 15 for an entrepreneur
        [kpp] 9 characters are needed
        [cluster_role] there is no such role; choose one on the card later
        [status] write “with a vote” or “observer”, or a new participant will be an observer
        [role] write “main representative”, “representative” or “contact person”
        [name] the name of a person is needed
        [position] a position is needed, without a telephone or email
        [phone] a number with its area code is needed
        [country_code] this does not look like a local number; begin it with + and the country code
        [email] an address like name@example.org is needed
       *[other] some words are needed
    }
import-note-not-understood = “{ $cell }” { $outcome }: it is not clear what this is
import-note-surplus = “{ $cell }” { $outcome }: a person can have one phone and one email address
import-note-several-people = “{ $cell }” { $outcome }: the cell names several people, and only the first is taken, without contact details. Add the rest on the card
import-note-other-sheet = The sheet “{ $cell }” { $outcome }, and it has participants too. Send the file again and choose that sheet under “Read differently”.
import-note-far-columns = The right-hand part of the sheet { $outcome }: at most 200 columns are read, and none beyond column IV. If you need it, move it to the left and send the file again.
import-note-other-people = The column “{ $cell }” has people too. In a row that names somebody else, its cell { $outcome }. To add them, send the file again and choose their columns under “Read differently”.
import-note-doubtful = { $cell } looks like a subheading or a signature. If it is a participant, add it separately
import-note-kept = { $column } stays “{ $value }”, not “{ $cell }”
import-note-address-not-added = { $cell } is not added: { $name } already uses the bot, and can add an email to their own account
import-note-ended = { $cell } is not added: this person or address was removed from the organisation. You can add them again on its card
import-note-run-on = “{ $cell }” { $outcome }: the cells have run together, and it is not clear where the name ends. Send the table as a file, or put a semicolon after the name
import-note-no-name = { $cell }: the organisation has no name
import-note-former = { $cell } is a former participant. You can bring it back on its card
import-note-repeated = { $cell } has the same INN or OGRN as { $name }. Correct the number or the name
import-note-as-is = { $cell } — looks like a heading, a total or a remark
import-note-hidden = { $cell } — hidden or struck out in the sheet
import-note-excluded = { $cell } — you chose to leave it out

import-confirm = Import
import-change-layout = Read differently
import-discard = Do not import
import-done = The list is imported
import-tasks-left = { $count } { $count ->
        [one] thing is
       *[other] things are
    } still to be corrected or checked. See your tasks.
import-task = { $name }: something in the imported list was not read
import-task-row = A row of the imported list was left out
import-task-part = A part of the imported list was left out
import-task-duplicate = { $name } may be the same as { $other }
import-task-duplicate-hint = So the first was imported without a vote. Merge them, or give it the vote.
import-task-open = Open the card
import-task-dismiss = Leave as it is
import-task-dismissed = The task is removed.
import-discarded = The list was not imported.
import-changed = The list or the participants have changed. Please check it again.
import-gone = This list has been imported, discarded or replaced by a newer one.

form-name-import_layout = how to read the list
import-what-to-change = What should be read differently?
form-send-import_layout = Read again
question-import_sheet = <b>Which sheet should be imported?</b>
label-import_sheet = Sheet
question-import_header = <b>Which row has the column headings?</b>
label-import_header = Headings
import-no-header = No headings
question-import_column = <b>Which column was misread?</b>
label-import_column = Column
question-import_meaning = <b>What is in this column?</b>
label-import_meaning = What it holds
import-leave-out = Leave it out
question-import_excluded = <b>Which rows should be left out?</b>

    Their numbers, for example: 3, 7–9.
label-import_excluded = Rows to leave out
import-row-numbers = Row numbers separated by commas are needed, for example: 3, 7–9.

# The columns of a list that staff keep as their own.

import-replaced = Values to be replaced
import-replaced-value = { $label }: { $old } becomes { $new }
import-not-read = Values that could not be read
import-count-columns = New columns
import-count-values = Values to add
import-count-replaced = Values to replace
import-count-saved-values = Values saved
import-new-columns = { $count ->
        [1] The register gets a column of your own
       *[other] The register gets columns of your own
    }: { $names }
import-new-columns-body = Only organisers see the values in such columns.
import-confirm-without-columns = Import without new columns
import-questions = See { $count } { $count ->
        [one] question
       *[other] questions
    } below before you import.
import-other-columns = The other columns
import-column-label = “{ $label }”
import-column-years = { $label } for the { $count ->
        [1] year
       *[other] years
    } { $years }
import-column-new-number = It becomes the column of numbers { $label }.
import-column-new-yes-no = It becomes the yes-or-no column { $label }.
import-column-new-text = It becomes the text column { $label }.
import-column-filled = It fills your column { $label }.
import-column-converted = It is converted, and fills your column { $label }.
import-spare = { $column }, where that is empty
import-column-spare = It fills “{ $column }” where that is empty. Its other values are left out.
import-column-left-out = This column is left out.
import-column-other-unit = You already have the column “{ $label }”, but this one has another unit, “{ $unit }”. What should be done with it?
import-column-stated-unit = Your column is “{ $label }”, but the list says “{ $unit }”. Does that apply to these numbers? If not, import them as they are.
import-column-in-stated-unit = The unit of these numbers is “{ $unit }”.
import-column-not-in-stated-unit = “{ $unit }” does not apply to these numbers.
import-column-new-stated-unit = The heading has no unit, but the list says “{ $unit }”. Does that apply to these numbers? If not, import them as they are.
import-column-take-unit = Yes, that is their unit
import-column-fill-as-is = Import as they are
import-column-which-year = Your column “{ $name }” is by year. Which year are these values for? For an earlier one, add it to the heading and send the list again.
import-column-no-changes = It has no new values.
import-column-added = { $count } { $count ->
        [one] value is
       *[other] values are
    } added.
import-column-replaced = { $count } { $count ->
        [one] value is
       *[other] values are
    } replaced.
import-column-added-and-replaced = { $count } { $count ->
        [one] value is
       *[other] values are
    } added, and { $replaced } replaced.
import-column-leave-out = Leave out
import-column-keep = Keep
import-column-separate = New column
import-column-as-text = As text
import-column-as-it-was = Not as text
import-column-fill = Fill in
import-column-fill-named = Put into the existing column
import-column-convert = Convert
import-column-for-year = For { $year }
import-readings = Which number is this?
import-reading-row = “{ $cell }” in the column “{ $title }”
import-reading-unanswered = It can be read in two ways. Your answer serves for all such numbers in the column; without one they are left out.
import-reading-other-unit = Its unit is not that of the column. If the number on the button is right, press it, and all such numbers are read in that way. Without an answer they are left out.
import-values-kept = { $count ->
        [one] { $count } value stays in the register, although its cell in the list is empty.
       *[other] { $count } values stay in the register, although their cells in the list are empty.
    } You can clear a value in the register itself.
import-reading-answered = Taken as { $number }. The other such numbers in the column are read in the same way.
import-note-value = “{ $cell }” in the column “{ $title }” { $outcome }: { $problem ->
        [ambiguous] this number can be read in two ways
        [digits] the number has too many digits
        [rounded] Excel has rounded the number. Format the column as text and enter the number again
        [no_unit] the column has no unit, so only a number is needed
        [unit] the unit here is “{ $unit }”
        [yes_no] “yes” or “no” is needed
        [length] the text is too long
        [formula] it is a formula error, or a formula saved without its result
        [shifted] the row has more cells than there are headings
        [differs] the rows of one organisation have different values
       *[number] one number in digits is needed
    }
import-note-other-column = The column “{ $cell }” { $outcome }: it has another unit, or names no year. Send the list again and answer the question about it.
import-own-column = A column of your own

record-name-import = Import
    .email-kind = Register of participants
    .long-job = An import is easier on the website
    .long-job-why = There you see the whole table at once.

data-table-import_tasks = What could not be read in an imported list
data-table-imports = Uploaded lists of participants
