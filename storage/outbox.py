"""Messages that must go out, and every attempt to send them."""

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
    """Where a message is on its way; all but the first two are final.

    Unknown is what older versions did not repeat when nobody knew whether it had arrived.
    """

    READY = "ready"
    SENDING = "sending"
    SENT = "sent"
    UNKNOWN = "unknown"
    FAILED = "failed"
    QUARANTINED = "quarantined"
    CANCELLED = "cancelled"
    EXPIRED = "expired"


class Lane(IntEnum):
    """Which messages go first: the lower lanes. Held messages do not go at all."""

    WAITED_FOR = 0
    CAMPAIGN = 1
    HELD = 2


@dataclass(frozen=True)
class Waiting:
    """A message that is due, in the words in which it was planned."""

    id: int
    person_id: int
    language: str
    kind: str
    about: str
    body: str


@dataclass(frozen=True)
class Said:
    """What is sent: words that are true now, and the other messages that they make needless."""

    body: str
    settles: tuple[int, ...] = ()


Words = Callable[[Waiting], Said | None]
"""Says what is sent for a message that is due; None when nobody needs it any more."""


@dataclass(frozen=True)
class Delivery:
    """A message that is taken for sending, with the attempt that is recorded for it.

    `maybe` counts the attempts that may have arrived, `tries` those that make the next pause
    longer. `edits` is an earlier message that this one replaces, or `removes` where the messenger
    allows that. More than one process has died while it sent a suspect: that goes alone, so that no
    other message shares its fate. `has_moved` tells that it has already followed a group to a new
    number. What is `settled` by it shares its fate. `is_reworded` tells that `body` is not what was
    planned.
    """

    id: int
    person_id: int
    address: Address
    language: str
    body: str
    maybe: int
    tries: int
    attempt_id: int
    edits: int | None = None
    is_suspect: bool = False
    removes: bool = False
    has_moved: bool = False
    settles: tuple[int, ...] = ()
    is_reworded: bool = False

    @property
    def chat(self) -> int:
        """The number by which the pace knows whom this goes to: a chat of Telegram has one."""
        return int(self.address.value) if self.address.channel == TELEGRAM else self.person_id


@dataclass(frozen=True)
class Way:
    """By which of the cluster's doors messages are taken now.

    Whoever can be reached by none is given up by the first. Doors that are `down` serve only people
    who have no other.
    """

    by: str = TELEGRAM
    doors: Sequence[str] = (TELEGRAM,)
    down: Sequence[str] = ()


@dataclass(frozen=True)
class Verdict:
    """What becomes of a message after an attempt; `maybe` and `tries` are added to its counts.

    `why` is a word for the report, `detail` the messenger's sentence. `moved_to` is the new number
    of a group. `before` are the ids of messages that arrived before the last one: its files.
    """

    state: State
    outcome: str
    detail: str = ""
    why: str = ""
    not_before: datetime | None = None
    maybe: int = 0
    tries: int = 0
    message_id: int | None = None
    moved_to: int | None = None
    before: tuple[int, ...] = ()


