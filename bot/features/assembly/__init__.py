"""The records, operations and counting that meetings, ballots, minutes and decisions share.

This package has no route. The screens are in the features above it: `meetings`, `absentee`,
`minutes`, `ballots`, `decisions`, `polls` and `bodies`.

How the records fit together
----------------------------

A `Body` is a list of organisations with its own voting rules. The general assembly is body 1, and
its list is the register of participants. A `Meeting` belongs to one body and has agenda items, and
every `Ballot` belongs to an agenda item.

An `AbsenteeVote` is stored as a row of `meetings` too: a meeting without a hall, with one agenda
item for each question. That is why both have the same ballots and minutes. They are separate record
types, and users never read the word "meeting" about an absentee vote.

Polls decide nothing, and have their own tables.

Whatever changes the register or a body's list calls `members_have_changed` (`people/members.py`),
and coming meetings and open polls follow. Once a meeting's business has begun, nobody drops off
its roll: see `list_seats` in `operations/roll.py`. One that is written up afterwards has the
members of its day, whom `operations/past_members.py` works out from the activity log.

The life of a ballot
--------------------

A ballot is prepared, opened, counted and then final. It can be cancelled until it is final. Opening
fixes its roll and rules. What staff entered can be corrected until the result is final, and each
correction counts the ballot again. Only `operations` writes votes, verdicts and finality.

A vote is an organisation's *own* if its representative pressed it, was listed before the opening
(or by a colleague who was), and has no expired power of attorney. An organiser has own votes for
one organisation at most. `classify_press` in `counting/rules.py` decides this. Any other vote
counts too, but makes nothing final. A pressed vote, own or not, is seen and replaced only by
whoever pressed it, or by a colleague with an own vote who has not been an organiser since the
opening. `may_cast` in `operations/votes.py` decides that for the screens and the buttons alike.

`finalise` in `operations/ballots.py` makes a result final. It is called for two reasons: the own
votes of at least two people decide a remote ballot by themselves (never in a body that acts under
a charter), or the minutes are signed. It enters the decision in the register and closes the
milestone that the ballot names. It also applies the result to the ballot's subject
(`BallotSubject`): a body to fill or add to, or an object of a plug-in.

Issuing minutes freezes their content as an edition, in JSON, from which the Word files are built
and stored once. Whoever issued an edition cannot sign it.

Every resolution of an edition is a numbered clause, by which its decision is cited. One that was
typed under an agenda item has no ballot. It needs a quorum, and enters the register when the
minutes are signed (`minutes/register.py`).

Ballots and the journal
-----------------------

The journal keeps a hash of a ballot's question, rules and roll at the opening, of each vote, of the
ballot file (docs/ballot-file.md) at every count, and of the final result and its decision.
`find_mismatches` in `operations/integrity.py` compares the tables with those hashes, and a mismatch
keeps a result from becoming final. Code that changes an opened ballot must therefore journal the
change.

No screen makes that comparison. It shows the `CountSummary` that the count stored and the
comparison covers, or a warning if the last one left `Ballot.mismatches`. docs/ballot-file.md says
when they are made.

A secret vote's choice is stored apart from its voter, as an entry in the ballot's single row of
`secret_votes`, which is sorted and padded. Buttons that carry a choice are `IS_CONFIDENTIAL`, so
they are neither hashed nor logged. The reply with the tracking code `has_secret`, so it is never
queued.

What is here
------------

* `operations`: the changes to meetings, attendance, ballots and votes.
* `counting`: pure rules for majorities, the Schulze method, own votes and the ballot file.
* `policies`: who may see and run a meeting and its parts.
* `views`: the phrases that several features show. `ballot_words` shows questions and options, and
  translates the ready-made ones.
* `callbacks`: the buttons by which these features link to each other, also to one above.
* `ballot_subjects`: the hooks of what ballots decide on outside the meeting.
* `models`: the records, in a module for each subject.

A record or button that only one feature uses is in that feature's own `models` or `callbacks`.
"""
