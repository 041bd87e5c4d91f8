"""The transactional outbox: queued messages and the attempts to send them."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import IntEnum, StrEnum
from functools import partial
from typing import Any

from bot.address import TELEGRAM, Address
from storage.sql import Repository, instant, record

TEXTS_ARE_KEPT = timedelta(days=180)
ATTEMPTS_ARE_KEPT = timedelta(days=90)
DEATHS_OF_A_SUSPECT = 2


class State(StrEnum):
    """The state of an outbox message. The outbox works only on READY and SENDING."""

    READY = "ready"
    SENDING = "sending"
    SENT = "sent"
    UNKNOWN = "unknown"
    """Written by older versions, which did not resend a message that might have arrived."""
    FAILED = "failed"
    QUARANTINED = "quarantined"
    """Given up because the process repeatedly crashed while sending it."""
    CANCELLED = "cancelled"
    EXPIRED = "expired"


class Lane(IntEnum):
    """The priority of a message: lower lanes are sent first, and HELD is not sent at all."""

    WAITED_FOR = 0
    CAMPAIGN = 1
    HELD = 2


@dataclass(frozen=True)
class Waiting:
    """A due message as it was queued, before any `before_send` hook has run."""

    id: int
    person_id: int
    language: str
    kind: str
    about: str
    """The deduplication key given to `enqueue`."""
    body: str
    """The rendered screen as JSON."""


@dataclass(frozen=True)
class Said:
    """The up-to-date body to send for a queued message."""

    body: str
    settles: tuple[int, ...] = ()
    """Other queued messages that this one covers as a digest."""


Words = Callable[[Waiting], Said | None]
"""Returns what to send for a due message, or None to drop it."""


@dataclass(frozen=True)
class Delivery:
    """A message claimed for sending, with the id of its current attempt."""

    id: int
    person_id: int
    address: Address
    language: str
    body: str
    """The rendered screen as JSON."""
    maybe: int
    """The number of earlier attempts that may have arrived."""
    tries: int
    """The number of failed attempts that count towards the back-off."""
    attempt_id: int
    edits: int | None = None
    """The id of a Telegram message to change instead of sending a new one."""
    is_suspect: bool = False
    """Sending it crashed more than once, so it is sent alone to protect other messages."""
    removes: bool = False
    """Delete the message `edits`, if Telegram allows that."""
    has_moved: bool = False
    """It has already followed a migrated group to a new chat id."""
    settles: tuple[int, ...] = ()
    """Other queued messages that this digest covers; they get the same final state."""
    is_reworded: bool = False
    """Whether `body` differs from the one that was queued."""

    @property
    def chat(self) -> int:
        """The key for rate limiting: the Telegram chat id, or else the person's id."""
        return int(self.address.value) if self.address.channel == TELEGRAM else self.person_id


@dataclass(frozen=True)
class Way:
    """Determines which messages the worker of one channel may claim."""

    by: str = TELEGRAM
    """The channel of the claiming worker."""
    doors: Sequence[str] = (TELEGRAM,)
    """The worker of the first one also fails messages to people who have no address."""
    down: Sequence[str] = ()
    """Channels with an outage, used only for people who have no other."""


@dataclass(frozen=True)
class Verdict:
    """The outcome of a send attempt and the resulting changes to its delivery."""

    state: State
    outcome: str
    detail: str = ""
    """The channel's own error text."""
    why: str = ""
    """A short stored code for delivery reports, such as "payload"."""
    not_before: datetime | None = None
    """When to retry."""
    maybe: int = 0
    """Added to `Delivery.maybe`."""
    tries: int = 0
    """Added to `Delivery.tries`."""
    message_id: int | None = None
    moved_to: int | None = None
    """The new id of a Telegram group that has migrated."""
    before: tuple[int, ...] = ()
    """The ids of chat messages that arrived ahead of the main one, such as its files."""


