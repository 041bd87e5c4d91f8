# Meetings: the list, the card, the form and the notices.

record-name-meeting = Meeting
search-kind-meeting = Meetings
meetings-upcoming = Upcoming
meetings-past = Past
search-words-meetings-past = previous
meetings-search = Title of the meeting
meetings-none = No meeting is scheduled
meetings-none-hint = When one is called, those invited get a message, and its agenda appears here.
meetings-none-hint-staff = Call a meeting: the members get an invitation with the agenda, and answer with one press.
meetings-none-past = No meeting has been held yet
meetings-none-past-hint = Past meetings and their minutes will appear here.
meeting-awaits-rsvp = Please reply
meeting-answered = You have replied
meeting-minutes-missing = Minutes to follow
meeting-minutes-unsigned = Minutes await a signature
meeting-minutes-number = Minutes No. { $number }
meeting-new = Call a meeting
meeting-copy = Call one like it
meeting-open = View meeting
meeting-agenda-and-files = Agenda and files
meeting-calendar = Add to calendar
meeting-calendar-add = Add to your calendar
meeting-calendar-remove = Remove from calendar
meeting-period = { $start }, until { $end }
meeting-hours = { $day }, { $start }–{ $end }
meeting-days = { $start } to { $end }
meeting-time = <b>{ $when }</b>
meeting-join = Join online at { $link }
meeting-online-at = Online: { $link }
meeting-format-both = In person and online
meeting-format-online = Online
meeting-format-in-person = In person
meeting-materials = Papers
meeting-officers = Who runs it
meeting-status-running = In progress
meeting-status-check-in = Check-in is open
meeting-status-over = Finished
meeting-status-cancelled = Cancelled
meeting-cancelled-heading = The meeting is cancelled
meeting-next = Next meeting
search-words-meeting-next =
    when where is it time date place venue address upcoming assembly one start begin held go come get link
    zoom connect join attend online remotely else quorum check here
meeting-next-none = No meeting is scheduled.

form-name-meeting = new meeting
form-send-meeting = Invite
meeting-invite = Invite { $count } { $count ->
        [one] organisation
       *[other] organisations
    }
meeting-record-past = Record the meeting
meeting-echo = ✓ { $answer }
meeting-echo-agenda = ✓ { $count } { $count ->
        [one] item
       *[other] items
    } on the agenda
meeting-echo-past = ✓ { $day } { $year }, { $time }
    ⚠️ That date is past: nobody will be invited
label-meeting_body = Who meets
question-meeting_body = <b>Who is meeting?</b>

    The general assembly is all participants.
label-meeting_title = Title
question-meeting_title = <b>What is the meeting called?</b>
    For example: Discussion of the annual plan
meeting-ask-title-or-invitation = <b>What is the meeting called?</b> You can also send the whole invitation.
    For example: Discussion of the annual plan
meeting-ask-title = <b>What is the meeting called?</b>
label-meeting_start = Start
question-meeting_start = <b>When will it be?</b>
    
    For example: in 3 weeks from 10:00 to 16:00. The date can also be in the past.
field-meeting_start = <b>Start</b> The date can also be in the past.
meeting-hour-hint = You can type “at 15” or “9:30 to 12”.
meeting-default-end = by the agenda, or in 2 hours
label-meeting_until = End
question-meeting_until = <b>When does it end?</b>

    For example: 16:00. Without an answer it follows from the agenda’s durations, or else is after two hours.
field-meeting_until = <b>End</b> If empty, it follows from the agenda’s durations, or else is after two hours.
label-meeting_format = Hall or online
question-meeting_format = <b>In a hall, or online?</b>
meeting-mode-hall = In a hall
meeting-mode-online = Online
meeting-mode-both = Both
meeting-hall-and-online = In a hall and online
meeting-say-later = I will say later
meeting-as-before = As before
meeting-place-later = The place will be announced later
meeting-link-later = The link for joining will follow
task-meeting-place = Announce the meeting’s place
task-meeting-link = Send the meeting’s link
task-meeting-say = Add it
label-meeting_place = Place
question-meeting_place = <b>Where is the hall?</b>
    
    Type its address.
