# Action items.

duties-button = Action items
duties-give = New action item
duties-give-more = Add action item
duties-none = There are no action items from this meeting.
duties-of-meeting = <b>Action items from the meeting</b>
duties-everybody = All participants
duties-organiser = An organiser
duties-person = { $person } ({ $who })
duties-line = { $item }{ $state ->
        [done] { " " }(done)
        [dropped] { " " }(withdrawn)
       *[open] { "" }
    }
duties-card = <b>Action item: { $text }</b>
    Responsible: { $who }
    Due: { $due }
duties-state-open = Not done yet.
duties-state-done = Done.
duties-state-dropped = Withdrawn by an organiser.
duties-done = Done
duties-milestone = Make it a milestone
duties-drop = Withdraw
duties-reopen = Reopen
duties-open = View action item
duties-given = { $count ->
        [one] <b>The action item is recorded.</b> Whoever is responsible will be notified once the minutes are approved.
       *[other] <b>{ $count } action items are recorded.</b> Those responsible will be notified once the minutes are approved.
    }
duties-given-told = { $count ->
        [one] <b>The action item is recorded.</b> Whoever is responsible has received a message.
       *[other] <b>{ $count } action items are recorded.</b> Those responsible have received messages.
    }
duties-entrusted = { $count ->
        [one] <b>Your organisation has been given an action item.</b> Once it is done, open it by its number and press “Done”.
       *[other] <b>Your organisation has been given { $count } action items.</b> Once one is done, open it by its number and press “Done”.
    }
duties-entrusted-you = { $count ->
        [one] <b>You have been given an action item.</b> Once it is done, open it by its number and press “Done”.
       *[other] <b>You have been given { $count } action items.</b> Once one is done, open it by its number and press “Done”.
    }
duties-reported = <b>An action item has been marked as done.</b> Reopen it if more work is needed.
    { $item }
duties-dropped = <b>This action item is withdrawn; nothing needs to be done.</b>
    { $item }
duties-reopened = <b>This action item has been reopened.</b>
    { $item }
duties-on-agenda = <b>Outstanding action items</b>
    { $lines }
duties-late = { $item }, <b>overdue</b>
duties-more = And { $count } more.
desk-duty = complete an action item: { $text }
question-duties = <b>Who does what, and by when?</b> Enter one action item per line; you can send several at a time. An action item is for an organisation, for a person or for all participants.

    For example:
    Development Centre — prepare a note on legal forms — 11 July
    Ivanov to draft the charter by 15 July
form-name-duties = action items
duties-line-shape = Line { $number }: “{ $line }”. Three parts are needed, with dashes between them: who — what — by when. Correct the line and send everything again.
duties-day-shape = Line { $number }: the date “{ $due }” is not clear or has passed. Enter, for example, 11 July. Correct it and send everything again.
duties-who-unknown = Line { $number }: there is no participant or representative “{ $who }”. Check the name in the list: /participants. Correct it and send everything again.
duties-who-unclear = Line { $number }: “{ $who }” could be several participants: { $names }. Enter the full name and send everything again.
duties-person-unclear = Line { $number }: “{ $who }” could be several people: { $names }. Enter the full name and send everything again.
duties-too-many = You can add up to { $limit } action items at a time. Send the rest in another message.
duties-none-such = Action item not found.
duties-not-yours = This action item is assigned to another organisation.
duties-settled = This action item has already been done or withdrawn.
duties-of-everybody = This action item is for all participants, and a milestone has one responsible organisation. Add the milestone in the roadmap: /roadmap.
