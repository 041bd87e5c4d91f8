# The website's start page.

greeting-morning = Good morning
greeting-afternoon = Good afternoon
greeting-evening = Good evening
greeting-night = Hello
greeting-by-name = { $greeting }, { $name }

home-setting-up = The first meeting is a few steps away.
home-quiet = No meeting or ballot is planned at the moment.
home-running = Answers and turnout
home-coming = Coming up
home-milestone = Due on the road map

home-newcomer = Your organisation is not in the cluster yet
home-newcomer-hint = Applying takes a few minutes. Once you are accepted, the meetings, ballots and other participants will appear here.
home-applicant = The organisers have your application
home-former-hint = Meetings, ballots and decisions are open only to participants. To come back, apply again.
