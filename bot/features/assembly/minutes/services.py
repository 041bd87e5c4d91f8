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
from bot.features.people.models import Listing
from bot.features.roadmap import lifecycle as action_items
from bot.features.roadmap.news import take_for_minutes
from bot.framework.i18n import Language
from bot.framework.messages import MessageKind
from bot.framework.records.models import Addressee, Audience, Subject
from bot.framework.records.responses import reminder_times
from bot.framework.request import Context, JobContext, Notification, Request
from bot.framework.screen import Button, Screen, Text
from bot.lib.refusal import Refusal


def _is_not_cancelled(context: Context, _person_id: int, subject: Subject) -> bool:
    return not context.store.meetings.get(subject.id).cancel_reason


def _is_still_asked(context: Context, person_id: int, subject: Subject) -> bool:
    state = load_state(context, context.store.meetings.get(subject.id))
    return is_asked_to_sign(context, state, person_id)


ISSUED = MessageKind("minutes issued", before_send=_is_not_cancelled, is_bulk=True)
REMINDER = MessageKind("minutes reminder", before_send=_is_still_asked)
SIGNED = MessageKind("minutes signed")
SCANNED = MessageKind("minutes scanned", is_bulk=True)

REMIND_JOB = "remind of minutes"
SIGNING_WORKING_DAYS = 5
"""How long the person asked has to sign. They are reminded twice; then staff get a task."""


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

    Args:
        asked_id: The person who is asked to sign; None if nobody is.
        counters: Who counted the votes, as typed; None for the default.
        typo: The correction for which it is reissued, as "wrong → right".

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
    content = replace(content, signer_name=_name_other_signer(request, content, asked_id))
    edition = _add_edition(request, state, content, asked_id=asked_id, typo=typo)

    is_for_everybody = state.is_news(content) or tells_everybody
    action_items.publish(request, meeting.id)
    assigned = take_for_minutes(request, meeting.id)
    _send(request, edition, content, assigned, is_for_everybody=is_for_everybody)
    _schedule_reminder(request, edition)
    return edition


def _officer_ids(content: Content) -> set[int | None]:
    return {officer.person_id for officer in (content.chair, content.secretary) if officer}


