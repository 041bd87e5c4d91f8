"""Motions, shows of hands and paper ballots in the hall."""

from __future__ import annotations

from datetime import timedelta

import pytest
from httpx import URL

from bot.features.assembly import callbacks
from bot.features.assembly.models import AGAINST, Ballot, BallotKind, Meeting, Procedure, Verdict
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.meetings.hall.callbacks import CloseInHall, EnterHand, EnterPaperCount
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.agenda import adopt_unanimously, move, open_hands, open_item
from tests.support.steps.callbacks import send_callback
from tests.support.steps.counting import CountedChat
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

NUMBERS = range(1, 8)
PRESENT = range(1, 7)
MEMBER = VOTER_BASE + 1
NAMES = {number: participant(number).short_name for number in NUMBERS}
FIRST, SECOND = sorted(PRESENT, key=NAMES.__getitem__)[:2]
LAST = max(PRESENT, key=NAMES.__getitem__)
MARK_HANDS = ru("hall-mark-hands")


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    await add_voters(world, *NUMBERS)
    meeting = await assembly.add_meeting(world, "Утвердить план", "О взносах")
    await assembly.check_in(world, meeting, PRESENT)
    await open_item(world, meeting)
    return meeting


async def read_votes(world: World, ballot_id: int = 1) -> dict[object, object]:
    sql = f"SELECT organisation_id, choice FROM votes WHERE ballot_id = {ballot_id}"
    return dict(await world.rows(sql))


async def list_informed(world: World) -> list[int]:
    """Return a representative's number for each message that they got about a ballot."""
    return [
        number
        for number in NUMBERS
        for message in world.messages(VOTER_BASE + number)
        if ru("ballot-choice-abstain") in str(message["buttons"])
    ]


def count_messages(world: World) -> list[int]:
    return [len(world.messages(VOTER_BASE + number)) for number in NUMBERS]


def all_for() -> dict[int, str]:
    return dict.fromkeys(PRESENT, "for")


@pytest.mark.essential
async def test_unanimously_counts_those_present_sends_nothing_and_stays_on_the_item(world, meeting):
    before = count_messages(world)
    await world.presses(
        ORGANISER, ru("item-add-vote"), ru("ballot-kind-motion"), ru("hall-use-title")
    )
    shown = await world.presses(ORGANISER, ru("hall-unanimously"))
    assert "Вопрос 1 из 2" in shown
    ballot = await assembly.load_ballot(world, 1)
    assert (ballot.question, ballot.verdict) == ("Утвердить план", Verdict.ADOPTED)
    assert ballot.awaits_signature
    assert await read_votes(world) == all_for()
    assert count_messages(world) == before


async def test_a_subject_that_is_no_resolution_is_not_offered_as_the_motion(world, meeting):
    assert "О взносах" in await world.presses(
        ORGANISER, ru("item-next"), ru("item-add-vote"), ru("ballot-kind-motion")
    )
    assert ru("hall-use-title") not in world.labels(ORGANISER)


@pytest.mark.essential
async def test_a_show_of_hands_with_one_against_sends_nothing(world, meeting):
    before = count_messages(world)
    await move(world, "Ввести взносы")
    await world.presses(
        ORGANISER,
        MARK_HANDS,
        NAMES[FIRST],
        ru("hall-others-for", count=5),
    )
    assert await read_votes(world) == all_for() | {FIRST: AGAINST}
    assert (await assembly.load_ballot(world, 1)).verdict is Verdict.ADOPTED
    assert count_messages(world) == before


@pytest.mark.essential
async def test_a_vote_reaches_those_present_at_night_and_a_latecomer_but_no_result(world, meeting):
    world.clock.tick(hours=13)
    late = await assembly.add_meeting(world)
    await assembly.check_in(world, late, PRESENT)
    await open_item(world, late)
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, ru("hall-vote"))
    assert await list_informed(world) == [*PRESENT]
    assert not world.messages(VOTER_BASE + PRESENT[0])[-1]["is_silent"]
    await send_callback(world, ORGANISER, callbacks.ShowAttendance(late.id))
    absent_count = len(NUMBERS) - len(PRESENT)
    await world.presses(ORGANISER, ru("attendance-all-everybody", count=absent_count))
    assert await list_informed(world) == [*NUMBERS]
    before = count_messages(world)
    await open_item(world, late)
    await world.presses(ORGANISER, ru("item-to-vote"), MARK_HANDS, ru("hall-others-for", count=7))
    assert count_messages(world) == before


