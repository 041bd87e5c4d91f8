# The organisers' weekly note.

note-title = The week in the cluster
note-placeholder = See what is waiting for you this week.
note-eyebrow = The week in the cluster · { $day }
note-task-count = { $count ->
        [one] { $count } task is waiting for you
       *[other] { $count } tasks are waiting for you
    }
note-event-count = { $count ->
        [one] { $count } event is coming up
       *[other] { $count } events are coming up
    }
note-start-with-task = Start with the most pressing one.
note-start-with-event = No task is urgent. Here is what comes next.
note-other-tasks = Other tasks
note-more-tasks = And { $count } more
note-more-events = And { $count } more
note-answers = Answers so far
note-count = { $number } { $unit }
note-until = Due by { $day }
note-subject = The week in the cluster: { $summary }
note-why = This note comes weekly while something waits.
