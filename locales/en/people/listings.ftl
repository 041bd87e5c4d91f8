# Listed people, their welcome and their invitations.

record-name-listing = Listed person
person-nameless = no name
form-name-listing = new person
form-send-listing = Add
form-name-replacement = replacing a person
form-send-replacement = Replace
listing-add = Add a person
listing-replace = Replace
listing-make-main = Make main
listing-erase = Erase personal data
listing-own-addresses = My addresses
listing-add-email = Enter my email
listing-added = { $name } is now listed.{ $gets_email ->
        [True] {""}
       *[False] {" "}They will get no emails, so pass on an invitation.
    }
listing-is-main = { $name } is now the main representative.
listing-is-over = This person is no longer listed for the organisation.
listing-not-yours = Only the organisation’s main representative or an organiser can change its people.
listing-needs-name = Give a name or an email.
listing-address-is-bots = The bot itself writes from this address. Give the person’s email.
listing-same-address = The person whom you are replacing has this address, and would keep their access. Give the new person’s own email, or leave it empty and pass on an invitation. An organiser can pass the address to a successor.
listing-address-known = The address { $email } is already listed under another name: { $name }.
listing-mailbox-of-organiser = An organiser signs in with this address: { $name }. Give another email, or leave it empty and pass on an invitation.
listing-mailbox-has-no-name = This is a shared mailbox and has no name. To name a person, add them to the organisation separately.
listing-mailbox-notice = The address { $email } is now marked as a shared mailbox
listing-mailbox-notice-body = It gets the cluster’s messages but cannot vote. { $name } needs Telegram or a personal email to sign in: ask the organisers for an invitation.
listing-power-ends-early = A power of attorney cannot end before it was issued. Check the dates.
question-listing_name = <b>What is the person’s full name?</b>

    You can add the position, email and telephone after commas.
field-listing_name = <b>Full name</b>
label-listing_name = Name
question-listing_email = <b>Email</b>
label-listing_email = Email
listing-email-unconfirmed = { $email } (not confirmed)
question-listing_holder = <b>The same person, a shared mailbox, or has the address passed to a successor?</b>

    A shared mailbox gets messages but does not vote; the people behind it join by invitation.
label-listing_holder = Whose address
listing-holder-same_person = The same person
listing-holder-shared_mailbox = A shared mailbox
listing-holder-passed = Passed to a successor
listing-was-named = This card belongs to { $name }.
question-listing_renamed = <b>The same person, or a successor?</b>

    A successor gets a new card, without the messages, rights or votes of the person before.
label-listing_renamed = Whose name
listing-renamed-same_person = The same person
listing-renamed-successor = A successor
listing-same-email = The same address
listing-old-address-is = The old address is { $email }.
question-listing_old_address = <b>What becomes of the old address?</b>

    If the successor will read this mailbox, pass it on: whoever reads it can sign in as its holder.
label-listing_old_address = Old address
listing-old-address-passed = Passes to the successor
listing-old-address-kept = Stays with its holder
listing-old-address-shared_mailbox = Becomes a shared mailbox
listing-successor-gets-new-card = The successor gets a new card. The old telephone and power of attorney are not copied to it.
question-listing_role = <b>Will this person vote for the organisation?</b>
    
    The main representative votes, and also adds and removes colleagues.
label-listing_role = Role
listing-role-main = Main representative
listing-role-representative = Representative
listing-role-contact = Contact
listing-role-choice-representative = Representative: votes
listing-role-choice-contact = Contact: does not vote
listing-role-choice-main = Main representative
listing-review = Add this person to { $organisation }?
listing-replace-review = Replace a person at { $organisation }?
listing-main-changes = ⚠️ There is only one main representative, so { $name } becomes an ordinary one.
listing-loses-access = ⚠️ { $name } will lose access to the organisation.
listing-contact-line-stays = ⚠️ The contact for partners of { $organisation } stays as it is: { $line }. All participants see it. If it needs changing, edit the organisation.
listing-full-name-goes = ⚠️ The full name for minutes goes with the old name: { $name }. Issued minutes keep it.
listing-new-email-ends-mail = ⚠️ { $name } will get no more emails at { $email }.
listing-new-email-ends-access = ⚠️ { $name } will lose access to the organisation, in Telegram too. To change the email and keep access, they must enter it themselves, in their settings.
question-listing_position = <b>Position</b>
label-listing_position = Position
question-listing_phone = <b>Telephone</b>
label-listing_phone = Telephone
question-listing_power = <b>Acts under a power of attorney</b>
label-listing_power = Power of attorney
question-listing_power_number = <b>Number of the power of attorney</b>
label-listing_power_number = Number
question-listing_power_date = <b>When was the power of attorney issued?</b>
label-listing_power_date = Issued
question-listing_power_until = <b>What is the last day on which it is valid?</b>
label-listing_power_until = Valid until
question-listing_power_scan = <b>Scan</b> of the power of attorney
label-listing_power_scan = Scan
listing-contacts = Contact details
listing-basis = Acts under
listing-joined-telegram = Gets messages in Telegram
listing-joined-email = Uses the website and email
listing-not-joined = Has not joined yet
listing-no-address = No address: pass on an invitation
listing-unreachable = Messages do not arrive
listing-role-notice = { $name } is now { $role ->
        [main] the main representative
        [representative] a representative
       *[contact] a contact
    } of { $organisation }
