"""Sending, withdrawing and deciding applications."""

from __future__ import annotations

from dataclasses import replace

from bot.features.people.applications import forms, views
from bot.features.people.applications.models import (
    MAX_APPLICATIONS_PER_DAY,
    Application,
    ApplicationReview,
    ApplicationStatus,
)
from bot.features.people.listings import losses
from bot.features.people.listings.rules import default_role, find_listing, find_main
from bot.features.people.listings.services import add_listing, hand_over
from bot.features.people.models import (
    Listing,
    ListingDetails,
    ListingRole,
    Organisation,
    OrganisationStatus,
)
from bot.features.people.organisations.rules import fill_missing, is_same
from bot.features.people.organisations.services import load_index, set_status, update_details
from bot.framework.forms.draft import Answers
from bot.framework.forms.form import Form
from bot.framework.forms.questions import list_organisation_names, pick
from bot.framework.forms.subjects import unpack_ids
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.framework.screen import (
    ChatOnly,
    Heading,
    Icon,
    Marker,
    Meta,
    Screen,
    Text,
    joined,
    lines,
)
from bot.lib.address import EMAIL
from bot.lib.parsing.person_names import matches_name
from bot.lib.parsing.text import join_filled
from bot.lib.refusal import Refusal

_CLOSED_TEXT_KEYS = {
    ApplicationStatus.ACCEPTED: "application-is-accepted",
    ApplicationStatus.REFUSED: "application-is-refused",
    ApplicationStatus.WITHDRAWN: "application-is-withdrawn",
}


def _current_card(context: Context, _person_id: int, subject: Subject) -> Screen | bool:
    application = context.store.applications.get(subject.id)
    if not application.is_pending:
        return False
    return _staff_notice(context, application)


def _is_contact(context: Context, person_id: int, organisation_id: int) -> bool:
    listing = find_listing(context.store.listings.list_for(organisation_id), person_id)
    return listing is not None and listing.is_contact


def _welcome(context: Context, person_id: int, organisation_id: int) -> Screen:
    organisation = context.store.organisations.get(organisation_id)
    is_contact = _is_contact(context, person_id, organisation_id)
    notice = views.acceptance_notice(organisation, is_contact=is_contact)
    return notice.marked(Marker.ORGANISATION)


SENT = MessageKind("application sent", permission=Permission.MANAGE, before_send=_current_card)
DECIDED = MessageKind("application decided", permission=Permission.PUBLIC)
COLLEAGUE_LISTED = MessageKind("applicant listed")


def load_review(context: Context, application: Application) -> ApplicationReview:
    details = forms.to_organisation(application.answers)
    people = [forms.to_listing(application.answers)]
    for identity in context.store.people.list_identities(application.person_id):
        if identity.channel == EMAIL:
            people.append(ListingDetails(email=identity.address))
    found = load_index(context).find(details, people)
    review = ApplicationReview(application, None, (), has_same_number=False)
    if found:
        match = found.organisation
        same_numbers = {details.inn, details.ogrn} & {match.details.inn, match.details.ogrn}
        listings = context.store.listings.list_for(match.id)
        likely = None if found.is_certain else found
        review = ApplicationReview(application, match, listings, any(same_numbers), likely)
    return replace(review, namesakes=_list_namesakes(context, review))


def _list_other_people(context: Context, review: ApplicationReview) -> list[Listing]:
    """Return everybody whom the applicant may be, beginning with the people of the match."""
    listings = [*review.listings, *context.store.listings.list_of_participants()]
    distinct = {listing.id: listing for listing in listings}
    return [each for each in distinct.values() if each.person_id != review.application.person_id]


def _list_namesakes(context: Context, review: ApplicationReview) -> list[tuple[Listing, str]]:
    name = review.application.answers[forms.NAME]
    organisation_names = list_organisation_names(context)
    namesakes = []
    for listing in _list_other_people(context, review):
        if listing.name and (matches_name(name, listing.name) or matches_name(listing.name, name)):
            namesakes.append((listing, organisation_names[listing.organisation_id]))
    return namesakes


