"""Splitting a screen into messages that fit Telegram's limits."""

from __future__ import annotations

import html

import pytest

from bot.channels.telegram.message_layout import split_into_messages
from bot.framework.rendered import RenderedButton, RenderedScreen
from bot.lib.parsing.splitting import split_html
from bot.sandbox.telegram.parse_mode import parse_formatted_text
from tests.support.stub_http_server import HELLO


def test_long_text_is_split_at_paragraphs_with_buttons_on_the_last() -> None:
    text = "\n\n".join(f"<b>{n}</b> " + "я" * 1000 for n in range(10))
    parts = split_into_messages(RenderedScreen(text, buttons=((RenderedButton("Да", "y"),),)))
    assert [part.markup is not None for part in parts] == [False, False, True]
    assert "\n\n".join(part.text for part in parts) == text


def test_overlong_paragraph_loses_its_markup_but_no_text() -> None:
    chunks = split_html("<i>" + "слово &amp; " * 2000 + "</i>")
    assert all(len(html.unescape(piece)) <= 4096 for piece in chunks)
    assert html.unescape("".join(chunks)).replace("\n\n", "") == "слово & " * 2000


def test_length_is_counted_in_utf16_code_units() -> None:
    assert len(split_html("\U0001f5f3" * 2048)) == 1
    assert len(split_html("\U0001f5f3" * 2049)) == 2


def test_overlong_caption_becomes_a_separate_message() -> None:
    file_part, text = split_into_messages(
        RenderedScreen("я" * 1025, document="file-1"), document="file-1"
    )
    assert (file_part.document, file_part.text, text.document) == ("file-1", "", None)


def test_repeat_mark_precedes_the_text() -> None:
    assert split_into_messages(HELLO, "<i>Повтор</i>")[0].text == "<i>Повтор</i>\n\nЗдравствуйте"


def test_files_are_grouped_by_kind_and_precede_the_text() -> None:
    files = "document:a photo:b document:c"
    rendered = RenderedScreen("Текст", buttons=((RenderedButton("Да", "y"),),), document=files)
    photo, documents, text = split_into_messages(rendered, document=files)
    assert (photo.document, documents.album) == ("photo:b", ("document:a", "document:c"))
    assert [part.text for part in (photo, documents, text)] == ["", "", "Текст"]
    assert (photo.markup, documents.markup) == (None, None)
    assert text.markup


def test_one_file_and_its_caption_are_one_message() -> None:
    rendered = RenderedScreen("Текст", document="photo:b")
    assert len(split_into_messages(rendered, document="photo:b")) == 1


def test_long_caption_or_text_needs_several_messages() -> None:
    assert len(split_into_messages(RenderedScreen("я" * 1025), document="photo:b")) == 2
    assert len(split_into_messages(RenderedScreen("я" * 5000))) == 2


@pytest.mark.parametrize("document", [None, "document:a"])
@pytest.mark.parametrize("separator", ["\n\n", "\n", ", "])
def test_no_link_is_lost_in_a_text_with_very_many(separator: str, document: str | None) -> None:
    urls = [f"https://example.org/{number}" for number in range(150)]
    text = separator.join(f'<a href="{url}">a b</a>' for url in urls)
    shown = []
    for part in split_into_messages(RenderedScreen(text), document=document):
        _text, entities = parse_formatted_text(part.text, mode="HTML")
        shown += [entity["url"] for entity in entities]
    assert shown == urls
