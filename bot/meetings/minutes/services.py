"""Assembly of the minutes from a meeting's records, for reports and for the screen."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial

from bot.ballots.counting.rules import Verdict
from bot.ballots.overview.rules import Ballot
from bot.ballots.results.rules import ByName, matter_of
from bot.ballots.results.views import entry_line, resolution_of, resolved, took_part
from bot.ballots.voting.views import choice_text
from bot.meetings.action_items.rules import Duty
from bot.meetings.action_items.views import duty_line, who_of
from bot.meetings.attendance.rules import Mode, RollLine, quorum
from bot.meetings.minutes.rules import (
    Acting,
    Course,
    Part,
    Protocol,
    Voted,
    body_of,
    is_late,
    sentence,
)
from bot.meetings.overview.rules import Item, Meeting
from bot.meetings.rsvp.rules import Answer, replied
from bot.people.non_responders.views import with_source
from bot.people.organisations.views import ground_of
from bot.refusal import Refusal
from bot.reports import models
from bot.ui.i18n import Language
from bot.ui.request import Context
from bot.ui.screen import Text

MOST_VOTERS = 10_000
Say = Callable[[Text], str]


def speech(context: Context, language: Language) -> models.Say:
    """Return a function from a locale key and its variables to plain text in `language`."""
    plain = context.app.renderer.texts.plain

    def say(key: str, /, **values: object) -> str:
        return plain(Text(key, values), language)

    return say


def course_of(context: Context, meeting: Meeting) -> Course:
    """Load a meeting's agenda, notes, finished ballots, action items and quorum.

    Before the meeting is closed, an unsaved blank draft is used as its minutes.
    """
    store = context.store
    protocol = store.minutes.find(meeting.id)
    ballots = [b for b in store.ballots.list_of_meeting(meeting.id) if b.verdict]
    return Course(
        protocol or Protocol(meeting.id, body_of(meeting.title)),
        store.meetings.list_agenda(meeting.id),
        store.minutes.texts(meeting.id),
        [_voted(context, ballot) for ballot in ballots],
        store.duties.list_of_meeting(meeting.id),
        quorum(store.attendance.list_roll(meeting.id)).is_there,
    )


def _voted(context: Context, ballot: Ballot) -> Voted:
    """Recount a finished ballot; its votes can no longer change."""
    store = context.store
    outcome = store.ballots.get_outcome(ballot)
    by_name = store.ballots.list_votes_by_name(ballot.id, many=MOST_VOTERS, skipped=0)
    return Voted(
        ballot,
        outcome,
        store.decisions.find_of(ballot.id),
        () if outcome.is_by_hands else by_name,
        store.dissents.list_of_ballot(ballot.id),
    )


def write(
    context: Context, meeting: Meeting, language: Language, course: Course | None = None
) -> models.Minutes:
    """Build the report model of the minutes from the current records. Saves nothing.

    A draft gets its provisional number. Pass `proceedings` if they are already loaded.
    """
    course = course or course_of(context, meeting)
    texts, app_context = context.app.renderer.texts, context.app
    say, protocol = partial(texts.plain, language=language), course.protocol
    roll = context.store.attendance.list_roll(meeting.id)
    acting = context.store.minutes.list_acting(meeting.id)
    counted, held_on = quorum(roll), meeting.plan.day(app_context.zone)
    return models.Minutes(
        cluster=app_context.cluster_name,
        body=meeting.title,
        number=protocol.number or context.store.minutes.plan_number(protocol, held_on.year),
        held_on=held_on,
        is_draft=not protocol.is_approved,
        hours=texts.hours(meeting.plan.starts, protocol.closed_at, language),
        place=", ".join(filter(None, (meeting.plan.place, meeting.plan.link))),
        form=say(Text(f"meeting-form-{meeting.plan.form}")),
        chair=_person(protocol.chair),
        secretary=_person(protocol.secretary),
        counting=tuple(models.Person(name) for name in protocol.counted.split("\n") if name),
        present=tuple(
            _present(one, acting, say, is_late=is_late(one, meeting, protocol))
            for one in roll
            if one.presence
        ),
        apologies=_apologies(context, meeting, roll, say),
        quorum=models.Quorum(counted.registered, counted.eligible, counted.is_there),
        items=tuple(item_of(course, item.number, say) for item in course.items),
        assignments=tuple(map(partial(assignment, say=say), course.duties)),
        annexes=_annexes(course),
        remarks=_remarks(context, meeting, roll, course, say),
    )


def _person(written: str) -> models.Person | None:
    """Split «Сидоров П. П., генеральный директор» into name and position."""
    name, _, position = written.partition(", ")
    return models.Person(name, position) if name else None


def _present(
    line: RollLine, acting: Mapping[int, Acting], say: Say, *, is_late: bool
) -> models.Present:
    presence, who = line.presence, acting.get(line.seat.organisation_id)
    if presence is None:
        return models.Present(line.seat.name, votes=line.seat.votes)
    return models.Present(
        line.seat.name,
        who.name if who else "",
        who.position if who else "",
        say(ground_of(presence.authority)),
        votes=line.seat.votes,
        is_online=presence.mode is Mode.ONLINE,
        remark=say(Text("minutes-line-late")) if is_late else "",
    )


def item_of(course: Course, number: int, say: Say) -> models.Item:
    """Build the report model of one agenda item: notes, resolutions and dissents.

    Raises:
        Refusal: If the agenda has no item with this number.
    """
    item = next((each for each in course.items if each.number == number), None)
    if item is None:
        raise Refusal("course-no-such-item")
    written = {part: course.texts.get((item.number, part), "") for part in Part}
    voted = [one for one in course.voted if one.ballot.item == number]
    resolved = (
        *(_resolution(one, say) for one in voted),
        *_without_votes(item, written[Part.RESOLVED], course, say),
    )
    return models.Item(
        item.number,
        item.title,
        item.speaker,
        is_added=item.is_added,
        added=item.reason,
        noticed=item.noticed,
        heard=sentence(written[Part.HEARD]),
        spoke=tuple(map(sentence, written[Part.SPOKE].splitlines())),
        resolved=resolved,
        opinions=tuple(
            models.Opinion(d.name, sentence(d.text)) for one in voted for d in one.dissents
        ),
        undecided="" if resolved else _undecided(item, course, say),
    )


def _undecided(item: Item, course: Course, say: Say) -> str:
    if course.protocol.closed_at is None or course.protocol.is_brief:
        return ""
    return say(Text("minutes-nothing-raised" if course.is_unused(item) else "minutes-undecided"))


def _without_votes(
    item: Item, written: str, course: Course, say: Say
) -> tuple[models.Resolution, ...]:
    """Return the typed resolutions, plus one for action items that they do not mention."""
    said = [models.Resolution(sentence(line)) for line in written.splitlines()]
    of_item = [duty for duty in course.duties if duty.item == item.number]
    given = [duty for duty in of_item if duty.text.casefold() not in written.casefold()]
    if given:
        text = duty_line(given[0]) if len(given) == 1 else Text("minutes-duties-given")
        said.append(models.Resolution(say(text)))
    return tuple(said)


def _resolution(voted: Voted, say: Say) -> models.Resolution:
    ballot, came = voted.ballot, voted.outcome
    return models.Resolution(
        sentence(say(_text_of(voted))),
        is_adopted=came.verdict is Verdict.ADOPTED,
        tallies=tuple((_choice(ballot, c, say), votes) for c, votes in came.tallies.items()),
        outcome=" ".join(map(say, _came_to(voted))),
        against=tuple(dissent.name for dissent in voted.dissents),
        by_name=tuple(_named_vote(ballot, one, say) for one in voted.by_name),
    )


def _came_to(voted: Voted) -> list[Text]:
    """Return verdict, turnout, register entry and, if reworded later, the original motion."""
    came, decision = voted.outcome, voted.decision
    again = [Text("minutes-voted-again")] if voted.ballot.repeats else []
    said = [Text(f"minutes-verdict-{came.verdict}"), *again, took_part(voted.ballot, came)]
    if decision:
        said.append(entry_line(decision))
        as_put = resolution_of(replace(decision, resolution=""))
        if as_put != resolution_of(decision):
            said.append(Text.of("minutes-as-put", text=as_put))
    return said


def _text_of(voted: Voted) -> Text:
    if voted.decision is not None:
        return resolution_of(voted.decision)
    if voted.ballot.options:
        return Text.of("resolution-open", title=matter_of(voted.ballot.title))
    return resolved(voted.ballot.title, voted.ballot.question, None)


def _choice(ballot: Ballot, choice: str, say: Say) -> str:
    is_option = any(option.key == choice for option in ballot.options)
    return say(choice_text(ballot, choice) if is_option else Text(f"minutes-choice-{choice}"))


def _named_vote(ballot: Ballot, one: ByName, say: Say) -> models.NamedVote:
    choice = _choice(ballot, one.choice, say) if one.choice else ""
    ground = say(Text(f"minutes-ground-{one.ground}")) if one.ground else ""
    return models.NamedVote(one.name, choice, ground, was_there=one.was_there)


def assignment(duty: Duty, *, say: Say) -> models.Assignment:
    return models.Assignment(duty.text, say(who_of(duty)), duty.due)


def _annexes(course: Course) -> tuple[models.Annex, ...]:
    if course.protocol.is_brief:
        return ()
    has_names = any(voted.by_name for voted in course.voted)
    return (
        *([models.Annex.DUTIES] if course.duties else []),
        models.Annex.ATTENDANCE,
        *([models.Annex.VOTES] if has_names else []),
    )


def _apologies(context: Context, meeting: Meeting, roll: Sequence[RollLine], say: Say) -> str:
    """Name the absentees who had declined, with the source of RSVPs entered by staff."""
    replies, store = context.store.replies, context.store
    answers = replied(
        store.meetings.list_seats(), replies.of_meeting(meeting.id), replies.sources(meeting.id)
    )
    absent = {line.seat.organisation_id for line in roll if line.presence is None}
    names = [
        say(with_source(Text.of("as-is", text=each.seat.name), each.source))
        for each in answers
        if each.answer is Answer.DECLINED and each.seat.organisation_id in absent
    ]
    return say(Text.of("minutes-apologies", names="; ".join(names))) if names else ""


def _remarks(
    context: Context, meeting: Meeting, roll: Sequence[RollLine], course: Course, say: Say
) -> tuple[str, ...]:
    late = (
        [Text.of("minutes-entered-late", at=meeting.opened_at)] if meeting.is_entered_late else []
    )
    classes = dict.fromkeys(voted.ballot.terms.decision_class for voted in course.voted)
    force = [say(Text(f"minutes-force-{each}")) for each in classes]
    return (*map(say, late), *map(say, _counted_then(context, roll, course)), *force)


def _counted_then(context: Context, roll: Sequence[RollLine], course: Course) -> list[Text]:
    """Explain any difference between the listed attendees and those that ballots counted."""
    seats = {line.seat.organisation_id: line for line in roll if line.seat.votes}
    listed = {id_ for id_, line in seats.items() if line.presence}
    present_at = context.store.attendance.list_present
    then = [
        present_at(voted.ballot.meeting_id, voted.ballot.closed_at) & seats.keys()
        for voted in course.voted
    ]
    if all(counted == listed for counted in then):
        return []
    numbers = ", ".join(map(str, dict.fromkeys(map(len, then))))
    said = [Text.of("minutes-counted-then", numbers=numbers)]
    gone = [seats[id_].seat.name for id_ in sorted(set().union(*then) - listed)]
    return [*said, *([Text.of("minutes-taken-out", names="; ".join(gone))] if gone else [])]
