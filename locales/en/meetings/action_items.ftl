# Action items.

action-button = Action items
action-give = New action item
action-give-more = Add action item
action-none = There are no action items from this meeting.
action-of-meeting = Action items from the meeting
action-everybody = All participants
action-organiser = An organiser
action-person = { $person } ({ $who })
action-line = { $item }{ $state ->
        [done] { " " }(done)
        [dropped] { " " }(withdrawn)
       *[open] { "" }
    }
action-card = Action item: { $text }
action-what = Action item
action-who = Responsible
action-due = Due
action-state-open = Not done yet.
action-state-done = Done.
action-state-dropped = Withdrawn by an organiser.
action-done = Done
action-milestone = Make it a milestone
action-drop = Withdraw
action-reopen = Reopen
action-open = View action item
action-given = { $count ->
        [one] <b>The action item is recorded.</b> Whoever is responsible will be notified once the minutes are approved.
       *[other] <b>{ $count } action items are recorded.</b> Those responsible will be notified once the minutes are approved.
    }
action-given-notice = { $count ->
        [one] <b>The action item is recorded.</b> Whoever is responsible has received a message.
       *[other] <b>{ $count } action items are recorded.</b> Those responsible have received messages.
    }
action-assigned = { $count ->
        [one] Your organisation has been given an action item
       *[other] Your organisation has been given { $count } action items
    }
action-assigned-you = { $count ->
        [one] You have been given an action item
       *[other] You have been given { $count } action items
    }
action-reported = An action item has been marked as done
action-dropped = This action item is withdrawn; nothing needs to be done
action-reopened = This action item has been reopened
action-on-agenda = <b>Outstanding action items</b>
    { $lines }
action-late = { $item }, <b>overdue</b>
action-more = And { $count } more.
task-action = complete an action item: { $text }
question-duties = <b>Who does what, and by when?</b> Enter one action item per line. An action item is for an organisation, for a person or for all participants.

    For example:
    Development Centre — prepare a note on legal forms — 11 July
    Ivanov to draft the charter by 15 July
form-name-duties = action items
action-line-shape = Line { $number }: “{ $line }”. Three parts are needed, with dashes between them: who — what — by when. Correct the line and send everything again.
action-day-shape = Line { $number }: the date “{ $due }” is not clear or has passed. Enter, for example, 11 July. Correct it and send everything again.
action-who-unknown = Line { $number }: there is no participant or representative “{ $who }”. Check the name in the list: /participants. Correct it and send everything again.
action-who-unclear = Line { $number }: “{ $who }” could be several participants: { $names }. Enter the full name and send everything again.
action-person-unclear = Line { $number }: “{ $who }” could be several people: { $names }. Enter the full name and send everything again.
action-too-many = You can add up to { $limit } action items at a time. Send the rest in another message.
action-missing = Action item not found.
action-not-yours = This action item is assigned to another organisation.
action-settled = This action item has already been done or withdrawn.
action-of-everybody = This action item is for all participants, and a milestone has one responsible organisation. Add the milestone in the roadmap: /roadmap.
