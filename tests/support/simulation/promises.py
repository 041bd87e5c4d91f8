"""The promises about organisers, checked by comparing the tables before and after a step.

They do not ask whether the model accepted an action, so they also hold the model to account.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from copy import deepcopy

from bot.features.ballots.callbacks import ShowBallotDetails
from tests.support.labels import ru
from tests.support.simulation.actions import Actions
from tests.support.simulation.cluster import Row
from tests.support.simulation.model import Ballot, Listing, Meeting
from tests.support.users import ORGANISER

_PRESSED_VOTES = "SELECT * FROM votes WHERE source NOT IN ('entered', 'hand')"
_CHANGES_OF_ABSENTEE_VOTES = """
SELECT * FROM changes WHERE id > ? AND subject_type IN ('absentee_vote', 'ballot')
"""
_MESSAGES = "SELECT person_id, kind, subject_type, subject_id, body FROM outbox WHERE id > ?"


class Promises:
    """Each `find_…` method yields the breaches since `remember` was last called."""

    def __init__(self, actions: Actions) -> None:
        self._actions = actions
        self._cluster = actions.cluster
        self._model = actions.model
        self.remember()

    def remember(self) -> None:
        cluster = self._cluster
        self._pressed = self._read_pressed_votes()
        self._organisations = deepcopy(self._model.organisations)
        self._staff = set(self._model.staff)
        self._opened_count = len(self._model.opened)
        self._over = {meeting for meeting in self._model.meetings if meeting.is_over}
        self._last_ids = {each: cluster.last_id(each) for each in ("activity", "changes", "outbox")}

    def _read_pressed_votes(self) -> dict[tuple[int, int], Row]:
        rows = self._cluster.rows(_PRESSED_VOTES)
        return {(row["ballot_id"], row["organisation_id"]): row for row in rows}

    def _list_new_messages(self) -> list[Row]:
        return self._cluster.rows(_MESSAGES, self._last_ids["outbox"])

    def _to_person_ids(self, accounts: set[int]) -> set[int]:
        return set(map(self._actions.person_id, accounts))

    def find_changed_votes(self) -> Iterator[str]:
        """A pressed vote is never removed, and no organiser replaces another person's."""
        ballots = {ballot.id: ballot for ballot in self._model.opened}
        pressed = self._read_pressed_votes()
        for (ballot_id, organisation), old in self._pressed.items():
            new = pressed.get((ballot_id, organisation))
            if new is None:
                yield f"the pressed vote {old} is gone"
            elif new["person_id"] != old["person_id"]:
                is_by_staff = new["person_id"] in self._to_person_ids(ballots[ballot_id].staff)
                if is_by_staff or new["source"] != "own":
                    yield f"{old} was replaced by {new}"

    def find_changes_by_members(self) -> Iterator[str]:
        """Only the present organisers edit, cancel or delete an absentee vote or its questions."""
        subjects = set()
        for meeting in self._model.meetings:
            if meeting.is_remote:
                subjects.add(("absentee_vote", meeting.id))
                subjects.update(("ballot", ballot.id) for ballot in meeting.ballots)
        for row in self._cluster.rows(_CHANGES_OF_ABSENTEE_VOTES, self._last_ids["changes"]):
            is_by_staff = row["author_id"] in self._to_person_ids(self._staff | self._model.staff)
            if (row["subject_type"], row["subject_id"]) in subjects and not is_by_staff:
                yield f"somebody who is no organiser made the change {row}"

    def find_unseen_changes(self) -> Iterator[str]:
        yield from self._find_unseen_people()
        for ballot in self._model.opened[self._opened_count :]:
            if ballot.meeting.is_remote and ballot is ballot.meeting.ballots[0]:
                yield from self._find_unseen_voters(ballot)

    def _find_unseen_people(self) -> Iterator[str]:
        """Every change of a listing is in the activity log, and whoever lost by it is told."""
        rows = self._cluster.rows("SELECT * FROM activity WHERE id > ?", self._last_ids["activity"])
        logged = {(row["organisation_id"], row["person_id"]) for row in rows}
        informed_ids = {row["actor_id"] for row in rows}
        informed_ids |= {message["person_id"] for message in self._list_new_messages()}
        for id_, before in self._organisations.items():
            after = self._model.organisations[id_]
            for person in before.people.keys() | after.people.keys():
                old = _describe_rights(before.people.get(person))
                new = _describe_rights(after.people.get(person))
                if old == new:
                    continue
                person_id = self._actions.person_id(person)
                if (id_, person_id) not in logged:
                    yield f"{person} of {id_} went from {old} to {new}, and that is not in the log"
                has_lost = (old - new) & {"is main", "votes", "has own vote"}
                if has_lost and person_id not in informed_ids:
                    yield f"{person} of {id_} went from {old} to {new}, and was not told"

    def _find_unseen_voters(self, ballot: Ballot) -> Iterator[str]:
        """The notice counts what has changed since the last counted ballot, or names organisers."""
        expected_in_notice, expected_names = self._describe_roll(ballot)
        for message in self._list_new_messages():
            subject = (message["subject_type"], message["subject_id"])
            if subject != ("absentee_vote", ballot.meeting.id):
                continue
            notice = " ".join(json.dumps(json.loads(message["body"]), ensure_ascii=False).split())
            for words in expected_in_notice:
                if words not in notice:
                    yield f"the notice of ballot {ballot.id} lacks {words!r}: {notice}"

        details = ShowBallotDetails(ballot.id)
        pages = self._cluster.read_pages(min(self._model.staff), details)
        shown = " ".join(word for page in pages for word in page.html.split())
        for name in expected_names:
            if name not in shown:
                yield f"the details of ballot {ballot.id} lack {name!r}: {shown}"

    def _describe_roll(self, ballot: Ballot) -> tuple[list[str], list[str]]:
        """Return the words that its notice must have, and the names that its details must."""
        last = ballot.compared_with
        words = []
        names = []
        for organisation, representatives in ballot.roll.items():
            if last and organisation in last.left_out:
                continue
            people = self._model.organisations[organisation].people
            for person in representatives:
                if last is None:
                    names.append(f"Человек {person}")
                    if person in ballot.staff:
                        words.append("Организаторы среди представителей")
                elif organisation not in last.roll:
                    names.append(f"Человек {person}")
                elif (
                    person not in last.roll[organisation] and people[person].listed_by == ORGANISER
                ):
                    names.append(f"Человек {person}")
                    words.append("организаторы внесли")
        if last:
            words += _count_changes(last, ballot)
        return words, names

    def find_untold_results(self) -> Iterator[str]:
        """Everybody on the roll of an absentee vote is sent its result, unless they closed it."""
        for meeting in self._model.meetings:
            is_newly_counted = meeting.closed_roll is not None and meeting not in self._over
            if meeting.is_remote and is_newly_counted:
                yield from self._find_people_without_result(meeting)

    def _find_people_without_result(self, meeting: Meeting) -> Iterator[str]:
        told_ids = set()
        for message in self._list_new_messages():
            if (message["kind"], message["subject_id"]) == ("absentee result", meeting.id):
                told_ids.add(message["person_id"])
        for organisation in meeting.ballots[0].roll:
            for person in self._model.organisations[organisation].people.keys() - self._model.staff:
                if self._actions.person_id(person) not in told_ids:
                    yield f"{person} was not sent the result of absentee vote {meeting.id}"


def _count_changes(last: Ballot, ballot: Ballot) -> Iterator[str]:
    old_ids = last.roll.keys() | last.left_out
    new_ids = ballot.roll.keys() | ballot.left_out
    if new_ids - old_ids:
        yield ru("roll-count-added", count=len(new_ids - old_ids))
    if old_ids - new_ids:
        yield ru("roll-count-removed", count=len(old_ids - new_ids))


def _describe_rights(listing: Listing | None) -> set[str]:
    if listing is None:
        return set()
    rights = {"is listed"}
    if listing.role == "main":
        rights.add("is main")
    if listing.role != "contact":
        rights.add("votes")
    if listing.has_expired_power:
        rights.add("has an expired power")
    elif listing.role != "contact":
        rights.add("has own vote")
    return rights
