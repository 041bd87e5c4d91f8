"""The routes of bodies, and their record type."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.assembly import callbacks
from bot.features.assembly.bodies import elections, forms, services, views, winners
from bot.features.assembly.models import (
    ASSEMBLY_ID,
    Ballot,
    BallotSubjectKind,
    Body,
    Meeting,
    Member,
)
from bot.features.assembly.operations.ballots import decision_date
from bot.features.assembly.policies import BODY_POLICY, may_see
from bot.features.assembly.views import body_name, show_meeting
from bot.features.home.views import menu_button
from bot.framework.feature import BallotSubject, Feature, MenuSection
from bot.framework.forms.engine import Answers
from bot.framework.permissions import Permission
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
)
from bot.framework.records.editing import created
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    Heading,
    Row,
    Screen,
    ShortTime,
    Status,
    Table,
    Text,
    screen,
)


def _save_edit(request: Request, body: Body, answers: Answers) -> None:
    services.save(request, body, forms.apply_answers(body, answers))


BODY = RecordType[Body](
    model=Body,
    load=lambda context, body_id: context.store.bodies.find(body_id),
    policy=BODY_POLICY,
    title=body_name,
    show=callbacks.ShowBody,
    show_list=callbacks.ShowBodies(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.BODY_FORM,
        to_answers=forms.to_answers,
        save=_save_edit,
    ),
    removal=Removal(
        delete=services.delete,
        is_relied_on=lambda context, body: context.store.bodies.is_relied_on(body.id),
        cancel=services.dissolve,
        is_permanent=lambda _context, body: body.is_assembly,
        cancel_wording="body",
    ),
    messages=Messages(audience=services.audience),
)

routes = Routes(Permission.READ, section=callbacks.ShowBodies)
routes.tab(MenuSection.PARTICIPANTS, callbacks.ShowBodies(), "bodies", 3)


@routes.page(callbacks.ShowBodies, path="/bodies")
def show_bodies(request: Request) -> Screen:
    bodies = sorted(request.store.bodies.list_all(), key=lambda body: bool(body.cancel_reason))
    participant_count = len(request.store.bodies.list_members(ASSEMBLY_ID))
    blocks: list[Block] = [
        Heading(Text("bodies")),
        Table(bodies, lambda body: views.list_row(body, participant_count)),
    ]
    if len(bodies) == 1:
        blocks.append(Text("bodies-hint"))
    buttons = []
    if request.actor.is_organiser:
        buttons.append(Button(Text("body-new"), callbacks.NewBody()).as_primary())
    buttons.append(menu_button())
    return screen(*blocks, buttons=buttons, source=callbacks.ShowBodies())


@routes.page(callbacks.ShowBody, path="/bodies/{}")
def show_body(request: Request, body: Body) -> Screen:
    members = request.store.bodies.list_members(body.id)
    meetings = _list_meetings(request, body)

    blocks: list[Block] = []
    if body.cancel_reason:
        blocks.append(Text.of("body-dissolved-because", reason=body.cancel_reason))
    blocks.append(_describe_list(request, body, members))
    blocks.append(views.rules_text(body, sum(member.votes for member in members)))

    buttons = []
    if request.actor.is_organiser and not body.cancel_reason:
        buttons += _staff_buttons(body, meetings, has_members=bool(members))
    if meetings:
        show_meetings = callbacks.ShowBodyMeetings(body.id)
        buttons.append(Button(Text("body-meetings"), show_meetings).as_section())
    if body.election_ids:
        latest = callbacks.ShowBallot(max(body.election_ids.values()))
        buttons.append(Button(Text("body-election"), latest))
    return card(request, body, *blocks, buttons=buttons)


def _describe_list(request: Request, body: Body, members: Sequence[Member]) -> Block:
    if body.is_assembly:
        voters = sum(member.votes for member in members)
        return Text.of("body-list-register", count=len(members), voters=voters)
    if not members:
        return Text("body-list-empty")

    def to_row(member: Member) -> Row:
        election_id = body.election_ids.get(member.organisation_id)
        if election_id is None:
            return Row(member.name, [Text("body-member-added")])
        election = request.store.ballots.get(election_id)
        day = decision_date(request, election)
        if election.is_by_election:
            return Row(member.name, [Text.of("body-member-by-elected", day=day)])
        return Row(member.name, [Text.of("body-member-elected", day=day)])

    return Table(members, to_row, caption=Text("label-body_members"))


def _staff_buttons(body: Body, meetings: Sequence[Meeting], *, has_members: bool) -> list[Button]:
    buttons = []
    if has_members:
        call_meeting = Button(Text("body-call-meeting"), callbacks.CallMeeting(body.id))
        buttons.append(call_meeting.as_primary())
        for meeting in meetings:  # the latest first
            if not (meeting.is_remote or meeting.cancel_reason):
                repeat = callbacks.CopyMeeting(meeting.id)
                buttons.append(Button(Text("body-repeat-meeting"), repeat))
                break
    if not body.is_assembly:
        elect = Button(Text("body-elect"), callbacks.NewElection(body.id))
        if not has_members:
            elect = elect.as_primary()
        buttons.append(elect)
    return buttons


def _list_meetings(request: Request, body: Body) -> list[Meeting]:
    """Return the body's meetings and absentee votes that the user may see, the latest first."""
    repository = request.store.meetings
    visible = []
    for meeting in [*repository.list_all(is_remote=False), *repository.list_all(is_remote=True)]:
        if meeting.body_id == body.id and may_see(request, meeting):
            visible.append(meeting)
    return sorted(visible, key=lambda meeting: meeting.starts_at, reverse=True)


