# Meeting reminders.

meeting-remind-reply = Are you coming? No RSVP yet: { $names }
meeting-remind = Meeting reminder: { $title }
meeting-remind-check-in = You can check in on the meeting’s card once the organisers open check-in.

meeting-to-open-ahead = The meeting “{ $title }” is on { $at }
meeting-to-open-ahead-hint = Open check-in on that day: the quorum and the minutes depend on it. You will get a reminder in the morning.
meeting-to-open-today = The meeting “{ $title }” is today: { $at }
meeting-to-open-today-hint = Open check-in when participants begin to arrive.
meeting-to-open-now = The meeting “{ $title }” should have begun, but check-in is not open
meeting-to-open-now-hint = Open it now: without it there can be no quorum and no minutes.
meeting-to-open-past = The meeting “{ $title }” took place without check-in
meeting-to-open-past-hint = It was planned for { $at }.
    Record attendance: you can then enter votes and write the minutes. If the meeting did not take place, move it or cancel it.

meeting-replies-over = RSVPs so far: { $title }
meeting-replies-missing = No RSVP

# Organiser tasks for meetings.

task-meeting-under-way = a meeting is under way: { $title }
task-quorum-phone = <b>too few RSVPs for a quorum: { $title }, { $at }.</b> Expected: { $promised }, needed: { $needed }. Please call:
    { $lines }
task-quorum-move = <b>there will be no quorum: { $title }, { $at }.</b> Everyone has responded; expected: { $promised }, needed: { $needed }. Please move the meeting.
task-replies-due = no RSVP yet from { $count ->
        [one] { $count } organisation
       *[other] { $count } organisations
    }: { $title }
