"""Writes and recounts the published file of a ballot. docs/ballot-file.md defines the format."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import Any

from bot.ballots.opening.rules import MAX_OPTIONS
from bot.ballots.overview.rules import Ballot, BallotKind, Option, Procedure
from bot.ballots.quorum_and_counting.majorities import (
    DecisionClass,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.ballots.quorum_and_counting.rules import Outcome, PaperCount, outcome_from_choices
from bot.ballots.staff_entries.rules import Review, ReviewState
from bot.ballots.verification.rules import digest
from bot.ballots.voting.rules import Vote, check_is_valid_choice, choice_from_keys, selected_keys
from bot.refusal import Refusal

FORMAT = "veche-ballot"
VERSION = 1
MAX_FILE_BYTES = 10_000_000

_MAX_NUMBER = 10**9
_SHAPE = {
    "ballot": {"number": int, "title": str, "question": str},
    "rules": {
        **dict.fromkeys(("kind", "procedure", "quorum", "threshold", "base", "class"), str),
        **dict.fromkeys(("seats", "max_marks"), int),
    },
    "options": [{"key": str, "title": str}],
    "roll": [{"id": int, "name": str, "present": bool, "voted": bool}],
    "votes": [{"code": str, "choice": [str]}],
    "result": dict,
}
_REVIEW_SHAPE = {"state": str, "entered_by": list, "not_notified": [str], "disputed_by": [int]}
_FINAL_REVIEW_STATES = {
    ReviewState.AGREED,
    ReviewState.CONFIRMED,
    ReviewState.UPHELD,
    ReviewState.ALONE,
}
_PAPER_SHAPE = {"issued": int, "invalid": int, "totals": [{"choice": [str], "count": int}]}


class BallotFileError(ValueError):
    """Says in English why a file is damaged or does not add up. Never quotes the file."""


@dataclass(frozen=True)
class BallotRecords:
    """Everything from which a closed ballot is counted."""

    names: Mapping[int, str]
    """The roll: names at the closing, by organisation id."""
    present_ids: Collection[int]
    votes: Sequence[Vote]
    """The current votes; in a secret ballot they only say who voted."""
    secret_choices: Mapping[str, str]
    """By tracking code."""
    totals: PaperCount | None
    """Of a paper ballot."""
    review: Review = field(default_factory=Review)


def write_ballot_file(ballot: Ballot, records: BallotRecords, outcome: Outcome) -> str:
    """Return the file's text. Equal records give equal text, whatever the order of voting."""
    votes: list[dict[str, Any]] = [
        {"code": code, "choice": selected_keys(ballot, choice)}
        for code, choice in records.secret_choices.items()
    ]
    votes += [
        {
            "code": vote.tracking_code,
            "choice": selected_keys(ballot, vote.choice),
            "organisation": vote.organisation_id,
            "entered_by_staff": vote.manual_source or None,
        }
        for vote in records.votes
        if not ballot.is_secret
    ]
    voter_ids, count = {vote.organisation_id for vote in records.votes}, records.totals
    content = {
        "format": FORMAT,
        "version": VERSION,
        "ballot": {
            "number": ballot.number,
            "title": ballot.title,
            "question": ballot.question,
            "at_meeting": ballot.meeting_id is not None,
            "opened_at": _format_time(ballot.opens_at),
            "closed_at": _format_time(ballot.closed_at),
        },
        "rules": {
            "kind": ballot.kind,
            "procedure": ballot.procedure,
            "quorum": ballot.terms.quorum,
            "threshold": ballot.terms.threshold,
            "base": ballot.terms.whole,
            "class": ballot.terms.decision_class,
            "seats": ballot.seats,
            "max_marks": ballot.max_marks,
        },
        "options": [{"key": option.key, "title": option.title} for option in ballot.options],
        "roll": [
            {"id": id_, "name": name, "present": id_ in records.present_ids, "voted": voted}
            for id_, name in sorted(records.names.items())
            for voted in [id_ in voter_ids]
        ],
        "votes": sorted(votes, key=lambda vote: vote["code"]),
        "paper": count
        and {
            "issued": count.issued,
            "invalid": count.invalid,
            "totals": [
                {"choice": selected_keys(ballot, choice), "count": papers}
                for choice, papers in sorted(count.totals.items())
            ],
        },
        "result": describe_result(outcome),
        "review": _describe_review(records.review),
    }
    return json.dumps(content, ensure_ascii=False, indent=1) + "\n"


