"""A list whose people have since come in through Telegram can be imported again."""

from __future__ import annotations

from functools import partial

from bot.features.people.exports import participants_table
from bot.framework.i18n import Language
from bot.lib.reports.spreadsheet_writer import render_xlsx
from tests.plugins.spreadsheet_import.steps import import_list, make_xlsx, upload_spreadsheet
from tests.support.labels import has_text, ru
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.people import as_organiser, open_person, register_organisers
from tests.support.users import ORGANISER, STRANGER
from tests.support.world import World

EMAIL = "anna@lad.example"


async def test_neither_the_same_list_nor_the_export_changes_anything(world: World) -> None:
    await register_organisers(world)
    original = make_xlsx(
        ("Организация", "ФИО", "Почта"),
        ("ООО «Лад»", "Орлова Анна Ильинична", EMAIL),
        ("ООО «Лад»", "Орлова А. И.", EMAIL),
    )
    await import_list(world, original)
    await open_person(world, "Лад", "Орлова", ru("invitation-button"))
    await world.starts(STRANGER, extract_invitation_code(world.screen(ORGANISER)))
    await world.presses(STRANGER, ru("consent-agree"), ru("invitation-take"))

    assert has_text(await upload_spreadsheet(world, original), "import-nothing-new")
    for language in Language:
        table = await as_organiser(world, partial(participants_table, language=language))
        assert EMAIL in str(table.rows)
        preview = await upload_spreadsheet(world, render_xlsx(table))
        assert has_text(preview, "import-nothing-new")
        assert not has_text(preview, "import-unchanged")  # the list of remarks about rows
