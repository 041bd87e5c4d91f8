"""The transactional outbox: queued messages and the attempts to send them."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import IntEnum, StrEnum
from functools import partial
from sqlite3 import Row
from typing import TypedDict

from bot.framework.records.models import Subject
from bot.lib.address import TELEGRAM, Address
from storage.message_retention import ATTEMPT_RETENTION, BODY_RETENTION
from storage.sql import Repository, from_optional_micros, from_row, to_micros

CRASHES_BEFORE_SUSPECT = 2
"""How many crashes during its attempts make a message suspect; see `Delivery.is_suspect`."""


class DeliveryState(StrEnum):
    """The state of an outbox message. The outbox works only on READY and SENDING."""

    READY = "ready"
    SENDING = "sending"
    SENT = "sent"
    FAILED = "failed"
    QUARANTINED = "quarantined"
    """Given up because the process repeatedly crashed while sending it."""
    CANCELLED = "cancelled"
    EXPIRED = "expired"


class Priority(IntEnum):
    """The priority of a message: lower values are sent first, and HELD is not sent at all."""

    DIRECT = 0
    BROADCAST = 1
    HELD = 2


@dataclass(frozen=True)
class QueuedMessage:
    """A due message as it was queued, before any `before_send` hook has run."""

    id: int
    person_id: int
    language: str
    kind: str
    key: str
    """The deduplication key given to `enqueue`."""
    body: str
    """The rendered screen as JSON."""
    is_automatic: bool = False
    """Whether the bot started it by itself, and no person."""
    is_for_group: bool = False
    subject_type: str | None = None
    subject_id: int | None = None

    @property
    def subject(self) -> Subject | None:
        if self.subject_type is None or self.subject_id is None:
            return None
        return Subject(self.subject_type, self.subject_id)


MessagePreparer = Callable[[QueuedMessage], str | None]
"""Returns the body to send for a due message, or None to drop it."""


@dataclass(frozen=True)
class Delivery:
    """A message claimed for sending, with the id of its current attempt."""

    id: int
    person_id: int
    address: Address
    language: str
    body: str
    """The rendered screen as JSON."""
    uncertain_attempts: int
    """The number of earlier attempts that may have arrived."""
    failed_attempts: int
    """The number of failed attempts that count towards the back-off."""
    attempt_id: int
    replaces_message_id: int | None = None
    """The id of a Telegram message to change instead of sending a new one."""
    is_suspect: bool = False
    """Whether sending it crashed more than once. It is then sent alone, to protect the others."""
    is_deletion: bool = False
    """Whether to delete the message `replaces_message_id`, if Telegram allows that."""
    is_chat_only: bool = False
    """Whether it must never be emailed, being an edit or a secret vote's receipt."""
    topic_id: int | None = None
    """The forum topic, if the recipient is a group that has chosen one."""
    has_moved: bool = False
    """Whether it has already followed a migrated group to a new chat id."""
    is_reworded: bool = False
    """Whether `body` differs from the one that was queued."""
    subject_type: str | None = None
    subject_id: int | None = None
    """With `subject_type`, the record that it is about."""
    kind: str = ""
    """The name of its `MessageKind`."""
    reason: str = ""
    """The `AttemptResult.reason` of the previous attempt."""

    @property
    def chat_id(self) -> int:
        """The key for rate limiting: the Telegram chat id, or else the person's id."""
        return int(self.address.value) if self.address.channel == TELEGRAM else self.person_id


@dataclass(frozen=True)
class ChannelRouting:
    """Determines which messages the worker of one channel may claim."""

    channel: str = TELEGRAM
    """The channel of the claiming worker."""
    enabled_channels: Sequence[str] = (TELEGRAM,)
    """All channels in use. The first one's worker also fails messages to people with no address."""
    down_channels: Sequence[str] = ()
    """Channels with an outage, used only for people who have no other."""
    uploading_files: Sequence[str] = ()
    """The references of files that are being uploaded. Messages with them stay in the queue."""


@dataclass(frozen=True)
class AttemptResult:
    """The outcome of a send attempt and the resulting changes to its delivery."""

    state: DeliveryState
    outcome: str
    detail: str = ""
    """The channel's own error text."""
    reason: str = ""
    """A short stored code for delivery reports, such as "payload"."""
    not_before: datetime | None = None
    """When to retry."""
    added_uncertain_attempts: int = 0
    """Added to `Delivery.uncertain_attempts`."""
    added_failed_attempts: int = 0
    """Added to `Delivery.failed_attempts`."""
    message_id: int | None = None
    new_chat_id: int | None = None
    """The new id of a Telegram group that has migrated."""
    part_ids: tuple[int, ...] = ()
    """The ids of chat messages that arrived ahead of the main one, such as its files."""


