"""An email reads the same whether or not its large files pass through the MIME parser."""

from __future__ import annotations

from base64 import b64decode, encodebytes
from dataclasses import replace
from email.policy import SMTP, default
from random import Random

import pytest

from bot.channels.email.large_files import LargeFiles
from bot.channels.email.parser import IncomingEmail, parse_email
from tests.support.steps.emails import make_email

FILE = b"%PDF" + Random(1).randbytes(100_001)
BLOCK = encodebytes(FILE)
HEADERS = b"From: anna@example.org\nContent-Transfer-Encoding: base64\n"
PDF_HEADERS = HEADERS + b"Content-Type: application/pdf\n\n"


def with_files(policy=SMTP) -> bytes:
    email = make_email("Сканы")
    for content in (FILE, b"small", FILE[:-1], FILE[:-2], b"code 1234 5678, " * 9000):
        email.add_attachment(content, maintype="application", subtype="pdf", filename="a.pdf")
    return email.as_bytes(policy=policy)


EMAILS = {
    "files": with_files(),
    "files with bare line feeds": with_files(default),
    "only a file": PDF_HEADERS + BLOCK,
    "words after the file": PDF_HEADERS + BLOCK + b"\n-- sent from my phone\n",
    "an encoded text": HEADERS + b"\n" + encodebytes("Привет! ".encode() * 9000),
    "a block inside a text": b"From: anna@example.org\n\nSee this:\n\n" + BLOCK + b"\nAnna",
    "an encoded email": HEADERS + b"Content-Type: message/rfc822\n\n" + encodebytes(with_files()),
}


def read(content: bytes) -> IncomingEmail:
    email = parse_email(content)
    put_back = LargeFiles(content).put_back
    files = [(name, b64decode(put_back(data))) for name, data in email.attachments]
    return replace(email, attachments=files)


@pytest.mark.parametrize("content", EMAILS.values(), ids=EMAILS)
def test_cutting_large_files_out_changes_nothing(
    content: bytes, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert len(LargeFiles(content).cut_out()) < 5000
    email = read(content)
    assert email.text or email.attachments

    monkeypatch.setattr("bot.channels.email.large_files.MIN_BLOCK_BYTES", len(content))
    assert read(content) == email


def test_a_file_that_was_cut_short_is_left_to_the_parser() -> None:
    content = PDF_HEADERS + BLOCK[:-6]
    assert LargeFiles(content).cut_out() == content
