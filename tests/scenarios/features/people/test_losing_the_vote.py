"""Whoever loses the vote by an act of staff is told once, whether or not they have signed in."""

from __future__ import annotations

from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from bot.features.people import callbacks
from bot.features.people.listings import services
from bot.features.people.models import Listing, ListingDetails, ListingRole, PowerOfAttorney
from tests.support import strictness
from tests.support.labels import ru
from tests.support.steps.callbacks import press
from tests.support.steps.emails import EmailWorld, email_text, open_email_world
from tests.support.steps.people import as_organiser, list_by_email
from tests.support.steps.voters import add_representative, add_voters
from tests.support.users import ORGANISER
from tests.support.world import MORE, World

DIRECTOR, OTHER = 502, 503
EMAIL = "orlova@example.org"


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    """Two directors use Telegram. The third organisation's has an email and never signed in."""
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 2, 3)
        await list_by_email(world, "Орлова Вера", EMAIL)
        yield world


async def load_main(world: World, organisation_id: int) -> Listing:
    return await as_organiser(world, lambda r: r.store.listings.list_for(organisation_id)[0])


async def remove(world: World, listing: Listing) -> None:
    await as_organiser(world, lambda request: services.end_listing(request, listing))


async def make_contact(world: World, listing: Listing) -> None:
    await as_organiser(world, lambda r: services.change_role(r, listing, ListingRole.CONTACT))


async def erase(world: World, listing: Listing) -> None:
    await press(world, ORGANISER, callbacks.ShowListing(listing.id))
    await world.presses(ORGANISER, MORE, ru("listing-erase"), ru("erase-yes"))


async def merge(world: World, listing: Listing) -> None:
    await press(world, ORGANISER, callbacks.ShowListing(listing.id))
    await world.presses(ORGANISER, MORE, ru("merge-button"))
    if strictness.is_strict:  # otherwise the driver has pressed it
        await world.presses(ORGANISER, ru("long-job-continue"))
    await world.presses(ORGANISER, f"Человек {OTHER}", ru("merge-yes"))


async def expire_power(world: World, listing: Listing) -> None:
    details = replace(listing.details, power=PowerOfAttorney(valid_until=date(2026, 1, 1)))
    await as_organiser(world, lambda r: services.save_details(r, listing.id, details))


ACTS = {
    remove: "Вы больше не в списке",
    make_contact: "голосовать вы больше не можете",
    erase: "стёрли ваши персональные данные",
    merge: "Вы больше не в списке",
    expire_power: "отмечена как истёкшая",
}
ACTS_BY_EMAIL = ACTS | {merge: f"теперь выступает Человек {OTHER}"}


@pytest.mark.parametrize("act", ACTS)
async def test_a_director_in_the_chat_is_told(cluster: EmailWorld, act):
    seen = len(cluster.messages(DIRECTOR))
    await act(cluster, await load_main(cluster, 1))
    await cluster.settle()
    [message] = cluster.messages(DIRECTOR)[seen:]
    assert ACTS[act] in message["text"]


@pytest.mark.parametrize("act", ACTS)
@pytest.mark.essential
async def test_a_director_who_never_signed_in_is_told(cluster: EmailWorld, act):
    await act(cluster, await load_main(cluster, 3))
    await cluster.settle()
    [email] = cluster.mail.emails_to(EMAIL)
    assert ACTS_BY_EMAIL[act] in email["Subject"] + " ".join(email_text(email).split())
    assert await cluster.rows("SELECT address FROM account_messages") == []


async def test_a_stopped_address_is_not_told_of_its_erasure(cluster: EmailWorld):
    await cluster.execute(
        "UPDATE identities SET is_stopped = 1, unreachable_since = 1 WHERE address = :email",
        email=EMAIL,
    )
    await erase(cluster, await load_main(cluster, 3))
    await cluster.settle()
    assert cluster.mail.emails_to(EMAIL) == []


async def test_an_address_that_is_declared_shared_is_told(cluster: EmailWorld):
    details = ListingDetails("Ким Олег", EMAIL)
    await as_organiser(
        cluster, lambda r: services.list_person(r, 1, None, details, is_shared_mailbox=True)
    )
    await cluster.settle()
    [email] = cluster.mail.emails_to(EMAIL)
    assert "отмечен как общий ящик" in email_text(email)


@pytest.mark.parametrize("is_newcomer", [True, False])
async def test_a_director_is_told_that_another_has_become_main(cluster: EmailWorld, is_newcomer):
    await add_representative(cluster, 2, 592)
    seen = len(cluster.messages(DIRECTOR))
    if is_newcomer:
        details = ListingDetails("Человек 593")
        await as_organiser(cluster, lambda r: services.list_person(r, 1, ListingRole.MAIN, details))
    else:
        [(listing_id,)] = await cluster.rows("SELECT max(id) FROM listings")
        await press(cluster, ORGANISER, callbacks.MakeMain(listing_id, callbacks.Place.CARD))
    await cluster.settle()
    [message] = cluster.messages(DIRECTOR)[seen:]
    assert "основной представитель" in message["text"]
