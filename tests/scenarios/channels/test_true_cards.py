"""The older messages of a chat follow their records, without a press or a new message."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.channels.telegram.sender import TelegramSender
from bot.features.absentee import services as absentee
from bot.features.announcements.callbacks import ShowAnnouncement
from bot.features.assembly.callbacks import (
    NextRoundInHall,
    ShowAgendaItem,
    ShowAttendance,
    ShowBallot,
    ShowHands,
)
from bot.features.assembly.models import Body, Procedure, Threshold, VotingTerms
from bot.features.assembly.operations import ballots, meetings, votes
from bot.features.ballots.sending_to_phones import send_ballot
from bot.features.bodies import services as bodies
from bot.features.meetings import keys
from bot.features.people.callbacks import ShowOrganisation
from bot.features.people.listings import services as listings
from bot.features.people.listings.forms import PHONE
from bot.features.people.members import members_have_changed
from bot.features.people.models import PowerOfAttorney
from bot.features.polls import services as polls
from bot.features.polls.callbacks import ShowPollAnswers
from bot.features.roadmap import lifecycle
from bot.framework.records import access, copies, editing, responses
from bot.framework.records.callbacks import RemindByHand, RemoveRecord
from bot.framework.records.models import Subject
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from tests.support.labels import ru, ticked
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import name_of
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import reach_deadline, send_vote
from tests.support.steps.announcements import correct_announcement, send_announcement
from tests.support.steps.callbacks import press, press_forged
from tests.support.steps.live_cards import advance_time
from tests.support.steps.meetings import call_meeting, edit_meeting
from tests.support.steps.minutes import issue_minutes, open_minutes, person_id, sign_minutes
from tests.support.steps.people import add_by_name, as_organiser
from tests.support.steps.polls import edit_poll, send_date_poll, send_poll
from tests.support.steps.roadmap import HEAD, create_roadmap
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.steps.voting import TRACKING_CODE
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.world import World

BEN, COLLEAGUE, OTHER = 502, 602, 503
FOR, AGAINST = ru("ballot-choice-for"), ru("ballot-choice-against")
ANNOUNCEMENT = Subject("announcement", 1)


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    await add_representative(world, 2, COLLEAGUE)
    return world


def list_all_labels(world: World, person: int) -> list[str]:
    """Return the labels of the buttons in the whole chat."""
    labels = []
    for message in world.messages(person):
        for row in message["buttons"]:
            labels += [button["text"] for button in row]
    return labels


async def name_colleague(world: World) -> None:
    await world.execute(
        "UPDATE people SET name = 'Борис Заречный'"
        " WHERE id IN (SELECT person_id FROM identities WHERE address = '602')"
    )


async def test_a_colleagues_vote_shows_only_in_that_organisation(cluster):
    await send_vote(cluster)
    count = len(cluster.messages(BEN))
    others = cluster.messages(OTHER)
    await cluster.presses(COLLEAGUE, AGAINST)
    assert ticked(AGAINST) in cluster.labels(BEN)
    assert len(cluster.messages(BEN)) == count
    assert cluster.messages(OTHER) == others


async def test_the_close_shows_the_counted_vote_with_one_edit_for_each_card(cluster, monkeypatch):
    edited = []
    edit_text = TelegramSender.edit_text

    async def record_edit(sender, chat_id, message_id, rendered):
        edited.append((chat_id, message_id))
        await edit_text(sender, chat_id, message_id, rendered)

    vote = await send_vote(cluster)
    index = len(cluster.messages(BEN)) - 1
    [code] = TRACKING_CODE.findall(await cluster.presses(COLLEAGUE, AGAINST))
    monkeypatch.setattr(TelegramSender, "edit_text", record_edit)
    await reach_deadline(cluster, vote)

    assert "Голосование завершено" in cluster.messages(BEN)[index]["text"]
    assert code in cluster.messages(BEN)[index]["text"]
    assert len(edited) == len(set(edited))
    for person in (BEN, COLLEAGUE, OTHER):
        assert FOR not in list_all_labels(cluster, person)


async def test_an_edit_that_ends_while_the_next_pass_reads_is_not_repeated(cluster, monkeypatch):
    updater = cluster.app.live_card_updater
    read = cluster.app.database.read
    has_read = asyncio.Event()
    test_task = asyncio.current_task()
    edited = []

    async def edit_slowly(_sender, _chat_id, message_id, _rendered):
        await has_read.wait()
        edited.append(message_id)

    async def read_slowly(unit):
        result = await read(unit)
        if asyncio.current_task() is test_task:
            has_read.set()
            await asyncio.gather(*updater._refresh_tasks.values())
        return result

    await send_vote(cluster)
    await cluster.execute("UPDATE cards SET digest = '', due_at = shown_at")
    monkeypatch.setattr(TelegramSender, "edit_text", edit_slowly)
    await updater._run_once()
    monkeypatch.setattr(cluster.app.database, "read", read_slowly)
    await updater.refresh_due_cards()
    assert len(edited) == len(set(edited)) > 0


async def test_a_failed_edit_is_tried_again(cluster, monkeypatch):
    async def fail(*_arguments: object):
        raise DeliveryError(SendFailure(SendOutcome.NOT_SENT))

    vote = await send_vote(cluster)
    with monkeypatch.context() as patch:
        patch.setattr(TelegramSender, "edit_text", fail)
        await reach_deadline(cluster, vote)
    assert FOR in list_all_labels(cluster, BEN)
    await advance_time(cluster, seconds=5)
    assert FOR not in list_all_labels(cluster, BEN)


async def test_a_cancelled_result_and_its_minutes_say_so_and_cannot_be_signed(cluster):
    vote = await send_vote(cluster)
    await cluster.presses(BEN, FOR)
    await assembly.enter_hands(cluster, vote.ballots[0], {2: "for", 3: "for"})
    await reach_deadline(cluster, vote)
    await advance_time(cluster, days=3)
    await issue_minutes(cluster, vote)
    [signer] = [
        each for each in (BEN, COLLEAGUE, OTHER, 504) if ru("minutes-sign") in cluster.labels(each)
    ]
    await open_minutes(cluster, vote, signer)

    await as_organiser(
        cluster, lambda r: ballots.cancel_ballot(r, r.store.ballots.get(1), "Ошибка")
    )
    await cluster.settle()

    assert str(cluster.messages(BEN)).count("из этого сообщения отменён") == 2
    assert vote.title in cluster.screen(BEN)
    assert ru("minutes-sign") not in list_all_labels(cluster, signer)


async def test_a_reminder_shrinks_the_notice_and_is_corrected_in_its_place(cluster):
    await send_announcement(cluster, "Взнос\nСчёт 111-А")
    due_at = cluster.clock.now() + timedelta(days=9)
    await as_organiser(cluster, lambda request: responses.ask(request, ANNOUNCEMENT, [1], due_at))
    await press(cluster, ORGANISER, RemindByHand.of(ANNOUNCEMENT))
    assert "ниже" in cluster.messages(BEN)[-2]["text"]

    await press(cluster, ORGANISER, ShowAnnouncement(1))
    await correct_announcement(cluster, "Взнос\nСчёт 222-Б")

    assert "222-Б" in cluster.screen(BEN)
    assert "111-А" not in str(cluster.messages(BEN))


async def test_earlier_list_of_replies_loses_an_organisation_that_leaves_the_body(cluster):
    """Nobody there has the notice, so no recall redraws the meeting's cards."""
    await add_by_name(cluster, "ООО «Тихая»")
    council = Body(name="Совет", member_ids=(1, 2, 3, 4), has_chosen_force=True)
    body_id = await as_organiser(cluster, lambda request: bodies.add(request, council))
    await call_meeting(cluster)
    await cluster.execute(f"UPDATE meetings SET body_id = {body_id}")
    for _ in range(2):
        await press(cluster, ORGANISER, ShowAttendance(1))
    assert str(cluster.messages(ORGANISER)).count("4 без ответа") == 2

    def leave(request):
        old = request.store.bodies.get(body_id)
        bodies.save(request, old, replace(old, member_ids=(1, 2, 3)))

    await as_organiser(cluster, leave)
    await advance_time(cluster, seconds=5)
    assert "4 без ответа" not in str(cluster.messages(ORGANISER))


