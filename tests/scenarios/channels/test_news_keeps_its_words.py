"""News keeps its heading, old value and reason in a chat. Only a recall takes words out of it."""

from __future__ import annotations

from dataclasses import replace
from zlib import crc32

import pytest

from bot.features.assembly.models import Ballot
from bot.features.assembly.operations import ballots
from bot.features.ballots import withdrawal
from bot.features.inbox.callbacks import ShowInboxItem
from bot.features.meetings.services import _reminder_time
from bot.features.people.models import OrganisationStatus
from bot.features.people.privacy.services import erase_person
from bot.features.roadmap import forms, lifecycle
from bot.features.roadmap.callbacks import ShowActionItem
from bot.framework.records import access, editing, history
from bot.framework.records.callbacks import EraseOldValues
from bot.framework.records.copies import COMBINED_NEWS
from bot.framework.records.models import Subject
from storage.migrations.news_keys import BEFORE_VERSION, convert_news_keys
from tests.support.labels import has_text, ru, ticked
from tests.support.snapshots import cached_step
from tests.support.steps.absentee import send_vote
from tests.support.steps.assembly import as_person
from tests.support.steps.callbacks import press
from tests.support.steps.inbox import answer_item, let_staff_hear, write_to_organisers
from tests.support.steps.live_cards import advance_time
from tests.support.steps.meetings import call_meeting, edit_meeting, open_meeting
from tests.support.steps.minutes import person_id
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.polls import send_poll
from tests.support.steps.roadmap import (
    MARK_DONE,
    OTHER,
    OTHER_NAME,
    OWNER,
    OWNER_NAME,
    add_item,
    send_report,
)
from tests.support.steps.voters import add_representative, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

COLLEAGUE = 602
FIRST, SECOND = Subject("action_item", 1), Subject("action_item", 2)
MESSAGE = Subject("inbox_item", 1)
UNAVAILABLE = ru("card-unavailable")


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    await add_representative(world, 2, COLLEAGUE)
    return world


class Sent:
    """The message that is now the newest in a chat."""

    def __init__(self, world: World, person: int) -> None:
        self._world = world
        self._person = person
        self._id = world.messages(person)[-1]["message_id"]
        self.first_text = self.text

    def _find(self) -> dict:
        by_id = {each["message_id"]: each for each in self._world.messages(self._person)}
        return by_id.get(self._id, {"text": "", "buttons": []})

    @property
    def text(self) -> str:
        """Its present text; "" once it is deleted."""
        return self._find()["text"]

    @property
    def labels(self) -> list[str]:
        return [button["text"] for row in self._find()["buttons"] for button in row]


async def act(world: World, work) -> None:
    await as_organiser(world, work)
    await advance_time(world, seconds=5)


async def delete(world: World, subject: Subject) -> None:
    await act(world, lambda request: editing.delete_record(request, access.load(request, subject)))


async def erase_history(world: World, subject: Subject) -> None:
    await act(world, lambda request: history.erase_old_values(request, EraseOldValues.of(subject)))


async def edit(world: World, subject: Subject, answers: dict[str, str]) -> None:
    await act(world, lambda r: editing.edit_record(r, access.load(r, subject), answers))


async def rename(world: World, item: Subject, title: str) -> None:
    await edit(world, item, {forms.TEXT: title})


async def add_milestones(world: World, *titles: str) -> None:
    for title in titles:
        await add_item(world, title, OWNER_NAME, "20.04.2026", ru("phase-initiation"))
    await advance_time(world, minutes=30)


async def reach(world: World, *item_ids: int, result: str | None = None) -> None:
    def close(request):
        for item_id in item_ids:
            item = request.store.action_items.get(item_id)
            lifecycle.close(request, replace(item, achieved_result=result))

    await act(world, close)
    await advance_time(world, minutes=11)


async def use_key_of_1_4(world: World) -> None:
    """Give all news a key with one checksum and the ids, lowest first. Then upgrade the keys."""
    for (key,) in set(await world.rows("SELECT key FROM outbox WHERE kind = 'roadmap news'")):
        ref, *names = key.split()
        ids = sorted(int(name.partition(":")[0]) for name in names)
        items = await as_organiser(
            world, lambda r, ids=ids: list(map(r.store.action_items.get, ids))
        )
        facts = [(item.text, item.day, item.is_open, item.organisation_id) for item in items]
        old_key = " ".join([ref, str(crc32(repr(facts).encode())), *map(str, ids)])
        await world.execute("UPDATE outbox SET key = :old WHERE key = :key", old=old_key, key=key)
    await world.app.database.transaction(
        lambda store: convert_news_keys(store.sql._connection, BEFORE_VERSION)
    )


