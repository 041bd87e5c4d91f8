# Scheduling, editing and cancelling a meeting.

form-name-meeting = new meeting
form-send-meeting = Schedule meeting
form-name-meeting_change = changing a meeting
form-send-meeting_change = Save changes
form-name-meeting_cancel = cancelling a meeting
form-send-meeting_cancel = Cancel meeting

question-meeting_title = <b>What is the meeting called?</b> For example: Quarterly members’ meeting.
question-meeting_starts = <b>When does it begin?</b> Enter the day and time, for example 5 July 10:00 or “on Tuesday at 10:00”. Two weeks’ notice is usual.
question-meeting_form = <b>How will the meeting be held?</b>
question-meeting_place = <b>Where will it be held?</b> Enter the place and how to find it. For example: Science park, conference room, 2nd floor.
question-meeting_link = <b>The link for joining online.</b> For example: zoom.us/j/12345.
question-meeting_agenda = <b>The agenda.</b> One item per line: “Topic — speaker — 15”. The speaker and the duration in minutes are optional. You can paste an agenda from an email or from Word as it is.
question-meeting_files = <b>Materials.</b> Send the files one by one or several at a time: each is added to the others. “Skip” removes them all.
question-meeting_file_item = Which agenda item does this file belong to?
question-meeting_reply_by = <b>By when would you like the RSVPs?</b> For example, 30 June 18:00. Later ones are accepted until the meeting starts.
question-meeting_cancel = <b>Why is the meeting being cancelled?</b> Once you confirm the cancellation, all participants and observers will receive the reason immediately, even during quiet hours.

label-meeting_title = Title
label-meeting_starts = Start
label-meeting_form = Format
label-meeting_place = Place
label-meeting_link = Link
label-meeting_agenda = Agenda
label-meeting_files = Materials
label-meeting_reply_by = RSVP by

meeting-start-only = Only the start was taken from “{ $typed }”. The notice will not give an end time.
meeting-new-sure = <b>Schedule the meeting?</b> The notice will be sent immediately to { $who }.
meeting-how-to-attach = To attach materials, just send the files now.
meeting-change-sure = <b>Change the meeting?</b> The changes will be announced immediately to { $who }.
meeting-cancel-sure = <b>Cancel the meeting “{ $title }”?</b> It is planned for { $at }. This cannot be undone.
    The cancellation will be announced immediately to { $who }.
    Reason: { $reason }
meeting-recipients = { $people ->
        [one] { $people } person
       *[other] { $people } people
    } in { $organisations ->
        [one] { $organisations } organisation
       *[other] { $organisations } organisations
    }

meeting-forecast = { $promised } of { $eligible } plan to attend; the quorum is { $needed }.
meeting-change = Edit
meeting-cancel = Cancel meeting

meeting-created = <b>The meeting has been scheduled.</b> The notice { $count ->
        [0] was not sent because no participant can be reached. Please notify them yourself
        [one] is going out to { $count } person
       *[other] is going out to { $count } people
    }.
meeting-change-done = <b>The meeting has been changed.</b> Everyone who can be reached will receive a message with the changes.
meeting-cancel-done = <b>The meeting has been cancelled.</b> Everyone who can be reached will receive a message about it.

meeting-notice-head = Meeting on { $day }: { $title }
meeting-notice = <b>Are you coming?</b> We need one RSVP per organisation.
meeting-notice-until = <b>Please RSVP by { $until }.</b> We need one RSVP per organisation.
meeting-changed = Changes to the meeting “{ $title }”
meeting-asked-again = Earlier RSVPs no longer count.
meeting-difference = { $after }. Previously: { $before }.
meeting-reply-stands = Your earlier RSVP still counts. You can change it.
meeting-difference-none = none
meeting-cancelled = The meeting has been cancelled: { $title }
meeting-was-planned = Original date
meeting-reason = Reason
meeting-starts-past = That time has already passed: { $at }. Enter a day and time in the future.
meeting-reply-by-past = That deadline has already passed: { $at }. Enter a time in the future.
meeting-reply-by-late = RSVPs are needed before the meeting, which begins on { $at }. Enter an earlier time.
meeting-link-shape = This does not look like a link. Send the full address without spaces, for example https://meet.example.org/assembly.
meeting-began = Check-in has opened or the meeting is over, so it can no longer be changed or cancelled. If no one has checked in yet, press “Check-in”, then “Undo opening”.
meeting-corrected-too-recent = A past meeting can be corrected only to a start at least 12 hours ago. Try again when they have passed.
meeting-correction-limits = The announced start was { $at }. It can be corrected only to a later one, and only for 30 days. Otherwise call a new meeting.
meeting-moved-too-soon = Participants would not learn of this in time. Choose a start at least 24 hours from now, or delay the meeting by less than 12 hours.
meeting-nothing-changed = Nothing has changed. Choose the field you want to change, or “Cancel”.
meeting-title-lines = The title must be one line, but you sent { $count }. Send the title only: the agenda is asked for later.
agenda-in-review = {""}
    { $lines }

staff-button = Meeting roles
staff-of = Roles for the meeting “{ $title }”
staff-line = { $name }: { $role }
staff-name-chair = Assign chair
staff-name-minute_taker = Assign secretary
staff-name-teller = Add to counting committee
staff-name-invited = Invite a guest
staff-chair = Chair
staff-minute_taker = Secretary
staff-teller = Counting committee
staff-invited = Guests
staff-none = Nobody has a role yet. The names will appear on the meeting’s card and in the minutes.
staff-take = Remove: { $name }
staff-named = <b>Recorded: { $name } — { $role }.</b>
staff-taken = <b>Role removed: { $name } — { $role }.</b>
staff-you-chair = You are chairing the meeting “{ $title }”
staff-you-chair-hint = From its card you can open check-in, see the quorum and close the meeting.
staff-you-minute_taker = You are the secretary of the meeting “{ $title }”
staff-you-minute_taker-hint = From its card you can check in attendees and, once it has closed, read the minutes.
staff-you-teller = You are on the counting committee for the meeting “{ $title }”
staff-you-teller-hint = Open a ballot to see who has not voted yet.
staff-you-invited = You are invited to the meeting “{ $title }”
staff-you-invited-hint = Its card has the materials and, later, the minutes.
staff-relieved = Meeting “{ $title }”: you no longer have your role ({ $role }).
staff-over = The meeting is over or cancelled: its roles can no longer be changed.
roles-person = { $name }, { $organisation }
roles-choose-among = <b>{ $count } people found. Showing the first matches.</b>
roles-nobody-found = No one was found. Try another spelling, or the organisation’s name.
roles-sure = <b>{ $name }: { $role }?</b>
roles-yes = Yes, assign
question-officer = <b>Who is it?</b> Enter the surname or the organisation, or “me”.
form-name-officer = choosing someone for a meeting
roles-nobody = This person is no longer available.
roles-has-it = { $name } already has this role.
roles-taken-before = This role has already been removed.
guest-how-to-add = If the guest is not here yet, enter their name and email: “Anna Orlova, orlova@example.org”.
guest-needs-name = Enter the guest’s name too: “Anna Orlova, { $email }”.
guest-address-known = This address is known under another name. If it is somebody else, enter the name with another address.