async def test_an_own_vote_is_hidden_until_the_count_and_never_replaced(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, ru("hall-vote"))
    await world.presses(MEMBER, ru("ballot-choice-against"))
    await send_callback(world, ORGANISER, EnterHand(1, 1, 1, "for"))
    assert "проголосовала сама" in world.alert(ORGANISER)
    assert f"{NAMES[1]} · Проголосовала сама" in await world.says(ORGANISER, NAMES[1])
    await world.presses(ORGANISER, ru("hall-others-for", count=5))
    assert await read_votes(world) == all_for() | {1: AGAINST}


async def test_the_others_are_not_entered_if_somebody_came_meanwhile(world, meeting):
    await move(world, "Ввести взносы")
    await assembly.check_in(world, meeting, [7])
    await world.presses(ORGANISER, ru("hall-unanimously"))
    assert "Список присутствующих изменился" in world.alert(ORGANISER)
    assert await read_votes(world) == {}
    await world.presses(ORGANISER, ru("hall-unanimously"))
    assert len(await read_votes(world)) == 7


async def test_without_a_quorum_the_wording_is_kept_and_nothing_is_unanimous(world, meeting):
    small = await assembly.add_meeting(world)
    await assembly.check_in(world, small, [1, 2])
    await open_item(world, small)
    assert "Кворума нет" in await move(world, "Ввести взносы")
    assert ru("hall-unanimously") not in world.labels(ORGANISER)
    assert "Ввести взносы" in await world.presses(ORGANISER, ru("form-back"))


async def test_a_vote_recorded_after_the_meeting_sends_nothing(world, meeting):
    await as_organiser(world, lambda request: close_meeting(request, meeting))
    before = count_messages(world)
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, MARK_HANDS, ru("hall-others-for", count=6))
    assert await read_votes(world) == all_for()
    assert count_messages(world) == before


@pytest.mark.parametrize(
    ("steps", "changes"),
    [
        ([NAMES[FIRST]], {}),
        (
            [NAMES[FIRST], NAMES[SECOND]],
            {SECOND: AGAINST},
        ),
        ([ru("ballot-choice-for"), NAMES[FIRST]], {}),
        (
            [ru("hall-abstaining"), NAMES[FIRST]],
            {FIRST: "abstain"},
        ),
        ([ru("ballot-choice-for"), NAMES[SECOND]], {FIRST: AGAINST, SECOND: None}),
        ([ru("hall-absent"), NAMES[FIRST]], {FIRST: None}),
        ([None, ru("hall-segment-against")], {FIRST: AGAINST, LAST: AGAINST}),
        ([None, ru("hall-absent")], {FIRST: AGAINST, LAST: None}),
    ],
)
async def test_a_mis_ticked_hand_is_corrected_in_three_actions(world, meeting, steps, changes):
    await move(world, "Ввести взносы")
    await world.presses(
        ORGANISER,
        MARK_HANDS,
        NAMES[FIRST],
        ru("hall-others-for", count=5),
    )
    await send_callback(world, ORGANISER, callbacks.ShowBallot(1))
    chat = CountedChat(world, ORGANISER)
    await chat.presses(ru("ballot-correct-count"))
    for label in steps:
        await (chat.presses(label) if label else chat.says(NAMES[LAST].lower()))
    expected = {number: choice for number, choice in (all_for() | changes).items() if choice}
    assert await read_votes(world) == expected
    assert chat.actions <= 3


@pytest.mark.essential
async def test_a_correction_recounts_until_the_result_is_final(world, meeting):
    await adopt_unanimously(world, "Ввести взносы")
    for number in (1, 2, 3):
        await send_callback(world, ORGANISER, EnterHand(1, number, 1, AGAINST))
    ballot = await assembly.load_ballot(world, 1)
    assert ballot.verdict is Verdict.NOT_ADOPTED
    await assembly.finalise(world, ballot)
    await send_callback(world, ORGANISER, EnterHand(1, 1, 1, "for"))
    assert (await read_votes(world))[1] == AGAINST
    assert not any(NAMES[1] in label for label in world.labels(ORGANISER))


async def test_a_typo_in_a_decision_by_hands_is_mended(world, meeting):
    await adopt_unanimously(world, "Взнос 500 000")
    await world.presses(ORGANISER, "Взнос 500 000", ru("record-edit"))
    await world.presses_keys(ORGANISER, "label-ballot_question")
    await world.says(ORGANISER, "Взнос 50 000")
    await world.presses(ORGANISER, ru("record-save"))
    ballot = await assembly.finalise(world, await assembly.load_ballot(world, 1))
    assert (ballot.question, ballot.verdict) == ("Взнос 50 000", Verdict.ADOPTED)


