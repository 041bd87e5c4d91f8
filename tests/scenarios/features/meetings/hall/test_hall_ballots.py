"""Motions, shows of hands and paper ballots in the hall."""

from __future__ import annotations

from datetime import timedelta

import pytest
from httpx import URL

from bot.features.assembly import callbacks
from bot.features.assembly.models import (
    AGAINST,
    Ballot,
    BallotKind,
    Meeting,
    PaperCount,
    Procedure,
    Verdict,
)
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.assembly.operations.votes import enter_paper_count
from bot.features.meetings.hall import hands_in_chat
from bot.features.meetings.hall.callbacks import CloseInHall, EnterHand
from bot.framework.chat_layout import pages
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly, minutes
from tests.support.steps.agenda import adopt_unanimously, move, open_hands, open_item
from tests.support.steps.callbacks import press_forged, send_callback
from tests.support.steps.counting import CountedChat
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

NUMBERS = range(1, 8)
PRESENT = range(1, 7)
MEMBER = VOTER_BASE + 1
NAMES = {number: participant(number).short_name for number in NUMBERS}
FIRST, SECOND = sorted(PRESENT, key=NAMES.__getitem__)[:2]
LAST = max(PRESENT, key=NAMES.__getitem__)
MARK_HANDS = ru("hall-mark-hands")
HAND_AGAINST = ru("hall-segment-against")
SILENT = ru("hall-silent")
SELECT_ALL = ru("hall-select-unmarked", marks=1)
COUNT = ru("hall-close")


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
    assert "Рекомендация принята, ждёт подписи" in shown
    assert world.labels(ORGANISER)[0] == ru("item-next")
    ballot = await assembly.load_ballot(world, 1)
    assert (ballot.question, ballot.verdict) == ("Утвердить план", Verdict.ADOPTED)
    assert ballot.awaits_signature
    assert await read_votes(world) == all_for()
    assert count_messages(world) == before


async def test_a_motion_from_the_floor_is_made_secret_by_a_named_button(world, meeting):
    assert ru("hall-by-name") in await move(world, "Ввести взносы")
    assert world.labels(ORGANISER)[-2] == ru("label-ballot_procedure")
    await world.presses_keys(
        ORGANISER, "label-ballot_procedure", "ballot-secret-by-phone", "record-save"
    )
    assert ru("ballot-meta-secret") in await world.presses(ORGANISER, "Вести голосование")
    assert world.labels(ORGANISER)[-2] == ru("label-ballot_procedure")

    await world.presses_keys(ORGANISER, "hall-vote")
    assert (await assembly.load_ballot(world, 1)).is_secret
    assert ru("label-ballot_procedure") not in world.labels(ORGANISER)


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
        HAND_AGAINST,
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


async def test_an_own_vote_is_listed_under_its_choice_and_never_replaced(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, ru("hall-vote"))
    await world.presses(MEMBER, ru("ballot-choice-against"))
    await send_callback(world, ORGANISER, EnterHand(1, 1, 1, "for"))
    assert "проголосовала сама" in world.alert(ORGANISER)
    assert f"{NAMES[1]} · с телефона" in await world.says(ORGANISER, NAMES[1])
    assert "Против — 1" in await world.presses(ORGANISER, NAMES[1], ru("hall-segment-for"))
    await world.presses(ORGANISER, ru("hall-others-for", count=5))
    assert await read_votes(world) == all_for() | {1: AGAINST}


async def test_the_others_are_not_entered_if_somebody_came_meanwhile(world, meeting):
    await move(world, "Ввести взносы")
    await assembly.check_in(world, meeting, [7])
    await world.presses(ORGANISER, ru("hall-unanimously"))
    assert ru("press-outdated") in world.alert(ORGANISER)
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


