"""Compares an edition of minutes with what the records would give now (product rule 2).

This is the one meaning of "outdated": whatever route has changed the records, an unsigned edition
that differs from them cannot be signed. People and organisations are compared by id, so a new name
is no difference. Nor is a later dissent.

No route has to remember the minutes: `asking_first` makes this comparison before and after every
action, and undoes one that outdates an edition until the user has agreed.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date

from bot.features.assembly.models import AgendaItem
from bot.features.assembly.views import join_texts
from bot.features.decisions.typed import list_typed
from bot.features.minutes.models import Assignment, Content, Participant, Topic
from bot.framework.request import Context
from bot.framework.screen import Text

_TOPIC_TEXTS = {
    Topic.TITLE: Text("minutes-topic-title"),
    Topic.TIME: Text("minutes-topic-time"),
    Topic.PLACE: Text("minutes-topic-place"),
    Topic.CHAIR: Text("minutes-topic-chair"),
    Topic.SECRETARY: Text("minutes-topic-secretary"),
    Topic.ATTENDANCE: Text("minutes-topic-attendance"),
    Topic.CREDENTIALS: Text("minutes-topic-credentials"),
    Topic.AGENDA: Text("minutes-topic-agenda"),
    Topic.RESOLUTIONS: Text("minutes-topic-resolutions"),
    Topic.RESULTS: Text("minutes-topic-results"),
    Topic.WORDING: Text("minutes-topic-wording"),
    Topic.COUNTERS: Text("minutes-topic-counters"),
    Topic.ACTION_ITEMS: Text("minutes-topic-action-items"),
    Topic.NAMES: Text("minutes-topic-names"),
    Topic.DISSENTS: Text("minutes-topic-dissents"),
}


def name_topics(topics: tuple[Topic, ...]) -> Text:
    """Return at least one topic in words, as in "the place, the chair"."""
    return join_texts([_TOPIC_TEXTS[topic] for topic in topics], "minutes-comma")


def list_differences(context: Context, issued: Content, current: Content) -> tuple[Topic, ...]:
    """Return the topics on which the two state different facts."""
    if not issued.has_clauses:  # it states no hours
        current = replace(current, began_at=None, ended_at=None)
    identities = _Identities(
        joined_ids=context.store.minutes.list_joined_ids(),
        has_assignee_ids=all(each.action_item_id for each in issued.assignments),
    )
    issued_facts = _list_facts(issued, identities)
    current_facts = _list_facts(current, identities)
    topics = tuple(topic for topic in issued_facts if issued_facts[topic] != current_facts[topic])
    if _has_other_credentials(issued, current, identities):
        topics += (Topic.CREDENTIALS,)
    return topics


def _has_other_credentials(issued: Content, current: Content, identities: _Identities) -> bool:
    """Return whether something else would be printed beside the name of the same person."""
    earlier = _list_people_by_role(issued, identities)
    later = _list_people_by_role(current, identities)
    for key in earlier.keys() & later.keys():
        old = earlier[key]
        new = later[key]
        if old.position != new.position or bool(old.organisation) != bool(new.organisation):
            return True
        if old.organisation_id not in {None, new.organisation_id}:
            return True
        if _describe_power(old, issued.day) != _describe_power(new, issued.day):
            return True
    return False


def _list_people_by_role(content: Content, identities: _Identities) -> dict[object, Participant]:
    """Return the people as they are printed, by (the organisation that they came for, who).

    Officers and guests have None for the organisation, and are printed without a power of attorney.
    """
    people: dict[object, Participant] = {}
    for each in content.attendance:
        if each.attendee:
            people[each.organisation_id, identities.of_person(each.attendee)] = each.attendee
    for person in filter(None, (content.chair, content.secretary, *content.guests)):
        people[None, identities.of_person(person)] = replace(person, power=None)
    return people


def _describe_power(person: Participant, day: date) -> object:
    """Return what is printed of a power of attorney: of its end, only whether it had passed."""
    power = person.power
    if power is None:
        return None
    return power.number, power.issued, power.is_expired(day)


def list_changes(context: Context, earlier: Content, later: Content) -> tuple[Topic, ...]:
    """Return what a new edition says has changed: the differences, and what outdates nothing."""
    topics = list_differences(context, earlier, later)
    if _describe_voting(earlier) == _describe_voting(later):
        topics = tuple(Topic.WORDING if topic is Topic.RESULTS else topic for topic in topics)
    if earlier.counters != later.counters:
        topics += (Topic.COUNTERS,)
    if _has_new_names(earlier, later):
        topics += (Topic.NAMES,)
    if earlier.dissents != later.dissents:
        topics += (Topic.DISSENTS,)
    return topics


def describe_changes(content: Content) -> Text | None:
    """Return the line under an edition's title that says what has changed in it."""
    if not content.changes:
        return None
    topics = name_topics(content.changes)
    if content.compared_edition:
        return Text.of("minutes-changes-since", edition=content.compared_edition, topics=topics)
    return Text.of("minutes-edition-changes", topics=topics)


