# Application form.

question-inn = <b>Send the INN (taxpayer number) of your organisation, or paste all its details.</b>
question-requisites = Check these details
question-ogrn = <b>OGRN (registration number) and KPP (tax office code)</b> in one message.
question-ogrnip = <b>OGRNIP:</b> 15 digits.
question-kpp = <b>KPP (tax office code):</b> 9 characters, next to the INN.
question-full_name = <b>Name with its legal form.</b> For example: Daisy Medical LLC.
question-short_name = <b>Short name</b> for lists and minutes.
question-legal_form = <b>Legal form?</b>
question-cluster_role = <b>Role of the organisation in the cluster?</b> A public authority observes, without a vote.
question-specialisation = <b>What do you do, and what do you offer participants?</b>
question-offers = <b>What do you offer</b> other participants?
question-needs = <b>What do you need from other participants?</b> For example: sterile packaging, a clinical base.
question-address = <b>Organisation address</b>
question-name = <b>Your full name and position</b>
question-own_name = <b>Your full name</b>
question-position = <b>Your position</b>
question-phone = <b>Business phone</b>
question-email = <b>Business email</b>
question-basis = <b>Do you act as the head, or by power of attorney?</b>
question-proxy_number = <b>Power of attorney:</b> number, date and term. For example: No. 3/16 of 05.07.2016, 31.12.2030. If it has no number, enter “none”.
question-proxy_date = <b>Date of the power of attorney.</b> For example: 05.07.2016.
question-proxy_until = <b>When does it expire?</b> If no term is stated, it is valid for one year from the date of issue.
question-scan = <b>Scan or photo of the power of attorney:</b> PDF, JPG or PNG of up to 20 MB.

requisites-yes = All correct
requisites-which-inn = The text has several INNs. Which is your organisation’s?
requisites-no-inn = We found the other details, but the INN is missing.
offer-head = The details list { $head }.
offer-of-head = Head
offer-me = That’s me
offer-known-email = Use the email found
offer-head-needs-none = I am the head

label-inn = INN
label-ogrn = OGRN (company number)
label-kpp = KPP (tax office code)
label-full_name = Full name
label-short_name = Short name
label-legal_form = Legal form
label-cluster_role = Role in the cluster
label-specialisation = Specialisation
label-offers = Offers
label-needs = Needs
label-address = Address
label-name = Name
label-position = Position
label-phone = Phone
label-email = Email
label-basis = Authority
label-proxy_number = Power of attorney No.
label-proxy_date = Power of attorney date
label-proxy_until = Valid until
label-scan = Power of attorney scan

application-known = An organisation with the INN { $inn } is already in the cluster. You can become its representative
application-known-body = Its main representative will decide. If you do not know them, or it is you and you cannot sign in, claim the organisation: the organisers will decide.
application-namesake = { $name } is already in the cluster. Is this your organisation?
application-namesake-details = If so, your application and contact details will go to its main representative. If not, the organisers will review it.
application-namesake-other = Ours is a different one
application-claim = Claim organisation
application-another = Add an organisation
application-you-act = <b>Your organisation is a cluster participant.</b> No new application is needed.
application-join = Become representative
application-other-inn = Enter another INN

application-draft-pending = Not sent yet: { $form }
application-draft-pending-body = Continue where you left off, or delete the draft.
application-too-many = No more than { $limit } { $limit ->
        [one] application
       *[other] applications
    } can be sent in 24 hours. Send this one tomorrow: the draft is saved.
application-already-pending = You already have an application under review. Check its status in /organisation.
application-already-acts = The applicant already represents this organisation and does not need to apply. Organisation profile: /organisation.
application-cannot-join = This organisation is not currently a participant and cannot add representatives. Contact the organisers.
form-proxy-number = The number of the power of attorney has no digits. Write its number, date and term; if it has no number, enter “none” instead.
form-proxy-date-future = The date of the power of attorney is in the future: { $date }. Check it in the document and send it again.
form-proxy-too-old = Check the date of the power of attorney: { $date }. Powers of attorney from before 1990 are not accepted.
form-proxy-before-date = The power of attorney would end ({ $date }) before it begins ({ $given }). Check both dates: “Back” returns to the previous question.
form-proxy-expired = The power of attorney expired on { $date }. Get a new one and enter its number, date and term: “Back” returns to the previous questions.

