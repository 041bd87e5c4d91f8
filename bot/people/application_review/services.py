"""Admitting organisations and representatives, and reminding reviewers of deadlines."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from bot.home.menu.services import with_what_awaits
from bot.people import callbacks
from bot.people.application_review import views
from bot.people.applications import rules
from bot.people.applications.rules import Application, ApplicationStatus, Case
from bot.people.organisations.rules import Organisation, OrganisationStatus
from bot.people.powers_of_attorney.services import watch
from bot.people.powers_of_attorney.views import welcome_contact
from bot.people.representatives import views as representatives_views
from bot.people.second_approval.rules import Act, Proposal
from bot.quiet_hours import is_open, next_at
from bot.refusal import Refusal
from bot.ui.request import Context, JobContext, Recipient
from bot.ui.screen import Screen
from bot.working_days import working_days_after

KIND = "applications promised"
"""Both a job kind and a message kind."""
LONGEST_QUEUE = 200


def look_into(context: Context, application: Application) -> Case:
    """Load what a reviewer needs to know about an application."""
    store, by = context.store, application.decided_by
    organisation = store.organisations.find_by_inn(application.inn)
    return Case(
        application,
        store.applications.get_background(application),
        organisation,
        tuple(store.organisations.list_representatives(organisation.id)) if organisation else (),
        tuple(
            one.particulars.short_name
            for one in store.organisations.list_of(application.person_id)
            if one.is_confirmed and one != organisation
        ),
        _proposal(context, application, organisation),
        store.people.get(by).name if by else "",
    )


def _proposal(
    context: Context, application: Application, organisation: Organisation | None
) -> Proposal | None:
    """Return the proposal to accept the application or, once accepted, to grant the vote."""
    proposals = context.store.proposals
    if organisation is None or application.status is not ApplicationStatus.ACCEPTED:
        return proposals.find_of(application.id)
    about = proposals.list_about(organisation.id)
    return next((proposal for proposal in about if proposal.act is Act.VOTE), None)


def tell_deciders(
    context: Context, application: Application, said: Screen, *, kind: str, about: str
) -> bool:
    """Notify those who may decide an application; return False if there is nobody.

    A request to join goes to the organisation's voting representative if it has one. Everything
    else goes to the organisers who have no conflict of interest.
    """
    case = look_into(context, application)
    organisers = [
        organiser
        for organiser in context.store.organisers.list_all()
        if case.may_be_decided_by(organiser.person_id, is_organiser=True)
    ]
    deciders: list[Recipient] = [case.decider] if case.decider else [*organisers]
    context.notify_all(deciders, said, kind=kind, key=about, mentions_id=application.person_id)
    return bool(deciders)


def admit_organisation(context: Context, application: Application, *, by: int) -> Organisation:
    """Accept an application and create its organisation, as an observer.

    The applicant becomes its representative. The caller welcomes them and proposes the vote.

    Raises:
        Refusal: If the INN is already registered or the application is already decided.
    """
    organisations = context.store.organisations
    organisation_id = organisations.enter(rules.particulars_of(application.answers), votes=False)
    if organisation_id is None:
        raise Refusal("application-inn-registered")
    settle(context, application, ApplicationStatus.ACCEPTED, by=by, organisation_id=organisation_id)
    organisations.record_change(
        organisation_id, OrganisationStatus.CONFIRMED, by_ref=context.actor_ref, now=context.now
    )
    organisation = organisations.get(organisation_id)
    seat(context, application, organisation)
    return organisation


def admit_colleague(
    context: Context, application: Application, organisation: Organisation, *, by: int
) -> None:
    """Accept a request to join an organisation; notify the applicant and the colleagues.

    Raises:
        Refusal: If the organisation is inactive or the application is already decided.
    """
    rules.check_may_join(organisation)
    settle(context, application, ApplicationStatus.ACCEPTED, by=by)
    colleagues = context.store.organisations.list_representatives(organisation.id)
    seat(context, application, organisation)
    is_contact = rules.is_contact(application.answers)
    said = (welcome_contact if is_contact else representatives_views.welcome_colleague)(
        organisation
    )
    about = enter_and_welcome(
        context, "representative admitted", application, organisation.id, said
    )
    context.notify_all(
        colleagues,
        representatives_views.colleague_joined(organisation, application),
        kind="colleague joined",
        key=about,
        mentions_id=application.person_id,
        exclude_id=context.actor_id,
    )


def settle(
    context: Context,
    application: Application,
    status: ApplicationStatus,
    *,
    by: int,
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
        by=by,
        now=context.now,
        reason=reason,
        organisation_id=organisation_id,
    )
    if not is_first:
        raise Refusal("application-settled-meanwhile")
    context.refresh_live_cards(callbacks.Open(application.id))


def enter_and_tell(context: Context, act: str, application: Application, said: Screen) -> str:
    """Journal `action`, send the notice as a message of that kind, return the entry hash."""
    applicant = context.store.people.get(application.person_id)
    about = context.audit(
        act, application=application.id, inn=application.inn, applicant=applicant.ref
    )
    context.notify(applicant, said, kind=act, key=about)
    return about


def enter_and_welcome(
    context: Context, act: str, application: Application, where: int, welcome: Screen
) -> str:
    """Journal `action` and send `welcome` followed by the organisation's open tasks.

    Returns the hash of the journal entry.
    """
    said = with_what_awaits(context, where, welcome)
    return enter_and_tell(context, act, application, said)


def seat(context: Context, application: Application, organisation: Organisation) -> None:
    person, about = application.person_id, str(application.id)
    let_act(context, person, application.answers, organisation, about=about)


def let_act(
    context: Context,
    person_id: int,
    answers: Mapping[str, str],
    organisation: Organisation,
    *,
    about: str,
    named_by: int | None = None,
) -> None:
    """Add a person to an organisation, as representative or contact, from form answers.

    Schedules the expiry reminders of a power of attorney. If the person already represents other
    participants, the organisers and the voting representatives concerned are notified under the
    deduplication `key`.
    For a contact of an organisation without a voting representative, `named_by` (default: the
    actor) is recorded, so that the same person cannot also make them a representative alone.

    Raises:
        Refusal: If the person already belongs to the organisation.
    """
    organisations = context.store.organisations
    others = [o for o in organisations.list_of(person_id) if o.is_confirmed]
    added = organisations.add_representative(
        organisation.id,
        person_id,
        position=answers["position"],
        phone=answers["phone"],
        email=answers["email"],
        authority=rules.authority_of(answers),
        now=context.now,
    )
    if added is None:
        raise Refusal("application-already-acts")
    if rules.is_contact(answers):
        team = organisations.list_representatives(organisation.id)
        if (named_by or context.actor_id) and not any(one.is_voting for one in team):
            organisations.note_who_named(added, named_by or context.actor_id)
    elif context.actor_id:
        context.store.powers.note_verified(added, context.actor_id, context.now)
    watch(context, context.store.mandates.get_holder(added))
    if others:
        served = [*others, organisation]
        _tell_of_several(context, person_id, answers["name"], served, about=about)


def _tell_of_several(
    context: Context, person: int, name: str, served: list[Organisation], *, about: str
) -> None:
    store = context.store
    teams = [r for each in served for r in store.organisations.list_representatives(each.id)]
    voting = [r for r in teams if r.is_voting and r.person_id != person]
    context.notify_all(
        [*voting, *store.organisers.list_all()],
        representatives_views.acts_for_several(name, served),
        kind="acts for several",
        key=about,
        mentions_id=person,
        exclude_id=person,
    )


def recall_on_promised_day(context: Context, application: Application) -> None:
    """Schedule a reminder to reviewers for the morning of the day that a decision is due."""
    day = rules.promised_by(application, context.app.zone, working_days_after).date()
    _recall(context, datetime.combine(day, rules.REMINDED_AT, tzinfo=context.app.zone))


def recall_promises(job: JobContext) -> None:
    """Remind reviewers of applications due today or overdue, each working day until decided."""
    late = _list_late(job)
    if not late:
        return
    if is_open(job.now, job.app.zone):
        deciders = [case.decider for case, _ in late if case.decider is not None]
        people: list[Recipient] = [*job.store.organisers.list_all(), *deciders]
        for person in people:
            if said := _promised_to(job, person.person_id, late):
                job.notify(person, said, kind=KIND, key=job.today.isoformat())
    _recall(job, next_at(rules.REMINDED_AT, job.now, job.app.zone))


def recall_still(context: Context, person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued reminder; False if nothing is due or `key` is not today's ISO date."""
    if key != context.today.isoformat():
        return False
    return _promised_to(context, person_id, _list_late(context)) or False


def _list_late(context: Context) -> list[tuple[Case, datetime]]:
    """Return (review, deadline) for the applications that are due today or overdue."""
    waiting = context.store.applications.list_waiting(many=LONGEST_QUEUE)
    zone, today = context.app.zone, context.today
    promises = [
        (look_into(context, one), rules.promised_by(one, zone, working_days_after))
        for one in waiting
    ]
    return [(case, until) for case, until in promises if until.date() <= today]


def _promised_to(
    context: Context, person_id: int, late: list[tuple[Case, datetime]]
) -> Screen | None:
    """Build one person's reminder. Organisers also see what representatives have to decide."""
    organisers = {organiser.person_id for organiser in context.store.organisers.list_all()}
    is_organiser = person_id in organisers
    own = [
        (case, until)
        for case, until in late
        if case.may_be_decided_by(person_id, is_organiser=is_organiser)
        or (is_organiser and case.decider is not None)
    ]
    return views.promised(own) if own else None


def _recall(context: Context, at: datetime) -> None:
    context.store.jobs.schedule(KIND, at.date().isoformat(), at)
