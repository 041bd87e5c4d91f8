"""An organisation's card, representatives and history, and screens for amendments."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import date, datetime

from bot.home.inquiries.views import truncate_quote
from bot.home.menu.views import menu_button, notice_screen
from bot.people import callbacks
from bot.people.applications.views import another_application_button
from bot.people.organisations.rules import (
    Amendment,
    Authority,
    Basis,
    ContactOrigin,
    MembershipChange,
    Organisation,
    OrganisationField,
    Representative,
    RepresentativeField,
    get_field_value,
)
from bot.people.powers_of_attorney.rules import is_authority_valid
from bot.ui.feature import Task
from bot.ui.parsing.phone_and_email import phone_text
from bot.ui.screen import (
    Block,
    Button,
    Facts,
    Heading,
    Linkified,
    Row,
    Screen,
    Status,
    Table,
    Text,
    Value,
    screen,
)

_PROFILE_FIELDS = ("cluster_role", "specialisation", "offers", "needs", "address")
_LEGAL_FIELDS = ("full_name", "inn", "ogrn", "kpp", "legal_form")
_PEOPLE_COLUMNS = (
    "label-name",
    "label-position",
    "representative-role",
    "label-phone",
    "label-email",
    "label-basis",
)

MAX_VALUE_CHARS = 500
MAX_HISTORY_VALUE_CHARS = 60


def edit_needs_button(organisation: Organisation) -> Button:
    return Button(Text("organisation-needs"), callbacks.EditNeeds(organisation.id))


def choose_organisation_screen(organisations: Sequence[Organisation]) -> Screen:
    """Ask a person who represents several organisations which one to open."""
    return screen(
        Heading(Text("organisation-which")),
        Table(
            organisations,
            lambda own: Row(own.name, link=callbacks.ShowOrganisation(own.id)),
        ),
        buttons=[another_application_button(), menu_button()],
        source=callbacks.ShowMyOrganisation(),
    )


def organisation_card(
    organisation: Organisation,
    representative_count: int,
    *,
    is_voting_right_pending: bool,
    amendments: Sequence[Amendment],
    actions: Sequence[Button | None],
) -> Screen:
    """Show an organisation's details and status to its own people."""
    people = Button(
        Text.of("organisation-representatives", count=representative_count),
        callbacks.ShowRepresentatives(organisation.id),
    )
    history = Button(
        Text("organisation-history"), callbacks.ShowOrganisationHistory(organisation.id)
    )
    changes = [proposed_change_text(item) for item in amendments if item.settled_at is None]
    return screen(
        *organisation_blocks(organisation),
        Text("proposal-open-vote") if is_voting_right_pending else None,
        Table(changes, Row, caption=Text("amendment-waiting")),
        buttons=[people.as_section(), *actions, history.as_section(), menu_button()],
        source=callbacks.ShowOrganisation(organisation.id),
    )


def organisation_blocks(organisation: Organisation) -> tuple[Block, ...]:
    """Return the top of a card: name, status, business profile and the known legal details."""
    details = organisation.details
    vote = "organisation-votes" if organisation.votes else "organisation-observes"
    state = Text(f"organisation-status-{organisation.status}")
    status: dict[str, Value] = {
        "organisation-status": Status(state, "good" if organisation.is_confirmed else "warning"),
        "organisation-participation": Text(vote) if organisation.is_confirmed else None,
    }
    legal = _field_values(organisation, _LEGAL_FIELDS)
    if details.full_name == details.short_name:
        del legal["label-full_name"]
    return Heading(details.short_name), profile_facts(organisation), Facts(status | legal)


def profile_facts(organisation: Organisation) -> Facts:
    return Facts(_field_values(organisation, _PROFILE_FIELDS))


def _field_values(organisation: Organisation, keys: Sequence[str]) -> dict[str, Value]:
    return {
        f"label-{field}": display_value(field, get_field_value(organisation.details, field) or None)
        for field in map(OrganisationField, keys)
    }


