"""Issuing and signing minutes, and the messages that go with it."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import datetime
from functools import cache
from hashlib import sha256

from bot.features.assembly.minutes import signers, views
from bot.features.assembly.minutes.content import collect, fingerprint, list_dissents
from bot.features.assembly.minutes.models import Content, Edition, Participant
from bot.features.assembly.minutes.state import MinutesState, load_state
from bot.features.assembly.models import Meeting
from bot.features.assembly.operations import ballots
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.roadmap import lifecycle as action_items
from bot.features.roadmap.news import take_for_minutes
from bot.framework.i18n import Language
from bot.framework.messages import MessageKind
from bot.framework.records.models import Addressee, Audience, Subject
from bot.framework.records.responses import reminder_times
from bot.framework.request import Context, JobContext, Notification, Request
from bot.framework.screen import Screen, Text
from bot.lib.refusal import Refusal

ISSUED = MessageKind(
    "minutes issued",
    before_send=lambda context, _person_id, subject: (
        not context.store.meetings.get(subject.id).cancel_reason
    ),
    is_bulk=True,
)
REMINDER = MessageKind(
    "minutes reminder",
    before_send=lambda context, person_id, subject: is_asked_to_sign(
        context, load_state(context, context.store.meetings.get(subject.id)), person_id
    ),
)
SIGNED = MessageKind("minutes signed")
SCANNED = MessageKind("minutes scanned", is_bulk=True)

REMIND_JOB = "remind of minutes"
SIGNING_WORKING_DAYS = 5
"""The person asked is reminded twice in this time; after it, staff are asked to telephone."""


def check_may_issue(request: Request, state: MinutesState) -> None:
    """Raise Refusal, which says what to do, unless the user can issue these minutes now."""
    if not signers.may_issue(request, state.meeting):
        raise Refusal("minutes-not-issuer")
    if refusal := state.find_obstacle(request.now):
        raise refusal


def issue(
    request: Request,
    meeting: Meeting,
    *,
    asked_id: int | None,
    counters: str | None,
    tells_everybody: bool = False,
    typo: str | None = None,
) -> Edition:
    """Close the meeting, freeze a new edition of its minutes and send it.

    The first edition goes to everybody, and so does one with other results or attendance. Any other
    goes only to the person asked, unless `tells_everybody`.

    Raises:
        Refusal: As `check_may_issue`, or if a ballot differs from the journal.
    """
    state = load_state(request, meeting)
    check_may_issue(request, state)
    for ballot in state.ballots:
        if ballot.verdict:
            ballots.check_is_intact(request, ballot)
    meeting = close_meeting(request, meeting)
    content = replace(collect(request, meeting, state.content), counters=counters)
    if not (content.secretary or meeting.is_remote):
        content = replace(content, secretary=Participant(request.actor.id, request.actor.name))
    officer_ids = {each.person_id for each in (content.chair, content.secretary) if each}
    signer = request.store.people.get(asked_id) if asked_id else None
    signer_name = signer.name if signer and signer.id not in officer_ids else None
    content = replace(content, signer_name=signer_name)
    edition = _add_edition(request, state, content, asked_id=asked_id, typo=typo)

    is_news = state.content is None or content.differs_in_substance(state.content)
    action_items.publish(request, meeting.id)
    assigned = take_for_minutes(request, meeting.id)
    _send(request, edition, content, assigned, is_for_everybody=is_news or tells_everybody)
    _schedule_reminder(request, edition)
    return edition


def issue_automatically(context: Context, meeting: Meeting) -> None:
    """Issue the first minutes of a closed absentee vote, if all its results are final.

    They need no signature, and nothing is sent. In any other case it does nothing.
    """
    state = load_state(context, context.store.meetings.get(meeting.id))
    if state.edition or state.find_obstacle(context.now) or not meeting.is_remote:
        return
    if state.is_all_final:
        content = collect(context, state.meeting)
        _add_edition(context, state, content, asked_id=None, is_automatic=True)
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
    repository, meeting, previous = context.store.minutes, state.meeting, state.edition
    if previous:
        body_id, year, number = previous.body_id, previous.year, previous.number
    else:
        body_id, year = meeting.body_id, content.day.year
        number = repository.find_next_number(body_id, year)
    issued_by = None if is_automatic else context.actor_id
    was_signed = bool(previous and previous.is_signed)
    is_final_without_signature = (
        meeting.is_remote and state.is_all_final and not (asked_id or was_signed)
    )
    edition = Edition(
        meeting_id=meeting.id,
        edition=previous.edition + 1 if previous else 1,
        body_id=body_id,
        year=year,
        number=number,
        issued_at=context.now,
        issued_by=issued_by,
        needs_signature=not is_final_without_signature,
        signer_ids=tuple(sorted(signers.list_signer_ids(context, content) - {issued_by})),
        asked_id=asked_id,
        typo=typo,
    )
    digest = sha256(repository.add(edition, content).encode()).hexdigest()
    context.audit("minutes issued", meeting=meeting.id, edition=edition.edition, sha256=digest)
    return edition


def _list_audience(
    context: Context, edition: Edition, content: Content, extra_ids: Collection[int | None] = ()
) -> tuple[list[Addressee], dict[int, dict[int, bool]]]:
    """Return the roll's people, the guests and the officers, without the user.

    The second value is {person id: {id of their organisation: whether they act for it}}.
    """
    organisations: dict[int, dict[int, bool]] = {}
    roll_ids = {each.organisation_id for each in content.attendance}
    for result in content.results:  # the body's list may have changed since the vote
        roll_ids |= {
            each.organisation_id for each in context.store.votes.list_roll(result.ballot.id)
        }
    for organisation_id, listings in signers.list_listings(context, roll_ids).items():
        for listing in listings:
            organisations.setdefault(listing.person_id, {})[
                organisation_id
            ] = not listing.is_contact
    officers = (person.person_id for person in (content.chair, content.secretary) if person)
    guests = context.store.meetings.list_guests(edition.meeting_id)
    ids = {*organisations, *(guest.person_id for guest in guests)}
    ids |= {id_ for id_ in (*officers, *extra_ids) if id_}
    audience = Audience(person_ids=sorted(ids - {context.actor_id}))
    return context.store.copies.list_addressees(audience), organisations


def _send(
    context: Context,
    edition: Edition,
    content: Content,
    assigned: Mapping[int, Text],
    *,
    is_for_everybody: bool,
) -> None:
    """Queue each person's one message, in place of any that an earlier edition left unsent."""
    subject = Subject("minutes", edition.meeting_id)
    copies = context.store.copies.list_current(subject)
    unsent = [copy for copy in copies if copy.kind == ISSUED.name and copy.state == "ready"]
    context.store.outbox.cancel([copy.id for copy in unsent], context.now)
    concerned_ids = {edition.asked_id, *(copy.person_id for copy in unsent)}
    addressees, organisations = _list_audience(
        context, edition, content, {*concerned_ids, *assigned}
    )
    voter_ids = {each.organisation_id for each in content.voters}
    notice = views.notice(edition, content)
    entered = views.list_entered(content)
    buttons = cache(lambda **variant: views.notice_buttons(edition, content, **variant))

    def build(person: Addressee) -> Screen:
        own, is_asked = (
            organisations.get(person.person_id, {}),
            person.person_id == edition.asked_id,
        )
        lines = [entered.get(id_) for id_ in own]
        lines += [
            assigned.get(person.person_id),
            Text("minutes-you-are-asked") if is_asked else None,
        ]
        return notice.append(*filter(None, lines)).append_buttons(
            *buttons(
                language=Language(person.language),
                is_asked=is_asked,
                may_dissent=any(acts and id_ in voter_ids for id_, acts in own.items()),
            )
        )

    send_at, key = context.app.calendar.next_sending_time(context.now), str(edition.edition)
    context.notify_each(
        Notification(person, build(person), ISSUED, key, not_before=send_at, about=subject)
        for person in addressees
        if is_for_everybody or person.person_id in concerned_ids
    )


