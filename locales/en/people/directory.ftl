# Participant directory.

directory-list = Cluster participants
directory-organisation = Organisation
directory-representative = Representative
directory-joined = Joined
directory-joined-yes = yes
directory-joined-no = not yet
directory-found = “{ $words }”: participants found
directory-near = “{ $words }”: no exact match, but these are similar
directory-offers = Offers: { $text }
directory-needs = Needs: { $text }
directory-who-needs-it = Who may need what you offer
directory-who-offers-it = Who offers what you need
directory-likely-partners = Who may help with “{ $need }”
directory-no-likely-partners = No participant’s profile matches “{ $need }” yet.
directory-how-to-search = Search by service, name or role: “sterilisation”, “research”.

directory-not-found = “{ $words }”: nobody found
directory-no-partners = No such participants yet. Try another word, in the language of the profiles.
directory-all = All participants
directory-none = There are no participants yet.
directory-missing = Participant not found. All participants: /participants.
directory-search-gone = This search has expired. Please start a new one: /participants.

directory-speaker = Represented by { $name }, { $position }
directory-contacts = Introductions: { $count }.

directory-who-needs = Who needs this
directory-who-offers = Who offers this

data-searches = Your directory searches
data-search = { $looked_at }: { $words }
