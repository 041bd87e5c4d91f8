"""Nobody decides alone: staff entries can be disputed, and results that rest on them wait."""

from __future__ import annotations

from io import BytesIO
from zipfile import ZipFile

import pytest

from bot.ballots import callbacks
from bot.ballots.closing_and_run_offs.services import count_and_notify
from bot.ballots.quorum_and_counting.rules import PaperCount
from bot.ballots.staff_entries.rules import EntryState
from bot.ballots.verification.services import close_and_commit
from bot.ballots.voting.rules import VoteSource, choice_from_keys
from bot.meetings import callbacks as meeting_callbacks
from bot.people.models import OrganisationStatus
from bot.roadmap.callbacks import DownloadBriefing
from bot.ui.request import Context
from storage.store import Store
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.ballots import (
    ELECTION,
    MOST_MARKS,
    TITLE,
    VOTER_BASE,
    add_representative,
    add_voters,
    cast_votes,
    open_ballot,
)
from tests.support.steps.documents import last_file
from tests.support.steps.formalisation_of_2016 import show_dossier
from tests.support.steps.meeting_ballots import (
    close_voting,
    confirm_results,
    draft_motion,
    open_check_in,
    put_to_vote,
    wait_a_working_day,
)
from tests.support.steps.meetings import (
    approve_minutes,
    close_meeting,
    docx_text,
    message_texts,
    open_meeting_controls,
    open_minutes,
    schedule_meeting,
)
from tests.support.steps.people import change_status, download_personal_data, open_organisation
from tests.support.steps.secret_ballots import press, set_procedure
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.world import World

NUMBERS = (2, 3, 4, 5, 6)
NAMES = {number: users.participant(number).short_name for number in NUMBERS}
PEOPLE = {number: VOTER_BASE + number for number in NUMBERS}
PROVISIONAL = "предварительно — решение принято"
ALONE = "Записано единолично"


@pytest.fixture
@cached_step
async def remote(world: World) -> World:
    """A remote ballot of five organisations is open."""
    await add_voters(world, *NUMBERS)
    await open_ballot(world, closes="3 марта 18:00")
    return world


@pytest.fixture
@cached_step
async def hall(world: World) -> World:
    """Check-in is open at a meeting of five organisations, with a motion prepared."""
    await add_voters(world, *NUMBERS)
    await schedule_meeting(world)
    await draft_motion(world)
    await open_check_in(world)
    return world


async def _show_ballot(world: World, person: int) -> str:
    await world.says(person, "/ballots")
    return await world.presses(person, TITLE)


async def _enter_by_phone(world: World, *numbers: int) -> None:
    await _show_ballot(world, ORGANISER)
    await world.presses(ORGANISER, "Внести голос", "По телефону")
    for number in numbers:
        await world.presses(ORGANISER, NAMES[number], "За")


async def _reach_deadline(world: World) -> None:
    [(closes_at,)] = await world.rows("SELECT closes_at FROM ballots")
    world.clock.tick(seconds=closes_at / 1e6 - world.clock.timestamp() + 1)
    await world.settle()


async def _tick(world: World, *numbers: int) -> None:
    await open_meeting_controls(world)
    await world.presses(ORGANISER, "Регистрация")
    for number in numbers:
        await world.presses(ORGANISER, NAMES[number][:12])


async def _decide_in_empty_hall(world: World) -> None:
    await _tick(world, *NUMBERS)
    await put_to_vote(world)
    await world.presses(ORGANISER, "Голоса из зала", "Остальные (5): «За»", "Да, внести голоса")
    await close_voting(world)


async def _decision_count(world: World) -> int:
    return len(await world.rows("SELECT id FROM decisions"))


async def _author(world: World) -> str:
    [(name,)] = await world.rows(
        "SELECT DISTINCT p.name FROM staff_entries e JOIN people p ON p.id = e.author_id"
    )
    return str(name)


