"""Screens of the directory: search results and participant cards."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from datetime import date

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.directory.rules import (
    Search,
    SearchField,
    SearchMatch,
    SearchResults,
    best_matching_excerpt,
    find_spokesperson,
)
from bot.people.invitations.views import invitations_button
from bot.people.membership.rules import can_change_status
from bot.people.membership.views import membership_button
from bot.people.organisations.rules import Organisation, OrganisationField, Representative
from bot.people.organisations.views import (
    display_value,
    edit_organisation_button,
    organisation_blocks,
    organisation_button,
    people_table,
)
from bot.people.second_approval.rules import Proposal, ProposalKind
from bot.people.second_approval.views import (
    PendingApproval,
    drop_proposal_button,
    pending_approval_paragraphs,
    permitted_approval_buttons,
)
from bot.ui.parsing.phone_and_email import phone_text
from bot.ui.screen import (
    Block,
    Button,
    Heading,
    Row,
    Screen,
    Status,
    Table,
    Text,
    Value,
    screen,
)

_SHOW_ALL = Button(Text("directory-all"), callbacks.ShowDirectory()).as_back()
_COLUMNS = (
    "directory-organisation",
    "label-specialisation",
    "label-cluster_role",
    "directory-representative",
)


def directory_screen(
    ids: Sequence[int],
    load_row: Callable[[int], Row],
    search: Callable[[str], Sequence[int]],
    *,
    is_staff: bool,
) -> Screen:
    """List all participants; `load_row` returns the `directory_row` of an organisation id."""
    last_columns = ("label-phone", "directory-joined") if is_staff else ("label-offers",)
    return screen(
        Heading(Text("directory-list")),
        Table(ids, load_row, columns=(*_COLUMNS, *last_columns), main_columns=2, search=search),
        Text("directory-how-to-search" if ids else "directory-none"),
        buttons=[menu_button()],
        source=callbacks.ShowDirectory(),
    )


def directory_row(
    organisation: Organisation, people: Sequence[Representative], *, is_staff: bool
) -> Row:
    """Describe a participant. Only staff see contact persons, phones and who has joined."""
    details = organisation.details
    person = people[0] if is_staff and people else find_spokesperson(people)
    cells: list[Value] = [
        best_matching_excerpt(details.specialisation or "", ""),
        display_value(OrganisationField.CLUSTER_ROLE, details.cluster_role),
        person.name if person else None,
    ]
    if is_staff:
        has_joined = any(colleague.has_account for colleague in people)
        cells.append(phone_text(person.phone) if person and person.phone else None)
        not_yet = Status(Text("directory-joined-no"), "warning")
        cells.append(Text("directory-joined-yes") if has_joined else not_yet)
    else:
        cells.append(details.offers)
    return Row(details.short_name, cells, link=callbacks.ShowParticipant(organisation.id))


def search_results_screen(
    search_id: int, search: Search, results: SearchResults, load: Callable[[int], Organisation]
) -> Screen:
    """List matches with an excerpt each."""

    def to_row(match: SearchMatch) -> Row:
        details = load(match.organisation_id).details
        key, text = {
            SearchField.OFFERS: ("directory-offers", details.offers),
            SearchField.NEEDS: ("directory-needs", details.needs),
        }.get(match.part, ("as-is", details.specialisation))
        excerpt = Text.of(key, text=best_matching_excerpt(text or "", search.words))
        return Row(details.short_name, [excerpt], callbacks.ShowParticipant(match.organisation_id))

    if search.part:
        key = (
            "directory-who-needs-it"
            if search.part is SearchField.NEEDS
            else "directory-who-offers-it"
        )
    elif results.matches:
        key = "directory-near" if results.is_partial else "directory-found"
    else:
        key = "directory-not-found"
    return screen(
        Heading(Text.of(key, words=search.words)),
        Table(results.matches, to_row) if results.matches else Text("directory-no-partners"),
        buttons=[_SHOW_ALL],
        source=callbacks.ShowSearchResults(search_id),
    )


def public_participant_screen(
    organisation: Organisation, people: Sequence[Representative], additions: Sequence[Screen]
) -> Screen:
    """Return a participant's card as other participants see it, without phone numbers.

    `additions` are the results of `Feature.participant_card`.
    """
    person = find_spokesperson(people)
    speaker = (
        Text.of("directory-speaker", name=person.name, position=person.position) if person else None
    )
    blocks = [block for addition in additions for block in addition.blocks]
    buttons = [button for addition in additions for button in addition.buttons]
    return _participant_card(organisation, [speaker, *blocks], buttons)


def own_participant_screen(
    organisation: Organisation, people: Sequence[Representative], *, today: date
) -> Screen:
    """Return a participant's card for its own representatives, with contact details."""
    manage = organisation_button(organisation).as_primary()
    return _participant_card(organisation, [people_table(people, today)], [manage])


def organiser_participant_screen(
    organisation: Organisation,
    people: Sequence[Representative],
    proposals: Sequence[PendingApproval],
    *,
    today: date,
    is_own: bool,
) -> Screen:
    """Return a participant's card for organisers, who cannot edit or suspend their own here."""
    notes = [text for pending in proposals for text in pending_approval_paragraphs(pending)]
    proposed = {pending.proposal.act for pending in proposals}
    buttons = [
        *(button for pending in proposals for button in permitted_approval_buttons(pending)),
        organisation_button(organisation) if is_own else edit_organisation_button(organisation.id),
        invitations_button(organisation.id) if organisation.is_confirmed else None,
        None if is_own else membership_button(organisation, proposed),
        *_propose_buttons(organisation, proposed),
    ]
    return _participant_card(organisation, [people_table(people, today), *notes], buttons)


def _participant_card(
    organisation: Organisation, blocks: Sequence[Block | None], buttons: Sequence[Button | None]
) -> Screen:
    return screen(
        *organisation_blocks(organisation),
        *blocks,
        buttons=[*buttons, _SHOW_ALL],
        source=callbacks.ShowParticipant(organisation.id),
    )


def _propose_buttons(
    organisation: Organisation, proposed: Collection[ProposalKind]
) -> list[Button]:
    vote = Button(Text("proposal-propose-vote"), callbacks.ProposeVotingRight(organisation.id))
    exclude = Button(Text("exclusion-propose"), callbacks.ProposeExclusion(organisation.id))
    is_observer = organisation.is_confirmed and not organisation.votes
    buttons = [vote] if is_observer and ProposalKind.VOTE not in proposed else []
    if (
        can_change_status(organisation, ProposalKind.EXCLUSION)
        and ProposalKind.EXCLUSION not in proposed
    ):
        buttons.append(exclude.as_destructive())
    return buttons


def revise_admission_buttons(
    organisation: Organisation, vote_proposal: Proposal | None
) -> list[Button]:
    """Return buttons for an organiser who admitted an organisation by mistake.

    They withdraw the pending `vote_proposal`, or propose a vote or an exclusion.
    """
    buttons = _propose_buttons(organisation, {vote_proposal.act} if vote_proposal else ())
    return [drop_proposal_button(vote_proposal), *buttons] if vote_proposal else buttons
