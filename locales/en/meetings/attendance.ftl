# Registration on the day of a meeting, and the quorum.

attendance-here-in_person = I am here
attendance-here-online = I am online

meeting-quorum = { $registered } of { $eligible } voting { $eligible ->
        [one] participant has
       *[other] participants have
    } checked in ({ $percent } %). There is a quorum.
meeting-no-quorum = { $registered } of { $eligible } voting { $eligible ->
        [one] participant has
       *[other] participants have
    } checked in ({ $percent } %). There is no quorum: at least half are needed.

attendance-open = Open registration
attendance-early = <b>The meeting begins in { $hours ->
        [0] { $minutes } min
       *[other] { $hours } h { $minutes } min
    }. Open registration now?</b> This will be announced at once to { $who }.
attendance-early-yes = Open now
attendance-take-back = Undo the opening
attendance-taken-back = <b>Registration is no longer open.</b> The meeting can be changed or cancelled as before. When you open registration again, participants will be told again.
attendance-used = This can no longer be undone: somebody has checked in, or a ballot has been opened at the meeting.
attendance-enter = Enter who was there
attendance-roll-button = Registration
attendance-opened = <b>Registration for the meeting is open.</b> { $form ->
        [online] Check in when you have joined.
       *[in_person] Check in when you have arrived, or type the four digits from the screen in the hall.
        [mixed] Check in when you have arrived or joined online. In the hall you can also type the four digits from the screen.
    }
attendance-roll = <b>Registration.</b> { $title }
    Press the name of an organisation to tick it or to remove the tick.
attendance-roll-late = <b>Who was at the meeting.</b> { $title }
    Press the names of the organisations that were there. The minutes will say that they were entered after the meeting.
attendance-over = <b>Registration is closed.</b> { $title }
attendance-tick = Tick: { $name }
attendance-is-in_person = ✓ { $name }: in person
attendance-is-online = ✓ { $name }: online
attendance-refresh = Refresh
attendance-who-is-there = <b>Checked in</b>
    { $lines }
attendance-came = { $name }: { $person }{ $mode ->
        [online] , online
       *[other] {""}
    }
attendance-who-came = <b>Who came from this organisation?</b>
attendance-registered = <b>{ $name } has checked in.</b>
    Meeting: { $title }. Time of registration: { $at }.

attendance-opened-already = Registration is already open. This is how things stand now.
attendance-another-day = Registration opens on the day of the meeting: { $at }.
attendance-too-late = Attendance can be entered within { $days } { $days ->
        [one] day
       *[other] days
    } of the meeting, which was on { $at }. Write the minutes on paper and cancel the meeting here.
attendance-entered-by-organisers = The meeting is over, and the organisers are now entering who was there. If your organisation took part, tell them.
attendance-not-open = Registration has not opened yet. The meeting begins on { $at }.
attendance-closed = The meeting is over and registration is closed. You will find the minutes on the meeting card.
attendance-mode-impossible = This meeting cannot be attended in that way. Press another button.
attendance-authority-expired = Your power of attorney was valid until { $date }. Enter a new one with the button “Authority” and check in: you need not wait for it to be checked.
attendance-no-authority = None of this organisation’s representatives has a valid authority. Ask them for a new power of attorney.
attendance-not-on-roll = The list of participants was fixed when registration opened, and this organisation is not on it.

desk-meeting-start = open registration, { $at }: { $title }
desk-meeting-enter = enter who was at the meeting and write the minutes: { $title }
desk-meeting-close = close the meeting and write the minutes: { $title }

# In the hall: who promised to come and is not checked in yet.

expected-left = Promised to come and not checked in yet: { $count }.
expected-tick = Expected: { $name }
expected-all = All who promised: { $count }
expected-sure = <b>Check in everybody who promised to come?</b> If somebody did not come, remove the tick afterwards.
    { $lines }
expected-in_person = { $name }: { $person }, in person
expected-online = { $name }: { $person }, online
expected-without-authority = <b>Cannot be checked in, no valid authority:</b>
    { $lines }
expected-yes = Check in: { $count }
expected-done = <b>Checked in: { $count }.</b> { $left ->
        [0] That is everybody who promised to come.
       *[other] Without a valid authority: { $left }.
    }
expected-nobody = Everybody who promised to come is already checked in.

# Coming into the hall: a code on the screen and a QR code at the door.

hall-code-button = Check-in code
hall-code = <b>Check-in code: { $code }</b>
    { $title }
    Show the picture in the hall. People type these four digits or point a camera at the QR code, and their organisation is checked in.
hall-code-print = Sheet for the door
hall-code-sheet = Sheet for the door: open the file in a browser and print it. The code works while this meeting is going on.
hall-code-scan = Point your phone’s camera at the code and open the link.
hall-code-type = Or just send us these four digits:
hall-code-none = This meeting has no code. Tick those who came in the registration list.
hall-code-wrong = <b>There is no such code.</b> Look at the four digits on the screen in the hall and send them again.
hall-code-or-button = You can also check in without a code, with the button below.
hall-code-wrong-last = You will have to wait a minute or longer before the next try.
hall-code-wait = Too many wrong codes. Wait { $minutes } min, or ask an organiser to tick you.
hall-code-closed = This code no longer works: the meeting is over or the code has been replaced. If the meeting is going on, check in on its card: /meetings.
hall-code-for-nobody = <b>The code is right, but you do not represent any participant of the cluster yet.</b> Ask an organiser in the hall to tick your organisation. To represent it, please apply.
