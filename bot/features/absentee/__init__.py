"""Absentee votes: one or more ballots that a body decides remotely, by a deadline.

An absentee vote is stored as a meeting without a hall, with one agenda item for each question. It
is scheduled, opened with one notice for all its questions, and closed by a job. If the bot or
Telegram was down for over an hour of its last day, it runs one more working day, once.

* `forms`, `services`, `views` and `handlers`: the vote from its form to its result.
  The form's first question is also the way to the forms of polls.
* `review`: the last screen of those forms, with each voter's card.
* `cards`: its page. A vote on one question has no page but that of its ballot.
* `rules`: deadlines, and how a typed list becomes several questions.
* `proposals`: lets other packages open the form with a ballot that is already worded.
* `overview`: the Ballots section of the menu, which lists polls too.
* `guide` and `legal_forms`: the guide to legal forms, and its comparison for a ballot.
"""
