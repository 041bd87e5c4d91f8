# Menu, help, commands and roles.

menu-standing = { $name }, { $role }
menu-no-tasks = Nothing is needed from you right now.
menu-organisations = { $name } and { $count } more
menu-detail = <i>{ $text }</i>
menu-newcomer = Is your organisation in the cluster?
newcomer-if-listed = If it is, sign in with your work email: we will send a code there.
newcomer-ask-for-invitation = If it is, ask the organisers for an invitation.
newcomer-if-not = If not, apply.
newcomer-sign-in = Yes, sign in by email
newcomer-apply = No, apply to join
menu-email-not-listed = { $email } is not on the list of participants
menu-email-not-listed-hint = If your organisation already takes part, sign in with the address that gets our emails, or ask the organisers for an invitation.
menu-cancelled = Cancelled. Any answers are saved as a draft.
menu-button = Menu
search-words-menu-button = start main
menu-organisation = My organisation
search-words-menu-organisation = organization card details add invite colleague representative change update phone
menu-announcements = Announcements
search-words-menu-announcements = news new latest
menu-organisers = Organisers
menu-help = Help
search-words-menu-help = use bot what can you do
menu-language = Language / Язык
search-words-menu-language = change switch english russian

start-choose = Choose your language. Выберите язык.
language-ru = Русский
language-en = English
language-switched = The website and your messages are now in English.

help = Press the buttons under the messages. Questions come one at a time: answer with a message or a button. If you break off, your answers are saved as a draft.

    Ask the organisers about applications and decisions. If you are shown an error code, pass it on to them.
help-line = /{ $command } — { $does }
help-commands = Commands
menu-participants = Participants
search-words-menu-participants = list members cluster organisations directory add import
menu-decisions = Decisions
search-words-menu-decisions = decided resolutions adopted register
menu-messages = Messages
menu-meetings = Meetings
search-words-menu-meetings = list
menu-tasks = My tasks
search-words-menu-tasks = todo action items what i we need have should to do
menu-ballots = Ballots
search-words-menu-ballots = vote change absentee results election won second round run off end close deadline
menu-roadmap = Road map
search-words-menu-roadmap = road map plan milestones deadlines cluster Gantt chart
menu-documents = Documents

role-stranger = consent not provided
role-person = no organisation yet
role-applicant = applicant
role-representative = member organisation’s representative
role-observer = observer organisation’s representative
role-organiser = organiser
role-guest = meeting participant
role-former = { $name } is no longer a participant

# Command descriptions: up to 60 characters, no full stop.
command-menu = open the menu
command-help = how to use the bot
command-language = choose the language (язык)
command-cancel = close the form and save a draft
command-mydata = download my data
command-forget = withdraw my consent and erase my data
command-organisation = my organisation
command-announce = write an announcement to participants
command-applications = applications waiting for a decision
command-organisers = cluster organisers
command-participants = the cluster’s participants
command-meetings = cluster meetings
command-poll = ask participants a quick question
command-ballot = start a poll or ballot
command-desk = my tasks
command-ballots = ballots and polls
command-roadmap = cluster road map

menu-preferences = Settings
help-title = How it works
shortcut-announce = Announce
shortcut-meeting = Call a meeting
shortcut-milestone = Mark a milestone done