@dataclass(frozen=True)
class OutboxBacklog:
    """A summary of the messages that are queued or being sent, except held ones."""

    due_count: int = 0
    """How many are due, including those that wait for a retry."""
    first_due_at: datetime | None = None
    """The earliest time at which one was or will be due, unless its recipient refuses emails."""
    next_due_at: datetime | None = None
    """When the next one becomes due."""


@dataclass(frozen=True)
class _Lane:
    """A part of the queue within which each person's messages keep their order."""

    priority: Priority
    subject_type: str = ""
    """If not empty, it has only the messages about records of this type."""


class NewMessage(TypedDict):
    """A message to queue. For the fields, see `Notification` in bot/framework/request.py."""

    person_id: int
    kind: str
    key: str
    body: str
    is_automatic: bool
    expires_at: datetime | None
    mentions_id: int | None
    subject_type: str | None
    subject_id: int | None
    replaces_message_id: int | None
    is_deletion: bool
    is_bulk: bool


class OutboxRepository(Repository):
    """The outbox queue, with one row per message and recipient."""

    def enqueue(  # noqa: PLR0913 - one parameter per column
        self,
        person_id: int,
        *,
        kind: str,
        key: str,
        body: str,
        now: datetime,
        not_before: datetime | None = None,
        expires_at: datetime | None = None,
        priority: Priority = Priority.DIRECT,
        is_chat_only: bool = False,
    ) -> int | None:
        """Queue a message and return its id, or None if it is a duplicate.

        A person gets one message per `kind` and `key`. `body` is a rendered screen as JSON. The
        message is due now or at `not_before`, and is dropped if still unsent at `expires_at`. With
        `is_chat_only` it is never emailed.
        """
        return self._sql.insert(
            "insert_delivery",
            person_id=person_id,
            kind=kind,
            key=key,
            body=body,
            created_at=now,
            due_at=not_before or now,
            expires_at=expires_at,
            priority=priority,
            is_chat_only=int(is_chat_only),
        )

    def enqueue_all(self, messages: Iterable[NewMessage], now: datetime) -> None:
        """Queue messages in order with one statement, ignoring duplicates."""
        # Thousands of messages may share a body, so each body is passed only once, as a key.
        rows_by_body: dict[str, list[dict[str, object]]] = {}
        for position, message in enumerate(messages):
            priority = Priority.BROADCAST if message["is_bulk"] else Priority.DIRECT
            row = {
                **message,
                "body": None,
                "position": position,
                "is_deletion": int(message["is_deletion"]),
                "is_automatic": int(message["is_automatic"]),
                "priority": priority,
            }
            rows_by_body.setdefault(message["body"], []).append(row)
        if rows_by_body:
            encoded = json.dumps(rows_by_body, default=to_micros, ensure_ascii=False)
            self._sql.change("insert_deliveries", messages=encoded, now=now)

    def postpone_automatic(self, now: datetime, *, until: datetime, useful_at: datetime) -> None:
        """Put off the due messages that the bot started, unless they expire before `useful_at`."""
        self._sql.change("postpone_automatic_deliveries", now=now, until=until, useful_at=useful_at)

    def expire_waiting(self, subject: Subject, kind: str, now: datetime) -> set[int]:
        """Drop the bot's own unsent messages of this kind about a record.

        Returns:
            The ids of the people who would have got them.
        """
        params = {"type": subject.type, "id": subject.id, "kind": kind}
        rows = self._sql.all("expire_waiting_deliveries", **params, now=now)
        return {row["person_id"] for row in rows}

    def release_overtaken(self, now: datetime) -> None:
        """Treat an automatic message as a person's, if one about its record is queued behind it."""
        self._sql.change("release_overtaken_deliveries", now=now)

    def was_told_since(self, delivery_id: int, since: datetime) -> bool:
        """Return whether its recipient has had the record's notice, or a message of this kind."""
        return self._sql.value("was_recipient_told_since", id=delivery_id, since=since) is not None

    def claim(
        self,
        now: datetime,
        *,
        lease: timedelta,
        skip_chats: Collection[int],
        limit: int,
        is_idle: bool = True,
        routing: ChannelRouting = ChannelRouting(),
        prepare: MessagePreparer = lambda message: message.body,
        first_types: Sequence[str] = (),
    ) -> list[Delivery]:
        """Mark the next due messages as being sent, record an attempt each, and return them.

        Direct messages go before broadcasts. A person gets one message at a time, in queue order
        within a priority. Expired messages and those to unreachable people are given up on the way.

        Args:
            now: The current time.
            lease: How long until an unfinished attempt counts as interrupted.
            skip_chats: The `Delivery.chat_id` of each recipient who is rate-limited now.
            limit: The most messages to claim.
            is_idle: Whether nothing else is being sent. A message suspected of causing crashes
                waits for that, and so do those behind it.
            routing: The channel to claim for.
            prepare: Returns the current body of a message, or None to drop it.
            first_types: The types of record whose broadcasts overtake all other broadcasts.
        """
        self._sql.change("expire_deliveries", now=now)
        claimed: list[Delivery] = []
        first_lanes = [_Lane(Priority.BROADCAST, name) for name in first_types]
        for lane in (_Lane(Priority.DIRECT), *first_lanes, _Lane(Priority.BROADCAST)):
            busy_chats = set(skip_chats) | {delivery.chat_id for delivery in claimed}
            candidates = self._list_sendable(
                lane, busy_chats, now, prepare, limit=limit - len(claimed), routing=routing
            )
            for row, body in candidates:
                is_suspect = row["crash_count"] >= CRASHES_BEFORE_SUSPECT
                would_go_alone = is_idle and not claimed
                if would_go_alone or not is_suspect:
                    claimed.append(self._lease(row, body, now, now + lease, routing.channel))
                if is_suspect:
                    return claimed
        return claimed

    def _list_sendable(
        self,
        lane: _Lane,
        skip_chats: Collection[int],
        now: datetime,
        prepare: MessagePreparer,
        *,
        limit: int,
        routing: ChannelRouting,
    ) -> list[tuple[Row, str]]:
        """Return (row, body to send) for the next messages of one lane.

        Giving up a message may uncover the same person's next one, so the query is then repeated.
        """
        params = {
            "priority": lane.priority,
            "only_type": lane.subject_type,
            "now": now,
            "skip_chats": json.dumps([str(chat_id) for chat_id in skip_chats]),
            "min_crashes": CRASHES_BEFORE_SUSPECT,
            "channel": routing.channel,
            "channels": json.dumps(routing.enabled_channels),
            "is_first": routing.channel == routing.enabled_channels[0],
            "down": json.dumps(routing.down_channels),
            "uploading": json.dumps(routing.uploading_files),
        }
        while rows := self._sql.all("list_next_deliveries", **params, limit=limit):
            sendable = []
            for row in rows:
                body = self._prepare_or_drop(row, prepare, now)
                if body is not None:
                    sendable.append((row, body))
            if len(sendable) == len(rows):
                return sendable
        return []

    def _prepare_or_drop(self, row: Row, prepare: MessagePreparer, now: datetime) -> str | None:
        """Return the body to send, or give the message up and return None."""
        if row["address"] is None or row["unreachable_since"] is not None:
            self.fail_queued(row["person_id"], now, only_chat=bool(row["is_chat_only"]))
            return None
        body = prepare(from_row(QueuedMessage, row))
        if body is None:
            self._sql.change("expire_obsolete_delivery", id=row["id"], now=now)
        return body

    def _lease(self, row: Row, body: str, now: datetime, until: datetime, channel: str) -> Delivery:
        self._sql.change("lease_delivery", id=row["id"], leased_until=until, channel=channel)
        attempt_id = self._sql.value("insert_attempt", delivery_id=row["id"], now=now)
        return _delivery_from_row(
            row,
            channel,
            attempt_id=attempt_id,
            is_suspect=row["crash_count"] >= CRASHES_BEFORE_SUSPECT,
            body=body,
            is_reworded=body != row["body"],
        )

    def fail_queued(self, person_id: int, now: datetime, *, only_chat: bool = False) -> int:
        """Mark the queued messages to an unreachable person as failed; return how many.

        With `only_chat`, those that can be emailed stay.
        """
        return self._sql.change(
            "fail_queued_deliveries", person_id=person_id, now=now, only_chat=int(only_chat)
        )

    def retry_unreached(
        self, person_id: int, kinds: Collection[str], *, since: datetime, now: datetime
    ) -> None:
        """Queue again what failed after `since` because the person's address was closed.

        Only edits, deletions and messages of these `kinds` are retried.
        """
        params = {"person_id": person_id, "kinds": json.dumps([*kinds]), "since": since, "now": now}
        self._sql.change("retry_unreached_corrections", **params)

    def cancel(self, delivery_ids: Collection[int], now: datetime) -> int:
        """Cancel those of the messages that are still queued, and return how many."""
        return self._sql.change("cancel_deliveries", ids=json.dumps(list(delivery_ids)), now=now)

    def is_any_due(self, now: datetime) -> bool:
        """Return whether any message that is not held is due, ignoring rate limits."""
        return self._sql.value("is_delivery_due", now=now) is not None

    def find_next_work_time(self, channel: str) -> datetime | None:
        """Return when a message next becomes due or expires, or a lease of `channel` ends."""
        return from_optional_micros(self._sql.value("find_next_outbox_time", channel=channel))

    def measure_backlog(self, now: datetime) -> OutboxBacklog:
        """Summarise the unsent messages of all channels."""
        return from_row(OutboxBacklog, self._sql.one("measure_outbox_backlog", now=now))

    def count_given_up(self, *, since: datetime) -> tuple[int, datetime | None]:
        """Return how many messages we gave up after `since`, and when the first of them was.

        Only our own faults count: content that was rejected, or that kept crashing the process.
        """
        row = self._sql.one("count_given_up_messages", since=since)
        return row["total"], from_optional_micros(row["first_at"])

    def erase_finished_bodies(self, kind: str) -> None:
        """Erase the texts of all messages of a kind that are no longer queued."""
        self._sql.change("erase_finished_bodies_of_kind", kind=kind)

    def purge(self, now: datetime) -> None:
        """Erase message bodies after BODY_RETENTION and attempts after ATTEMPT_RETENTION."""
        self._sql.change("erase_old_delivery_bodies", before=now - BODY_RETENTION)
        self._sql.change("delete_old_attempts", before=now - ATTEMPT_RETENTION)


