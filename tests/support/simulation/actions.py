"""Each action done twice: by a user in the product, and in the model, which must agree.

An action takes the user first, and may be given any user and any record in any state. So it can be
repeated later, like an old button, or by somebody else, like a forged one.
"""

from __future__ import annotations

import re
from base64 import b32encode
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from hashlib import shake_128
from zlib import crc32

from bot.features.absentee.callbacks import CloseEarly
from bot.features.assembly import callbacks
from bot.features.assembly.models import Presence, Rsvp
from bot.features.ballots.callbacks import Choose, ReplaceVote, TakeBackVote
from bot.features.bodies.callbacks import NewBody
from bot.features.decisions.typed import resolution_digest
from bot.features.meetings.agenda.callbacks import FinishMeeting
from bot.features.meetings.attendance.callbacks import (
    AddToCounts,
    Arrivals,
    CheckIn,
    CheckInAll,
    RecordRsvp,
    SetPresence,
)
from bot.features.meetings.hall.callbacks import (
    CloseInHall,
    EnterHand,
    EnterOtherHands,
    MarkInBallotHall,
    MarkInTypedHall,
    PutToVote,
    SendAnyway,
)
from bot.features.minutes.callbacks import AddMinutesScan, SignMinutes
from bot.features.people import callbacks as people
from bot.features.people.staff.handlers import KNOWN
from bot.framework.feature import Command
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.runtime.inbound.events import FileMessage
from bot.runtime.inbound.reply import Reply
from tests.support.simulation.cluster import Cluster, Row
from tests.support.simulation.counting import Question, Rules, split_marks
from tests.support.simulation.model import (
    ZONE,
    Ballot,
    Election,
    Listing,
    Meeting,
    Model,
    Organisation,
    Papers,
    Resolution,
)
from tests.support.simulation.old_screens import OldScreens
from tests.support.steps.voting import TRACKING_CODE

_EXPIRED_POWER = {
    "listing_power": "yes",
    "listing_power_date": "2025-01-10",
    "listing_power_until": "2026-01-10",
}
_REASON = "Ошибка в тексте"


class DisagreementError(AssertionError):
    """The product accepted what the model refuses, or the reverse."""


@dataclass(frozen=True)
class Proposal:
    """What the form of a ballot asks."""

    question: Question = field(default_factory=Question)
    procedure: str = "open"
    needs_two_thirds: bool = False
    left_out: int | None = None
    elected_body: int | None = None
    candidates: tuple[int, ...] = ()
    """In an election, the organisation behind each of the question's options."""
    is_by_election: bool = False

    def to_answers(self, words: str) -> dict[str, str]:
        answers = {
            "ballot_question": words,
            "ballot_kind": "choice" if self.question.options else "motion",
            "ballot_options": "\n".join(self.question.options),
            "ballot_seats": str(self.question.seats),
            "ballot_procedure": self.procedure,
            "ballot_majority": "two_thirds" if self.needs_two_thirds else "body",
            "ballot_leaves_out": "yes" if self.left_out else "no",
            "ballot_left_out": str(self.left_out or ""),
            "ballot_left_out_reason": "Заинтересованная сторона",
        }
        if self.elected_body:
            answers["ballot_kind"] = "election"
            answers["ballot_elects"] = "organisations"
            answers["ballot_elected_body"] = str(self.elected_body)
            answers["ballot_election_effect"] = "add" if self.is_by_election else "replace"
            answers["ballot_candidates"] = " ".join(map(str, self.candidates))
            answers["ballot_elected_seats"] = str(self.question.seats)
        return answers

    def is_valid(self, model: Model) -> bool:
        """An old proposal may name an organisation that has been merged since.

        Those who already sit on a body do not stand in its by-election.
        """
        if self.is_by_election and model.bodies[self.elected_body].members & set(self.candidates):
            return False
        return {self.left_out, *self.candidates} <= {None, *model.list_participants()}

    def add_to(self, model: Model, meeting: Meeting, ballot_id: int, words: str) -> Ballot:
        """A body that has nobody yet is elected as a whole, whatever was asked for."""
        rules = Rules(majority="two_thirds" if self.needs_two_thirds else "majority")
        left_out = {self.left_out} - {None}
        ballot = Ballot(ballot_id, meeting, words, self.question, self.procedure, rules, left_out)
        if self.elected_body:
            candidates = dict(zip(self.question.options, self.candidates, strict=True))
            is_by_election = self.is_by_election and model.is_filled(self.elected_body)
            ballot.election = Election(self.elected_body, candidates, is_by_election)
        meeting.ballots.append(ballot)
        return ballot


