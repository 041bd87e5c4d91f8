"""The list of organisers: adding one, removing one, and stepping down."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.home.views import menu_button, person_name
from bot.features.people import callbacks
from bot.features.people.listings import forms as listing_forms
from bot.features.people.listings import passing
from bot.features.people.listings.answers import ask_about_holder
from bot.features.people.listings.services import find_or_add_person
from bot.features.people.listings.views import email_beside_title, title
from bot.features.people.models import ListingDetails, Organiser, Person
from bot.features.people.staff import links, services
from bot.framework.confirmation import Confirmation
from bot.framework.feature import CommandPlace, Feature
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import QuestionNeededError
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import ParseContext, Question
from bot.framework.forms.rehearsal import commonest_notice
from bot.framework.forms.reviews import Review
from bot.framework.permissions import Permission, Role
from bot.framework.phones import contact_text
from bot.framework.problems import Problem
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Aside,
    Avatar,
    Button,
    Callout,
    Heading,
    Linkified,
    ReplyKind,
    Row,
    Screen,
    Status,
    Table,
    Text,
    screen,
)
from bot.lib.address import EMAIL, email_address
from bot.lib.mailboxes import is_same_mailbox
from bot.lib.parsing.text import join_filled
from bot.lib.refusal import Refusal

routes = Routes(Permission.MANAGE, section=callbacks.ShowOrganisers)


def _list_candidates(context: Context) -> dict[int, str]:
    """Return {person id: label} of the listed people and former organisers who can sign in."""
    has_email = EMAIL in context.app.channels
    labels = {}
    for candidate in context.store.organisers.list_candidates():
        can_sign_in = candidate.has_signed_in or (has_email and candidate.email)
        if can_sign_in and (candidate.name or candidate.email):
            parts = (candidate.name, candidate.organisation or candidate.email)
            labels[candidate.person_id] = join_filled(", ", parts)
    return labels


def _parse_name_and_email(text: str, context: ParseContext) -> str:
    """Return "<name>, <email>"."""
    found = listing_forms.parse_person(text, context)
    if not (found.get(listing_forms.NAME) and found.get(listing_forms.EMAIL)):
        raise Refusal("staff-needs-name-and-email")
    return f"{found[listing_forms.NAME]}, {found[listing_forms.EMAIL]}"


def _read_newcomer(answers: Answers) -> tuple[str, str]:
    """Return the name and the email."""
    name, _, email = answers.get(NEWCOMER, "").rpartition(", ")
    return name, email


NEWCOMER = "staff_newcomer"
KNOWN = "staff_known"
NEWCOMER_FORM = Form(
    "new_organiser",
    (
        Question(NEWCOMER, _parse_name_and_email),
        questions.choice_question(
            listing_forms.HOLDER,
            (listing_forms.SAME_PERSON, listing_forms.SHARED_MAILBOX, listing_forms.PASSED),
            when=lambda answers: (
                answers.get(listing_forms.KNOWN_EMAIL) == _read_newcomer(answers)[1]
            ),
        ),
    ),
    is_irreversible=True,
)
KNOWN_FORM = Form(
    "known_organiser", (questions.pick(KNOWN, options=_list_candidates),), is_irreversible=True
)


def _describe(organiser: Organiser) -> Text:
    key = "staff-person" if organiser.has_signed_in else "staff-person-not-signed-in"
    email = email_beside_title(organiser)
    return Text.of(key, name=title(organiser), email=contact_text(email) or "none")


@routes.page(
    callbacks.ShowOrganisers,
    permission=Permission.READ,
    path="/organisers",
    command="organisers",
    command_place=CommandPlace(63, {Role.ORGANISER}),
    setting=("menu-organisers", 20),
)
def show_organisers(request: Request) -> Screen:
    """List the organisers. Members see only their names; staff also get the ways to change them."""
    organisers = request.store.organisers.list_all()
    heading = Heading(Text("menu-organisers"))
    page = screen(heading, buttons=[menu_button()], source=callbacks.ShowOrganisers())
    if not request.actor.is_organiser:
        return page.append(Table(organisers, _name_row))

    def to_row(organiser: Organiser) -> Row:
        if len(organisers) == 1:  # the last one cannot be removed
            return _staff_row(organiser, [])
        label = Text("staff-remove")
        if organiser.person_id == request.actor.id:
            label = Text("staff-step-down")
        remove = Button(label, callbacks.RemoveOrganiser(organiser.person_id)).as_destructive()
        return _staff_row(organiser, [remove])

    buttons = []
    if EMAIL in request.app.channels:
        buttons.append(Button(Text("staff-add-by-email"), callbacks.AddOrganiser()))
    if _list_candidates(request):
        buttons.append(Button(Text("staff-add-known"), callbacks.ChooseOrganiser()))
    buttons.append(Button(Text("staff-add-by-link"), callbacks.InviteOrganiser()))

    user_first = sorted(organisers, key=lambda organiser: organiser.person_id != request.actor.id)
    former = request.store.organisers.list_former()
    return replace(page, live=page.source).append(
        Table(user_first, to_row),
        Table(former, _former_row, caption=Text("staff-former")),
        Aside(Callout("neutral", Text("staff-add"), buttons=buttons)),
    )


def _name_row(organiser: Organiser) -> Row:
    return Row(person_name(organiser.name), lead=Avatar(organiser.name))


def _staff_row(organiser: Organiser, buttons: Sequence[Button]) -> Row:
    email = email_beside_title(organiser)
    status = None
    if not organiser.has_signed_in:
        status = Status(Text("staff-not-signed-in"), "warning")
    avatar = Avatar(organiser.name)
    return Row(title(organiser), [contact_text(email)], buttons=buttons, lead=avatar, status=status)


def _former_row(former: Organiser) -> Row:
    """Offer to erase a former organiser who has no other card from which to do it."""
    erase = Button(Text("staff-erase"), callbacks.ErasePerson(former.person_id)).as_destructive()
    return _staff_row(former, [erase])


def _require_email(request: Request) -> Answers:
    if EMAIL not in request.app.channels:
        raise Refusal("button-expired")
    return {}


def _review(name: str | None) -> Review:
    return Review(Text.of("staff-review", name=name), Text("staff-rights"), cards=commonest_notice)


def review_newcomer(request: Request, answers: Answers) -> Review:
    _name, email = _read_newcomer(answers)
    passed_email = listing_forms.find_passed_email({**answers, listing_forms.EMAIL: email})
    warnings = passing.list_warnings(request, passed_email)
    return replace(_review(answers[NEWCOMER]), warnings=warnings, quoted_keys=[NEWCOMER])


@routes.form(
    callbacks.AddOrganiser,
    NEWCOMER_FORM,
    refresh=show_organisers,
    initial=_require_email,
    preview=review_newcomer,
)
def add_by_email(request: Request, answers: Answers) -> Screen:
    name, email = _read_newcomer(answers)
    if is_same_mailbox(email, request.app.sender_email):
        raise QuestionNeededError(Refusal("listing-address-is-bots"), {NEWCOMER: None})
    holder = request.store.people.find_by_address(email_address(email))
    holder_answer = ask_about_holder(request, ListingDetails(name, email), answers)
    if holder_answer == listing_forms.SHARED_MAILBOX or (holder and holder.is_shared_mailbox):
        reason = Refusal("staff-shared-mailbox", email=email)
        raise QuestionNeededError(reason, {NEWCOMER: None, listing_forms.HOLDER: None})
    passed_email = email if holder_answer == listing_forms.PASSED else None
    with passing.passing_address(request, passed_email):
        person = find_or_add_person(request, name, email)
    if person.name is None:
        request.store.people.rename(person.id, name)
    return _add(request, request.store.people.get(person.id))


def review_known(request: Request, answers: Answers) -> Review:
    return _review(_list_candidates(request).get(int(answers[KNOWN])))


@routes.form(callbacks.ChooseOrganiser, KNOWN_FORM, refresh=show_organisers, preview=review_known)
def add_known(request: Request, answers: Answers) -> Screen:
    [person_id] = questions.picked_ids(answers[KNOWN])
    return _add(request, request.store.people.get(person_id))


def _add(request: Request, person: Person) -> Screen:
    services.appoint(request, person)
    done = Text.of("staff-added", name=person_name(person.name))
    return show_organisers(request).prepend(done)


@routes.button(callbacks.InviteOrganiser, refresh=show_organisers)
def make_link(request: Request) -> Screen:
    """Make a link that appoints an organiser. Its text has no buttons, so it can be forwarded."""
    organisers = request.store.organisers.list_all()
    term_by_person = {organiser.person_id: organiser for organiser in organisers}
    code = links.make_code(request, links.maker_of(term_by_person[request.actor.id]))
    request.audit("organiser link made")
    text = Text.of(
        "staff-link-text",
        cluster=request.app.cluster_name,
        links=Linkified("\n".join(links.list_urls(request.app, code))),
        until=request.now + links.LIFETIME,
    )
    return screen(Heading(Text("staff-link-title")), text).shown_as(ReplyKind.HANDOUT)


def take_link(request: Request, code: str) -> Screen | None:
    """Appoint whoever opens a valid link; return None for any other code.

    An organiser does not use the link up, because whoever passes one on often tries it first.
    """
    if request.actor.is_organiser and request.store.organisers.is_code_used(code):
        return request.app.show_home(request, None)  # they have opened their link twice
    if not links.is_valid(request, code):
        return None
    if request.actor.is_organiser:
        return show_organisers(request).prepend(Text("staff-link-not-needed"))
    return _appoint_user(request, code)


def _appoint_user(request: Request, code: str | None) -> Screen:
    """Appoint the user, tell the other organisers, and show the user's new menu."""
    person = request.store.people.get(request.actor.id)
    name = person.name or request.actor.address.value
    request.notify_all(
        request.store.organisers.list_all(),
        screen(
            Heading(Text.of("staff-added", name=name)),
            buttons=[Button(Text("menu-organisers"), callbacks.ShowOrganisers())],
        ),
        kind=services.APPOINTED,
        key=request.app.new_ref(),
        about=person,
        mentions_id=person.id,
    )
    services.appoint(request, person, code=code)
    actor = replace(request.actor, roles=request.actor.roles | {Role.ORGANISER})
    return request.app.show_home(replace(request, actor=actor), None).prepend(Text("staff-you-are"))


