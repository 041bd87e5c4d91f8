"""What must hold after every step: the product's tables and screens against the model."""

from __future__ import annotations

import json
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from enum import StrEnum
from functools import partial

from bot.features.assembly import callbacks
from bot.features.ballots.callbacks import ShowBallotDetails
from bot.features.meetings.agenda.callbacks import FinishMeeting
from bot.features.meetings.hall.callbacks import CloseInHall
from bot.features.minutes.callbacks import AddMinutesScan
from bot.framework.callbacks import Callback
from bot.framework.records.callbacks import RemoveRecord
from bot.framework.rendered import RenderedScreen
from tests.support.simulation.actions import Actions, sign_button
from tests.support.simulation.cards import find_untrue_cards
from tests.support.simulation.cluster import Cluster, Row
from tests.support.simulation.counting import split_marks
from tests.support.simulation.model import ASSEMBLY, Ballot, Meeting, Papers
from tests.support.simulation.promises import Promises
from tests.support.simulation.resolutions import Resolutions
from tests.support.simulation.rolls import Rolls
from tests.support.steps.voting import TRACKING_CODE

_LABELS = {
    "for": "За",
    "against": "Против",
    "abstain": "Воздержаться",
    "against_all": "Против всех",
}
_BAR_LABELS = _LABELS | {"abstain": "Воздержались"}
_VERDICTS = {
    "adopted": "Рекомендация принята",
    "not_adopted": "Рекомендация не принята",
    "no_quorum": "нет кворума",
    "run_off": "Нужен второй тур",
    "tie": "Голоса разделились поровну",
}
_MINUTES_QUERY = """
SELECT meeting_id, edition, number, content, issued_at, signer_ids, signed_at
FROM minutes
"""
REMINDERS_QUERY = """
SELECT person_id, subject_type, subject_id, count(*) AS times FROM outbox
WHERE kind = 'reminder' AND message_id IS NOT NULL GROUP BY 1, 2, 3
"""
"""The simulation's staff never remind by hand."""


class Invariant(StrEnum):
    """In the order of checking: a breach of one often breaks those after it too."""

    OLD_SCREENS = "a button changes nothing once a colleague has changed the entries it affects"
    ROLL = "a meeting has one roll, off which nobody drops once its business has begun"
    RIGHTS = "no member changes an absentee vote, whoever sent it"
    PERMANENCE = "nothing final changes"
    PRESSED_VOTES = "no organiser changes a vote that somebody else pressed"
    ONE_VOTE = "one vote per organisation"
    SECRECY = "a secret choice reaches nobody else"
    COUNT = "the count is right"
    FINALITY = "a result is final by own votes or a signature, and in no other way"
    MINUTES = "minutes have the names from the opening, and the words that were voted on"
    SIGNING = "the Sign button stands only under every resolution, in full"
    CLAUSES = "a typed resolution is a clause if there was a quorum, and keeps its number"
    BODIES = "a body has the members that staff listed or a final election gave it"
    OPENNESS = "nobody changes the voters or their people unseen"
    RESULTS = "everybody gets the result, and finds their own vote in it"
    REMINDERS = "the bot reminds nobody of a request more than twice"
    PROGRESS = "every unfinished thing has an action that finishes it"
    CARDS = "no message has a tick or an acting button that contradicts the database"


class InvariantError(AssertionError):
    def __init__(self, invariant: Invariant, details: str) -> None:
        super().__init__(f"{invariant}: {details}")
        self.invariant = invariant


@dataclass
class StoredBallot:
    """A ballot's rows. All are empty once it is deleted."""

    row: Row = field(default_factory=dict)
    ballot_rolls: list[Row] = field(default_factory=list)
    votes: list[Row] = field(default_factory=list)
    secret_votes: list[Row] = field(default_factory=list)
    decisions: list[Row] = field(default_factory=list)


@dataclass(frozen=True)
class WayToFinish:
    """The next step of something unfinished."""

    user: int
    buttons: tuple[Callback, ...]
    """A card, and then buttons each of which must be on the screen of the one before."""
    act: Callable[[], None] = field(compare=False)


