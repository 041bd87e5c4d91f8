"""The part of the simulation that asks when people hear: through nights, weekends and the New Year.

The secretary sends, moves and cancels things, members answer, and the bot is sometimes off. The
checks read only what has arrived in the members' chats. Every record has a title of its own and
every start of a meeting its own time of day, so a message shows what it is about.
"""

from __future__ import annotations

import re
from collections import Counter
from contextlib import closing
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time, timedelta
from itertools import count
from random import Random

from bot.features.announcements.callbacks import NewAnnouncement
from bot.features.assembly import callbacks as assembly
from bot.features.assembly.models import Rsvp
from bot.features.meetings.attendance.callbacks import RecordRsvp
from bot.features.roadmap import callbacks as roadmap
from bot.framework.callbacks import Callback
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.framework.rendered import RenderedScreen
from bot.lib.address import Address
from tests.support.labels import has_reminder
from tests.support.simulation.actions import ZONE, Actions, Proposal
from tests.support.simulation.cluster import Chats, Cluster
from tests.support.simulation.model import Model
from tests.support.users import ORGANISER

START = datetime(2026, 12, 24, 10, 0, 30, tzinfo=ZONE)
END = datetime(2027, 1, 20, tzinfo=ZONE)
GATHERING = timedelta(minutes=10)
MEMBERS = range(501, 507)
"""The first two are listed at the start, and the others on the way."""
_NEXT_WORK_QUERY = """
SELECT min(not_before) FROM (
    SELECT not_before FROM jobs WHERE state = 'waiting'
    UNION ALL SELECT not_before FROM outbox WHERE state = 'ready'
)
"""


def is_working_time(at: datetime) -> bool:
    local = at.astimezone(ZONE)
    is_holiday = date(2026, 12, 31) <= local.date() <= date(2027, 1, 10)
    return local.isoweekday() <= 5 and not is_holiday and 9 <= local.hour < 20


@dataclass
class Message:
    user: int
    at: datetime
    text: str
    is_silent: bool


class TimedChats(Chats):
    """Keeps each message with the time of its arrival. An edit is ignored: nobody notices one."""

    def __init__(self) -> None:
        super().__init__()
        self.now = START
        self.messages: list[Message] = []

    async def deliver(self, to: Address, rendered: RenderedScreen, **options: object):
        text = re.sub("<.*?>", "", rendered.html)
        self.messages.append(Message(int(to.value), self.now, text, rendered.is_silent))
        return await super().deliver(to, rendered, **options)


@dataclass
class Topic:
    """A meeting, or anything else that was sent."""

    title: str
    deadline: datetime
    """For a meeting, its start."""
    id: int = 0
    old_times: list[str] = field(default_factory=list)
    is_held: bool = False
    """Whether it is an announcement that an outage has delayed by over three hours."""
    is_scheduled: bool = False


@dataclass
class Promise:
    """The secretary expects these people to get a new message on a topic at this very time."""

    topic: Topic
    at: datetime
    users: list[int]
    earlier_count: int
    """How many messages there were when she acted."""


