"""The chapter on the meetings and their decisions."""

from __future__ import annotations

from bot.plugins.dossier.contents import AnnexKind, Contents
from bot.plugins.dossier.decision_table import decision_table, describe_counts, describe_omissions
from bot.plugins.dossier.paper import Chapters


def add_chapter(chapters: Chapters, contents: Contents) -> None:
    translate = contents.translate
    proceedings = contents.proceedings
    if not proceedings.meetings:
        return
    chapters.start(translate("proceedings-chapter"))
    counts = describe_counts(proceedings, translate)
    annexes = contents.cite_annexes(AnnexKind.MINUTES)
    table = decision_table(proceedings, translate)

    if table is None:
        if annexes:
            count = len(contents.minutes)
            counts += " " + translate("proceedings-annexed", count=count, annexes=annexes)
        chapters.add_prose(counts)
    else:
        caption = translate("proceedings-table")
        if annexes:
            caption += f" ({annexes})"
        chapters.add_lead(counts)
        chapters.add_table(caption, table)
    chapters.add_remark(describe_omissions(proceedings, translate))
