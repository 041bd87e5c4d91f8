"""Renders screens as emails: subject, plain text and HTML, with buttons as links."""

from __future__ import annotations

import html
import re
from collections.abc import Callable
from dataclasses import dataclass, replace

from bot.features.home.callbacks import ShowMenu
from bot.framework.block_text import lay_out_hints, list_lines, list_table_lines, row_text
from bot.framework.rendered import RenderedBlock, RenderedButton, RenderedScreen
from bot.framework.screen import ButtonKind, Look
from bot.lib.parsing.rich_text import html_to_text_with_urls, sanitise_html, strip_html

MAX_SUBJECT_CHARS = 120
"""Enough for a usual question after "Reminder:"."""
MIN_SUBJECT_CHARS = 25
_KIND_ORDER: list[str] = [*ButtonKind]
_CONTAINER_STYLE = "font-family: sans-serif; font-size: 16px; line-height: 1.5"
_BODY_STYLE = "white-space: pre-line; margin: 0 0 20px"
_BUTTON_STYLE = (
    "display: inline-block; padding: 8px 14px; border: 1px solid #14664f; border-radius: 6px; "
    "margin: 0 8px 8px 0; color: #14664f; text-decoration: none"
)
_PRIMARY_STYLE = f"{_BUTTON_STYLE}; background: #14664f; color: #fff; font-weight: bold"
_LINK_STYLE = "display: inline-block; padding: 8px 0; margin: 0 20px 0 0; color: #14664f"
_FOOTER_STYLE = "color: #666; font-size: 14px; margin: 24px 0 0"


@dataclass(frozen=True)
class Attachment:
    name: str
    content: bytes
    media_type: str = "application/octet-stream"


@dataclass(frozen=True)
class OutgoingEmail:
    subject: str
    text: str
    html: str = ""
    """Empty for a plain-text email."""
    message_id: str = ""
    """Local part of the Message-ID, the same on every retry; "" to generate one."""
    in_reply_to: str = ""
    """The local part of one of our ids, a foreign id in angle brackets, or empty."""
    attachments: tuple[Attachment, ...] = ()
    unsubscribe_url: str = ""
    is_auto_reply: bool = False
    """Whether to label it like an absence notice, which the bot ignores in its own mailbox."""


def render_email(
    rendered: RenderedScreen,
    *,
    to_url: Callable[[str], str],
    footer: str,
    preface: str = "",
    stop: RenderedButton | None = None,
) -> OutgoingEmail:
    """Render a screen as subject, text and HTML; `to_url` turns callback data into a link.

    `preface` is HTML placed above the body. Below it come the plain-text `footer` and `stop`, the
    link that stops the mail. Both versions have the same words, so that a quotation of either is
    recognised.
    """
    paragraphs = [preface]
    # The question stands last, right above the links that answer it.
    for block in sorted(rendered.blocks, key=lambda block: block.kind == "options"):
        paragraphs.append("\n".join(_block_lines(block, to_url)))
    loose_actions = [action for action in rendered.actions if not action.is_in_block]
    paragraphs.append(lay_out_hints(loose_actions))
    body = "\n\n".join(paragraph for paragraph in paragraphs if paragraph)

    link_lines = []
    buttons_html = ""
    has_answers = any(action.kind == ButtonKind.OPTION for action in rendered.actions)
    for group in _group_actions(rendered):
        buttons_html += "<div>"
        for action in group:
            url = action.url or to_url(action.data)
            link_lines.append(f"{action.label}: {url}")
            buttons_html += _button_html(action, url, has_answers=has_answers)
        buttons_html += "</div>"
        link_lines.append("")

    unsubscribe_url = ""
    footer_html = html.escape(footer)
    if stop:
        footer += f"\n{stop.label}: {stop.url}"
        footer_html += f'<br><a href="{html.escape(stop.url)}">{html.escape(stop.label)}</a>'
        unsubscribe_url = stop.url

    text = "\n\n".join([html_to_text_with_urls(body), "\n".join(link_lines), footer])
    text = re.sub(r"\n{3,}", "\n\n", text).strip()
    html_body = _layout_html(sanitise_html(body), buttons_html, footer_html)
    return OutgoingEmail(_subject(rendered), text, html_body, unsubscribe_url=unsubscribe_url)


