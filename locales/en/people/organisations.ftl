# The list of participants, their cards and the activity log.

record-name-organisation = Organisation
search-kind-participant = Participants
search-former-name = Formerly:
search-needs = Needs:
form-name-organisation = new organisation
form-send-organisation = Add
organisation-new = Add an organisation
organisation-new-another = Add another
organisation-new-review = Add the organisation?
organisation-new-completes = Its present card is completed. If it has people already, the new person gets no vote.
organisation-added = The organisation is now in the register.
organisation-exists = This organisation is already there: { $name }, { $status }. Find it in the register. If this is another one, give both an INN or make the name more precise.
organisation-may-exist = { $match }
question-organisation_same = <b>Is it the same organisation?</b>
label-organisation_same = Similar organisation
organisation-same-same = The same one
organisation-same-another = Another one
organisation-completed = The organisation’s card has been completed.
organisation-unused-words = <b>Left out:</b> “{ $words }”
organisation-mistyped-number = ⚠️ The number { $number } has a mistake, so it is not saved.
organisation-name-unclear = It is not clear which words are the organisation’s name. Write the name alone.
organisation-one-at-a-time = This looks like a list, and importing lists is switched off here. Add the organisations one at a time.
organisation-add-typed = Add participants
organisation-file-not-read = This file cannot be read as a list. Copy the names from it and send them as text.
organisation-person = Representative
organisation-person-question = <b>Who is its director or representative?</b>
    
    For example: Anna Smith, director, anna@example.org
organisation-person-prompt = <b>Director’s or representative’s full name</b>
organisation-email-prompt = <b>Representative’s email</b>
organisation-phone-prompt = <b>Representative’s telephone</b>
organisation-position-prompt = <b>Representative’s position</b>
likely-match = <b>This may be { $name }</b> ({ $reasons }).
likely-former-name = formerly { $value }
likely-similar-name = almost the same name
likely-other-legal-form = the same name with another legal form
likely-spelling = the same name in another spelling
likely-abbreviation = one name looks like an abbreviation of the other
likely-part-of-name = one name is a part of the other
likely-namesake = the same name
likely-shared-word = both names have “{ $value }”
likely-other-town = but another town, { $value }
likely-other-domain = but other people and another email domain, { $value }
likely-email = the same email, { $value }
likely-phone = the same phone, { $value }
likely-person = the same person, { $value }
likely-domain = the same domain, { $value }
organisation-several-inns = This text has several INNs: { $numbers }. Send it again with only the organisation’s own.
organisation-inn-taken = Another organisation has this INN: { $name }. Check the number. If they are one organisation, merge the records.
organisation-with-inn = { $name }, INN { $inn }
organisation-without-inn = { $name }, no INN
organisation-inn = INN { $inn }
organisation-kpp = KPP { $kpp }
organisation-ogrn = OGRN { $ogrn }
organisation-is-merged = The record { $name } was merged into { $survivor }.
organisation-not-listed = You are not listed for any organisation.
organisation-has-nobody = Nobody represents it, so it gets no messages
organisation-people = Representatives
organisation-people-button = People
organisation-edit-phone = Main telephone
organisation-edit-people = People, phones and emails
organisation-is-voter = Participant with a vote
organisation-is-observer = Observer
organisation-is-former = Has left the cluster
organisation-in-body = Member of “{ $name }”
organisation-profile = Offers and needs
organisation-offers = Offers
organisation-needs = Needs
organisation-share = Share in the cluster
organisation-share-is = { $share }% of its output. Printed in the dossier for the authorities; other participants do not see this
organisation-participation = In the past year
organisation-meetings = Meetings attended
organisation-ballots = Remote ballots
organisation-requisites = Company details
organisation-background = Details and representatives
organisation-official-name = Full name
organisation-contact-only = You are a contact: you get messages and can RSVP, but do not vote. The main representative or an organiser can change your role.
question-new_organisation = <b>What is the organisation called?</b>
    
    You can paste its details, or the signature of an email.
field-new_organisation = <b>Organisation’s name</b>
    You can paste its details, or the signature of an email.
