"""Builds a cluster that has objects of every type, with secrets planted in their texts.

The secrets are the CamelCase words; `expectations.READERS` says who may see each.
"""

from __future__ import annotations

import pickle
import sqlite3
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager, closing, contextmanager
from dataclasses import dataclass, replace
from datetime import date
from enum import Enum, auto
from functools import lru_cache, partial
from inspect import ismethod
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Self
from unittest.mock import patch

from bot.features.announcements import callbacks as announcements
from bot.features.announcements import forms as announcement
from bot.features.announcements.handlers import ANNOUNCEMENT
from bot.features.assembly.operations import integrity
from bot.features.inbox import callbacks as inbox
from bot.features.people import callbacks as people
from bot.features.people.listings import services as listings
from bot.features.people.models import (
    ListingDetails,
    ListingRole,
    OrganisationDetails,
    OrganisationStatus,
    PowerOfAttorney,
)
from bot.features.people.organisations import services as organisations
from bot.features.people.organisations.handlers import ORGANISATION
from bot.features.roadmap import callbacks as roadmap
from bot.features.roadmap import forms as item
from bot.features.roadmap.handlers import ACTION_ITEM
from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirm
from bot.framework.feature import Command
from bot.framework.forms.callbacks import ChooseAnswer, SubmitForm
from bot.framework.forms.questions import NOW, YES
from bot.framework.i18n import Language
from bot.framework.records.callbacks import RemoveRecord
from bot.framework.rendered import RenderedScreen
from bot.framework.rendering import FIRST_PAGE, Renderer, Viewport
from bot.framework.request import Request
from bot.framework.screen import Heading, Screen, Text
from bot.lib.address import EMAIL
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.inbound.events import (
    ButtonPress,
    FileMessage,
    InboundEvent,
    IncomingUpdate,
    TextMessage,
)
from bot.sandbox.demo.cluster import requisites_text
from bot.sandbox.demo.driver import encode_press
from storage import sql
from storage.store import Store
from tests.support import users
from tests.support.crawl.assembly import add_assembly
from tests.support.crawl.roles import (
    ABSENT_LISTING,
    DELETED,
    LEFT,
    LISTINGS,
    MERGED,
    OBSERVING,
    ORGANISATIONS,
    OWN,
    THIRD,
    UNREPRESENTED,
    Role,
)
from tests.support.crawl.visits import list_button_data
from tests.support.plugins import collect
from tests.support.records.clients import ChatClient
from tests.support.records.samples import Sample
from tests.support.records.setup import link_groups
from tests.support.run_cache import build_once
from tests.support.steps.emails import link_email
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.people import as_organiser, organisation_details
from tests.support.web_client import PUBLIC_URL, FakeMailer
from tests.support.world import Snapshot, World, make_settings

Action = Callback | InboundEvent | str

SENT_NEWS, SCHEDULED_NEWS, CANCELLED_NEWS, DELETED_NEWS = range(1, 5)
"""Announcement ids."""

PARTICIPANTS = {id_: users.participant(id_ + 1) for id_ in range(OWN, DELETED + 1)}
_OPEN_BALLOTS = "SELECT id FROM ballots WHERE closed_at IS NULL"
_FLIPS = {
    "votes": f"""UPDATE votes SET choice = 'against'
        WHERE organisation_id = {OWN} AND choice = 'for' AND ballot_id IN ({_OPEN_BALLOTS})""",
    "secret_votes": f"""UPDATE secret_votes SET choices = replace(choices, 'for', 'against')
        WHERE ballot_id IN ({_OPEN_BALLOTS})""",
}
VOTE_TABLES = tuple(_FLIPS)
_update_ids = count(10**6)


class Stage(Enum):
    """The points at which plug-ins add to the cluster, in their order."""

    PEOPLE_LISTED = auto()
    """No organisation has left, or has been merged or deleted yet."""
    RECORDS_ADDED = auto()
    """The core's records exist. A sample of every record type comes next."""
    REQUESTS_PENDING = auto()
    """Applications and an invitation await their answers."""


def make_update(role: Role, event: InboundEvent) -> IncomingUpdate:
    return IncomingUpdate(next(_update_ids), role.value, role.sender, event)


@dataclass(frozen=True)
class _SavedCluster:
    snapshot: Snapshot
    mailer: FakeMailer
    person_ids: dict[Role, int]
    invitation_code: str