@pytest.mark.essential
@pytest.mark.parametrize(
    ("steps", "changes"),
    [
        ([NAMES[FIRST], ru("hall-segment-for")], {}),
        ([NAMES[FIRST], ru("hall-segment-abstain")], {FIRST: "abstain"}),
        ([NAMES[SECOND], HAND_AGAINST], {FIRST: AGAINST, SECOND: AGAINST}),
        ([NAMES[SECOND], SILENT], {FIRST: AGAINST, SECOND: None}),
    ],
)
async def test_a_mis_ticked_hand_is_corrected_in_three_actions(world, meeting, steps, changes):
    await move(world, "Ввести взносы")
    await world.presses(
        ORGANISER,
        MARK_HANDS,
        NAMES[FIRST],
        HAND_AGAINST,
        ru("hall-others-for", count=5),
    )
    chat = CountedChat(world, ORGANISER)
    await chat.presses(ru("ballot-correct-count"))
    await chat.presses(*steps)
    expected = {number: choice for number, choice in (all_for() | changes).items() if choice}
    assert await read_votes(world) == expected
    assert chat.actions <= 3


@pytest.mark.essential
async def test_a_correction_recounts_until_the_result_is_final(world, meeting):
    await adopt_unanimously(world, "Ввести взносы")
    for number in (1, 2, 3):
        await send_callback(world, ORGANISER, callbacks.ShowBallot(1))
        await world.presses(ORGANISER, ru("ballot-correct-count"), NAMES[number], HAND_AGAINST)
    ballot = await assembly.load_ballot(world, 1)
    assert ballot.verdict is Verdict.NOT_ADOPTED
    await assembly.finalise(world, ballot)
    await press_forged(world, ORGANISER, EnterHand(1, 1, 1, "for"))
    assert (await read_votes(world))[1] == AGAINST
    assert not any(NAMES[1] in label for label in world.labels(ORGANISER))


async def test_a_typo_in_a_decision_by_hands_is_mended(world, meeting):
    await adopt_unanimously(world, "Взнос 500 000")
    await world.presses(ORGANISER, ru("item-result-votes"), ru("record-edit"))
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
    assert ru("ballot-procedural") in await world.presses(
        ORGANISER, MARK_HANDS, NAMES[FIRST], HAND_AGAINST
    )
    counted = await world.presses(ORGANISER, ru("hall-others-for", count=5))
    assert "Предложение принято, ждёт подписи\nСнизить взнос вдвое (поправка или" in counted
    assert "Рекомендация принята" not in counted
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
    await world.presses_keys(ORGANISER, "ballot-hold", "hall-close", "hall-close")
    assert (await assembly.load_ballot(world, 1)).verdict is Verdict.NOT_ADOPTED


async def test_an_election_by_hands_goes_to_a_run_off_under_its_item(world, meeting):
    names = assembly.options("Орлова", "Ким", "Петров")
    ballot = await assembly.add_ballot(world, meeting, kind=BallotKind.CHOICE, options=names)
    await assembly.enter_hands(world, ballot, {1: "A", 2: "A", 3: "A", 4: "C"})
    await open_hands(world, ballot)
    await world.presses(ORGANISER, SELECT_ALL, "Ким", COUNT)
    shown = await world.presses(ORGANISER, ru("hall-next-round"))
    assert "Ким" in shown
    assert "Петров" not in shown
    await world.presses(ORGANISER, ru("hall-vote"), MARK_HANDS, SELECT_ALL, "Орлова", COUNT)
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
    select_all = ru("hall-select-unmarked", marks=2)
    shown = await world.presses(ORGANISER, select_all, "Орлова", NAMES[FIRST], "Петров")
    assert "Петров — 1: № " in shown
    assert shown.count(NAMES[FIRST]) == 1
    await world.presses(ORGANISER, select_all, "Ким", COUNT)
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
    await world.presses(ORGANISER, SELECT_ALL, "Орлова", COUNT)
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
    assert ru("result-too-few-voted", present=6, of=7) in shown
    assert world.labels(ORGANISER)[0] == ru("hall-next-round")
    assert "Не состоялось: нет кворума" in shown
    assert "подпи" not in shown
    assert (await assembly.load_ballot(world, 1)).verdict is Verdict.NO_QUORUM


async def test_closing_a_secret_ballot_with_a_quorum_does_not_warn_of_failure(world, meeting):
    ballot = await assembly.add_ballot(world, meeting, procedure=Procedure.SECRET)
    for number in PRESENT[:4]:
        await assembly.cast_vote(world, ballot, VOTER_BASE + number, "for")
    await send_callback(world, ORGANISER, EnterHand(1, 2, 1, "for"))

    assert ru("hall-close-sure") in await world.presses(ORGANISER, ru("hall-close"))
    assert ru("result-too-few-voted", present=6, of=7) not in await world.presses(
        ORGANISER, ru("hall-close")
    )
    assert (await assembly.load_ballot(world, 1)).verdict is Verdict.ADOPTED


