"""Sanitising, storing and converting Telegram HTML."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.lib.parsing.rich_text import (
    RichText,
    html_to_text_with_urls,
    keep_formatting,
    sanitise_html,
    strip_html,
)
from tests.support.telegram_oracles import tdlib_parse_html

PIECES = st.sampled_from(
    [
        *("<b>", "</b>", "<i>", "</i>", '<a href="https://example.org/?a=1&amp;b=2">', "</a>"),
        *("<pre>", "</pre>", '<code class="language-c">', "<code>", "</code>", "<tg-spoiler>"),
        *("</tg-spoiler>", "<blockquote expandable>", "<blockquote>", "</blockquote>"),
        *("<script>", "</script>", '<img src="x" onerror="y">', '<a href="javascript:1">'),
        *("<", ">", "&", "&lt;", "&amp;lt;", '"', "слово", " ", "\n", "</", "<b", "😀"),
    ]
)


@pytest.mark.parametrize(
    "markup",
    [
        "Просто текст &amp; &lt;знаки&gt;",
        "<b>жирный <i>и наклонный</i></b> <u>u</u> <s>s</s>",
        '<a href="https://example.org/?a=1&amp;b=2">ссылка</a>',
        '<pre><code class="language-python">print(1 &lt; 2)</code></pre>',
        "<tg-spoiler>тайна</tg-spoiler>",
        "<pre>\n\nкод</pre> №\xa05 &amp;nbsp;",
        '<a href="tg://user?id=5">Анна</a> <a href="https://кластер.рф/устав">устав</a>',
        '<a href="https://example.org/&lt;pre&gt;&quot;">a</a> <a href="tel:+7913">b</a>',
        "<blockquote expandable>цитата</blockquote>",
    ],
)
def test_supported_markup_is_preserved(markup: str):
    assert sanitise_html(markup) == markup


@pytest.mark.parametrize(
    ("markup", "expected"),
    [
        ('<span class="tg-spoiler">тайна</span>', "<tg-spoiler>тайна</tg-spoiler>"),
        ('<pre><code class="c">x</code></pre>', '<pre><code class="language-c">x</code></pre>'),
        ('<tg-emoji emoji-id="5">😀</tg-emoji>', "😀"),
        ("<strong>a</strong><em>b</em>", "<b>a</b><i>b</i>"),
        ("<script>alert(1)</script>", "alert(1)"),
        ('<b onclick="x">y</b>', "<b>y</b>"),
        ('<a href="javascript:alert(1)">y</a>', "y"),
        ("2 < 3 & <срок>", "2 &lt; 3 &amp; &lt;срок&gt;"),
        ("<b>a<i>b</b>c</i>", "<b>a<i>b</i></b><i>c</i>"),
        ("if a<b, write to <anna@lad.example>", "if a&lt;b, write to &lt;anna@lad.example&gt;"),
        ('<a href="tg://resolve?domain=x">y</a> <a href="/me">z</a>', "y z"),
        ("a&#x202e;b&nbsp;c", "ab\xa0c"),
        ("</b>a<b>c", "a<b>c</b>"),
    ],
)
def test_other_markup_is_normalised_or_stripped(markup: str, expected: str):
    assert sanitise_html(markup) == expected


@given(st.lists(PIECES, max_size=12))
def test_sanitising_is_idempotent_and_gives_valid_telegram_html(pieces: list[str]):
    cleaned = sanitise_html("".join(pieces))

    assert sanitise_html(cleaned) == cleaned
    parsed = tdlib_parse_html(cleaned)
    assert isinstance(parsed, tuple)
    assert parsed[0] == strip_html(cleaned)


def test_message_with_a_file_round_trips_through_json():
    message = RichText("<b>Ю</b>", "photo:AgAC")
    assert RichText.from_json(message.to_json()) == message


@pytest.mark.parametrize("text", ["", "слово", "[]", "3", '{"html": 3}'])
def test_invalid_stored_message_is_rejected(text: str):
    with pytest.raises(ValueError, match=r"."):
        RichText.from_json(text)


@pytest.mark.parametrize(
    ("markup", "expected"),
    [
        ("<b>Ю</b> &lt;срок&gt;", "Ю <срок>"),
        (
            'см. <a href="https://example.org/?a=1&amp;b=2"><b>повестку</b></a>.',
            "см. повестку (https://example.org/?a=1&b=2).",
        ),
        ('<a href="https://example.org">https://example.org</a>', "https://example.org"),
    ],
)
def test_plain_text_for_email_includes_link_targets(markup: str, expected: str):
    assert html_to_text_with_urls(markup) == expected


@pytest.mark.parametrize(
    ("corrected", "expected"),
    [
        ("Ждём в пятницу в зале", "Ждём <b>в пятницу</b> в <i>зале</i>"),
        ("Ждём вас в пятнецу утром в зале", "Ждём вас <b>в пятнецу</b> утром в <i>зале</i>"),
        ("Ждём в эту пятнецу в зале", "Ждём <b>в эту пятнецу</b> в <i>зале</i>"),
        ("Ждём в пятнецу в зале <u>", "Ждём <b>в пятнецу</b> в <i>зале</i> &lt;u&gt;"),
        ("Отменяется", "Отменяется"),
    ],
)
def test_formatting_stays_at_its_words(corrected: str, expected: str) -> None:
    assert keep_formatting("Ждём <b>в пятнецу</b> в <i>зале</i>", corrected) == expected


def test_formatting_inside_a_word_stays_there() -> None:
    corrected = keep_formatting(
        "Срок <b>пере</b>носится на <i>пятнецу</i>", "Срок переносится на пятницу"
    )
    assert corrected == "Срок <b>пере</b>носится на <i>пятницу</i>"


def test_a_link_keeps_its_address_when_its_label_is_corrected() -> None:
    link = '<a href="https://example.org/?a=1&amp;b=2">'
    corrected = keep_formatting(f"Смотрите {link}повеску</a> дня", "Смотрите повестку дня")
    assert corrected == f"Смотрите {link}повестку</a> дня"


@given(st.lists(PIECES).map("".join), st.lists(PIECES, max_size=3).map("".join), st.data())
def test_a_corrected_text_reads_as_typed_and_is_safe(
    raw: str, insertion: str, data: st.DataObject
) -> None:
    markup = sanitise_html(raw)
    text = strip_html(markup)
    start = data.draw(st.integers(0, len(text)))
    end = data.draw(st.integers(start, len(text)))
    corrected = text[:start] + insertion + text[end:]
    result = keep_formatting(markup, corrected)
    assert strip_html(result) == corrected
    assert sanitise_html(result) == result


@given(st.lists(PIECES).map("".join).filter(strip_html))
def test_an_unchanged_text_keeps_its_formatting(raw: str) -> None:
    markup = sanitise_html(raw)
    assert keep_formatting(markup, strip_html(markup)) == markup
