"""The Store, through which a unit of work reaches every repository."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property
from typing import TypeVar

from storage.after_restore import HeldMessageRepository
from storage.announcements.announcements import (
    AnnouncementRepository,
    BroadcastRepository,
    SourceMessageRepository,
)
from storage.announcements.corrections import CorrectionRepository, WithdrawalRepository
from storage.announcements.delivery_status import (
    AcknowledgementRepository,
    DeliveryReportRepository,
)
from storage.announcements.group_chats import GroupChatRepository
from storage.announcements.preferences import PreferenceRepository
from storage.ballots.ballots import BallotRepository, HeadcountRepository
from storage.ballots.dissents import DissentRepository
from storage.ballots.results import DecisionRepository
from storage.drafts import DraftRepository
from storage.emails import EmailRepository
from storage.files import FileRepository
from storage.inbox import InboxRepository
from storage.inquiries import FreeMessageRepository, InquiryRepository
from storage.jobs import JobRepository
from storage.journal import JournalRepository
from storage.live_cards import LiveCardRepository
from storage.meetings.action_items import ActionItemRepository
from storage.meetings.agenda import AgendaRepository, MaterialRepository
from storage.meetings.attendance import AttendanceRepository, CheckInCodeRepository
from storage.meetings.meetings import MeetingRepository, MeetingRoleRepository
from storage.meetings.minutes import MinutesRepository
from storage.meetings.rsvp import RsvpRepository
from storage.outbox import AttemptRepository, DeliveryRepository, NoticeRepository
from storage.people.accounts import AccountRepository
from storage.people.applications import ApplicationRepository
from storage.people.directory import ContactRequestRepository, DirectoryRepository, SearchRepository
from storage.people.non_responders import NonResponderRepository
from storage.people.onboarding import InvitationRepository
from storage.people.organisations import AmendmentRepository, OrganisationRepository
from storage.people.people import PersonalActivityRepository, PersonRepository
from storage.people.powers_of_attorney import AuthorityClaimRepository
from storage.people.representatives import HandoverRepository, MandateRepository
from storage.people.second_approval import ProposalRepository
from storage.people.spreadsheets import UploadRepository
from storage.people.staff import OrganiserRepository, RoleRepository
from storage.roadmap import RoadmapRepository
from storage.sessions import SessionRepository
from storage.sql import Sql

R = TypeVar("R")


def _repository(repository_class: Callable[[Sql], R]) -> cached_property[R]:
    """Return a property that creates the repository on first use."""
    return cached_property(lambda store: repository_class(store.sql))


class Store:
    """All repositories, bound to one database connection."""

    acknowledgements = _repository(AcknowledgementRepository)
    contact_requests = _repository(ContactRequestRepository)
    amendments = _repository(AmendmentRepository)
    announcements = _repository(AnnouncementRepository)
    applications = _repository(ApplicationRepository)
    attempts = _repository(AttemptRepository)
    attendance = _repository(AttendanceRepository)
    ballots = _repository(BallotRepository)
    group_chats = _repository(GroupChatRepository)
    corrections = _repository(CorrectionRepository)
    decisions = _repository(DecisionRepository)
    deliveries = _repository(DeliveryRepository)
    directory = _repository(DirectoryRepository)
    dissents = _repository(DissentRepository)
    accounts = _repository(AccountRepository)
    drafts = _repository(DraftRepository)
    jobs = _repository(JobRepository)
    action_items = _repository(ActionItemRepository)
    files = _repository(FileRepository)
    withdrawals = _repository(WithdrawalRepository)
    check_in_codes = _repository(CheckInCodeRepository)
    handovers = _repository(HandoverRepository)
    headcounts = _repository(HeadcountRepository)
    inbox = _repository(InboxRepository)
    invitations = _repository(InvitationRepository)
    journal = _repository(JournalRepository)
    emails = _repository(EmailRepository)
    live_cards = _repository(LiveCardRepository)
    mandates = _repository(MandateRepository)
    source_messages = _repository(SourceMessageRepository)
    materials = _repository(MaterialRepository)
    meeting_roles = _repository(MeetingRoleRepository)
    meetings = _repository(MeetingRepository)
    minutes = _repository(MinutesRepository)
    notices = _repository(NoticeRepository)
    organisations = _repository(OrganisationRepository)
    organisers = _repository(OrganiserRepository)
    personal_activities = _repository(PersonalActivityRepository)
    broadcasts = _repository(BroadcastRepository)
    people = _repository(PersonRepository)
    authority_claims = _repository(AuthorityClaimRepository)
    preferences = _repository(PreferenceRepository)
    agendas = _repository(AgendaRepository)
    proposals = _repository(ProposalRepository)
    inquiries = _repository(InquiryRepository)
    rsvps = _repository(RsvpRepository)
    delivery_reports = _repository(DeliveryReportRepository)
    held_messages = _repository(HeldMessageRepository)
    roadmap = _repository(RoadmapRepository)
    roles = _repository(RoleRepository)
    searches = _repository(SearchRepository)
    sessions = _repository(SessionRepository)
    non_responders = _repository(NonResponderRepository)
    free_messages = _repository(FreeMessageRepository)
    uploads = _repository(UploadRepository)

    def __init__(self, sql: Sql) -> None:
        self.sql = sql
        self.savepoint = sql.savepoint
