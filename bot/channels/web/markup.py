"""Sanitises Telegram HTML for a web page and adds the links that Telegram would add."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import UTC, datetime

from markupsafe import Markup, escape

from bot.channels.web.autolinks import LINKABLE
from bot.channels.web.command_names import name_command
from bot.lib.parsing.rich_text import sanitise_html

_ONLY_WORDS = re.compile(r"[\w\s.,:;!?%()«»№·–—-]*")
"""A text with nothing to sanitise or link, as most names, dates and numbers are."""
_EXPANDABLE_QUOTE = re.compile(r"<blockquote expandable>(.*?)</blockquote>", re.DOTALL)
_TELEGRAM_TIME = re.compile(r'<tg-time unix="(\d{1,11})">([^<]*)</tg-time>')
_MARKED_TIME = re.compile("\ue002([0-9]{1,11})\ue003([^<]*?)\ue004")
"""Users cannot type these private characters: `normalise_text` drops them."""
_HOME_COMMANDS = {"/cancel", "/menu", "/start"}


def to_page_html(html: str, *, translate: Callable[[str], str]) -> Markup:
    """Return safe HTML with links for URLs, emails, phones and commands, and folded quotes."""
    if _ONLY_WORDS.fullmatch(html):
        return Markup(html)  # noqa: S704 - it has no markup

    def link(match: re.Match[str]) -> str:
        text = match[0]
        if match.lastgroup is None:  # a tag, or a link that is there already
            return text
        label = text
        if match.lastgroup == "command":
            name = name_command(text, translate)
            if name is None:
                return text
            label = escape(name)
        digits = "".join(filter(str.isdecimal, text))
        targets = {
            "url": text,
            "email": f"mailto:{text}",
            "phone": f"tel:+{digits}",
            "command": "/" if text in _HOME_COMMANDS else f"/c{text}",
        }
        return f'<a href="{targets[match.lastgroup]}">{label}</a>'

    # The sanitiser drops Telegram's tag for a time, so marks keep its place.
    html = _TELEGRAM_TIME.sub("\ue002\\1\ue003\\2\ue004", html)
    html = LINKABLE.sub(link, sanitise_html(html))
    html = _MARKED_TIME.sub(_time_element, html)
    read_more = translate("page-read-more")
    folded_quote = rf"<details><summary>{read_more}</summary><blockquote>\1</blockquote></details>"
    html = _EXPANDABLE_QUOTE.sub(folded_quote, html)
    html = html.replace('<a href="http', '<a target="_blank" rel="noopener" href="http')
    html = html.replace("<tg-spoiler>", "<span>").replace("</tg-spoiler>", "</span>")
    return Markup(html)  # noqa: S704 - sanitised above


def _time_element(match: re.Match[str]) -> str:
    """Mark a deadline for `page.js`, which adds the reader's own time in another zone."""
    instant = datetime.fromtimestamp(int(match[1]), UTC)
    return f'<time datetime="{instant.isoformat()}">{match[2]}</time>'
