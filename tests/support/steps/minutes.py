"""Opens, issues, signs and downloads minutes in the chat."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting
from bot.features.minutes.models import Content
from bot.lib.address import telegram_address
from tests.support.labels import ru
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.users import ORGANISER
from tests.support.word_text import text_lines
from tests.support.world import World

FULL_NAMES = {
    "question-minutes_secretary_name": "Писарева Вера Ильинична",
    "question-minutes_chair_name": "Главин Олег Петрович",
    "question-minutes_signer_name": "Подписнов Иван Львович",
}


async def person_id(world: World, account: int) -> int:
    address = telegram_address(account)
    return (await world.app.database.read(lambda store: store.people.find_by_address(address))).id


async def open_minutes(world: World, meeting: Meeting, account: int = ORGANISER) -> str:
    return await press(world, account, callbacks.ShowMinutes(meeting.id))


async def load_content(world: World, meeting: Meeting) -> Content:
    """Return what the latest edition says."""
    return await world.app.database.read(
        lambda store: store.minutes.load_content(store.minutes.find_latest(meeting.id))
    )


async def give_full_names(world: World, account: int = ORGANISER) -> None:
    """Answer the issue form's questions about officers: «Человек 501» is not a full name."""
    for key, name in FULL_NAMES.items():
        prompt = ru(key).partition("?")[0].removeprefix("<b>")
        if prompt in world.screen(account):
            await world.says(account, name)


async def issue_minutes(world: World, meeting: Meeting, account: int = ORGANISER) -> str:
    """Issue or reissue them with the defaults, which ask the chair to sign."""
    await press(world, account, callbacks.IssueMinutes(meeting.id))
    await give_full_names(world, account)
    return await world.presses_keys(account, "form-send-minutes_issue")


async def sign_minutes(world: World, meeting: Meeting, account: int) -> str:
    await open_minutes(world, meeting, account)
    return await world.presses_keys(account, "minutes-sign")


async def read_minutes(world: World, meeting: Meeting, account: int = ORGANISER) -> list[str]:
    """Download the Word file, or the draft, and return its paragraphs and cells."""
    await open_minutes(world, meeting, account)
    is_draft = ru("minutes-get-draft") in await world.all_labels(account)
    await world.presses(account, ru("minutes-get-draft" if is_draft else "minutes-get-file"))
    return text_lines(last_file(world, account))
