# The road map: milestones, action items and the reports on them.

roadmap-empty = There are no milestones yet
roadmap-empty-for-staff = Paste a ready plan, add milestones one by one, or start from the template of 14 usual ones.
roadmap-empty-for-members = Once the organisers have made the plan, you will see here what is done and what lies ahead.
roadmap-new = Add a milestone
roadmap-add = Add
roadmap-export = Download for Excel
roadmap-show = Open the road map
roadmap-summary = What the cluster has done, and what lies ahead.
roadmap-mark-this = Done: { $text }
roadmap-which-done = Which one is done?
roadmap-something-else = Something not planned
roadmap-whole = The whole road map
roadmap-template = Start from the template
roadmap-action-items = Action items
roadmap-earlier = Finished over a year ago
roadmap-done = Reached
roadmap-progress = { $done } of { $total } done
roadmap-of-total = of { $total } { $total ->
        [one] milestone
       *[other] milestones
    }
roadmap-next-due = Next due
roadmap-last-due = Completion
roadmap-unit = { $count ->
        [one] milestone
       *[other] milestones
    }
roadmap-late-count = { $count ->
        [1] One is overdue
       *[other] { $count } are overdue
    }
table-roadmap = Road map (staff only)

## The Gantt chart

gantt-title = Gantt chart
gantt-open = Chart
gantt-summary = The dates of the road map in one picture.
gantt-summary-of-page = This page shows milestones { $first }–{ $last } of { $total }.
gantt-next = Next page
gantt-previous = Previous page
gantt-alt = A Gantt chart. The road map’s list of milestones has the same dates.
gantt-item = Milestone
# The same heading in papers.
gantt-milestone = Milestone
gantt-day = Date
gantt-ahead = planned
gantt-under-way = in progress
gantt-bar = a bar is the estimated time to prepare
gantt-months = Jan,Feb,Mar,Apr,May,Jun,Jul,Aug,Sep,Oct,Nov,Dec
gantt-quarters = Q1,Q2,Q3,Q4

## One item

record-name-action_item = Milestone or action item
search-kind-action_item = Milestones and action items
action-what = What to do
action-state = Status
action-who = Responsible
action-item = Action item
action-expected = Expected result
action-due-by = By { $day }
action-was-due = Was due on { $day }
action-due-in-year = due in { $year }
action-done-on = Done on { $day }
action-done-about = Done about { $day }
action-done-by-decision = A decision completed it ({ $citation }).
action-decision-repealed = The decision that completed it ({ $citation }) has been repealed.
action-keep-done = Keep it done
action-open-decision = Open the decision
action-status-planned = Planned
action-status-active = In progress
action-status-late = Overdue
action-status-reported = Reported
action-status-done = Done
action-status-cancelled = Cancelled
action-stage-planned = planned
action-stage-soon = due soon
action-stage-overdue = overdue
action-stage-reported = reported
action-stage-done = done
action-stage-cancelled = cancelled
action-everybody = All participants
action-staff = The organisers
action-nobody = No owner
action-everybody-in-sentence = all participants
action-staff-in-sentence = the organisers
action-in-charge = Assigned to { $who }
action-owner = Assigned to { $who }.
action-person = { $person } ({ $who })
action-with-assignee = { $who }: { $text } — by { $due }
action-other-owner = Somebody else…
action-name-owner = Name the owner
action-owners-told = The new owner will be told, and so will the previous one.
action-all-told = All participants will be told of the change.
action-done = Mark it done
action-done-and-tell = Mark it done and tell all
action-marked = <b>✓ Done on { $day }</b>
action-reminder-news = Reminder: please report { $by }
action-reopen = Reopen
action-reopen-sure = Reopen the milestone?
action-reopen-and-tell = Reopen and tell everybody
action-is-yours = You are responsible for this
action-is-reported = It has been reported as done
action-awaits-staff = The organisers have yet to read the report and mark it as done.
action-needs-no-report = This no longer needs doing
action-unpublished = This action item waits for the minutes
action-told-with-minutes = Whoever is responsible will hear of it with the minutes.
action-told-at = Participants will hear on { $day } at { $time }.
action-is-history = <b>Nobody is told of it,</b> as it was entered after its date. To tell them, send an announcement.
action-tell-now = Tell them now
action-told = The message to the participants has been sent.
action-no-news-waits = No message about this milestone is waiting any more.
action-is-done = This is already done. If that is a mistake, an organiser can reopen it.
action-is-cancelled = This is cancelled and needs no report.
action-not-theirs = Another organisation is responsible for this, so the message cannot be filed as a report.
task-reported = The report has come: read it and mark the item as done
task-reported-button = Read the report
task-owner-left = Somebody else must take it over
task-decision-repealed = Its decision was repealed: is it still done?
task-ask-observer = Talk to its owner, an observer: { $name }
task-late-advice = Mark it as done or move the date

