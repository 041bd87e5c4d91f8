# Spreadsheets to download.

tables = Spreadsheets
search-words-tables = export download excel xlsx table
tables-details = These are working tables with confidential values.
# These two also name the file and its sheet, which has room for 31 characters.
table-participants = Participants (do not pass on)
table-tasks = Open tasks (do not pass on)
table-ready = The table “{ $title }” has { $rows ->
        [0] only its headings so far
        [one] { $rows } row
       *[other] { $rows } rows
    }.
table-missing = Table not found. Choose another one.
table-task = Task
table-task-text = { $request }: “{ $title }”
table-task-late = { $task }, overdue
table-until = Due

sheet-heading-short_name = Short name
sheet-heading-full_name = Full name
sheet-heading-inn = INN
sheet-heading-ogrn = OGRN
sheet-heading-kpp = KPP
sheet-heading-legal_form = Legal form
sheet-heading-cluster_role = Role in the cluster
sheet-heading-specialisation = Specialisation
sheet-heading-offers = Offers
sheet-heading-needs = Needs
sheet-heading-address = Address
sheet-heading-status = Takes part
sheet-heading-name = Contact person
sheet-heading-position = Position
sheet-heading-phone = Phone
sheet-heading-email = Email
sheet-heading-role = Role of the person
sheet-status-votes = with a vote
sheet-status-observes = observer
sheet-role-main = main representative
sheet-role-representative = representative
sheet-role-contact = contact person
sheet-values = Possible values