class Deliveries(Repository):
    """The outbox queue, with one row per message and recipient."""

    def plan(  # noqa: PLR0913 - one parameter per column
        self,
        person_id: int,
        *,
        kind: str,
        about: str,
        body: str,
        now: datetime,
        not_before: datetime | None = None,
        expires_at: datetime | None = None,
        of: int | None = None,
        lane: Lane = Lane.WAITED_FOR,
    ) -> int | None:
        """Queue a message and return its id, or None if it is a duplicate.

        A person gets one message per `kind` and `key`. `body` is a rendered screen as JSON. The
        message is due now or at `not_before`, and is dropped if still unsent at `expires_at`. It is
        erased together with the person `mentions_id`, whom it names.
        """
        return self._sql.insert(
            "plan_delivery",
            of_person_id=of,
            person_id=person_id,
            kind=kind,
            about=about,
            body=body,
            created_at=now,
            due_at=not_before or now,
            expires_at=expires_at,
            lane=lane,
        )

    def give_up_for_excluded(self, organisation_id: int, now: datetime) -> int:
        """Drop queued announcements to an excluded organisation's people; return how many.

        People who still represent another participant keep theirs.
        """
        return self._sql.change("give_up_for_excluded", organisation_id=organisation_id, now=now)

    def claim(
        self,
        now: datetime,
        *,
        lease: timedelta,
        resting: Collection[int],
        many: int,
        is_alone: bool = True,
        way: Way = Way(),
        words: Words = lambda waiting: Said(waiting.body),
    ) -> list[Delivery]:
        """Mark the next due messages as being sent, record an attempt each, and return them.

        Direct messages go before broadcasts. A person gets one message at a time, in queue order
        within a lane. Expired messages and those to unreachable people are given up on the way.

        Args:
            now: The current time.
            lease: How long until an unfinished attempt counts as interrupted.
            skip_chats: Ids of chats that are rate-limited now.
            limit: The most messages to claim.
            is_idle: Whether nothing else is being sent. A message suspected of causing crashes
                waits for that, and so do those behind it.
            routing: The channel to claim for.
            prepare: Returns the current body of a message, or None to drop it.
        """
        self._sql.change("expire_deliveries", now=now)
        taken: list[Delivery] = []
        for lane in (Lane.WAITED_FOR, Lane.CAMPAIGN):
            left_alone = {*resting, *(delivery.chat for delivery in taken)}
            found = self._list_next(lane, left_alone, now, words, many=many - len(taken), way=way)
            for row, said in found:
                if row["deaths"] >= DEATHS_OF_A_SUSPECT:
                    if is_alone and not taken:
                        taken.append(self._lease(row, said, now, until=now + lease, by=way.by))
                    return taken
                taken.append(self._lease(row, said, now, until=now + lease, by=way.by))
        return taken

    def _list_next(
        self,
        lane: Lane,
        resting: Collection[int],
        now: datetime,
        words: Words,
        *,
        many: int,
        way: Way,
    ) -> list[tuple[Any, Said]]:
        """Return (row, what to send), querying again whenever a message was given up."""
        values = {
            "lane": lane,
            "now": now,
            "resting": json.dumps([str(chat) for chat in resting]),
            "maybe": DEATHS_OF_A_SUSPECT,
            "channel": way.by,
            "doors": json.dumps(way.doors),
            "is_first": way.by == way.doors[0],
            "down": json.dumps(way.down),
        }
        while rows := self._sql.all("next_deliveries", **values, many=many):
            found = [(row, said) for row in rows if (said := self._said(row, words, now))]
            if len(found) == len(rows):
                return found
        return []

    def _said(self, row: Any, words: Words, now: datetime) -> Said | None:  # noqa: ANN401 - a database row
        if row["address"] is None or row["unreachable_since"] is not None:
            self.fail_waiting(row["person_id"], now)
            return None
        said = words(record(Waiting, row))
        if said is None:
            self._sql.change("drop_needless", id=row["id"], now=now)
        return said

    def list_beside(self, waiting: Waiting, now: datetime) -> list[Waiting]:
        """Return the later messages of the same kind that are due for the same person."""
        alike = {"id": waiting.id, "person_id": waiting.person_id, "kind": waiting.kind}
        read = partial(record, Waiting, language=waiting.language)
        return self._sql.list_of("list_beside", read, **alike, now=now)

    def _lease(self, row: Any, said: Said, now: datetime, *, until: datetime, by: str) -> Delivery:  # noqa: ANN401 - a database row
        self._sql.change("lease_delivery", id=row["id"], leased_until=until, channel=by)
        attempt = self._sql.value("record_attempt", delivery_id=row["id"], now=now)
        return as_delivery(
            row,
            by,
            attempt_id=attempt,
            is_suspect=row["deaths"] >= DEATHS_OF_A_SUSPECT,
            body=said.body,
            settles=said.settles,
            is_reworded=said.body != row["body"],
        )

    def fail_waiting(self, person_id: int, now: datetime) -> int:
        """Mark all queued messages to an unreachable person as failed; return how many."""
        return self._sql.change("fail_waiting", person_id=person_id, now=now)

    def cancel_receipts(self, ids: Collection[int], now: datetime) -> int:
        """Cancel those of the messages that are still queued, and return how many."""
        return self._sql.change("cancel_deliveries", ids=json.dumps(list(ids)), now=now)

    def list_texts_to(self, person_id: int) -> list[tuple[datetime, str]]:
        """Return (time sent, HTML) for the messages that a person received, oldest first.

        A message that was later corrected or withdrawn has the text that the chat shows now.
        """
        rows = self._sql.all("list_messages_to", person_id=person_id)
        now_reads = {row["edits"]: row["body"] for row in rows if row["edits"] is not None}
        return [
            (
                instant(row["settled_at"]),
                json.loads(now_reads.get(row["message_id"], row["body"]))["html"],
            )
            for row in rows
            if row["edits"] is None
        ]

    def waiting(self, person_id: int) -> int:
        """Return how many messages to a person are queued or being sent."""
        return int(self._sql.value("count_waiting_deliveries", person_id=person_id))

    def is_any_due(self, now: datetime) -> bool:
        """Return whether any message that is not held is due, ignoring rate limits."""
        return self._sql.value("is_delivery_due", now=now) is not None

    def purge(self, now: datetime) -> None:
        """Erase message bodies after BODY_RETENTION and attempts after ATTEMPT_RETENTION."""
        self._sql.change("purge_texts", before=now - TEXTS_ARE_KEPT)
        self._sql.change("purge_attempts", before=now - ATTEMPTS_ARE_KEPT)