def representatives_screen(
    organisation: Organisation, people: Sequence[Representative], *, today: date
) -> Screen:
    return screen(
        Heading(Text("organisation-people")),
        people_table(people, today, has_links=organisation.is_confirmed),
        buttons=[back_to_organisation_button(organisation.id)],
        source=callbacks.ShowRepresentatives(organisation.id),
    )


def people_table(
    people: Sequence[Representative], today: date, *, has_links: bool = True
) -> Table[Representative]:
    """List people with their contact details and authority; a link opens the mandate."""

    def to_row(person: Representative) -> Row:
        facts = representative_facts(person, today)
        link = callbacks.ShowMandate(person.organisation_id, person.id) if has_links else None
        return Row(person_title(person), [facts[key] for key in _PEOPLE_COLUMNS[1:]], link)

    return Table(people, to_row, columns=_PEOPLE_COLUMNS, main_columns=len(_PEOPLE_COLUMNS))


def source_text(source: str) -> Text:
    """Put `Representative.source` into words; by default, the data came from an organiser."""
    match = re.fullmatch(rf"({'|'.join(ContactOrigin)}):(\d{{4}}-\d\d-\d\d)(?:, (.+))?", source)
    if match is None:
        return Text.of("as-is", text=source or Text("contact-source-organiser"))
    origin = Text.of(f"contact-source-{match[1]}", day=date.fromisoformat(match[2]))
    return Text.of("contact-source-added-by", origin=origin, name=match[3]) if match[3] else origin


def person_title(person: Representative) -> Value:
    """Return the name, or else a detail that tells the person apart in a list."""
    if title := person.name or person.position or person.email:
        return title
    return phone_text(person.phone) if person.phone else Text.of("missing-value", variable="name")


def membership_history_entry(change: MembershipChange, label: str) -> tuple[datetime, Text]:
    """Return (time, line) for a membership change; `label` comes from `classify_changes`."""
    actor = Text.of("history-by", name=change.actor_name) if change.actor_name else ""
    reason = Text.of("history-why", reason=change.reason) if change.reason else ""
    event = Text(f"history-{label}")
    return change.at, Text.of("history", at=change.at, what=event, by=actor, why=reason)


def history_screen(organisation: Organisation, events: Sequence[tuple[datetime, Text]]) -> Screen:
    return screen(
        Heading(Text("organisation-history")),
        Table([line for _, line in events], Row),
        buttons=[back_to_organisation_button(organisation.id)],
        source=callbacks.ShowOrganisationHistory(organisation.id),
    )


def authority_text(authority: Authority) -> Text:
    """Name the basis of an authority, with number and dates for a power of attorney."""
    if authority.basis is not Basis.POWER_OF_ATTORNEY:
        return Text(f"basis-{authority.basis}")
    key = "authority-proxy" if authority.number else "authority-proxy-unnumbered"
    return Text.of(
        key, number=authority.number, issued=authority.issued, until=authority.valid_until
    )


def minutes_authority_text(authority: Authority) -> Text:
    """Word the basis on which a person acted for the minutes, without the expiry date."""
    if authority.basis is Basis.POWER_OF_ATTORNEY and authority.number:
        return Text.of("minutes-acts-by-number", number=authority.number, issued=authority.issued)
    return Text.of(f"minutes-acts-as-{authority.basis}", issued=authority.issued)


def representative_facts(person: Representative, today: date) -> dict[str, Value]:
    """Return a person's details at an organisation by the locale key of their label."""
    is_contact = person.is_contact
    role = "representative-main" if person.is_voting else "representative-deputy"
    authority = authority_text(person.authority)
    if not is_authority_valid(person.authority, today):
        authority = Text.of("authority-expired", authority=authority)
    elif person.is_unchecked:
        authority = Text.of("authority-unchecked", authority=authority)
    channel = Text.of("representative-channel", channel=person.channel)
    source = source_text(person.source) if is_contact and person.source else None
    return {
        "label-position": person.position,
        "representative-role": Text("organisation-contact" if is_contact else role),
        "label-phone": phone_text(person.phone) if person.phone else None,
        "label-email": Linkified(person.email) if person.email else None,
        "label-basis": None if is_contact else authority,
        "representative-messages": channel if person.channel and person.has_account else None,
        "representative-source": source,
    }


