"""An organisation's card and what is done from it: edit, status, delete and merge."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import timedelta

from bot.features.people import callbacks, merge_review
from bot.features.people.labels import LEGAL_FORM_LABELS, STATUS_LABELS
from bot.features.people.listings import views as listing_views
from bot.features.people.listings.forms import PHONE
from bot.features.people.listings.rules import find_listing, find_main
from bot.features.people.merge_choice import merge_choice_screen
from bot.features.people.models import (
    Listing,
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
)
from bot.features.people.organisations import forms, rules, services, views
from bot.features.people.organisations.search_entries import list_search_entries
from bot.features.people.policies import ORGANISATION_POLICY, may_manage_people
from bot.features.people.register_columns import RegisterColumns
from bot.framework.callbacks import LongJob
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature, FreeMessage
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.rehearsal import commonest_notice
from bot.framework.forms.reviews import Loss, Review
from bot.framework.parts import page_parts
from bot.framework.permissions import Permission
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    RecordType,
    Removal,
    Searching,
)
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    ChatOnly,
    Folded,
    Heading,
    Marker,
    NotInChat,
    Row,
    Screen,
    Table,
    Text,
    lines,
    screen,
)
from bot.lib.parsing.legal_forms import find_legal_form
from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text_folding import contains_words

_PARTICIPATION_PERIOD = timedelta(days=365)
_STATUS_WORDS: dict[str, Text] = {
    OrganisationStatus.VOTES: Text("status-word-votes"),
    OrganisationStatus.OBSERVES: Text("status-word-observes"),
    OrganisationStatus.FORMER: Text("status-word-former"),
}


def _list_editable(request: Request, organisation: Organisation) -> Collection[str]:
    if request.actor.is_organiser:
        return forms.to_answers(organisation)
    return [forms.PREFIX + field for field in forms.PROFILE_FIELDS]


def _is_relied_on(context: Context, organisation: Organisation) -> bool:
    return context.store.organisations.is_relied_on(organisation.id)


def _describe_loss(context: Context, organisation: Organisation) -> Text | None:
    losses = []
    for columns in context.app.features.select_extensions(RegisterColumns).values():
        if loss := columns.describe_loss(context, organisation):
            losses.append(loss)
    if not losses:
        return None
    return lines(*losses)


def _save(request: Request, organisation: Organisation, answers: Answers) -> None:
    services.save_details(request, organisation, forms.from_answers(answers))


def _warn_of_edit(_request: Request, organisation: Organisation, answers: Answers) -> list[Text]:
    """Quote the name or the legal form that an edit of one of the others leaves as it is."""
    old = organisation.details
    new = forms.from_answers(answers)
    is_renamed = new.short_name != old.short_name
    has_new_full_name = new.distinct_full_name != old.distinct_full_name
    warnings = []
    if new.distinct_full_name and is_renamed and not has_new_full_name:
        warnings.append(Text.of("organisation-full-name-stays", name=new.full_name))
    if old.distinct_full_name and has_new_full_name and not is_renamed:
        warnings.append(Text.of("organisation-short-name-stays", name=new.short_name))
    if _contradicts_name(new) and not _contradicts_name(old):
        form = LEGAL_FORM_LABELS[str(new.legal_form)]
        warnings.append(Text.of("organisation-form-differs", name=new.short_name, form=form))
    return warnings


def _contradicts_name(details: OrganisationDetails) -> bool:
    """Return whether the legal form is another than the one in the name, as in «АО Лад»."""
    form_in_name = find_legal_form(details.short_name)
    return bool(details.legal_form) and form_in_name not in {"", details.legal_form}


def _list_related_pages(request: Request, organisation_id: int) -> list[Button]:
    """Lead to the telephones, which belong to an organisation's people and not to its form."""
    buttons = []
    main = find_main(request.store.listings.list_for(organisation_id))
    if main and may_manage_people(request, request.actor.id, organisation_id):
        buttons.append(Button(Text("organisation-edit-phone"), EditRecord.at(main, PHONE)))
    buttons.append(Button(Text("organisation-edit-people"), callbacks.ShowPeople(organisation_id)))
    return buttons


