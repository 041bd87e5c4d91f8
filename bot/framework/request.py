"""The context passed to handlers and jobs: time, store, current user, journal, notifications."""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from functools import partial
from typing import TYPE_CHECKING, Any, Protocol, TypeVar

from bot.framework.callbacks import Callback
from bot.framework.forms.kept_readings import KeptReadings
from bot.framework.forms.typed_messages import TypedMessage, fingerprint
from bot.framework.i18n import Language
from bot.framework.messages import RECEIPT, MessageKind
from bot.framework.permissions import Actor, Permission, is_allowed, load_actor
from bot.framework.records.models import Record, Subject
from bot.framework.rendered import RenderedScreen
from bot.framework.rendering import FIRST_PAGE, Renderer, Viewport
from bot.framework.screen import Screen, Text
from bot.framework.stamps import stamping_renderer
from bot.lib.address import EMAIL, TELEGRAM, Address
from bot.lib.refusal import Refusal

if TYPE_CHECKING:
    from bot.framework.acting import ActingFor
    from bot.framework.app_context import AppContext  # avoids an import cycle
    from bot.framework.confirmation import Confirmation
    from bot.framework.records.declaration import RecordType
    from storage.outbox import NewMessage
    from storage.store import Store

OWN_ORGANISATIONS_KEY = "own organisations"
"""The key of `load_once` for the user's participants, as the store returns them."""

R = TypeVar("R", bound=Record)
T = TypeVar("T")

RECEIPT_FALLBACK_DELAY = timedelta(seconds=20)
"""How long the queued copy of a receipt waits for the direct reply to make it needless."""
SYSTEM_ACTOR_REF = "system"
"""The actor recorded in the journal for actions that no person performed."""


class NamedOrganisation(Protocol):
    """As much of an organisation as the framework knows."""

    @property
    def id(self) -> int: ...
    @property
    def name(self) -> str: ...


class Recipient(Protocol):
    """Any record that identifies a person to notify."""

    @property
    def person_id(self) -> int:
        """The id in the `people` table."""

    @property
    def language(self) -> str:
        """The person's interface language, "ru" or "en"."""


@dataclass(frozen=True)
class Notification:
    """A message for one person. For the fields, see `Context.notify`."""

    recipient: Recipient
    screen: Screen
    kind: MessageKind
    key: str
    mentions_id: int | None = None
    expires_at: datetime | None = None
    about: Record | None = None
    replaces_message_id: int | None = None
    """The chat message to edit instead of sending a new one."""
    is_deletion: bool = False
    """Whether to delete that message instead, and edit it only if Telegram forbids that."""
    rehearsed_at: datetime | None = None
    """When a rehearsed message would be queued: later than the review, if a job sends it."""

    def to_message(self, body: str, *, is_automatic: bool) -> NewMessage:
        """Return the outbox row for this notification, given its rendered screen as JSON.

        What takes the place of an earlier message is never automatic: waiting would leave that
        one wrong or missing.

        Raises:
            TypeError: If its kind is checked before sending, but it is about no record.
        """
        is_new = self.replaces_message_id is None and not self.screen.email.is_resent
        message: NewMessage = {
            "person_id": self.recipient.person_id,
            "kind": self.kind.name,
            "key": self.key,
            "body": body,
            "is_automatic": is_automatic and is_new,
            "expires_at": self.expires_at,
            "mentions_id": self.mentions_id,
            "subject_type": None,
            "subject_id": None,
            "replaces_message_id": self.replaces_message_id,
            "is_deletion": self.is_deletion,
            "is_bulk": self.kind.is_bulk,
        }
        if self.about is not None:
            subject = Subject.of(self.about)
            message["key"] = f"{subject.key}:{self.key}"
            message["subject_type"] = subject.type
            message["subject_id"] = subject.id
        elif self.kind.before_send:
            raise TypeError(f"A message of the kind {self.kind.name!r} needs `about`")
        return message