def mandate_personal_data(
    organisation: Organisation, person: Representative, *, today: date
) -> Facts:
    """Return the organisation's name and the person's details there, for /mydata."""
    name = organisation.details.full_name
    return Facts({"directory-organisation": name, **representative_facts(person, today)})


def back_to_organisation_button(organisation_id: int) -> Button:
    return Button(Text("form-back"), callbacks.ShowOrganisation(organisation_id)).as_back()


def edit_organisation_button(organisation_id: int) -> Button:
    return Button(Text("amendment-correct"), callbacks.ChooseOrganisationField(organisation_id))


def display_value(field: OrganisationField | RepresentativeField, value: str | None) -> Value:
    """Return a localised Text for a fixed choice, else the value itself."""
    if value and field is OrganisationField.LEGAL_FORM:
        return Text(f"legal-form-{value}")
    if value and field is OrganisationField.CLUSTER_ROLE:
        return Text(f"cluster-role-{value}")
    return value


def choose_field_screen(organisation: Organisation, *, as_organiser: bool) -> Screen:
    """Ask which field of the organisation's card to edit."""
    organisation_id = organisation.id
    buttons = [
        Button(
            field_label(field), callbacks.EditOrganisationField(organisation_id, field)
        ).as_option()
        for field in OrganisationField
    ]
    card = callbacks.ShowParticipant if as_organiser else callbacks.ShowOrganisation
    return screen(
        Heading(Text.of("amendment-which", name=organisation.name)),
        Text("amendment-which-over" if as_organiser else "amendment-which-note"),
        buttons=[*buttons, Button(Text("form-back"), card(organisation_id)).as_back()],
        source=callbacks.ChooseOrganisationField(organisation_id),
    )


def field_choices_screen(
    organisation: Organisation, field: OrganisationField, choices: Sequence[str]
) -> Screen:
    """Show a field's current value and a button for each other choice."""
    organisation_id, current_value = organisation.id, get_field_value(organisation.details, field)
    buttons = [
        Button(
            Text(f"{field.replace('_', '-')}-{choice}"),
            callbacks.SetOrganisationField(organisation_id, field, choice),
        ).as_option()
        for choice in choices
        if choice != current_value
    ]
    back = Button(Text("form-back"), callbacks.ChooseOrganisationField(organisation_id)).as_back()
    return screen(
        Heading(field_label(field)),
        current_value_text(field, current_value),
        buttons=[*buttons, back],
    )


def current_value_text(field: OrganisationField | RepresentativeField, value: str | None) -> Text:
    """Show a field's label and current value."""
    is_phone = field is RepresentativeField.PHONE
    displayed = phone_text(value) if is_phone and value else display_value(field, value)
    return Text.of("amendment-now", label=field_label(field), value=displayed)


def field_heading(field: OrganisationField | RepresentativeField) -> Text:
    """Return the heading that names the field being edited."""
    return Text.of("amendment-line", label=field_label(field))


def field_label(field: OrganisationField | RepresentativeField) -> Text:
    return Text(f"label-{field}")


def proposed_change_text(amendment: Amendment) -> Text:
    """Show the field with its old and requested values."""
    return _change_text("amendment-difference", amendment)


def applied_change_text(amendment: Amendment) -> Text:
    """Show the field with its old and new values, in the past tense."""
    return _change_text("amendment-change", amendment)