def _delivery_from_row(row: Row, channel: str, **field_values: object) -> Delivery:
    # The recipient of an interrupted delivery may have lost their address since it began.
    address = Address(channel, row["address"] or "0")
    has_moved = row["reason"] == "moved"
    return from_row(Delivery, row, address=address, has_moved=has_moved, **field_values)


class AttemptRepository(Repository):
    """Send attempts. Each is recorded before the channel is called."""

    def finish(self, delivery: Delivery, result: AttemptResult, now: datetime) -> bool:
        """Save an attempt's result and update its delivery; False if that was already done.

        A retry also postpones the recipient's later messages of the same priority.
        """
        is_first_result = self._sql.change(
            "finish_attempt",
            attempt_id=delivery.attempt_id,
            now=now,
            outcome=result.outcome,
            detail=result.detail,
        )
        if not is_first_result:
            return False
        is_updated = self._update_delivery(delivery, result, now)
        for message_id in result.part_ids:
            self._sql.change("insert_outbox_part", delivery_id=delivery.id, message_id=message_id)
        if not is_updated:
            return False
        if delivery.is_reworded and result.state is DeliveryState.SENT:
            self._sql.change("update_delivery_body", id=delivery.id, body=delivery.body)
        if result.not_before and not delivery.is_chat_only:
            params = {"person_id": delivery.person_id, "not_before": result.not_before}
            self._sql.change("postpone_later_deliveries", id=delivery.id, **params)
        return True

    def _update_delivery(self, delivery: Delivery, result: AttemptResult, now: datetime) -> int:
        will_retry = result.state is DeliveryState.READY
        finished_at = None if will_retry else now
        return self._sql.change(
            "update_delivery_after_attempt",
            id=delivery.id,
            state=result.state,
            not_before=result.not_before,
            uncertain_attempts=result.added_uncertain_attempts,
            failed_attempts=result.added_failed_attempts,
            message_id=result.message_id,
            finished_at=finished_at,
            reason=result.reason,
        )

    def list_interrupted(self, now: datetime, *, channel: str = TELEGRAM) -> list[Delivery]:
        """Return the channel's deliveries that are still SENDING with an expired lease."""
        convert = partial(_delivery_from_row, channel=channel, is_suspect=False, is_reworded=False)
        return self._sql.list_of("list_interrupted_deliveries", convert, now=now, channel=channel)

    def count_crashes(self, delivery: Delivery) -> int:
        """Return how many attempts to send this message were cut off by a crash."""
        return int(self._sql.value("count_crashed_attempts", delivery_id=delivery.id))
