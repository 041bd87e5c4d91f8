# Application review and notices to the applicant.

review-checked-organisation = <b>Checked:</b> the check digits of the INN and OGRN are valid, and the two match each other. Everything else is as stated by the applicant: compare it with an extract from the state register.
review-checked-joining = <b>Checked:</b> the organisation is a cluster participant, and the applicant does not represent it at present. Everything else is as stated by the applicant: check their authority to act.
review-findings = Please note
finding-kpp_missing = no KPP (tax office code) provided
finding-authority_observes = public authority: will be an observer, without a vote
finding-scan_missing = no scan of the power of attorney is attached
finding-refused_before = an application with this INN has been rejected before
finding-double = there is already a similar organisation: { $name }
finding-rival = application No. { NUMBER($number, useGrouping: 0) } with the same INN is also waiting: { $name }, { $position }
finding-serves = the applicant already represents: { $name }

review-for-colleague = <b>The organisation’s main representative decides:</b> { $name }, { $phone }.
    If this person no longer acts for it, end their mandate on the participant’s profile: the organisers will then decide.
review-claim = <b>This organisation is already known:</b> { $name }, { $status }. If two organisers accept the application, the applicant will represent it.

review-question = Question for the applicant
review-reply = Applicant’s reply
review-decision = <b>Outcome: { $status }.</b> { $at }, { $by }.
review-decision-reason = <b>Outcome: { $status }.</b> { $at }, { $by }.
    Reason: { $reason }
review-observes = accepted as an observer
review-by-nobody = name erased

review-accept = Accept
review-ask = Ask a question
review-return = Request changes
review-refuse = Reject
review-scan = Power of attorney
review-scan-of = Scan of the power of attorney, application No. { NUMBER($number, useGrouping: 0) }.
review-queue = All applications
review-open = View application

review-none = No applications are waiting for a decision.
review-waiting = { $count ->
        [one] { $count } application is waiting for a decision.
       *[other] { $count } applications are waiting for a decision.
    }
review-line = No. { NUMBER($number, useGrouping: 0) } · { $kind ->
        [joining] { $name }, representative
       *[organisation] { $name }
    }
review-replied = The applicant has replied about application No. { NUMBER($number, useGrouping: 0) }. Open it and decide

review-welcome = Your organisation has been accepted: { $name }
review-welcome-votes = Your organisation has one vote. Any of its representatives can cast it; the last one counts. You are the main representative: you approve colleagues and can hand this role over. Invite them with a link: “My organisation”, “Invite”.
review-welcome-vote-pending = Your organisation’s vote will take effect on { $at }, after the time for objections, or sooner if another organiser confirms it. We will let you know. You are the main representative: you approve colleagues and can hand this role over. Invite them with a link: “My organisation”, “Invite”.
review-welcome-observes = Your organisation takes part as an observer, without a vote. Invite colleagues with a link (“My organisation”, “Invite”) and approve them when they apply.
review-welcome-colleague = Your application has been accepted: you now represent { $name }
review-welcome-colleague-body = You can see the organisation’s profile, its representatives and its history. If it has a vote, you can cast it too: the last one counts.
review-colleague-joined = { $organisation }: new { $basis ->
        [contact] contact person
       *[other] representative
    }, { $name }

welcome-core_manufacturer = The whole cluster is built around its manufacturers. Please make clear what you produce and what you would order from others: check the offers and needs in your profile.
welcome-supplier = Suppliers provide the cluster with materials, parts and services. Please make clear what you supply: check the offers in your profile.
welcome-science = Research organisations provide the cluster with new ideas. Please name the work that could become a product, and what is still missing: check the offers and needs in your profile.
welcome-education = Educational organisations train people for the cluster. Please make clear whom you train and in what: check the offers in your profile.
welcome-medical = Medical organisations contribute clinical experience. Please make clear which products you need and what could be tested with you: check the offers and needs in your profile.
welcome-infrastructure = Infrastructure organisations provide premises, equipment and support. Please make clear what others can use: check the offers in your profile.
welcome-engineering = Engineering and testing turn a design into a product. Please make clear what you design and test: check the offers in your profile.
welcome-distribution = Sales and service bring the cluster’s products to hospitals and patients. Please make clear what you sell and maintain: check the offers in your profile.
welcome-finance = Financial organisations help projects get started. Please make clear what you finance and on what terms: check the offers in your profile.
welcome-authority = Public authorities see the work of the cluster at first hand. Please make clear how you support participants: check the offers in your profile.
welcome-association = Industry associations speak for many. Please make clear whom you represent and what you offer participants: check the offers in your profile.