async def test_on_the_web_a_hand_is_changed_in_its_row(world, meeting):
    await adopt_unanimously(world, "Ввести взносы")
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/ballots/1/hands")
    assert page.html.count('class="segments') == len(PRESENT)
    assert NAMES[7] not in page.text
    await page.presses(ru("ballot-choice-against"))
    assert await read_votes(world) == all_for() | {FIRST: AGAINST}
    await page.presses(f"{ru('hall-absent-voters')} · 1", ru("hall-segment-for"))
    assert (await read_votes(world))[7] == "for"


async def test_the_items_page_has_the_hands_while_its_ballot_is_open(world, meeting):
    ballot = await assembly.add_ballot(world, meeting, "Ввести взносы")
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens(f"/agenda/{ballot.agenda_item_id}")
    shown = await page.submits(page.button(ru("hall-segment-against")), typed="Ким возражал")
    assert page.url == f"/agenda/{ballot.agenda_item_id}"
    assert "За 0 нужно 4 Против 1 Воздержались 0 Без отметки 5" in shown
    assert "Ким возражал" in shown

    shown = await page.presses(ru("hall-others-for", count=5))
    assert ru("ballot-verdict-advisory-adopted") in shown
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


async def test_the_figures_have_all_votes_so_far_by_phone_and_by_hand(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, ru("hall-vote"))
    for number in (1, 2, 3):
        await world.presses(VOTER_BASE + number, ru("ballot-choice-for"))
    await assembly.enter_hands(world, await assembly.load_ballot(world, 1), {4: "for", 5: AGAINST})

    assert "За — 4\nПротив — 1" in await world.presses(ORGANISER, ru("hall-refresh"))
    page = await telegram_user_browser(world, ORGANISER)
    shown = await page.opens("/ballots/1/hands")
    assert "За 4 нужно 4 Против 1 Воздержались 0 Без отметки 1" in shown


async def test_a_secret_ballot_shows_only_how_many_have_voted(world, meeting):
    page = await telegram_user_browser(world, ORGANISER)
    ballot = await assembly.add_ballot(world, meeting, procedure=Procedure.SECRET)
    await assembly.cast_vote(world, ballot, MEMBER, AGAINST)
    for shown in (await page.opens("/ballots/1/hands"), await open_hands(world, ballot)):
        assert "1 из 6" in shown
        assert HAND_AGAINST not in shown


async def test_the_answered_question_of_the_kind_of_vote_leaves_no_buttons(world, meeting):
    await move(world, "Ввести взносы")
    assert ru("ballot-kind-motion") not in str(
        [each["buttons"] for each in world.messages(ORGANISER)]
    )
    assert len(world.keyboard(ORGANISER)) == 4


async def test_the_page_of_an_item_offers_to_correct_its_count(world, meeting):
    await adopt_unanimously(world, "Ввести взносы")
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/agenda/1")
    await page.presses(ru("ballot-correct-count"), HAND_AGAINST)
    assert await read_votes(world) == all_for() | {FIRST: AGAINST}


@pytest.mark.parametrize("procedure", [Procedure.OPEN, Procedure.PAPER])
async def test_no_round_is_offered_in_a_hall_whose_minutes_were_signed(world, meeting, procedure):
    await minutes.issue_minutes(world, meeting)
    await minutes.sign_minutes(world, meeting, MEMBER)
    names = assembly.options("Орлова", "Ким", "Петров")
    ballot = await assembly.add_ballot(
        world, meeting, kind=BallotKind.CHOICE, options=names, procedure=procedure
    )
    count = PaperCount(6, 0, {"A": 3, "B": 2, "C": 1})
    await as_organiser(world, lambda request: enter_paper_count(request, ballot, count))

    assert ru("ballot-verdict-run_off") in await open_hands(world, ballot)
    assert ru("hall-next-round") not in await world.all_labels(ORGANISER)


