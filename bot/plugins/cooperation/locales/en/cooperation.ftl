# Cooperation: links, connectedness, needs and joint projects.

menu-cooperation = Cooperation
search-words-menu-cooperation = links
command-cooperation = links, needs and joint projects
command-page-cooperation = Cooperation
cooperation-links-caption = Who works with whom
cooperation-links = { $count ->
        [0] No confirmed links yet
        [one] { $count } confirmed link
       *[other] { $count } confirmed links
    }

## Links

record-name-link = Link
    .email-kind = Link between participants
    .email-open = See the link
    .email-reminder = This is a reminder that the details of this link await your confirmation.
    .record-delete-sure = Delete the link?
form-name-link = link with a participant
form-send-link = Add the link
link-review = Add the link?
link-review-audience = Both sides get the message at once.
link-new = Add a link
link-new-another = Add another
label-link_supplier = Supplier
question-link_supplier = <b>Who supplies the goods or services?</b>
label-link_customer = Customer
question-link_customer = <b>Who receives them?</b>
label-link_subject = Subject
question-link_subject = <b>What exactly?</b>

    A few words, such as “sterile packaging”. Leave out prices and volumes: all participants will see this text.
label-link_kind = Kind of link
question-link_kind = <b>What kind of link is it?</b>
link-kind-supply = Supply
link-kind-service = Service
link-kind-rnd = R&amp;D
link-kind-clinical = Clinical trials
link-kind-training = Training
link-kind-sales = Sales
link-kind-infrastructure = Infrastructure
link-kind-finance = Finance
label-link_status = Status
question-link_status = <b>Is the link active, or only planned?</b>
link-status-active = active
link-status-planned = planned
link-status-proposed = awaiting confirmation
link-status-disputed = disputed
link-status-ended = ended
link-stated-active = Stated as active
link-stated-planned = Stated as planned
label-link_has_contract = Signed contract
question-link_has_contract = <b>Is there a signed contract?</b>

    Both sides and the organisers will see the answer. It goes into the dossier for the authorities.
link-has-contract-yes = Yes
link-has-contract-no = No
link-has-contract-unstated = Not stated
label-link_contract = Contract
question-link_contract = <b>The number and date of the contract</b>

    Both sides and the organisers will see them. They will be printed in the cluster’s dossier, which goes to the authorities. We do not show them to other participants.
link-contract-offer = You can add the contract’s number and date before you send this.
link-contract-printed = { $contract } (a signed contract is printed in the dossier for the authorities)
link-same-sides = The supplier and the customer are the same. Choose another customer.
link-not-a-side = One side must be an organisation that you represent. Correct the supplier or the customer.
link-exists = This link has already been added.
link-not-yours = Only its sides and the organisers have access to this link.

link-title = { $supplier } → { $customer }: { $subject }
link-arrow = { $supplier } → { $customer }
link-sides = { $supplier } supplies { $customer }
link-question = Is this right?
link-already-counts = The link already counts
link-may-dispute = You need not confirm it. Answer only if it is wrong.
link-may-still-dispute = Either side can still say that it is wrong.
link-confirmation = Confirmation
link-entered = entered by the organisers
link-answer-proposed = awaited from { $name }
link-answer-confirmed = confirmed by { $name }
link-answer-both = confirmed by both sides
link-answer-disputed = { $name } says that this is wrong
link-answer-entered = { $answer } (entered by the organisers)
link-answer-outdated = changed after { $name } confirmed it
link-confirmation-entered = confirmation entered by the organisers
link-changed-since = changed after it was confirmed
links-all-agreed = All links were confirmed by the participants.
links-by-basis = Links confirmed by the participants: { $agreed }{ $entered ->
        [0] {""}
       *[other] ; entered by the organisers: { $entered }
    }{ $changed ->
        [0] {""}
       *[other] ; changed after they were confirmed: { $changed }
    }.
link-edit-asks-again = ⚠️ After this change the link will not count until { $name } confirms it. We will ask for that at once.
link-edit-becomes-entry = ⚠️ The confirmation will go. The link will count as entered by the organisers.
link-confirm = Confirm
link-dispute = This is wrong
link-disputed = The link does not count. If only a detail is wrong, correct it, and the other side will be asked to confirm.
link-answered-itself = The organisation has answered itself. Only its representative can change that answer.
link-notice-proposed = A link awaits confirmation
link-notice-changed = A link has changed and awaits confirmation again
link-notice-confirmed = Link confirmed
link-notice-disputed = Link disputed
link-notice-entered = The organisers have entered a link of yours
link-notice-ended = Link ended
link-notice-subject = { $news }: { $subject }
link-details = Contract and details
link-correct = Correct the details
link-notice-ended-advice = No reply is needed. If this is a mistake, add the link again under “Cooperation”.
link-will-be-public = Once it is confirmed, all participants will see the link.
link-cancel = End the link
link-cancelling = Ending a link
question-link_reason = <b>Why does the link end?</b>

    The other side and the organisers will see the reason.