async def test_a_sent_ballot_follows_its_corrected_words(world, meeting):
    await move(world, "Взнос 500 000")
    await world.presses(ORGANISER, ru("hall-vote"))
    await send_callback(world, ORGANISER, callbacks.ShowBallot(1))
    await world.presses_keys(ORGANISER, "record-edit", "label-ballot_question")
    await world.says(ORGANISER, "Взнос 50 000")
    await world.presses(ORGANISER, ru("record-save"))
    assert "Взнос 50 000" in world.screen(MEMBER)
    assert await list_informed(world) == [*PRESENT]


async def test_an_amendment_is_only_minuted_and_its_motion_stays_under_the_item(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, ru("hall-amend"))
    assert ru("ballot-procedural") in await world.says(ORGANISER, "Снизить взнос вдвое")
    assert ru("hall-amend") not in world.labels(ORGANISER)
    assert ru("ballot-procedural") in await world.presses(ORGANISER, MARK_HANDS, NAMES[FIRST])
    counted = await world.presses(ORGANISER, ru("hall-others-for", count=5))
    assert "Предложение принято\nСнизить взнос вдвое (поправка или порядок ведения)" in counted
    assert "Решение принято" not in counted
    motion = await world.presses(ORGANISER, ru("item-put"))
    assert "Ввести взносы" in motion
    assert ru("ballot-procedural") not in motion
    await world.presses(ORGANISER, ru("hall-unanimously"))
    for ballot_id in (1, 2):
        await assembly.finalise(world, await assembly.load_ballot(world, ballot_id))
    assert await world.rows("SELECT agenda_item_id FROM ballots") == [(1,), (1,)]
    assert await world.rows("SELECT ballot_id FROM decisions") == [(1,)]


async def test_a_ballot_left_open_is_shown_under_a_later_item(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, ru("hall-vote"), ru("form-back"))
    assert "Ещё не закрыто" in await world.presses(ORGANISER, ru("item-next"))
    await world.presses(ORGANISER, "Ввести взносы")
    await world.presses(MEMBER, ru("ballot-choice-for"))
    await world.presses_keys(ORGANISER, "ballot-hold", "hall-close")
    assert (await assembly.load_ballot(world, 1)).verdict is Verdict.NOT_ADOPTED


async def test_an_election_by_hands_goes_to_a_run_off_under_its_item(world, meeting):
    names = assembly.options("Орлова", "Ким", "Петров")
    ballot = await assembly.add_ballot(world, meeting, kind=BallotKind.CHOICE, options=names)
    await assembly.enter_hands(world, ballot, {1: "A", 2: "A", 3: "A", 4: "C"})
    await open_hands(world, ballot)
    await world.presses(ORGANISER, "Ким", ru("hall-others", count=2, choice="Ким"))
    shown = await world.presses(ORGANISER, ru("hall-next-round"))
    assert "Ким" in shown
    assert "Петров" not in shown
    await world.presses(
        ORGANISER, ru("hall-vote"), MARK_HANDS, ru("hall-others", count=6, choice="Орлова")
    )
    assert await world.rows("SELECT agenda_item_id, verdict FROM ballots ORDER BY id") == [
        (1, "run_off"),
        (1, "adopted"),
    ]


async def test_several_seats_are_filled_by_hands_candidate_by_candidate(world, meeting):
    names = assembly.options("Орлова", "Ким", "Петров")
    ballot = await assembly.add_ballot(
        world, meeting, kind=BallotKind.CHOICE, options=names, seats=2, max_marks=2
    )
    await open_hands(world, ballot)
    await world.presses(
        ORGANISER, ru("hall-others", count=6, choice="Орлова"), "Петров", NAMES[FIRST], "Ким"
    )
    await world.presses(ORGANISER, ru("hall-others", count=5, choice="Ким"), ru("hall-close"))
    assert await read_votes(world) == dict.fromkeys(PRESENT, "AB") | {FIRST: "AC"}
    assert (await assembly.load_ballot(world, 1)).verdict is Verdict.ADOPTED


