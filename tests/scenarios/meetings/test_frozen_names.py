"""Closed results and approved minutes keep the names of their day."""

from __future__ import annotations

from bot.ballots import callbacks as ballot_callbacks
from bot.meetings import callbacks
from bot.people.models import OrganisationStatus
from bot.people.privacy.services import erase_person
from bot.registry import ALL_FEATURES
from bot.ui.callbacks import CallbackCodec
from bot.ui.i18n import Language
from bot.ui.request import Context
from storage.store import Store
from tests.support.steps import meeting_ballots, meetings
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.people import as_organiser, change_status, open_organisation
from tests.support.steps.spreadsheets import latest_document
from tests.support.users import ORGANISER
from tests.support.world import World

SCREENS = (
    ballot_callbacks.ShowBallot(1),
    ballot_callbacks.ShowVotes(1),
    ballot_callbacks.ShowDecisions(),
    callbacks.ShowMinutes(1),
)
FILES = (
    *(callbacks.DownloadReport(1, kind) for kind in callbacks.ReportKind),
    callbacks.DownloadSignInSheet(1),
    callbacks.DownloadExtract(1, 2),
    callbacks.DownloadExtract(1, 3),
)


async def read_everything(world: World) -> list[str]:
    texts = []
    for callback in (*SCREENS, *FILES):
        world.clock.tick(seconds=10)
        menu = await world.says(ORGANISER, "/menu")
        world.telegram.press(
            ORGANISER,
            world.messages(ORGANISER)[-1]["message_id"],
            CallbackCodec([type(callback)]).encode(callback),
        )
        await world.settle()
        assert world.screen(ORGANISER) != menu
        texts.append(world.screen(ORGANISER))
        if callback in FILES:
            texts.append(meetings.docx_text(latest_document(world)))

    def export(store: Store) -> list[str]:
        context = Context(world.clock.now(), store, world.app.context)
        return [
            str(ALL_FEATURES.exports[name](context, Language.RU).rows)
            for name in ("decisions", "votes")
        ]

    return texts + await world.app.database.read(export)


async def test_renaming_leaving_and_erasure_change_nothing(world: World) -> None:
    await meeting_ballots.adopt_motion_at_meeting(world, *meeting_ballots.VOTERS)
    execute = world.execute
    await execute("INSERT INTO dissents VALUES (1, 1, 2, 'Срок нереален', 'ref', 1, NULL, 0)")
    await world.presses(ORGANISER, "Регистрация", "Записать гостя")
    await world.says(ORGANISER, "Глеб Гостев")
    await meetings.close_meeting(world)
    await world.presses(ORGANISER, "Исправить по пунктам", "Разное", "Дать поручение")
    await world.says(ORGANISER, "биокерамика — собрать подписи — 27 марта")
    await meetings.open_minutes(world)
    await meetings.approve_minutes(world)
    before = await read_everything(world)
    for text in ("Обь-Имплант", "Борис Заречный", "Срок нереален", "собрать подписи"):
        assert text in str(before)

    [(id_,)] = await world.rows("SELECT id FROM people WHERE name = 'Борис Заречный'")
    await as_organiser(world, lambda request: erase_person(request, request.store.people.get(id_)))
    await change_status(world, "биокерамика", OrganisationStatus.FORMER)
    await execute(
        "UPDATE organisations SET short_name = 'Новое', full_name = 'Новое', folded_name = -id"
    )
    await execute("UPDATE people SET name = 'Новое Имя' WHERE erased_at IS NULL")
    await execute("UPDATE listings SET position = 'Новая должность'")

    assert await read_everything(world) == before
    assert await world.rows(f"SELECT name FROM people WHERE id = {id_}") == [(None,)]


async def test_approved_minutes_keep_both_names_after_a_merge(world: World) -> None:
    await meeting_ballots.adopt_motion_at_meeting(world, *meeting_ballots.VOTERS)
    await meetings.close_meeting(world)
    await world.presses(ORGANISER, "Исправить по пунктам", "Разное", "Дать поручение")
    await world.says(ORGANISER, "биокерамика — собрать подписи — 27 марта")
    await meetings.open_minutes(world)
    await meetings.approve_minutes(world)
    before = await read_everything(world)

    await open_organisation(world, "биокерамика", "Это дубль", "Обь-Имплант", "Да, объединить")

    assert await world.rows("SELECT merged_into_id FROM organisations WHERE id = 2") == [(1,)]
    assert await read_everything(world) == before
    minutes = await meetings.open_minutes(world, meeting_ballots.VOTERS[1])
    for name in ("ООО «Обь-Имплант» — ", "ООО «Приобская биокерамика» — "):
        assert name in minutes


async def test_a_later_action_item_is_no_resolution_of_approved_minutes(world: World) -> None:
    await meeting_ballots.adopt_motion_at_meeting(world, *meeting_ballots.VOTERS)
    await meetings.close_meeting(world)
    await meetings.approve_minutes(world)
    before, _ = await dispatch_callbacks(world, ORGANISER, ["mf:1:1", "mr:1:1"])
    await world.says(ORGANISER, "Обь-Имплант — заплатить миллион — до 20 апреля")
    await world.presses(ORGANISER, world.labels(ORGANISER)[0])
    assert "миллион" in str(await world.rows("SELECT text FROM action_items"))
    assert await dispatch_callbacks(world, ORGANISER, ["mf:1:1"]) == [before]


async def test_renaming_before_approval_leaves_one_name_in_the_minutes(world: World) -> None:
    await meeting_ballots.adopt_motion_at_meeting(world, *meeting_ballots.VOTERS)
    await meetings.close_meeting(world)
    await world.presses(ORGANISER, "Исправить по пунктам", "Разное", "Дать поручение")
    await world.says(ORGANISER, "биокерамика — собрать подписи — 27 марта")
    before = await meetings.open_minutes(world)
    await world.execute("UPDATE organisations SET short_name = 'Новое' WHERE id = 2")
    assert await meetings.open_minutes(world) == before
