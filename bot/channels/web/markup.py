"""Converts Telegram HTML into page markup: headings, definition lists and item links."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import TYPE_CHECKING

from markupsafe import Markup

from bot.ui.parsing.rich_text import safe, words

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.ui.rendering import Row

_FOLDED = re.compile(r"<blockquote expandable>(.*?)</blockquote>", re.DOTALL)
_COMMAND = re.compile(r"(?<![\w/.&;>\"])/([a-z]{3,20})\b(?![^<]*>)")
_TAG = re.compile(r"<(/?)[a-z]")
_NUMBERED = re.compile(r"^(\d+)\. (.+(?:\n(?!\d+\. ).+)*)\n*", re.MULTILINE)
_FACT = r"(?:<b>)?([^\W\d_a-zа-яё][^:<>\n]{1,45}):(?:</b>)? (.+)"
_FACTS = re.compile(rf"(?:^|(?<=\n))(?:{_FACT}(?:\n|\Z)){{2,}}")
_ONE_FACT = re.compile(_FACT)
_SENTENCE = re.compile(
    r".+?(?:[?!]|(?<!\b\w)(?<!\b\w\w)(?<!\b\w\w\w)\.)(?:</\w+>)*(?= [^\W\d_a-zа-яё])"
)
"""A full stop after up to three characters is an abbreviation: «г. Обь», «ул. Мира»."""

_LONGEST_TITLE = 110


@dataclass(frozen=True)
class Item:
    """A numbered line with the callback data of the button labelled with that number."""

    number: int
    words: str
    data: str


@dataclass(frozen=True)
class Listed:
    """A screen's HTML split around its clickable numbered list."""

    before: str
    """The whole text if there is no such list."""
    items: Sequence[Item] = ()
    after: str = ""
    rows: Sequence[Row] = ()
    """The buttons that did not become list items."""


def parted(said: str, longest: int = _LONGEST_TITLE) -> tuple[str, str]:
    """Return (first sentence of the first line as plain text, remaining HTML).

    Returns ("", html) if that sentence is too long, contains a link or leaves a tag open.
    """
    line, _, rest = said.partition("\n")
    sentence = _SENTENCE.match(line)
    if sentence and _is_whole(sentence[0]):
        line, rest = sentence[0], said[sentence.end() :].lstrip(" ")
    if not _is_whole(line) or len(words(line)) > longest or "<a " in line:
        return "", said
    return words(line).strip(), rest.strip("\n")


def listed(said: str, rows: Sequence[Row]) -> Listed:
    """Merge the buttons labelled "1", "2", ... with the lines that have those numbers.

    If they do not match one to one, the result has no items and holds the input unchanged.
    """
    numbers = {int(label): data for row in rows for label, data, _ in row if label.isdecimal()}
    lines = [line for line in _NUMBERED.finditer(said) if int(line[1]) in numbers]
    if not numbers or len(lines) != len(numbers) or not all(_is_whole(line[2]) for line in lines):
        return Listed(said, rows=rows)
    return Listed(
        said[: lines[0].start()].strip("\n"),
        [Item(int(line[1]), line[2], numbers[int(line[1])]) for line in lines],
        said[lines[-1].end() :].strip("\n"),
        [tuple(button for button in row if not button[0].isdecimal()) for row in rows],
    )


def as_page(said: str, *, more: str, path: str = "") -> Markup:
    """Sanitise Telegram HTML and convert it for a web page.

    Expandable quotes become <details>, /commands become links and consecutive "Name: value" lines
    become a definition list.
    """
    folded = _FOLDED.sub(
        rf"<details><summary>{more}</summary><blockquote>\1</blockquote></details>", safe(said)
    )
    linked = _COMMAND.sub(rf'<a href="{path}/c/\1">/\1</a>', folded)
    told = _FACTS.sub(lambda found: _facts(found[0]), linked)
    return Markup(told.replace("<tg-spoiler>", "<span>").replace("</tg-spoiler>", "</span>"))  # noqa: S704 - sanitised above


def _facts(lines: str) -> str:
    facts = [_ONE_FACT.fullmatch(line) for line in lines.strip("\n").split("\n")]
    if not all(fact and _is_whole(fact[2]) for fact in facts):
        return lines
    rows = "".join(f"<div><dt>{f[1]}:</dt><dd>{f[2]}</dd></div>" for f in facts if f)
    return f"<dl>{rows}</dl>"


def _is_whole(said: str) -> bool:
    return not sum(-1 if closes else 1 for closes in _TAG.findall(said))
