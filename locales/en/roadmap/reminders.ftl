# Milestone reminders and tasks.

reminder-soon = { $days ->
        [one] <b>Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” is due in { $days } day: { $due }.</b>
       *[other] <b>Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” is due in { $days } days: { $due }.</b>
    }
    Responsible: { $responsible }. Use a button to report progress.
reminder-today = <b>Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” is due today, { $due }.</b>
    Responsible: { $responsible }. Mark it as done or report what is holding it up.
reminder-overdue = <b>Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” is overdue: { $due }. Please report progress.</b>
    Responsible: { $responsible }.
reminder-summary = <b>Milestone reminders: { $count }.</b> Open a milestone to report progress.
    { $lines }
reminder-more = And { $count } more: see the roadmap.
task-milestone = milestone { NUMBER($number, useGrouping: 0) }: { $title }
task-report-done = confirm that milestone { NUMBER($number, useGrouping: 0) } is done
task-report-postponement = answer the request for a new due date for milestone { NUMBER($number, useGrouping: 0) }

task-overdue = { $count ->
        [one] an overdue milestone:
       *[other] { $count } overdue milestones, the earliest is
    } No. { NUMBER($number, useGrouping: 0) }, { $title }

milestones-pending = Roadmap milestones
milestone-named = Milestone No. { $number } “{ $title }”
milestone-entered-started = In progress
milestone-entered-done = Done
milestone-entered = <b>An organiser entered your organisation’s update: milestone No. { $number } “{ $title }” — { $answer }.</b> If this is wrong, open the milestone and correct it.
