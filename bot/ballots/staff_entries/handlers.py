"""Handlers that confirm or dispute staff entries, and that settle provisional results."""

from __future__ import annotations

from functools import partial

from bot.ballots import callbacks
from bot.ballots.closing_and_run_offs.services import finalise, refresh_result_notice
from bot.ballots.overview.rules import is_open_at
from bot.ballots.staff_entries import services, views
from bot.ballots.staff_entries.rules import Assessment, EntryState, ReviewState, StaffEntry
from bot.ballots.verification.comparison import compute_commitments
from bot.ballots.verification.rules import VoidReason
from bot.ballots.verification.services import stop_on_mismatch, void_ballot
from bot.ballots.voting.views import ballot_text
from bot.home.menu.views import menu_button
from bot.meetings.overview.views import manage_button, meeting_card_button
from bot.refusal import Refusal
from bot.ui.feature import (
    PRIORITY_AT_RISK,
    Feature,
    FormRoute,
    Route,
    Task,
    always_send,
    id_from_key,
)
from bot.ui.forms.engine import Draft
from bot.ui.forms.questions import single_question_form
from bot.ui.forms.services import open_form
from bot.ui.parsing.text import paragraph_parser
from bot.ui.permissions import Permission
from bot.ui.request import Context, JobContext, Request
from bot.ui.screen import Button, Screen, Text, screen

_parse_reason = paragraph_parser(500)
UPHOLD_FORM = single_question_form("entries_upheld", _parse_reason, is_irreversible=True)
REPEAT_FORM = single_question_form("repeat_ordered", _parse_reason, is_irreversible=True)


def show_entry(request: Request, callback: callbacks.StaffEntryCallback) -> Screen:
    """Show an entry with its buttons or, once it is answered, what can still be done."""
    entry = request.store.staff_entries.find(callback.staff_entry_id)
    if entry is None:
        return screen(Text("entry-replaced"), buttons=[menu_button()])
    if entry.state is EntryState.OPEN:
        return services.build_entry_notice(request, entry, request.actor.id)
    buttons = []
    can_act = entry.is_disputed and services.can_confirm(request, entry, request.actor.id)
    ballot = request.store.ballots.find(entry.ballot_id or 0)
    if can_act and ballot and not ballot.is_secret and is_open_at(ballot, request.now):
        vote = callbacks.ShowChoices(ballot.id, entry.organisation_id)
        buttons.append(Button(Text("entry-vote-yourself"), vote).as_primary())
    if can_act and entry.answered_by == request.actor.id:
        buttons.append(views.confirm_entries_button(entry, "entry-withdraw-dispute"))
    meeting = request.store.meetings.find(entry.meeting_id or 0)
    back = meeting_card_button(meeting).as_back() if meeting else menu_button()
    return screen(Text(f"entry-{entry.state}"), buttons=[*buttons, back])


def confirm_entries(request: Request, callback: callbacks.ConfirmEntries) -> Screen:
    """Confirm an entry and the earlier ones in its notice. Only its author withdraws a dispute."""
    entry = request.store.staff_entries.get(callback.staff_entry_id)
    if not services.can_confirm(request, entry, request.actor.id):
        raise Refusal("entry-cannot-confirm")
    if entry.state is EntryState.OPEN:
        earlier = services.list_covered_entries(request, entry, request.actor.id)
        services.answer_entries(request, [*earlier, entry], EntryState.CONFIRMED, request.actor.id)
    elif entry.is_disputed and entry.answered_by == request.actor.id:
        services.answer_entries(request, [entry], EntryState.CONFIRMED, request.actor.id)
    return show_entry(request, callback)


def dispute_entry(request: Request, callback: callbacks.DisputeEntry) -> Screen:
    """Dispute an entry. Only a current participant can take back its confirmation."""
    entry = request.store.staff_entries.get(callback.staff_entry_id)
    organisation = request.store.organisations.get(entry.organisation_id)
    if entry.is_confirmed and not organisation.is_participant:
        raise Refusal("entry-already-answered")
    _dispute(request, entry, request.actor.id)
    return show_entry(request, callback)


def _dispute(request: Request, entry: StaffEntry, person_id: int) -> None:
    """Record a dispute, even of a confirmed entry, and tell its author and the organisers."""
    if entry.is_disputed:
        return
    services.answer_entries(request, [entry], EntryState.DISPUTED, person_id)
    ballot = request.store.ballots.find(entry.ballot_id or 0)
    subject = ballot or request.store.meetings.get(entry.meeting_id or 0)
    text = Text.of("entry-dispute-notice", title=subject.title, dispute=views.dispute_line(entry))
    notice, key = screen(text, buttons=[menu_button()]), str(entry.id)
    request.notify_organisers(notice, kind="entry disputed", key=key, exclude_id=person_id)
    request.notify(
        request.store.people.get(entry.author_id), notice, kind="entry disputed", key=key
    )