field-meeting_place = <b>Where is the hall?</b> If empty, the invitation says that the place will be announced later.
label-meeting_link = Link
question-meeting_link = <b>What is the link for joining?</b>

    Add the passcode, if there is one. Neither goes into the minutes or the group chat.
field-meeting_link = <b>What is the link for joining?</b> Add any passcode: neither goes into the minutes or the group chat. If empty, the invitation says that the link will follow.
label-meeting_agenda = Agenda
question-meeting_agenda = <b>What is on the agenda?</b>
    
    One item per line, with a speaker and minutes if you like: “Topic — speaker — 15”.
meeting-agenda-add-later = I will add it later
meeting-agenda-later = There is no agenda yet.
label-meeting_files = Files
question-meeting_files = <b>Files</b>

    Send them one by one or several at a time. A file of the same name replaces the earlier one.
field-meeting_files = <b>Files</b> Up to 20 MB each. A file of the same name replaces the earlier one.
label-meeting_chair = Chair
question-meeting_chair = <b>Who is in the chair?</b>
label-meeting_secretary = Secretary
question-meeting_secretary = <b>Who takes the minutes?</b>
label-meeting_guests = Guests
question-meeting_guests = <b>Guests</b>

    One per line: “Ann Lee, lee@example.org”. The email is optional; a guest who has one gets the invitation and sees only this meeting.
label-meeting_covering_text = Covering text
question-meeting_covering_text = <b>Covering text</b>

    The invitation opens with it; an email gets its greeting and signature automatically. Without one it says “We invite you to take part”.
meeting-covering-text = You are invited to attend.
label-meeting_reply_by = Reply date
question-meeting_reply_by = <b>By when should people reply?</b>

    Type a day, or a day and a time. A day alone means 18:00. Usually replies are due at 12:00 on the last working day before the meeting.
field-meeting_reply_by = <b>Reply date</b> If empty, replies are due at 12:00 on the last working day before the meeting.
meeting-reply-as-usual = As usual
meeting-default-reply-by = as usual
meeting-reply-after-start = The reply date cannot be after the meeting’s start: { $start }. Give an earlier time, or leave the usual date.
meeting-edit-drops-reply-by = Your reply date does not fit the new time, so the usual one will apply.
meeting-edit-moves-reply-by = The reply date moves with the meeting: it was { $old }, and will be { $new }.
meeting-edit-keeps-reply-by = The reply date stays { $at }.
meeting-review-body = { $body }:

meeting-review-audience = { $audience }{ $quorum ->
        [0] {""}
       *[other] {" "}The quorum is { $quorum }.
    }
meeting-edit-when = When
meeting-edit-where = Where
meeting-review = { $body }: call it for { $day }?
meeting-review-past = { $body }: record a past meeting?
meeting-preview-past = This date has passed, so nobody will be invited.
meeting-short-notice = ⚠️ The rules ask for { $required ->
        [one] one day’s
       *[other] { $required } days’
    } notice, and this meeting is { $days ->
        [0] today
        [one] one day away
       *[other] { $days } days away
    }.
meeting-title-lines = The title must be one line, but you sent { $count }. Send the title only: the agenda is asked for later.
meeting-link-shape = There is no link here. Send it in full, for example https://meet.example.org/assembly.
meeting-ends-poll = The poll “{ $question }” will end.
meeting-edit-drops-rsvps = ⚠️ Replies that no longer fit will be erased and asked for again ({ $count }): { $names }
meeting-edit-clears-check-ins = ⚠️ Check-in closes again, and these check-ins will be erased ({ $count }): { $names }
meeting-has-begun = This meeting has already begun or been held, so it cannot be postponed. Keep its date, and call a new meeting for the other day.
meeting-guest-one-per-line = One line has several addresses. Put each guest on a line of their own.
meeting-guest-needs-name = Add the guest’s name: “Ann Lee, { $email }”.
meeting-guest-address-known = The address { $email } is on record for somebody else, { $name }. Under “Guests”, correct the name or the address, or leave the address out.

