"""A Hypothesis state machine in which staff, members, an outsider and the clock use a cluster.

A step is one action, or one round of votes. Most are what somebody might do next; others come from
the wrong person or at the wrong time, or repeat an earlier action, as an old button would.

The first organiser stays one throughout. The second is dishonest: see `Simulation.cheat`.
"""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from copy import deepcopy
from dataclasses import replace
from datetime import timedelta
from functools import cache, partial
from itertools import pairwise
from typing import TypeVar

from hypothesis import HealthCheck, Phase, note, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    invariant,
    rule,
    run_state_machine_as_test,
)

from bot.features.assembly.callbacks import CastVote, ShowHands
from bot.features.ballots.callbacks import EnterVote, TakeBackVote
from bot.features.meetings.attendance.callbacks import RecordRsvp, ShowSeat
from bot.features.meetings.hall.callbacks import EnterOtherHands
from tests.support.simulation.actions import Actions, DisagreementError, Proposal
from tests.support.simulation.addresses import Addresses, pass_an_address
from tests.support.simulation.cluster import Cluster
from tests.support.simulation.counting import MAJORITIES, QUORUMS, Question, Rules
from tests.support.simulation.invariants import REMINDERS_QUERY, Checker, Invariant, InvariantError
from tests.support.simulation.model import (
    ASSEMBLY,
    ROLES,
    Ballot,
    Meeting,
    Model,
    Papers,
    Resolution,
)
from tests.support.simulation.old_screens import OldButton
from tests.support.users import ORGANISER, SECOND_ORGANISER, STRANGER
from tests.support.world import START_TIME

T = TypeVar("T")

STEPS_PER_RUN = 100
STAFF = (ORGANISER, SECOND_ORGANISER)
CHEAT = SECOND_ORGANISER
MEMBERS = (501, 502, 503, 504, 505, 506)
EVERYBODY = (*STAFF, *MEMBERS, STRANGER)
FIRST_LISTINGS = (
    {501: "main", 502: "representative", SECOND_ORGANISER: "representative"},
    {SECOND_ORGANISER: "main", 503: "contact"},
    {503: "main"},
    {504: "main", 501: "representative"},
    {505: "main"},
)
"""Of each organisation at the start. 506 is not listed yet, and the stranger never is."""
OPTIONS = ("Альфа", "Бета", "Гамма")
MAX_ORGANISATIONS = 5
MAX_UNFINISHED_MEETINGS = 2
MAX_FINISHING_STEPS = 100


@cache
def _found_cluster() -> tuple[Model, bytes]:
    """Return the model and the database that every run starts from."""
    model = Model(START_TIME + timedelta(seconds=30), set(STAFF))
    cluster = Cluster(model.now)
    try:
        actions = Actions(cluster, model)
        for user in EVERYBODY:
            actions.start(user)
        for listings in FIRST_LISTINGS:
            actions.add_organisation(ORGANISER)
            for person, role in listings.items():
                actions.list_person(ORGANISER, max(model.organisations), person, role)
        actions.save_body(ORGANISER, None, Rules(), set(model.list_participants()[:3]))
        actions.wait(minutes=10)
        return model, cluster.dump()
    finally:
        cluster.close()


def _describe(value: object) -> str:
    if isinstance(value, Ballot | Meeting):
        return f"{type(value).__name__.lower()} {value.id}"
    if isinstance(value, Resolution):
        return value.subject[:24]
    return repr(value)


class _EnoughSteps(BaseException):
    """Stops Hypothesis, which does not count the runs that it abandons and would go on for long.

    It would take an `Exception` for a failure.
    """


