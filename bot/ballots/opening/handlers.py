"""Handlers that create, edit, discard and publish ballots."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.ballots import callbacks
from bot.ballots.cluster_rules.services import get_required_terms
from bot.ballots.opening import forms, rules, services, views
from bot.ballots.opening.kind_questions import NO_SEATS, apply_kind_answers
from bot.ballots.overview.handlers import show_ballots
from bot.ballots.overview.rules import OPENING_JOB, Ballot, Option, Procedure
from bot.ballots.results.views import days_off_text
from bot.ballots.voting.handlers import show_ballot
from bot.ballots.voting.views import ballot_list_button
from bot.meetings.overview.rules import MEETING_ENDED_JOB
from bot.people.non_responders.services import list_unable_to_vote
from bot.people.non_responders.views import unreachable_names_lines
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text, screen

_organiser_route = partial(Route, permission=Permission.MANAGE)


def cancel_opening(request: Request, callback: callbacks.CancelOpening) -> Screen:
    """Unpublish a ballot that is scheduled to open; refuse if it has already opened."""
    ballot = request.store.ballots.find(callback.ballot_id)
    if ballot is None or not request.store.ballots.unpublish(ballot.id):
        raise Refusal("ballot-not-ahead")
    request.store.jobs.cancel(OPENING_JOB, str(ballot.id), request.now)
    request.audit("ballot called off", ballot=ballot.id)
    text = Text.of("ballot-unscheduled", title=ballot.title)
    return screen(text, buttons=[views.manage_ballot_button(ballot), ballot_list_button()])


def start_new_ballot(request: Request, _callback: callbacks.CreateBallot) -> Screen:
    return open_form(request, forms.BALLOT_FORM)


def start_ballot_edit(request: Request, callback: callbacks.EditBallot) -> Screen:
    """Open the prefilled form of an unpublished ballot; submitting replaces the ballot."""
    ballot = _get_unpublished_ballot(request, callback.ballot_id)
    meeting = request.store.meetings.find(ballot.meeting_id or 0)
    default = get_required_terms(request, ballot.meeting_id)
    answers = forms.answers_from_ballot(ballot, meeting, request.app.zone, default)
    return open_form(request, forms.BALLOT_FORM, subject_id=ballot.id, initial=answers)


def check_opening_answer(request: Request, _draft: Draft, answer: str) -> Screen | None:
    """Return a meeting or agenda item picker if the answer still lacks one, else None.

    Raises:
        Refusal: If no meeting is upcoming, or the chosen meeting or item is no longer valid.
    """
    slot = rules.parse_agenda_slot(answer)
    if slot is not None:
        meeting = request.store.meetings.find(slot.meeting_id)
        items = request.store.meetings.list_agenda(slot.meeting_id)
        rules.check_agenda_slot(slot, meeting, items)
        return None
    meeting_id = rules.parse_meeting_id(answer)
    if meeting_id is None and answer != rules.AT_MEETING:
        return None
    upcoming = request.store.meetings.list_active()
    meetings = [meeting for meeting in upcoming if meeting_id in {None, meeting.id}]
    draft = request.store.drafts.find_open(request.actor.id)
    if not meetings or draft is None:
        raise Refusal("ballot-no-meeting-ahead")
    if len(meetings) > 1:
        return views.meeting_picker_screen(draft, meetings)
    [meeting] = meetings
    items = request.store.meetings.list_agenda(meeting.id)
    return views.item_picker_screen(draft, meeting, items)


def submit_ballot(request: Request, draft: Draft) -> Screen:
    """Save an unpublished ballot, discarding the one being edited, and show its preview."""
    slot = rules.parse_agenda_slot(draft.answers["ballot_opens"])
    default = get_required_terms(request, slot.meeting_id if slot else None)
    ballot = forms.ballot_from_answers(
        draft.answers, lambda key: request.app.in_default_language(Text(key)), default
    )
    eligible = request.store.ballots.count_eligible(ballot)
    rules.check_may_open(ballot, eligible=eligible, now=request.now)
    if draft.subject:
        replaced = _get_unpublished_ballot(request, draft.subject)
        ballot = rules.keep_derived_fields(ballot, replaced)
        services.check_run_off(request, ballot)
        request.store.ballots.discard(replaced.id, request.now)
        ballot = replace(ballot, may_close_early=replaced.may_close_early and not slot)
    ballot_id = request.store.ballots.add(ballot, actor_ref=request.actor.ref)
    return _show_preview(request, _get_unpublished_ballot(request, ballot_id or 0))


def draft_ballot_on_subject(
    request: Request,
    subject: tuple[str, int],
    *,
    title: str,
    question: str,
    ranked_options: tuple[Option, ...] = (),
) -> Screen:
    """Save an unpublished remote ballot under the cluster's rules, and show its preview.

    It replaces an earlier draft on the same subject. The caller checks MANAGE_BALLOTS.

    Args:
        subject: (key in `Feature.ballot_subjects`, id of the object or 0).
        title: At most MAX_TITLE_CHARS.
        question: One line of at most MAX_QUESTION_CHARS.
        ranked_options: What voters put in order, with numbers as keys; empty for a motion.

    Raises:
        Refusal: If `check_subject` refuses, nobody may vote or an option is invalid.
    """
    ballots = request.store.ballots
    for earlier in ballots.list_for_subject(*subject):
        ballots.discard(earlier.id, request.now)
    terms = get_required_terms(request, None)
    motion = Ballot(title=title, question=question, options=ranked_options, terms=terms)
    motion = replace(motion, subject_kind=subject[0], subject_id=subject[1])
    ranking = {"ballot_kind": "ranked", "ballot_seats": NO_SEATS, "ballot_procedure": "open"}
    ballot = apply_kind_answers(motion, ranking) if ranked_options else motion
    services.check_subject(request, ballot)
    rules.check_may_open(ballot, eligible=ballots.count_eligible(ballot), now=request.now)
    ballot_id = ballots.add(ballot, actor_ref=request.actor.ref)
    return _show_preview(request, _get_unpublished_ballot(request, ballot_id or 0))


def show_ballot_subject(request: Request, callback: callbacks.ShowBallotSubject) -> Screen:
    ballot = request.store.ballots.get(callback.ballot_id)
    if ballot.subject_kind is None:
        return show_ballot(request, callback)
    return request.app.features.ballot_subjects[ballot.subject_kind].show(request, ballot)


def manage_ballot(request: Request, callback: callbacks.BallotCallback) -> Screen:
    """Show an organiser the ballot's preview or, once it is published, its card."""
    ballot = request.store.ballots.find(callback.ballot_id)
    if ballot is None:
        raise Refusal("ballot-discarded")
    return show_ballot(request, callback) if ballot.called_at else _show_preview(request, ballot)


