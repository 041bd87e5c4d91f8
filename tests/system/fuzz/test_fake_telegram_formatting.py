"""The fake Telegram parses formatted text exactly as Telegram's own library does."""

from __future__ import annotations

import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from bot.sandbox.telegram.entities import clean_and_merge, detect_entities
from bot.sandbox.telegram.links import normalise_link, parse_user_link
from bot.sandbox.telegram.models import BotApiError
from bot.sandbox.telegram.parse_mode import parse_formatted_text, parse_html
from tests.support.telegram_oracles import (
    Entity,
    tdlib_detect_entities,
    tdlib_normalise_html,
    tdlib_parse_html,
)

VALID_HTML = [
    "<b>Карточка</b> организации",
    "<b>жир<i>ный</i></b> \N{GRINNING FACE}<u>п</u>",
    '&lt;b&gt;ООО&lt;/b&gt; &amp; "Рога"',
    "<blockquote expandable>длинная\nцитата</blockquote>",
    "<pre><code class='language-py'>x = 1</code></pre>",
    "<code>7707083893</code>",
    '<a href="https://кластер.рф/путь?а=б">сайт</a>',
    "<a href='tg://user?id=500000001'>Анна</a>",
    "<a>ya.ru</a>",
    "<tg-spoiler>тайна</tg-spoiler> <span class='tg-spoiler'>и ещё</span>",
    "<s>стар</s><del>ое</del><strike>!</strike><ins>новое</ins>",
    "<B>Большими</B>",
    "&#1090;&#x41;&quot;&nbsp;&copy;&",
    "<b >x</b ><i>y</>",
    "<tg-emoji emoji-id='5'>\N{GRINNING FACE}</tg-emoji>",
]
INVALID_HTML = [
    "<b>ООО",
    "ООО</b>",
    "<b>ООО</i>",
    "<ООО>",
    "3 < 5",
    "<b",
    "</b",
    "<b>x</b",
    "<b =1>x</b>",
    "<b/>",
    "<a href=http://ya.ru>x</a>",
    "<span>x</span>",
    "<tg-emoji>x</tg-emoji>",
    "<br>",
    "&#xd800;",
    "\N{GRINNING FACE}<x>",
]
TAGS = [
    "<b>",
    "<i>",
    "<u>",
    "<s>",
    "<a>",
    "<code>",
    "<pre>",
    "<blockquote>",
    "<tg-spoiler>",
    "</b>",
    "</i>",
    "</u>",
    "</s>",
    "</a>",
    "</code>",
    "</pre>",
    "</blockquote>",
    "</tg-spoiler>",
    "</>",
    "<b",
    "<span",
    "</span>",
]
TAGS_WITH_ATTRIBUTES = [
    "<a href='ya.ru'>",
    '<a href="tg://user?id=5">',
    "<code class='language-py'>",
    "<blockquote expandable>",
    "<span class='tg-spoiler'>",
    "<tg-emoji emoji-id='77'>",
    "</tg-emoji>",
]
FRAGMENTS = ["&lt;", "&amp", "&#x41;", "&#xd800;", "&", "<", ">", "/", "=", "'", '"', "ya.ru"]
CHARACTERS = ["x", "я", "\N{GRINNING FACE}", " ", "\n", "\t", "\r", "\u202e", "\0"]
arbitrary_html = st.lists(
    st.sampled_from(TAGS + TAGS_WITH_ATTRIBUTES + FRAGMENTS + CHARACTERS), max_size=12
).map("".join)
OPENING_TAGS = [
    tag
    for tag in TAGS + TAGS_WITH_ATTRIBUTES
    if tag.endswith(">") and not tag.startswith(("</", "<tg-emoji"))
]


def nest_in_tags(inner: st.SearchStrategy[str]) -> st.SearchStrategy[str]:
    def wrap(tag: str, text: str) -> str:
        return f"{tag}{text}</{tag.strip('<>').split()[0]}>"

    return st.builds(wrap, st.sampled_from(OPENING_TAGS), inner) | st.lists(inner, max_size=4).map(
        "".join
    )


