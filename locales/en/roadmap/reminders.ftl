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
desk-milestone = milestone { NUMBER($number, useGrouping: 0) }: { $title }
desk-report-done = confirm that milestone { NUMBER($number, useGrouping: 0) } is done
desk-report-postponement = answer the request for a new due date for milestone { NUMBER($number, useGrouping: 0) }

desk-overdue = { $count ->
        [one] an overdue milestone:
       *[other] { $count } overdue milestones, the earliest is
    } No. { NUMBER($number, useGrouping: 0) }, { $title }
