"""The routes of bodies, and their record type."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.assembly import callbacks
from bot.features.assembly.bodies import forms, services, views
from bot.features.assembly.models import ASSEMBLY_ID, Body, Meeting, Member
from bot.features.assembly.policies import BODY_POLICY, may_see
from bot.features.assembly.views import body_name, show_meeting
from bot.features.home.views import menu_button
from bot.framework.feature import BallotSubject, Feature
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


@routes.page(callbacks.ShowBodies, path="/bodies", setting=("bodies", 19))
def show_bodies(request: Request) -> Screen:
    bodies = sorted(request.store.bodies.list_all(), key=lambda body: bool(body.cancel_reason))
    participant_count = len(request.store.bodies.list_members(ASSEMBLY_ID))
    new = Button(Text("body-new"), callbacks.NewBody()).as_primary()
    return screen(
        Heading(Text("bodies")),
        Table(bodies, lambda body: views.list_row(body, participant_count)),
        Text("bodies-hint") if len(bodies) == 1 else None,
        buttons=[new if request.actor.is_organiser else None, menu_button()],
        source=callbacks.ShowBodies(),
    )


@routes.page(callbacks.ShowBody, path="/bodies/{}")
def show_body(request: Request, body: Body) -> Screen:
    members, meetings = request.store.bodies.list_members(body.id), _list_meetings(request, body)
    reason = body.cancel_reason
    show_meetings = Button(Text("body-meetings"), callbacks.ShowBodyMeetings(body.id))
    election = Button(Text("body-election"), callbacks.ShowBallot(body.election_id or 0))
    is_managed = request.actor.is_organiser and not reason
    return card(
        request,
        body,
        Text.of("body-dissolved-because", reason=reason) if reason else None,
        _describe_list(request, body, members),
        views.rules_text(body, sum(member.votes for member in members)),
        buttons=[
            *(_staff_buttons(body, meetings, has_members=bool(members)) if is_managed else ()),
            show_meetings.as_section() if meetings else None,
            election if body.election_id else None,
        ],
    )


def _describe_list(request: Request, body: Body, members: Sequence[Member]) -> Block:
    if body.is_assembly:
        voters = sum(member.votes for member in members)
        return Text.of("body-list-register", count=len(members), voters=voters)
    if not members:
        return Text("body-list-empty")
    caption = Text("body-list-edited")
    if body.election_id:
        election = request.store.ballots.get(body.election_id)
        meeting = request.store.meetings.get(election.meeting_id)
        held_at = (election.closed_at if meeting.is_remote else None) or meeting.starts_at
        caption = Text.of("body-list-elected", day=held_at.astimezone(request.app.zone).date())
    return Table(members, lambda member: Row(member.name), caption=caption)


def _staff_buttons(
    body: Body, meetings: Sequence[Meeting], *, has_members: bool
) -> list[Button | None]:
    elect = Button(Text("body-elect"), callbacks.NewElection(body.id))
    if not has_members:
        return [] if body.is_assembly else [elect.as_primary()]
    last = next((each for each in meetings if not (each.is_remote or each.cancel_reason)), None)
    return [
        Button(Text("body-call-meeting"), callbacks.CallMeeting(body.id)).as_primary(),
        Button(Text("body-repeat-meeting"), callbacks.CopyMeeting(last.id)) if last else None,
        None if body.is_assembly else elect,
    ]


def _list_meetings(request: Request, body: Body) -> list[Meeting]:
    """Return those of both kinds that the user may see, the latest first."""
    repository = request.store.meetings
    meetings = [*repository.list_all(is_remote=False), *repository.list_all(is_remote=True)]
    own = [each for each in meetings if each.body_id == body.id and may_see(request, each)]
    return sorted(own, key=lambda each: each.starts_at, reverse=True)


@routes.page(callbacks.ShowBodyMeetings, path="/bodies/{}/meetings")
def show_body_meetings(request: Request, body: Body) -> Screen:
    numbers = {each.meeting_id: each.number for each in request.store.minutes.list_latest()}

    def to_row(meeting: Meeting) -> Row:
        number = numbers.get(meeting.id)
        details = [
            ShortTime(meeting.ends_at if meeting.is_remote else meeting.starts_at, request.now),
            Text("body-absentee-vote") if meeting.is_remote else None,
            Text.of("body-meeting-minutes", number=str(number)) if number else None,
            Status(Text("body-meeting-cancelled"), "bad") if meeting.cancel_reason else None,
        ]
        return Row(meeting.title, details, link=show_meeting(meeting))

    meetings = _list_meetings(request, body)
    return screen(
        Heading(Text.of("body-meetings-title", name=body_name(body))),
        Table(meetings, to_row) if meetings else Text("body-meetings-none"),
        buttons=[Button(Text("form-back"), callbacks.ShowBody(body.id)).as_back()],
        source=callbacks.ShowBodyMeetings(body.id),
    )


@routes.form(callbacks.NewBody, forms.BODY_FORM, permission=Permission.MANAGE, refresh=show_bodies)
def submit_body(request: Request, answers: Answers) -> Screen:
    body = forms.apply_answers(Body(name=None), answers)
    return created(request, BODY, services.add(request, body))


_ELECTION = BallotSubject(
    show=lambda request, ballot: show_body(request, BODY.get(request, ballot.subject_id or 0)),
    on_final=services.fill_from_election,
    check_may_open=services.check_may_elect,
)

FEATURE = routes.feature(BODY, hooks=Feature(ballot_subjects={"body": _ELECTION}))
