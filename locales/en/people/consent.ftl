# Consent to personal data processing: a separate document under Russian law 152-FZ, Art. 9.
# Any change to consent-text or data-what-remains requires a new consent version.

consent-text =
    <b>Consent to personal data processing</b>
    Version { $version }

    By pressing “I agree” I consent freely, of my own will and in my own interest, to the processing of my personal data on the following terms.

    <b>1. Operator:</b> { $operator }. Address: { $address }

    <b>2. The one purpose:</b> coordinating the cluster’s participant organisations in the bot, on the website and by email. Cluster: { $cluster }.

    <b>3. Data:</b> name, position, business phone, email address, Telegram account number and language; the number, date, term and scan of a power of attorney; my applications, replies, votes, messages (including voice and video) and files. Passport details, date of birth and health data are not needed: do not send them.

    <b>4. Source.</b> I give the data myself, or the organisers or my organisation’s main representative put me on the list. This consent also covers what they have entered or will enter.

    <b>5. Operations,</b> including automated ones: collection, recording, systematisation, accumulation, storage, correction, retrieval, use, transfer (provision, access) to those named in item 6, depersonalisation, blocking, deletion, destruction. The operator keeps the database on its own storage.

    <b>6. Who sees the data.</b> The organisers see the whole application and card; my organisation’s representatives see my name, position, phone, email and power of attorney; other participants see my name and position. Telegram and mail services process messages by their own rules, and their servers may be outside Russia.

    <b>7. Messages.</b> I get messages about the cluster’s work and my organisation’s affairs. This consent does not cover advertising.

    <b>8. Term:</b> while I represent an organisation or organise the cluster’s work, or until I withdraw this consent.

    <b>9. Withdrawal:</b> at any time, with the button “Erase my data” in my account. The data are erased at once, except as stated below.

    { $remains }

    For questions about my data I can contact the operator at the address in item 1. Consent is voluntary; without it I cannot sign in.

consent-summary = We store your name, position, business contacts and what you do here. Organisers see all of it, participants your name and position. You can withdraw your consent; issued minutes keep your name.
consent-whole = <blockquote expandable>{ $text }</blockquote>
consent-prompt = <b>To begin, we need your consent.</b>

consent-agree = I agree
consent-refuse = I do not agree
consent-read-again = Read it again
consent-refused = <b>You cannot sign in without consent, and we have stored nothing new about you.</b>
    If somebody put you on the list, you can stop the emails with the link in any of them.
# For an organiser who signs in before the cluster is described.
consent-operator-unnamed = the organisation for which I am setting up this cluster; I will name it in the next step
consent-address-unnamed = the one that I will give with its name
start-not-open = This cluster is not open yet, or its data are being restored. Nothing is needed from you: please come back later.
    If you are setting it up, open the organiser’s link.
