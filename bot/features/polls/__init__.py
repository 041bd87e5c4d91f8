"""Polls: informal questions to a body, which decide nothing.

The author chooses the kind. A *poll on dates* stores its dates as titles in a fixed format, takes
several answers, offers "None suits", and lets staff call a meeting on the best date. Once
that is called, the poll leads to it. An *opinion poll* takes its options as typed, and is with
names or anonymous (product rule 5).

The marks in an anonymous poll are stored with their organisations, but reach a screen in only two
ways: as totals, if `tally.has_totals`, and through `rules.as_shown_to`, for the person who gave
them. Staff are no exception, and no queued message holds anybody's marks.

Unlike a ballot, a poll with names can get other options after people have answered. An option
keeps its marks if it has the same words as before. Marks that an edit removes are remembered
(`DroppedAnswer`), and return if the option does.

`cards` puts a poll's pages together from `views`, which has its head, options and notices, and
`results`, which has its bars, best date and grid. `tally` has what a chat shows of those.
"""
