"""Writes and recounts the published file of a ballot. docs/ballot-file.md defines the format.

The file is not stored: it is written again whenever it is needed, and its hash is in the journal.
So the text for a ballot that a released version has counted must never change, by a single byte.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Mapping
from datetime import UTC, datetime
from hashlib import sha256
from typing import Any

from bot.features.assembly.counting.choices import (
    MAX_OPTIONS,
    check_choice,
    choice_from_keys,
    selected_keys,
)
from bot.features.assembly.counting.rules import count_box, count_choices
from bot.features.assembly.models import (
    ABSTAIN,
    Ballot,
    BallotBox,
    BallotKind,
    LegalForce,
    Option,
    Outcome,
    Procedure,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.lib.refusal import Refusal

FORMAT = "veche-ballot"
VERSION = 1
MAX_FILE_BYTES = 10_000_000
_MAX_NUMBER = 10**9

_SHAPE = {
    "ballot": {"number": int, "question": str},
    "rules": {
        "kind": str,
        "procedure": str,
        "quorum": str,
        "threshold": str,
        "base": str,
        "legal_force": str,
        "seats": int,
        "max_marks": int,
    },
    "options": [{"key": str, "title": str}],
    "roll": [{"id": int, "name": str, "present": bool, "voted": bool}],
    "votes": [{"code": str, "choice": [str]}],
    "result": dict,
}
"""What a file must have: a type, an object's fields, or a list with the shape of its items."""
_PAPER_SHAPE = {"issued": int, "invalid": int, "totals": [{"choice": [str], "count": int}]}


class BallotFileError(ValueError):
    """Says in English why a file is damaged or does not add up. Never quotes the file."""


def digest(value: object) -> str:
    """Return the hex SHA-256 of JSON data, which may also contain aware datetimes."""
    return sha256(_DIGEST_ENCODER.encode(value).encode()).hexdigest()


def file_sha256(content: str) -> str:
    return sha256(content.encode()).hexdigest()


def check_code(hex_sha256: str) -> str:
    """Return the short form of a file's hash that a result shows, such as "3FA9-0C71"."""
    return f"{hex_sha256[:4]}-{hex_sha256[4:8]}".upper()


def write_ballot_file(ballot: Ballot, box: BallotBox) -> str:
    """Return the file of a counted ballot. Equal votes give equal text, whatever their order.

    Nothing in it changes when the result becomes final. A withheld outcome has no choices.
    """
    outcome = count_box(ballot, box)
    terms = ballot.terms
    content = {
        "format": FORMAT,
        "version": VERSION,
        "ballot": {
            "number": ballot.id,
            "question": ballot.question,
            "opened_at": _format_time(ballot.opened_at),
            "closed_at": _format_time(ballot.closed_at),
        },
        "rules": {
            "kind": ballot.kind,
            "procedure": ballot.procedure,
            "quorum": terms.quorum,
            "threshold": terms.threshold,
            "base": terms.base,
            "legal_force": terms.legal_force,
            "seats": ballot.seats,
            "max_marks": ballot.max_marks,
        },
        "options": [{"key": option.key, "title": option.title} for option in ballot.options],
        "roll": _describe_roll(box),
        "left_out": _describe_left_out(ballot, box),
        "votes": _describe_votes(ballot, box, outcome),
        "paper": _describe_paper(ballot, outcome),
        "result": describe_result(outcome),
    }
    return json.dumps(content, ensure_ascii=False, indent=1) + "\n"


def _format_time(at: datetime | None) -> str | None:
    if at is None:
        return None
    return at.astimezone(UTC).isoformat()


_DIGEST_ENCODER = json.JSONEncoder(sort_keys=True, default=_format_time)


def _describe_roll(box: BallotBox) -> list[dict[str, Any]]:
    roll = []
    for entry in sorted(box.voters, key=lambda entry: entry.organisation_id):
        vote = box.votes.get(entry.organisation_id)
        source = None if vote is None else vote.source
        roll.append(
            {
                "id": entry.organisation_id,
                "name": entry.name,
                "present": entry.is_present,
                "voted": vote is not None,
                "source": source,
            }
        )
    return roll


def _describe_left_out(ballot: Ballot, box: BallotBox) -> list[dict[str, Any]]:
    return [
        {"id": entry.organisation_id, "name": entry.name, "reason": ballot.left_out_reason}
        for entry in sorted(box.roll, key=lambda entry: entry.organisation_id)
        if entry.is_left_out
    ]


