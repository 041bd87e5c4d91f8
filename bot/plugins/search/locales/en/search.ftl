search = Search
search-submit = Find
search-what = What are you looking for?
search-hint = Type any words: a name or a part of it, a service, the subject of a decision, or “minutes no. 1”.
search-common-word = cluster
search-heading = Search: “{ $words }”
search-none = Nothing was found
search-none-hint = Try other words, or a part of the name.
search-corrected = You may have meant “{ $words }”.
search-partial = Nothing has all of these words. Here is what comes closest.
search-group = { $kind } ({ $count })
search-group-partial = { $kind } with some of the words ({ $count })
search-passage = { $before }<b>{ $word }</b>{ $after }
search-minutes = Minutes No. { $number } of { $day }
search-former-name = Formerly:
search-needs = Needs:

## Kinds of results

search-kind-section = Sections
search-kind-participant = Participants
search-kind-person = People
search-typed-decision = { $source }, without a vote
search-kind-decision = Decisions
search-kind-document = Documents
search-kind-project = Projects
search-kind-action_item = Milestones and action items
search-kind-meeting = Meetings
search-kind-minutes = Minutes
search-kind-ballot = Ballots
search-kind-poll = Polls
search-kind-announcement = Announcements

search-void-cancelled = cancelled
search-void-repealed = repealed
search-void-withdrawn = withdrawn
search-void-superseded = not in force
search-void-closed = closed
search-void-left = left the cluster

## Synonyms of the message whose key follows "search-words-". Endings do not matter.
## A text opens a section at once if the section has all its keywords.

search-words-meeting-next =
    when where is it time date place venue address upcoming assembly one start begin held go come get link
    zoom connect join attend online remotely else quorum check here
search-words-label-meeting_agenda = materials papers slides presentations discuss
search-words-minutes-all = last latest
search-words-search-kind-decision = decided
search-words-menu-decisions = decided resolutions adopted register
search-words-menu-button = start main
search-words-menu-tasks = todo action items what i we need have should to do
search-words-menu-meetings = list
search-words-meetings-past = previous
search-words-menu-ballots = vote change absentee results election won second round run off end close deadline
search-words-menu-announcements = news new latest
search-words-menu-participants = list members cluster organisations directory add import
search-words-tables = export download excel xlsx table
search-words-menu-organisation = organization card details add invite colleague representative change update phone
search-words-menu-roadmap = road map plan milestones deadlines cluster Gantt chart
search-words-connectedness-title = connectedness
search-words-menu-cooperation = links
search-words-menu-documents = library files cluster
search-words-dossier = annual report
search-words-menu-website = site sign log in login
search-words-menu-help = use bot what can you do
search-words-menu-language = change switch english russian
