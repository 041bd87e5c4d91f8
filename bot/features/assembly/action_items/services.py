"""Finding the assignees of pasted action items, and which of a meeting's items a user sees."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from bot.features.assembly.action_items import parser
from bot.features.assembly.models import Meeting
from bot.features.assembly.policies import runs_meeting
from bot.features.people.models import Listing, Organisation
from bot.features.people.organisations.rules import ENTREPRENEUR
from bot.features.roadmap.models import ActionItem
from bot.framework.request import Context, Request
from bot.lib.parsing.person_names import matches_name
from bot.lib.refusal import Refusal

_MAX_NAMED = 5


def list_visible(request: Request, meeting: Meeting, agenda_item_id: int) -> list[ActionItem]:
    """Until the minutes are issued, only those who run the meeting see its action items."""
    is_runner = runs_meeting(request, meeting)
    return [
        item
        for item in request.store.action_items.list_for_meeting(meeting.id)
        if item.agenda_item_id == agenda_item_id and (item.published_on or is_runner)
    ]


def from_lines(context: Context, text: str) -> list[ActionItem]:
    """Return unsaved items for the form's answer; refuse an unknown or ambiguous assignee."""
    participants = {o.id: o for o in context.store.organisations.list_all() if o.is_participant}
    listings, items = context.store.listings.list_of_participants(), []
    organisers = context.store.organisers.list_all()
    for number, line in enumerate(parser.parse_action_item_lines(text), 1):
        item, name = ActionItem(text=line.text, due=date.fromisoformat(line.due)), line.assignee
        staff = [each for each in organisers if each.name and matches_name(name, each.name)]
        if parser.means_all_participants(name):
            item = replace(item, is_for_everybody=True)
        elif listing := _find_listing(number, name, listings, participants):
            organisation = participants[listing.organisation_id]
            is_same = listing.is_main and organisation.details.legal_form == ENTREPRENEUR
            person_id = None if is_same else listing.person_id
            item = replace(item, organisation_id=organisation.id, person_id=person_id)
        elif len(staff) > 1:
            names = ", ".join(str(each.name) for each in staff[:_MAX_NAMED])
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
    matches = [each for each in listings if each.name and matches_name(name, each.name)]
    if len({each.person_id for each in matches}) > 1:
        names = (f"{m.name} ({participants[m.organisation_id].name})" for m in matches[:_MAX_NAMED])
        raise Refusal("action-person-unclear", number=number, who=name, names=", ".join(names))
    return matches[0] if matches else None


def _get_organisation_id(number: int, name: str, participants: dict[int, Organisation]) -> int:
    matches = [o for o in participants.values() if parser.names_organisation(name, o.details)]
    names = [organisation.name for organisation in matches]
    index = parser.find_name_index(name, names)
    if index is None:
        key = "action-who-unclear" if matches else "action-who-unknown"
        raise Refusal(key, number=number, who=name, names=", ".join(names[:_MAX_NAMED]))
    return matches[index].id
