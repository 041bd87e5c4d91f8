# RSVPs.

rsvp-coming = In person
rsvp-online = Online
rsvp-colleague = Send colleague
rsvp-not_coming = Cannot attend
rsvp-question = Will you come?
rsvp-due = We await your reply { $until }.
rsvp-by = Please reply { $by }.
rsvp-may-change = You can change your reply until the start.
rsvp-if-changed = If your plans have changed, reply again.
rsvp-receipt-coming = You are coming in person
rsvp-receipt-online = You are joining online
rsvp-receipt-colleague = A colleague is coming
rsvp-receipt-not_coming = You are not coming
rsvp-is-coming = Coming
rsvp-is-online = Joining online
rsvp-is-colleague = Sending a colleague
rsvp-is-not_coming = Not coming
rsvp-is-missing = No answer
rsvp-is-entered = Entered by the organisers
rsvp-silent = Voters yet to reply
rsvp-count-coming = { $count } in person
rsvp-count-online = { $count } online
rsvp-count-colleague = { $count } sending a colleague
rsvp-count-not_coming = { $count } not coming
rsvp-count-silent = { $count } yet to reply
rsvp-saved = Answer recorded
rsvp-own = Your reply to the invitation, for { $name }: “{ $answer }”.
rsvp-by-colleague = { $answer ->
        [online] Joining online for your organisation: { $name }
       *[coming] Coming in person for your organisation: { $name }
    }
rsvp-your-colleague = your colleague
rsvp-column = RSVP
table-replies = RSVPs and attendance
rsvp-colleague-add = Only the organisation’s representatives can vote. If your colleague is not one, add them.
rsvp-colleague-ask = Only the organisation’s representatives can vote. If your colleague is not one, ask its main representative or the organisers to add them.
rsvp-enter = Enter RSVP
rsvp-enter-question = What did the organisation reply?
rsvp-enter-note = It will be told what you have entered.
rsvp-change = Change RSVP
rsvp-entered = RSVP entered: { $name } — “{ $answer }”.
rsvp-closed = The meeting has started, so RSVPs are closed.
rsvp-guest-is-coming = Will come
rsvp-guest-is-online = Online
rsvp-guest-is-not_coming = Cannot come
rsvp-not-a-guest = This button is only for the meeting’s guests. An organisation answers on the meeting’s page.
rsvp-from-calendar = Reply from a calendar: { $status ->
        [accepted] invitation accepted
        [declined] invitation declined
       *[tentative] tentative
    }, { $title }.

# The list and the quorum.

attendance-who-comes = Who is coming
attendance-who-came = Who came
attendance-who-came-question = Who has come?
attendance-promised = Expected
attendance-present = Present
attendance-were-present = Attended
attendance-of-voters = of { $eligible } with a vote
attendance-quorum-mark = quorum of { $needed }
attendance-count = { $count ->
        [0] { $stage ->
            [before] Nobody with a vote has promised to come yet.
           *[other] Nobody with a vote is checked in.
        }
       *[other] { $count } of { $eligible } with a vote { $stage ->
            [before] expected
            [running] present
           *[after] attended
        }.
    } { $verdict }
attendance-so-far = <b>{ $count ->
        [0] Nobody yet
       *[other] { $count } so far
    }.</b> A quorum is { $needed } of { $eligible }.
attendance-enough = { $count } of { $eligible } { $count ->
        [one] is
       *[other] are
    } present: <b>a quorum.</b>
attendance-bar = { $count } of { $eligible } { $stage ->
        [before] expected
        [running] present
       *[after] attended
    }
    <b>{ $verdict }</b>
attendance-forecast = { $missing ->
        [0] That is enough for a quorum.
        [1] A quorum needs one more organisation.
       *[other] A quorum needs { $missing } more organisations.
    }
attendance-quorum = { $missing ->
        [0] There is a quorum.
        [1] That is one short of a quorum.
       *[other] That is { $missing } short of a quorum.
    }
attendance-quorum-past = { $missing ->
        [0] There was a quorum.
        [1] That was one short of a quorum.
       *[other] That was { $missing } short of a quorum.
    }
attendance-no-voters = No organisation has a vote here, so there is no quorum to count.
attendance-not-entered = No organisation with a vote has been checked in.
attendance-nobody-invited = Nobody is invited to this meeting yet
attendance-nobody-promised = Nobody has promised to come yet
attendance-nobody-yet = Nobody has checked in yet
attendance-nobody-came = Nobody was checked in
attendance-search = Find an organisation
attendance-organisation = Organisation
attendance-status = Attendance
attendance-meeting = Meeting
attendance-observer = { $name } (observer)
attendance-guest = { $name } (guest)
attendance-has-no-vote = Without a vote
attendance-entered-later = { $name } (listed after that day)
attendance-is-present = Present
attendance-no-name = No name given
attendance-is-in_person = In person
attendance-is-online = Online
attendance-is-left = Left early
attendance-came-late = { $presence }, late
attendance-is-absent = Absent
attendance-is-unmarked = check-in removed
attendance-cell-in_person = ✓ in person
attendance-cell-online = ✓ online
attendance-cell-left = left early
attendance-cell-present = ✓
attendance-mark-online = online
attendance-mark-late = late
attendance-mark-former = former member
attendance-own = Your organisation, { $name }, is recorded as { $presence ->
        [online] attending online
        [present] present
        [left] having left early
       *[in_person] attending in person
    }.

