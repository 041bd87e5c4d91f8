"""The agenda runs the meeting: the current item, its notes and its decisions."""

from __future__ import annotations

import pytest

from bot.ballots.callbacks import AdoptUnanimously
from bot.meetings.callbacks import (
    MarkItemNoted,
    NextItem,
    SetItemOutcome,
    StartEditNotes,
    StartUnanimousMotion,
)
from bot.meetings.minutes.rules import ItemOutcome, NotesSection
from tests.support.snapshots import cached_step
from tests.support.steps import meetings
from tests.support.steps.ballots import QUESTION
from tests.support.steps.callbacks import dispatch_callbacks, forge_callback
from tests.support.steps.meeting_ballots import (
    MEETING_START,
    VOTERS,
    confirm_results,
    draft_motion,
    go_to_item,
    open_check_in,
    put_to_vote,
    vote_on_motion,
)
from tests.support.steps.meetings import open_meeting_controls, schedule_meeting, set_up_members
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World


@cached_step
async def start_meeting(world: World) -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    await draft_motion(world)
    await open_check_in(world, *VOTERS)


@pytest.fixture
async def cluster(world: World) -> World:
    """A meeting with a quorum is at its first item. The second has a prepared ballot."""
    await start_meeting(world)
    await open_meeting_controls(world)
    return world


async def press_twice(world: World, label: str) -> None:
    message_id = world.messages(ORGANISER)[-1]["message_id"]
    for _ in range(2):
        world.telegram.press_label(ORGANISER, message_id, label)
    await world.settle()


async def test_six_items_reach_approved_minutes_in_twenty_actions(world: World) -> None:
    await set_up_members(world)
    await schedule_meeting(world, agenda="Открытие\nОтчёт\nПлан работы\nВыставка\nВзносы\nРазное")
    world.clock.current_time = MEETING_START
    await world.settle()
    await open_meeting_controls(world)
    actions = []

    async def press(*labels: str) -> None:
        for label in labels:
            assert label in world.labels(ORGANISER), "only visible buttons of the last message"
            actions.append(await world.presses(ORGANISER, label))

    async def write(text: str) -> None:
        actions.append(await world.says(ORGANISER, text))

    await press("Открыть регистрацию")
    for voter in VOTERS:
        await world.presses(voter, "Я на месте")
    await press("Вести собрание", "Принять к сведению")
    await write("Иванов: отчёт готов")
    await press("Принять к сведению", "Единогласно")
    await write("Утвердить план работы")
    await press("Да, единогласно")
    await write("Петров спросил, когда собрание по выставке")
    await press("Принять к сведению", "Голосовать")
    await write("Ввести взносы")
    for voter in VOTERS:
        await vote_on_motion(world, voter, "За")
    await press("Закрыть голосование")
    for fact in ("решение принято", "Пункт 6 из 6"):
        assert fact in world.screen(ORGANISER)
    await write("Орлова напомнила о форуме")
    await press("Принять к сведению")
    await confirm_results(world)  # the one action of a second person
    actions.append(await world.presses(ORGANISER, "Да, закрыть собрание"))  # above the result
    await press("Утвердить протокол")
    await write(meetings.SIGNATORIES)
    await press("Да, утвердить")

    assert len(actions) <= 20
    minutes = await meetings.open_minutes(world, VOTERS[0])
    assert minutes.startswith("ПРОТОКОЛ № 1")
    assert "2. СЛУШАЛИ: Отчёт\nВЫСТУПИЛИ:\nИванов: отчёт готов." in minutes
    assert "4. СЛУШАЛИ: Выставка\nВЫСТУПИЛИ:\nПетров спросил" in minutes
    assert minutes.count("Принять информацию к сведению") == 4
    for decision in ("Утвердить план работы", "Ввести взносы"):
        assert f"РЕШИЛИ: {decision}.\nГолосовали: «за» — 2, «против» — 0" in minutes


