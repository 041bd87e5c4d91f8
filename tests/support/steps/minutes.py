"""Opens, issues, signs and downloads minutes in the chat."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting
from bot.features.minutes import forms
from bot.features.minutes.models import Content
from bot.features.minutes.signers import NOBODY
from bot.framework.forms.callbacks import ChooseAnswer, PickOption, SkipQuestion
from bot.framework.forms.engine import REVIEW_STEP
from bot.framework.forms.questions import NO
from bot.lib.address import telegram_address
from tests.support import strictness
from tests.support.labels import ru
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.users import ORGANISER
from tests.support.word_text import text_lines
from tests.support.world import World

FULL_NAMES = {
    forms.SECRETARY_NAME: "Писарева Вера Ильинична",
    forms.CHAIR_NAME: "Главин Олег Петрович",
    forms.SIGNER_NAME: "Подписнов Иван Львович",
}
"""«Человек 501» is not a full name."""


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


async def answer_questions(world: World, account: int = ORGANISER) -> str:
    """Take the open form of minutes to its review, and return that.

    The chair is the one whom the meeting names, or a blank. If the chair cannot sign, the first
    who can is asked. An unknown end stays unknown, and members are told only what they must be.
    What signed minutes print is kept.
    """
    issuer_id = await person_id(world, account)
    read = world.app.database.read
    for _question in forms.ISSUE_FORM.questions:
        draft = await read(lambda store: store.drafts.find_open(issuer_id))
        if draft is None or draft.step == REVIEW_STEP:
            break
        if draft.step == forms.CHAIR:
            [(chair_id,)] = await world.rows(
                f"SELECT chair_id FROM meetings WHERE id = {draft.subject}"
            )
            await world.all_trigger({account: PickOption(draft.version, chair_id or NOBODY, 1)})
        elif draft.step == forms.SIGNER:
            await world.presses(account, world.labels(account)[0])
        elif draft.step in {forms.BEGAN, forms.ENDED}:
            await world.all_trigger({account: SkipQuestion(draft.version)})
        elif draft.step == forms.TELL:
            await world.all_trigger({account: ChooseAnswer(draft.version, NO)})
        elif draft.step in forms.CHOICE_KEYS:
            await world.all_trigger({account: ChooseAnswer(draft.version, forms.KEEP)})
        else:
            await world.says(account, FULL_NAMES[draft.step])
    return world.screen(account)


async def review_minutes(world: World, meeting: Meeting, account: int = ORGANISER) -> str:
    """Open the form of a first or a further edition, and take it to its review."""
    if strictness.is_strict:
        await open_minutes(world, meeting, account)
        if ru("minutes-correct") in world.labels(account):
            await world.presses_keys(account, "minutes-correct", "minutes-reissue")
        else:
            await world.presses_keys(account, "minutes-issue")
    else:
        await press(world, account, callbacks.IssueMinutes(meeting.id))
    return await answer_questions(world, account)


async def issue_minutes(world: World, meeting: Meeting, account: int = ORGANISER) -> str:
    """Issue or reissue them, and ask the chair to sign."""
    await review_minutes(world, meeting, account)
    return await world.presses_keys(account, "form-send-minutes_issue")


async def review_replacement(world: World, wrong: str, right: str) -> str:
    """Go from the open minutes to the review of replacing these words."""
    await world.presses_keys(ORGANISER, "minutes-correct", "minutes-fix-typo")
    await world.says(ORGANISER, wrong, right)
    return await answer_questions(world)


async def sign_minutes(world: World, meeting: Meeting, account: int) -> str:
    await open_minutes(world, meeting, account)
    return await world.presses_keys(account, "minutes-sign")


async def read_minutes(world: World, meeting: Meeting, account: int = ORGANISER) -> list[str]:
    """Download the Word file, or the draft, and return its paragraphs and cells."""
    await open_minutes(world, meeting, account)
    is_draft = ru("minutes-get-draft") in await world.all_labels(account)
    await world.presses(account, ru("minutes-get-draft" if is_draft else "minutes-get-file"))
    return text_lines(last_file(world, account))
