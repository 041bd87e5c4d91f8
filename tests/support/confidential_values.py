"""Steps with the values that members gave in confidence, in the saved data of 1.0.0."""

from __future__ import annotations

from bot.features.people.organisations.handlers import ORGANISATION
from bot.framework.records.declaration import RecordType
from bot.sandbox.demo.cluster import REPRESENTATIVE_ID_BASE
from tests.support.records.clients import Client, PageClient
from tests.support.records.samples import Sample
from tests.support.releases.activity import SECRETARY
from tests.support.steps.assembly import as_person
from tests.support.world import World

CUSTOMER = REPRESENTATIVE_ID_BASE + 2
SHARE = "organisation_cluster_share"


async def edit(client: Client, record_type: RecordType, record_id: int, **answers: str) -> str:
    samples = {key: Sample(text, text) for key, text in answers.items()}
    return await client.edit(record_type, record_id, samples)


async def find_organisation_id(world: World, account: int) -> int:
    return await as_person(world, account, lambda request: request.list_acting_ids()[0])


async def read_printed(world: World, record_type: RecordType, record_id: int) -> object:
    """Return the contract or the share as far as a paper may print it."""
    record = await as_person(world, SECRETARY, lambda request: record_type.get(request, record_id))
    if record_type is ORGANISATION:
        return record.printed_share and str(record.printed_share)
    return record.printed_contract


async def check_only_the_organisation_can_make_it_printable(
    world: World, record_type: RecordType, record_id: int, key: str, other_key: str
) -> None:
    """Edit CUSTOMER's older answer to the question `key`, as the member and as staff."""
    member = await PageClient.connect(world, CUSTOMER)  # a page sends back all of its fields
    staff = await PageClient.connect(world, SECRETARY)

    assert "конфиденциально" in await edit(member, record_type, record_id, **{other_key: "Другое"})
    for client, value in ((staff, "35"), (staff, ""), (staff, "35"), (member, ""), (staff, "35")):
        await edit(client, record_type, record_id, **{key: value})
        assert (await staff.read_answers(record_type, record_id))[key] == value
        assert await read_printed(world, record_type, record_id) is None

    await member.start_editing(record_type, record_id)
    assert "в досье кластера, которое направляют в органы власти" in member.text
    await edit(member, record_type, record_id, **{key: ""})
    assert "конфиденциально" not in await edit(member, record_type, record_id, **{key: "35"})
    assert await read_printed(world, record_type, record_id) == "35"
    await edit(staff, record_type, record_id, **{key: "36"})
    assert await read_printed(world, record_type, record_id) == "36"
