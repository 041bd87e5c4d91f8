"""The routes of applications: one form for the applicant, and the decisions of staff."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.features.home.front_page import APPLY_START_CODE
from bot.features.home.my_tasks import staff_only
from bot.features.home.views import menu_button
from bot.features.inbox import forms as inbox_forms
from bot.features.inbox.callbacks import SendToOrganisers
from bot.features.inbox.services import write_first
from bot.features.people import callbacks
from bot.features.people.applications import forms, services, views
from bot.features.people.applications.models import Application, ApplicationStatus
from bot.features.people.applications.policies import POLICY
from bot.features.people.callbacks import Admission
from bot.features.people.labels import LISTING_ROLE_LABELS
from bot.features.people.listings.forms import ROLE as LISTING_ROLE
from bot.features.people.listings.other_copies import quote_contact_line_if_named
from bot.features.people.models import ListingRole, OrganisationStatus
from bot.features.people.organisations.services import add_organisation
from bot.framework.dates import local_day, short_day
from bot.framework.feature import (
    PRIORITY_APPLICANT_WAITS,
    CommandPlace,
    Feature,
    FreeMessage,
    MenuSection,
    Task,
)
from bot.framework.forms.draft import Answers
from bot.framework.forms.questions import YES, list_participants
from bot.framework.forms.rehearsal import Rehearsal, commonest_notice, every_notice
from bot.framework.forms.reviews import Review
from bot.framework.forms.services import find_open_draft, handle_answer, open_form_with_defaults
from bot.framework.i18n import refusal_text
from bot.framework.menu import list_tabs
from bot.framework.permissions import Permission, Role
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Callout,
    Heading,
    Icon,
    Marker,
    NotInChat,
    ReplyKind,
    Screen,
    Table,
    Text,
    by_channel,
    lines,
    screen,
)
from bot.lib.address import EMAIL
from bot.lib.parsing.rich_text import strip_html
from bot.lib.refusal import Refusal

routes = Routes(Permission.MANAGE, section=callbacks.ShowApplications, marker=Marker.ORGANISATION)


@routes.page(
    callbacks.ShowApplications,
    permission=Permission.USE_OWN_DATA,
    path="/applications",
    command="applications",
    command_place=CommandPlace(62, {Role.APPLICANT, Role.ORGANISER}),
)
def show_applications(request: Request) -> Screen:
    if not request.actor.is_organiser:
        latest = request.store.applications.find_latest(request.actor.id)
        if latest is None:
            return request.app.show_home(request, None)
        return show_application(request, latest)

    pending = request.store.applications.list_pending()
    table = Table(pending, partial(views.list_row, request), caption=Text("applications-pending"))
    invite = Button(Text("applicants-invite"), callbacks.InviteApplicants()).as_primary()
    return screen(
        Heading(Text("menu-participants")),
        table.or_if_empty(Callout("neutral", Text("applications-none"))),
        buttons=[invite, *list_tabs(request, callbacks.ShowApplications()), menu_button()],
        source=callbacks.ShowApplications(),
    )


@routes.page(callbacks.InviteApplicants, path="/invite-applicants")
def invite_applicants(request: Request) -> Screen:
    """Show the invitation. Its link is public, serves everybody and grants nothing."""
    hint = Callout("neutral", Text("applicants-invite-copy"))
    back = Button(Text("menu-applications"), callbacks.ShowApplications()).as_back()
    invitation = views.invitation(request).append(NotInChat(hint))
    shown = replace(
        invitation,
        buttons=(back.not_in_chat(),),
        source=callbacks.InviteApplicants(),
        kind=ReplyKind.HANDOUT,
    )
    return shown.with_toast(Text("applicants-invite-toast"))


@routes.page(callbacks.ShowApplication, permission=Permission.USE_OWN_DATA, path="/applications/{}")
def show_application(request: Request, application: Application) -> Screen:
    if request.actor.is_organiser:
        label = by_channel(chat=Text("form-back"), elsewhere=Text("menu-applications"))
        back = Button(label, callbacks.ShowApplications()).as_back()
        return services.staff_card(request, application).append_buttons(back)
    is_latest = application == request.store.applications.find_latest(request.actor.id)
    return views.applicant_card(request, application, is_latest=is_latest)


def load_earlier_answers(request: Request) -> Answers:
    """Start from the user's pending, refused or withdrawn application, if there is one."""
    latest = request.store.applications.find_latest(request.actor.id)
    answers = dict(latest.answers) if latest and latest.can_prefill_form else {}
    if request.store.cluster_settings.get().requires_identifiers:
        answers[forms.IS_RUSSIAN] = YES
    return answers