async def test_phone_votes_decide_nothing_until_the_organisations_confirm(remote: World) -> None:
    await _enter_by_phone(remote, 2, 3, 4)
    assert f"Кто внёс: {await _author(remote)}" in remote.screen(PEOPLE[2])
    await _reach_deadline(remote)
    assert PROVISIONAL in remote.screen(ORGANISER)
    assert PROVISIONAL in await remote.says(PEOPLE[5], "/ballots")
    assert "Подтвердить итог" not in await remote.all_labels(ORGANISER)
    for number in (2, 3):
        await remote.presses(PEOPLE[number], "Всё верно")
    assert await _decision_count(remote) == 0, "two votes are no quorum"
    await remote.presses(PEOPLE[4], "Всё верно")
    assert await _decision_count(remote) == 1
    remote.clock.tick(hours=1)
    await remote.settle()
    [result] = [text for text in message_texts(remote, PEOPLE[6]) if "завершено" in text]
    assert "Организации подтвердили" in result


async def test_entries_that_cannot_change_the_outcome_hold_nothing_up(remote: World) -> None:
    await cast_votes(remote, {2: "За", 3: "За", 4: "За"})
    await _enter_by_phone(remote, 5)
    await _reach_deadline(remote)
    assert await _decision_count(remote) == 1
    await remote.presses(PEOPLE[5], "Оспорить")
    assert f"{NAMES[5]} оспаривает внесённый голос" in await _show_ballot(remote, PEOPLE[2])
    assert await _decision_count(remote) == 1


async def test_dispute_in_an_open_ballot_leads_to_voting(remote: World) -> None:
    await _enter_by_phone(remote, 2)
    await remote.presses(
        PEOPLE[2], "Оспорить", "Проголосовать самим", "Против", "Подтвердить голос"
    )
    assert await remote.rows("SELECT choice FROM votes WHERE superseded_at IS NULL") == [
        ("against",)
    ]
    assert not await remote.rows("SELECT id FROM current_staff_entries WHERE state <> 'confirmed'")


async def test_decisive_dispute_waits_for_a_ruling_with_a_published_reason(remote: World) -> None:
    await _enter_by_phone(remote, 2, 3, 4)
    await _reach_deadline(remote)
    await remote.presses(PEOPLE[2], "Оспорить")
    await wait_a_working_day(remote)
    await wait_a_working_day(remote)
    assert await _decision_count(remote) == 0
    assert "возражение может его изменить" in await _show_ballot(remote, PEOPLE[5])
    await remote.presses(SECOND_ORGANISER, "Подтвердить итог")
    assert await _decision_count(remote) == 0, "the button from before the dispute is refused"
    await remote.presses(SECOND_ORGANISER, "оставить в силе")
    await remote.says(SECOND_ORGANISER, "Есть запись разговора")
    await remote.presses(SECOND_ORGANISER, "Опубликовать")
    assert "Причина: Есть запись разговора" in remote.screen(PEOPLE[5])
    assert await _decision_count(remote) == 1
    assert "Проверка итогов: 1" in await download_personal_data(remote, SECOND_ORGANISER)
    journal = str(await remote.rows("SELECT entry FROM journal"))
    assert "entry disputed" in journal
    assert "upheld" in journal


async def test_lone_organiser_can_only_repeat_a_disputed_vote(remote: World) -> None:
    await remote.execute("UPDATE organisers SET ended_at = 1 WHERE person_id = 2")
    await _enter_by_phone(remote, 2, 3, 4)
    await _reach_deadline(remote)
    await remote.presses(PEOPLE[2], "Оспорить")
    assert "оставить в силе" not in str(remote.labels(ORGANISER))
    await remote.presses(ORGANISER, "голосовать заново")
    await remote.says(ORGANISER, "Голос оспорен")
    await remote.presses(ORGANISER, "Опубликовать")
    assert "Голос оспорен" in remote.screen(PEOPLE[5])
    assert "повторное" in await remote.presses(ORGANISER, "Провести голосование снова")
    await wait_a_working_day(remote)
    assert await _decision_count(remote) == 0


