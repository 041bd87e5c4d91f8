"""Adds bodies, meetings, ballots, minutes and polls to the crawled cluster, in every state.

A secret that begins with "Shared" is in a meeting to which the officers and the guest belong,
and one that begins with "Foreign" is in another.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import TYPE_CHECKING

from bot.features.absentee import forms as absentee_form
from bot.features.absentee import services as absentee
from bot.features.absentee.callbacks import AddQuestion, CloseEarly, SendNow
from bot.features.absentee.handlers import ABSENTEE_VOTE
from bot.features.assembly import callbacks
from bot.features.assembly.models import (
    AGAINST,
    ASSEMBLY_ID,
    FOR,
    Ballot,
    BallotKind,
    Meeting,
    Presence,
    Procedure,
    Rsvp,
)
from bot.features.ballots import forms as ballot_form
from bot.features.meetings import forms as meeting_form
from bot.features.meetings import services as meetings
from bot.features.meetings.agenda.callbacks import FinishMeeting
from bot.features.meetings.agenda_question import AGENDA
from bot.features.meetings.attendance.callbacks import CheckIn, RecordRsvp
from bot.features.meetings.hall.callbacks import CloseInHall, PutToVote
from bot.features.meetings.handlers import MEETING
from bot.features.minutes.callbacks import AddMinutesScan
from bot.features.polls.callbacks import AnswerPoll, ClosePoll, NewDatePoll
from bot.framework.confirmation import Confirm
from bot.framework.forms.callbacks import PickOption, SubmitForm
from bot.framework.records.callbacks import RemoveRecord
from bot.framework.records.editing import created
from bot.framework.request import Request
from tests.support.crawl.roles import NEIGHBOUR, OWN, THIRD, UNREPRESENTED, Role
from tests.support.labels import ru
from tests.support.records.clients import ChatClient
from tests.support.records.samples import Sample
from tests.support.steps import assembly as steps
from tests.support.steps.people import as_organiser

if TYPE_CHECKING:
    from tests.support.crawl.cluster import Cluster

COUNCIL = 2
"""The id of a body."""
SIGNED, ISSUED, FINISHED, RUNNING, FOREIGN, PLANNED, CANCELLED = range(1, 8)
"""Meeting ids. The minutes of FINISHED are a draft. FOREIGN, of the council, is running too."""
SHARED = (ISSUED, FINISHED, RUNNING, PLANNED)
"""The meetings of CHAIR, SECRETARY and GUEST."""
DECIDED_VOTE, PHONED_VOTE, OPEN_VOTE, UNSENT_VOTE = range(8, 12)
"""Absentee vote ids. The result of PHONED_VOTE awaits its minutes and a signature."""

# Ballot ids; 1 to 10 are those of past meetings. A range is an open, a secret and a paper ballot.
HALL_BALLOTS = range(11, 14)
PREPARED_BALLOTS = range(14, 17)
FOREIGN_DRAFT = 19
DECIDED_BALLOT, DECIDED_SECRET_BALLOT, PHONED_BALLOT = range(20, 23)
REMOTE_BALLOT, REMOTE_SECRET_BALLOT, UNSENT_BALLOT = range(23, 26)

OPEN_POLL, CLOSED_POLL = 1, 2

_CHOICES = {Role.MAIN: FOR, Role.EMAIL_MEMBER: FOR, Role.THIRD_MEMBER: AGAINST}
_LATER = "2026-03-16T10:00"


async def add_assembly(cluster: Cluster) -> None:
    await cluster.act(Role.ORGANISER, "StaffJotting")  # during a meeting it would become a note
    await steps.add_body(cluster, "BodyName", [OWN, NEIGHBOUR, THIRD])
    await steps.add_body(cluster, "Рабочая группа", [OWN], cancel_reason="DissolvingReason")
    # Otherwise the form that issues minutes would begin by asking for the officers' full names.
    await cluster.execute("UPDATE people SET full_name = 'Имя Фамилия' WHERE name IS NOT NULL")
    await _add_past_meetings(cluster)
    await _add_present_meetings(cluster)
    await _add_absentee_votes(cluster)
    await _add_polls(cluster)
    assert await cluster.last_id("ballots") == UNSENT_BALLOT


async def _call_meeting(cluster: Cluster, id_: int) -> Meeting:
    prefix = "Shared" if id_ in SHARED else "Foreign"
    lead = timedelta(days=14) if id_ in {PLANNED, CANCELLED} else timedelta(minutes=1)
    people, is_shared = cluster.person_ids, id_ in SHARED
    answers = {
        meeting_form.TITLE: f"{prefix}Meeting",
        meeting_form.BODY: str(COUNCIL if id_ == FOREIGN else ASSEMBLY_ID),
        meeting_form.START: (cluster.clock.now() + lead).isoformat(),
        meeting_form.END: "",
        meeting_form.FORMAT: "hall",
        meeting_form.PLACE: f"{prefix}Place",
        meeting_form.LINK: "",
        AGENDA: f"{prefix}Agenda\nРазное",
        meeting_form.FILES: (await cluster.file(f"{prefix}Enclosure.pdf")).reference,
        meeting_form.CHAIR: str(people[Role.CHAIR]) if is_shared else "",
        meeting_form.SECRETARY: str(people[Role.SECRETARY if is_shared else Role.ORGANISER]),
        meeting_form.GUESTS: "",
    }

    def call(request: Request) -> Meeting:
        assert meetings.add(request, answers) == id_
        guest_ids = [people[Role.CHAIR], people[Role.GUEST]] if is_shared else []
        request.store.meetings.replace_guests(id_, guest_ids, request.now)
        created(request, MEETING, id_)
        return request.store.meetings.get(id_)

    meeting = await as_organiser(cluster, call)
    await cluster.settle()
    await cluster.act(Role.EMAIL_MEMBER, RecordRsvp(id_, Rsvp.COMING))
    return meeting


async def _begin_meeting(cluster: Cluster, id_: int, *, note: str, task: str = "") -> Meeting:
    """Three of the four voters come. OWN gets the `task`."""
    meeting, act = await _call_meeting(cluster, id_), partial(cluster.act, Role.ORGANISER)
    cluster.clock.tick(minutes=1)
    for role in _CHOICES:
        await cluster.act(role, CheckIn(id_, Presence.IN_PERSON))
    item_id = first_item(id_)
    await act(callbacks.ShowAgendaItem(item_id), note)
    if task:
        [(name,)] = await cluster.rows(f"SELECT short_name FROM organisations WHERE id = {OWN}")
        await act(callbacks.NewActionItems(item_id), f"{name} — {task} — 11.03.2026")
    return meeting


def first_item(meeting_id: int) -> int:
    """Return the id of the first of a meeting's two agenda items."""
    return 2 * meeting_id - 1