def choose_legal_forms(request: Request, callback: callbacks.BallotCallback) -> Screen:
    return views.legal_form_picker_screen(*_get_ballot_and_presets(request, callback.ballot_id))


def set_legal_form(request: Request, callback: callbacks.SetLegalForm) -> Screen:
    """Add or remove an option of an unpublished ballot; refuse if fewer than two would stay."""
    ballot, presets = _get_ballot_and_presets(request, callback.ballot_id)
    keys = set(ballot.choices)
    keys = keys | {callback.key} if callback.enabled else keys - {callback.key}
    options = tuple(option for option in presets if option.key in keys)
    rules.check_options(options)
    request.store.ballots.set_options(ballot.id, options)
    return choose_legal_forms(request, callback)


def _get_ballot_and_presets(request: Request, ballot_id: int) -> tuple[Ballot, tuple[Option, ...]]:
    ballot = _get_unpublished_ballot(request, ballot_id)
    if not rules.can_choose_legal_forms(ballot):
        raise Refusal("ballot-options-fixed")
    return ballot, forms.legal_form_options(lambda key: request.app.in_default_language(Text(key)))


def publish_ballot(request: Request, callback: callbacks.PublishBallot) -> Screen:
    """Schedule a ballot without a meeting to open at its opening time, or now if none is ahead."""
    ballot = _get_unpublished_ballot(request, callback.ballot_id)
    rules.check_belongs_to_meeting(ballot, meeting_id=None)
    services.publish(request, ballot)
    return views.publication_receipt(request.store.ballots.get(ballot.id), now=request.now)


def set_early_closing(request: Request, callback: callbacks.SetEarlyClosing) -> Screen:
    ballot = _get_unpublished_ballot(request, callback.ballot_id)
    request.store.ballots.set_early_closing(ballot.id, is_allowed=bool(callback.enabled))
    return manage_ballot(request, callback)


