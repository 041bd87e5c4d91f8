"""Voting on a ballot's card: one press, marks and rankings, receipts and phoned votes."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.assembly.callbacks import CastVote, StartVoting
from bot.features.assembly.models import BallotKind
from bot.features.assembly.operations import absentee
from bot.features.ballots.callbacks import Choose, TakeBackVote
from bot.features.people.models import ListingRole, OrganisationStatus
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru, ticked
from tests.support.presses import press_label
from tests.support.snapshots import cached_step
from tests.support.statements import count_rows
from tests.support.steps import assembly
from tests.support.steps.assembly import options
from tests.support.steps.callbacks import press, press_forged
from tests.support.steps.counting import CountedChat
from tests.support.steps.people import add_colleague, as_organiser, change_status
from tests.support.steps.voters import add_representative, add_voters
from tests.support.steps.voting import (
    CONFIRM,
    TRACKING_CODE,
    enter_vote,
    open_card,
    open_details,
    open_remote_ballot,
    vote,
)
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

FIRST, SECOND, THIRD, COLLEAGUE, OBSERVER = 502, 503, 504, 592, 524
FIRST_NAME, SECOND_NAME = (users.participant(number).short_name for number in (2, 3))
PEOPLE = options("Анна", "Борис", "Вера", "Глеб")


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Three voting organisations, the first with two representatives, and an observer."""
    await add_voters(world, 2, 3, 4, 24)
    await add_representative(world, 2, COLLEAGUE)
    return world


async def list_votes(world: World) -> list[tuple[object, ...]]:
    return await world.rows("SELECT organisation_id, choice, source FROM votes")


@pytest.mark.parametrize(
    ("fields", "label", "choice"),
    [
        ({}, ru("ballot-choice-for"), "for"),
        ({"kind": BallotKind.CHOICE, "options": PEOPLE}, "Борис", "B"),
        (
            {"kind": BallotKind.CHOICE, "options": PEOPLE[:1]},
            ru("ballot-choice-against"),
            "against",
        ),
        (
            {"kind": BallotKind.RANKING, "options": PEOPLE, "max_marks": 4},
            ru("ballot-choice-against_all"),
            "against_all",
        ),
    ],
)
@pytest.mark.essential
async def test_an_open_vote_takes_one_press(cluster, fields, label, choice):
    await open_card(cluster, FIRST, await open_remote_ballot(cluster, **fields))
    chat = CountedChat(cluster, FIRST)
    receipt = await chat.presses(label)

    assert chat.actions == 1
    assert await list_votes(cluster) == [(1, choice, "own")]
    assert f"✓ Голос {FIRST_NAME}: {label}".lower() in cluster.unfolded(FIRST).lower()
    assert await cluster.rows("SELECT tracking_code FROM votes") == [
        (*TRACKING_CODE.findall(receipt),)
    ]


@pytest.mark.essential
async def test_a_vote_is_changed_until_the_close(cluster):
    ballot = await open_remote_ballot(cluster)
    await vote(cluster, FIRST, ballot, ru("ballot-choice-for"))
    assert ticked(ru("ballot-choice-for")) in cluster.labels(FIRST)
    assert f"✓ Голос {FIRST_NAME}: против" in await cluster.presses(
        FIRST, ru("ballot-choice-against")
    )
    await assembly.close_ballot(cluster, ballot)

    assert "Против — 1" in await press_forged(cluster, FIRST, CastVote(ballot.id, 1, 0, "for"))
    assert cluster.alert(FIRST) == ru("ballot-is-over")
    assert await list_votes(cluster) == [(1, "against", "own")]


async def test_a_double_tap_casts_one_vote(cluster):
    await open_card(cluster, FIRST, await open_remote_ballot(cluster))
    for _ in range(2):
        press_label(
            cluster.telegram,
            FIRST,
            cluster.messages(FIRST)[-1]["message_id"],
            ru("ballot-choice-for"),
        )
    await cluster.settle()
    assert TRACKING_CODE.search(cluster.screen(FIRST))
    assert len(await cluster.rows("SELECT 1 FROM journal WHERE entry LIKE '%votes saved%'")) == 1


@pytest.mark.essential
async def test_a_vote_counts_until_the_end_of_the_closing_second(cluster):
    ballot = await open_remote_ballot(cluster)
    cluster.clock.tick(days=7)
    assert "✓ Голос " in await vote(cluster, FIRST, ballot, ru("ballot-choice-for"))
    await open_card(cluster, SECOND, ballot)
    cluster.clock.tick(seconds=1)
    await cluster.presses(SECOND, ru("ballot-choice-for"))
    assert "не идёт" in cluster.alert(SECOND)
    assert await list_votes(cluster) == [(1, "for", "own")]


