"""Writes and recounts the published file of a ballot. docs/ballot-file.md defines the format."""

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
        **dict.fromkeys(("kind", "procedure", "quorum", "threshold", "base", "legal_force"), str),
        **dict.fromkeys(("seats", "max_marks"), int),
    },
    "options": [{"key": str, "title": str}],
    "roll": [{"id": int, "name": str, "present": bool, "voted": bool}],
    "votes": [{"code": str, "choice": [str]}],
    "result": dict,
}
_PAPER_SHAPE = {"issued": int, "invalid": int, "totals": [{"choice": [str], "count": int}]}


class BallotFileError(ValueError):
    """Says in English why a file is damaged or does not add up. Never quotes the file."""


def digest(value: object) -> str:
    """Return the hex SHA-256 of JSON data, which may also contain aware datetimes."""
    text = json.dumps(value, sort_keys=True, default=_format_time)
    return sha256(text.encode()).hexdigest()


def file_sha256(content: str) -> str:
    return sha256(content.encode()).hexdigest()


def check_code(hex_sha256: str) -> str:
    """Return the short form of a file's hash that a result shows, such as "3FA9-0C71"."""
    return f"{hex_sha256[:4]}-{hex_sha256[4:8]}".upper()


def write_ballot_file(ballot: Ballot, box: BallotBox) -> str:
    """Return the file of a counted ballot. Equal votes give equal text, whatever their order.

    Nothing in it changes when the result becomes final. A withheld outcome has no choices.
    """
    outcome, paper, terms = count_box(ballot, box), ballot.paper_count, ballot.terms
    votes: list[dict[str, Any]] = [
        {"code": code, "choice": selected_keys(ballot, choice)}
        for code, choice in box.secret_choices.items()
    ]
    votes += [
        {
            "code": vote.tracking_code,
            "choice": selected_keys(ballot, vote.choice),
            "organisation": vote.organisation_id,
        }
        for vote in box.votes.values()
        if not ballot.is_secret
    ]
    totals = [
        {"choice": selected_keys(ballot, choice), "count": papers}
        for choice, papers in sorted(paper.totals.items() if paper else ())
    ]
    if outcome.is_withheld:
        votes, totals = [], []
    roll = sorted(box.roll, key=lambda entry: entry.organisation_id)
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
        "roll": [
            {
                "id": entry.organisation_id,
                "name": entry.name,
                "present": entry.is_present,
                "voted": vote is not None,
                "source": vote and vote.source,
            }
            for entry in roll
            if not entry.is_left_out
            for vote in [box.votes.get(entry.organisation_id)]
        ],
        "left_out": [
            {"id": entry.organisation_id, "name": entry.name, "reason": ballot.left_out_reason}
            for entry in roll
            if entry.is_left_out
        ],
        "votes": sorted(votes, key=lambda vote: vote["code"]),
        "paper": paper and {"issued": paper.issued, "invalid": paper.invalid, "totals": totals},
        "result": describe_result(outcome),
    }
    return json.dumps(content, ensure_ascii=False, indent=1) + "\n"


def _format_time(at: datetime | None) -> str | None:
    return at.astimezone(UTC).isoformat() if at else None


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
    ballot, roll = _read_ballot(content), content["roll"]
    _require(len({entry["id"] for entry in roll}) == len(roll) > 0, "the roll is empty or repeats")
    choices, took_part = (_read_totals if ballot.is_on_paper else _read_votes)(ballot, content)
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
    """Programs disagree on which of two equal names wins, so they would count different votes."""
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
    count = len(ballot.options)
    is_motion = ballot.kind is BallotKind.MOTION
    _require(not count if is_motion else 0 < count <= MAX_OPTIONS, "wrong option count")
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
    votes, roll = content["votes"], content["roll"]
    voter_ids = sorted(entry["id"] for entry in roll if entry["voted"])
    _require(content.get("paper") is None, "an electronic ballot has paper totals")
    took_part = sum(entry["voted"] or entry["present"] for entry in roll)
    if ballot.is_secret and not votes and not content["result"].get("tallies"):
        return Counter({ABSTAIN: len(voter_ids)}), took_part  # withheld: only their number counts
    _require(len({vote["code"] for vote in votes}) == len(votes), "a tracking code is repeated")
    _require(len(votes) == len(voter_ids), "the numbers of votes and of voters differ")
    if not ballot.is_secret:
        _check_shape(votes, [{"organisation": int}], "votes")
        is_one_each = sorted(vote["organisation"] for vote in votes) == voter_ids
        _require(is_one_each, "the votes do not match the voters on the roll")
    choices = Counter(
        _read_choice(ballot, vote["choice"], f"votes[{index}]") for index, vote in enumerate(votes)
    )
    return choices, took_part


def _read_totals(ballot: Ballot, content: Mapping[str, Any]) -> tuple[Counter[str], int]:
    _check_shape(content.get("paper"), _PAPER_SHAPE, "paper")
    _require(not content["votes"], "a ballot with paper totals has electronic votes")
    paper, choices = content["paper"], Counter[str]()
    for index, total in enumerate(paper["totals"]):
        choices[_read_choice(ballot, total["choice"], f"paper.totals[{index}]")] += total["count"]
    valid = paper["issued"] - paper["invalid"]
    is_marked = ballot.has_selection and ballot.kind is not BallotKind.RANKING
    most = valid * (ballot.max_marks if is_marked else 1)
    _require(paper["issued"] <= len(content["roll"]), "there are more papers than voters")
    is_possible = max(choices.values(), default=0) <= valid and choices.total() <= most
    _require(is_possible, "the totals exceed the valid papers")
    return choices, paper["issued"]
