"""What each part of a screen becomes in a chat and in an email, and that the outbox keeps it."""

from __future__ import annotations

from datetime import date
from zoneinfo import ZoneInfo

from bot.channels.email.rendering import render_email
from bot.framework.callbacks import Callback, CallbackCodec, ShowMoreButtons, ShowPage
from bot.framework.i18n import Language, Translator
from bot.framework.rendered import RenderedScreen
from bot.framework.rendering import Renderer, Viewport
from bot.framework.screen import (
    Aside,
    Avatar,
    Button,
    Callout,
    Capitalised,
    Choice,
    Column,
    Facts,
    Figure,
    Figures,
    Heading,
    Icon,
    Look,
    Mark,
    Meta,
    Options,
    Row,
    Screen,
    Section,
    Status,
    Table,
    Text,
    joined,
    lines,
    screen,
)
from tests.support.email_frames import FRAME


class Open(Callback, tag="o"):
    index: int


RENDERER = Renderer(Translator(ZoneInfo("UTC")), CallbackCodec([Open, ShowPage, ShowMoreButtons]))
DAY = date(2027, 3, 19)


def text(words: str) -> Text:
    return Text.of("as-is", text=words)


def button(label: str, index: int, **fields: object) -> Button:
    return Button(text(label), Open(index), **fields)


def render(shown: Screen, **viewport: object) -> RenderedScreen:
    return RENDERER.render(shown, Language.EN, Viewport(**viewport))


def render_page(shown: Screen, **viewport: object) -> RenderedScreen:
    return RENDERER.render_page(shown, Language.EN, Viewport(**viewport))


def labels(rendered: RenderedScreen) -> list[str]:
    return [key.label for row in rendered.buttons for key in row]


HEADING = Heading(
    "Which form?",
    eyebrow="Assembly",
    summary="We choose one.",
    status=Status("Open", "active"),
    meta=[Meta(Icon.CLOCK, Capitalised("until Friday")), Meta(Icon.PLACE, None)],
    lead=DAY,
)
OPTIONS = Options(
    "Your vote",
    [button("Fund", 1, hint=text("No members"), is_chosen=True), button("Union", 2)],
    receipt="It is counted.",
)
VERDICT = Callout("good", "Adopted", "Create a fund.", "By 3 of 4.", [button("Minutes", 3)])
BARS = Figures([Figure("Fund", 3, "of 4", done=3, total=4, mark=Mark(3, "needed"))], as_bars=True)
GRID = Table(
    ["Alpha"],
    lambda name: Row(
        name, [Status("yes", "good"), Status("no")], lead=Avatar(name, is_organisation=True)
    ),
    [Column("Who"), Column("11:00", DAY), Column("Any day")],
    look=Look.GRID,
    totals=Row("Can come", [1, 0]),
    filters=[button("All", 4, is_chosen=True), button("Late", 5, count=2)],
)
TIMELINE = Table(
    ["Charter"],
    lambda name: Row(
        name,
        ["Alpha"],
        lead=DAY,
        status=Choice(Status("Late", "warning"), [button("Done", 6)]),
        group="Founding",
        span=(DAY, DAY),
    ),
    look=Look.TIMELINE,
    today=DAY,
)
ASIDE = Aside(
    Heading("Count", link=button("Check", 7)),
    Facts([("Code", "42")]),
    Section(text("Roll"), Open(8)),
)
EVERYTHING = screen(HEADING, OPTIONS, VERDICT, BARS, GRID, TIMELINE, ASIDE)


def test_chat_writes_each_part_as_lines() -> None:
    html = render(screen(HEADING, VERDICT, BARS, GRID, TIMELINE)).html
    assert html.replace("\N{NO-BREAK SPACE}", "~").split("\n\n") == [
        "<b>Which form?</b>\nUntil Friday\nOpen\nWe choose one.",
        "<b>Adopted</b>\n<blockquote>Create a fund.</blockquote>\nBy 3~of 4.",
        "■■■■■■□□ Fund~—~<b>3</b> of 4",
        "• Alpha\n<i>19~March, 11:00</i>",
        "<b>Can come~· 19~March, 11:00: 1~· Any day: 0</b>",
        ("<b>Founding</b>\n• 19~March~· Charter~— Late\n<i>Alpha</i>"),
    ]