def _list_sent_card(rehearsal: Rehearsal) -> list[Screen]:
    """Return the organisers' card, without the warnings and buttons that only they may see."""
    request = rehearsal.request
    application = request.store.applications.find_latest(request.actor.id)
    if application is None:
        return []
    return [views.staff_card(request, application, "application-notice", None)]


def review_application(_request: Request, answers: Answers) -> Review:
    edits = {
        forms.ORGANISATION: Text("application-edit-company"),
        forms.NAME: Text("application-edit-name"),
        forms.PHONE: Text("label-applicant_phone"),
    }
    return Review(
        Text("application-review"),
        cards=_list_sent_card,
        edits=[edits],
        quoted_keys=answers.keys(),
    )


@routes.form(
    callbacks.StartApplication,
    forms.APPLICATION_FORM,
    permission=Permission.USE_OWN_DATA,
    refresh=show_applications,
    initial=load_earlier_answers,
    preview=review_application,
    is_reviewed_on_page=False,
)
def submit_application(request: Request, answers: Answers) -> Screen:
    application = services.send(request, {key: text for key, text in answers.items() if text})
    identities = request.store.people.list_identities(request.actor.id)
    has_email = any(identity.channel == EMAIL for identity in identities)

    buttons = []
    if EMAIL in request.app.channels and not has_email:
        label = Text("application-add-email")
        if forms.EMAIL in application.answers:
            label = Text("account-confirm-email")
        buttons.append(Button(label, callbacks.AddEmail()))
    buttons.append(Button(Text("application-open"), callbacks.ShowApplication(application.id)))
    buttons.append(menu_button())
    body = Text("application-waits-body")
    receipt = screen(
        views.news_heading(Text("application-waits"), application), body, buttons=buttons
    )
    return replace(receipt, kind=ReplyKind.OUTCOME, marker=Marker.ORGANISATION)


def start_from_message(request: Request, message: FreeMessage) -> Screen | None:
    """Open the form when a newcomer sends an INN or company details unasked."""
    if message.content.file:
        return None
    text = strip_html(message.content.html)
    if not _may_apply(request):
        return None
    if not forms.has_inn(text):
        return None
    opened = open_form_with_defaults(request, forms.APPLICATION_FORM)
    draft = find_open_draft(request)
    if draft is None or draft.form != forms.APPLICATION_FORM.name:  # asks about an earlier draft
        return opened
    return handle_answer(request, replace(draft, step=forms.INN), text)


@routes.button(
    callbacks.WithdrawApplication, permission=Permission.USE_OWN_DATA, refresh=show_application
)
def withdraw(request: Request, application: Application) -> Screen:
    if application.person_id != request.actor.id:
        raise Refusal("button-expired")
    services.check_pending(application)
    withdrawn = services.close(request, application, ApplicationStatus.WITHDRAWN)
    return show_application(request, withdrawn)


@routes.page(callbacks.ShowWaysToAccept)
def show_ways_to_accept(request: Request, application: Application) -> Screen:
    if not application.is_pending:
        return show_application(request, application)
    review = services.load_review(request, application)
    return views.ways_to_accept(review, has_participants=bool(list_participants(request)))


