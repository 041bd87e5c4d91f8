"""The Store, through which a unit of work reaches every repository."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING, TypeVar

from storage.after_restore import Restoration
from storage.announcements.announcements import Announcements, Manuscripts, Pauses
from storage.announcements.corrections import Corrections, FollowUps
from storage.announcements.delivery_status import Acknowledgements, Reports
from storage.announcements.group_chats import Chats
from storage.announcements.preferences import Preferences
from storage.ballots.ballots import Ballots, Headcounts
from storage.ballots.dissents import Dissents
from storage.ballots.results import Decisions
from storage.drafts import Drafts
from storage.emails import Letters
from storage.files import Files
from storage.inbox import Inbox
from storage.inquiries import Questions, UnaddressedTexts
from storage.jobs import DueWork
from storage.journal import Journal
from storage.live_cards import LiveCards
from storage.meetings.action_items import Duties
from storage.meetings.agenda import Materials, Preparation
from storage.meetings.attendance import Attendance, HallCodes
from storage.meetings.meetings import MeetingRoles, Meetings
from storage.meetings.minutes import Minutes
from storage.meetings.rsvp import Replies
from storage.outbox import Attempts, Deliveries, Notices
from storage.people.accounts import Doors
from storage.people.applications import Applications
from storage.people.directory import Acquaintances, Directory, Searches
from storage.people.non_responders import Silent
from storage.people.onboarding import Invitations
from storage.people.organisations import Amendments, Organisations
from storage.people.people import OwnActs, People
from storage.people.powers_of_attorney import Powers
from storage.people.representatives import Handovers, Mandates
from storage.people.second_approval import Proposals
from storage.people.spreadsheets import Uploads
from storage.people.staff import Organisers, Roles
from storage.roadmap import Roadmap
from storage.sessions import Sessions

if TYPE_CHECKING:
    from collections.abc import Callable

    from storage.sql import Sql

R = TypeVar("R")


def _of(kind: Callable[[Sql], R]) -> cached_property[R]:
    """Return a property that creates the repository on first use."""
    return cached_property(lambda store: kind(store.sql))


class Store:
    """All repositories, bound to one database connection."""

    acknowledgements = _of(Acknowledgements)
    acquaintances = _of(Acquaintances)
    amendments = _of(Amendments)
    announcements = _of(Announcements)
    applications = _of(Applications)
    attempts = _of(Attempts)
    attendance = _of(Attendance)
    ballots = _of(Ballots)
    chats = _of(Chats)
    corrections = _of(Corrections)
    decisions = _of(Decisions)
    deliveries = _of(Deliveries)
    directory = _of(Directory)
    dissents = _of(Dissents)
    doors = _of(Doors)
    drafts = _of(Drafts)
    jobs = _of(DueWork)
    duties = _of(Duties)
    files = _of(Files)
    follow_ups = _of(FollowUps)
    hall_codes = _of(HallCodes)
    handovers = _of(Handovers)
    headcounts = _of(Headcounts)
    inbox = _of(Inbox)
    invitations = _of(Invitations)
    journal = _of(Journal)
    letters = _of(Letters)
    live_cards = _of(LiveCards)
    mandates = _of(Mandates)
    manuscripts = _of(Manuscripts)
    materials = _of(Materials)
    meeting_roles = _of(MeetingRoles)
    meetings = _of(Meetings)
    minutes = _of(Minutes)
    notices = _of(Notices)
    organisations = _of(Organisations)
    organisers = _of(Organisers)
    own_acts = _of(OwnActs)
    pauses = _of(Pauses)
    people = _of(People)
    powers = _of(Powers)
    preferences = _of(Preferences)
    preparation = _of(Preparation)
    proposals = _of(Proposals)
    questions = _of(Questions)
    replies = _of(Replies)
    reports = _of(Reports)
    restoration = _of(Restoration)
    roadmap = _of(Roadmap)
    roles = _of(Roles)
    searches = _of(Searches)
    sessions = _of(Sessions)
    silent = _of(Silent)
    unaddressed = _of(UnaddressedTexts)
    uploads = _of(Uploads)

    def __init__(self, sql: Sql) -> None:
        self.sql = sql
        self.undoable = sql.undoable
