# Meeting list, card, agenda and calendar file.

meetings-list = <b>Cluster meetings</b>
    Choose a meeting to see its details.
meetings-none = There are no meetings yet. You will be notified when one is scheduled.
meetings-line-ahead = <b>{ $at }</b>
    { $title }
meetings-line-closed = { $day }: { $title }
meetings-line-cancelled = { $day }: { $title } (cancelled)
meetings-new = New meeting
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

meeting-state-announced = RSVP by { $reply_by }.
meeting-state-registration = <b>Check-in is open.</b>
meeting-state-entering = <b>The meeting is over.</b> The organisers are recording attendance and preparing the minutes.
meeting-state-closed = The meeting is over. Minutes No. { NUMBER($number, useGrouping: 0) }.
meeting-state-written = The meeting is over. The minutes are being prepared.
meeting-state-cancelled = <b>The meeting has been cancelled.</b> Reason: { $reason }

meeting-own-pending = { $name }: no RSVP yet.
meeting-own-entered = { $name }: an organiser entered your RSVP — { $answer }.
meeting-own-reply = { $name }: your RSVP is “{ $answer }”.
meeting-own-present = { $name }: checked in at the meeting.
meeting-authority-over = <b>Your power of attorney is not valid, so you cannot check in yet.</b> Enter a new one with the button below: you do not need to wait for it to be checked.
meeting-own-absent = { $name }: not checked in at the meeting.
meeting-for = For { $name }

meeting-open = View meeting
meeting-manage = Manage meeting
meeting-duplicate = Duplicate meeting
meeting-agenda = Agenda
meeting-who = Who is coming
meeting-calendar = Add to calendar
meeting-minutes = Minutes
agenda-speaker = {" "}— { $name }

meeting-calendar-file = A calendar file: open it to add the meeting to your calendar. If the date or place changes, download the file again: it will replace the earlier event.
meeting-calendar-cancels = The meeting has been cancelled. Open this file to cancel it in your calendar too.

meeting-missing = Meeting not found. All meetings: /meetings.
meeting-not-yours = You do not represent this organisation, or it is no longer a participant. Your own organisation: /organisation.
meeting-is-cancelled = The meeting has been cancelled. Reason: { $reason }
meeting-subject = meeting “{ $title }”, { $day }
