"""Collects an email of every kind from the demo cluster.

The demo has already queued the common kinds. For each of the others, a function of `STEPS` does
what causes it, and is then undone. Add one there when you declare a `MessageKind`.
A plug-in has its own `STEPS` in `tests/plugins/NAME/emails.py`.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import timedelta

from bot.channels.email.composer import EmailComposer
from bot.channels.email.frame import Frame
from bot.channels.email.links import message_subject
from bot.channels.email.rendering import OutgoingEmail, render_email
from bot.features.absentee import services as absentee
from bot.features.absentee import views as absentee_views
from bot.features.assembly.callbacks import CastVote
from bot.features.assembly.models import AbsenteeVote, Meeting
from bot.features.ballots import restore, voting, withdrawal
from bot.features.bodies import services as bodies
from bot.features.groups import services as groups
from bot.features.groups.models import ChatProblem
from bot.features.home import after_restore, status, weekly_note, weekly_note_view
from bot.features.inbox import services as inbox
from bot.features.inbox import views as inbox_views
from bot.features.meetings import services as meetings
from bot.features.meetings.handlers import MEETING
from bot.features.minutes import messages as minutes_messages
from bot.features.minutes import notices as minutes_notices
from bot.features.minutes import services as minutes
from bot.features.people.accounts import views as account_views
from bot.features.people.applications import services as applications
from bot.features.people.applications import views as application_views
from bot.features.people.listings import handlers as listings
from bot.features.people.listings import losses, welcome
from bot.features.people.listings.services import change_role
from bot.features.people.models import ListingRole, OrganisationStatus, PowerOfAttorney
from bot.features.people.organisations import services as organisations
from bot.features.people.staff import services as staff
from bot.features.polls import services as polls
from bot.features.roadmap import news
from bot.features.roadmap.models import ActionItem, ActionItemStage
from bot.features.roadmap.rules import Event
from bot.framework.acting import ActingFor
from bot.framework.i18n import Language
from bot.framework.messages import ERROR_NOTICE, MessageKind
from bot.framework.records import (
    access,
    authorship,
    copies,
    editing,
    files,
    newcomers,
    reminders,
    responses,
)
from bot.framework.records.models import Action, Audience, Record, Subject
from bot.framework.rendered import RenderedScreen
from bot.framework.request import JobContext, Request
from bot.framework.screen import Attachments, Heading, Screen, Text, screen
from bot.lib.address import email_address, telegram_address
from bot.lib.parsing.rich_text import RichText
from bot.lib.refusal import Refusal
from bot.runtime import file_notices
from bot.sandbox.demo.cluster import ORGANISERS
from storage.store import Store
from tests.support.plugins import collect_items
from tests.support.users import STRANGER
from tests.support.world import World

NEVER_EMAILED = {
    "file removal",
    "group card",
    "group new date",
    "group news",
    "group result",
    "notice replacement",
    "silent group news",
    "text removal",
}
"""The kinds that go to a group, or that change a message in a chat."""
PRODUCT_KINDS = frozenset(MessageKind.DECLARED)
"""The names of the kinds, without those that tests declare while they run."""
READER_ID = 4
"""A director in the demo."""


@dataclass(frozen=True)
class Sample:
    """An email, and what caused it."""

    name: str
    """Unique among the samples."""
    kind: str
    """That of its message; "" if it does not go through the outbox."""
    email: OutgoingEmail


class _UndoError(Exception):
    """Rolls a step back."""


async def collect_samples(world: World) -> list[Sample]:
    """Return an email for each kind of message and type of record. The demo stays as it is."""

    def collect(store: Store) -> list[Sample]:
        request = world.request_of(store, ORGANISERS[0])
        samples = _list_queued(world, request, after_id=0)
        last_id = max(_list_message_ids(store, after_id=0))
        for step in (*STEPS, *collect_items("emails", "STEPS")):
            with suppress(_UndoError), store.savepoint():
                step(request)
                for sample in _list_queued(world, request, after_id=last_id):
                    samples.append(replace(sample, name=f"{step.__name__[1:]}: {sample.name}"))
                raise _UndoError
        return samples + _list_account_emails(request)

    return await world.app.database.transaction(collect)


def _list_message_ids(store: Store, *, after_id: int) -> list[int]:
    rows = store.sql._connection.execute(
        f"SELECT max(id) FROM outbox WHERE id > {after_id} AND body <> ''"
        " GROUP BY kind, subject_type, CASE subject_type WHEN 'absentee_vote' THEN subject_id END"
    )
    return sorted(row[0] for row in rows)


def _list_queued(world: World, request: Request, *, after_id: int) -> list[Sample]:
    store = request.store
    composer = EmailComposer(request.app, accepts_replies=True, link_tokens=world.app.link_tokens)
    samples = []
    for message_id in _list_message_ids(store, after_id=after_id):
        [(kind,)] = store.sql._connection.execute(
            f"SELECT kind FROM outbox WHERE id = {message_id}"
        )
        delivery = store.emails.find(message_id)
        if kind in NEVER_EMAILED:
            continue
        about = message_subject(request.app, delivery)
        rendered = RenderedScreen.from_json(delivery.body)
        language = Language(delivery.language)
        email = composer.build_email(store, rendered, delivery.person_id, language, about)
        samples.append(Sample(f"{kind}, {about.type} {about.id}", kind, email))
    return samples


def _list_account_emails(request: Request) -> list[Sample]:
    app = request.app
    address = email_address("anna@example.org")
    screens = {
        "code": account_views.code_email(
            app.cluster_name, "12345678", Text("code-email-to-sign-in")
        ),
        "new session": account_views.new_session_notice(address),
        "address removed": account_views.address_removed_notice(address),
    }
    frame = Frame.of_cluster(app, request.language)
    samples = []
    for name, message in screens.items():
        rendered = app.renderer.render_message(message, request.language)
        email = render_email(rendered, frame, to_url=lambda _data: app.public_url)
        samples.append(Sample(name, "", email))
    return samples


def _job(request: Request, key: object = "") -> JobContext:
    return JobContext(request.now, request.store, request.app, str(key), request.now)


def queue_message(
    request: Request, message: Screen, kind: MessageKind, about: Record | None
) -> None:
    """Queue a message whose real cause takes too long to arrange."""
    _job(request).notify(request.store.people.get(READER_ID), message, kind=kind, about=about)


def _coming_meeting(request: Request) -> Meeting:
    return request.store.meetings.get(max(meetings.list_future_ids(request)))


def _open_vote(request: Request) -> AbsenteeVote:
    [running] = request.store.absentee_votes.list_running()
    return absentee.find(request, running.id)


def _entered_for(request: Request, record: Record) -> ActingFor:
    """Return an organisation that has not answered, as staff act for it."""
    silent = [each for each in responses.list_for(request, record) if not each.answered_at]
    organisation = request.store.organisations.get(silent[0].organisation_id)
    return ActingFor(organisation.id, organisation.name, is_entered=True)


def load_latest(request: Request, record_type: str) -> Record:
    query = f"SELECT max(subject_id) FROM outbox WHERE subject_type = '{record_type}'"
    [(record_id,)] = request.store.sql._connection.execute(query)
    return access.load(request, Subject(record_type, record_id))


def _move_meeting(request: Request) -> None:
    meeting = _coming_meeting(request)
    request.store.changes.add(
        Subject.of(meeting),
        Action.EDITED,
        request.actor.id,
        request.now,
        field="meeting_place",
        old_value="Room 1",
        new_value=meeting.place,
        needs_notice=True,
    )
    editing.tell_changes(_job(request, Subject.of(meeting).key))


def _cancel_meeting(request: Request) -> None:
    editing.cancel_record(request, _coming_meeting(request), "The hall is closed")


def _recall_announcement(request: Request) -> None:
    editing.delete_record(request, load_latest(request, "announcement"))


def _remind_of_meeting(request: Request) -> None:
    meetings.remind_those_coming(_job(request, _coming_meeting(request).id))


def _remind_of_poll(request: Request) -> None:
    missing = responses.list_for(request, load_latest(request, "poll"))
    reminders.send_reminders(_job(request), missing, key="sample")


def _close_poll(request: Request) -> None:
    polls.close(request, load_latest(request, "poll"))


def _enter_and_undo(request: Request, *, is_awaited: bool = True) -> None:
    meeting = _coming_meeting(request)
    acting_for = _entered_for(request, meeting)
    responses.mark_answered(request, meeting, acting_for, Text("rsvp-coming"))
    request.store.sql._connection.execute(
        "UPDATE outbox SET state = 'sent' WHERE kind = 'response entered'"
    )
    responses.undo_entry(request, meeting, acting_for.organisation_id, is_awaited=is_awaited)


def _restore_own_answer(request: Request) -> None:
    _enter_and_undo(request, is_awaited=False)


def _enter_vote(request: Request) -> None:
    vote = _open_vote(request)
    [ballot] = vote.ballots
    acting_for = _entered_for(request, vote)
    press = CastVote(ballot.id, acting_for.organisation_id, ballot.wording_version, "abstain")
    voting.cast_vote(request, ballot, acting_for, press)
    voting.tell_entries(_job(request, f"{vote.id}:{acting_for.organisation_id}"))


def _take_back_vote(request: Request) -> None:
    vote = _open_vote(request)
    voting._tell_taken_back(request, vote.ballots[0], _entered_for(request, vote))


def _replace_vote(request: Request) -> None:
    [ballot] = _open_vote(request).ballots
    vote, *_ = request.store.votes.load_box(ballot).votes.values()
    voting._tell_colleague(request, ballot, vote, vote)


def _extend_vote(request: Request) -> None:
    absentee._extend(_job(request), _open_vote(request))


def _withdraw_question(request: Request) -> None:
    vote = _open_vote(request)
    withdrawal.tell(request, vote, vote.ballots[0], None)


def _close_vote(request: Request) -> None:
    absentee.close(_job(request), _open_vote(request))


def _fail_to_open_vote(request: Request) -> None:
    vote = _open_vote(request)
    notice = absentee_views.not_opened_notice(vote, Refusal("ballot-has-no-voters"))
    queue_message(request, notice, absentee.NOT_OPENED, vote)


def _restore_backup(request: Request) -> None:
    request.store.sql._connection.execute("UPDATE outbox SET body = '' WHERE kind = 'notice'")
    restore.cancel_open_ballots(_job(request))
    request.store.held_messages.start_hold(request.now, request.now)
    after_restore.notify_organisers_of_restore(_job(request))


def _send_minutes_again(request: Request) -> None:
    edition, content = request.store.minutes.list_valid()[0]
    minutes_notices.send_scan(request, edition, content)
    unsigned = replace(edition, signed_by=None, signed_at=None, asked_id=READER_ID)
    buttons = minutes_messages.notice_buttons(
        unsigned, content, language=request.language, is_asked=True, may_dissent=False
    )
    reminder = minutes_messages.reminder(unsigned, content).append_buttons(*buttons)
    queue_message(request, reminder, minutes.REMINDER, Subject("minutes", edition.meeting_id))


def _dissolve_body(request: Request) -> None:
    bodies.dissolve(request, load_latest(request, "body"), "Its work is done")


def _lose_group(request: Request) -> None:
    chat, *_ = request.store.group_chats.list_connected()
    groups.set_problem(_job(request), chat.id, ChatProblem.REFUSED)


def _answer_message(request: Request) -> None:
    item = request.store.inbox.find_oldest_open()
    queue_message(request, inbox_views.receipt(request, item), inbox.EMAIL_RECEIPT, item)
    inbox.answer(request, item, RichText("Yes, that is possible."))


def _accept_application(request: Request) -> None:
    application, *_ = request.store.applications.list_pending()
    applications.admit(request, application, 1, may_vote=True)


def _refuse_application(request: Request) -> None:
    application, *_ = request.store.applications.list_pending()
    notice = application_views.refusal_notice(application, "The number is wrong.")
    applications.tell_applicant(request, application, notice)


def _welcome(request: Request) -> None:
    person_ids = [listing.person_id for listing in welcome.list_not_joined(request)]
    welcome._send(request, person_ids)


def _list_open_items(request: Request) -> None:
    """Have the reader catch up, as if the notices had never reached them."""
    request.store.sql._connection.execute(f"DELETE FROM outbox WHERE person_id = {READER_ID}")
    records = [_coming_meeting(request), _open_vote(request), load_latest(request, "poll")]
    for record in records:
        copies.catch_up(request, record)
    newcomers.tell_newcomers(_job(request, Subject.of(records[0]).key))


def _change_listing(request: Request) -> None:
    listing, *_ = request.store.listings.list_for_person(READER_ID)
    power = PowerOfAttorney(valid_until=request.today + timedelta(days=1))
    request.store.listings.update_details(listing.id, replace(listing.details, power=power))
    listings.warn_of_power(_job(request, listing.id))
    losses.tell_of_end(request, listing)
    organisation = request.store.organisations.get(listing.organisation_id)
    organisations.set_status(request, organisation, OrganisationStatus.OBSERVES)
    change_role(request, listing, ListingRole.REPRESENTATIVE)


def _delete_action_item(request: Request) -> None:
    editing.delete_record(request, load_latest(request, "action_item"))


def _tell_author(request: Request) -> None:
    author = Audience(person_ids=[READER_ID])
    item = load_latest(request, "action_item")
    authorship.tell_author(request, author, Text("report-was-deleted"), item)


def _tell(request: Request, *events: tuple[Event, ActionItem]) -> None:
    news._send(_job(request), {READER_ID: events})


def _list_milestones(request: Request, stage: ActionItemStage) -> list[ActionItem]:
    """Return the milestones of the cluster's own plan that are at this stage."""
    milestones = request.store.action_items.list_milestones()
    return [item for item in milestones if item.phase and item.stage(request.today) is stage]