well_formed = st.recursive(st.sampled_from(CHARACTERS), nest_in_tags, max_leaves=12)
LINK_PARTS = [
    "http://",
    "https://",
    "tg://",
    "tg:",
    "ton:",
    "HTTP",
    "://",
    "a",
    "ya",
    ".",
    "ru",
    ":",
    "80",
    "0",
    "7",
    "@",
    "/",
    "?",
    "#",
    "&",
    "=",
    "id",
    "user",
    "[",
    "]",
    "%41",
    "%",
    "я",
    "-",
    "_",
    "!",
    "\\",
    "^",
    "::1",
    "999999",
    "{",
]
links = st.lists(st.sampled_from([*LINK_PARTS, " ", "\t", "\n"]), min_size=1, max_size=8)


def parse_with_fake(source: str) -> tuple[str, list[Entity]] | str:
    """Return the text and its entities, or the error description."""
    try:
        return parse_html(source)
    except BotApiError as error:
        return error.description


@pytest.mark.parametrize("source", VALID_HTML)
def test_valid_html_is_parsed_like_telegram(source: str) -> None:
    assert not isinstance(parse_with_fake(source), str)
    assert parse_with_fake(source) == tdlib_parse_html(source)
    assert clean_and_merge(*parse_html(source)) == tdlib_normalise_html(source)


@pytest.mark.parametrize("source", INVALID_HTML)
def test_invalid_html_gets_telegrams_error_message(source: str) -> None:
    assert str(parse_with_fake(source)).startswith("Bad Request: can't parse entities: ")
    assert parse_with_fake(source) == tdlib_parse_html(source)


@settings(max_examples=500, deadline=None)
@given(arbitrary_html)
def test_arbitrary_html_is_parsed_or_rejected_like_telegram(source: str) -> None:
    assert parse_with_fake(source) == tdlib_parse_html(source)


@settings(max_examples=500, deadline=None)
@given(well_formed)
def test_nested_entities_are_merged_and_split_as_telegram_does(source: str) -> None:
    expected = tdlib_normalise_html(source)
    assume(expected[0] != "")
    assert clean_and_merge(*parse_html(source)) == expected


@settings(max_examples=500, deadline=None)
@given(links.map("".join))
def test_link_is_accepted_or_dropped_like_telegram(link: str) -> None:
    source = '<a href="{}">x</a>'.format(link.replace("&", "&amp;"))
    parsed = tdlib_parse_html(source)
    expected = [(e.get("url"), e.get("user_id")) for e in parsed[1] if not isinstance(e, str)]
    user = parse_user_link(link)
    url = normalise_link(link)
    actual = [(None, user)] if user else [(url, None)] if url else []
    assert actual == expected


@pytest.mark.parametrize(
    "text",
    [
        "/start и /help@veche_sandbox_bot",
        "сайт https://ya.ru/путь?a=b, почта a@b.ru",
        "(https://ya.ru) и http://кластер.рф.",
        "сайт кластер.рф, ya.ru:80/путь или WWW.YA.RU.",
        "И. И. Иванов, т.е. п.3 от 5.07.2016, см. план.docx",
        "#вече и #2026",
        "спросите @anna_belova или @a",
        "путь/команда и /",
        "\N{GRINNING FACE} /menu",
        "ул. Ленина, д. 5/2",
        "ИНН 7707083893",
    ],
)
def test_commands_links_and_addresses_are_detected_like_telegram(text: str) -> None:
    assert detect_entities(text) == tdlib_detect_entities(text)


def test_outer_whitespace_is_trimmed_except_at_an_entity_start() -> None:
    text, entities = parse_formatted_text("  \n<b> ООО </b>\n ", mode="HTML")
    assert text == " ООО"
    assert entities == [{"type": "bold", "offset": 0, "length": 4}]


def test_entities_are_limited_to_one_hundred() -> None:
    _, entities = parse_formatted_text("<b>x</b> " * 101, mode="HTML")
    assert len(entities) == 100


def test_unknown_parse_mode_is_rejected() -> None:
    with pytest.raises(BotApiError, match="unsupported parse_mode"):
        parse_formatted_text("x", mode="BBCode")


def test_markdown_is_rejected_as_not_implemented() -> None:
    with pytest.raises(BotApiError, match="Not Implemented"):
        parse_formatted_text("*x*", mode="MarkdownV2")