async def test_an_opened_card_shrinks_nothing_and_goes_with_its_record(cluster):
    await send_announcement(cluster, "Взнос\nСчёт 111-А")
    await cluster.says(BEN, "/menu")
    await press(cluster, BEN, ShowAnnouncement(1))
    assert str(cluster.messages(BEN)).count("111-А") == 2

    await as_organiser(cluster, lambda r: editing.delete_record(r, access.load(r, ANNOUNCEMENT)))
    await cluster.settle()

    assert "111-А" not in str(cluster.messages(BEN))


async def test_after_a_move_only_one_invitation_takes_answers(cluster):
    await call_meeting(cluster)
    coming = cluster.labels(BEN)[0]
    await cluster.presses(BEN, coming)
    assert ticked(coming) in cluster.labels(COLLEAGUE)
    await edit_meeting(cluster, ru("label-meeting_place"), "Другой зал")
    await advance_time(cluster, minutes=11)
    assert ticked(coming) in cluster.labels(BEN)
    assert sum(coming in label for label in list_all_labels(cluster, BEN)) == 1


async def test_a_closed_poll_loses_its_answers(cluster):
    await send_poll(cluster)
    option = cluster.labels(BEN)[0]
    await cluster.presses(COLLEAGUE, option)
    await as_organiser(cluster, lambda r: polls.close(r, access.load(r, Subject("poll", 1))))
    await cluster.settle()
    assert {option, ticked(option)}.isdisjoint(list_all_labels(cluster, BEN))
    assert cluster.messages(BEN)[-2]["text"].endswith(f": {option}")


