"""What somebody wrote in answer to a letter: without what they quote, and without a signature."""

from __future__ import annotations

import re

from lxml import html

LONGEST_LETTER = 100_000
"""Characters in which an answer is looked for: what stands further down is quoted."""

LONGEST_LINE = 500
"""What is longer says nothing about who wrote when, and would be read at length."""

_UNSEEN = ("head", "style", "script", "blockquote")
_BLOCKS = ("p", "div", "li", "tr", "h1", "h2", "h3", "h4", "h5", "h6")

_ATTRIBUTION = re.compile(
    r"""^[ \t]*(?=On\s|В\s|\d|\w{2,12}[.,]?\s)  # a day, or what stands before one
    (?=[^\n]*\d)[^\n]*(?:\n[^\n]*)?              # on one line, or broken into two
    (?:<[^<>\s@]+@[^<>\s@]+>[^\n]{0,20}|wrote|writes|пишет|писал\w*(?:\(а\))?|написал\w*(?:\(а\))?)
    [ ]?:$""",
    re.MULTILINE | re.VERBOSE | re.IGNORECASE,
)
"""«пн, 2 мар. 2026 г. в 10:00, Кластер <a@b.ru>:», "On Mon, 2 Mar 2026, Ann wrote:"."""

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
"""What begins a quotation without marks, or a signature: nothing below was written now."""

_FAREWELL = re.compile(
    r"^[ \t]*(?:С уважением|С наилучшими пожеланиями|Best regards|Kind regards|Regards|Sincerely)"
    r"\b.*(?:\n.*){0,8}\Z",
    re.MULTILINE | re.IGNORECASE,
)


def answer_in(text: str) -> str:
    """Return what was written now, wherever it stands among what is quoted."""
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
    """Return the first and the next line after «…, Кластер <a@b.ru>:», which may take two."""
    for number, line in enumerate(lines):
        for end in (number + 1, number + 2):
            told = "\n".join(lines[number:end])
            if line and len(told) < LONGEST_LINE and _ATTRIBUTION.fullmatch(told):
                return number, end
    return None


def words_of_page(page: str) -> str:
    """Return the text of a letter that came as HTML alone, without its quotations."""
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
