"""Checks the delivery invariants against a chaos run's database and call log."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from dataclasses import dataclass
from itertools import pairwise, takewhile
from typing import Any

from bot.framework.records.models import Delivered, Subject
from bot.lib.address import EMAIL, TELEGRAM
from storage.sqlite import open_database
from tests.support.chaos.runner import ANNOUNCEMENT_COUNT, ChaosRun, ProcessRecord
from tests.support.chaos.telegram_server import blocked_accounts
from tests.support.world import TOKEN

FINAL_STATES = {"sent", "failed", "quarantined", "cancelled", "expired"}
ALLOWED_LAST_OUTCOMES = {
    "sent": {"done"},
    "quarantined": {"crashed"},
}
MESSAGE_PATTERN = re.compile(r"Сообщение (\S+) для (\d+);")
Row = dict[str, Any]


@dataclass(frozen=True)
class ChaosSummary:
    """The totals of a chaos run."""

    deliveries: int
    kills: int
    lost: int
    marked_duplicates: int
    """Repeated messages that were recorded and labelled as possible repeats."""
    unmarked_duplicates: int
    quarantined: int


class InvariantChecker:
    """Checks a finished run. Each assertion message names the violated invariant."""

    def __init__(self, run: ChaosRun) -> None:
        self.run = run
        tables = run.read_tables()
        self.deliveries: list[Row] = tables["outbox"]
        self.chat_by_person = {person["id"]: person["telegram_id"] for person in tables["people"]}
        self.blocked_chats = set(blocked_accounts(run.seed, run.recipient_count))
        self.calls = run.read_calls()
        self.calls_by_message: dict[tuple[str, int], list[Row]] = defaultdict(list)
        for call in self.calls:
            match = MESSAGE_PATTERN.search(call["text"])
            assert match, call
            self.calls_by_message[match[1], int(match[2])].append(call)
        self.attempts: dict[int, list[Row]] = defaultdict(list)
        for attempt in tables["outbox_attempts"]:
            self.attempts[attempt["outbox_id"]].append(attempt)
        self.unreachable_ids = {
            row["person_id"] for row in self.deliveries if "recipient_gone" in self.outcomes(row)
        }

    def calls_of(self, row: Row) -> list[Row]:
        return self.calls_by_message[row["key"], row["person_id"]]

    def outcomes(self, row: Row) -> list[str]:
        return [attempt["outcome"] for attempt in self.attempts[row["id"]]]

    def accepted_calls(self, row: Row) -> list[Row]:
        return [call for call in self.calls_of(row) if call["message_id"] is not None]

    def is_reachable(self, row: Row) -> bool:
        return self.chat_by_person[row["person_id"]] not in self.blocked_chats

    async def check(self) -> ChaosSummary:
        """Assert all invariants and return the totals."""
        for row in self.deliveries:
            self.check_arrival(row)
            self.check_expiry_and_cancellation(row)
            self.check_states(row)
        self.check_unreachable_recipients()
        self.check_rate_limit_pauses()
        self.check_order()
        self.check_deliveries_are_unique_and_complete()
        for earlier, later in pairwise(self.run.processes):
            self.check_restart(earlier, later)
        await self.check_report()
        self.check_token_is_not_leaked()
        return self.summary()

    def lost_deliveries(self) -> list[Row]:
        """Return the deliveries to reachable people that should have arrived but did not."""
        exempt_states = {"cancelled", "expired", "quarantined"}
        due = [r for r in self.deliveries if r["state"] not in exempt_states]
        due = [row for row in due if row["reason"] != "unconfirmed"]
        return [row for row in due if self.is_reachable(row) and not self.accepted_calls(row)]

    def unmarked_duplicates(self) -> list[Row]:
        """Return the repeated calls that were not recorded or not labelled as repeats."""
        return [
            call
            for row in self.deliveries
            for number, call in enumerate(self.accepted_calls(row))
            if number and (number > row["uncertain_attempts"] or "Повтор" not in call["text"])
        ]

    def summary(self) -> ChaosSummary:
        repeats = sum(max(0, len(self.accepted_calls(row)) - 1) for row in self.deliveries)
        unmarked = len(self.unmarked_duplicates())
        return ChaosSummary(
            deliveries=len(self.deliveries),
            kills=self.run.kills,
            lost=len(self.lost_deliveries()),
            marked_duplicates=repeats - unmarked,
            unmarked_duplicates=unmarked,
            quarantined=sum(1 for row in self.deliveries if row["state"] == "quarantined"),
        )

    def check_arrival(self, row: Row) -> None:
        ids = [call["message_id"] for call in self.accepted_calls(row)]
        if row["state"] == "sent":
            was_accepted = ids if row["channel"] == EMAIL else row["message_id"] in ids
            assert was_accepted, f"marked as sent but never accepted: {row}"
        assert not self.lost_deliveries(), "a message was lost"
        assert not self.unmarked_duplicates(), "a duplicate is not marked"

    def check_expiry_and_cancellation(self, row: Row) -> None:
        if row["state"] == "expired":
            assert not self.calls_of(row), f"a call for an expired message: {row}"
        cancelled_at = self.run.cancelled_at.get(row["id"])
        if cancelled_at:
            assert row["state"] == "cancelled", f"a cancellation was undone: {row}"
            later = [call for call in self.calls_of(row) if call["time"] > cancelled_at]
            assert not later, f"a call after cancellation: {row}"

    def check_states(self, row: Row) -> None:
        assert row["state"] in FINAL_STATES, f"not in a final state: {row}"
        outcomes = self.outcomes(row)
        allowed = ALLOWED_LAST_OUTCOMES.get(row["state"])
        if allowed:
            last = outcomes[-1] if outcomes else None
            assert last in allowed, (
                f"the state contradicts the last attempt: {row} after {outcomes}"
            )
        assert outcomes.count("done") == (row["state"] == "sent"), (
            f"the state contradicts the successful attempts: {row} after {outcomes}"
        )
        is_poison = outcomes.count("crashed") == 3
        assert is_poison <= (row["state"] == "quarantined"), (
            f"not quarantined after three crashes: {row}"
        )
        if row["reason"] == "unconfirmed":
            assert (row["channel"], row["uncertain_attempts"] >= 3) == (EMAIL, True), (
                f"given up before an email's second repeat: {row}"
            )
        elif row["state"] == "failed":
            assert not self.is_reachable(row), f"failed for a reachable person: {row}"
            assert row["person_id"] in self.unreachable_ids, f"failed without a rejection: {row}"

    def check_unreachable_recipients(self) -> None:
        for process, next_process in pairwise(self.run.processes):
            for person in process.tables["people"]:
                chat = person["telegram_id"]
                calls = [
                    c for c in self.calls if c["chat"] == chat and self.was_made_by(next_process, c)
                ]
                if person["unreachable_since"]:
                    assert not calls, f"{chat} was called though marked unreachable"
                if chat in self.blocked_chats:
                    assert len(calls) <= 1, f"{chat} was called twice by one process"

    @staticmethod
    def was_made_by(process: ProcessRecord, call: Row) -> bool:
        return bool(process.started_at <= call["time"] <= process.ended_at)

    def check_rate_limit_pauses(self) -> None:
        """Assert that no call starts during a pause, however late the bot reads the 429.

        Calls to one chat are sequential, so the rejected chat gets none. When all chats are paused,
        each of the others may get the one call that was already in flight.
        """
        for process in self.run.processes:
            calls = [
                c for c in self.calls if self.was_made_by(process, c) and c["channel"] == TELEGRAM
            ]
            rate_limited_calls = [call for call in calls if call["status"] == 429]
            for rate_limited in rate_limited_calls:
                start = rate_limited["time"]
                end = start + rate_limited["pause"]
                calls_by_chat = Counter(c["chat"] for c in calls if start < c["time"] < end)
                violation = f"calls in the pause of {rate_limited}: {calls_by_chat}"
                assert rate_limited["chat"] not in calls_by_chat, violation
                if self.is_global_pause(rate_limited, calls):
                    assert all(count == 1 for count in calls_by_chat.values()), violation

    @staticmethod
    def is_global_pause(rate_limited: Row, calls: list[Row]) -> bool:
        """Return whether three different chats got a 429 with no success in between."""
        before = [call for call in calls if call["time"] <= rate_limited["time"]]
        streak = list(takewhile(lambda call: call["status"] == 429, reversed(before)))
        return len({call["chat"] for call in streak}) >= 3

    def check_order(self) -> None:
        queues: dict[tuple[int, int], list[Row]] = defaultdict(list)
        for row in self.deliveries:
            if self.accepted_calls(row):
                queues[row["person_id"], row["priority"]].append(row)
        for queue_key, rows in queues.items():
            times = [self.accepted_calls(row)[0]["time"] for row in rows]
            assert times == sorted(times), f"out of order for (person, priority) {queue_key}"

    def check_deliveries_are_unique_and_complete(self) -> None:
        keys = Counter((row["kind"], row["key"], row["person_id"]) for row in self.deliveries)
        assert max(keys.values()) == 1, "queued twice"
        counts = Counter(row["subject_id"] for row in self.deliveries if row["subject_id"])
        expected = dict.fromkeys(range(1, ANNOUNCEMENT_COUNT + 1), self.run.recipient_count)
        assert counts == expected, "an announcement lacks deliveries"

    def check_restart(self, earlier: ProcessRecord, later: ProcessRecord) -> None:
        """Assert that a process kept its predecessor's results and closed its open attempts.

        A channel's worker closes that channel's attempts before its first send. The process may be
        killed before another worker has started, so only the channels that sent are checked.
        """
        later_rows = {row["id"]: row for row in later.tables["outbox"]}
        for row in earlier.tables["outbox"]:
            if row["state"] in FINAL_STATES:
                assert later_rows[row["id"]] == row, f"a final state changed: {row}"
            assert later_rows[row["id"]]["uncertain_attempts"] >= row["uncertain_attempts"], (
                f"`uncertain_attempts` decreased: {row}"
            )
        attempts = {attempt["id"]: attempt for attempt in later.tables["outbox_attempts"]}
        new_attempts = later.tables["outbox_attempts"][len(earlier.tables["outbox_attempts"]) :]
        resumed_channels = {later_rows[new["outbox_id"]]["channel"] for new in new_attempts}
        for attempt in earlier.tables["outbox_attempts"]:
            if attempt["ended_at"] is not None:
                assert attempts[attempt["id"]] == attempt, f"rewritten: {attempt}"
            elif later_rows[attempt["outbox_id"]]["channel"] in resumed_channels:
                ended_at = attempts[attempt["id"]]["ended_at"]
                assert ended_at is not None, f"an interrupted attempt is still open: {attempt}"

    async def check_report(self) -> None:
        """Assert that each announcement's card counts exactly those to whom it was sent."""
        database = await open_database(self.run.database_path)
        try:
            for number in range(1, ANNOUNCEMENT_COUNT + 1):
                subject, ids = Subject("announcement", number), self.chat_by_person
                reported = await database.read(
                    lambda store, s=subject, ids=ids: store.copies.list_delivered(s, ids)
                )
                expected = [
                    Delivered(row["person_id"], row["state"] == "sent", is_waiting=False)
                    for row in self.deliveries
                    if row["subject_id"] == number
                ]
                assert reported == expected, "the report differs from the outbox"
        finally:
            await database.close()

    def check_token_is_not_leaked(self) -> None:
        secret = TOKEN.partition(":")[2].encode()
        for path in self.run.folder.rglob("*"):
            if path.is_file():
                assert secret not in path.read_bytes(), f"the token is in {path.name}"
