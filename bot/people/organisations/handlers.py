"""An organisation's own card and history, and amendments to its details."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.people import callbacks
from bot.people.applications.services import build_application_screen
from bot.people.applications.views import another_application_button
from bot.people.directory.handlers import show_participant_by_id
from bot.people.directory.partners import likely_partners_block
from bot.people.invitations.views import invitations_button
from bot.people.membership.views import leave_cluster_button
from bot.people.organisations import forms, rules, views
from bot.people.organisations.rules import (
    Amendment,
    Basis,
    FieldRef,
    Organisation,
    OrganisationField,
    Representative,
)
from bot.people.policies import is_own_organisation
from bot.people.powers_of_attorney.views import claim_authority_button
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Answer,
    Command,
    Feature,
    FormRoute,
    MenuEntry,
    PersonalData,
    Route,
    Task,
    always_send,
    id_from_key,
)
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form, save_and_show_step
from bot.ui.parsing.tax_numbers import check_ogrn_matches_inn
from bot.ui.permissions import Permission
from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Button, Screen, Text

MAX_HISTORY_AMENDMENTS = 10


def show_my_organisation(request: Request, _trigger: Callback | Command) -> Screen:
    """Show the user's organisation, a choice if they have several, or else their application.

    Raises:
        Refusal: If they have neither an organisation nor an application.
    """
    organisations = request.store.organisations.list_for_person(request.actor.id)
    if len(organisations) > 1:
        return views.choose_organisation_screen(organisations)
    if organisations:
        return show_organisation_by_id(request, organisations[0].id)
    application = request.store.applications.find_latest_for_person(request.actor.id)
    if application is None:
        raise Refusal("application-none")
    return build_application_screen(application)


def show_organisation(request: Request, callback: callbacks.OrganisationCallback) -> Screen:
    """Show an organisation's card to its own people."""
    return show_organisation_by_id(request, callback.organisation_id)


def show_representatives(request: Request, callback: callbacks.OrganisationCallback) -> Screen:
    organisation = request.store.organisations.get(callback.organisation_id)
    representatives = request.store.organisations.list_representatives(organisation.id)
    return views.representatives_screen(organisation, representatives, today=request.today)


def _answer_with_representatives(request: Request, _text: str) -> Screen | None:
    organisations = request.store.organisations.list_for_person(request.actor.id)
    if len(organisations) == 1:
        return show_representatives(request, callbacks.ShowRepresentatives(organisations[0].id))
    return views.choose_organisation_screen(organisations) if organisations else None


def show_history(request: Request, callback: callbacks.ShowOrganisationHistory) -> Screen:
    """Show the status changes and activity of the user's organisation in time order."""
    organisation = request.store.organisations.get(callback.organisation_id)
    entries: list[tuple[datetime, Text]] = []
    for provider in request.app.features.history:
        entries += provider(request, organisation.id)
    changes = request.store.organisations.list_membership_changes(organisation.id)
    for change, label in rules.classify_changes(changes, has_vote=organisation.votes):
        entries.append(views.membership_history_entry(change, label))
    return views.history_screen(organisation, sorted(entries, key=lambda entry: entry[0]))


def start_needs_edit(request: Request, callback: callbacks.EditNeeds) -> Screen:
    """Open the form for what the user's organisation needs from other participants."""
    organisation = request.store.organisations.get(callback.organisation_id)
    initial = {"text": needs} if (needs := organisation.details.needs) else None
    return open_form(request, forms.NEEDS_FORM, subject_id=organisation.id, initial=initial)


def submit_needs(request: Request, draft: Draft) -> Screen:
    return amend_field(request, draft.subject, OrganisationField.NEEDS, draft.answers["text"])


def show_organisation_by_id(request: Request, organisation_id: int) -> Screen:
    """Show an organisation's card to its own people."""
    organisation = request.store.organisations.get(organisation_id)
    representatives = request.store.organisations.list_representatives(organisation.id)
    awaits_vote = request.store.proposals.find_open_vote(organisation.id) is not None
    amendments = request.store.amendments.list_for_organisation(organisation.id)
    return views.organisation_card(
        organisation,
        len(representatives),
        is_voting_right_pending=awaits_vote,
        amendments=amendments,
        actions=_action_buttons(request, organisation, representatives),
    )


