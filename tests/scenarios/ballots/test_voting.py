"""Voting for an organisation: eligibility, changed votes and concurrent votes."""

from __future__ import annotations

import pytest

from bot.people.models import OrganisationStatus
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.ballots import (
    QUESTION,
    TITLE,
    VOTER_BASE,
    add_representative,
    add_voters,
    cast_vote,
    open_ballot,
)
from tests.support.steps.people import change_status
from tests.support.world import World

VOTER_2, VOTER_3, VOTER_4 = VOTER_BASE + 2, VOTER_BASE + 3, VOTER_BASE + 4
COLLEAGUE = VOTER_BASE + 92
OBSERVER = VOTER_BASE + 24


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Two voting organisations, one of them with two representatives, and an observer."""
    await add_voters(world, 2, 3, 24)
    await add_representative(world, 2, COLLEAGUE)
    return world


async def test_colleague_changes_the_vote_and_both_are_notified(cluster: World) -> None:
    await open_ballot(cluster)
    await cast_vote(cluster, VOTER_2, "За")
    notice = cluster.screen(COLLEAGUE)
    assert "Голос подан: ООО «Обь-Имплант» — «За»" in notice
    assert "Голос подал представитель вашей организации: Человек 502" in notice
    await cluster.presses(COLLEAGUE, "Карточка голосования")
    confirmation = await cluster.presses(COLLEAGUE, "Против")
    assert (
        "уже проголосовал другой представитель: «За». Новый голос заменит прежний" in confirmation
    )
    assert "— «Против»" in await cluster.presses(COLLEAGUE, "Подтвердить голос")
    assert "Голос подал представитель вашей организации: Человек 592" in cluster.screen(VOTER_2)
    rows = await cluster.rows("SELECT version, choice, superseded_at IS NULL FROM votes")
    assert rows == [(1, "for", 0), (2, "against", 1)]
    assert await cluster.rows("SELECT took_part FROM ballots") == [(1,)]


async def test_confirmation_is_refused_if_colleague_voted_meanwhile(cluster: World) -> None:
    await open_ballot(cluster)
    await cluster.presses(VOTER_2, "За")
    await cluster.presses(COLLEAGUE, "Против", "Подтвердить голос")
    screen_text = await cluster.presses(VOTER_2, "Подтвердить голос")
    assert "изменился, поэтому ваш не записан" in cluster.alert(VOTER_2)
    assert "Голос подан: ООО «Обь-Имплант» — «Против»" in screen_text
    assert await cluster.rows("SELECT choice FROM votes") == [("against",)]


async def test_double_confirmation_records_one_vote(cluster: World) -> None:
    await open_ballot(cluster)
    await cluster.presses(VOTER_2, "За")
    last_message_id = cluster.messages(VOTER_2)[-1]["message_id"]
    for _ in range(2):
        cluster.telegram.press_label(VOTER_2, last_message_id, "Подтвердить голос")
    await cluster.settle()
    assert "Код проверки: " in cluster.screen(VOTER_2)
    assert await cluster.rows("SELECT version, choice FROM votes") == [(1, "for")]
    votes = await cluster.rows("SELECT entry FROM journal")
    assert sum('"action":"vote"' in str(row[0]) for row in votes) == 1


async def test_stale_confirmation_does_not_restore_old_vote(cluster: World) -> None:
    await open_ballot(cluster)
    await cluster.presses(VOTER_2, "За")
    last_message = cluster.messages(VOTER_2)[-1]
    data = last_message["buttons"][0][0]["data"]
    await cluster.presses(VOTER_2, "Подтвердить голос", "Изменить голос", "Против")
    await cluster.presses(VOTER_2, "Подтвердить голос")
    cluster.telegram.press(VOTER_2, cluster.messages(VOTER_2)[-1]["message_id"], data)
    await cluster.settle()
    assert "ваш не записан" in cluster.alert(VOTER_2)
    current = "SELECT choice FROM votes WHERE superseded_at IS NULL"
    assert await cluster.rows(current) == [("against",)]


async def test_observer_sees_the_ballot_but_cannot_vote(
    cluster: World,
) -> None:
    await open_ballot(cluster)
    assert "Открыто голосование" not in cluster.screen(OBSERVER)
    await cluster.says(OBSERVER, "/ballots")
    card = await cluster.presses(OBSERVER, TITLE)
    assert "наблюдатель, без голоса" in card
    assert "За" not in cluster.labels(OBSERVER)
    _send_callback(cluster, OBSERVER, "bv:1:3:0:for")
    await cluster.settle()
    assert "наблюдатель, без голоса" in cluster.alert(OBSERVER)
    cluster.clock.tick(days=5)
    await cluster.settle()
    assert "завершено" in cluster.screen(OBSERVER)


async def test_unauthorised_and_invalid_vote_callbacks_are_refused(
    cluster: World,
) -> None:
    await open_ballot(cluster)
    await start_and_consent(cluster, users.STRANGER)
    for data in ("bl:0", "bn:1", "br:0"):
        _send_callback(cluster, users.STRANGER, data)
        await cluster.settle()
        assert "устарела" in cluster.alert(users.STRANGER)
    for data in ("bo:1", "bs:1:1", "bq:1:1:for", "bv:1:1:0:for"):
        _send_callback(cluster, users.STRANGER, data)
        await cluster.settle()
        assert "Голосовать могут подтверждённые участники" in cluster.alert(users.STRANGER)
        assert QUESTION not in cluster.screen(users.STRANGER)
    _send_callback(cluster, VOTER_3, "bv:1:1:0:for")
    await cluster.settle()
    assert "Голосовать могут подтверждённые участники" in cluster.alert(VOTER_3)
    _send_callback(cluster, VOTER_2, "bv:1:1:0:ooo")
    await cluster.settle()
    assert "такого варианта нет" in cluster.alert(VOTER_2)
    _send_callback(cluster, VOTER_2, "bv:99:1:0:for")
    await cluster.settle()
    assert "Такого голосования нет" in cluster.alert(VOTER_2)
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(0,)]


async def test_former_organisation_cannot_vote_but_stays_on_the_roll(cluster: World) -> None:
    await open_ballot(cluster)
    await cast_vote(cluster, VOTER_2, "За")
    participant = users.participant(3)
    await change_status(cluster, participant.short_name, OrganisationStatus.FORMER)
    _send_callback(cluster, VOTER_3, "bq:1:2:for")
    await cluster.settle()
    assert "больше не участвует в кластере" in cluster.alert(VOTER_3)
    _send_callback(cluster, VOTER_3, "bo:1")
    await cluster.settle()
    assert "больше не участвует в кластере" in cluster.alert(VOTER_3)
    assert await cluster.rows("SELECT eligible, took_part FROM ballots") == [(2, 1)]


async def test_organisation_admitted_after_opening_cannot_vote(
    cluster: World,
) -> None:
    await open_ballot(cluster)
    await add_representative(cluster, 4, VOTER_4)
    await cluster.says(VOTER_4, "/ballots")
    assert "нет в списке имеющих право голоса" in await cluster.presses(VOTER_4, TITLE)
    assert "Сейчас от вас ничего не нужно" in await cluster.says(VOTER_4, "/desk")


async def test_representative_of_two_organisations_votes_for_each(cluster: World) -> None:
    await add_representative(cluster, 3, VOTER_2)
    await open_ballot(cluster)
    names = [users.participant(number).short_name for number in (2, 3)]
    for name, choice in zip(names, ("За", "Против"), strict=True):
        await cluster.says(VOTER_2, "/ballots")
        await cluster.presses(VOTER_2, TITLE, f"Голосовать: {name}", choice)
        assert f"Голос принят: {name}" in await cluster.presses(VOTER_2, "Подтвердить голос")
    assert await cluster.rows("SELECT organisation_id, choice FROM votes ORDER BY id") == [
        (1, "for"),
        (2, "against"),
    ]


async def test_concurrent_confirmations_record_one_vote(
    cluster: World,
) -> None:
    await open_ballot(cluster)
    await cluster.presses(VOTER_2, "За")
    await cluster.presses(COLLEAGUE, "Против")
    for person in (VOTER_2, COLLEAGUE):
        last_message_id = cluster.messages(person)[-1]["message_id"]
        cluster.telegram.press_label(person, last_message_id, "Подтвердить голос")
    await cluster.settle()
    current = "SELECT COUNT(*) FROM votes WHERE superseded_at IS NULL"
    assert await cluster.rows(current) == [(1,)]
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(1,)]


async def test_votes_are_hidden_until_the_ballot_closes(cluster: World) -> None:
    await open_ballot(cluster)
    await cast_vote(cluster, VOTER_2, "За")
    _send_callback(cluster, VOTER_3, "bn:1")
    await cluster.settle()
    assert "после завершения" in cluster.alert(VOTER_3)


def _send_callback(world: World, person: int, data: str) -> None:
    world.telegram.press(person, world.messages(person)[-1]["message_id"], data)


async def test_list_and_card_show_the_same_ballot_number(cluster: World) -> None:
    await open_ballot(cluster, closes="6 марта 18:00")
    await open_ballot(cluster, closes="7 марта 18:00")
    await cluster.says(VOTER_2, "/ballots")
    for number in (1, 2):
        assert f"Голосование № {number}" in await cluster.presses(VOTER_2, str(number))
        await cluster.says(VOTER_2, "/ballots")
