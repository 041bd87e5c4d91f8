"""Strips quotations and signatures from email replies."""

from __future__ import annotations

import re

from lxml import html

LONGEST_LETTER = 100_000
"""Text beyond this length is assumed to be quoted."""

LONGEST_LINE = 500
"""Longer lines are not attributions and would make the regular expression slow."""

_UNSEEN = ("head", "style", "script", "blockquote")
_BLOCKS = ("p", "div", "li", "tr", "h1", "h2", "h3", "h4", "h5", "h6")

_ATTRIBUTION = re.compile(
    r"""^[ \t]*(?=On\s|В\s|\d|\w{2,12}[.,]?\s)  # a date, or the word before one
    (?=[^\n]*\d)[^\n]*(?:\n[^\n]*)?              # on one line, or wrapped onto a second
    (?:<[^<>\s@]+@[^<>\s@]+>[^\n]{0,20}|wrote|writes|пишет|писал\w*(?:\(а\))?|написал\w*(?:\(а\))?)
    [ ]?:$""",
    re.MULTILINE | re.VERBOSE | re.IGNORECASE,
)
"""The line that introduces a quotation.

Examples: «пн, 2 мар. 2026 г. в 10:00, Кластер <a@b.ru>:», "On Mon, 2 Mar 2026, Ann wrote:".
"""

_REST = re.compile(
    r"""^[ \t]*(?:
    -{2,}[ ]?(?:Original\ Message|Forwarded|Исходное\ сообщение|Пересылаемое|Пересланное).*
    |_{10,}[ \t]*
    |(?:\*|\b)(?:From|От|От\ кого):.*\n+[ \t]*(?:\*|\b)(?:Sent|Date|To|Отправлено|Дата|Кому):.*
    |--[ ]?
    |(?:Отправлено|Послано)\ (?:из|с)\ .*
    |(?:Sent\ from|Sent\ via|Get\ Outlook\ for)\ .*
    )$""",
    re.MULTILINE | re.VERBOSE,
)
"""The start of a signature or of a quotation without ">" marks."""

_FAREWELL = re.compile(
    r"^[ \t]*(?:С уважением|С наилучшими пожеланиями|Best regards|Kind regards|Regards|Sincerely)"
    r"\b.*(?:\n.*){0,8}\Z",
    re.MULTILINE | re.IGNORECASE,
)


def answer_in(text: str) -> str:
    """Return the new text of a plain-text email, without quotations and signature.

    The reply may be above, below or between lines quoted with ">".
    """
    text = "\n".join(line.rstrip() for line in text[:LONGEST_LETTER].splitlines())
    lines = re.sub(r"\n{3,}", "\n\n", text.replace("\xa0", " ")).splitlines()
    text = "\n".join(lines)
    if place := _attributed(lines):
        before, after = lines[: place[0]], lines[place[1] :]
        is_marked = any(line.lstrip().startswith(">") for line in after)
        text = "\n".join([*before, *(after if is_marked else ())])
    if rest := _REST.search(text):
        text = text[: rest.start()]
    said = "\n".join(line for line in text.splitlines() if not line.lstrip().startswith(">"))
    return re.sub(r"\n{3,}", "\n\n", _FAREWELL.sub("", said.strip())).strip()


def _attributed(lines: list[str]) -> tuple[int, int] | None:
    """Return the slice bounds of the first attribution, which spans one or two lines."""
    for number, line in enumerate(lines):
        for end in (number + 1, number + 2):
            told = "\n".join(lines[number:end])
            if line and len(told) < LONGEST_LINE and _ATTRIBUTION.fullmatch(told):
                return number, end
    return None


def words_of_page(page: str) -> str:
    """Convert an HTML email body to plain text, dropping blockquotes, styles and scripts."""
    said = " ".join(page[: 10 * LONGEST_LETTER].split())
    if not said:
        return ""
    parser = html.HTMLParser(encoding="utf-8", remove_comments=True, remove_pis=True)
    tree = html.document_fromstring(f"<div>{said}</div>".encode(errors="replace"), parser=parser)
    for unseen in list(tree.iter(*_UNSEEN)):
        unseen.drop_tree()
    for block in tree.iter(*_BLOCKS):
        block.text = f"\n{block.text or ''}"
    for broken in tree.iter("br", *_BLOCKS):
        broken.tail = f"\n{broken.tail or ''}"
    return "\n".join(line.strip() for line in tree.text_content().splitlines())