def signature_due_at(context: Context, edition: Edition) -> datetime:
    calendar, day = context.app.calendar, edition.issued_at.astimezone(context.app.zone).date()
    return calendar.start_of_day(calendar.add_working_days(day, SIGNING_WORKING_DAYS))


def is_asked_to_sign(context: Context, state: MinutesState, person_id: int) -> bool:
    """Return whether the latest edition awaits this person's signature, and they can give it."""
    edition, content = state.edition, state.content
    if not (edition and content) or state.is_outdated or state.meeting.cancel_reason:
        return False
    is_awaited = edition.awaits_signature and edition.asked_id == person_id
    return is_awaited and signers.may_sign(context, person_id, edition, content)


def _schedule_reminder(context: Context, edition: Edition) -> None:
    times = reminder_times(context, signature_due_at(context, edition)).values()
    if edition.asked_id and (later := [at for at in times if at > context.now]):
        context.store.jobs.schedule(REMIND_JOB, str(edition.meeting_id), min(later))


def remind_signer(job: JobContext) -> None:
    """Send the minutes again to the person who was asked to sign them and has not."""
    state = load_state(job, job.store.meetings.get(int(job.key)))
    edition, content = state.edition, state.content
    if not (edition and content and edition.asked_id):
        return
    if not is_asked_to_sign(job, state, edition.asked_id):
        return
    reminder = views.notice(edition, content).prepend(Text("minutes-reminder"))
    for person in job.store.copies.list_addressees(Audience(person_ids=[edition.asked_id])):
        buttons = views.notice_buttons(
            edition, content, language=Language(person.language), is_asked=True, may_dissent=False
        )
        job.notify_all(
            [person],
            reminder.append_buttons(*buttons),
            kind=REMINDER,
            key=job.due_at.isoformat(),
            about=Subject("minutes", edition.meeting_id),
            not_before=job.app.calendar.next_sending_time(job.now),
        )
    _schedule_reminder(job, edition)


