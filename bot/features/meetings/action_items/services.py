"""Finding the assignees of pasted action items, and which of a meeting's items a user sees."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from bot.features.assembly.models import Meeting
from bot.features.assembly.policies import runs_meeting
from bot.features.meetings.action_items import parser
from bot.features.people.models import Listing, Organisation
from bot.features.people.organisations.rules import ENTREPRENEUR
from bot.features.roadmap.models import ActionItem
from bot.framework.request import Context, Request
from bot.lib.parsing.person_names import matches_name
from bot.lib.refusal import Refusal

_MAX_NAMED = 5
"""How many candidates the refusal of an ambiguous assignee names."""


def list_visible(request: Request, meeting: Meeting, agenda_item_id: int) -> list[ActionItem]:
    """Return the action items of an agenda item that the user may see.

    Until the minutes are issued, only those who run the meeting see them.
    """
    all_items = request.store.action_items.list_for_meeting(meeting.id)
    items = [item for item in all_items if item.agenda_item_id == agenda_item_id]
    if runs_meeting(request, meeting):
        return items
    return [item for item in items if item.published_on]


def from_lines(context: Context, text: str) -> list[ActionItem]:
    """Return unsaved items for the form's answer.

    An assignee is read as the first of these that fits: all participants, a person who is listed
    for a participant, an organiser, an organisation.

    Raises:
        Refusal: If an assignee is unknown or ambiguous.
    """
    participants = {
        organisation.id: organisation
        for organisation in context.store.organisations.list_participants()
    }
    listings = context.store.listings.list_of_participants()
    organisers = context.store.organisers.list_all()

    items = []
    for number, line in enumerate(parser.parse_action_item_lines(text), 1):
        item = ActionItem(text=line.text, due=date.fromisoformat(line.due))
        name = line.assignee
        staff = [person for person in organisers if person.name and matches_name(name, person.name)]
        if parser.means_all_participants(name):
            item = replace(item, is_for_everybody=True)
        elif listing := _find_listing(number, name, listings, participants):
            organisation = participants[listing.organisation_id]
            item = replace(item, organisation_id=organisation.id)
            # A sole trader is the organisation, and is not named a second time as its person.
            is_sole_trader = listing.is_main and organisation.details.legal_form == ENTREPRENEUR
            if not is_sole_trader:
                item = replace(item, person_id=listing.person_id)
        elif len(staff) > 1:
            names = ", ".join(str(person.name) for person in staff[:_MAX_NAMED])
            raise Refusal("action-person-unclear", number=number, who=name, names=names)
        elif staff:
            item = replace(item, person_id=staff[0].person_id)
        else:
            item = replace(item, organisation_id=_get_organisation_id(number, name, participants))
        items.append(item)
    return items


def _find_listing(
    number: int, name: str, listings: Sequence[Listing], participants: dict[int, Organisation]
) -> Listing | None:
    matches = [listing for listing in listings if listing.name and matches_name(name, listing.name)]
    if not matches:
        return None
    if len({listing.person_id for listing in matches}) > 1:
        names = [
            f"{listing.name} ({participants[listing.organisation_id].name})"
            for listing in matches[:_MAX_NAMED]
        ]
        raise Refusal("action-person-unclear", number=number, who=name, names=", ".join(names))
    return matches[0]


def _get_organisation_id(number: int, name: str, participants: dict[int, Organisation]) -> int:
    matches = [
        organisation
        for organisation in participants.values()
        if parser.names_organisation(name, organisation.details)
    ]
    names = [organisation.name for organisation in matches]
    index = parser.find_name_index(name, names)
    if index is None:
        key = "action-who-unclear" if matches else "action-who-unknown"
        raise Refusal(key, number=number, who=name, names=", ".join(names[:_MAX_NAMED]))
    return matches[index].id