class Cluster(World):
    """A world without flood control whose people are the members of `Role`."""

    person_ids: dict[Role, int]
    invitation_code: str
    """Gives ABSENT_LISTING to its holder."""
    copy: sqlite3.Connection
    """An in-memory copy of the finished cluster's database."""

    @classmethod
    @asynccontextmanager
    async def build(cls, folder: Path, *, is_imported: bool) -> AsyncIterator[Self]:
        """Run a new cluster in `folder`.

        If `is_imported`, its organisations have only names and INNs, as from a spreadsheet.
        """
        saved = await build_once(
            f"crawl-{is_imported}", partial(cls._fill, is_imported=is_imported)
        )
        cluster = await cls._open_empty(folder, saved.mailer)
        cluster.person_ids = saved.person_ids
        cluster.invitation_code = saved.invitation_code
        cluster.copy = sqlite3.connect(":memory:", isolation_level=None, cached_statements=2000)
        try:
            await cluster.restore_snapshot(saved.snapshot)
            with closing(sqlite3.connect(cluster.settings.database_path)) as original:
                original.backup(cluster.copy)
            cluster.copy.row_factory = sqlite3.Row
            cluster.copy.execute("PRAGMA foreign_keys = ON")
            with _render_once(), _convert_rows_once():
                yield cluster
        finally:
            cluster.copy.close()
            await cluster.close()

    @classmethod
    async def _open_empty(cls, folder: Path, mailer: FakeMailer) -> Self:
        settings = make_settings(folder, public_url=PUBLIC_URL)
        return await cls.open(settings, flood_clock=count(step=60).__next__, mail=mailer)

    @classmethod
    async def _fill(cls, *, is_imported: bool) -> _SavedCluster:
        mailer = FakeMailer()
        with TemporaryDirectory() as folder:
            cluster = await cls._open_empty(Path(folder), mailer)
            try:
                await _add_people(cluster)
                await (_import_organisations if is_imported else _insert_organisations)(cluster)
                for step in _STEPS:
                    await step(cluster)
                # Another process numbers its updates anew, and they must not count as duplicates.
                await cluster.execute("DELETE FROM handled_updates")
                snapshot = await cluster.take_snapshot()
            finally:
                await cluster.close()
        return _SavedCluster(snapshot, mailer, cluster.person_ids, cluster.invitation_code)

    @property
    def dispatcher(self) -> Dispatcher:
        return self.app.update_receiver._dispatcher

    async def read_event(self, role: Role, action: Action) -> InboundEvent:
        """Return `to_event` for the database's present state."""
        return await self.app.database.read(lambda store: self.to_event(store, role, action))

    def to_event(self, store: Store, role: Role, action: Action) -> InboundEvent:
        """Turn a callback into the press of a button just shown, and a string into a message."""
        if isinstance(action, Callback):
            data = self.app.context.renderer.codec.encode(action)
            if self.app.context.routes[type(action)].acts:
                request = self.dispatcher._build_request(store, role.sender, self.clock.now())
                data = encode_press(request, action)
            return ButtonPress(data, "")
        if isinstance(action, str):
            return TextMessage(action, self.clock.now(), action)
        return action

    def name_confirmed_route(self, action: Action) -> str:
        """Return the route that a "Yes" confirms; "" for any other action."""
        codec = self.app.context.renderer.codec
        confirmed = codec.find(action.action) if isinstance(action, Confirm) else None
        return type(confirmed).__name__ if confirmed else ""

    async def act(self, role: Role, *actions: Action | type[Callback]) -> str:
        """Perform actions, none of which may be refused; return the last screen.

        A callback class stands for the first such button of the previous reply.
        """
        codec, buttons = self.app.context.renderer.codec, {}
        for action in actions:
            event = await self.read_event(
                role, buttons[action] if isinstance(action, type) else action
            )
            reply = await self.dispatcher.handle(make_update(role, event))
            if reply:
                assert not reply.refused, (action, reply.rendered)
                shown = list(map(codec.decode, list_button_data(reply.rendered)))
                buttons = {type(callback): callback for callback in reversed(shown)}
        return reply.rendered.html if reply else ""

    async def deliver_receipts(self) -> None:
        """Send the receipts of `act`, which would otherwise arrive during a later form."""
        self.clock.tick(minutes=2)
        await self.settle()

    async def file(
        self, name: str, *, owner: Role | None = None, content: bytes = b""
    ) -> FileMessage:
        """Store a file, by default containing its name, and return a message that carries it."""
        reference = await self.app.file_store.add(
            name, content or name.encode(), "document", owner_id=self.person_ids.get(owner)
        )
        return FileMessage(reference, name, len(name))

    @contextmanager
    def rolled_back(self) -> Iterator[None]:
        """Undo what the block does to `copy`, and to the cluster's description in memory."""
        self.copy.execute("SAVEPOINT attempt")
        try:
            with patch.dict(vars(self.app.context.cluster)):
                yield
        finally:
            self.copy.execute("ROLLBACK TO attempt")
            self.copy.execute("RELEASE attempt")

    @contextmanager
    def flipped(self, table: str) -> Iterator[None]:
        """Change for the block how OWN has voted in the open ballots, in one of VOTE_TABLES."""
        with self.rolled_back(), ignore_journal_mismatches():
            assert self.copy.execute(_FLIPS[table]).rowcount
            yield

    async def last_id(self, table: str) -> int:
        [(last_id,)] = await self.rows(f"SELECT max(id) FROM {table}")
        return last_id