def _describe_votes(ballot: Ballot, box: BallotBox, outcome: Outcome) -> list[dict[str, Any]]:
    """Return the electronic votes, sorted by tracking code. Only an open one names its voter."""
    if outcome.is_withheld:
        return []
    votes: list[dict[str, Any]] = []
    for code, choice in box.secret_choices.items():
        votes.append({"code": code, "choice": selected_keys(ballot, choice)})
    if not ballot.is_secret:
        for vote in box.votes.values():
            keys = selected_keys(ballot, vote.choice)
            votes.append(
                {"code": vote.tracking_code, "choice": keys, "organisation": vote.organisation_id}
            )
    return sorted(votes, key=lambda vote: vote["code"])


def _describe_paper(ballot: Ballot, outcome: Outcome) -> dict[str, Any] | None:
    paper = ballot.paper_count
    if paper is None:
        return None
    totals = []
    if not outcome.is_withheld:
        for choice, papers in sorted(paper.totals.items()):
            totals.append({"choice": selected_keys(ballot, choice), "count": papers})
    return {"issued": paper.issued, "invalid": paper.invalid, "totals": totals}


def describe_result(outcome: Outcome) -> dict[str, Any]:
    """Return the file's "result"."""
    pairwise: dict[str, dict[str, int]] = {}
    for (first, second), voters in outcome.pairwise.items():
        pairwise.setdefault(first, {})[second] = voters
    return {
        "verdict": outcome.verdict.value,
        "eligible": outcome.eligible,
        "took_part": outcome.took_part,
        "quorum": outcome.quorum,
        "needed": outcome.needed,
        "tallies": dict(outcome.tallies),
        "winners": list(outcome.winners),
        "leaders": list(outcome.leaders),
        "tied": list(outcome.tied),
        "order": [list(place) for place in outcome.order],
        "pairwise": pairwise,
    }


def recount_ballot_file(data: bytes) -> dict[str, Any]:
    """Parse an untrusted file, recount it and return its content.

    Raises:
        BallotFileError: If the file is damaged, or its result does not follow from its votes.
    """
    content = _parse(data)
    ballot = _read_ballot(content)
    roll = content["roll"]
    roll_ids = {entry["id"] for entry in roll}
    _require(roll and len(roll_ids) == len(roll), "the roll is empty or repeats")
    has_hand_totals = not ballot.is_secret and content.get("paper") is not None
    if ballot.is_on_paper or has_hand_totals:
        choices, took_part = _read_totals(ballot, content)
    else:
        choices, took_part = _read_votes(ballot, content)
    outcome = count_choices(ballot, choices, eligible=len(roll), took_part=took_part)
    for name, value in describe_result(outcome).items():
        is_same = digest(content["result"].get(name)) == digest(value)
        _require(is_same, f"result.{name} differs from the recount, which gives {value!a}")
    return content


def _require(condition: object, problem: str) -> None:
    if not condition:
        raise BallotFileError(problem)


def _parse(data: bytes) -> dict[str, Any]:
    _require(len(data) <= MAX_FILE_BYTES, "it is too large to be a ballot file")
    try:
        content: dict[str, Any] = json.loads(data.decode(), object_pairs_hook=_unique_fields)
        digest(content)  # fails now if it is nested too deeply to be compared
    except (ValueError, RecursionError):
        raise BallotFileError("it is not valid UTF-8 JSON with unique field names") from None
    _require(type(content) is dict and content.get("format") == FORMAT, "it is not a ballot file")
    _require(content.get("version") == VERSION, f"only format version {VERSION} is supported")
    _check_shape(content, _SHAPE, "")
    return content


