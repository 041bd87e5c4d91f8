"""Sanitises Telegram HTML for a web page and adds the links that Telegram would add."""

from __future__ import annotations

import re
from collections.abc import Callable

from markupsafe import Markup, escape

from bot.lib.parsing.rich_text import sanitise_html

_EXPANDABLE_QUOTE = re.compile(r"<blockquote expandable>(.*?)</blockquote>", re.DOTALL)
_LINKABLE = re.compile(
    r"""
    <a\ .*?</a> | <[^>]*>  # left as they are
    | (?P<url> https?://(?:[^\s<"«»“”&]|&amp;)+ (?<![.,;:!?)]) )
    | (?<![\w.+\u2060-]) (?P<email> [\w.+-]{1,64}@[\w-]+(?:\.[\w-]+)+ )
    | (?P<phone> \+\d(?:[\ \xa0()-]{0,2}\d){9,14} )
    | (?<![\w/.&;>"\u2060]) (?P<command> /[a-z]{3,20}\b )
    """,
    re.DOTALL | re.VERBOSE,
)
"""URLs and commands in user input do not match unless it is `Linkified`; see `Text.values`."""

SECTION_LABELS = {
    "/applications": "menu-applications",
    "/ballots": "menu-ballots",
    "/cooperation": "menu-cooperation",
    "/desk": "menu-tasks",
    "/documents": "menu-documents",
    "/help": "menu-help",
    "/meetings": "menu-meetings",
    "/menu": "menu-button",
    "/organisation": "menu-organisation",
    "/organisers": "menu-organisers",
    "/participants": "menu-participants",
    "/roadmap": "menu-roadmap",
    "/settings": "cluster-settings",
}
"""The chat commands that a page shows as the name of their section, with its locale key."""


def to_page_html(html: str, *, translate: Callable[[str], str]) -> Markup:
    """Return safe HTML with links for URLs, emails, phones and commands, and folded quotes."""

    def link(match: re.Match[str]) -> str:
        text = match[0]
        targets = {
            "url": text,
            "email": f"mailto:{text}",
            "phone": f"tel:+{''.join(filter(str.isdecimal, text))}",
            "command": f"/c{text}",
        }
        label = escape(translate(SECTION_LABELS[text])) if text in SECTION_LABELS else text
        return f'<a href="{targets[match.lastgroup]}">{label}</a>' if match.lastgroup else text

    html = _EXPANDABLE_QUOTE.sub(
        rf"<details><summary>{translate('page-read-more')}</summary><blockquote>\1</blockquote></details>",
        _LINKABLE.sub(link, sanitise_html(html)),
    )
    html = html.replace('<a href="http', '<a target="_blank" rel="noopener" href="http')
    return Markup(html.replace("<tg-spoiler>", "<span>").replace("</tg-spoiler>", "</span>"))  # noqa: S704 - sanitised above


def name_sections(text: str, *, translate: Callable[[str], str]) -> str:
    """Replace the commands of sections with their names in plain text, such as an alert."""
    return _LINKABLE.sub(
        lambda match: (
            translate(SECTION_LABELS[match[0]]) if match[0] in SECTION_LABELS else match[0]
        ),
        text,
    )