## Its form

form-name-action_item = milestone on the road map
form-name-reached_milestone = done outside the plan
form-send-reached_milestone = Yes, done
form-send-action_item = Add
form-name-meeting_action_item = action item
form-send-meeting_action_item = Save the action item
form-name-milestone_result = milestone reached
form-send-milestone_result = Yes, done
action-done-that-day = { form-send-milestone_result } on { $day }
action-done-review = Mark “{ $text }” as done?
action-done-review-told = All participants will hear within ten minutes.
roadmap-item-review = Add “{ $text }”?
action-tell-of-move = <b>Who should hear of the new date?</b>
action-tell-of-second-move = { action-tell-of-move }
    The news of the last move is still waiting, so everybody will get this date. A reason goes only to those whom you choose now.
action-tell-all = Move it and tell everybody
action-tell-owner = Tell only its owner
action-tell-nobody = Move it without announcing
action-tell-of-result = <b>Send everybody the corrected news?</b>
label-action_text = What to do
question-action_text = <b>What is to be done?</b>
action-ask-what-is-done = <b>What has been done?</b>
    For example: The cluster is on the official register
question-action_rows = <b>What is to be done?</b>
    { roadmap-is-public }
    You can paste a list or a table with dates.
roadmap-is-public = All members will see this on the road map.
roadmap-rows-without-dates = These lines have no dates. Add one to each, as in “Trade fair — 15 May”, and send the list again.
roadmap-row-several-dates = A line has several dates, and it is not clear which is due. Write each milestone on a line of its own with one date, as in “Trade fair — 15 May”, and send it again.
roadmap-rows-review = Add { $count } { $count ->
        [one] milestone
       *[other] milestones
    }?
roadmap-rows-added = { $count ->
        [one] { $count } milestone has
       *[other] { $count } milestones have
    } been added.
roadmap-rows-hint = The phase is “{ phase-development }”.
roadmap-rows-left-out = <b>Left out, as the date is missing, unclear, past or on another weekday:</b>
    { $lines }
    To add them, correct your list: one milestone and one date on each line.
roadmap-rows-known = <b>Already on the road map, and not added again:</b>
    { $titles }
roadmap-rows-none-new = There is nothing new in this plan
roadmap-has-namesake = ⚠️ The road map already has “{ $text }”, due on { $due }. This adds another. To change that one, open it instead.
roadmap-row = { $number }. { $row }
roadmap-row-period = { $due } (“{ $words }”)
roadmap-row-unused = <i>left out: { $words }</i>
roadmap-row-no-owner = <i>no owner (“{ $words }”)</i>
label-action_for = Assigned to
question-action_for = <b>Who is responsible?</b>
action-for-organisation = An organisation
action-for-person = A person
action-for-everybody = All participants with a vote
action-corrected-due = It is due on { $due }.
action-for-staff = The organisers
action-for-nobody = Nobody yet
label-action_organisation = Owner
question-action_organisation = <b>Which organisation?</b>
label-action_person = Person
question-action_person = <b>Who exactly?</b>
label-action_due = Due
question-action_due = <b>By when?</b>
    Give a date, a month or a quarter. For example: in 2 weeks
field-action_due = <b>Due</b>
label-action_done_on = Done on
question-action_done_on = <b>On which day was it done?</b>
    
    If it was earlier, type it: for example, 15 December.
action-today = Today
action-yesterday = Yesterday
action-other-day = Another day
action-as-reported = As reported: { $day }
field-action_done_on = <b>On which day was it done?</b>
label-action_result = Expected result
question-action_result = <b>What should it produce?</b>

    For example: minutes, a list of projects.
label-action_achieved_result = Achieved result
question-action_achieved_result = <b>What was the result?</b>
    The participants will read it.
action-result-echo = { $title }
    <blockquote>{ $result }</blockquote>
action-was-expected = Expected: { $result }
action-as-expected = As expected
label-action_phase = Phase
question-action_phase = <b>Which phase is it part of?</b>
phase-none = None (an action item)
phase-project = Project “{ $title }”
phase-development = Developing the cluster
phase-initiation = Initiation
phase-assembly = General assembly
phase-strategy = Strategic documents
phase-legal_form = Specialised organisation
phase-agreement = Participants’ agreement
phase-formalisation = Official registration

## Reports

