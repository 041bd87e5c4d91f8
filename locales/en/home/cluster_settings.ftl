# The cluster's description.

command-settings = cluster settings
cluster-settings = Cluster settings
cluster-describe-first = You are an organiser. First describe the cluster.
cluster-described = The cluster is described. Members can now sign in.

label-cluster_name = Name
question-cluster_name = <b>What is the cluster called?</b>
label-cluster_zone = Time zone
question-cluster_zone = <b>What is the cluster’s time zone?</b>

    Search by the zone’s main city or its country: London, Almaty, Germany.
label-cluster_country = Country
question-cluster_country = <b>Which country’s public holidays apply to deadlines?</b>
    
    Unless you choose one, it is the time zone’s country.
label-cluster_language = Language
question-cluster_language = <b>Which language is for the group, and for people who have not chosen their own?</b>
cluster-language-ru = { language-ru }
cluster-language-en = { language-en }
label-cluster_operator = Data operator
question-cluster_operator = <b>Who is the operator of personal data?</b>
    
    Usually it is the organisation that runs the cluster.
label-cluster_address = Operator’s address
question-cluster_address = <b>What is the operator’s postal address?</b>
label-cluster_logo = Logo
question-cluster_logo = <b>A logo for the website: PNG or JPEG, up to 2 MB</b>

    It can be seen without signing in.
cluster-logo-too-large = This file is too large for a logo. Reduce the picture to { $megabytes } MB.
label-cluster_identifiers = Require an INN
question-cluster_identifiers = <b>Require a Russian taxpayer number (INN) in applications</b>
label-cluster_front_text = Text about the cluster
question-cluster_front_text = <b>What should visitors to the website read about the cluster?</b>

    The first paragraph stands under its name, and the others below. Anybody can read it, so leave out names and private phone numbers. Without it there is one general sentence.
label-cluster_figures = Show figures
question-cluster_figures = <b>Show figures to visitors</b>

    They are totals, such as the numbers of participants, decisions and reached milestones, without any names.
cluster-front = The page for visitors
cluster-front-open = View the page

cluster-zone-sure = Change the time zone to “{ $zone }”?
cluster-zone-effect = Upcoming meetings and deadlines keep their time on the clock: 10:00 stays 10:00, in the new zone. The recipients of a time that you chose get a correction. Past meetings and votes read as before.
cluster-zone-unmoved = An open vote is not shortened, and nothing moves into the past: such a moment stays the same and only reads differently.
cluster-zone-was-now = Was: { $old }
    Will be: { $new }
cluster-zone-more = And { $count } more.
cluster-zone-yes = Change the zone
cluster-rest-saved = Your other changes are already saved.
cluster-zone-news = New time zone
cluster-zone-changed = The cluster has changed its time zone.
