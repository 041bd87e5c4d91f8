"""Who was on a body's list at an earlier moment, worked out from the activity log."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta

from bot.features.assembly.models import ASSEMBLY_ID, Member
from bot.features.people.models import Act, MembershipChange, OrganisationStatus
from bot.framework.request import Context
from bot.lib.parsing.text_folding import pad_numbers

FIRST_LIST_PERIOD = timedelta(days=1)
"""Whoever was entered within this time of a body's first member is on its first list."""


def list_members_at(
    context: Context, body_id: int, at: datetime, only_ids: Collection[int] | None = None
) -> list[Member]:
    """Return those who were the body's members at this moment, by their present names.

    A meeting may be older than the records, as when a new cluster enters its founding meeting.
    Such a meeting gets the first list that the body had.
    """
    present_members = context.store.bodies.list_members(body_id, only_ids)
    if not context.store.activity.has_membership_changed(body_id, since=at):
        return present_members

    changes = context.store.activity.list_membership_changes(body_id)
    past = _Membership(body_id)
    latest = _Membership(body_id)
    has_had_members = False
    for change in changes:
        latest.apply(change)
        if change.at <= at:
            past.apply(change)
            has_had_members |= past.is_member(change.organisation_id)
    if has_had_members:
        has_vote_by_id = past.list_members()
    else:
        has_vote_by_id = _find_first_list(body_id, changes)

    logged_ids = latest.list_members().keys()
    for member in present_members:
        if member.organisation_id not in logged_ids:  # the log does not say when it came
            has_vote_by_id[member.organisation_id] = member.votes

    member_ids = set(has_vote_by_id)
    if only_ids is not None:
        member_ids &= set(only_ids)
    members = []
    for organisation in context.store.organisations.get_many(member_ids).values():
        if not organisation.deleted_at:  # a deleted one was a mistake
            has_vote = has_vote_by_id[organisation.id]
            members.append(Member(organisation.id, organisation.name, has_vote))
    return sorted(members, key=lambda member: pad_numbers(member.name))


def _find_first_list(body_id: int, changes: Sequence[MembershipChange]) -> dict[int, bool]:
    """Return {id: whether it votes} of those who were members during the FIRST_LIST_PERIOD."""
    membership = _Membership(body_id)
    first_list: dict[int, bool] = {}
    ends_at = None
    for change in changes:
        if ends_at and change.at >= ends_at:
            break
        membership.apply(change)
        changed_id = change.organisation_id
        if change.other_id and changed_id in first_list:  # it had been entered twice
            del first_list[changed_id]
            changed_id = change.other_id
        if membership.is_member(changed_id):
            first_list[changed_id] = membership.has_vote(changed_id)
            ends_at = ends_at or change.at + FIRST_LIST_PERIOD
    return first_list


class _Membership:
    """The register and one body's list, as the entries of the log change them one by one."""

    def __init__(self, body_id: int) -> None:
        self._is_assembly = body_id == ASSEMBLY_ID
        self._statuses: dict[int, str | None] = {}
        self._listed_ids: set[int] = set()

    def apply(self, change: MembershipChange) -> None:
        organisation_id = change.organisation_id
        if change.act in {Act.ORGANISATION_ADDED, Act.STATUS_CHANGED}:
            self._statuses[organisation_id] = change.value
        elif change.act in {Act.ORGANISATION_DELETED, Act.ORGANISATIONS_MERGED}:
            self._statuses[organisation_id] = OrganisationStatus.FORMER
            if change.other_id and organisation_id in self._listed_ids:
                self._listed_ids.add(change.other_id)
        else:
            # A new list also drops those who have left the cluster, which the log does not repeat.
            self._listed_ids = set(filter(self._is_participant, self._listed_ids))
            if change.act is Act.BODY_LEFT:
                self._listed_ids.discard(organisation_id)
            else:
                self._listed_ids.add(organisation_id)

    def _is_participant(self, organisation_id: int) -> bool:
        return self._statuses.get(organisation_id) != OrganisationStatus.FORMER

    def is_member(self, organisation_id: int) -> bool:
        if not self._is_participant(organisation_id):
            return False
        if self._is_assembly:
            return organisation_id in self._statuses
        return organisation_id in self._listed_ids

    def has_vote(self, organisation_id: int) -> bool:
        """Return whether a member votes. In a smaller body even an observer of the cluster does."""
        if self._is_assembly:
            return self._statuses[organisation_id] == OrganisationStatus.VOTES
        return True

    def list_members(self) -> dict[int, bool]:
        """Return {id: whether it votes}."""
        members = {}
        for organisation_id in self._statuses.keys() | self._listed_ids:
            if self.is_member(organisation_id):
                members[organisation_id] = self.has_vote(organisation_id)
        return members