async def test_only_a_colleague_whose_vote_is_replaced_is_told(cluster):
    ballot = await open_remote_ballot(cluster)
    before = cluster.messages(COLLEAGUE)
    await vote(cluster, FIRST, ballot, ru("ballot-choice-for"))
    assert cluster.messages(COLLEAGUE) == before

    assert f"✓ Голос {FIRST_NAME}: за" in await open_card(cluster, COLLEAGUE, ballot)
    await cluster.presses(COLLEAGUE, ru("ballot-choice-against"))
    assert "Человек 592" in cluster.screen(FIRST)
    assert "Теперь голос организации — «Против»" in cluster.screen(FIRST)
    assert await list_votes(cluster) == [(1, "against", "own")]


@pytest.mark.essential
async def test_marks_are_toggled_limited_and_confirmed(cluster):
    fields = {"kind": BallotKind.CHOICE, "options": PEOPLE, "seats": 2, "max_marks": 2}
    await open_card(cluster, FIRST, await open_remote_ballot(cluster, **fields))
    assert "Отмечено 2 из 2: Анна; Вера\n" in await cluster.presses(FIRST, "Вера", "Анна", "Глеб")
    assert "не больше 2" in cluster.alert(FIRST)
    assert await list_votes(cluster) == []
    assert "Вера; Глеб" in await cluster.presses(FIRST, "Анна", "Глеб", CONFIRM)
    assert await list_votes(cluster) == [(1, "CD", "own")]


async def test_a_long_name_is_ticked_in_the_list_and_not_repeated(cluster):
    name = "Министерство промышленности, торговли и развития предпринимательства"
    options = (replace(PEOPLE[0], title=name), *PEOPLE[1:])
    fields = {"kind": BallotKind.CHOICE, "options": options, "seats": 2, "max_marks": 2}
    await open_card(cluster, FIRST, await open_remote_ballot(cluster, **fields))

    card = await cluster.presses(FIRST, name)

    assert f"1. ✓ {name}\n2. {PEOPLE[1].title}\n" in card
    assert card.count(name) == 1
    assert "Отмечено 1 из 2.\nГолос ещё не подан" in card


async def test_a_stray_mark_after_voting_says_that_the_vote_stands(cluster):
    fields = {"kind": BallotKind.CHOICE, "options": PEOPLE, "seats": 2, "max_marks": 2}
    await open_card(cluster, FIRST, await open_remote_ballot(cluster, **fields))
    assert ru("ballot-confirm-open") in await cluster.presses(FIRST, "Вера")
    assert ru("ballot-confirm-change") in await cluster.presses(FIRST, CONFIRM, "Глеб")
    assert await list_votes(cluster) == [(1, "C", "own")]


@pytest.mark.essential
async def test_a_ranking_is_built_on_the_page_without_an_address(cluster):
    fields = {"kind": BallotKind.RANKING, "options": PEOPLE, "max_marks": 4}
    ballot = await open_remote_ballot(cluster, **fields)
    page = await telegram_user_browser(cluster, FIRST)
    await page.opens(f"/ballots/{ballot.id}")
    await page.presses("Вера", "Анна")
    assert Choose.TAG not in page.url
    assert "1. Вера; 2. Анна" in await page.presses(CONFIRM)
    assert await list_votes(cluster) == [(1, "CA", "own")]


async def test_a_page_has_the_receipt_once_and_leads_to_the_next_question(cluster):
    meeting = await assembly.add_meeting(cluster, "1", "2", is_remote=True)
    first = await assembly.add_ballot(cluster, meeting, "Первый вопрос", item=1)
    await assembly.add_ballot(cluster, meeting, "Второй вопрос", item=2)
    page = await telegram_user_browser(cluster, FIRST)
    assert "Проголосовали 0 из" in await page.opens(f"/ballots/{first.id}")

    shown = await page.presses(ru("ballot-choice-against"))

    assert shown.count("Голос принят") == len(TRACKING_CODE.findall(shown)) == 1
    assert 'id="status"' not in page.html
    assert "Проголосовали 1 из" in shown
    assert "Второй вопрос" in await page.presses(ru("ballot-next-question"))


async def test_a_long_question_is_quoted_in_full_above_the_options(cluster):
    question = "Утвердить смету:\n" + "аренда зала и перевод, " * 15 + "итого миллион"
    card = await open_card(cluster, FIRST, await open_remote_ballot(cluster, question))

    assert card.splitlines()[0].endswith("…")
    assert card.index(question) < card.index(ru("ballot-prompt-motion"))


