"""Admitting organisations and representatives, and reminding reviewers of deadlines."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from datetime import datetime

from bot.address import EMAIL
from bot.home.my_tasks import with_organisation_tasks
from bot.people import callbacks
from bot.people.application_review import views
from bot.people.application_review.rules import (
    DEADLINE_TIME,
    DECISION_WORKING_DAYS,
    REVIEW_REMINDER_TIME,
    ApplicationReview,
)
from bot.people.applications import rules
from bot.people.applications.rules import Application, ApplicationKind, ApplicationStatus
from bot.people.membership.services import set_status
from bot.people.organisations.rules import Organisation, OrganisationStatus
from bot.people.powers_of_attorney.services import schedule_expiry_warning
from bot.people.powers_of_attorney.views import contact_welcome_notice
from bot.people.representatives import views as representatives_views
from bot.people.representatives.services import revoke_unaccepted_access
from bot.people.second_approval.rules import Proposal
from bot.refusal import Refusal
from bot.ui.request import Context, JobContext, Recipient
from bot.ui.screen import Screen
from bot.work_calendar import WorkCalendar

REVIEW_REMINDER = "applications promised"
"""Both a job kind and a message kind."""
MAX_APPLICATIONS_CHECKED = 200


def load_review(context: Context, application: Application) -> ApplicationReview:
    """Load what a reviewer needs to know about an application."""
    store, decided_by = context.store, application.decided_by
    if application.organisation_id:
        organisation = store.organisations.find(application.organisation_id)
    else:
        organisation = store.organisations.find_by_inn(application.inn) if application.inn else None
    return ApplicationReview(
        application,
        store.applications.get_related_records(application),
        organisation,
        tuple(store.organisations.list_representatives(organisation.id)) if organisation else (),
        tuple(
            other.name
            for other in store.organisations.list_for_person(application.person_id)
            if other.is_confirmed and other != organisation
        ),
        _find_open_proposal(context, application, organisation),
        store.people.get(decided_by).name if decided_by else None,
        find_sign_in(context, application.person_id),
    )


def find_sign_in(context: Context, person_id: int) -> str | None:
    """Return a person's sign-in email, or else "Telegram"; None if they have no account."""
    identities = context.store.people.list_identities(person_id)
    emails = (identity.address for identity in identities if identity.channel == EMAIL)
    return next(emails, "Telegram" if identities else None)


def _find_open_proposal(
    context: Context, application: Application, organisation: Organisation | None
) -> Proposal | None:
    """Return the proposal to accept the application or, once accepted, to grant the vote."""
    proposals = context.store.proposals
    if organisation is None or application.status is not ApplicationStatus.ACCEPTED:
        return proposals.find_open_for_application(application.id)
    return proposals.find_open_vote(organisation.id)


def notify_reviewers(
    context: Context, application: Application, notice: Screen, *, kind: str, key: str
) -> bool:
    """Notify those who may decide an application; return False if there is nobody.

    A request to join goes to the organisation's voting representative if it has one. Everything
    else goes to the organisers who have no conflict of interest.
    """
    review = load_review(context, application)
    reviewers: list[Recipient] = [
        organiser
        for organiser in context.store.organisers.list_all()
        if review.can_be_decided_by(organiser.person_id, is_organiser=True)
    ]
    if review.colleague_reviewer:
        reviewers = [review.colleague_reviewer]
    context.notify_all(reviewers, notice, kind=kind, key=key, mentions_id=application.person_id)
    return bool(reviewers)


def admit_organisation(
    context: Context, application: Application, *, decided_by: int
) -> Organisation:
    """Accept an application and create its organisation, as an observer.

    The applicant becomes its representative. The caller welcomes them and proposes the vote.

    Raises:
        Refusal: If the INN is already registered or the application is already decided.
    """
    organisations = context.store.organisations
    details = rules.details_from_answers(application.answers)
    organisation_id = organisations.add(details, votes=False)
    if organisation_id is None:
        raise Refusal("application-inn-registered")
    record_decision(
        context,
        application,
        ApplicationStatus.ACCEPTED,
        decided_by=decided_by,
        organisation_id=organisation_id,
    )
    organisation = organisations.get(organisation_id)
    set_status(context, organisation, OrganisationStatus.CONFIRMED)
    add_applicant_as_representative(context, application, organisation)
    return organisation


def admit_colleague(
    context: Context, application: Application, organisation: Organisation, *, decided_by: int
) -> None:
    """Accept a request to join an organisation; notify the applicant and the colleagues.

    Raises:
        Refusal: If the organisation is inactive or the application is already decided.
    """
    rules.check_joinable(organisation)
    record_decision(context, application, ApplicationStatus.ACCEPTED, decided_by=decided_by)
    colleagues = context.store.organisations.list_representatives(organisation.id)
    add_applicant_as_representative(context, application, organisation)
    if rules.is_contact(application.answers):
        notice = contact_welcome_notice(organisation)
    else:
        notice = views.colleague_welcome_notice(organisation)
    entry_hash = audit_and_welcome_applicant(
        context, "representative admitted", application, organisation.id, notice
    )
    context.notify_all(
        colleagues,
        views.colleague_joined_notice(organisation, application),
        kind="colleague joined",
        key=entry_hash,
        mentions_id=application.person_id,
        exclude_id=context.actor_id,
    )