async def move_milestones(world: World, reasons: dict[str, str]) -> None:
    """Add a milestone for each title, move it for that reason, and tell everybody."""
    await add_milestones(world, *reasons)
    for item_id, reason in enumerate(reasons.values(), 1):
        await press(world, ORGANISER, ShowActionItem(item_id))
        await world.presses(ORGANISER, ru("record-move", type="action_item"))
        await world.says(ORGANISER, "20 мая")
        await world.presses(ORGANISER, ru("move-give-reason"))
        await world.says(ORGANISER, reason)
        await world.presses(ORGANISER, ru("action-tell-all"))
    await advance_time(world, minutes=11)


@cached_step
async def move_one(world: World) -> None:
    await move_milestones(world, {"Каталог": "типография занята"})


@cached_step
async def move_two(world: World) -> None:
    await move_milestones(world, {"Каталог": "типография занята", "Каталог 2": "нет фотографий"})


# The road map


async def test_a_new_colleague_changes_nothing_in_the_news_of_a_move(cluster):
    await move_one(cluster)
    news = Sent(cluster, OTHER)
    await add_representative(cluster, 3, 603)
    await advance_time(cluster, seconds=5)
    assert "типография занята" in news.text
    assert news.text == news.first_text


async def test_news_says_what_has_changed_since_and_loses_the_button_that_is_over(cluster):
    await move_one(cluster)
    news = Sent(cluster, OWNER)
    await rename(cluster, FIRST, "Буклет")
    assert ru("report-new") in news.labels
    await act(cluster, lambda request: lifecycle.close(request, access.load(request, FIRST)))
    assert news.text.startswith(news.first_text)
    assert "Буклет" in news.text
    assert ru("report-new") not in news.labels


@pytest.mark.parametrize("has_key_of_1_4", [False, True])
async def test_combined_news_loses_only_what_is_deleted(cluster, has_key_of_1_4):
    await move_two(cluster)
    news = Sent(cluster, OTHER)
    if has_key_of_1_4:
        await use_key_of_1_4(cluster)

    await rename(cluster, SECOND, "Буклет")
    assert news.text.startswith(news.first_text)
    await delete(cluster, FIRST)
    assert "типография" not in news.text
    assert news.text.splitlines()[0] == news.first_text.splitlines()[0]
    assert "нет фотографий" in news.text
    await delete(cluster, SECOND)
    assert news.text == UNAVAILABLE


@pytest.mark.parametrize("move", [move_one, move_two])
async def test_erased_values_leave_the_news(cluster, move):
    await move(cluster)
    await erase_history(cluster, FIRST)
    chat = str(cluster.messages(OTHER))
    assert "типография" not in chat
    assert ("нет фотографий" in chat) is (move is move_two)


async def test_the_news_of_a_deleted_milestone_is_recalled(cluster):
    await move_one(cluster)
    await delete(cluster, FIRST)
    assert "Каталог" not in str(cluster.messages(OTHER))


@pytest.mark.parametrize("move", [move_one, move_two])
async def test_news_is_closed_to_an_organisation_that_has_left(cluster, move):
    await move(cluster)
    news = Sent(cluster, OTHER)
    await change_status(cluster, OTHER_NAME, OrganisationStatus.FORMER)
    assert news.text == UNAVAILABLE


async def test_a_deleted_report_leaves_the_news_of_its_milestone(cluster):
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", ru("phase-initiation"))
    await press(cluster, OWNER, ShowActionItem(1))
    await send_report(cluster, OWNER, "Напечатан в долг")
    await press(cluster, ORGANISER, ShowActionItem(1))
    await cluster.presses(ORGANISER, *MARK_DONE)
    await advance_time(cluster, minutes=11)
    news = Sent(cluster, OTHER)
    await act(cluster, lambda request: request.redraw_cards(FIRST))
    assert "в долг" in news.text

    await delete(cluster, Subject("report", 1))
    assert "в долг" not in news.text
    assert news.text.splitlines()[0] == news.first_text.splitlines()[0]


@pytest.mark.parametrize("item_ids", [[1], [1, 2]])
async def test_a_silently_corrected_result_reaches_its_news(cluster, item_ids):
    await add_milestones(cluster, "Каталог", "Сайт")
    await reach(cluster, *item_ids, result="Получено 50 млн")
    news = Sent(cluster, OTHER)
    await edit(cluster, FIRST, {forms.ACHIEVED_RESULT: "Получено 5 млн"})
    assert news.text.startswith(news.first_text)
    assert "Получено 5 млн" in news.text


async def test_a_new_expected_result_reaches_the_owners_reminder(cluster):
    await add_milestones(cluster, "Каталог")
    await edit(cluster, FIRST, {forms.RESULT: "Тираж 500"})
    await advance_time(cluster, days=43, hours=3)
    reminder = Sent(cluster, OWNER)
    await edit(cluster, FIRST, {forms.RESULT: "Тираж 50"})
    assert reminder.text.endswith("Тираж 50")


