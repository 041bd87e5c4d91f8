"""The files that a ballot's record type serves."""

from __future__ import annotations

from bot.features.assembly.models import Ballot
from bot.features.assembly.operations import integrity
from bot.framework.request import Context
from bot.framework.screen import TextFile
from bot.lib.refusal import Refusal

FILE = "file"
_FILE_NAME = "ballot-{number}.json"


def ballot_file(context: Context, ballot: Ballot) -> TextFile:
    """Return the file from which anybody can recount the ballot.

    Raises:
        Refusal: If the ballot is not counted yet, or differs from the journal.
    """
    if not ballot.verdict:
        raise Refusal("ballot-file-not-yet")
    if integrity.verify(context, ballot.id):
        raise Refusal("ballot-altered")
    name = _FILE_NAME.format(number=ballot.id)
    return TextFile(name, integrity.ballot_file(context.store, ballot))


DOWNLOADS = {FILE: ballot_file}
