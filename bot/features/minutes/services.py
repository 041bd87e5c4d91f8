"""Issuing minutes, and reminding whoever was asked to sign them."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from hashlib import sha256

from bot.features.assembly.callbacks import ShowMinutes
from bot.features.assembly.models import Meeting
from bot.features.assembly.operations import ballots
from bot.features.assembly.operations.cards import redraw_business
from bot.features.assembly.operations.corrections import check_may_become_final
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.minutes import messages, notices, register, signers
from bot.features.minutes.content import collect, name_person, with_current_dissents
from bot.features.minutes.differences import list_changes
from bot.features.minutes.models import Content, Edition
from bot.features.minutes.printed import NO_CORRECTIONS, Corrections
from bot.features.minutes.state import MinutesState, load_state, needs_signature
from bot.features.minutes.summary import describe_attendance, fold_assignments
from bot.features.roadmap import lifecycle as action_items
from bot.features.roadmap.news import take_for_minutes
from bot.features.roadmap.template import follow_held_meeting
from bot.framework.i18n import Language
from bot.framework.messages import MessageKind, SentMessage
from bot.framework.permissions import Permission
from bot.framework.policies import authorise_callback
from bot.framework.records.models import Audience, Subject
from bot.framework.records.reminders import find_next_reminder_time
from bot.framework.request import Context, JobContext, Request
from bot.framework.screen import Screen
from bot.lib.parsing.person_names import is_full_name
from bot.lib.refusal import Refusal


def _check_reminder(context: Context, person_id: int, subject: Subject) -> Screen | bool:
    state = load_state(context, context.store.meetings.get(subject.id))
    if state.edition and is_asked_to_sign(context, state, person_id):
        return _build_reminder(context, state.edition, person_id)
    return False


def _restate_reminder(request: Request, card: SentMessage) -> Screen | None:
    """Return a reminder of the latest edition as it now stands, until that is signed."""
    authorise_callback(request, ShowMinutes(card.subject.id))
    state = load_state(request, request.store.meetings.get(card.subject.id))
    edition = state.edition
    if not (edition and card.key.startswith(f"{edition.edition}:")):
        return None
    if edition.is_signed or state.meeting.cancel_reason:
        return None
    if state.is_outdated:
        return messages.outdated_request(state, edition, state.issued_content)
    return _build_reminder(request, edition, request.actor.id)


REMINDER = MessageKind(
    "minutes reminder",
    permission=Permission.SEE_MEETINGS,
    before_send=_check_reminder,
    is_reminder=True,
    keeps_words=True,
    restate=_restate_reminder,
)

REMIND_JOB = "remind of minutes"
SIGNING_WORKING_DAYS = 5
"""How long the person asked has to sign. They are reminded twice; then staff get a task."""


def check_may_issue(request: Request, state: MinutesState) -> None:
    """Raise Refusal, which says what to do, unless the user can issue these minutes now."""
    if not signers.may_issue(request, state.meeting):
        raise Refusal("minutes-not-issuer")
    if refusal := state.find_obstacle(request.now):
        raise refusal
    check_may_become_final(request, state.ballots)


def issue(
    request: Request,
    meeting: Meeting,
    *,
    asked_id: int | None,
    counters: str | None,
    tells_everybody: bool = False,
    typo: str | None = None,
    corrections: Corrections = NO_CORRECTIONS,
) -> Edition:
    """Close the meeting, freeze a new edition of its minutes and send it.

    The first edition goes to everybody, and so does one with other resolutions, results or
    attendance. Any other goes only to the person asked, unless `tells_everybody`.

    Args:
        asked_id: The person who is asked to sign; None if nobody is.
        counters: Who counted the votes, as typed; None for the default.
        typo: The correction for which it is reissued, as "wrong → right".

    Raises:
        Refusal: As `check_may_issue`, or if a ballot differs from the journal.
    """
    state = load_state(request, meeting)
    check_may_issue(request, state)
    meeting = close_meeting(request, meeting)
    # Nothing is written between the checks and `collect`, so the votes are read once for both.
    for ballot in ballots.list_counted(state.ballots):
        ballots.check_is_intact(request, ballot)
    content = replace(collect(request, meeting, state.content, corrections), counters=counters)
    if not content.secretary:
        content = replace(content, secretary=name_person(request, request.actor.id))
    content = replace(content, signer_name=_name_other_signer(request, content, asked_id))
    if state.edition:
        content = _with_changes(request, state.edition, content)
    edition = _add_edition(request, state, content, asked_id=asked_id, typo=typo)

    is_for_everybody = state.is_news(content) or tells_everybody
    follow_held_meeting(request, meeting)
    action_items.publish(request, meeting.id)
    assigned = take_for_minutes(request, meeting.id, is_reissue=edition.edition > 1)
    notices.send_issue(request, edition, content, assigned, is_for_everybody=is_for_everybody)
    _schedule_reminder(request, edition)
    return edition


def _with_changes(context: Context, previous: Edition, content: Content) -> Content:
    """Note how the content differs from the edition in force or, if none is, from the last one."""
    repository = context.store.minutes
    compared = repository.find_last_settled(previous.meeting_id) or previous
    changes = list_changes(context, repository.load_content(compared), content)
    if compared.edition == previous.edition:
        return replace(content, changes=changes)
    return replace(content, changes=changes, compared_edition=compared.edition)


def _name_other_signer(context: Context, content: Content, asked_id: int | None) -> str | None:
    """Return the name of the person asked to sign, unless they are the chair or the secretary."""
    if not asked_id or asked_id in content.officer_ids:
        return None
    attendee = content.people.get(asked_id)
    if attendee and is_full_name(attendee.name):
        return attendee.name
    return name_person(context, asked_id).name


def issue_automatically(context: Context, meeting: Meeting) -> None:
    """Issue the first minutes of a closed absentee vote, if all its results are final.

    They need no signature, and members reach them from the result. Otherwise it does nothing.
    """
    state = load_state(context, context.store.meetings.get(meeting.id))
    if state.edition or state.find_obstacle(context.now):
        return
    if state.is_all_final:
        content = replace(collect(context, state.meeting), is_counted_by_system=True)
        edition = _add_edition(context, state, content, asked_id=None, is_automatic=True)
        notices.send_to_former_voters(context, edition, content)
        action_items.publish(context, meeting.id)


def _add_edition(
    context: Context,
    state: MinutesState,
    content: Content,
    *,
    asked_id: int | None,
    typo: str | None = None,
    is_automatic: bool = False,
) -> Edition:
    """Store the next edition, and journal the hash of its content."""
    repository = context.store.minutes
    meeting = state.meeting
    previous = state.edition
    if previous:
        edition_number = previous.edition + 1
        body_id = previous.body_id
        year = previous.year
        number = previous.number
    else:
        edition_number = 1
        body_id = meeting.body_id
        year = content.day.year
        number = repository.find_next_number(body_id, year)
    issued_by = None if is_automatic else context.actor_id
    edition = Edition(
        meeting_id=meeting.id,
        edition=edition_number,
        body_id=body_id,
        year=year,
        number=number,
        issued_at=context.now,
        issued_by=issued_by,
        needs_signature=bool(asked_id) or needs_signature(context, state, content),
        signer_ids=tuple(sorted(signers.list_signer_ids(context, content) - {issued_by})),
        asked_id=asked_id,
        typo=typo,
    )
    stored_json = repository.add(edition, content)
    digest = sha256(stored_json.encode()).hexdigest()
    context.audit("minutes issued", meeting=meeting.id, edition=edition.edition, sha256=digest)
    redraw_business(context, meeting.id)
    register.cite_decisions(context, meeting.id, content)
    return edition


def signature_due_at(context: Context, edition: Edition) -> datetime:
    calendar = context.app.calendar
    day = edition.issued_at.astimezone(context.app.zone).date()
    return calendar.start_of_day(calendar.add_working_days(day, SIGNING_WORKING_DAYS))


def is_asked_to_sign(context: Context, state: MinutesState, person_id: int) -> bool:
    """Return whether the latest edition awaits this person's signature, and they can give it."""
    edition = state.edition
    if edition is None or not state.is_current:
        return False
    if not edition.awaits_signature or edition.asked_id != person_id:
        return False
    return signers.is_able_to_sign(context, person_id, edition, state.issued_content)


