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