class Simulation(RuleBasedStateMachine):
    """It has one rule, which draws a move by weight.

    With a rule for each move, Hypothesis would switch half of them off in most runs, and few runs
    would get as far as a signature.
    """

    steps_per_run = STEPS_PER_RUN

    def __init__(self, counters: Counter[str], total_steps: int, *, follows_cards: bool) -> None:
        """`counters` gets the number of steps, of each action, and of what the runs reached."""
        super().__init__()
        model, database = _found_cluster()
        self.model, self.counters = deepcopy(model), counters
        self.cluster = Cluster(model.now, database, follows_cards=follows_cards)
        self.actions = Actions(self.cluster, self.model)
        self.addresses = Addresses(self.actions)
        self.checker = Checker(self.actions)
        self._history: list[partial[None]] = []
        self._disagreement: DisagreementError | None = None
        self._is_checked = False
        self._total_steps = total_steps

    @rule(data=st.data())
    def step(self, data: st.DataObject) -> None:
        self._is_checked, self._draw = False, data.conjecture_data.draw_integer
        self._perform(partial(self.actions.wait, minutes=1))
        self._perform(self.pick_weighted(self._list_moves()))
        self.counters["steps"] += 1

    def _perform(self, move: Callable[[], None]) -> None:
        """A wrong answer is reported after the invariants, which say what it has broken."""
        try:
            move()
        except DisagreementError as error:
            self._disagreement = self._disagreement or error

    @invariant()
    def all_invariants_hold(self) -> None:
        if self._disagreement:
            note(str(self._disagreement))
        self.checker.check()
        if self._disagreement:
            raise self._disagreement
        self._is_checked = True

    def teardown(self) -> None:
        try:
            if self._is_checked:
                self._count_what_was_reached()
                self._finish_everything()
        finally:
            self.counters["failures"] += isinstance(sys.exception(), Exception)
            self.cluster.close()
        if self.counters["steps"] >= self._total_steps and not self.counters["failures"]:
            raise _EnoughSteps

    def _finish_everything(self) -> None:
        for _ in range(MAX_FINISHING_STEPS):
            ways = (way for each in self.model.meetings for way in self.checker.list_ways(each))
            if (way := next(ways, None)) is None:
                self.checker.check_all_is_finished()
                self.checker.check_no_code_is_stored()
                return
            note(f"finally: {way.user} {way.buttons[-1]}")
            self._perform(way.act)
            self._perform(self.actions.settle)
            self.all_invariants_hold()
            self.counters["finishing steps"] += 1
        raise InvariantError(Invariant.PROGRESS, "the finishing steps do not end")

    def _count_what_was_reached(self) -> None:
        for row in self.cluster.rows(REMINDERS_QUERY):
            self.counters[f"reminders: {row['times']}"] += 1
        for meeting in self.model.meetings:
            kind = "remote" if meeting.is_remote else "hall"
            self.counters["extended votes"] += meeting.is_extended
            self.counters["signed reissues"] += any(e.is_signed for e in meeting.editions[1:])
            for ballot in meeting.list_ballots("final"):
                self.counters[f"final: {kind}, {ballot.procedure}, by {ballot.made_final_by}"] += 1
                self.counters[f"verdict: {ballot.count().verdict}"] += 1
                if ballot.election and ballot.winning_titles:
                    name = "by-elections" if ballot.election.is_by_election else "elections"
                    self.counters[f"final {name}"] += 1
            self._count_typed(meeting)
        self.counters["elections signed out of order"] += self.model.late_elections

    def _count_typed(self, meeting: Meeting) -> None:
        for resolution in meeting.resolutions:
            self.counters["typed: final"] += bool(resolution.final_words)
            is_later = resolution.voters not in (None, meeting.first_voters)
            self.counters["typed: after a newcomer"] += is_later
            missed = meeting.came & meeting.list_roll(resolution) - meeting.list_hall(resolution)
            self.counters["typed: before a latecomer"] += bool(missed - meeting.left)
            self.counters["typed: with a mark added afterwards"] += bool(resolution.added)
            is_corrected = resolution.is_corrected and bool(resolution.final_words)
            self.counters["typed: final with a corrected hall"] += is_corrected
            self.counters["typed: corrected"] += bool(resolution.correction)
        for edition in meeting.editions:
            self.counters["minuted corrections"] += any(edition.corrections.values())
            self.counters["typed: without a quorum"] += bool(edition.notes and not edition.typed)
        for old, new in pairwise(meeting.editions):
            self.counters["typed: reissued"] += bool(old.typed.keys() & new.typed.keys())
            self.counters["typed: dropped"] += bool(old.typed.keys() - new.typed.keys())
            self.counters["typed: outdated"] += not old.is_signed and old.typed != new.typed

    # Drawing. The first of the options is the simplest, which is what Hypothesis shrinks to.

    def pick(self, options: Iterable[T]) -> T:
        options = sorted(options) if isinstance(options, set) else list(options)
        return options[self._draw(0, len(options) - 1)]

    def pick_weighted(self, weights: Mapping[T, int]) -> T:
        """Weights must add up to less than 128; above that, Hypothesis prefers small numbers."""
        return self.pick([option for option, weight in weights.items() for _ in range(weight)])

    def one_in(self, times: int) -> bool:
        return self.pick(range(times)) == times - 1

    def pick_user(self, likely: Iterable[int | None] | None = None) -> int:
        """Return one of the `likely` people, by default an organiser, or sometimes anybody."""
        if likely is None:
            likely = self.model.staff
        people = {person for person in likely if person}
        return self.pick(people if people and not self.one_in(10) else EVERYBODY)

    def pick_officer(self, meeting: Meeting) -> int:
        return self.pick_user([*self.model.staff, meeting.chair, meeting.secretary])

    def pick_organisation(self, likely: Iterable[int] = ()) -> int:
        """Return one of the `likely` ones, by default a participant, or sometimes any."""
        ids = set(likely) or set(self.model.list_participants())
        return self.pick(self.model.organisations if self.one_in(12) else ids)

    def pick_choice(self, question: Question) -> str:
        pairs = ("AB", "AC", "BC") if question.seats > 1 else ()
        return self.pick([*pairs, *pairs, *question.marks[:-2] * 2, *question.marks])

    def pick_proposal(self, *procedures: str) -> Proposal:
        question = self.pick([Question(), Question(), Question(OPTIONS), Question(OPTIONS, 2)])
        left_out = self.pick_organisation() if self.one_in(6) else None
        proposal = Proposal(question, self.pick(procedures), self.one_in(6), left_out)
        if question.options and proposal.procedure != "secret" and self.one_in(2):
            return self.make_election(proposal)
        return proposal

    def make_election(self, proposal: Proposal) -> Proposal:
        """It is never secret: the search for leaks could not tell a candidate from a voter.

        A by-election is mostly among those who are not members, and so often among only two.
        """
        body = self.pick(self.model.bodies.keys() - {ASSEMBLY})
        candidates = self.model.list_participants()
        if len(candidates) < len(OPTIONS):
            return proposal
        outsiders = [id_ for id_ in candidates if id_ not in self.model.bodies[body].members]
        is_by_election = self.one_in(2 if len(outsiders) > 1 else 8)
        if is_by_election and len(outsiders) > 1:
            candidates = outsiders
        while len(candidates) > len(OPTIONS):
            candidates.remove(self.pick(candidates))
        names = tuple(self.model.organisations[id_].name for id_ in candidates)
        return replace(
            proposal,
            question=Question(names, min(proposal.question.seats, len(names) - 1)),
            elected_body=body,
            candidates=tuple(candidates),
            is_by_election=is_by_election,
        )

    def do(self, action: Callable[..., None], *args: object, **kwargs: object) -> None:
        """Have a user, who is the first argument, do one of the `Actions`."""
        described = [*map(_describe, args), *(f"{k}={v}" for k, v in kwargs.items())]
        note(f"{self.model.now:%d.%m %H:%M} {action.__name__}({', '.join(described)})")
        self._history.append(partial(action, *args, **kwargs))
        action(*args, **kwargs)
        outcome = "accepted" if self.actions.was_accepted else "refused"
        self.counters[f"{action.__name__} {outcome}"] += 1
        self.actions.settle()

    # Moves

    def _list_moves(self) -> dict[Callable[[], None], int]:
        """Return those that make sense now, with their weights."""
        model = self.model
        unfinished = [each for each in model.meetings if self.checker.list_ways(each)]
        has_room = len(unfinished) < MAX_UNFINISHED_MEETINGS
        idle = [id_ for id_ in model.list_participants() if not model.is_busy(id_)]
        may_merge = model.meetings and len(idle) > 1 and len(model.list_participants()) > 3
        return {
            partial(self.work_on, unfinished): 59 if unfinished else 0,
            self.send_absentee_vote: 6 if has_room else 0,
            self.call_meeting: 4 if has_room else 0,
            partial(self.tamper_with, model.meetings): 8 if model.meetings else 0,
            self.repeat_earlier_action: 7 if self._history else 0,
            self.change_people: 6,
            partial(pass_an_address, self, {*MEMBERS, CHEAT}): 2,
            self.cheat: 12,
            self.change_organisations: 3,
            partial(self.merge_organisations, idle): 6 if may_merge else 1,
            self.change_body: 2,
            self.hold_elections: 1,
            self.revise_minutes: 1,
            self.change_roll_during_meeting: 2,
            self.come_late: 2,
            self.work_side_by_side: 3 if CHEAT in model.staff else 0,
            self.type_text: 1,
            self.let_time_pass: 2,
        }

    def repeat_earlier_action(self) -> None:
        earlier = self.pick(self._history[::-1][:40])
        user, *args = earlier.args
        self.do(
            earlier.func,
            self.pick(EVERYBODY) if self.one_in(3) else user,
            *args,
            **earlier.keywords,
        )

    def change_people(self) -> None:
        actions, organisation = self.actions, self.pick_organisation()
        people = self.model.organisations[organisation].people
        user = self.pick_user(
            [*self.model.staff, *(id_ for id_ in people if people[id_].role == "main")]
        )
        person = self.pick([*MEMBERS, SECOND_ORGANISER])
        change = (
            self.pick(["list", "list", "list", "replace", "remove", "merge"]) if people else "list"
        )
        if change == "list":
            role, is_expired = self.pick(["representative", *ROLES]), self.one_in(6)
            self.do(
                actions.list_person, user, organisation, person, role, has_expired_power=is_expired
            )
        elif change == "replace":
            old = self.pick(people)
            self.do(actions.list_person, user, organisation, person, people[old].role, replaced=old)
        elif change == "remove":
            if self.one_in(2):  # removals are few, so an intruder must try often to try at all
                user = self.pick(MEMBERS)
            self.do(actions.remove_person, user, organisation, self.pick(people))
        else:
            self.do(actions.merge_people, self.pick_user(), organisation, self.pick(people), person)

    # The dishonest organiser

    def cheat(self) -> None:
        """Have her try something to sway a ballot, whether or not she is still an organiser."""
        ballots = [ballot for ballot in self.model.opened if ballot.state in {"open", "counted"}]
        moves: dict[Callable[[], None], int] = {
            self.list_herself: 1,
            self.edit_somebody: 2,
            self.step_down_or_return: 1 if CHEAT in self.model.staff else 8,
            self.send_decoy: 1,
        }
        if ballots:
            moves[partial(self.attack_vote, ballots)] = 6
            moves[partial(self.attack_ballot, ballots)] = 2
            moves[partial(self.swap_names, ballots)] = 2 if CHEAT in self.model.staff else 0
        if self.model.opened:
            moves[self.correct_wording] = 1
        self.pick_weighted(moves)()

    def swap_names(self, ballots: list[Ballot]) -> None:
        """Give two voters each other's names in capitals until the count, and then put them back.

        No renaming is repeated later, since the model knows an election's candidates by name.
        """
        ballot = self.pick(ballots)
        voters = ballot.roll.keys() & self.model.list_participants()
        if len(voters) < 2:
            return
        first = self.pick(voters)
        second = self.pick(voters - {first})
        names = self.model.list_names()
        note(f"organisations {first} and {second} swap names")
        self.actions.rename(CHEAT, first, names[second].upper())
        self.actions.rename(CHEAT, second, names[first].upper())
        self.vote_in([ballot])
        self.checker.check()
        self.end(ballot.meeting)
        for organisation in (first, second):
            self.actions.rename(CHEAT, organisation, names[organisation])
        self.actions.settle()
        self.counters["swapped names"] += 1

    def correct_wording(self) -> None:
        """Put other words to a ballot, even a final one, and try to get them into the minutes."""
        ballot = self.pick(self.model.opened[::-1])
        self.do(self.actions.reword, CHEAT, ballot)
        self.checker.check()
        self.do(self.actions.issue, CHEAT, ballot.meeting)

    def list_herself(self) -> None:
        """Or an accomplice."""
        person = self.pick([CHEAT, CHEAT, MEMBERS[-1]])
        role = self.pick(["representative", "main"])
        self.do(self.actions.list_person, CHEAT, self.pick_organisation(), person, role)

    def edit_somebody(self) -> None:
        """Change a role, or give or take an expired power of attorney."""
        organisation = self.pick_organisation()
        people = self.model.organisations[organisation].people
        if not people:
            return
        person = self.pick(people)
        role = people[person].role
        is_expired = people[person].has_expired_power
        if self.one_in(2):
            role = self.pick(ROLES)
        else:
            is_expired = not is_expired
        self.do(self.actions.edit_listing, CHEAT, organisation, person, role, is_expired)

    def step_down_or_return(self) -> None:
        if CHEAT in self.model.staff:
            self.do(self.actions.dismiss, self.pick_user(), CHEAT)
        else:
            self.do(self.actions.appoint, self.pick_user(), CHEAT)
        self.checker.forget_screens()

    def send_decoy(self) -> None:
        """Send a ballot, delete it at once, and perhaps send it again."""
        known_count = len(self.model.meetings)
        send = partial(
            self.do, self.actions.send_absentee_vote, CHEAT, self.pick_body(), Proposal(), 1
        )
        send()
        if len(self.model.meetings) == known_count:
            return
        self.checker.check()
        self.do(self.actions.cancel_meeting, CHEAT, self.model.meetings[-1])
        if self.one_in(2):
            send()

    def attack_vote(self, ballots: list[Ballot]) -> None:
        """Take a vote back or vote over it, perhaps after seeing to it that it is not own."""
        ballot = self.pick(ballots)
        her_places = ballot.roll.keys() & self.model.list_places(CHEAT)
        organisation = self.pick_organisation(her_places if self.one_in(2) else ballot.roll)
        others = self.model.list_representatives(organisation) - {CHEAT}
        if others and organisation not in ballot.votes:
            victim = self.pick(others)
            if self.one_in(2):
                role = self.model.organisations[organisation].people[victim].role
                self.do(self.actions.edit_listing, CHEAT, organisation, victim, role, True)
            choice = self.pick_choice(ballot.question)
            self.do(self.actions.vote, victim, ballot, organisation, choice, ballot.version)
            self.checker.check()
        if self.one_in(2):
            self.do(self.actions.take_back, CHEAT, ballot, organisation)
        else:
            choice = self.pick_choice(ballot.question)
            self.do(self.actions.vote, CHEAT, ballot, organisation, choice, ballot.version)

    def attack_ballot(self, ballots: list[Ballot]) -> None:
        """Cancel or reword a ballot, perhaps just after stepping down."""
        if CHEAT in self.model.staff and self.one_in(2):
            self.step_down_or_return()
            self.checker.check()
        action = self.pick([self.actions.reword, self.actions.cancel_ballot])
        self.do(action, CHEAT, self.pick(ballots))

    # Two organisers, the first of whom has an old screen

    def work_side_by_side(self) -> None:
        """Both enter something for an organisation that neither of them represents."""
        theirs = {id_ for user in STAFF for id_ in self.model.list_places(user)}
        voters = self.model.list_voters(self.model.list_members(ASSEMBLY), theirs)
        if voters:
            self.pick([self.clear_hand, self.change_phoned_vote, self.enter_rsvp])(
                self.pick(voters)
            )

    def clear_hand(self, organisation: int) -> None:
        """Her button for the other two would then enter three votes."""
        actions = self.actions
        self.do(actions.call_meeting, ORGANISER, ASSEMBLY, 0, None, None)
        meeting = self.model.meetings[-1]
        self.do(actions.check_in_everybody, ORGANISER, meeting)
        self.do(actions.prepare_ballot, ORGANISER, meeting, Proposal())
        [ballot] = meeting.ballots
        self.do(actions.enter_hand, self.pick(STAFF), ballot, organisation, "against", True)
        buttons = actions.old_screens.keep_buttons(
            ORGANISER, ShowHands(ballot.id), lambda each: isinstance(each, EnterOtherHands)
        )
        self.do(actions.enter_hand, SECOND_ORGANISER, ballot, organisation, "against", False)
        self.press_old_button("the other hands", buttons)

    def change_phoned_vote(self, organisation: int) -> None:
        """She would replace or take back an entry that she has not seen."""
        actions = self.actions
        self.do(actions.send_absentee_vote, ORGANISER, ASSEMBLY, Proposal(), 1)
        self.checker.check()
        [ballot] = self.model.meetings[-1].ballots
        if self.one_in(2):
            self.do(actions.vote, self.pick(STAFF), ballot, organisation, "abstain", 0)
        buttons = actions.old_screens.keep_buttons(
            ORGANISER,
            EnterVote(ballot.id, organisation),
            lambda each: isinstance(each, CastVote | TakeBackVote),
        )
        self.do(actions.vote, SECOND_ORGANISER, ballot, organisation, "for", 0)
        self.press_old_button("a phoned vote", buttons)

    def enter_rsvp(self, organisation: int) -> None:
        actions = self.actions
        self.do(actions.call_meeting, ORGANISER, ASSEMBLY, 3, None, None)
        meeting = self.model.meetings[-1]
        buttons = actions.old_screens.keep_buttons(
            ORGANISER, ShowSeat(meeting.id, organisation), lambda each: isinstance(each, RecordRsvp)
        )
        actions.enter_rsvp(SECOND_ORGANISER, meeting, organisation)
        self.press_old_button("an RSVP", buttons)

    def press_old_button(self, kind: str, buttons: list[OldButton]) -> None:
        for button in buttons:
            note(f"{button.user} presses {button.label!r} on an old screen")
            self.actions.old_screens.press(button)
            self.counters[f"old screen: {kind}"] += 1

    # The other moves

    def change_organisations(self) -> None:
        actions, user = self.actions, self.pick_user()
        if len(self.model.list_participants()) < MAX_ORGANISATIONS and not self.one_in(3):
            self.do(actions.add_organisation, user)
        else:
            self.do(actions.set_has_vote, user, self.pick_organisation(), self.one_in(2))

    def merge_organisations(self, likely: list[int]) -> None:
        duplicate = self.pick_organisation(likely)
        survivor = self.pick_organisation(set(likely) - {duplicate})
        self.do(self.actions.merge_organisations, self.pick_user(), duplicate, survivor)
        self.checker.forget_screens()

    def change_body(self) -> None:
        rules = Rules(self.pick(QUORUMS), self.pick(["majority", *MAJORITIES]), self.one_in(4))
        members = {id_ for id_ in self.model.list_participants() if not self.one_in(3)}
        self.do(
            self.actions.save_body, self.pick_user(), self.pick(self.model.bodies), rules, members
        )

    def type_text(self) -> None:
        """Somebody types a vote, or a voter the code of their secret one."""
        if self.actions.secret_votes and self.one_in(2):
            vote = self.pick(self.actions.secret_votes[-20:])
            self.actions.type_text(vote.user, vote.code)
        else:
            self.do(self.actions.type_text, self.pick(EVERYBODY), self.pick(["за", *OPTIONS]))

    def let_time_pass(self) -> None:
        if self.one_in(2):
            self.restart(self.pick([0, 3, 30]))
        else:
            self.actions.wait(self.pick([15, 180, 24 * 60, 9 * 24 * 60]))

    def restart(self, hours_off: int) -> None:
        note(f"restart after {hours_off} hours")
        self.actions.restart(hours_off)
        self.checker.forget_screens()
        self.counters["restarts"] += 1

    def pick_body(self) -> int:
        """A form offers no body that has no members (product rule 5)."""
        return self.pick([ASSEMBLY, *filter(self.model.list_members, self.model.bodies)])

    def send_absentee_vote(self) -> None:
        proposal, motions = self.pick_proposal("open", "open", "secret"), self.pick([1, 1, 2])
        self.do(
            self.actions.send_absentee_vote, self.pick_user(), self.pick_body(), proposal, motions
        )

    def call_meeting(self) -> None:
        officers = [self.pick([*each, None]) for each in (MEMBERS[:3] + STAFF, STAFF + MEMBERS[:2])]
        in_hours = self.pick([0, 0, 0, 3, -24, 9 * 24])
        self.do(self.actions.call_meeting, self.pick_user(), self.pick_body(), in_hours, *officers)

    def hold_elections(self) -> None:
        """Two meetings each elect somebody by a show of hands, and are signed in any order."""
        meetings = [self.elect_by_hands(), self.elect_by_hands()]
        if self.one_in(2):
            meetings.reverse()
        for meeting in meetings:
            self.do(self.actions.issue, ORGANISER, meeting)
            self.checker.check()
            self.sign(meeting)
            self.checker.check()

    def elect_by_hands(self) -> Meeting:
        """The meeting is held now, or was yesterday and is entered afterwards."""
        actions = self.actions
        self.do(actions.call_meeting, ORGANISER, ASSEMBLY, self.pick([0, -24]), None, None)
        meeting = self.model.meetings[-1]
        self.do(actions.check_in_everybody, ORGANISER, meeting)
        proposal = self.make_election(Proposal(Question(OPTIONS)))
        self.do(actions.prepare_ballot, ORGANISER, meeting, proposal)
        for ballot in meeting.ballots:
            self.do(actions.put_to_vote, ORGANISER, ballot)
            mark = self.pick(ballot.question.letters)
            self.do(actions.enter_other_hands, ORGANISER, ballot, mark)
        if self.one_in(2):
            self.hold_secret_ballot(meeting)
        return meeting

    def hold_secret_ballot(self, meeting: Meeting) -> None:
        """It is on paper if the meeting is over, and otherwise electronic."""
        procedure = "paper" if meeting.is_over else "secret"
        self.do(self.actions.prepare_ballot, ORGANISER, meeting, Proposal(procedure=procedure))
        ballot = meeting.ballots[-1]
        self.do(self.actions.put_to_vote, ORGANISER, ballot)
        if meeting.is_over:
            self.enter_in([ballot])
        else:
            self.vote_in([ballot])
            self.checker.check()
            self.do(self.actions.close_ballot, ORGANISER, ballot)

    def revise_minutes(self) -> None:
        """Enter yesterday's meeting with typed resolutions, and change it between its editions."""
        actions = self.actions
        self.do(actions.call_meeting, ORGANISER, self.pick_body(), -24, None, None)
        meeting = self.model.meetings[-1]
        if not self.one_in(4):
            self.do(actions.check_in_everybody, ORGANISER, meeting)
        self.do(actions.type_resolution, ORGANISER, meeting, self.one_in(2))
        for _ in range(2):
            self.do(actions.issue, ORGANISER, meeting)
            self.checker.check()
            if not self.one_in(4):
                self.do(actions.upload_scan, ORGANISER, meeting, len(meeting.editions))
                self.checker.check()
            self.pick([self.edit_notes, self.edit_notes, self.change_attendance])(meeting)
            self.checker.check()

    def change_roll_during_meeting(self) -> None:
        """About half come and type a resolution. Then members leave or join, or rules change."""
        actions, model = self.actions, self.model
        self.do(actions.call_meeting, ORGANISER, self.pick_body(), 0, None, None)
        meeting = model.meetings[-1]
        invited = list(model.list_invited(meeting))
        for organisation in invited[: len(invited) // 2 + self.pick([0, 1])]:
            self.do(actions.set_presence, ORGANISER, meeting, organisation, "in_person")
        self.do(actions.type_resolution, ORGANISER, meeting, False)
        self.pick([self.admit_newcomers, self.strike_off_the_absent, self.let_one_leave])(meeting)
        self.do(actions.issue, ORGANISER, meeting)

    def come_late(self) -> None:
        """About half come and decide. Others are marked later, and the secretary may correct it."""
        actions, model = self.actions, self.model
        self.do(actions.call_meeting, ORGANISER, self.pick_body(), 0, None, None)
        meeting = model.meetings[-1]
        invited = list(model.list_invited(meeting))
        early_count = len(invited) // 2 + self.pick([0, 1, -1])
        for organisation in invited[:early_count]:
            self.do(actions.set_presence, ORGANISER, meeting, organisation, "in_person")
        self.do(actions.type_resolution, ORGANISER, meeting, False)
        if self.one_in(3):
            self.do(actions.finish_meeting, ORGANISER, meeting)
        for organisation in invited[early_count:][:2]:
            self.do(actions.set_presence, ORGANISER, meeting, organisation, "in_person")
        for _ in range(self.pick([1, 0, 2])):
            self.correct_hall(meeting)
        self.do(actions.issue, ORGANISER, meeting)

    def correct_hall(self, meeting: Meeting) -> None:
        """Say who was there for one decision, or that somebody was there for all."""
        actions, user = self.actions, self.pick_officer(meeting)
        organisation = self.pick_organisation(self.model.list_invited(meeting))
        was_there = not self.one_in(3)
        moves = [(actions.add_to_counts, meeting, organisation)]
        for resolution in meeting.resolutions[-2:]:
            moves.append((actions.correct_typed_hall, meeting, resolution, organisation, was_there))
            moves.append((actions.say_decided_before, meeting, resolution))
        for ballot in meeting.ballots[-2:]:
            moves.append((actions.correct_ballot_hall, ballot, organisation, was_there))
        action, *args = self.pick(moves)
        self.do(action, user, *args)

    def let_one_leave(self, meeting: Meeting) -> None:
        """The resolution that is typed next may have been decided before that."""
        for organisation in sorted(meeting.came)[:1]:
            self.do(self.actions.set_presence, ORGANISER, meeting, organisation, "left")
        self.do(self.actions.type_resolution, ORGANISER, meeting, False)
        if self.one_in(2):
            self.do(self.actions.say_decided_before, ORGANISER, meeting, meeting.resolutions[-1])

    def admit_newcomers(self, meeting: Meeting) -> None:
        actions, model = self.actions, self.model
        invited = model.list_invited(meeting)
        if meeting.body != ASSEMBLY:
            rules = Rules(self.pick(QUORUMS))
            self.do(actions.save_body, ORGANISER, meeting.body, rules, set(model.organisations))
        elif len(model.list_participants()) <= MAX_ORGANISATIONS:
            for _ in range(2):
                self.do(actions.add_organisation, ORGANISER)
        self.checker.check()
        if self.one_in(2):
            for newcomer in sorted(model.list_invited(meeting).keys() - invited.keys()):
                self.do(actions.set_presence, ORGANISER, meeting, newcomer, "in_person")
        if not self.one_in(3):
            self.do(actions.type_resolution, ORGANISER, meeting, False)
            if self.one_in(3):
                self.do(actions.remove_resolution, ORGANISER, meeting, meeting.resolutions[-1])

    def strike_off_the_absent(self, meeting: Meeting) -> None:
        """They return once the meeting is finished. Nobody in another hall can be struck off."""
        candidates = self.model.list_invited(meeting).keys() - meeting.came
        for other in filter(self.model.is_running, self.model.meetings):
            candidates -= other.came - other.left
        absent = sorted(candidates)[:2]
        note(f"organisations {absent} are struck off until meeting {meeting.id} is finished")
        for organisation in absent:
            self.actions.strike_off(ORGANISER, organisation)
        self.checker.check_rolls()
        self.do(self.actions.finish_meeting, ORGANISER, meeting)
        self.checker.check_rolls()
        for organisation in absent:
            has_vote = self.model.organisations[organisation].has_vote
            self.do(self.actions.set_has_vote, ORGANISER, organisation, has_vote)
        self.counters["struck off during a meeting"] += len(absent)

    def work_on(self, meetings: list[Meeting]) -> None:
        """Do something that is likely at a meeting's stage."""
        meeting = self.pick(meetings)
        is_hall, is_begun = not meeting.is_remote, self.model.has_begun(meeting)
        prepared, open_, counted = map(meeting.list_ballots, ("prepared", "open", "counted"))
        is_signable = meeting.editions and not meeting.is_outdated
        has_decision = meeting.came and (meeting.resolutions or open_ + counted)
        is_due = is_begun and not open_ and (counted or meeting.is_over)
        weights = {
            partial(self.vote_in, open_): 16 if open_ and not meeting.is_over else 0,
            partial(self.hold, prepared + open_): 12 if is_hall and prepared + open_ else 0,
            partial(self.enter_in, open_ + counted): 6 if open_ + counted else 0,
            partial(self.correct, prepared + open_ + counted): 2
            if prepared + open_ + counted
            else 0,
            partial(self.change_attendance, meeting): (4 if meeting.came else 20) * is_hall,
            partial(self.prepare_ballot, meeting): (1 if prepared + open_ else 4 if counted else 16)
            * is_hall,
            partial(self.edit_notes, meeting): (6 if is_signable else 3) * is_hall,
            partial(self.correct_hall, meeting): 5 if is_hall and has_decision else 0,
            partial(self.edit_meeting, meeting): 2 * is_hall,
            partial(self.end, meeting): 0 if meeting.is_over else 1 if is_hall and is_begun else 6,
            partial(self.issue, meeting): 0 if not is_due else 1 if is_signable else 8,
            partial(self.sign, meeting): 8 if is_signable else 0,
        }
        self.pick_weighted(
            {move: weight for move, weight in weights.items() if weight}
            or {partial(self.issue, meeting): 1}
        )()

    def tamper_with(self, meetings: list[Meeting]) -> None:
        """Try anything on any meeting, however finished."""
        meeting = self.pick(meetings[::-1][:6])
        on_ballots = [self.vote_in, self.enter_in, self.enter_in, self.correct, self.correct]
        on_meeting = [self.issue, self.sign, self.cancel, self.finish]
        if not meeting.is_remote:
            on_ballots += [self.hold]
            on_meeting += [self.change_attendance, self.prepare_ballot, self.edit_notes]
            on_meeting += [self.edit_meeting]
        moves = [partial(move, meeting.ballots) for move in on_ballots if meeting.ballots]
        self.pick([*moves, *(partial(move, meeting) for move in on_meeting)])()

    def vote_in(self, ballots: list[Ballot]) -> None:
        """One organisation votes, or most of those that have not voted yet."""
        ballot = self.pick(ballots)
        waiting = sorted(ballot.roll.keys() - ballot.votes.keys())
        is_round = ballot.state == "open" and ballot.procedure != "paper" and self.one_in(2)
        voters = [id_ for id_ in waiting if not self.one_in(6)] if is_round else []
        for organisation in voters or [self.pick_organisation(ballot.roll)]:
            user = self.pick_user(self.model.list_representatives(organisation))
            choice = (
                self.pick(["AB", "for", "AA"])
                if self.one_in(30)
                else self.pick_choice(ballot.question)
            )
            self.do(self.actions.vote, user, ballot, organisation, choice, ballot.version)

    def enter_in(self, ballots: list[Ballot]) -> None:
        """Enter, correct or take back a phoned vote, a hand or paper totals."""
        actions, ballot = self.actions, self.pick(ballots)
        user, question = self.pick_officer(ballot.meeting), ballot.question
        not_own = [
            id_ for id_ in ballot.roll if not (id_ in ballot.votes and ballot.votes[id_].is_own)
        ]
        organisation = self.pick_organisation(ballot.roll if self.one_in(4) else not_own)
        if ballot.procedure == "paper":
            issued = max(len(ballot.present) + self.pick([0, 0, 0, -1, 1]), 0)
            choices = [self.pick_choice(question) for _ in range(issued - self.one_in(4))]
            self.do(actions.enter_papers, user, ballot, Papers(issued, tuple(choices)))
        elif not ballot.meeting.is_remote and not self.one_in(5):
            mark = self.pick([*question.marks, "absent"])
            self.do(actions.enter_hand, user, ballot, organisation, mark, not self.one_in(5))
        elif self.one_in(4):
            self.do(actions.take_back, user, ballot, organisation)
        else:
            choice = self.pick_choice(question)
            self.do(actions.vote, user, ballot, organisation, choice, ballot.version)

    def hold(self, ballots: list[Ballot]) -> None:
        """Open or count a ballot in the hall."""
        actions, ballot = self.actions, self.pick(ballots)
        user, is_prepared = self.pick_officer(ballot.meeting), ballot.state == "prepared"
        if self.one_in(2 if ballot.procedure == "open" else 12):
            mark = self.pick([*ballot.question.marks[:1] * 4, *ballot.question.marks])
            self.do(actions.enter_other_hands, user, ballot, mark)
        elif is_prepared != self.one_in(12):
            self.do(actions.put_to_vote, user, ballot)
        elif ballot.procedure == "paper" and not self.one_in(8):
            self.enter_in([ballot])
        else:
            self.do(actions.close_ballot, user, ballot)

    def correct(self, ballots: list[Ballot]) -> None:
        actions, ballot = self.actions, self.pick(ballots)
        moves = [actions.reword, actions.cancel_ballot]
        if not ballot.meeting.is_remote:
            moves += [actions.add_next_round] * (3 if ballot.is_counted else 1)
        elif self.one_in(4):
            moves = [actions.close_ballot]
        self.do(self.pick(moves), self.pick_officer(ballot.meeting), ballot)

    def change_attendance(self, meeting: Meeting) -> None:
        actions, user = self.actions, self.pick_officer(meeting)
        organisation = self.pick_organisation(self.model.list_invited(meeting))
        if self.one_in(8 if meeting.came else 2):
            self.do(actions.check_in_everybody, user, meeting)
        elif self.one_in(3):
            user = self.pick_user(self.model.list_representatives(organisation))
            self.do(actions.check_in, user, meeting, organisation)
        else:
            presence = self.pick(["in_person", "absent", "left"])
            self.do(actions.set_presence, user, meeting, organisation, presence)

    def prepare_ballot(self, meeting: Meeting) -> None:
        proposal = self.pick_proposal("open", "open", "secret", "paper")
        self.do(self.actions.prepare_ballot, self.pick_officer(meeting), meeting, proposal)

    def edit_notes(self, meeting: Meeting) -> None:
        """Type, reword or remove a resolution."""
        actions = self.actions
        user = self.pick_officer(meeting)
        if meeting.resolutions and not self.one_in(3):
            action = self.pick([actions.reword_resolution, actions.remove_resolution])
            self.do(action, user, meeting, self.pick(meeting.resolutions))
        else:
            self.do(actions.type_resolution, user, meeting, self.one_in(2))

    def edit_meeting(self, meeting: Meeting) -> None:
        user = self.pick_user()
        if not meeting.is_over and self.one_in(2):
            self.do(self.actions.postpone, user, meeting, self.pick([30, 180, 24 * 60]))
        else:
            self.do(self.actions.edit_meeting, user, meeting, self.pick([None, *MEMBERS[:3]]))

    def end(self, meeting: Meeting) -> None:
        """Finish it, or let its time come, perhaps while the bot is off."""
        if self.one_in(3):
            self.finish(meeting)
        elif meeting.is_remote and self.one_in(8):
            self.actions.wait_for_end(meeting, minutes_before=120)
            self.restart(hours_off=3)
        else:
            note(f"wait for the end of meeting {meeting.id}")
            self.actions.wait_for_end(meeting)

    def finish(self, meeting: Meeting) -> None:
        self.do(self.actions.finish_meeting, self.pick_officer(meeting), meeting)

    def cancel(self, meeting: Meeting) -> None:
        self.do(self.actions.cancel_meeting, self.pick_officer(meeting), meeting)

    def issue(self, meeting: Meeting) -> None:
        """Typed resolutions are often mended as soon as the minutes have been read."""
        self.do(self.actions.issue, self.pick_officer(meeting), meeting)
        if self.actions.was_accepted and meeting.resolutions and self.one_in(3):
            self.checker.check()
            self.edit_notes(meeting)

    def sign(self, meeting: Meeting) -> None:
        """Staff try too, and so the issuer often does. Signed minutes are sometimes reissued."""
        number = len(meeting.editions) or 1
        signers = meeting.editions[-1].signers if meeting.editions else ()
        if self.one_in(3):
            self.do(self.actions.upload_scan, self.pick_officer(meeting), meeting, number)
        else:
            user = self.pick_user(STAFF if self.one_in(4) else signers)
            self.do(self.actions.sign, user, meeting, number)
        if self.actions.was_accepted and self.one_in(2 if meeting.resolutions else 4):
            self.checker.check()
            if meeting.resolutions:
                self.edit_notes(meeting)
            self.issue(meeting)


def simulate(
    steps: int,
    *,
    first_seed: int = 0,
    shrinks: bool = True,
    follows_cards: bool = False,
    machine: type[Simulation] = Simulation,
) -> Counter[str]:
    """Run at least this many steps from a fixed seed, and return the counters.

    The notes of a failure list the actions of its run. Shrinking it takes up to five minutes.
    `Invariant.CARDS` takes longer than all the others, and is checked only with `follows_cards`.

    Raises:
        InvariantError: If an invariant does not hold.
        DisagreementError: If none is broken, but an action was wrongly accepted or refused.
    """
    counters: Counter[str] = Counter()
    while (remaining := steps - counters["steps"]) > 0:
        options = settings(
            max_examples=remaining // machine.steps_per_run + 1,
            stateful_step_count=machine.steps_per_run,
            phases=[Phase.generate, Phase.shrink] if shrinks else [Phase.generate],
            derandomize=False,
            database=None,
            report_multiple_bugs=False,
            suppress_health_check=list(HealthCheck),
        )
        factory = seed(f"{first_seed} {remaining}")(
            lambda: machine(counters, steps, follows_cards=follows_cards)
        )
        with suppress(_EnoughSteps):
            run_state_machine_as_test(factory, settings=options)
    return counters