def warn_of_removal(request: Request, person: Person) -> Confirmation:
    """Ask to confirm a removal; raise Refusal for the last organiser or a former one."""
    leaving = None
    others = []
    for organiser in request.store.organisers.list_all():
        if organiser.person_id == person.id:
            leaving = organiser
        else:
            others.append(_describe(organiser))
    if leaving is None:
        raise Refusal("staff-removed-before")
    if not others:
        raise Refusal("staff-last")
    offices = [
        Text.of(
            "staff-leaves-secretary", name=title(leaving), title=meeting.title, at=meeting.starts_at
        )
        for meeting in request.store.organisers.list_coming_meetings(person.id, request.now)
    ]
    if person.id != request.actor.id:
        question = Text.of("staff-remove-sure", name=title(leaving))
        return Confirmation([Heading(question), *offices], Text("staff-remove-yes"))
    remaining = Text.of("staff-remaining", names=Text.of("lines", lines=tuple(others)))
    return Confirmation(
        [Heading(Text("staff-step-down-sure")), remaining, *offices], Text("staff-step-down-yes")
    )


@routes.button(callbacks.RemoveOrganiser, refresh=show_organisers, confirm=warn_of_removal)
def remove_organiser(request: Request, person: Person) -> Screen:
    services.dismiss(request, person)
    if person.id != request.actor.id:
        done = Text.of("staff-removed", name=person_name(person.name))
        return show_organisers(request).prepend(done)
    if not request.store.organisers.may_return(person.id):
        return screen(Heading(Text("staff-you-are-not")), buttons=[menu_button()])
    return screen(
        Heading(Text("staff-you-are-not")),
        Text("staff-may-return"),
        buttons=[Button(Text("staff-return"), callbacks.ReturnAsOrganiser()), menu_button()],
    )


def _cannot_return(request: Request) -> bool:
    return request.actor.is_organiser or not request.store.organisers.may_return(request.actor.id)


def show_menu(request: Request) -> Screen:
    return request.app.show_home(request, None)


@routes.button(callbacks.ReturnAsOrganiser, permission=Permission.USE_OWN_DATA, refresh=show_menu)
def return_as_organiser(request: Request) -> Screen:
    """Undo stepping down until a successor signs in, so that a typo cannot lock the cluster."""
    if _cannot_return(request):
        raise Refusal("staff-cannot-return")
    return _appoint_user(request, None)


def find_missing_organiser(context: Context) -> list[Problem]:
    if any(organiser.has_signed_in for organiser in context.store.organisers.list_all()):
        return []
    return [Problem(Text.of("problem-no-organiser", link=context.app.entry_url or "none"))]


routes.menu_entry(
    callbacks.ReturnAsOrganiser(),
    "staff-return",
    9,
    permission=Permission.USE_OWN_DATA,
    is_hidden=_cannot_return,
)

FEATURE = routes.feature(hooks=Feature(deep_links=(take_link,), problems=(find_missing_organiser,)))
