"""Polls: informal questions to a body, which are answered by name and decide nothing.

A poll whose options are all dates is a *poll on dates*. No flag says so: dates are stored as titles
in a fixed format, which `rules.read_dates` recognises. Such a poll takes several answers, offers
"None suits", and lets staff call a meeting on the best date.

Unlike a ballot, a poll can be edited after people have answered. An option keeps its marks if it
has the same words as before. Marks that an edit removes are remembered (`DroppedAnswer`), and
return if the option does.

`cards` puts a poll's pages together from `views`, which has its head, options and notices, and
`results`, which has its bars, best date and grid. `tally` has what a chat shows of those.
"""