async def test_a_mistyped_ballot_is_cancelled_from_its_item(world, meeting):
    await move(world, "Взнос 500 000")
    await world.presses(ORGANISER, ru("hall-vote"))
    await world.presses(MEMBER, ru("ballot-choice-for"))
    await world.presses(ORGANISER, ru("form-back"), "Взнос 500 000")
    await world.presses_keys(ORGANISER, "ballot-cancel")
    await world.says(ORGANISER, "Опечатка в сумме")
    await world.presses_keys(ORGANISER, "ballot-cancel-yes")
    assert (await assembly.load_ballot(world, 1)).cancel_reason == "Опечатка в сумме"
    await open_item(world, meeting)
    assert world.labels(ORGANISER)[1] == ru("item-next")


async def test_an_election_closed_after_one_vote_waits_for_a_signature(world, meeting):
    names = assembly.options("Орлова", "Ким")
    ballot = await assembly.add_ballot(world, meeting, kind=BallotKind.CHOICE, options=names)
    await assembly.cast_vote(world, ballot, MEMBER, "A")
    await open_hands(world, ballot)
    await world.presses(ORGANISER, ru("hall-others", count=5, choice="Орлова"))
    world.clock.tick(days=60)
    await world.settle()
    ballot = await assembly.load_ballot(world, 1)
    assert (ballot.verdict, ballot.final_at) == (Verdict.ADOPTED, None)
    assert await world.rows("SELECT id FROM decisions") == []


async def test_a_secret_election_has_no_hands_and_closed_early_decides_nothing(world, meeting):
    names = assembly.options("Орлова", "Ким")
    ballot = await assembly.add_ballot(
        world, meeting, kind=BallotKind.CHOICE, options=names, procedure=Procedure.SECRET
    )
    await assembly.cast_vote(world, ballot, MEMBER, "A")
    await send_callback(world, ORGANISER, EnterHand(1, 2, 1, "A"))
    assert world.labels(ORGANISER) == [ru("hall-refresh"), ru("hall-close"), ru("form-back")]
    warning = await world.presses(ORGANISER, ru("hall-close"))
    assert warning.startswith(f"Закрыть голосование?\n{ballot.question}")
    assert "голосование не состоится" in warning
    shown = await world.presses(ORGANISER, ru("hall-close"))
    assert shown.startswith("Не состоялось: нет кворума")
    assert ru("result-too-few-voted", present=6) in shown
    assert "Голосование не состоялось." in shown
    assert "подпи" not in shown
    assert (await assembly.load_ballot(world, 1)).verdict is Verdict.NO_QUORUM


async def test_closing_a_secret_ballot_with_a_quorum_does_not_warn_of_failure(world, meeting):
    ballot = await assembly.add_ballot(world, meeting, procedure=Procedure.SECRET)
    for number in PRESENT[:4]:
        await assembly.cast_vote(world, ballot, VOTER_BASE + number, "for")
    await send_callback(world, ORGANISER, EnterHand(1, 2, 1, "for"))

    assert ru("hall-close-sure") in await world.presses(ORGANISER, ru("hall-close"))
    assert ru("result-too-few-voted", present=6) not in await world.presses(
        ORGANISER, ru("hall-close")
    )
    assert (await assembly.load_ballot(world, 1)).verdict is Verdict.ADOPTED


async def test_on_the_web_a_hand_is_changed_in_its_row(world, meeting):
    await adopt_unanimously(world, "Ввести взносы")
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/ballots/1/hands")
    assert page.html.count('class="segments') == len(PRESENT)
    assert page.text.count(ru("hall-enter-late")) == 1
    await page.presses(ru("ballot-choice-against"))
    assert await read_votes(world) == all_for() | {FIRST: AGAINST}


async def test_the_items_page_has_the_hands_while_its_ballot_is_open(world, meeting):
    ballot = await assembly.add_ballot(world, meeting, "Ввести взносы")
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens(f"/agenda/{ballot.agenda_item_id}")
    shown = await page.submits(page.button(ru("hall-segment-against")), typed="Ким возражал")
    assert page.url == f"/agenda/{ballot.agenda_item_id}"
    assert "За 0 нужно 4 Против 1 Воздержались 0 Без отметки 5" in shown
    assert "Ким возражал" in shown

    shown = await page.presses(ru("hall-others-for", count=5))
    assert ru("ballot-verdict-adopted") in shown
    assert await read_votes(world) == all_for() | {FIRST: AGAINST}


async def test_a_hand_keeps_the_pages_filter_and_search(world, meeting):
    await assembly.add_ballot(world, meeting)
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/ballots/1/hands")
    await page.presses(f"{ru('hall-no-vote')} · 6", ru("hall-segment-for"))
    assert NAMES[FIRST] not in page.text
    assert NAMES[SECOND] in page.text

    await page.opens(str(URL("/ballots/1/hands", params={"find": NAMES[LAST]})))
    await page.presses(ru("hall-segment-against"))
    assert NAMES[SECOND] not in page.text
    assert await read_votes(world) == {FIRST: "for", LAST: AGAINST}


