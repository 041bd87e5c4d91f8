# Applying to the cluster: the questions of the form, an INN that is known, refusals.

question-inn = <b>Send the INN (taxpayer number) of your organisation, or paste all its particulars.</b>
question-requisites = <b>Check what was read</b>
question-ogrn = <b>OGRN and KPP</b> in one message.
question-ogrnip = <b>OGRNIP:</b> 15 digits.
question-kpp = <b>KPP:</b> 9 characters, next to the INN.
question-full_name = <b>Name with its legal form.</b> For example: ООО «Ромашка».
question-short_name = <b>Short name</b> for lists and minutes.
question-legal_form = <b>Legal form?</b>
question-cluster_role = <b>Role of the organisation in the cluster?</b> A public authority observes, without a vote.
question-specialisation = <b>What do you do, and what do you offer participants?</b>
question-offers = <b>What do you offer</b> other participants? You may skip this.
question-needs = <b>What do you need from other participants?</b> For example: sterile packaging, a clinical base.
question-address = <b>Address of the organisation</b>
question-name = <b>Your full name and position</b>
question-own_name = <b>Your full name</b>
question-position = <b>Your position</b>
question-phone = <b>Business phone</b>
question-email = <b>Business e-mail</b>
question-basis = <b>Do you act as the head, or by power of attorney?</b>
question-proxy_number = <b>Power of attorney:</b> number, date and term. For example: No. 3/16 of 05.07.2016, 31.12.2030. If it has no number, write “none”.
question-proxy_date = <b>Date of the power of attorney.</b> For example: 05.07.2016.
question-proxy_until = <b>Until which day is it valid?</b> If it names no term: one year from its date.
question-scan = <b>Scan or photo of the power of attorney:</b> PDF, JPG or PNG of up to 20 MB.

requisites-yes = All correct
requisites-which-inn = The text has several INNs. Which is your organisation’s?
requisites-no-inn = The rest is read; the INN is missing.
offer-head = The particulars name { $head }.
offer-of-head = Head
offer-me = That is me
offer-known-email = The e-mail found there
offer-head-needs-none = I am the head

label-inn = INN
label-ogrn = OGRN
label-kpp = KPP
label-full_name = Full name
label-short_name = Short name
label-legal_form = Legal form
label-cluster_role = Role in the cluster
label-specialisation = Specialisation
label-offers = Offers
label-needs = Needs
label-address = Address
label-name = Your name
label-position = Position
label-phone = Phone
label-email = E-mail
label-basis = Authority
label-proxy_number = Power of attorney No.
label-proxy_date = Power of attorney date
label-proxy_until = Valid until
label-scan = Power of attorney scan

application-known = <b>An organisation with the INN { $inn } is already in the cluster. You can become its representative.</b>
    Its main representative will decide. If you do not know the present representative, or nobody asked them to act for the organisation, claim it: the organisers will decide. Do the same if you are the main representative and can no longer sign in. If there is a slip in the INN, give another one.
application-claim = We do not know who acts
application-another = Add an organisation
application-you-act = <b>Your organisation is a participant of the cluster already.</b> No new application is needed.
application-join = Become representative
application-other-inn = Give another INN

application-draft-waits = <b>Not sent yet: { $form }.</b> Go on where you stopped, or delete the draft.
application-too-many = No more than { $limit } { $limit ->
        [one] application
       *[other] applications
    } can be sent in 24 hours. Send this one tomorrow: the draft is kept.
application-already-waits = A second application cannot be sent: your first one is under review. Wait for the decision; see how it stands in /organisation.
application-already-acts = The applicant represents this organisation already, no other application is needed. The card of the organisation: /organisation.
application-cannot-join = This organisation is no participant of the cluster now and takes no representatives. Ask the organisers of the cluster about it.
form-proxy-number = The number of the power of attorney has no digits. Write its number, date and term; if it has no number, write “none” instead.
form-proxy-date-future = The date of the power of attorney lies in the future: { $date }. Check it in the document and send it again.
form-proxy-too-old = Check the date of the power of attorney: { $date }. Powers of attorney from before 1990 are not accepted.
form-proxy-before-date = The power of attorney would end ({ $date }) before it begins ({ $given }). Check both dates: “Back” leads to the previous question.
form-proxy-expired = The power of attorney expired on { $date }. Have a new one made and give its number, date and term: “Back” leads to the previous questions.

form-name-application = application of an organisation
form-send-application = Send the application
form-name-joining = application of a representative
form-send-joining = Send the application

# An application as its applicant sees it: how it stands, the organiser's question, taking it back.

application-sent = <b>{ $kind ->
        [joining] Your application has been sent for review: representative, { $name }. The organisation’s main representative will decide or, if there is none, the organisers.
       *[organisation] The application has been sent for review: { $name }.
    } We will answer within two working days.</b>
    Application No. { NUMBER($number, useGrouping: 0) }. You will get a message with the decision.
application-mine = <b>Application No. { NUMBER($number, useGrouping: 0) }: { $status }</b>
    { $kind ->
        [joining] { $name }, new representative
       *[organisation] { $name }
    }. Sent on { $at }.
application-subject-inn = INN { $inn }
application-nobody-decides = <b>Nobody can decide on it at present.</b> Organisers cannot decide on their own applications, and there is no other organiser. Appoint another one: /organisers.
application-reason = <b>Reason:</b> { $reason }
application-question = <b>Question for you:</b> { $question }
application-reply = <b>Your reply:</b> { $reply }
application-replied = <b>Your reply has been passed on to those reviewing the application.</b> You will get a message with the decision. Until then you can add to your reply.

application-open = Application card
application-correct = Correct
application-give-reply = Reply
application-add-to-reply = Add to the reply
application-withdraw = Withdraw application
application-withdraw-sure = Withdraw application No. { NUMBER($number, useGrouping: 0) }? It will no longer be reviewed. You can send a new one at any time.
application-withdraw-yes = Yes, withdraw
application-withdraw-correct = Withdraw and correct
application-withdrawn-to-correct = <b>Application No. { NUMBER($number, useGrouping: 0) } has been withdrawn, your answers are kept.</b> Correct them and send the application again: until then nobody reviews it.
application-new = New application

application-status-sent = under review
application-status-asked = waiting for the applicant’s reply
application-status-returned = returned for correction
application-status-accepted = accepted
application-status-refused = refused
application-status-withdrawn = withdrawn

application-none = There is no such application, or you are not allowed to see it. Open the menu: /menu.
application-not-returned = Only a returned or withdrawn application can be corrected. This is the status of yours.
application-correct-tomorrow = You can send up to { $limit } { $limit ->
        [one] application
       *[other] applications
    } in 24 hours. This one stays under review; you can correct it tomorrow.
application-nothing-asked = There is no question waiting for your reply. This is the status of the application.

question-reply = <b>Your reply to the organiser:</b> write it in one message. You can attach a scan: a PDF or a photo.
form-name-reply = reply to the organiser
question-reply_supplement = <b>What would you like to add?</b> Write it in one message.
form-name-reply_supplement = addition to the reply about an application

desk-reply = answer the question about application No. { NUMBER($number, useGrouping: 0) }
desk-correct = correct application No. { NUMBER($number, useGrouping: 0) } and send it again
