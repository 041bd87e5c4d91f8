# Check-in and quorum.

attendance-here-in_person = I am here
attendance-here-online = I am online

meeting-quorum = { $registered } of { $eligible } voting { $eligible ->
        [one] participant has
       *[other] participants have
    } checked in ({ $percent }%). There is a quorum.
meeting-no-quorum = { $registered } of { $eligible } voting { $eligible ->
        [one] participant has
       *[other] participants have
    } checked in ({ $percent }%). There is no quorum{ $rule ->
       *[gte_half] : at least half are needed
        [gt_half] : more than half are needed
        [two_thirds] : at least two thirds are needed
        [none] : nobody is present
    }.

attendance-open = Open check-in
attendance-early = <b>The meeting begins in { $hours ->
        [0] { $minutes } min
       *[other] { $hours } h { $minutes } min
    }. Open check-in now?</b> This will be announced immediately to { $who }.
attendance-early-yes = Open now
attendance-undo = Undo opening
attendance-undone = <b>Check-in is no longer open.</b> The meeting can be changed or cancelled as before. When you open check-in again, participants will be notified again.
attendance-used = This can no longer be undone: someone has checked in, or a ballot has been opened at the meeting.
attendance-enter = Record attendance
attendance-roll-button = Check-in
attendance-opened = <b>Check-in for the meeting is open.</b> { $form ->
        [online] Check in when you have joined.
       *[in_person] Check in when you have arrived, or type the four digits from the screen in the hall.
        [mixed] Check in when you have arrived or joined online. In the hall you can also type the four digits from the screen.
    }
attendance-roll-late = The minutes will say who was entered after the meeting. The results of ballots will not change.
attendance-over = Check-in is closed
attendance-who = Participant
attendance-status = Status
attendance-withdraw = Undo check-in
attendance-check-in-organisation = Check in
attendance-is-in_person = ✓ in person
attendance-is-online = ✓ online
attendance-refresh = Refresh
attendance-who-came = Who came from this organisation?
attendance-registered = <b>{ $name } has checked in.</b>
    Meeting: { $title }. Check-in time: { $at }.

attendance-opened-already = Check-in is already open. Here is the current status.
attendance-another-day = Check-in opens on the day of the meeting: { $at }.
attendance-too-late = Attendance can be entered within { $days } { $days ->
        [one] day
       *[other] days
    } of the meeting, which was on { $at }. Write the minutes on paper and cancel the meeting here.
attendance-entered-by-organisers = The meeting is over, and the organisers are now recording attendance. If your organisation took part, tell them.
attendance-not-open = Check-in has not opened yet. The meeting begins on { $at }.
attendance-closed = The meeting is over and check-in is closed. You will find the minutes on the meeting card.
attendance-mode-impossible = That option is not available for this meeting. Press another button.
attendance-person-gone = This person is no longer listed for the organisation. Press its name and say who came.
attendance-someone-else = Someone else came
attendance-add-guest = Add a guest
attendance-is-guest = ✓ guest
attendance-recorded = Recorded: { $name }
attendance-recorded-authority = Recorded: { $name } ({ $authority })
attendance-authority-undated = Enter the date of the power of attorney, for example: No. 3/16 of 05.07.2016. For the head, press the button. Someone without authority can be added as a guest.
attendance-authority-invalid = This power of attorney is not valid on the day of the meeting ({ $day }). Check the dates and send them again. Someone without authority can be added as a guest.
form-name-attendee = check-in of a representative
form-name-attendee_name = check-in of an observer or guest
question-attendee = <b>Who came?</b> Enter the full name and, if you wish, the position after a comma.
question-attendee_authority = <b>Head of the organisation, or by power of attorney?</b> For a power of attorney, enter its number and date, for example: No. 3/16 of 05.07.2016.
attendance-one-person = Enter one person, on one line. You can record the next one separately.
label-attendee = Who came
attendance-basis-head = Head of the organisation
label-attendee_authority = Authority
attendance-not-on-roll = The participant list of this meeting is already fixed, and this organisation is not on it.

task-meeting-start = open check-in, { $at }: { $title }
task-meeting-enter = record attendance and write the minutes: { $title }
task-meeting-close = close the meeting and write the minutes: { $title }

# Checking in expected attendees.

expected-left = Expected but not checked in: { $count }.
attendance-check-in-expected = expected
expected-all = All expected: { $count }
expected-sure = Check in everyone who is expected?
expected-in_person = { $name }: { $person }, in person
expected-online = { $name }: { $person }, online
expected-without-authority = Check in one by one, no valid authority on record
expected-yes = Check in: { $count }
expected-done = <b>Checked in: { $count }.</b> { $left ->
        [0] That is everyone who is expected.
       *[other] Without valid authority: { $left }.
    }
expected-nobody = Everyone who is expected is already checked in.

# Check-in codes.

checkin-button = Check-in code
checkin = Check-in code: { $code }
checkin-text = { $title }
    Show the picture in the hall. People type these four digits or point a camera at the QR code, and their organisation is checked in.
checkin-print = Printable sign
checkin-sheet = Printable sign: open the file in a browser and print it. The code works while this meeting is in progress.
checkin-scan = Point your phone’s camera at the code and open the link.
checkin-type = Or just send us these four digits:
checkin-none = This meeting has no code. Use the check-in list to record attendees.
checkin-wrong = <b>There is no such code.</b> Look at the four digits on the screen in the hall and send them again.
checkin-or-button = You can also check in without a code, with the button below.
checkin-wrong-last = You will have to wait a minute or longer before the next try.
checkin-wait = Too many wrong codes. Wait { $minutes } min, or ask an organiser to check you in.
checkin-closed = This code no longer works: the meeting is over or the code has been replaced. If the meeting is in progress, check in on its card: /meetings.
checkin-for-nobody = <b>The code is right, but you do not represent any cluster participant yet.</b> Ask an organiser in the hall to check in your organisation. To represent it, please apply.
