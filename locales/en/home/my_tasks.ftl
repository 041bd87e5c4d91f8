# My tasks.

task-heading = My tasks
task-empty = You have no tasks right now.
task-more = And { $count } more: /desk
task-delete = Delete
task-draft = draft: { $form }
task-until = Due: { $until }
task-late = <b>Overdue:</b> { $until }
task-next-step = continue setting up the cluster
