"""Handlers that take a meeting through its agenda: notes, decisions and the next item.

The current item is shared by everyone who runs the meeting. Buttons name the item that they were
shown for, and are refused once the meeting has moved on.
"""

from __future__ import annotations

from datetime import timedelta
from functools import partial

from bot.ballots import callbacks as ballot_callbacks
from bot.ballots.closing_and_run_offs.rules import check_is_not_on_paper
from bot.ballots.closing_and_run_offs.views import close_confirmation_screen
from bot.ballots.manual_votes.rules import awaiting_manual_entry, entries_without_vote
from bot.ballots.opening import rules as opening_rules
from bot.ballots.opening.rules import MAX_QUESTION_CHARS
from bot.ballots.opening.views import ballot_status_line, no_quorum_confirmation_screen
from bot.ballots.overview.rules import Ballot, check_is_open
from bot.ballots.quorum_and_counting.rules import Verdict, quorum_needed
from bot.ballots.staff_entries.services import (
    explain_provisional,
    list_provisional,
    with_review_request,
)
from bot.ballots.voting.rules import check_is_not_secret, is_typed_vote
from bot.ballots.voting.views import verdict_text
from bot.meetings import callbacks
from bot.meetings.attendance.handlers import find_poster
from bot.meetings.attendance.rules import (
    check_meeting_in_progress,
    parse_check_in_code,
)
from bot.meetings.minutes.handlers import (
    admit_late_item,
    append_notes,
    ask_to_close_meeting,
    read_notes,
    save_notes,
)
from bot.meetings.minutes.rules import NotesLocation, NotesSection, check_can_record_outcome
from bot.meetings.overview.handlers import show_meeting
from bot.meetings.overview.rules import MAX_MEETING_DURATION, AgendaItem, Meeting, MeetingStatus
from bot.meetings.running import forms, services, views
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, FreeMessage, Route
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.parsing.rich_text import strip_html
from bot.ui.permissions import Permission
from bot.ui.request import ForwardedFrom, Request
from bot.ui.screen import Screen, Text

PROJECTOR_RESULT_PERIOD = timedelta(minutes=1)
"""How long the hall still sees a result after the meeting has moved to the next item."""

_RUN = Permission.RUN_AGENDA