def _subject(rendered: RenderedScreen) -> str:
    """Return the title after its eyebrow: a question alone does not say that it is a ballot."""
    title = rendered.title
    if rendered.heading and rendered.heading.eyebrow:
        title = f"{rendered.heading.eyebrow} · {title}"
    opening = (block.html for block in rendered.body[:2] if block.kind == "text")
    return derive_subject("\n".join([title, *opening]))


def _group_actions(rendered: RenderedScreen) -> list[list[RenderedButton]]:
    """Return the answers and then the other actions, without the chat's navigation."""
    answers = []
    others = []
    for action in sorted(rendered.actions, key=_position_of_kind):
        if action.kind in {ButtonKind.LEADING, ButtonKind.OPTION}:
            answers.append(action)
        elif action.data != ShowMenu.TAG and action.kind != ButtonKind.TAB:
            others.append(action)
    return [group for group in (answers, others) if group]


def _position_of_kind(button: RenderedButton) -> int:
    return _KIND_ORDER.index(button.kind)


def _block_lines(block: RenderedBlock, to_url: Callable[[str], str]) -> list[str]:
    """Return lines of HTML. A table becomes a list with all its columns, links and buttons."""
    if block.kind != "table" or block.look == Look.CLAUSES:
        return list_lines(block, has_bars=False)

    def link(button: RenderedButton) -> str:
        url = button.url or to_url(button.data)
        return f'<a href="{html.escape(url)}">{html.escape(button.label, quote=False)}</a>'

    items = []
    for row in block.rows:
        title, *details = row.cells
        if row.link:
            title = link(RenderedButton(strip_html(title), row.link))
        text = row_text(block, replace(row, cells=(title, *details)), has_all_columns=True)
        marker = f"{row.number}." if block.is_numbered else "•"
        separator = " · " if block.columns else "\n"
        items.append(separator.join([f"{marker} {text}", *map(link, row.buttons)]))
    return list_table_lines(block, items)


def _layout_html(body: str, buttons: str, footer: str) -> str:
    return (
        f'<div style="{_CONTAINER_STYLE}"><div style="{_BODY_STYLE}">{body}</div>{buttons}'
        f'<p style="{_FOOTER_STYLE}">{footer}</p></div>'
    )


def _button_html(action: RenderedButton, link: str, *, has_answers: bool) -> str:
    """Draw a button. Beside answers, another action is a plain link so as not to look like one."""
    if action.kind == ButtonKind.PRIMARY:
        style = _PRIMARY_STYLE
    elif has_answers and action.kind != ButtonKind.OPTION:
        style = _LINK_STYLE
    else:
        style = _BUTTON_STYLE
    return f'<a href="{html.escape(link)}" style="{style}">{html.escape(action.label)}</a>'


def derive_subject(body_html: str) -> str:
    """Return the first line as plain text, joined with the second if it is short.

    The result is cut at a word boundary if it exceeds MAX_SUBJECT_CHARS.
    """
    lines = [" ".join(line.split()) for line in strip_html(body_html).splitlines() if line.strip()]
    if not lines:
        return ""
    subject = lines[0]
    if len(subject) < MIN_SUBJECT_CHARS and len(lines) > 1:
        subject = f"{subject.rstrip('.:')}: {lines[1]}"
    if len(subject) <= MAX_SUBJECT_CHARS:
        return subject
    whole_words = subject[:MAX_SUBJECT_CHARS].rsplit(" ", 1)[0]
    return whole_words.rstrip(",:;-—") + " …"