def _read_ballots(cluster: Cluster) -> dict[int, StoredBallot]:
    stored: dict[int, StoredBallot] = defaultdict(StoredBallot)
    for row in cluster.rows("SELECT * FROM ballots"):
        stored[row["id"]].row = row
    for table in ("ballot_rolls", "votes", "secret_votes", "decisions"):
        for row in cluster.rows(f"SELECT * FROM {table} ORDER BY 1, 2"):
            if row["ballot_id"] is not None:  # a typed decision has none
                getattr(stored[row["ballot_id"]], table).append(row)
    return stored


class Checker:
    """Reads the tables after every step, and a screen whenever what it must show has changed."""

    def __init__(self, actions: Actions) -> None:
        self._actions, self._cluster, self._model = actions, actions.cluster, actions.model
        self._organiser = min(self._model.staff)
        self._stored: dict[int, StoredBallot] = {}
        self._final: dict[int, StoredBallot] = {}
        self._editions: dict[tuple[int, int], Row] = {}
        self._seen_results: dict[int, object] = {}
        self._seen_ways: set[WayToFinish] = set()
        self._seen_secret_votes = 0
        self._found_codes: set[str] = set()
        self._promises = Promises(actions)
        self._resolutions = Resolutions(actions)
        self._rolls = Rolls(actions)

    def check(self) -> None:
        """Raise InvariantError for the first invariant that does not hold."""
        self._stored = _read_ballots(self._cluster)
        shown = list(self._cluster.chats.shown)
        checks = {
            Invariant.OLD_SCREENS: self._actions.old_screens.find_changes,
            Invariant.ROLL: self._rolls.find_wrong_rolls,
            Invariant.PERMANENCE: self._find_changes_of_final,
            Invariant.PRESSED_VOTES: self._promises.find_changed_votes,
            Invariant.RIGHTS: self._promises.find_changes_by_members,
            Invariant.ONE_VOTE: self._find_wrong_votes,
            Invariant.SECRECY: self._find_leaks,
            Invariant.COUNT: self._find_wrong_counts,
            Invariant.FINALITY: self._find_wrong_finality,
            Invariant.MINUTES: self._find_wrong_minutes,
            Invariant.SIGNING: partial(self._resolutions.find_unseen_resolutions, shown),
            Invariant.CLAUSES: self._resolutions.find_wrong_clauses,
            Invariant.BODIES: self._find_wrong_members,
            Invariant.OPENNESS: self._promises.find_unseen_changes,
            Invariant.RESULTS: self._find_unseen_results,
            Invariant.REMINDERS: self._find_third_reminders,
            Invariant.PROGRESS: self._find_dead_ends,
            Invariant.CARDS: partial(find_untrue_cards, self._cluster),
        }
        for invariant in Invariant:
            if details := next(checks[invariant](), None):
                raise InvariantError(invariant, details)
        self._promises.remember()

    def check_rolls(self) -> None:
        """Check only `Invariant.ROLL`, as the others know of nobody who is struck off."""
        if details := next(self._rolls.find_wrong_rolls(), None):
            raise InvariantError(Invariant.ROLL, details)

    def forget_screens(self) -> None:
        """Look for the finishing buttons again, as after a change of people or a restart."""
        self._seen_ways.clear()

    def _list_ballots(self) -> Iterator[tuple[Ballot, StoredBallot]]:
        return ((ballot, self._stored[ballot.id]) for ballot in self._model.ballots)

    def _show(self, user: int, callback: Callback) -> RenderedScreen:
        return self._cluster.press(user, callback).rendered

    def _find_changes_of_final(self) -> Iterator[str]:
        """Only an editorial correction may be added to a result, and a signature to minutes."""
        yield from self._resolutions.find_changes_of_final()
        for ballot, stored in self._list_ballots():
            stored.row.pop("correction", None)
            for decision in stored.decisions:  # the minutes that cite it may be issued later
                del decision["clause"]
                del decision["minutes_day"]
                correction = decision.pop("correction")
                if ballot.state == "final" and correction != ballot.final_correction:
                    yield f"the register has the correction {correction!r} for {ballot}"
            if stored.row.get("final_at"):
                self._final.setdefault(ballot.id, stored)
            if self._final.get(ballot.id, stored) != stored:
                yield f"{self._final[ballot.id]} became {stored}"
            if stored.row and stored.row["question"] != ballot.words:
                yield f"ballot {ballot.id} reads {stored.row['question']!r}, not {ballot.words!r}"
        editions = {(r["meeting_id"], r["edition"]): r for r in self._cluster.rows(_MINUTES_QUERY)}
        for key, old in self._editions.items():
            new = editions.get(key, {})
            if new != old | {"signed_at": old["signed_at"] or new.get("signed_at")}:
                yield f"the minutes {old} became {new}"
        self._editions = editions

    def _find_wrong_votes(self) -> Iterator[str]:
        for ballot, stored in self._list_ballots():
            if ballot.state == "cancelled" and not (stored.row or ballot.votes):
                continue
            is_secret = ballot.procedure == "secret"
            roll = [row for row in stored.ballot_rolls if not row["is_left_out"]]
            actual = {
                "roll": [row["organisation_id"] for row in roll],
                "votes": [
                    (row["organisation_id"], is_secret or row["choice"], row["source"] == "own")
                    for row in stored.votes
                ],
                "secret choices": sorted(_read_secret_choices(stored).values()),
            }
            expected = {
                "roll": sorted(ballot.roll),
                "votes": sorted(
                    (id_, is_secret or vote.choice, vote.is_own)
                    for id_, vote in ballot.votes.items()
                ),
                "secret choices": sorted(v.choice for v in ballot.votes.values() if is_secret),
            }
            if actual != expected:
                yield f"ballot {ballot.id} has {actual}, not {expected}"

    def _find_leaks(self) -> Iterator[str]:
        secret_votes, chats = self._actions.secret_votes, self._cluster.chats
        for vote in secret_votes[self._seen_secret_votes :]:
            for trace in vote.traces:
                if vote.code in trace or _names_choice(trace, vote.ballot, vote.choice):
                    yield f"the vote {vote.choice!r} left the trace {trace}"
            codes = list(_read_secret_choices(self._stored[vote.ballot.id]))
            if codes != sorted(codes):
                yield f"ballot {vote.ballot.id} keeps its choices in the order of voting"
            yield from self._find_leaks_on_screens(vote.ballot, vote.user)
        self._seen_secret_votes = len(secret_votes)
        holders = {vote.code: vote.user for vote in secret_votes}
        for user, screen in chats.shown if holders else ():
            if any(holders.get(code, user) != user for code in TRACKING_CODE.findall(screen.html)):
                yield f"{user} was shown somebody else's code: {screen.html}"
        chats.shown.clear()

    def _find_leaks_on_screens(self, ballot: Ballot, voter: int) -> Iterator[str]:
        """Look as the other organiser, who may also be the voter's colleague."""
        onlooker = max(self._model.staff - {voter})
        voted = "|".join(self._model.organisations[id_].name for id_ in ballot.votes) or "$^"
        screens = self._cluster.read_pages(onlooker, ShowBallotDetails(ballot.id))
        if not ballot.is_counted:
            screens += self._cluster.read_pages(onlooker, callbacks.ShowBallot(ballot.id))
        for screen in screens:
            lines = [" ".join(row.cells) for block in screen.blocks for row in block.rows]
            for line in (*lines, *screen.html.splitlines()):
                if re.search(voted, line) and re.search(_match_labels(ballot), line):
                    yield f"{onlooker} reads {line!r}"
            has_public_totals = ballot.is_counted and ballot.count().tallies is not None
            shows_totals_early = _read_bars(screen) and not has_public_totals
            if shows_totals_early or any(button.is_chosen for button in screen.all_buttons):
                yield f"{onlooker} sees choices on {screen.html}"

    def check_no_code_is_stored(self) -> None:
        """A code beside anything but its choice could lead to the voter. It reads all tables."""
        rows = [row for row in self._cluster.read_tables() if row[0] != "secret_votes"]
        stored = set(TRACKING_CODE.findall(repr([rows, self._cluster.log])))
        if codes := stored & {vote.code for vote in self._actions.secret_votes}:
            raise InvariantError(Invariant.SECRECY, f"the codes {codes} are stored")

    def _find_wrong_counts(self) -> Iterator[str]:
        for ballot, stored in self._list_ballots():
            result = ballot.count() if ballot.is_counted else None
            if stored.row.get("verdict") != (result and result.verdict):
                yield f"ballot {ballot.id} is {stored.row.get('verdict')}, not {result}: {ballot}"
            present = {row["organisation_id"] for row in stored.ballot_rolls if row["is_present"]}
            if stored.row and present & ballot.roll.keys() != ballot.present:
                yield f"{present} were present in ballot {ballot.id}, not {ballot.present}"
            if result and self._seen_results.get(ballot.id) != (result, result.tallies, present):
                self._seen_results[ballot.id] = (result, result.tallies, present)
                yield from self._find_wrong_numbers(ballot)

    def _find_wrong_numbers(self, ballot: Ballot) -> Iterator[str]:
        result, card = ballot.count(), self._show(self._organiser, callbacks.ShowBallot(ballot.id))
        bars = _read_bars(card)
        if result.tallies is None and bars:
            raise InvariantError(Invariant.SECRECY, f"too few voted for numbers: {card.html}")
        labels = _BAR_LABELS | _list_titles(ballot)
        tallies = {labels[mark]: votes for mark, votes in (result.tallies or {}).items()}
        turnout = f" {ballot.took_part} из {len(ballot.roll)}"
        if result.tallies is None:  # the card then counts the votes, not those present
            turnout = "голоса не публикуются"
        text = " ".join(card.html.split())
        quotation = " ".join(block.text for block in card.blocks if block.kind == "callout")
        verdict = _VERDICTS[result.verdict]
        if 0 < len(result.winners) < ballot.question.seats:
            verdict = f"{len(result.winners)} из {ballot.question.seats}: одно место не занято"
        if ballot.state == "cancelled":
            verdict = "Отменено"
        winners = set()
        if result.winners:
            winners = {title for title in ballot.question.options if title in quotation}
        if (
            +Counter(bars) != Counter(tallies)
            or turnout not in text
            or verdict not in text
            or winners != ballot.winning_titles
        ):
            yield f"expected {result} and {turnout!r} on {card.html}"
        if ballot.procedure == "secret":
            for details in self._find_leaks_on_screens(ballot, voter=0):
                raise InvariantError(Invariant.SECRECY, details)

    def _find_wrong_finality(self) -> Iterator[str]:
        for ballot, stored in self._list_ballots():
            if (state := _read_state(stored.row)) != ballot.state:
                yield f"ballot {ballot.id} is {state}, not {ballot.state}: {ballot}"
            is_decided = ballot.state == "final" and bool(ballot.count().winners)
            registered = [set(row["winners"].splitlines()) for row in stored.decisions]
            if registered != ([ballot.winning_titles] if is_decided else []):
                yield f"the register has {registered} for {ballot}"
        actual = {key: bool(row["signed_at"]) for key, row in self._editions.items()}
        expected = {
            (meeting.id, number): edition.is_signed
            for meeting in self._model.meetings
            for number, edition in enumerate(meeting.editions, 1)
        }
        if actual != expected:
            yield f"whether the editions are signed: {actual}, not {expected}"
        yield from self._resolutions.find_wrong_decisions()

    def _find_wrong_minutes(self) -> Iterator[str]:
        for meeting in self._model.meetings:
            if not meeting.editions:
                continue
            edition = meeting.editions[-1]
            content = json.loads(self._editions[meeting.id, len(meeting.editions)]["content"])
            voted = {}
            corrections = {}
            for section in content["sections"]:
                for result in section["results"]:
                    ballot = result["ballot"]
                    votes = [(v["name"], v["choice"]) for v in result["votes"] if v["choice"]]
                    voted[ballot["id"]] = (ballot["question"], sorted(votes))
                    corrections[ballot["id"]] = ballot["correction"]
                    if meeting.is_remote and section["item"]["title"] != ballot["question"]:
                        yield f"{ballot['question']!r} is on the agenda as {section['item']}"
            if (voted, corrections) != (edition.voted, edition.corrections):
                yield f"the minutes have {voted} and {corrections}, unlike {edition}"

    def _find_wrong_members(self) -> Iterator[str]:
        for body_id, body in self._model.bodies.items():
            query = "SELECT organisation_id FROM body_members WHERE body_id = ?"
            members = {row["organisation_id"] for row in self._cluster.rows(query, body_id)}
            if body_id != ASSEMBLY and members != body.members:
                yield f"body {body_id} has the members {members}, not {body.members}"

    def _find_unseen_results(self) -> Iterator[str]:
        """Once a secret ballot is counted, each voter who is still a member types their code."""
        yield from self._promises.find_untold_results()
        for vote in self._actions.secret_votes:
            is_due = vote.ballot.is_counted and vote.code not in self._found_codes
            if not (is_due and self._model.list_places(vote.user)):
                continue
            self._found_codes.add(vote.code)
            answer = self._cluster.say(vote.user, vote.code).rendered.html
            labels = _LABELS | _list_titles(vote.ballot)
            is_found = all(labels[mark] in answer for mark in split_marks(vote.choice))
            if is_found != (vote.ballot.count().tallies is not None):
                yield f"the code of the vote {vote.choice!r} is answered with {answer}"

    def _find_third_reminders(self) -> Iterator[str]:
        return (str(row) for row in self._cluster.rows(REMINDERS_QUERY) if row["times"] > 2)

    def _find_dead_ends(self) -> Iterator[str]:
        ways = {way for meeting in self._model.meetings for way in self.list_ways(meeting)}
        offered: dict[tuple[int, Callback], list[Callback]] = {}
        for way in sorted(ways - self._seen_ways, key=lambda each: repr((each.user, each.buttons))):
            for page, button in zip(way.buttons, way.buttons[1:], strict=False):
                if (way.user, page) not in offered:
                    reply = self._cluster.press(way.user, page)
                    offered[way.user, page] = self._cluster.list_buttons(reply)
                if button not in offered[way.user, page]:
                    yield f"{way.user} is not offered {button} on {page}"
        self._seen_ways = ways

    def list_ways(self, meeting: Meeting) -> list[WayToFinish]:
        """Return the steps that bring a meeting nearer to its end; none if all is finished."""
        actions, user = self._actions, self._organiser
        if meeting.is_cancelled:
            return []
        if ballots := meeting.list_ballots("open"):
            return [self._find_way_to_count(ballot) for ballot in ballots]
        card = (callbacks.ShowAbsenteeVote if meeting.is_remote else callbacks.ShowMeeting)(
            meeting.id
        )
        if not self._model.has_begun(meeting):
            buttons = (card, RemoveRecord(meeting.id, "meeting"))
            return [WayToFinish(user, buttons, partial(actions.wait_for_end, meeting))]
        if not meeting.is_over:
            buttons = (card, FinishMeeting(meeting.id))
            return [WayToFinish(user, buttons, partial(actions.finish_meeting, user, meeting))]
        return self._list_ways_to_sign(meeting, card)

    def _list_ways_to_sign(self, meeting: Meeting, card: Callback) -> list[WayToFinish]:
        actions, user = self._actions, self._organiser
        number, minutes = len(meeting.editions), callbacks.ShowMinutes(meeting.id)
        if not number or meeting.is_outdated:
            buttons = (card, callbacks.IssueMinutes(meeting.id))
            return [WayToFinish(user, buttons, partial(actions.issue, user, meeting))]
        edition = meeting.editions[-1]
        if edition.is_signed or not edition.needs_signature:
            return []
        sign, scan = sign_button(meeting, number), AddMinutesScan(meeting.id, number)
        return [
            *(
                WayToFinish(
                    each, (card, minutes, sign), partial(actions.sign, each, meeting, number)
                )
                for each in sorted(self._model.list_signers(edition))[-1:]
            ),
            WayToFinish(
                user, (card, minutes, scan), partial(actions.upload_scan, user, meeting, number)
            ),
        ]

    def _find_way_to_count(self, ballot: Ballot) -> WayToFinish:
        """An absentee vote is counted at its deadline, and can be cancelled until then."""
        actions, user, card = self._actions, self._organiser, callbacks.ShowBallot(ballot.id)
        if ballot.meeting.is_remote:
            remove = RemoveRecord(ballot.id, "ballot")
            # A question on which nobody had voted was deleted, not cancelled.
            stored_count = sum(bool(self._stored[each.id].row) for each in ballot.meeting.ballots)
            if stored_count == 1:
                remove = RemoveRecord(ballot.meeting.id, "absentee_vote")
            buttons = (card, remove)
            return WayToFinish(user, buttons, partial(actions.wait_for_end, ballot.meeting))
        path = (card, callbacks.ShowHands(ballot.id))
        if ballot.procedure == "paper":
            act = partial(actions.enter_papers, user, ballot, Papers(len(ballot.present), ()))
            return WayToFinish(user, (*path, callbacks.EnterPaperCount(ballot.id)), act)
        act = partial(actions.close_ballot, user, ballot)
        if not ballot.votes:  # there is nothing to count, so the way out is to remove it
            return WayToFinish(user, (card, RemoveRecord(ballot.id, "ballot")), act)
        return WayToFinish(user, (*path, CloseInHall(ballot.id)), act)

    def check_all_is_finished(self) -> None:
        states = {id_: _read_state(stored.row) for id_, stored in self._stored.items()}
        if unfinished := [id_ for id_, state in states.items() if state in {"open", "counted"}]:
            raise InvariantError(Invariant.PROGRESS, f"the ballots {unfinished} remain")


