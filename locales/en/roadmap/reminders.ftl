# Milestone reminders and tasks.

reminder-soon = { $days ->
        [one] Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” is due in { $days } day: { $due }
       *[other] Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” is due in { $days } days: { $due }
    }
reminder-today = Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” is due today, { $due }
reminder-overdue = Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” is overdue: { $due }
reminder-summary = Milestone reminders: { $count }
reminder-summary-hint = Open a milestone to report progress.
reminder-more = And { $count } more: see the roadmap.
task-milestone = milestone { NUMBER($number, useGrouping: 0) }: { $title }
task-report-done = confirm that milestone { NUMBER($number, useGrouping: 0) } is done
task-report-postponement = answer the request for a new due date for milestone { NUMBER($number, useGrouping: 0) }

task-overdue = { $count ->
        [one] an overdue milestone:
       *[other] { $count } overdue milestones, the earliest is
    } No. { NUMBER($number, useGrouping: 0) }, { $title }
task-overdue-button = Overdue: { $count }

milestones-pending = Roadmap milestones
milestone-named = Milestone No. { $number } “{ $title }”
milestone-entered-started = In progress
milestone-entered-done = Done
milestone-entered = An organiser entered your organisation’s update: milestone No. { $number } “{ $title }” — { $answer }
milestone-entered-hint = If this is wrong, open the milestone and correct it.
