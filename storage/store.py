"""Everything that the product keeps, by kind: what a unit of work is given."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING, TypeVar

from storage.announcements.acknowledgements import Acknowledgements
from storage.announcements.campaigns import Announcements
from storage.announcements.chats import Chats
from storage.announcements.corrections import Corrections
from storage.announcements.follow_ups import FollowUps
from storage.announcements.manuscripts import Manuscripts
from storage.announcements.pauses import Pauses
from storage.announcements.preferences import Preferences
from storage.announcements.reports import Reports
from storage.attempts import Attempts
from storage.ballots.decisions import Decisions
from storage.ballots.dissents import Dissents
from storage.ballots.headcounts import Headcounts
from storage.ballots.votes import Ballots
from storage.deliveries import Deliveries
from storage.drafts import Drafts
from storage.due_work import DueWork
from storage.files import Files
from storage.inbox import Inbox
from storage.journal import Journal
from storage.letters import Letters
from storage.live_cards import LiveCards
from storage.meetings.agendas import Meetings
from storage.meetings.attendance import Attendance
from storage.meetings.duties import Duties
from storage.meetings.hall_codes import HallCodes
from storage.meetings.materials import Materials
from storage.meetings.minutes import Minutes
from storage.meetings.offices import MeetingRoles
from storage.meetings.preparation import Preparation
from storage.meetings.replies import Replies
from storage.notices import Notices
from storage.people.acquaintances import Acquaintances
from storage.people.amendments import Amendments
from storage.people.applications import Applications
from storage.people.directory import Directory
from storage.people.doors import Doors
from storage.people.handovers import Handovers
from storage.people.invitations import Invitations
from storage.people.mandates import Mandates
from storage.people.organisations import Organisations
from storage.people.organisers import Organisers
from storage.people.own_acts import OwnActs
from storage.people.persons import People
from storage.people.powers import Powers
from storage.people.proposals import Proposals
from storage.people.roles import Roles
from storage.people.searches import Searches
from storage.people.silent import Silent
from storage.people.uploads import Uploads
from storage.questions import Questions
from storage.restoration import Restoration
from storage.roadmap import Roadmap
from storage.sessions import Sessions
from storage.unaddressed import UnaddressedTexts

if TYPE_CHECKING:
    from collections.abc import Callable

    from storage.sql import Sql

R = TypeVar("R")


def _of(kind: Callable[[Sql], R]) -> cached_property[R]:
    """Bind a kind of records to the connection of its store, when it is first asked for."""
    return cached_property(lambda store: kind(store.sql))


class Store:
    """All records, reached by one connection."""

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
    due_work = _of(DueWork)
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
        """Reach them by a connection."""
        self.sql = sql
        self.undoable = sql.undoable
