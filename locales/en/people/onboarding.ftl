# The first words: greeting, language, consent, the code of the first organiser.

entrance-greeting = <b>{ $cluster }</b>
    Here your organisation hears of meetings, votes and finds partners. Before you consent we store nothing about you.
entrance-another = <b>{ $name }, you are logging in this way for the first time.</b> It needs a separate consent to data processing. Nothing else will change.
entrance-not-me = I am not { $name }
entrance-another-refused = <b>You cannot log in this way without consent.</b> The way you used before still works.
entrance-before-writing = <b>You can write to the organisers as soon as you consent to data processing.</b> Before that we store nothing about you and do not pass on what you write.
entrance-write-to-operator = Without consent you can write to the operator: { $operator }, { $address }
entrance-choose = Choose your language. Выберите язык.
language-ru = Русский
language-en = English

entrance-organiser = <b>You are an organiser of the cluster. Applications will come to you.</b>
    All that wait for a decision are in /applications, the other organisers in /organisers.
entrance-code-refused = The code is not valid. Check it or ask whoever gave it to you for a new one.

consent-read-again = Read it again
consent-operator-missing = Applications are not taken yet: the operator of personal data is not named (OPERATOR_NAME and OPERATOR_ADDRESS). Tell the organisers of the cluster and try again later.

entrance-description = { $cluster }. Organisations apply here to take part in the cluster and get the decision; their representatives see the card of the organisation and hear the news. Press Start.

# Invitations: a link for one person, who will act for an organisation or become an organiser.

invitation-button = Invite
invitation-list = <b>{ $name }: invitations</b>
    Each link works for one person and for 7 days. If the organisation already has a main representative, they approve the new one.
invitation-new = New link
invitation-contact = Invite { $name }
invitation-for-anybody = Anyone from the organisation
invitation-for-organiser = New organiser
invitation-line-open = { $whom }: the link works until { $until }. Invited by { $maker }
invitation-line-expired = { $whom }: the link expired on { $until }. Invited by { $maker }
invitation-line-revoked = { $whom }: the link has been revoked. Invited by { $maker }
invitation-line-taken = { $taker }: opened the link on { $at } but has not sent the form yet. Invited by { $maker }
invitation-line-confirmed = { $taker }: joined with the link on { $at }. Invited by { $maker }
invitation-line-declined = { $taker }, { $at }: nothing came of the invitation. Invited by { $maker }
invitation-of = <b>{ $name }: invitation</b>
invitation-revoke = Revoke the link

invitation-words = <b>{ $cluster }</b>
    { $maker } invites you to represent { $name }.
invitation-words-organiser = <b>{ $cluster }</b>
    { $maker } invites you to become an organiser: to review applications, call meetings and open ballots.
invitation-link = Open the link and answer the questions: { $link }
    It works for one person, until { $until }.
invitation-other-way = Without Telegram: { $page } — log in there with your e-mail address.
invitation-by-letter = Send by e-mail
invitation-send = The invitation is ready. Send it by e-mail or pass the link on yourself: it is for one person.
invitation-forward = Forward the message with the link to the person you are inviting. It works for one person.

invitation-all = Download invitations
invitation-all-title = Invitations
invitation-all-made = { $count ->
        [one] <b>{ $count } link is ready, for the organisation that has no representative yet.</b>
       *[other] <b>{ $count } links are ready, for the organisations that have no representative yet.</b>
    }
    Nothing has been sent yet: please send the e-mails yourself. The table has the links, the contacts and a ready e-mail for each. This sheet has the QR codes: open it in a browser and print it.
    Keep both files: these links cannot be shown again. They work until { $until }.
