"""The dossier, of which the meetings, decisions and annexed papers are of the past."""

from __future__ import annotations

import re

from bot.framework.request import Request
from bot.plugins.dossier.chapters import decisions
from bot.plugins.dossier.contents import AnnexKind, load_contents
from bot.plugins.dossier.document import render_document
from bot.plugins.dossier.paper import Chapters
from tests.support.past.places import Drawing, Kind, Place, read_content

OF_THE_PRESENT = {"dossier": r"\nПринято по прежним правилам.*"}
"""The note that a body's rules have changed since a decision."""


def draw_papers(request: Request) -> Drawing:
    contents = load_contents(request, request.language)
    chapter = Chapters(contents.translate)
    decisions.add_chapter(chapter, contents)
    annexes = [
        f"{annex.title} {annex.remark}"
        for annex in contents.annexes
        if annex.kind in {AnnexKind.MINUTES, AnnexKind.DOCUMENT}
    ]
    whole = read_content("dossier.docx", render_document(contents, ()))
    return {
        Place(Kind.PAPER, "dossier", "meetings"): "\n".join(
            re.findall(r"'(.*?)'", str(chapter.blocks))
        ),
        Place(Kind.PAPER, "dossier", "annexes"): "\n".join(annexes),
        Place(Kind.PRESENT, "dossier", "whole"): whole,
    }
