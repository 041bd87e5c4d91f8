"""Paging, numbering and "More" in a chat."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.framework.callbacks import Callback, CallbackCodec, ShowMoreButtons, ShowPage
from bot.framework.chat_layout import shorten_label
from bot.framework.i18n import Language, Translator
from bot.framework.rendered import RenderedScreen
from bot.framework.rendering import Renderer, Viewport
from bot.framework.screen import (
    Button,
    ButtonKind,
    Facts,
    Figure,
    Figures,
    Heading,
    Options,
    Row,
    Screen,
    ShortTime,
    Status,
    Table,
    Text,
    screen,
)
from tests.support.button_checks import find_misfits
from tests.support.labels import en


class Open(Callback, tag="o"):
    index: int


RENDERER = Renderer(
    Translator(ZoneInfo("Asia/Novosibirsk")), CallbackCodec([Open, ShowPage, ShowMoreButtons])
)


def render(shown: Screen, **viewport: object) -> RenderedScreen:
    return RENDERER.render(shown, Language.EN, Viewport(**viewport))


def labels(rendered: RenderedScreen) -> list[str]:
    return [button.label for row in rendered.buttons for button in row]


def button(label: str) -> Button:
    return Button(Text.of("as-is", text=label), Open(0))


def links(*titles: str) -> Table[str]:
    return Table(titles, lambda title: Row(title, link=Open(0)))


def test_headings_and_facts_are_escaped_and_missing_facts_left_out() -> None:
    card = screen(Heading("A <b>"), Facts({"label-body": "B & C", "menu-help": None}))
    assert render(card).html == "<b>A &lt;b&gt;</b>\n\n<b>Body:</b> B &amp; C"


def test_pages_run_through_all_tables_and_stop_at_the_last() -> None:
    lists = screen(links(*"abcdef"), links(*"ghij"), source=Open(0))
    assert labels(render(lists)) == [*"abcde", "→"]
    assert labels(render(lists, page=7)) == [*"fghij", "←"]


def test_rows_are_numbered_only_if_their_buttons_would_read_the_same() -> None:
    long = "word " * 9
    assert labels(render(screen(links("a", "b")))) == ["a", "b"]
    rendered = render(screen(links(f"{long}a", f"{long}b")))
    assert [label[:7] for label in labels(rendered)] == ["1. word", "2. word"]
    assert rendered.html == f"1. {long}a\n2. {long}b"


def test_repeated_row_actions_name_their_rows() -> None:
    table = Table("ab", lambda title: Row(title, buttons=[button("Check in")]))
    assert labels(render(screen(table))) == ["Check in: a", "Check in: b"]


@pytest.mark.parametrize("extra", ["", "x"])
def test_every_button_is_either_visible_or_under_more(extra: str) -> None:
    special = [button("Up").as_back(), button("Delete").as_destructive(), button("Go").as_primary()]
    card = screen(Heading("Card"), buttons=[*special, *map(button, "abcde")], source=Open(0))
    shown = render(card.prepend_buttons(*map(button, extra)))
    order = extra + "abcde"
    assert labels(shown) == ["Go", *order[:3], en("more-button"), "Up"]
    [more] = [each.data for row in shown.buttons for each in row if each.label == en("more-button")]
    hidden = render(card, more_count=RENDERER.codec.decode(more).count)
    assert labels(hidden) == [*order[3:], "Delete", en("form-back")]


def visit_all_parts(shown: Screen) -> list[RenderedScreen]:
    """Return what the arrows and "More" lead to."""
    parts: dict[Viewport, RenderedScreen] = {}
    waiting = [Viewport()]
    while waiting:
        viewport = waiting.pop()
        parts[viewport] = part = RENDERER.render(shown, Language.EN, viewport)
        for callback in (RENDERER.codec.decode(each.data) for row in part.buttons for each in row):
            if isinstance(callback, ShowPage):
                waiting.append(Viewport(callback.page))
            elif isinstance(callback, ShowMoreButtons):
                waiting.append(replace(viewport, more_count=callback.count))
        waiting = [each for each in waiting if each not in parts]
    return list(parts.values())


@pytest.mark.parametrize("title", ["Yes", "A label of some length", "🚀" * 30, "word " * 20])
@pytest.mark.parametrize("kind", [ButtonKind.OPTION, ButtonKind.SECONDARY, ButtonKind.DESTRUCTIVE])
@pytest.mark.parametrize(("items", "buttons_count"), [(0, 20), (2, 7), (5, 0), (6, 1), (11, 4)])
def test_any_screen_fits_a_phone_and_every_button_can_be_reached(
    title: str, kind: ButtonKind, items: int, buttons_count: int
) -> None:
    kinds = [*[kind] * buttons_count, ButtonKind.BACK]
    table = Table(range(items), lambda index: Row(title, link=Open(index)))
    buttons = [
        Button(Text.of("as-is", text=title), Open(index), kind=each)
        for index, each in enumerate(kinds, items)
    ]

    parts = visit_all_parts(screen(table, buttons=buttons, source=Open(0)))

    assert [misfit for part in parts for misfit in find_misfits(part)] == []
    reached = {each.data for part in parts for row in part.buttons for each in row}
    assert reached >= {RENDERER.codec.encode(Open(index)) for index in range(items + len(kinds))}


def test_a_ballot_shows_all_its_options_and_one_more_row() -> None:
    titles = [f"The candidate number {number}" for number in range(9)]
    options = Options(
        "Who?", [replace(button(title), callback=Open(1)) for title in titles], is_ballot=True
    )
    others = [button("Details"), button("Remind the others"), button("Up").as_back()]
    rendered = render(screen(options, buttons=others, source=Open(0)))
    assert labels(rendered) == [*titles, en("more-button"), "Up"]
    assert len(rendered.buttons) == len(titles) + 1


def test_many_links_on_a_screen_without_pages_become_numbers() -> None:
    rendered = render(screen(links(*"abcdefgh"), buttons=[button("All")]))
    assert labels(rendered) == [*"12345678", "All"]
    assert rendered.html.endswith("8. h")
    assert list(find_misfits(rendered)) == []


def test_a_notice_names_all_items_but_has_actions_for_the_first() -> None:
    table = Table("abcdefgh", lambda title: Row(title, buttons=[button(title.upper())]))
    rendered = render(screen(table, buttons=[button("All")]))
    assert labels(rendered) == [*"ABCDE", "All"]
    assert rendered.html.endswith("• h")


def test_options_that_begin_alike_keep_their_ends() -> None:
    options = [button(f"Limited liability company with the name {name}") for name in ("Ob", "Tom")]
    assert labels(render(screen(buttons=options))) == [
        "Limited liab…ompany with the name Ob",
        "Limited liab…mpany with the name Tom",
    ]


def test_a_list_of_several_pages_links_to_the_website_if_there_is_one() -> None:
    renderer = replace(RENDERER, page_url=lambda data: f"https://veche.example/p/{data}")
    long, short = (screen(links(*titles), source=Open(7)) for titles in ("abcdefg", "ab"))
    assert 'href="https://veche.example/p/o:7"' in renderer.render(long, Language.EN).html
    assert "href" not in renderer.render(short, Language.EN).html + render(long).html


@pytest.mark.parametrize(
    ("hours", "expected"),
    [
        (0, "today, 23:00"),
        (2, "tomorrow, 01:00"),
        (-24, "yesterday, 23:00"),
        (48, "31 December, 23:00"),
        (72, "1 January 2027, 23:00"),
    ],
)
def test_short_time_counts_days_in_the_cluster_zone(hours: int, expected: str) -> None:
    now = datetime(2026, 12, 29, 16, tzinfo=UTC)
    time = ShortTime(now + timedelta(hours=hours), now)
    assert RENDERER.translator.to_html(time, Language.EN) == expected


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Второе общее собрание участников кластера", "Второе общее собрание участников…"),
        ("ООО " + "я" * 50, "ООО " + "я" * 31 + "…"),
    ],
)
def test_long_title_is_cut_between_words_unless_little_would_remain(title: str, expected: str):
    assert shorten_label(title) == expected


def test_status_is_plain_text_in_a_chat() -> None:
    facts = Facts({"label-body": Status("A & B", "bad")})
    assert render(screen(facts)).html == "<b>Body:</b> A &amp; B"


def test_a_text_bar_is_empty_only_for_nothing_and_full_only_for_everything() -> None:
    shares = [Figure("For", done, done=done, total=100) for done in (0, 1, 50, 99, 100)]
    assert render(screen(Figures(shares, as_bars=True))).html.splitlines() == [
        "□□□□□□□□ For: 0",
        "■□□□□□□□ For: 1",
        "■■■■□□□□ For: 50",
        "■■■■■■■□ For: 99",
        "■■■■■■■■ For: 100",
    ]
