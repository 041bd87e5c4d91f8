"""The Store, through which a unit of work reaches every repository."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property
from typing import TypeVar

from storage.absentee import AbsenteeRepository
from storage.announcements import AnnouncementRepository
from storage.attendance import AttendanceRepository
from storage.ballots import BallotRepository, VoteRepository
from storage.bodies import BodyRepository
from storage.cards import CardRepository
from storage.cluster_settings import ClusterSettingsRepository
from storage.decisions import DecisionRepository, DissentRepository
from storage.drafts import DraftRepository
from storage.email_stops import EmailStopRepository
from storage.emails import EmailRepository
from storage.files import FileRepository
from storage.group_chats import GroupChatRepository
from storage.handled_updates import HandledUpdateRepository
from storage.held_messages import HeldMessageRepository
from storage.ids import IdRepository
from storage.inbox import InboxRepository
from storage.jobs import JobRepository
from storage.journal import JournalRepository
from storage.meetings import AgendaRepository, MeetingRepository, SeatRepository
from storage.minutes import MinutesRepository
from storage.outbox import AttemptRepository, OutboxRepository
from storage.people.account_messages import AccountMessageRepository
from storage.people.accounts import AccountRepository
from storage.people.applications import ApplicationRepository
from storage.people.fingerprints import FingerprintRepository
from storage.people.listings import ActivityRepository, InvitationRepository, ListingRepository
from storage.people.organisations import OrganisationRepository
from storage.people.people import PersonRepository
from storage.people.privacy import PrivacyRepository
from storage.people.staff import OrganiserRepository
from storage.people.successions import SuccessionRepository
from storage.people.texts import TextRepository
from storage.polls import PollRepository
from storage.rate_limits import RateLimitRepository
from storage.records.changes import ChangeRepository
from storage.records.copies import CopyRepository
from storage.records.responses import ResponseRepository
from storage.roadmap import ActionItemRepository
from storage.sessions import SessionRepository
from storage.sql import Sql
from storage.typed_messages import TypedMessageRepository

R = TypeVar("R")


def _repository(repository_class: Callable[[Sql], R]) -> cached_property[R]:
    """Return a property that creates the repository on first use."""
    return cached_property(lambda store: repository_class(store.sql))


class Store:
    """All repositories, bound to one database connection.

    This is the only way to a repository: handlers write `request.store.meetings.get(7)`. To add
    one to the core, give it a line here. A plug-in reaches its own through `use`.
    """

    absentee_votes = _repository(AbsenteeRepository)
    account_messages = _repository(AccountMessageRepository)
    accounts = _repository(AccountRepository)
    action_items = _repository(ActionItemRepository)
    activity = _repository(ActivityRepository)
    agenda = _repository(AgendaRepository)
    announcements = _repository(AnnouncementRepository)
    applications = _repository(ApplicationRepository)
    attendance = _repository(AttendanceRepository)
    ballots = _repository(BallotRepository)
    bodies = _repository(BodyRepository)
    changes = _repository(ChangeRepository)
    cluster_settings = _repository(ClusterSettingsRepository)
    copies = _repository(CopyRepository)
    decisions = _repository(DecisionRepository)
    dissents = _repository(DissentRepository)
    drafts = _repository(DraftRepository)
    typed_messages = _repository(TypedMessageRepository)
    email_stops = _repository(EmailStopRepository)
    emails = _repository(EmailRepository)
    files = _repository(FileRepository)
    fingerprints = _repository(FingerprintRepository)
    group_chats = _repository(GroupChatRepository)
    handled_updates = _repository(HandledUpdateRepository)
    held_messages = _repository(HeldMessageRepository)
    ids = _repository(IdRepository)
    inbox = _repository(InboxRepository)
    invitations = _repository(InvitationRepository)
    successions = _repository(SuccessionRepository)
    jobs = _repository(JobRepository)
    journal = _repository(JournalRepository)
    listings = _repository(ListingRepository)
    cards = _repository(CardRepository)
    meetings = _repository(MeetingRepository)
    minutes = _repository(MinutesRepository)
    organisations = _repository(OrganisationRepository)
    organisers = _repository(OrganiserRepository)
    outbox = _repository(OutboxRepository)
    outbox_attempts = _repository(AttemptRepository)
    people = _repository(PersonRepository)
    polls = _repository(PollRepository)
    privacy = _repository(PrivacyRepository)
    rate_limits = _repository(RateLimitRepository)
    responses = _repository(ResponseRepository)
    seats = _repository(SeatRepository)
    sessions = _repository(SessionRepository)
    texts = _repository(TextRepository)
    votes = _repository(VoteRepository)

    def __init__(self, sql: Sql) -> None:
        self.sql = sql
        self.savepoint = sql.savepoint
        self.load_once = sql.load_once

    def use(self, repository_class: Callable[[Sql], R]) -> R:
        """Return a plug-in's repository, bound to this connection."""
        return repository_class(self.sql)

    def on_commit(self, callback: Callable[[], None]) -> None:
        """Call `callback` on the database's thread once this transaction has committed."""
        self.sql.commit_callbacks.append(callback)