form-name-application = organisation application
form-send-application = Send application
form-name-joining = representative application
form-send-joining = Send application

# Application status, replies and withdrawal.

application-sent = <b>{ $kind ->
        [joining] Request to join sent for review
       *[organisation] The application has been sent for review
    }: { $name }.</b> Its number is { NUMBER($number, useGrouping: 0) }. We will answer within two working days.
application-mine = Application No. { NUMBER($number, useGrouping: 0) }: { $status }
application-subject-inn = INN { $inn }
application-nobody-decides = <b>No one can decide on it at present.</b> Organisers cannot decide on their own applications, and there is no other organiser. Appoint another one: /organisers.
application-reason = Reason
application-question = Question for you
application-reply = Your reply
application-replied = <b>Your reply has been forwarded to those reviewing the application.</b> You will get a message with the decision. Until then you can add to your reply.

application-open = View application
application-correct = Edit
application-give-reply = Reply
application-add-to-reply = Add to the reply
application-withdraw = Withdraw application
application-withdraw-sure = Withdraw application No. { NUMBER($number, useGrouping: 0) }? It will no longer be reviewed. You can send a new one at any time.
application-withdraw-yes = Yes, withdraw
application-withdraw-correct = Withdraw and edit
application-withdrawn-to-correct = <b>Application No. { NUMBER($number, useGrouping: 0) } has been withdrawn, your answers are saved.</b> Correct them and send the application again: until then no one reviews it.
application-new = New application

application-status-sent = under review
application-status-asked = waiting for the applicant’s reply
application-status-returned = returned for correction
application-status-accepted = accepted
application-status-refused = rejected
application-status-withdrawn = withdrawn

application-none = There is no such application, or you are not allowed to see it. Open the menu: /menu.
application-not-returned = Only a returned or withdrawn application can be corrected. This is the status of yours.
application-correct-tomorrow = You can send up to { $limit } { $limit ->
        [one] application
       *[other] applications
    } in 24 hours. This one stays under review; you can correct it tomorrow.
application-nothing-asked = There is no question waiting for your reply. This is the status of the application.

question-reply = <b>Your reply to the organiser.</b> You can attach a scan: a PDF or a photo.
form-name-reply = reply to the organiser
question-reply_supplement = <b>What would you like to add?</b>
form-name-reply_supplement = addition to the reply about an application

task-reply = answer the question about application No. { NUMBER($number, useGrouping: 0) }
task-correct = correct application No. { NUMBER($number, useGrouping: 0) } and send it again

application-is-yours = Someone else has to decide on your own application. Wait for the answer; you can check its status in /organisation.
application-for-others = Someone else reviews this application. Open it to see who.
applications-pending = Applications awaiting a reply or corrections from the applicant
applications-pending-about = Application No. { $number }, { $state ->
        [asked] a question was asked
       *[other] returned for correction
    }
data-applications = Your applications
question-organisation_name = <b>Name of the organisation or group</b>
question-optional_inn = <b>INN</b> (Russian taxpayer number), if there is one
question-plain_name = <b>Your name</b>
question-international_phone = <b>Phone</b> with + and the country code
question-has_proxy = <b>Do you act under a power of attorney?</b>
basis-plain-head = No, I act directly
basis-plain-proxy = Yes
basis-plain-contact = I am only a contact
form-name-short_application = organisation application
form-send-short_application = Send application
form-name-short_invited = representative’s form
form-send-short_invited = Send
application-without-inn = No INN? Ask the organisers to add you.
application-needs-inn = This cluster accepts applications only with an INN, the Russian taxpayer number. If you have none, send the organisers your organisation’s name and your email: they can add and invite you.
application-kind-organisation = New organisation
application-kind-joining = New representative of
application-state = Status
application-sent-at = Sent