async def test_the_pages_figures_do_not_show_a_pressed_vote(world, meeting):
    ballot = await assembly.add_ballot(world, meeting)
    page = await telegram_user_browser(world, ORGANISER)
    await assembly.cast_vote(world, ballot, MEMBER, AGAINST)
    shown = await page.opens("/ballots/1/hands")
    assert "Голосовали сами 1" in shown
    await assembly.cast_vote(world, ballot, MEMBER, "for")
    assert await page.reloads() == shown


async def test_marks_move_no_row_and_one_who_was_away_is_not_filled_in(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, MARK_HANDS)
    keyboard = world.keyboard(ORGANISER)
    shown = await world.presses(ORGANISER, NAMES[FIRST])
    assert f"3. {NAMES[FIRST]} — против" in shown
    assert NAMES[7] not in shown
    assert list(map(len, world.keyboard(ORGANISER))) == list(map(len, keyboard))
    shown = await world.presses(ORGANISER, ru("hall-absent"), NAMES[SECOND])
    assert f"4. {NAMES[SECOND]} — не было" in shown
    await world.presses(ORGANISER, ru("hall-others-for", count=4))
    assert (await read_votes(world)).keys() == set(PRESENT) - {SECOND}


async def test_a_long_option_is_named_in_the_prompt_and_numbered_on_buttons(world, meeting):
    long_title = "Автономная некоммерческая организация при технопарке"
    await put_choice_to_vote(world, meeting, "Фонд", long_title)
    second = ru("hall-option-number", number=2)
    await world.presses(ORGANISER, MARK_HANDS, second)
    assert long_title in world.unfolded(ORGANISER)
    await world.presses(ORGANISER, ru("hall-others", count=6, choice=second))
    assert await read_votes(world) == dict.fromkeys(PRESENT, "B")


async def test_the_page_takes_a_choice_by_hands_one_option_at_a_time(world, meeting):
    names = assembly.options("Орлова", "Ким")
    await assembly.add_ballot(world, meeting, is_open=False, kind=BallotKind.CHOICE, options=names)
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/agenda/1")
    shown = await page.presses(ru("item-put"), MARK_HANDS, ru("hall-tick"), "Ким")
    assert shown.count("Остальные") == 1
    assert shown.index(ru("item-note-field")) < shown.index(NAMES[FIRST])
    await page.presses(ru("hall-others", count=5, choice="Ким"))
    assert await read_votes(world) == dict.fromkeys(PRESENT, "B") | {FIRST: "A"}
    assert await list_informed(world) == []


async def put_choice_to_vote(world: World, meeting: Meeting, *titles: str) -> Ballot:
    ballot = await assembly.add_ballot(
        world, meeting, is_open=False, kind=BallotKind.CHOICE, options=assembly.options(*titles)
    )
    await open_hands(world, ballot)
    await world.presses(ORGANISER, ru("hall-vote"))
    return await assembly.load_ballot(world, ballot.id)


async def wait_for_refresh(world: World) -> str:
    world.clock.tick(seconds=5)
    await world.settle()
    return world.screen(ORGANISER)


@pytest.mark.parametrize("option_count", [2, 12])
async def test_the_screen_follows_the_phones_and_counting_is_in_view(world, meeting, option_count):
    titles = [f"Кандидат от отрасли {number}" for number in range(option_count)]
    ballot = await put_choice_to_vote(world, meeting, *titles)
    await world.presses(ORGANISER, MARK_HANDS)
    for number in (1, 2, 3, 4):
        await assembly.cast_vote(world, ballot, VOTER_BASE + number, "A")
    assert ru("hall-turnout", voted=4, present=6) in await wait_for_refresh(world)
    assert list_rows(world).count([ru("hall-close")]) == 1
    assert any(label.startswith("Остальные 2") for label in world.labels(ORGANISER))
    assert ru("ballot-verdict-adopted") in await world.presses(ORGANISER, ru("hall-close"))


def list_rows(world: World) -> list[list[str]]:
    rows = world.messages(ORGANISER)[-1]["buttons"]
    return [[button["text"] for button in row] for row in rows]