@pytest.mark.parametrize("send", [call_meeting, send_poll])
@pytest.mark.parametrize("has_answered", [False, True])
async def test_a_colleagues_answer_shows_with_their_name(cluster, send, has_answered):
    await name_colleague(cluster)
    await send(cluster)
    first, second, *_rest = cluster.labels(BEN)
    if has_answered:
        await cluster.presses(BEN, first)
    await cluster.presses(COLLEAGUE, second)
    assert "Заречный" in cluster.screen(BEN)
    assert ticked(second) in cluster.labels(BEN)
    assert "Заречный" not in cluster.screen(COLLEAGUE) + cluster.screen(OTHER)


async def test_the_same_vote_as_a_colleagues_changes_nothing(cluster):
    await name_colleague(cluster)
    await send_vote(cluster)
    await cluster.presses(COLLEAGUE, FOR)
    before = cluster.messages(COLLEAGUE)
    assert "Заречный" in await cluster.presses(BEN, ticked(FOR))
    assert cluster.messages(COLLEAGUE) == before


async def test_a_correction_keeps_the_old_value_when_a_colleague_answers(cluster):
    await call_meeting(cluster)
    coming = cluster.labels(BEN)[0]
    await edit_meeting(cluster, ru("label-meeting_place"), "Другой зал")
    await advance_time(cluster, minutes=11)
    news = cluster.screen(BEN).rpartition("\n\n")[0]
    await cluster.presses(COLLEAGUE, coming)
    assert ticked(coming) in cluster.labels(BEN)
    assert "Новое место" in news
    assert news in cluster.screen(BEN)


async def test_an_editors_receipt_stays_until_the_card_changes(cluster):
    await send_poll(cluster)
    await edit_poll(cluster, ru("label-poll_question"), "Где соберёмся?")
    await as_organiser(cluster, lambda request: request.redraw_cards(Subject("poll", 1)))
    await advance_time(cluster, seconds=5)
    assert ru("record-saved") in cluster.screen(ORGANISER)


async def test_a_redrawn_list_stays_on_its_page(cluster):
    await add_voters(cluster, *range(5, 14))
    await send_poll(cluster)
    await press(cluster, ORGANISER, ShowPollAnswers(1))
    second_page = await cluster.presses(ORGANISER, "→")
    await as_organiser(cluster, lambda request: request.redraw_cards(Subject("poll", 1)))
    await advance_time(cluster, seconds=5)
    assert cluster.screen(ORGANISER) == second_page


