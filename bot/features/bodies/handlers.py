"""The routes of bodies, and their record type."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_subjects import BallotSubject
from bot.features.assembly.ballot_words import show_question
from bot.features.assembly.models import (
    ASSEMBLY_ID,
    Ballot,
    BallotSubjectKind,
    Body,
    Meeting,
)
from bot.features.assembly.policies import BODY_POLICY, may_see
from bot.features.assembly.views import body_name, show_meeting
from bot.features.bodies import elections, force, forms, services, views, winners
from bot.features.bodies.callbacks import ApplyForce, NewBody, ShowBody, ShowBodyMeetings
from bot.features.home.views import menu_button
from bot.framework.callbacks import LongJob
from bot.framework.dates import local_day, month_and_year, with_days_as_details
from bot.framework.feature import Feature, MenuSection
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.rehearsal import commonest_notice
from bot.framework.forms.reviews import Review
from bot.framework.menu import list_tabs
from bot.framework.permissions import Permission
from bot.framework.records.callbacks import EditRecord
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
    Aside,
    Block,
    Button,
    Callout,
    Capitalised,
    Heading,
    Marker,
    Row,
    Screen,
    Section,
    Status,
    Table,
    Text,
    by_channel,
    joined,
    lines,
    screen,
)

MAX_MEETINGS_ON_CARD = 5


def _save_edit(request: Request, body: Body, answers: Answers) -> None:
    services.save(request, body, forms.apply_answers(body, answers))


BODY = RecordType[Body](
    model=Body,
    load=lambda context, body_id: context.store.bodies.find(body_id),
    policy=BODY_POLICY,
    title=body_name,
    show=ShowBody,
    show_list=callbacks.ShowBodies(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.BODY_FORM,
        to_answers=forms.to_answers,
        save=_save_edit,
        long_job=LongJob.RULES,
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

routes = Routes(Permission.READ, section=callbacks.ShowBodies, marker=Marker.ORGANISATION)
routes.tab(MenuSection.PARTICIPANTS, callbacks.ShowBodies(), "bodies", 3)


@routes.page(callbacks.ShowBodies, path="/bodies")
def show_bodies(request: Request) -> Screen:
    bodies = sorted(request.store.bodies.list_all(), key=lambda body: bool(body.cancel_reason))
    participant_count = len(request.store.bodies.list_members(ASSEMBLY_ID))
    blocks: list[Block] = [
        Heading(Text("menu-participants")),
        Table(bodies, lambda body: views.list_row(body, participant_count)),
    ]
    if len(bodies) == 1:
        blocks.append(Callout("neutral", Text("bodies-only-assembly"), text=Text("bodies-hint")))
    buttons = []
    if request.actor.is_organiser:
        buttons.append(Button(Text("body-new"), NewBody()).as_primary())
    buttons += list_tabs(request, callbacks.ShowBodies())
    buttons.append(menu_button())
    return screen(*blocks, buttons=buttons, source=callbacks.ShowBodies())


@routes.page(ShowBody, path="/bodies/{}")
def show_body(request: Request, body: Body) -> Screen:
    members = request.store.bodies.list_members(body.id)
    meetings = _list_meetings(request, body)
    may_manage = request.actor.is_organiser and not body.cancel_reason

    blocks: list[Block] = []
    if body.cancel_reason:
        reason = Text.of("body-dissolved-because", reason=body.cancel_reason)
        blocks.append(Callout("neutral", Text("body-cancelled-title"), text=reason))
    buttons = []
    if may_manage and members:
        buttons += _meeting_buttons(body, meetings)
    elect = None
    if may_manage and not body.is_assembly:
        elect = Button(Text("body-elect"), callbacks.NewElection(body.id))
        if not members:
            elect = elect.as_primary()
        buttons.append(elect)
    if not body.is_assembly:
        blocks += views.member_blocks(request, body, members, elect)

    edit = None
    if may_manage:
        blocks = [*force.offer_to_apply(request, body, meetings), *blocks]
        edit = Button(Text("record-edit"), EditRecord.of(body))
    rules = views.list_rules(body, sum(member.votes for member in members))
    blocks.append(Aside(Heading(Text("body-rules"), link=edit), *rules))

    if meetings:
        show_meetings = ShowBodyMeetings(body.id)
        section = Section(Text("body-meetings"), show_meetings, max_rows=MAX_MEETINGS_ON_CARD)
        blocks.append(section)
        buttons.append(section.button)
        decisions = Button(Text("menu-decisions"), callbacks.ShowBodyDecisions(body.id))
        buttons.append(decisions.chat_only())
    elif body.is_assembly:
        blocks.append(views.no_meetings_callout())
    if body.election_ids:
        latest = callbacks.ShowBallot(max(body.election_ids.values()))
        buttons.append(Button(Text("body-election"), latest))
    return card(request, body, *blocks, heading=views.heading(body, members), buttons=buttons)


def _show_body_of(request: Request, meeting: Meeting) -> Screen:
    return show_body(request, BODY.get(request, meeting.body_id))


def _list_present_force(request: Request, meeting: Meeting) -> list[object]:
    return [request.store.bodies.get(meeting.body_id).terms.legal_force]


@routes.button(
    ApplyForce, permission=Permission.MANAGE, refresh=_show_body_of, rests_on=_list_present_force
)
def apply_force(request: Request, meeting: Meeting) -> Screen:
    force.apply_to(request, BODY.get(request, meeting.body_id), meeting)
    request.audit("force applied", meeting=meeting.id)
    return _show_body_of(request, meeting).prepend(Text("record-saved"))


def _meeting_buttons(body: Body, meetings: Sequence[Meeting]) -> list[Button]:
    """Return the buttons that call a meeting: a new one, and one like the latest of `meetings`."""
    buttons = [Button(Text("body-call-meeting"), callbacks.CallMeeting(body.id)).as_primary()]
    for meeting in meetings:
        if not meeting.is_remote_or_cancelled:
            buttons.append(Button(Text("body-repeat-meeting"), callbacks.CopyMeeting(meeting.id)))
            break
    return buttons


def _list_meetings(request: Request, body: Body) -> list[Meeting]:
    """Return the body's meetings and absentee votes that the user may see, the latest first."""
    repository = request.store.meetings
    visible = []
    for meeting in [*repository.list_all(is_remote=False), *repository.list_all(is_remote=True)]:
        if meeting.body_id == body.id and may_see(request, meeting):
            visible.append(meeting)
    return sorted(visible, key=lambda meeting: meeting.starts_at, reverse=True)


