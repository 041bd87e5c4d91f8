"""Finds what may be sign-in codes and secret links, however they are wrapped or encoded.

The chat's link to the website, an invitation and an organiser's link end in a random token. Other
sites have links of the same shape, so the caller must look each token up before hiding it.
The signature of an emailed link and the wording of the email with a code are ours alone.
"""

from __future__ import annotations

import binascii
import re
from codecs import BOM_UTF16_BE, BOM_UTF16_LE
from collections.abc import Callable
from contextlib import suppress
from io import BytesIO
from urllib.parse import unquote
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile

from bot.lib.vocabulary.people import LABELLED_SIGN_IN_CODE

MAX_POSSIBLE_CODES = 100
MAX_POSSIBLE_TOKENS = 500
MAX_ARCHIVE_MEMBERS = 200
MAX_SCANNED_BYTES = 512 * 1024
"""How much of a file is searched. The text of a saved email comes before its attachments."""

_LABELLED_CODE = re.compile(LABELLED_SIGN_IN_CODE, re.IGNORECASE)
_POSSIBLE_CODE = re.compile(r"(?<![0-9])(?=([0-9](?:[\s\u2010-\u2015-]?[0-9]){7})(?![0-9]))")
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


_WEBSITE_PREFIX = _spelled("login/link/")
_START_COMMAND = rf"{_spelled('/start')}[=\u200b]?(?:\s|%(?:25){{0,3}}20)"
_START_PREFIX = f"{_spelled('start=')}|{_spelled('/start/')}|{_START_COMMAND}"
TOKEN_PREFIX = f"{_WEBSITE_PREFIX}|{_START_PREFIX}"
"""A pattern for what precedes the token in a secret link. Letter case must be ignored."""

_POSSIBLE_TOKENS = (
    re.compile(rf"{_WEBSITE_PREFIX}(?=({_token(32)}))", re.IGNORECASE),
    re.compile(rf"(?:{_START_PREFIX})(?=({_token(22)}))", re.IGNORECASE),
    re.compile(r"(?<![\w-])([\w-]{32}|[\w-]{22})(?![\w-])", re.ASCII),  # without its address
)
_EMAILED_SIGNATURE = re.compile(
    rf"{_spelled('.')}(?:{_GAP}(?:%(?:25){{0,3}}3)?[0-9]){{6}}{_GAP}"
    rf"{_spelled('.key')}(?:{_GAP}{_HEX_DIGIT}){{32}}",
    re.IGNORECASE,
)
"""The end of a token that `LinkTokens` makes: `.<last day>.key<signature>`."""

_TEXT_IN_ARCHIVE = re.compile(
    r"(?:document|sharedStrings|sheet1|content|slide\d+)\.xml(?:\.rels)?$|\.(?:txt|eml|html?|csv)$"
)
_BASE64_BLOCK = re.compile(
    rb"^(?>(?:[A-Za-z0-9+/]{40,}+={0,2}\r?\n)+)[A-Za-z0-9+/=]*+", re.MULTILINE
)
_HTML_TAG = re.compile(r"<[^<>]{1,500}>|&nbsp;")
_READABLE_RUN = re.compile(r"[\s -~\u0410-\u044f]{8,}")
"""Enough ASCII or Russian characters in a row to hold a code."""
_BINARY_SIGNATURES = (b"PK\x03\x04", b"\xff\xd8\xff", b"\x89PNG", b"%PDF")


def list_possible_codes(text: str) -> list[str]:
    """Return what may be sign-in codes, as they are written."""
    return list(dict.fromkeys(_POSSIBLE_CODE.findall(text)))[:MAX_POSSIBLE_CODES]


def list_possible_tokens(text: str) -> list[str]:
    """Return what may be the tokens of secret links, decoded and without line breaks."""
    return list(dict.fromkeys(_find_tokens(text).values()))[:MAX_POSSIBLE_TOKENS]


def mask_tokens(text: str, is_secret: Callable[[str], bool]) -> str:
    """Replace with an ellipsis each possible token that `is_secret` confirms."""
    for written, token in _find_tokens(text).items():
        if is_secret(token):
            text = text.replace(written, "…")
    return text


def _find_tokens(text: str) -> dict[str, str]:
    """Return the possible tokens, by the way in which they are written."""
    tokens = {}
    for pattern in _POSSIBLE_TOKENS:
        for written in pattern.findall(text):
            token = re.sub(_GAP, "", written)
            while "%" in token:  # a link may have been encoded several times
                token = unquote(token)
            tokens[written] = token
    return tokens


def mask_emailed_signatures(text: str) -> str:
    """Replace the signature of each emailed link with an ellipsis."""
    return _EMAILED_SIGNATURE.sub("…", text)


def quotes_our_email(text: str) -> bool:
    """Return whether a text has an emailed link, or the code of a sign-in email with its label."""
    return bool(_LABELLED_CODE.search(text) or _EMAILED_SIGNATURE.search(text))


def read_file_for_search(content: bytes) -> str:
    """Return every likely reading of a text, a web page, a saved email or a Word file, joined.

    Only the start is read and nothing in it is parsed, so a hostile file does no harm.
    Pictures and PDF files give "".
    """
    content = _unpack_document(content)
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


def _unpack_document(content: bytes) -> bytes:
    """Return the start of what an office file or a ZIP archive holds; else the file."""
    if not content.startswith(b"PK\x03\x04"):
        return content
    unpacked = b""
    # A damaged or encrypted archive raises errors of many kinds. It is passed on as it is.
    with suppress(Exception), ZipFile(BytesIO(content)) as archive:
        for entry in archive.infolist()[:MAX_ARCHIVE_MEMBERS]:
            bytes_left = MAX_SCANNED_BYTES - len(unpacked)
            # With other methods, `zipfile` may unpack far more than it is asked for.
            is_bounded = entry.compress_type in {ZIP_STORED, ZIP_DEFLATED}
            if bytes_left > 0 and is_bounded and _TEXT_IN_ARCHIVE.search(entry.filename):
                with archive.open(entry) as member:
                    unpacked += member.read(bytes_left) + b"\n"
    return unpacked