def as_delivery(row: Any, channel: str, **given: object) -> Delivery:  # noqa: ANN401 - a database row
    address, has_moved = Address(channel, row["address"] or "0"), row["why"] == "moved"
    return record(Delivery, row, address=address, has_moved=has_moved, **given)


class Attempts(Repository):
    """Send attempts. Each is recorded before the channel is called."""

    def conclude(self, delivery: Delivery, verdict: Verdict, now: datetime) -> bool:
        """Save an attempt's result and update its delivery; False if that was already done.

        A retry also postpones the recipient's later messages in the same lane. A message due for a
        retry is instead cancelled if its announcement was withdrawn or stopped meanwhile, or
        counted as sent if the recipient has acknowledged it.
        """
        first = self._sql.change(
            "finish_attempt",
            attempt_id=delivery.attempt_id,
            now=now,
            outcome=verdict.outcome,
            detail=verdict.detail,
        )
        moved = bool(first) and bool(self._move(delivery, verdict, now))
        for message_id in verdict.before if first else ():
            part = {"delivery_id": delivery.id, "message_id": message_id, "now": now}
            self._sql.change("keep_delivery_message", **part)
        if moved and delivery.is_reworded:
            self._settle_reworded(delivery, verdict, now)
        if moved and verdict.not_before:
            later = {"person_id": delivery.person_id, "not_before": verdict.not_before}
            self._sql.change("put_later_ones_off", id=delivery.id, **later)
        if moved and verdict.moved_to:
            self._follow(delivery.person_id, verdict.moved_to)
        if moved and verdict.state is State.READY:
            self._sql.change("arrived_meanwhile", id=delivery.id, now=now)
            self._sql.change("cancel_if_withdrawn", id=delivery.id, now=now)
        return moved

    def _settle_reworded(self, delivery: Delivery, verdict: Verdict, now: datetime) -> None:
        if verdict.state is State.SENT:
            self._sql.change("keep_words", id=delivery.id, body=delivery.body)
        if verdict.state is not State.READY:
            fate = {"state": verdict.state, "why": "said together", "now": now}
            self._sql.change("settle_together", ids=json.dumps(delivery.settles), **fate)

    def _follow(self, chat_id: int, telegram_id: int) -> None:
        """Save a group's new Telegram id. Earlier posts there can no longer be edited."""
        if self._sql.change("move_chat", person_id=chat_id, address=str(telegram_id)):
            self._sql.change("forget_copies_in_chat", person_id=chat_id)

    def _move(self, delivery: Delivery, verdict: Verdict, now: datetime) -> int:
        return self._sql.change(
            "conclude_delivery",
            id=delivery.id,
            state=verdict.state,
            not_before=verdict.not_before,
            maybe=verdict.maybe,
            tries=verdict.tries,
            message_id=verdict.message_id,
            settled_at=None if verdict.state is State.READY else now,
            why=verdict.why,
        )

    def campaign_refused(self, delivery: Delivery, *, times: int) -> int | None:
        """Return the id of the delivery's announcement if its text keeps being rejected.

        That is whenever the number of rejections of the same body is a multiple of `threshold`.
        Otherwise returns None.
        """
        row = self._sql.one("count_refused_alike", id=delivery.id)
        return int(row["campaign_id"]) if row and row["refused"] % times == 0 else None

    def list_stranded(self, now: datetime, *, by: str = TELEGRAM) -> list[Delivery]:
        """Return the channel's deliveries that are still SENDING with an expired lease."""
        read = partial(as_delivery, channel=by)
        return self._sql.list_of("stranded_deliveries", read, now=now, channel=by)

    def deaths(self, delivery: Delivery) -> int:
        """Return how many attempts to send this message were cut off by a crash."""
        return int(self._sql.value("count_deaths", delivery_id=delivery.id))