async def test_unticking_opponents_makes_the_result_provisional(hall: World) -> None:
    for person in PEOPLE.values():
        await hall.presses(person, "Я на месте")
    await put_to_vote(hall)
    await cast_votes(hall, {2: "За", 3: "За", 4: "Против"})
    await _tick(hall, 5, 6)
    assert "Снята отметка" in hall.screen(PEOPLE[5])
    await close_voting(hall)
    assert PROVISIONAL in await _show_ballot(hall, PEOPLE[4])
    assert "Особое мнение" not in await hall.all_labels(PEOPLE[4])
    await hall.presses(PEOPLE[5], "Оспорить")
    await wait_a_working_day(hall)
    assert await _decision_count(hall) == 0


async def test_empty_hall_reaches_minutes_only_a_day_later_and_marked(hall: World) -> None:
    await _decide_in_empty_hall(hall)
    await open_meeting_controls(hall)
    assert PROVISIONAL in await hall.presses(ORGANISER, "Экран для зала")
    draft = await close_meeting(hall)
    assert "Предварительный итог: решение принято" in draft
    assert "Протокол можно будет утвердить" in draft
    assert "Утвердить протокол" not in await hall.all_labels(ORGANISER)
    assert "проверить проект протокола" in (await hall.says(ORGANISER, "/desk")).lower()
    await hall.presses(PEOPLE[2], "Оспорить")
    hall.clock.tick(hours=23)
    await hall.settle()
    assert await _decision_count(hall) == 0
    assert PROVISIONAL in hall.screen(PEOPLE[3])
    await wait_a_working_day(hall)
    assert "протокол можно утвердить" in hall.screen(ORGANISER)
    mark = f"{ALONE}, без подтверждения второго лица: {await _author(hall)}"
    assert mark in hall.screen(PEOPLE[3])
    await hall.says(PEOPLE[3], "/ballots")
    assert mark in await hall.presses(PEOPLE[3], "Решения")
    await open_minutes(hall)
    await approve_minutes(hall)
    minutes = await open_minutes(hall, PEOPLE[3])
    assert mark in minutes
    assert f"{NAMES[2]} оспаривает" in minutes, "one vote of five changes nothing, but is recorded"
    assert "Не удалось" not in minutes


async def test_one_press_of_a_second_person_confirms_the_whole_meeting(hall: World) -> None:
    await _decide_in_empty_hall(hall)
    await open_meeting_controls(hall)
    await hall.presses(ORGANISER, "Единогласно")
    await hall.says(ORGANISER, "Провести выставку")
    await hall.presses(ORGANISER, "Да, единогласно")
    await hall.presses(PEOPLE[2], "Все записи верны")
    assert await hall.rows("SELECT COUNT(*) FROM staff_entries WHERE state = 'confirmed'") == [(3,)]
    assert "Проверьте предварительный итог" in await hall.says(SECOND_ORGANISER, "/desk")
    await confirm_results(hall)
    assert await _decision_count(hall) == 2
    assert f"Кто внёс записи: {await _author(hall)}. Кто подтвердил: " in hall.screen(PEOPLE[3])


async def test_own_votes_confirm_check_ins_made_by_staff(hall: World) -> None:
    await _tick(hall, 2, 3, 4)
    await put_to_vote(hall)
    await cast_votes(hall, {2: "За", 3: "За", 4: "За"})
    await close_voting(hall)
    assert await _decision_count(hall) == 1
    assert await hall.rows("SELECT DISTINCT state FROM staff_entries") == [("confirmed",)]


async def _dismiss(world: World, number: int) -> None:
    await open_organisation(
        world, NAMES[number], f"Человек {PEOPLE[number]}", "Удалить", "Да, удалить"
    )


@pytest.mark.parametrize("ends_first", [True, False])
async def test_ending_a_listing_does_not_hide_an_entry(remote: World, ends_first: bool) -> None:
    await _enter_by_phone(remote, 3, 4, *([] if ends_first else [2]))
    remote.clock.tick(minutes=1)
    await _dismiss(remote, 2)
    if ends_first:
        await _enter_by_phone(remote, 2)
    await _reach_deadline(remote)
    await wait_a_working_day(remote)
    assert ALONE in remote.screen(PEOPLE[5])
    assert f"Не удалось сразу известить: {NAMES[2]}." in remote.screen(PEOPLE[5])


