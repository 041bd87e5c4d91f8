"""Sanitises Telegram HTML for a web page and adds the links that Telegram would add."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime

from markupsafe import Markup, escape

from bot.framework.i18n import MissingTextError
from bot.lib.parsing.rich_text import sanitise_html

_ONLY_WORDS = re.compile(r"[\w\s.,:;!?%()«»№·–—-]*")
"""A text with nothing to sanitise or link, as most names, dates and numbers are."""
_EXPANDABLE_QUOTE = re.compile(r"<blockquote expandable>(.*?)</blockquote>", re.DOTALL)
_TELEGRAM_TIME = re.compile(r'<tg-time unix="(\d{1,11})">([^<]*)</tg-time>')
_MARKED_TIME = re.compile("\ue002([0-9]{1,11})\ue003([^<]*?)\ue004")
"""Users cannot type these private characters: `normalise_text` drops them."""
_LINKABLE = re.compile(
    r"""
    <a\ .*?</a> | <pre>.*?</pre> | <[^>]*>  # left as they are
    | (?P<url> https?://(?:[^\s<"«»“”&]|&amp;)+ (?<![.,;:!?)]) )
    | (?<![\w.+\u2060-]) (?P<email> [\w.+-]{1,64}@[\w-]+(?:\.[\w-]+)+ )
    | (?P<phone> \+\d(?:[\ \xa0()-]{0,2}\d){9,14} )
    | (?<![\w/.&;>"\u2060]) (?P<command> /[a-z]{3,20}\b )
    """,
    re.DOTALL | re.VERBOSE,
)
"""A URL, email address, telephone number or command, or else a tag to be skipped.

URLs and commands in user input do not match unless it is `Linkified`; see `Text.values`.
"""

_LINE_WITH_UNIT = re.compile(r"<b>[^<]*, [^<,]{1,20}\.</b>\n")
_BOLD_START = re.compile(r"<b>(?P<label>.*?)</b>\s*(?P<rest>.*)", re.DOTALL)
_SENTENCE_END = re.compile(r"(?<=[.?!])\s|\n")

SECTION_TEXT_KEYS = {
    "/announce": "announcement-new",
    "/applications": "menu-applications",
    "/ballot": "absentee-new",
    "/ballots": "menu-ballots",
    "/cancel": "page-home",
    "/desk": "menu-tasks",
    "/forget": "mydata-erase",
    "/help": "menu-help",
    "/language": "menu-language",
    "/meetings": "menu-meetings",
    "/menu": "page-home",
    "/mydata": "page-my-data",
    "/organisation": "menu-organisation",
    "/organisers": "menu-organisers",
    "/participants": "menu-participants",
    "/poll": "absentee-new",
    "/roadmap": "menu-roadmap",
    "/settings": "cluster-settings",
    "/start": "page-home",
}
"""The core's chat commands, with the locale key of the name that a page shows in their place."""
_HOME_COMMANDS = {"/cancel", "/menu", "/start"}


def name_command(command: str, translate: Callable[[str], str]) -> str | None:
    """Return what pages and emails show in place of "/name"; None if it is no known command.

    A plug-in names its command in the message `command-page-<name>`.
    """
    key = SECTION_TEXT_KEYS.get(command, f"command-page-{command.removeprefix('/')}")
    try:
        return translate(key)
    except MissingTextError:
        return None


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
    html = _LINKABLE.sub(link, sanitise_html(html))
    html = _MARKED_TIME.sub(_time_element, html)
    read_more = translate("page-read-more")
    folded_quote = rf"<details><summary>{read_more}</summary><blockquote>\1</blockquote></details>"
    html = _EXPANDABLE_QUOTE.sub(folded_quote, html)
    html = html.replace('<a href="http', '<a target="_blank" rel="noopener" href="http')
    html = html.replace("<tg-spoiler>", "<span>").replace("</tg-spoiler>", "</span>")
    return Markup(html)  # noqa: S704 - sanitised above


def link_urls(html: str) -> str:
    """Turn the URLs in sanitised HTML into links, and nothing else."""

    def link(match: re.Match[str]) -> str:
        if match.lastgroup != "url":
            return match[0]
        return f'<a href="{match[0]}">{match[0]}</a>'

    return _LINKABLE.sub(link, html)


def _time_element(match: re.Match[str]) -> str:
    """Mark a deadline for `page.js`, which adds the reader's own time in another zone."""
    instant = datetime.fromtimestamp(int(match[1]), UTC)
    return f'<time datetime="{instant.isoformat()}">{match[2]}</time>'


def name_sections(text: str, *, translate: Callable[[str], str]) -> str:
    """Replace the commands of sections with their names in sanitised HTML or plain text."""

    def section_name(match: re.Match[str]) -> str:
        if match.lastgroup != "command":
            return match[0]
        return name_command(match[0], translate) or match[0]

    return _LINKABLE.sub(section_name, text)


@dataclass(frozen=True)
class Prompt:
    """A form's question as a page shows it."""

    label: Markup
    hint: Markup


def split_prompt(html: Markup) -> Prompt:
    """Divide the safe HTML of a question, which a chat shows as one paragraph.

    The label is the bold start. If the sentence goes on after that, or nothing is bold, it is the
    first sentence. A label that ends with an abbreviated unit keeps its full stop.
    """
    text = str(html).strip()
    match = _BOLD_START.fullmatch(text)
    if match and (not match["rest"] or match["rest"][0].isupper()):
        label = match["label"]
        hint = match["rest"]
        if _LINE_WITH_UNIT.match(text):
            return Prompt(Markup(label), Markup(hint))  # noqa: S704 - parts of safe HTML
    else:
        if match:
            text = text.replace("<b>", "", 1).replace("</b>", "", 1)
        label, *rest = _SENTENCE_END.split(text, maxsplit=1)
        hint = "".join(rest).strip()
    return Prompt(Markup(label.rstrip(".:,")), Markup(hint))  # noqa: S704 - parts of safe HTML
