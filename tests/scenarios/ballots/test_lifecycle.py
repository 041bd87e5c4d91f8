"""A ballot from creation to the register of decisions."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.steps.ballots import (
    QUESTION,
    TITLE,
    VOTER_BASE,
    add_voters,
    cast_vote,
    cast_votes,
    draft_ballot,
    open_ballot,
)
from tests.support.steps.people import add_colleague
from tests.support.world import World

VOTER_2, VOTER_3, VOTER_4 = VOTER_BASE + 2, VOTER_BASE + 3, VOTER_BASE + 4


@pytest.fixture
async def cluster(world: World) -> World:
    """Three voting organisations."""
    await add_voters(world, 2, 3, 4)
    return world


async def test_adopted_motion_enters_the_register(cluster: World) -> None:
    card = await draft_ballot(cluster)
    assert "больше половины проголосовавших организаций" in card
    assert "Кворум — не менее половины организаций с правом голоса: 2 из 3" in card
    assert "Решение носит рекомендательный характер" in card
    assert "6 марта 2026 г., пятница, 18:00 (НСК)" in card
    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    notice = cluster.screen(VOTER_2)
    assert f"Открыто голосование № 1 «{TITLE}»" in notice
    assert "6 марта 2026 г., пятница, 18:00 (НСК)" in notice

    assert QUESTION in notice
    assert cluster.labels(VOTER_2) == ["За", "Против", "Воздержаться", "Подробнее"]
    rules = await cluster.presses(VOTER_2, "Подробнее")
    assert "больше половины проголосовавших организаций" in rules
    assert "Проголосовало: 0 из 3" in await cluster.presses(VOTER_2, "К голосованию")
    assert "Подтвердите голос: ООО «Обь-Имплант» — «За»" in await cluster.presses(VOTER_2, "За")
    receipt = await cluster.presses(VOTER_2, "Подтвердить голос")
    assert "Голос принят: ООО «Обь-Имплант» — «За»" in receipt
    assert "Код проверки: " in receipt
    await cast_vote(cluster, VOTER_3, "За")
    await cast_vote(cluster, VOTER_4, "Против")
    card = await cluster.presses(VOTER_4, "Изменить голос")
    assert "Проголосовало: 3 из 3" in card
    assert "За: " not in card

    cluster.clock.tick(days=4, hours=7, minutes=54)
    await cluster.settle()
    assert "завершено" not in cluster.screen(VOTER_2)
    cluster.clock.tick(minutes=30)
    await cluster.settle()
    for person in (VOTER_2, VOTER_3, VOTER_4, users.ORGANISER, users.SECOND_ORGANISER):
        result = cluster.screen(person)
        assert f"Голосование № 1 «{TITLE}» завершено: решение принято" in result
        assert "За: 2\nПротив: 1\nВоздержались: 0" in result
        assert "Участвовало 3 из 3" in result
        assert "«За» — 2, нужно было 2. Нужно больше половины проголосовавших (всего 3)" in result
        assert "решение № 1 от 6 марта 2026 г." in result
        assert "рекомендательный характер" in result
    names = await cluster.presses(VOTER_2, "Голоса поимённо")
    assert "ООО «Обь-Имплант» · За" in names
    await cluster.says(VOTER_2, "/ballots")
    register = await cluster.presses(VOTER_2, "Решения")
    assert f"{TITLE} · № 1 · 6 марта 2026 г." in register
    assert QUESTION in register
    assert "решение принято" in await cluster.presses(VOTER_2, TITLE)


async def test_roll_check_detects_tampering(cluster: World) -> None:
    await open_ballot(cluster)
    for person in (VOTER_2, users.ORGANISER):
        assert "Контрольная сумма" not in cluster.screen(person)
    card = await cluster.presses(VOTER_2, "Подробнее")
    assert "Контрольная сумма" not in card
    before = await cluster.presses(VOTER_2, "Проверить голосование")
    assert "С открытия голосования ничего не изменилось" in before
    await cast_vote(cluster, VOTER_2, "За")
    cluster.clock.tick(days=5)
    await cluster.settle()
    after = await cluster.presses(VOTER_2, "Голоса поимённо", "Проверить голосование")
    hint = "Чтобы убедиться самостоятельно, запишите её и сверьте после закрытия."
    assert before == f"{after}\n\n{hint}"
    await cluster.execute("UPDATE ballots SET question = 'Другое'")
    await cluster.presses(VOTER_2, "К голосованию", "Голоса поимённо")
    assert "изменились после открытия" in await cluster.presses(VOTER_2, "Проверить голосование")


async def test_journal_records_every_action_but_no_choices(cluster: World) -> None:
    await open_ballot(cluster)
    await cast_vote(cluster, VOTER_2, "За")
    await cast_vote(cluster, VOTER_3, "За")
    cluster.clock.tick(days=5)
    await cluster.settle()
    entries = [str(row[0]) for row in await cluster.rows("SELECT entry FROM journal ORDER BY id")]
    actions = [entry.split('"action":"')[1].split('"')[0] for entry in entries][-8:]
    assert actions == [
        "ballot called",
        "ballot opened",
        "vote",
        "vote",
        "ballot closed",
        "ballot counted",
        "decision adopted",
        "ballot file published",
    ]
    votes = [entry for entry in entries if '"action":"vote"' in entry]
    assert '"ballot":1' in votes[0]
    assert '"version":1' in votes[0]
    assert not any("for" in entry.split('"details":')[1].split("}")[0] for entry in votes)


async def test_ballot_with_deadline_cannot_be_closed_early(cluster: World) -> None:
    await open_ballot(cluster)
    await cluster.says(users.ORGANISER, "/ballots")
    await cluster.presses(users.ORGANISER, TITLE)
    assert "Закрыть голосование" not in cluster.labels(users.ORGANISER)
    last_message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, last_message_id, "kx:1")
    await cluster.settle()
    assert "закроется само" in cluster.alert(users.ORGANISER)


async def test_low_turnout_results_in_no_quorum(cluster: World) -> None:
    await open_ballot(cluster)
    await cast_vote(cluster, VOTER_2, "За")
    cluster.clock.tick(days=5)
    await cluster.settle()
    result = cluster.screen(VOTER_3)
    assert "кворума нет" in result
    assert "Участвовало 1 из 3, а для кворума нужно не меньше 2" in result
    assert "Голосовать" not in result
    await cluster.says(VOTER_3, "/ballots")
    assert "Решений пока нет" in await cluster.presses(VOTER_3, "Решения")


async def test_result_without_votes_omits_the_required_majority(cluster: World) -> None:
    await open_ballot(cluster)
    cluster.clock.tick(days=5)
    await cluster.settle()
    result = cluster.screen(VOTER_3)
    assert "Участвовало 0 из 3" in result
    assert "больше половины" not in result


async def test_vote_counts_until_the_end_of_the_closing_second(
    cluster: World,
) -> None:
    await open_ballot(cluster, closes="3 марта 10:00")
    for person in (VOTER_2, VOTER_3):
        await cluster.presses(person, "За")
    cluster.clock.current_time = cluster.clock.current_time.replace(
        day=3, hour=3, minute=0, second=0, microsecond=999_999
    )
    assert "принят" in await cluster.presses(VOTER_2, "Подтвердить голос")
    cluster.clock.tick(microseconds=1)
    await cluster.presses(VOTER_3, "Подтвердить голос")
    assert "Голос не учтён" in cluster.alert(VOTER_3)
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(1,)]


async def test_ballot_survives_restart_and_closes_once_after_downtime(
    cluster: World,
) -> None:
    await open_ballot(cluster)
    await cluster.presses(VOTER_2, "За")
    restarted = await cluster.restart()
    assert "принят" in await restarted.presses(VOTER_2, "Подтвердить голос")
    await cast_vote(restarted, VOTER_3, "За")
    await restarted.app.close()
    restarted.clock.tick(days=10)
    restarted_late = await World.open(
        restarted.settings, clock=restarted.clock, telegram=restarted.telegram
    )
    await restarted_late.settle()
    assert "решение принято" in restarted_late.screen(VOTER_4)
    assert "решение № 1 от 6 марта 2026 г." in restarted_late.screen(VOTER_4)
    message_count = len(restarted_late.messages(VOTER_4))
    await restarted_late.settle()
    assert len(restarted_late.messages(VOTER_4)) == message_count
    await restarted_late.app.close()


async def test_only_non_voters_are_reminded(cluster: World) -> None:
    await open_ballot(cluster)
    await cast_vote(cluster, VOTER_2, "За")
    cluster.clock.tick(days=3)
    await cluster.settle()
    assert "ООО «Приобская биокерамика»: голоса ещё нет" in cluster.screen(VOTER_3)
    assert "голоса ещё нет" not in cluster.screen(VOTER_2)
    await cast_vote(cluster, VOTER_3, "За")
    cluster.clock.tick(days=1, hours=5)
    await cluster.settle()
    reminders = [m for m in cluster.messages(VOTER_4) if "голоса ещё нет" in m["text"]]
    assert len(reminders) == 2
    reminders = [m for m in cluster.messages(VOTER_3) if "голоса ещё нет" in m["text"]]
    assert len(reminders) == 1, "none since the vote"


async def test_only_last_reminder_is_sent_after_downtime(cluster: World) -> None:
    await open_ballot(cluster)
    cluster.clock.tick(days=4, hours=6)
    await cluster.settle()
    reminders = [m for m in cluster.messages(VOTER_4) if "голоса ещё нет" in m["text"]]
    assert len(reminders) == 1


async def test_overdue_reminder_respects_quiet_hours(cluster: World) -> None:
    await open_ballot(cluster)
    await cast_vote(cluster, VOTER_2, "За")
    cluster.clock.tick(days=2, hours=13)  # Wednesday, 23:00; the reminder was due at 18:00
    await cluster.settle()
    assert "голоса ещё нет" not in cluster.screen(VOTER_3)
    cluster.clock.tick(hours=10)
    await cluster.settle()
    reminders = [m for m in cluster.messages(VOTER_3) if "голоса ещё нет" in m["text"]]
    assert len(reminders) == 1


async def test_ballot_is_a_task_until_the_organisation_votes(cluster: World) -> None:
    await open_ballot(cluster)
    tasks = await cluster.says(VOTER_2, "/desk")
    task_text = "проголосовать от имени организации ООО «Обь-Имплант»"
    assert f"{task_text}: голосование № 1 «{TITLE}»\nСрок: 6 марта" in tasks
    await cluster.presses(VOTER_2, "Голосование № 1", "За", "Подтвердить голос")
    assert "Сейчас от вас ничего не нужно" in await cluster.says(VOTER_2, "/desk")


async def test_ballot_notices_in_english(cluster: World) -> None:
    await cluster.says(VOTER_2, "/language")
    await cluster.presses(VOTER_2, "English")
    await open_ballot(cluster)
    assert f"Ballot No. 1 “{TITLE}” is open" in cluster.screen(VOTER_2)
    await cast_votes(cluster, {3: "За", 4: "За"})
    cluster.clock.tick(days=5)
    await cluster.settle()
    assert "has closed: adopted" in cluster.screen(VOTER_2)
    assert "The decision is advisory" in cluster.screen(VOTER_2)


async def test_representative_who_joins_after_opening_can_vote(cluster: World) -> None:
    await open_ballot(cluster)
    await add_colleague(cluster, users.participant(2))
    await cluster.says(users.COLLEAGUE, "/ballots")
    await cluster.presses(users.COLLEAGUE, TITLE, "Против")
    assert "принят" in await cluster.presses(users.COLLEAGUE, "Подтвердить голос")
