"""The road map: action items, milestones and the reports on them.

An action item says who does what by when. A milestone is an action item that has a phase of the
cluster's road map, or belongs to a joint project. An ordinary item is done when all its owners have
reported; a milestone stays open until staff or a decision close it.

* `models`, `rules`: the records, the template of the road map, and what counts as news.
* `callbacks`, `policies`, `forms`: buttons, access and questions.
* `rows`, `assignees`: reading a pasted road map, and the names of its owners.
* `pasted_plan`: which of those rows are new, and their review.
* `lateness`: who may see that an item is late.
* `labels`, `views`, `cards`, `overview`: texts, lists, an item's card, and the road map's page.
* `gantt`: the Gantt chart, on its screen and in papers.
* `coming`, `staff_tasks`: the next milestones on the start page, and the items in "My tasks".
* `repeals`: the task about a milestone whose decision was repealed.
* `news`, `notices`: the job that tells people what has changed, and its messages.
* `sent_news`: how those messages keep their words when the items change.
* `lifecycle`: publishing, closing and reopening, which minutes and decisions also do.
* `template`, `past_events`: the template's milestones, tied to the real meetings and ballots.
* `typed_text`: marking a milestone done from an organiser's message.
* `services`, `handlers`: what users do, and the routes.

People are told of differences, not of events. An item stores what they last heard of it, and a job
sends whatever has changed since. A day's news and reminders of milestones thus make one message,
and a change that was undone makes none. Everybody and the group hear that a milestone is near or
reached; reminders, new dates and missed ones go to its owner, or to staff.

The assembly imports this package, and not the other way round. Giving action items under an agenda
item is therefore in `bot.features.meetings.action_items`.
"""
