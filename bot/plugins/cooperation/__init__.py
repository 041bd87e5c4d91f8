"""How the participants work together: links, connectedness, needs and joint projects.

A link says that one participant supplies something to another. One side states it and the other
confirms it; a link that staff state counts at once, and either side can dispute it. Only confirmed
links are shown to other members and counted. A joint project has a lead, which edits it. Needs are
not records: they are the lines of the "needs" field of organisations and projects.

* `rules`: the state that a link gets when it is stated or edited, and the figures of connectedness.
* `connectedness`: those figures in words.
* `map_by_roles`: the cluster map, which marks contracts only for staff.
* `exports`: the spreadsheets of links, and a project's passport in Word.

The other modules are the usual layers of a feature.
"""
