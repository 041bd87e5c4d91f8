"""Removes the quotation of our own email from a reply."""

from __future__ import annotations

import re
from collections.abc import Iterable
from urllib.parse import unquote

_URL = re.compile(r"https?://[^\s<>()\[\]]+")
_QUERY_VALUE = re.compile(r"=([^&]+)")
_FORMATTING = re.compile(r"[\s<>()\[\]*/_:|\ufeff]")
_MARGIN = "> \n\xa0\ufeff"
_MAX_ATTRIBUTION_CHARS = 1000

_ATTRIBUTION = r"""(?imx)^[>\ ]*(?:
    (?:{rule}(?:{header}\n){{0,3}})?
    (?=.*\n?.*(?:{us})).{{0,40}}\d{{4}}.{{1,10}}\d:\d\d.{{0,200}}
    (?:\n[>\ ]*(?:\S+@\S+\ )?[^\s:]{{0,60}})?:
    |(?:{rule})?\*?(?:From|От):.{{0,200}}(?:{us}).*(?:\n{header}){{0,5}}
)\Z"""
"""What a mail client puts above a quotation: "<date>, <sender> wrote:", or the headers."""
_RULE = r"(?:_{3,}+|-{3,}+(?:\ ?(?:Original\ Message|Исходное\ сообщение)\ ?-+)?)\n"
_HEADER = r"\*?(?:Sent|Date|To|Cc|Subject|Отправлено|Дата|Кому|Копия|Тема):.*"


def remove_quotation(text: str, original: str, sender_names: Iterable[str]) -> str:
    """Return `text` without a complete, uninterrupted copy of `original` and its attribution.

    The copy may be quoted, rewrapped or converted from HTML, and its links may lead through a
    scanner. If it is shortened or has answers between its lines, nothing is removed. Lines above it
    are an attribution only if they contain one of `sender_names`. Takes linear time.
    """
    own_urls = set(map(unquote, _URL.findall(original)))

    def drop_own_url(url: re.Match[str]) -> str:
        targets = map(unquote, (url[0], *map(unquote, _QUERY_VALUE.findall(url[0]))))
        return url[0] if own_urls.isdisjoint(targets) else ""

    def normalise(line: str) -> str:
        return _FORMATTING.sub("", _URL.sub(drop_own_url, line))

    lines, expected = text.split("\n"), normalise(original)
    start = matched = 0
    for number, line in enumerate(map(normalise, lines)):
        if not matched or not expected.startswith(line, matched):
            start, matched = number, 0
        if expected.startswith(line, matched):
            matched += len(line)
        if expected and matched == len(expected):
            before = _remove_attribution("\n".join(lines[:start]).rstrip(_MARGIN), sender_names)
            return "\n".join([before, *lines[number + 1 :]]).strip(_MARGIN)
    return text


def _remove_attribution(text: str, sender_names: Iterable[str]) -> str:
    us = "|".join(map(re.escape, filter(None, sender_names))) or "(?!)"
    pattern = re.compile(_ATTRIBUTION.format(us=us, rule=_RULE, header=_HEADER))
    attribution = pattern.search(text, max(0, len(text) - _MAX_ATTRIBUTION_CHARS))
    return text[: attribution.start()] if attribution else text
