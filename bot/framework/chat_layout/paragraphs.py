"""Writes blocks as the paragraphs of a chat message, each with its place."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.framework.block_text import bold, figure_text, list_lines
from bot.framework.chat_layout.lists import has_buttons, list_text
from bot.framework.i18n import escape_user_text, html_to_plain_text
from bot.framework.rendered import RenderedBlock, RenderedButton
from bot.framework.screen import Look, Placement
from bot.lib.parsing.text import join_filled
from bot.lib.plain_dataclasses import replace

BAR_CHARS = 8
"""The length of a bar that is drawn with characters."""
_MAX_NEWS_CHARS = 76
"""A longer text above a title is an explanation, and is not set in bold."""


@dataclass(frozen=True)
class Paragraph:
    html: str
    placement: str = Placement.ORDINARY
    is_quoted: bool = False
    is_attached: bool = False
    """Whether it follows the one before without an empty line."""


def list_paragraphs(blocks: Sequence[RenderedBlock]) -> list[Paragraph]:
    """Return the paragraphs in order. The first two lines are the phone's notification."""
    paragraphs: list[Paragraph] = []
    has_title = False
    is_after_bare_title = False
    caption = ""
    for block in blocks:
        is_heading = block.kind == "heading"
        is_background = block.is_aside or block.placement == Placement.FOLDED
        if is_heading and not (has_title or is_background or block.is_quoted):
            paragraphs = _open_with(block, paragraphs)
            has_title = True
            is_after_bare_title = "\n" not in _join_lines(*(each.html for each in paragraphs))
        elif is_heading and not (block.is_quoted or block.rows or block.text):
            caption = bold(block.html)  # it goes wherever the block after it does
        elif html := _block_text(block):
            paragraph = Paragraph(
                _join_lines(caption, html),
                _place(block),
                is_quoted=block.is_quoted,
                is_attached=is_after_bare_title and not caption and _continues_title(block),
            )
            paragraphs.append(paragraph)
            is_after_bare_title = is_heading and "\n" not in html
            caption = ""
        elif block.kind == "table":  # it has no rows on this page
            caption = ""
    return paragraphs


def _continues_title(block: RenderedBlock) -> bool:
    return block.kind in {"text", "figures"} and block.placement != Placement.CLOSING


def _open_with(heading: RenderedBlock, above: Sequence[Paragraph]) -> list[Paragraph]:
    """Put a new thing's title in bold above its facts, or news in bold above the title."""
    opening = [replace(paragraph, placement=Placement.ORDINARY) for paragraph in above]
    if heading.is_excerpt:
        return [replace(news, html=bold(news.html)) for news in opening[:1]] + opening[1:]
    facts = _join_lines(_list_facts(heading), heading.text)
    if len(opening) == 1 and _is_short_news(opening[0].html):
        html = f"{bold(opening.pop().html)}\n{heading.html}\n\n{facts}".rstrip("\n")
    else:
        html = _join_lines(bold(heading.html), facts)
    return [*opening, Paragraph(html)]


def _is_short_news(html: str) -> bool:
    """Whether news leaves room for the title under it. A second bold line does not."""
    return len(html_to_plain_text(html)) <= _MAX_NEWS_CHARS and "\n<b>" not in html


def _list_facts(heading: RenderedBlock) -> str:
    return _join_lines(*(row.cells[0] for row in heading.rows), heading.status)


def _place(block: RenderedBlock) -> str:
    if block.kind == "options":
        return Placement.CLOSING
    if block.placement:
        return block.placement
    if block.kind == "callout" or block.look == Look.CLAUSES:
        return Placement.ORDINARY
    if block.is_aside and not any(map(has_buttons, block.rows)):
        return Placement.FOLDED
    return Placement.ORDINARY


def _block_text(block: RenderedBlock) -> str:
    match block.kind:
        case "heading":
            lines = [bold(block.html), _list_facts(block), block.text]
        case "table" if block.look != Look.CLAUSES:
            lines = [list_text(block)]
        case "options":
            lines = _list_prompt_lines(block)
        case "figures":
            lines = list(_list_figure_lines(block))
        case _:
            lines = list_lines(block)
    return _join_lines(*lines)


def _list_prompt_lines(options: RenderedBlock) -> list[str]:
    """Return the prompt or, once there is an answer, its receipt; then the note."""
    if options.status:
        answer, *rest = options.status.split("\n")
        return [bold(f"✓ {answer}"), *rest, options.text]
    if "<b>" in options.html:  # the prompt itself says what stands out
        return [options.html, options.text]
    if options.html.endswith((".", "?")):
        return [f"{bold(options.html)} {options.text}".rstrip()]
    return [bold(options.html), options.text]


def _list_figure_lines(block: RenderedBlock) -> Iterator[str]:
    """Yield each figure, after its bar unless that is empty. Shares without votes are left out."""
    for figure in block.figures:
        bar = _draw_bar(figure.done, figure.total)
        if block.look == "bars":
            if figure.done or not figure.number.isdecimal():  # a ranking's last place stays
                yield f"{bar} {figure.label} — {bold(figure.number)} {figure.unit}".rstrip()
                yield figure.note
        elif figure.total and figure.done:
            yield f"{bar} {figure_text(block, figure)}"
        else:
            yield figure_text(block, figure)


def _draw_bar(done: int, total: int) -> str:
    """Draw a share as "■■■□□□□□". Rounding never makes a bar empty or full."""
    filled = round(BAR_CHARS * done / max(total, done, 1))
    if 0 < done < total:
        filled = min(max(filled, 1), BAR_CHARS - 1)
    return "■" * filled + "□" * (BAR_CHARS - filled)


def describe_options(
    buttons: Sequence[RenderedButton], numbered_options: Sequence[RenderedButton]
) -> list[Paragraph]:
    """Return the options that became numbers, and the buttons' hints."""
    numbered = []
    for number, option in enumerate(numbered_options, 1):
        label = escape_user_text(option.label)
        if option.is_chosen:
            label = f"<b>✓ {label}</b>"
        numbered.append(f"<b>{number}.</b> {label}")
    hints = []
    for button in buttons:
        if button.hint:
            label = escape_user_text(button.label.removesuffix("."))
            hints.append(f"<b>{label}.</b> {escape_user_text(button.hint)}")
    return [
        Paragraph(_join_lines(*numbered)),
        Paragraph(_join_lines(*hints), Placement.FOLDED),
    ]


def _join_lines(*lines: str) -> str:
    return join_filled("\n", lines)
