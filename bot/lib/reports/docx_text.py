"""Writes spans of text as the runs of a Word file."""

from __future__ import annotations

import re
from copy import deepcopy

from docx.oxml import OxmlElement, parse_xml
from docx.oxml.ns import nsdecls, qn
from docx.text.paragraph import Paragraph as DocxParagraph
from lxml.etree import SubElement, _Element

from bot.lib.reports.docx_model import Quiet, Span, Strong, Style, text_of
from bot.lib.vocabulary.alphabet import CYRILLIC_UPPER
from bot.lib.vocabulary.dates import YEAR_LETTER

_RUN_PROPERTIES = {
    kind: parse_xml(f"<w:rPr {nsdecls('w')}>{properties}</w:rPr>")
    for kind, properties in (
        (Strong, '<w:rStyle w:val="Strong"/>'),
        (Quiet, '<w:rStyle w:val="Quiet"/>'),
    )
}
"""The formatting of each kind of span, to copy into a run: `Run.font` is too slow for thousands."""

_CONTROL_TAGS = {"\t": "w:tab", "\n": "w:br"}
_TAB_OR_BREAK = re.compile(r"([\t\n])")
_INVALID_XML_CHARS = re.compile("[^\t\n\r\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
_INITIAL = rf"[{CYRILLIC_UPPER}]\."
_UNBREAKABLE_SPACES = re.compile(
    r" (?:"  # it begins with the space, so that the search skips all other characters
    r"(?<=№ )(?=\d)"  # after the number sign
    r"|(?=[—–] )"  # before a dash
    r"|(?=\d[\d–]*\))"  # before a number that ends a bracket, as in "(annex 5)"
    r"|(?<=\d )(?=\w+ \d{4}\b)"  # between a day and its month
    rf"|(?<=\d )(?={YEAR_LETTER}\.|%)"  # before the abbreviation of "year", or a per cent sign
    r"|(?<=\d )(?=\d{3}\b)"  # between groups of digits
    rf"|(?={_INITIAL}\s?{_INITIAL})"  # before initials
    rf"|(?<=\b{_INITIAL} )(?={_INITIAL}))"  # between initials
)
"""The spaces at which a line must not break."""


def set_style(docx_paragraph: DocxParagraph, style: Style) -> None:
    """Set a style by its id, because `Paragraph.style` slowly searches all styles each time."""
    docx_paragraph.paragraph_format.element.style = style.value


def add_run(parent: _Element, span: Span) -> None:
    """Append a span to the XML element of a paragraph, a link or a field."""
    run = OxmlElement("w:r")
    if not isinstance(span, str):
        run.append(deepcopy(_RUN_PROPERTIES[type(span)]))
    add_text(run, text_of(span))
    parent.append(run)


def add_text(run: _Element, text: str) -> None:
    """Append a text to the XML element of a run. `Run.text` would take one character at a time."""
    for piece in filter(None, _TAB_OR_BREAK.split(normalise_text(text))):
        element = SubElement(run, qn(_CONTROL_TAGS.get(piece, "w:t")))
        if piece in _CONTROL_TAGS:
            continue
        element.text = piece
        if piece != piece.strip():
            element.set(qn("xml:space"), "preserve")


def normalise_text(text: str) -> str:
    """Unify line ends, drop characters that XML forbids and insert non-breaking spaces."""
    lines = text.replace("\r\n", "\n").replace("\r", "\n")
    return _UNBREAKABLE_SPACES.sub("\xa0", _INVALID_XML_CHARS.sub("", lines))