async def test_six_annotated_items_and_a_show_of_hands(world: World) -> None:
    await set_up_members(world)
    await schedule_meeting(world, agenda="Открытие\nОтчёт\nПлан работы\nВыставка\nВзносы\nРазное")
    await open_check_in(world, *VOTERS)
    noted, use_note = "Принять к сведению", "Взять последнюю запись"
    steps = [
        (None, "Вести собрание"),
        ("Орлова открыла собрание", noted),
        ("Иванов: отчёт готов", noted),
        ("Утвердить план работы", "Единогласно", use_note),
        ("Петров спросил о стенде", noted),
        ("Ввести взносы", "Голосовать", use_note, "Остальные (2): «За»", "Да, внести голоса"),
        (None, "Закрыть голосование"),
        ("Орлова напомнила о форуме", noted, "Да, закрыть собрание", "Утвердить протокол"),
        (meetings.SIGNATORIES, "Да, утвердить"),
    ]
    for text, *labels in steps:
        if text:
            await world.says(ORGANISER, text)
        for label in labels:
            if label == "Да, закрыть собрание":
                await confirm_results(world)  # the one action of a second person
                await world.presses(ORGANISER, label)  # the results have arrived below it
                continue
            assert label in world.labels(ORGANISER), "only visible buttons of the last message"
            await world.presses(ORGANISER, label)

    assert sum(bool(action) for step in steps for action in step) == 22
    minutes = await meetings.open_minutes(world, VOTERS[0])
    assert minutes.startswith("ПРОТОКОЛ № 1")
    assert minutes.count("ВЫСТУПИЛИ") == 4
    for decision in ("Утвердить план работы", "Ввести взносы"):
        assert f"РЕШИЛИ: {decision}.\nГолосовали: «за» — 2, «против» — 0" in minutes


