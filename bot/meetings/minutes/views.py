"""Screens for closing a meeting, reading its minutes and correcting attendance."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import reduce

from bot.ballots.callbacks import AskToCloseBallot, OpenBallot
from bot.ballots.overview.rules import Ballot
from bot.ballots.voting.views import choice_text
from bot.meetings import callbacks
from bot.meetings.attendance import rules as attendance
from bot.meetings.attendance.rules import RollLine, quorum
from bot.meetings.minutes.rules import Cast, Correction, Was
from bot.meetings.minutes_approval.views import files_button
from bot.meetings.overview.rules import Meeting
from bot.meetings.overview.views import back_to, quorum_line
from bot.people.organisations.rules import Representative
from bot.reports.models import Item, Minutes, Person, Present, Quorum, Resolution
from bot.ui.feature import Task
from bot.ui.screen import PAGE_SIZE, Button, Markup, Screen, Text, pages, screen
from bot.ui.sharing import take


def ballot_first(meeting: Meeting, ballot: Ballot) -> Screen:
    """Explain that a running ballot must end before the meeting can be closed."""
    is_closable = ballot.is_opened and ballot.closes_at is None and ballot.closed_at is None
    end = Button(Text("ballot-close"), AskToCloseBallot(ballot.id))
    look = Button(Text("ballot-progress"), OpenBallot(ballot.id))
    back = Button(Text("form-back"), callbacks.Manage(meeting.id))
    said = Text.of("minutes-ballot-first", title=ballot.title)
    return screen(said, buttons=[[end if is_closable else look], [back]])


def sure_to_close(meeting: Meeting, roll: Sequence[RollLine], waiting: Sequence[Ballot]) -> Screen:
    """Ask whether to close the meeting, showing the quorum and any unopened ballots."""
    yes = Button(Text("meeting-close-yes"), callbacks.CloseMeeting(meeting.id))
    back = Button(Text("form-back"), callbacks.Manage(meeting.id))
    left = tuple(Text.of("minutes-ballot-left", item=b.item, title=b.title) for b in waiting)
    return screen(
        Text("meeting-close-sure"),
        quorum_line(attendance.quorum(roll)),
        *((Text.of("minutes-ballots-left", lines=left),) if left else ()),
        buttons=[[yes], [back]],
    )


def closed(meeting: Meeting) -> Screen:
    """Build the notice to organisers that a meeting is closed and its draft is ready."""
    said = Text.of("meeting-closed", title=meeting.title)
    return screen(
        said, buttons=[[Button(Text("minutes-draft"), callbacks.OpenMinutes(meeting.id))]]
    )


def to_approve(meeting: Meeting) -> Task:
    open_ = Button(Text("minutes-draft"), callbacks.OpenMinutes(meeting.id))
    return Task(None, Text.of("desk-minutes", title=meeting.title), open_)


def draft(
    meeting: Meeting, minutes: Minutes, unsaid: Sequence[int], *, may_write: bool, is_whole: bool
) -> Screen:
    """Build the draft's summary or full text, followed by what is still missing.

    `unresolved_numbers` are the agenda items without a recorded outcome.
    """
    numbers = ", ".join(map(str, unsaid))
    todo = [
        *([Text.of("minutes-unsaid", items=numbers, count=len(unsaid))] if unsaid else []),
        *([] if minutes.chair and minutes.secretary else [Text("minutes-heads-unsaid")]),
    ]
    write = [
        [Button(Text("minutes-approve"), callbacks.AskToApprove(meeting.id))],
        [Button(Text("minutes-correct"), callbacks.OpenItems(meeting.id))],
        [presence_button(meeting)],
        [Button(Text("minutes-heads"), callbacks.NameHeads(meeting.id))],
        [_duties(meeting), files_button(meeting)],
    ]
    counted = [_quorum(minutes.quorum)] if minutes.quorum else []
    said = screen(
        *(words_of(minutes) if is_whole else (_named_draft(minutes), *counted)),
        Text.of("lines", lines=(*todo, Text("minutes-draft-hidden"))),
        buttons=[
            [] if is_whole else [Button(Text("minutes-read"), callbacks.ReadDraft(meeting.id))],
            *(write if may_write else []),
            [back_to(meeting)],
        ],
    )
    return replace(said, permanent=is_whole)


def approved(
    meeting: Meeting,
    words: Sequence[Text],
    corrections: Sequence[Correction],
    *,
    may_correct: bool,
) -> Screen:
    """Build a permanent message with the approved text and any later corrections."""
    said = screen(
        *with_corrections(words, corrections),
        buttons=[
            [_duties(meeting), files_button(meeting)],
            [Button(Text("minutes-wrong"), callbacks.Correct(meeting.id))] if may_correct else [],
            [take(callbacks.TakeLetter(meeting.id))] if may_correct else [],
            [back_to(meeting)],
        ],
    )
    return replace(said, permanent=True)


def with_corrections(words: Sequence[Text], corrections: Sequence[Correction]) -> Sequence[Text]:
    wrong = tuple(Text.of("minutes-correction", at=c.at, text=c.text) for c in corrections)
    return (*words, *((Text.of("minutes-corrections", lines=wrong),) if wrong else ()))


def frozen(html: str) -> tuple[Text, ...]:
    """Wrap the HTML saved on approval as a single paragraph, without escaping it."""
    return (Text.of("as-is", text=Markup(html)),)


def _duties(meeting: Meeting) -> Button:
    return Button(Text("duties-button"), callbacks.OpenDuties(meeting.id))


def words_of(minutes: Minutes) -> tuple[Text, ...]:
    """Return the full minutes as message text, with the same facts as the DOCX file."""
    place = [Text.of("as-is", text=t) for t in (minutes.hours, minutes.place, minutes.form) if t]
    head = Text.of(
        "minutes-draft-head" if minutes.is_draft else "minutes-head",
        number=minutes.number or 0,
        date=minutes.held_on,
        title=minutes.body,
        lines=(*place, *_heads(minutes)),
    )
    duties = tuple(
        Text.of("minutes-duty", who=d.who, text=d.text, due=d.due) for d in minutes.assignments
    )
    annexes = tuple(
        Text.of("minutes-annex", number=number, what=Text(f"minutes-annex-{annex}"))
        for number, annex in enumerate(minutes.annexes, 1)
    )
    return (
        head,
        *present_words(minutes),
        *([Text.of("as-is", text=minutes.apologies)] if minutes.apologies else []),
        *([_quorum(minutes.quorum)] if minutes.quorum else []),
        *map(item_words, minutes.items),
        *([Text.of("minutes-duties", lines=duties)] if duties else []),
        Text.of("lines", lines=tuple(Text.of("as-is", text=r) for r in minutes.remarks)),
        *([Text.of("minutes-annexes", lines=annexes)] if annexes else []),
        _signatures(minutes),
    )


def _named_draft(minutes: Minutes) -> Text:
    number, day = minutes.number or 0, minutes.held_on
    return Text.of("minutes-draft-named", number=number, date=day, title=minutes.body)


def _heads(minutes: Minutes) -> list[Text]:
    found = {"chair": minutes.chair, "secretary": minutes.secretary}
    named = [Text.of(f"minutes-{role}", name=_named(p)) for role, p in found.items() if p]
    counted = ", ".join(map(_named, minutes.counting))
    return [*named, *([Text.of("minutes-counted", names=counted)] if counted else [])]


def _named(person: Person) -> str:
    return f"{person.name}, {person.position}" if person.position else person.name


def _quorum(quorum: Quorum) -> Text:
    return quorum_line(attendance.Quorum(quorum.registered, quorum.eligible))


def present_words(minutes: Minutes) -> list[Text]:
    """List voting attendees, then observers, with their representatives and authority."""
    voting = [one for one in minutes.present if one.votes]
    others = tuple(_line(one) for one in minutes.present if not one.votes)
    online = sum(one.is_online for one in voting)
    said = Text.of(
        "minutes-present",
        count=len(voting),
        in_person=len(voting) - online,
        online=online,
        lines=tuple(map(_line, voting)),
    )
    return [said, *([Text.of("minutes-invited", lines=others)] if others else [])]


def _line(one: Present) -> Text:
    acting = ", ".join(part for part in (one.person, one.position) if part)
    mode = "online" if one.is_online else "in_person"
    return Text.of(
        "minutes-line",
        name=one.organisation,
        mode=Text(f"minutes-mode-{mode}"),
        acting=f"{acting}; " if acting else "",
        authority=one.authority,
        remark=f"; {one.remark}" if one.remark else "",
    )


def item_words(item: Item) -> Text:
    """Return one item of the minutes: presentation, discussion, resolutions, dissents."""
    speaker = Text.of("agenda-speaker", name=item.speaker) if item.speaker else ""
    heard = Text.of("minutes-heard", number=item.number, title=item.title, speaker=speaker)
    more = [*_late(item), *([Text.of("as-is", text=item.heard)] if item.heard else [])]
    spoke = tuple(Text.of("as-is", text=one) for one in item.spoke)
    return Text.of(
        "lines",
        lines=(
            heard,
            *more,
            *([Text.of("minutes-spoke", lines=spoke)] if spoke else []),
            *(line for one in item.resolved for line in _resolved(one)),
            *([Text.of("as-is", text=item.undecided)] if item.undecided else []),
            *(Text.of("minutes-opinion", who=o.whose, text=o.text) for o in item.opinions),
        ),
    )


def _late(item: Item) -> list[Text]:
    """Say that an item was added or retitled after the notice, with the chair's reason."""
    if item.noticed:
        reason = [Text.of("minutes-admitted", reason=item.added)] if item.added else []
        return [Text.of("minutes-reworded", was=item.noticed), *reason]
    if item.added:
        return [Text.of("minutes-added", reason=item.added)]
    return [Text("minutes-added-late")] if item.is_added else []