async def test_a_receipt_leads_through_the_questions_of_an_absentee_vote(cluster):
    meeting = await assembly.add_meeting(cluster, "1", "2", "3", is_remote=True)
    await assembly.add_ballot(cluster, meeting, "Первый вопрос", item=1)
    await assembly.add_ballot(cluster, meeting, "Чужой", item=2, left_out_ids=(1,))
    await assembly.add_ballot(cluster, meeting, "Третий вопрос", item=3)
    await as_organiser(cluster, lambda request: absentee.sync_with_ballots(request, meeting))
    answered = "SELECT organisation_id FROM responses WHERE answered_at IS NOT NULL"

    assert "Первый вопрос" in await press(cluster, FIRST, StartVoting(meeting.id, 0))
    assert "Третий вопрос" in await cluster.presses(
        FIRST, ru("ballot-choice-for"), ru("ballot-next-question")
    )
    assert await cluster.rows(answered) == []
    await cluster.presses(FIRST, ru("ballot-choice-against"))
    assert ru("ballot-next-question") not in cluster.labels(FIRST)
    assert await cluster.rows(answered) == [(1,)]
    assert "На все вопросы есть ответ" in await press(cluster, FIRST, StartVoting(meeting.id, 0))
    assert f"{FIRST_NAME}: против" in await cluster.presses(FIRST, "Третий вопрос")


async def test_a_representative_of_two_organisations_votes_for_each(cluster):
    await add_representative(cluster, 3, FIRST)
    ballot = await open_remote_ballot(cluster)
    await vote(
        cluster, FIRST, ballot, ru("ballot-vote-for", name=FIRST_NAME), ru("ballot-choice-for")
    )
    await cluster.presses(FIRST, ru("ballot-next-organisation"), ru("ballot-choice-against"))
    assert await list_votes(cluster) == [(1, "for", "own"), (2, "against", "own")]


@pytest.mark.essential
async def test_a_phoned_vote_is_told_at_once_and_can_be_taken_back(cluster):
    ballot = await open_remote_ballot(cluster)
    cluster.clock.tick(hours=14)  # midnight
    assert f"{FIRST_NAME} внесён организатором: за" in await enter_vote(
        cluster, ballot, FIRST_NAME, ru("ballot-choice-for")
    )
    for account in (FIRST, COLLEAGUE):
        assert f"от имени вашей организации ({FIRST_NAME})" in cluster.screen(account)
        assert "«Утвердить план» — За" in cluster.screen(account)
    assert "внесён организатором" in await cluster.presses(FIRST, ru("ballot-to-card"))

    await cluster.presses(ORGANISER, ru("ballot-take-back"))
    assert "отменили голос" in cluster.screen(FIRST)
    assert await list_votes(cluster) == []


@pytest.mark.essential
async def test_an_own_vote_replaces_an_entry_and_never_the_reverse(cluster):
    ballot = await open_remote_ballot(cluster)
    await enter_vote(cluster, ballot, FIRST_NAME, ru("ballot-choice-for"))
    await vote(cluster, FIRST, ballot, ru("ballot-choice-abstain"))
    await open_card(cluster, ORGANISER, ballot)
    await cluster.presses(ORGANISER, ru("ballot-enter-vote"))
    assert {FIRST_NAME, SECOND_NAME} & {*cluster.labels(ORGANISER)} == {SECOND_NAME}
    for callback in (Choose(1, 1, ""), CastVote(1, 1, 0, "for"), TakeBackVote(1, 1)):
        assert "Воздержаться" not in await press_forged(cluster, ORGANISER, callback)
        assert "Кто может его изменить" in cluster.alert(ORGANISER)
    assert await list_votes(cluster) == [(1, "abstain", "own")]


async def test_nobody_sees_the_choices_of_others_before_the_close(cluster):
    ballot = await open_remote_ballot(cluster, kind=BallotKind.CHOICE, options=PEOPLE)
    await vote(cluster, FIRST, ballot, "Вера")
    for account in (SECOND, ORGANISER):
        for show in (open_card, open_details):
            lines = (await show(cluster, account, ballot)).splitlines()
            assert {line for line in lines if "Вера" in line} <= {
                "Варианты: Анна; Борис; Вера; Глеб"
            }
    assert f"{FIRST_NAME}\nголос подан" in await open_details(cluster, ORGANISER, ballot)
    assert "голос подан" not in await open_details(cluster, SECOND, ballot)


