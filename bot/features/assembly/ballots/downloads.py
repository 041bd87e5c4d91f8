"""The files that a ballot's record type serves."""

from __future__ import annotations

from bot.features.assembly.models import Ballot
from bot.features.assembly.operations import integrity
from bot.framework.request import Context
from bot.framework.screen import TextFile
from bot.lib.refusal import Refusal

FILE = "file"


def ballot_file(context: Context, ballot: Ballot) -> TextFile:
    """Return the file from which anybody can recount the ballot.

    Raises:
        Refusal: If the ballot is not counted yet, or differs from the journal.
    """
    if not ballot.verdict:
        raise Refusal("ballot-file-not-yet")
    if integrity.find_mismatches(context.store, ballot.id):
        raise Refusal("ballot-altered")
    return TextFile(f"ballot-{ballot.id}.json", integrity.ballot_file(context.store, ballot))


DOWNLOADS = {FILE: ballot_file}