@contextmanager
def ignore_journal_mismatches() -> Iterator[None]:
    """Keep rows that the crawl has written itself from stopping their ballots."""
    find = integrity.find_mismatches
    with patch.object(integrity, "find_mismatches", lambda *args: find(*args)[:0]):
        yield


@contextmanager
def _render_once() -> Iterator[None]:
    """Render equal screens only once: most replies of a crawl are the same few refusals."""
    render, rendered = Renderer.render, {}

    def render_cached(
        renderer: Renderer,
        screen: Screen,
        language: Language,
        viewport: Viewport = FIRST_PAGE,
        is_available: Callable[[Callback], bool] = lambda _callback: True,
        today: date | None = None,
    ) -> RenderedScreen:
        if not all(isinstance(block, Text | Heading) for block in screen.blocks):
            return render(renderer, screen, language, viewport, is_available, today)
        available = [
            (is_available(each.callback), renderer.stamp(each.callback))
            for each in screen.buttons
            if each.callback
        ]
        key = pickle.dumps((screen, language, viewport, available, today))
        if key not in rendered:
            rendered[key] = render(renderer, screen, language, viewport, is_available, today)
        return rendered[key]

    with patch.object(Renderer, "render", render_cached):
        yield


@contextmanager
def _convert_rows_once() -> Iterator[None]:
    """Make a record of equal rows only once: a crawl reads the same few again and again."""
    to_function = sql._to_function

    @lru_cache(maxsize=20_000)
    def convert_once(converter: sql.RowConverter[object], row: sqlite3.Row) -> object:
        return to_function(converter)(row)

    def to_caching_function(converter: sql.RowConverter[object]) -> sql.RowConverter[object]:
        if ismethod(converter):  # a repository's method may run further queries
            return converter
        return partial(convert_once, converter)

    with patch.object(sql, "_to_function", to_caching_function):
        yield


async def _add_people(cluster: Cluster) -> None:
    cluster.person_ids = {}
    for role in Role:
        cluster.telegram.add_person(role.sender.name, person_id=role.value, language_code="ru")
        await cluster.starts(role.value)
        if role not in {Role.STRANGER, Role.LISTED}:
            await _give_consent(cluster, role)


async def _give_consent(cluster: Cluster, role: Role) -> None:
    sender = replace(role.sender, session="proven" if role.sender.address.channel == EMAIL else "")
    press = await cluster.read_event(role, people.GiveConsent(Language.RU, ""))
    await cluster.dispatcher.handle(replace(make_update(role, press), sender=sender))
    address = role.sender.address
    person = await cluster.app.database.read(lambda store: store.people.find_by_address(address))
    cluster.person_ids[role] = person.id


async def _insert_organisations(cluster: Cluster) -> None:
    def insert(request: Request) -> None:
        for participant in PARTICIPANTS.values():
            details = organisation_details(participant)
            organisations.add_organisation(request, details, OrganisationStatus.VOTES)

    await as_organiser(cluster, insert)