def _action_buttons(
    request: Request, organisation: Organisation, representatives: list[Representative]
) -> list[Button | None]:
    viewer = next(person for person in representatives if person.person_id == request.actor.id)
    if viewer.is_contact:
        return [claim_authority_button(organisation.id, Basis.CONTACT).as_primary()]
    if not organisation.is_confirmed:
        return [another_application_button()]
    customers = Button(Text("directory-who-needs"), callbacks.FindCustomers(organisation.id))
    suppliers = Button(Text("directory-who-offers"), callbacks.FindSuppliers(organisation.id))
    return [
        views.edit_organisation_button(organisation.id).as_primary(),
        invitations_button(organisation.id) if viewer.is_voting else None,
        suppliers if organisation.details.needs else views.edit_needs_button(organisation),
        customers if organisation.details.offers else None,
        another_application_button(),
        leave_cluster_button(organisation.id) if viewer.is_voting else None,
    ]


def mandates_personal_data(request: Request) -> PersonalData:
    """Return the /mydata section with the user's details at each of their organisations."""
    organisations = request.store.organisations
    paragraphs = [
        views.mandate_personal_data(organisation, representative, today=request.today)
        for organisation in organisations.list_for_person(request.actor.id)
        for representative in organisations.list_representatives(organisation.id)
        if representative.person_id == request.actor.id
    ]
    return PersonalData("data-organisations", paragraphs)


def show_editable_fields(request: Request, callback: callbacks.ChooseOrganisationField) -> Screen:
    """Ask which field of an organisation's card to edit."""
    as_organiser = not is_own_organisation(request, callback.organisation_id)
    organisation = request.store.organisations.get(callback.organisation_id)
    return views.choose_field_screen(organisation, as_organiser=as_organiser)


def start_field_edit(request: Request, callback: callbacks.EditOrganisationField) -> Screen:
    """Show a field's current value and ask for a new one, with buttons or a form."""
    organisation, field = request.store.organisations.get(callback.organisation_id), callback.field
    if field in forms.FIELD_CHOICES:
        return views.field_choices_screen(organisation, field, forms.FIELD_CHOICES[field])
    current_value = rules.get_field_value(organisation.details, field)
    form = forms.form_for_field(field, current_value)
    subject_id = FieldRef(organisation.id, field).subject
    initial = {"text": current_value} if current_value else None
    form_screen = open_form(request, form, subject_id=subject_id, initial=initial)
    return form_screen.prepend(views.field_heading(field))


def _show_card_for_editor(request: Request, organisation_id: int) -> Screen:
    if not is_own_organisation(request, organisation_id):
        return show_participant_by_id(request, organisation_id)
    return show_organisation_by_id(request, organisation_id)


def _show_card_for_subject(request: Request, subject: int) -> Screen:
    return _show_card_for_editor(request, FieldRef.from_subject(subject).owner_id)


def check_field_value(request: Request, draft: Draft, text: str) -> Screen | None:
    """Validate a field's new value; return None if it can be saved.

    If someone else changed the field meanwhile, returns the question again with a warning.

    Raises:
        Refusal: If the value is invalid.
    """
    ref = FieldRef.from_subject(draft.subject)
    value = _parse_and_validate(request, ref.owner_id, OrganisationField(ref.field), text)
    if conflict := _find_edit_conflict(request, ref, value, since=draft.changed_at):
        reset_draft = replace(draft, answers={}, step="text")
        return save_and_show_step(request, reset_draft, refusal=conflict)
    return None


def _parse_and_validate(
    request: Request, organisation_id: int, field: OrganisationField, text: str
) -> str | None:
    """Parse a value; the INN must match the OGRN and belong to no other organisation."""
    value = forms.parse_field_value(field, text)
    organisation = request.store.organisations.get(organisation_id)
    updated = rules.with_field_value(organisation.details, field, value)
    if field in {OrganisationField.INN, OrganisationField.OGRN}:
        if updated.ogrn and updated.inn:
            check_ogrn_matches_inn(updated.ogrn, updated.inn)
        _check_inn_is_free(request, organisation_id, updated.inn)
    return value