async def test_those_without_a_vote_are_told_why_and_get_no_buttons(cluster):
    await add_colleague(cluster, users.participant(2), role=ListingRole.CONTACT)
    ballot = await open_remote_ballot(cluster, left_out_ids=(2,), left_out_reason="Сторона сделки")
    await add_representative(cluster, 5, 505)
    reasons = {
        users.COLLEAGUE: "для сведения",
        SECOND: "Сторона сделки",
        OBSERVER: "нет в списке голосующих",
        505: "нет в списке голосующих",
    }
    for account, reason in reasons.items():
        assert reason in await open_card(cluster, account, ballot)
        assert ru("ballot-choice-for") not in cluster.labels(account)
        for organisation_id in range(6):
            await press(cluster, account, CastVote(ballot.id, organisation_id, 0, "for"))
    assert await list_votes(cluster) == []


async def test_forged_buttons_cast_no_vote(cluster):
    ballot = await open_remote_ballot(cluster, "Тайна кластера")
    await start_and_consent(cluster, users.STRANGER)
    await change_status(cluster, SECOND_NAME, OrganisationStatus.FORMER)
    attempts = [(users.STRANGER, 1, "for"), (SECOND, 2, "for"), (THIRD, 1, "for")]
    attempts += [(FIRST, 1, choice) for choice in ("", "A", "against_all", "secret", "Я")]
    for account, organisation_id, choice in attempts:
        target = ballot.id, organisation_id
        for callback in (Choose(*target, choice), CastVote(*target, 0, choice)):
            await press(cluster, account, callback)
    assert await list_votes(cluster) == []
    assert "Тайна кластера" not in str(cluster.messages(users.STRANGER))
    assert await cluster.rows("SELECT 1 FROM handled_updates WHERE error_code <> ''") == []


async def test_a_latecomer_votes_in_the_hall_with_the_same_press(cluster):
    ballot = await assembly.add_ballot(cluster, await assembly.add_meeting(cluster))
    assert "✓ Голос " in await vote(cluster, FIRST, ballot, ru("ballot-choice-for"))
    assert await cluster.rows("SELECT organisation_id FROM ballot_rolls WHERE is_present = 1") == [
        (1,)
    ]
    await open_card(cluster, ORGANISER, ballot)
    assert ru("ballot-hold") in cluster.labels(ORGANISER)


@pytest.mark.parametrize("text", ["за", "Мы против!", "голосую за", "abstain"])
async def test_typed_words_cast_no_vote(cluster, text):
    await open_remote_ballot(cluster)
    assert ru("inbox-offer") in await cluster.says(FIRST, text)
    assert await list_votes(cluster) == []


async def test_a_reply_that_reads_like_a_vote_leads_to_the_buttons(cluster):
    await open_card(cluster, FIRST, await open_remote_ballot(cluster))
    cluster.telegram.say(
        FIRST, ru("ballot-choice-for"), reply_to=cluster.messages(FIRST)[-1]["message_id"]
    )
    await cluster.settle()
    assert "Это не голос" in cluster.screen(FIRST)
    assert await list_votes(cluster) == []
    assert "✓ Голос " in await cluster.presses_keys(FIRST, "inbox-to-ballot", "ballot-choice-for")


async def test_an_entry_is_corrected_after_the_count_until_the_result_is_final(cluster):
    ballot = await open_remote_ballot(cluster)
    await vote(cluster, SECOND, ballot, ru("ballot-choice-for"))
    await enter_vote(cluster, ballot, FIRST_NAME, ru("ballot-choice-against"))
    await assembly.close_ballot(cluster, ballot)
    await vote(
        cluster, ORGANISER, ballot, ru("ballot-correct-entry"), FIRST_NAME, ru("ballot-choice-for")
    )
    assert "— За" in cluster.screen(FIRST)
    result = await open_card(cluster, FIRST, ballot)
    assert "Рекомендация принята" in result
    assert "ждёт подписи" in result

    await assembly.finalise(cluster, ballot)
    await press(cluster, ORGANISER, CastVote(ballot.id, 1, 0, "against"))
    assert "уже окончательный" in cluster.alert(ORGANISER)
    assert ru("ballot-correct-entry") not in await cluster.all_labels(ORGANISER)


async def test_a_member_votes_without_loading_the_roll(cluster):
    """With 3,000 organisations, loading it delayed every press."""
    ballot = await open_remote_ballot(cluster)
    await open_card(cluster, SECOND, ballot)  # what is said of the roll is then cached for all

    with count_rows() as rows:
        await vote(cluster, FIRST, ballot, ru("ballot-choice-for"))

    assert len(await list_votes(cluster)) == 1
    assert rows["list_part_of_ballot_roll"]
    assert not rows["list_ballot_roll"]
