"""The summary of the dossier: one page for a reader who will read nothing else."""

from __future__ import annotations

from dataclasses import dataclass

from bot.features.dossier.contents import Contents
from bot.lib.reports.docx_model import Block
from bot.lib.reports.paper import typed_prose


@dataclass(frozen=True)
class ChapterNumbers:
    """The chapters that the summary cites. One that is not printed has None."""

    bodies: int | None
    connectedness: int | None


def list_blocks(contents: Contents, _numbers: ChapterNumbers) -> list[Block]:
    """Return what stands under the summary's heading."""
    return typed_prose(contents.profile.about) + typed_prose(contents.profile.proposals)
