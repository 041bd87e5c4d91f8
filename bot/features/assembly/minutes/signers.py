"""Who may issue minutes, and who may sign them."""

from __future__ import annotations

from collections.abc import Collection

from bot.features.assembly.minutes.models import Content, Edition
from bot.features.assembly.minutes.state import MinutesState
from bot.features.assembly.models import Meeting
from bot.features.assembly.policies import runs_meeting
from bot.features.people.models import Listing
from bot.framework.request import Context, Request


def may_issue(request: Request, meeting: Meeting) -> bool:
    """Staff and the secretary may. The chair does not, so as to be able to sign."""
    is_secretary = request.actor.person_id == meeting.secretary_id
    return (request.actor.is_organiser or is_secretary) and runs_meeting(request, meeting)


def list_listings(context: Context, organisation_ids: Collection[int]) -> dict[int, list[Listing]]:
    """Return the people of these organisations; for a merged one, those of its successor."""
    listings = context.store.listings.list_by_organisation()
    organisations = context.store.organisations.get_many(organisation_ids)
    return {
        id_: listings.get(each.merged_into_id or id_, []) for id_, each in organisations.items()
    }


def list_representatives(context: Context, content: Content) -> list[tuple[Listing, str]]:
    """Return (listing, organisation's name) of those who now act for a voter that took part."""
    names = {each.organisation_id: each.name for each in content.voters if each.took_part}
    listings = list_listings(context, names)
    return [
        (listing, name)
        for id_, name in names.items()
        for listing in listings[id_]
        if not listing.is_contact
    ]


def list_signer_ids(context: Context, content: Content) -> set[int]:
    """Return the chair and the present representatives of the voters that took part."""
    ids = {listing.person_id for listing, _name in list_representatives(context, content)}
    return ids | {content.chair.person_id} if content.chair and content.chair.person_id else ids


def may_sign(context: Context, person_id: int | None, edition: Edition, content: Content) -> bool:
    """Return whether a person could sign at the issue, and has not been removed since."""
    return person_id in edition.signer_ids and person_id in list_signer_ids(context, content)


def list_candidates(context: Context, meeting: Meeting, content: Content) -> dict[int, str]:
    """Return {id: label} of those whom the user can ask to sign, the chair first.

    A signature is pressed in the chat or on the website, so they need an address that works, and
    a chair who has left the cluster cannot be asked.
    """
    labels, chair = {}, content.chair
    if (
        chair
        and chair.person_id in context.store.meetings.list_invited_person_ids(meeting)
        and context.store.people.is_reachable(chair.person_id, context.app.channels)
    ):
        labels[chair.person_id] = chair.name or ""
    for listing, name in list_representatives(context, content):
        if listing.channel in context.app.channels:
            labels.setdefault(listing.person_id, ", ".join(filter(None, (listing.name, name))))
    labels.pop(context.actor_id, None)
    return labels


def propose(context: Context, state: MinutesState, content: Content) -> int | None:
    """Return the id of a new chair, the last signer, the chair, an attendee or any candidate.

    Returns None if nobody can be asked, nobody was asked last time, or no signature is needed.
    """
    edition, candidates = state.edition, list_candidates(context, state.meeting, content)
    earlier_ids = [edition.signed_by, edition.asked_id] if edition else []
    if edition and edition.issued_by and not any(earlier_ids):
        return None
    chair_id = content.chair.person_id if content.chair else None
    old_chair = state.content.chair if state.content else None
    is_chair_new = chair_id != (old_chair.person_id if old_chair else None)
    preferred_ids = [chair_id, *earlier_ids] if is_chair_new else [*earlier_ids, chair_id]
    if not (content.is_remote and state.is_all_final):
        attendees = (each.attendee for each in content.voters)
        preferred_ids += [*(each.person_id for each in attendees if each), *candidates]
    return next((id_ for id_ in preferred_ids if id_ in candidates), None)