def review_result(job: JobContext) -> None:
    """Make a provisional result final if it no longer needs confirmation or its time has come."""
    ballot = job.store.ballots.get(int(job.key))
    if not ballot.is_provisional or stop_on_mismatch(job, ballot.id):
        return
    result, review = services.assess(job, ballot), job.store.reviews.get(ballot)
    if not result.needs_confirmation:
        _settle(job, result, ReviewState.AGREED)
    elif review.due_at and job.now >= review.due_at and not result.needs_ruling:
        _settle(job, result, ReviewState.ALONE)
    else:
        entry_hash = services.save_pending(job, result, review.due_at)
        if result.needs_ruling and review.state is not ReviewState.BLOCKED:
            services.request_review(job, result, key=entry_hash)


def _was_aware(context: Context, entry: StaffEntry) -> bool:
    """Return whether the organisation was told of an entry, or its only representative made it."""
    people = context.store.listings.list_for(entry.organisation_id)
    is_own_entry = [person.person_id for person in people] == [entry.author_id]
    return is_own_entry or context.store.staff_entries.was_received(entry)


def _settle(
    context: Context, result: Assessment, state: ReviewState, reason: str | None = None
) -> None:
    """Record how a result ceased to be provisional, then make it final or void."""
    if stop_on_mismatch(context, result.ballot.id):
        return
    entries = [entry for doubt in result.doubts for entry in doubt.entries]
    not_notified_ids = {
        entry.organisation_id
        for entry in (entries if state is ReviewState.ALONE else ())
        if not (entry.is_disputed or _was_aware(context, entry))
    }
    ballot = result.ballot
    context.store.reviews.save(
        ballot.id,
        state,
        author_ids=result.author_ids - {context.actor_id},
        not_notified_ids=not_notified_ids,
        reviewer_id=context.actor_id or None,
        reason=reason,
    )
    review = compute_commitments(context.store, ballot.id, "review")
    context.audit("result reviewed", ballot=ballot.id, state=state.value, **review)
    if state is ReviewState.REPEATED:
        void_ballot(context, ballot, VoidReason.DISPUTE)
    else:
        finalise(context, ballot.id)
    if ballot.meeting_id and _can_approve_minutes(context, ballot.meeting_id):
        notice = views.minutes_ready_notice(context.store.meetings.get(ballot.meeting_id))
        staff, key = context.store.organisers.list_all(), f"final:{ballot.meeting_id}"
        context.notify_all(
            staff, notice, kind="minutes in draft", key=key, exclude_id=context.actor_id
        )


def _can_approve_minutes(context: Context, meeting_id: int) -> bool:
    is_draft = meeting_id in context.store.minutes.list_draft_ids()
    return is_draft and not services.list_provisional(context, meeting_id)


def show_review(request: Request, callback: callbacks.BallotCallback) -> Screen:
    return _show_review(request, callback.ballot_id)


def _show_review(request: Request, ballot_id: int) -> Screen:
    """Show what the user can still settle in this ballot or at its meeting."""
    ballot = request.store.ballots.get(ballot_id)
    related = services.list_related(request, ballot)
    view = services.build_review_request(request, related, request.actor.id)
    meeting = request.store.meetings.find(ballot.meeting_id or 0)
    back = menu_button()
    if meeting and request.has_permission(Permission.RUN_MEETINGS, meeting_id=meeting.id):
        back = manage_button(meeting).as_back()
    can_approve = request.has_permission(Permission.MANAGE)
    if meeting and can_approve and _can_approve_minutes(request, meeting.id):
        view = views.minutes_ready_notice(meeting)
    return (view or screen(Text("provisional-nothing"))).append_buttons(back)


def confirm_results(request: Request, callback: callbacks.ConfirmResults) -> Screen:
    """Make final this result and those of its meeting that closed earlier, except disputed ones.

    Later ones were not on the user's screen.
    """
    last = request.store.ballots.get(callback.ballot_id)
    results = [
        services.assess(request, ballot)
        for ballot in services.list_related(request, last)
        if ballot.closed_at and last.closed_at and ballot.closed_at <= last.closed_at
    ]
    confirmable = [
        result
        for result in results
        if not result.needs_ruling
        and request.actor.id in services.list_reviewer_ids(request, result)
    ]
    if not confirmable:
        raise Refusal("provisional-not-yours")
    for result in confirmable:
        _settle(request, result, ReviewState.CONFIRMED)
    receipt = Text.of("provisional-done", count=len(confirmable))
    return _show_review(request, last.id).prepend(receipt)


def _get_upholdable(request: Request, ballot_id: int) -> Assessment:
    result = _get_provisional(request, ballot_id)
    if result.needs_ruling and request.actor.id in services.list_reviewer_ids(request, result):
        return result
    raise Refusal("provisional-not-yours")


