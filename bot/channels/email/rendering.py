"""Writes an email's subject, and its frame and content as plain text and as HTML."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import cache, lru_cache, partial
from pathlib import Path

from jinja2 import Environment, FileSystemLoader, StrictUndefined, Template, pass_context
from jinja2.runtime import Context
from markupsafe import Markup

from bot.channels.email.content import Content, ContentBuilder, Item, Link, Part, with_heading
from bot.channels.email.courtesies import find_courtesies
from bot.channels.email.frame import Frame
from bot.channels.web.autolinks import link_urls
from bot.channels.web.command_names import name_sections
from bot.framework.i18n import disable_links, restore_links
from bot.framework.rendered import RenderedScreen
from bot.framework.screen import Text
from bot.lib.parsing.rich_text import html_to_text_with_urls, sanitise_html, strip_html
from bot.lib.parsing.text import filled_lines

MAX_SUBJECT_CHARS = 120
"""Enough for a usual question after "Reminder:"."""
MIN_SUBJECT_CHARS = 20
_UNBREAKABLE_SPACE = re.compile(r"(?<=\s\d) (?=\w)|(?<=\s\d\d) (?=\w)|(?<=\d) (?=\w\.)| (?=—)")
"""A space after a day or a year, or before a dash, where a line should not end."""
_TIME_WITH_ZONE = re.compile(r"\d\d:\d\d(?:–\d\d:\d\d)? \([^()<\s]{1,10}\)")
_LINK_STYLE = "color:#14664f;text-decoration:underline"
_QUOTATION_STYLE = "margin:8px 0;padding:0 0 0 12px;border-left:3px solid #dde3df"
_QUOTATION = f'<blockquote class="rule" style="{_QUOTATION_STYLE}">'
_STYLED_TAGS = {
    "<a ": f'<a class="link" style="{_LINK_STYLE}" ',
    "<blockquote>": _QUOTATION,
    "<blockquote expandable>": _QUOTATION,
    "<pre>": '<pre style="margin:0;white-space:pre-wrap">',
    "<tg-spoiler>": "<span>",
    "</tg-spoiler>": "</span>",
    "\n": "<br>",
}
"""What replaces the markup of Telegram in an email."""

_sanitise = lru_cache(maxsize=512)(sanitise_html)
"""The emails of a broadcast have most texts in common, and each has them as HTML and plain text."""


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
    frame: Frame,
    *,
    to_url: Callable[[str], str] = lambda _data: "",
    subject_type: str = "",
) -> OutgoingEmail:
    """Render a screen as subject, text and HTML; `to_url` turns callback data into a link.

    Both versions have the same words in the same order, so that a quotation of either is
    recognised in a reply. `subject_type` is that of the record which the email is about.
    """
    rendered = with_heading(rendered)
    content = ContentBuilder(frame.translate, cache(to_url)).build(rendered, subject_type)
    clean = partial(_clean, frame)
    content = find_courtesies(content, position=int(rendered.is_resent))
    subject = _subject(rendered, content, clean)
    if rendered.is_resent:
        subject = restore_links(frame.translate(Text.of("record-changed", title=subject)))
    html = _load_template().render(
        subject=subject, frame=frame, content=content, link_style=_LINK_STYLE
    )
    unsubscribe_url = ""
    if frame.stop:
        unsubscribe_url = frame.stop.url
    text = _TextWriter(clean).write(frame, content)
    return OutgoingEmail(subject, text, html, unsubscribe_url=unsubscribe_url)


def _clean(frame: Frame, html: str) -> str:
    """Sanitise Telegram HTML, and name the sections for which it has chat commands."""
    translate = frame.translator.for_language(frame.language)
    return name_sections(_sanitise(html), translate=translate)


@cache
def _load_template() -> Template:
    environment = Environment(
        loader=FileSystemLoader(Path(__file__).parent / "templates"),
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
    )
    environment.filters["rich"] = _to_email_html
    return environment.get_template("email.html")


@pass_context
def _to_email_html(context: Context, html: str) -> Markup:
    html = link_urls(_clean(context["frame"], html))
    html = _UNBREAKABLE_SPACE.sub("\xa0", html)
    html = _TIME_WITH_ZONE.sub(r'<span style="white-space:nowrap">\g<0></span>', html)
    for tag, styled_tag in _STYLED_TAGS.items():
        html = html.replace(tag, styled_tag)
    return Markup(html)  # noqa: S704 - sanitised above


@dataclass(frozen=True)
class _TextWriter:
    """Writes the plain-text part."""

    clean: Callable[[str], str]

    def write(self, frame: Frame, content: Content) -> str:
        footer = list(frame.footer)
        if frame.stop:
            footer.append(_link_line(frame.stop))
        greeting = frame.greeting
        if content.has_greeting:
            greeting = ""
        paragraphs = [
            frame.letterhead,
            self._lines(content.kind, content.title),
            greeting,
            *map(self._part, content.parts),
            self._lines(content.signature) or "\n".join(frame.signature),
            "\n".join(footer),
        ]
        return re.sub(r"\n{3,}", "\n\n", "\n\n".join(paragraphs)).strip()

    def _part(self, part: Part) -> str:
        if part.kind == "box":
            return "\n".join(map(self._fact, part.items))
        if part.kind == "list":
            return "\n".join(map(self._entry, part.items))
        if part.links:
            return "\n".join(map(_link_line, part.links))
        return self._lines(part.html)

    def _fact(self, item: Item) -> str:
        if item.label:
            return self._lines(f"{item.label}: {item.html}", item.note)
        return self._lines(item.html, item.note)

    def _entry(self, item: Item) -> str:
        marker = item.label or "•"
        if item.label and not item.label.endswith("."):  # a day or a count
            marker += " |"
        return self._lines(f"{marker} {item.html}", item.note).replace("\n", "\n  ")

    def _lines(self, *htmls: str) -> str:
        return "\n".join(html_to_text_with_urls(self.clean(html)) for html in htmls if html)


def _link_line(link: Link) -> str:
    return f"{disable_links(link.label)}: {link.url}"


def _subject(rendered: RenderedScreen, content: Content, clean: Callable[[str], str]) -> str:
    """Return the screen's own subject, else its title after its kind, else its opening words.

    The kind is needed because a question alone does not say that it is a ballot.
    """
    heading = rendered.heading
    if rendered.email_subject:
        lines = [" ".join(rendered.email_subject.split())]
    elif heading and heading.eyebrow:
        separator = ": "
        if ":" in strip_html(heading.eyebrow + heading.html):
            separator = " · "
        lines = [heading.eyebrow + separator + heading.html]
    else:
        texts = [block for block in rendered.body[:2] if block.kind == "text"]
        lines = [rendered.title, *(text.html for text in texts if not text.is_aside)]
    subject = derive_subject(clean("\n".join(lines))) or strip_html(content.title)
    return restore_links(subject)


def derive_subject(body_html: str) -> str:
    """Return the first line as plain text, joined with the second if it is short.

    The result is cut at a word boundary if it exceeds MAX_SUBJECT_CHARS.
    """
    lines = [" ".join(line.split()) for line in filled_lines(strip_html(body_html))]
    if not lines:
        return ""
    subject = lines[0]
    if len(subject) < MIN_SUBJECT_CHARS and len(lines) > 1:
        subject = f"{subject.rstrip('.:')}: {lines[1]}"
    if len(subject) <= MAX_SUBJECT_CHARS:
        return subject
    whole_words = subject[:MAX_SUBJECT_CHARS].rsplit(" ", 1)[0]
    return whole_words.rstrip(",:;-—") + " …"