def list_listed_people(context: Context, subject: int) -> dict[int, str]:
    """Return {listing id: label} of those whom an applicant may be, namesakes first.

    Args:
        subject: That of the form which `AcceptAsListed` opens.
    """
    application_id, _version = unpack_ids(subject)
    application = context.store.applications.get(application_id)
    if not application.answers:
        return {}
    review = load_review(context, application)
    namesakes = [listing for listing, _organisation in review.namesakes]
    organisation_names = list_organisation_names(context)
    labels = {}
    for listing in [*namesakes, *_list_other_people(context, review)]:
        parts = (listing.name_or_email, organisation_names[listing.organisation_id])
        labels[listing.id] = join_filled(", ", parts)
    return labels


LISTED_FORM = Form(
    "application_listed",
    (pick(forms.LISTED, subject_options=list_listed_people),),
    is_irreversible=True,
    custom_title=Text("application-as-listed"),
    submit_label=Text("application-accept"),
)


def _describe_acceptance(context: Context, application: Application) -> Text | None:
    """Say who accepted it, and when."""
    ref = context.store.journal.find_actor_ref("application accepted", application=application.id)
    organiser = context.store.people.find_by_ref(ref)
    return joined(organiser.name if organiser else None, application.closed_at)


def staff_card(context: Context, application: Application) -> Screen:
    """Return the card with what only staff may see: any matching participant, and the decisions."""
    if application.organisation_id:
        button = views.organisation_button(application.organisation_id)
        organisation = context.store.organisations.get(application.organisation_id)
        accepted = Text.of("application-receipt", status=str(organisation.status))
        if _is_contact(context, application.person_id, organisation.id):
            accepted = Text.of("application-receipt", status=str(ListingRole.CONTACT))
        receipt = ChatOnly(lines(accepted, _describe_acceptance(context, application)))
        main = find_main(context.store.listings.list_for(organisation.id))
        is_colleague = main and main.person_id != application.person_id
        news_key = "application-person-joined" if is_colleague else "application-joined"
        return views.staff_card(context, application, news_key, receipt).append_buttons(button)
    if not application.is_pending:
        return views.card(context, application)
    panel = views.decision_panel(load_review(context, application))
    return views.staff_card(context, application, "application-notice", panel)


def _staff_notice(context: Context, application: Application) -> Screen:
    """Return the card under a title that also serves as an email's subject."""
    card = staff_card(context, application)
    title = Text.of("application-notice", name=application.organisation_name)
    heading = views.card_heading(context, application)
    notice = replace(card.amend_heading(text=title), source=None, live=card.source)
    sent = Meta(Icon.CALENDAR, application.sent_at, Text("email-application-sent"))
    trade = Meta(Icon.INFO, heading.summary, Text("email-application-trade"))
    email_heading = Heading(
        title, eyebrow=heading.eyebrow, summary=Text("email-application"), meta=[sent, trade]
    )
    return notice.amend_email(heading=email_heading)


def send(request: Request, answers: Answers) -> Application:
    """Correct the user's pending application, or else save a new one and tell staff.

    Raises:
        Refusal: If it has just been accepted, or the user's address is at the daily limit.
    """
    applications = request.store.applications
    actor = request.actor
    latest = applications.find_latest(actor.id)
    if latest and latest.is_pending:
        if answers != latest.answers:
            applications.correct(latest.id, answers)
            request.audit("application corrected", application=latest.id)
            request.redraw_cards(latest)
        return applications.get(latest.id)
    own_ids = request.list_own_ids()
    if latest and latest.organisation_id in own_ids and _repeats(latest, answers):
        raise Refusal("application-is-accepted")
    # By address, so that erasing oneself does not reset the limit.
    sender_hash = request.app.hash_address(actor.address.value)
    request.use_daily_quota("application", sender_hash, MAX_APPLICATIONS_PER_DAY)
    application = applications.get(applications.add(actor.id, answers, request.now))
    request.audit("application sent", application=application.id)
    request.notify_all(
        request.store.organisers.list_all(),
        _staff_notice(request, application),
        kind=SENT,
        about=application,
        mentions_id=actor.id,
        exclude_id=actor.id,
    )
    return application


def _repeats(accepted: Application, answers: Answers) -> bool:
    """Return whether the answers are a correction that was overtaken by the acceptance."""
    return any(
        key in answers and answers[key] == accepted.answers.get(key)
        for key in (forms.ORGANISATION, forms.INN)
    )


