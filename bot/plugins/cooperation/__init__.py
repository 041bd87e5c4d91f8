"""How the participants work together: links, connectedness, needs and joint projects.

A link says that one participant supplies something to another. One side states it and the other
confirms it; a link that staff state counts at once, and either side can confirm or dispute it.
Only these links are shown to other members and counted, and those that no side confirmed are
marked. An edit takes the confirmation away and asks for it again. A joint project has a lead, which
edits it. Needs are not records: they are the lines of the "needs" field of organisations and
projects.

It adds the tab "Cooperation", a section of each organisation's card, the export of links, and the
projects on the front page. It needs no other plug-in. Two things that it reads are the core's: an
organisation's share of output is a field of its card, and a project's milestones are action items.

* `rules`: the state that a link gets when it is stated or edited, and the figures of connectedness.
* `rows`: reads a pasted table of links. `pasted_links` finds which of its rows are new.
* `connectedness`: those figures in words.
* `map_by_roles`: the cluster map, which marks contracts only for staff. `cluster_map` lays it out.
* `needs`: who is likely to meet a need.
* `exports`: the spreadsheets of links, and a project's passport in Word.

The other modules are the usual layers of a feature.
"""