async def test_a_vote_does_not_turn_the_secretarys_page_back(world, meeting):
    await add_voters(world, *range(8, 13))
    await assembly.check_in(world, meeting, range(8, 13))
    ballot = await put_choice_to_vote(world, meeting, "Орлова", "Ким")
    second_page = await world.presses(ORGANISER, MARK_HANDS, ru("page-later-arrow"))
    await assembly.cast_vote(world, ballot, MEMBER, "A")
    assert await wait_for_refresh(world) == second_page
    await world.presses(ORGANISER, ru("page-earlier-arrow"))
    await assembly.cast_vote(world, ballot, MEMBER + 1, "A")
    assert ru("hall-turnout", voted=2, present=11) in await wait_for_refresh(world)


async def test_equal_votes_for_two_options_are_called_a_tie_and_get_a_next_round(world, meeting):
    ballot = await put_choice_to_vote(world, meeting, "Орлова", "Ким")
    for number, choice in zip(PRESENT, "AAABBB", strict=True):
        await assembly.cast_vote(world, ballot, VOTER_BASE + number, choice)
    await wait_for_refresh(world)
    tie = ru("result-evenly-split", options="Орлова и Ким")
    assert tie in await world.presses(ORGANISER, ru("hall-close"))
    assert world.labels(ORGANISER)[0] == ru("hall-next-round")
    assert (await assembly.load_ballot(world, 1)).verdict is Verdict.NOT_ADOPTED

    await send_callback(world, ORGANISER, callbacks.ShowBallot(1))
    assert tie in world.screen(ORGANISER)
    assert ru("ballot-round-after-tie") in await world.presses(ORGANISER, ru("hall-next-round"))
    await send_callback(world, ORGANISER, callbacks.ShowBallot(1))
    assert ru("ballot-round-after-tie") in await world.presses(
        ORGANISER, ru("ballot-to-next-round")
    )
    assert await world.rows("SELECT previous_id FROM ballots ORDER BY id") == [(None,), (1,)]


@pytest.mark.parametrize(
    ("present", "against", "is_offered"), [(2, 0, True), (6, 3, True), (6, 4, False)]
)
async def test_a_motion_is_offered_again_unless_it_was_voted_down(
    world, meeting, present, against, is_offered
):
    other = await assembly.add_meeting(world, "О взносах", "Разное")
    await assembly.check_in(world, other, PRESENT[:present])
    ballot = await assembly.add_ballot(world, other)
    hands = dict.fromkeys(PRESENT[:present], "for") | dict.fromkeys(PRESENT[:against], AGAINST)
    await assembly.enter_hands(world, ballot, hands)
    await open_hands(world, ballot)
    await world.presses(ORGANISER, ru("hall-close"))
    assert world.labels(ORGANISER)[0] == ru("item-next")
    assert (ru("hall-next-round") in world.labels(ORGANISER)) == is_offered


async def test_members_read_the_terms_and_the_same_turnout_as_the_secretary(world, meeting):
    ballot = await put_choice_to_vote(world, meeting, "Орлова", "Ким")
    details = await world.presses(MEMBER, ru("ballot-details"))
    assert "4 из 7" in details
    assert "больше половины голосов участвующих" in details
    await assembly.cast_vote(world, ballot, MEMBER, "A")
    assert ru("hall-turnout", voted=1, present=6) in await wait_for_refresh(world)
    await send_callback(world, MEMBER, callbacks.ShowBallot(1))
    assert "Проголосовали 1 из 6" in await world.presses(MEMBER, ru("ballot-details"))


async def press_clear_of_the_count(world: World, label: str) -> None:
    """Press a button, and check that a second tap in its row would not end the voting."""
    before = world.keyboard(ORGANISER)
    index = [label in row for row in before].index(True)
    await world.presses(ORGANISER, label)
    after = world.keyboard(ORGANISER)
    in_its_place = str([after[index:][:1], after[index - len(before) :][:1]])
    assert ru("hall-close") not in in_its_place
    assert "Остальные" not in in_its_place


async def test_sending_says_so_and_no_double_tap_counts(world, meeting):
    await move(world, "Ввести взносы")
    await press_clear_of_the_count(world, ru("hall-vote"))
    assert "Бюллетени разосланы" in world.unfolded(ORGANISER)
    assert ru("hall-close") not in world.labels(ORGANISER)
    await world.presses(MEMBER, ru("ballot-choice-for"))
    await press_clear_of_the_count(world, ru("hall-refresh"))
    assert ru("hall-turnout", voted=1, present=6) in world.unfolded(ORGANISER)
    assert ru("hall-close") in world.labels(ORGANISER)
    await world.presses_keys(ORGANISER, "form-back")
    await press_clear_of_the_count(world, ru("item-to-vote"))
    await press_clear_of_the_count(world, MARK_HANDS)