invitation-column-organisation = Organisation
invitation-column-contact = Contact
invitation-column-phone = Telephone
invitation-column-email = E-mail
invitation-column-link = Link
invitation-column-letter = Text of the e-mail
invitation-letter = Hello. { $name } is on the list of participants. Cluster: { $cluster }. Its meetings, ballots and documents are in its Telegram bot. To represent your organisation there, open this link: { $link } It works for one person, until { $until }. If it does not open, find { $bot } in Telegram and send it the link. Kind regards, { $maker }.
invitation-letter-page = Hello. { $name } is on the list of participants. Cluster: { $cluster }. Its meetings, ballots and documents are on the members’ page. To represent your organisation there, open this link and log in with your e-mail address: { $link } It works for one person, until { $until }. Kind regards, { $maker }.
invitation-letter-source = We got your contact details { $source }. To have them erased, open the link and press “Erase my data”, or reply to this e-mail.
invitation-source-organiser = from an organiser of the cluster

invitation-organiser-came = <b>{ $name } agrees to become an organiser.</b> Confirm if this is the person you invited.
    Logs in as: { $account }
invitation-organiser-confirm = Confirm
invitation-organiser-decline = This is someone else
invitation-organiser-confirmed = <b>{ $name } is a new organiser.</b> Invited by { $maker }.
invitation-organiser-declined = <b>{ $name } will not become an organiser.</b> If this is a mistake, make a new link: /organisers.
invitation-you-are-declined = <b>You have not become an organiser: the invitation was not confirmed.</b> If this is a mistake, ask for a new link.
desk-organiser-came = confirm a new organiser: { $name }
desk-open-organiser = New organiser

invitation-none = There is no such invitation.
invitation-not-yours = Only organisers and the organisation’s main representative can invite people.
invitation-too-many = { $limit } links for this organisation are still unused. Revoke the ones you do not need, then make a new one.
invitation-contact-came = This person is no longer among the contacts: they may already have joined. Make a new link.
invitation-nobody-left = There is no one to invite: every participant has a representative or already has 20 unused links.
invitation-cannot-be-revoked = Someone has already joined with this link, or it was revoked earlier. This is how things stand now.
invitation-settled = The decision about the new organiser has already been made. This is how things stand now.

kept-invitations = Invitations
kept-invitation = { $name }
    { $what }

# Coming by an invitation: what is read by whoever opened the link.

arrival-invited = <b>{ $maker } invites you to represent { $name }.</b>
arrival-invited-organiser = <b>{ $maker } invites you to become an organiser of the cluster.</b> Organisers review applications, call meetings and open ballots.
arrival-source = This invitation is for { $name }. We got the name, position and contact details { $source }. You can have them erased right away: “Erase my data”.
arrival-is-it-you = <b>Are you { $who }?</b> If everything is correct, confirm it.
arrival-it-is-me = Yes, that’s me
arrival-another = I am a colleague
arrival-erase = Erase my data
arrival-accept = Accept the invitation
arrival-accept-organiser = Become an organiser

arrival-erase-sure = <b>Erase everything that is known here about { $name }?</b>
    The name, position, telephone number and e-mail address will disappear from the organisation’s card, and this link will stop working. The person who invited you will be told.
arrival-erase-yes = Yes, erase it
arrival-erased = <b>The name, position and contact details have been erased.</b> The link no longer works.
arrival-contact-erased = <b>{ $name }: the contact has been erased at their own request.</b> Their link no longer works. If you need another representative, make a new one.

arrival-welcome = <b>You now represent { $name }.</b>
arrival-vote-waits = <b>{ $name }: your answers have been sent.</b> The organisation has a vote, so two organisers confirm its new representative.
arrival-came = <b>{ $organisation }: the { $basis ->
        [contact] contact person
       *[other] representative
    } has joined.</b> { $name }, { $position }, { $phone }.
arrival-organiser-waits = <b>One more confirmation is needed.</b> { $maker } will see that you have agreed and confirm that it is you. The answer will come here.

form-name-invited = representative’s form
form-send-invited = Send

invitation-own = You made this invitation: forward the link to the person you are inviting. You cannot invite yourself, but you can apply.
invitation-is-done = You have already used this link. The menu shows everything available to you.
invitation-used = Someone else has already used this link. Ask the person who invited you for a new one, or apply yourself.
invitation-is-expired = This link has expired. Ask the person who invited you for a new one, or apply yourself.
invitation-is-revoked = This link no longer works. Ask the person who invited you for a new one, or apply yourself.
arrival-is-organiser = You are already an organiser, so you do not need this invitation.