def _change_text(key: str, amendment: Amendment, *, max_chars: int = MAX_VALUE_CHARS) -> Text:
    was, becomes = (
        display_value(amendment.field, value and truncate_quote(value, max_chars))
        for value in (amendment.was, amendment.becomes)
    )
    return Text.of(key, label=field_label(amendment.field), was=was, becomes=becomes)


def with_amendment_receipt(
    card: Screen, organisation: Organisation, amendment: Amendment
) -> Screen:
    """Say above a card what was changed, with a button to undo it."""
    done = Text.of(
        "amendment-done", name=organisation.name, difference=applied_change_text(amendment)
    )
    undo = Button(Text("amendment-put-back"), callbacks.UndoAmendment(amendment.id))
    return card.prepend(done).prepend_buttons(undo)


def amended_by_organiser_notice(organisation: Organisation, amendment: Amendment) -> Screen:
    """Tell the representatives what an organiser changed on their card."""
    card, change = organisation_button(organisation), applied_change_text(amendment)
    return notice_screen("amendment-by-organiser", card, name=organisation.name, difference=change)


def amendment_submitted_receipt(organisation: Organisation, amendment: Amendment) -> Screen:
    """Say that an organiser will review the change and that the old value stands until then."""
    text = Text.of("amendment-sent", difference=proposed_change_text(amendment))
    return screen(text, buttons=[organisation_button(organisation), menu_button()])


def amendment_review_card(organisation: Organisation, amendment: Amendment) -> Screen:
    """Show organisers an amendment, with its decision or the accept and refuse buttons."""
    accept = Button(Text("amendment-accept"), callbacks.AcceptAmendment(amendment.id))
    refuse = Button(Text("amendment-refuse"), callbacks.RefuseAmendment(amendment.id))
    card = Button(Text("amendment-open-card"), callbacks.ShowParticipant(organisation.id))
    key = "amendment-was-accepted" if amendment.is_accepted else "amendment-was-refused"
    at, reviewer = amendment.settled_at, amendment.reviewer_name
    return screen(
        Heading(Text.of("amendment-asks", name=organisation.name)),
        Text.of("amendment-asks-note", author=amendment.author_name),
        proposed_change_text(amendment),
        Text.of(key, name=reviewer, at=at, reason=amendment.reason) if at else None,
        buttons=[*([] if at else [accept.as_primary(), refuse]), card, menu_button()],
        source=callbacks.ShowAmendment(amendment.id),
    )


def amendment_accepted_notice(organisation: Organisation, amendment: Amendment) -> Screen:
    heading = Heading(Text.of("amendment-accepted", name=organisation.name))
    return screen(
        heading, applied_change_text(amendment), buttons=[organisation_button(organisation)]
    )


def amendment_refused_notice(organisation: Organisation, amendment: Amendment) -> Screen:
    edit, change = edit_organisation_button(organisation.id), proposed_change_text(amendment)
    return notice_screen("amendment-turned-down", edit, difference=change, reason=amendment.reason)


def amendment_history_entry(amendment: Amendment) -> tuple[datetime, Text]:
    """Return (time, line) for an accepted amendment, with long values shortened."""
    at = amendment.settled_at or amendment.proposed_at
    change = _change_text("amendment-change", amendment, max_chars=MAX_HISTORY_VALUE_CHARS)
    author = amendment.author_name or Text("organisation-somebody")
    return at, Text.of("amendment-history", at=at, difference=change, name=author)


def amendment_review_task(organisation: Organisation, amendment: Amendment) -> Task:
    name, label = organisation.name, field_label(amendment.field)
    text = Text.of("task-amendment", name=name, label=label)
    button = Button(Text("task-amendment-open"), callbacks.ShowAmendment(amendment.id))
    return Task(None, text, button)


def amendment_personal_data_text(amendment: Amendment) -> Text:
    at = amendment.proposed_at
    return Text.of("data-amendment", at=at, difference=proposed_change_text(amendment))


def organisation_button(organisation: Organisation) -> Button:
    return Button(Text("menu-organisation"), callbacks.ShowOrganisation(organisation.id))