review-participant = Participant profile
review-accept-observing = Accept as an observer

application-asked = A question about application No. { NUMBER($number, useGrouping: 0) }. Please answer it so that the review can continue
application-returned = Application No. { NUMBER($number, useGrouping: 0) } needs a correction
application-refused = Application No. { NUMBER($number, useGrouping: 0) } has been rejected

review-refuse-sure = <b>Reject application No. { NUMBER($number, useGrouping: 0) }, { $name }?</b> The decision cannot be changed.
    The applicant will receive the reason immediately: { $reason }

question-return_reason = <b>What needs correcting in the application?</b> The applicant will receive your message, correct the application and send it again.
question-refusal_reason = <b>Why are you rejecting the application?</b> The applicant will receive your message.
question-question = <b>What would you like to ask the applicant?</b> The application will wait for the reply.
form-name-return_reason = reason for returning an application
form-name-refusal_reason = reason for rejection
form-send-refusal_reason = Reject application
form-name-question = question to an applicant

task-application = decide on application No. { NUMBER($number, useGrouping: 0) }: { $name }
task-decide = Application No. { NUMBER($number, useGrouping: 0) }

review-promised = { $count ->
        [one] An application is waiting for an answer, and is now due.
       *[other] Applications are waiting for an answer, and are now due.
    }
review-promised-line = No. { NUMBER($number, useGrouping: 0) } · { $name }: answer promised by { $day }{ $decider }
review-promised-by = ; to be decided by { $name }, { $phone }

application-is-returned = The application has already been returned: it has to be corrected and sent again. Here is the current status.
application-is-accepted = The application has already been accepted; no further decision is needed. Here is the current status.
application-is-refused = The application has already been rejected; no further decision is needed. Here is the current status.
application-is-withdrawn = The application has been withdrawn; no decision is needed any more. Here is the current status.
application-settled-meanwhile = Someone has already decided on this application. This is the decision.
application-inn-registered = An organisation with this INN has just been accepted. Open the application again.
application-matter = application No. { NUMBER($number, useGrouping: 0) }, { $name }

applications-pending-button = Waiting for applicants
application-now-accepted = Application No. { NUMBER($number, useGrouping: 0) } has been accepted: { $name }.
application-now-sent = Application No. { NUMBER($number, useGrouping: 0) } is approved, but the decision is not yet in effect: { $name }.
application-now-asked = Your question about application No. { NUMBER($number, useGrouping: 0) } has been sent: { $name }.
application-now-returned = Application No. { NUMBER($number, useGrouping: 0) } has been returned: { $name }.
application-now-refused = Application No. { NUMBER($number, useGrouping: 0) } has been rejected: { $name }.

review-replacement-proposed = { $organisation }: { $name } has been proposed as the new representative
review-replacement-proposed-body = Your mandate would then end. If you object, contact the organisers.
review-acts-for-several = { $name } now represents several organisations
review-unchecked = Everything is as stated by the applicant: check who they are and whom they represent.
review-heading = Application No. { NUMBER($number, useGrouping: 0) }: { $name }
review-kind = Type
review-kind-organisation = New organisation
review-kind-joining = New representative
review-kind-claim = Claim to a known organisation
review-sign-in = Signs in with
review-claim-team = These mandates will end
review-acts-now = { $name }, { $position }, { $phone }
review-acts-for-several-details = If you did not know about this, tell the organisers.