async def _import_organisations(cluster: Cluster) -> None:
    def insert(request: Request) -> None:
        for participant in PARTICIPANTS.values():
            name = participant.short_name
            details = OrganisationDetails(full_name=name, short_name=name, inn=participant.inn)
            organisations.add_organisation(request, details, OrganisationStatus.VOTES)

    importers = collect("crawl", "import_organisations")
    if importers:
        await importers[0](cluster)
    else:
        await as_organiser(cluster, insert)


async def _list_people(cluster: Cluster) -> None:
    scan = (await cluster.file("DeputyScan.pdf")).reference
    power = PowerOfAttorney("DeputyPower", date(2026, 1, 12), date(2026, 4, 12), scan)
    colleagues = Role.DEPUTY, Role.FORMER, Role.LISTED, Role.SECRETARY
    roles = dict.fromkeys(colleagues, ListingRole.REPRESENTATIVE)
    roles[Role.CONTACT] = ListingRole.CONTACT

    def insert(request: Request) -> None:
        listed = listings.find_or_add_person(request, Role.LISTED.sender.name, Role.LISTED.email)
        cluster.person_ids[Role.LISTED] = listed.id
        for role, organisation_id in ORGANISATIONS.items():
            details = ListingDetails(
                position="Директор",
                phone=f"+738300077{LISTINGS[role]:02}",
                power=power if role is Role.DEPUTY else None,
            )
            person_id = cluster.person_ids[role]
            listings.add_listing(request, organisation_id, person_id, roles.get(role), details)
        listings.list_person(request, UNREPRESENTED, None, ListingDetails("Пётр Заочный"))

    await as_organiser(cluster, insert)
    for role in (Role.MAIN, Role.DEPUTY, Role.OBSERVER):
        await link_email(cluster, role.value, role.email, is_only_channel=False)


async def _change_participants(cluster: Cluster) -> None:
    def change(request: Request) -> None:
        get = request.store.organisations.get
        listings.end_listing(request, request.store.listings.get(LISTINGS[Role.FORMER]))
        organisations.set_status(
            request, get(OBSERVING), OrganisationStatus.OBSERVES, "ObservingReason"
        )
        organisations.set_status(request, get(LEFT), OrganisationStatus.FORMER, "LeavingReason")
        organisations.merge(request, get(MERGED), get(THIRD))
        typo = OrganisationDetails(full_name="ООО", short_name="ООО", needs="DeletedNeeds")
        organisations.save_details(request, get(DELETED), typo)
        organisations.delete(request, get(DELETED))

    await as_organiser(cluster, change)
    await cluster.settle()
    client = ChatClient(cluster, Role.MAIN.value)
    for needs in ("EarlierNeeds", "ProfileNeeds"):
        await client.edit(ORGANISATION, OWN, to_samples({"organisation_needs": needs}))


async def _add_roadmap(cluster: Cluster) -> None:
    """OWN has reported on one of its two milestones, and on an action item for everybody."""
    await cluster.deliver_receipts()
    staff, main = (ChatClient(cluster, role.value) for role in (Role.ORGANISER, Role.MAIN))
    owned = {item.ASSIGNEE: "organisation", item.ORGANISATION: str(OWN), item.PHASE: "1"}
    milestone = owned | {item.TEXT: "MilestoneTitle"}
    common = {item.TEXT: "CommonTask", item.ASSIGNEE: "everybody", item.PHASE: "0"}
    for entered, prefix in ((milestone, ""), (milestone, "Milestone"), (common, "Private")):
        item_id = await staff.create(ACTION_ITEM, given=to_samples(entered))
        if prefix:
            report = {
                item.REPORT_TEXT: f"{prefix}Report",
                item.REPORT_FILES: f"{prefix}Enclosure.pdf",
            }
            if entered is milestone:
                report[item.DONE_ON] = "today"
            await main.send(roadmap.NewReport(item_id, OWN))
            await main.fill(to_samples(report))
            await main.submit()


