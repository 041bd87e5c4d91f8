"""The group's cards and posts, and their buttons."""

from __future__ import annotations

import json
import re
from itertools import pairwise

import pytest

from bot.features.assembly.models import Ballot, Meeting, Rsvp
from bot.features.assembly.operations.ballots import cancel_ballot
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.groups.posts import POSTS
from bot.features.meetings.attendance.callbacks import RecordRsvp
from bot.features.polls.callbacks import ClosePoll
from bot.framework.screen import Marker
from bot.runtime.delivery import outbox
from tests.support.labels import ru
from tests.support.steps import absentee, assembly, roadmap
from tests.support.steps.announcements import ANNA, BORIS, ORGANISER
from tests.support.steps.callbacks import press
from tests.support.steps.groups import TITLE, list_messages, list_posts, press_in_group
from tests.support.steps.meetings import call_meeting, cancel_meeting, edit_meeting, open_meeting
from tests.support.steps.polls import edit_poll, send_date_poll, send_poll
from tests.support.steps.records import (
    ANNAS_ORGANISATION,
    ANNOUNCEMENT_TEXT,
    BORISS_ORGANISATION,
    announce,
    edit,
    edit_fields,
    list_person,
    wait,
)
from tests.support.steps.roadmap import MARK_DONE
from tests.support.users import STRANGER
from tests.support.world import World

IN_GROUP = (ru("label-announcement_groups"), TITLE, ru("form-complete"))
RSVPS = "SELECT rsvp FROM seats WHERE rsvp IS NOT NULL"
SECRET = {ru("label-ballot_procedure"): ru("ballot-procedure-secret")}


def list_labels(world: World, group: int) -> list[str]:
    return [button["text"] for row in list_messages(world, group)[-1]["buttons"] for button in row]


@pytest.mark.essential
async def test_an_rsvp_is_a_pop_up_and_the_card_counts_it(cluster: World, group: int) -> None:
    await call_meeting(cluster)
    await wait(cluster)
    private = cluster.messages(ANNA)
    pop_up = await press_in_group(cluster, group, ANNA, ru("rsvp-coming"))
    assert pop_up == f"Ответ записан: {ANNAS_ORGANISATION} — «Буду очно»."
    await cluster.presses(BORIS, ru("rsvp-online"))
    await wait(cluster)
    await wait(cluster)
    [card] = list_posts(cluster, group)
    assert "Ответили 2 организации из 2" in card
    assert "Для кворума достаточно" in card
    assert len(cluster.messages(ANNA)) == len(private)
    assert ru("rsvp-receipt-coming") in cluster.screen(ANNA)

    await wait(cluster, days=14)
    assert list_labels(cluster, group) == [ru("group-open")]