@pytest.mark.parametrize("new_line_count", [1, 300, 600])
async def test_no_part_of_a_long_announcement_keeps_the_wrong_text(cluster, new_line_count):
    async def rewrite(line: str, count: int) -> None:
        await cluster.execute(f"UPDATE announcements SET html = 'Взнос{line * count}'")
        await as_organiser(cluster, lambda request: copies.update_copies(request, ANNOUNCEMENT))
        await advance_time(cluster, seconds=5)

    await send_announcement(cluster, "Взнос")
    await rewrite("\nПлатите на счёт 111-А", 300)
    due_at = cluster.clock.now() + timedelta(days=9)
    await as_organiser(cluster, lambda request: responses.ask(request, ANNOUNCEMENT, [1], due_at))
    await press(cluster, ORGANISER, RemindByHand.of(ANNOUNCEMENT))
    await cluster.says(BEN, "/menu")
    await press(cluster, BEN, ShowAnnouncement(1))
    assert str(cluster.messages(BEN)).count("111-А") == 900

    await rewrite("\nПлатите на счёт 222-Б", new_line_count)
    assert "111-А" not in str(cluster.messages(BEN))
    assert str(cluster.messages(BEN)).count("222-Б") >= new_line_count

    await as_organiser(cluster, lambda r: editing.delete_record(r, access.load(r, ANNOUNCEMENT)))
    await advance_time(cluster, seconds=5)
    assert "222-Б" not in str(cluster.messages(BEN))


async def test_news_of_several_milestones_follows_a_correction_and_a_deletion(world):
    await create_roadmap(world)
    await advance_time(world, minutes=11)
    items = await as_organiser(world, lambda r: r.store.action_items.list_milestones())
    index = len(world.messages(HEAD)) - 1
    first, second, *_rest = [item for item in items if item.text in world.screen(HEAD)]

    await as_organiser(world, lambda r: lifecycle.save(r, replace(first, text="Снять офис")))
    await advance_time(world, seconds=5)
    assert "Снять офис" in world.messages(HEAD)[index]["text"]
    assert second.text in world.messages(HEAD)[index]["text"]

    await as_organiser(world, lambda request: editing.delete_record(request, second))
    await advance_time(world, seconds=5)
    assert second.text not in world.messages(HEAD)[index]["text"]


async def test_a_secret_votes_code_stays_and_says_that_the_ballot_was_cancelled(cluster):
    await send_vote(cluster, fields={ru("label-ballot_procedure"): ru("ballot-procedure-secret")})
    await cluster.presses(BEN, FOR, ru("ballot-confirm"))
    index = len(cluster.messages(BEN)) - 1
    [code] = TRACKING_CODE.findall(cluster.screen(BEN))
    await as_organiser(
        cluster, lambda r: ballots.cancel_ballot(r, r.store.ballots.get(1), "Ошибка")
    )
    await advance_time(cluster, seconds=5)

    assert "Ошибка" in await cluster.presses(BEN, ru("card-code-cancelled"))
    assert code in cluster.messages(BEN)[index]["text"]


async def test_a_recount_says_what_the_result_was(cluster):
    vote = await send_vote(cluster)
    index = len(cluster.messages(BEN)) - 1
    await assembly.enter_hands(cluster, vote.ballots[0], {2: "for", 3: "for"})
    await reach_deadline(cluster, vote)
    assert "Было" not in cluster.messages(BEN)[index]["text"]
    await assembly.enter_hands(cluster, vote.ballots[0], {2: "against", 3: "against"})
    await advance_time(cluster, seconds=5)
    assert "Было: Рекомендация принята · За: 2" in cluster.messages(BEN)[index]["text"]


async def test_a_meeting_is_not_offered_on_a_date_that_has_passed(cluster):
    await send_date_poll(cluster)
    await cluster.presses(BEN, cluster.labels(BEN)[0])
    poll = await as_organiser(cluster, lambda request: request.store.polls.find(1))
    await advance_time(cluster, seconds=(poll.closes_at - cluster.clock.now()).total_seconds())
    await advance_time(cluster, seconds=5)
    [call] = {
        label for label in list_all_labels(cluster, ORGANISER) if "Созвать собрание на" in label
    }
    await advance_time(cluster, days=25)
    assert call not in list_all_labels(cluster, ORGANISER)


async def test_the_items_of_a_finished_meeting_do_not_offer_to_finish_it(cluster):
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting)
    await as_organiser(cluster, lambda request: ballots.close_ballot(request, ballot))
    await press(cluster, ORGANISER, ShowAgendaItem(ballot.agenda_item_id))
    await cluster.presses(ORGANISER, cluster.labels(ORGANISER)[-1])
    assert ru("item-finish") in list_all_labels(cluster, ORGANISER)
    await as_organiser(
        cluster, lambda r: meetings.close_meeting(r, r.store.meetings.get(meeting.id))
    )
    await advance_time(cluster, seconds=5)
    assert ru("item-finish") not in list_all_labels(cluster, ORGANISER)