async def test_organisation_that_made_the_entry_is_not_listed_as_uninformed(remote: World) -> None:
    await _dismiss(remote, 2)
    await add_representative(remote, 2, ORGANISER)
    await _enter_by_phone(remote, 2, 3, 4)
    await _reach_deadline(remote)
    await wait_a_working_day(remote)
    assert ALONE in remote.screen(PEOPLE[5])
    assert "Не удалось" not in remote.screen(PEOPLE[5])


async def test_author_cannot_confirm_as_the_organisations_representative(remote: World) -> None:
    await remote.execute("UPDATE listings SET person_id = 1 WHERE id = 1")
    await _enter_by_phone(remote, 2)
    remote.telegram.press(ORGANISER, remote.messages(ORGANISER)[-1]["message_id"], "bec:1")
    await remote.settle()
    assert "сам её не вносил" in remote.alert(ORGANISER)
    assert await remote.rows("SELECT state, was_notified FROM staff_entries") == [("open", 0)]


async def test_paper_totals_wait_for_a_second_person(hall: World) -> None:
    await hall.execute("UPDATE ballots SET procedure = 'paper', may_change = 0")
    await put_to_vote(hall)
    await hall.presses(ORGANISER, "Всё равно")

    def count(store: Store) -> None:
        now, totals = hall.clock.now(), PaperCount(5, 1, {"for": 3, "against": 1})
        store.paper_counts.add(1, totals, ref=store.people.get(1).ref, now=now)
        context = Context(now, store, hall.app.context)
        close_and_commit(context, 1, at=now)
        count_and_notify(context, store.ballots.get(1))

    await hall.app.database.transaction(count)
    await hall.settle()
    assert "За: 3\nПротив: 1" in hall.screen(SECOND_ORGANISER)
    assert "Выдано бюллетеней: 5, недействительных: 1" in hall.screen(SECOND_ORGANISER)
    await wait_a_working_day(hall)
    assert await _decision_count(hall) == 0
    await confirm_results(hall)
    assert await _decision_count(hall) == 1


@pytest.mark.parametrize("before_opening", [False, True])
async def test_ticking_opponents_back_does_not_hide_their_removal(
    world: World, before_opening: bool
) -> None:
    await add_voters(world, *NUMBERS)
    await schedule_meeting(world)
    await draft_motion(world, *ELECTION, MOST_MARKS)
    await open_check_in(world, *PEOPLE.values())
    await set_procedure(world, "secret")
    if not before_opening:
        await put_to_vote(world)
    await _tick(world, 5, 6)
    for number in (5, 6):
        await world.presses(PEOPLE[number], "Оспорить")
    world.clock.tick(minutes=1)
    if before_opening:
        await put_to_vote(world)
    ballot = await world.app.database.read(lambda store: store.ballots.get(1))
    keys = [option.key for option in ballot.options]
    for number, marks in ((2, keys[:2]), (3, keys[:2]), (4, keys[2:4])):
        vote = callbacks.CastVote(1, number - 1, 0, choice_from_keys(ballot, marks))
        await press(world, PEOPLE[number], vote)
    world.clock.tick(minutes=1)
    await _tick(world, 5, 6)
    await close_voting(world)
    await wait_a_working_day(world)
    await press(world, PEOPLE[2], callbacks.ShowBallot(1))
    assert "возражение может его изменить" in world.screen(PEOPLE[2])
    assert f"{NAMES[5]} оспаривает снятие отметки" in world.screen(PEOPLE[2])
    assert await _decision_count(world) == 0


