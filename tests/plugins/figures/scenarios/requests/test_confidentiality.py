"""Only staff and an organisation's own representatives, with a session, see its values."""

from __future__ import annotations

import logging
import re
from decimal import Decimal
from pathlib import Path

import pytest

from bot.features.home.weekly_note import ensure_scheduled
from bot.features.inbox.callbacks import AnswerItem
from bot.features.people.callbacks import MergeOrganisations, ShowOrganisation
from bot.features.people.listings.services import end_listing
from bot.features.people.models import ListingRole
from bot.framework.confirmation import Confirm
from bot.framework.records.callbacks import GetStoredFile, RemoveRecord
from bot.plugins.figures.columns.models import CellKey
from bot.plugins.figures.columns.services import set_values
from bot.plugins.figures.requests.callbacks import GiveFigures, ShowFigureRequest
from tests.plugins.figures.steps import (
    FIRST,
    OBSERVER,
    PARTICIPANTS,
    REVENUE,
    SECOND,
    add_yearly_columns,
    ask_for_figures,
    give_figures,
)
from tests.support.labels import has_text, ru
from tests.support.records.clients import ChatClient
from tests.support.steps.callbacks import press
from tests.support.steps.emails import email_links, email_text, link_email, open_email_world
from tests.support.steps.groups import connect_group
from tests.support.steps.people import add_colleague, as_organiser, download_personal_data
from tests.support.steps.voters import add_voters
from tests.support.users import COLLEAGUE, ORGANISER, SECOND_ORGANISER
from tests.support.web_client import PUBLIC_URL, WebSite, telegram_user_browser
from tests.support.world import World

TYPED_BY_STAFF = "914273"
ANSWERED = "825364"
UNASKED = "736455"
PLANTED = re.compile(r"914\D?273|825\D?364|736\D?455")
MEMBER_PAGES = ("/", "/participants", "/participants/1", "/figures", "/figures/1", "/tasks")


async def plant_values(world: World) -> None:
    """Give the first organisation a revenue for the asked year, and one for the year before."""
    values = {CellKey(1, 1, 2025): Decimal(TYPED_BY_STAFF), CellKey(1, 1, 2024): Decimal(UNASKED)}
    await as_organiser(world, lambda request: set_values(request, values))


def find_planted(text: str) -> set[str]:
    return {re.sub(r"\D", "", value) for value in PLANTED.findall(text)}


async def read_member_pages(world: World, account: int) -> str:
    page = await telegram_user_browser(world, account)
    texts = [(await page.client.get(path)).text for path in MEMBER_PAGES]
    await page.opens("/")
    if world.app.context.query_route:
        texts.append(await page.searches("Выручка"))
    await world.settle()
    texts.append(await download_personal_data(world, account))
    return " ".join(texts)


@pytest.mark.essential
async def test_no_email_emailed_page_or_other_member_has_a_value(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
):
    caplog.set_level(logging.DEBUG, logger="bot")
    async with open_email_world(tmp_path) as world:
        await add_voters(world, *(participant.number for participant in PARTICIPANTS))
        await add_colleague(world, PARTICIPANTS[0], role=ListingRole.CONTACT)
        await add_yearly_columns(world)
        await connect_group(world)
        await plant_values(world)
        emailed = (FIRST, SECOND, COLLEAGUE, SECOND_ORGANISER)
        for account in emailed:
            await link_email(world, account, f"p{account}@example.org")
        await ask_for_figures(world)
        await world.presses_keys(ORGANISER, "call-list-button", "reminder-button")
        await press(world, ORGANISER, ShowFigureRequest(1))
        await world.presses(ORGANISER, ru("call-list-button"), PARTICIPANTS[0].short_name)
        await world.says(ORGANISER, ANSWERED)
        await world.presses(ORGANISER, ru("figures-enter"))

        first_address = f"p{FIRST}@example.org"
        assert len(world.mail.emails_to(first_address)) == 3
        for account in emailed:
            for email in world.mail.emails_to(f"p{account}@example.org"):
                texts = [email["Subject"], email_text(email), email.get_body().get_content()]
                for path in re.findall(rf"{PUBLIC_URL}(/[^\s)]*)", email_text(email)):
                    texts.append((await WebSite(world).new_client().client.get(path)).text)
                assert not find_planted(" ".join(texts)), email["Subject"]

        visitor = WebSite(world).new_client()
        notice = world.mail.emails_to(first_address)[0]
        await visitor.opens(email_links(notice)[ru("figures-answer")])
        assert not find_planted(await visitor.presses(ru("figures-answer")))
        await visitor.enters_code(first_address)
        assert visitor.url.startswith("/forms/figure_answer/")
        assert find_planted(visitor.html) == {TYPED_BY_STAFF, ANSWERED}
        assert ru("figures-received") in await visitor.fills()

        assert find_planted(await read_member_pages(world, FIRST)) == {TYPED_BY_STAFF, ANSWERED}
        for account in (SECOND, COLLEAGUE, OBSERVER):
            assert not find_planted(await read_member_pages(world, account)), account
        card = await press(world, SECOND, ShowFigureRequest(1))
        assert PARTICIPANTS[0].short_name not in card
        assert "из 3" not in card
        assert not find_planted(str(await world.rows("SELECT body FROM outbox")))
        assert not find_planted(str(await world.rows("SELECT * FROM journal")))
        assert not find_planted(caplog.text)