link-cancel-sure = End the link “{ $title }”?
link-cancel-yes = Yes, end it
link-cancelled = The link has ended and no longer counts.
link-cancelled-by = Ended on { $at }, { $name }
link-is-ended = This link has ended. If it has resumed, add it again under “Cooperation”.

links-own = Our links
links-of = Links: { $organisation }
links-none = No links yet
links-how = A link is a supply, a service or joint work between two participants. One side adds it, and the other confirms it.
links-customers = Customers
links-suppliers = Suppliers
links-on-map = On the map
links-open-card = Organisation’s profile
table-links = Links (confidential)
links-export-share = Supplier’s output used in the cluster, %

## A pasted table of links

links-paste = Paste a table of links
form-name-link_table = table of links
form-send-link_table = Add and notify
label-link_table = Table
question-link_table = <b>Who supplies what to whom?</b>

    Paste a table from Word or Excel, or write one link on each line: supplier — customer — what is supplied. Write the names as in the list of participants; “LLC” and quotation marks can be left out.

    For example: Alpha — Beta — sterile packaging.
links-too-many = You can paste at most { $limit } rows at a time. Divide the table into parts.
links-pasted-review = Add { $count } { $count ->
        [one] link
       *[other] links
    }?
links-pasted-none-new = This table has no new links
links-pasted-known = <b>Already stated, and not added again:</b>
    { $titles }
links-pasted-left-out = <b>Left out:</b>
    { $lines }
    To add these too, correct the table. A row needs the exact names of two different participants and a short subject: supplier — customer — what is supplied.
links-pasted-audience = To the sides, one message for each link:
links-pasted-effect = { $audience }
    All participants will see the links, so leave out prices and volumes.
links-pasted = { $count ->
        [one] { $count } link added.
       *[other] { $count } links added.
    }

## Connectedness

connectedness-title = Cluster map
search-words-connectedness-title = connectedness
connectedness-none = No confirmed links yet
connectedness-all-links = Links
connectedness-largest = Largest group
connectedness-active = { $count ->
        [0] None is active yet
        [one] { $count } is active
       *[other] { $count } are active
    }
connectedness-pairs = Linked pairs
connectedness-density = Density
connectedness-percent = { $whole }.{ $tenths }%
connectedness-of-pairs = of all possible pairs
connectedness-method = How it is counted
connectedness-industrial = Industrial participants
connectedness-industrial-value = { $count }{ $unknown ->
        [0] {""}
       *[other] ; participants without a role in the cluster, not counted: { $unknown }
    }
connectedness-shares = Their share of output in the cluster
connectedness-shares-value = { $benchmark }% or more: { $reached }; less: { $below }; not declared: { $unknown }
connectedness-basis = Pairs, the group and density count active links between participants with a vote.
connectedness-unlinked = Without active links · { $count }
connectedness-linked = Participants with links · { $count }
connectedness-supplies = Who supplies what
connectedness-unconfirmed = Not confirmed
connectedness-given = { $count ->
        [one] { $count } link with customers
       *[other] { $count } links with customers
    }
connectedness-received = { $count ->
        [one] { $count } link with suppliers
       *[other] { $count } links with suppliers
    }
connectedness-planned = { $count ->
        [one] { $count } planned link
       *[other] { $count } planned links
    }
connectedness-matrix = Download the matrix
connectedness-matrix-title = Matrix of links
connectedness-matrix-corner = Rows are suppliers, columns are customers.
    Cells count active links,
    with planned ones in brackets.
connectedness-matrix-subtitle = { $subtitle } · { $basis }
connectedness-matrix-count = Active links (planned)
link-survey = Ask everyone for links
link-survey-text = State your links with other participants: whom you supply, and from whom you buy
link-survey-result = Your links are stated, and the share of output is on your organisation’s profile. If you have no new links, just report it as done.

## Needs

needs = Needs
needs-hint = What participants and projects are looking for. We match partners by the words of their offers.
needs-none = Nobody is looking for anything yet
needs-how = Enter needs on an organisation’s profile or in a project, and we will suggest likely partners.
needs-edit = Edit ours
needs-edit-of = Edit: { $name }
need-of = Wanted by { $name }
need-of-project = Wanted by { $name } for the project “{ $project }”
need-partner = Try { $name }, { $contact }

## Joint projects

projects = Joint projects
projects-none = There are no joint projects yet
projects-how = A title and a goal are enough to propose one.
projects-search = Project or organisation
project-led-by = Led by { $name }
project-leads = Leads the project
project-joins = Takes part
project-size = { $count ->
        [one] { $count } organisation
       *[other] { $count } organisations
    }
project-terms = Budget and dates
project-place = priority { $place }
project-new = Propose a project
record-name-project = Joint project
    .record-changed-kind = { $field ->
            [project_lead] New lead
           *[other] Update
        }
    .email-kind = Joint project
    .email-open = Open the project
    .record-delete-sure = Delete the project?