async def test_marks_move_no_button_and_one_who_was_away_is_not_filled_in(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, MARK_HANDS)
    keyboard = world.keyboard(ORGANISER)
    shown = await world.presses(ORGANISER, NAMES[LAST], HAND_AGAINST)
    assert shown.index("Против — 1") < shown.index(NAMES[LAST]) < shown.index("Без отметки — 5")
    assert NAMES[7] not in shown
    assert "Не было в зале — 1" in await world.presses(ORGANISER, NAMES[SECOND], ru("hall-absent"))
    assert world.keyboard(ORGANISER)[:-3] == keyboard[:-3]
    await world.presses(ORGANISER, ru("hall-others-for", count=4))
    assert (await read_votes(world)).keys() == set(PRESENT) - {SECOND}


async def test_a_long_option_is_listed_and_numbered_on_buttons(world, meeting):
    long_title = "Автономная некоммерческая организация при технопарке"
    await put_choice_to_vote(world, meeting, "Фонд", long_title)
    second = ru("hall-option-number", number=2)
    await world.presses(ORGANISER, MARK_HANDS)
    assert long_title in world.unfolded(ORGANISER)
    await world.presses(ORGANISER, SELECT_ALL, second)
    assert await read_votes(world) == dict.fromkeys(PRESENT, "B")


@pytest.mark.parametrize("label", ["Орлова", "1"])
async def test_the_page_has_a_choices_options_in_each_row(world, meeting, label):
    title = label.replace("1", "Орлова Вера Андреевна, директор")
    names = assembly.options(title, "Ким")
    await assembly.add_ballot(world, meeting, is_open=False, kind=BallotKind.CHOICE, options=names)
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/agenda/1")
    await page.presses(ru("item-put"))
    assert page.html.count('class="segments') == len(PRESENT)
    assert f"{title} 1" in await page.presses(label)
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
    assert "— 4" in await wait_for_refresh(world)
    assert list_rows(world).count([ru("hall-close")]) == 1
    assert ru("ballot-verdict-advisory-adopted") in await world.presses(ORGANISER, ru("hall-close"))


def list_rows(world: World) -> list[list[str]]:
    rows = world.messages(ORGANISER)[-1]["buttons"]
    return [[button["text"] for button in row] for row in rows]


async def test_a_vote_does_not_turn_the_secretarys_page_back(world, meeting, monkeypatch):
    monkeypatch.setattr(pages, "MAX_HALL_ITEMS_PER_PAGE", 10)
    monkeypatch.setattr(hands_in_chat, "MAX_HALL_ITEMS_PER_PAGE", 10)
    await add_voters(world, *range(8, 13))
    await assembly.check_in(world, meeting, range(8, 13))
    ballot = await put_choice_to_vote(world, meeting, "Орлова", "Ким")
    second_page = await world.presses(ORGANISER, MARK_HANDS, ru("page-later-arrow"))
    await assembly.cast_vote(world, ballot, MEMBER, "A")
    assert await wait_for_refresh(world) == second_page
    await world.presses(ORGANISER, ru("page-earlier-arrow"))
    await assembly.cast_vote(world, ballot, MEMBER + 1, "A")
    assert "Орлова — 2" in await wait_for_refresh(world)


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


async def test_sending_says_so_and_the_count_comes_with_the_first_vote(world, meeting):
    await move(world, "Ввести взносы")
    assert "Бюллетени разосланы" in await world.presses_keys(ORGANISER, "hall-vote")
    assert COUNT not in world.labels(ORGANISER)
    await world.presses(MEMBER, ru("ballot-choice-for"))
    await world.presses_keys(ORGANISER, "hall-refresh")
    assert ru("hall-turnout", voted=1, present=6) in world.unfolded(ORGANISER)
    assert COUNT in world.labels(ORGANISER)


@pytest.mark.parametrize("is_redrawn", [False, True])
async def test_presses_at_full_speed_apply_in_their_order(world, meeting, is_redrawn):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, MARK_HANDS)
    labels = [
        NAMES[1],
        NAMES[2],
        HAND_AGAINST,
        NAMES[2],
        SILENT,
        NAMES[3],
        HAND_AGAINST,
        "Подсчитать, остальные",
    ]
    buttons = [await world._find_button(ORGANISER, label) for label in labels]
    for index, button in enumerate(buttons):
        world.telegram.press(ORGANISER, *button, quick=index > 0)
        if is_redrawn:
            await world.settle()
    await world.settle()
    assert await read_votes(world) == {1: AGAINST, 3: AGAINST, 4: "for", 5: "for", 6: "for"}