record-name-report = Report
reports = Reports
report-title = Report from { $name }
report-hint = When you have finished, press “{ report-new }” and say in a few words what was done. You can attach files.
report-hint-public = When you have finished, press “{ report-new }” and say in a few words what was done. All participants can read the report and its files, and the news of the milestone quotes its start.
report-is-public = All participants can read the report and its files.
report-new = Report it done
report-enter = Enter a report
report-file-as = Report of completion
report-is-entered = Entered by an organiser on the organisation’s word
report-not-yours = Only its author can change a report. The organisers can delete it.
report-entry-changed = The organisers have corrected a report that they entered for your organisation.
report-was-deleted = The organisers have deleted a report of your organisation.
report-saved = The report is saved.
report-to-confirm = The report is saved. The organisers will read it and mark the milestone as done.
form-name-report = report
form-send-report = Send the report
label-report_text = What was done
question-report_text = <b>What was done?</b>

    Name the result, and the number and date of the document. You can attach files.
label-report_files = Files
question-report_files = <b>Files</b>

    Send documents or photos, up to 20 MB each.
field-report_files = <b>Files</b> Documents or photos, up to 20 MB each.

## Messages

news-paragraph = <b>{ $heading }</b>
    { $lines }
news-several = Road map news
news-reached = Done: { $title }
news-due-soon = Due soon: { $day }
news-due-reminder = Reminder: due on { $day }
news-was-due = This was due on { $day }
news-late-for-owner = <b>Is it done?</b> Press “{ report-new }”. If you need a new date, write to the organisers. Other participants are not told of the delay.
news-late-for-staff = <b>Is it done?</b> Mark it, or change the date. Other participants are not told of the delay.
news-line = • { $text }. { $details }
news-details-no-owner = { $event ->
        [done] Done on { $day }
        [moved] Now due on { $day }
       *[other] Due date: { $day }
    }
news-details = { $event ->
        [assigned] Due on { $due }
        [moved] Now due on { $due }
        [done] Done on { $due } ({ $who })
        [closed] It was due on { $due }
        [cancelled] It was due on { $due }
       *[other] Due on { $due } ({ $who })
    }
news-moved = Now due on { $due } instead of { $old }
news-new-reason = New reason: { $reason }
news-result = Result: { $result }
news-decided = { $words } Source: { $citation }.
news-assembly-held = The assembly was held, and { $count ->
        [one] one organisation
       *[other] { $count } organisations
    } took part.
news-next = <b>Next, by { $due }</b>
    { $text }
news-next-undated = <b>Next</b>
    { $text }
news-fact-result = Result
news-fact-report = From the report
news-fact-entered-report = From the report that an organiser entered
news-report-is-entered = an organiser entered the report
news-fact-new-due = New due date
news-fact-old-due = Previous due date
news-fact-project = Project
news-fact-owner = Responsible
news-says-several = Here is what has changed in the cluster’s plan, and what is due next.
news-says-assigned = Please complete the work by the due date, and tell us the result.
news-says-done = { $count ->
        [1] We are pleased to report that the cluster has reached another milestone on its road map.
       *[other] We are pleased to report that the cluster has reached further milestones on its road map.
    }
news-says-action-done = The work has been completed.
news-says-reopened = Please note that the work is not yet finished.
news-says-cancelled = Nothing needs to be done, and we expect no report.
news-says-moved = { $count ->
        [1] Please note the new date.
       *[other] Please note the new dates.
    }
news-says-overdue = The work has not yet been marked as done. It needs either a report or a new date, which the organisers can set. Other participants are not told of the delay.
news-says-soon = { $count ->
        [1] This milestone on the cluster’s road map is coming up.
       *[other] These milestones on the cluster’s road map are coming up.
    }
news-says-reminder = The due date is close. If the work is done, please report it.
news-milestone-reminder = { $count ->
        [1] Milestone reminder
       *[other] Milestone reminders
    }
news-milestone-assigned = { $count ->
        [1] You are responsible for a milestone
       *[other] You are responsible for these milestones
    }
news-milestone-corrected = { $news } (corrected)
news-milestone-done = { $count ->
        [1] Milestone reached
       *[other] Milestones reached
    }
news-milestone-reopened = { $count ->
        [1] Milestone reopened
       *[other] Milestones reopened
    }
news-milestone-cancelled = { $count ->
        [1] Milestone cancelled
       *[other] Milestones cancelled
    }
news-milestone-moved = { $count ->
        [1] Milestone moved
       *[other] Milestones moved
    }
news-milestone-overdue = { $count ->
        [1] Milestone overdue
       *[other] Milestones overdue
    }
news-milestone-soon = { $count ->
        [1] Milestone due soon
       *[other] Milestones due soon
    }