def record_decision(
    context: Context,
    application: Application,
    status: ApplicationStatus,
    *,
    decided_by: int,
    reason: str = "",
    organisation_id: int | None = None,
) -> None:
    """Save the outcome of an application and refresh its live cards.

    Raises:
        Refusal: If the application is no longer pending.
    """
    is_first = context.store.applications.decide(
        application.id,
        status,
        decided_by=decided_by,
        now=context.now,
        reason=reason,
        organisation_id=organisation_id,
    )
    if not is_first:
        raise Refusal("application-settled-meanwhile")
    context.refresh_live_cards(callbacks.ReviewApplication(application.id))


def audit_and_notify_applicant(
    context: Context, action: str, application: Application, notice: Screen
) -> str:
    """Journal `action`, send the notice as a message of that kind, return the entry hash."""
    applicant = context.store.people.get(application.person_id)
    entry_hash = context.audit(
        action, application=application.id, inn=application.inn, applicant=applicant.ref
    )
    context.notify(applicant, notice, kind=action, key=entry_hash)
    return entry_hash


def audit_and_welcome_applicant(
    context: Context, action: str, application: Application, organisation_id: int, welcome: Screen
) -> str:
    """Journal `action` and send `welcome` followed by the organisation's open tasks.

    Returns the hash of the journal entry.
    """
    notice = with_organisation_tasks(context, organisation_id, welcome)
    return audit_and_notify_applicant(context, action, application, notice)


def add_applicant_as_representative(
    context: Context, application: Application, organisation: Organisation
) -> None:
    person_id, key = application.person_id, str(application.id)
    add_representative(context, person_id, application.answers, organisation, key=key)


def add_representative(
    context: Context,
    person_id: int,
    answers: Mapping[str, str],
    organisation: Organisation,
    *,
    key: str,
    named_by: int | None = None,
) -> None:
    """Add a person to an organisation, as representative or contact, from form answers.

    Schedules the expiry reminders of a power of attorney. If the person already represents other
    participants, the organisers and the voting representatives concerned are notified under the
    deduplication `key`.
    For a contact of an organisation without a voting representative, `named_by` (default: the
    actor) is recorded, so that the same person cannot also make them a representative alone.

    Raises:
        Refusal: If the person already belongs to the organisation, or is a contact whom only its
            voting representative may admit.
    """
    organisations = context.store.organisations
    others = [other for other in organisations.list_for_person(person_id) if other.is_confirmed]
    # A pending applicant can rename themselves, so the stored name may not be the reviewed one.
    context.store.privacy.add_detail(person_id, answers["name"])
    representative_id = organisations.add_representative(
        organisation.id,
        person_id,
        position=answers.get("position") or None,
        phone=answers.get("phone") or None,
        email=answers["email"] or None,
        authority=rules.authority_from_answers(answers),
        now=context.now,
    )
    if representative_id is None:
        raise Refusal("application-already-acts")
    if rules.is_contact(answers):
        if not context.store.mandates.can_admit(organisation.id, context.actor_id):
            raise Refusal("contact-needs-representative")
        representatives = organisations.list_representatives(organisation.id)
        added_by = named_by or context.actor_id
        if added_by and not any(colleague.is_voting for colleague in representatives):
            organisations.set_contact_added_by(representative_id, added_by)
    elif context.actor_id and context.actor_id != person_id:
        context.store.authority_claims.mark_verified(
            representative_id, context.actor_id, context.now
        )
    revoke_unaccepted_access(context, organisation, representative_id)
    schedule_expiry_warning(context, context.store.mandates.get_holder(representative_id))
    if others:
        represented = [*others, organisation]
        _notify_multiple_mandates(context, person_id, answers["name"], represented, key=key)


def _notify_multiple_mandates(
    context: Context, person_id: int, name: str, organisations: list[Organisation], *, key: str
) -> None:
    store = context.store
    voting = [
        person
        for organisation in organisations
        for person in store.organisations.list_representatives(organisation.id)
        if person.is_voting
    ]
    context.notify_all(
        [*voting, *store.organisers.list_all()],
        views.shared_representative_notice(name, organisations),
        kind="acts for several",
        key=key,
        mentions_id=person_id,
        exclude_id=person_id,
    )


def schedule_review_reminder(context: Context, application: Application) -> None:
    """Schedule a reminder to reviewers for the morning of the day that a decision is due."""
    day = decision_deadline(application, context.app.calendar).date()
    _schedule_reminder(
        context, datetime.combine(day, REVIEW_REMINDER_TIME, tzinfo=context.app.zone)
    )