@dataclass(frozen=True)
class Sender:
    """The account that a request came from, as its channel reports it. Grants no permissions."""

    address: Address
    name: str
    """The account's name; "" if the channel reports none, as after signing in by email."""
    language_code: str = ""
    session: str = ""
    """The name of the browser session that the request came through; "" if there is none."""
    link_subject: Subject | None = field(default=None, kw_only=True)
    """The subject for which the emailed link was signed, if the request comes from one."""


@dataclass(frozen=True)
class Context:
    """One database transaction, with helpers to write the journal and queue messages."""

    now: datetime
    """The time, with a time zone, read once right after the transaction began."""
    store: Store
    """The repositories, within this transaction: `store.jobs`, or `store.use(SomeRepository)`."""
    app: AppContext
    """What all requests share, such as the cluster's name, time zone and channels."""
    is_automatic: bool = field(default=False, kw_only=True)
    """Whether no person caused this, so that its messages may wait for a working morning."""
    rehearsed: list[Notification] | None = field(default=None, kw_only=True)
    """While a review rehearses its form, the list that takes messages in place of the outbox."""
    member_changes: list[tuple[int | None, int | None]] | None = field(default=None, kw_only=True)
    """Within `changing_many_members`, the ids of each changed person and organisation so far."""

    @property
    def actor_ref(self) -> str:
        """The reference under which the journal records the actor."""
        return SYSTEM_ACTOR_REF

    @property
    def actor_id(self) -> int:
        """The id of the acting person; 0 in a background job."""
        return 0

    @property
    def sender_id(self) -> int:
        """The id of the organiser who signs the emails queued now; 0 if the secretariat does."""
        return 0

    @property
    def renderer(self) -> Renderer:
        """The renderer of queued messages, whose buttons are stamped (`bot.framework.stamps`)."""
        return stamping_renderer(self, is_for_user=False)

    def load_once(self, key: Hashable, load: Callable[[], T]) -> T:  # noqa: ARG002 - for Request
        """Return the result of `load`. A `Request` keeps it until it writes or rolls back."""
        return load()

    def find_record(self, record_type: RecordType[R], record_id: int) -> R | None:
        """Return a record, or None if there is none. Does not check permissions."""
        return record_type.load(self, record_id)

    def as_person(self, person_id: int) -> Request:
        """Return a request with a person's present roles, to ask a policy what they may see.

        They need not have signed in. The request has no address, so it is of no use for a reply.
        """
        facts = self.store.people.get_role_facts(person_id)
        address = Address("", "")
        actor = load_actor(address, facts)
        language = Language(facts.person.language)
        return Request(self.now, self.store, self.app, actor, language, Sender(address, ""))

    def audit(self, action: str, **details: str | int | None) -> str:
        """Append an action by the current actor to the journal and return the entry's hash."""
        return self.store.journal.append(
            action, actor_ref=self.actor_ref, details=details, now=self.now
        )

    @property
    def today(self) -> date:
        """The current date in the cluster's time zone."""
        return self.local_now.date()

    @property
    def local_now(self) -> datetime:
        """The current time in the cluster's time zone."""
        return self.now.astimezone(self.app.zone)

    def redraw_cards(
        self, record: Record, *, only_pages: bool = False, keeps_marks: bool = False
    ) -> None:
        """Have the chat messages that show a record redrawn, silently, after the commit.

        Args:
            only_pages: Leave the notices that nobody has pressed, since they say nothing of it.
            keeps_marks: Leave the cards with unconfirmed marks, since that vote can still be cast.
        """
        self.store.cards.mark_stale(
            Subject.of(record), self.now, only_pages=only_pages, keeps_marks=keeps_marks
        )

    def redraw_answers(self, record: Record, organisation_ids: Collection[int]) -> None:
        """Like `redraw_cards`, only for these organisations' people and the cards with progress."""
        self.store.cards.mark_stale_for_organisations(
            Subject.of(record), organisation_ids, self.now
        )

    def remark_on_cards(
        self, record: Record, remark: Text, *, instead_of: Text | None = None
    ) -> None:
        """Put a line above the sent results or minutes, and take off their buttons that act.

        It joins the earlier remarks, except `instead_of`, and can have no variables. The message
        with a secret vote's code gets it as a button, since its text is not stored.
        """
        kinds = [name for name, kind in MessageKind.DECLARED.items() if kind.keeps_words]
        outdated = instead_of or remark
        self.store.cards.set_remark(Subject.of(record), kinds, remark.key, outdated.key, self.now)

    def notify(
        self,
        recipient: Recipient,
        screen: Screen,
        *,
        kind: MessageKind,
        key: str = "",
        about: Record | None = None,
        mentions_id: int | None = None,
        expires_at: datetime | None = None,
    ) -> None:
        """Queue a message in the recipient's language; it is sent after the transaction commits.

        A person gets at most one message per (`kind`, `about`, `key`); repeats are ignored. Do not
        call this in a loop over the cluster: use `notify_all` or `notify_each`.

        Args:
            recipient: Who receives the message.
            screen: The content, rendered now.
            kind: Decides its priority, and who may still get it when it is sent.
            key: Tells apart messages of one kind about one record.
            about: The record. Recall, replies and the call list find the message by it.
            mentions_id: The person whom the message names or quotes. Erasing them cancels and
                erases all of it.
            expires_at: Until when the message is of use. It never waits that long for a working
                morning, and is dropped if it is still queued then.
        """
        notification = Notification(recipient, screen, kind, key, mentions_id, expires_at, about)
        self.notify_each([notification])

    def notify_each(self, notifications: Iterable[Notification]) -> None:
        """Queue messages in order with one statement, rendering a screen once per language.

        Screens that differ may share texts, blocks and buttons, which are translated once too.
        """
        if self.rehearsed is not None:
            self.rehearsed.extend(replace(each, rehearsed_at=self.now) for each in notifications)
            return
        bodies: dict[tuple[int, str], str] = {}
        messages = []
        renderer = replace(self.renderer, translator=self.app.renderer.translator.for_batch())
        # The list keeps every screen alive, so that Python cannot give its id to another one.
        for notification in list(notifications):
            language = Language(notification.recipient.language)
            key = (id(notification.screen), language)
            if key not in bodies:
                rendered = renderer.render_message(
                    notification.screen, language, today=self.today, sender_id=self.sender_id
                )
                bodies[key] = rendered.to_json()
            messages.append(notification.to_message(bodies[key], is_automatic=self.is_automatic))
        self.store.outbox.enqueue_all(messages, self.now)

    def notify_all(
        self,
        recipients: Iterable[Recipient],
        screen: Screen,
        *,
        kind: MessageKind,
        key: str = "",
        about: Record | None = None,
        mentions_id: int | None = None,
        exclude_id: int = 0,
        expires_at: datetime | None = None,
    ) -> None:
        """Queue a message for each recipient except the person `exclude_id`, usually the actor."""
        self.notify_each(
            Notification(recipient, screen, kind, key, mentions_id, expires_at, about)
            for recipient in recipients
            if recipient.person_id != exclude_id
        )

    def notify_organisers(self, screen: Screen, *, kind: MessageKind, key: str) -> None:
        """Queue a message for every organiser; see `notify`."""
        self.notify_all(self.store.organisers.list_all(), screen, kind=kind, key=key)

    @contextmanager
    def savepoint(self) -> Iterator[None]:
        """Roll back the block's changes if it raises."""
        with self.store.savepoint():
            yield


