"""An organisation's card and what is done from it: edit, status, delete and merge."""

from __future__ import annotations

from collections.abc import Collection

from bot.features.people import callbacks
from bot.features.people.listings import views as listing_views
from bot.features.people.listings.rules import find_listing, find_main
from bot.features.people.models import Organisation, OrganisationStatus
from bot.features.people.organisations import forms, rules, services, views
from bot.features.people.policies import ORGANISATION_POLICY
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature, FreeMessage
from bot.framework.forms.engine import Answers
from bot.framework.permissions import Permission
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
)
from bot.framework.records.models import Audience
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Heading, Row, Screen, Table, Text, TextInput, screen
from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text_folding import contains_words
from bot.lib.refusal import Refusal


def _list_editable(request: Request, organisation: Organisation) -> Collection[str]:
    profile = [forms.PREFIX + field for field in forms.PROFILE_FIELDS]
    return forms.to_answers(organisation) if request.actor.is_organiser else profile


def _save(request: Request, organisation: Organisation, answers: Answers) -> None:
    services.save_details(request, organisation, forms.apply_answers(organisation, answers))


ORGANISATION = RecordType[Organisation](
    model=Organisation,
    load=services.find,
    policy=ORGANISATION_POLICY,
    title=lambda organisation: organisation.name,
    show=callbacks.ShowOrganisation,
    show_list=callbacks.ShowDirectory(),
    editing=Editing(
        permission=Permission.REPRESENT,
        form=forms.ORGANISATION_FORM,
        to_answers=forms.to_answers,
        editable=_list_editable,
        save=_save,
    ),
    removal=Removal(
        permission=Permission.MANAGE,
        delete=services.delete,
        is_relied_on=lambda context, each: context.store.organisations.is_relied_on(each.id),
    ),
    messages=Messages(audience=lambda _context, organisation: Audience([organisation.id])),
)

routes = Routes(Permission.MANAGE, section=callbacks.ShowDirectory)


@routes.page(callbacks.ShowOrganisation, permission=Permission.READ, path="/participants/{}")
def show_organisation(request: Request, organisation: Organisation) -> Screen:
    """Staff and its own people see everybody who is listed; others only the main representative."""
    people = request.store.listings.list_for(organisation.id)
    is_staff, own = request.actor.is_organiser, find_listing(people, request.actor.id)
    additions = [
        hook(request, organisation.id)
        for hook in request.app.features.participant_card
        if organisation.is_participant
    ]
    extra_blocks = [block for addition in additions for block in addition.blocks]
    extra_buttons = [button for addition in additions for button in addition.buttons]
    facts = views.card_facts(organisation, is_insider=is_staff or own is not None)
    if not (is_staff or own):
        main = find_main(people)
        main_line = (
            Text.of("directory-speaker", name=main.name, position=main.position)
            if main and main.name
            else None
        )
        return card(request, organisation, facts, main_line, *extra_blocks, buttons=extra_buttons)
    add = Button(Text("listing-add"), callbacks.NewListing(organisation.id))
    staff_buttons = [
        Button(Text("organisation-change-status"), callbacks.ChangeStatus(organisation.id)),
        Button(Text("merge-button"), callbacks.ChooseSurvivor(organisation.id)),
    ]
    may_add = is_staff or (own is not None and own.is_main)
    return card(
        request,
        organisation,
        facts,
        listing_views.people_table(people, request.today, is_staff=is_staff),
        None if people else Text("organisation-has-nobody"),
        buttons=[
            (add if people else add.as_primary()) if may_add else None,
            *(staff_buttons if is_staff else []),
            *extra_buttons,
        ],
    )


def show_by_id(request: Request, organisation_id: int) -> Screen:
    """Show a card as it is now. The caller must have authorised it."""
    return show_organisation(request, ORGANISATION.get(request, organisation_id))


@routes.form(callbacks.ChangeStatus, forms.STATUS_FORM, refresh=show_organisation)
def submit_status(request: Request, organisation: Organisation, answers: Answers) -> Screen:
    status = OrganisationStatus(answers[forms.STATUS])
    services.set_status(request, organisation, status, answers[forms.REASON])
    return show_by_id(request, organisation.id).prepend(Text("record-saved"))


@routes.page(callbacks.ChooseSurvivor, path="/participants/{}/merge")
def choose_survivor(request: Request, organisation: Organisation) -> Screen:
    return _survivors_screen(request, organisation, "")


def filter_survivors(
    request: Request, callback: callbacks.ChooseSurvivor, message: FreeMessage
) -> Screen:
    organisation = ORGANISATION.get(request, callback.organisation_id)
    return _survivors_screen(request, organisation, strip_html(message.content.html))


def _survivors_screen(request: Request, duplicate: Organisation, words: str) -> Screen:
    organisations = request.store.organisations.list_all()
    others = [each for each in organisations if each.is_participant and each.id != duplicate.id]
    matches = [each for each in others if contains_words(each.name, words)]
    source = callbacks.ChooseSurvivor(duplicate.id)

    def to_row(survivor: Organisation) -> Row:
        return Row(
            views.describe(survivor), link=callbacks.MergeOrganisations(duplicate.id, survivor.id)
        )

    return screen(
        Heading(Text.of("merge-title", name=duplicate.name)),
        Text("merge-which"),
        None if matches else Text("pick-no-match"),
        Table(rules.sort_by_likeness(duplicate.name, matches or others), to_row),
        buttons=[Button(Text("form-back"), callbacks.ShowOrganisation(duplicate.id)).as_back()],
        source=None if words and matches else source,
        text_input=TextInput(source),
    )


def warn_of_merge(
    request: Request, organisation: Organisation, survivor: Organisation
) -> Confirmation:
    services.check_can_merge(request, organisation, survivor)
    body = Text.of(
        "merge-body",
        duplicate=views.describe(organisation),
        survivor=views.describe(survivor),
        status=views.status_badge(survivor.status),
    )
    return Confirmation([Heading(Text("merge-sure")), body], Text("merge-yes"))


@routes.button(callbacks.MergeOrganisations, refresh=show_organisation, confirm=warn_of_merge)
def merge(request: Request, organisation: Organisation, survivor: Organisation) -> Screen:
    services.merge(request, organisation, survivor)
    return show_by_id(request, survivor.id).prepend(Text("merge-done"))


def add_from_answers(request: Request, answers: Answers) -> Screen:
    """Add an organisation and return its card; raise Refusal if it is already there."""
    details = forms.from_answers(answers)
    if same := rules.find_same(details, request.store.organisations.list_all()):
        status = views.status_badge(same.status)
        raise Refusal("organisation-exists", name=views.describe(same), status=status)
    status_of_role = rules.default_status(details.cluster_role)
    organisation_id = services.add_organisation(request, details, status_of_role)
    return show_by_id(request, organisation_id).prepend(Text("organisation-added"))


FEATURE = routes.feature(
    ORGANISATION, hooks=Feature(text_handlers={callbacks.ChooseSurvivor: filter_survivors})
)