def ask_to_discard_ballot(request: Request, callback: callbacks.AskToDiscardBallot) -> Screen:
    return views.discard_confirmation_screen(_get_unpublished_ballot(request, callback.ballot_id))


def discard_ballot(request: Request, callback: callbacks.DiscardBallot) -> Screen:
    ballot = _get_unpublished_ballot(request, callback.ballot_id)
    request.store.ballots.discard(ballot.id, request.now)
    text = Text.of("ballot-discard-done", title=ballot.title)
    return screen(text, buttons=[ballot_list_button()])


def _show_preview(request: Request, ballot: Ballot) -> Screen:
    store, meeting = request.store, request.store.meetings.find(ballot.meeting_id or 0)
    agenda = store.meetings.list_agenda(meeting.id) if meeting else ()
    item_title = next((item.title for item in agenda if item.number == ballot.item), None)
    eligible = store.ballots.count_eligible(ballot)
    preview = views.ballot_preview_screen(ballot, eligible, meeting, item_title)
    if ballot.subject_kind:
        subject = request.app.features.ballot_subjects[ballot.subject_kind]
        preview = preview.prepend(*subject.list_preview_notes(request, ballot))
    if ballot.procedure is Procedure.SECRET:
        preview = preview.append(*_unable_to_vote_lines(request, ballot))
    if meeting is not None:
        return preview
    first_day = (ballot.opens_at or request.now).astimezone(request.app.zone).date()
    last_day = ballot.closes_at and ballot.closes_at.astimezone(request.app.zone).date()
    if last_day and (holidays := request.app.calendar.list_holidays(first_day, last_day)):
        preview = preview.append(Text.of("ballot-days-off", days=days_off_text(holidays)))
    if ballot.is_secret:
        return preview
    unable = list_unable_to_vote(request, store.ballots.list_eligible_ids())
    return preview.append(*unreachable_names_lines([contact.name for contact in unable]))


def _unable_to_vote_lines(request: Request, ballot: Ballot) -> list[Text]:
    """Name those who could not vote in a secret ballot, where staff cannot help them."""
    store = request.store
    ids = store.ballots.list_eligible_ids(ballot.meeting_id) or store.ballots.list_eligible_ids()
    names = store.secret_votes.list_unable_to_vote(set(ids), request.app.channels)
    return [Text.of("ballot-secret-unable", names=", ".join(names))] if names else []


def _get_unpublished_ballot(request: Request, ballot_id: int) -> Ballot:
    return rules.check_is_unpublished(request.store.ballots.find(ballot_id))


_ballot_route = partial(_organiser_route, refresh=manage_ballot)

FEATURE = Feature(
    routes=(
        _organiser_route(callbacks.CreateBallot, start_new_ballot, has_side_effects=True),
        Route(
            callbacks.ShowBallotSubject,
            show_ballot_subject,
            Permission.READ,
            allows_email_link=True,
        ),
        _organiser_route(callbacks.ManageBallot, manage_ballot),
        _organiser_route(callbacks.ChooseLegalForms, choose_legal_forms),
        _ballot_route(callbacks.SetLegalForm, set_legal_form),
        _ballot_route(callbacks.SetEarlyClosing, set_early_closing),
        _ballot_route(callbacks.PublishBallot, publish_ballot),
        _ballot_route(callbacks.CancelOpening, cancel_opening),
        _ballot_route(callbacks.EditBallot, start_ballot_edit),
        _ballot_route(callbacks.AskToDiscardBallot, ask_to_discard_ballot),
        _ballot_route(callbacks.DiscardBallot, discard_ballot),
    ),
    forms=(
        FormRoute(
            forms.BALLOT_FORM,
            Permission.MANAGE,
            submit_ballot,
            show_ballots,
            {"ballot_opens": check_opening_answer},
            subject="ballot",
            precondition=_get_unpublished_ballot,
        ),
    ),
    jobs={OPENING_JOB: services.open_ballot, MEETING_ENDED_JOB: services.detach_unused_ballots},
    before_send={
        "ballot opened": services.is_ballot_open,
        "ballot not opened": services.is_ballot_unpublished,
        "ballot released": services.is_ballot_unpublished,
    },
)