def _read_state(row: Row) -> str:
    if not row or row["cancel_reason"]:
        return "cancelled"
    states = {"final_at": "final", "closed_at": "counted", "opened_at": "open"}
    return next((state for column, state in states.items() if row[column]), "prepared")


def _read_secret_choices(stored: StoredBallot) -> dict[str, str]:
    return json.loads(stored.secret_votes[0]["choices"]) if stored.secret_votes else {}


def _read_bars(screen: RenderedScreen) -> dict[str, int]:
    """Return the votes by label. The bars in the aside are about the delivery of the notice."""
    bars = {}
    for block in screen.blocks:
        if block.look == "bars" and not block.is_aside:
            bars |= {figure.label: int(figure.number) for figure in block.figures}
    return bars


def _list_titles(ballot: Ballot) -> dict[str, str]:
    return dict(zip(ballot.question.letters, ballot.question.options, strict=True))


def _match_labels(ballot: Ballot) -> str:
    """Return a pattern for any of a ballot's choices in words."""
    return "|".join([r"\bЗа\b", "Против", "Воздерж", *ballot.question.options])


def _names_choice(text: str, ballot: Ballot, choice: str) -> bool:
    """A text that names all of a ballot's options, such as its notice, singles out none."""
    if re.search(rf"[\"':=]{choice}[\"'\\]", text):
        return True
    labels = _LABELS | _list_titles(ballot)
    named = {mark for mark in ballot.question.marks if re.search(rf"\b{labels[mark]}\b", text)}
    offered = set(ballot.question.letters or ballot.question.marks)
    return named >= set(split_marks(choice)) and not named >= offered