def _schedule_reminder(context: Context, edition: Edition) -> None:
    remind_at = find_next_reminder_time(context, signature_due_at(context, edition))
    if edition.asked_id and remind_at:
        context.store.jobs.schedule(
            REMIND_JOB, str(edition.meeting_id), remind_at, is_automatic=True
        )


def _build_reminder(context: Context, edition: Edition, person_id: int) -> Screen:
    content = context.store.minutes.load_content(edition)
    content = with_current_dissents(context, edition.meeting_id, content)
    reminder = messages.reminder(edition, content)
    reminder = reminder.append(fold_assignments(content), *describe_attendance(content))
    language = Language(context.store.people.get(person_id).language)
    may_sign = signers.may_sign(context, person_id, edition, content)
    buttons = messages.notice_buttons(
        edition, content, language=language, is_asked=may_sign, may_dissent=False
    )
    return reminder.append_buttons(*buttons)


def remind_signer(job: JobContext) -> None:
    """Send the minutes again to the person who was asked to sign them and has not."""
    meeting = job.store.meetings.find(int(job.key))
    if meeting is None:
        return
    state = load_state(job, meeting)
    edition = state.edition
    if not (edition and edition.asked_id):
        return
    if not is_asked_to_sign(job, state, edition.asked_id):
        return
    job.notify_all(
        job.store.copies.list_addressees(Audience(person_ids=[edition.asked_id])),
        _build_reminder(job, edition, edition.asked_id),
        kind=REMINDER,
        key=f"{edition.edition}:{job.due_at.isoformat()}",
        about=Subject("minutes", edition.meeting_id),
        expires_at=signature_due_at(job, edition),
    )
    _schedule_reminder(job, edition)
