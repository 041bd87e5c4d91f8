"""The screen of an agenda item: moving through the agenda, and notes."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting
from bot.features.meetings.agenda.callbacks import GoToItem
from bot.features.meetings.hall.callbacks import PutToVote
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.agenda import list_items, move, open_item
from tests.support.steps.callbacks import send_callback
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

MEMBER = VOTER_BASE + 1
TITLES = ("Открытие", "О взносах", "Разное")


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    await add_voters(world, 1, 2, 3)
    meeting = await assembly.add_meeting(world, *TITLES)
    await assembly.check_in(world, meeting)
    await open_item(world, meeting)
    return meeting


async def list_remarks(world: World, meeting: Meeting) -> list[str]:
    return [item.remarks for item in await list_items(world, meeting)]


@pytest.mark.essential
async def test_the_current_item_is_shared_and_a_stale_press_does_not_move_it(world, meeting):
    await open_item(world, meeting, account=SECOND_ORGANISER)
    for account in (ORGANISER, SECOND_ORGANISER):
        shown = await world.presses(account, ru("item-next"))
        assert shown.startswith("О взносах\nВопрос 2 из 3")
    assert "уже перешло" in world.alert(SECOND_ORGANISER)
    assert "Сейчас вопрос 2 из 3" in await open_item(await world.restart(), meeting, account=MEMBER)


async def test_an_item_that_was_never_reached_is_not_considered(world, meeting):
    await world.says(ORGANISER, "Открыла Орлова")
    await open_item(world, meeting, 2)  # reading an item does not take it up
    await open_item(world, meeting, 3)
    await world.presses(ORGANISER, ru("item-go-here"))
    assert ru("item-issue") in world.labels(ORGANISER)
    assert "Вопрос № 2 не рассмотрен." in await world.presses(ORGANISER, ru("item-finish"))
    assert "Собрание завершено" in await world.presses(ORGANISER, ru("item-finish-yes"))
    assert [item.is_reached for item in await list_items(world, meeting)] == [True, False, True]
    assert "Не рассматривался" in await open_item(world, meeting, 2, account=MEMBER)


@pytest.mark.essential
async def test_typed_text_becomes_notes_that_can_be_undone_and_mended(world, meeting):
    await world.says(ORGANISER, "Слушали: Орлову о плане", "Иванов возрожал")
    shown = await world.says(ORGANISER, "Не туда")
    assert "Записано в вопрос 1" in shown
    assert "Слушали: Орлову о плане\nОтмечено: Иванов возрожал\nНе туда" in shown
    assert "Не туда" not in await world.presses(ORGANISER, ru("item-note-undo"))
    assert "возрожал" in await world.presses(ORGANISER, ru("record-edit"), ru("label-item_remarks"))
    await world.says(ORGANISER, "Иванов возражал")
    await world.says(ORGANISER, "Ким согласился")
    assert await list_remarks(world, meeting) == ["Иванов возражал\nКим согласился", "", ""]


async def test_a_text_typed_elsewhere_becomes_a_decision_in_two_presses(world, meeting):
    words = "По второму вопросу решили: утвердить план"
    assert "Записать это в протокол?" not in await world.says(MEMBER, words)
    offer = await world.says(ORGANISER, "/menu", words)
    assert "Записать это в протокол?" in offer
    assert world.labels(ORGANISER)[0] == "Открытие"

    assert "в вопрос 2 как заметка" in await world.presses(ORGANISER, "О взносах")
    assert "в вопрос 2 как решение" in await world.presses_keys(ORGANISER, "item-note-is-decision")

    item = (await list_items(world, meeting))[1]
    assert (item.remarks, item.decided) == ("", words)
    assert words not in await world.presses_keys(ORGANISER, "item-note-undo")


@pytest.mark.parametrize("saved_by", ["item-note-save", "item-next"])
async def test_on_the_web_one_press_makes_a_note_a_decision(world, meeting, saved_by):
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/agenda/1")
    await page.submits(page.button(ru(saved_by)), typed="Договорились ждать")

    shown = await page.submits(page.button(ru("item-note-is-decision")))

    assert "Решили без голосования Договорились ждать" in shown


async def test_an_edited_message_changes_no_note_but_leads_to_its_edit(world, meeting):
    message = world.telegram.say(ORGANISER, "Иванов возрожал")
    await world.settle()
    world.telegram.edit(ORGANISER, message.message_id, "Иванов возражал")
    await world.settle()
    assert world.screen(ORGANISER).startswith(ru("edit-already-saved"))
    assert await list_remarks(world, meeting) == ["Иванов возрожал", "", ""]
    assert "возрожал" in await world.presses(
        ORGANISER, ru("edit-correct"), ru("label-item_remarks")
    )


async def test_a_text_that_telegram_split_is_noted_whole(world, meeting):
    world.telegram.say(ORGANISER, "а" * 4096)
    world.telegram.say(ORGANISER, "и конец")
    await world.settle()
    assert (await list_remarks(world, meeting))[0] == "а" * 4096 + "\nи конец"
    assert len(world.screen(ORGANISER)) < 1000


async def test_a_member_only_reads_and_sees_no_notes(world, meeting):
    await world.says(ORGANISER, "Черновая запись")
    assert "Черновая" not in await open_item(world, meeting, account=MEMBER)
    assert await world.all_labels(MEMBER) == [ru("item-next"), ru("form-back")]
    await world.says(MEMBER, "Не слышно докладчика")
    first, second, _ = await list_items(world, meeting)
    for forged in (GoToItem(second.id, 1), callbacks.NewMotion(first.id)):
        await send_callback(world, MEMBER, forged)
        assert world.alert(MEMBER)
    assert await list_remarks(world, meeting) == ["Черновая запись", "", ""]
    assert not (await list_items(world, meeting))[1].is_reached


async def test_the_meeting_card_leads_a_member_to_the_open_ballot(world, meeting):
    await assembly.add_ballot(world, meeting)
    await send_callback(world, MEMBER, callbacks.ShowMeeting(meeting.id))
    assert "✓ Голос " in await world.presses(MEMBER, ru("item-to-vote"), ru("ballot-choice-for"))


async def test_a_chair_who_is_not_staff_runs_only_their_meeting(world, meeting):
    chair_id = await assembly.as_person(world, MEMBER, lambda request: request.actor.id)
    own = await assembly.add_meeting(world, chair_id=chair_id)
    await assembly.check_in(world, own)
    await open_item(world, own, account=MEMBER)
    await move(world, "Утвердить план", account=MEMBER)
    assert "принята" in await world.presses(MEMBER, ru("hall-unanimously"))
    await open_item(world, meeting, account=MEMBER)
    assert ru("item-add-vote") not in await world.all_labels(MEMBER)


async def test_a_screen_left_since_the_meeting_takes_no_notes_until_it_is_opened(world, meeting):
    world.clock.tick(days=1)
    await world.says(ORGANISER, "Коллеги, напоминаю о взносах")
    await open_item(world, meeting)
    await world.says(ORGANISER, ru("menu-meetings"), "спасибо")
    assert await list_remarks(world, meeting) == ["", "", ""]
    await open_item(world, meeting)
    await world.says(ORGANISER, "Выступил Ким")
    assert await list_remarks(world, meeting) == ["Выступил Ким", "", ""]


async def test_an_abandoned_motion_does_not_take_the_next_note(world, meeting):
    await world.presses(ORGANISER, ru("item-add-vote"), ru("ballot-kind-motion"))
    await send_callback(world, ORGANISER, GoToItem(2, 1))
    await world.says(ORGANISER, "Петров просит перерыв")
    assert await world.rows("SELECT id FROM ballots") == []
    assert await list_remarks(world, meeting) == ["", "Петров просит перерыв", ""]


async def test_on_the_web_any_button_saves_the_note_under_the_item_of_its_page(world, meeting):
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/agenda/1")
    assert "Отмечено Первая" in await page.submits(
        page.button(ru("item-note-save")), typed="Первая"
    )
    stale = page.button(ru("item-next"))
    assert "Вопрос 2 из 3" in await page.submits(stale, typed="Вторая")
    assert "уже перешло" in await page.submits(stale, typed="Третья")
    assert await list_remarks(world, meeting) == ["Первая\nВторая\nТретья", "", ""]
    await page.submits(page.button(ru("item-next")), typed="Решили:")
    assert "Вопрос 2 из 3" in page.text
    assert "Решили:</textarea>" in page.html


async def test_before_the_meeting_a_motion_is_only_drafted(world, meeting):
    later = await assembly.add_meeting(world, starts_at=world.clock.now() + timedelta(days=3))
    await open_item(world, later)
    await world.presses(ORGANISER, ru("item-add-vote"), ru("ballot-kind-motion"))
    await world.says(ORGANISER, "Утвердить смету")
    assert "Проект сохранён" in await world.presses_keys(ORGANISER, "form-send-ballot")
    assert not {ru("hall-vote"), ru("hall-unanimously")} & set(world.labels(ORGANISER))
    await send_callback(world, ORGANISER, PutToVote(1))
    assert "ещё не началось" in world.alert(ORGANISER)
    world.clock.tick(days=3)
    await assembly.check_in(world, later)
    assert "Утвердить смету" in await open_item(world, later)
    assert "принята" in await world.presses(ORGANISER, ru("item-put"), ru("hall-unanimously"))


async def test_a_deleted_item_takes_its_drafts_and_leaves_no_gap(world, meeting):
    await assembly.add_ballot(world, meeting, item=2, is_open=False)
    await assembly.add_ballot(world, meeting, item=3)
    await open_item(world, meeting, 2)
    await world.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    assert "Разное\nВопрос 2 из 2" in await open_item(world, meeting, 2)
    assert ru("record-delete") not in await world.all_labels(ORGANISER)
    assert await world.rows("SELECT id FROM ballots") == [(2,)]


async def test_a_text_typed_elsewhere_reaches_the_end_of_a_long_agenda(world):
    await add_voters(world, 1, 2, 3)
    titles = [f"О плане работы кластера и его совета на {year} год" for year in range(2001, 2031)]
    meeting = await assembly.add_meeting(world, *titles)
    await world.says(ORGANISER, "/menu", "Ким против")

    await world.presses(ORGANISER, "30")

    assert (await list_remarks(world, meeting))[-1] == "Ким против"