async def test_the_note_on_the_roll_names_a_new_organiser_at_once(cluster):
    await name_colleague(cluster)
    await send_vote(cluster)
    assert "Заречный" not in await cluster.presses(OTHER, FOR)
    colleague_id = await person_id(cluster, COLLEAGUE)
    await cluster.execute(f"UPDATE organisers SET person_id = {colleague_id} WHERE id = 1")
    assert "Заречный" in await cluster.presses(OTHER, AGAINST)


async def test_a_notice_that_has_become_a_card_of_staff_follows_the_turnout(cluster):
    await add_representative(cluster, 3, COLLEAGUE)
    colleague_id = await person_id(cluster, COLLEAGUE)
    await cluster.execute(f"INSERT INTO organisers (person_id, since) VALUES ({colleague_id}, 0)")
    await send_vote(cluster)
    for voter in (BEN, OTHER, OTHER + 1):
        await cluster.presses(voter, FOR)
        await advance_time(cluster, seconds=5)
    assert "Проголосовали 3 из" in cluster.screen(COLLEAGUE)


async def test_a_result_and_its_minutes_keep_every_remark(cluster):
    vote = await send_vote(cluster)
    await cluster.presses(BEN, FOR)
    await assembly.enter_hands(cluster, vote.ballots[0], {2: "for", 3: "for"})
    await reach_deadline(cluster, vote)
    await advance_time(cluster, days=3)
    await issue_minutes(cluster, vote)

    def correct_and_cancel(request):
        ballots.save_wording(request, replace(request.store.ballots.get(1), correction="На 2027"))
        meetings.cancel_meeting(request, request.store.meetings.get(vote.id), "Ошибка")

    await as_organiser(cluster, correct_and_cancel)
    await advance_time(cluster, seconds=5)
    for key in ("card-wording-corrected", "card-result-cancelled", "card-minutes-void"):
        assert ru(key).removeprefix("⚠️ ") in str(cluster.messages(BEN))


async def test_opened_minutes_lose_their_sign_button_when_the_meeting_is_cancelled(world):
    await samples.add_members(world)
    meeting = await samples.hold_meeting(world, "О смете")
    await issue_minutes(world, meeting)
    await open_minutes(world, meeting, samples.CHAIR + 1)
    assert ru("minutes-sign") in world.labels(samples.CHAIR + 1)

    def cancel(request):
        meetings.cancel_meeting(request, request.store.meetings.get(meeting.id), "Ошибка")

    await as_organiser(world, cancel)
    await advance_time(world, seconds=5)
    assert ru("minutes-sign") not in world.labels(samples.CHAIR + 1)


@pytest.mark.parametrize("office", ["chair", "secretary"])
async def test_replaced_officer_loses_the_buttons_that_run_a_ballot(world, office):
    await samples.add_members(world)
    officer = samples.CHAIR
    fields = {f"{office}_id": await person_id(world, officer)}
    meeting = await assembly.add_meeting(world, "О смете", **fields)
    await assembly.check_in(world, meeting)
    ballot = await assembly.add_ballot(world, meeting, is_open=False)
    await press(world, officer, ShowHands(ballot.id))
    await advance_time(world, seconds=5)
    assert ru("hall-vote") in list_all_labels(world, officer)

    answers = {f"meeting_{office}": str(await person_id(world, officer + 1))}
    await as_organiser(world, lambda request: editing.edit_record(request, meeting, answers))
    await advance_time(world, seconds=5)
    assert ru("hall-vote") not in list_all_labels(world, officer)


async def test_earlier_list_of_hands_follows_who_is_out_of_the_hall(cluster):
    meeting = await assembly.add_meeting(cluster, "О смете")
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting)
    await assembly.enter_hands(cluster, ballot, {1: "against"})
    await press(cluster, ORGANISER, ShowHands(ballot.id))
    await press(cluster, ORGANISER, ShowHands(ballot.id))

    async def count_messages_with(words: str) -> int:
        await advance_time(cluster, seconds=5)
        return sum(words in message["text"] for message in cluster.messages(ORGANISER))

    assert await count_messages_with("Без отметки — 2") == 2
    await as_organiser(cluster, lambda request: votes.mark_absent(request, ballot, 2))
    assert await count_messages_with("Без отметки — 1") == 2
    await as_organiser(cluster, lambda request: votes.mark_not_voting(request, ballot, [2]))
    assert await count_messages_with("Без отметки — 2") == 2


