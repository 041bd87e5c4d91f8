# Meetings: the list, the card, the agenda, the calendar.

meetings-list = <b>Meetings of the cluster</b>
    Choose a meeting to see its details.
meetings-none = There are no meetings yet. You will be told when one is called.
meetings-line-ahead = <b>{ $at }</b>
    { $title }
meetings-line-closed = { $day }: { $title }
meetings-line-cancelled = { $day }: { $title } (cancelled)
meetings-call = Call a meeting
meetings-all = All meetings

meeting-card = <b>{ $title }</b>
    { $lines }
meeting-when = <b>When:</b> { $at }
meeting-held = <b>Format:</b> { $form }
meeting-place = <b>Place:</b> { $place }
meeting-link = <b>Link:</b> { $link }
meeting-form-in_person = In person
meeting-form-online = Online
meeting-form-mixed = In person and online

meeting-state-announced = Replies are due by { $reply_by }.
meeting-state-registration = <b>Registration is open.</b>
meeting-state-entering = <b>The meeting is over.</b> The organisers are entering who was there and preparing the minutes.
meeting-state-closed = The meeting is over. Minutes No. { NUMBER($number, useGrouping: 0) }.
meeting-state-written = The meeting is over. The minutes are being prepared.
meeting-state-cancelled = <b>The meeting has been cancelled.</b> Reason: { $reason }

meeting-own-silent = { $name }: no reply yet.
meeting-own-entered = { $name }: an organiser entered your reply — { $answer }.
meeting-own-reply = { $name }: your reply is “{ $answer }”.
meeting-own-present = { $name }: checked in at the meeting.
meeting-authority-over = <b>Your power of attorney is not valid, so you cannot check in yet.</b> Enter a new one with the button below: you need not wait for it to be checked.
meeting-own-absent = { $name }: not checked in at the meeting.
meeting-for = For { $name }

meeting-open = Meeting card
meeting-manage = Run the meeting
meeting-call-again = Call another like this
meeting-agenda = Agenda
meeting-who = Who is coming
meeting-calendar = Add to calendar
meeting-minutes = Minutes
agenda-of = <b>Agenda.</b> { $title }
agenda-line = { $number }. { $title }{ $speaker }{ $minutes }{ $added }
agenda-speaker = {" "}— { $name }
agenda-length = , { $minutes } min
agenda-reworded = {" "}(reworded after the notice, which said “{ $was }”{ $reason })
agenda-added = {" "}(added after the notice{ $reason })
agenda-added-reason = ; reason: { $reason }

meeting-calendar-file = A calendar file: open it to add the meeting to your calendar. If the date or place changes, download the file again: it will replace the earlier event.
meeting-calendar-cancels = The meeting has been cancelled. Open this file to cancel it in your calendar too.

meeting-none-such = There is no such meeting. All meetings: /meetings.
meeting-not-yours = You do not represent this organisation, or it is no longer a participant. Your own organisation: /organisation.
meeting-is-cancelled = The meeting has been cancelled. Reason: { $reason }
desk-meeting = say whether you are coming: { $title }
desk-meeting-open = Reply to the invitation
meeting-subject = meeting “{ $title }”, { $day }
