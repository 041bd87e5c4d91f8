"""Handlers for giving, listing and exporting RSVPs, and for chasing non-responders."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from functools import partial

from bot.meetings import callbacks
from bot.meetings.overview.handlers import show_meeting_for_organisation
from bot.meetings.overview.rules import (
    Seat,
    is_before_start,
    is_upcoming,
)
from bot.meetings.overview.services import (
    get_seat,
    list_own_seats,
    load_rsvps,
)
from bot.meetings.overview.views import (
    meeting_card_button,
    notice_with_meeting_button,
)
from bot.meetings.reminders.services import build_rsvp_reminders, is_rsvp_pending
from bot.meetings.rsvp import rules, views
from bot.meetings.rsvp.rules import RsvpAnswer
from bot.meetings.rsvp.views import rsvp_task
from bot.refusal import Refusal
from bot.reports.spreadsheet_writer import Table
from bot.ui.feature import Feature, PersonalData, QuotedMessage, Route, Task, always_send
from bot.ui.i18n import Language
from bot.ui.lazy_list import LazyList
from bot.ui.parsing.rich_text import strip_html
from bot.ui.pending_responses import (
    PendingResponse,
    PendingResponseHooks,
    PendingResponseList,
    RecordedResponse,
    ResponseKind,
)
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text


def list_rsvp_tasks(request: Request) -> list[Task]:
    """Return a task for each meeting awaiting an RSVP from the user's organisations."""
    meetings = request.store.meetings.list_awaiting_rsvp(request.actor.id, request.now)
    return [rsvp_task(meeting, request.now) for meeting in meetings]


def list_organisation_rsvp_tasks(
    context: Context, organisation_ids: Collection[int]
) -> Iterator[tuple[int, Task]]:
    """Yield a task for each meeting that still awaits an organisation's RSVP."""
    for meeting in context.store.meetings.list_active():
        if is_upcoming(meeting, context.now):
            rsvps = context.store.rsvps.list_answers(meeting.id, organisation_ids)
            task = rsvp_task(meeting, context.now)
            yield from ((id_, task) for id_ in organisation_ids if id_ not in rsvps)


def record_rsvp(request: Request, callback: callbacks.RecordRsvp) -> Screen:
    """Save an organisation's RSVP and, if it changed, notify its other representatives."""
    meeting = request.store.meetings.get(callback.meeting_id)
    seat = get_seat(request, callback.organisation_id)
    rules.check_can_rsvp(meeting, callback.answer, now=request.now)
    other_seats = [own for own in list_own_seats(request) if own != seat]
    pending = rules.seats_without_rsvp(other_seats, load_rsvps(request, meeting.id, other_seats))
    receipt = views.rsvp_receipt(meeting, seat, callback.answer, pending)
    if callback.answer is RsvpAnswer.DEPUTY:
        receipt = _add_colleague_invitation(request, seat, receipt)
    if request.store.rsvps.save(
        meeting.id,
        seat.organisation_id,
        callback.answer,
        actor_id=request.actor.id,
        now=request.now,
    ):
        organisation_id, answer = seat.organisation_id, callback.answer
        key = request.audit(
            "meeting answered", meeting=meeting.id, organisation=organisation_id, answer=answer
        )
        request.queue_receipt(receipt, key=key)
        notice = notice_with_meeting_button(
            views.rsvp_recorded_text(meeting, seat, answer), meeting
        )
        request.notify_representatives(
            organisation_id, notice, kind="meeting answered", key=key, exclude_id=request.actor.id
        )
    return receipt


def _add_colleague_invitation(request: Request, seat: Seat, receipt: Screen) -> Screen:
    requisites = request.store.organisations.get(seat.organisation_id).details
    if requisites.inn is None:
        return receipt.append(Text("meeting-colleague-by-link"))
    text = views.colleague_invitation_text(requisites.short_name, requisites.inn)
    invitation = request.app.renderer.translator.to_plain_text(text, request.language)
    channel = request.actor.address.channel
    share = views.invite_colleague_button(request.app, invitation, channel=channel)
    return receipt.append(Text("meeting-colleague-unknown")).prepend_buttons(share)


def show_rsvps(request: Request, callback: callbacks.ShowRsvps) -> Screen:
    """Show who is coming. Those who run the meeting see all RSVPs, and staff also contacts."""
    meeting = request.store.meetings.get(callback.meeting_id)
    if not request.has_permission(Permission.RUN_MEETINGS, meeting_id=meeting.id):
        repository = request.store.rsvps
        count = repository.count_promises(meeting.id)
        coming = LazyList(count, partial(repository.list_promises, meeting.id))
        return views.attendees_screen(meeting, coming)
    seats = request.store.meetings.list_seats()
    rsvps, sources = _load_answers_and_sources(request, meeting.id)
    contacts, recordable_ids = {}, set()
    if request.has_permission(Permission.RECORD_RESPONSES):
        ids = [seat.organisation_id for seat in seats]
        found = request.store.non_responders.list_contacts(
            ids, request.app.channels, meeting_id=meeting.id
        )
        contacts = {contact.organisation_id: contact for contact in found}
        if is_before_start(meeting, request.now) and not meeting.opened_at:  # then use the roll
            recordable_ids = {
                item.id for item in _load_pending_rsvps(request, meeting.id).responses
            }
    return views.all_rsvps_screen(
        meeting, seats, rsvps, sources, contacts=contacts, recordable_ids=recordable_ids
    )


def _load_answers_and_sources(
    context: Context, meeting_id: int
) -> tuple[dict[int, RsvpAnswer], dict[int, str]]:
    repository = context.store.rsvps
    return repository.list_answers(meeting_id), repository.list_sources(meeting_id)


