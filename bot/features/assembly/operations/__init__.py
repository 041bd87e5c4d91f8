"""The changes to meetings, attendance, ballots and votes that handlers and jobs share.

An operation checks the rules, saves the change and journals it. The caller checks the user's
permission beforehand, and notifies people afterwards.

* `ballots`: opening, counting, finality and cancellation.
* `votes`: pressed votes, shows of hands and paper totals.
* `roll`: who is invited to a meeting, and who votes in a ballot.
* `attendance`: check-in, and its effect on ballots.
* `halls`: its effect on typed resolutions.
* `meetings`, `agenda` and `absentee`: the records to which ballots belong.
* `integrity`: what the journal keeps of a ballot, and the comparison with it.
"""
