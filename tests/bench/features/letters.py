"""The longest and largest emails that can be sent to the cluster's mailbox."""

from __future__ import annotations

from collections.abc import Iterator
from email.message import EmailMessage
from functools import partial
from random import Random

from bot.channels.email import parser
from bot.channels.email.inbound import MAX_ATTACHMENTS
from bot.channels.email.mime_parts import MAX_PARTS
from bot.features.inbox import models as inbox
from bot.lib.credentials import MAX_POSSIBLE_CODES
from bot.runtime.file_store import MAX_FILE_BYTES
from tests.bench.features.scripts import EMAIL, Letter, Script
from tests.bench.features.seeded import SEED
from tests.bench.features.texts import list_long_texts
from tests.support.crawl.roles import Role
from tests.support.steps.emails import make_email
from tests.support.steps.incoming_email import with_file

LENGTHS = (inbox.MAX_TEXT_CHARS, parser.MAX_TEXT_CHARS)
"""The most that is passed on in a message, and the most that is accepted."""


def make_largest_file() -> bytes:
    return b"%PDF-1.7" + Random(SEED).randbytes(MAX_FILE_BYTES - 1000)


def _write(text: str, sender: str) -> EmailMessage:
    return make_email(text, subject=text[: parser.MAX_SUBJECT_CHARS], sender=sender)


def _attach_largest_file(sender: str) -> EmailMessage:
    return with_file(_write("Скан", sender), make_largest_file())


def _attach_codes(count: int, sender: str) -> EmailMessage:
    """Attach files with as many numbers as are looked up among the sign-in codes."""
    email, random = _write("Счета", sender), Random(SEED)
    for number in range(count):
        codes = (f"{random.randrange(10**8):08}" for _ in range(MAX_POSSIBLE_CODES))
        email.add_attachment(", ".join(codes), filename=f"{number}.txt")
    return email


LARGEST_LETTER = Letter("the largest attachment", _attach_largest_file)


def list_scripts() -> Iterator[Script]:
    """Yield the letters of a member who has only email, and of an unknown address."""
    letters = [LARGEST_LETTER]
    for count in (MAX_ATTACHMENTS, MAX_PARTS - 2):  # the text and the whole are parts too
        letters.append(Letter(f"{count} files of numbers", partial(_attach_codes, count)))
    for length in LENGTHS:
        for each in list_long_texts(length):
            letters.append(Letter(f"{length} × {each.name}", partial(_write, each.text)))
    for role in (Role.EMAIL_MEMBER, Role.STRANGER):
        for letter in letters:
            yield Script(f"letter with {letter.name}", role, [letter], interfaces=[EMAIL])