def _name_other_signer(context: Context, content: Content, asked_id: int | None) -> str | None:
    """Return the name of the person asked to sign, unless they are the chair or the secretary."""
    if not asked_id or asked_id in _officer_ids(content):
        return None
    return context.store.people.get(asked_id).name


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
    was_signed = bool(previous and previous.is_signed)
    is_final_without_signature = (
        meeting.is_remote and state.is_all_final and not (asked_id or was_signed)
    )
    edition = Edition(
        meeting_id=meeting.id,
        edition=edition_number,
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
    stored_json = repository.add(edition, content)
    digest = sha256(stored_json.encode()).hexdigest()
    context.audit("minutes issued", meeting=meeting.id, edition=edition.edition, sha256=digest)
    return edition


def _list_roll_people(context: Context, content: Content) -> dict[int, dict[int, Listing]]:
    """Return {person id: {organisation id: their listing}} for all who were invited or could vote.

    A merged organisation appears under its old id, with the listings of its successor.
    """
    roll_ids = {attendance.organisation_id for attendance in content.attendance}
    for result in content.results:  # the body's list may have changed since the vote
        roll = context.store.votes.list_roll(result.ballot.id)
        roll_ids |= {entry.organisation_id for entry in roll}

    people: dict[int, dict[int, Listing]] = {}
    for organisation_id, listings in signers.list_listings(context, roll_ids).items():
        for listing in listings:
            people.setdefault(listing.person_id, {})[organisation_id] = listing
    return people


def _list_addressees(
    context: Context, edition: Edition, content: Content, person_ids: Collection[int | None]
) -> list[Addressee]:
    """Return these people, the guests and the officers, without the user."""
    guests = context.store.meetings.list_guests(edition.meeting_id)
    ids = {*person_ids, *_officer_ids(content)}
    ids |= {guest.person_id for guest in guests}
    ids.discard(context.actor_id)
    audience = Audience(person_ids=sorted(person_id for person_id in ids if person_id))
    return context.store.copies.list_addressees(audience)


def _send(
    context: Context,
    edition: Edition,
    content: Content,
    assigned: Mapping[int, Text],
    *,
    is_for_everybody: bool,
) -> None:
    """Queue each person's one message, in place of any that an earlier edition left unsent.

    Args:
        assigned: The paragraph with each person's action items, by person id.
        is_for_everybody: If False, it goes only to the person asked and to those whose earlier
            message it replaces.
    """
    subject = Subject("minutes", edition.meeting_id)
    copies = context.store.copies.list_current(subject)
    unsent = [copy for copy in copies if copy.kind == ISSUED.name and copy.state == "ready"]
    context.store.outbox.cancel([copy.id for copy in unsent], context.now)
    concerned_ids = {edition.asked_id, *(copy.person_id for copy in unsent)}

    roll_people = _list_roll_people(context, content)
    addressees = _list_addressees(
        context, edition, content, {*roll_people, *concerned_ids, *assigned}
    )
    if not is_for_everybody:
        addressees = [person for person in addressees if person.person_id in concerned_ids]

    voter_ids = {voter.organisation_id for voter in content.voters}
    notice = views.notice(edition, content)
    entered = views.list_entered(content)

    @cache  # there are many recipients and few variants
    def list_buttons(*, language: Language, is_asked: bool, may_dissent: bool) -> list[Button]:
        return views.notice_buttons(
            edition, content, language=language, is_asked=is_asked, may_dissent=may_dissent
        )

    def build_message(person: Addressee) -> Screen:
        paragraphs = []
        may_dissent = False
        for organisation_id, listing in roll_people.get(person.person_id, {}).items():
            if organisation_id in entered:
                paragraphs.append(entered[organisation_id])
            if organisation_id in voter_ids and not listing.is_contact:
                may_dissent = True
        if person.person_id in assigned:
            paragraphs.append(assigned[person.person_id])
        is_asked = person.person_id == edition.asked_id
        if is_asked:
            paragraphs.append(Text("minutes-you-are-asked"))
        buttons = list_buttons(
            language=Language(person.language), is_asked=is_asked, may_dissent=may_dissent
        )
        return notice.append(*paragraphs).append_buttons(*buttons)

    send_at = context.app.calendar.next_sending_time(context.now)
    key = str(edition.edition)
    context.notify_each(
        Notification(person, build_message(person), ISSUED, key, not_before=send_at, about=subject)
        for person in addressees
    )


def signature_due_at(context: Context, edition: Edition) -> datetime:
    calendar = context.app.calendar
    day = edition.issued_at.astimezone(context.app.zone).date()
    return calendar.start_of_day(calendar.add_working_days(day, SIGNING_WORKING_DAYS))


def is_asked_to_sign(context: Context, state: MinutesState, person_id: int) -> bool:
    """Return whether the latest edition awaits this person's signature, and they can give it."""
    edition = state.edition
    content = state.content
    if not (edition and content) or not state.is_current:
        return False
    is_awaited = edition.awaits_signature and edition.asked_id == person_id
    return is_awaited and signers.may_sign(context, person_id, edition, content)


def _schedule_reminder(context: Context, edition: Edition) -> None:
    times = reminder_times(context, signature_due_at(context, edition)).values()
    future_times = [time for time in times if time > context.now]
    if edition.asked_id and future_times:
        context.store.jobs.schedule(REMIND_JOB, str(edition.meeting_id), min(future_times))


def remind_signer(job: JobContext) -> None:
    """Send the minutes again to the person who was asked to sign them and has not."""
    state = load_state(job, job.store.meetings.get(int(job.key)))
    edition = state.edition
    content = state.content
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
    issuer_ids = [edition.issued_by] if edition.issued_by else []
    request.notify_all(
        request.store.copies.list_addressees(Audience(person_ids=issuer_ids)),
        views.signed_notice(edition, content),
        kind=SIGNED,
        key=str(number),
        about=Subject("minutes", meeting.id),
        not_before=request.app.calendar.next_sending_time(request.now),
    )


def get_scannable(state: MinutesState, number: int) -> tuple[Edition, Content]:
    """Return the edition with this number; refuse as `get_signable` does, or if it has a scan."""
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
    person_ids = [*_list_roll_people(request, content), edition.issued_by]
    request.notify_all(
        _list_addressees(request, edition, content, person_ids),
        views.scan_notice(edition, content),
        kind=SCANNED,
        key=request.app.new_ref(),
        about=Subject("minutes", meeting.id),
        not_before=request.app.calendar.next_sending_time(request.now),
    )


def _save_signature(request: Request, state: MinutesState, edition: Edition, action: str) -> None:
    """Store a signature, journal it as `action`, and make the results that awaited it final."""
    request.store.minutes.save_signature(edition)
    request.audit(action, meeting=edition.meeting_id, edition=edition.edition)
    for ballot in state.ballots:
        if ballot.awaits_signature:
            ballots.finalise(request, ballot)
