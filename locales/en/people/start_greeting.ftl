# Greeting, consent and the first organiser's code.

start-greeting = Get meeting invitations, vote and find partners for your organisation. Until you consent, we keep nothing about you once we have replied.
start-before-writing = <b>You can contact the organisers as soon as you consent to data processing.</b> Before that we keep nothing about you once we have replied, and do not pass on what you write.
start-consent-above = To consent, use the button in the message above. If there is none, open the link that brought you here again, or send /start.
start-write-to-operator = Without consent you can write to the operator: { $operator }, { $address }

start-organiser = <b>You are an organiser of the cluster. Applications will come to you.</b>
    See pending applications in /applications and other organisers in /organisers.
start-code-refused = The code is not valid. Check it or ask whoever gave it to you for a new one.

consent-read-again = Read it again
consent-operator-missing = Applications are not open yet: the personal data operator has not been set (OPERATOR_NAME and OPERATOR_ADDRESS). Tell the cluster organisers and try again later.

start-description = { $cluster }. Apply to join the cluster, track your application, view your organisation’s profile and get updates. Press Start.
start-has-telegram = Already using our bot? Do not register again: press “Settings”, “Account settings”, “Connect email” in its menu.
