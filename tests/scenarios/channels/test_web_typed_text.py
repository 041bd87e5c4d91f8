"""What is typed on the website arrives in any script, and is not lost if it cannot be taken."""

from __future__ import annotations

import re

import pytest

from bot.channels.web.sessions import MAX_FIELD_CHARS, MAX_FORM_CHARS
from tests.support.labels import has_text, ru
from tests.support.plugins import ALL_FEATURES
from tests.support.steps import assembly
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World

OFFERS = "Титановые импланты"
LETTERS = ["a", "я", "語", "😀"]
"""They take one to four bytes."""


@pytest.fixture
async def page(world: World) -> WebClient:
    await add_voters(world, 2, 3)
    return await telegram_user_browser(world, ORGANISER)


async def post(page: WebClient, *, is_multipart: bool, **values: str) -> str:
    """Send the page's form as a browser does, or in the longer encoding of a form without files."""
    if not is_multipart:
        return await page.fills(**values)
    fields = {**page.input_form.fields, **values}
    parts = {name: (None, value) for name, value in fields.items()}
    response = await page.client.post(page.input_form.action, files=parts)
    assert response.status_code == 200
    return page._load(response)


def test_no_question_takes_more_than_a_request_can_carry() -> None:
    for route in ALL_FEATURES.forms:
        limits = [question.text.max_page_chars for question in route.form.questions]
        assert max(limits, default=0) <= MAX_FIELD_CHARS, route.form.name


@pytest.mark.parametrize("is_multipart", [True, False])
@pytest.mark.parametrize("letter", LETTERS)
async def test_the_longest_text_is_read_and_a_longer_one_is_kept(
    page: WebClient, letter: str, is_multipart: bool
) -> None:
    too_long = ru("text-too-long", limit=MAX_FIELD_CHARS)
    await page.opens("/participants")
    await page.presses(ru("organisation-new"))
    text = letter * (MAX_FIELD_CHARS + 1)
    assert too_long in await post(page, is_multipart=is_multipart, organisation_short_name=text)
    assert page.input_form.fields["organisation_short_name"] == text

    shown = await post(page, is_multipart=is_multipart, organisation_short_name=text[1:])
    assert too_long not in shown


async def test_a_text_that_cannot_even_be_kept_is_told_the_limits(page: WebClient) -> None:
    await page.opens("/participants")
    await page.presses(ru("organisation-new"))
    fields = {**page.input_form.fields, "organisation_short_name": "я" * MAX_FORM_CHARS}
    response = await page.client.post(page.input_form.action, data=fields)
    assert response.status_code == 413
    assert has_text(
        response.text, "page-too-large", characters=..., pasted=MAX_FIELD_CHARS, files=...
    )


async def test_a_long_note_returns_whole_to_its_field(world: World, page: WebClient) -> None:
    await assembly.check_in(world, await assembly.add_meeting(world))
    await page.opens("/agenda/1")
    text = "я" * 30_000
    [target] = re.findall('name="target" value="([^"]+)"', page.html)
    shown = await page.posts(typed=text, target=target)
    assert ru("text-too-long", limit=4096) in shown
    assert f">{text}</textarea>" in page.html


async def open_edit(page: WebClient) -> None:
    await page.opens("/participants/1")
    await page.presses(ru("record-edit"))


async def test_the_telephone_is_changed_on_the_way_and_the_form_keeps_its_text(
    world: World, page: WebClient
) -> None:
    await open_edit(page)
    await page.submits(page.button(ru("organisation-edit-phone")), organisation_offers=OFFERS)
    await page.saves(listing_phone="+7 383 111-22-33")
    assert page.url == "/forms/organisation_edit/1"
    assert page.input_form.fields["organisation_offers"] == OFFERS

    assert OFFERS in await page.saves()
    assert page.url == "/participants/1"
    assert "3831112233" in str(await world.rows("SELECT phone FROM listings"))


async def test_a_button_to_another_page_leaves_a_draft_and_says_so(page: WebClient) -> None:
    await open_edit(page)
    people = page.button(ru("organisation-edit-people"))
    assert ru("form-saved") in await page.submits(people, organisation_offers=OFFERS)
    assert not page.url.startswith("/forms/")
    await page.opens("/forms/organisation_edit/1")
    assert page.input_form.fields["organisation_offers"] == OFFERS


async def test_a_text_that_cannot_be_saved_keeps_her_on_the_form(page: WebClient) -> None:
    await open_edit(page)
    await page.submits(page.button(ru("organisation-edit-phone")), organisation_inn="123")
    assert list(page.errors) == ["organisation_inn"]
    assert page.input_form.fields["organisation_inn"] == "123"


async def test_choosing_another_kind_keeps_the_typed_question(page: WebClient) -> None:
    await page.opens("/ballots")
    await page.presses(ru("absentee-new"), ru("ballot-kind-motion"))
    await page.submits(page.button(ru("form-change-answer")), ballot_question="Где собраться")
    await page.presses(ru("ballot-kind-choice"))
    assert page.input_form.fields["ballot_question"] == "Где собраться"
