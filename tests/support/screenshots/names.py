"""The name of every picture, and what it shows.

In the story, `-site` is the secretary's screen, 1280 px wide. `-phone` is the website and `-chat`
the chat on a director's phone, 390 by 844 px. `task-<task>` illustrates docs/organisers/<task>.
"""

from __future__ import annotations

STORY_PICTURES = {
    "settings-site": "The form of the cluster's settings",
    "first-day-site": "The home page of an empty cluster, with the first steps",
    "apply-chat": "An application, ready to be sent",
    "front-page-phone": "What a visitor sees",
    "apply-phone": "The application form",
    "application-site": "An application that awaits the decision",
    "accepted-chat": "The welcome of an accepted organisation",
    "register-site": "The register of participants",
    "poll-chat": "A poll on dates",
    "poll-phone": "The same poll, answered",
    "poll-site": "Who can come when",
    "sentence-chat": "The secretary's own chat: her sentence, and what the bot can make of it",
    "review-chat": "The secretary's own chat: the invitation before it is sent",
    "invitation-chat": "The invitation, with buttons to RSVP",
    "answered-chat": "The same invitation, answered",
    "invitation-phone": "The meeting's page, with buttons to RSVP",
    "meeting-site": "The meeting's page, with the expected quorum",
    "group": "The meeting's card in the cluster's group",
    "check-in-phone": "The home page on the day of the meeting",
    "attendance-site": "The secretary records who came",
    "run-meeting-site": "An agenda item with a note for the minutes",
    "vote": "The ballot on the legal form, in the chat",
    "vote-phone": "The same ballot, with a vote cast",
    "result-site": "The counted ballot",
    "minutes": "The first page of the minutes, in Word",
    "sign-chat": "The chair is asked to sign",
    "minutes-site": "The signed minutes",
    "decisions-site": "The register of decisions",
    "milestone-chat": "The news that milestones are reached",
    "road-map-site": "The road map",
    "milestone-site": "A milestone that a decision has completed",
    "announcement-chat": "An announcement",
    "announcement-site": "The same announcement, with its delivery",
    "home-phone": "A director's home page at the end of the story",
    "dossier-site": "The dossier's page, with what is still missing",
    "dossier": "The dossier's title page, in Word",
}

TASK_PICTURES = {
    "task-hand-over": "The list of organisers",
    "task-import-list": "The preview of an imported list",
    "task-people": "An organisation's card with its representatives",
    "task-columns": "The register with the secretary's own columns and their totals",
    "task-import-figures": "The preview of an imported table of figures",
    "task-ask-for-figures": "A request for figures, with who answered what",
    "task-bodies": "The council's card with its rules and members",
    "task-meeting-papers": "The invitation on the letterhead, in Word",
    "task-hall": "A show of hands",
    "task-minutes": "The page of signed minutes",
    "task-absentee-vote": "An open absentee vote with its turnout and discussion",
    "task-options": "A counted ballot with several options",
    "task-polls": "A poll on dates with its grid",
    "task-announcements": "An announcement before it is sent",
    "task-inbox": "An open message in the inbox",
    "task-telegram-group": "The cluster's group, on a phone",
    "task-road-map": "The Gantt chart",
    "task-cooperation": "The cluster map",
    "task-documents": "A document under review, with its comments",
    "task-dossier": "The dossier's summary, in Word",
}
