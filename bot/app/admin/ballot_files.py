"""Exports the published file of a ballot, and recounts such a file."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from hashlib import sha256
from pathlib import Path
from typing import Any

from bot.app.admin.checks import read_database
from bot.app.admin.exports import write_new_file
from bot.app.verification import request_verification
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.features.assembly.counting.ballot_file import (
    MAX_FILE_BYTES,
    BallotFileError,
    recount_ballot_file,
)
from bot.features.assembly.models import BallotKind
from bot.features.assembly.operations import integrity
from storage.store import Store

RECOUNT_TEMPLATE = """SHA-256 {sha256}
Ballot {number}: {question}
The recount agrees: {verdict}; {took_part} of {eligible} took part
Winners: {winners}
Tied: {tied}
{standings}
Compare the SHA-256 with the ballot's details; its first 8 digits are the result's check code."""


def export_ballot_file(settings: Settings, number: int, file: Path) -> str:
    """Write the file of the ballot with this number and return its SHA-256.

    Raises:
        FatalError: If there is no such file, it differs from the journal or cannot be written.
    """

    def query(store: Store) -> bytes:
        if integrity.find_mismatches(store, number):
            request_verification(settings.data_dir)
            raise FatalError(f"ballot {number} differs from the journal")
        ballot = store.ballots.find(number)
        if ballot is None:
            raise FatalError(f"there is no ballot {number}")
        if not ballot.verdict:
            raise FatalError(f"ballot {number} has no file: it has not been counted")
        return integrity.ballot_file(store, ballot).encode()

    data = read_database(settings, query)
    write_new_file(file, data)
    return sha256(data).hexdigest()


def verify_ballot_file(file: Path) -> dict[str, object]:
    """Recount a ballot file and return the values for RECOUNT_TEMPLATE.

    Raises:
        FatalError: If the file cannot be read or fails verification.
    """
    try:
        with file.open("rb") as stream:
            data = stream.read(MAX_FILE_BYTES + 1)
        content = recount_ballot_file(data)
    except OSError as error:
        raise FatalError(f"{file} cannot be read: {error.strerror}") from None
    except BallotFileError as error:
        raise FatalError(f"{file} fails verification: {error}") from None
    ballot = content["ballot"]
    result = content["result"]
    titles = {option["key"]: _printable(option["title"]) for option in content["options"]}
    if content["rules"]["kind"] == BallotKind.RANKING and result["order"]:
        standings = _describe_order(result, titles)
    else:
        standings = _describe_totals(result, titles)
    return {
        "sha256": sha256(data).hexdigest(),
        "number": ballot["number"],
        "question": _printable(" ".join(ballot["question"].split())),
        "verdict": result["verdict"],
        "took_part": result["took_part"],
        "eligible": result["eligible"],
        "winners": _join_titles(result["winners"], titles),
        "tied": _join_titles(result["tied"], titles),
        "standings": "\n  ".join(standings),
    }


def _describe_order(result: Mapping[str, Any], titles: Mapping[str, str]) -> list[str]:
    lines = ["Order:"]
    for place, keys in enumerate(result["order"], 1):
        options = _join_titles(keys, titles, separator=" = ")
        lines.append(f"{place}. {options}")
    return lines


def _describe_totals(result: Mapping[str, Any], titles: Mapping[str, str]) -> list[str]:
    tallies = result["tallies"]
    if not tallies:
        return ["Totals: withheld, since fewer than a quorum voted"]
    lines = ["Totals:"]
    for key in sorted(tallies, key=tallies.get, reverse=True):
        lines.append(f"{_join_titles([key], titles)}: {tallies[key]}")
    return lines


def _join_titles(keys: Iterable[str], titles: Mapping[str, str], separator: str = "; ") -> str:
    return separator.join(titles.get(key, key) for key in keys) or "none"


def _printable(text: str) -> str:
    """Remove control characters, which a forged file could use to take over the terminal."""
    return "".join(filter(str.isprintable, text))