def _unique_fields(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """Return the fields of a JSON object, refusing a name that is repeated.

    Programs disagree on which of two equal names wins, so they would count different votes.
    """
    _require(len(dict(pairs)) == len(pairs), "a field is repeated")
    return dict(pairs)


def _check_shape(value: Any, shape: object, path: str) -> None:  # noqa: ANN401 - untrusted JSON
    expected_type = shape if isinstance(shape, type) else type(shape)
    _require(type(value) is expected_type, f"{path} is missing or has the wrong type")
    if isinstance(shape, dict):
        for name, field_shape in shape.items():
            _check_shape(value.get(name), field_shape, f"{path}.{name}".lstrip("."))
    elif isinstance(shape, list):
        for index, item in enumerate(value):
            _check_shape(item, shape[0], f"{path}[{index}]")
    elif shape is int:
        _require(0 <= value <= _MAX_NUMBER, f"{path} is out of range")


def _read_ballot(content: Mapping[str, Any]) -> Ballot:
    rules = content["rules"]
    try:
        ballot = Ballot(
            question="",
            kind=BallotKind(rules["kind"]),
            options=tuple(Option(option["key"], option["title"]) for option in content["options"]),
            seats=rules["seats"],
            max_marks=rules["max_marks"],
            procedure=Procedure(rules["procedure"]),
            terms=VotingTerms(
                QuorumRule(rules["quorum"]),
                Threshold(rules["threshold"]),
                ThresholdBase(rules["base"]),
                LegalForce(rules["legal_force"]),
            ),
        )
    except ValueError:
        raise BallotFileError("rules has an unknown value") from None
    if ballot.kind is BallotKind.MOTION:
        _require(not ballot.options, "wrong option count")
    else:
        _require(0 < len(ballot.options) <= MAX_OPTIONS, "wrong option count")
    _require(len(set(ballot.keys)) == len(ballot.keys), "an option key is repeated")
    return ballot


def _read_choice(ballot: Ballot, keys: list[str], path: str) -> str:
    try:
        choice = choice_from_keys(ballot, keys)
        check_choice(ballot, choice)
    except (ValueError, Refusal):
        raise BallotFileError(f"{path} is not a valid choice") from None
    _require(sorted(selected_keys(ballot, choice)) == sorted(keys), f"{path} is not a valid choice")
    return choice


def _read_votes(ballot: Ballot, content: Mapping[str, Any]) -> tuple[Counter[str], int]:
    """Return how often each choice was cast, and how many organisations took part."""
    votes = content["votes"]
    roll = content["roll"]
    voter_ids = sorted(entry["id"] for entry in roll if entry["voted"])
    _require(content.get("paper") is None, "an electronic ballot has paper totals")
    took_part = sum(entry["voted"] or entry["present"] for entry in roll)
    is_withheld = ballot.is_secret and not votes and not content["result"].get("tallies")
    if is_withheld:
        return Counter({ABSTAIN: len(voter_ids)}), took_part  # only their number counts
    _require(len({vote["code"] for vote in votes}) == len(votes), "a tracking code is repeated")
    _require(len(votes) == len(voter_ids), "the numbers of votes and of voters differ")
    if not ballot.is_secret:
        _check_shape(votes, [{"organisation": int}], "votes")
        is_one_each = sorted(vote["organisation"] for vote in votes) == voter_ids
        _require(is_one_each, "the votes do not match the voters on the roll")
    choices = Counter[str]()
    for index, vote in enumerate(votes):
        choice = _read_choice(ballot, vote["choice"], f"votes[{index}]")
        choices[choice] += 1
    return choices, took_part


def _read_totals(ballot: Ballot, content: Mapping[str, Any]) -> tuple[Counter[str], int]:
    """Return the total of each choice, and how many organisations took part."""
    _check_shape(content.get("paper"), _PAPER_SHAPE, "paper")
    _require(not content["votes"], "a ballot with paper totals has electronic votes")
    paper = content["paper"]
    choices = Counter[str]()
    for index, total in enumerate(paper["totals"]):
        choice = _read_choice(ballot, total["choice"], f"paper.totals[{index}]")
        choices[choice] += total["count"]
    _require(paper["issued"] <= len(content["roll"]), "there are more papers than voters")
    took_part = paper["issued"]
    if not ballot.is_on_paper:
        took_part = sum(entry["present"] for entry in content["roll"])
        _require(paper["issued"] <= took_part, "there are more hands than voters present")
    valid_papers = paper["issued"] - paper["invalid"]
    marks_per_paper = 1
    if ballot.has_selection and ballot.kind is not BallotKind.RANKING:
        marks_per_paper = ballot.max_marks
    largest_total = max(choices.values(), default=0)
    is_possible = (
        largest_total <= valid_papers and choices.total() <= valid_papers * marks_per_paper
    )
    _require(is_possible, "the totals exceed the valid papers")
    return choices, took_part