def _describe_voting(content: Content) -> dict[int, object]:
    """Return what is printed of each ballot apart from its words, by ballot id."""
    return {
        result.ballot.id: (
            result.outcome,
            result.votes,
            result.left_out,
            result.present_ids,
            result.ballot.paper_count,
            result.ballot.cancel_reason,
            result.ballot.is_procedural,
        )
        for result in content.results
    }


def _has_new_names(earlier: Content, later: Content) -> bool:
    earlier_names = _list_names(earlier)
    later_names = _list_names(later)
    in_both = earlier_names.keys() & later_names.keys()
    return any(earlier_names[key] != later_names[key] for key in in_both)


def _list_names(content: Content) -> dict[object, str | None]:
    names: dict[object, str | None] = {"cluster": content.cluster, "body": content.body}
    for assignment in content.assignments:
        names[assignment.action_item_id, assignment.assignee_ids] = assignment.assignee
    for attendance in content.attendance:
        names["organisation", attendance.organisation_id] = attendance.name
    for person_id, person in content.people.items():
        names["person", person_id] = person.name
    return names


def _list_facts(content: Content, identities: _Identities) -> dict[Topic, object]:
    """Return what the content states about the meeting, in a form that can be compared."""
    items = [section.item for section in content.sections]
    assignments = []
    for section in content.sections:
        for each in section.assignments:
            assignments.append((section.item.id, each.text, each.due, identities.of_assignee(each)))
    return {
        Topic.TITLE: content.title,
        Topic.TIME: (content.day, content.began_at, content.ended_at),
        Topic.PLACE: content.place or "",
        Topic.CHAIR: identities.of_person(content.chair),
        Topic.SECRETARY: identities.of_person(content.secretary),
        Topic.ATTENDANCE: _describe_attendance(content, identities),
        Topic.AGENDA: [replace(item, decided="", roll_versions="") for item in items],
        Topic.RESOLUTIONS: {
            item.id: (item.decided, _describe_halls(content, item))
            for item in items
            if item.decided
        },
        Topic.RESULTS: {result.ballot.id: result for result in content.results},
        Topic.ACTION_ITEMS: set(assignments),
    }


def _describe_halls(content: Content, item: AgendaItem) -> list[object]:
    """Return the roll, the hall and the standing of each resolution that is typed under an item."""
    halls: list[object] = []
    for _text, moment in list_typed(item):
        hall_ids = moment.select_hall(content.list_came_ids(moment))
        halls.append((moment.roll_version, hall_ids, content.has_quorum_at(moment)))
    return halls


def _describe_attendance(content: Content, identities: _Identities) -> object:
    if content.is_remote:  # those who took part are the voters, whom the results cover
        return None
    seats = {}
    for each in content.attendance:
        attendee = identities.of_person(each.attendee)
        seats[each.organisation_id] = (
            each.votes,
            each.took_part,
            attendee,
            each.is_online,
            each.has_left,
        )
    return content.quorum, seats, {identities.of_person(guest) for guest in content.guests}


@dataclass(frozen=True)
class _Identities:
    """Says who somebody is, whatever they are called."""

    joined_ids: Mapping[int | None, int]
    """The present id of each person whose two accounts have been joined, by their former one."""
    has_assignee_ids: bool
    """False for an edition that stores only the names of its assignees, without their ids."""

    def of_person(self, person: Participant | None) -> object:
        if person is None or person.person_id is None:
            return person  # a name that was only typed
        return self.joined_ids.get(person.person_id, person.person_id)

    def of_assignee(self, assignment: Assignment) -> object:
        if assignment.assignee is None or not self.has_assignee_ids:
            return assignment.assignee
        person_id = self.joined_ids.get(assignment.person_id, assignment.person_id)
        return assignment.organisation_id, person_id