# Checking oneself in.

attendance-here-in_person = I am here
attendance-here-online = I am online
attendance-here-question = Are you at the meeting?
attendance-here-note = Check in, so that you are on the list of those present.
attendance-here-for = Check in for { $name }.
attendance-here-again = Marked as having left: { $names }. Check in again only if you are back.
attendance-sign-in-first = To check in at the meeting, sign in first. If you cannot, ask its secretary to check you in.
attendance-checked-in = <b>You are checked in: { $names }.</b>
attendance-guest-checked-in = <b>You are checked in as a guest.</b>
attendance-not-open = Check-in opens an hour before the start. The meeting starts on { $at }.
attendance-closed = The meeting is over. If you were there and are not on the list, write to the organisers.
attendance-mode-impossible = That option is not available for this meeting. Choose another one.
attendance-not-representative = Only guests and the representatives of invited organisations can check themselves in. Ask the meeting’s secretary to check you in.
attendance-is-former = { $name } has left the cluster. To mark it as present, first restore its status or finish the meeting.
attendance-not-invited = This organisation is not invited to the meeting.

# Who came?

attendance-all-promised = All who promised are here · { $count }
attendance-all-everybody = Everybody is here · { $count }
attendance-all-title = Check them in with one press
attendance-tick = Tick off
attendance-correct = Correct
attendance-press-number = Press a number, or type part of a name or surname.
attendance-line = { $marks ->
        [0] { $name }
       *[other] ✓ { $name }
    }
attendance-line-person = <i>{ $name }</i>
attendance-toast = { $number ->
        [0] { $name }
       *[other] { $number }. { $name }
    } — { $status }
attendance-line-guest = { $name }, guest
attendance-others = Observers and guests
attendance-no-match = <b>Nothing matches.</b> Type one name at a time, as the list spells it. An organiser adds a guest under “More…”.
attendance-add-guest = Add a guest
attendance-without-vote = Without a vote: { $observers ->
        [0] {""}
       *[other] { $observers } { $observers ->
            [one] observer
           *[other] observers
        }{ $guests ->
            [0] {""}
           *[other] {" "}and{" "}
        }
    }{ $guests ->
        [0] {""}
        [one] { $guests } guest
       *[other] { $guests } guests
    }.
attendance-entered = <b>{ $count ->
        [0] Nobody is
        [one] One organisation is
       *[other] { $count } organisations are
    } checked in.</b>
attendance-marked = { $count ->
        [0] They are all marked
        [one] { $count } organisation marked
       *[other] { $count } organisations marked
    }
attendance-unnamed = No attendee is named for { $names }{ $others ->
        [0] {""}
       *[other] {" "}and { $others } more
    }. You can add names under “Who has come?”.
attendance-saved = The attendance is saved.
form-name-attendance = who came
form-send-attendance = Save
question-attendance_ticks = <b>Who came?</b>

    Tick them, or type their names separated by commas. Those who only promised to come may be ticked already: untick anybody who is absent.
field-attendance_ticks = <b>Who came?</b> Those who only promised to come may be ticked already. Untick anybody who is absent.
label-attendance_ticks = Who came

attendance-which = Which organisation?
attendance-which-hint = Choose it, or type a part of its name.
attendance-set-in_person = Came in person
attendance-set-online = Joined online
attendance-set-left = Left early
attendance-set-absent = Did not come
attendance-set-person = Name the attendee
attendance-set-question = How does the organisation attend?
attendance-row = Recorded: { $name } — { $status }
form-name-hall_guest = a guest of the meeting
form-send-hall_guest = Add the guest
question-attendance_guest = <b>What is the guest’s name?</b>

    They will be added to the list, and marked as present.
attendance-one-guest = Type one guest’s name on one line, without an email address.
form-name-attendee = who came for the organisation
form-send-attendee = Save
question-attendance_person = <b>Who came for the organisation?</b>

    Choose a person, or type a name and, after a comma, a position.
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

projector = Hall screen
projector-summary = It shows the QR code for checking in, the quorum, the current item and the results.
projector-link = Open this link on the computer in the hall
projector-link-terms = It needs no sign-in and cannot change anything. It stops working when the meeting ends.
projector-not-open = Check-in opens an hour before the start.
projector-open = Open the view
projector-ended = The meeting is over, or the link is wrong.
projector-scan = To check in, point your phone’s camera here
projector-on-paper = A paper ballot is under way
projector-result = <b>Result of item { $number }</b>