@routes.button(callbacks.AcceptApplication, refresh=show_application, is_answer=True)
def accept(
    request: Request, application: Application, version: int, match_id: int, admission: Admission
) -> Screen:
    """Do what the button said, unless the application or its match has changed since."""
    services.check_pending(application, version)
    review = services.load_review(request, application)
    match = review.match
    is_new = admission in {Admission.NEW_VOTER, Admission.NEW_OBSERVER}
    if match_id != review.match_id or (is_new and review.has_same_number):
        raise Refusal("application-match-changed")
    status = OrganisationStatus.VOTES
    if admission in {Admission.NEW_OBSERVER, Admission.RETURNING_OBSERVER}:
        status = OrganisationStatus.OBSERVES
    may_vote = admission is not Admission.EXISTING_AS_CONTACT
    if admission is Admission.RETURNING_OBSERVER:
        may_vote = not review.is_further_person
    if is_new:
        details = forms.to_organisation(application.answers)
        organisation_id = add_organisation(request, details, status)
    elif match:
        services.complete(request, match, application, status)
        organisation_id = match.id
    else:
        raise Refusal("button-expired")
    accepted = services.admit(request, application, organisation_id, may_vote=may_vote)
    return show_application(request, accepted).with_toast(Text("application-toast"))


def check_version(_request: Request, application: Application, version: int) -> Answers:
    services.check_pending(application, version)
    return {}


def _show_if_outdated(request: Request, application: Application, version: int) -> Screen | None:
    """Show the present card in place of a decision. A Refusal would keep the useless draft."""
    try:
        services.check_pending(application, version)
    except Refusal as refusal:
        card = show_application(request, application).prepend(refusal_text(refusal))
        return replace(card, is_refusal=True)
    return None


def review_listing(request: Request, application: Application, answers: Answers) -> Review:
    organisation = request.store.organisations.get(int(answers[forms.PARTICIPANT]))
    name = application.answers.get(forms.NAME)
    return Review(
        Text.of("application-list-sure", name=name, organisation=organisation.name),
        cards=every_notice,
        quoted_keys=[forms.PARTICIPANT],
        warnings=views.warn_of_namesakes(services.load_review(request, application)),
    )


@routes.form(
    callbacks.AcceptForParticipant,
    forms.PARTICIPANT_FORM,
    refresh=show_application,
    initial=check_version,
    preview=review_listing,
)
def accept_for_participant(
    request: Request, application: Application, version: int, answers: Answers
) -> Screen:
    """List the applicant for a chosen participant.

    The participant's details stay as they are, because the application may describe a branch.
    """
    if outdated := _show_if_outdated(request, application, version):
        return outdated
    organisation_id = int(answers[forms.PARTICIPANT])
    may_vote = answers[LISTING_ROLE] != ListingRole.CONTACT
    accepted = services.admit(request, application, organisation_id, may_vote=may_vote)
    return show_application(request, accepted)


def review_hand_over(request: Request, application: Application, answers: Answers) -> Review:
    listing = request.store.listings.get(int(answers[forms.LISTED]))
    organisation = request.store.organisations.get(listing.organisation_id)
    name = application.answers.get(forms.NAME)
    place = Text.of("application-listed-place", name=listing.name_or_email)
    warnings = views.describe_hand_over(services.load_review(request, application), listing)
    warnings += quote_contact_line_if_named(request, listing)
    return Review(
        Text.of("application-list-sure", name=name, organisation=organisation.name),
        lines(place, LISTING_ROLE_LABELS[listing.role]),
        cards=every_notice,
        quoted_keys=answers.keys(),
        warnings=warnings,
    )