class Deliveries(Repository):
    """The outbox: one row for each message to one person."""

    def plan(  # noqa: PLR0913 - a row has that many columns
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
        """Plan a message and return its id.

        None when the person was already sent a message of this kind about the same thing.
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
        """Cancel announcements that wait for people who act for no participant any more."""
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
        """Take the next messages that are due by a door and record an attempt for each.

        Answers go before campaigns. A person gets one message at a time, and within a lane in the
        order of their ids. `resting` are chats to leave alone. A suspect waits until nothing else
        is on its way (`is_alone`), and the messages behind it wait too. Given up here are expired
        messages, those for which there are no `words`, and those to people who cannot be reached.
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
        """Return rows with what to send for them; what needs no sending is given up."""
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

    def _said(self, row: Any, words: Words, now: datetime) -> Said | None:  # noqa: ANN401 - a row of SQLite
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

    def _lease(self, row: Any, said: Said, now: datetime, *, until: datetime, by: str) -> Delivery:  # noqa: ANN401 - a row of SQLite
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
        """Give up all messages that wait for a person who cannot be reached."""
        return self._sql.change("fail_waiting", person_id=person_id, now=now)

    def cancel_receipts(self, ids: Collection[int], now: datetime) -> int:
        """Cancel messages that have not been sent and return how many."""
        return self._sql.change("cancel_deliveries", ids=json.dumps(list(ids)), now=now)

    def list_texts_to(self, person_id: int) -> list[tuple[datetime, str]]:
        """Return what a person was sent, as HTML, with the moment; nothing that only waits.

        A message that was corrected or taken back later reads as it does in the chat now.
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
        """Return how many messages a person has not got yet."""
        return int(self._sql.value("count_waiting_deliveries", person_id=person_id))

    def is_any_due(self, now: datetime) -> bool:
        """Tell whether any message is due, even one whose chat is resting."""
        return self._sql.value("is_delivery_due", now=now) is not None

    def purge(self, now: datetime) -> None:
        """Erase the texts of messages settled 180 days ago, and attempts that are 90 days old."""
        self._sql.change("purge_texts", before=now - TEXTS_ARE_KEPT)
        self._sql.change("purge_attempts", before=now - ATTEMPTS_ARE_KEPT)


def as_delivery(row: Any, channel: str, **given: object) -> Delivery:  # noqa: ANN401 - a row of SQLite
    address, has_moved = Address(channel, row["address"] or "0"), row["why"] == "moved"
    return record(Delivery, row, address=address, has_moved=has_moved, **given)


class Attempts(Repository):
    """Attempts to send; one is recorded before each call of the messenger."""

    def conclude(self, delivery: Delivery, verdict: Verdict, now: datetime) -> bool:
        """Record what became of the attempt; False when somebody has done so before.

        A message that would be tried again is cancelled when it was withdrawn meanwhile, and has
        arrived when it was acknowledged meanwhile.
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
        """Keep the new number of a group; earlier posts there can no longer be changed."""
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
        """Return the campaign when its text was refused for another `times` people, else None."""
        row = self._sql.one("count_refused_alike", id=delivery.id)
        return int(row["campaign_id"]) if row and row["refused"] % times == 0 else None

    def list_stranded(self, now: datetime, *, by: str = TELEGRAM) -> list[Delivery]:
        """Return messages that were being sent by a door when their lease ended."""
        read = partial(as_delivery, channel=by)
        return self._sql.list_of("stranded_deliveries", read, now=now, channel=by)

    def deaths(self, delivery: Delivery) -> int:
        """Return how many processes have ended while they sent this message."""
        return int(self._sql.value("count_deaths", delivery_id=delivery.id))


@dataclass(frozen=True)
class Notice:
    """A message as its reader finds it on a page; `body` is what the outbox keeps."""

    id: int
    at: datetime
    body: str
    kind: str = ""
    about: str = ""


class Notices(Repository):
    """The outbox as its readers see it."""

    def list_to(
        self, person_id: int, now: datetime, *, many: int, skipped: int = 0
    ) -> list[Notice]:
        """Return a page of the messages to a person, the newest first, as they read now."""
        asked = {"person_id": person_id, "now": now, "many": many, "skipped": skipped}
        return self._sql.list_of("list_notices", partial(record, Notice), **asked)

    def relabel(self, notice_id: int, person_id: int, buttons: object) -> None:
        """Put other buttons under a message to a person."""
        whose = {"id": notice_id, "person_id": person_id}
        row = self._sql.one("get_notice", **whose)
        if row and row["body"]:
            body = json.loads(row["body"]) | {"buttons": buttons}
            self._sql.change("reword_notice", **whose, body=json.dumps(body, ensure_ascii=False))