async def test_the_chairs_list_gains_a_newcomer_while_the_meeting_overruns(cluster):
    meeting = await assembly.add_meeting(cluster, chair_id=await person_id(cluster, BEN))
    await assembly.add_ballot(cluster, meeting)
    await press(cluster, BEN, ShowAttendance(meeting.id))
    await advance_time(cluster, hours=2, minutes=30)
    await add_voters(cluster, 5)
    await as_organiser(cluster, members_have_changed)
    await advance_time(cluster, seconds=5)
    assert name_of(5) in cluster.screen(BEN)


async def test_the_chairs_notice_of_a_counted_ballot_follows_its_next_round(cluster):
    meeting = await assembly.add_meeting(cluster, chair_id=await person_id(cluster, BEN))
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting, procedure=Procedure.SECRET)
    await as_organiser(cluster, lambda request: send_ballot(request, meeting, ballot))
    await advance_time(cluster, seconds=5)
    counted = await assembly.close_ballot(cluster, ballot)
    await advance_time(cluster, seconds=5)
    assert NextRoundInHall.TAG in str(cluster.messages(BEN))

    await as_organiser(cluster, lambda request: ballots.add_next_round(request, counted))
    await advance_time(cluster, seconds=5)
    assert NextRoundInHall.TAG not in str(cluster.messages(BEN))


async def test_a_prepared_ballot_cannot_be_sent_once_its_meeting_is_put_off(cluster):
    meeting = await assembly.add_meeting(cluster, chair_id=await person_id(cluster, BEN))
    ballot = await assembly.add_ballot(cluster, meeting, is_open=False)
    await press(cluster, BEN, ShowHands(ballot.id))
    await advance_time(cluster, seconds=5)
    assert ru("hall-vote") in list_all_labels(cluster, BEN)

    start = (meeting.starts_at + timedelta(hours=3)).astimezone(cluster.app.context.zone)
    answers = {keys.START: start.isoformat(), keys.END: ""}
    await as_organiser(cluster, lambda request: editing.edit_record(request, meeting, answers))
    await advance_time(cluster, seconds=5)
    assert ru("hall-vote") not in list_all_labels(cluster, BEN)


async def test_a_ballot_without_voters_cannot_be_put_to_the_vote(cluster):
    meeting = await assembly.add_meeting(cluster, "О смете")
    ballot = await assembly.add_ballot(cluster, meeting, is_open=False, left_out_ids=(1, 2, 3))
    await press(cluster, ORGANISER, ShowHands(ballot.id))
    assert ru("record-edit") in cluster.labels(ORGANISER)
    assert ru("hall-vote") not in cluster.labels(ORGANISER)


async def test_an_open_ballot_has_no_options_while_its_meeting_is_put_off(cluster):
    meeting = await assembly.add_meeting(cluster, "О смете")
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting)
    await as_organiser(cluster, lambda request: send_ballot(request, meeting, ballot))
    await cluster.settle()
    await cluster.presses(OTHER, FOR)
    assert AGAINST in list_all_labels(cluster, BEN)

    start = (meeting.starts_at + timedelta(hours=3)).astimezone(cluster.app.context.zone)
    answers = {keys.START: start.isoformat(), keys.END: ""}
    await as_organiser(cluster, lambda request: editing.edit_record(request, meeting, answers))
    await advance_time(cluster, seconds=5)
    assert AGAINST not in list_all_labels(cluster, BEN) + list_all_labels(cluster, OTHER)

    await advance_time(cluster, hours=3)
    assert AGAINST in list_all_labels(cluster, BEN)
    assert AGAINST in list_all_labels(cluster, OTHER)


