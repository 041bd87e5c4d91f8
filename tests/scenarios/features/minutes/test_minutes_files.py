"""An edition's files are stored once and never change."""

from __future__ import annotations

from dataclasses import replace
from hashlib import sha256

import pytest

from bot.features.assembly.callbacks import GetMinutesFile
from bot.features.assembly.counting.ballot_file import check_code
from bot.features.assembly.models import Dissent, Meeting
from bot.features.minutes import files
from bot.features.minutes.callbacks import ShowMinutesFiles
from bot.features.minutes.document import MinutesDocument
from bot.features.minutes.services import issue
from bot.framework.i18n import Language
from bot.framework.request import Request
from bot.lib.reports.render_process import RenderError
from bot.runtime.workers.cleanup import delete_expired_data
from bot.runtime.workers.minutes_files import RETRY_DELAY
from tests.support.labels import ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, vote_by_hands
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.steps.minutes import issue_minutes, person_id, sign_minutes
from tests.support.steps.people import as_organiser
from tests.support.word_text import text_lines
from tests.support.world import World


@pytest.fixture
async def meeting(world: World) -> Meeting:
    await samples.add_members(world)
    meeting = await hold_meeting(world)
    await vote_by_hands(world, meeting, "Утвердить план", "++++++-")
    return meeting


async def download_both(world: World, meeting: Meeting) -> list[bytes]:
    edition = await as_organiser(world, lambda r: r.store.minutes.find_latest(meeting.id))
    stored = await as_organiser(
        world, lambda r: [files.stored_file(r, edition, language) for language in Language]
    )
    return [file.render() for file in stored]


async def list_stored(world: World) -> list[str]:
    return [reference for (reference,) in await world.rows("SELECT file FROM minutes_files")]


def fail(*_arguments: object) -> bytes:
    raise RenderError


async def test_nothing_that_happens_later_changes_a_file(
    world: World, meeting: Meeting, monkeypatch: pytest.MonkeyPatch
) -> None:
    await issue_minutes(world, meeting)
    issued = await download_both(world, meeting)
    await sign_minutes(world, meeting, CHAIR)
    chair_id = await person_id(world, CHAIR)
    references = await list_stored(world)

    def change_everything(request: Request) -> None:
        store = request.store
        [ballot] = store.ballots.list_for_meeting(meeting.id)
        store.dissents.save(Dissent(ballot.id, 7, "", "Не согласны", chair_id, False, request.now))
        store.people.rename(chair_id, "Другая Анна Павловна")
        store.files.delete_unused(references)
        delete_expired_data(store, request.now)

    world.clock.tick(days=400)
    await as_organiser(world, change_everything)
    await world.app.file_store.delete_unreferenced()
    monkeypatch.setattr(MinutesDocument, "render_minutes", fail)
    await world.app.minutes_writer.store_pending()

    assert await download_both(world, meeting) == issued
    [annex] = await as_organiser(world, lambda r: files.list_valid_minutes(r, Language.RU))
    assert annex.read_stored() == issued[0]
    assert len(references) == len(Language)
    assert await list_stored(world) == references


@pytest.mark.parametrize("language", Language)
async def test_signed_copy_adds_who_signed_and_the_original_is_a_press_away(
    world: World, meeting: Meeting, language: Language
) -> None:
    await issue_minutes(world, meeting)
    issued = await samples.render(world, meeting, language)
    world.clock.tick(hours=3)
    await sign_minutes(world, meeting, CHAIR + 1)  # not the one who was asked

    await press(world, CHAIR, GetMinutesFile(meeting.id, 0, language))
    copy = last_file(world, CHAIR)
    issued_lines = text_lines(issued)
    assert [line for line in text_lines(copy) if line in issued_lines] == issued_lines
    note = " ".join(line for line in text_lines(copy) if line not in issued_lines)
    assert samples.NAMES[1] in note
    assert "2026, 13:00" in note
    assert check_code(sha256(issued).hexdigest()) in note
    [annex] = await as_organiser(world, lambda r: files.list_valid_minutes(r, language))
    assert annex.read_file() == copy

    await press(world, CHAIR, ShowMinutesFiles(meeting.id))
    await world.presses(CHAIR, ru("minutes-edition-stored", edition=1, language=language.value))
    assert last_file(world, CHAIR) == issued


async def test_download_before_the_storing_gives_the_same_bytes(
    world: World, meeting: Meeting
) -> None:
    chair_id = await person_id(world, CHAIR)

    def issue_and_download(request: Request) -> list[bytes]:
        current = request.store.meetings.get(meeting.id)
        edition = issue(request, current, asked_id=chair_id, counters=None)
        early = [files.minutes_file(request, edition, language) for language in Language]
        signed = replace(edition, signed_at=request.now, signed_by=chair_id, signer_name="Анна")
        request.store.minutes.save_signature(signed)
        return [file.render() for file in early]

    early = await as_organiser(world, issue_and_download)
    world.clock.tick(days=1)
    await world.app.minutes_writer.store_pending()

    assert len(await list_stored(world)) == len(Language)
    assert await download_both(world, meeting) == early
    assert "подписан" not in " ".join(text_lines(early[0]))


async def test_lost_file_is_never_replaced_by_another(
    world: World, meeting: Meeting, monkeypatch: pytest.MonkeyPatch
) -> None:
    await issue_minutes(world, meeting)
    issued = await download_both(world, meeting)
    contents = world.app.file_store.contents
    for digest in contents.list_digests():
        await world.app.database.transaction(lambda store, d=digest: contents.delete(store, d))

    assert await download_both(world, meeting) == issued
    monkeypatch.setattr(MinutesDocument, "render_minutes", lambda _self: b"other words")
    with pytest.raises(RenderError):
        await download_both(world, meeting)


async def test_file_that_could_not_be_built_is_stored_later(
    world: World, meeting: Meeting, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as broken:
        broken.setattr(MinutesDocument, "render_minutes", fail)
        await issue_minutes(world, meeting)
    worker = world.app.minutes_writer
    assert await worker._run_once() > world.clock.now()
    assert worker.list_problems()
    assert await list_stored(world) == []

    world.clock.tick(seconds=RETRY_DELAY.total_seconds())
    assert await worker._run_once() is None
    assert not worker.list_problems()
    assert len(await list_stored(world)) == len(Language)