def check_pending(application: Application, version: int | None = None) -> None:
    """Raise Refusal if it is closed, or if the applicant has corrected it since `version`."""
    if not application.is_pending:
        raise Refusal(_CLOSED_TEXT_KEYS[application.status])
    if version not in {None, application.version}:
        raise Refusal("application-changed")


def close(
    request: Request,
    application: Application,
    status: ApplicationStatus,
    *,
    reason: str | None = None,
    organisation_id: int | None = None,
) -> Application:
    """Give a pending application its final status, and return it as stored."""
    applications = request.store.applications
    applications.close(
        application.id, status, request.now, reason=reason, organisation_id=organisation_id
    )
    request.audit(f"application {status}", application=application.id)
    request.redraw_cards(application)
    return applications.get(application.id)


def complete(
    request: Request,
    organisation: Organisation,
    application: Application,
    status: OrganisationStatus,
) -> None:
    """Fill in what an existing organisation's card lacks. A former one returns with `status`."""
    given = forms.to_organisation(application.answers)
    if not is_same(given, organisation.details):  # its name may be a former one
        given = replace(given, full_name=given.short_name)
    update_details(request, organisation, fill_missing(organisation.details, given))
    if not organisation.is_participant:
        set_status(request, organisation, status)


def admit(
    request: Request, application: Application, organisation_id: int, *, may_vote: bool
) -> Application:
    """List the applicant for an organisation, tell them and its people, and close the application.

    Somebody who may vote becomes its main representative only if it has none.
    """
    colleagues = request.store.listings.list_for(organisation_id)
    if listing := find_listing(colleagues, application.person_id):
        _keep_email(request, application, listing.id)
    else:
        _give_name(request, application)
        role = default_role(colleagues) if may_vote else ListingRole.CONTACT
        _list_applicant(request, application, organisation_id, role)
    return _welcome_and_close(request, application, organisation_id)


def admit_as(request: Request, application: Application, listing: Listing) -> Application:
    """Move a listing to the applicant, tell everybody concerned, and close the application.

    Unlike an invitation, this is the act of staff alone, so its holder is told even if the cluster
    has never written to them (product rule 4).
    """
    _give_name(request, application)  # it stays if the listing has none
    hand_over(request, listing, application.person_id)
    successor = request.store.people.get(application.person_id).name
    losses.tell_of_end(request, listing, successor=successor)
    _list_applicant(request, application, listing.organisation_id, listing.role)
    return _welcome_and_close(request, application, listing.organisation_id)


def _give_name(request: Request, application: Application) -> None:
    if not request.store.listings.has_been_listed(application.person_id):
        request.store.people.rename(application.person_id, application.answers[forms.NAME])


def _keep_email(request: Request, application: Application, listing_id: int) -> None:
    email = application.answers.get(forms.EMAIL)
    request.store.listings.keep_unconfirmed_email(listing_id, email)


def _list_applicant(
    request: Request, application: Application, organisation_id: int, role: ListingRole
) -> None:
    """List the applicant, or fill in what their listing lacks, and tell their colleagues."""
    store = request.store
    person_id = application.person_id
    details = forms.to_listing(application.answers)
    listing_id = add_listing(request, organisation_id, person_id, role, details)
    _keep_email(request, application, listing_id)
    people = store.listings.list_for(organisation_id)
    organisation = store.organisations.get(organisation_id)
    request.notify_all(
        [listing for listing in people if listing.person_id != person_id],
        views.colleague_notice(organisation, store.people.get(person_id).name, role),
        kind=COLLEAGUE_LISTED,
        about=application,
        mentions_id=person_id,
        exclude_id=request.actor.id,
    )


def _welcome_and_close(
    request: Request, application: Application, organisation_id: int
) -> Application:
    tell_applicant(request, application, _welcome(request, application.person_id, organisation_id))
    return close(request, application, ApplicationStatus.ACCEPTED, organisation_id=organisation_id)


def tell_applicant(request: Request, application: Application, notice: Screen) -> None:
    applicant = request.store.people.get(application.person_id)
    request.notify_all(
        [applicant],
        notice.marked(Marker.ORGANISATION),
        kind=DECIDED,
        about=application,
        exclude_id=request.actor.id,
    )
