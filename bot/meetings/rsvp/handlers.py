"""Handlers for giving, listing and exporting RSVPs, and for chasing non-responders."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from functools import partial

from bot.meetings import callbacks
from bot.meetings.overview.handlers import show_meeting_for_organisation
from bot.meetings.overview.rules import (
    Meeting,
    Seat,
    is_before_start,
    is_upcoming,
)
from bot.meetings.overview.services import (
    get_seat,
    list_own_seats,
    seats_without_rsvp,
)
from bot.meetings.overview.views import (
    meeting_card_button,
    notice_with_meeting_button,
    rsvp_answer_text,
)
from bot.meetings.reminders.services import build_rsvp_reminders, is_rsvp_pending
from bot.meetings.rsvp import rules, views
from bot.meetings.rsvp.rules import Rsvp, RsvpAnswer
from bot.people.callbacks import NewListing
from bot.people.non_responders.views import response_source_text
from bot.people.policies import may_manage_people
from bot.refusal import Refusal
from bot.reports.spreadsheet_writer import Table
from bot.ui.feature import Feature, QuotedMessage, Route, Task, always_send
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
from bot.ui.screen import Button, Screen, Text

MAX_EXPORTED_MEETINGS = 10


def list_rsvp_tasks(request: Request) -> list[Task]:
    """Return a task for each meeting awaiting an RSVP from the user's organisations."""
    return [views.rsvp_task(meeting, request.now) for meeting in _list_awaiting_rsvp(request)]


def _list_awaiting_rsvp(request: Request) -> list[Meeting]:
    seats = list_own_seats(request)
    return [
        meeting
        for meeting in request.store.meetings.list_active()
        if seats
        and is_upcoming(meeting, request.now)
        and seats_without_rsvp(request, meeting.id, seats)
    ]


def list_organisation_rsvp_tasks(
    context: Context, organisation_ids: Collection[int]
) -> Iterator[tuple[int, Task]]:
    """Yield a task for each meeting that still awaits an organisation's RSVP."""
    for meeting in context.store.meetings.list_active():
        if is_upcoming(meeting, context.now):
            rsvps = context.store.rsvps.list_answers(meeting.id, organisation_ids)
            task = views.rsvp_task(meeting, context.now)
            yield from ((id_, task) for id_ in organisation_ids if id_ not in rsvps)


def record_rsvp(request: Request, callback: callbacks.RecordRsvp) -> Screen:
    """Save an organisation's RSVP and, if it changed, notify its other representatives."""
    meeting, answer = request.store.meetings.get(callback.meeting_id), callback.answer
    id_, actor_id = callback.organisation_id, request.actor.id
    seat = get_seat(request, id_)
    rules.check_can_rsvp(meeting, answer, now=request.now)
    other_seats = [own for own in list_own_seats(request) if own != seat]
    pending = seats_without_rsvp(request, meeting.id, other_seats)
    receipt = views.rsvp_receipt(meeting, seat, answer, pending)
    if answer is RsvpAnswer.DEPUTY:
        receipt = _explain_listing_a_colleague(request, seat, receipt)
    if request.store.rsvps.save(meeting.id, id_, answer, actor_id=actor_id, now=request.now):
        key = request.audit("meeting answered", meeting=meeting.id, organisation=id_, answer=answer)
        text = views.rsvp_recorded_text(meeting, seat, answer)
        notice = notice_with_meeting_button(text, meeting)
        request.notify_representatives(
            id_, notice, kind="meeting answered", key=key, exclude_id=actor_id
        )
    return receipt


def _explain_listing_a_colleague(request: Request, seat: Seat, receipt: Screen) -> Screen:
    if not may_manage_people(request, request.actor.id, seat.organisation_id):
        return receipt.append(Text("meeting-colleague-ask"))
    add = Button(Text("listing-add"), NewListing(seat.organisation_id))
    return receipt.append(Text("meeting-colleague-add")).prepend_buttons(add)


def show_rsvps(request: Request, callback: callbacks.ShowRsvps) -> Screen:
    """Show who is coming. Those who run the meeting see all RSVPs, and staff also contacts."""
    store, meeting = request.store, request.store.meetings.get(callback.meeting_id)
    if not request.has_permission(Permission.RUN_MEETINGS, meeting_id=meeting.id):
        count = store.rsvps.count_promises(meeting.id)
        coming = LazyList(count, partial(store.rsvps.list_promises, meeting.id))
        return views.attendees_screen(meeting, coming)
    seats = store.meetings.list_seats()
    ids = [seat.organisation_id for seat in seats]
    rsvps, contacts, recordable = store.rsvps.list_current(meeting.id, ids), {}, set()
    if request.has_permission(Permission.MANAGE):
        found = store.non_responders.list_contacts(ids, request.app.channels)
        contacts = {contact.organisation_id: contact for contact in found}
        if is_before_start(meeting, request.now) and not meeting.opened_at:  # then use the roll
            recordable = {id_ for id_ in ids if _may_replace(request, meeting, rsvps.get(id_))}
    return views.all_rsvps_screen(
        meeting, seats, rsvps, contacts=contacts, recordable_ids=recordable
    )


