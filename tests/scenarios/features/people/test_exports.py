"""The table of participants, as staff download it."""

from __future__ import annotations

from tests.support import users
from tests.support.labels import ru
from tests.support.steps.files import last_file, read_xlsx
from tests.support.steps.people import add_colleague, admit_organisation, register_organisers
from tests.support.steps.records import file_names
from tests.support.world import World


async def test_each_person_has_a_row_that_names_their_organisation(world: World) -> None:
    participant = users.participant(2)
    await register_organisers(world)
    await admit_organisation(world, participant)
    await add_colleague(world, participant)

    await world.says(users.ORGANISER, "/participants")
    await world.presses(users.ORGANISER, ru("directory-export"), ru("table-participants"))

    assert "не для пересылки" in file_names(world, users.ORGANISER)[-1]
    header, main, colleague = read_xlsx(last_file(world, users.ORGANISER))
    assert header[0] == ru("sheet-heading-short_name")
    assert {participant.inn, participant.name, ru("sheet-role-main")} <= set(main)
    assert {participant.inn, "Игорь Напарник", ru("sheet-role-representative")} <= set(colleague)