def _due_in_a_week(request: Request) -> ActionItem:
    item = _list_milestones(request, ActionItemStage.PLANNED)[0]
    return replace(item, due=request.today + timedelta(days=7))


def _moved(request: Request) -> ActionItem:
    item = _list_milestones(request, ActionItemStage.PLANNED)[-1]
    return replace(item, notified_due=item.due, due=item.due + timedelta(days=14))


def _announce_milestone(request: Request) -> None:
    _tell(request, (Event.SOON, replace(_due_in_a_week(request), is_for_everybody=True)))


def _reach_milestone(request: Request) -> None:
    _tell(request, (Event.DONE, _list_milestones(request, ActionItemStage.DONE)[-1]))


def _miss_milestone(request: Request) -> None:
    late = (Event.OVERDUE, _list_milestones(request, ActionItemStage.OVERDUE)[0])
    news._send(_job(request), {READER_ID: (late,), request.actor.id: (late,)})


def _move_milestone(request: Request) -> None:
    _tell(request, (Event.MOVED, _moved(request)))


def _tell_of_several_milestones(request: Request) -> None:
    _tell(
        request,
        (Event.DONE, _list_milestones(request, ActionItemStage.DONE)[-1]),
        (Event.SOON, _due_in_a_week(request)),
        (Event.MOVED, _moved(request)),
    )