async def test_vote_left_open_is_shown_and_closed_from_a_later_item(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Голосовать")
    await cluster.says(ORGANISER, "Избрать председателя")
    for voter in VOTERS:
        await vote_on_motion(cluster, voter, "За")
    assert "ещё не закрыто" in await cluster.presses(ORGANISER, "Дальше")
    item = await cluster.presses(ORGANISER, "Закрыть голосование")
    assert "решение принято" in item
    assert "Пункт 2 из 3" in item
    assert "ещё не закрыто" not in item


async def test_last_note_becomes_the_decision_on_the_web(cluster: World) -> None:
    desk = await telegram_user_browser(cluster, ORGANISER)
    await desk.opens("/meetings/1/run")
    await desk.submits(desk.button("Единогласно"), typed="Избрать Орлову")
    assert "Пункт 2 из 3" in await desk.presses("Взять последнюю запись")
    await cluster.settle()
    await confirm_results(cluster)
    assert await cluster.rows("SELECT text FROM decisions") == [("Избрать Орлову",)]


async def test_current_item_is_shared_and_survives_reordering_and_restart(cluster: World) -> None:
    cluster.clock.tick(minutes=-1)  # the agenda is fixed from the announced start
    await cluster.presses(ORGANISER, "Дальше")
    cluster.telegram.press(ORGANISER, cluster.messages(ORGANISER)[-1]["message_id"], "sd:1:2")
    await cluster.settle()
    restarted = await cluster.restart()
    item = await open_meeting_controls(restarted, person=SECOND_ORGANISER)
    assert item.startswith("Пункт 3 из 3. О создании кластера")
    assert "Пункт 2 из 3. Разное" in await restarted.presses(SECOND_ORGANISER, "Предыдущий пункт")
    await restarted.app.close()


async def test_stale_and_doubled_presses_leave_the_next_item_alone(cluster: World) -> None:
    await open_meeting_controls(cluster, person=SECOND_ORGANISER)
    await press_twice(cluster, "Принять к сведению")
    message_id = cluster.messages(SECOND_ORGANISER)[-1]["message_id"]
    cluster.telegram.press(SECOND_ORGANISER, message_id, "tgn:1:1")
    await cluster.settle()
    assert "уже перешло" in cluster.alert(SECOND_ORGANISER)
    assert cluster.screen(SECOND_ORGANISER).startswith("Пункт 2 из 3")
    assert await cluster.rows("SELECT item FROM minutes_texts") == [(1,)]


@pytest.mark.parametrize("button", ["Единогласно", "Голосовать"])
@pytest.mark.parametrize("moved_by", [ORGANISER, SECOND_ORGANISER])
async def test_an_abandoned_motion_does_not_take_the_next_note(
    cluster: World, button: str, moved_by: int
) -> None:
    await cluster.presses(ORGANISER, button)
    [(item_id,)] = await cluster.rows("SELECT id FROM agenda_items WHERE number = 1")
    await dispatch_callbacks(cluster, moved_by, [forge_callback(NextItem, item_id)])
    await cluster.says(ORGANISER, "Петров просит перерыв")
    assert await cluster.rows("SELECT question FROM ballots") == [(QUESTION,)]
    assert ("перерыв" in await open_meeting_controls(cluster)) == (moved_by == ORGANISER)


@pytest.mark.parametrize("button", ["Единогласно", "Голосовать"])
async def test_a_press_outside_a_prompt_leaves_it(cluster: World, button: str) -> None:
    await cluster.presses(ORGANISER, button, "Карточка собрания", "Вести собрание")
    assert "Записано в пункт 1" in await cluster.says(ORGANISER, "Петров против взносов")
    assert await cluster.rows("SELECT question FROM ballots") == [(QUESTION,)]


async def test_typed_text_enters_no_votes(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Единогласно")
    review = await cluster.says(ORGANISER, "да", "Избрать Орлову")
    assert "Избрать Орлову\nВсем отмеченным участникам (2)" in review
    assert await cluster.rows("SELECT id FROM votes") == []
    await press_twice(cluster, "Да, единогласно")
    assert await cluster.rows("SELECT choice FROM votes") == [("for",)] * 2


async def test_voice_message_does_not_end_note_taking(cluster: World) -> None:
    cluster.telegram.send_voice(ORGANISER)
    await cluster.settle()
    assert "Записано в пункт 1" in await cluster.says(ORGANISER, "Выступила Петрова")


async def test_undo_removes_only_its_own_note(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Добавить запись")
    receipt = await cluster.says(ORGANISER, "Первая запись", "Вторая\nзапись")
    assert receipt == "Записано в пункт 1: Открытие собрания"
    await press_twice(cluster, "Отменить запись")
    assert cluster.screen(ORGANISER).endswith("ВЫСТУПИЛИ:\nПервая запись.")


async def test_members_and_forgotten_meetings_take_no_notes(cluster: World) -> None:
    await cluster.says(VOTERS[0], "Не слышно докладчика")
    cluster.clock.tick(days=1)
    await cluster.says(ORGANISER, "Коллеги, напоминаю о взносах")
    assert await cluster.rows("SELECT text FROM minutes_texts") == []


async def test_prepared_motion_is_shown_and_adopted_once(cluster: World) -> None:
    assert QUESTION in await cluster.presses(ORGANISER, "Дальше", "Единогласно")
    before = len(cluster.messages(VOTERS[0]))
    await press_twice(cluster, "Да, единогласно")
    assert await cluster.rows("SELECT choice, ground FROM votes") == [("for", "hand")] * 2
    await confirm_results(cluster)
    assert await cluster.rows("SELECT COUNT(*) FROM decisions") == [(1,)]
    notices = str(meetings.message_texts(cluster, VOTERS[0])[before:])
    assert "решение принято" in notices
    assert "Открыто голосование" not in notices


async def test_unanimous_decision_needs_a_quorum_and_keeps_its_wording(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Единогласно")
    await cluster.says(ORGANISER, "Избрать председателя")
    await open_meeting_controls(cluster, person=SECOND_ORGANISER)
    await cluster.presses(SECOND_ORGANISER, "Регистрация", "Снять отметку", "Снять отметку")
    item = await cluster.presses(ORGANISER, "Да, единогласно")
    assert "нет кворума" in item
    assert "Предложение: Избрать председателя" in item
    assert "Единогласно" not in await cluster.all_labels(ORGANISER)
    assert await cluster.rows("SELECT id FROM votes") == []


async def test_unanimous_decision_on_a_late_item_needs_a_reason(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Другой пункт", "Добавить вопрос")
    await cluster.says(ORGANISER, "О бюджете")
    await cluster.presses(ORGANISER, "Добавить в повестку")
    await go_to_item(cluster, "О бюджете")
    await cluster.presses(ORGANISER, "Единогласно")
    await cluster.says(ORGANISER, "Утвердить бюджет")
    assert "Почему собрание решает" in await cluster.presses(ORGANISER, "Да, единогласно")
    assert "«за» — 2, предварительно — решение принято" in await cluster.says(
        ORGANISER, "Все участники согласны"
    )


async def test_text_is_a_note_only_on_the_item_screen(cluster: World) -> None:
    await cluster.says(SECOND_ORGANISER, "спасибо", "Единогласно")
    await cluster.presses(ORGANISER, "Регистрация")
    await cluster.says(ORGANISER, "имплант")
    assert [label for label in cluster.labels(ORGANISER) if "отметку" in label] == [
        "Снять отметку: ООО «Обь-Имплант»"
    ]
    await cluster.says(ORGANISER, "Полимер", "когда собрание?")
    await open_meeting_controls(cluster)
    await cluster.says(ORGANISER, "Собрания", "спасибо")
    assert await cluster.rows("SELECT text FROM minutes_texts") == []

    await open_meeting_controls(cluster)
    restarted = await cluster.restart()
    assert "Записано в пункт 1" in await restarted.says(ORGANISER, "Иванов возражал")
    await restarted.app.close()


async def test_web_note_is_saved_by_any_button_of_the_item(cluster: World) -> None:
    desk = await telegram_user_browser(cluster, ORGANISER)
    await desk.opens("/meetings/1/run")
    save = desk.button("Добавить запись")
    for _ in range(2):
        assert "Участники." in await desk.submits(save, typed="Участники")
    assert "Пункт 2 из 3" in await desk.submits(desk.button("Принять к сведению"), typed="Вторая")
    stale = desk.button("Дальше")
    await desk.submits(desk.button("Регистрация"), typed="Третья")
    await go_to_item(cluster, "Разное")
    assert "уже перешло" in await desk.submits(stale, typed="Четвёртая")
    notes = "SELECT item, text FROM minutes_texts WHERE part = 'spoke' ORDER BY id"
    assert dict(await cluster.rows(notes)) == {1: "Участники\nВторая", 2: "Третья\nЧетвёртая"}


async def test_refused_web_note_stays_in_its_field_and_holds_the_item(cluster: World) -> None:
    desk = await telegram_user_browser(cluster, ORGANISER)
    await desk.opens("/meetings/1/run")
    await desk.submits(desk.button("Добавить запись"), typed="а" * 3990)
    assert "Пункт 1 из 3" in await desk.submits(desk.button("Дальше"), typed="Не поместилось")
    assert "Не поместилось</textarea>" in desk.html


async def test_complete_show_of_hands_is_closed_there(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Дальше", "Голосовать", "Голоса из зала")
    assert "Закрыть голосование" not in cluster.labels(ORGANISER)
    item = await cluster.presses(
        ORGANISER, "Остальные (2): «За»", "Да, внести голоса", "Закрыть голосование"
    )
    assert "Пункт 3 из 3" in item


async def test_older_button_adds_no_decision_while_the_item_is_voted_on(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Голосовать")
    await cluster.says(ORGANISER, "Избрать председателя")
    await dispatch_callbacks(cluster, ORGANISER, [forge_callback(StartUnanimousMotion, 1)])
    await cluster.says(ORGANISER, "Избрать секретаря")
    await cluster.presses(ORGANISER, "Да, единогласно")
    assert "уже идёт голосование" in cluster.alert(ORGANISER)
    assert not await cluster.rows("SELECT id FROM ballots WHERE question = 'Избрать секретаря'")


async def test_no_other_outcome_is_recorded_while_the_item_is_voted_on(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Дальше")
    [(item_id, ballot_id)] = await cluster.rows(
        "SELECT i.id, b.id FROM agenda_items i, ballots b WHERE i.number = 2"
    )
    await cluster.presses(ORGANISER, "Другое предложение")
    await cluster.says(ORGANISER, "Избрать председателя")
    older_buttons = [
        MarkItemNoted(1, int(str(item_id))),
        AdoptUnanimously(int(str(ballot_id)), 1),
        StartEditNotes(1, 2, NotesSection.RESOLVED),
        *(SetItemOutcome(1, 2, outcome) for outcome in ItemOutcome),
    ]
    payloads = list(map(cluster.app.context.renderer.codec.encode, older_buttons))
    for alert, _ in await dispatch_callbacks(cluster, ORGANISER, payloads):
        assert "уже идёт голосование" in alert
    assert await cluster.rows("SELECT text FROM minutes_texts") == []
    assert await cluster.rows("SELECT id FROM votes") == []
    await open_meeting_controls(cluster)
    assert "Записано в пункт 2" in await cluster.says(ORGANISER, "Иванов возражал")
    await cluster.presses(ORGANISER, "Открыть пункт", "Исправить записи")
    assert not {"Решили", "Принять к сведению"} & set(await cluster.all_labels(ORGANISER))


async def test_text_that_is_not_understood_leaves_the_screen_usable(cluster: World) -> None:
    await put_to_vote(cluster)
    await cluster.presses(VOTERS[0], "Против")
    assert "ничего не изменило" in await cluster.says(VOTERS[0], "да")
    assert "нажмите кнопку" in await cluster.says(VOTERS[0], "ок")
    assert await cluster.rows("SELECT id FROM votes") == []
    await cluster.presses(VOTERS[0], "Подтвердить голос")
    assert await cluster.rows("SELECT choice FROM votes") == [("against",)]
