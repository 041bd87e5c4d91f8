"""The dossier's Word file: title page, summary, contents, chapters, annexes and signature."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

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
from bot.plugins.dossier import summary
from bot.plugins.dossier.chapters import (
    bodies,
    connectedness,
    decisions,
    participants,
    projects,
    roadmap,
)
from bot.plugins.dossier.contents import Annex, Contents
from bot.plugins.dossier.formalisation import ChapterNumbers
from bot.plugins.dossier.page_fit import estimate_pages
from bot.plugins.dossier.paper import Chapters, describe_preparer

_CHAPTERS = (
    (participants, "cover-topic-participants"),
    (bodies, "cover-topic-bodies"),
    (decisions, "cover-topic-decisions"),
    (connectedness, "cover-topic-connectedness"),
    (projects, "cover-topic-projects"),
    (roadmap, "cover-topic-roadmap"),
)
"""The module of each chapter, in order, with the locale key of its topic on the title page."""

MAX_TOPICS_IN_ONE_LINE = 3
MAX_ANNEXES_KEPT_TOGETHER = 15
MIN_CHAPTERS_FOR_CONTENTS = 3
MIN_SUMMARY_PAGES = 0.5
"""A shorter summary does not get a page to itself."""


def render_document(contents: Contents, missing: Collection[Annex]) -> bytes:
    """Return the DOCX file. Blocks, and may raise RenderError.

    `missing` are the annexes that the archive lacks a file of.
    """
    translate = contents.translate
    chapters = Chapters(translate)
    numbers = {}
    topics = []
    for module, topic_key in _CHAPTERS:
        number = len(chapters.contents) + 1
        module.add_chapter(chapters, contents)
        if len(chapters.contents) == number:
            numbers[module] = number
            topics.append(translate(topic_key))

    summary_entry = ContentsEntry(translate("dossier-summary"), "summary")
    cited = ChapterNumbers(numbers.get(bodies), numbers.get(connectedness))
    heading = replace(_heading(summary_entry), starts_page=True)
    summary_blocks = summary.list_blocks(contents, heading, cited)

    entries = [summary_entry, *chapters.contents]
    body = list(chapters.blocks)
    if contents.annexes:
        entries.append(ContentsEntry(translate("dossier-annexes"), "annexes"))
        body += [_heading(entries[-1]), *_list_annexes(contents, missing)]
    if len(chapters.contents) >= MIN_CHAPTERS_FOR_CONTENTS:
        body = [paragraph(translate("dossier-contents"), style=Style.CHAPTER), *entries, *body]
    has_own_page = estimate_pages(summary_blocks) >= MIN_SUMMARY_PAGES
    if has_own_page and body and isinstance(body[0], Paragraph):
        body[0] = replace(body[0], starts_page=True)

    blocks = (*_title_page(contents, topics), *summary_blocks, *body, _signature(contents))
    cluster = contents.letterhead.cluster
    document = Document(blocks, contents.name, cluster, translate("doc-language"), contents.today)
    return render_process.render(document)


def _heading(entry: ContentsEntry) -> Paragraph:
    return Paragraph((entry.text,), Style.CHAPTER, bookmark=entry.bookmark)


def _title_page(contents: Contents, topics: Sequence[str]) -> list[Block]:
    title, time = contents.title
    blocks = contents.letterhead.blocks
    if contents.profile.addressee:
        blocks.append(paragraph(contents.profile.addressee, style=Style.ADDRESSEE))
    blocks.append(paragraph(title.upper(), style=Style.COVER_TITLE))
    if len(topics) > 1:
        blocks.append(paragraph(_join_topics(contents, topics), style=Style.COVER_LINE))
    blocks.append(paragraph(time, style=Style.COVER_LINE))
    blocks.append(paragraph(str(contents.today.year), style=Style.COVER_FOOT))
    blocks.append(paragraph(style=Style.GAP))  # a frame stands on the page of the next paragraph
    return blocks


def _join_topics(contents: Contents, topics: Sequence[str]) -> str:
    """Return a sentence. A long one is broken after a comma, into lines of a similar length."""
    first = ", ".join(topics[:-1])
    if len(topics) > MAX_TOPICS_IN_ONE_LINE:
        first = ", ".join(topics[:-2]) + ",\n" + topics[-2]
    return contents.translate("cover-topics", first=first, last=topics[-1]).capitalize()


def _signature(contents: Contents) -> Signature:
    return Signature(
        contents.profile.signer_post,
        contents.profile.signer_name,
        date_line=contents.translate("dossier-signing-date"),
        preparer=describe_preparer(
            contents.preparer, contents.letterhead.email, contents.translate
        ),
    )


def _list_annexes(contents: Contents, missing: Collection[Annex]) -> list[Block]:
    """Return the list. A short one stays on one page with the signature."""
    is_short = len(contents.annexes) <= MAX_ANNEXES_KEPT_TOGETHER
    blocks: list[Block] = []
    for annex in contents.annexes:
        title = f"{annex.title} {annex.remark}".strip()
        if annex in missing:
            title = contents.translate("dossier-sent-separately", title=title)
        sentence = title.removesuffix(".") + "."
        blocks.append(paragraph(sentence, style=Style.ANNEXES, keep_with_next=is_short))
    return blocks
