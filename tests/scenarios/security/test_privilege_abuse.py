"""A single user cannot abuse their permissions to gain votes or bypass limits."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import fill_organisation_details, fill_representative_details
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps import ballots
from tests.support.steps.ballots import VOTER_BASE
from tests.support.steps.people import skip_founding, submit_application
from tests.support.world import World

MAKER = 2
DIRECTOR, DEPUTY = VOTER_BASE + MAKER, 777
ORGANISER, SECOND_ORGANISER = users.ORGANISER, users.SECOND_ORGANISER


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """An open ballot with three eligible organisations and one vote in favour."""
    await ballots.add_voters(world, MAKER, 3, 4)
    await ballots.add_representative(world, MAKER, DEPUTY)
    await ballots.open_ballot(world)
    await ballots.cast_vote(world, DIRECTOR, "За")
    return world


async def _apply_to_join(world: World, person: int, *, inn: str) -> None:
    await world.says(person, "/menu")
    await world.presses(person, "Подать заявку")
    await world.says(person, inn)
    await world.presses(person, "Стать представителем")
    maker = users.participant(MAKER)
    await fill_representative_details(world, maker, user_id=person, today=world.clock.now().date())
    await world.presses(person, "Отправить")


async def _send_forged_callbacks(world: World, person: int, *data: str) -> None:
    message_id = world.messages(person)[-1]["message_id"]
    for callback in data:
        world.telegram.press(person, message_id, callback)
        await world.settle()


async def _current_votes(world: World) -> list[tuple[object, ...]]:
    return await world.rows("SELECT choice FROM votes WHERE superseded_at IS NULL")


async def test_organiser_cannot_admit_themselves_to_an_organisation(
    cluster: World,
) -> None:
    await _apply_to_join(cluster, ORGANISER, inn=users.participant(MAKER).inn)
    [(application_id,)] = await cluster.rows("SELECT MAX(id) FROM applications")
    await _send_forged_callbacks(cluster, ORGANISER, f"da:{application_id}")
    assert "По вашей заявке решает другой человек" in cluster.alert(ORGANISER)
    await _send_forged_callbacks(cluster, SECOND_ORGANISER, f"da:{application_id}")
    assert "решаете не вы" in cluster.alert(SECOND_ORGANISER)
    assert await cluster.rows("SELECT COUNT(*) FROM listings") == [(4,)]
    assert await _current_votes(cluster) == [("for",)]

    await cluster.presses(DIRECTOR, "Принять")
    assert await cluster.rows("SELECT COUNT(*) FROM listings") == [(5,)]


async def _apply_for_organisation(world: World, person: int, number: int) -> None:
    """Submit an application, whether or not the person already has an organisation."""
    participant, today = users.participant(number), world.clock.now().date()
    await world.says(person, "/menu")
    is_first = "Подать заявку" in await world.all_labels(person)
    if not is_first:
        await world.says(person, "/organisation")
    await world.presses(person, "Подать заявку" if is_first else "Добавить организацию")
    await fill_organisation_details(world, participant, user_id=person)
    await fill_representative_details(world, participant, user_id=person, today=today)
    await world.presses(person, "Отправить")


async def test_organiser_gains_no_votes_through_fake_organisations(world: World) -> None:
    await ballots.add_voters(world, MAKER)
    await skip_founding(world)
    for number in (3, 4, 5):
        await _apply_for_organisation(world, ORGANISER, number)
        [(application_id,)] = await world.rows("SELECT MAX(id) FROM applications")
        await _send_forged_callbacks(world, ORGANISER, f"da:{application_id}")
        assert await world.rows("SELECT COUNT(*) FROM organisations") == [(number - 2,)]
        await world.presses(SECOND_ORGANISER, "Принять")
    transcript = str([message["text"] for message in world.messages(SECOND_ORGANISER)])
    assert "теперь представляет несколько организаций" in transcript
    await _send_forged_callbacks(world, ORGANISER, "pa:99", "py:2:1")
    assert await world.rows("SELECT SUM(votes) FROM organisations") == [(1,)]


async def test_dismissed_deputy_cannot_vote(cluster: World) -> None:
    await cluster.says(DIRECTOR, "/organisation")
    await cluster.presses(DIRECTOR, "Представители: 2", "Человек 777", "Прекратить полномочия")
    await cluster.says(DIRECTOR, "Уволен 2 марта")
    await cluster.presses(DIRECTOR, "Прекратить полномочия")
    notice = cluster.screen(DEPUTY)
    assert "Вы больше не представляете организацию ООО «Обь-Имплант»" in notice
    assert "Уволен 2 марта" in notice
    await cluster.presses(DEPUTY, "Против")
    assert "Голосовать могут" in cluster.alert(DEPUTY) + cluster.screen(DEPUTY)
    assert await _current_votes(cluster) == [("for",)]


async def test_erasure_does_not_reset_the_application_limit(world: World) -> None:
    await ballots.add_voters(world)
    for number in (3, 4, 5, 7):
        await submit_application(world, users.participant(number))
        if "Заявка отправлена" in world.screen(users.APPLICANT):
            await world.says(users.APPLICANT, "/forget")
            await world.presses(users.APPLICANT, "Да, стереть")
    assert "За сутки можно отправить не больше 3 заявок" in world.alert(users.APPLICANT)
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(3,)]
    senders = await world.rows("SELECT address_hash FROM rate_limit_events")
    assert len(senders) == 3
    assert str(users.APPLICANT) not in str(senders)

    world.clock.tick(hours=24)
    await world.presses(users.APPLICANT, "Отправить")
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(4,)]