def get_signable(state: MinutesState, number: int) -> tuple[Edition, Content]:
    """Return the edition with this number; raise Refusal unless it is the latest, and current."""
    if state.meeting.cancel_reason:
        raise Refusal("record-is-cancelled")
    if not (state.edition and state.content) or state.edition.edition != number:
        raise Refusal("minutes-are-replaced")
    if state.is_outdated:
        raise Refusal("minutes-are-outdated")
    return state.edition, state.content


def sign(request: Request, meeting: Meeting, number: int, seen_dissents: int) -> None:
    """Sign the edition with this number, which makes its results final, and tell the issuer.

    Raises:
        Refusal: If the user may not, it cannot be signed, or the dissents no longer have the
            `fingerprint` that is `seen_dissents`.
    """
    state = load_state(request, meeting)
    edition, content = get_signable(state, number)
    if edition.is_signed:
        raise Refusal("minutes-are-signed")
    if not signers.may_sign(request, request.actor.id, edition, content):
        raise Refusal("minutes-not-signer")
    if fingerprint(list_dissents(request, meeting.id, content.results)) != seen_dissents:
        raise Refusal("minutes-have-new-dissent")
    actor = request.actor
    edition = replace(edition, signed_at=request.now, signed_by=actor.id, signer_name=actor.name)
    _save_signature(request, state, edition, "minutes signed")
    issuer = Audience(person_ids=[edition.issued_by] if edition.issued_by else [])
    request.notify_all(
        request.store.copies.list_addressees(issuer),
        views.signed_notice(edition, content),
        kind=SIGNED,
        key=str(number),
        about=Subject("minutes", meeting.id),
        not_before=request.app.calendar.next_sending_time(request.now),
    )


def get_scannable(state: MinutesState, number: int) -> tuple[Edition, Content]:
    """As `get_signable`; it also refuses an edition that has its scan."""
    edition, content = get_signable(state, number)
    if state.has_scan:
        raise Refusal("minutes-have-scan")
    return edition, content


def add_scan(request: Request, meeting: Meeting, number: int, references: str) -> None:
    """Take the signed paper as the signature, and send it to the whole roll."""
    state = load_state(request, meeting)
    edition, content = get_scannable(state, number)
    edition = replace(
        edition,
        signed_at=edition.signed_at or request.now,
        scan=references,
        scanned_by=request.actor.id,
        scanner_name=request.actor.name,
    )
    for reference in references.split():
        request.store.files.mark_shared(reference)
    _save_signature(request, state, edition, "minutes scan added")
    addressees, _organisations = _list_audience(request, edition, content, [edition.issued_by])
    request.notify_all(
        addressees,
        views.scan_notice(edition, content),
        kind=SCANNED,
        key=request.app.new_ref(),
        about=Subject("minutes", meeting.id),
        not_before=request.app.calendar.next_sending_time(request.now),
    )


def _save_signature(request: Request, state: MinutesState, edition: Edition, action: str) -> None:
    request.store.minutes.save_signature(edition)
    request.audit(action, meeting=edition.meeting_id, edition=edition.edition)
    for ballot in state.ballots:
        if ballot.awaits_signature:
            ballots.finalise(request, ballot)
