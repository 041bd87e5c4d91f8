"""Works out all that the screens show of a count."""

from __future__ import annotations

from collections import Counter, defaultdict

from bot.features.assembly.counting.ballot_file import file_sha256, write_ballot_file
from bot.features.assembly.counting.choices import selected_keys
from bot.features.assembly.counting.models import NO_VOTE, CountSummary
from bot.features.assembly.counting.rules import count_box
from bot.features.assembly.models import Ballot, BallotBox, BallotKind, VoteSource


def summarise_count(ballot: Ballot, box: BallotBox) -> CountSummary:
    """Summarise a closed ballot.

    Every check compares this with the stored summary. So a version that returns anything else for
    the same votes, even in another order, must clear `ballots.summary` in its migration.
    """
    sources = Counter(vote.source for vote in box.votes.values())
    return CountSummary(
        outcome=count_box(ballot, box),
        file_sha256=file_sha256(write_ballot_file(ballot, box)),
        vote_count=len(box.votes),
        own_count=sources[VoteSource.OWN],
        hand_count=sources[VoteSource.HAND],
        voters_by_key=_group_voters(ballot, box),
    )


def _group_voters(ballot: Ballot, box: BallotBox) -> dict[str, str]:
    if not ballot.names_voters:
        return {}
    ids_by_key = defaultdict(list)
    for entry in box.voters:
        vote = box.votes.get(entry.organisation_id)
        keys = selected_keys(ballot, vote.choice) if vote else (NO_VOTE,)
        if ballot.kind is BallotKind.RANKING:
            keys = keys[:1]
        for key in keys:
            ids_by_key[key].append(str(entry.organisation_id))
    return {key: " ".join(ids) for key, ids in ids_by_key.items()}