@routes.page(callbacks.ShowBodyMeetings, path="/bodies/{}/meetings")
def show_body_meetings(request: Request, body: Body) -> Screen:
    editions = request.store.minutes.list_latest()
    minutes_numbers = {edition.meeting_id: edition.number for edition in editions}

    def to_row(meeting: Meeting) -> Row:
        held_at = meeting.ends_at if meeting.is_remote else meeting.held_at
        number = minutes_numbers.get(meeting.id)
        kind = Text("body-absentee-vote") if meeting.is_remote else None
        minutes = Text.of("body-meeting-minutes", number=str(number)) if number else None
        status = Status(Text("body-meeting-cancelled"), "bad") if meeting.cancel_reason else None
        details = [ShortTime(held_at, request.now), kind, minutes, status]
        return Row(meeting.title, details, link=show_meeting(meeting))

    meetings = _list_meetings(request, body)
    content: Block = Table(meetings, to_row) if meetings else Text("body-meetings-none")
    return screen(
        Heading(Text.of("body-meetings-title", name=body_name(body))),
        content,
        buttons=[Button(Text("form-back"), callbacks.ShowBody(body.id)).as_back()],
        source=callbacks.ShowBodyMeetings(body.id),
    )


@routes.form(callbacks.NewBody, forms.BODY_FORM, permission=Permission.MANAGE, refresh=show_bodies)
def submit_body(request: Request, answers: Answers) -> Screen:
    body = forms.apply_answers(Body(name=None), answers)
    return created(request, BODY, services.add(request, body))


def _show_elected_body(request: Request, ballot: Ballot) -> Screen:
    return show_body(request, BODY.get(request, winners.elected_body_id(ballot)))


_ELECTION = BallotSubject(
    show=_show_elected_body,
    on_final=elections.seat_winners,
    check_may_open=elections.check_may_elect,
    word_resolution=elections.word_resolution,
)

_HOOKS = Feature(
    ballot_subjects={BallotSubjectKind.BODY: _ELECTION, BallotSubjectKind.BY_ELECTION: _ELECTION}
)

FEATURE = routes.feature(BODY, hooks=_HOOKS)