question-organisation_short_name = <b>Organisation’s name</b>
label-organisation_short_name = Name
question-organisation_full_name = <b>Full name</b>
label-organisation_full_name = Full name
organisation-full-name-stays = ⚠️ The full name stays as it is: { $name }. If it has changed too, correct it as well.
organisation-short-name-stays = ⚠️ The short name stays as it is: { $name }. If it has changed too, correct it as well.
organisation-form-differs = ⚠️ The name { $name } does not agree with the legal form on the card: { $form }.
organisation-name-too-long = Write a short name: up to { $limit } characters fit here. { $advice }
organisation-full-name-field = The long one goes into “Full name”, further on.
question-organisation_inn = <b>INN</b> (taxpayer number)
label-organisation_inn = INN
question-organisation_ogrn = <b>OGRN</b> (registration number)
label-organisation_ogrn = OGRN
question-organisation_kpp = <b>KPP</b> (tax office code)
label-organisation_kpp = KPP
question-organisation_legal_form = <b>Legal form</b>
label-organisation_legal_form = Legal form
question-organisation_cluster_role = <b>Role in the cluster</b>
label-organisation_cluster_role = Role in the cluster
question-organisation_vote = <b>Will the organisation have a vote?</b>
label-organisation_vote = Takes part
organisation-vote-observes = Without a vote
organisation-vote-votes = With a vote
question-organisation_specialisation = <b>What does the organisation do?</b>
label-organisation_specialisation = Specialisation
question-organisation_offers = <b>What does it offer other participants?</b>
label-organisation_offers = Offers
question-organisation_needs = <b>What does it need?</b>

    One need per line.
label-organisation_needs = Needs
question-organisation_partner_contact = <b>Public contact for partners</b>
    
    All participants will see it.
label-organisation_partner_contact = Contact for partners
# The promise names the dossier even while that plug-in is off: switched on, it prints the answer.
question-organisation_cluster_share = <b>What share of the output do other participants use?</b>

    A percentage, such as 25. The organisation and the organisers will see it. It will be printed in the cluster’s dossier, which goes to the authorities. We do not show it to other participants.
label-organisation_cluster_share = Share in the cluster, %
organisation-percent-shape = Enter a whole number from 0 to 100, such as 25.
question-organisation_address = <b>Address</b>
label-organisation_address = Address
organisation-change-status = Change status
form-name-status = the organisation’s status
form-send-status = Save
question-organisation_status = <b>New status</b>
label-organisation_status = Status
question-organisation_reason = <b>Reason</b>

    Only the organisers and the organisation itself see it.
label-organisation_reason = Reason
organisation-status-votes = Voting
organisation-status-observes = Observer
organisation-status-former = Former
status-word-votes = with a vote
status-word-observes = observer
status-word-former = has left the cluster
status-review = { $status ->
        [votes] Give { $name } a vote?
        [observes] Make { $name } an observer?
       *[former] Take { $name } out of the cluster?
    }
status-review-same = Keep the present status of { $name }?
status-review-change = It was: <s>{ $old }</s>
    It will be: { $new }
status-review-effect = { $new ->
        [votes] It will have a vote in new ballots.
        [former] It will have no vote in new ballots, and get no more messages.
       *[observes] { $old ->
            [votes] It will have no vote in new ballots.
           *[former] It will get messages again, but have no vote.
        }
    }
status-keep-vote = Leave it
status-remove-vote = Change status
status-changed = { $name } { $status ->
        [votes] now has a vote
        [observes] is now an observer
       *[former] is no longer a participant
    }.
status-notice = { $name } { $status ->
        [votes] now has a vote
        [observes] is now an observer
       *[former] is no longer a participant
    }
status-notice-body = { $status ->
        [votes] It votes in the ballots that open from now on.
        [observes] It gets messages and attends meetings, but has no vote in new ballots.
       *[former] It will get no new invitations or announcements.
    } If this is a mistake, contact the organisers.
merge-button = Merge records
merge-title = Which record remains?
merge-which = { $name } will be merged into the record that you choose. The most similar ones come first.
merge-search = Name or INN
merge-sure = Merge the records?
merge-body = <b>Goes:</b> { $duplicate }
    <b>Remains:</b> { $survivor }. Status: { $status }

    People, places in bodies and open tasks move to the record that remains. Past ballots and minutes keep both names. A merge cannot be undone.
merge-yes = Yes, merge
merge-takes-full-name = ⚠️ { $name } will get the full name of the record that goes: { $full_name }.
merge-adds = <b>The record that remains gets:</b>
    { $lines }
merge-drops = ⚠️ <b>This does not move:</b>
    { $lines }