def _load_pending_rsvps(context: Context, meeting_id: int) -> PendingResponseList:
    """Return the non-responders and the organisations whose RSVP staff may replace.

    After the reply-by date that is everyone: late changes often come by phone.
    """
    meeting, now = context.store.meetings.get(meeting_id), context.now
    rsvps, sources = _load_answers_and_sources(context, meeting.id)
    pending = []
    for seat in context.store.meetings.list_seats():
        id_ = seat.organisation_id
        if id_ not in rsvps or id_ in sources or meeting.plan.is_past_reply_by(now):
            response = views.rsvp_answer_text(id_, rsvps, sources)
            pending.append(PendingResponse(id_, id_, meeting.called_at, manual_response=response))
    choices = {
        answer.value: Text(f"meeting-entered-{answer}")
        for answer in rules.possible_answers(meeting.plan)
        if answer is not RsvpAnswer.DEPUTY and is_before_start(meeting, now)
    }
    back = meeting_card_button(meeting).as_back()
    return PendingResponseList(Text.of("as-is", text=meeting.title), back, pending, choices)


def _record_rsvp_on_behalf(
    request: Request, meeting_id: int, organisation_id: int, answer: str, source: str
) -> RecordedResponse:
    meeting, rsvp_answer = request.store.meetings.get(meeting_id), RsvpAnswer(answer)
    rules.check_can_rsvp(meeting, rsvp_answer, now=request.now)
    actor_id, now = request.actor.id, request.now
    if not request.store.rsvps.save(
        meeting.id, organisation_id, rsvp_answer, actor_id=actor_id, now=now, source=source
    ):
        raise Refusal("pending-entered-already")
    seat = get_seat(request, organisation_id)
    notice = views.rsvp_entered_notice(meeting, seat, rsvp_answer, source, now=now)
    return RecordedResponse(organisation_id, notice)


PENDING_RSVP_HOOKS = PendingResponseHooks(
    list_pending=_load_pending_rsvps,
    build_reminders=build_rsvp_reminders,
    is_pending_for=is_rsvp_pending,
    record_response=_record_rsvp_on_behalf,
)


def suggest_rsvp(request: Request, free_message_id: int) -> Screen | None:
    """Offer RSVP buttons if a saved free message reads like an RSVP; else return None.

    Requires exactly one meeting that awaits the user's answer, or else exactly one that is open for
    RSVPs.
    """
    messages = request.store.free_messages.get(free_message_id).messages
    guesses = (
        rules.guess_rsvp_answers(strip_html(messages[message_id]))
        for message_id in sorted(messages, key=int, reverse=True)
    )
    answers = next(filter(None, guesses), ())
    seats = list_own_seats(request) if answers else ()
    if not seats or not request.has_permission(Permission.RSVP):
        return None
    repository, now = request.store.meetings, request.now
    open_meetings = [
        meeting for meeting in repository.list_active() if is_before_start(meeting, now)
    ]
    unanswered = repository.list_awaiting_rsvp(request.actor.id, now)
    for candidates in (unanswered, open_meetings):
        if len(candidates) == 1:
            return views.rsvp_suggestion_screen(candidates[0], seats, answers, now=now)
    return None


def rsvp_reply_hint(request: Request, text: str, quoted: QuotedMessage) -> Screen | None:
    """Explain that a typed reply is not an RSVP, and offer the matching buttons.

    Returns None unless the text reads like an RSVP and refers to exactly one meeting that is open
    for RSVPs.
    """
    answers, seats = rules.guess_rsvp_answers(text), list_own_seats(request)
    if not answers or not seats or not request.has_permission(Permission.RSVP):
        return None
    repository, now = request.store.meetings, request.now
    meeting_ids = {
        callback.meeting_id
        for callback in quoted.callbacks
        if isinstance(callback, callbacks.MeetingCallback)
    }
    quoted_meetings = [repository.get(meeting_id) for meeting_id in meeting_ids]
    candidates = quoted_meetings or repository.list_awaiting_rsvp(request.actor.id, now)
    open_meetings = [meeting for meeting in candidates if is_before_start(meeting, now)]
    if len(open_meetings) == 1:
        return views.rsvp_hint_screen(open_meetings[0], seats, answers, now=now)
    return None


def export_rsvps(context: Context, language: Language) -> Table:
    """Return the RSVP table of up to MAX_EXPORTED_MEETINGS meetings, nearest first."""
    store = context.store
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    meeting_ids = store.meetings.list_ids()[: views.MAX_EXPORTED_MEETINGS]
    meetings = [store.meetings.get(meeting_id) for meeting_id in meeting_ids]
    entries = [(meeting, *_load_answers_and_sources(context, meeting.id)) for meeting in meetings]
    return views.rsvp_table(entries, store.meetings.list_seats(), translate, context.local_now)


def rsvp_personal_data(request: Request) -> PersonalData:
    """Return the `/mydata` section that lists the user's RSVPs."""
    rsvps = request.store.rsvps.list_for_person(request.actor.id)
    return PersonalData("data-replies", [views.rsvp_personal_data_line(rsvp) for rsvp in rsvps])


FEATURE = Feature(
    routes=(
        Route(
            callbacks.RecordRsvp,
            record_rsvp,
            Permission.RSVP,
            refresh=show_meeting_for_organisation,
        ),
        Route(callbacks.ShowRsvps, show_rsvps, Permission.SEE_MEETINGS),
    ),
    tasks=(list_rsvp_tasks,),
    organisation_tasks=(list_organisation_rsvp_tasks,),
    before_send={"meeting answered": always_send},
    personal_data=(rsvp_personal_data,),
    message_suggestions=(suggest_rsvp,),
    reply_hints=(rsvp_reply_hint,),
    pending_responses={ResponseKind.MEETING: PENDING_RSVP_HOOKS},
    exports={"replies": export_rsvps},
)
