"""Renders screens as emails: subject, plain text and HTML, with buttons as links."""

from __future__ import annotations

import html
import re
from dataclasses import dataclass
from typing import TYPE_CHECKING
from urllib.parse import quote

from bot.ui.parsing.rich_text import for_a_letter, safe, words

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.ui.rendering import Rendered

LONGEST_SUBJECT = 70
SAYS_ENOUGH = 25
_LOOK = "font-family: sans-serif; font-size: 16px; line-height: 1.5"
_SAID = "white-space: pre-line; margin: 0 0 20px"
_BUTTON = (
    "display: inline-block; padding: 8px 14px; border: 1px solid #2f5d8a; border-radius: 6px; "
    "margin: 0 8px 8px 0; color: #2f5d8a; text-decoration: none"
)
_ASIDE = "color: #666; font-size: 14px; margin: 24px 0 0"


@dataclass(frozen=True)
class Enclosure:
    name: str
    content: bytes
    kind: str = "application/octet-stream"


@dataclass(frozen=True)
class Letter:
    subject: str
    text: str
    page: str = ""
    """Empty for a plain-text email."""
    name: str = ""
    """Local part of the Message-ID, the same on every retry; "" to generate one."""
    follows: str = ""
    """The local part of one of our ids, a foreign id in angle brackets, or empty."""
    files: tuple[Enclosure, ...] = ()
    settings: str = ""


def letter_of(
    rendered: Rendered, *, pages: str, ending: str, mark: str = "", missing: Sequence[str] = ()
) -> Letter:
    """Render a screen as subject, text and HTML; callbacks become links under `public_url`.

    `preface` is HTML placed above the body. `omitted_file_lines` and `footer` are plain text placed
    below it.
    """
    rows = [
        [(label, url or f"{pages}/p/{quote(data, safe=':=')}") for label, data, url in row]
        for row in rendered.buttons
    ]
    said = "\n\n".join(filter(None, (mark, rendered.html, *map(_escaped, missing))))
    listed = "\n".join(f"{label}: {link}" for row in rows for label, link in row)
    text = re.sub(r"\n{3,}", "\n\n", "\n\n".join([for_a_letter(said), listed, ending])).strip()
    tapped = "".join(f"<div>{''.join(_button(*each) for each in row)}</div>" for row in rows)
    page = (
        f'<div style="{_LOOK}"><div style="{_SAID}">{safe(said)}</div>{tapped}'
        f'<p style="{_ASIDE}">{html.escape(ending)}</p></div>'
    )
    return Letter(subject_of(rendered.html), text, page)


def letter_with_link(subject: str, said: str, *, link: str, label: str) -> Letter:
    """Build an email whose HTML version shows `link` as a button with `label`.

    The plain-text `body` must contain `link` exactly once.
    """
    before, after = (_escaped(part.strip()) for part in said.split(link))
    page = (
        f'<div style="{_LOOK}"><div style="{_SAID}">{before}</div>{_button(label, link)}'
        f'<p style="{_ASIDE}">{after}</p></div>'
    )
    return Letter(subject, said, page)


def _button(label: str, link: str) -> str:
    return f'<a href="{html.escape(link)}" style="{_BUTTON}">{html.escape(label)}</a>'


def _escaped(line: str) -> str:
    return html.escape(line, quote=False)


def subject_of(markup: str) -> str:
    """Return the first line as plain text, joined with the second if it is short.

    The result is cut at a word boundary if it exceeds MAX_SUBJECT_CHARS.
    """
    lines = (" ".join(line.split()) for line in words(markup).splitlines())
    first, then, *_ = [*filter(None, lines), "", ""]
    line = f"{first.rstrip('.:')}: {then}" if then and len(first) < SAYS_ENOUGH else first
    if len(line) <= LONGEST_SUBJECT:
        return line
    return line[:LONGEST_SUBJECT].rsplit(" ", 1)[0].rstrip(",:;-—") + " …"