async def test_dispute_outlives_a_second_entry_until_that_is_confirmed(remote: World) -> None:
    await _enter_by_phone(remote, 2, 3, 4)
    await remote.presses(PEOPLE[2], "Оспорить")
    await press(remote, ORGANISER, callbacks.EnterManualVote(1, 1, VoteSource.PAPER, "for"))
    await _reach_deadline(remote)
    await wait_a_working_day(remote)
    assert f"{NAMES[2]} оспаривает" in await _show_ballot(remote, PEOPLE[5])
    assert await _decision_count(remote) == 0
    await press(remote, PEOPLE[2], callbacks.ConfirmEntries(4))
    await wait_a_working_day(remote)
    assert "оспаривает" not in await _show_ballot(remote, PEOPLE[5])
    assert await _decision_count(remote) == 1


@pytest.mark.parametrize(("issued", "decisions"), [(5, 0), (4, 1)])
async def test_papers_beyond_undisputed_attendance_need_a_ruling(
    hall: World, issued: int, decisions: int
) -> None:
    await hall.execute("UPDATE organisers SET ended_at = 1 WHERE person_id = 2")
    await set_procedure(hall, "paper")
    await _tick(hall, *NUMBERS)
    await hall.presses(PEOPLE[2], "Оспорить")
    for again in (meeting_callbacks.WithdrawCheckIn, meeting_callbacks.CheckInOrganisation):
        await press(hall, ORGANISER, again(1, 1))
    await put_to_vote(hall)
    await press(hall, ORGANISER, callbacks.StartPaperCount(1))
    await hall.says(ORGANISER, str(issued), "0", f"{issued} 0 0")
    await hall.presses(ORGANISER, "Внести и закрыть")
    await wait_a_working_day(hall)
    await wait_a_working_day(hall)
    assert await _decision_count(hall) == decisions
    await _show_ballot(hall, ORGANISER)
    assert ("голосовать заново" in str(await hall.all_labels(ORGANISER))) == (not decisions)


async def test_nothing_is_put_to_the_vote_before_the_announced_start(hall: World) -> None:
    await _tick(hall, *NUMBERS)
    hall.clock.tick(seconds=-1)
    for callback in (
        callbacks.PutToVote(1, 1),
        callbacks.AdoptUnanimously(1, 1),
        meeting_callbacks.StartMotion(1, 1),
    ):
        assert "когда оно началось" in await press(hall, ORGANISER, callback)
    assert await hall.rows("SELECT called_at FROM ballots") == [(None,)]


async def test_votes_after_a_meeting_are_entered_and_need_a_second_person(hall: World) -> None:
    hall.clock.tick(days=21)
    await _tick(hall, 2, 3, 4)
    await put_to_vote(hall)
    assert "Собрание прошло" in await press(hall, PEOPLE[2], callbacks.CastVote(1, 1, 0, "for"))
    assert not await hall.rows("SELECT 1 FROM votes")
    await hall.presses(ORGANISER, "Голоса из зала", "Остальные (3): «За»", "Да, внести голоса")
    for number in (2, 3, 4):
        await hall.presses(PEOPLE[number], "Все записи верны")
    assert await hall.rows("SELECT DISTINCT state FROM staff_entries") == [("confirmed",)]
    await close_voting(hall)
    assert await _decision_count(hall) == 0
    await confirm_results(hall)
    assert await _decision_count(hall) == 1


async def test_result_keeps_the_name_of_an_erased_author(remote: World) -> None:
    await _enter_by_phone(remote, 2, 3, 4)
    author = await _author(remote)
    await _reach_deadline(remote)
    await remote.execute("UPDATE people SET name = NULL WHERE id = 1")
    await wait_a_working_day(remote)
    assert f"{ALONE}, без подтверждения второго лица: {author}" in remote.screen(PEOPLE[5])
    await press(remote, SECOND_ORGANISER, DownloadBriefing())
    assert "записано единолично" in str(message_texts(remote, SECOND_ORGANISER))


async def test_hall_hears_a_provisional_result_after_a_quarter_of_an_hour(hall: World) -> None:
    await _decide_in_empty_hall(hall)
    hall.clock.tick(minutes=16)
    await hall.settle()
    assert PROVISIONAL in hall.screen(PEOPLE[3])
    assert PROVISIONAL in await hall.says(PEOPLE[3], "чем закончилось голосование")