@dataclass(frozen=True)
class SecretVote:
    user: int
    ballot: Ballot
    choice: str
    code: str
    traces: list[str]
    """The rows that it added or changed, and what it sent to others or logged."""


class Actions:
    def __init__(self, cluster: Cluster, model: Model) -> None:
        self.cluster, self.model = cluster, model
        self.secret_votes: list[SecretVote] = []
        self.old_screens = OldScreens(cluster)
        self.was_accepted = True
        """Of the last action."""
        self._serial = 100
        self._rows_of_credentials: list[list[Row]] = []

    def _agree(self, reply: Reply, must_accept: bool) -> bool:
        self.was_accepted = not (reply.refused or reply.field_errors)
        if self.was_accepted != must_accept:
            shown = f"{reply.rendered.alert} {dict(reply.field_errors)}\n{reply.rendered.html}"
            raise DisagreementError(f"must be {'accepted' if must_accept else 'refused'}: {shown}")
        return must_accept

    def _make_text(self, prefix: str) -> str:
        self._serial += 1
        return f"{prefix} {self._serial}"

    def person_id(self, account: int) -> int:
        return self.cluster.value("SELECT person_id FROM identities WHERE address = ?", account)

    def item_id(self, meeting: Meeting) -> int:
        """Return the id of a meeting's only agenda item; 0 once the meeting is deleted."""
        query = "SELECT coalesce(min(id), 0) FROM agenda_items WHERE meeting_id = ?"
        return self.cluster.value(query, meeting.id)

    def _listing_id(self, organisation: int, account: int) -> int:
        """Return the id of the latest listing, even if it has ended."""
        query = "SELECT max(id) FROM listings WHERE organisation_id = ? AND person_id = ?"
        return self.cluster.value(query, organisation, self.person_id(account))

    # People and bodies

    def start(self, user: int) -> None:
        greeting = self.cluster.send(user, Command("start"))
        self.cluster.press(user, self.cluster.find_button(greeting, people.GiveConsent))

    def appoint(self, user: int, person: int) -> None:
        """The form offers only those who are listed, and are not organisers yet."""
        if person in self.model.staff or not self.model.list_places(person):
            return
        answers = {KNOWN: str(self.person_id(person))}
        reply = self.cluster.fill_in(user, people.ChooseOrganiser(), answers)
        self._agree(reply, self.model.appoint(user, person))

    def dismiss(self, user: int, person: int) -> None:
        """A minute passes, so that nothing else happens at the last moment of the term."""
        reply = self.cluster.press(user, people.RemoveOrganiser(self.person_id(person)))
        self._agree(reply, self.model.dismiss(user, person))
        self.wait(minutes=1)

    def add_organisation(self, user: int) -> None:
        name = f"ООО «Завод {len(self.model.organisations) + 11}»"
        answers = {
            "organisation_short_name": name,
            "listing_name": "",
            "organisation_vote": "votes",
        }
        reply = self.cluster.fill_in(
            user,
            people.NewOrganisation(),
            answers,
        )
        if self._agree(reply, user in self.model.staff):
            self.model.organisations[self.cluster.last_id("organisations")] = Organisation(name)

    def rename(self, user: int, organisation: int, name: str) -> None:
        edit = EditRecord(organisation, "organisation")
        reply = self.cluster.fill_in(user, edit, {"organisation_short_name": name})
        if self._agree(reply, user in self.model.staff):
            self.model.organisations[organisation].name = name

    def list_person(
        self,
        user: int,
        organisation: int,
        person: int,
        role: str,
        *,
        has_expired_power: bool = False,
        replaced: int | None = None,
        passed_email: str | None = None,
    ) -> None:
        """Enter a name, in place of somebody or not, and pass the invitation on to `person`.

        Whoever is replaced keeps their address, unless it is given as `passed_email`.
        """
        cluster, listing = self.cluster, Listing(role, user, has_expired_power)
        answers = {"listing_name": f"Человек {person}", "listing_role": role}
        if has_expired_power:
            answers |= _EXPIRED_POWER
        start = people.NewListing(organisation)
        if replaced:
            start = people.ReplaceListing(self._listing_id(organisation, replaced))
        is_listed = replaced in {None, *self.model.organisations[organisation].people}
        answers["listing_old_address"] = "kept"
        if passed_email:
            answers |= {"listing_email": passed_email, "listing_old_address": "passed"}
        must_accept = is_listed and self.model.list_person(
            organisation, person, listing, replaced=replaced, passes_address=bool(passed_email)
        )
        if not self._agree(cluster.fill_in(user, start, answers), must_accept):
            return
        if user not in self.model.staff and (role == "main" or replaced == user):
            user = min(self.model.staff)  # they have handed over, and can no longer invite
            self.model.organisations[organisation].people[person].listed_by = user
        invitation = cluster.press(user, people.Invite(cluster.last_id("listings")))
        [code] = re.findall(r"start=([\w-]+)", invitation.rendered.html)[:1]
        self._agree(cluster.press(person, people.TakeInvitation(code)), must_accept=True)

    def edit_listing(
        self, user: int, organisation: int, person: int, role: str, has_expired_power: bool
    ) -> None:
        """Change somebody else's role, power of attorney or both."""
        old = self.model.organisations[organisation].people.get(person)
        is_unchanged = old and (old.role, old.has_expired_power) == (role, has_expired_power)
        if is_unchanged or (user == person and user not in self.model.staff):
            return
        answers = {"listing_role": role, "listing_power": "no"}
        if has_expired_power:
            answers |= _EXPIRED_POWER
        edit = EditRecord(self._listing_id(organisation, person), "listing")
        must_accept = self.model.edit_listing(
            user, organisation, person, role, has_expired_power=has_expired_power
        )
        self._agree(self.cluster.fill_in(user, edit, answers), must_accept)

    def remove_person(self, user: int, organisation: int, person: int) -> None:
        remove = RemoveRecord(self._listing_id(organisation, person), "listing")
        is_listed = person in self.model.organisations[organisation].people
        must_accept = is_listed and self.model.remove_person(user, organisation, person)
        self._agree(self.cluster.press(user, remove), must_accept)

    def merge_people(self, user: int, organisation: int, duplicate: int, survivor: int) -> None:
        """Merge from the duplicate's card in this organisation."""
        listing_id = self._listing_id(organisation, duplicate)
        reply = self.cluster.press(user, people.MergePeople(listing_id, self.person_id(survivor)))
        is_listed = duplicate in self.model.organisations[organisation].people
        self._agree(reply, is_listed and self.model.merge_people(user, duplicate, survivor))

    def merge_organisations(self, user: int, duplicate: int, survivor: int) -> None:
        reply = self.cluster.press(user, people.MergeOrganisations(duplicate, survivor))
        self._agree(reply, self.model.merge_organisations(user, duplicate, survivor))

    def set_has_vote(self, user: int, organisation: int, has_vote: bool) -> None:
        status = people.OrganisationStatus("votes" if has_vote else "observes")
        reply = self.cluster.press(user, people.SetStatus(organisation, status))
        self._agree(reply, self.model.set_has_vote(user, organisation, has_vote=has_vote))

    def strike_off(self, user: int, organisation: int) -> None:
        """`set_has_vote` takes it back."""
        leave = people.SetStatus(organisation, people.OrganisationStatus.FORMER)
        self._agree(self.cluster.fill_in(user, leave, _REASON), must_accept=True)
        self.model.organisations[organisation].is_struck_off = True

    def save_body(self, user: int, body: int | None, rules: Rules, members: set[int]) -> None:
        """Create a body if `body` is None. Members that have been merged stay out."""
        members = members.intersection(self.model.list_participants())
        answers = {
            "body_name": self._make_text("Совет"),
            "body_members": " ".join(map(str, sorted(members))),
            "body_quorum": rules.quorum,
            "body_threshold": rules.majority,
            "body_base": "eligible" if rules.is_of_all else "participating",
        }
        start = EditRecord(body, "body") if body else NewBody()
        if self._agree(self.cluster.fill_in(user, start, answers), user in self.model.staff):
            self.model.save_body(body or self.cluster.last_id("bodies"), rules, members)

    # Meetings

    def call_meeting(
        self, user: int, body: int, in_hours: int, chair: int | None, secretary: int | None
    ) -> None:
        """Call a meeting of two hours. Officers who are listed nowhere are left out."""
        starts_at = self.model.now.replace(second=0) + timedelta(hours=in_hours)
        ends_at = starts_at + timedelta(hours=2)
        chair, secretary = (
            each if each in self.model.staff or self.model.list_places(each) else None
            for each in (chair, secretary)
        )
        answers = {
            "meeting_title": self._make_text("Собрание"),
            "meeting_body": str(body),
            "meeting_start": f"{starts_at.astimezone(ZONE):%Y-%m-%dT%H:%M}",
            "meeting_until": f"{ends_at.astimezone(ZONE):%Y-%m-%dT%H:%M}",
            "meeting_format": "hall",
            "first_legal_force": "advisory",
            "meeting_place": "Технопарк",
            "meeting_agenda": "О плане работы",
            "meeting_chair": str(self.person_id(chair)) if chair else "",
            "meeting_secretary": str(self.person_id(secretary)) if secretary else "",
        }
        reply = self.cluster.fill_in(user, callbacks.NewMeeting(), answers)
        if self._agree(reply, user in self.model.staff):
            meeting_id = self.cluster.last_id("meetings")
            self.model.add_meeting(Meeting(meeting_id, body, starts_at, ends_at, secretary, chair))

    def edit_meeting(self, user: int, meeting: Meeting, chair: int | None) -> None:
        """Name another chair or, without one who can be chosen, another place."""
        place = meeting.place
        if chair != meeting.chair and self.model.list_places(chair):
            answers = {"meeting_chair": str(self.person_id(chair))}
        else:
            place = self._make_text("Зал")
            chair = meeting.chair
            answers = {"meeting_place": place}
        reply = self.cluster.fill_in(user, EditRecord(meeting.id, "meeting"), answers)
        self._agree(reply, self.model.edit_meeting(user, meeting, place, chair))

    def postpone(self, user: int, meeting: Meeting, minutes: int) -> None:
        """Only a meeting that is not over is moved, and only to a time that is still to come.

        One with a cancelled ballot stays, since the model does not know if that was deleted.
        """
        delay = timedelta(minutes=minutes)
        is_past = meeting.starts_at + delay <= self.model.now
        if meeting.is_over or is_past or meeting.list_ballots("cancelled"):
            return
        answers = {
            "meeting_start": f"{(meeting.starts_at + delay).astimezone(ZONE):%Y-%m-%dT%H:%M}",
            "meeting_until": f"{(meeting.ends_at + delay).astimezone(ZONE):%Y-%m-%dT%H:%M}",
        }
        reply = self.cluster.fill_in(user, EditRecord(meeting.id, "meeting"), answers)
        self._agree(reply, self.model.postpone(user, meeting, delay))

    def send_absentee_vote(self, user: int, body: int, proposal: Proposal, motions: int) -> None:
        """Send one question, or several motions on the same terms.

        No two elections run at once, since the order of their counts would be a matter of chance.
        """
        if proposal.elected_body and any(
            b.election and b.state == "open" for b in self.model.opened
        ):
            return
        model, count = self.model, 1 if proposal.question.options else motions
        texts = [self._make_text("Утвердить смету") for _ in range(count)]
        numbered = "\n".join(f"{number}. {text}" for number, text in enumerate(texts, 1))
        answers = proposal.to_answers(numbered if count > 1 else texts[0])
        answers |= {"absentee_body": str(body), "absentee_opens_at": "now"}
        answers["first_legal_force"] = "advisory"
        reply = self.cluster.fill_in(user, callbacks.NewAbsenteeVote(), answers)
        is_valid = proposal.is_valid(model) and model.list_voters(
            model.list_members(body), {proposal.left_out} - {None}
        )
        if not self._agree(reply, user in model.staff and bool(is_valid)):
            return
        meeting_id = self.cluster.last_id("meetings")
        deadline = self._read_deadline(meeting_id, not_before=model.now + timedelta(days=2))
        meeting = Meeting(meeting_id, body, model.now, deadline, secretary=None, is_remote=True)
        model.add_meeting(meeting)
        for ballot_id, words in enumerate(texts, self.cluster.last_id("ballots") - count + 1):
            model.open_ballot(proposal.add_to(model, meeting, ballot_id, words))

    def _read_deadline(self, meeting_id: int, *, not_before: datetime) -> datetime:
        """The model has no calendar of working days, and checks only the least length."""
        micros = self.cluster.value("SELECT ends_at FROM meetings WHERE id = ?", meeting_id)
        deadline = datetime.fromtimestamp(micros // 1_000_000, UTC)
        if deadline < not_before:
            raise DisagreementError(f"the deadline {deadline} is before {not_before}")
        return deadline

    def finish_meeting(self, user: int, meeting: Meeting) -> None:
        finish = CloseEarly if meeting.is_remote else FinishMeeting
        reply = self.cluster.press(user, finish(meeting.id))
        self._agree(reply, self.model.finish_meeting(user, meeting))

    def cancel_meeting(self, user: int, meeting: Meeting) -> None:
        remove = RemoveRecord(meeting.id, "absentee_vote" if meeting.is_remote else "meeting")
        reply = self.cluster.fill_in(user, remove, _REASON)
        self._agree(reply, self.model.cancel_meeting(user, meeting))

    def enter_rsvp(self, user: int, meeting: Meeting, organisation: int) -> None:
        """Enter that it is coming. The model keeps no RSVPs, so call it only where it must work."""
        reply = self.cluster.press(user, RecordRsvp(meeting.id, Rsvp.COMING, organisation))
        self._agree(reply, must_accept=True)

    def check_in(self, user: int, meeting: Meeting, organisation: int) -> None:
        check_in = CheckIn(meeting.id, Presence("in_person"), organisation)
        reply = self.cluster.press(user, check_in)
        self._agree(reply, self.model.check_in(user, meeting, organisation))

    def check_in_everybody(self, user: int, meeting: Meeting) -> None:
        everybody = CheckInAll(meeting.id, Arrivals.EVERYBODY)
        reply = self.cluster.press(user, everybody)
        self._agree(reply, self.model.check_in_everybody(user, meeting))

    def set_presence(self, user: int, meeting: Meeting, organisation: int, presence: str) -> None:
        button = SetPresence(meeting.id, organisation, Presence(presence))
        reply = self.cluster.press(user, button)
        self._agree(reply, self.model.set_presence(user, meeting, organisation, presence))

    def add_to_counts(self, user: int, meeting: Meeting, organisation: int) -> None:
        reply = self.cluster.press(user, AddToCounts(meeting.id, organisation))
        self._agree(reply, self.model.add_to_counts(user, meeting, organisation))

    # Ballots

    def prepare_ballot(self, user: int, meeting: Meeting, proposal: Proposal) -> None:
        """Type a plain motion in the chat; use the full form for anything else."""
        words = self._make_text("Утвердить план")
        item_id = self.item_id(meeting)
        if proposal == Proposal():
            reply = self.cluster.fill_in(user, callbacks.NewMotion(item_id), words)
        else:
            answers = proposal.to_answers(words)
            reply = self.cluster.fill_in(user, callbacks.NewBallot(item_id), answers)
        is_valid = proposal.is_valid(self.model)
        if self._agree(reply, is_valid and self.model.runs(user, meeting)):
            proposal.add_to(self.model, meeting, self.cluster.last_id("ballots"), words)

    def put_to_vote(self, user: int, ballot: Ballot) -> None:
        reply = self.cluster.press(user, PutToVote(ballot.id))
        if anyway := self.cluster.find_button(reply, SendAnyway):
            reply = self.cluster.press_under(user, reply, anyway)
        self._agree(reply, self.model.put_to_vote(user, ballot))

    def vote(self, user: int, ballot: Ballot, organisation: int, choice: str, version: int) -> None:
        """`version` is that of the words which were shown with the button."""
        cluster, cast = self.cluster, callbacks.CastVote(ballot.id, organisation, version, choice)
        old = ballot.votes.get(organisation)
        is_against_colleague = (
            old and old.is_pressed and old.person != user and old.choice != choice
        )
        must_accept = version == ballot.version and self.model.vote(
            user, ballot, organisation, choice
        )
        if not (must_accept and ballot.procedure == "secret"):
            reply = cluster.press(user, cast)
            replace_vote = cluster.find_button(reply, ReplaceVote)
            # A refusal shows her card, whose buttons may be for another choice or organisation.
            is_asked = replace_vote and not reply.refused
            if is_against_colleague and (must_accept or is_asked):
                reply = cluster.press(user, replace_vote)
            self._agree(reply, must_accept)
            return
        rows, shown_count, log_count = (
            cluster.read_tables(),
            len(cluster.chats.shown),
            len(cluster.log),
        )
        self._agree(cluster.press(user, Choose(ballot.id, organisation, choice)), must_accept)
        reply = cluster.press(user, cast)
        self._agree(reply, must_accept)
        cluster.run_workers()
        traces = [repr(row) for row in cluster.read_tables() - rows if row[0] != "secret_votes"]
        traces += [s.to_json() for to, s in cluster.chats.shown[shown_count:] if to != user]
        traces += map(repr, cluster.log[log_count:])
        [code] = TRACKING_CODE.findall((reply.secret_receipt or reply).rendered.html)
        self.secret_votes.append(SecretVote(user, ballot, choice, code, traces))

    def take_back(self, user: int, ballot: Ballot, organisation: int) -> None:
        reply = self.cluster.press(user, TakeBackVote(ballot.id, organisation))
        self._agree(reply, self.model.take_back(user, ballot, organisation))

    def enter_hand(
        self, user: int, ballot: Ballot, organisation: int, mark: str, is_ticked: bool
    ) -> None:
        hand = EnterHand(ballot.id, organisation, int(is_ticked), mark)
        must_accept = self.model.enter_hand(user, ballot, organisation, mark, is_ticked=is_ticked)
        self._agree(self.cluster.press(user, hand), must_accept)

    def enter_other_hands(self, user: int, ballot: Ballot, mark: str) -> None:
        reply = self.cluster.press(user, EnterOtherHands(ballot.id, mark))
        self._agree(reply, self.model.enter_other_hands(user, ballot, mark))

    def correct_ballot_hall(
        self, user: int, ballot: Ballot, organisation: int, was_there: bool
    ) -> None:
        reply = self.cluster.press(user, MarkInBallotHall(ballot.id, organisation, int(was_there)))
        must_accept = self.model.correct_ballot_hall(
            user, ballot, organisation, was_there=was_there
        )
        self._agree(reply, must_accept)

    def close_ballot(self, user: int, ballot: Ballot) -> None:
        reply = self.cluster.press(user, CloseInHall(ballot.id))
        self._agree(reply, self.model.close_ballot(user, ballot))

    def enter_papers(self, user: int, ballot: Ballot, papers: Papers) -> None:
        """Totals that are already in force are not entered again."""
        answers = _describe_papers(ballot, papers)
        if ballot.papers and answers == _describe_papers(ballot, ballot.papers):
            return
        reply = self.cluster.fill_in(user, callbacks.EnterPaperCount(ballot.id), answers)
        self._agree(reply, self.model.enter_papers(user, ballot, papers))

    def add_next_round(self, user: int, ballot: Ballot) -> None:
        reply = self.cluster.press(user, callbacks.NextRoundInHall(ballot.id))
        self._agree(reply, self.model.add_next_round(user, ballot, self.cluster.last_id("ballots")))

    def reword(self, user: int, ballot: Ballot) -> None:
        """Post new words even where the form does not offer that, and then a correction too.

        An election is left alone if its candidates have merged with each other, because the model
        does not know one with as many seats as candidates.
        """
        election = ballot.election
        if election and len(self.model.list_successors(election)) < len(election.candidates):
            return
        words, old_words = self._make_text("Утвердить отчёт"), ballot.words
        must_accept = self.model.reword(user, ballot, words)
        answers = {"ballot_question": words}
        if ballot.words == old_words:
            answers["ballot_correction"] = words
        reply = self.cluster.fill_in(user, EditRecord(ballot.id, "ballot"), answers)
        self._agree(reply, must_accept)

    def cancel_ballot(self, user: int, ballot: Ballot) -> None:
        reply = self.cluster.fill_in(user, RemoveRecord(ballot.id, "ballot"), _REASON)
        self._agree(reply, self.model.cancel_ballot(user, ballot))

    def type_text(self, user: int, text: str) -> None:
        """Words change nothing in the model. The menu ends any screen that would take them."""
        self.cluster.send(user, Command("menu"))
        self.cluster.say(user, text)

    # Typed resolutions

    def type_resolution(self, user: int, meeting: Meeting, is_long: bool) -> None:
        """Add a line under "Decided". Its random letters make it unlike any other."""
        digest = shake_128(self._make_text("").encode()).digest(150 if is_long else 50)
        subject = f"Одобрить проект {b32encode(digest).decode().lower()}"
        resolution = Resolution(subject, self._make_wording(subject))
        lines = [*(each.words for each in meeting.resolutions), resolution.words]
        must_accept = self.model.type_resolution(user, meeting, resolution)
        self._save_notes(user, meeting, "\n".join(lines), must_accept)

    def reword_resolution(self, user: int, meeting: Meeting, resolution: Resolution) -> None:
        if resolution not in meeting.resolutions:
            return
        words = self._make_wording(resolution.subject)
        notes = meeting.notes.replace(resolution.words, words)
        must_accept = self.model.reword_resolution(user, meeting, resolution, words)
        self._save_notes(user, meeting, notes, must_accept)

    def remove_resolution(self, user: int, meeting: Meeting, resolution: Resolution) -> None:
        if resolution not in meeting.resolutions:
            return
        lines = [each.words for each in meeting.resolutions if each is not resolution]
        must_accept = self.model.remove_resolution(user, meeting, resolution)
        self._save_notes(user, meeting, "\n".join(lines), must_accept)

    def say_decided_before(self, user: int, meeting: Meeting, resolution: Resolution) -> None:
        if resolution not in meeting.resolutions:
            return
        digest = resolution_digest(resolution.words)
        reply = self.cluster.press(user, callbacks.SayWhenDecided(self.item_id(meeting), digest, 1))
        self._agree(reply, self.model.say_decided_before(user, meeting, resolution))

    def correct_typed_hall(
        self,
        user: int,
        meeting: Meeting,
        resolution: Resolution,
        organisation: int,
        was_there: bool,
    ) -> None:
        if resolution not in meeting.resolutions:
            return
        digest = resolution_digest(resolution.words)
        mark = MarkInTypedHall(self.item_id(meeting), digest, organisation, int(was_there))
        must_accept = self.model.correct_typed_hall(
            user, meeting, resolution, organisation, was_there=was_there
        )
        self._agree(self.cluster.press(user, mark), must_accept)

    def _make_wording(self, subject: str) -> str:
        return f"{subject} {self._make_text('в редакции')}."

    def _save_notes(self, user: int, meeting: Meeting, notes: str, must_accept: bool) -> None:
        edit = EditRecord(self.item_id(meeting), "agenda_item")
        reply = self.cluster.fill_in(user, edit, {"item_decided": notes})
        self._agree(reply, must_accept)

    # Minutes

    def issue(self, user: int, meeting: Meeting) -> None:
        offices = ("secretary", "chair", "signer")  # «Человек 7» is not a full name
        names = {f"minutes_{office}_name": "Анна Орлова" for office in offices}
        chair_id = self.cluster.value("SELECT max(chair_id) FROM meetings WHERE id = ?", meeting.id)
        answers = {**names, "minutes_chair": str(chair_id or 0), "minutes_tell": "no"}
        answers["minutes_cards"] = "keep"
        reply = self.cluster.fill_in(user, callbacks.IssueMinutes(meeting.id), answers)
        if not self._agree(reply, self.model.issue(user, meeting)):
            return
        query = "SELECT asked_id FROM latest_minutes WHERE meeting_id = ?"
        asked_id, signers = (
            self.cluster.value(query, meeting.id),
            self.model.list_signers(meeting.editions[-1]),
        )
        if asked_id not in {None, *map(self.person_id, signers)}:
            raise DisagreementError(f"person {asked_id} is asked to sign, and cannot")
        meeting.editions[-1].needs_signature |= asked_id is not None

    def sign(self, user: int, meeting: Meeting, number: int) -> None:
        """Whoever can sign reads the minutes first, and finds the button under them."""
        button = sign_button(meeting, number)
        must_accept = self.model.sign(user, meeting, number)
        if must_accept:
            minutes = self.cluster.press(user, callbacks.ShowMinutes(meeting.id))
            if button not in self.cluster.list_buttons(minutes):
                raise DisagreementError(f"{button} is not under {minutes.rendered.html}")
        self._agree(self.cluster.press(user, button), must_accept)

    def upload_scan(self, user: int, meeting: Meeting, number: int) -> None:
        scan = FileMessage(self._make_text("document:scan").replace(" ", ""), "Скан.pdf", 1000)
        reply = self.cluster.fill_in(user, AddMinutesScan(meeting.id, number), scan)
        self._agree(reply, self.model.sign(user, meeting, number, on_paper=True))

    # The clock

    def wait(self, minutes: int) -> None:
        """The clock stays at half a minute, and so never equals a deadline.

        The workers run at least once a day, so that every reminder has its turn.
        """
        days, rest = divmod(minutes, 24 * 60)
        for step in (rest, *[24 * 60] * days):
            self.cluster.clock.tick(minutes=step)
            self.model.move_clock(self.cluster.clock.now())
            self.settle()

    def wait_for_end(self, meeting: Meeting, minutes_before: int = 0) -> None:
        minutes = (meeting.ends_at - self.model.now) // timedelta(minutes=1) + 1
        self.wait(max(minutes - minutes_before, 0))

    def settle(self) -> None:
        self.cluster.run_workers()
        now = self.model.now
        for meeting in self.model.meetings:
            meeting.attendees = self._read_attendees(meeting)
            if meeting.is_owed_a_day and now > meeting.ends_at and not meeting.is_over:
                least = now.replace(second=0) + timedelta(days=1)
                meeting.ends_at = self._read_deadline(meeting.id, not_before=least)
                meeting.is_owed_a_day, meeting.is_extended = False, True
        self._read_credentials()
        self.model.settle()

    def _read_credentials(self) -> None:
        """What minutes print beside a name can change only with a listing, a seat or an edition."""
        tables = ("listings", "seats", "minutes")
        rows = [self.cluster.rows(f"SELECT * FROM {name}") for name in tables]
        if rows == self._rows_of_credentials:
            return
        self._rows_of_credentials = rows
        for meeting in self.model.meetings:
            for edition in meeting.editions[-1:]:
                if not (edition.is_signed or meeting.is_cancelled):
                    edition.has_other_credentials = self.cluster.has_other_credentials(meeting.id)

    def _read_attendees(self, meeting: Meeting) -> dict[int, int]:
        """A check-in that is removed and entered again may name somebody else."""
        query = "SELECT * FROM seats WHERE meeting_id = ? AND is_present AND attendee_id"
        seats = self.cluster.rows(query, meeting.id)
        return {seat["organisation_id"]: seat["attendee_id"] for seat in seats}

    def restart(self, hours_off: int) -> None:
        """An absentee vote that loses over an hour of its last day is extended, once.

        The bot comes back at once if a loss would be too close to an hour to call.
        """
        model, day = self.model, timedelta(days=1)
        back_at = model.now + timedelta(hours=hours_off)
        running = [m for m in model.meetings if m.is_remote and not (m.is_over or m.is_extended)]
        losses = {m: min(back_at, m.ends_at) - max(model.now, m.ends_at - day) for m in running}
        if any(timedelta() < loss <= timedelta(minutes=70) for loss in losses.values()):
            back_at, losses = model.now, {}
        self.cluster.restart(back_at)
        model.move_clock(back_at)
        for meeting, loss in losses.items():
            meeting.is_owed_a_day |= loss > timedelta()
        self.settle()


def sign_button(meeting: Meeting, number: int) -> SignMinutes:
    """It carries a checksum of the dissents, which nobody adds here, and of the typed notes."""
    shown = [edition.notes for edition in meeting.editions[number - 1 : number] if edition.notes]
    return SignMinutes(meeting.id, number, crc32(repr(shown).encode()))


def _describe_papers(ballot: Ballot, papers: Papers) -> Mapping[str, str]:
    totals = Counter(mark for choice in papers.choices for mark in split_marks(choice))
    return {
        "paper_issued": str(papers.issued),
        "paper_invalid": str(papers.issued - len(papers.choices)),
        "paper_totals": " ".join(str(totals[mark]) for mark in ballot.question.marks),
    }
