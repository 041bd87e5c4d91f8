"""Meetings, from the invitation to the last agenda item. Their minutes are in `minutes`.

The subpackages hold a meeting. Each imports only those below it.

* `hall`: motions, shows of hands and paper totals.
* `agenda`: an item's screen and notes.
* `attendance`: RSVPs, check-in and the projector.
* `action_items`: giving action items under an agenda item. `roadmap` follows them up.

The modules beside this one call, edit and cancel a meeting, and show its list, card and notice.

* `rules`: a meeting's times, and which items an edit of its agenda keeps.
* `forms`, `agenda_question`: the one form that calls, edits and copies a meeting.
* `reading`, `keys`: what a sentence or a letter says about its questions, and their keys.
* `views`: the messages and the calendar file.
* `papers`: the downloads of the `invitation` in Word, alone or in a ZIP file with the `materials`.
* `lists`: the tabs of the coming and the past meetings.
* `card`: the card, which is put together from parts of `attendance`, `agenda` and `minutes`.
* `menu_part`: the running meeting at the top of the chat's menu.
* `services`: saving, and the jobs that invite newcomers, remind and close.
* `handlers`: the routes and the record type.

Saving a meeting calls it: there is no draft. If it is already over, it is only put on record, so it
is closed at once and nobody gets a notice.

An absentee vote is stored as a meeting too, but is a record type of its own, in `absentee`.
`services.find` therefore never returns one.
"""
