"""A listed person's card: listing, editing, replacing, removing and merging people."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime, time
from difflib import SequenceMatcher

from bot.features.people import callbacks, merge_review
from bot.features.people.callbacks import Place
from bot.features.people.listings import (
    forms,
    losses,
    other_copies,
    passing,
    replacing,
    rules,
    services,
    views,
)
from bot.features.people.listings.answers import (
    ask_about_holder,
    check_is_not_on_a_card,
    list_from_answers,
    read_details,
)
from bot.features.people.merge_choice import merge_choice_screen
from bot.features.people.models import Listing, ListingRole, Organisation, Person
from bot.features.people.organisations.directory import show_directory
from bot.features.people.organisations.handlers import show_by_id, show_organisation
from bot.features.people.policies import LISTING_POLICY, may_manage_people, may_read_listing
from bot.framework.callbacks import LongJob
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature, FreeMessage
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import QuestionNeededError
from bot.framework.forms.rehearsal import every_notice
from bot.framework.forms.reviews import Review
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    RecordType,
    Removal,
)
from bot.framework.request import Context, JobContext, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Facts,
    Heading,
    Marker,
    Row,
    Screen,
    Table,
    Text,
    by_channel,
    lines,
    screen,
)
from bot.lib.address import EMAIL, email_address
from bot.lib.mailboxes import is_same_mailbox
from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text_folding import contains_words, fold_case
from bot.lib.refusal import Refusal

POWER_WARNING = MessageKind("power of attorney ends")


def _list_editable(request: Request, listing: Listing) -> Collection[str]:
    """Return the keys of the questions that the user may change.

    One's own address changes only by the emailed code, and a role only by whoever manages people.
    """
    keys = set(forms.to_answers(listing))
    if listing.person_id == request.actor.id and not listing.unconfirmed_email:
        keys -= {forms.EMAIL}
    if not may_manage_people(request, request.actor.id, listing.organisation_id):
        keys -= {forms.ROLE}
    return keys


def _is_known_mailbox(request: Request, email: str | None) -> bool:
    """Return whether an address is already a shared mailbox. A member is never told so."""
    if not email:
        return False
    holder = request.store.people.find_by_address(email_address(email))
    return request.actor.is_organiser and holder is not None and holder.is_shared_mailbox


def _save(request: Request, listing: Listing, answers: Answers) -> int | None:
    """Save an edited card. A successor or another address opens another listing: return its id.

    An unconfirmed address gives no access, so it is edited like the telephone.
    """
    details = read_details(request, answers, listing)
    if replacing.ask_if_successor(request, listing, answers):
        successor = replacing.without_inherited(listing, answers)
        return replacing.replace_by_successor(request, listing, successor)
    if listing.unconfirmed_email:
        request.store.listings.set_unconfirmed_email(listing.id, details.email)
    elif details.email != listing.email:
        if is_same_mailbox(details.email, listing.email):
            reason = Refusal("listing-same-mailbox", email=details.email, listed=listing.email)
            raise QuestionNeededError(reason, {forms.EMAIL: listing.email})
        is_known_mailbox = _is_known_mailbox(request, details.email)
        if listing.has_signed_in and (
            is_known_mailbox or ask_about_holder(request, details, answers) == forms.SHARED_MAILBOX
        ):
            reason = Refusal("listing-keeps-own-address", email=details.email)
            raise QuestionNeededError(
                reason, {forms.EMAIL: listing.email or "", forms.HOLDER: None}
            )
        return replacing.replace_listing(request, listing, answers)
    if details.name != listing.name:
        services.rename(request, listing, details.name)
    services.save_details(request, listing.id, details)
    saved = request.store.listings.get(listing.id)
    services.change_role(request, saved, ListingRole(answers[forms.ROLE]))
    return None


def _warn_of_new_main(request: Request, organisation_id: int, answers: Answers) -> list[Text]:
    main = rules.find_main(request.store.listings.list_for(organisation_id))
    if main and answers[forms.ROLE] == ListingRole.MAIN:
        return [Text.of("listing-main-changes", name=views.title(main))]
    return []


def _warn_of_other_copies(request: Request, listing: Listing, answers: Answers) -> list[Text]:
    """Quote the other places that have the name or the contact details which an edit replaces."""
    old = forms.to_answers(listing)
    keys = (forms.NAME, forms.POSITION, forms.PHONE, forms.EMAIL)
    replaced_keys = [key for key in keys if old[key] not in {"", answers[key]}]
    warnings = []
    cards = [listing] if replaced_keys else []
    if answers[forms.NAME] != old[forms.NAME]:
        if services.renames_person(request, listing):
            cards = request.store.listings.list_for_person(listing.person_id)
        if services.may_know_holder(request, listing):
            warnings += other_copies.quote_full_name(request, listing.person_id)
    for each in cards:
        warnings += other_copies.quote_contact_line_if_named(request, each)
    return warnings


def _warn_of_edit(request: Request, listing: Listing, answers: Answers) -> list[Text]:
    """Say what another role or another address will do, and what keeps the old details."""
    if replacing.is_for_successor(request, listing, answers):
        new_card = Text("listing-successor-gets-new-card")
        return [*_warn_of_replacement(request, listing, answers), new_card]
    warnings = _warn_of_other_copies(request, listing, answers)
    if answers[forms.ROLE] != listing.role:
        warnings += _warn_of_new_main(request, listing.organisation_id, answers)
    if listing.unconfirmed_email or answers[forms.EMAIL] == (listing.email or ""):
        return warnings
    name = views.title(listing)
    if listing.has_signed_in:
        warnings.append(Text.of("listing-new-email-ends-access", name=name))
    elif listing.email:
        warnings.append(Text.of("listing-new-email-ends-mail", name=name, email=listing.email))
    return warnings + passing.list_warnings(request, forms.find_passed_email(answers))


def _warn_of_replacement(request: Request, listing: Listing, answers: Answers) -> list[Text]:
    warnings = [Text.of("listing-loses-access", name=views.title(listing))]
    warnings += replacing.warn_of_addresses(request, listing, answers)
    if not listing.is_main:
        warnings += _warn_of_new_main(request, listing.organisation_id, answers)
    return warnings + other_copies.quote_contact_line(request, listing)


def _describe_loss(context: Context, listing: Listing) -> Text | None:
    return lines(*other_copies.quote_contact_line(context, listing))


LISTING = RecordType[Listing](
    model=Listing,
    load=lambda context, listing_id: context.store.listings.find(listing_id),
    policy=LISTING_POLICY,
    title=views.title,
    show=callbacks.ShowListing,
    show_list=callbacks.ShowDirectory(),
    show_parent=lambda listing: callbacks.ShowOrganisation(listing.organisation_id),
    editing=Editing(
        permission=Permission.REPRESENT,
        form=forms.LISTING_FORM,
        to_answers=forms.to_answers,
        editable=_list_editable,
        save=_save,
        warn_of_edit=_warn_of_edit,
    ),
    removal=Removal(delete=services.end_listing, describe_loss=_describe_loss),
    files=lambda listing: listing.scans,
)

routes = Routes(
    Permission.MANAGE_PEOPLE, section=callbacks.ShowDirectory, marker=Marker.ORGANISATION
)


@routes.page(callbacks.ShowListing, permission=Permission.READ, path="/people/{}")
def show_listing(request: Request, listing: Listing) -> Screen:
    is_staff = request.actor.is_organiser
    organisation = request.store.organisations.get(listing.organisation_id)
    is_own = listing.person_id == request.actor.id
    replace_button = None
    make_main_button = None
    contact_button = None
    if may_manage_people(request, request.actor.id, organisation.id):
        # A main representative who replaced themselves would leave nobody to invite the successor.
        if is_staff or not is_own:
            replace_button = Button(Text("listing-replace"), callbacks.ReplaceListing(listing.id))
        if listing.name and not listing.is_main:
            make_main_button = Button(
                Text("listing-make-main"), callbacks.MakeMain(listing.id, Place.CARD)
            )
        contact_button = Button(Text("invitation-button"), callbacks.Invite(listing.id))
    if is_own:
        contact_button = Button(Text("listing-own-addresses"), callbacks.ShowAccount())

    blocks = views.contact_blocks(listing, contact_button)
    if is_staff and services.has_typed_name(request, listing):
        holder = request.store.people.get(listing.person_id)
        blocks.append(Text.of("listing-address-of", name=holder.name))
    if invitation := request.store.invitations.find_taken(listing.id):
        blocks.append(
            Text.of("invitation-taken-by", at=invitation.taken_at, name=invitation.taker_name)
        )
    if listing.power:
        blocks.append(Facts({"listing-basis": views.describe_power(listing.power, request.today)}))

    buttons = [replace_button, make_main_button, contact_button]
    if is_staff:
        buttons += _staff_buttons(request, listing, organisation)
    heading = views.card_heading(listing, organisation.name, is_staff=is_staff)
    return card(request, listing, *blocks, heading=heading, buttons=buttons)


def find_welcome_button(request: Request, listing: Listing) -> Button | None:
    """Return the button that emails the welcome, unless the person has joined or gets no mail."""
    if listing.has_signed_in or listing.channel != EMAIL or EMAIL not in request.app.channels:
        return None
    welcome = callbacks.Welcome(listing.id)
    if listing.person_id in request.store.listings.list_welcomed():
        return Button(Text("welcome-again"), welcome).as_rare()
    return Button(Text("welcome-send"), welcome).as_primary()


def _staff_buttons(
    request: Request, listing: Listing, organisation: Organisation
) -> list[Button | None]:
    buttons = []
    if organisation.is_participant:
        buttons.append(find_welcome_button(request, listing))
    if listing.person_id != request.actor.id:
        merge = Button(
            Text("merge-button"), callbacks.ChooseSamePerson(listing.id), long_job=LongJob.MERGE
        )
        erase = Button(Text("listing-erase"), callbacks.ErasePerson(listing.person_id))
        buttons += [merge.as_rare(), erase.as_destructive()]
    return buttons


def propose_role(request: Request, organisation: Organisation) -> Answers:
    """Propose the first person as the main one. Of any further person, the form asks."""
    if request.store.listings.list_for(organisation.id):
        return {}
    return {forms.ROLE: ListingRole.MAIN}


def _review(question: Text, warnings: Sequence[Text]) -> Review:
    """Word the review of a new listing. Only somebody who loses a place or a role by it is told."""
    edits = {
        forms.NAME: Text("label-listing_name"),
        forms.EMAIL: Text("label-listing_email"),
        forms.ROLE: Text("label-listing_role"),
    }
    return Review(question, cards=every_notice, edits=[edits], warnings=warnings)


def review_listing(request: Request, organisation: Organisation, answers: Answers) -> Review:
    warnings = _warn_of_new_main(request, organisation.id, answers)
    warnings += passing.list_warnings(request, forms.find_passed_email(answers))
    return _review(Text.of("listing-review", organisation=organisation.name), warnings)


@routes.form(
    callbacks.NewListing,
    forms.LISTING_FORM,
    refresh=show_organisation,
    initial=propose_role,
    preview=review_listing,
    is_reviewed_on_page=False,
)
def submit_listing(request: Request, organisation: Organisation, answers: Answers) -> Screen:
    check_is_not_on_a_card(request, organisation.id, read_details(request, answers))
    role = ListingRole(answers[forms.ROLE])
    return _show_listed(request, list_from_answers(request, organisation.id, role, answers))


def begin_replacement(request: Request, listing: Listing) -> Answers:
    return {forms.ROLE: listing.role, forms.OLD_EMAIL: replacing.find_old_email(request, listing)}


def review_replacement(request: Request, listing: Listing, answers: Answers) -> Review:
    organisation = request.store.organisations.get(listing.organisation_id)
    question = Text.of("listing-replace-review", organisation=organisation.name)
    return _review(question, _warn_of_replacement(request, listing, answers))


@routes.form(
    callbacks.ReplaceListing,
    forms.REPLACEMENT_FORM,
    refresh=show_listing,
    initial=begin_replacement,
    preview=review_replacement,
)
def submit_replacement(request: Request, listing: Listing, answers: Answers) -> Screen:
    return _show_listed(request, replacing.replace_by_successor(request, listing, answers))


def _show_listed(request: Request, listing_id: int) -> Screen:
    """Show the new card, unless the user has just handed over their own place."""
    listing = request.store.listings.get(listing_id)
    gets_email = bool(listing.email) and EMAIL in request.app.channels
    done = Text.of("listing-added", name=views.title(listing), gets_email=str(gets_email))
    if may_read_listing(request, listing):
        return show_listing(request, listing).prepend(done)
    return screen(done)


def show_place(request: Request, listing: Listing, place: Place) -> Screen:
    if place is Place.TABLE:
        return show_directory(request)
    return show_by_id(request, listing.organisation_id)


@routes.button(callbacks.MakeMain, refresh=show_place)
def make_main(request: Request, listing: Listing, place: Place) -> Screen:
    services.change_role(request, listing, ListingRole.MAIN)
    done = Text.of("listing-is-main", name=views.title(listing))
    if place is Place.TABLE:  # only a receipt, so that the page keeps its filter and order
        return screen(done)
    return show_by_id(request, listing.organisation_id).prepend(done)


@routes.page(callbacks.ChooseSamePerson, permission=Permission.MANAGE, path="/people/{}/merge")
def choose_same_person(request: Request, listing: Listing) -> Screen:
    return _people_screen(request, listing, "")


def filter_people(
    request: Request, callback: callbacks.ChooseSamePerson, message: FreeMessage
) -> Screen:
    listing = LISTING.get(request, callback.listing_id)
    return _people_screen(request, listing, strip_html(message.content.html))


def _people_screen(request: Request, duplicate: Listing, words: str) -> Screen:
    """List the other named people once each, the most similar name first."""
    organisations = request.store.organisations.list_all()
    names = {organisation.id: organisation.name for organisation in organisations}
    others = {}
    for listings in request.store.listings.list_by_organisation().values():
        for listing in listings:
            if listing.name and listing.person_id != duplicate.person_id:
                others[listing.person_id] = listing

    def likeness(other: Listing) -> float:
        return SequenceMatcher(
            None, fold_case(other.name or ""), fold_case(duplicate.name or "")
        ).ratio()

    def to_row(other: Listing) -> Row:
        where = Text.of("merge-person", name=names[other.organisation_id], email=other.shown_email)
        link = callbacks.MergePeople(duplicate.id, other.person_id)
        state = views.describe_state(other)
        return Row(other.name, [where, by_channel(elsewhere=state)], link, lead=views.avatar(other))

    candidates = sorted(others.values(), key=likeness, reverse=True)
    matches = [other for other in candidates if contains_words(other.name or "", words)]
    return merge_choice_screen(
        views.title(duplicate),
        Table(candidates, to_row, search=Text("directory-search-people")),
        matches,
        words=words,
        whole_list=callbacks.ChooseSamePerson(duplicate.id),
        back=callbacks.ShowListing(duplicate.id),
    )


def warn_of_merge(request: Request, listing: Listing, person: Person) -> Confirmation:
    store = request.store
    remaining = store.listings.list_for_person(person.id)
    if person.id == listing.person_id or not remaining:
        raise Refusal("button-expired")
    if services.has_typed_name(request, listing):
        raise Refusal("merge-is-other-person", name=store.people.get(listing.person_id).name)
    moved = store.organisations.list_for_person(listing.person_id)
    body = Text.of(
        "merge-people-body",
        duplicate=Text.of("merge-person", name=listing.name, email=listing.shown_email),
        survivor=Text.of("merge-person", name=person.name, email=remaining[0].shown_email),
        organisations=", ".join(organisation.name for organisation in moved),
    )
    warnings = []
    for each in store.listings.list_for_person(listing.person_id):
        warnings += other_copies.quote_contact_line_if_named(request, each)
    warnings += merge_review.review_people(request, listing.person_id, person.id)
    return Confirmation([Heading(Text("merge-sure")), body, *warnings], Text("merge-yes"))


@routes.button(
    callbacks.MergePeople, permission=Permission.MANAGE, refresh=show_listing, confirm=warn_of_merge
)
def merge_people(request: Request, listing: Listing, person: Person) -> Screen:
    moved = request.store.listings.list_for_person(listing.person_id)
    services.move_listings_and_tasks(request, listing.person_id, person.id)
    for ended in moved:
        losses.tell_of_end(request, ended, successor=person.name)
    return show_by_id(request, listing.organisation_id).prepend(Text("merge-done"))


def warn_of_power(job: JobContext) -> None:
    """Tell the holder and the main representative, once, that a power of attorney ends soon."""
    listing = job.store.listings.find(int(job.key))
    if listing is None or listing.power is None or listing.power.valid_until is None:
        return
    last_day = listing.power.valid_until
    if not job.today <= last_day <= job.today + services.POWER_WARNING_PERIOD:
        return
    organisation = job.store.organisations.get(listing.organisation_id)
    recipients = []
    if organisation.is_participant:
        colleagues = job.store.listings.list_for(organisation.id)
        recipients = [other for other in colleagues if other.is_main or other.id == listing.id]
    notice = (
        screen(
            Heading(Text.of("power-ends", name=views.title(listing), day=last_day)),
            Text.of("power-ends-body", organisation=organisation.name),
            buttons=[
                Button(Text("record-edit"), EditRecord.of(listing)).chat_only(),
                Button(Text("record-open"), callbacks.ShowListing(listing.id)).not_in_chat(),
            ],
        )
        .marked(Marker.ORGANISATION)
        .introduced_for_email(Text("email-power-ends"))
    )
    job.notify_all(
        recipients,
        notice,
        kind=POWER_WARNING,
        key=last_day.isoformat(),
        about=listing,
        expires_at=datetime.combine(last_day, time.max, job.app.zone),
    )


routes.job(
    services.POWER_WARNING_JOB, warn_of_power, Text("failed-job-warn-of-power"), about="listing"
)


FEATURE = routes.feature(
    LISTING, hooks=Feature(text_handlers={callbacks.ChooseSamePerson: filter_people})
)