@routes.page(ShowBodyMeetings, path="/bodies/{}/meetings")
def show_body_meetings(request: Request, body: Body) -> Screen:
    editions = request.store.minutes.list_latest()
    minutes_numbers = {edition.meeting_id: edition.number for edition in editions}

    def to_row(meeting: Meeting) -> Row:
        held_at = meeting.held_at
        kind = Text("body-meeting")
        if meeting.is_remote:
            held_at = meeting.ends_at
            kind = Text("body-absentee-vote")
        minutes = None
        if number := minutes_numbers.get(meeting.id):
            minutes = Text.of("body-meeting-minutes", number=str(number))
        status = None
        if meeting.cancel_reason:
            status = Status(Text("body-meeting-cancelled"))
        day = local_day(request, held_at)
        return Row(
            show_question(meeting.title),
            [by_channel(chat=minutes or kind, elsewhere=Capitalised(joined(kind, minutes)))],
            link=show_meeting(meeting),
            lead=day,
            status=status,
            group=month_and_year(day),
        )

    meetings = _list_meetings(request, body)
    content: Block = with_days_as_details(Table(meetings, to_row))
    if not meetings:
        content = views.no_meetings_callout()
    return screen(
        Heading(Text("body-meetings"), summary=body_name(body)),
        content,
        buttons=[Button(Text("form-back"), ShowBody(body.id)).as_back()],
        source=ShowBodyMeetings(body.id),
    )


def _describe_body(request: Request, answers: Answers) -> Review:
    """State every rule, since the defaults too decide votes and are printed in the minutes."""
    body = forms.apply_answers(Body(name=None), answers)
    voter_ids = set(request.store.bodies.list_voter_ids(ASSEMBLY_ID)).intersection(body.member_ids)
    return Review(
        Text.of("body-review", name=body.name),
        lines(*views.list_rules(body, len(voter_ids))),
        cards=commonest_notice,
        quoted_keys=answers.keys() - {forms.MEMBERS},
    )


def _check_name(request: Request, _draft: Draft, name: str) -> None:
    services.check_name_is_free(request, Body(name=name))


@routes.form(
    NewBody,
    forms.BODY_FORM,
    permission=Permission.MANAGE,
    refresh=show_bodies,
    checks={forms.NAME: _check_name},
    preview=_describe_body,
    is_reviewed_on_page=False,
)
def submit_body(request: Request, answers: Answers) -> Screen:
    body = forms.apply_answers(Body(name=None), answers)
    return created(request, BODY, services.add(request, body))


def _show_elected_body(request: Request, ballot: Ballot) -> Screen:
    return show_body(request, BODY.get(request, winners.elected_body_id(ballot)))


_ELECTION = BallotSubject(
    label=Text("ballot-subject-body"),
    show=_show_elected_body,
    on_final=elections.seat_winners,
    check_may_open=elections.check_may_elect,
    word_resolution=elections.word_resolution,
)

_HOOKS = Feature(
    extensions={BallotSubjectKind.BODY: _ELECTION, BallotSubjectKind.BY_ELECTION: _ELECTION}
)

FEATURE = routes.feature(BODY, hooks=_HOOKS)
