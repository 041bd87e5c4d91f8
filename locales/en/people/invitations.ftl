# Creating and managing invitations.

invitation-button = Invite
invitation-list = { $name }: invitations
invitation-list-details = Each link works for one person and for 7 days. If the organisation already has a main representative, they approve the new one.
invitation-new = New link
invitation-contact = Invite { $name }
invitation-for-anybody = Anyone from the organisation
invitation-for-organiser = New organiser
invitation-line-open = { $addressee }: the link works until { $until }. Invited by { $inviter }
invitation-line-expired = { $addressee }: the link expired on { $until }. Invited by { $inviter }
invitation-line-revoked = { $addressee }: the link has been revoked. Invited by { $inviter }
invitation-line-taken = { $invitee }: opened the link on { $at } but has not sent the form yet. Invited by { $inviter }
invitation-line-confirmed = { $invitee }: joined with the link on { $at }. Invited by { $inviter }
invitation-line-declined = { $invitee }, { $at }: the invitation was not completed. Invited by { $inviter }
invitation-of = { $name }: invitation
invitation-revoke = Revoke link

invitation-text = { $inviter } invites you to represent { $name }.
invitation-text-organiser = { $inviter } invites you to become an organiser: to review applications, schedule meetings and open ballots.
invitation-link = Open the link and answer the questions: { $link }
    It works for one person, until { $until }.
invitation-other-way = Without Telegram: { $page } — sign in there with your email address.
invitation-by-email = Send by email
invitation-send = The invitation is ready. Send it by email or pass the link on yourself: it is for one person.
invitation-forward = Forward the message with the link to the person you are inviting. It works for one person.

invitation-all = Download invitations
invitation-all-title = Invitations
invitation-all-made = { $count ->
        [one] <b>{ $count } link is ready, for the organisation that has no representative yet.</b>
       *[other] <b>{ $count } links are ready, for the organisations that have no representative yet.</b>
    }
    Nothing has been sent yet: please send the emails yourself. The table has the links, the contacts and a draft email for each. This sheet has the QR codes: open it in a browser and print it.
    Keep both files: these links cannot be shown again. They work until { $until }.
invitation-column-organisation = Organisation
invitation-column-contact = Contact
invitation-column-phone = Phone
invitation-column-email = Email
invitation-column-link = Link
invitation-column-email-text = Email text
invitation-email = Hello. { $name } is on the participant list. Cluster: { $cluster }. Its meetings, ballots and documents are in its Telegram bot. To represent your organisation there, open this link: { $link } It works for one person, until { $until }. If it does not open, find { $bot } in Telegram and send it the link. Kind regards, { $inviter }.
invitation-email-page = Hello. { $name } is on the participant list. Cluster: { $cluster }. Its meetings, ballots and documents are on the website. To represent your organisation there, open this link and sign in with your email address: { $link } It works for one person, until { $until }. Kind regards, { $inviter }.
invitation-email-source = We got your contact details { $source }. To have them erased, open the link and press “Erase my data”, or reply to this email.

invitation-organiser-came = { $name } agrees to become an organiser
invitation-organiser-came-details = Confirm if this is the person you invited.
    Signs in as: { $account }
invitation-organiser-confirm = Confirm
invitation-organiser-decline = This is someone else
invitation-organiser-declined = <b>{ $name } will not become an organiser.</b> If this is a mistake, create a new link: /organisers.
invitation-you-are-declined = You have not become an organiser: the invitation was not confirmed
invitation-you-are-declined-body = If this is a mistake, ask for a new link.
task-organiser-came = confirm a new organiser: { $name }
task-open-organiser = New organiser

invitation-none = Invitation not found.
invitation-not-yours = Only organisers and the organisation’s main representative can invite people.
invitation-too-many = { $limit } links for this organisation are still unused. Revoke the ones you do not need, then create a new one.
invitation-contact-came = This person is no longer among the contacts: they may already have joined. Create a new link.
invitation-nobody-left = There is no one to invite: every participant has a representative or already has 20 unused links.
invitation-cannot-be-revoked = Someone has already joined with this link, or it was revoked earlier. Here is the current status.
invitation-settled = The decision about the new organiser has already been made. Here is the current status.

data-invitations = Invitations
data-invitation = { $name }
    { $summary }

# Accepting an invitation.

invitee-invited = <b>{ $inviter } invites you to represent { $name }.</b>
invitee-invited-organiser = <b>{ $inviter } invites you to become an organiser of the cluster.</b> Organisers review applications, schedule meetings and open ballots.
invitee-source = This invitation is for { $name }. We got this person’s details { $source }. You can have them erased right away: “Erase my data”.
invitee-is-it-you = Are you { $contact }?
invitee-are-details-yours = Are these your contact details?
invitee-it-is-me = Yes, that’s me
invitee-another = I am a colleague
invitee-erase = Erase my data
invitee-accept = Accept invitation
invitee-accept-organiser = Become an organiser

invitee-erase-sure = <b>Erase all data about { $name }?</b>
    The name, position, phone number and email address will disappear from the organisation’s profile, and this link will stop working. The person who invited you will be notified.
invitee-erase-yes = Yes, erase it
invitee-erased = <b>The name, position and contact details have been erased.</b> The link no longer works.
invitee-contact-erased = { $name }: the contact has been erased at their own request
invitee-contact-erased-body = Their link no longer works. If you need another representative, create a new one.

invitee-welcome = You now represent { $name }
invitee-vote-pending = <b>{ $name }: answers sent.</b> Two organisers confirm a representative.
invitee-came = { $organisation }: the { $basis ->
        [contact] contact person
       *[other] representative
    } has joined
invitee-came-body = { $name }, { $position }, { $phone }.
invitee-organiser-pending = <b>One more confirmation is needed.</b> { $inviter } will see that you have agreed and confirm that it is you. A second organiser then approves, or participants get time to object. The answer will come here.

form-name-invited = representative’s form
form-send-invited = Send

invitation-own = You created this invitation: forward the link to the person you are inviting. You cannot invite yourself, but you can apply.
invitation-is-done = You have already used this link. The menu shows everything available to you.
invitation-used = Someone else has already used this link. Ask the person who invited you for a new one, or apply yourself.
invitation-is-expired = This link has expired. Ask the person who invited you for a new one, or apply yourself.
invitation-is-revoked = This link no longer works. Ask the person who invited you for a new one, or apply yourself.
invitee-is-organiser = You are already an organiser, so you do not need this invitation.
invitation-everyone = Send invitations
invitation-joined = { $joined } of { $total } have joined
invitation-recipients = Will get an email with a personal link
invitation-needs-link = The bot cannot email these: forward a link yourself
invitation-emailed = Already emailed
invitation-email-all = Send emails ({ $count })
invitation-queued = Invitations on their way: { $count }.
invitation-email-limit = The other addresses have had too many emails today. Invite them tomorrow.
invitation-recipients-changed = The recipients have changed or have already been invited. Check the list again.
invitation-status-unsent = not invited yet
invitation-status-sent = invited
invitation-status-failed = not delivered, check the address
invitation-status-expired = link expired
invitation-status-revoked = link revoked
invitation-join = Join on the website
invitation-join-telegram = Join in Telegram
invitation-email-why = Join to answer meeting invitations and take part in the cluster’s work. The link is for one person and works for at least 7 days.
    { $cluster } lists you as the contact for { $name }. We got your address { $source }. To stop these emails, press “Erase my data”.