async def test_delayed_provisional_result_shows_the_recipients_dispute(remote: World) -> None:
    await _enter_by_phone(remote, 2, 3, 4)
    await _reach_deadline(remote)
    await remote.presses(PEOPLE[2], "Оспорить")
    remote.clock.tick(minutes=16)
    await remote.settle()
    notice = remote.screen(PEOPLE[2])
    assert PROVISIONAL in notice
    assert f"{NAMES[2]} оспаривает внесённый голос" in notice
    assert "если нет возражений" not in notice


async def test_delayed_final_result_shows_the_recipients_dispute(remote: World) -> None:
    await cast_votes(remote, {2: "За", 3: "За", 4: "За"})
    await _show_ballot(remote, ORGANISER)
    await remote.presses(ORGANISER, "Внести голос", "По телефону", NAMES[5], "Против")

    def count_and_dispute_before_delivery(store: Store) -> None:
        context = Context(remote.clock.now(), store, remote.app.context)
        close_and_commit(context, 1, at=context.now)
        count_and_notify(context, store.ballots.get(1))
        [entry] = store.staff_entries.list_for_ballot(store.ballots.get(1))
        [person] = store.listings.list_for(entry.organisation_id)
        store.staff_entries.answer(entry.id, EntryState.DISPUTED, person.person_id)

    await remote.app.database.transaction(count_and_dispute_before_delivery)
    await remote.settle()
    notice = remote.screen(PEOPLE[5])
    assert f"{NAMES[5]} оспаривает внесённый голос" in notice
    assert notice.startswith(remote.screen(PEOPLE[6]))
    assert "Особое мнение" in await remote.all_labels(PEOPLE[5])


async def test_provisional_result_is_explained_during_the_meeting(hall: World) -> None:
    await _decide_in_empty_hall(hall)
    assert "могли вступить в силу" in hall.screen(PEOPLE[3])
    await open_meeting_controls(hall)
    assert "одним нажатием" in hall.screen(ORGANISER)
    await close_meeting(hall)
    assert "Председатель и секретарь" in hall.labels(ORGANISER)


async def test_late_dispute_is_shown_wherever_the_decision_is(remote: World) -> None:
    await remote.execute("UPDATE organisers SET ended_at = 1 WHERE person_id = 2")
    await _enter_by_phone(remote, 2, 3, 4)
    await _reach_deadline(remote)
    await wait_a_working_day(remote)
    await remote.presses(PEOPLE[2], "Оспорить")
    await remote.says(ORGANISER, "/menu")
    texts = [await remote.presses(ORGANISER, "Дорожная карта", "Сводка для руководства")]
    texts.append(docx_text(last_file(remote, ORGANISER)))
    await show_dossier(remote)
    await remote.presses(ORGANISER, "Скачать досье")
    with ZipFile(BytesIO(last_file(remote, ORGANISER))) as archive:
        texts.append(docx_text(archive.read("1 Справка.docx")))
    for text in texts:
        assert ALONE in text
        assert "оспаривает внесённый голос" in text


async def test_reason_for_a_ruling_is_a_whole_sentence_in_the_minutes(hall: World) -> None:
    await _decide_in_empty_hall(hall)
    for number in (2, 3, 4):
        await hall.presses(PEOPLE[number], "Оспорить")
    await hall.presses(SECOND_ORGANISER, "оставить в силе")
    await hall.says(SECOND_ORGANISER, "Есть видеозапись")
    await hall.presses(SECOND_ORGANISER, "Опубликовать")
    assert "Причина: Есть видеозапись. " in await close_meeting(hall)


async def test_former_member_cannot_take_back_a_confirmation(remote: World) -> None:
    await _enter_by_phone(remote, 2)
    await remote.presses(PEOPLE[2], "Всё верно")
    await change_status(remote, NAMES[2], OrganisationStatus.FORMER)
    await press(remote, PEOPLE[2], callbacks.DisputeEntry(1))
    assert await remote.rows("SELECT state FROM staff_entries") == [("confirmed",)]
