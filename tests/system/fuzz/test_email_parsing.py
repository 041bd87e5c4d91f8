"""The email parsers accept damaged input and lose no words."""

from __future__ import annotations

from html import escape

from hypothesis import given, settings
from hypothesis import strategies as st

from bot.channels.email.html_text import html_to_text
from bot.channels.email.parser import Bounce, parse_email
from bot.channels.email.reply_text import remove_quotation
from tests.support.steps.emails import make_email

HEADERS = (
    *("From: ", "From: mailer-daemon@", "Subject: ", "Message-ID: ", "Authentication-Results: "),
    *("Content-Type: text/html; charset=", "Content-Type: multipart/alternative; boundary=b"),
    *("Content-Type: message/rfc822", "Content-Type: message/delivery-status"),
    *("Content-Type: text/calendar", "Content-Disposition: attachment; filename="),
    *("Content-Transfer-Encoding: base64", "--b", "--b--", "COMMENT:", "Action: ", ""),
)
TOKENS = (
    *("=?utf-8?b?a?=", "=?x?q?=FF?=", "=?utf-7?q?+2AA-?=", "utf-16", "idna", "Да", "a@b.ru"),
    *("<![", "<!--", "<a href>", "</a>", "</blockquote>", "&#x", f"<7.{'a' * 20}@x>"),
    *'"\\()<>;:=@ \0',
)
VALUES = st.lists(st.sampled_from(TOKENS).map(str.encode) | st.binary(max_size=4), max_size=5)
LINES = st.builds(
    lambda name, value: name.encode() + b"".join(value), st.sampled_from(HEADERS), VALUES
)
WORDS = st.lists(st.text("абвxyz019", min_size=2, max_size=6), max_size=8)


@settings(max_examples=1500)
@given(st.lists(LINES, min_size=3, max_size=20))
def test_damaged_email_is_read_and_not_verified(lines: list[bytes]) -> None:
    email = parse_email(b"\r\n".join(lines), authserv_id="mx.example")
    assert isinstance(email, Bounce) or not email.is_verified


@given(WORDS, WORDS)
def test_no_word_of_any_alternative_is_lost(plain: list[str], rich: list[str]) -> None:
    email = make_email("\n".join(plain))
    email.add_alternative("<br>".join(rich), subtype="html")
    assert {*parse_email(bytes(email)).text.split()} == {*plain, *rich}


@given(WORDS, VALUES)
def test_damaged_markup_keeps_the_text_before_it(words: list[str], tail: list[bytes]) -> None:
    text = " ".join(words)
    assert html_to_text(escape(text) + b"".join(tail).decode("latin-1")).startswith(text)


@given(WORDS, st.integers(0, 8))
def test_line_written_anywhere_in_a_quotation_is_kept(ours: list[str], position: int) -> None:
    lines = [f"> {word}" for word in ours]
    lines.insert(position, "Против")
    assert "Против" in remove_quotation("\n".join(lines), "\n".join(ours), ())