def _describe_review(review: Review) -> dict[str, Any] | None:
    if review.state is None:
        return None
    return {
        "state": review.state,
        "entered_by": list(review.authors),
        "reviewer": review.reviewer,
        "not_notified": list(review.not_notified),
        "disputed_by": sorted({entry.organisation_id for entry in review.disputes}),
    }


def _format_time(at: datetime | None) -> str | None:
    return at.astimezone(UTC).isoformat() if at else None


def describe_result(outcome: Outcome) -> dict[str, Any]:
    """Return the file's "result". The journal commits to it, so it must never change shape."""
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
    is_electronic = content["rules"]["procedure"] in {Procedure.OPEN, Procedure.SECRET}
    choices, took_part = (_read_votes if is_electronic else _read_totals)(ballot, content)
    outcome = outcome_from_choices(ballot, choices, eligible=len(roll), took_part=took_part)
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
    if content.get("review") is not None:
        _check_shape(content["review"], _REVIEW_SHAPE, "review")
        _require(content["review"]["state"] in _FINAL_REVIEW_STATES, "review.state is unknown")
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
        kind = BallotKind(rules["kind"])
        terms = VotingTerms(
            QuorumRule(rules["quorum"]),
            Threshold(rules["threshold"]),
            ThresholdBase(rules["base"]),
            DecisionClass(rules["class"]),
        )
    except ValueError:
        raise BallotFileError("rules has an unknown value") from None
    procedures = {Procedure.OPEN, Procedure.SECRET, Procedure.PAPER}
    _require(rules["procedure"] in procedures, "rules.procedure is unknown")
    options = tuple(Option(option["key"], option["title"]) for option in content["options"])
    ballot = Ballot(title="", question="", kind=kind, options=options, terms=terms)
    ballot = replace(ballot, seats=rules["seats"], max_marks=rules["max_marks"])
    is_motion = kind is BallotKind.FOR_AGAINST
    _require(not options if is_motion else 1 < len(options) <= MAX_OPTIONS, "wrong option count")
    _require(len(set(ballot.choices)) == len(ballot.choices), "an option key is repeated")
    return ballot


def _read_choice(ballot: Ballot, keys: list[str], path: str) -> str:
    try:
        choice = choice_from_keys(ballot, keys)
        check_is_valid_choice(ballot, choice)
    except (ValueError, Refusal):
        raise BallotFileError(f"{path} is not a valid choice") from None
    _require(sorted(selected_keys(ballot, choice)) == sorted(keys), f"{path} is not a valid choice")
    return choice


def _read_votes(ballot: Ballot, content: Mapping[str, Any]) -> tuple[Counter[str], int]:
    votes, roll = content["votes"], content["roll"]
    voter_ids = sorted(entry["id"] for entry in roll if entry["voted"])
    _require(content.get("paper") is None, "an electronic ballot has paper totals")
    _require(len({vote["code"] for vote in votes}) == len(votes), "a tracking code is repeated")
    _require(len(votes) == len(voter_ids), "the numbers of votes and of voters differ")
    if content["rules"]["procedure"] == Procedure.OPEN:
        _check_shape(votes, [{"organisation": int}], "votes")
        is_one_each = sorted(vote["organisation"] for vote in votes) == voter_ids
        _require(is_one_each, "the votes do not match the voters on the roll")
    choices = Counter(
        _read_choice(ballot, vote["choice"], f"votes[{index}]") for index, vote in enumerate(votes)
    )
    return choices, sum(entry["voted"] or entry["present"] for entry in roll)


def _read_totals(ballot: Ballot, content: Mapping[str, Any]) -> tuple[Counter[str], int]:
    _check_shape(content.get("paper"), _PAPER_SHAPE, "paper")
    _require(not content["votes"], "a ballot with paper totals has electronic votes")
    paper, choices = content["paper"], Counter[str]()
    for index, total in enumerate(paper["totals"]):
        choices[_read_choice(ballot, total["choice"], f"paper.totals[{index}]")] += total["count"]
    valid = paper["issued"] - paper["invalid"]
    is_marked = ballot.has_selection and ballot.kind is not BallotKind.RANKED
    most = valid * (ballot.max_marks if is_marked else 1)
    _require(paper["issued"] <= len(content["roll"]), "there are more papers than voters")
    is_possible = max(choices.values(), default=0) <= valid and choices.total() <= most
    _require(is_possible, "the totals exceed the valid papers")
    return choices, paper["issued"]
