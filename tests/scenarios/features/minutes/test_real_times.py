"""Minutes state when the notice went out, and when the meeting really began and ended."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting
from bot.features.assembly.operations.attendance import check_in
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.assembly.operations.roll import list_seats
from bot.features.meetings import forms as meeting_forms
from bot.features.meetings import keys as meeting_keys
from bot.features.meetings import services as meeting_services
from bot.features.meetings.agenda.callbacks import FinishMeeting
from bot.features.meetings.agenda_question import AGENDA
from bot.features.minutes.content import collect
from bot.features.minutes.forms import ISSUE_FORM
from bot.framework.forms.callbacks import ResumeForm
from bot.framework.request import Request
from storage.sql import to_micros
from tests.support.labels import ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, vote_by_hands
from tests.support.steps import assembly as steps
from tests.support.steps.callbacks import press
from tests.support.steps.meetings import call_meeting, edit_meeting
from tests.support.steps.minutes import (
    issue_minutes,
    person_id,
    read_minutes,
    review_minutes,
    sign_minutes,
)
from tests.support.steps.people import as_organiser
from tests.support.steps.records import wait
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World


def at(day: int, time: str) -> datetime:
    naive = datetime.fromisoformat(f"2026-03-{day:02} {time}")
    return naive.replace(tzinfo=ZoneInfo("Asia/Novosibirsk"))


@pytest.fixture(autouse=True)
async def members(world: World) -> None:
    await samples.add_members(world)


async def plan(world: World, starts_at: datetime) -> Meeting:
    """Call a meeting of two hours on 2 March at 10:00, and check everybody in early."""
    called_at = at(2, "10:00")
    world.clock.current_time = starts_at.replace(minute=0)
    return await hold_meeting(world, starts_at=starts_at, called_at=called_at)


async def vote_at(world: World, meeting: Meeting, when: datetime) -> None:
    world.clock.current_time = when
    await vote_by_hands(world, meeting, "Утвердить план", "+++++++")


async def finish_at(world: World, meeting: Meeting, when: datetime) -> None:
    world.clock.current_time = when
    await press(world, ORGANISER, FinishMeeting(meeting.id))
    await world.presses(ORGANISER, ru("item-finish-yes"))


async def read_facts(world: World, meeting: Meeting) -> dict[str, str]:
    """Return the labelled lines of the head; the date is under "№ 1"."""
    facts = {}
    for line in await read_minutes(world, meeting):
        label, _tab, value = line.partition("\t")
        facts.setdefault(label, value)
        if value == "№ 1":
            facts[value] = label
    return facts


async def correct(world: World, label_key: str, text: str) -> str:
    await world.presses(ORGANISER, ru(label_key))
    return await world.says(ORGANISER, text)


async def test_meeting_held_before_its_planned_start(world: World) -> None:
    meeting = await plan(world, at(3, "09:45"))
    await vote_at(world, meeting, at(3, "09:10"))
    world.clock.current_time = at(3, "09:16")
    await issue_minutes(world, meeting)

    facts = await read_facts(world, meeting)
    assert facts["Время"] == "09:10–09:16 (НСК)"
    assert facts["Извещение"] == "направлено 02.03.2026, 10:00 (НСК)"


async def test_notice_sent_at_night_has_that_time(world: World) -> None:
    world.clock.current_time = at(5, "10:00")
    meeting = await hold_meeting(world, called_at=at(2, "23:30"))
    await issue_minutes(world, meeting)

    assert "02.03.2026, 23:30" in (await read_facts(world, meeting))["Извещение"]


async def test_overrun_is_stated_in_minutes_issued_days_later(world: World) -> None:
    meeting = await plan(world, at(3, "10:30"))
    await vote_at(world, meeting, at(3, "10:41"))
    await finish_at(world, meeting, at(3, "13:05"))
    world.clock.tick(days=3)
    await issue_minutes(world, meeting)

    facts = await read_facts(world, meeting)
    assert facts["Время"] == "10:41–13:05 (НСК)"
    assert facts["№ 1"] == "3 марта 2026 г."


@pytest.mark.parametrize("issued_at", [at(3, "12:20"), at(3, "17:00"), at(6, "10:00")])
async def test_end_of_a_meeting_that_nobody_finished_is_left_out(
    world: World, issued_at: datetime
) -> None:
    meeting = await plan(world, at(3, "10:30"))
    await vote_at(world, meeting, at(3, "10:41"))
    world.clock.current_time = issued_at
    review = await review_minutes(world, meeting)
    assert "Время окончания неизвестно" in review
    await world.presses(ORGANISER, ru("form-send-minutes_issue"))

    assert (await read_facts(world, meeting))["Время"] == "начало в 10:41 (НСК)"


@pytest.mark.parametrize(
    ("example", "hours"), [("11:40", "10:41–11:40 (НСК)"), ("10:05–11:40", "10:05–11:40 (НСК)")]
)
async def test_unknown_end_is_asked_and_takes_the_examples(world: World, example, hours) -> None:
    meeting = await plan(world, at(3, "10:30"))
    await vote_at(world, meeting, at(3, "10:41"))
    world.clock.tick(days=1)
    await press(world, ORGANISER, callbacks.IssueMinutes(meeting.id))
    assert example in await world.says(ORGANISER, "Демидова")
    await world.says(ORGANISER, example)
    await world.presses(ORGANISER, ru("form-send-minutes_issue"))

    assert (await read_facts(world, meeting))["Время"] == hours


async def test_writing_up_in_the_evening_gives_no_times_until_they_are_typed(world: World) -> None:
    meeting = await plan(world, at(3, "10:30"))
    await vote_at(world, meeting, at(3, "16:00"))
    await finish_at(world, meeting, at(3, "16:10"))
    await issue_minutes(world, meeting)
    assert "Время" not in await read_facts(world, meeting)
    await sign_minutes(world, meeting, CHAIR)

    world.clock.tick(days=2)
    await review_minutes(world, meeting)
    assert "но не день" in await correct(world, "minutes-edit-times", "4 марта 10:35")
    assert "ещё не наступило" in await world.says(ORGANISER, "9 марта 2026 10:35")
    assert "10:35–12:10" in await world.says(ORGANISER, "10:35–12:10")
    assert "позже начала" in await correct(world, "label-minutes_ended", "09:00")
    await world.says(ORGANISER, "12:15")
    await world.presses(ORGANISER, ru("form-send-minutes_issue"))
    assert (await read_facts(world, meeting))["Время"] == "10:35–12:15 (НСК)"

    await issue_minutes(world, meeting)
    assert (await read_facts(world, meeting))["Время"] == "10:35–12:15 (НСК)"


async def test_minutes_and_decisions_have_the_day_of_the_real_beginning(world: World) -> None:
    meeting = await plan(world, at(3, "23:30"))
    await vote_at(world, meeting, at(4, "00:10"))
    await finish_at(world, meeting, at(4, "00:40"))
    await issue_minutes(world, meeting)
    assert (await read_facts(world, meeting))["№ 1"] == "4 марта 2026 г."

    await review_minutes(world, meeting)
    await correct(world, "minutes-edit-times", "3 марта 23:50")
    await correct(world, "label-minutes_ended", "00:35")
    await world.presses(ORGANISER, ru("form-send-minutes_issue"))
    await sign_minutes(world, meeting, CHAIR)

    facts = await read_facts(world, meeting)
    assert facts["№ 1"] == "3 марта 2026 г."
    assert facts["Время"] == "с 03.03.2026, 23:50, по 04.03.2026, 00:35 (НСК)"
    assert await world.rows("SELECT decided_on FROM decisions") == [("2026-03-03",)]


@pytest.mark.parametrize(
    ("end", "hours"),
    [("", "начало в 11:00 (НСК)"), (at(1, "13:00").isoformat(), "11:00–13:00 (НСК)")],
)
async def test_meeting_recorded_afterwards_has_the_typed_times(
    world: World, end: str, hours: str
) -> None:
    def record(request: Request) -> Meeting:
        typed = Meeting(ref="", title="Совет", starts_at=at(1, "11:00"), ends_at=at(1, "13:00"))
        answers = {**meeting_forms.to_answers(typed), meeting_keys.END: end}
        answers |= {AGENDA: "", meeting_forms.GUESTS: ""}
        return request.store.meetings.get(meeting_services.add(request, answers))

    meeting = await as_organiser(world, record)
    await issue_minutes(world, meeting)

    facts = await read_facts(world, meeting)
    assert facts["Время"] == hours
    assert "внесено после его проведения" in facts["Извещение"]


async def test_absentee_vote_that_is_closed_early_ends_then(world: World) -> None:
    vote = await steps.add_meeting(world, "План", is_remote=True)
    await steps.enter_hands(world, await steps.add_ballot(world, vote), {1: "for"})
    world.clock.current_time = at(3, "15:20")
    await as_organiser(world, lambda request: close_meeting(request, vote))
    await issue_minutes(world, vote)

    facts = await read_facts(world, vote)
    assert facts["Приём голосов"] == "с 02.03.2026, 10:00, по 03.03.2026, 15:20 (НСК)"
    assert facts["№ 1"] == "3 марта 2026 г."


@pytest.mark.parametrize(
    ("starts", "move_notice"),
    [
        (["04.03.2026 10:00"], "; о переносе — 02.03.2026, 12:10 (НСК)"),
        (["05.03.2026 10:00", "04.03.2026 09:30"], ""),
    ],
    ids=["moved", "undone at once"],
)
async def test_minutes_say_when_a_move_was_announced(
    world: World, starts: list[str], move_notice: str
) -> None:
    await call_meeting(world, when="04.03.2026 09:30")
    world.clock.current_time = at(2, "12:00")
    for start in starts:
        await edit_meeting(world, ru("label-meeting_start"), start)
    world.clock.current_time = at(2, "12:10")
    await world.settle()
    world.clock.current_time = at(2, "15:00")
    await edit_meeting(world, ru("label-meeting_place"), "Малый зал")
    world.clock.current_time = at(2, "15:10")
    await world.settle()

    world.clock.current_time = at(4, "10:05")
    meeting = await as_organiser(world, lambda request: request.store.meetings.get(1))
    await as_organiser(
        world, lambda request: check_in(request, meeting, list_seats(request, meeting))
    )
    await vote_at(world, meeting, at(4, "10:10"))
    await issue_minutes(world, meeting)

    facts = await read_facts(world, meeting)
    place_notice = "; об изменении места — 02.03.2026, 15:10 (НСК)"
    assert facts["Извещение"] == f"направлено 02.03.2026, 10:00 (НСК){move_notice}{place_notice}"


async def test_start_corrected_before_the_notice_went_out_is_no_move(world: World) -> None:
    await call_meeting(world, when="04.03.2026 09:30")
    await edit_meeting(world, ru("label-meeting_start"), "04.03.2026 10:00")
    await wait(world)
    sent_at = to_micros(at(2, "12:00"))
    await world.execute(f"UPDATE outbox SET finished_at = {sent_at} WHERE kind = 'notice'")
    world.clock.current_time = at(4, "10:05")

    content = await as_organiser(
        world, lambda request: collect(request, request.store.meetings.get(1))
    )
    assert content.notified_at == at(2, "12:00")
    assert content.move_notified_at is None


async def test_early_beginning_is_asked_and_warned_of_until_it_is_typed(world: World) -> None:
    meeting = await plan(world, at(3, "10:30"))
    await vote_at(world, meeting, at(3, "10:13"))
    world.clock.current_time = at(3, "12:00")
    await press(world, ORGANISER, callbacks.IssueMinutes(meeting.id))
    assert "Когда собрание началось" in await world.says(ORGANISER, "Демидова")
    review = await world.presses_keys(ORGANISER, "form-skip", "form-skip")
    assert "⚠️ Начало записано раньше объявленного" in review
    assert "⚠️ Время окончания неизвестно" in review

    assert "раньше объявленного" not in await correct(world, "minutes-edit-times", "10:25–11:40")


async def test_a_review_that_is_drawn_again_later_leaves_its_first_button_working(world: World):
    """The meeting's end on the review follows the clock, which must outdate nothing."""
    meeting = await plan(world, at(3, "10:00"))
    await vote_by_hands(world, meeting, "Утвердить план", "+++++++")
    await review_minutes(world, meeting)
    review = world.messages(ORGANISER)[-1]
    [issue, *_] = review["buttons"][0]
    world.clock.tick(minutes=2)
    await press(world, ORGANISER, ResumeForm(meeting.id, ISSUE_FORM.name))

    world.telegram.press(ORGANISER, review["message_id"], issue["data"])
    await world.settle()

    assert await world.rows("SELECT edition FROM minutes") == [(1,)]


async def test_hall_vote_that_is_entered_later_has_the_day_of_its_meeting(world: World) -> None:
    meeting = await hold_meeting(world)
    world.clock.tick(days=3)
    ballot = await vote_by_hands(world, meeting, "Утвердить план", "+++++++")

    card = await press(world, CHAIR, callbacks.ShowBallot(ballot.id))

    assert "Голосование завершено 2 марта" in card


async def test_review_on_a_page_leads_to_the_unknown_times(world: World) -> None:
    meeting = await plan(world, at(3, "10:30"))
    world.clock.tick(days=1)
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens(f"/minutes/{meeting.id}")
    await page.presses(ru("minutes-issue"))
    chair = str(await person_id(world, samples.CHAIR))
    review = await page.fills(minutes_chair=chair)
    assert ru("minutes-times-unknown") in review
    assert "10:30" not in review

    await page.presses(ru("minutes-edit-times"))
    review = await page.fills(minutes_began="10:41", minutes_ended="12:05")
    assert "10:41–12:05" in review
    await page.presses(ru("form-send-minutes_issue"))

    assert (await read_facts(world, meeting))["Время"] == "10:41–12:05 (НСК)"