def show_current_item(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    """Show the current item of a meeting in progress; at any other stage, the meeting's card."""
    meeting = request.store.meetings.get(callback.meeting_id)
    if meeting.status is not MeetingStatus.REGISTRATION:
        return show_meeting(request, callback)
    view = views.current_item_screen(services.load_current_item(request, meeting))
    if provisional := list_provisional(request, meeting.id):
        view = view.append(explain_provisional(request, provisional[-1]))
    return with_review_request(request, view, provisional)


def show_ballot_item(request: Request, callback: ballot_callbacks.BallotCallback) -> Screen:
    return _show_by_ballot(request, callback.ballot_id)


def _show_by_item(request: Request, item_id: int) -> Screen:
    meeting_id, _ = request.store.agendas.get_item(item_id)
    return show_current_item(request, callbacks.ManageMeeting(meeting_id))


def _show_by_ballot(request: Request, ballot_id: int) -> Screen:
    ballot = request.store.ballots.find(ballot_id)
    if ballot is None or ballot.meeting_id is None:
        return request.app.show_home(request, None)
    return show_current_item(request, callbacks.ManageMeeting(ballot.meeting_id))


def _get_item(request: Request, item_id: int) -> tuple[Meeting, AgendaItem]:
    """Return an item with its meeting; refuse unless that is in progress."""
    meeting_id, item = request.store.agendas.get_item(item_id)
    meeting = request.store.meetings.get(meeting_id)
    check_meeting_in_progress(meeting)
    return meeting, item


def _get_current_item(request: Request, item_id: int) -> tuple[Meeting, AgendaItem]:
    meeting, item = _get_item(request, item_id)
    if request.store.agendas.get_current(meeting.id).id != item.id:
        raise Refusal("running-moved-on")
    return meeting, item


def show_projector(request: Request, callback: callbacks.ShowProjector) -> Screen:
    meeting = request.store.meetings.get(callback.meeting_id)
    if meeting.status is not MeetingStatus.REGISTRATION:
        return views.idle_projector_screen(meeting)
    current = services.load_current_item(request, meeting)
    ballot = current.latest_ballot or _find_just_counted(request, meeting.id)
    outcome = request.store.ballots.get_outcome(ballot) if ballot and ballot.verdict else None
    return views.projector_screen(current, ballot, outcome, find_poster(request, meeting.id))


def _find_just_counted(request: Request, meeting_id: int) -> Ballot | None:
    since = request.now - PROJECTOR_RESULT_PERIOD
    recent = [
        ballot
        for ballot in request.store.ballots.list_for_meeting(meeting_id)
        if ballot.verdict and ballot.closed_at and ballot.closed_at > since
    ]
    return max(recent, key=lambda ballot: ballot.number, default=None)


def choose_current_item(request: Request, callback: callbacks.ChooseCurrentItem) -> Screen:
    meeting = request.store.meetings.get(callback.meeting_id)
    check_meeting_in_progress(meeting)
    return views.choose_item_screen(meeting, request.store.meetings.list_agenda(meeting.id))


def go_to_item(request: Request, callback: callbacks.GoToItem) -> Screen:
    meeting, item = _get_item(request, callback.agenda_item_id)
    request.store.drafts.leave_all(request.actor.id)
    request.store.agendas.set_current(meeting.id, item.number)
    return _show_by_item(request, item.id)


def next_item(request: Request, callback: callbacks.NextItem) -> Screen:
    meeting, item = _get_current_item(request, callback.agenda_item_id)
    return _move_past(request, meeting.id, item.number)


def _move_past(request: Request, meeting_id: int, number: int) -> Screen:
    """Leave an item if it is still the current one. After the last, offer to close the meeting."""
    agendas, show = request.store.agendas, callbacks.ManageMeeting(meeting_id)
    request.store.drafts.leave_all(request.actor.id)  # the next text is a note, not an answer
    if agendas.get_current(meeting_id).number == number:
        if number == len(request.store.meetings.list_agenda(meeting_id)):
            return ask_to_close_meeting(request, show)
        agendas.set_current(meeting_id, number + 1)
    return show_current_item(request, show)


def mark_item_noted(request: Request, callback: callbacks.MarkItemNoted) -> Screen:
    """Resolve to take note of the current item, keeping any other resolution, and move on."""
    meeting, item = _get_current_item(request, callback.agenda_item_id)
    check_can_record_outcome(item.number, request.store.ballots.list_for_meeting(meeting.id))
    location = NotesLocation(meeting.id, item.number, NotesSection.RESOLVED)
    text = request.app.in_default_language(Text("minutes-noted"))
    if text not in read_notes(request, location):
        append_notes(request, location, text)
    receipt = Text.of("running-noted", number=item.number)
    return _move_past(request, meeting.id, item.number).prepend(receipt)


def start_item_form(request: Request, callback: callbacks.AgendaItemCallback) -> Screen:
    """Ask for a note or for the wording of a motion under the current item.

    The last note is offered as the wording.
    """
    meeting, item = _get_current_item(request, callback.agenda_item_id)
    if not isinstance(callback, callbacks.StartNote):
        opening_rules.check_may_put_to_vote(meeting, request.now)
    question = open_form(request, _ITEM_FORMS[type(callback)], subject_id=item.id)
    location = _discussion(meeting, item)
    note = read_notes(request, location).rpartition("\n")[2]
    if isinstance(callback, callbacks.StartNote) or not 0 < len(note) <= MAX_QUESTION_CHARS:
        return question
    is_vote = isinstance(callback, callbacks.StartMotion)
    use = callbacks.VoteOnLastNote if is_vote else callbacks.AdoptLastNote
    revision_id = request.store.minutes.find_notes_revision_id(location) or 0
    return views.with_last_note_offered(question, note, use(meeting.id, item.id, revision_id))


def take_note(
    request: Request, callback: callbacks.StartNote, message: FreeMessage
) -> Screen | None:
    """Add a text typed on an item's screen to the minutes.

    A web field belongs to the item that its page showed. A chat follows the meeting.
    """
    text = " ".join(strip_html(message.content.html).split())
    if message.is_from_field:
        return _add_note(request, callback.agenda_item_id, text)
    meeting = request.store.meetings.get(callback.meeting_id)
    if not (text and _is_running(request, meeting)) or _is_instruction(request, meeting, text):
        return None
    if message.forwarded_from:
        text = f"{_speaker_name(request, message.forwarded_from)}: {text}"
    item = request.store.agendas.get_current(meeting.id)
    # Recorded like a form's answer, so that editing the message later gets a warning.
    draft = Draft(forms.NOTE_FORM.name, item.id, messages={str(message.message_id): "text"})
    request.store.drafts.record_submission(request.actor.id, draft, request.now)
    revision_id = append_notes(request, _discussion(meeting, item), text)
    return views.note_receipt(services.load_current_item(request, meeting), revision_id)


def _is_running(request: Request, meeting: Meeting) -> bool:
    """Return False also for a meeting that someone forgot to close."""
    if meeting.status is not MeetingStatus.REGISTRATION or not meeting.opened_at:
        return False
    return request.now < max(meeting.opened_at, meeting.plan.starts) + MAX_MEETING_DURATION


def _is_instruction(request: Request, meeting: Meeting, text: str) -> bool:
    """Return whether the whole text is a vote, the name of a menu entry or the check-in code."""
    poster = find_poster(request, meeting.id)
    is_code = poster is not None and poster.code == parse_check_in_code(text)
    return (
        is_code or is_typed_vote(text) or bool(request.app.find_menu_entry(text, request.language))
    )


def _speaker_name(request: Request, author: ForwardedFrom) -> str:
    person = author.address and request.store.people.find_by_address(author.address)
    if not person or not request.has_permission(Permission.MANAGE):
        return author.name
    organisations = request.store.organisations.list_for_person(person.id)
    suffix = f" ({organisations[0].details.short_name})" if organisations else ""
    return f"{person.name or author.name}{suffix}"


def submit_note(request: Request, draft: Draft) -> Screen:
    return _add_note(request, draft.subject, " ".join(draft.answers["text"].split()))


def _add_note(request: Request, item_id: int, text: str) -> Screen:
    meeting, item = _get_item(request, item_id)
    revision_id = append_notes(request, _discussion(meeting, item), text)
    return views.with_note_added(_show_by_item(request, item.id), meeting, item, revision_id)


def _discussion(meeting: Meeting, item: AgendaItem) -> NotesLocation:
    return NotesLocation(meeting.id, item.number, NotesSection.SPOKE)


def undo_note(request: Request, callback: callbacks.UndoNote) -> Screen:
    meeting, item = _get_item(request, callback.agenda_item_id)
    _pop_last_note(request, _discussion(meeting, item), callback.revision_id)
    return _show_by_item(request, item.id).prepend(Text("running-undone"))


def _pop_last_note(request: Request, location: NotesLocation, revision_id: int) -> str:
    """Remove and return the last note; refuse if the notes have changed since `revision_id`."""
    if request.store.minutes.find_notes_revision_id(location) != revision_id:
        raise Refusal("notes-conflict")
    earlier, _, last = read_notes(request, location).rpartition("\n")
    save_notes(request, location, earlier)
    return last


def move_last_note(request: Request, callback: callbacks.UndoNote) -> Screen:
    """Turn the last note into a motion, in place of the wording that the open form asks for."""
    meeting, item = _get_current_item(request, callback.agenda_item_id)
    wording = _pop_last_note(request, _discussion(meeting, item), callback.revision_id)
    if not 0 < len(wording) <= MAX_QUESTION_CHARS:
        raise Refusal("notes-conflict")
    request.store.drafts.leave_all(request.actor.id)
    ballot = services.add_motion(request, meeting.id, item, wording)
    decide = adopt_unanimously if isinstance(callback, callbacks.AdoptLastNote) else put_to_vote
    return decide(request, ballot_callbacks.PutToVote(ballot.id, meeting.id))


def unanimous_warning(request: Request, draft: Draft) -> Text:
    meeting_id, _ = request.store.agendas.get_item(draft.subject)
    present = request.store.ballots.count_checked_in(meeting_id)
    effect = Text.of("running-unanimous-effect", count=present)
    return Text.of("running-unanimous-review", text=draft.answers["text"], effect=effect)


def submit_motion(request: Request, draft: Draft) -> Screen:
    """Save a motion, then open its ballot or record it as unanimous, depending on the form."""
    meeting, item = _get_current_item(request, draft.subject)
    ballot = services.add_motion(request, meeting.id, item, draft.answers["text"])
    decide = adopt_unanimously if draft.form == forms.UNANIMOUS_FORM.name else put_to_vote
    return decide(request, ballot_callbacks.PutToVote(ballot.id, meeting.id))


def put_to_vote(request: Request, callback: ballot_callbacks.PutToVote) -> Screen:
    """Open a ballot and make its item the current one.

    First asks for a reason if the item was added late, and for confirmation without a quorum.
    """
    ballot, meeting_id = _get_prepared_ballot(request, callback), callback.meeting_id
    if question := _ask_for_late_item_reason(request, ballot, unanimous=""):
        return question
    present = request.store.ballots.count_checked_in(meeting_id)
    eligible = request.store.ballots.count_eligible(ballot)
    is_confirmed = isinstance(callback, ballot_callbacks.PutToVoteWithoutQuorum)
    if present < quorum_needed(ballot.terms.quorum, eligible) and not is_confirmed:
        return no_quorum_confirmation_screen(ballot, meeting_id, present=present, eligible=eligible)
    services.open_ballot_now(request, ballot)
    request.store.agendas.set_current(meeting_id, ballot.item)
    return _show_by_ballot(request, ballot.id)


def ask_to_adopt_unanimously(request: Request, callback: ballot_callbacks.PutToVote) -> Screen:
    ballot = _get_prepared_ballot(request, callback)
    check_is_not_secret(ballot)
    meeting = request.store.meetings.get(callback.meeting_id)
    return views.confirm_unanimous_screen(
        meeting, ballot, request.store.ballots.count_checked_in(meeting.id)
    )


def adopt_unanimously(request: Request, callback: ballot_callbacks.PutToVote) -> Screen:
    """Record a vote in favour for everyone present, count the ballot and move on.

    Without the quorum of both the meeting and the ballot, the motion only stays prepared.
    """
    ballot, meeting_id = _get_prepared_ballot(request, callback), callback.meeting_id
    check_is_not_secret(ballot)
    if ballot.options:
        raise Refusal("ballot-no-such-choice")
    check_can_record_outcome(ballot.item, request.store.ballots.list_for_meeting(meeting_id))
    meeting = request.store.meetings.get(meeting_id)
    quorum = request.store.attendance.count_quorum(meeting)
    needed = quorum_needed(ballot.terms.quorum, quorum.eligible)
    if not quorum.is_reached or quorum.registered < needed:
        return _show_by_ballot(request, ballot.id).prepend(Text("running-no-quorum"))
    if question := _ask_for_late_item_reason(request, ballot, unanimous="yes"):
        return question
    services.record_unanimous_vote(request, ballot)
    ballot = request.store.ballots.get(ballot.id)
    values = {"number": ballot.item, "count": ballot.took_part}
    receipt = Text.of("running-adopted", **values, verdict=verdict_text(ballot, ballot.verdict))
    return _after_counting(request, meeting_id, ballot).prepend(receipt)


def _after_counting(request: Request, meeting_id: int, ballot: Ballot) -> Screen:
    """Move on once a decision is adopted, unless its item has another ballot to hold."""
    ballots = request.store.ballots.list_for_meeting(meeting_id)
    has_more = any(
        other.item == ballot.item and (other.is_under_way or not other.called_at)
        for other in ballots
    )
    if has_more or ballot.verdict != Verdict.ADOPTED:
        return _show_by_ballot(request, ballot.id)
    return _move_past(request, meeting_id, ballot.item)


def _get_prepared_ballot(request: Request, callback: ballot_callbacks.PutToVote) -> Ballot:
    """Return the unpublished ballot; refuse unless it is at this meeting, now in progress."""
    ballot = _get_unpublished_ballot(request, callback.ballot_id)
    opening_rules.check_belongs_to_meeting(ballot, meeting_id=callback.meeting_id)
    meeting = request.store.meetings.find(callback.meeting_id)
    opening_rules.check_may_put_to_vote(meeting, request.now, ballot.procedure)
    return ballot


def _get_unpublished_ballot(request: Request, ballot_id: int) -> Ballot:
    return opening_rules.check_is_unpublished(request.store.ballots.find(ballot_id))


def _ask_for_late_item_reason(request: Request, ballot: Ballot, **initial: str) -> Screen | None:
    agenda = request.store.meetings.list_agenda(ballot.meeting_id or 0)
    if opening_rules.find_late_item_without_reason(ballot.item, agenda):
        return open_form(
            request, forms.LATE_ITEM_REASON_FORM, subject_id=ballot.id, initial=initial
        )
    return None


def submit_late_item_reason(request: Request, draft: Draft) -> Screen:
    """Save for the minutes why a late agenda item is decided, then resume the decision."""
    ballot = _get_unpublished_ballot(request, draft.subject)
    if ballot.meeting_id is None:
        raise Refusal("ballot-meeting-over")
    admit_late_item(request, ballot.meeting_id, ballot.item, draft.answers["text"])
    decide = adopt_unanimously if draft.initial_answers.get("unanimous") else put_to_vote
    return decide(request, ballot_callbacks.PutToVote(ballot.id, ballot.meeting_id))


def close_item_ballot(request: Request, callback: ballot_callbacks.CloseItemBallot) -> Screen:
    """Close and count a meeting's ballot, and report the result above the current item."""
    ballot = request.store.ballots.get(callback.ballot_id)
    check_is_open(ballot, request.now)
    if ballot.meeting_id is None or not ballot.has_opened:
        raise Refusal("button-expired")
    check_is_not_on_paper(ballot)
    entries = request.store.ballots.list_roll_entries(ballot.id)
    is_complete = entries and not entries_without_vote(entries) and not ballot.closes_at
    if not (is_complete or isinstance(callback, ballot_callbacks.ConfirmCloseItemBallot)):
        return close_confirmation_screen(
            ballot, len(entries), unentered=len(awaiting_manual_entry(entries))
        )
    services.close_ballot_now(request, ballot.id)
    counted = request.store.ballots.get(ballot.id)
    result = _after_counting(request, ballot.meeting_id, counted)
    return result.prepend(ballot_status_line(counted, 0))


_ITEM_FORMS = {
    callbacks.StartNote: forms.NOTE_FORM,
    callbacks.StartMotion: forms.MOTION_FORM,
    callbacks.StartUnanimousMotion: forms.UNANIMOUS_FORM,
}
_action = partial(Route, permission=_RUN, refresh=show_current_item)
_item_form = partial(FormRoute, refresh=_show_by_item, subject="agenda_item")

FEATURE = Feature(
    routes=(
        Route(callbacks.ManageMeeting, show_current_item, Permission.RUN_MEETINGS),
        Route(callbacks.ChooseCurrentItem, choose_current_item, Permission.RUN_MEETINGS),
        Route(callbacks.ShowProjector, show_projector, Permission.RUN_MEETINGS),
        _action(callbacks.GoToItem, go_to_item),
        _action(callbacks.NextItem, next_item),
        _action(callbacks.MarkItemNoted, mark_item_noted),
        _action(callbacks.UndoNote, undo_note),
        _action(callbacks.AdoptLastNote, move_last_note),
        _action(callbacks.VoteOnLastNote, move_last_note),
        *(_action(trigger, start_item_form) for trigger in _ITEM_FORMS),
        _action(ballot_callbacks.PutToVote, put_to_vote),
        _action(ballot_callbacks.PutToVoteWithoutQuorum, put_to_vote),
        _action(ballot_callbacks.AskToAdoptUnanimously, ask_to_adopt_unanimously),
        _action(ballot_callbacks.AdoptUnanimously, adopt_unanimously),
        _action(ballot_callbacks.CloseItemBallot, close_item_ballot, refresh=show_ballot_item),
        _action(
            ballot_callbacks.ConfirmCloseItemBallot, close_item_ballot, refresh=show_ballot_item
        ),
    ),
    forms=(
        _item_form(forms.NOTE_FORM, _RUN, submit_note, precondition=_get_item),
        _item_form(forms.MOTION_FORM, _RUN, submit_motion, precondition=_get_current_item),
        _item_form(
            forms.UNANIMOUS_FORM,
            _RUN,
            submit_motion,
            precondition=_get_current_item,
            warning=unanimous_warning,
        ),
        FormRoute(
            forms.LATE_ITEM_REASON_FORM,
            _RUN,
            submit_late_item_reason,
            _show_by_ballot,
            subject="ballot",
            precondition=_get_unpublished_ballot,
        ),
    ),
    text_handlers={callbacks.StartNote: take_note},
)
