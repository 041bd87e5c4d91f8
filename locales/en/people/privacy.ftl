# Exporting and erasing personal data.

mydata = This file contains all the data we store about you
mydata-note = { $consents }

    To withdraw your consent and erase your data, press the button below.
mydata-erase = Withdraw consent
erase-sure = Withdraw your consent and erase your data? This cannot be undone
erase-sure-note = Your name, contact details, answers, drafts and the messages sent to you will be erased immediately. Any application under review will be withdrawn and your roles will end; if you hold an organisation’s vote, it will pass to its longest-serving representative.
    The number of your applications and unanswered messages will be kept for a day, without your name.
data-what-remains = <b>What remains after erasure.</b>
    • Approved minutes and the results of ballots keep the name.
    • Votes, answers, comments and documents given for an organisation or the cluster stay with it, without the author’s name.
    • What other people wrote does not change; the organisers edit it on request. Delivered messages stay with their recipients.
    • The dates of consent stay, without a name. If mail to an address was stopped, a fingerprint (hash) of the address stays, so that we do not write to it again. For a day, the same kind of fingerprint counts recent messages against the daily limit.
    • Backups keep everything until they are deleted after 30 days. If one is restored, the erasure is repeated.
erase-by-operator = You have never been a representative or had a role, so the button does not change other people’s texts and lists. To be erased there too, ask the data operator instead of pressing it.
erase-yes = Yes, erase
erase-done = Your consent has been withdrawn and your data has been erased
erase-done-note = If you no longer need the messages you have received, delete them yourself. You can come back at any time: /start.

# Contents of the /mydata file.

data-title = Your personal data

data-former = Former and edited names and contact details
data-person = You
data-name = Name: { $name }
data-telegram = Telegram ID: { $address }
data-email = Email address: { $address }
data-language = Language: { $language }
data-role = Your role: { $role }
data-consent = Consent to the processing of personal data, version { $version }, given on { $at }: { $by }.
data-by-telegram = Telegram sign-in
data-by-email = email sign-in

data-messages = Messages sent to you
data-message = <b>{ $at }</b>
    { $text }

data-check = Verification
data-checksum = Checksum of the text you agreed to (SHA-256). It shows whether the text of the consent has been changed since.
    { $sha256 }