async def test_no_double_tap_counts_an_election_after_its_first_candidate(world, meeting):
    names = assembly.options("Орлова", "Ким", "Петров")
    ballot = await assembly.add_ballot(
        world, meeting, is_open=False, kind=BallotKind.CHOICE, options=names, seats=2, max_marks=2
    )
    await open_hands(world, ballot)
    await press_clear_of_the_count(world, MARK_HANDS)
    await press_clear_of_the_count(world, ru("hall-others", count=6, choice="Орлова"))


@pytest.mark.parametrize("way", ["subject", "item", "amendment", "choice", "round", "card"])
async def test_no_double_tap_adopts_or_sends_a_prepared_ballot(world, meeting, way):
    label = ru("item-put")
    names = assembly.options("Орлова", "Ким")
    if way == "subject":
        await world.presses_keys(ORGANISER, "item-add-vote", "ballot-kind-motion")
        label = ru("hall-use-title")
    elif way == "choice":
        await assembly.add_ballot(
            world, meeting, is_open=False, kind=BallotKind.CHOICE, options=names
        )
        await open_item(world, meeting)
    elif way == "round":
        ballot = await assembly.add_ballot(world, meeting, kind=BallotKind.CHOICE, options=names)
        await assembly.enter_hands(world, ballot, dict(zip(PRESENT, "AAABBB", strict=True)))
        await send_callback(world, ORGANISER, CloseInHall(ballot.id))
        label = ru("hall-next-round")
    else:
        await move(world, "Ввести взносы")
    if way == "item":
        await world.presses_keys(ORGANISER, "form-back")
    elif way == "amendment":
        await world.presses_keys(ORGANISER, "hall-amend")
        await world.says(ORGANISER, "Снизить взнос вдвое")
        await world.presses_keys(ORGANISER, "hall-unanimously")
    elif way == "card":
        await send_callback(world, ORGANISER, callbacks.ShowBallot(1))
        label = ru("ballot-hold")

    before = world.keyboard(ORGANISER)
    await world.presses(ORGANISER, label)

    after = world.keyboard(ORGANISER)
    assert ru("hall-vote") in world.labels(ORGANISER)
    # The last message of a chat keeps its lower edge.
    for old_row, new_row in zip(reversed(before), reversed(after), strict=False):
        if label in old_row:
            assert {ru("hall-vote"), ru("hall-unanimously")}.isdisjoint(new_row)


async def test_one_who_did_not_vote_is_left_out_before_the_count(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, MARK_HANDS, NAMES[FIRST], ru("hall-others-except"), NAMES[LAST])
    assert (await assembly.load_ballot(world, 1)).verdict is None
    assert [ru("hall-close")] in world.keyboard(ORGANISER)

    await world.presses_keys(ORGANISER, "hall-close")

    voted = dict.fromkeys(set(PRESENT) - {LAST}, "for") | {FIRST: AGAINST}
    assert await read_votes(world) == voted
    ballot = await assembly.load_ballot(world, 1)
    box = await world.app.database.read(lambda store: store.votes.load_box(ballot))
    assert sum(entry.is_present for entry in box.voters) == len(PRESENT)


async def test_a_second_tap_on_the_count_shows_the_result_again(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, MARK_HANDS, ru("hall-others-except"), NAMES[LAST])
    await world.presses_keys(ORGANISER, "hall-close")
    result_buttons = world.keyboard(ORGANISER)

    await send_callback(world, ORGANISER, CloseInHall(1))

    assert world.keyboard(ORGANISER) == result_buttons


async def test_the_page_enters_the_others_without_a_count(world, meeting):
    await move(world, "Ввести взносы")
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/ballots/1/hands")
    assert ru("hall-who-for") in await page.presses(MARK_HANDS, ru("hall-others-except"))
    assert await read_votes(world) == all_for()
    assert (await assembly.load_ballot(world, 1)).verdict is None


