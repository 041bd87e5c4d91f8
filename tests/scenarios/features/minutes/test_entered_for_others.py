"""Minutes say what was entered for an organisation, and why a vote is not its own."""

from __future__ import annotations

import pytest

from bot.features.assembly.callbacks import AddDissent
from bot.features.assembly.models import Meeting, Procedure
from bot.framework.i18n import Language
from tests.support.labels import en, ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, name_of, vote_by_hands
from tests.support.steps import assembly as steps
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import issue_minutes, read_minutes
from tests.support.steps.voters import add_representative
from tests.support.users import ORGANISER
from tests.support.word_text import text_lines
from tests.support.world import World

NEWCOMER = 777
EXPIRE_POWER = "UPDATE listings SET power_until = '2026-02-01' WHERE organisation_id = 2"


@pytest.fixture(autouse=True)
async def members(world: World) -> None:
    await samples.add_members(world)


async def issue_and_read(world: World, meeting: Meeting) -> str:
    await issue_minutes(world, meeting)
    return "\n".join(await read_minutes(world, meeting))


@pytest.mark.parametrize(("language", "text"), [(Language.RU, ru), (Language.EN, en)])
async def test_each_vote_that_is_not_own_has_the_footnote_of_its_reason(world, language, text):
    await world.execute(EXPIRE_POWER)
    vote = await steps.add_meeting(world, is_remote=True)
    ballot = await steps.add_ballot(world, vote)
    await add_representative(world, 3, NEWCOMER)
    for account in (CHAIR, CHAIR + 1, NEWCOMER):
        await steps.cast_vote(world, ballot, account, "for")
    await steps.enter_hands(world, ballot, {4: "for"})
    await samples.close(world, vote)
    await issue_minutes(world, vote)

    lines = text_lines(await samples.render(world, vote, language))

    paper = "\n".join(lines)
    assert f"{name_of(1)}*" not in paper
    for id_, mark, source in (
        (4, "*", "entered"),
        (3, "**", "listed_late"),
        (2, "***", "expired_power"),
    ):
        assert f"{name_of(id_)}{mark}" in paper
        assert f"{name_of(id_)}{mark}*" not in paper
        assert f"{mark} {text(f'minutes-doc-source-{source}')}" in lines
    assert text("minutes-doc-provenance", source="mixed", remote=1, own=3, entered=1) in paper


async def test_a_secret_vote_under_an_expired_power_is_not_called_entered(world: World):
    await world.execute(EXPIRE_POWER)
    vote = await steps.add_meeting(world, is_remote=True)
    ballot = await steps.add_ballot(world, vote, procedure=Procedure.SECRET)
    for account in range(CHAIR, CHAIR + 5):
        await steps.cast_vote(world, ballot, account, "for")
    await samples.close(world, vote)

    assert "Голоса поданы самими участниками" in await issue_and_read(world, vote)


async def test_hands_are_told_from_pressed_votes(world: World):
    meeting = await hold_meeting(world)
    ballot = await steps.add_ballot(world, meeting)
    await steps.cast_vote(world, ballot, CHAIR, "for")
    await steps.enter_hands(world, ballot, {2: "for"})
    await steps.close_ballot(world, ballot)
    await world.execute("UPDATE seats SET is_entered = 0 WHERE organisation_id <> 2")

    paper = await issue_and_read(world, meeting)

    assert f"{name_of(1)}; {name_of(2)}*" in paper
    assert f"* {ru('minutes-doc-source-hand')}" in paper
    assert ru("minutes-doc-attendance-entered", all=0, names=name_of(2)) in paper


async def test_a_dissent_that_staff_entered_says_so_on_paper_and_above_sign(world: World):
    meeting = await hold_meeting(world)
    await vote_by_hands(world, meeting, "Утвердить план", "+--++++")
    for account, organisation_id in ((ORGANISER, 2), (CHAIR + 2, 3)):
        await press(world, account, AddDissent(1, organisation_id))
        await world.says(account, "Срок нереален")
        await world.presses_keys(account, "form-send-dissent")

    paper = await issue_and_read(world, meeting)

    for shown in (paper, world.unfolded(CHAIR)):
        assert ru("minutes-dissent-entered", name=name_of(2)) in shown
        assert ru("minutes-dissent-entered", name=name_of(3)) not in shown