async def test_nothing_is_entered_without_a_number_or_counted_with_one(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, MARK_HANDS, HAND_AGAINST)
    assert world.alert(ORGANISER) == ru("hall-nobody-selected")
    await world.presses(ORGANISER, NAMES[FIRST], ru("hall-others-for", count=6))
    assert world.alert(ORGANISER) == ru("hall-say-vote-first")
    assert (await assembly.load_ballot(world, 1)).is_prepared


async def test_clearing_brings_back_one_marked_as_away_but_checks_nobody_in(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, MARK_HANDS, NAMES[FIRST], ru("hall-absent"))
    await world.says(ORGANISER, NAMES[7])
    shown = await world.presses(ORGANISER, NAMES[7], NAMES[FIRST], ru("hall-clear"))
    assert "Без отметки — 6" in shown
    assert NAMES[7] not in shown


def read_count_style(world: World) -> str | None:
    rows = world.messages(ORGANISER)[-1]["buttons"]
    [count] = [button for row in rows for button in row if button["text"] == COUNT]
    return count.get("style")


@pytest.mark.parametrize(("voted", "style"), [(3, None), (4, "primary")])
async def test_a_secret_count_is_blue_only_once_a_quorum_has_voted(world, meeting, voted, style):
    ballot = await assembly.add_ballot(world, meeting, procedure=Procedure.SECRET)
    for number in PRESENT[:voted]:
        await assembly.cast_vote(world, ballot, VOTER_BASE + number, "for")
    await open_hands(world, ballot)
    assert read_count_style(world) == style
    await world.presses(ORGANISER, COUNT)
    assert read_count_style(world) == "danger"

    page = await telegram_user_browser(world, ORGANISER)
    assert COUNT in await page.opens("/ballots/1/hands")
    assert ("button primary" in page.html) == bool(style)


@pytest.mark.parametrize(("voted", "style"), [(3, "danger"), (4, "primary")])
async def test_counting_fewer_hands_than_a_quorum_is_confirmed_in_red(world, meeting, voted, style):
    ballot = await assembly.add_ballot(world, meeting)
    await assembly.enter_hands(world, ballot, dict.fromkeys(PRESENT[:voted], "for"))
    await open_hands(world, ballot)
    await world.presses(ORGANISER, COUNT)
    assert read_count_style(world) == style


async def test_an_early_count_names_the_unmarked_and_asks(world, meeting):
    await put_choice_to_vote(world, meeting, "Орлова", "Ким")
    shown = await world.presses(ORGANISER, MARK_HANDS, SELECT_ALL, "Ким")
    assert "Отмечены все 6" in shown
    question = await world.presses(ORGANISER, NAMES[LAST], ru("hall-clear"), COUNT)
    assert ru("hall-unmarked-question") in question
    assert NAMES[LAST] in question
    assert NAMES[FIRST] not in question
    assert ru("result-silent", count=1) in await world.presses(ORGANISER, COUNT)


@pytest.mark.parametrize(("label", "choice"), [(HAND_AGAINST, AGAINST), (SILENT, None)])
async def test_one_who_was_overlooked_is_added_to_a_count(world, meeting, label, choice):
    await adopt_unanimously(world, "Ввести взносы")
    await assembly.check_in(world, meeting, [7])
    await world.presses_keys(ORGANISER, "ballot-correct-count")
    assert "7 из 7" in await world.presses(ORGANISER, NAMES[7], label, ru("hall-to-ballot"))
    assert (await read_votes(world)).get(7) == choice
    await assembly.finalise(world, await assembly.load_ballot(world, 1))


@pytest.mark.parametrize("is_open", [False, True])
async def test_a_colleagues_card_becomes_the_result(world, meeting, is_open):
    ballot = await assembly.add_ballot(world, meeting, is_open=is_open)
    await open_hands(world, ballot, account=SECOND_ORGANISER)
    await open_hands(world, ballot)
    result = await world.presses(
        ORGANISER, ru("hall-others-for", count=6) if is_open else ru("hall-unanimously")
    )
    assert await wait_for_refresh(world) == result
    assert world.screen(SECOND_ORGANISER) == result