merge-line = • { $line }
merge-role = • Role in { $name }: { $role }
merge-conflict = • { $label }: { $dropped }. <i>What stays:</i> { $kept }
merge-detail-of = { $label } ({ $name })
merge-drops-vote = • The vote of { $name }: the record that remains has none
merge-drops-main = • The role of main representative ({ $name }). <i>Who stays the main one:</i> { $main }
merge-drops-answer = • The answer to “{ $title }”. <i>What stays:</i> the answer of { $name }
merge-done = The records are merged.
merge-not-now = They cannot be merged now: “{ $title }” is under way and involves this organisation. Try again when it is over.
status-is-in-hall = { $name } is attending “{ $title }”. To make it a former member, first finish the meeting, or mark it as having left early.
merge-notice = { $name } was merged into { $survivor }
merge-notice-body = They are now one organisation with one list of people. If this is a mistake, contact the organisers.
directory-totals = { $voting } with a vote and { $observing } { $observing ->
        [one] observer
       *[other] observers
    }
directory-all-vote = { $count ->
        [1] With a vote
       *[other] All with a vote
    }
directory-none-vote = { $count ->
        [1] An observer
       *[other] All are observers
    }
directory-register = Register
directory-title = The cluster has { $count } { directory-organisations }
directory-size = In the register
directory-organisations = { $count ->
        [one] organisation
       *[other] organisations
    }
directory-search = Name, INN or surname
directory-found = Found in the register: { $count }
directory-type-to-search = To search, type a name, an INN or a service.
directory-search-people = Surname or organisation
directory-filter-all = All
directory-filter-observers = Observers
directory-filter-not-joined = Not joined
directory-filter-former = Former
directory-specialisation = What it does
directory-colleagues = also { $names }
directory-no-main = Not listed
directory-no-role = No role given
directory-invite = Invite the rest
directory-write = { $count ->
        [1] Write to this one
       *[other] Write to these { $count }
    }
directory-export = Download for Excel
directory-role-changed = { $name } now has the role “{ $value }”.
choice-empty = Choose
choice-date = New date
activity-log = Activity log
activity-log-body = Who changed the register, the representatives, the council, the groups and the rules, and when. All participants can read it.
activity-none = Nothing has changed yet
activity-organisation_added = { $organisation } { $value ->
        [votes] joined with a vote
        [observes] joined as an observer
       *[former] was added as a former participant
    }
activity-organisation_renamed = { $value } was renamed { $organisation }
activity-organisation_deleted = The record of { $organisation } was deleted
activity-organisations_merged = { $organisation } was merged into { $other }
activity-status_changed = { $organisation } { $value ->
        [votes] now has a vote
        [observes] is now an observer
       *[former] is no longer a participant
    }
activity-person_listed = { $organisation }: { $person } listed as { $value ->
        [main] the main representative
        [representative] a representative
       *[contact] a contact
    }
activity-person_renamed = { $organisation }: name corrected to { $person }
activity-role_changed = { $organisation }: { $person } is now { $value ->
        [main] the main representative
        [representative] a representative
       *[contact] a contact
    }
activity-power_changed = { $organisation }: the power of attorney of { $person } was changed
activity-listing_ended = { $organisation }: { $person } is no longer listed
activity-invitation_taken = { $organisation }: { $person } joined by invitation
activity-organiser_added = { $person } is now an organiser
activity-organiser_removed = { $person } is no longer an organiser
activity-rules_changed = The rules of the general assembly were changed
directory-organisation = Organisation
directory-joined = Joined
directory-joined-yes = Yes
directory-joined-no = Not yet
directory-none = There are no participants yet
directory-none-body = Add the cluster’s organisations.
directory-missing = There is no such participant. Look for it in the register.
organisation-which = Your organisations
legal-form-ooo = LLC (OOO)
legal-form-nao = Non-public JSC (AO)
legal-form-pao = Public JSC (PAO)
legal-form-ip = Individual entrepreneur
legal-form-ano = Autonomous non-profit (ANO)
legal-form-association = Association (union)
legal-form-fund = Foundation
legal-form-fgbu = Federal institution (FGBU)
legal-form-fgbnu = Research institution (FGBNU)
legal-form-fgbou = Federal university (FGBOU)
legal-form-gbuz = Regional healthcare (GBUZ)
legal-form-gau = Autonomous institution (GAU)
legal-form-gapou = Vocational college (GAPOU)
legal-form-authority = Public authority
legal-form-other = Other
cluster-role-core_manufacturer = Core manufacturer
cluster-role-supplier = Supplier
cluster-role-science = Research
cluster-role-education = Education
cluster-role-medical = Medical organisation
cluster-role-infrastructure = Infrastructure
cluster-role-engineering = Engineering and testing
cluster-role-distribution = Sales and service
cluster-role-finance = Finance
cluster-role-authority = Public authority
cluster-role-association = Industry association
organisation-none = You do not represent this organisation.
activity-by-organiser = { $at } · organiser { $name }

directory-filter-empty = There are no such organisations.
