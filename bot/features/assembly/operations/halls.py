"""Keeps who was in the hall for each typed resolution true while marks are added and taken off.

A resolution gets its hall from the marks when it is typed (`roll.fix_moment`). So does a motion
that is made of it, until that opens and has a roll of its own. No mark changes a final one.

A latecomer joins no earlier `Moment`. A mark made after the meeting is kept apart: it counts, but
makes no quorum until the secretary confirms it.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from dataclasses import replace

from bot.features.assembly.models import AgendaItem, Ballot, Meeting, Moment, Timing
from bot.features.assembly.operations.roll import Turnout, is_written_up, load_turnout
from bot.framework.request import Context
from bot.lib.refusal import Refusal


def add_afterwards(context: Context, meeting: Meeting, ids: frozenset[int]) -> None:
    """Count marks that are about to be saved after the meeting. During it they are latecomers'."""
    if not (ids and is_written_up(context, meeting)):
        return
    came_ids = load_turnout(context, meeting).came_ids

    def add(moment: Moment) -> Moment:
        if moment.hall_ids is None:  # it counts everybody who came as it is
            return moment
        return replace(moment, added_ids=moment.added_ids | ids, timing=Timing.AS_TYPED)

    _change_halls(context, meeting, add, for_final=lambda moment: moment.with_fixed_hall(came_ids))


def add_from_start(context: Context, meeting: Meeting, ids: frozenset[int]) -> None:
    """Count these organisations for every typed resolution that is not final."""

    def add(moment: Moment) -> Moment:
        if moment.hall_ids is None:
            return replace(moment, left_ids=moment.left_ids - ids)
        return replace(moment, hall_ids=moment.hall_ids | ids, added_ids=moment.added_ids - ids)

    _change_halls(context, meeting, add)


def remove(context: Context, meeting: Meeting, ids: frozenset[int]) -> None:
    """Take those whose marks are about to be removed out of the halls.

    If no mark will be left, the resolutions are as if typed before anybody was marked.

    Raises:
        Refusal: If one of them was in the hall for a final resolution.
    """
    turnout = load_turnout(context, meeting)
    seats = context.store.seats.list_for(meeting.id)
    has_other_marks = any(seat.is_present and seat.organisation_id not in ids for seat in seats)

    def take_out(moment: Moment) -> Moment:
        if moment.hall_ids is None:
            return moment
        if not has_other_marks:
            return Moment(moment.roll_version)
        return replace(moment, hall_ids=moment.hall_ids - ids, added_ids=moment.added_ids - ids)

    def check_was_away(moment: Moment) -> Moment:
        for seat in turnout.list_came(moment):
            if seat.organisation_id in moment.select_hall(ids):
                raise Refusal("attendance-is-final", name=seat.name)
        return moment

    _change_halls(context, meeting, take_out, for_final=check_was_away)


def list_missing_ids(context: Context, meeting: Meeting) -> set[int]:
    """Return the voters that came, and do not count for some typed resolution that is not final."""
    moments = [Moment.decode(str(each.typed_moment)) for each in _list_motions(context, meeting)]
    items = context.store.agenda.list_for(meeting.id)
    if not (moments or any(item.roll_versions for item in items)):
        return set()
    turnout = load_turnout(context, meeting)
    final = _list_final(context, meeting, items, turnout)
    for item in items:
        moments += [moment for moment in item.moments if (item.id, moment) not in final]
    missing_ids = set()
    for moment in moments:
        came_ids = {seat.organisation_id for seat in turnout.list_came(moment)}
        missing_ids |= came_ids - moment.select_hall(came_ids)
        if not turnout.has_quorum(moment):
            missing_ids |= moment.added_ids & came_ids
    return missing_ids


def find_quorate_moment(turnout: Turnout, moment: Moment) -> Moment | None:
    """Return the nearest moment with a quorum, about which the secretary is asked.

    Returns:
        None if this one has a quorum, or if even all who came would not have made one.
    """
    if turnout.has_quorum(moment):
        return None
    for version in range(moment.roll_version, -1, -1):
        for hall_ids in _list_fuller_halls(turnout, moment):
            nearest = Moment(version, hall_ids=hall_ids)
            if turnout.has_quorum(nearest):
                return nearest
    return None


def _list_fuller_halls(turnout: Turnout, moment: Moment) -> Iterator[frozenset[int]]:
    """Yield its hall with the marks added afterwards, and then with more and more of the others.

    The last to leave come first, and then the first to come late. Those between whose marks there
    was no business go together: if two left in item 2 and one in item 3, that one is added alone.
    """
    hall_ids = moment.select_hall(turnout.came_ids)
    yield hall_ids
    away = [seat for seat in turnout.list_came(moment) if seat.organisation_id not in hall_ids]
    leavers = {seat.organisation_id: seat.business_since_mark for seat in away if seat.has_left}
    late = {seat.organisation_id: -seat.business_since_mark for seat in away if not seat.has_left}
    for distances in (leavers, late):
        for limit in sorted(set(distances.values())):
            yield hall_ids | {id_ for id_, distance in distances.items() if distance <= limit}
    yield turnout.came_ids


def _change_halls(
    context: Context,
    meeting: Meeting,
    change: Callable[[Moment], Moment],
    for_final: Callable[[Moment], Moment] = lambda moment: moment,
) -> None:
    items = context.store.agenda.list_for(meeting.id)
    final = _list_final(context, meeting, items, load_turnout(context, meeting))
    for item in items:
        moments = []
        for moment in item.moments:
            apply = for_final if (item.id, moment) in final else change
            moments.append(apply(moment))
        if moments != item.moments:
            context.store.agenda.update(item.with_moments(moments))
    for motion in _list_motions(context, meeting):
        moment = change(Moment.decode(str(motion.typed_moment)))
        context.store.ballots.update(replace(motion, typed_moment=moment.encode()))


def _list_final(
    context: Context, meeting: Meeting, items: Collection[AgendaItem], turnout: Turnout
) -> set[tuple[int, Moment]]:
    """Return (item's id, moment) for the resolutions with a quorum under items with a final one.

    That includes one typed there after the signature, whose hall is corrected on the item only.
    """
    item_ids = {each.agenda_item_id for each in context.store.decisions.list_typed(meeting.id)}
    final: set[tuple[int, Moment]] = set()
    for item in items:
        if item.id in item_ids:
            final.update((item.id, each) for each in filter(turnout.has_quorum, item.moments))
    return final


def _list_motions(context: Context, meeting: Meeting) -> list[Ballot]:
    """Return the motions that were made of typed resolutions, and have not opened yet."""
    ballots = context.store.ballots.list_for_meeting(meeting.id)
    return [ballot for ballot in ballots if ballot.is_prepared and ballot.typed_moment]
