"""Screens for choosing an announcement's audience, and card lines that describe it."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import partial

from bot.announcements import callbacks
from bot.announcements.audiences.rules import AudienceScope, Reach
from bot.announcements.composing.views import card_button, staff_message
from bot.announcements.overview.rules import Announcement
from bot.people.organisations.rules import CLUSTER_ROLES, Organisation
from bot.ui.screen import (
    Button,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    screen,
)


def audience_menu_button(announcement: Announcement) -> Button:
    key = "audiences-change" if announcement.audience else "audiences-choose"
    return Button(Text(key), callbacks.ShowAudienceMenu(announcement.id))


def audience_text(announcement: Announcement) -> Text:
    """Name the audience: everybody, a role or selected organisations."""
    if announcement.audience is AudienceScope.ROLE:
        text = Text.of("audiences-to-role", role=Text(f"cluster-role-{announcement.cluster_role}"))
    else:
        key = f"audiences-to-{announcement.audience}"
        text = Text.of(key, organisations=announcement.selected_count)
    return Text.of("audiences-voting-only", audience=text) if announcement.voting_only else text


def reach_text(reach: Reach) -> Text:
    """State how many would and would not receive the announcement."""
    counts = {"people": reach.people, "organisations": reach.organisations}
    return Text.of(
        "audiences-reach", **counts, unreachable=reach.unreachable, absent=reach.never_signed_in
    )


def audience_menu_screen(announcement: Announcement, audience_keys: Sequence[str]) -> Screen:
    """Return the ways to choose recipients, including each registered `Audience` key."""
    id_ = announcement.id
    toggled = callbacks.Selection.OFF if announcement.voting_only else callbacks.Selection.ON
    label = "audiences-voting-ticked" if announcement.voting_only else "audiences-voting-unticked"
    buttons = [
        Button(Text("audiences-everybody"), callbacks.AddressToEverybody(id_)).as_primary(),
        Button(Text("audiences-chosen"), callbacks.ShowOrganisationPicker(id_)),
        Button(Text("audiences-role"), callbacks.ShowRolePicker(id_)),
        Button(Text(label), callbacks.SetVotingOnly(id_, toggled)),
        Button(Text("audiences-competence"), callbacks.StartCompetenceSearch(id_)),
        *(
            Button(Text(f"audiences-{key}"), callbacks.ShowAudienceOptions(id_, key))
            for key in audience_keys
        ),
    ]
    view = staff_message("audiences-question", announcement, *buttons)
    return replace(view, source=callbacks.ShowAudienceMenu(id_))


def audience_options_screen(
    announcement: Announcement, audience_key: str, options: Sequence[tuple[int, Text]]
) -> Screen:
    """List each (id, label) of a meeting or announcement in `options`."""
    select = partial(callbacks.SelectAudienceOption, announcement.id, key=audience_key)
    return screen(
        Heading(Text(f"audiences-{audience_key}")),
        Text(f"audiences-which-{audience_key}" if options else f"audiences-none-{audience_key}"),
        Table(options, lambda option: Row(option[1], link=select(option[0]))),
        buttons=[audience_menu_button(announcement).as_back()],
    )


def role_picker_screen(announcement: Announcement) -> Screen:
    roles = [
        Button(Text(f"cluster-role-{role}"), callbacks.AddressToRole(announcement.id, role))
        for role in CLUSTER_ROLES
    ]
    buttons = [*map(Button.as_option, roles), card_button(announcement).as_back()]
    return screen(Heading(Text("audiences-which-role")), buttons=buttons)


def organisation_picker_screen(
    announcement: Announcement, organisations: Sequence[Organisation], selected_ids: Collection[int]
) -> Screen:
    def to_row(organisation: Organisation) -> Row:
        is_selected = organisation.id in selected_ids
        key = "audiences-ticked" if is_selected else "audiences-unticked"
        toggled = callbacks.Selection.OFF if is_selected else callbacks.Selection.ON
        toggle = callbacks.ToggleOrganisation(announcement.id, organisation.id, toggled)
        return Row(Text.of(key, name=organisation.details.short_name), link=toggle)

    label = Text.of("audiences-done", organisations=len(selected_ids))
    done = Button(label, callbacks.AddressToSelected(announcement.id)).as_primary()
    return screen(
        Heading(Text("audiences-which-organisations")),
        Text("audiences-which-organisations-body"),
        Table(organisations, to_row),
        buttons=[done if selected_ids else None, card_button(announcement).as_back()],
        source=callbacks.ShowOrganisationPicker(announcement.id),
    )