@pytest.mark.parametrize("is_remote", [False, True])
async def test_an_organiser_who_lists_herself_is_offered_no_secret_vote(cluster, is_remote):
    meeting = await assembly.add_meeting(cluster, "О смете", is_remote=is_remote)
    ballot = await assembly.add_ballot(cluster, meeting, procedure=Procedure.SECRET)
    await add_representative(cluster, 3, SECOND_ORGANISER)

    def send(request):
        if is_remote:
            copies.send_notice(request, absentee.get(request, meeting.id))
        else:
            send_ballot(request, meeting, ballot)

    if not is_remote:
        await assembly.check_in(cluster, meeting)
    await as_organiser(cluster, send)
    await advance_time(cluster, seconds=5)
    assert AGAINST in list_all_labels(cluster, OTHER)
    assert AGAINST not in list_all_labels(cluster, SECOND_ORGANISER)


@pytest.mark.parametrize("stays_a_member", [False, True])
async def test_request_to_sign_loses_its_button_when_the_signer_is_removed(world, stays_a_member):
    await samples.add_members(world)
    meeting = await samples.hold_meeting(world, "О смете", present=5, chair_id=None)
    await issue_minutes(world, meeting)
    [(number, listing_id)] = await world.rows(
        "SELECT organisation_id, id FROM listings WHERE person_id = (SELECT asked_id FROM minutes)"
    )
    signer = VOTER_BASE + number
    assert ru("minutes-sign") in world.labels(signer)
    await advance_time(world, days=7)
    assert list_all_labels(world, signer).count(ru("minutes-sign")) == 2  # with the reminder

    if stays_a_member:
        await add_representative(world, 8, signer)
    await press_forged(world, ORGANISER, RemoveRecord(listing_id, "listing"))
    await world.presses(ORGANISER, "Удалить")
    await advance_time(world, seconds=5)
    assert any("5 из 8" in each["text"] for each in world.messages(signer))
    assert ru("minutes-sign") not in list_all_labels(world, signer)


async def test_request_to_sign_follows_a_power_of_attorney_that_no_form_has_edited(world):
    """A listing also gains one when its holder takes a second invitation."""
    await samples.add_members(world)
    meeting = await samples.hold_meeting(world, "О смете")
    await issue_minutes(world, meeting)
    await open_minutes(world, meeting, samples.CHAIR)
    await advance_time(world, seconds=5)
    assert ru("minutes-sign") in list_all_labels(world, samples.CHAIR)

    def add_power(request):
        [listing] = request.store.listings.list_for(3)
        details = replace(listing.details, power=PowerOfAttorney(number="17"))
        listings.add_listing(request, 3, listing.person_id, None, details)

    await as_organiser(world, add_power)
    await advance_time(world, seconds=5)
    assert ru("minutes-sign") not in list_all_labels(world, samples.CHAIR)


async def test_replaced_minutes_have_one_remark_about_the_latest_edition(world):
    async def list_remarks():
        await advance_time(world, seconds=5)
        chat = str(world.messages(samples.CHAIR))
        keys = ("card-minutes-replaced", "card-minutes-signed")
        return [key for key in keys if ru(key).removeprefix("⚠️ ") in chat]

    await samples.add_members(world)
    meeting = await samples.hold_meeting(world)
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, samples.CHAIR)
    await samples.take_notes(world, meeting, 1, decided="Собраться в марте")

    await issue_minutes(world, meeting)
    assert await list_remarks() == ["card-minutes-replaced"]
    await sign_minutes(world, meeting, samples.CHAIR)
    assert await list_remarks() == ["card-minutes-signed"]


async def test_an_organisations_card_follows_a_new_telephone(cluster):
    await press(cluster, BEN, ShowOrganisation(1))
    await as_organiser(
        cluster,
        lambda r: editing.edit_record(r, r.store.listings.get(1), {PHONE: "+79130007788"}),
    )
    await advance_time(cluster, seconds=5)
    assert "7788" in str(cluster.messages(BEN)).replace("-", "")


async def test_a_prepared_ballot_follows_new_rules_of_its_body(cluster):
    def demand_unanimity(request):
        old = request.store.bodies.get(meeting.body_id)
        bodies.save(request, old, replace(old, terms=VotingTerms(threshold=Threshold.UNANIMOUS)))

    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting, is_open=False)
    await press(cluster, ORGANISER, ShowBallot(ballot.id))
    await cluster.presses(ORGANISER, "Вести голосование")
    await as_organiser(cluster, demand_unanimity)
    await advance_time(cluster, seconds=5)
    await cluster.presses(ORGANISER, ru("hall-vote"))
    assert (await assembly.load_ballot(cluster, ballot.id)).opened_at
