# What the website shows to a visitor who is not signed in.

front-welcome = Welcome
front-default-text = This is where the cluster’s organisations meet, take joint decisions and find partners.
front-not-open = The website is not open yet
front-not-open-text = The cluster is being set up, or its data are being restored. Please come back later.
front-apply-in-bot = Apply in Telegram
front-about = About the cluster

front-size = In the cluster
front-size-unit = { $count ->
        [one] organisation
       *[other] organisations
    }
front-decided = Adopted
front-decisions-unit = { $count ->
        [one] decision
       *[other] decisions
    }
front-reached = Milestones reached
front-reached-unit = of { $total }
front-who = Who takes part
front-makers = Manufacturers
front-suppliers = Suppliers and services
front-science = Science, education and clinics
front-support = Support organisations

front-benefits = Why take part
front-partners = Partners close by
front-partners-text = Learn what the other participants can do, and who needs what you do.
front-vote = An equal vote
front-vote-text = Each organisation has one vote, at a meeting or from its own desk.

front-joining = How to join
front-apply = Apply
front-apply-text = You will need the organisation’s name, and your own name and phone number.
front-apply-text-inn = You will need the organisation’s name and taxpayer number (INN), and your own name and phone number.
front-wait = Wait for the answer
front-wait-text = The organisers will review the application and write to you.
front-come = Come to a meeting
front-come-text = We will send the invitation and the agenda in advance.

front-member = Already a participant?
front-member-text = You need no password: we will send a code to the email address that the organisers have.
front-member-text-bot = You need no password: our Telegram bot gives you a sign-in link. Its menu has “Open the website”.