def _may_replace(context: Context, meeting: Meeting, rsvp: Rsvp | None) -> bool:
    """Staff may replace an organisation's own RSVP only late: then changes often come by phone."""
    return rsvp is None or bool(rsvp.source) or meeting.plan.is_past_reply_by(context.now)


def _load_pending_rsvps(context: Context, meeting_id: int) -> PendingResponseList:
    """Return the non-responders and the organisations whose RSVP staff may replace."""
    meeting = context.store.meetings.get(meeting_id)
    ids = [seat.organisation_id for seat in context.store.meetings.list_seats()]
    rsvps = context.store.rsvps.list_current(meeting.id, ids)
    texts = {id_: rsvp_answer_text(rsvp) for id_, rsvp in rsvps.items()}
    pending = [
        PendingResponse(id_, id_, meeting.called_at, manual_response=texts.get(id_))
        for id_ in ids
        if _may_replace(context, meeting, rsvps.get(id_))
    ]
    choices = {
        answer.value: Text(f"meeting-entered-{answer}")
        for answer in rules.possible_answers(meeting.plan)
        if answer is not RsvpAnswer.DEPUTY and is_before_start(meeting, context.now)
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
    text = rsvp_answer_text(Rsvp(rsvp_answer, source, actor_id))
    notice = views.rsvp_entered_notice(meeting, seat, text, now=now)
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
    texts = (strip_html(messages[id_]) for id_ in sorted(messages, key=int, reverse=True))
    text = next(filter(rules.guess_rsvp_answers, texts), "")
    if not text:
        return None
    offer = partial(_offer_answers, request, "meeting-is-it-a-reply", text)
    return offer(_list_awaiting_rsvp(request)) or offer(request.store.meetings.list_active())


def rsvp_reply_hint(request: Request, text: str, quoted: QuotedMessage) -> Screen | None:
    """Explain that a typed reply is not an RSVP, and offer the matching buttons.

    Returns None unless the text reads like an RSVP and refers to exactly one meeting that is open
    for RSVPs.
    """
    ids = {
        each.meeting_id for each in quoted.callbacks if isinstance(each, callbacks.MeetingCallback)
    }
    meetings = [*map(request.store.meetings.get, ids)] or _list_awaiting_rsvp(request)
    return _offer_answers(request, "meeting-not-by-text", text, meetings)


def _offer_answers(request: Request, key: str, text: str, meetings: list[Meeting]) -> Screen | None:
    answers, seats = rules.guess_rsvp_answers(text), list_own_seats(request)
    meetings = [meeting for meeting in meetings if is_before_start(meeting, request.now)]
    if answers and seats and len(meetings) == 1 and request.has_permission(Permission.RSVP):
        return views.rsvp_suggestion_screen(key, meetings[0], seats, answers, now=request.now)
    return None


def export_rsvps(context: Context, language: Language) -> Table:
    """Return a row per seat for each of up to MAX_EXPORTED_MEETINGS meetings, nearest first."""
    store, seats = context.store, context.store.meetings.list_seats()
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    rows = []
    for meeting in map(store.meetings.get, store.meetings.list_ids()[:MAX_EXPORTED_MEETINGS]):
        rsvps = store.rsvps.list_current(meeting.id, (seat.organisation_id for seat in seats))
        for seat in seats:
            rsvp = rsvps.get(seat.organisation_id)
            status = translate(
                Text("sheet-status-votes" if seat.votes else "sheet-status-observes")
            )
            answer = Text(f"meeting-answer-{rsvp.answer}" if rsvp else "table-reply-none")
            source = translate(response_source_text(rsvp.source)) if rsvp and rsvp.source else ""
            rows.append((meeting.title, seat.name, status, translate(answer), source))
    columns = ("meeting", "name", "votes", "answer", "how")
    header = tuple(translate(Text(f"table-reply-{column}")) for column in columns)
    return Table(translate(Text("table-replies")), header, tuple(rows), context.local_now)


FEATURE = Feature(
    routes=(
        Route(
            callbacks.RecordRsvp,
            record_rsvp,
            Permission.RSVP,
            refresh=show_meeting_for_organisation,
            allows_email_link=True,
        ),
        Route(callbacks.ShowRsvps, show_rsvps, Permission.SEE_MEETINGS),
    ),
    tasks=(list_rsvp_tasks,),
    organisation_tasks=(list_organisation_rsvp_tasks,),
    before_send={"meeting answered": always_send},
    message_suggestions=(suggest_rsvp,),
    reply_hints=(rsvp_reply_hint,),
    pending_responses={ResponseKind.MEETING: PENDING_RSVP_HOOKS},
    exports={"replies": export_rsvps},
)
