# RSVPs.

rsvp-coming = In person
rsvp-online = Online
rsvp-colleague = Sending a colleague
rsvp-not_coming = Cannot attend
rsvp-is-coming = Coming
rsvp-is-online = Joining online
rsvp-is-colleague = Sending a colleague
rsvp-is-not_coming = Not coming
rsvp-is-missing = No answer
rsvp-is-entered = { $answer } (entered by an organiser)
rsvp-saved = <b>RSVP recorded: { $name } — “{ $answer }”.</b>
    { $title }, { $at }
rsvp-own = { $name }: your RSVP is “{ $answer }”.
rsvp-column = RSVP
table-replies = RSVPs and attendance
rsvp-link = Link
rsvp-open-meeting = About the meeting
rsvp-colleague-add = To let your colleague vote, add them.
rsvp-colleague-ask = Only the organisation’s representatives can vote. If your colleague is not one, ask its main representative or the organisers to add them.
rsvp-counts = In person: { $coming }, online: { $online }, sending a colleague: { $colleague }, not coming: { $not_coming }, no answer: { $silent }.
rsvp-enter = Enter RSVP
rsvp-change = Change RSVP
rsvp-entered = RSVP entered: { $name } — “{ $answer }”.
rsvp-closed = The meeting has started, so RSVPs are closed.
rsvp-own-answer-stands = { $name } has answered for itself. You can see its answer under “Who is coming”.
rsvp-from-calendar = Reply from a calendar: { $status ->
        [accepted] invitation accepted
        [declined] invitation declined
       *[tentative] tentative
    }, { $title }.

# The list and the quorum.

attendance-who-comes = Who is coming
attendance-who-came = Who came
attendance-who-came-question = Who came?
attendance-forecast = Expected: { $count } of { $eligible } with a vote. { $missing ->
        [0] That is enough for a quorum.
       *[other] A quorum needs { $missing } more.
    }
attendance-quorum = Present: { $count } of { $eligible } with a vote. { $missing ->
        [0] There is a quorum.
       *[other] No quorum: { $missing } more needed.
    }
attendance-quorum-past = Attended: { $count } of { $eligible } with a vote. { $missing ->
        [0] There was a quorum.
       *[other] That was { $missing } short of a quorum.
    }
attendance-organisation = Organisation
attendance-status = Attendance
attendance-person = Representative
attendance-position = Position
attendance-meeting = Meeting
attendance-observer = { $name } (observer)
attendance-guest = { $name } (guest)
attendance-entered-later = { $name } (listed after that day)
attendance-guest-came = ✓ present
attendance-no-name = no name given
attendance-is-in_person = ✓ in person
attendance-is-online = ✓ online
attendance-is-left = left early
attendance-is-absent = absent
attendance-own = { $name }: checked in ({ $status }).

# Checking oneself in.

attendance-here-in_person = I am here
attendance-here-online = I am online
attendance-checked-in = <b>You are checked in: { $names }.</b>
attendance-guest-checked-in = <b>You are checked in as a guest.</b>
attendance-not-open = Check-in opens an hour before the start. The meeting starts on { $at }.
attendance-closed = The meeting is over. If you were there and are not on the list, write to the organisers.
attendance-mode-impossible = That option is not available for this meeting. Choose another one.
attendance-not-representative = Only guests and the representatives of invited organisations can check themselves in. Ask the meeting’s secretary to check you in.
attendance-not-invited = This organisation is not invited to the meeting.

# Who came?

attendance-all-promised = Everybody who promised: { $count }
attendance-all-everybody = All organisations: { $count }
attendance-tick = Tick off
attendance-correct = Correct
attendance-to-agenda = To the agenda
attendance-entered = <b>Organisations checked in: { $count }.</b>
attendance-unnamed = No attendee is named for { $names }{ $others ->
        [0] {""}
       *[other] {" "}and { $others } more
    }. You can add names under “Who came?”.
attendance-saved = The attendance is saved.
form-name-attendance = who came
form-send-attendance = Save
question-attendance_ticks = <b>Who came?</b> Tick them, or type their names separated by commas.
field-attendance_ticks = <b>Who came?</b>
label-attendance_ticks = Who came

attendance-which = Which organisation?
attendance-which-hint = Choose it, or type a part of its name.
attendance-set-in_person = Came in person
attendance-set-online = Joined online
attendance-set-left = Left early
attendance-set-absent = Did not come
attendance-set-person = Name the attendee
attendance-row = Recorded: { $name } — { $status }
form-name-attendee = who came for the organisation
form-send-attendee = Save
question-attendance_person = <b>Who came for the organisation?</b> Choose a person, or type a name and, after a comma, a position.
attendance-one-person = Type one person on one line: the name and, after a comma, the position.

# The sign-in sheet.

sign-in-sheet = Sign-in sheet
sign-in-title = SIGN-IN SHEET
sign-in-when = { $at }
sign-in-voters = Participants with a vote
sign-in-others = Invited without a vote
sign-in-number = No.
sign-in-organisation = Organisation
sign-in-person = Representative
sign-in-authority = Authority
sign-in-signature = Signature
sign-in-secretary = Secretary

# The projector.

projector = Projector view
projector-link = Open this link on the computer in the hall. It needs no sign-in:
    { $url }

    It shows the QR code for checking in, the quorum, the current item and the results. It cannot change anything, and stops working when the meeting ends.
projector-open = Open the view
projector-ended = The meeting is over, or the link is wrong.
projector-scan = To check in, point your phone’s camera here
projector-item = <b>Item { $number } of { $total }. { $title }</b>
projector-speaker = Speaker: { $name }
projector-turnout = <b>Voting is open.</b> { $voted } of { $present } have voted.
projector-on-paper = <b>A paper ballot is under way.</b>
projector-result = <b>Result of item { $number }</b>
