"""What follows a final decision: its milestone, and signed minutes for observers."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import FOR, Meeting
from bot.features.people.models import OrganisationStatus
from tests.support.labels import ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, name_of, take_notes, vote_by_hands
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import reach_deadline, send_vote
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.steps.minutes import issue_minutes, sign_minutes
from tests.support.steps.people import change_status
from tests.support.steps.records import file_names, wait
from tests.support.steps.roadmap import DONE_TODAY, NOBODY, add_item
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.word_text import text_lines
from tests.support.world import World

MARK = ru("decision-mark-milestone")
CONFIRM = ru("form-send-milestone_result")
MEMBER = CHAIR + 1
OBSERVER = CHAIR + 7


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await samples.add_members(world)
    for title in ("Стратегия", "Каталог"):
        await add_item(world, title, NOBODY, "20.05.2026", ru("phase-initiation"))
    return world


async def adopt(world: World, question: str) -> None:
    ballot = await assembly.add_ballot(
        world, await assembly.add_meeting(world, is_remote=True), question
    )
    for account in range(CHAIR, CHAIR + 5):
        await assembly.cast_vote(world, ballot, account, FOR)
    await assembly.close_ballot(world, ballot)


async def test_signed_minutes_offer_the_milestone_on_the_day_of_the_decision(cluster: World):
    meeting = await hold_meeting(cluster, "О стратегии")
    await vote_by_hands(cluster, meeting, "Утвердить взнос", "+++++++")
    await take_notes(cluster, meeting, 1, decided="Одобрить стратегию")
    await issue_minutes(cluster, meeting)
    await wait(cluster, days=1)
    await sign_minutes(cluster, meeting, CHAIR)
    assert MARK not in cluster.labels(CHAIR)

    review = await cluster.presses(ORGANISER, MARK, "Одобрить стратегию", "Стратегия")
    assert "2 марта" in review
    await cluster.presses(ORGANISER, CONFIRM)
    await wait(cluster, minutes=10)

    news = cluster.screen(MEMBER)
    assert news.startswith("Выполнено: Стратегия\nДорожная карта · 2 марта")
    assert "Одобрить стратегию. (Без голосования.) (Рекомендация.)" in news


async def test_the_result_of_a_remote_ballot_offers_it_to_staff_alone(cluster: World):
    vote = await send_vote(cluster, "Утвердить стратегию")
    for account in range(CHAIR, CHAIR + 5):
        await assembly.cast_vote(cluster, vote.ballots[0], account, FOR)
    await reach_deadline(cluster, vote)
    await wait(cluster, hours=12)

    assert MARK not in cluster.labels(MEMBER)
    await cluster.presses(ORGANISER, MARK, "Стратегия", CONFIRM)
    assert ru("decision-completed") in await press(cluster, MEMBER, callbacks.ShowDecision(1))


@pytest.mark.parametrize(
    ("answer", "state"), [("action-keep-done", "done"), ("action-reopen", "open")]
)
async def test_a_repeal_asks_staff_about_the_milestone(cluster: World, answer: str, state: str):
    await adopt(cluster, "Утвердить стратегию")
    await adopt(cluster, "Отменить стратегию")
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/decisions/1")
    await page.presses(MARK)
    await page.fills(completed_milestone="1")
    await page.presses(DONE_TODAY)
    assert MARK not in await page.opens("/decisions/1")

    await press(cluster, ORGANISER, callbacks.ShowDecision(1))
    await cluster.presses_keys(ORGANISER, "decision-repeal", "form-send-repeal")
    assert ru("task-decision-repealed") in await cluster.says(ORGANISER, "/desk")
    await cluster.presses(ORGANISER, "Стратегия", ru(answer))

    assert ru("task-decision-repealed") not in await cluster.says(ORGANISER, "/desk")
    assert await cluster.rows("SELECT state FROM action_items WHERE id = 1") == [(state,)]


async def issue_remote_minutes(world: World) -> Meeting:
    """Issue the minutes of votes that staff entered, which an observer does not get yet."""
    await change_status(world, name_of(8), OrganisationStatus.OBSERVES)
    vote = await assembly.add_meeting(world, is_remote=True)
    await vote_by_hands(world, vote, "Утвердить стратегию", "+++++++")
    await samples.close(world, vote)
    await issue_minutes(world, vote)
    assert ru("minutes-download") not in world.labels(OBSERVER)
    return vote


async def test_an_observer_gets_the_minutes_of_a_remote_ballot_once_signed(cluster: World):
    vote = await issue_remote_minutes(cluster)

    [(signer,)] = await cluster.rows(
        "SELECT i.address FROM minutes m JOIN identities i ON i.person_id = m.asked_id"
    )
    await sign_minutes(cluster, vote, int(signer))

    assert "Утвердить стратегию" in cluster.unfolded(OBSERVER)
    await cluster.presses_keys(OBSERVER, "minutes-download")
    assert "Утвердить стратегию" in " ".join(text_lines(last_file(cluster, OBSERVER)))


async def test_a_scan_reaches_an_observer_and_offers_its_uploader_the_milestone(cluster: World):
    vote = await issue_remote_minutes(cluster)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens(f"/minutes/{vote.id}")
    await page.presses(ru("minutes-add-scan"))
    await page.attaches("протокол.pdf")
    await page.presses(ru("form-send-minutes_scan"))

    await page.presses(MARK)
    await page.fills(completed_milestone="1")
    await page.presses(DONE_TODAY)
    assert await cluster.rows("SELECT state FROM action_items WHERE id = 1") == [("done",)]
    await cluster.settle()
    assert "протокол.pdf" in file_names(cluster, OBSERVER)


async def test_an_observer_gets_automatic_minutes_with_the_result(cluster: World):
    await change_status(cluster, name_of(8), OrganisationStatus.OBSERVES)
    vote = await send_vote(cluster, "Утвердить стратегию")
    for account in range(CHAIR, CHAIR + 5):
        await assembly.cast_vote(cluster, vote.ballots[0], account, FOR)
    await reach_deadline(cluster, vote)
    await wait(cluster, hours=12)

    for account in (MEMBER, OBSERVER):
        await cluster.presses_keys(account, "minutes-open", "minutes-get-file")
        assert "Утвердить стратегию" in " ".join(text_lines(last_file(cluster, account)))