async def test_an_unfilled_seat_is_in_view_of_the_hall_the_voters_and_the_signer(world, meeting):
    names = assembly.options("Орлова", "Ким", "Петров", "Лугов", "Нилов")
    ballot = await assembly.add_ballot(
        world, meeting, is_open=False, kind=BallotKind.CHOICE, options=names, seats=3, max_marks=3
    )
    await open_hands(world, ballot)
    await world.presses_keys(ORGANISER, "hall-vote")
    ballot = await assembly.load_ballot(world, 1)
    for number, choice in enumerate(["ABC", "AB", "AB", "AB", "AD"], 1):
        await assembly.cast_vote(world, ballot, VOTER_BASE + number, choice)
    await world.presses(ORGANISER, ru("hall-refresh"), COUNT)

    shown = world.unfolded(ORGANISER)
    news = "Избраны 2 из 3: одно место не занято"
    assert news in shown.splitlines()[0]
    assert shown.index("Ким") < shown.index(ru("result-short-of", needed=4)) < shown.index("Петров")
    assert ru("result-unvoted", names="Нилов") in shown
    assert ru("result-silent-names", names=NAMES[6]) in shown
    assert world.labels(ORGANISER)[0] == ru("hall-round-for-seats", count=1)
    assert news in world.unfolded(MEMBER)
    assert "О взносах" in await world.presses(ORGANISER, ru("hall-leave-empty", count=1))
    await minutes.issue_minutes(world, meeting)
    await minutes.open_minutes(world, meeting, MEMBER)
    assert ru("minutes-sign") in world.labels(MEMBER)
    assert ru("minutes-elected", count=2, of=3, unfilled=1) in world.unfolded(MEMBER)


async def prepare_secret_ballot(world: World, meeting: Meeting, *, joined_count: int) -> None:
    await world.execute(
        f"""UPDATE people SET signed_in_at = NULL WHERE id IN
        (SELECT person_id FROM listings WHERE organisation_id > {joined_count})"""
    )
    ballot = await assembly.add_ballot(world, meeting, is_open=False, procedure=Procedure.SECRET)
    await open_hands(world, ballot)


async def test_a_secret_ballot_names_who_cannot_vote_before_it_opens_and_closes(world, meeting):
    await prepare_secret_ballot(world, meeting, joined_count=5)
    unable = ru("hall-unable", names=NAMES[6], count=1)
    warning = await world.presses_keys(ORGANISER, "hall-vote")
    assert unable in warning
    assert ru("hall-still-needed", needed=4, base=6) in warning
    assert await list_informed(world) == []
    assert NAMES[6] in await world.presses_keys(ORGANISER, "hall-invite")

    assert ru("hall-paper-instead") in str(world.messages(ORGANISER))
    await world.presses(ORGANISER, ru("hall-send-anyway", able=5, present=6))
    assert ru("hall-paper-instead") not in str(world.messages(ORGANISER))
    ballot = await assembly.load_ballot(world, 1)
    await assembly.cast_vote(world, ballot, MEMBER, "for")
    await open_hands(world, ballot)
    assert unable in await world.presses(ORGANISER, COUNT)


async def test_the_page_warns_of_a_secret_ballot_that_would_fail_and_offers_paper(world, meeting):
    await prepare_secret_ballot(world, meeting, joined_count=3)
    await world.execute("UPDATE seats SET is_online = 1 WHERE organisation_id = 1")
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/ballots/1/hands")
    warning = await page.presses(ru("hall-vote"))
    assert all(NAMES[number] in warning for number in (4, 5, 6))
    assert "голосование не состоится" in warning
    assert ru("hall-online-no-paper", names=NAMES[1]) in warning
    assert ru("hall-on-paper") in await page.presses(ru("hall-all-on-paper"))
    assert await list_informed(world) == []