@routes.form(
    callbacks.AcceptAsListed,
    services.LISTED_FORM,
    refresh=show_application,
    initial=check_version,
    preview=review_hand_over,
)
def accept_as_listed(
    request: Request, application: Application, version: int, answers: Answers
) -> Screen:
    """Give the applicant the listing of the person whom staff say they are."""
    if outdated := _show_if_outdated(request, application, version):
        return outdated
    listing = request.store.listings.get(int(answers[forms.LISTED]))
    match = services.load_review(request, application).match
    if match and match.id == listing.organisation_id:
        services.complete(request, match, application, OrganisationStatus.VOTES)
    return show_application(request, services.admit_as(request, application, listing))


def review_refusal(_request: Request, application: Application) -> Review:
    recipient = Text.of("inbox-to", name=application.answers.get(forms.NAME))
    return Review(Text("application-refuse-sure"), recipient, cards=commonest_notice)


@routes.form(
    callbacks.RefuseApplication,
    forms.REFUSAL_FORM,
    refresh=show_application,
    initial=check_version,
    preview=review_refusal,
)
def refuse(request: Request, application: Application, version: int, answers: Answers) -> Screen:
    if outdated := _show_if_outdated(request, application, version):
        return outdated
    notice = views.refusal_notice(application, answers["text"])
    services.tell_applicant(request, application, notice)
    refused = services.close(
        request, application, ApplicationStatus.REFUSED, reason=answers["text"]
    )
    return show_application(request, refused)


def review_message(_request: Request, application: Application) -> Review:
    return inbox_forms.review_answer(application.answers.get(forms.NAME))


@routes.form(
    callbacks.WriteToApplicant,
    forms.MESSAGE_FORM,
    refresh=show_application,
    preview=review_message,
)
def write_to_applicant(request: Request, application: Application, answers: Answers) -> Screen:
    services.check_pending(application)
    content = inbox_forms.answer(answers)
    return write_first(request, application.person_id, Subject.of(application), content)


@staff_only
def list_tasks(request: Request) -> list[Task]:
    tasks = []
    for application in request.store.applications.list_pending():
        text = Text.of("task-application", name=application.organisation_name)
        button = Button(Text("task-application-button"), callbacks.ShowApplication(application.id))
        sent_on = short_day(request, local_day(request, application.sent_at))
        detail = Text.of("task-application-sent", day=sent_on)
        priority = PRIORITY_APPLICANT_WAITS
        tasks.append(Task(None, text, button, priority=priority, detail=detail, icon=Icon.PEOPLE))
    return tasks


def open_from_link(request: Request, code: str) -> Screen | None:
    """Follow "Apply" from the website's front page, or the link of a forwarded invitation."""
    if code != APPLY_START_CODE:
        return None
    if not _may_apply(request):
        return request.app.show_home(request, None)
    return open_form_with_defaults(request, forms.APPLICATION_FORM)


def _has_pending(request: Request) -> bool:
    return Role.APPLICANT in request.actor.roles


def _may_apply(request: Request) -> bool:
    """Return whether to offer the form. Members and staff add an organisation in other ways."""
    return not (request.has_permission(Permission.READ) or _has_pending(request))


@routes.part(SendToOrganisers)
def offer_to_apply(request: Request) -> Screen:
    if not _may_apply(request):
        return screen()
    return screen(buttons=[Button(Text("menu-apply"), callbacks.StartApplication())])


routes.menu_entry(
    callbacks.StartApplication(),
    "menu-apply",
    10,
    permission=Permission.USE_OWN_DATA,
    is_hidden=lambda request: not _may_apply(request),
)
routes.menu_entry(
    callbacks.ShowApplications(),
    "menu-own-application",
    10,
    permission=Permission.USE_OWN_DATA,
    is_hidden=lambda request: request.actor.is_organiser or not _has_pending(request),
)
routes.tab(
    MenuSection.PARTICIPANTS,
    callbacks.ShowApplications(),
    "menu-applications",
    2,
    count=lambda request: len(request.store.applications.list_pending()),
)

FEATURE = routes.feature(
    hooks=Feature(
        policies={"application": POLICY},
        tasks=(list_tasks,),
        deep_links=(open_from_link,),
        message_handlers=(start_from_message,),
    )
)