@dataclass(frozen=True)
class JobContext(Context):
    """The context of a scheduled job."""

    key: str
    """What the job is about, as given when it was scheduled."""
    due_at: datetime
    """When the job should have run; it may be long before `now`."""
    author_id: int = 0
    """The organiser whose message the job sends; see `on_behalf_of`."""
    has_failed: bool = False
    """Whether an earlier run failed, so that it is late although the bot was running."""

    @property
    def sender_id(self) -> int:
        return self.author_id

    def on_behalf_of(self, person_id: int | None) -> JobContext:
        """Return a context whose emails this person signs, if they are still an organiser.

        That is for what somebody wrote and the job only sends later, unlike a reminder.
        """
        for organiser in self.store.organisers.list_all():
            if organiser.person_id == person_id:
                return replace(self, author_id=organiser.person_id)
        return self


@dataclass(frozen=True)
class Request(Context):
    """The context of one user action: a command, a button press or a message.

    It lasts for one database transaction, and is the first argument of every handler. What it
    inherits from `Context` is also in the `JobContext` of a scheduled job.
    """

    actor: Actor
    """The user, with their current roles."""
    language: Language
    """The language of the reply."""
    sender: Sender
    """The Telegram account or email address that the request came from. It grants no rights."""
    last_action_at: datetime | None = None
    """When the user last pressed a button or sent a command; None if unknown to this process."""
    first_part_at: datetime | None = None
    """For a later part of an album or a long paste, when its first part was handled."""
    first_tried_at: datetime | None = None
    """The `now` of this update's first transaction, which may be rolled back for a reading."""
    readings: KeptReadings = field(default_factory=KeptReadings)
    """What forms have read for this update, also before such a rollback."""
    message_id: int = 0
    """The id of the chat message that the user has just sent or edited; otherwise 0."""
    has_masked_code: bool = False
    """Whether a secret code or link was removed from what the user has just sent."""
    confirmations: list[Confirmation] = field(default_factory=list)
    """What the user must agree to before this action is kept; see `require_agreement`."""
    query: str = ""
    """What was typed into the website's search box."""
    download: Screen | None = None
    """The screen with the file that the user asks for, if the read connection has just made it."""
    receipt_ids: list[int] = field(default_factory=list)
    """Outbox ids of the receipts queued by `queue_receipt` during this request."""
    checked_acting: dict[Callback, ActingFor] = field(default_factory=dict, init=False)
    """For whom a pressed button acts, kept from the router's check until its handler is called."""
    _loaded: dict[tuple[Hashable, int], Any] = field(default_factory=dict, init=False)
    """The results of `load_once`, by key and the `Sql.revision` at which they were loaded."""

    @property
    def received_at(self) -> datetime:
        """The time by which its texts are read. Unlike `now`, a repeated transaction keeps it."""
        return self.first_tried_at or self.now

    @property
    def actor_ref(self) -> str:
        """The random reference under which the journal records the user."""
        return self.actor.ref

    @property
    def actor_id(self) -> int:
        """The user's id in our database, not in Telegram. Raises LookupError before consent."""
        return self.actor.id

    @property
    def sender_id(self) -> int:
        """Who signs the emails queued now: the user's id if an organiser, else 0 (secretariat)."""
        if self.actor.is_organiser:
            return self.actor.id
        return 0

    @contextmanager
    def savepoint(self) -> Iterator[None]:
        """Roll back the block's changes if it raises.

        Also clears `receipt_ids`: the outbox rows of queued receipts may have been rolled
        back, so they must not be cancelled after the reply.
        """
        confirmation_count = len(self.confirmations)
        try:
            with self.store.savepoint():
                yield
        except Exception:
            self.receipt_ids.clear()
            del self.confirmations[confirmation_count:]
            raise

    def find_record(self, record_type: RecordType[R], record_id: int) -> R | None:
        """Return a record, or None if there is none. Does not check permissions.

        It is loaded again only if this request has written something since, because the policy, the
        handler and several buttons of a card each ask for the same record.
        """
        key = (record_type.name, record_id)
        return self.load_once(key, partial(record_type.load, self, record_id))

    def keep_loaded(self, record: Record) -> None:
        """Spare `find_record` a query for a record that a list has just loaded in full."""
        self._loaded[(Subject.of(record).type, record.id), self.store.sql.revision] = record

    def load_once(self, key: Hashable, load: Callable[[], T]) -> T:
        """Return the result of `load`, which is kept until this request writes or rolls back."""
        current_key = (key, self.store.sql.revision)
        if current_key not in self._loaded:
            self._loaded[current_key] = load()
        result: T = self._loaded[current_key]
        return result

    def link_message(self, record: Record, html: str = "") -> None:
        """Note that a record has taken the user's chat message, which may later be edited.

        A form does this by itself. `html` is the message as the record has stored it.
        """
        if not self.message_id:
            return
        subject = Subject.of(record)
        typed = TypedMessage(
            self.message_id,
            fingerprints=fingerprint(html),
            record_type=subject.type,
            record_id=subject.id,
        )
        self.store.typed_messages.save(self.actor.id, typed, self.now)

    def has_permission(self, permission: Permission) -> bool:
        """Return whether one of the user's roles grants it. No record's `Policy` is applied."""
        return is_allowed(self.actor, permission)

    def list_own_organisations(self) -> list[NamedOrganisation]:
        """Return the participants for which the user is listed, even if only as a contact.

        For their whole records, see `load_own_organisations` in `bot.features.people.own_records`.
        """
        load = partial(self.store.organisations.list_participants_for_person, self.actor.id)
        return list(self.load_once(OWN_ORGANISATIONS_KEY, load))

    def list_own_ids(self) -> list[int]:
        """Return the ids of `list_own_organisations`."""
        return [organisation.id for organisation in self.list_own_organisations()]

    def list_acting_ids(self) -> list[int]:
        """Return the ids of the participants for which the user may act."""
        load = partial(self.store.organisations.list_acting_ids, self.actor.id)
        return list(self.load_once("acting ids", load))

    def may_act_for(self, organisation_id: int | None) -> bool:
        """Return whether it is one of `list_acting_ids`. Being an organiser is not enough."""
        return organisation_id in self.list_acting_ids()

    def use_daily_quota(self, kind: str, key: str, limit: int) -> None:
        """Count an action that writes to others or to a history. Organisers have no limit.

        Args:
            kind: Names the action.
            key: What is counted together, such as `<sender's organisation>:<recipient's>`.
            limit: How many are allowed in 24 hours.

        Raises:
            Refusal: If the limit has been reached.
        """
        if self.actor.is_organiser:
            return
        if self.store.rate_limits.count(kind, key, self.now) >= limit:
            raise Refusal("daily-quota", limit=limit)
        self.store.rate_limits.add(kind, key, self.now + timedelta(days=1))

    def render(
        self, screen: Screen, language: Language, viewport: Viewport = FIRST_PAGE
    ) -> RenderedScreen:
        """Render a screen for the user's channel, without buttons for unconfigured channels."""
        if self.is_in_chat:
            return self.render_for_chat(screen, language, viewport)
        renderer = stamping_renderer(self, is_for_user=True)
        return renderer.render_page(screen, language, viewport, self._is_available)

    def render_for_chat(
        self, screen: Screen, language: Language, viewport: Viewport = FIRST_PAGE
    ) -> RenderedScreen:
        """Translate a screen and lay it out as a chat message, whatever the user's channel."""
        if screen.source and not screen.marker:
            screen = screen.marked(self.app.routes[type(screen.source)].marker)
        renderer = stamping_renderer(self, is_for_user=True)
        return renderer.render(screen, language, viewport, self._is_available, self.today)

    @property
    def is_in_chat(self) -> bool:
        """Whether the reply is a chat message, not a page or an email."""
        sender = self.sender
        return sender.address.channel == TELEGRAM and not (sender.session or sender.link_subject)

    def _is_available(self, callback: Callback) -> bool:
        channel = self.app.routes[type(callback)].required_channel
        return not channel or channel in self.app.channels

    def queue_receipt(self, screen: Screen, *, key: str, is_chat_only: bool = False) -> Screen:
        """Queue a fallback copy of a receipt for the user, and return the screen unchanged.

        The outbox sends the copy after `RECEIPT_FALLBACK_DELAY` unless the direct reply was
        delivered. Only one copy is queued per user and `key`. With `is_chat_only` the copy is
        never emailed.
        """
        if self.actor.link_subject is not None:  # the page is the receipt
            return screen
        if is_chat_only or EMAIL not in self.app.channels:
            rendered = self.render_for_chat(screen, self.language)
        else:
            rendered = self.renderer.render_message(
                screen, self.language, today=self.today, is_available=self._is_available
            )
        delivery_id = self.store.outbox.enqueue(
            self.actor.id,
            kind=RECEIPT.name,
            key=key,
            body=rendered.to_json(),
            now=self.now,
            not_before=self.now + RECEIPT_FALLBACK_DELAY,
            is_chat_only=is_chat_only,
        )
        if delivery_id is not None:
            self.receipt_ids.append(delivery_id)
        return screen