def send_review_reminders(job: JobContext) -> None:
    """Remind reviewers of applications that are due today or overdue.

    Reschedules itself for each working day until they are decided.
    """
    due_reviews = _list_due_reviews(job)
    if not due_reviews:
        return
    if not job.app.calendar.is_quiet(job.now):
        colleagues = [review.colleague_reviewer for review, _ in due_reviews]
        people: list[Recipient] = [*job.store.organisers.list_all(), *filter(None, colleagues)]
        for person in people:
            if notice := _build_reminder(job, person.person_id, due_reviews):
                job.notify(person, notice, kind=REVIEW_REMINDER, key=job.today.isoformat())
    _schedule_reminder(
        job, job.app.calendar.next_working_day_at(REVIEW_REMINDER_TIME, after=job.now)
    )


def refresh_review_reminder(context: Context, person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued reminder; False if nothing is due or `key` is not today's ISO date."""
    if key != context.today.isoformat():
        return False
    return _build_reminder(context, person_id, _list_due_reviews(context)) or False


def _list_due_reviews(context: Context) -> list[tuple[ApplicationReview, datetime]]:
    """Return (review, deadline) for the applications that are due today or overdue."""
    due_reviews = []
    for application in context.store.applications.list_pending()[:MAX_APPLICATIONS_CHECKED]:
        deadline = decision_deadline(application, context.app.calendar)
        if deadline.date() <= context.today:
            due_reviews.append((load_review(context, application), deadline))
    return due_reviews


def _build_reminder(
    context: Context, person_id: int, due_reviews: list[tuple[ApplicationReview, datetime]]
) -> Screen | None:
    """Build one person's reminder. Organisers also see what representatives have to decide."""
    is_organiser = person_id in context.store.organisers.list_ids()
    relevant = [
        (review, deadline)
        for review, deadline in due_reviews
        if review.awaits(person_id, is_organiser=is_organiser)
        or (is_organiser and review.colleague_reviewer is not None)
    ]
    return views.review_reminder_notice(relevant) if relevant else None


def _schedule_reminder(context: Context, at: datetime) -> None:
    context.store.jobs.schedule(REVIEW_REMINDER, at.date().isoformat(), at)


def decision_deadline(application: Application, calendar: WorkCalendar) -> datetime:
    """Return 18:00 local time, `DECISION_WORKING_DAYS` working days after submission."""
    sent_on = application.sent_at.astimezone(calendar.zone).date()
    day = calendar.add_working_days(sent_on, DECISION_WORKING_DAYS)
    return datetime.combine(day, DEADLINE_TIME, tzinfo=calendar.zone)


def replace_representatives(context: Context, proposal: Proposal) -> Screen:
    """Accept the proposal's applicant as the sole representative of a known organisation.

    Ends all current mandates, makes the organisation a participant again if necessary, and welcomes
    the applicant. Returns the notice sent to the former representatives and the organisers.

    Raises:
        Refusal: If it is a request to join and there now is a voting representative to decide it.
    """
    store, decided_by = context.store, context.actor_id or proposal.proposed_by
    application = store.applications.get(proposal.application_id or 0)
    organisation_id = proposal.organisation_id
    record_decision(
        context,
        application,
        ApplicationStatus.ACCEPTED,
        decided_by=decided_by,
        organisation_id=organisation_id,
    )
    former = store.organisations.list_representatives(organisation_id)
    if application.kind is ApplicationKind.JOINING and any(person.is_voting for person in former):
        raise Refusal("application-for-others")
    for holder in former:
        # Adding the applicant ends the remaining mandates, with an offer to readmit their holders.
        if holder.is_voting or not holder.has_account or holder.person_id == application.person_id:
            context.store.mandates.end(holder, ended_by=decided_by, now=context.now)
    organisation = _reinstate_organisation(context, application, organisation_id)
    add_applicant_as_representative(context, application, organisation)
    welcome = views.organisation_welcome_notice(organisation)
    key = audit_and_welcome_applicant(
        context, "organisation entrusted", application, organisation_id, welcome
    )
    notice = representatives_views.representatives_replaced_notice(organisation, application)
    replaced = [holder for holder in former if holder.person_id != application.person_id]
    recipients: list[Recipient] = [*replaced, *store.organisers.list_all()]
    context.notify_all(
        recipients,
        notice,
        kind="organisation entrusted",
        key=key,
        mentions_id=application.person_id,
        exclude_id=context.actor_id,
    )
    return notice


def _reinstate_organisation(
    context: Context, application: Application, organisation_id: int
) -> Organisation:
    """Apply any organisation details in the application and confirm its participation."""
    organisations = context.store.organisations
    organisation = organisations.get(organisation_id)
    if application.kind is ApplicationKind.ORGANISATION:
        answered = {key: value for key, value in application.answers.items() if value}
        details = rules.details_from_answers(asdict(organisation.details) | answered)
        organisations.update_details(organisation_id, details)
    if not organisation.is_confirmed:
        set_status(context, organisation, OrganisationStatus.CONFIRMED)
    return organisations.get(organisation_id)
