"""Recognises sign-in codes and secret links, however a mail program has wrapped or encoded them.

The secret links are the chat's link to the website, emailed links, invitations and the links that
make an organiser. They are recognised by their shape, so expired ones are hidden too.
"""

from __future__ import annotations

import binascii
import re
from codecs import BOM_UTF16_BE, BOM_UTF16_LE
from contextlib import suppress

from bot.lib.vocabulary.people import LABELLED_SIGN_IN_CODE

MAX_POSSIBLE_CODES = 100
MAX_SCANNED_BYTES = 512 * 1024
"""How much of a file is searched. The text of a saved email comes before its attachments."""

_LABELLED_CODE = re.compile(LABELLED_SIGN_IN_CODE, re.IGNORECASE)
_POSSIBLE_CODE = re.compile(r"(?<![0-9])(?=([0-9](?:[\s-]?[0-9]){7})(?![0-9]))")
"""Eight digits, which somebody may have typed in groups. Matches may overlap."""

_GAP = r"(?:=(?=\r?\n))?[\s>\\\u00ad\u200b-\u200d\u2060]{0,20}+"
"""What may stand inside a link: a line break with its quotation marks, or an invisible sign."""
_URL_SAFE_CHARACTER = r"(?:[a-z0-9_-]|%(?:25){0,3}(?:2d|3[0-9]|[4-7][0-9a-f]))"
_HEX_DIGIT = r"(?:[0-9a-f]|%(?:25){0,3}(?:3[0-9]|6[1-6]))"


def _spelled(text: str) -> str:
    """Return a pattern for a text whose characters may be encoded for a URL, email or HTML."""
    patterns = []
    for character in text:
        number = ord(character)
        encoded = rf"(?:%(?:25){{0,3}}|=){number:02x}|&\#x{number:x};|&\#{number};"
        patterns.append(f"(?:{encoded}|{re.escape(character)})")
    first_character = f"(?=[{re.escape(text[0])}%=&])"  # only makes the search faster
    return first_character + _GAP.join(patterns)


def _token(length: int) -> str:
    return rf"(?:{_GAP}{_URL_SAFE_CHARACTER}){{{length}}}"


_WEBSITE_LINK = re.compile(
    rf"({_spelled('login/link/')})(?:{_token(32)}|{_URL_SAFE_CHARACTER}{{8,}})", re.IGNORECASE
)
_START_COMMAND = rf"{_spelled('/start')}[=\u200b]?(?:\s|%(?:25){{0,3}}20)"
_START_LINK = re.compile(
    rf"({_spelled('start=')}|{_spelled('/start/')}|{_START_COMMAND})({_token(22)})(?![a-z0-9])",
    re.IGNORECASE,
)
_EMAILED_SIGNATURE = re.compile(rf"{_spelled('key')}(?:{_GAP}{_HEX_DIGIT}){{32}}", re.IGNORECASE)
_MAX_TOKEN_PIECES = 3

_BASE64_BLOCK = re.compile(rb"^(?:[A-Za-z0-9+/]{40,}+={0,2}\r?\n)++[A-Za-z0-9+/=]*+", re.MULTILINE)
_HTML_TAG = re.compile(r"<[^<>]{1,500}>|&nbsp;")
_READABLE_RUN = re.compile(r"[\s -~\u0410-\u044f]{8,}")
"""Enough ASCII or Russian characters in a row to hold a code."""
_BINARY_SIGNATURES = (b"PK\x03\x04", b"\xff\xd8\xff", b"\x89PNG", b"%PDF")


def list_possible_codes(text: str) -> list[str]:
    """Return what may be sign-in codes, as they are written."""
    return list(dict.fromkeys(_POSSIBLE_CODE.findall(text)))[:MAX_POSSIBLE_CODES]


def mask_secret_links(text: str) -> str:
    """Replace the secret part of each link with an ellipsis."""
    text = _WEBSITE_LINK.sub(r"\1…", text)
    text = _START_LINK.sub(_mask_start_code, text)
    return _EMAILED_SIGNATURE.sub("…", text)


def _mask_start_code(link: re.Match[str]) -> str:
    token = link[2]
    is_sentence = len(token.replace(">", "").split()) > _MAX_TOKEN_PIECES and "\n" not in token
    is_words = re.fullmatch(r"(?:email\s.*)|[a-z\s-]+", token, re.DOTALL)
    if is_sentence or is_words:
        return link[0]  # a link without a secret, and the words after it
    return f"{link[1]}…"


def has_credentials(text: str) -> bool:
    """Return whether a text has a secret link, or quotes the code of a sign-in email."""
    return bool(_LABELLED_CODE.search(text)) or mask_secret_links(text) != text


def read_file_for_search(content: bytes) -> str:
    """Return every likely reading of a text file, a web page or a saved email, joined together.

    The file is not parsed, so a hostile one does no harm. Pictures, PDF files and archives give "".
    """
    if content.startswith(_BINARY_SIGNATURES):
        return ""
    content = content[:MAX_SCANNED_BYTES]
    if b"\0" in content:  # UTF-16, or a binary file with text in it, such as Outlook's .msg
        runs = _READABLE_RUN.findall("\0".join(_decode_every_way(content)))
        text = " | ".join(runs)
        return f"{text} | {_HTML_TAG.sub('', text)}"
    layers = [content, binascii.a2b_qp(content)]
    for block in _BASE64_BLOCK.findall(content):
        with suppress(binascii.Error):
            decoded = binascii.a2b_base64(block)
            if not decoded.startswith(_BINARY_SIGNATURES):
                layers.append(decoded)
    readings = []
    for layer in dict.fromkeys(layers):
        for text in _decode_every_way(layer):
            readings += [text, _HTML_TAG.sub("", text)]
    return " | ".join(dict.fromkeys(readings))


def _decode_every_way(content: bytes) -> list[str]:
    if content.startswith((BOM_UTF16_LE, BOM_UTF16_BE)):
        return [content.decode("utf-16", "ignore")]
    with suppress(UnicodeDecodeError):
        if b"\0" not in content:
            return [content.decode()]
    return [content.decode(charset, "ignore") for charset in ("utf-8", "cp1251", "utf-16-le")]


def file_has_credentials(content: bytes) -> bool:
    """Return whether others could read a sign-in code or a secret link in this file."""
    return has_credentials(read_file_for_search(content))
