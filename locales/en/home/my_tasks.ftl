# My tasks.

task-heading = Waiting for you
task-count = { $count ->
        [0] Nothing is needed from you right now
        [one] { $count } task is waiting for you
       *[other] { $count } tasks are waiting for you
    }
task-empty = Nothing is needed from you right now
task-empty-hint = When your answer or vote is needed, we will write to you, and it will appear here.
task-more = And { $count } more { $count ->
        [one] task
       *[other] tasks
    }.
task-delete = Delete
task-draft = You have an unfinished draft
task-late = <b>overdue</b> since { $day }
task-was-due = was due on { $day }
task-next-step = The cluster is not fully set up yet
with-marker = { $marker } { $text }
