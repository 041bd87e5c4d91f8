# Adding milestones and applying the template.

roadmap-choose-owner = Who is responsible for the new milestone?
roadmap-no-owner = There are no participants yet, so no one can be responsible for a milestone. Add them first: /participants.
roadmap-pick = Roadmap from the template
roadmap-anchor = Day of the assembly
roadmap-pick-host = Who is responsible for the assembly, the rationale, the selection of projects and the founding? Usually the anchor organisation.
roadmap-pick-centre = Who is responsible for the register, the poll on the legal form, the cluster map, the programme and the agreement? Usually the cluster development centre.
roadmap-pick-authority = Who is responsible for the decision to create the cluster, the approval of the programme and the official registration? Usually a public authority.
roadmap-proposal = Check the roadmap and create it
roadmap-count = Milestones
roadmap-proposal-span = { $count }, the first on { $first }, the last on { $last }
roadmap-proposal-behind = { $count ->
        [one] { $count } milestone is past its due date and will be marked as done. If it is not done, reopen it on its card.
       *[other] { $count } milestones are past their due dates and will be marked as done. If any are not done, reopen them on their cards.
    }
roadmap-share = { $name }: { $count }
roadmap-make = Create
roadmap-template-again = Start over
roadmap-assigned = { $count ->
        [one] { $name } is responsible for { $count } milestone on the roadmap
       *[other] { $name } is responsible for { $count } milestones on the roadmap
    }
roadmap-assigned-hint = Check the due dates. You will get a reminder of each one in advance.

question-responsible = <b>Which organisation is responsible for the milestone?</b> Enter its name or INN.
question-milestone_title = <b>Milestone title.</b> For example: Founders’ meeting of the management organisation.
question-phase = <b>Which phase</b> does the milestone belong to?
question-milestone_due = <b>Milestone due date.</b> For example: 12 August, on Friday, in 2 weeks.
question-yields = <b>What will the result be?</b> Name the documents. For example: minutes, list of projects.
question-needs_done = <b>Which milestones must be done first?</b> Enter their numbers separated by commas, for example: 3, 5.
question-offsets = <b>When should reminders be sent?</b> Usually 7, 3 and 1 days before, on the day, and 1 and 3 days after; if that suits you, skip this question. To choose your own days, separate them with commas and put a minus for days before: -14, -3, 0, 1, 7.
question-anchor = <b>When is the general assembly?</b> Due dates are counted from that day. For example: 12 August, on Friday, in 2 weeks.
label-responsible = Responsible
label-milestone_title = Title
label-phase = Phase
label-milestone_due = Due date
label-yields = Result
label-needs_done = Depends on
label-offsets = Reminders
form-name-milestone = new milestone
form-send-milestone = Add milestone
form-name-anchor = roadmap from the template

roadmap-responsible-shape = Enter the INN or exact name of one participant. Both are on the participant’s profile: /participants.
roadmap-not-a-participant = There is no such participant in the cluster. All participants: /participants.
roadmap-numbers-shape = Enter the numbers of the milestones separated by commas, for example: 3, 5. You can find them on the roadmap.
roadmap-number-unknown = There is no milestone { NUMBER($number, useGrouping: 0) }. Check the numbers on the roadmap and write them again.
roadmap-offsets-shape = Enter the days as numbers separated by commas, with a minus for days before. For example: -14, -3, 0, 1, 7.
roadmap-offsets-range = You can have up to { $most } reminders, none of them more than { $farthest } days from the due date. Enter the days again.
roadmap-anchor-range = The day of the assembly must be between { $first } and { $last }. Check the year.
roadmap-has-template = The roadmap has already been created from the template. You can add milestones one at a time.
roadmap-full = The roadmap already has { $most } milestones, which is the limit. Cancel any that are not needed.

# Roadmap template: milestones, deliverables and phases.

template-m01 = Decision to create the cluster
template-m02 = Initiative group and rationale
template-m03 = Questionnaires and register of potential participants
template-m04 = General assembly of potential participants
template-m05 = Poll on the legal form
template-m06 = Map of cooperation links and cluster map
template-m07 = Selection of joint cluster projects
template-m08 = Draft development programme (strategy) of the cluster
template-m09 = Charter and founding documents
template-m10 = Cluster participation agreement
template-m11 = Founders’ meeting of the management organisation
template-m12 = State registration of the management organisation
template-m13 = Approval of the development programme and the cluster council
template-m14 = Official registration: application and entry in the register

template-yields-m01 = Minutes of the body that made the decision
template-yields-m02 = Analysis of the conditions and competitive advantages; list of potential participants
template-yields-m03 = Participant questionnaires; register of potential participants
template-yields-m04 = Minutes of the assembly; attendance list; list of action items
template-yields-m05 = Comparative note on legal forms; poll summary
template-yields-m06 = Matrix of cooperation links; functional map of the cluster
template-yields-m07 = List of priority projects; project summaries
template-yields-m08 = Draft development programme
template-yields-m09 = Draft charter; draft founding decision; consent of the owners of founding institutions
template-yields-m10 = Signed agreement; list of signatories
template-yields-m11 = Founding decision (minutes); approved charter; decision electing the governing bodies
template-yields-m12 = Extract from the state register; tax registration certificate
template-yields-m13 = Approved development programme; minutes of the participants’ meeting; rules of the cluster council
template-yields-m14 = Application with its documents; notice of entry in the register

phase-initiation = Initiation
phase-assembly = General assembly
phase-strategy = Strategic documents
phase-legal_form = Management organisation
phase-agreement = Participants’ agreement
phase-projects = Joint projects
milestone-of-project = { $title } — project “{ $project }”
phase-formalisation = Official registration
