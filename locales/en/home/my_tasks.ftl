# My tasks.

task-heading = <b>My tasks</b>
    { $lines }
task-week = <b>Tasks for you and your organisation in the next two weeks</b>
    { $lines }
task-empty = <b>You have no tasks right now.</b> Anything that needs your attention will appear here.
task-more = And { $count } more: they will appear here once you have dealt with these.
task-line = — { $what }
task-numbered = ({ $number }) { $what }
task-button-numbered = { $label } ({ $number })
task-line-until = — { $what }, by { $until }
task-line-late = — <b>{ $what }, overdue:</b> { $until }
task-delete = Delete
task-draft = draft: { $form }, { $step } of { $total }
task-vote = Ballot No. { NUMBER($number, useGrouping: 0) }