def _get_repeatable(request: Request, ballot_id: int) -> Assessment:
    result = _get_provisional(request, ballot_id)
    if not services.can_order_repeat(request, result, request.actor.id):
        raise Refusal("provisional-not-yours")
    return result


def _get_provisional(request: Request, ballot_id: int) -> Assessment:
    ballot = request.store.ballots.get(ballot_id)
    if not ballot.is_provisional:
        raise Refusal("provisional-not-yours")
    return services.assess(request, ballot)


def start_upholding(request: Request, callback: callbacks.UpholdEntries) -> Screen:
    _get_upholdable(request, callback.ballot_id)
    return open_form(request, UPHOLD_FORM, subject_id=callback.ballot_id)


def start_ordering_repeat(request: Request, callback: callbacks.OrderRepeat) -> Screen:
    _get_repeatable(request, callback.ballot_id)
    return open_form(request, REPEAT_FORM, subject_id=callback.ballot_id)


def ruling_warning(request: Request, draft: Draft) -> Text:
    ballot = request.store.ballots.get(draft.subject)
    return ballot_text(f"provisional-sure-{draft.form}", ballot, reason=draft.answers["text"])


def submit_ruling(request: Request, draft: Draft) -> Screen:
    """Publish a ruling: the result becomes final, or void so that the vote can be repeated."""
    is_upheld = draft.form == UPHOLD_FORM.name
    result = (_get_upholdable if is_upheld else _get_repeatable)(request, draft.subject)
    state = ReviewState.UPHELD if is_upheld else ReviewState.REPEATED
    _settle(request, result, state, draft.answers["text"])
    view = _show_review(request, draft.subject).prepend(Text("provisional-ruled"))
    if not is_upheld and request.has_permission(Permission.MANAGE):
        repeat = Button(Text("ballot-repeat"), callbacks.RepeatBallot(draft.subject))
        return view.prepend_buttons(repeat.as_option())
    return view


def list_entry_tasks(request: Request) -> list[Task]:
    """Return the unanswered entries that the user got no notice of, having joined after them."""
    tasks = []
    for own in request.store.organisations.list_for_person(request.actor.id):
        for entry in request.store.staff_entries.list_missed(own.id):
            if entry.author_id != request.actor.id:
                button = Button(Text("entry-answer"), callbacks.ShowEntry(entry.id))
                tasks.append(Task(None, services.describe_entry(request, entry), button))
    return tasks


def list_review_tasks(request: Request) -> list[Task]:
    """Return a task for each meeting or remote ballot with results that the user can settle."""
    if not (request.actor.is_organiser or request.actor.meeting_roles):
        return []
    tasks = {}
    for ballot in map(request.store.ballots.get, request.store.reviews.list_provisional_ids()):
        if services.build_review_request(request, [ballot], request.actor.id):
            button = Button(Text("provisional-open"), callbacks.ShowReview(ballot.id))
            text, key = ballot_text("provisional-task", ballot), ballot.meeting_id or -ballot.id
            tasks[key] = Task(None, text, button, priority=PRIORITY_AT_RISK)
    return list(tasks.values())


def is_still_provisional(context: Context, _person_id: int, key: str) -> bool:
    return context.store.ballots.get(id_from_key(key)).is_provisional


def refresh_provisional_notice(context: Context, person_id: int, key: str) -> bool | Screen:
    is_current = is_still_provisional(context, person_id, key)
    return is_current and refresh_result_notice(context, person_id, key)


_entry_route = partial(Route, permission=Permission.VOTE, refresh=show_entry)
_review_route = partial(Route, permission=Permission.CONFIRM_RESULTS, refresh=show_review)
_ruling_form = partial(
    FormRoute,
    permission=Permission.CONFIRM_RESULTS,
    submit=submit_ruling,
    refresh=_show_review,
    subject="ballot",
    warning=ruling_warning,
)

FEATURE = Feature(
    routes=(
        Route(callbacks.ShowEntry, show_entry, Permission.VOTE),
        _entry_route(callbacks.ConfirmEntries, confirm_entries),
        _entry_route(callbacks.DisputeEntry, dispute_entry),
        Route(callbacks.ShowReview, show_review, Permission.CONFIRM_RESULTS),
        _review_route(callbacks.ConfirmResults, confirm_results),
        _review_route(callbacks.UpholdEntries, start_upholding),
        _review_route(callbacks.OrderRepeat, start_ordering_repeat),
    ),
    forms=(
        _ruling_form(UPHOLD_FORM, precondition=_get_upholdable),
        _ruling_form(REPEAT_FORM, precondition=_get_repeatable),
    ),
    jobs={services.REVIEW_JOB: review_result},
    tasks=(list_entry_tasks, list_review_tasks),
    before_send={
        "staff entry": always_send,
        "entry disputed": always_send,
        "provisional result": refresh_provisional_notice,
        "result review": is_still_provisional,
    },
)