def _check_inn_is_free(request: Request, organisation_id: int, inn: str | None) -> None:
    existing = request.store.organisations.find_by_inn(inn)
    if existing is not None and existing.id != organisation_id:
        raise Refusal("amendment-inn-taken", name=existing.name)


def _find_edit_conflict(
    request: Request, ref: FieldRef, value: str | None, *, since: datetime | None
) -> Refusal | None:
    for amendment in request.store.amendments.list_for_organisation(ref.owner_id):
        is_by_other = amendment.proposed_by != request.actor.id and amendment.field == ref.field
        is_later = since and amendment.settled_at and amendment.settled_at > since
        if is_by_other and is_later and amendment.is_accepted and amendment.becomes != value:
            return Refusal(
                "amendment-conflict", name=amendment.author_name, value=amendment.becomes
            )
    return None


def submit_field_edit(request: Request, draft: Draft) -> Screen:
    """Apply a typed field value, or send it to the organisers if it needs review."""
    ref = FieldRef.from_subject(draft.subject)
    return amend_field(request, ref.owner_id, OrganisationField(ref.field), draft.answers["text"])


def set_field_choice(request: Request, callback: callbacks.SetOrganisationField) -> Screen:
    """Apply a field value chosen by button, or send it to the organisers if it needs review."""
    if callback.field not in forms.FIELD_CHOICES:
        raise Refusal("form-choose-button")
    return amend_field(request, callback.organisation_id, callback.field, callback.value)


def amend_field(
    request: Request, organisation_id: int, field: OrganisationField, text: str
) -> Screen:
    """Save and journal an amendment, and apply it unless it needs review and a reviewer exists.

    Representatives are notified of an organiser's edit, and reviewers of a request.
    """
    as_organiser = not is_own_organisation(request, organisation_id)
    new_value = _parse_and_validate(request, organisation_id, field, text)
    organisation = request.store.organisations.get(organisation_id)
    old_value = rules.get_field_value(organisation.details, field)
    if old_value == new_value:
        return _show_card_for_editor(request, organisation.id).prepend(Text("amendment-same"))
    amendment = request.store.amendments.add(
        organisation.id,
        field,
        old_value=old_value,
        new_value=new_value,
        author_id=request.actor.id,
        now=request.now,
    )
    own_ids = {
        person.person_id
        for person in request.store.organisations.list_representatives(organisation_id)
    }
    reviewers = [
        each for each in request.store.organisers.list_all() if each.person_id not in own_ids
    ]
    if reviewers and field not in rules.UNREVIEWED_FIELDS and not as_organiser:
        return _request_review(request, organisation, amendment, reviewers)
    key = _apply_amendment(request, organisation, amendment)
    if as_organiser:
        notice = views.amended_by_organiser_notice(organisation, amendment)
        request.notify_representatives(organisation_id, notice, kind="card corrected", key=key)
    card = _show_card_for_editor(request, organisation_id)
    if field is OrganisationField.NEEDS:
        for need in rules.list_added_needs(old_value, new_value):
            card = card.append(likely_partners_block(request, need, organisation_id))
    return views.with_amendment_receipt(
        card, request.store.organisations.get(organisation_id), amendment
    )


def _request_review(
    request: Request,
    organisation: Organisation,
    amendment: Amendment,
    reviewers: Sequence[Recipient],
) -> Screen:
    card = views.amendment_review_card(organisation, amendment)
    card, key = replace(card, live=card.source), str(amendment.id)
    request.notify_all(reviewers, card, kind="amendment", key=key, mentions_id=request.actor.id)
    key = request.audit("correction asked", organisation=organisation.id, amendment=amendment.id)
    return request.queue_receipt(
        views.amendment_submitted_receipt(organisation, amendment), key=key
    )