async def _prepare(cluster: Cluster, meeting: Meeting, procedure: Procedure) -> Ballot:
    question = "SharedMotion" if meeting.id in SHARED else "ForeignMotion"
    return await steps.add_ballot(cluster, meeting, question, procedure=procedure, is_open=False)


async def _open(cluster: Cluster, meeting: Meeting, procedure: Procedure) -> Ballot:
    """Only OWN votes."""
    ballot = await _prepare(cluster, meeting, procedure)
    await cluster.act(Role.ORGANISER, PutToVote(ballot.id))
    await cluster.settle()
    if not ballot.is_on_paper:
        await cluster.act(Role.MAIN, callbacks.CastVote(ballot.id, OWN, 0, FOR))
    return ballot


async def _hold(cluster: Cluster, meeting: Meeting, procedure: Procedure) -> None:
    ballot, act = await _open(cluster, meeting, procedure), partial(cluster.act, Role.ORGANISER)
    if ballot.is_on_paper:
        await act(callbacks.EnterPaperCount(ballot.id), "3", "0", "2 1 0", SubmitForm)
        return
    for role in (Role.EMAIL_MEMBER, Role.THIRD_MEMBER):
        await cluster.act(role, callbacks.CastVote(ballot.id, 0, 0, _CHOICES[role]))
    await act(CloseInHall(ballot.id))


async def _add_past_meetings(cluster: Cluster) -> None:
    act = partial(cluster.act, Role.ORGANISER)
    for id_, prefix in ((SIGNED, "Foreign"), (ISSUED, "Shared")):
        meeting = await _begin_meeting(cluster, id_, note=f"{prefix}Minute", task=f"{prefix}Task")
        for procedure in Procedure:
            await _hold(cluster, meeting, procedure)
        dissent = callbacks.AddDissent(await cluster.last_id("ballots"), OWN)
        await cluster.act(Role.MAIN, dissent, f"{prefix}Dissent", SubmitForm)
        await act(callbacks.ShowAgendaItem(first_item(id_)), f"Решили: {prefix}Minute")
        # The first option is the named chair or, once the name is left blank, a signer.
        answers_about_chair = [] if meeting.chair_id else [ru("minutes-blank-chair")]
        await act(callbacks.IssueMinutes(id_), *answers_about_chair, PickOption, SubmitForm)
        item_dissent = callbacks.AddItemDissent(first_item(id_), OWN)
        await cluster.act(Role.MAIN, item_dissent, f"{prefix}Dissent", SubmitForm)
        await cluster.settle()
    await act(AddMinutesScan(SIGNED, 1), await cluster.file("ForeignScan.pdf"), SubmitForm)
    # Its notices are left out: the whole roll was sent the file, and is told its name.
    replaced = (await cluster.file("ReplacedScan.pdf")).reference
    await cluster.execute(
        f"""INSERT INTO replaced_scans
        (meeting_id, edition, scan, replacer_name, replaced_at, reason, is_withdrawn)
        VALUES ({SIGNED}, 1, '{replaced}', 'Имя Фамилия', 0, 'ForeignReason', 0)"""
    )

    meeting = await _begin_meeting(cluster, FINISHED, note="SharedNote", task="DraftTask")
    rejected = await steps.add_ballot(cluster, meeting, "SharedMotion")
    await steps.enter_hands(cluster, rejected, {OWN: FOR, NEIGHBOUR: AGAINST, THIRD: AGAINST})
    await steps.close_ballot(cluster, rejected)
    for procedure in Procedure:
        ballot = await _open(cluster, meeting, procedure)
        if ballot.is_on_paper:
            await act(callbacks.EnterPaperCount(ballot.id), "3", "0", "2 1 0", SubmitForm)
        await act(RemoveRecord(ballot.id, "ballot"), "SharedReason", SubmitForm)
    await act(FinishMeeting(FINISHED), Confirm)


