"""Signing minutes, by a press or by a scan of the paper, which makes their results final."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.models import Meeting
from bot.features.assembly.operations import ballots
from bot.features.assembly.operations.cards import redraw_business
from bot.features.assembly.operations.corrections import check_may_become_final
from bot.features.minutes import notices, register, signers
from bot.features.minutes.content import fingerprint, list_dissents
from bot.features.minutes.differences import name_topics
from bot.features.minutes.models import Content, Edition
from bot.features.minutes.state import MinutesState, load_state
from bot.framework.records.models import Subject
from bot.framework.request import Context, JobContext, Request
from bot.framework.screen import Text
from bot.lib.refusal import Refusal


def get_signable(state: MinutesState, number: int) -> tuple[Edition, Content]:
    """Return the edition with this number; raise Refusal unless it is the latest, and current."""
    state.meeting.check_is_not_cancelled()
    if state.edition is None or state.edition.edition != number:
        raise Refusal("minutes-are-replaced")
    if state.is_outdated:
        raise Refusal("minutes-are-outdated", topics=name_topics(state.differences))
    return state.edition, state.issued_content


def sign(request: Request, meeting: Meeting, number: int, seen: int) -> None:
    """Sign the edition with this number, which makes its results final, and tell the issuer.

    One that is signed on paper can still be signed by a press.

    Raises:
        Refusal: If the user may not, it cannot be signed, or what they were shown with the button,
            whose `fingerprint` is `seen`, is no longer all that there is.
    """
    state = load_state(request, meeting)
    edition, content = get_signable(state, number)
    if edition.signed_by:
        raise Refusal("minutes-are-signed")
    if not signers.may_sign(request, request.actor.id, edition, content):
        raise Refusal("minutes-not-signer")
    if fingerprint(content, list_dissents(request, meeting.id, content)) != seen:
        raise Refusal("minutes-have-new-dissent")
    check_may_become_final(request, state.ballots)
    actor = request.actor
    name = signers.identify(request, actor.id)
    edition = replace(
        edition,
        signed_at=edition.signed_at or request.now,
        signed_by=actor.id,
        signer_name=name,
        pressed_at=request.now,
    )
    request.audit("minutes signed", meeting=meeting.id, edition=number)
    save_signature(request, state, edition)
    notices.tell_issuer(request, edition, content)
    if not edition.scan:  # observers have got the signed paper
        notices.send_to_observers(request, edition, content)


def save_signature(context: Context, state: MinutesState, edition: Edition) -> None:
    """Store a signature of the latest edition. Its first one makes final what awaited it."""
    context.store.minutes.save_signature(edition)
    if state.edition and state.edition.is_signed:
        redraw_signature(context, edition)
        return
    content = state.issued_content
    redraw_business(context, edition.meeting_id)
    _finalise_signed(context, state)
    for ballot in state.ballots:
        if ballot.previous_id and ballot.is_prepared:  # it would stand in the way of a remote round
            context.store.ballots.delete(ballot.id)
    register.register_typed(context, edition.meeting_id, content)
    register.register_corrections(context, content)
    register.cite_decisions(context, edition.meeting_id, content)
    notices.remark_on_notices(
        context, edition, Text("card-minutes-signed"), instead_of=Text("card-minutes-replaced")
    )
    for item in context.store.action_items.list_for_meeting(edition.meeting_id):
        context.redraw_cards(item)  # the chair and the secretary can no longer edit it


def redraw_signature(context: Context, edition: Edition) -> None:
    """Redraw all that says how minutes which were signed already are signed now."""
    redraw_business(context, edition.meeting_id)
    context.redraw_cards(Subject("minutes", edition.meeting_id))


def _finalise_signed(context: Context, state: MinutesState) -> None:
    for ballot in state.ballots:
        if ballot.awaits_signature and not ballots.awaits_earlier_round(context, ballot):
            ballots.finalise(context, ballot)


def finalise_next_round(job: JobContext) -> None:
    """Let the results take effect that were signed or decided, but awaited an earlier round."""
    meeting = job.store.meetings.find(int(job.key))
    if meeting is None:
        return
    state = load_state(job, meeting)
    if state.edition and state.edition.is_signed and state.is_current:
        _finalise_signed(job, state)
    for ballot in job.store.ballots.list_for_meeting(meeting.id):
        if ballot.awaits_signature:
            ballots.finalise_if_decided(job, meeting, ballot, job.store.votes.load_box(ballot))
    if state.content:
        register.cite_decisions(job, meeting.id, state.content)
    ballots.schedule_result(job, meeting)
