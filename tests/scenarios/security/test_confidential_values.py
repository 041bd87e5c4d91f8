"""A share of output may be printed only as far as its organisation was told.

The tests start on the data of 1.0.0, whose question promised that no outsider would see it.
"""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.features.people.models import OrganisationDetails, OrganisationStatus
from bot.features.people.organisations import services as organisations
from bot.features.people.organisations.handlers import ORGANISATION
from bot.framework.request import Request
from tests.support.confidential_values import (
    CUSTOMER,
    SHARE,
    check_only_the_organisation_can_make_it_printable,
    edit,
    find_organisation_id,
    read_printed,
)
from tests.support.records.clients import ChatClient, PageClient
from tests.support.records.samples import Sample
from tests.support.releases.activity import SECRETARY
from tests.support.releases.saved import RELEASES_DIR, install_release, start_cluster
from tests.support.steps.assembly import as_person
from tests.support.world import World

pytestmark = pytest.mark.sqlite_only


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    settings, facts = install_release(RELEASES_DIR / "1.0.0", tmp_path)
    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as upgraded:
        yield upgraded


async def test_only_the_organisation_can_make_an_older_share_printable(world: World) -> None:
    organisation_id = await find_organisation_id(world, CUSTOMER)
    await check_only_the_organisation_can_make_it_printable(
        world, ORGANISATION, organisation_id, SHARE, "organisation_specialisation"
    )


async def test_what_staff_enter_where_there_was_nothing_is_printed(world: World) -> None:
    staff = await ChatClient.connect(world, SECRETARY)
    added_id = await staff.create(ORGANISATION, given={SHARE: Sample("40", "40")}, is_full=True)

    assert await read_printed(world, ORGANISATION, added_id) == "40"


async def test_merge_keeps_the_promise_made_to_the_duplicate(world: World) -> None:
    def add_two(request: Request) -> list[int]:
        ids = []
        for name in ("Duplicate", "Survivor"):
            details = OrganisationDetails(full_name=name, short_name=name)
            ids.append(organisations.add_organisation(request, details, OrganisationStatus.VOTES))
        return ids

    duplicate_id, survivor_id = await as_person(world, SECRETARY, add_two)
    await world.execute(
        "UPDATE organisations SET cluster_share = '20', share_disclosure = 'confidential'"
        " WHERE id = :id",
        id=duplicate_id,
    )
    staff = await PageClient.connect(world, SECRETARY)
    await edit(staff, ORGANISATION, survivor_id, **{SHARE: "10"})
    await edit(staff, ORGANISATION, survivor_id, **{SHARE: ""})

    def merge_them(request: Request) -> None:
        get = request.store.organisations.get
        organisations.merge(request, get(duplicate_id), get(survivor_id))

    await as_person(world, SECRETARY, merge_them)
    assert (await staff.read_answers(ORGANISATION, survivor_id))[SHARE] == "20"
    assert await read_printed(world, ORGANISATION, survivor_id) is None
