"""Strips quotations and signatures from email replies."""

from __future__ import annotations

import re

from lxml import html

MAX_BODY_CHARS = 100_000
"""Text beyond this length is assumed to be quoted."""

MAX_ATTRIBUTION_CHARS = 500
"""Longer lines are not attributions and would make the regular expression slow."""

_DROPPED_TAGS = ("head", "style", "script", "blockquote")
_BLOCK_TAGS = ("p", "div", "li", "tr", "h1", "h2", "h3", "h4", "h5", "h6")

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

_END_OF_REPLY = re.compile(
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

_SIGN_OFF = re.compile(
    r"^[ \t]*(?:С уважением|С наилучшими пожеланиями|Best regards|Kind regards|Regards|Sincerely)"
    r"\b.*(?:\n.*){0,8}\Z",
    re.MULTILINE | re.IGNORECASE,
)


def extract_reply(text: str) -> str:
    """Return the new text of a plain-text email, without quotations and signature.

    The reply may be above, below or between lines quoted with ">".
    """
    text = "\n".join(line.rstrip() for line in text[:MAX_BODY_CHARS].splitlines())
    lines = re.sub(r"\n{3,}", "\n\n", text.replace("\xa0", " ")).splitlines()
    text = "\n".join(lines)
    if span := _find_attribution(lines):
        before, after = lines[: span[0]], lines[span[1] :]
        has_quote_marks = any(line.lstrip().startswith(">") for line in after)
        text = "\n".join([*before, *(after if has_quote_marks else ())])
    if end := _END_OF_REPLY.search(text):
        text = text[: end.start()]
    reply = "\n".join(line for line in text.splitlines() if not line.lstrip().startswith(">"))
    return re.sub(r"\n{3,}", "\n\n", _SIGN_OFF.sub("", reply.strip())).strip()


def _find_attribution(lines: list[str]) -> tuple[int, int] | None:
    """Return the slice bounds of the first attribution, which spans one or two lines."""
    for start, line in enumerate(lines):
        for end in (start + 1, start + 2):
            text = "\n".join(lines[start:end])
            if line and len(text) < MAX_ATTRIBUTION_CHARS and _ATTRIBUTION.fullmatch(text):
                return start, end
    return None


def html_to_text(body_html: str) -> str:
    """Convert an HTML email body to plain text, dropping blockquotes, styles and scripts."""
    source = " ".join(body_html[: 10 * MAX_BODY_CHARS].split())
    if not source:
        return ""
    parser = html.HTMLParser(encoding="utf-8", remove_comments=True, remove_pis=True)
    tree = html.document_fromstring(f"<div>{source}</div>".encode(errors="replace"), parser=parser)
    for dropped in list(tree.iter(*_DROPPED_TAGS)):
        dropped.drop_tree()
    for block in tree.iter(*_BLOCK_TAGS):
        block.text = f"\n{block.text or ''}"
    for element in tree.iter("br", *_BLOCK_TAGS):
        element.tail = f"\n{element.tail or ''}"
    return "\n".join(line.strip() for line in tree.text_content().splitlines())