ORGANISATION = RecordType[Organisation](
    model=Organisation,
    load=services.find,
    policy=ORGANISATION_POLICY,
    title=lambda organisation: organisation.name,
    show=callbacks.ShowOrganisation,
    show_list=callbacks.ShowDirectory(),
    editing=Editing(
        permission=Permission.REPRESENT,
        form=forms.EDIT_FORM,
        to_answers=forms.to_answers,
        editable=_list_editable,
        save=_save,
        warn_of_edit=_warn_of_edit,
        related_pages=_list_related_pages,
    ),
    removal=Removal(
        permission=Permission.MANAGE,
        delete=services.delete,
        describe_loss=_describe_loss,
        is_relied_on=_is_relied_on,
    ),
    searching=Searching(
        list_entries=list_search_entries,
        label="search-kind-participant",
        position=10,
        icon=None,
    ),
)

routes = Routes(Permission.MANAGE, section=callbacks.ShowDirectory, marker=Marker.ORGANISATION)


@routes.page(callbacks.ShowOrganisation, permission=Permission.READ, path="/participants/{}")
def show_organisation(request: Request, organisation: Organisation) -> Screen:
    """Show a card. Staff and its own people see all who are listed, others only the main one."""
    people = request.store.listings.list_for(organisation.id)
    is_staff = request.actor.is_organiser
    own_listing = find_listing(people, request.actor.id)
    is_insider = is_staff or own_listing is not None

    buttons = []
    if is_insider and people:
        show = callbacks.ShowPeople(organisation.id)
        buttons.append(
            Button(Text("organisation-people-button"), show, count=len(people)).chat_only()
        )
        if add := _find_add_button(request, organisation):
            buttons.append(add.chat_only())
    change_status = None
    if is_staff:
        change_status = Button(
            Text("organisation-change-status"), callbacks.ChangeStatus(organisation.id)
        )
        merge_button = Button(
            Text("merge-button"), callbacks.ChooseSurvivor(organisation.id), long_job=LongJob.MERGE
        )
        buttons += [change_status, merge_button.as_rare()]

    bodies = _describe_bodies(request, organisation)
    names = listing_views.describe_people(people, request.today, is_insider=is_insider)
    blocks: list[Block] = [ChatOnly(views.background(organisation, bodies, names))]
    people_blocks = _people_blocks(request, organisation, people)
    if people:
        blocks.append(NotInChat(*people_blocks))
    else:
        blocks += people_blocks

    addition = page_parts(request, callbacks.ShowOrganisation(organisation.id))
    aside: list[Block] = []
    sections: list[Block] = []
    for block in addition.blocks:
        if isinstance(block, Aside):
            aside += block.blocks
        else:
            sections.append(block)
    if is_insider:
        participation = request.store.organisations.count_participation(
            organisation.id, since=request.now - _PARTICIPATION_PERIOD
        )
        aside += views.participation_blocks(participation)
    blocks += views.profile_blocks(organisation, is_insider=is_insider)
    blocks.append(Aside(*aside, NotInChat(*views.requisites_blocks(organisation))))

    if organisation.is_participant:
        blocks.append(Folded(*sections))
        buttons += addition.buttons
    heading = views.card_heading(organisation, bodies, change_status, is_insider=is_insider)
    return card(request, organisation, *blocks, heading=heading, buttons=buttons)


def _people_blocks(
    request: Request, organisation: Organisation, people: Sequence[Listing]
) -> list[Block]:
    is_staff = request.actor.is_organiser
    if not (is_staff or find_listing(people, request.actor.id)):
        return listing_views.main_representative_blocks(people)
    add = _find_add_button(request, organisation)
    return listing_views.people_blocks(people, request.today, add, is_staff=is_staff)


def _find_add_button(request: Request, organisation: Organisation) -> Button | None:
    if may_manage_people(request, request.actor.id, organisation.id):
        return Button(Text("listing-add"), callbacks.NewListing(organisation.id))
    return None


@routes.page(callbacks.ShowPeople, permission=Permission.READ)
def show_people(request: Request, organisation: Organisation) -> Screen:
    people = request.store.listings.list_for(organisation.id)
    return screen(
        Heading(organisation.name),
        *_people_blocks(request, organisation, people),
        buttons=[Button(Text("form-back"), callbacks.ShowOrganisation(organisation.id)).as_back()],
        source=callbacks.ShowPeople(organisation.id),
    )