async def _add_announcements(cluster: Cluster) -> None:
    """All are for OWN and ask for an acknowledgement. Staff have entered one for UNREPRESENTED."""
    await cluster.deliver_receipts()
    await link_groups(cluster, "GroupTitle 1", "GroupTitle 2")
    client = ChatClient(cluster, Role.ORGANISER.value)
    for name in ("Earlier", "Scheduled", "Cancelled", "Deleted"):
        entered = {
            announcement.TEXT: f"{name}News",
            announcement.FILES: f"{name}Enclosure.pdf",
            announcement.AUDIENCE: announcement.TICKED,
            announcement.ORGANISATIONS: f"{OWN} {UNREPRESENTED}",
            announcement.SEND_AT: NOW if name == "Cancelled" else "2026-03-20T12:00",
            announcement.ACKNOWLEDGE: YES,
        }
        await client.create(ANNOUNCEMENT, given=to_samples(entered))
    corrected = {
        announcement.TEXT: "SentNews",
        announcement.FILES: "SentEnclosure.pdf",
        announcement.SEND_AT: NOW,
    }
    await client.edit(ANNOUNCEMENT, SENT_NEWS, to_samples(corrected))
    await client.delete(ANNOUNCEMENT, DELETED_NEWS)
    act, place = partial(cluster.act, Role.ORGANISER), announcements.Place.CALL_LIST
    for id_ in (SENT_NEWS, CANCELLED_NEWS):
        await act(announcements.Acknowledge(id_, UNREPRESENTED, place))
    await act(RemoveRecord(CANCELLED_NEWS, ANNOUNCEMENT.name), "RecallReason", SubmitForm)
    await cluster.deliver_receipts()


def to_samples(entered: dict[str, str]) -> dict[str, Sample]:
    return {key: Sample(text, text) for key, text in entered.items()}


async def _add_sample_records(cluster: Cluster) -> None:
    """Create one record of each declared type, so that a new type is crawled without an edit."""
    client = ChatClient(cluster, Role.ORGANISER.value)
    client.writer = Role.THIRD_MEMBER.value
    for record_type in cluster.app.context.features.record_types.values():
        if record_type.name not in {"organisation", "listing"}:  # they would change who is who
            await client.create(record_type, is_full=True)


async def _add_applications(cluster: Cluster) -> None:
    """Application 1 of APPLICANT was refused, and 2 is pending. OUTSIDER has only a draft."""
    for role, number, secret in ((Role.APPLICANT, 10, "Applicant"), (Role.OUTSIDER, 11, "Unsent")):
        participant = replace(users.participant(number), short_name=f"ООО «{secret}Company»")
        answers = requisites_text(participant), ChooseAnswer, "Иван Петров, инженер"
        await cluster.act(role, people.StartApplication(), *answers)
    await cluster.act(Role.APPLICANT, "+73830007799", SubmitForm)
    await cluster.act(Role.ORGANISER, people.RefuseApplication(1, 1), "RefusalReason", SubmitForm)
    await cluster.act(Role.APPLICANT, people.StartApplication(), SubmitForm)


async def _add_invitation(cluster: Cluster) -> None:
    invitation = await cluster.act(Role.ORGANISER, people.Invite(ABSENT_LISTING))
    cluster.invitation_code = extract_invitation_code(invitation)


async def _add_messages(cluster: Cluster) -> None:
    act = cluster.act
    await act(Role.MAIN, Command("help"), inbox.WriteToOrganisers, "InboxText")
    [(item_id,)] = await cluster.rows("SELECT max(id) FROM inbox_items")
    await act(Role.ORGANISER, inbox.AnswerItem(item_id), "InboxReply", SubmitForm)
    cluster.clock.tick(minutes=15)
    await act(Role.MAIN, Command("menu"), "InboxText", inbox.SendToOrganisers)
    await cluster.file("StaffFile.docx", owner=Role.ORGANISER)
    await cluster.file("UnsharedFile.docx", owner=Role.SECOND_ORGANISER)
    await act(Role.DEPUTY, Command("menu"), "MemberJotting")
    cluster.clock.tick(minutes=1)
    await cluster.settle()


async def _let_plugins_add(stage: Stage, cluster: Cluster) -> None:
    for steps in collect("crawl", "STEPS"):
        if stage in steps:
            await steps[stage](cluster)


_STEPS = (
    _list_people,
    partial(_let_plugins_add, Stage.PEOPLE_LISTED),
    _change_participants,
    add_assembly,
    _add_roadmap,
    _add_announcements,
    partial(_let_plugins_add, Stage.RECORDS_ADDED),
    _add_sample_records,
    _add_applications,
    _add_invitation,
    partial(_let_plugins_add, Stage.REQUESTS_PENDING),
    _add_messages,
)
