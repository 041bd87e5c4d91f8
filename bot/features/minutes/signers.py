"""Who may issue minutes, and who may sign them."""

from __future__ import annotations

from collections.abc import Collection
from functools import partial

from bot.features.assembly.models import Meeting
from bot.features.assembly.policies import may_see, runs_meeting
from bot.features.minutes.content import name_person
from bot.features.minutes.models import Content, Edition, ReplacedScan
from bot.features.minutes.state import MinutesState, needs_signature
from bot.features.people.listings.rules import filter_representatives
from bot.features.people.models import Listing
from bot.framework.request import Context, Request
from bot.framework.screen import Text
from bot.lib.parsing.text import join_filled

NOBODY = 0
"""Stands for a person's id in the answer that names no chair, or asks nobody to sign."""


def may_issue(request: Request, meeting: Meeting) -> bool:
    """Return whether the user is staff or, until minutes are signed, the meeting's secretary.

    Being the chair is not enough: whoever issues minutes cannot sign them.
    """
    if request.actor.is_organiser:
        return True
    return request.actor.person_id == meeting.secretary_id and runs_meeting(request, meeting)


def list_listings(context: Context, organisation_ids: Collection[int]) -> dict[int, list[Listing]]:
    """Return the people of these organisations; for a merged one, those of its successor."""
    key = ("listings of the roll", *organisation_ids)
    return context.store.load_once(key, partial(_load_listings, context, organisation_ids))


def _load_listings(context: Context, organisation_ids: Collection[int]) -> dict[int, list[Listing]]:
    listings = context.store.listings.list_by_organisation()
    organisations = context.store.organisations.get_many(organisation_ids)
    result = {}
    for organisation_id, organisation in organisations.items():
        result[organisation_id] = listings.get(organisation.merged_into_id or organisation_id, [])
    return result


def list_representatives(context: Context, content: Content) -> list[tuple[Listing, str]]:
    """Return (listing, organisation's name) of those who now act for a voter that took part."""
    names = {voter.organisation_id: voter.name for voter in content.attending_voters}
    listings = list_listings(context, names)
    representatives = []
    for organisation_id, name in names.items():
        for listing in filter_representatives(listings[organisation_id]):
            representatives.append((listing, name))
    return representatives


def list_signer_ids(context: Context, content: Content) -> set[int]:
    """Return the present representatives of the voters that took part, and a meeting's chair.

    The chair of an absentee vote is whoever the issuer names, and has witnessed nothing.
    """
    ids = {listing.person_id for listing, _name in list_representatives(context, content)}
    if content.chair_id and not content.is_remote:
        ids.add(content.chair_id)
    return ids


def may_sign(context: Context, person_id: int | None, edition: Edition, content: Content) -> bool:
    """Return whether a person could sign at the issue, and `list_signer_ids` still has them."""
    if person_id not in edition.signer_ids:
        return False
    if person_id == content.chair_id and not content.is_remote:
        return True
    ids = context.store.minutes.list_represented_ids(person_id)
    return any(voter.organisation_id in ids for voter in content.attending_voters)


def is_able_to_sign(context: Context, person_id: int, edition: Edition, content: Content) -> bool:
    """Return whether a person `may_sign`, and has not lost access by leaving the cluster."""
    if not may_sign(context, person_id, edition, content):
        return False
    return may_see(context.as_person(person_id), context.store.meetings.get(edition.meeting_id))


def may_open_replaced_scan(request: Request, replaced: ReplacedScan) -> bool:
    """Return whether the user is staff, or may sign the scan's edition or a later one.

    An emailed link is not enough, since it may have been forwarded.
    """
    if request.actor.link_subject is not None:
        return False
    if request.actor.is_organiser:
        return True
    repository = request.store.minutes
    person_id = request.actor.id
    for edition in repository.list_editions(replaced.meeting_id):
        content = repository.load_content(edition)
        if edition.edition >= replaced.edition and is_able_to_sign(
            request, person_id, edition, content
        ):
            return True
    return False


