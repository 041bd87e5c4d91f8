"""Adds to the demo cluster everything that a later version must be able to take over.

The work is left unfinished on purpose: ballots are open, minutes unsigned and messages unsent.

A plug-in's `tests/plugins/NAME/release.py` may define async functions, which run in this order:

* `hold_votes(activity, timing)`, for absentee votes that `timing` ends before the data are saved.
* `add_records(activity)`.
* `leave_drafts(activity)`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import cycle
from typing import TypeVar

from bot.features.absentee.callbacks import NewLegalFormBallot
from bot.features.announcements.callbacks import NewAnnouncement
from bot.features.assembly import callbacks
from bot.features.assembly.models import ABSTAIN, AGAINST, FOR, Ballot, Meeting, PaperCount, Rsvp
from bot.features.assembly.operations import attendance, ballots, votes
from bot.features.assembly.operations.roll import list_seats
from bot.features.inbox import choices as filing_choices
from bot.features.inbox.callbacks import FileItem, WriteToOrganisers
from bot.features.meetings.attendance.callbacks import RecordGuestRsvp
from bot.features.meetings.hall.callbacks import EnterHand, PutToVote, SendAnyway
from bot.features.minutes.callbacks import (
    AddMinutesScan,
    FixMinutesTypo,
    ReplaceMinutesScan,
    SignMinutes,
)
from bot.features.people.callbacks import NewListing, ShowListing
from bot.features.people.listings.services import list_person
from bot.features.people.models import ListingDetails, ListingRole
from bot.features.polls.callbacks import AnswerPoll, ClosePoll
from bot.features.roadmap.callbacks import MarkReached, NewRoadmapItem
from bot.framework.callbacks import Callback
from bot.framework.forms import engine
from bot.framework.forms.questions import MOVE_REASON, NOW, YES, to_picked
from bot.framework.forms.services import submit_draft
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.framework.request import Request
from bot.sandbox.demo import cluster as demo
from storage.store import Store
from tests.support.plugins import collect
from tests.support.records.clients import ChatClient
from tests.support.steps.assembly import as_person
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.minutes import issue_minutes
from tests.support.world import World

T = TypeVar("T")
Answers = Mapping[str, str]

SECRETARY, SECOND_SECRETARY = demo.ORGANISERS
VOTERS = tuple(demo.REPRESENTATIVE_ID_BASE + number for number in range(1, 7))
"""The Telegram accounts of the commission, which also has a member who has only an email."""
CHAIR, DISSENTER = VOTERS[:2]
PLACES = "Технопарк\nУниверситет\nКлиника"

MOTION = {"ballot_kind": "motion", "ballot_procedure": "open", "ballot_resolution": ""}
KINDS: dict[str, tuple[Answers, Sequence[str]]] = {
    "Утвердить смету": ({}, (FOR, FOR, FOR, FOR, AGAINST, ABSTAIN)),
    "Где провести форум?": ({"ballot_kind": "choice", "ballot_options": PLACES}, "AAAAAB"),
    "Где провести выставку?": ({"ballot_kind": "choice", "ballot_options": PLACES}, "AAABBC"),
    "Какую площадку предпочесть?": (
        {"ballot_kind": "ranking", "ballot_options": PLACES},
        ("ABC", "ABC", "BAC", "CAB", "AB", "BCA"),
    ),
    "Какие две площадки арендовать?": (
        {"ballot_kind": "choice", "ballot_options": PLACES, "ballot_seats": "2"},
        ("AB", "AB", "AB", "AB", "AC", "B"),
    ),
    "Избрать комитет": (
        {"ballot_kind": "election", "ballot_elected_seats": "2"},
        ("AB", "AB", "AB", "AB", "AC", "BC"),
    ),
}
"""Question -> (its answers in the form, the choices of `VOTERS`)."""
NEEDS_RUN_OFF = "Где провести выставку?"
WITHOUT_VOTES = "Перенести форум"
"""The question of the open ballot that has no vote yet."""


class Activity:
    """What the secretary and the members of a commission do in four days."""

    def __init__(self, world: World) -> None:
        self.world = world
        self.body_id = 0
        self.member_ids: list[int] = []

    async def run(self) -> None:
        await self._add_commission()
        await self._hold_counted_absentee_votes()
        signed = await self._hold_meeting("Заседание с подписанным протоколом", "open")
        await self._sign_and_reissue(signed)
        await self._replace_scan(signed)
        await self._hold_meeting("Заседание с неподписанным протоколом", "secret")
        await self._add_other_records()
        await self._open_absentee_votes()
        for add_records in collect("release", "add_records"):
            await add_records(self)
        await self._begin_meeting()
        await self._leave_drafts()
        await self._leave_queued_messages()

    async def _add_commission(self) -> None:
        participants = {each.person: each for each in demo.load_participants()}
        names = [participants[account].short_name for account in VOTERS]
        for participant in participants.values():
            if participant.id == demo.EMAIL_ONLY_PARTICIPANT:
                names.append(participant.short_name)
        organisations = await self._read(lambda store: store.organisations.list_all())
        ids = {organisation.name: organisation.id for organisation in organisations}
        self.member_ids = [ids[name] for name in names]
        self.body_id = await self._add_body("Комиссия по площадкам", self.member_ids)

    async def _add_body(self, name: str, member_ids: Sequence[int]) -> int:
        def add(request: Request) -> int:
            body_id = request.store.bodies.add(name)
            request.store.bodies.replace_members(body_id, member_ids)
            return body_id

        body_id = await as_person(self.world, SECRETARY, add)
        await self.world.choose_force()
        return body_id

    # Absentee votes

    async def _hold_counted_absentee_votes(self) -> None:
        deadline = self.world.clock.now() + timedelta(days=3)
        timing = {"absentee_open_until": deadline.isoformat()}
        first_rounds = []
        for procedure in ("open", "secret"):
            for question, (_answers, choices) in KINDS.items():
                answers = await self._ballot_answers(question, procedure)
                ballot = await self.send_vote(callbacks.NewAbsenteeVote(), answers | timing)
                await self.vote(ballot, choices)
                if question == NEEDS_RUN_OFF:
                    first_rounds.append(ballot)
        forms = {"offered_legal_forms": "1 2 3 7"}
        legal_form = await self.send_vote(NewLegalFormBallot(), forms | timing)
        await self.vote(legal_form, "AAAAAB")
        for hold_votes in collect("release", "hold_votes"):
            await hold_votes(self, timing)
        await self._hold_irregular_votes(timing)

        self.world.clock.current_time = deadline + timedelta(minutes=1)
        await self.settle()
        for ballot in first_rounds:
            await self.vote(await self.send_vote(callbacks.NextRound(ballot.id), {}), "AB")

    async def _hold_irregular_votes(self, timing: Answers) -> None:
        """Hold one with a phoned vote, one whose numbers are withheld, and a cancelled one."""
        leaves_out = {
            "ballot_question": "Одобрить сделку",
            "ballot_leaves_out": YES,
            "ballot_left_out": str(self.member_ids[5]),
            "ballot_left_out_reason": "Сторона сделки",
        }
        phoned = await self.send_vote(callbacks.NewAbsenteeVote(), {**leaves_out, **timing})
        await self.vote(phoned, [FOR])
        for organisation_id in self.member_ids[1:5]:
            await self.press(callbacks.CastVote(phoned.id, organisation_id, 0, FOR))
        secret = {"ballot_question": "Сменить название", "ballot_procedure": "secret"}
        withheld = await self.send_vote(callbacks.NewAbsenteeVote(), {**secret, **timing})
        await self.vote(withheld, [FOR])
        mistaken = {"ballot_question": "Закрыть кластер"}
        cancelled = await self.send_vote(callbacks.NewAbsenteeVote(), {**mistaken, **timing})
        await self.vote(cancelled, [AGAINST])
        remove = RemoveRecord(cancelled.meeting_id, "absentee_vote")
        await self.submit(remove, {"record_reason": "Отправлено по ошибке"})

    async def _open_absentee_votes(self) -> None:
        """Open a ballot of each kind. The one on the legal form is the demo's own."""
        for procedure in ("open", "secret"):
            for question, (_answers, choices) in KINDS.items():
                if question != NEEDS_RUN_OFF:
                    answers = await self._ballot_answers(question, procedure)
                    ballot = await self.send_vote(callbacks.NewAbsenteeVote(), answers)
                    await self.vote(ballot, choices[:2])
        of_people = {
            "ballot_kind": "election",
            "ballot_elects": "people",
            "ballot_question": "Избрать директора",
            "ballot_options": "Мария Орлова\nПавел Каменев",
            "ballot_elected_seats": "1",
        }
        await self.vote(await self.send_vote(callbacks.NewAbsenteeVote(), of_people), "AB")
        scheduled = {"ballot_question": "Утвердить отчёт", "absentee_opens_at": self._in(days=1)}
        await self.send_vote(callbacks.NewAbsenteeVote(), scheduled)
        answers = {
            "ballot_question": WITHOUT_VOTES,
            "absentee_covering_text": "Просим высказаться о переносе форума.",
        }
        await self.send_vote(callbacks.NewAbsenteeVote(), answers)

    async def send_vote(self, opener: Callback, answers: Answers) -> Ballot:
        defaults = {"absentee_body": str(self.body_id), "absentee_opens_at": NOW}
        if opener == callbacks.NewAbsenteeVote():
            defaults |= MOTION
        await self.submit(opener, {**defaults, **answers})
        return await self._find_latest_ballot()

    async def _ballot_answers(self, question: str, procedure: str) -> dict[str, str]:
        answers = {**MOTION, "ballot_question": question, "ballot_procedure": procedure}
        answers |= KINDS[question][0]
        if answers.get("ballot_kind") == "election":
            number = await self.find_latest_id("bodies")
            answers["ballot_elects"] = "organisations"
            answers["ballot_elected_body"] = str(await self._add_body(f"Комитет {number}", ()))
            answers["ballot_candidates"] = to_picked(self.member_ids[:3])
        return answers

    async def vote(self, ballot: Ballot, choices: Sequence[str]) -> None:
        """Cast one vote for each choice, in the order of `VOTERS`."""
        presses = [callbacks.CastVote(ballot.id, 0, 0, choice) for choice in choices]
        await self.world.all_trigger(dict(zip(VOTERS, presses, strict=False)))
        box = await self._read(lambda store: store.votes.load_box(ballot))
        assert len(box.votes) == len(choices), self.world.screen(CHAIR)

    # Meetings

    async def _hold_meeting(self, title: str, procedure: str) -> Meeting:
        """Count a ballot of each kind, type a resolution, dissent, and issue the minutes."""
        meeting, (first_item, second_item) = await self._open_meeting(title)
        for question, (_answers, choices) in KINDS.items():
            ballot = await self._put_to_vote(first_item, question, procedure)
            await self.vote(ballot, choices)
            await self._close(ballot)
            if question == NEEDS_RUN_OFF:
                run_off = await self._open_run_off(ballot)
                await self.vote(run_off, "AAAAAB")
                await self._close(run_off)

        paper = await self._put_to_vote(first_item, "Утвердить смету", "paper")
        count = PaperCount(issued=6, invalid=1, totals={FOR: 4, AGAINST: 1})
        await as_person(self.world, SECRETARY, lambda r: votes.enter_paper_count(r, paper, count))
        hands = await self._put_to_vote(first_item, "Утвердить смету", "open")
        totals = PaperCount(issued=6, invalid=0, totals={FOR: 5, AGAINST: 1})
        await as_person(self.world, SECRETARY, lambda r: votes.enter_paper_count(r, hands, totals))
        await self.submit(callbacks.NewMotion(first_item), {"text": "Продлить аренду"})
        by_hands = await self._find_latest_ballot()
        for organisation_id, mark in zip(self.member_ids[:6], cycle((FOR, AGAINST, FOR))):
            await self.press(EnterHand(by_hands.id, organisation_id, 1, mark))
        await self._close(by_hands)
        await self.press(callbacks.AddDissent(by_hands.id, 0), DISSENTER)
        await self.world.says(DISSENTER, "Ставка аренды завышена.")
        await self.world.presses_keys(DISSENTER, "form-send-dissent")

        await self.press(callbacks.ShowAgendaItem(second_item))
        await self.world.says(SECRETARY, "Решили: собираться по четвергам")
        await issue_minutes(self.world, meeting, SECRETARY)
        await self.settle()
        await self.press(callbacks.AddItemDissent(second_item, 0), DISSENTER)
        await self.world.says(DISSENTER, "Этот день нам не подходит.")
        await self.world.presses_keys(DISSENTER, "form-send-dissent")
        return meeting

    async def _sign_and_reissue(self, meeting: Meeting) -> None:
        await self._sign(meeting)
        await self.press(FixMinutesTypo(meeting.id))
        await self.world.says(SECRETARY, "четвергам", "пятницам")
        await self.submit_open_form({})
        await self.settle()
        await self._sign(meeting)

    async def _replace_scan(self, meeting: Meeting) -> None:
        await self.press(AddMinutesScan(meeting.id, 2))
        await self.world.sends_file(SECRETARY, "Счёт.pdf", b"%PDF-1.7 bill", mime="application/pdf")
        await self.world.presses_keys(SECRETARY, "form-send-minutes_scan")
        await self.settle()
        await self.press(ReplaceMinutesScan(meeting.id, 2))
        await self.world.sends_file(SECRETARY, "Скан.pdf", b"%PDF-1.7 scan", mime="application/pdf")
        await self.world.says(SECRETARY, "Приложен не тот файл")
        await self.world.presses_keys(SECRETARY, "form-send-minutes_new_scan")
        await self.settle()

    async def _sign(self, meeting: Meeting) -> None:
        chair = await self.open_chat(CHAIR)
        await chair.send(callbacks.ShowMinutes(meeting.id))
        await chair.press(SignMinutes)

    async def _begin_meeting(self) -> None:
        """Leave a meeting running, with notes, an open ballot of each kind and prepared ones."""
        _meeting, (first_item, second_item) = await self._open_meeting("Идущее заседание")
        await self.press(callbacks.ShowAgendaItem(first_item))
        await self.world.says(SECRETARY, "Вопросов к докладу не было")
        await self.world.says(SECRETARY, "Решили: поблагодарить докладчика")
        await self.world.presses_keys(SECRETARY, "typed-record-vote")
        await self.press(callbacks.ShowAgendaItem(first_item))
        await self.world.says(SECRETARY, "Решили: принять доклад к сведению")
        for procedure in ("open", "secret"):
            for question, (_answers, choices) in KINDS.items():
                ballot = await self._put_to_vote(first_item, question, procedure)
                if question == NEEDS_RUN_OFF:
                    await self.vote(ballot, choices)
                    await self._close(ballot)
                    ballot = await self._open_run_off(ballot)
                await self.vote(ballot, choices[:2])
        await self._put_to_vote(first_item, "Утвердить смету", "paper")
        await self.submit(callbacks.NewMotion(second_item), {"text": "Закрыть заседание"})

    async def _open_meeting(self, title: str) -> tuple[Meeting, list[int]]:
        """Call a meeting, wait for it and check everybody in; return it and its items' ids."""
        chair_id = await as_person(self.world, CHAIR, lambda request: request.actor.id)
        answers = {
            "meeting_title": title,
            "meeting_start": self._in(minutes=30),
            "meeting_reply_by": self._in(minutes=20),
            "meeting_format": "hall",
            "meeting_place": "Технопарк, зал 2",
            "meeting_agenda": "О площадках\nРазное",
            "meeting_chair": str(chair_id),
            "meeting_guests": "Вера Гостева",
            "meeting_covering_text": "Приглашаем обсудить площадки.",
        }
        await self.submit(callbacks.CallMeeting(self.body_id), answers)
        meeting_id = await self.find_latest_id("meetings")
        [guest] = await self._read(lambda store: store.meetings.list_guests(meeting_id))
        await self.press(RecordGuestRsvp(meeting_id, Rsvp.COMING, guest.person_id))
        self.world.clock.tick(minutes=30)
        await self.settle()

        def check_in(request: Request) -> Meeting:
            meeting = request.store.meetings.get(meeting_id)
            seats = [replace(seat, is_entered=True) for seat in list_seats(request, meeting)]
            attendance.check_in(request, meeting, seats)
            return meeting

        meeting = await as_person(self.world, SECRETARY, check_in)
        items = await self._read(lambda store: store.agenda.list_for(meeting_id))
        return meeting, [item.id for item in items]

    async def _put_to_vote(self, item_id: int, question: str, procedure: str) -> Ballot:
        answers = await self._ballot_answers(question, procedure)
        await self.submit(callbacks.NewBallot(item_id), answers)
        return await self._open_latest_ballot()

    async def _open_run_off(self, first_round: Ballot) -> Ballot:
        await self.press(callbacks.NextRoundInHall(first_round.id))
        return await self._open_latest_ballot()

    async def _open_latest_ballot(self) -> Ballot:
        await self.press(PutToVote(await self.find_latest_id("ballots")))
        ballot = await self._find_latest_ballot()
        if ballot.is_secret and not ballot.is_open:  # one member has no phone
            await self.press(SendAnyway(ballot.id))
            ballot = await self._find_latest_ballot()
        assert ballot.is_open, self.world.screen(SECRETARY)
        return ballot

    async def _close(self, ballot: Ballot) -> None:
        def close(request: Request) -> None:
            ballots.close_ballot(request, request.store.ballots.get(ballot.id))

        await as_person(self.world, SECRETARY, close)

    # Other records

    async def _add_other_records(self) -> None:
        await self._add_edited_poll()
        await self._file_inbox_item()
        await self._add_anonymous_poll()
        await self._close_anonymous_poll()
        await self._add_milestones()
        await self._postpone_milestone()
        await self._take_invitation()
        await self._pass_address_to_successor()
        await self._erase_person()

        await self.press(NewAnnouncement())
        await self.world.says(SECRETARY, "Программа форума во вложении.")
        await self.world.sends_file(SECRETARY, "Форум.pdf", b"%PDF-1.7", mime="application/pdf")
        later = {
            "announcement_subject": "Программа форума",
            "announcement_send_at": self._in(days=1),
            "announcement_confirm": YES,
        }
        await self.submit_open_form(later)
        await self.settle()

        client = ChatClient(self.world, SECRETARY)
        for name, record_type in self.world.app.context.features.record_types.items():
            if name in {"inbox_answer", "report"}:
                await self.world.says(SECRETARY, "/menu")
                client.writer = VOTERS[-1]
                await client.create(record_type)

    async def _add_milestones(self) -> None:
        """Add two that have no owner, and reach the second with a result."""
        due = self.world.clock.now().date() + timedelta(days=20)
        for text in ("Подписать договор аренды", "Осмотреть площадки"):
            answers = {"action_text": text, "action_due": due.isoformat(), "action_for": "nobody"}
            await self.submit(NewRoadmapItem(), answers | {"action_phase": "0"})
        await self.press(MarkReached(await self.find_latest_id("action_items")))
        await self.world.says(SECRETARY, "Осмотрены три площадки")
        await self.world.presses_keys(SECRETARY, "form-send-milestone_result")

    async def _postpone_milestone(self) -> None:
        """Postpone one that is in progress, so that it keeps the day when it began."""
        today = self.world.clock.now().date()
        due = today + timedelta(days=1)
        answers = {"action_text": "Выбрать зал", "action_due": due.isoformat()}
        answers |= {"action_for": "nobody", "action_phase": "1"}
        await self.submit(NewRoadmapItem(), answers)
        item_id = await self.find_latest_id("action_items")
        later = today + timedelta(days=90)
        await self.submit(EditRecord(item_id, "action_item"), {"action_due": later.isoformat()})

    async def _take_invitation(self) -> None:
        """Let somebody whom staff listed by email come in through Telegram."""
        await self._list_and_open(ListingDetails("Орлова Анна Ильинична", "anna@post.example"))
        await self.world.presses_keys(SECRETARY, "invitation-button")
        code = extract_invitation_code(self.world.screen(SECRETARY))
        anna = self.world.telegram.add_person("Анна", last_name="Орлова").id
        await self.world.starts(anna, code)
        await self.world.presses_keys(anna, "consent-agree", "invitation-take")

    async def _pass_address_to_successor(self) -> None:
        await self._list_and_open(ListingDetails("Быков Игорь Олегович", "office@post.example"))
        await self.press(NewListing(self.member_ids[0]))
        await self.world.says(SECRETARY, "Соколова Ганна Петровна, office@post.example")
        await self.world.presses_keys(
            SECRETARY,
            "listing-role-choice-contact",
            "form-send-listing",
            "listing-holder-passed",
            "form-send-listing",
        )

    async def _erase_person(self) -> None:
        await self._list_and_open(ListingDetails("Зимин Пётр Львович", "zimin@post.example"))
        await self.world.presses_keys(SECRETARY, "listing-erase", "erase-yes")
        await self.settle()

    async def _list_and_open(self, details: ListingDetails) -> None:
        def add(request: Request) -> None:
            list_person(request, self.member_ids[0], ListingRole.CONTACT, details)

        await as_person(self.world, SECRETARY, add)
        await self.press(ShowListing(await self.find_latest_id("listings")))

    async def _add_edited_poll(self) -> None:
        """Take away an option that was chosen, so that the poll keeps a dropped answer."""
        answers = {"poll_question": "Где обедать?", "poll_options": PLACES}
        answers |= {"poll_kind": "opinion", "poll_anonymity": "named"}
        await self.submit(callbacks.NewPoll(), {**answers, "poll_body": str(self.body_id)})
        poll_id = await self.find_latest_id("polls")
        await self.press(AnswerPoll(poll_id, 0, 1, 1), CHAIR)
        await self.press(AnswerPoll(poll_id, 0, 3, 1), DISSENTER)
        await self.submit(EditRecord(poll_id, "poll"), {"poll_options": "Технопарк\nУниверситет"})
        moved = {"poll_until": self._in(days=12), MOVE_REASON: "Ответили не все"}
        await self.submit(EditRecord(poll_id, "poll"), moved)

    async def _add_anonymous_poll(self) -> None:
        answers = {"poll_question": "Где аренда слишком дорога?", "poll_options": PLACES}
        answers |= {"poll_kind": "opinion", "poll_anonymity": "anonymous"}
        await self.submit(callbacks.NewPoll(), {**answers, "poll_body": str(self.body_id)})
        await self.press(AnswerPoll(await self.find_latest_id("polls"), 0, 1, 1), CHAIR)

    async def _close_anonymous_poll(self) -> None:
        answers = {"poll_question": "Где лучше кормят?", "poll_options": PLACES}
        answers |= {"poll_kind": "opinion", "poll_anonymity": "anonymous"}
        await self.submit(callbacks.NewPoll(), {**answers, "poll_body": str(self.body_id)})
        poll_id = await self.find_latest_id("polls")
        for account in VOTERS[:3]:
            await self.press(AnswerPoll(poll_id, 0, 1, 1), account)
        await self.press(ClosePoll(poll_id))
        await self.world.presses_keys(SECRETARY, "poll-close")

    async def _file_inbox_item(self) -> None:
        await self.press(WriteToOrganisers(), VOTERS[2])
        await self.world.says(VOTERS[2], "Мы придём.")
        self.world.clock.tick(minutes=3)
        await self.settle()
        item_id = await self.find_latest_id("inbox_items")

        def find_choice(request: Request) -> str:
            item = request.app.features.record_types["inbox_item"].get(request, item_id)
            return filing_choices.list_choices(request, item)[0].key

        await self.press(FileItem(item_id, await as_person(self.world, SECRETARY, find_choice)))

    # Unfinished work

    async def _leave_drafts(self) -> None:
        """Leave a meeting that was read from a message, an edit, a proposal and an announcement.

        The announcement has a file, and is the open form.
        """
        for leave_drafts in collect("release", "leave_drafts"):
            await leave_drafts(self)
        await self.world.says(SECOND_SECRETARY, "/menu", "Совет через две недели в 11:00 в офисе")
        await self.world.presses_keys(SECOND_SECRETARY, "shortcut-meeting")
        await self.press(EditRecord(1, "announcement.announcement_text"), SECOND_SECRETARY)
        await self.world.says(SECOND_SECRETARY, "Исправленный текст объявления.")
        await self.press(NewLegalFormBallot(), SECOND_SECRETARY)
        await self.press(NewAnnouncement(), SECOND_SECRETARY)
        await self.world.says(SECOND_SECRETARY, "Черновик, начатый до обновления.")
        await self.world.sends_file(
            SECOND_SECRETARY, "Черновик.pdf", b"%PDF-1.7 draft", mime="application/pdf"
        )

    async def _leave_queued_messages(self) -> None:
        await self.press(NewAnnouncement())
        await self.world.says(SECRETARY, "Объявление, которое ждёт в очереди.")
        await self.submit_open_form({"announcement_send_at": NOW})

    # The secretary's chat

    async def open_chat(self, account: int) -> ChatClient:
        await self.world.says(account, "/menu")
        return ChatClient(self.world, account)

    async def press(self, callback: Callback, account: int = SECRETARY) -> None:
        await self.world.all_trigger({account: callback})

    async def submit(self, opener: Callback, answers: Answers) -> None:
        await self.press(opener)
        await self.submit_open_form(answers)
        await self.settle()

    async def submit_open_form(self, answers: Answers) -> None:
        """Submit the secretary's form with these stored values. Nothing is delivered yet."""

        def submit(request: Request) -> None:
            draft = request.store.drafts.find_open(request.actor.id)
            assert draft, self.world.screen(SECRETARY)
            route = request.app.forms[draft.form]
            draft = engine.advance(route.form, replace(draft, answers={**draft.answers, **answers}))
            assert draft.step == engine.REVIEW_STEP, f"{draft.step} has no answer"
            shown = submit_draft(request, route, draft)
            assert not shown.is_refusal, shown

        await as_person(self.world, SECRETARY, submit)

    async def settle(self) -> None:
        """Deliver everything, although several messages to one chat are seconds apart."""
        for _ in range(4):
            await self.world.settle()
            self.world.clock.tick(seconds=3)

    def _in(self, **delta: float) -> str:
        """Return the stored answer for a time that is this far ahead."""
        moment: datetime = self.world.clock.now() + timedelta(**delta)
        return moment.replace(second=0, microsecond=0).isoformat()

    async def _read(self, unit: Callable[[Store], T]) -> T:
        return await self.world.app.database.read(unit)

    async def find_latest_id(self, table: str) -> int:
        [(latest_id,)] = await self.world.rows(f"SELECT max(id) FROM {table}")
        return latest_id

    async def _find_latest_ballot(self) -> Ballot:
        ballot_id = await self.find_latest_id("ballots")
        return await self._read(lambda store: store.ballots.get(ballot_id))
