"""Adding an organisation with its person, from the register or from a typed message.

A list is not added here. A plug-in takes it by declaring a text handler for `NewOrganisation`.
"""

from __future__ import annotations

import html
from dataclasses import replace

from bot.features.inbox.callbacks import FillForm, SendToOrganisers
from bot.features.inbox.handlers import check_own_message, fill_form
from bot.features.inbox.models import InboxItem, ItemState
from bot.features.people import callbacks
from bot.features.people.labels import STATUS_LABELS
from bot.features.people.listings import forms as person
from bot.features.people.listings import passing
from bot.features.people.listings.answers import list_from_answers
from bot.features.people.listings.handlers import find_welcome_button
from bot.features.people.listings.invitations import invite
from bot.features.people.models import ListingRole, OrganisationStatus
from bot.features.people.organisations import forms, rules, services, views
from bot.features.people.organisations.directory import show_directory
from bot.features.people.organisations.handlers import show_by_id
from bot.framework.feature import FreeMessage
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.engine import QuestionNeededError
from bot.framework.forms.reviews import Review
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Marker, ReplyKind, Screen, Text, screen
from bot.lib.parsing.rich_text import RichText
from bot.lib.refusal import Refusal

routes = Routes(Permission.MANAGE, section=callbacks.ShowDirectory, marker=Marker.ORGANISATION)


def review_addition(request: Request, answers: Answers) -> Review:
    effect = None
    if answers.get(forms.SAME, forms.ANOTHER) != forms.ANOTHER:
        effect = Text("organisation-new-completes")
    edits = {
        forms.SHORT_NAME: Text("label-organisation_short_name"),
        person.NAME: Text("organisation-person"),
    }
    warnings = passing.list_warnings(request, person.find_passed_email(answers))
    return Review(Text("organisation-new-review"), effect, edits=[edits], warnings=warnings)


def _import(request: Request, content: RichText) -> Screen | None:
    """Return the preview of the plug-in that takes lists; None without one, or without a list."""
    receive = request.app.features.text_handlers.get(callbacks.NewOrganisation)
    if receive is None:
        return None
    return receive(request, callbacks.NewOrganisation(), FreeMessage(content))


def hand_over_list(request: Request, draft: Draft, text: str) -> Screen | None:
    """Close the form and import a list that was given for the name."""
    if not text:
        return None
    request.store.drafts.delete(request.actor.id, draft)
    return _import(request, RichText(html.escape(text, quote=False)))


@routes.form(
    callbacks.NewOrganisation,
    forms.ORGANISATION_FORM,
    refresh=show_directory,
    preview=review_addition,
    is_reviewed_on_page=False,
    checks={forms.PASTED_LIST: hand_over_list},
)
def submit_organisation(request: Request, answers: Answers) -> Screen:
    """Add an organisation with its person, or complete the one that it turns out to be.

    Raises:
        Refusal: If it is certainly there already.
        QuestionNeededError: If it may be, and staff have not said.
    """
    details = forms.from_answers(answers)
    match = services.load_index(request).find(details)
    if match and match.is_certain:
        status = STATUS_LABELS[match.organisation.status]
        raise Refusal("organisation-exists", name=views.describe(match.organisation), status=status)
    if match and not answers.get(forms.SAME):
        reason = Refusal("organisation-may-exist", match=views.describe_likely_match(match))
        raise QuestionNeededError(reason, {forms.MATCH: details.short_name, forms.SAME: None})
    if match and answers[forms.SAME] != forms.ANOTHER:
        same = match.organisation
        given = replace(details, full_name=details.short_name)  # it may be a former name
        services.update_details(request, same, rules.fill_missing(same.details, given))
        return _list_and_invite(request, same.id, answers).prepend(Text("organisation-completed"))

    chosen_status = OrganisationStatus(answers[forms.VOTE])
    organisation_id = services.add_organisation(request, details, chosen_status)
    return _list_and_invite(request, organisation_id, answers).prepend(Text("organisation-added"))


def _list_and_invite(request: Request, organisation_id: int, answers: Answers) -> Screen:
    """List the form's person and show their invitation; with nobody to invite, show the card.

    Beside others, the person gets no vote unasked.
    """
    if not any(map(answers.get, (person.NAME, person.POSITION, person.EMAIL, person.PHONE))):
        return show_by_id(request, organisation_id)
    has_people = request.store.listings.list_for(organisation_id)
    role = ListingRole.CONTACT if has_people else ListingRole.MAIN
    listing_id = list_from_answers(request, organisation_id, role, answers)
    listing = request.store.listings.get(listing_id)
    if listing.has_signed_in:
        return show_by_id(request, organisation_id)
    buttons = [
        find_welcome_button(request, listing),
        Button(Text("application-organisation"), callbacks.ShowOrganisation(organisation_id)),
        Button(Text("organisation-new-another"), callbacks.NewOrganisation()),
    ]
    return screen(*invite(request, listing).blocks, buttons=buttons).shown_as(ReplyKind.RECEIPT)


@routes.part(SendToOrganisers)
def offer_to_add(request: Request, inbox_item_id: int) -> Screen:
    if not request.actor.is_organiser:
        return screen()
    add = Button(Text("organisation-add-typed"), callbacks.AddAfterMessage(inbox_item_id))
    if request.store.organisations.list_participants():
        return screen(buttons=[add.as_rare()])
    return screen(buttons=[add.in_row(5)])  # in a new cluster it is the likeliest job


@routes.button(
    callbacks.AddAfterMessage, only_opens=True, refresh=show_directory, authorise=check_own_message
)
def add_after_message(request: Request, inbox_item: InboxItem) -> Screen:
    """Import a held list, or fill the form from the message.

    A list names many people, so the held copy goes: the import deletes its own when it ends.
    """
    if inbox_item.state is not ItemState.HELD:
        raise Refusal("button-expired")
    if preview := _import(request, RichText(inbox_item.html, inbox_item.files)):
        request.store.drafts.close_open(request.actor.id)
        request.store.inbox.delete(inbox_item.id)
        return preview
    if not inbox_item.html:
        raise Refusal("organisation-file-not-read")
    return fill_form(request, inbox_item, FillForm(inbox_item.id, 0, forms.ORGANISATION_FORM.name))


FEATURE = routes.feature()