async def test_a_deleted_or_edited_report_leaves_combined_news(cluster):
    await add_milestones(cluster, "Каталог", "Сайт")
    for item_id, report in enumerate(["Напечатан в долг", "Открыт & работает"], 1):
        await press(cluster, OWNER, ShowActionItem(item_id))
        await send_report(cluster, OWNER, report)
    await reach(cluster, 1, 2)
    news = Sent(cluster, OTHER)
    await delete(cluster, Subject("report", 1))
    assert "в долг" not in news.text
    assert "Каталог" in news.text
    assert "работает" in news.text
    report = Subject("report", 2)
    reworded = {forms.REPORT_TEXT: "Открыт"}
    await as_person(
        cluster, OWNER, lambda r: editing.edit_record(r, access.load(r, report), reworded)
    )
    await advance_time(cluster, seconds=5)
    assert "работает" not in news.text


@pytest.mark.parametrize("item_ids", [[1], [1, 2]])
async def test_news_names_the_next_milestone_until_that_is_deleted(cluster, item_ids):
    await add_milestones(cluster, *["Каталог"] * len(item_ids), "Выставка")
    following = Subject("action_item", len(item_ids) + 1)
    await reach(cluster, *item_ids)
    news = Sent(cluster, OTHER)
    await rename(cluster, following, "Форум")
    await rename(cluster, FIRST, "Буклет")
    assert "Выставка" in news.text
    await delete(cluster, following)
    assert "Выставка" not in news.text


async def move_one_and_cancel_another(world: World, *titles: str) -> Sent:
    """Return the news, whose lists are not in the order of the ids."""
    await add_milestones(world, *titles)
    await edit(world, SECOND, {forms.DUE: "2026-05-20"})
    await act(world, lambda r: editing.cancel_record(r, access.load(r, FIRST), "Нет денег"))
    await advance_time(world, minutes=11)
    news = Sent(world, OWNER)
    assert news.text.index("20 мая") < news.text.index("Нет денег")
    return news


@pytest.mark.parametrize(("title", "has_key_of_1_4"), [("Каталог", False), ("Сайт & Ко", True)])
async def test_a_deleted_item_leaves_news_of_several_kinds(cluster, title, has_key_of_1_4):
    news = await move_one_and_cancel_another(cluster, "Каталог", title)
    if has_key_of_1_4:
        await use_key_of_1_4(cluster)
    await act(cluster, lambda request: request.redraw_cards(COMBINED_NEWS))
    assert news.text == news.first_text

    await delete(cluster, SECOND)
    assert "20 мая" not in news.text
    assert news.text.count("Каталог") == 1
    assert "Нет денег" in news.text


async def test_an_upgrade_shows_namesakes_of_several_lists_as_they_now_are(cluster):
    news = await move_one_and_cancel_another(cluster, "Каталог", "Каталог")
    await use_key_of_1_4(cluster)
    await act(cluster, lambda request: request.redraw_cards(COMBINED_NEWS))
    assert news.text.count("Каталог") == 2

    await delete(cluster, SECOND)
    assert "20 мая" not in news.text
    assert news.text.count("Каталог") == 1


async def test_news_keeps_the_line_of_an_item_whose_history_was_erased_earlier(cluster):
    await add_milestones(cluster, "Католог", "Сайт")
    await rename(cluster, FIRST, "Каталог")
    await erase_history(cluster, FIRST)
    await reach(cluster, 1, 2)
    news = Sent(cluster, OTHER)
    await act(cluster, lambda request: request.redraw_cards(COMBINED_NEWS))
    assert "Каталог" in news.text
    assert news.text == news.first_text


# Members' messages


@cached_step
async def write_with_many_open_requests(world: World) -> None:
    for _ in range(6):
        await send_poll(world)
    await write_to_organisers(world, OWNER, "Нужен пропуск на машину")
    await let_staff_hear(world)


async def test_an_answered_message_shows_its_words_and_the_answer(cluster):
    await write_with_many_open_requests(cluster)
    notice = Sent(cluster, ORGANISER)
    await answer_item(cluster, "Пропуск заказан")
    await advance_time(cluster, seconds=5)
    assert set(notice.first_text.splitlines()) <= set(notice.text.splitlines())
    assert "Пропуск заказан" in notice.text

    await delete(cluster, Subject("inbox_answer", 1))
    assert "Пропуск заказан" not in notice.text


async def test_the_card_of_a_message_opens_on_its_words_and_not_on_the_choices(cluster):
    await write_with_many_open_requests(cluster)
    shown = await press(cluster, ORGANISER, ShowInboxItem(1))
    assert has_text(shown, "page-position", page=1, total=2)
    assert "Нужен пропуск" in shown