def undo_amendment(request: Request, callback: callbacks.UndoAmendment) -> Screen:
    """Restore a field's previous value through a new amendment, which may need review.

    Raises:
        Refusal: If the field has changed again since.
    """
    amendment = request.store.amendments.get(callback.amendment_id)
    organisation = request.store.organisations.get(amendment.organisation_id)
    if rules.get_field_value(organisation.details, amendment.field) != amendment.becomes:
        raise Refusal("amendment-not-last")
    return amend_field(
        request, organisation.id, amendment.field, amendment.was or min(rules.EMPTY_ANSWERS)
    )


def _apply_amendment(request: Request, organisation: Organisation, amendment: Amendment) -> str:
    """Accept a pending amendment, update its field and return the journal entry's hash."""
    updated = rules.with_field_value(organisation.details, amendment.field, amendment.becomes)
    request.store.amendments.decide(
        amendment.id, is_accepted=True, decided_by=request.actor.id, now=request.now
    )
    request.store.organisations.update_details(organisation.id, updated)
    return request.audit("card corrected", organisation=organisation.id, amendment=amendment.id)


def show_amendment(request: Request, callback: callbacks.AmendmentCallback) -> Screen:
    return show_amendment_by_id(request, callback.amendment_id)


def show_amendment_by_id(request: Request, amendment_id: int) -> Screen:
    amendment = request.store.amendments.get(amendment_id)
    organisation = request.store.organisations.get(amendment.organisation_id)
    return views.amendment_review_card(organisation, amendment)


def accept_amendment(request: Request, callback: callbacks.AcceptAmendment) -> Screen:
    """Apply a pending amendment and notify the organisation's representatives.

    Raises:
        Refusal: If it is decided or outdated, its INN is taken, or the reviewer belongs to the
            organisation.
    """
    amendment = _get_reviewable_amendment(request, callback.amendment_id)
    organisation = request.store.organisations.get(amendment.organisation_id)
    rules.check_amendment_current(amendment, organisation.details)
    if amendment.field is OrganisationField.INN:
        _check_inn_is_free(request, organisation.id, amendment.becomes)
    entry_hash = _apply_amendment(request, organisation, amendment)
    request.refresh_live_cards(callbacks.ShowAmendment(amendment.id))
    updated = request.store.organisations.get(organisation.id)
    notice = views.amendment_accepted_notice(updated, amendment)
    request.notify_representatives(
        organisation.id, notice, kind="amendment settled", key=entry_hash
    )
    return show_amendment_by_id(request, amendment.id)


def start_amendment_refusal(request: Request, callback: callbacks.RefuseAmendment) -> Screen:
    amendment = _get_reviewable_amendment(request, callback.amendment_id)
    return open_form(request, forms.AMENDMENT_REFUSAL_FORM, subject_id=amendment.id)


def submit_amendment_refusal(request: Request, draft: Draft) -> Screen:
    """Refuse an amendment and send the reason to its author."""
    amendment, store = _get_reviewable_amendment(request, draft.subject), request.store
    reason, actor_id = draft.answers["text"], request.actor.id
    store.amendments.decide(
        amendment.id, is_accepted=False, decided_by=actor_id, now=request.now, reason=reason
    )
    decided = store.amendments.get(amendment.id)
    organisation_id = decided.organisation_id
    request.refresh_live_cards(callbacks.ShowAmendment(amendment.id))
    entry_hash = request.audit(
        "correction refused", organisation=organisation_id, amendment=amendment.id
    )
    notice = views.amendment_refused_notice(store.organisations.get(organisation_id), decided)
    author = store.people.get(decided.proposed_by)
    request.notify(author, notice, kind="amendment settled", key=entry_hash)
    return show_amendment_by_id(request, amendment.id)


def _get_reviewable_amendment(request: Request, amendment_id: int) -> Amendment:
    amendment = request.store.amendments.get(amendment_id)
    rules.check_amendment_pending(amendment)
    if is_own_organisation(request, amendment.organisation_id):
        raise Refusal("proposal-concerns-you")
    return amendment


def is_amendment_pending(context: Context, _person_id: int, key: str) -> bool:
    return context.store.amendments.get(id_from_key(key)).settled_at is None


