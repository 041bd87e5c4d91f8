# Meeting reminders.

meeting-remind-reply = <b>Reminder: please RSVP by { $until }.</b>
    No RSVP yet: { $names }
meeting-remind = <b>Meeting reminder.</b>

meeting-to-open-ahead = <b>The meeting “{ $title }” is on { $at }.</b>
    Open check-in on that day: the quorum and the minutes depend on it. You will get a reminder in the morning.
meeting-to-open-today = <b>The meeting “{ $title }” is today: { $at }.</b>
    Open check-in when participants begin to arrive.
meeting-to-open-now = <b>The meeting “{ $title }” should have begun, but check-in is not open.</b>
    Open it now: without it there can be no quorum and no minutes.
meeting-to-open-past = <b>The meeting “{ $title }” took place without check-in.</b> It was planned for { $at }.
    Record attendance: you can then enter votes and write the minutes. If the meeting did not take place, move it or cancel it.

reminders-open = Reminders
reminders-of = <b>When to remind those who are coming to the meeting “{ $title }”</b>
    { $lines }
    Where two fall on the same time, one reminder is sent.
reminders-on = — { $name }: { $at }
reminders-off = — { $name }: not sent
reminders-turn-on = Turn off: { $name }
reminders-turn-off = Turn on: { $name }
meeting-reminder-week-before = a week before
meeting-reminder-days-before = 3 days before
meeting-reminder-day-before = the day before
meeting-reminder-soon = 2 hours before
meeting-reminder-hour-before = an hour before

meeting-replies-over = <b>The RSVP deadline has passed: the meeting “{ $title }”.</b> It begins on { $at }.
meeting-replies-all = Everyone has responded.
meeting-replies-missing = <b>No RSVP: { $count }</b>
    { $lines }
meeting-extend = Extend and remind
meeting-extend-until = If you extend the deadline, RSVPs will be accepted until { $until }.

# Organiser tasks for meetings.

task-meeting-under-way = a meeting is under way: { $title }
task-quorum-phone = <b>too few RSVPs for a quorum: { $title }, { $at }.</b> Expected: { $promised }, needed: { $needed }. Please call:
    { $lines }
task-quorum-move = <b>there will be no quorum: { $title }, { $at }.</b> Everyone has responded; expected: { $promised }, needed: { $needed }. Please move the meeting.
task-replies-due = no RSVP yet from { $count ->
        [one] { $count } organisation
       *[other] { $count } organisations
    }: { $title }