meeting-agenda-lines = {""}
    { $lines }
meeting-agenda-line = { $number }. { $title }{ $speaker }{ $minutes ->
        [0] {""}
       *[other] , { $minutes } min
    }{ $is_late ->
        [0] {""}
       *[other] {" "}(added or changed after the notice)
    }
meeting-agenda-speaker = {" "}— <i>speaker:</i> { $name }
meeting-agenda-more = …and { $count } more.
meeting-agenda-how-to-correct = To correct one agenda item, send “2. Topic — speaker — 15”, “remove 2” or “+ New topic”.
meeting-agenda-no-such-number = This list has no item { $number }. Use a number from 1 to { $count }.
meeting-agenda-not-a-correction = The agenda is unchanged. To correct it, send “2. New text”, “remove 2, 3” or “+ New topic”. To replace all of it, start with the line “Agenda:”.
meeting-agenda-is-numbered = The minutes are issued, and decisions are cited by the numbers of their items. Keep the items in their order, and add a new one at the end.
meeting-agenda-item-in-use = The item “{ $title }” has notes, files, ballots or action items. Put it back on the agenda. If nothing rests on it, its own page has “Delete”.

meeting-notice-title = Invitation to “{ $title }” on { $day }
meeting-agenda-count = <b>{ $count ->
        [0] There is no agenda yet
        [one] { $count } item on the agenda
       *[other] { $count } items on the agenda
    }</b>
meeting-reminder = We look forward to seeing you. If your plans have changed, please let us know.
meeting-reminder-title = A reminder that “{ $title }” is on { $day } at { $time }
meeting-see-you = See you { $on }
meeting-on-time = on { $weekday ->
        [1] Monday
        [2] Tuesday
        [3] Wednesday
        [4] Thursday
        [5] Friday
        [6] Saturday
       *[7] Sunday
    } { $day } at { $time }
typed-note-offer = <b>Note this in the minutes?</b> “{ $title }” is under way. Choose the item.
typed-change-meeting = Move or cancel
meeting-ask-move = <b>When and where is it moving to?</b>
meeting-other-place = Another place
typed-what-moves = What is being moved or extended?
typed-cancel-instead = Cancel one instead
typed-what-is-cancelled = What is being cancelled?
typed-to-roadmap = New milestone
typed-to-vote = New poll or vote
meeting-moved = The meeting has moved { $to }
meeting-moved-title = { $title } has moved to { $day }, { $time }
meeting-to-time = to { $weekday ->
        [1] Monday
        [2] Tuesday
        [3] Wednesday
        [4] Thursday
        [5] Friday
        [6] Saturday
       *[7] Sunday
    } { $day }, { $time }
meeting-new-place = <b>New place:</b> { $place }
meeting-time-and-place = { $when }; { $place }
meeting-was-at = It was: <s>{ $when }</s>
meeting-cancelled-title = Meeting cancelled: { $title }
meeting-cancelled-news = The meeting on { $day } is cancelled
meeting-was-planned = It was to be held on { $at }.
meeting-was-announced = It had been announced for { $at }.
item-on-agenda = Item { $number } of the agenda. { $title }, { $at }
meeting-cancelled-advice = There is no need to come. If the meeting is still in your calendar, please remove it.
meeting-recalled = You were invited to a meeting on { $at }. If it is still in your calendar, please remove it.

meeting-cancel = Cancel
meeting-cancelling = Cancelling a meeting
question-meeting_reason = <b>Why is the meeting being cancelled?</b>

    Everybody who was invited will see the reason. To postpone it, edit its date instead.
meeting-cancel-sure = Cancel the meeting “{ $title }” with all its ballots?
meeting-cancel-yes = Yes, cancel it
meeting-cancelled = The meeting has been cancelled.
meeting-cancelled-by = Cancelled { $at }, { $name }

# The menu during a meeting.

menu-meeting-running = A meeting is running
menu-meeting-soon = The meeting begins at { $time }
vote-where = In the hall, or remotely?
vote-where-item = Now in the hall: { $title }
vote-where-hall = In the hall
vote-where-remote = Remotely, or a poll
