"""The layout of a chat message: its fold, keyboard, lists and dates."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.framework.callbacks import Callback, CallbackCodec, ShowMoreButtons, ShowPage
from bot.framework.chat_layout.text import add_no_break_spaces
from bot.framework.i18n import Language, Translator
from bot.framework.rendered import RenderedScreen
from bot.framework.rendering import Renderer, Viewport
from bot.framework.screen import (
    Aside,
    Button,
    ButtonKind,
    Callout,
    ChatOnly,
    Closing,
    Facts,
    Figure,
    Figures,
    Folded,
    Heading,
    Marker,
    NotInChat,
    Options,
    Quoted,
    Row,
    Screen,
    ShortTime,
    Sidebar,
    Status,
    Table,
    Text,
    by_channel,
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


def rows(rendered: RenderedScreen) -> list[list[str]]:
    return [[button.label for button in row] for row in rendered.buttons]


def words(text: str) -> Text:
    return Text.of("as-is", text=text)


def button(label: str) -> Button:
    return Button(Text.of("as-is", text=label), Open(0))


def links(*titles: str) -> Table[str]:
    return Table(titles, lambda title: Row(title, link=Open(0)))


def test_headings_and_facts_are_escaped_and_missing_facts_left_out() -> None:
    card = screen(Heading("A <b>"), Facts({"label-body_name": "B & C", "menu-help": None}))
    assert render(card).html == "<b>A &lt;b&gt;</b>\n\n<b>Name:</b> B &amp; C"


@pytest.mark.parametrize("extra", ["", "x"])
def test_every_button_is_either_visible_or_under_more(extra: str) -> None:
    special = [button("Up").as_back(), button("Delete").as_destructive(), button("Go").as_primary()]
    card = screen(Heading("Card"), buttons=[*special, *map(button, "abcde")], source=Open(0))
    card = card.prepend_buttons(*map(button, extra))
    shown = render(card)
    order = extra + "abcde"
    assert labels(shown) == ["Go", *order[:4], "Up", en("more-button")]
    [more] = [each.data for row in shown.buttons for each in row if each.label == en("more-button")]
    hidden = render(card, more_count=RENDERER.codec.decode(more).count)
    assert labels(hidden) == [*order[4:], "Delete", en("form-back")]


def visit_all_parts(shown: Screen) -> list[RenderedScreen]:
    """Return what the arrows and "More" lead to."""
    parts: dict[Viewport, RenderedScreen] = {}
    waiting = [Viewport()]
    while waiting:
        viewport = waiting.pop()
        parts[viewport] = part = RENDERER.render(shown, Language.EN, viewport)
        for callback in (RENDERER.codec.decode(each.data) for row in part.buttons for each in row):
            if isinstance(callback, ShowPage):
                waiting.append(Viewport(start=callback.first_item))
            elif isinstance(callback, ShowMoreButtons):
                waiting.append(replace(viewport, more_count=callback.count))
        waiting = [each for each in waiting if each not in parts]
    return list(parts.values())


@pytest.mark.parametrize("title", ["Yes", "A label of some length"])
@pytest.mark.parametrize("kind", [ButtonKind.OPTION, ButtonKind.SECONDARY, ButtonKind.DESTRUCTIVE])
@pytest.mark.parametrize(
    ("items", "buttons_count"), [(0, 20), (2, 7), (5, 0), (6, 1), (11, 4), (45, 2)]
)
def test_any_keyboard_fits_a_phone_and_every_button_can_be_reached(
    title: str, kind: ButtonKind, items: int, buttons_count: int
) -> None:
    kinds = [*[kind] * buttons_count, ButtonKind.BACK]
    table = Table(range(items), lambda index: Row(title * (1 + index // 9), link=Open(index)))
    buttons = [
        Button(Text.of("as-is", text=title), Open(index), kind=each)
        for index, each in enumerate(kinds, items)
    ]

    parts = visit_all_parts(screen(Heading("List"), table, buttons=buttons, source=Open(0)))

    assert [misfit for part in parts for misfit in find_misfits(part)] == []
    reached = {each.data for part in parts for row in part.buttons for each in row}
    assert reached >= {RENDERER.codec.encode(Open(index)) for index in range(items + len(kinds))}


def test_many_links_on_a_screen_without_pages_become_numbers() -> None:
    rendered = render(screen(links(*"abcdefgh"), buttons=[button("All")]))
    assert labels(rendered) == [*"12345678", "All"]
    assert rendered.html.endswith("<b>8.</b> h")
    assert list(find_misfits(rendered)) == []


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


def test_status_is_plain_text_in_a_chat() -> None:
    facts = Facts({"label-body_name": Status("A & B", "bad")})
    assert render(screen(facts)).html == "<b>Name:</b> A &amp; B"


def test_a_text_bar_is_empty_only_for_nothing_and_full_only_for_everything() -> None:
    shares = [Figure("For", done, done=done, total=100) for done in (0, 1, 50, 99, 100)]
    assert render(screen(Figures(shares))).html.splitlines() == [
        "For: 0",
        "■□□□□□□□ For: 1",
        "■■■■□□□□ For: 50",
        "■■■■■■■□ For: 99",
        "■■■■■■■■ For: 100",
    ]


def test_numbers_run_on_through_tables_and_pages_in_even_rows() -> None:
    lists = screen(links(*"abcdef"), links(*"ghijklmnopq"), source=Open(0))
    assert rows(render(lists)) == [[*"12345"], [*"6789", "10"], ["→"]]
    assert rows(render(lists, start=70)) == [["11", "12", "13", "14"], ["15", "16", "17"], ["←"]]


def test_a_page_has_ten_items_however_long_they_are() -> None:
    shown = screen(words("Saved. " * 20), Heading("List"), links(*["x" * 500] * 45), source=Open(0))
    assert labels(render(shown)) == [*map(str, range(1, 11)), "→"]
    assert render(shown).html.count("x" * 500) == 10
    assert labels(render(shown, start=17))[0] == "11"
    assert render(shown, start=17).html.split()[-4:] == ["Page", "2", "of", "5"]


def test_news_is_bold_above_the_title() -> None:
    shown = screen(words("Moved"), Heading("Assembly", eyebrow="Council")).marked(Marker.MEETING)
    assert render(shown).html == "🗓️ <b>Moved</b>\nAssembly"


def test_background_makes_one_fold_above_the_prompt() -> None:
    blocks = [Folded(Quoted(words("terms"))), words("news"), Aside(words("background"))]
    assert render(screen(Heading("Title"), Closing(words("Agreed?")), *blocks)).html == (
        "<b>Title</b>\n\nnews\n"
        "<blockquote expandable><b>Details</b>\nterms\n\nbackground</blockquote>\nAgreed?"
    )


def test_nothing_else_is_folded_however_long() -> None:
    long = "word " * 300
    blocks = [Heading(long, summary=long), Sidebar(words(long)), Aside(Callout("warning", long))]
    html = render(screen(*blocks, words(long))).html
    assert "expandable" not in html
    assert html.count("word") == 1500


def test_each_channel_gets_its_own_blocks_words_and_buttons() -> None:
    shown = screen(
        Closing(ChatOnly(words("chat")), NotInChat(words("page")), words("both")),
        by_channel(chat="short"),
        buttons=[button("a").chat_only(), button("b").not_in_chat()],
    )
    page = RENDERER.render_page(shown, Language.EN)
    assert render(shown).html.split() == ["short", "chat", "both"]
    assert labels(render(shown)) == ["a"]
    assert [block.html for block in page.blocks] == ["page", "both"]
    assert [action.label for action in page.actions] == ["b"]


def test_one_long_option_turns_all_into_numbers_but_abstaining() -> None:
    long = "Hip endoprosthesis with a domestic ceramic bearing"
    options = Options("Which?", [button(long), button("Graft"), button("Abstain").in_row(1)])
    rendered = render(screen(Heading("Project"), options))
    assert rows(rendered) == [["1", "2"], ["Abstain"]]
    assert rendered.html.endswith(f"<b>1.</b> {long}\n<b>2.</b> Graft\n\n<b>Which?</b>")


def test_seven_numbered_options_share_one_row() -> None:
    options = Options("Who?", [button(letter * 40) for letter in "abcdefg"])
    assert rows(render(screen(Heading("Election"), options))) == [[*"1234567"]]


def test_fixed_rows_put_other_buttons_under_more_and_a_notice_has_no_navigation() -> None:
    fixed = [button("a").in_row(2), button("b").in_row(1), button("c").in_row(2)]
    buttons = [*fixed, button("d"), button("Up").as_back()]
    card = screen(Heading("Card"), buttons=buttons, source=Open(0))
    assert rows(render(card)) == [["b"], ["a", "c"], ["d"], ["Up"]]
    assert rows(render(card.append_buttons(button("e"))))[2:] == [["Up", en("more-button")]]
    assert rows(render(card, is_notice=True)) == [["b"], ["a", "c"]]


@pytest.mark.parametrize(
    ("month", "expected"), [(1, "11 January, 18:00"), (8, "11 August 2027, 18:00")]
)
def test_a_chat_omits_the_zone_and_within_six_months_the_year(month: int, expected: str) -> None:
    translator = RENDERER.translator.for_chat(date(2026, 12, 30))
    assert translator.to_html(datetime(2027, month, 11, 11, tzinfo=UTC), Language.EN) == expected


@pytest.mark.parametrize(
    "expected",
    [
        "Фонд~— членам~—~<b>12</b>",
        "Фонд~· <i>Орлова~Г.~П.</i>~· онлайн",
        "В~зале и~на~сайте~— 12~из~21, №~5",
        '<a href="https://a.example">в зале</a> <code>1 до 2</code>',
        "https://a.example/1 — +7 383 000-00-11",
    ],
)
def test_no_break_spaces_stay_out_of_links_code_and_phone_numbers(expected: str) -> None:
    bound = add_no_break_spaces(expected.replace("~", " "))
    assert bound.replace("\N{NO-BREAK SPACE}", "~") == expected