@pytest.mark.parametrize("cause", ["deletion", "erasure", "dismissal"])
async def test_a_message_is_taken_from_an_organiser(cluster, cause):
    await write_with_many_open_requests(cluster)
    assert "Нужен пропуск" in cluster.screen(ORGANISER)
    sender_id = await person_id(cluster, OWNER)

    def dismiss(request):
        request.store.organisers.remove(request.actor.id, request.now)
        request.redraw_cards(MESSAGE)

    if cause == "deletion":
        await delete(cluster, MESSAGE)
    elif cause == "erasure":
        await act(cluster, lambda r: erase_person(r, r.store.people.get(sender_id)))
    else:
        await act(cluster, dismiss)
    assert "Нужен пропуск" not in str(cluster.messages(ORGANISER))


# Corrections and reminders


@cached_step
async def move_meeting(world: World) -> None:
    await call_meeting(world)
    await advance_time(world, minutes=30)
    await open_meeting(world, ORGANISER, ru("record-move", type="meeting"))
    await world.says(ORGANISER, "30 апреля 15:00")
    await world.presses(ORGANISER, ru("move-give-reason"))
    await world.says(ORGANISER, "зал занят")
    await world.presses(ORGANISER, ru("record-move-and-tell"))
    await advance_time(world, minutes=11)


async def test_a_correction_keeps_its_news_under_an_answer_until_that_is_erased(cluster):
    await move_meeting(cluster)
    news = Sent(cluster, OWNER)
    coming = news.labels[0]
    await cluster.presses(OWNER, coming)
    for _ in ("as the press left it", "redrawn"):
        assert ticked(coming) in news.labels
        assert news.text.splitlines()[0] == news.first_text.splitlines()[0]
        assert "зал занят" in news.text
        assert "марта" in news.text
        await act(cluster, lambda request: request.redraw_cards(Subject("meeting", 1)))

    await erase_history(cluster, Subject("meeting", 1))
    assert "зал занят" not in str(cluster.messages(OWNER))


async def test_a_correction_keeps_its_news_when_a_later_one_replaces_it(cluster):
    await move_meeting(cluster)
    news = Sent(cluster, OWNER)
    await edit_meeting(cluster, ru("label-meeting_place"), "Другой зал")
    await advance_time(cluster, minutes=11)
    assert news.text.splitlines()[0] == news.first_text.splitlines()[0]
    assert "зал занят" in news.text
    assert not news.labels


async def test_the_reminder_of_a_meeting_keeps_its_first_line_and_follows_the_answer(cluster):
    await call_meeting(cluster)
    coming, *_others, declining = cluster.labels(OWNER)[:3]
    await cluster.presses(OWNER, coming)
    remind_at = await as_organiser(cluster, lambda r: _reminder_time(r, r.store.meetings.get(1)))
    await advance_time(cluster, seconds=(remind_at - cluster.clock.now()).total_seconds() + 1)
    reminder = Sent(cluster, OWNER)
    first_line = reminder.text.splitlines()[0]

    await act(cluster, lambda request: request.redraw_cards(Subject("meeting", 1)))
    assert reminder.text == reminder.first_text
    await cluster.presses(COLLEAGUE, declining)
    assert ticked(declining) in reminder.labels
    await cluster.presses(OWNER, coming)
    assert ticked(coming) in reminder.labels
    assert reminder.text.splitlines()[0] == first_line


async def test_the_withdrawal_of_a_question_keeps_its_reason_but_no_deleted_question(cluster):
    vote = await send_vote(cluster)

    def add_question(request, question: str) -> Ballot:
        return request.store.ballots.add(replace(vote.ballots[0], id=0, question=question))

    def withdraw(request):
        add_question(request, "Поднять взнос")
        ballots.cancel_ballot(request, vote.ballots[0], "Нет сметы")
        withdrawal.tell(request, vote, vote.ballots[0], "Нет сметы")

    await act(cluster, withdraw)
    news = Sent(cluster, OTHER)
    await act(cluster, lambda request: request.redraw_cards(vote))
    assert news.text == news.first_text
    assert "Поднять взнос" in news.text

    await cluster.execute("DELETE FROM ballots WHERE id = 2")
    await act(cluster, lambda request: request.redraw_cards(vote))
    assert "Нет сметы" in news.text
    assert "Поднять взнос" not in news.text

    await change_status(cluster, OTHER_NAME, OrganisationStatus.FORMER)
    assert "Нет сметы" not in news.text


async def test_erased_title_leaves_the_paragraph_about_the_next_milestone(cluster: World) -> None:
    await add_milestones(cluster, "Catalogue", "Secret fair")
    await reach(cluster, 1)
    news = Sent(cluster, OTHER)
    assert "Secret fair" in news.text

    await rename(cluster, SECOND, "Fair")
    await erase_history(cluster, SECOND)
    await advance_time(cluster, hours=1)

    assert "Secret" not in news.text