def is_closed_scan(request: Request, reference: str) -> bool:
    """Return whether a file belongs to a replaced or withdrawn scan that the user may not open."""
    replaced = request.store.minutes.list_replaced_scans_with_file(reference)
    return bool(replaced) and not any(may_open_replaced_scan(request, each) for each in replaced)


def identify(context: Context, person_id: int) -> str:
    """Return the name under which a signature or a scan is shown, with the person's places.

    The issuer may have typed the name, and may have invited the person as a guest. The place is
    what lets members see who really signed, and find their listing in the activity log.
    """
    organisations = context.store.organisations.list_participants_for_person(person_id)
    places = [organisation.name for organisation in organisations]
    if person_id in context.store.organisers.list_ids():
        places = [context.app.in_default_language(Text("minutes-signer-is-organiser"))]
    elif not places:
        places = [context.app.in_default_language(Text("minutes-signer-is-guest"))]
    name = name_person(context, person_id).name
    return join_filled(", ", (name, *places))


def name_signers(context: Context, edition: Edition, content: Content) -> list[Text]:
    """Say who is asked to sign, and name the chair if they could sign instead."""
    lines = []
    if edition.asked_id:
        lines.append(Text.of("minutes-asked-to-sign", name=identify(context, edition.asked_id)))
    chair_id = content.chair_id
    if (
        chair_id
        and chair_id != edition.asked_id
        and is_able_to_sign(context, chair_id, edition, content)
    ):
        lines.append(Text.of("minutes-chair-may-sign", name=identify(context, chair_id)))
    return lines


def list_candidates(context: Context, meeting: Meeting, content: Content) -> dict[int, str]:
    """Return {id: label} of those whom the user can ask to sign, the chair first.

    A signature is pressed in the chat or on the website, so they need an address that works, and
    nobody who has left the cluster can be asked.
    """
    labels = {}
    chair = content.chair
    if (
        chair
        and chair.person_id in context.store.meetings.list_invited_person_ids(meeting)
        and context.store.people.is_reachable(chair.person_id, context.app.channels)
    ):
        labels[chair.person_id] = chair.name or ""
    participant_ids = {each.id for each in context.store.organisations.list_participants()}
    reachable = []
    for listing, name in list_representatives(context, content):
        if listing.organisation_id in participant_ids and listing.channel in context.app.channels:
            reachable.append((listing, name))
    for person_id, text in label_representatives(context, reachable).items():
        labels.setdefault(person_id, text)
    labels.pop(context.actor_id, None)
    return labels


def label_representatives(
    context: Context, representatives: Collection[tuple[Listing, str]]
) -> dict[int, str]:
    """Return {person id: label} for a picker, with the names that the minutes print."""
    person_ids = {listing.person_id for listing, _name in representatives}
    people = context.store.minutes.list_participants(person_ids)
    labels: dict[int, str] = {}
    for listing, organisation in representatives:
        person = people[listing.person_id][listing.organisation_id]
        labels.setdefault(listing.person_id, label(person.name, organisation))
    return labels


def label(name: str | None, organisation: str | None) -> str:
    return join_filled(" · ", (name, organisation))


def propose(context: Context, state: MinutesState, content: Content) -> int | None:
    """Return who is asked to sign, or NOBODY; None if the issuer must choose.

    That is the first of these who can be asked: a new chair, whoever signed or was asked last time,
    the chair. If the minutes need no signature, it is only whoever was asked last time. It is
    NOBODY if the last issuer chose paper.
    """
    candidates = list_candidates(context, state.meeting, content)
    earlier_ids = []
    if state.edition:
        earlier_ids = [state.edition.signed_by, state.edition.asked_id]
        if state.edition.issued_by and not any(earlier_ids):
            return NOBODY

    chair_id = content.chair_id
    preferred_ids = earlier_ids
    is_needed = needs_signature(context, state, content)
    if is_needed:
        if state.content and chair_id == state.content.chair_id:
            preferred_ids = [*earlier_ids, chair_id]
        else:
            preferred_ids = [chair_id, *earlier_ids]

    for person_id in preferred_ids:
        if person_id in candidates:
            return person_id
    if is_needed and candidates:
        return None
    return NOBODY