async def _add_present_meetings(cluster: Cluster) -> None:
    meeting = await _begin_meeting(cluster, RUNNING, note="SharedNote")
    for add in (_open, _prepare):
        for procedure in Procedure:
            await add(cluster, meeting, procedure)

    meeting = await _begin_meeting(cluster, FOREIGN, note="ForeignNote", task="ForeignDraft")
    await _open(cluster, meeting, Procedure.OPEN)
    options = steps.options("ForeignOption", "Другой", "Третий")
    await steps.add_ballot(
        cluster, meeting, "ForeignMotion", kind=BallotKind.RANKING, options=options, max_marks=3
    )
    await _prepare(cluster, meeting, Procedure.OPEN)

    await _call_meeting(cluster, PLANNED)
    await _call_meeting(cluster, CANCELLED)
    removal = RemoveRecord(CANCELLED, MEETING.name)
    await cluster.act(Role.ORGANISER, removal, "ForeignReason", SubmitForm)
    await cluster.deliver_receipts()


async def _add_absentee_vote(cluster: Cluster, id_: int) -> None:
    """The council's votes have a second question, which is secret."""
    prefix = "Pending" if id_ == UNSENT_VOTE else "Remote"
    is_of_council = id_ in {DECIDED_VOTE, OPEN_VOTE}
    entered = {
        ballot_form.QUESTION: f"{prefix}Question",
        absentee_form.BODY: str(COUNCIL if is_of_council else ASSEMBLY_ID),
        absentee_form.OPENS_AT: _LATER,
        absentee_form.FILES: f"{prefix}Enclosure.pdf",
    }

    await cluster.deliver_receipts()
    given = {key: Sample(text, text) for key, text in entered.items()}
    client = ChatClient(cluster, Role.ORGANISER.value)
    assert await client.create(ABSENTEE_VOTE, given=given) == id_
    if is_of_council:
        await client.send(AddQuestion(id_))
        secret = Sample(Procedure.SECRET, Procedure.SECRET)
        await client.fill(
            {
                ballot_form.KIND: Sample("motion", "motion"),
                ballot_form.QUESTION: given[ballot_form.QUESTION],
                ballot_form.PROCEDURE: secret,
            }
        )
        await client.submit()
    if id_ != UNSENT_VOTE:
        await client.send(SendNow(id_))


async def _add_absentee_votes(cluster: Cluster) -> None:
    act = partial(cluster.act, Role.ORGANISER)
    await _add_absentee_vote(cluster, DECIDED_VOTE)
    for ballot_id in (DECIDED_BALLOT, DECIDED_SECRET_BALLOT):
        for role, choice in _CHOICES.items():
            await cluster.act(role, callbacks.CastVote(ballot_id, 0, 0, choice))
    await act(CloseEarly(DECIDED_VOTE), Confirm)

    await _add_absentee_vote(cluster, PHONED_VOTE)
    await cluster.act(Role.MAIN, callbacks.CastVote(PHONED_BALLOT, OWN, 0, FOR))
    await act(callbacks.CastVote(PHONED_BALLOT, UNREPRESENTED, 0, FOR))

    def reach_deadline(request: Request) -> None:
        vote = request.store.meetings.get(PHONED_VOTE)
        vote = replace(vote, starts_at=request.now - timedelta(days=7), ends_at=request.now)
        request.store.meetings.update(vote)
        absentee.close(request, ABSENTEE_VOTE.get(request, PHONED_VOTE))

    await as_organiser(cluster, reach_deadline)

    await _add_absentee_vote(cluster, OPEN_VOTE)
    for ballot_id in (REMOTE_BALLOT, REMOTE_SECRET_BALLOT):
        await cluster.act(Role.MAIN, callbacks.CastVote(ballot_id, OWN, 0, FOR))
    await act(callbacks.CastVote(REMOTE_BALLOT, NEIGHBOUR, 0, FOR))
    await _add_absentee_vote(cluster, UNSENT_VOTE)


async def _add_polls(cluster: Cluster) -> None:
    for id_ in (OPEN_POLL, CLOSED_POLL):
        text = "PollQuestion\n20.03.2026\n23.03.2026"
        await cluster.act(Role.ORGANISER, NewDatePoll(), PickOption, text, SubmitForm)
        await cluster.settle()
        await cluster.act(Role.CONTACT, AnswerPoll(id_, OWN, 1, 1))
    await cluster.act(Role.ORGANISER, ClosePoll(CLOSED_POLL))
