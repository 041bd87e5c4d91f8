"""A self-contained HTML text page that can be read offline and on a phone."""

from __future__ import annotations

import html
from collections.abc import Sequence
from dataclasses import dataclass

_CSS = """
:root { color-scheme: light dark; font: 1.05rem/1.5 system-ui, sans-serif }
body { max-width: 42rem; margin: 0 auto; padding: 1rem }
h1 { font-size: 1.5rem } h2 { font-size: 1.2rem; margin-top: 2rem }
p { white-space: pre-line; overflow-wrap: anywhere; margin: 0 0 1rem }
"""


@dataclass(frozen=True)
class PageSection:
    """A plain-text heading and paragraphs of trusted HTML, which are not escaped."""

    heading: str
    paragraphs: tuple[str, ...]


def render_html_page(title: str, sections: Sequence[PageSection], *, language: str) -> str:
    """Return an HTML document, omitting empty sections. Paragraphs must be safe HTML."""
    body = []
    for section in sections:
        if section.paragraphs:
            body.append(f"<h2>{html.escape(section.heading)}</h2>")
            body += [f"<p>{paragraph}</p>" for paragraph in section.paragraphs]
    heading = html.escape(title)
    head = [
        f'<!doctype html>\n<html lang="{language}">\n<meta charset="utf-8">',
        '<meta name="viewport" content="width=device-width, initial-scale=1">',
        f"<title>{heading}</title>\n<style>{_CSS}</style>\n<h1>{heading}</h1>",
    ]
    return "\n".join([*head, *body, "</html>"])