def _describe_bodies(context: Context, organisation: Organisation) -> list[Text]:
    """Name the bodies that it is on, apart from the general assembly."""
    if not organisation.is_participant:
        return []
    texts = []
    for body in context.store.bodies.list_all():
        if body.name and not body.cancel_reason and organisation.id in body.member_ids:
            texts.append(Text.of("organisation-in-body", name=body.name))
    return texts


def show_by_id(request: Request, organisation_id: int) -> Screen:
    """Show a card as it is now. The caller must have authorised it."""
    return show_organisation(request, ORGANISATION.get(request, organisation_id))


def review_status(_request: Request, organisation: Organisation, answers: Answers) -> Review:
    old = str(organisation.status)
    new = answers[forms.STATUS]
    review = Review(
        Text.of("status-review", name=organisation.name, status=new),
        edits=[{forms.REASON: Text("label-organisation_reason")}],
        quoted_keys=[forms.STATUS],
        warnings=views.warn_of_dropped_reason(organisation, answers[forms.REASON]),
    )
    if new == old:
        return replace(review, question=Text.of("status-review-same", name=organisation.name))
    review = replace(
        review,
        summary=Text.of("status-review-change", old=_STATUS_WORDS[old], new=_STATUS_WORDS[new]),
        cards=commonest_notice,
        quoted_keys=[forms.STATUS, forms.REASON],
        warnings=[*review.warnings, Text.of("status-review-effect", old=old, new=new)],
    )
    if organisation.votes:
        return replace(review, loss=Loss(Text("status-remove-vote"), Text("status-keep-vote")))
    return review


def _check_status(request: Request, draft: Draft, status: str) -> None:
    organisation = request.store.organisations.get(draft.subject)
    services.check_may_take_status(request, organisation, OrganisationStatus(status))


@routes.form(
    callbacks.ChangeStatus,
    forms.STATUS_FORM,
    refresh=show_organisation,
    preview=review_status,
    checks={forms.STATUS: _check_status},
)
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
    """List the other participants, the most similar name first, filtered by any typed words."""
    participants = request.store.organisations.list_participants()
    others = [other for other in participants if other.id != duplicate.id]
    candidates = rules.sort_by_likeness(duplicate.name, others)
    matches = [other for other in candidates if contains_words(other.name, words)]

    def to_row(survivor: Organisation) -> Row:
        link = callbacks.MergeOrganisations(duplicate.id, survivor.id)
        return Row(views.describe(survivor), link=link, lead=views.avatar(survivor))

    return merge_choice_screen(
        duplicate.name,
        Table(candidates, to_row, search=Text("merge-search")),
        matches,
        words=words,
        whole_list=callbacks.ChooseSurvivor(duplicate.id),
        back=callbacks.ShowOrganisation(duplicate.id),
    )


def warn_of_merge(
    request: Request, organisation: Organisation, survivor: Organisation
) -> Confirmation:
    services.check_can_merge(request, organisation, survivor)
    body = Text.of(
        "merge-body",
        duplicate=views.describe(organisation),
        survivor=views.describe(survivor),
        status=STATUS_LABELS[survivor.status],
    )
    addition = page_parts(request, callbacks.MergeOrganisations(organisation.id, survivor.id))
    blocks: list[Block] = [Heading(Text("merge-sure")), body, *addition.blocks]
    full_name = rules.fill_missing(survivor.details, organisation.details).full_name
    if full_name != survivor.details.full_name:
        blocks.append(Text.of("merge-takes-full-name", name=survivor.name, full_name=full_name))
    blocks += merge_review.review_organisations(request, organisation, survivor)
    return Confirmation(blocks, Text("merge-yes"))


@routes.button(callbacks.MergeOrganisations, refresh=show_organisation, confirm=warn_of_merge)
def merge(request: Request, organisation: Organisation, survivor: Organisation) -> Screen:
    notes = services.merge(request, organisation, survivor)
    return show_by_id(request, survivor.id).prepend(*notes).prepend(Text("merge-done"))


FEATURE = routes.feature(
    ORGANISATION, hooks=Feature(text_handlers={callbacks.ChooseSurvivor: filter_survivors})
)