def _assign_action_item(request: Request) -> None:
    _tell(request, (Event.ASSIGNED, replace(_due_in_a_week(request), phase=None)))


def _appoint_and_dismiss(request: Request) -> None:
    person = request.store.people.get(READER_ID)
    staff.appoint(request, person)
    staff.dismiss(request, person)


def _lose_secretary(request: Request) -> None:
    reader = request.store.people.get(READER_ID)
    request.store.organisers.add(reader.id, request.now, code=None)
    meeting = replace(_coming_meeting(request), secretary_id=request.actor.id)
    request.store.meetings.update(meeting)
    staff.dismiss(_job(request), request.store.people.get(request.actor.id))


def _write_weekly_note(request: Request) -> None:
    note = weekly_note_view.build_note(request)
    queue_message(request, note, weekly_note.WEEKLY_NOTE, weekly_note.SUBJECT)


def _report_problem(request: Request) -> None:
    queue_message(request, status.problem_notice("telegram", request.now), ERROR_NOTICE, None)


def _report_error(request: Request) -> None:
    notice = screen(Text.of("error-notice", code="a1b2c3", kind="KeyError"))
    queue_message(request, notice.titled_for_email(Text("email-title-problem")), ERROR_NOTICE, None)


def _report_files(request: Request) -> None:
    meeting = _coming_meeting(request)
    reference, *_ = MEETING.files(meeting)
    file = request.store.files.find(reference, channel="")
    file_notices.report_waiting_for_space(_job(request), replace(file, sender_id=READER_ID))
    file_notices.report_not_sent(_job(request), telegram_address(STRANGER), reference)
    message = screen(Text.of("as-is", text=file.name), Attachments(reference))
    message = message.reworded_for_email(Heading(file.name), Text("email-file"))
    queue_message(request, message, files.FILE, meeting)


STEPS: tuple[Callable[[Request], None], ...] = (
    _move_meeting,
    _cancel_meeting,
    _recall_announcement,
    _remind_of_meeting,
    _remind_of_poll,
    _close_poll,
    _enter_and_undo,
    _restore_own_answer,
    _enter_vote,
    _take_back_vote,
    _replace_vote,
    _extend_vote,
    _withdraw_question,
    _close_vote,
    _fail_to_open_vote,
    _restore_backup,
    _send_minutes_again,
    _dissolve_body,
    _lose_group,
    _answer_message,
    _accept_application,
    _refuse_application,
    _welcome,
    _list_open_items,
    _change_listing,
    _delete_action_item,
    _tell_author,
    _announce_milestone,
    _reach_milestone,
    _miss_milestone,
    _move_milestone,
    _tell_of_several_milestones,
    _assign_action_item,
    _appoint_and_dismiss,
    _lose_secretary,
    _write_weekly_note,
    _report_problem,
    _report_error,
    _report_files,
)
