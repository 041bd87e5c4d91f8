# The participants of the cluster: search, list and card.

participants-list = <b>Participants of the cluster{ $among }</b>
participants-among = {": "}{ $role }
participants-found = <b>“{ $words }”{ $among }: participants found</b>
participants-near = <b>“{ $words }”{ $among }: no exact match, but these are similar</b>
participants-who-needs-it = <b>Who may need what you offer</b>
participants-who-offers-it = <b>Who offers what you need</b>
participants-line = <b>{ $name }</b> — { $about }
participants-line-name = <b>{ $name }</b>
participants-line-offers = <b>{ $name }</b> — offers: { $about }
participants-line-needs = <b>{ $name }</b> — looks for: { $about }
participants-how-to-search = Press a number or write what you are looking for, in the language of the cards: a service, a name, an INN or a town.

participants-not-found = <b>“{ $words }”{ $among }: nothing found.</b> Try another word or choose a role in the cluster.
participants-no-partners = No such participants yet. Write a single word, and we will search all the cards.
participants-which-role = <b>Which role in the cluster?</b>
participants-role = { $role }: { $count }
participants-no-role = Role not given
participants-no-roles = These participants have not given their roles yet.
participants-roles = By role
participants-all = All participants
participants-back = Back to the list
participants-none = There are no participants yet: no applications have been accepted.
participants-none-such = There is no such participant. All participants: /participants.
participants-search-gone = This search is too old. Please start a new one: /participants.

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