listing-ended = You are no longer listed for { $name }
listing-ended-by = The change was made by { $name }. If it is a mistake, contact the organisers.
listing-ended-erased = The organisers have erased your personal data, so you can no longer vote or sign in.
listing-no-longer-main = { $organisation } has a new main representative
listing-no-longer-main-body = You remain a representative and can vote, but can no longer add or remove colleagues.
listing-now-contact = You are now a contact of { $organisation }
listing-now-contact-body = You will still get the messages, but can no longer vote.
listing-power-now-expired = Your power of attorney for { $organisation } is now recorded as expired
listing-power-now-expired-body = Your vote still counts, with a note that the power of attorney has expired.
listing-ended-add-email = If you were listed again under your email, press “Enter my email” to get your access back.
power-of-attorney = power of attorney{ $number }{ $issued }{ $until }
power-number = {" "}No. { $value }
power-issued = {" "}of { $value }
power-until = , valid until { $value }
power-expired = { $power } (expired)
power-ends = The power of attorney of { $name } ends on { $day }
power-ends-body = Please enter the new one on the representative’s card. Otherwise their votes on behalf of { $organisation } will count with a note that it has expired.
merge-person = { $name }, { $email }
merge-people-body = <b>Leaves the lists:</b> { $duplicate }
    <b>Remains:</b> { $survivor }

    Tasks move, and so do the listings for { $organisations }. Email, Telegram and an organiser’s rights do not.
not-joined = Not yet joined
not-joined-done = There is nobody to invite
not-joined-nobody = Everybody who is listed by name has joined.
welcome-column = Welcome
welcome-sent-at = Sent { $at }
welcome-not-sent = Not welcomed
welcome-impossible = Needs an invitation
welcome-everybody = Welcome everybody ({ $count })
welcome-send = Send the welcome
welcome-again = Repeat the welcome
welcome-nobody = Everybody with an email has already had the welcome.
welcome-sent = The welcome was sent to { $count } { $count ->
        [one] address
       *[other] addresses
    }.
welcome-title = Welcome to { $cluster }
welcome-place = You are listed as { $role ->
        [main] the main representative
        [representative] a representative
       *[contact] a contact
    } of { $organisation }.
welcome-body = Invitations and announcements will come here. To take part, sign in on the website or in Telegram: we will send a code to this address.
welcome-on-website = Sign in on the website
welcome-in-telegram = Open in Telegram
invitation-button = Invite
invitation-title = Invitation
invitation-cut = The invitation link was removed from the text: it is personal, and any reader could use it. Pass it on yourself, or put it in your answer to the person’s message from Telegram.
invitation-not-emailed = Invitations are never emailed, so the link was removed. Ask the organisers to pass it on in another way.
invitation-text = { $name }, { $organisation }: follow the link to get the messages of { $cluster } and take part.
    { $links }
    This invitation is personal and works once, until { $day }.
invitation-file = Download the invitations
invitation-file-made = The file has { $count } { $count ->
        [one] invitation
       *[other] invitations
    }. Give each person only their own link: whoever takes it gets that place in the organisation.
invitation-question = Is this you? If not, pass the link on to that person.
invitation-take = Yes, this is me
invitation-taken = You have joined { $organisation }
invitation-add-email = To sign in on the website too, press “Enter my email”.
invitation-confirm-email = Your email { $email } is not confirmed yet. To sign in on the website too, press “Confirm email”.
invitation-taken-by = The invitation was taken on { $at } by the account “{ $name }”.
invitation-is-yours = This is your invitation, and you have already joined.
invitation-is-over = This invitation has been used or is no longer valid. Ask whoever sent it for a new one.
listing-keeps-own-address = The shared mailbox { $email } cannot go on the card of somebody who has joined: they would lose their access. The email is unchanged. To send messages there too, add it to the organisation as a contact without a name.
listing-same-mailbox = { $email } and { $listed } are the same mailbox, so the address stays as it is. Save again to keep your other changes.
record-replaced-listing = Saved as a new card. The old one no longer gives access.
listing-moved = { $name } now acts for { $organisation }
listing-moved-body = If that is you, all is well. To go on getting emails and voting with this address, add it in the new account’s settings.
    
    If it is not you, the organisation’s messages and vote have passed to somebody else.
welcome-body-shared = This is a shared mailbox: meeting notices, ballots and announcements will come here, and you can reply to an invitation straight from the email. It cannot be used to sign in or vote. Representatives need personal invitations: ask the organisers for them.
listing-name-required = Give a name.
listing-address-of = The cluster knows this address under the name { $name }.
listing-address-on-card = { $email } is already on a card of this organisation: { $name }. That person need not be added again. For somebody else, give their own address or skip it.
merge-is-other-person = This email belongs to somebody else: { $name }. Correct the address on the card, or delete it.