@dataclass(frozen=True)
class Notice:
    """An outbox message as it is listed on the recipient's web page."""

    id: int
    at: datetime
    """When the message became due."""
    body: str
    """The rendered screen as JSON."""
    kind: str = ""
    about: str = ""
    """The deduplication key given to `enqueue`."""


class Notices(Repository):
    """The outbox as recipients see it on the web page."""

    def list_to(
        self, person_id: int, now: datetime, *, many: int, skipped: int = 0
    ) -> list[Notice]:
        """Return a page of a person's messages, newest first, with corrections applied.

        Unsent and failed messages are included; held, cancelled, expired and future ones are not.
        """
        asked = {"person_id": person_id, "now": now, "many": many, "skipped": skipped}
        return self._sql.list_of("list_notices", partial(record, Notice), **asked)

    def relabel(self, notice_id: int, person_id: int, buttons: object) -> None:
        """Replace the buttons in a stored message, unless it is erased or not this person's.

        `buttons` are the button rows of a rendered screen.
        """
        whose = {"id": notice_id, "person_id": person_id}
        row = self._sql.one("get_notice", **whose)
        if row and row["body"]:
            body = json.loads(row["body"]) | {"buttons": buttons}
            self._sql.change("reword_notice", **whose, body=json.dumps(body, ensure_ascii=False))
