"""Polls: informal questions to a body, which decide nothing.

The author chooses the kind. A *poll on dates* stores its dates as titles in a fixed format, takes
several answers, offers "None suits", and lets staff call a meeting on the best date. An *opinion
poll* takes its options as typed, and may hide names (product rule 5). Whatever shows its answers to
anybody but staff must then ask `rules.has_public_totals`.

Unlike a ballot, a poll can be edited after people have answered. An option keeps its marks if it
has the same words as before. Marks that an edit removes are remembered (`DroppedAnswer`), and
return if the option does.

`cards` puts a poll's pages together from `views`, which has its head, options and notices, and
`results`, which has its bars, best date and grid. `tally` has what a chat shows of those.
"""