def list_amendment_tasks(request: Request) -> list[Task]:
    """Return an organiser's tasks to review amendments, except for their own organisations."""
    if not request.has_permission(Permission.MANAGE):
        return []
    organisations = request.store.organisations
    own_ids = organisations.list_ids_for_person(request.actor.id)
    pending = request.store.amendments.list_pending()
    by_id = organisations.get_many(amendment.organisation_id for amendment in pending)
    return [
        views.amendment_review_task(by_id[amendment.organisation_id], amendment)
        for amendment in pending
        if amendment.organisation_id not in own_ids
    ]


def amendments_history(request: Request, organisation_id: int) -> list[tuple[datetime, Text]]:
    """Return (time, history line) for an organisation's latest accepted amendments."""
    amendments = request.store.amendments.list_for_organisation(organisation_id)
    accepted = [amendment for amendment in amendments if amendment.is_accepted]
    return [*map(views.amendment_history_entry, accepted[-MAX_HISTORY_AMENDMENTS:])]


def amendments_personal_data(request: Request) -> PersonalData:
    amendments = request.store.amendments.list_by_author(request.actor.id)
    return PersonalData("data-amendments", [*map(views.amendment_personal_data_text, amendments)])


_member_route = partial(Route, permission=Permission.READ)
_edit_route = partial(Route, permission=Permission.REPRESENT, refresh=show_editable_fields)
_review_route = partial(Route, permission=Permission.MANAGE, refresh=show_amendment)


_REPRESENTATIVES_WORDS = (
    r"(добав|приглас)\w+ (коллег|сотрудник|представител)|(помен|смен|измен)\w+ (\w+ )?телефон"
    r"|(add|invite) (\w+ )?(colleague|representative)|(change|update) (\w+ )?phone"
)

FEATURE = Feature(
    answers=(Answer(_REPRESENTATIVES_WORDS, Permission.READ, _answer_with_representatives),),
    routes=(
        _member_route("organisation", show_my_organisation),
        _member_route(callbacks.ShowMyOrganisation, show_my_organisation),
        _member_route(callbacks.ShowOrganisation, show_organisation),
        _member_route(callbacks.ShowRepresentatives, show_representatives),
        _member_route(callbacks.ShowOrganisationHistory, show_history),
        _edit_route(callbacks.EditNeeds, start_needs_edit),
        Route(callbacks.ChooseOrganisationField, show_editable_fields, Permission.REPRESENT),
        _edit_route(callbacks.EditOrganisationField, start_field_edit),
        _edit_route(callbacks.SetOrganisationField, set_field_choice),
        Route(callbacks.UndoAmendment, undo_amendment, Permission.REPRESENT, has_side_effects=True),
        Route(callbacks.ShowAmendment, show_amendment, Permission.MANAGE),
        _review_route(callbacks.AcceptAmendment, accept_amendment, edit_in_place=True),
        _review_route(callbacks.RefuseAmendment, start_amendment_refusal),
    ),
    forms=(
        FormRoute(
            forms.NEEDS_FORM,
            Permission.REPRESENT,
            submit_needs,
            _show_card_for_editor,
            subject="organisation",
        ),
        *(
            FormRoute(
                form,
                Permission.REPRESENT,
                submit_field_edit,
                _show_card_for_subject,
                subject=lambda subject: {"organisation": FieldRef.from_subject(subject).owner_id},
                checks={"text": check_field_value},
            )
            for form in (forms.REQUIRED_FIELD_FORM, forms.CLEARABLE_FIELD_FORM)
        ),
        FormRoute(
            forms.AMENDMENT_REFUSAL_FORM,
            Permission.MANAGE,
            submit_amendment_refusal,
            show_amendment_by_id,
            subject="amendment",
            precondition=_get_reviewable_amendment,
        ),
    ),
    menu=(MenuEntry("menu-organisation", callbacks.ShowMyOrganisation(), Permission.READ, 7),),
    before_send={
        "vote handed over": always_send,
        "nobody left": always_send,
        "amendment": is_amendment_pending,
        "amendment settled": always_send,
        "card corrected": always_send,
    },
    personal_data=(mandates_personal_data, amendments_personal_data),
    tasks=(list_amendment_tasks,),
    history=(amendments_history,),
)