def _resolved(one: Resolution) -> list[Text]:
    key = "minutes-resolved" if one.is_adopted else "minutes-proposed"
    said = [Text.of(key, text=one.text)]
    if one.tallies:
        each = [Text.of("minutes-tally", choice=c, votes=many) for c, many in one.tallies]
        votes = reduce(lambda before, one: Text.of("minutes-and", before=before, one=one), each)
        said.append(Text.of("minutes-votes", votes=votes, verdict=one.outcome))
    if one.entered:
        said.append(Text.of("paper-entered", votes=one.entered))
    if one.against:
        said.append(Text.of("minutes-against", names=", ".join(one.against)))
    return said


def _signatures(minutes: Minutes) -> Text:
    signing = {"chair": minutes.chair, "secretary": minutes.secretary}
    names = {role: p.name if p else "" for role, p in signing.items()}
    return Text.of("minutes-signatures", **names)


def presence_button(meeting: Meeting) -> Button:
    return Button(Text("presence-button"), callbacks.OpenPresence(meeting.id, 0))


def roll(meeting: Meeting, lines: Sequence[RollLine], *, page: int) -> Screen:
    """Build a page of the roll with a present/absent toggle per organisation."""
    shown = lines[page * PAGE_SIZE : (page + 1) * PAGE_SIZE]
    is_more = len(lines) > (page + 1) * PAGE_SIZE
    return screen(
        Text.of("presence", title=meeting.title),
        quorum_line(quorum(lines)),
        buttons=[
            *([_line_presence(meeting, line)] for line in shown),
            pages(page, is_more=is_more, to=lambda at: callbacks.OpenPresence(meeting.id, at)),
            [_back(meeting.id)],
        ],
    )


