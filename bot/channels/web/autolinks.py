"""Finds what Telegram would turn into a link: URLs, addresses, phone numbers and commands."""

from __future__ import annotations

import re

LINKABLE = re.compile(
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


def link_urls(html: str) -> str:
    """Turn the URLs in sanitised HTML into links, and nothing else."""

    def link(match: re.Match[str]) -> str:
        if match.lastgroup != "url":
            return match[0]
        return f'<a href="{match[0]}">{match[0]}</a>'

    return LINKABLE.sub(link, html)