search-kind-project = Projects
form-name-project = new project
form-send-project = Create project
project-review = Create the project?
project-review-audience = To its participants:
project-review-staff = The organisers will hear of the project too.
label-project_title = Title
question-project_title = <b>What is the project called?</b>

    For example: Portable X-ray detector.
label-project_goal = Goal
question-project_goal = <b>What is the goal?</b>

    For example: replace imported components.
label-project_lead = Lead
question-project_lead = <b>Which organisation leads the project?</b>
label-project_participants = Participants
question-project_participants = <b>Who else takes part?</b>

    Each organisation gets one message, and can leave the project.
label-project_roles = Who does what
question-project_roles = <b>Who does what in the project?</b>

    One line for each participant.
label-project_stage = Stage
question-project_stage = <b>What stage is the project at?</b>
project-stage-idea = Idea
project-stage-development = Development
project-stage-pilot = Pilot
project-stage-production = Production
project-stage-closed = Closed
label-project_budget = Budget
question-project_budget = <b>What is the budget?</b>

    For example: RUB 86 million.
label-project_start = Start
question-project_start = <b>Start date</b>

    For example: 1 September 2026.
field-project_start = <b>Start date</b>
label-project_until = End
question-project_until = <b>End date</b>

    For example: 31 December 2028.
field-project_until = <b>End date</b>
label-project_result = Expected result
question-project_result = <b>Expected result</b>

    For example: 2,000 devices a year.
label-project_needs = Needs
question-project_needs = <b>What partners does the project seek, and what does it need?</b>

    For example: a clinical trial site. Put each need on its own line.
label-project_priority = Priority
question-project_priority = <b>Priority</b>

    A number; 1 is the most important.
project-priority-shape = Enter a whole number from 1 to 999, such as 2.
project-ends-too-early = The end ({ $end }) is before the start ({ $start }). Correct one of the dates.
project-not-yours = Only the project’s lead and the organisers can change it.

project-notice = Your organisation takes part in the project “{ $title }”
project-notice-news = Your organisation is in a joint project
project-new-news = A new joint project
project-partners = For partners
project-seeks = Partners sought
project-seeks-unstated = Not stated yet
project-join = How to join
project-join-by-lead = Write to the lead, { $name }: { $contact }
project-join-by-staff = Write to the organisers: the lead has given no contact for partners.
project-about = Participants and plan
project-notice-body = No answer is needed. If this is a mistake, a participant can open the project and leave it.
project-recalled = Your organisation is no longer listed in this project. You will find all projects under “Cooperation”.
project-leave = Leave the project
project-leave-sure = Leave the project?
project-leave-effect = The lead will be told. It or the organisers can add you again.
project-left-notice = { $name } has left the project “{ $title }”.
project-lead-left = Its lead, { $name }, has left the cluster. Choose another, or close the project
project-closing-cancels = ⚠️ <b>Closing the project cancels its open milestones:</b>
    { $milestones }
project-milestone-line = • { $text }
project-closed-reason = The project is closed
project-is-closed = The project is closed. To add a milestone, change its stage first.
project-milestone = Milestone
project-plan = Milestones
project-roadmap = Milestones
project-no-milestones = There are no milestones yet. The organisers add them, and their dates go on the road map.
project-add-milestone = Add a milestone
project-download-passport = Download in Word
project-passport = Project passport
project-passport-title = Project passport: { $title }
project-passport-note = As of { $day }. The details and the list of participants were given by the project’s lead or the organisers.

front-in-progress = Under way
front-projects-unit = { $count ->
        [one] project
       *[other] projects
    }
front-projects = Joint projects
front-projects-text = Join one of the cluster’s projects, or propose your own.

email-customer = Customer
email-supplier = Supplier
email-project-new = A new joint project has been proposed in the cluster.
email-title-project-new = New joint project: { $title }
email-title-project-left = Change of a project’s participants: { $title }
email-link = { $state ->
        [confirmed] A link between your organisation and another participant has been confirmed.
        [changed] The details of a link between your organisation and another participant have changed, so the link needs a new confirmation.
        [disputed] One of the sides says that the details of this link are wrong.
        [ended] A link between your organisation and another participant has been marked as ended.
        [entered] The organisers have put a link between your organisation and another participant on the cluster’s map.
       *[other] A link between your organisation and another participant has been stated for the cluster’s map. We ask you to check its details.
    }
email-project = Your organisation has been named as a participant of a joint project.
doc-column-who = Responsible
doc-column-due = Due
action-open-project = Open the project
action-on-paper = { $stage ->
        [done] done
        [reported] reported
        [overdue] overdue
       *[planned] planned
    }
form-name-project_milestone = project milestone
form-send-project_milestone = Add the milestone

paper-annex-subtitle = { $cluster } · as of { $day }
merge-moves-cooperation = Links and projects move too.
merge-ends-links = ⚠️ <b>These links will end:</b>
    { $lines }
merge-link = { $title } ({ $terms })
merge-link-between = • { $link }. Its sides become one organisation.
merge-link-doubled = • { $link }. In its place stays { $kept }.
