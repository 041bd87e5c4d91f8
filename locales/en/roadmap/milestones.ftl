# Milestone card, history and progress reports.

milestone-title = No. { NUMBER($number, useGrouping: 0) }. { $title }
milestone-left = { $days ->
        [0] { $due } (today)
        [one] { $due } ({ $days } day left)
       *[other] { $due } ({ $days } days left)
    }
milestone-left-late = { $days ->
        [one] { $due } ({ $days } day ago)
       *[other] { $due } ({ $days } days ago)
    }
milestone-needs = Must be done first
milestone-done-on = done on { $day }
milestone-status-done = done
milestone-status-planned = planned
milestone-status-in_progress = in progress
milestone-status-postponed = postponed
milestone-status-reported = reported done, awaiting confirmation
milestone-status-overdue = overdue
milestone-status-cancelled = cancelled
milestone-problem-is = <b>Problem</b> ({ $at }): { $note }
milestone-move-asked = <b>{ $by } asks for a new due date: { $day }.</b> Reason: { $note }
milestone-organiser = organiser
milestone-by-representative = { $role } ({ $who })
milestone-by-organiser = { $who } ({ $role })
milestone-by-forgotten = { $role }
milestone-done-note = What was done: { $note }

milestone-start = Start work
milestone-done = Mark as done
milestone-problem = Report a problem
milestone-problem-solved = Problem solved
milestone-move = Change due date
milestone-file = File
milestone-history = History
milestone-card-back = View milestone
milestone-open = Milestone { NUMBER($number, useGrouping: 0) }

milestone-history-of = History of milestone { NUMBER($number, useGrouping: 0) }
milestone-event-added = { $at }, { $by }: added to the roadmap
milestone-event-started = { $at }, { $by }: work started
milestone-event-assigned = { $at }, { $by }: responsibility transferred{ $note }
milestone-event-reopened = { $at }, { $by }: reopened
milestone-event-cancelled = { $at }, { $by }: cancelled{ $note }
milestone-event-done = { $at }, { $by }: reported done, { $outcome }{ $note }{ $answer }
milestone-event-problem = { $at }, { $by }: problem, { $outcome }{ $note }
milestone-event-postponement = { $at }, { $by }: due date moved from { $was } to { $new }, { $outcome }{ $note }{ $answer }
milestone-event-note = . { $note }
milestone-event-answer = . Answer: { $answer }
milestone-outcome-waiting = awaiting an answer
milestone-outcome-yes = accepted
milestone-outcome-no = not accepted

milestone-file-of = Document for milestone { NUMBER($number, useGrouping: 0) }.
milestone-sent-done = Milestone { NUMBER($number, useGrouping: 0) } is reported done and awaits confirmation.
milestone-sent-problem = The problem with milestone { NUMBER($number, useGrouping: 0) } has been sent to the organisers.
milestone-sent-postponement = Your request to postpone milestone { NUMBER($number, useGrouping: 0) } has been sent to the organisers.
milestone-reported-done = { $by } reports that milestone { NUMBER($number, useGrouping: 0) } is done
milestone-reported-problem = { $by } reports a problem with milestone { NUMBER($number, useGrouping: 0) }
milestone-reported-postponement = { $by } asks for a new due date for milestone { NUMBER($number, useGrouping: 0) }
milestone-problem-over = The problem with milestone { NUMBER($number, useGrouping: 0) } “{ $title }” has been solved

milestone-not-yours = Another organisation is responsible for this milestone: only its representatives and the organisers can report on it.
milestone-is-done = This milestone is already done. If that is a mistake, an organiser can reopen it.
milestone-is-cancelled = This milestone has been cancelled. Current milestones: /roadmap.
milestone-is-reported = This milestone has already been reported as done. Wait for an organiser to confirm or return it.
milestone-is-in-work = Work on this milestone has already started.
milestone-due-past = That date has already passed: { $day }. Enter today’s date or a later one.
milestone-due-same = That is already the due date. Enter another day.
milestone-report-settled = This has already been answered. Here is the current status.
milestone-report-pending = A report like this is already waiting for an organiser’s answer.
milestone-problem-known = The problem has already been reported. When it is solved, press “Problem solved”; you can then report a new one.
milestone-move-pending = A request for a new due date is already waiting for an organiser’s answer.
milestone-missing = Milestone not found. The roadmap: /roadmap.
milestone-no-file = No document was attached to this report.

question-done_note = <b>What has been done?</b> The result, and the number and date of the document. An organiser will read it and confirm.
question-done_file = <b>Attach the document</b> if there is one: Word, Excel, PDF or a photo, up to 20 MB.
question-milestone_problem = <b>What is the problem?</b> The organisers will receive it, and anyone who opens the milestone will see it.
question-new_due = <b>What should the new due date be?</b> For example: 12 August, on Friday, in 2 weeks.
question-why_moved = <b>Why is the due date changing?</b> The reason will stay in the milestone’s history.
label-done_note = What was done
label-done_file = Document
label-new_due = New due date
label-why_moved = Reason
form-name-milestone_done = report on a completed milestone
form-send-milestone_done = Send report
form-name-milestone_problem = problem with a milestone
form-name-milestone_move = new due date for a milestone
form-send-milestone_move = Move the due date
form-name-postponement = new due date for a milestone
form-send-postponement = Send request
milestone-subject = milestone “{ $title }”

milestones-pending-button = Remind or enter an answer
milestone-by-word = as reported by the responsible organisation, { $source }; entered by { $who }
milestone-not-yet = Not done yet

# Organiser actions on milestones.

milestone-confirm = Confirm
milestone-return = Send back
milestone-approve = Approve new date
milestone-keep-due = Keep current date
milestone-responsible = Responsible
milestone-cancel = Cancel milestone
milestone-reopen = Reopen
milestone-choose = Which organisation is responsible for milestone { NUMBER($number, useGrouping: 0) }?

milestone-reached = Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” was completed on { $day }
milestone-opens = Work can now begin on
milestone-returned = Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” was not confirmed as done: work continues
milestone-moved = Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” has a new due date
milestone-was-due = Previously
milestone-new-due = Now
milestone-not-moved = Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” keeps its due date
milestone-assigned = { $name } is now responsible for milestone { NUMBER($number, useGrouping: 0) } “{ $title }”
milestones-left-alone = { $name } is not an active participant and is no longer responsible for any milestones. Choose who is responsible now
milestone-reopened = Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” has been reopened
milestone-cancelled = Milestone { NUMBER($number, useGrouping: 0) } “{ $title }” has been cancelled

milestone-cancel-sure = <b>Cancel milestone { NUMBER($number, useGrouping: 0) } “{ $title }”?</b> It will be removed from the roadmap and cannot be restored.
    Representatives of this organisation will be notified immediately: { $name }.
    Reason: { $reason }

question-done_returned = <b>What is missing?</b> The responsible organisation will put it right and report again.
question-due_kept = <b>Why are you keeping the current due date?</b> Your answer will go to the responsible organisation.
question-milestone_cancel = <b>Why is the milestone being cancelled?</b> The milestone will be removed from the roadmap, and there will be no more reminders.
form-name-done_returned = sending a milestone back
form-name-due_kept = rejecting a new due date
form-name-milestone_cancel = cancelling a milestone
form-send-milestone_cancel = Cancel milestone

milestone-not-done = This milestone is not done yet, so it does not need to be reopened.
milestone-theirs-already = This organisation is already responsible for the milestone. Choose another one.