async def test_hands_in_favour_follow_the_phones_in_one_press(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses_keys(ORGANISER, "hall-vote")
    await world.presses_keys(MEMBER, "ballot-choice-against")
    await wait_for_refresh(world)
    others = ru("hall-others-for", count=5)
    assert [others] in world.keyboard(ORGANISER)
    await world.presses(ORGANISER, others)
    assert await read_votes(world) == all_for() | {1: AGAINST}


# Paper


async def put_on_paper(world: World, meeting: Meeting) -> None:
    ballot = await assembly.add_ballot(world, meeting, is_open=False, procedure=Procedure.PAPER)
    await open_hands(world, ballot)
    assert ru("hall-unanimously") not in world.labels(ORGANISER)
    await world.presses(ORGANISER, ru("hall-open"))


async def test_paper_totals_are_checked_and_wait_for_a_signature(world, meeting):
    await put_on_paper(world, meeting)
    assert await list_informed(world) == []
    assert ru("hall-close") not in world.labels(ORGANISER)
    assert ru("hall-to-ballot") not in world.labels(ORGANISER)
    await world.presses(ORGANISER, ru("paper-enter"))
    assert "с правом голоса: 6" in await world.says(ORGANISER, "7")
    assert "чем выдано: 6" in await world.says(ORGANISER, "6", "7")
    assert "2. Против" in await world.says(ORGANISER, "1")
    assert "3, а у вас 2" in await world.says(ORGANISER, "1 0")
    assert "действительных бюллетеней только 5" in await world.says(ORGANISER, "5 1 0")
    assert "Не учтён 1 выданный бюллетень" in await world.says(ORGANISER, "4 0 0")
    await world.presses(ORGANISER, ru("form-send-paper_count"))
    world.clock.tick(days=60)
    await world.settle()
    ballot = await assembly.load_ballot(world, 1)
    assert (ballot.verdict, ballot.final_at) == (Verdict.ADOPTED, None)
    assert await world.rows("SELECT id FROM decisions") == []


async def test_paper_totals_are_corrected_until_they_are_final(world, meeting):
    await put_on_paper(world, meeting)
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/ballots/1/hands")
    assert "2. Против" in await page.presses(ru("paper-enter"))
    refused = await page.fills(paper_issued="6", paper_invalid="0", paper_totals="6 1 0")
    assert "Голосов получается 7" in refused
    await page.fills(paper_totals="1 5 0")
    await page.presses(ru("form-send-paper_count"))

    await open_hands(world, await assembly.load_ballot(world, 1))
    assert "1 5 0" in await world.presses(ORGANISER, ru("paper-correct"), ru("label-paper_totals"))
    await world.says(ORGANISER, "5 1 0")
    await world.presses(ORGANISER, ru("form-send-paper_count"))
    ballot = await assembly.finalise(world, await assembly.load_ballot(world, 1))
    assert ballot.verdict is Verdict.ADOPTED
    await send_callback(world, ORGANISER, EnterPaperCount(1))
    assert await world.rows("SELECT form FROM drafts") == []


# The whole job


@pytest.mark.parametrize("is_one_against", [False, True])
async def test_six_items_and_two_decisions_reach_issued_minutes_in_21_actions(
    world: World, is_one_against: bool
) -> None:
    await add_voters(world, *NUMBERS)
    await world.execute("UPDATE people SET full_name = 'Анна Орлова'")  # or the signer's is asked
    starts_at = world.clock.now() - timedelta(minutes=5)
    titles = [f"Вопрос {number}" for number in range(1, 7)]
    meeting = await assembly.add_meeting(world, *titles, starts_at=starts_at)
    await send_callback(world, ORGANISER, callbacks.ShowMeeting(meeting.id))
    before, chat = count_messages(world), CountedChat(world, ORGANISER)

    await chat.presses(
        ru("attendance-who-came-question"),
        ru("attendance-all-everybody", count=7),
        ru("item-run"),
        ru("item-next"),
        ru("item-add-vote"),
        ru("ballot-kind-motion"),
    )
    await chat.says("Утвердить план работы")
    await chat.presses(
        ru("hall-unanimously"), ru("item-next"), ru("item-add-vote"), ru("ballot-kind-motion")
    )
    await chat.says("Ввести взносы")
    await chat.presses(
        *(
            [
                MARK_HANDS,
                NAMES[FIRST],
                ru("hall-others-for", count=6),
            ]
            if is_one_against
            else [ru("hall-unanimously")]
        )
    )
    await chat.presses(*[ru("item-next")] * 3, ru("item-issue"))
    await chat.presses(world.labels(ORGANISER)[0], ru("form-send-minutes_issue"))  # who chaired

    assert chat.actions <= 21
    assert await world.app.database.read(lambda store: store.minutes.find_latest(meeting.id))
    assert await world.rows("SELECT verdict FROM ballots") == [("adopted",)] * 2
    assert await world.rows("SELECT is_reached FROM agenda_items") == [(1,)] * 6
    assert all(new - old <= 1 for old, new in zip(before, count_messages(world), strict=True))