def _line_presence(meeting: Meeting, line: RollLine) -> Button:
    where = (meeting.id, line.seat.organisation_id, 0)
    if line.presence is None:
        return Button(
            Text.of("presence-was-away", name=line.seat.name),
            callbacks.CorrectPresence(*where, Was.THERE),
        )
    label = Text.of(f"attendance-is-{line.presence.mode}", name=line.seat.name)
    return Button(label, callbacks.CorrectPresence(*where, Was.AWAY))


def who_came(
    callback: callbacks.CorrectPresence, able: Sequence[Representative], *, page: int
) -> Screen:
    """Ask which of an organisation's representatives attended."""
    where = (callback.meeting_id, callback.organisation_id)
    rows = [
        [
            Button(
                Text.of("as-is", text=one.name),
                callbacks.CorrectPresence(*where, one.person_id, callback.was),
            )
        ]
        for one in able
    ]
    back = Button(Text("form-back"), callbacks.OpenPresence(callback.meeting_id, page))
    return screen(Text("attendance-who-came"), buttons=[*rows, [back]])


def sure(
    callback: callbacks.CorrectPresence,
    name: str,
    cast: Sequence[Cast],
    quorums: tuple[attendance.Quorum, attendance.Quorum] | None,
    *,
    page: int,
) -> Screen:
    """Ask to confirm a correction, showing the organisation's votes and the quorum.

    `quorums` is (before, after) if the correction gains or loses the quorum, otherwise None.
    """
    surely = callbacks.CorrectSurely(
        callback.meeting_id, callback.organisation_id, callback.person_id, callback.was
    )
    back = Button(Text("form-back"), callbacks.OpenPresence(callback.meeting_id, page))
    return screen(
        Text.of(f"presence-sure-{callback.was}", name=name),
        *([Text.of("presence-voted", lines=tuple(map(_voted, cast)))] if cast else []),
        *(_turns(*quorums) if quorums else []),
        buttons=[[Button(Text("presence-yes"), surely)], [back]],
    )


def _voted(one: Cast) -> Text:
    said = {"title": one.ballot.title, "choice": choice_text(one.ballot, one.choice)}
    if not one.was_decisive:
        return Text.of("presence-vote", **said)
    return Text.of("presence-vote-decisive", **said, verdict=Text(f"verdict-{one.without}"))


def _turns(now: attendance.Quorum, then: attendance.Quorum) -> list[Text]:
    return [
        Text.of("presence-quorum", now=quorum_line(now), then=quorum_line(then)),
        Text("presence-gains-quorum" if then.is_there else "presence-loses-quorum"),
    ]


def _back(meeting_id: int) -> Button:
    return Button(Text("minutes-draft"), callbacks.OpenMinutes(meeting_id))