@pytest.mark.parametrize("is_reply", [True, False])
async def test_figures_in_a_message_to_staff_reach_no_email(tmp_path: Path, *, is_reply: bool):
    async with open_email_world(tmp_path) as world:
        await add_voters(world, *(participant.number for participant in PARTICIPANTS))
        await add_yearly_columns(world)
        await ask_for_figures(world)
        await link_email(world, SECOND_ORGANISER, "staff@example.org")
        notice_id = world.messages(FIRST)[-1]["message_id"]
        world.clock.tick(days=63)  # long after the deadline
        await world.settle()
        world.telegram.send_file(
            FIRST,
            "report.pdf",
            ANSWERED.encode(),
            mime="application/pdf",
            caption=f"У нас {ANSWERED}",
            reply_to=notice_id if is_reply else None,
        )
        await world.settle()
        if not is_reply:
            await world.presses(FIRST, "Отправить организаторам")
        world.clock.tick(minutes=3)
        await world.settle()
        assert find_planted(world.screen(ORGANISER) + str(world.messages(ORGANISER)[-2:]))

        notice = world.mail.emails_to("staff@example.org")[-1]
        assert ru("inbox-words-withheld") in email_text(notice)
        link = re.search(r"/e/[^/]+", email_text(notice))[0]
        [(item_id,)] = await world.rows("SELECT id FROM inbox_items")
        [(file_id,)] = await world.rows("SELECT id FROM files")
        download = world.app.context.renderer.codec.encode(
            GetStoredFile(item_id, file_id, "inbox_item")
        )
        for path in (f"/inbox/{item_id}", f"/p/{download}", f"/inbox/{item_id}?file={file_id}"):
            response = await WebSite(world).new_client().client.get(link + path)
            assert not find_planted(response.text), path

        await as_organiser(world, ensure_scheduled)
        world.clock.tick(days=8)  # the next Monday is a holiday
        await world.settle()
        assert "ждёт ответа" in email_text(world.mail.emails_to("staff@example.org")[-1])
        await link_email(world, FIRST, "director@example.org")
        await press(world, ORGANISER, AnswerItem(item_id))
        await world.says(ORGANISER, "Спасибо, внесём")
        await world.presses(ORGANISER, ru("form-send-inbox_answer"))
        assert "Спасибо, внесём" in email_text(world.mail.emails_to("director@example.org")[-1])
        for address in ("staff@example.org", "director@example.org"):
            for email in world.mail.emails_to(address):
                assert not find_planted(email["Subject"] + email_text(email))


async def test_a_contact_gets_the_notice_but_cannot_answer(cluster: World):
    await add_colleague(cluster, PARTICIPANTS[0], role=ListingRole.CONTACT)
    await ask_for_figures(cluster)
    assert cluster.labels(COLLEAGUE) == []
    assert ru("figures-for-representatives") in await press(
        cluster, COLLEAGUE, ShowFigureRequest(1)
    )
    await press(cluster, COLLEAGUE, GiveFigures(1, 1))
    assert cluster.alert(COLLEAGUE) == ru("acting-for-nobody")


async def test_somebody_who_has_left_sees_neither_their_answer_nor_their_draft(cluster: World):
    await add_colleague(cluster, PARTICIPANTS[1], person=FIRST)
    await plant_values(cluster)
    await ask_for_figures(cluster, organisations=PARTICIPANTS[0].short_name)
    await give_figures(cluster, FIRST, ANSWERED)
    await cluster.presses(FIRST, ru("figures-correct"), "Численность")
    await cluster.says(FIRST, "1")
    await as_organiser(cluster, lambda request: end_listing(request, request.store.listings.get(1)))
    await cluster.settle()

    page = await telegram_user_browser(cluster, FIRST)
    assert not find_planted((await page.client.get("/forms/figure_answer/1000001")).text)
    assert not find_planted(await read_member_pages(cluster, FIRST))


async def test_deleting_the_request_hides_the_values_again(cluster: World):
    await plant_values(cluster)
    await ask_for_figures(cluster)
    assert find_planted(await press(cluster, FIRST, ShowOrganisation(1))) == {TYPED_BY_STAFF}
    assert find_planted(await press(cluster, FIRST, ShowFigureRequest(1))) == {TYPED_BY_STAFF}
    card_id = cluster.messages(FIRST)[-1]["message_id"]

    staff = ChatClient(cluster, ORGANISER)
    await staff.send(RemoveRecord(1, "figure_request"))
    await staff.press(Confirm)
    assert not find_planted(await read_member_pages(cluster, FIRST))
    cluster.telegram.say(FIRST, "Куда делся запрос?", reply_to=card_id)
    await cluster.settle()
    [(quoted,)] = await cluster.rows("SELECT quoted FROM inbox_items")
    assert not find_planted(quoted)


async def test_staff_are_told_which_values_the_organisation_will_see(cluster: World):
    await plant_values(cluster)
    assert not has_text(await press(cluster, ORGANISER, ShowOrganisation(1)), "cell-seen", text=...)
    await ask_for_figures(cluster, organisations=PARTICIPANTS[0].short_name)

    assert has_text(await press(cluster, ORGANISER, ShowOrganisation(1)), "cell-seen", text=...)
    assert not has_text(await press(cluster, ORGANISER, ShowOrganisation(2)), "cell-seen", text=...)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/participants")
    [(column_id,)] = await cluster.rows(f"SELECT id FROM register_columns WHERE name = '{REVENUE}'")
    assert has_text(await page.opens_cell(f"value{column_id}-1"), "cell-seen-hint")
    question = await press(cluster, ORGANISER, MergeOrganisations(2, 1))
    assert has_text(question, "column-merge-seen", names=...)
