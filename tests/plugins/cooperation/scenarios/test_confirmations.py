"""A link's confirmation stands only on the terms that were confirmed, and by whom."""

from __future__ import annotations

import pytest

from bot.framework.records.callbacks import CancelRecord, EditRecord
from bot.plugins.cooperation import callbacks, forms
from bot.plugins.cooperation.handlers import LINK
from tests.plugins.cooperation.steps import open_section, show_connectedness, state_link
from tests.support.labels import has_text, ru
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.records.samples import Sample
from tests.support.snapshots import cached_step
from tests.support.steps.files import last_file, read_xlsx
from tests.support.steps.people import open_organisation
from tests.support.steps.records import edit_fields, wait
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, participant
from tests.support.world import World

CUSTOMER, THIRD, SUPPLIER = 502, 503, 507
CUSTOMER_NAME, THIRD_NAME, SUPPLIER_NAME = (participant(n).short_name for n in (2, 3, 7))
SUBJECT = "Стерильная упаковка"
CHANGES = {
    "subject": {"link_subject": "Коробки"},
    "kind": {"link_kind": "service"},
    "status": {"link_status": forms.PLANNED},
    "signed": {forms.HAS_CONTRACT: "yes"},
    "number": {"link_contract": "Д-17"},
    "direction": {forms.SUPPLIER: "1", forms.CUSTOMER: "3"},
}


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Has a link that its supplier stated and its customer confirmed."""
    await add_voters(world, 2, 3, 7)
    await state_link(world, SUPPLIER, SUPPLIER_NAME, CUSTOMER_NAME, SUBJECT)
    await world.presses(CUSTOMER, ru("link-confirm"))
    return world


def test_every_field_of_a_link_has_a_change() -> None:
    changed = {key for change in CHANGES.values() for key in change}
    assert changed == forms.LINK_FORM.questions_by_key.keys()


@pytest.mark.parametrize("change", CHANGES.values(), ids=CHANGES)
@pytest.mark.parametrize(
    ("channel", "editor", "asked"),
    [
        (ChatClient, SUPPLIER, CUSTOMER),
        (PageClient, CUSTOMER, SUPPLIER),
        (PageClient, ORGANISER, CUSTOMER),
    ],
    ids=["stating side", "confirming side", "staff"],
)
async def test_any_change_takes_the_confirmation_away_and_asks_again(
    cluster: World, channel: type[Client], editor: int, asked: int, change: dict[str, str]
) -> None:
    client = await channel.connect(cluster, editor)
    await client.edit(LINK, 1, {key: Sample(value, value) for key, value in change.items()})
    await wait(cluster)

    assert cluster.screen(asked).startswith(ru("link-notice-changed"))
    assert ru("connectedness-none") in await show_connectedness(cluster, THIRD)
    await cluster.presses(asked, ru("link-confirm"))
    assert ru("links-all-agreed") in await show_connectedness(cluster, THIRD)


async def test_the_editor_is_warned_and_both_sides_see_the_contract(cluster: World) -> None:
    staff = await ChatClient.connect(cluster, ORGANISER)
    await staff.send(EditRecord(1, "link"))
    await staff.fill({"link_contract": Sample("Д-17", "Д-17")})
    assert ru("link-edit-asks-again", name=CUSTOMER_NAME) in staff.text
    assert await cluster.rows("SELECT state FROM links") == [("confirmed",)]

    await staff.submit()

    for side in (SUPPLIER, CUSTOMER):
        assert "Д-17" in cluster.screen(side)
    assert ru("link-confirm") not in cluster.labels(SUPPLIER)


async def test_the_map_and_the_matrix_tell_entered_links_from_confirmed(cluster: World) -> None:
    await state_link(cluster, ORGANISER, THIRD_NAME, CUSTOMER_NAME, "Керамика")
    counts = ru("links-by-basis", agreed=1, entered=1, changed=0)

    assert counts in await open_section(cluster, SUPPLIER)
    assert counts in await show_connectedness(cluster, SUPPLIER)
    await cluster.presses(SUPPLIER, ru("connectedness-matrix"))
    _title, subtitle, *_table = filter(any, read_xlsx(last_file(cluster, SUPPLIER)))
    assert counts in subtitle[0].replace("\xa0", " ")
    links = await (await ChatClient.connect(cluster, SUPPLIER)).send(callbacks.ShowLinks(1))
    assert links.count(ru("link-entered")) == 1


async def test_a_merge_keeps_the_contract_and_lists_the_link_that_ends(cluster: World) -> None:
    await state_link(cluster, THIRD, THIRD_NAME, CUSTOMER_NAME, SUBJECT)
    await edit_fields(cluster, THIRD, {ru("label-link_contract"): "Д-17"})
    await cluster.presses(CUSTOMER, ru("link-confirm"))

    review = await open_organisation(cluster, THIRD_NAME, ru("merge-button"), SUPPLIER_NAME)
    ended, kept = review.split("Вместо неё останется")
    assert f"{SUPPLIER_NAME} → {CUSTOMER_NAME}" in ended
    assert "Д-17" in kept
    await cluster.presses(ORGANISER, ru("merge-yes"))

    rows = await cluster.rows("SELECT supplier_id, state, contract FROM links ORDER BY id")
    assert rows == [(3, "ended", None), (3, "confirmed", "Д-17")]


async def test_the_review_of_an_edit_quotes_only_the_message_that_comes(cluster: World) -> None:
    supplier = await ChatClient.connect(cluster, SUPPLIER)
    await supplier.send(EditRecord(1, "link"))
    await supplier.fill({"link_subject": Sample("Коробки", "Коробки")})

    assert ru("link-notice-changed") in supplier.text
    assert supplier.text.count(ru("link-will-be-public")) == 1


async def test_a_side_confirms_a_link_of_staff_and_the_other_can_still_object(cluster: World):
    await state_link(cluster, ORGANISER, THIRD_NAME, CUSTOMER_NAME, "Керамика")

    card = await cluster.presses(CUSTOMER, ru("link-confirm"))
    await wait(cluster)

    assert ru("link-answer-confirmed", name=CUSTOMER_NAME) in card
    assert ru("link-answer-confirmed", name=CUSTOMER_NAME) in cluster.screen(THIRD)
    assert ru("links-all-agreed") in await show_connectedness(cluster, SUPPLIER)
    card = await cluster.presses(THIRD, ru("link-confirm"))
    assert ru("link-answer-both").casefold() in card.casefold()
    card = await cluster.presses(THIRD, ru("link-dispute"))
    assert ru("link-answer-disputed", name=THIRD_NAME) in card


async def test_an_edit_takes_the_confirmation_off_a_link_of_staff(cluster: World) -> None:
    await state_link(cluster, ORGANISER, THIRD_NAME, CUSTOMER_NAME, "Керамика")
    await cluster.presses(CUSTOMER, ru("link-confirm"))
    await cluster.says(CUSTOMER, "/cooperation")
    staff = await ChatClient.connect(cluster, ORGANISER)
    await staff.send(EditRecord(2, "link"))
    await staff.fill({"link_subject": Sample("Фарфор", "Фарфор")})
    assert ru("link-edit-becomes-entry") in staff.text

    await staff.submit()

    assert cluster.screen(CUSTOMER).startswith(ru("link-notice-entered"))
    counts = ru("links-by-basis", agreed=1, entered=1, changed=0)
    assert counts in await show_connectedness(cluster, SUPPLIER)


async def open_link(world: World, person: int, link_id: int) -> ChatClient:
    client = await ChatClient.connect(world, person)
    await client.send(callbacks.ShowLink(link_id))
    return client


async def test_a_link_that_a_merge_ended_is_neither_ended_again_nor_edited(cluster: World) -> None:
    await open_organisation(
        cluster, SUPPLIER_NAME, ru("merge-button"), CUSTOMER_NAME, ru("merge-yes")
    )
    staff = await open_link(cluster, ORGANISER, 1)

    assert ru("record-edit") not in cluster.labels(ORGANISER)
    await staff.send(CancelRecord(1, "link"))
    assert ru("record-is-permanent") in staff.text
    assert ru("record-is-fixed") in await staff.send(EditRecord(1, "link"))


async def test_the_card_promises_no_correction_that_a_new_notice_replaced(cluster: World) -> None:
    await wait(cluster, minutes=11)
    staff = await ChatClient.connect(cluster, ORGANISER)
    await staff.edit(LINK, 1, {"link_subject": Sample("Коробки", "Коробки")})

    assert "Коробки" in staff.text
    assert not has_text(staff.text, "record-changes-told-at", time=...)
