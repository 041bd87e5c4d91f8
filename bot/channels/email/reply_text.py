"""Removes the quotation of our own email from a reply."""

from __future__ import annotations

import re
from collections.abc import Iterable
from itertools import dropwhile
from urllib.parse import unquote

from bot.lib.vocabulary.email import FROM_HEADER, ORIGINAL_MESSAGE, OTHER_HEADER

_URL = re.compile(r"https?://[^\s<>()\[\]]+")
_QUERY_VALUE = re.compile(r"=([^&]+)")
_FORMATTING = re.compile(r"[\s<>()\[\]*/_:|·•\ufeff]")
_MARGIN = "> \n\xa0\ufeff"
_EMPTY_CELLS = _MARGIN + "|"
"""What a mail client leaves of the tables that lay out our email."""
_MAX_ATTRIBUTION_CHARS = 1000

_ATTRIBUTION = r"""(?imx)^[>\ ]*(?:
    (?:{rule}(?:{header}\n){{0,3}})?
    (?=.*\n?.*(?:{us})).{{0,40}}\d{{4}}.{{1,10}}\d:\d\d.{{0,200}}
    (?:\n[>\ ]*(?:\S+@\S+\ )?[^\s:]{{0,60}})?:
    |(?:{rule})?\*?{from_header}:.{{0,200}}(?:{us}).*(?:\n{header}){{0,5}}
)\Z"""
"""What a mail client puts above a quotation: "<date>, <sender> wrote:", or the headers.

This is a template for `str.format`, in which `us` matches our own name or address.
"""
_RULE = r"(?:_{3,}+|-{3,}+(?:\ ?" + ORIGINAL_MESSAGE + r"\ ?-+)?)\n"
_HEADER = rf"\*?{OTHER_HEADER}:.*"
_NEVER_MATCHES = "(?!)"


def remove_quotation(text: str, original: str, sender_names: Iterable[str]) -> str:
    """Return `text` without a complete, uninterrupted copy of `original` and its attribution.

    The copy may be quoted, rewrapped or converted from HTML, and its links may lead through a
    scanner. If it is shortened or has answers between its lines, nothing is removed. Lines above it
    are an attribution only if they contain one of `sender_names`. Takes linear time.
    """
    our_urls = {unquote(url) for url in _URL.findall(original)}

    def drop_our_url(match: re.Match[str]) -> str:
        url = match[0]
        # A link scanner puts our address, encoded once more, into a parameter of its own.
        candidates = [url, *map(unquote, _QUERY_VALUE.findall(url))]
        is_ours = any(unquote(candidate) in our_urls for candidate in candidates)
        return "" if is_ours else url

    def normalise(line: str) -> str:
        return _FORMATTING.sub("", _URL.sub(drop_our_url, line))

    def is_remainder(line: str) -> bool:
        """Return whether a line has only empty table cells, or our last link, wrapped."""
        if _URL.search(line):
            return not normalise(line)
        return not line.strip(_EMPTY_CELLS)

    lines = text.split("\n")
    expected = normalise(original)
    first_quoted_line = 0
    matched_chars = 0
    for number, line in enumerate(map(normalise, lines)):
        continues_copy = matched_chars > 0 and expected.startswith(line, matched_chars)
        if not continues_copy:
            first_quoted_line = number
            matched_chars = 0
        if expected.startswith(line, matched_chars):
            matched_chars += len(line)
        if expected and matched_chars == len(expected):
            before = "\n".join(lines[:first_quoted_line]).rstrip(_EMPTY_CELLS)
            before = _remove_attribution(before, sender_names)
            after = dropwhile(is_remainder, lines[number + 1 :])
            return "\n".join([before, *after]).strip(_MARGIN)
    return text


def _remove_attribution(text: str, sender_names: Iterable[str]) -> str:
    our_names = [re.escape(name) for name in sender_names if name]
    us = "|".join(our_names) or _NEVER_MATCHES
    pattern = re.compile(
        _ATTRIBUTION.format(us=us, rule=_RULE, from_header=FROM_HEADER, header=_HEADER)
    )
    search_from = max(0, len(text) - _MAX_ATTRIBUTION_CHARS)
    attribution = pattern.search(text, search_from)
    if attribution is None:
        return text
    return text[: attribution.start()]
