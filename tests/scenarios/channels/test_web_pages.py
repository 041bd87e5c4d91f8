"""Web pages: addresses, sections, search, and the page that follows a button."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from contextlib import AbstractContextManager
from dataclasses import fields, replace
from pathlib import Path
from unittest.mock import patch

import pytest

from bot.channels.web import urls
from bot.features.absentee.callbacks import SendNow
from bot.features.assembly.callbacks import ShowAgenda
from bot.features.assembly.models import Presence
from bot.features.meetings.attendance.callbacks import SetPresence, ShowSeat
from bot.features.people.callbacks import AskToEraseMyData, ShowDirectory
from bot.framework.callbacks import Callback, CallbackCodec
from bot.framework.request import Request
from bot.framework.screen import Heading, Row, Screen, Section, Table, Text, screen
from tests.support import users
from tests.support.labels import ru
from tests.support.outbox import APP_CONTEXT
from tests.support.statements import count_statements
from tests.support.steps import absentee, meetings
from tests.support.steps.emails import link_email
from tests.support.web_client import (
    PUBLIC_URL,
    FakeMailer,
    WebClient,
    WebSite,
    telegram_user_browser,
)
from tests.support.world import World, make_settings


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    """A cluster with three members and a meeting."""
    world = await World.open(make_settings(tmp_path, public_url=PUBLIC_URL), mail=FakeMailer())
    users.add_accounts(world.telegram)
    await meetings.set_up_members(world)
    await meetings.call_meeting(world)
    yield world
    await world.app.close()


async def post(browser: WebClient, callback: Callback) -> str:
    data = CallbackCodec([type(callback)]).encode(callback)
    return await browser.posts(data=data)


def replace_directory(world: World, page: Screen) -> AbstractContextManager[object]:
    routes = world.app.context.routes
    route = replace(routes[ShowDirectory], handler=lambda _request, _callback: page)
    return patch.dict(routes, {ShowDirectory: route})


def test_every_readable_path_leads_back_to_its_callback() -> None:
    codec = APP_CONTEXT.renderer.codec
    for callback_type, template in codec.paths.items():
        ids = [40 for _ in fields(callback_type)]
        data, path = codec.encode(callback_type(*ids)), template.format(*ids)
        assert urls.to_path(codec, data) == path
        assert template == "/" or urls.to_callback_data(codec, path) == data


async def test_refresh_builds_a_page_again_only_if_it_may_have_changed(world: World) -> None:
    client = (await telegram_user_browser(world, users.ORGANISER)).client
    await client.get("/meetings/1")

    async def current_version() -> dict[str, str]:
        return {"If-None-Match": (await client.get("/meetings/1")).headers["etag"]}

    version = await current_version()
    with count_statements() as statements:
        assert (await client.get("/meetings/1", headers=version)).status_code == 304
    assert statements.total() <= 2  # the session is still checked
    assert (await client.get("/meetings", headers=version)).status_code == 200

    await world.execute("UPDATE meetings SET title = 'Another title'")
    assert "Another title" in (await client.get("/meetings/1", headers=version)).text

    version = await current_version()
    world.clock.tick(minutes=1)
    assert (await client.get("/meetings/1", headers=version)).status_code == 200


async def test_link_to_a_meeting_survives_sign_in_and_shows_the_members_sections(
    world: World,
) -> None:
    await link_email(world, users.APPLICANT, "anna@x.example")
    anna = await WebSite(world).new_client().logs_in("anna@x.example", "/meetings/1")
    assert f"<h1>{meetings.TITLE}</h1>" in anna.html
    assert "О создании кластера" in anna.text
    assert anna.button(meetings.LINK).action == meetings.LINK
    assert 'href="tel:' not in anna.html
    assert "Нет доступа" in await anna.opens("/spreadsheets", status=403)
    foreign = await anna.opens("/applications/2", status=404)
    assert await anna.opens("/applications/9", status=404) == foreign
    for path in ("/meetings/9", f"/meetings/{'9' * 30}", "/p/none", "/none"):
        assert "Такой страницы нет" in await anna.opens(path, status=404)


async def test_receipt_is_shown_once_on_the_page_where_it_was_pressed(world: World) -> None:
    anna = await telegram_user_browser(world, users.APPLICANT)
    await anna.opens("/meetings/1")
    assert ru("rsvp-colleague-add") in await anna.presses(ru("rsvp-colleague"))
    assert anna.url == "/meetings/1"
    assert anna.button(ru("listing-add"))
    assert ru("rsvp-colleague-add") not in await anna.reloads()


async def test_no_button_stands_between_a_ballots_title_and_its_options(world: World) -> None:
    vote = await absentee.send_vote(world)
    anna = await telegram_user_browser(world, users.APPLICANT)
    await anna.opens(f"/ballots/{vote.ballots[0].id}")
    above, _, below = anna.html.partition('<section class="options')
    assert ru("ballot-details") not in above
    assert ru("ballot-details") in below
    assert ru("dissent-button") not in above
    assert ru("dissent-button") in await anna.presses(ru("ballot-details"))


async def test_the_footers_link_to_ones_data_opens_a_page_and_saves_nothing(world: World) -> None:
    anna = await telegram_user_browser(world, users.APPLICANT)
    await anna.opens("/")
    page = await anna.presses(ru("page-my-data"))
    assert ru("mydata-open") in page
    assert ru("mydata-erase") in page
    assert ru("page-download-started") not in page


async def test_changed_section_returns_to_its_page_and_keeps_the_query(world: World) -> None:
    world.clock.tick(days=14)
    olga = await telegram_user_browser(world, users.ORGANISER)
    await olga.opens("/meetings/1")
    await olga.posts(
        data=await world.button_data(users.ORGANISER, SetPresence(1, 2, Presence.IN_PERSON))
    )
    url = "/meetings/1?in=attendance&page=1"
    await olga.opens(url)
    assert olga.text.count("Нет ответа") == 2
    await olga.posts(
        data=await world.button_data(users.ORGANISER, SetPresence(1, 1, Presence.ONLINE))
    )
    assert olga.text.count("Нет ответа") == 1
    assert olga.url == f"{url}#attendance"
    assert '<span class="badge good">Онлайн' in olga.html


async def test_each_confirmation_has_its_own_address_within_the_session(world: World) -> None:
    anna = await telegram_user_browser(world, users.APPLICANT)
    await anna.opens("/")
    question = await post(anna, AskToEraseMyData())
    first_tab = anna.url
    await anna.posts(command="mydata")
    assert anna.url != first_tab
    assert await anna.opens(first_tab) == question
    stranger = await anna.site.new_client().logs_in("vera@x.example")
    assert "Да, стереть" not in await stranger.opens(first_tab)


async def test_forged_referrer_does_not_redirect_to_another_site(world: World) -> None:
    anna = await telegram_user_browser(world, users.APPLICANT)
    for referrer in (f"{PUBLIC_URL}//evil.example", f"{PUBLIC_URL}/\\evil.example", "//evil"):
        headers = {"referer": referrer}
        response = await anna.client.post("/press", headers=headers, follow_redirects=False)
        assert response.headers["location"] == "/"


async def test_button_works_on_a_page_that_only_offers_an_action(world: World) -> None:
    def write(request: Request, _callback: Callback) -> Screen:
        request.store.people.rename(request.actor.id, "Новое Имя")
        return screen(Text.of("page-busy"))

    anna, routes = await telegram_user_browser(world, users.APPLICANT), world.app.context.routes
    with patch.dict(routes, {ShowDirectory: replace(routes[ShowDirectory], handler=write)}):
        await anna.opens("/participants")
        assert ("Новое Имя",) not in await world.rows("SELECT name FROM people")
        await post(anna, ShowDirectory())
    assert ("Новое Имя",) in await world.rows("SELECT name FROM people")


async def test_long_table_is_paged(world: World) -> None:
    names = [f"{kind} {number}" for number in range(60) for kind in ("Завод", "Клиника")]
    directory = screen(Heading("Список"), Table(names, Row), source=ShowDirectory())
    anna = await telegram_user_browser(world, users.APPLICANT)

    def rows(text: str) -> list[str]:
        return re.findall(r"(?:Завод|Клиника) \d+", text)

    with replace_directory(world, directory):
        assert rows(await anna.opens("/participants")) == names[:50]
        assert rows(await anna.presses(ru("page-later"))) == names[50:100]


async def test_each_section_is_authorised_separately(world: World) -> None:
    sections = [ShowAgenda(1), ShowSeat(1, 1)]
    blocks = [Section(Text("page-next"), callback) for callback in sections]
    with replace_directory(world, screen(Heading("Список"), *blocks)):
        for account, count in ((users.ORGANISER, 2), (users.APPLICANT, 1)):
            browser = await telegram_user_browser(world, account)
            await browser.opens("/participants")
            assert browser.html.count("<section id=") == count


async def test_meeting_marks_the_chosen_rsvp_and_shows_badges_and_a_bar(world: World) -> None:
    anna = await telegram_user_browser(world, users.APPLICANT)
    await anna.opens("/meetings/1")
    assert anna.chosen_options == []
    await anna.presses(ru("rsvp-online"))
    assert anna.chosen_options == [ru("rsvp-online")]
    assert '<span class="badge active">Будут онлайн</span>' in anna.html
    assert anna.html.count('<rect class="on"') == 1


async def test_ballot_marks_the_vote_in_force(world: World) -> None:
    await absentee.send_vote(world)
    anna = await telegram_user_browser(world, users.APPLICANT)
    await anna.opens("/ballots/1")
    await anna.presses(ru("ballot-choice-against"))
    await anna.opens("/ballots/1")
    assert anna.chosen_options == [ru("ballot-choice-against")]


async def test_organisers_menu_does_not_offer_to_ask_the_organisers(world: World) -> None:
    for account, is_offered in ((users.APPLICANT, True), (users.ORGANISER, False)):
        browser = await telegram_user_browser(world, account)
        await browser.opens("/participants")
        assert (ru("inbox-write") in browser.html) is is_offered


async def test_refusals_tell_too_late_from_missing(world: World) -> None:
    world.clock.tick(days=15)
    await world.settle()
    vote = await absentee.send_vote(world)
    organiser = await telegram_user_browser(world, users.ORGANISER)
    assert "Страница недоступна" in await organiser.opens("/meetings/1/projector", status=404)
    assert "Такой страницы нет" in await organiser.opens("/meetings/9/projector", status=404)
    assert "Такой страницы нет" in await organiser.opens("/action-items/9", status=404)
    assert ru("absentee-is-sent") in await post(organiser, SendNow(vote.id))
