"""Writes out the links that Telegram would refuse, such as those of a website on localhost.

Telegram refuses a whole message if the host of a button's URL has no dot, and silently drops such
a link from a text. Source: `LinkManager::check_link_impl` in TDLib.
"""

from __future__ import annotations

import html
import re
from dataclasses import replace
from urllib.parse import urlsplit

from bot.framework.rendered import RenderedScreen

_ANCHOR = re.compile(r'<a href="(?P<url>[^"]*)">(?P<label>.*?)</a>', re.DOTALL)


def is_local_url(url: str) -> bool:
    """Return whether a web address is on localhost, below it, or on a host without a dot."""
    try:
        parts = urlsplit(url)
    except ValueError:
        return False
    if parts.scheme not in {"http", "https"}:
        return False
    host = (parts.hostname or "").removesuffix(".")
    return "." not in host or host.endswith(".localhost")


def spell_out_local_links(rendered: RenderedScreen) -> RenderedScreen:
    """Return the screen with each local link, in the text or on a button, as "label: URL"."""
    text = _ANCHOR.sub(_spell_out_anchor, rendered.html)
    rows = []
    for row in rendered.buttons:
        kept = []
        for button in row:
            url = html.escape(button.url, quote=False)
            if not is_local_url(button.url):
                kept.append(button)
            elif url not in text.split():
                text += f"\n\n{html.escape(button.label, quote=False)}: {url}"
        if kept:
            rows.append(tuple(kept))
    return replace(rendered, html=text, buttons=tuple(rows))


def _spell_out_anchor(anchor: re.Match[str]) -> str:
    if not is_local_url(html.unescape(anchor["url"])):
        return anchor[0]
    if anchor["label"] == anchor["url"]:
        return anchor["url"]
    return f"{anchor['label']}: {anchor['url']}"