news-action-assigned = { $count ->
        [1] You have a new action item
       *[other] You have new action items
    }
news-action-done = { $count ->
        [1] Action item done
       *[other] Action items done
    }
news-action-closed = { $count ->
        [1] Action item closed; no report is needed
       *[other] Action items closed; no reports are needed
    }
news-action-reopened = { $count ->
        [1] Action item reopened
       *[other] Action items reopened
    }
news-action-cancelled = { $count ->
        [1] Action item cancelled; nothing needs to be done
       *[other] Action items cancelled; nothing needs to be done
    }
news-action-moved = { $count ->
        [1] Action item moved
       *[other] Action items moved
    }
news-reassigned-title = Somebody else is now responsible
news-reassigned = You no longer need to report on it.
news-deleted = This action item, which was due on { $due }, has been deleted. Nothing needs to be done or reported.
news-milestone-deleted = This milestone, which was due on { $due }, has been deleted. Nothing needs to be done or reported.

## The template

form-name-roadmap_template = road map from the template
form-send-roadmap_template = Use these dates
label-template_date = Assembly date
question-template_date = <b>When was the general assembly, or when will it be?</b>
    The dates are counted from that day. Give a past one with its year.
field-template_date = <b>The day of the general assembly</b> The dates are counted from it. It may be in the past.
template-meeting-day = The meeting of { $day }
template-ballot = { $day }: { $question }
label-template_ballot = Legal form ballot
question-template_ballot = <b>Which ballot settles the legal form?</b>

    Its final decision completes that milestone.
label-template_host = Anchor organisation
question-template_host = <b>Who is responsible for the assembly, the choice of projects and the founding?</b>
    
    Usually the anchor organisation.
label-template_centre = Development centre
question-template_centre = <b>Who is responsible for the register, cluster map, programme and agreement?</b>

    Usually the cluster development centre.
label-template_authority = Public authority
question-template_authority = <b>Who is responsible for approving the programme and for official registration?</b>

    Usually a public authority.
roadmap-template-review = Create the road map from this date?
roadmap-template-told = Each owner gets such a message about its own milestones.
roadmap-redate = Recalculate the dates
roadmap-redate-review = Recalculate the dates from this day?
roadmap-redate-moved = <b>{ $due }</b> instead of { $old }
roadmap-redate-same = Stays on { $due }
roadmap-redate-by-hand = Stays on { $due }, as it was moved by hand
roadmap-redate-reopened = no longer marked as done
roadmap-follows-meeting = The milestone “{ $text }” moves to the same day.
roadmap-has-template = The template has already been applied. You can add milestones one by one.
roadmap-template-applied = The road map is ready. Its dates are the template’s proposals: please check them.
roadmap-template-omitted = It leaves out the preparations whose time has passed. You can add them with their real dates.
roadmap-template-done = { $count ->
        [one] One milestone has happened already, and is marked as done.
       *[other] { $count } milestones have happened already, and are marked as done.
    } Participants get no message about that.
template-founding_decision = Decision to create the cluster
template-initiative_group = Initiative group and rationale
template-register = Questionnaires and register of potential participants
template-assembly = General assembly of potential participants
template-legal_form = Ballot on the legal form
template-cluster_map = Map of cooperation links and cluster map
template-project_selection = Selection of joint cluster projects
template-draft_programme = Draft development programme (strategy) of the cluster
template-charter = Charter and founding documents
template-agreement = Cluster participation agreement
template-founding_meeting = Founders’ meeting of the specialised organisation
template-registration = State registration of the specialised organisation
template-programme = Approval of the development programme and the cluster council
template-official_status = Official registration: application and entry in the register
template-result-founding_decision = Minutes of the body that made the decision
template-result-initiative_group = Analysis of the conditions and competitive advantages; list of potential participants
template-result-register = Participant questionnaires; register of potential participants
template-result-assembly = Minutes of the assembly; attendance list; list of action items
template-result-legal_form = Comparative note on legal forms; result of the ballot
template-result-cluster_map = Matrix of cooperation links; functional map of the cluster
template-result-project_selection = List of priority projects; project summaries
template-result-draft_programme = Draft development programme
template-result-charter = Draft charter; draft founding decision; consent of the owners of founding institutions
template-result-agreement = Signed agreement; list of signatories
template-result-founding_meeting = Founding decision (minutes); approved charter; decision electing the governing bodies
template-result-registration = Extract from the state register; tax registration certificate
template-result-programme = Approved development programme; minutes of the participants’ meeting; rules of the cluster council
template-result-official_status = Application with its documents; notice of entry in the register