class TimingSimulation:
    def __init__(self, cluster: Cluster, chats: TimedChats, seed: int) -> None:
        self.cluster = cluster
        self.chats = chats
        self.random = Random(seed)
        self.actions = Actions(cluster, Model(START, {ORGANISER}))
        self.counters: Counter[str] = Counter()
        self.members: list[int] = []
        self.topics: list[Topic] = []
        self.meetings: list[Topic] = []
        self.promises: list[Promise] = []
        self._serials = count(101)
        self._checked_count = 0

    @property
    def now(self) -> datetime:
        return self.chats.now

    def run(self) -> None:
        self.actions.start(ORGANISER)
        self.admit_member()
        self.admit_member()
        moves = [self.call_meeting, self.move_meeting, self.promise_to_come] * 2
        moves += [self.cancel_meeting, self.announce, self.send_poll, self.send_ballot]
        moves += [self.reach_milestone, self.admit_member, self.stop_bot, self.move_after_outage]
        while self.now < END:
            move = self.random.choice(moves)
            print(f"{self.now:%a %d.%m %H:%M} {move.__name__}")  # noqa: T201 - shown on failure
            move()
            self.wait(timedelta(minutes=self.random.choice([1, 4, 15, 200, 500, 1300])))

    # Time

    def wait(self, duration: timedelta) -> None:
        """Stop the clock wherever a worker would wake up, and check what has arrived."""
        end = self.now + duration
        self._settle()
        while self.now < end:
            micros = self.cluster.value(_NEXT_WORK_QUERY) or END.timestamp() * 2e6
            next_work_at = datetime.fromtimestamp(micros / 1e6, ZONE)
            self._set_clock(min(end, max(next_work_at, self.now + timedelta(seconds=1))))
            self._settle()

    def _set_clock(self, at: datetime) -> None:
        self.chats.now = at
        self.cluster.clock.current_time = at.astimezone(UTC)

    def stop_bot(self, until: datetime | None = None) -> None:
        self._set_clock(until or self.now + timedelta(hours=self.random.choice([1, 14, 30])))
        self.cluster.restart(self.cluster.clock.now())
        for promise in self.promises:
            if promise.topic.is_scheduled and self.now - promise.at > timedelta(hours=3):
                promise.topic.is_held = True
            promise.at = max(promise.at, self.now)

    # Checks

    def _settle(self) -> None:
        self.cluster.run_workers()
        for promise in self.promises:
            if promise.at <= self.now:
                self._check_promise(promise)
        self.promises = [promise for promise in self.promises if promise.at > self.now]
        for message in self.chats.messages[self._checked_count :]:
            assert message.is_silent or is_working_time(message.at), f"a sound: {message}"
            if has_reminder(message.text.splitlines()[0]):
                self._check_reminder(message)
        self._checked_count = len(self.chats.messages)
        for meeting in self.meetings:
            if all(promise.topic is not meeting for promise in self.promises):
                self._check_time_is_true(meeting)

    def _list_messages(self, user: int, topic: Topic, skipped: int = 0) -> list[Message]:
        messages = self.chats.messages[skipped:]
        return [each for each in messages if each.user == user and topic.title in each.text]

    def _check_promise(self, promise: Promise) -> None:
        for user in promise.users:
            messages = self._list_messages(user, promise.topic, promise.earlier_count)
            if promise.topic.is_held:
                assert not messages, f"not held: {promise}"
            else:
                assert promise.at in [each.at for each in messages], f"not on time: {promise}"
        self.counters["by day" if is_working_time(promise.at) else "in quiet hours"] += 1

    def _check_reminder(self, reminder: Message) -> None:
        [topic] = [topic for topic in self.topics if topic.title in reminder.text]
        notice = self._list_messages(reminder.user, topic)[0]
        assert notice.at.date() < reminder.at.date(), f"on the day of its notice: {reminder}"
        assert reminder.at < topic.deadline, f"after its deadline: {reminder}"
        self.counters["reminders"] += 1

    def _check_time_is_true(self, meeting: Topic) -> None:
        for user in self.members:
            for newest in self._list_messages(user, meeting)[-1:]:
                if any(old_time in newest.text for old_time in meeting.old_times):
                    assert f"{meeting.deadline:%H:%M}" in newest.text, f"an old time: {newest}"

    # What people do

    def _pick_time(self, days: tuple[int, ...] = (1, 2, 4, 9, 16)) -> datetime:
        day = self.now.date() + timedelta(days=self.random.choice(days))
        return datetime.combine(day, time(7), ZONE) + timedelta(minutes=next(self._serials))

    def _add_topic(self, deadline: datetime) -> Topic:
        self.topics.append(Topic(f"Тема{next(self._serials)}", deadline))
        return self.topics[-1]

    def _submit(self, start: Callback, **answers: str | datetime) -> None:
        for key, answer in answers.items():
            if isinstance(answer, datetime):
                answers[key] = f"{answer:%Y-%m-%dT%H:%M}"
        reply = self.cluster.fill_in(ORGANISER, start, answers)
        assert not reply.field_errors, reply.field_errors
        assert not reply.refused, reply.rendered.html

    def _expect(self, topic: Topic, at: datetime) -> None:
        """A further correction joins the one that is being gathered, and a cancellation ends it."""
        self.promises = [promise for promise in self.promises if promise.topic is not topic]
        self.promises.append(Promise(topic, at, list(self.members), len(self.chats.messages)))

    def _list_coming_meetings(self) -> list[Topic]:
        return [meeting for meeting in self.meetings if meeting.deadline > self.now]

    def admit_member(self) -> None:
        """A newcomer is invited at once, perhaps on a day when the others are reminded."""
        if len(self.members) == len(MEMBERS):
            return
        user = MEMBERS[len(self.members)]
        self.members.append(user)
        self.actions.start(user)
        self.actions.add_organisation(ORGANISER)
        self.actions.list_person(ORGANISER, self.cluster.last_id("organisations"), user, "main")
        for meeting in self._list_coming_meetings():
            self.promises.append(Promise(meeting, self.now, [user], 0))

    def call_meeting(self, starts_at: datetime | None = None) -> None:
        meeting = self._add_topic(starts_at or self._pick_time())
        self._submit(
            assembly.NewMeeting(),
            meeting_title=meeting.title,
            meeting_start=meeting.deadline,
            meeting_body="1",
            meeting_format="hall",
            meeting_place="Технопарк",
            meeting_agenda="О плане работы",
        )
        meeting.id = self.cluster.last_id("meetings")
        self.meetings.append(meeting)
        self._expect(meeting, self.now)

    def move_meeting(self) -> None:
        if meetings := self._list_coming_meetings():
            self._move(self.random.choice(meetings))

    def move_after_outage(self) -> None:
        """The bot is back only at night, when a reminder that it has missed must wait."""
        self.call_meeting(self._pick_time(days=(7,)))
        self._settle()
        self.stop_bot(until=self.now.replace(hour=21) + timedelta(days=1))
        self._settle()
        self._move(self.meetings[-1])

    def _move(self, meeting: Topic) -> None:
        meeting.old_times.append(f"{meeting.deadline:%H:%M}")
        is_urgent = meeting.deadline - self.now <= timedelta(hours=2)  # product rule 3
        meeting.deadline = self._pick_time()
        self._submit(EditRecord(meeting.id, "meeting"), meeting_start=meeting.deadline)
        self._expect(meeting, self.now if is_urgent else self.now + GATHERING)
        self.counters["moved"] += 1

    def promise_to_come(self) -> None:
        for meeting in self._list_coming_meetings():
            self.cluster.press(self.members[0], RecordRsvp(meeting.id, Rsvp.COMING))

    def cancel_meeting(self) -> None:
        if meetings := self._list_coming_meetings():
            meeting = self.random.choice(meetings)
            self.promise_to_come()  # or it would be deleted, and the message would not name it
            self._submit(RemoveRecord(meeting.id, "meeting"), record_reason="Зал занят")
            self.meetings.remove(meeting)
            meeting.deadline = self.now
            self._expect(meeting, self.now)
            self.counters["cancelled"] += 1

    def announce(self) -> None:
        topic = self._add_topic(self.now)
        if self.random.getrandbits(1):
            self._submit(NewAnnouncement(), announcement_text=topic.title)
        else:
            topic.deadline = self._pick_time()
            topic.is_scheduled = True
            self._submit(
                NewAnnouncement(),
                announcement_text=topic.title,
                announcement_send_at=topic.deadline,
            )
        self._expect(topic, topic.deadline)

    def send_poll(self) -> None:
        poll = self._add_topic(self._pick_time())
        self._submit(
            assembly.NewPoll(),
            poll_kind="opinion",
            poll_body="1",
            poll_anonymity="named",
            poll_question=poll.title,
            poll_options="Да\nНет",
            poll_until=poll.deadline,
        )
        self._expect(poll, self.now)

    def send_ballot(self) -> None:
        """It ends after the run, since an outage on its last day would move the deadline."""
        ballot = self._add_topic(max(END, self.now + timedelta(days=4)) + timedelta(days=2))
        answers = Proposal().to_answers(ballot.title)
        self._submit(assembly.NewAbsenteeVote(), **answers, absentee_open_until=ballot.deadline)
        self._expect(ballot, self.now)

    def reach_milestone(self) -> None:
        milestone = self._add_topic(self._pick_time())
        self._submit(
            roadmap.NewRoadmapItem(),
            action_text=milestone.title,
            action_for="staff",
            action_due=milestone.deadline.date().isoformat(),
            action_phase="1",
        )
        item_id = self.cluster.last_id("action_items")
        self._submit(
            roadmap.MarkReached(item_id), action_achieved_result="Готово", action_done_on="today"
        )
        self._expect(milestone, self.now + GATHERING)
        self.wait(GATHERING)


def simulate_timing(seed: int) -> Counter[str]:
    """Run from START to END, and return how often each case was checked."""
    chats = TimedChats()
    with closing(Cluster(START.astimezone(UTC), chats=chats)) as cluster:
        simulation = TimingSimulation(cluster, chats, seed)
        simulation.run()
    return simulation.counters
