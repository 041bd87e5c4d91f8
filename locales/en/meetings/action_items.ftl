# Assignments: who does what, and by when.

duties-button = Assignments
duties-give = Give an assignment
duties-give-more = Add an assignment
duties-none = There are no assignments from this meeting.
duties-of-meeting = <b>Assignments of the meeting</b>
duties-everybody = All participants
duties-organiser = An organiser
duties-person = { $person } ({ $who })
duties-line = { $what }{ $state ->
        [done] { " " }(done)
        [dropped] { " " }(withdrawn)
       *[open] { "" }
    }
duties-card = <b>Assignment: { $text }</b>
    Responsible: { $who }
    Due: { $due }
duties-state-open = Not done yet.
duties-state-done = Done.
duties-state-dropped = Withdrawn by an organiser.
duties-done = Done
duties-milestone = Make it a milestone
duties-drop = Withdraw it
duties-reopen = Not done yet
duties-open = Open the assignment
duties-given = { $count ->
        [one] <b>The assignment is recorded.</b> Whoever is responsible will hear of it once the minutes are approved.
       *[other] <b>{ $count } assignments are recorded.</b> Those responsible will hear of them once the minutes are approved.
    }
duties-given-told = { $count ->
        [one] <b>The assignment is recorded.</b> Whoever is responsible has received a message.
       *[other] <b>{ $count } assignments are recorded.</b> Those responsible have received messages.
    }
duties-entrusted = { $count ->
        [one] <b>Your organisation has been given an assignment.</b> Once it is done, open it by its number and press “Done”.
       *[other] <b>Your organisation has been given { $count } assignments.</b> Once one is done, open it by its number and press “Done”.
    }
duties-entrusted-you = { $count ->
        [one] <b>You have been given an assignment.</b> Once it is done, open it by its number and press “Done”.
       *[other] <b>You have been given { $count } assignments.</b> Once one is done, open it by its number and press “Done”.
    }
duties-reported = <b>An assignment is done.</b> If it is not, open it again.
    { $what }
duties-dropped = <b>This assignment is withdrawn; nothing needs to be done.</b>
    { $what }
duties-reopened = <b>This assignment is open again.</b>
    { $what }
duties-on-agenda = <b>First, what is still to be done</b>
    { $lines }
duties-late = { $what }, <b>overdue</b>
duties-more = And { $count } more.
desk-duty = carry out an assignment: { $text }
question-duties = <b>Who does what, and by when?</b> One line is one assignment; you can send several at once. An assignment is for an organisation, for a person or for all participants.

    For example:
    Development Centre — prepare a note on legal forms — 11 July
    Ivanov to draft the charter by 15 July
form-name-duties = assignments
duties-line-shape = Line { $number }: “{ $line }”. Three parts are needed, with dashes between them: who — what — by when. Correct the line and send everything again.
duties-day-shape = Line { $number }: the date “{ $due }” is not clear or has passed. Write, for example, 11 July. Correct it and send everything again.
duties-who-unknown = Line { $number }: there is no participant or representative “{ $who }”. Check the name in the list: /participants. Correct it and send everything again.
duties-who-unclear = Line { $number }: “{ $who }” could be several participants: { $names }. Write the full name and send everything again.
duties-person-unclear = Line { $number }: “{ $who }” could be several people: { $names }. Write the full name and send everything again.
duties-too-many = No more than { $most } assignments can be given at once. Send the others in the next message.
duties-none-such = There is no such assignment.
duties-not-yours = This assignment was given to another organisation.
duties-settled = This assignment has already been done or withdrawn.
duties-of-everybody = This assignment is for all participants, and a milestone has one responsible organisation. Add the milestone in the road map: /roadmap.
