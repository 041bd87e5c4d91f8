"""The scan of signed minutes: adding, replacing and withdrawing it (product rules 2 and 3).

A scan counts only once its files have arrived. Replacing or withdrawing one never touches the
time of the signature, and so changes nothing that is final.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from bot.features.assembly.models import Meeting
from bot.features.assembly.operations.corrections import check_may_become_final
from bot.features.minutes import notices, signers, signing
from bot.features.minutes.models import AwaitedScan, Content, Edition, ReplacedScan
from bot.features.minutes.state import MinutesState, load_state
from bot.framework.request import Context, JobContext, Request
from bot.lib.refusal import Refusal

SCAN_JOB = "take scan of minutes"
SCAN_CHECK_INTERVAL = timedelta(seconds=5)
"""How often SCAN_JOB looks whether the files of a scan have been downloaded."""


def get_scannable(state: MinutesState, number: int) -> tuple[Edition, Content]:
    """Return the edition with this number; refuse as `get_signable` does, or if it has a scan."""
    edition, content = signing.get_signable(state, number)
    if state.has_scan:
        raise Refusal("minutes-have-scan")
    return edition, content


def get_scanned(context: Context, meeting_id: int, number: int) -> Edition:
    """Return the edition with this number, even a superseded one; refuse unless it has a scan."""
    for edition in context.store.minutes.list_editions(meeting_id):
        if edition.edition == number and edition.scan:
            return edition
    raise Refusal("minutes-lack-scan")


def get_withdrawable(context: Context, meeting_id: int, number: int) -> Edition:
    """Return what `get_scanned` does; refuse if only the scan shows that the minutes are signed."""
    edition = get_scanned(context, meeting_id, number)
    if not edition.is_confirmed_by_press(context.store.minutes.list_editions(meeting_id)):
        raise Refusal("minutes-scan-is-needed")
    return edition


def add_scan(request: Request, meeting: Meeting, number: int, references: str) -> None:
    """Take the signed paper as the signature.

    Raises:
        Refusal: As `get_scannable` and `check_may_become_final`, or if a file has failed to arrive.
    """
    state = load_state(request, meeting)
    edition, _content = get_scannable(state, number)
    check_may_become_final(request, state.ballots)
    _receive(request, edition, AwaitedScan(references, request.actor.id))


def replace_scan(request: Request, edition: Edition, references: str, reason: str) -> None:
    """Put other files in place of an edition's scan.

    Raises:
        Refusal: If they are the same files, or one of them has failed to arrive.
    """
    if _list_contents(request, references) == _list_contents(request, edition.scan):
        raise Refusal("minutes-scan-is-same")
    _receive(request, edition, AwaitedScan(references, request.actor.id, reason))


def withdraw_scan(request: Request, meeting: Meeting, number: int, reason: str) -> None:
    """Take an edition's scan away, and tell the roll; refuse as `get_withdrawable` does."""
    edition = get_withdrawable(request, meeting.id, number)
    request.store.minutes.save_awaited_scan(edition, None)
    _retire(request, edition, AwaitedScan("", request.actor.id, reason))


def _list_contents(context: Context, references: str) -> list[str]:
    files = context.store.files.list_by_reference(references.split())
    return [file.sha256 or file.reference for file in files]


def _receive(context: Context, edition: Edition, scan: AwaitedScan) -> None:
    """Accept a scan now if its files are here, and else when they arrive."""
    references = scan.references.split()
    if context.store.files.has_any_failed(references):
        raise Refusal("minutes-scan-failed")
    if context.store.files.has_any_pending(references):
        context.store.minutes.save_awaited_scan(edition, scan)
        at = context.now + SCAN_CHECK_INTERVAL
        context.store.jobs.schedule(SCAN_JOB, str(edition.meeting_id), at)
        return

    for reference in references:
        context.store.files.mark_shared(reference)
    context.store.minutes.save_awaited_scan(edition, None)
    if scan.reason:
        _retire(context, edition, scan)
    else:
        _accept_first(context, edition, scan)


def take_awaited_scans(job: JobContext) -> None:
    """Accept the scans of a meeting's minutes whose files have arrived, or look again later.

    A scan is dropped if a file failed, of which the download tells its sender. So is one that was
    to sign minutes which have changed meanwhile. The task to upload or to reissue then remains.
    """
    meeting = job.store.meetings.find(int(job.key))
    if meeting is None:
        return
    state = load_state(job, meeting)
    for edition in job.store.minutes.list_editions(meeting.id):
        scan = job.store.minutes.find_awaited_scan(edition)
        if scan is None:
            continue
        is_wanted = scan.reason or (edition == state.edition and state.is_current)
        if is_wanted and not job.store.files.has_any_failed(scan.references.split()):
            _receive(job, edition, scan)
        else:
            job.store.minutes.save_awaited_scan(edition, None)


def with_scan(context: Context, edition: Edition, scan: AwaitedScan) -> Edition:
    """Return the edition with these files, from their sender. An earlier signature stays."""
    return replace(
        edition,
        signed_at=edition.signed_at or context.now,
        scan=scan.references,
        scanned_by=scan.sender_id,
        scanner_name=signers.identify(context, scan.sender_id),
        scanned_at=context.now,
    )


def _accept_first(context: Context, edition: Edition, scan: AwaitedScan) -> None:
    """Let a scan count as the signature, and send it to the whole roll."""
    state = load_state(context, context.store.meetings.get(edition.meeting_id))
    edition = with_scan(context, edition, scan)
    context.audit(
        "minutes scan added",
        meeting=edition.meeting_id,
        edition=edition.edition,
        person=scan.sender_id,
    )
    signing.save_signature(context, state, edition)
    notices.send_scan(context, edition, state.issued_content)


def to_replaced(context: Context, edition: Edition, successor: AwaitedScan) -> ReplacedScan:
    """Return the record of an edition's scan giving way to other files, or to none."""
    return ReplacedScan(
        meeting_id=edition.meeting_id,
        edition=edition.edition,
        scan=edition.scan,
        scanner_name=edition.scanner_name,
        scanned_at=edition.scanned_at or edition.signed_at,
        replacer_name=signers.identify(context, successor.sender_id),
        replaced_at=context.now,
        reason=successor.reason or "",
        is_withdrawn=not successor.references,
    )


def _retire(context: Context, edition: Edition, successor: AwaitedScan) -> None:
    """Mark an edition's scan as replaced by other files or, if there are none, as withdrawn."""
    repository = context.store.minutes
    replaced = to_replaced(context, edition, successor)
    if replaced.is_withdrawn:
        edition = replace(edition, scan="")
        action = "minutes scan withdrawn"
    else:
        edition = with_scan(context, edition, successor)
        action = "minutes scan replaced"
    repository.add_replaced_scan(replaced)
    repository.save_signature(edition)
    context.audit(
        action, meeting=edition.meeting_id, edition=edition.edition, person=successor.sender_id
    )
    signing.redraw_signature(context, edition)
    notices.send_replacement(context, edition, repository.load_content(edition), replaced)
