# Participant directory.

participants-list = <b>Cluster participants{ $among }</b>
participants-among = {": "}{ $role }
participants-found = <b>“{ $words }”{ $among }: participants found</b>
participants-near = <b>“{ $words }”{ $among }: no exact match, but these are similar</b>
participants-who-needs-it = <b>Who may need what you offer</b>
participants-who-offers-it = <b>Who offers what you need</b>
participants-line = <b>{ $name }</b> — { $about }
participants-line-name = <b>{ $name }</b>
participants-line-offers = <b>{ $name }</b> — offers: { $about }
participants-line-needs = <b>{ $name }</b> — needs: { $about }
participants-how-to-search = Press a number or enter what you are looking for, in the language of the profiles: a service, a name, an INN or a town.

participants-not-found = <b>“{ $words }”{ $among }: nothing found.</b> Try another word or choose a role in the cluster.
participants-no-partners = No such participants yet. Enter a single word, and we will search all the profiles.
participants-which-role = <b>Which role in the cluster?</b>
participants-role = { $role }: { $count }
participants-no-role = Role not provided
participants-no-roles = These participants have not provided their roles yet.
participants-roles = By role
participants-all = All participants
participants-back = Back to the list
participants-none = There are no participants yet: no applications have been accepted.
participants-none-such = Participant not found. All participants: /participants.
participants-search-gone = This search has expired. Please start a new one: /participants.

participants-card = <b>{ $name }</b>
    { $role }, { $vote }
participants-speaker = Represented by { $name }, { $position }
participants-inn = { $full_name }
    INN { $inn }
participants-numbers = { $full_name }
    INN { $inn }, OGRN { $ogrn }
participants-acquaintances = { $count ->
        [0] No introductions yet.
       *[other] Introductions: { $count }.
    }

participants-who-needs = Who needs this
participants-who-offers = Who offers this

# Contact requests.

acquaintance-ask = Request contact
question-introduction = <b>Would you like to add a few words?</b> Write in one message how you could be useful to each other. Or press “Skip” to send only your organisation’s profile.
form-name-introduction = contact request
acquaintance-sent = <b>Your request has been sent to everyone who represents { $organisation }.</b> The answer will arrive here.
acquaintance-words = Message: { $words }

acquaintance-request = <b>{ $organisation } would like you to get in touch. Share your contact details?</b>
    { $name }, { $position }, is asking.
acquaintance-what-goes = If you press “Share my contact details”, { $name } will receive: { $person }, { $position }, { $phone }, { $email }
acquaintance-give = Share my contact details
acquaintance-not-now = Not now
acquaintance-given = <b>Contact details have been sent to { $name }, { $organisation }.</b>
acquaintance-declined = <b>{ $organisation } will be notified that now is not a good time.</b> If you change your mind, share your contact details with the button below.
acquaintance-waits = { $organisation } would like you to get in touch
acquaintance-open = Answer the request

acquaintance-got = <b>{ $organisation } is expecting your call or email.</b>
    { $person }, { $position }
    { $phone }, { $email }
acquaintance-not-now-told = <b>{ $organisation }: now is not a good time.</b> You can ask again after 30 days. If it is urgent, the organisers can help.
acquaintance-not-heard = <b>There may be no answer: { $organisation } is not receiving messages at present.</b> The organisers can help you get in touch.

acquaintance-contact = <b>Contact details you were given:</b> { $person }, { $position }, { $phone }, { $email }
acquaintance-asked-since = You asked them to get in touch: { $at }. There is no answer yet.
acquaintance-not-now-since = You asked them to get in touch: { $at }. Now is not a good time; you can ask again 30 days after that request.
acquaintance-contact-gone = You were given contact details, but that person no longer represents the organisation. You can ask again 30 days after your last request: { $at }.
acquaintance-out-of-reach = This organisation is not receiving messages at present. The organisers can help you get in touch.

acquaintance-asked-already = Your organisation has already asked { $organisation } to get in touch: { $at }. You can ask again after 30 days.
acquaintance-made-already = { $name } has already been given contact details.
acquaintance-over = This request is no longer valid: { $organisation } has left the cluster, or the person who asked no longer represents it.
acquaintance-own = You represent this organisation yourself.
acquaintance-none = There is no such request, or it is not for your organisation.
