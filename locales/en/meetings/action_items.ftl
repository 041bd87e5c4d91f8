# The action items of an agenda item.

action-give = Give an action item
action-given = { $count ->
        [one] <b>The action item is recorded.</b> Whoever is responsible will hear with the minutes.
       *[other] <b>{ $count } action items are recorded.</b> Those responsible will hear with the minutes.
    }
action-given-notice = { $count ->
        [one] <b>The action item is recorded.</b> Whoever is responsible will get a message.
       *[other] <b>{ $count } action items are recorded.</b> Those responsible will get messages.
    }
question-action_lines = <b>Who does what, and by when?</b>

    Enter one action item per line. An action item is for an organisation, for a person or for all participants. For example:
    All participants — send proposals — in 2 weeks
action-line-shape = Line { $number }: “{ $line }”. Three parts are needed, with dashes between them: who — what — by when. Correct the line and send everything again.
action-day-shape = Line { $number }: the date “{ $due }” is not clear or has passed. Give the day, month and year, and send everything again.
action-who-unknown = Line { $number }: there is no participant or representative “{ $who }”. Check the name in the list of participants, correct it and send everything again.
action-who-unclear = Line { $number }: “{ $who }” could be several participants: { $names }. Enter the full name and send everything again.
action-person-unclear = Line { $number }: “{ $who }” could be several people: { $names }. Enter the full name and send everything again.
action-too-many = You can add up to { $limit } action items at a time. Add the rest separately.
action-give-stepwise = Enter step by step
action-none = There are no action items yet
action-none-hint = They are given at meetings, and appear here with the minutes.
action-come-with-minutes = If any are given, they appear here with the minutes.
action-give-hint = Say who is to do what, and by when. It will be in the minutes.
action-all = Action items
action-search = Task or assignee
action-group-open = Open action items
action-group-done = Completed action items
action-of-item = Under “{ $title }”
form-name-action_items = action items
form-send-action_items = Give the action items
action-review = Assign this?