def test_chat_offers_the_buttons_of_blocks_but_not_the_current_filter() -> None:
    assert labels(render(EVERYTHING)) == ["Fund", "Union", "Minutes", "Check", "Roll", "Late · 2"]


def test_email_has_the_lines_and_buttons_without_bars_or_filters() -> None:
    email = render_email(render(EVERYTHING), FRAME, to_url=lambda data: f"https://x/{data}")
    assert email.subject == "Assembly: Which form?"
    for line in ("Until Friday", "It is counted.", "Create a fund.", "Union (https://x/o:2)"):
        assert line in email.text
    assert "• Fund (https://x/o:1)\n  No members" in email.text
    assert "\n3 of 4 | Fund" in email.text
    assert "o:5" not in email.text


def test_every_part_survives_the_outbox() -> None:
    rendered = render(EVERYTHING)
    assert RenderedScreen.from_json(rendered.to_json()) == rendered.as_permanent()


def test_rare_action_is_under_more_even_if_there_is_room() -> None:
    buttons = [button("Merge", 1).as_rare(), button("Edit", 2), button("Back", 3).as_back()]
    buttons.append(button("History", 4).as_rare())
    card = screen(HEADING, buttons=buttons, source=Open(0))
    assert labels(render(card)) == ["Edit", "Back", "More…"]
    assert labels(render(card, more_count=2)) == ["Merge", "History", "Back"]


def test_chat_names_the_current_tab_and_offers_the_others() -> None:
    tabs = [button("Decisions", 1).as_tab(), button("Minutes", 2).as_tab(is_chosen=True)]
    rendered = render(screen(Heading("Decisions"), buttons=tabs, source=Open(2)))
    assert rendered.html == "<b>Decisions\N{NO-BREAK SPACE}· Minutes</b>"
    assert labels(rendered) == ["Decisions"]


def test_repeating_a_blocks_button_moves_it_in_the_chat() -> None:
    card = screen(ASIDE, buttons=[button("Check", 7), button("Edit", 1)])
    assert labels(render(card)) == ["Check", "Edit", "Roll"]


def test_dropping_buttons_reaches_into_blocks() -> None:
    rendered = render(EVERYTHING.keep_buttons(lambda each: each.callback == Open(3)))
    assert labels(rendered) == ["Minutes"]
    assert "Your vote" not in rendered.html


def test_search_field_finds_rows_of_any_page_by_all_their_words() -> None:
    names = [f"Firm {number}" for number in range(60)]
    table = Table([*names, "Ёлка"], lambda name: Row(name, ["Tomsk"]), search=text("Find"))
    found = render_page(screen(table, source=Open(0)), rows_per_page=50, query="tom елк")
    assert [row.cells[0] for row in found.blocks[0].rows] == ["Ёлка"]
    assert found.page_count == 1


def test_every_web_page_of_a_long_list_has_the_aside_and_no_caption_without_rows() -> None:
    files = Aside(Table(["Charter.pdf"], Row))
    card = screen(
        HEADING, Table("abc", Row), Heading("Former"), Table("d", Row), files, source=Open(0)
    )
    first_page = render_page(card, rows_per_page=3).html
    second_page = render_page(card, rows_per_page=3, page=1).html
    assert "Charter" in first_page
    assert "Charter" in second_page
    assert "Former" not in first_page
    assert "Former" in second_page


def test_joined_values_leave_out_what_is_missing() -> None:
    assert render(screen(lines(joined("a", None, 0, ""), None, "b"))).html == "a\xa0· 0\nb"
    assert joined(None, "") is None