async def test_one_who_did_not_vote_is_left_out_before_the_count(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, MARK_HANDS, NAMES[FIRST], HAND_AGAINST, NAMES[LAST], SILENT)
    assert (await assembly.load_ballot(world, 1)).verdict is None

    await world.presses(ORGANISER, ru("hall-others-for", count=4))

    voted = dict.fromkeys(set(PRESENT) - {LAST}, "for") | {FIRST: AGAINST}
    assert await read_votes(world) == voted
    ballot = await assembly.load_ballot(world, 1)
    box = await world.app.database.read(lambda store: store.votes.load_box(ballot))
    assert sum(entry.is_present for entry in box.voters) == len(PRESENT)


async def test_a_second_tap_on_the_count_shows_the_result_again(world, meeting):
    await move(world, "Ввести взносы")
    await world.presses(ORGANISER, MARK_HANDS, ru("hall-others-for", count=6))
    result_buttons = world.keyboard(ORGANISER)

    await send_callback(world, ORGANISER, CloseInHall(1))

    assert world.keyboard(ORGANISER) == result_buttons


async def test_the_page_takes_back_the_hand_of_one_who_did_not_vote(world, meeting):
    await adopt_unanimously(world, "Ввести взносы")
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/ballots/1/hands")
    await page.presses(ru("hall-segment-for"))
    assert (await read_votes(world)).keys() == set(PRESENT) - {FIRST}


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
    await world.presses(ORGANISER, ru("hall-enter-totals"))
    assert "с правом голоса: 6" in await world.says(ORGANISER, "7")
    assert "чем выдано: 6" in await world.says(ORGANISER, "6", "7")
    assert "напишите 0" in await world.says(ORGANISER, "нет")
    assert "2. Против" in await world.says(ORGANISER, "1")
    assert ru("paper-not-understood") in await world.says(ORGANISER, "за 4, мимо 1")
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
    assert "2. Против" in await page.presses(ru("hall-enter-totals"))
    refused = await page.fills(paper_issued="6", paper_invalid="0", paper_totals="6 1 0")
    assert "Голосов получается 7" in refused
    await page.fills(paper_totals="1 5 0")
    await page.presses(ru("form-send-paper_count"))

    await send_callback(world, ORGANISER, callbacks.ShowBallot(1))
    assert "1 5 0" in await world.presses_keys(
        ORGANISER, "ballot-correct-count", "label-paper_totals"
    )
    await world.says(ORGANISER, "5 1 0")
    await world.presses(ORGANISER, ru("form-send-paper_count"))
    ballot = await assembly.finalise(world, await assembly.load_ballot(world, 1))
    assert ballot.verdict is Verdict.ADOPTED
    await send_callback(world, ORGANISER, callbacks.EnterPaperCount(1))
    assert await world.rows("SELECT form FROM drafts") == []


# The whole job


@pytest.mark.parametrize("is_one_against", [False, True])
async def test_six_items_and_two_decisions_reach_issued_minutes_in_22_actions(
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
                HAND_AGAINST,
                ru("hall-others-for", count=6),
            ]
            if is_one_against
            else [ru("hall-unanimously")]
        )
    )
    await chat.presses(*[ru("item-next")] * 3, ru("item-issue"))
    await chat.presses(world.labels(ORGANISER)[0], ru("form-send-minutes_issue"))  # who chaired

    assert chat.actions <= 22
    assert await world.app.database.read(lambda store: store.minutes.find_latest(meeting.id))
    assert await world.rows("SELECT verdict FROM ballots") == [("adopted",)] * 2
    assert await world.rows("SELECT is_reached FROM agenda_items") == [(1,)] * 6
    assert all(new - old <= 1 for old, new in zip(before, count_messages(world), strict=True))


async def test_a_few_votes_by_phone_are_counted_only_after_a_question(world, meeting):
    ballot = await assembly.add_ballot(world, meeting)
    await assembly.cast_vote(world, ballot, MEMBER, "for")
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/ballots/1/hands")
    await open_hands(world, ballot)
    for question in (await page.presses(COUNT), await world.presses(ORGANISER, COUNT)):
        assert ru("hall-unmarked-question") in question
        assert "1 из 6 присутствующих" in question
    assert (await assembly.load_ballot(world, 1)).is_open

    await world.presses(ORGANISER, COUNT)
    assert (await assembly.load_ballot(world, 1)).verdict is Verdict.NOT_ADOPTED
