"""The dossier's Word file: title page, summary, contents, chapters, annexes and signature."""

from __future__ import annotations

from collections.abc import Callable, Collection

from bot.features.dossier import summary
from bot.features.dossier.chapters import (
    bodies,
    connectedness,
    decisions,
    participants,
    projects,
    roadmap,
)
from bot.features.dossier.contents import Annex, Contents
from bot.lib.reports import render_process
from bot.lib.reports.docx_model import (
    Block,
    ContentsEntry,
    Document,
    Paragraph,
    Signature,
    Style,
    paragraph,
)
from bot.lib.reports.paper import Chapters


def render_document(contents: Contents, missing: Collection[Annex]) -> bytes:
    """Return the DOCX file. Blocks, and may raise RenderError.

    `missing` are the annexes that the archive lacks a file of.
    """
    translate = contents.translate
    chapters = Chapters(translate)
    _add(participants.add_chapter, chapters, contents)
    bodies_number = _add(bodies.add_chapter, chapters, contents)
    _add(decisions.add_chapter, chapters, contents)
    connectedness_number = _add(connectedness.add_chapter, chapters, contents)
    _add(projects.add_chapter, chapters, contents)
    _add(roadmap.add_chapter, chapters, contents)
    numbers = summary.ChapterNumbers(bodies_number, connectedness_number)

    summary_entry = ContentsEntry(translate("dossier-summary"), "summary")
    annexes_entry = ContentsEntry(translate("dossier-annexes"), "annexes")
    blocks = _title_page(contents)
    blocks.append(_heading(summary_entry, starts_page=True))
    blocks += summary.list_blocks(contents, numbers)
    blocks.append(Paragraph((translate("dossier-contents"),), Style.CHAPTER, starts_page=True))
    blocks += [summary_entry, *chapters.contents]
    if contents.annexes:
        blocks.append(annexes_entry)
    blocks += chapters.blocks
    if contents.annexes:
        blocks.append(_heading(annexes_entry))
        blocks += _list_annexes(contents, missing)
    blocks.append(Signature(contents.profile.signer_post, contents.profile.signer_name))

    cluster = contents.letterhead.cluster
    language = translate("doc-language")
    document = Document(tuple(blocks), contents.name, cluster, language, contents.today)
    return render_process.render(document)


def _add(
    add_chapter: Callable[[Chapters, Contents], None], chapters: Chapters, contents: Contents
) -> int | None:
    """Add a chapter and return its number, or None if it has no data."""
    number = len(chapters.contents) + 1
    add_chapter(chapters, contents)
    if len(chapters.contents) < number:
        return None
    return number


def _heading(entry: ContentsEntry, *, starts_page: bool = False) -> Paragraph:
    return Paragraph((entry.text,), Style.CHAPTER, starts_page=starts_page, bookmark=entry.bookmark)


def _title_page(contents: Contents) -> list[Block]:
    title, time = contents.title
    return [
        *contents.letterhead.blocks,
        paragraph(title.upper(), style=Style.COVER_TITLE),
        paragraph(time, style=Style.COVER_LINE),
    ]


def _list_annexes(contents: Contents, missing: Collection[Annex]) -> list[Block]:
    blocks: list[Block] = []
    for annex in contents.annexes:
        title = f"{annex.title} {annex.remark}".strip()
        if annex in missing:
            title = contents.translate("dossier-sent-separately", title=title)
        blocks.append(paragraph(title.removesuffix(".") + ".", style=Style.ANNEXES))
    return blocks
