"""Signing minutes, by a press or by a scan of the paper, which makes their results final."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from bot.features.assembly.models import Meeting
from bot.features.assembly.operations import ballots
from bot.features.assembly.operations.cards import redraw_business
from bot.features.minutes import notices, register, signers
from bot.features.minutes.content import fingerprint, list_dissents
from bot.features.minutes.differences import name_topics
from bot.features.minutes.models import AwaitedScan, Content, Edition
from bot.features.minutes.state import MinutesState, load_state
from bot.framework.request import Context, JobContext, Request
from bot.framework.screen import Text
from bot.lib.refusal import Refusal

SCAN_JOB = "take scan of minutes"
SCAN_CHECK_INTERVAL = timedelta(seconds=5)
"""How often SCAN_JOB looks whether the files of a scan have been downloaded."""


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

    Raises:
        Refusal: If the user may not, it cannot be signed, or what they were shown with the button,
            whose `fingerprint` is `seen`, is no longer all that there is.
    """
    state = load_state(request, meeting)
    edition, content = get_signable(state, number)
    if edition.is_signed:
        raise Refusal("minutes-are-signed")
    if not signers.may_sign(request, request.actor.id, edition, content):
        raise Refusal("minutes-not-signer")
    if fingerprint(content, list_dissents(request, meeting.id, content)) != seen:
        raise Refusal("minutes-have-new-dissent")
    actor = request.actor
    name = signers.identify(request, actor.id)
    edition = replace(edition, signed_at=request.now, signed_by=actor.id, signer_name=name)
    request.audit("minutes signed", meeting=meeting.id, edition=number)
    _save_signature(request, state, edition, content)
    notices.tell_issuer(request, edition, content)


def get_scannable(state: MinutesState, number: int) -> tuple[Edition, Content]:
    """Return the edition with this number; refuse as `get_signable` does, or if it has a scan."""
    edition, content = get_signable(state, number)
    if state.has_scan:
        raise Refusal("minutes-have-scan")
    return edition, content


def add_scan(request: Request, meeting: Meeting, number: int, references: str) -> None:
    """Take the signed paper as the signature: now if its files are here, else when they arrive.

    Raises:
        Refusal: As `get_scannable`, or if one of the files has failed to arrive.
    """
    state = load_state(request, meeting)
    edition, _content = get_scannable(state, number)
    if request.store.files.has_any_failed(references.split()):
        raise Refusal("minutes-scan-failed")
    scan = AwaitedScan(references, request.actor.id)
    if request.store.files.has_any_pending(references.split()):
        request.store.minutes.save_awaited_scan(edition, scan)
        request.store.jobs.schedule(SCAN_JOB, str(meeting.id), request.now + SCAN_CHECK_INTERVAL)
    else:
        _accept_scan(request, state, number, scan)


def take_awaited_scan(job: JobContext) -> None:
    """Accept a scan whose files have arrived since it was sent, or look again later.

    It is dropped if a file failed, of which the download tells its sender, or if the minutes have
    changed meanwhile. Either way the task to upload a scan or to reissue them remains.
    """
    meeting = job.store.meetings.find(int(job.key))
    if meeting is None:
        return
    state = load_state(job, meeting)
    scan = state.awaited_scan
    if state.edition is None or scan is None:
        return
    references = scan.references.split()
    if job.store.files.has_any_failed(references) or not state.is_current:
        job.store.minutes.save_awaited_scan(state.edition, None)
    elif job.store.files.has_any_pending(references):
        job.store.jobs.schedule(SCAN_JOB, job.key, job.now + SCAN_CHECK_INTERVAL)
    else:
        _accept_scan(job, state, state.edition.edition, scan)


def _accept_scan(context: Context, state: MinutesState, number: int, scan: AwaitedScan) -> None:
    """Let a scan that has arrived count as the signature, and send it to the whole roll."""
    edition, content = get_scannable(state, number)
    edition = replace(
        edition,
        signed_at=edition.signed_at or context.now,
        scan=scan.references,
        scanned_by=scan.sender_id,
        scanner_name=signers.identify(context, scan.sender_id),
    )
    for reference in scan.references.split():
        context.store.files.mark_shared(reference)
    context.store.minutes.save_awaited_scan(edition, None)
    context.audit(
        "minutes scan added", meeting=edition.meeting_id, edition=number, person=scan.sender_id
    )
    _save_signature(context, state, edition, content)
    notices.send_scan(context, edition, content)


def _save_signature(
    context: Context, state: MinutesState, edition: Edition, content: Content
) -> None:
    """Store a signature, make final what awaited it, and show it in the notices that were sent."""
    context.store.minutes.save_signature(edition)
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