async def test_a_chat_is_edited_at_most_once_in_ten_seconds(
    cluster: World, group: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    await call_meeting(cluster)
    await send_date_poll(cluster)
    await wait(cluster)
    monkeypatch.setattr(outbox, "MAX_RATE_LIMIT_WAIT_SECONDS", 0)  # only `tick` passes time
    cluster.telegram.rate_limits.enabled = True
    for second in range(60):
        if second < 30:
            label = (ru("rsvp-coming"), "11 марта", ru("rsvp-not_coming"))[second % 3]
            await press_in_group(cluster, group, (ANNA, BORIS)[second % 2], label)
        cluster.clock.tick(seconds=1)
        await cluster.settle()
    calls = [call for call in cluster.telegram.log if call.params.get("chat_id") == str(group)]
    edited_at = [call.time.timestamp() for call in calls if call.method == "editMessageText"]
    assert len(edited_at) > 2
    assert all(later - earlier >= 10 for earlier, later in pairwise(edited_at))
    shown = list_posts(cluster, group)
    assert all(call.status != 429 for call in cluster.telegram.log)
    assert "Пока никто с правом голоса не обещал быть" in shown[0]
    assert "Ответили 2 организации из 2" in shown[1]


async def test_a_correction_cancellation_and_deletion_reach_the_card(
    cluster: World, group: int
) -> None:
    await call_meeting(cluster, title="Ошибка")
    await call_meeting(cluster)
    await wait(cluster)
    await open_meeting(
        cluster, ORGANISER, ru("record-delete"), ru("record-delete-yes"), title="Ошибка"
    )
    await edit_meeting(cluster, ru("label-meeting_place"), "Дом учёных")
    await wait(cluster, minutes=11)
    [card] = list_posts(cluster, group)
    assert "Дом учёных" in card
    await press_in_group(cluster, group, ANNA, ru("rsvp-coming"))
    await cancel_meeting(cluster)
    await wait(cluster, seconds=10)
    card, cancellation = list_posts(cluster, group)
    assert cancellation == card
    assert card.startswith("Собрание отменено")
    assert "Зал занят" not in card


async def test_those_who_cannot_answer_at_once_go_on_in_private(cluster: World, group: int) -> None:
    await list_person(cluster, ANNA, BORISS_ORGANISATION)
    await call_meeting(cluster)
    await wait(cluster)
    before = list_messages(cluster, group)
    for person in (ANNA, ORGANISER):
        assert "meet.example.org" in await press_in_group(cluster, group, person, ru("rsvp-coming"))
    await press_in_group(cluster, group, STRANGER, ru("rsvp-coming"))
    refusal = await cluster.presses_keys(STRANGER, "consent-agree")
    assert "только участникам" in refusal
    assert "Общее собрание" not in refusal
    await wait(cluster)
    assert (await cluster.rows(RSVPS), list_messages(cluster, group)) == ([], before)


async def test_forged_presses_act_for_nobody_else(cluster: World, group: int) -> None:
    await call_meeting(cluster)
    await send_poll(cluster)
    await wait(cluster)
    before = list_messages(cluster, group)
    forged = [RecordRsvp(1, Rsvp.COMING, acting_for=1), ClosePoll(1), RecordRsvp(9, Rsvp.COMING)]
    payloads = [await cluster.button_data(ORGANISER, each) for each in forged]
    for person in (ORGANISER, STRANGER):
        for data in [*payloads, "nonsense"]:
            query = cluster.telegram.press(person, before[-1]["message_id"], data, chat_id=group)
            await cluster.settle()
            assert cluster.telegram.callback_answer(query)
    await wait(cluster)
    assert (await cluster.rows(RSVPS), list_messages(cluster, group)) == ([], before)


async def test_a_poll_is_answered_and_its_result_is_a_post(cluster: World, group: int) -> None:
    await send_date_poll(cluster)
    await wait(cluster)
    assert "Ответ записан" in await press_in_group(cluster, group, ANNA, "11 марта")
    assert "снят" in await press_in_group(cluster, group, ANNA, "11 марта")
    await press_in_group(cluster, group, BORIS, "10 марта")
    await press(cluster, ORGANISER, ClosePoll(1))
    assert "закрыт" in await press_in_group(cluster, group, ANNA, "11 марта")
    await wait(cluster)
    await wait(cluster)
    card, result = list_posts(cluster, group)
    assert "Ответила 1 организация из 2" in card
    assert "набрал вариант «вт, 10 марта" in result


async def test_a_vote_is_cast_in_private_and_its_result_is_a_post(
    cluster: World, group: int
) -> None:
    vote = await absentee.send_vote(cluster)
    await wait(cluster)
    assert absentee.QUESTION in await press_in_group(cluster, group, ANNA, ru("group-vote"))
    await cluster.presses(ANNA, ru("ballot-choice-for"))
    await wait(cluster)
    [card] = list_posts(cluster, group)
    assert "Проголосовала 1 организация из 2" in card
    await cluster.presses(BORIS, ru("ballot-choice-for"))
    await absentee.reach_deadline(cluster, vote)
    await wait(cluster)
    await wait(cluster)
    card, result = list_posts(cluster, group)
    assert "Голосование завершено" in card
    assert re.search(r"(?i)рекомендация принята\nза\W+2", result), result


async def test_results_of_a_hall_are_posted_once_they_are_signed(
    cluster: World, group: int
) -> None:
    await call_meeting(cluster)
    await wait(cluster, days=14)
    meeting = await assembly.as_person(cluster, ORGANISER, lambda r: r.store.meetings.get(1))
    ballot = await hold_ballot(cluster, meeting)
    assert list_posts(cluster, group, "Итоги") == []
    await assembly.finalise(cluster, ballot)
    await wait(cluster)
    [result] = list_posts(cluster, group, "Итоги собрания")
    assert ballot.question in result


async def hold_ballot(world: World, meeting: Meeting) -> Ballot:
    """Vote by a show of hands, and close the meeting."""
    await assembly.check_in(world, meeting)
    ballot = await assembly.add_ballot(world, meeting)
    ballot = await assembly.close_ballot(
        world, await assembly.enter_hands(world, ballot, {1: "for", 2: "for"})
    )
    await assembly.as_person(world, ORGANISER, lambda request: close_meeting(request, meeting))
    await wait(world)
    return ballot


async def test_an_announcement_is_posted_acknowledged_corrected_and_taken_out(
    cluster: World, group: int
) -> None:
    await announce(cluster, ru("label-announcement_confirm"))
    assert list_posts(cluster, group) == []
    await edit(cluster, *IN_GROUP)
    assert list_posts(cluster, group)[0].startswith(ANNOUNCEMENT_TEXT)
    assert "Прочтение отмечено" in await press_in_group(
        cluster, group, ANNA, ru("announcement-acknowledge")
    )
    await edit(cluster, ru("record-save-and-tell"), text="Собрание в субботу.")
    await wait(cluster, minutes=10)
    [post] = list_posts(cluster, group)
    assert post.startswith("Собрание в субботу.")
    await edit(cluster, ru("label-announcement_groups"), TITLE, ru("pick-none"))
    assert list_posts(cluster, group) == []


async def reach_milestone(world: World) -> None:
    await roadmap.add_item(
        world, "Устав готов", ANNAS_ORGANISATION, "01.04.2026", ru("phase-initiation")
    )
    await world.presses(ORGANISER, *MARK_DONE)
    await wait(world, days=1)


async def test_a_reached_milestone_is_posted_with_the_members_news(
    cluster: World, group: int
) -> None:
    await reach_milestone(cluster)
    assert list_posts(cluster, group) == ["Пункт дорожной карты выполнен\nУстав готов"]
    await cluster.presses(ORGANISER, ru("action-reopen"))
    await wait(cluster)
    assert list_posts(cluster, group) == []


async def test_milestones_of_one_week_make_one_post_and_their_lateness_none(
    cluster: World, group: int
) -> None:
    for title in ("Каталог", "Сайт www.example.org/draft"):
        await roadmap.add_item(cluster, title, roadmap.NOBODY, "12.03.2026", ru("phase-initiation"))
    await roadmap.list_messages_of_days(cluster, 14)
    [post] = list_posts(cluster, group)
    assert post.startswith("Приближаются сроки по дорожной карте")
    assert "• Каталог\nСрок — 12 марта" in post
    assert "example" not in post
    assert "Каталог" in await press_in_group(cluster, group, BORIS, ru("roadmap-show"))


async def test_a_milestones_post_never_shows_a_new_date_and_goes_with_it(
    cluster: World, group: int
) -> None:
    await roadmap.add_item(cluster, "Каталог", roadmap.NOBODY, "06.03.2026", ru("phase-initiation"))
    await wait(cluster, days=1)
    posted = list_posts(cluster, group)
    await edit_fields(cluster, ORGANISER, {ru("label-action_due"): "20.04.2026"})
    await wait(cluster, days=1)
    assert list_posts(cluster, group) == posted != []

    await cluster.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    await wait(cluster)
    assert list_posts(cluster, group) == []


@pytest.mark.parametrize(
    ("typed", "posted"),
    [
        ("Zoom https://zoom.us/j/123?pwd=abc", "Zoom …"),
        ("Звонить 8 (383) 222-33-44", "Звонить …"),
        ("К @ivan_petrov, 913-123-45-67", "К … …"),
        ("845 1234 5678, код доступа 4321", "…, …"),
        ("Смета 1 500 000 000 на 2026-2030", "Смета 1 500 000 000 на 2026-2030"),
        ("Код проекта", "Код проекта"),
    ],
)
async def test_typed_contacts_and_codes_are_left_out(
    cluster: World, group: int, typed: str, posted: str
) -> None:
    await send_poll(cluster, f"Как?\n{typed}\nИначе")
    await wait(cluster)
    assert list_labels(cluster, group)[0] == posted
    await press_in_group(cluster, group, ANNA, posted)
    await press(cluster, ORGANISER, ClosePoll(1))
    await wait(cluster)
    await wait(cluster)
    assert list_posts(cluster, group, f"набрал вариант «{posted}»")


async def test_questions_keep_their_numbers_when_one_is_withdrawn(
    cluster: World, group: int
) -> None:
    vote = await absentee.send_vote(cluster, "1. Утвердить смету\n2. Принять устав")
    await assembly.as_person(
        cluster, ORGANISER, lambda request: cancel_ballot(request, vote.ballots[0], "Ошибка")
    )
    await wait(cluster)
    assert list_posts(cluster, group, "1. Голосование по вопросу отменено.\n2. Принять устав")


async def test_nothing_personal_is_ever_posted(cluster: World, group: int) -> None:
    """Take every type on the allow-list through its life, and read all that the group was sent."""
    contacts = "тел. +7 913 000-11-22, anna@example.org, zoom.us/j/77"
    await call_meeting(cluster, agenda=f"Бюджет ({contacts}) — Иван Докладчиков", guests="Гость Г.")
    await send_poll(cluster)
    await announce(cluster, *IN_GROUP, ru("label-announcement_confirm"))
    votes = [
        await absentee.send_vote(cluster, question, fields)
        for question, fields in (("Тайный вопрос", SECRET), ("Открытый вопрос", {}))
    ]
    await wait(cluster)
    await wait(cluster)
    running = list_posts(cluster, group, "Тайный вопрос")
    for label in (ru("rsvp-online"), "В парке", ru("announcement-acknowledge")):
        await press_in_group(cluster, group, ANNA, label)
    for vote in votes:
        await assembly.cast_vote(cluster, vote.ballots[0], ANNA, "against")
    await reach_milestone(cluster)
    await wait(cluster, minutes=1)
    assert list_posts(cluster, group, "Тайный вопрос") == running != []
    assert not re.search("(?i)против|в парке", " ".join(list_posts(cluster, group)))
    for _ in range(15):
        await wait(cluster, days=1)

    sent = await cluster.rows(
        "SELECT subject_type, kind FROM outbox WHERE person_id IN (SELECT id FROM group_chats)"
    )
    assert {subject for subject, _ in sent} == set(POSTS)
    assert {kind for _, kind in sent} == {"group card", "group result", "notice replacement"}
    calls = [
        call.params for call in cluster.telegram.log if call.params.get("chat_id") == str(group)
    ]
    everything = json.dumps(calls, ensure_ascii=False, default=str)
    assert "Тайный вопрос" in everything
    names = await cluster.rows(
        """SELECT short_name FROM organisations
        UNION SELECT name FROM people WHERE id NOT IN (SELECT id FROM group_chats)"""
    )
    for private in (*(name for (name,) in names), "Докладчиков", "example.org", "zoom", "000-11"):
        assert private not in everything
    assert not re.search(r"[0-9A-Z]{4}-[0-9A-Z]{4}", everything)
    links = set(re.findall(r"https?://[^\s\"\\]+", everything))
    assert all(re.fullmatch(r"https://t.me/\w+(\?start=[a-z_]+-\d+)?", each) for each in links)


@pytest.mark.parametrize("text", ["буду", "А парковка есть?", "Мы выходим из кластера"])
async def test_a_reply_to_a_card_leads_to_the_private_chat(
    cluster: World, group: int, text: str
) -> None:
    await call_meeting(cluster)
    await wait(cluster)
    card_id = list_messages(cluster, group)[-1]["message_id"]
    reply = cluster.telegram.say(ANNA, text, chat_id=group, reply_to=card_id)
    await wait(cluster)
    assert list_posts(cluster, group)[-1] == ru("group-reply-in-private")
    assert list_labels(cluster, group) == [ru("group-open-private")]
    assert await cluster.rows("SELECT 1 FROM inbox_items") == []

    cluster.telegram.set_bot_status(ORGANISER, group, "administrator")
    cluster.telegram.say(BORIS, "Согласен", chat_id=group, reply_to=reply.message_id)
    await wait(cluster)
    assert list_posts(cluster, group)[-1] == "Согласен"


async def test_a_new_date_gets_one_short_post(cluster: World, group: int) -> None:
    await call_meeting(cluster)
    await wait(cluster)
    for day in ("20", "23"):
        await edit_meeting(cluster, ru("label-meeting_start"), "19.03.2026 15:00")
        await edit_meeting(cluster, ru("label-meeting_start"), f"{day}.03.2026 15:00")
        newest_id = list_messages(cluster, group)[-1]["message_id"]
        await wait(cluster, minutes=11)
        await wait(cluster, seconds=10)
        card, post = list_posts(cluster, group)
        assert f"{day} марта" in card
        assert post.startswith("Новое время: ")
        assert f"{day} марта" in post
        assert list_messages(cluster, group)[-1]["message_id"] > newest_id


async def test_a_date_that_is_changed_back_gets_no_post(cluster: World, group: int) -> None:
    await call_meeting(cluster, when="18.03.2026 15:00")
    await wait(cluster)
    for day in ("19", "18"):
        await edit_meeting(cluster, ru("label-meeting_start"), f"{day}.03.2026 15:00")
    await wait(cluster, minutes=11)
    assert len(list_posts(cluster, group)) == 1


@pytest.mark.parametrize("kind", ["poll", "vote"])
async def test_a_new_deadline_gets_a_short_post(cluster: World, group: int, kind: str) -> None:
    if kind == "poll":
        await send_poll(cluster)
    else:
        await absentee.send_vote(cluster)
    await wait(cluster)
    await edit_poll(cluster, ru("label-poll_until"), "25.03.2026 15:00")
    await wait(cluster, minutes=11)
    await wait(cluster, seconds=10)
    _card, post = list_posts(cluster, group)
    assert post.startswith("Новый срок")
    assert "25 марта" in post


@pytest.mark.parametrize(
    ("field", "answer", "shown"),
    [
        ("label-meeting_place", "Дом учёных", "Дом учёных"),
        ("label-meeting_start", "20.03.2026 15:00", "20 марта"),
        ("label-meeting_start", "20.03.2030 15:00", "2030"),
    ],
)
async def test_a_deleted_card_is_posted_anew_after_an_edit(
    cluster: World, group: int, field: str, answer: str, shown: str
) -> None:
    await call_meeting(cluster)
    await wait(cluster)
    card_id = list_messages(cluster, group)[-1]["message_id"]
    cluster.telegram.delete(ORGANISER, card_id, chat_id=group)
    await edit_meeting(cluster, ru(field), answer)
    await wait(cluster)
    await wait(cluster, minutes=11)
    [card] = list_posts(cluster, group)
    assert shown in card
    assert "Ответ" in card


async def test_a_long_post_has_its_marker_and_nothing_folded(cluster: World, group: int) -> None:
    await call_meeting(cluster, agenda="\n".join(f"{'Вопрос ' * 20}{n}" for n in range(10)))
    await wait(cluster)
    post = cluster.telegram.data.messages[list_messages(cluster, group)[-1]["message_id"]]
    assert post.text.startswith(Marker.MEETING)
    assert "\n10. " in post.text
    assert "expandable_blockquote" not in {entity["type"] for entity in post.entities}
