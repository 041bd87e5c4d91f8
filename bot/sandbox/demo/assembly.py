"""Seeds the demo's bodies, meetings, ballots and polls.

The first assembly has elected a council and decided that the cluster needs a legal entity. A
working group has compared the legal forms, and the council has put them to a ballot, which is still
open. The second assembly will discuss the result.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from itertools import cycle, islice

from bot.features.absentee.callbacks import NewLegalFormBallot
from bot.features.absentee.rules import CLOSING_TIME
from bot.features.assembly import callbacks
from bot.features.assembly.counting.choices import choice_from_keys
from bot.features.assembly.models import ABSTAIN, AGAINST, ASSEMBLY_ID, FOR, AgendaItem, Ballot
from bot.features.bodies.callbacks import NewBody
from bot.features.meetings.hall.callbacks import CloseInHall, EnterHand, EnterOtherHands
from bot.framework.callbacks import Callback
from bot.framework.records.callbacks import EditRecord
from bot.lib.reports.spreadsheet_writer import Table, render_xlsx
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo.content import DemoContent, DemoItem, DemoMeeting, load_content
from bot.sandbox.demo.dates import MORNING, SMALL_BODY_NOTICE, DemoDates
from bot.sandbox.demo.driver import ChatDriver, button_label
from storage.store import Store


def _participant_ids(*numbers: int) -> tuple[str, ...]:
    """Return the ids that participants.json has for these numbers, such as "org-07" for 7."""
    return tuple(f"org-{number:02}" for number in numbers)


VOTERS = _participant_ids(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 13, 14, 15, 17, 19, 22)
"""The voting participants who came to the first assembly.

Each list of votes or answers below is dealt out to them in this order, as far as it goes.
"""
OBSERVERS = _participant_ids(23, 24)
WORKING_GROUP = _participant_ids(22, 1, 4, 14, 19)
"""The members of the working group. The first one's representative takes the chair."""
COUNCIL = _participant_ids(2, 1, 6, 13, 15)
"""The participants who win the council's election. The first one's representative chairs it."""
CANDIDATES = COUNCIL + _participant_ids(4, 10)
COUNCIL_MARKS = ((0, 1, 2, 3, 4), (0, 1, 2, 3, 5), (0, 1, 3, 4, 6), (0, 1, 2, 4), (1, 2, 3, 4, 5))
"""The ballot papers of that election, as positions in `CANDIDATES`. Voters take them in turn."""
MOTION_VOTES = (FOR,) * 12 + (ABSTAIN,)
RANKINGS = ("ABC",) * 6 + ("BCA",) * 3 + ("CAB",) * 2 + ("DAB", "BDA")
LEGAL_FORM_VOTES = {
    "guide-option-association": 5,
    "guide-option-ano": 3,
    "guide-option-ooo": 1,
    "guide-option-existing_organisation": 1,
}
"""How many voters choose each legal form, by the locale key of its button."""
RSVPS = {"rsvp-coming": 9, "rsvp-online": 3, "rsvp-not_coming": 2}
"""How many give each answer to the second assembly's notice, by the locale key of its button."""
POLL_ANSWERS = ((0, 1), (1,), (1, 2), (0, 1), (1,), (2,)) + ((1,), (0, 1), (1, 2)) * 2
"""For each user, the positions of the dates that suit them."""
ANONYMOUS_ANSWERS = (1, 0, 1, 2, 1, 0, 1)
"""For each user, the position of the option that they choose."""
ADVISORY = "body-legal-force-advisory"
"""The button that answers the question on the force of decisions, at a body's first meeting."""
MEETING_LINK = "https://meet.example.org/assembly"
XLSX_MIME = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


@dataclass(frozen=True)
class AssemblyScript:
    """Plays the secretary and the representatives. Call the public methods from top to bottom."""

    driver: ChatDriver
    clock: SandboxClock
    dates: DemoDates
    secretary: int
    """An organiser's Telegram id."""
    telegram_ids: Mapping[str, int]
    """The representatives' Telegram ids by participant id."""
    short_names: Mapping[str, str]
    """The organisations' short names by participant id."""
    representatives: Mapping[str, str]
    """The representatives' names by participant id."""

    async def seed_past_meetings(self, on_progress: Callable[[int], None]) -> None:
        """Hold a meeting of each body and an absentee vote, and move the clock past them."""
        content = self._content
        dates = self.dates
        await self._add_body(content.council, ())
        assembly_id = await self._call_meeting(
            content.first_assembly, dates.first_assembly, VOTERS[0]
        )
        await self.wait_until(dates.first_assembly, MORNING)
        on_progress(15)
        await self._hold_meeting(assembly_id, content.first_assembly, VOTERS + OBSERVERS)
        on_progress(35)

        await self._add_body(content.working_group, WORKING_GROUP)
        group_id = await self._call_meeting(
            content.working_group_meeting,
            dates.working_group,
            WORKING_GROUP[0],
            content.working_group,
        )
        council_id = await self._call_meeting(
            content.council_meeting, dates.council, COUNCIL[0], content.council
        )
        await self._send_absentee_vote()
        on_progress(50)
        await self.wait_until(dates.working_group, MORNING)
        await self._hold_meeting(group_id, content.working_group_meeting, WORKING_GROUP)
        on_progress(60)
        await self.wait_until(dates.council, MORNING)
        await self._hold_meeting(council_id, content.council_meeting, COUNCIL)
        await self.wait_until(dates.council, CLOSING_TIME.replace(minute=1))

    async def wait_until(self, day: date, at: time) -> None:
        """Move the clock to a local time, and run what has become due."""
        moment = datetime.combine(day, at, self.driver.app.context.zone)
        self.clock.advance(moment - self.clock.now())
        await self.driver.settle()

    async def call_second_assembly(self) -> None:
        """Call the second assembly with its materials and a draft decision, and collect RSVPs."""
        content = self._content
        rows = tuple(tuple(line.split(" — ")) for line in content.agenda)
        where = (content.meeting_place, MEETING_LINK)
        day = self.dates.second_assembly
        await self._open(callbacks.CallMeeting(ASSEMBLY_ID))
        await self._fill_meeting_form(content.meeting_title, day, where, content.agenda, VOTERS[0])
        await self._press("label-meeting_covering_text")
        await self._say(content.meeting_covering_text)
        await self._press("label-meeting_files")
        await self._send_spreadsheet(content.programme_title, content.programme_header, rows)
        await self._press("form-send-meeting")
        await self._press_as_voters(RSVPS)
        items = await self._list_items(await self._find_latest_meeting_id())
        for material in content.item_materials:
            await self._open(EditRecord.of(items[material.item_number - 1]))
            await self._send_spreadsheet(material.title, material.table[0], material.table[1:])
            await self._press("record-save-silently")
        await self._open(callbacks.NewMotion(items[2].id))
        await self._say(content.agenda_motion)

    async def open_legal_form_ballot(self) -> None:
        """Send the ballot that a visitor can vote in; ten participants already have."""
        await self._open(NewLegalFormBallot())
        await self._press("body-assembly", *LEGAL_FORM_VOTES, "form-complete")
        await self._set_deadline(self.dates.ballot_end)
        await self._press("label-absentee_covering_text")
        await self._say(self._content.legal_form_covering_text)
        await self._press("absentee-start-choice")
        await self._press_as_voters(LEGAL_FORM_VOTES)

    async def hold_anonymous_poll(self) -> None:
        """Ask an opinion anonymously and close the poll, so that it shows its totals."""
        options = self._content.anonymous_poll.splitlines()[1:]
        await self._say(f"/poll {self._content.anonymous_poll}")
        await self._press("poll-kind-opinion", "body-assembly", "poll-anonymity-anonymous")
        await self._press("form-send-poll")
        choices = [options[position] for position in ANONYMOUS_ANSWERS]
        await self.driver.all_press(dict(zip(self._user_ids(VOTERS), choices, strict=False)))
        await self._press("poll-close", "poll-close")

    async def send_date_poll(self) -> None:
        """Send a poll on three working days; the second would reach a quorum."""
        driver = self.driver
        calendar = driver.app.context.calendar
        assembly_day = self.dates.second_assembly
        days = [calendar.add_working_days(assembly_day, offset) for offset in (3, 4, 5)]
        options = [f"{day:%d.%m.%Y} 11:00" for day in days]
        await self._say("\n".join([f"/poll {self._content.date_poll}", *options]))
        await self._press("poll-kind-date", "body-assembly")
        await self._set_deadline(assembly_day, "label-poll_until")
        await self._press("form-send-poll")
        for user_id, positions in zip(self._user_ids(VOTERS), POLL_ANSWERS, strict=False):
            labels = driver.labels(user_id)
            await driver.presses(user_id, *(labels[position] for position in positions))

    async def _press_as_voters(self, counts_by_key: Mapping[str, int]) -> None:
        """Have the first voters press the buttons with these locale keys, so many for each."""
        labels = []
        for key, count in counts_by_key.items():
            labels += [button_label(self.driver, key)] * count
        await self.driver.all_press(dict(zip(self._user_ids(VOTERS), labels, strict=False)))

    # Bodies and their meetings

    async def _add_body(self, name: str, member_ids: Sequence[str]) -> None:
        await self._open(NewBody())
        await self._say(name, *self._names(member_ids))
        if member_ids:
            await self._press("form-complete")
        else:
            await self._press("pick-none")
        await self._press("label-body_notice_days")
        await self._say(str(SMALL_BODY_NOTICE.days))
        await self._press("form-send-body")

    async def _call_meeting(
        self, meeting: DemoMeeting, day: date, chair: str, body: str = ""
    ) -> int:
        """Call a meeting of the body with this name, or of the assembly; return its id."""
        agenda = [f"{item.title} — {item.speaker} — {item.minutes}" for item in meeting.items]
        bodies = await self.driver.app.database.read(lambda store: store.bodies.list_all())
        ids = {each.name: each.id for each in bodies}
        await self._open(callbacks.CallMeeting(ids[body or None]))
        await self._fill_meeting_form(meeting.title, day, [meeting.place], agenda, chair)
        await self._press("form-send-meeting")
        return await self._find_latest_meeting_id()

    async def _fill_meeting_form(
        self, title: str, day: date, where: Sequence[str], agenda: Sequence[str], chair: str
    ) -> None:
        """Answer the open form. `where` is the place, and the link if there is one."""
        await self._say(title, f"{day:%d.%m.%Y} {MORNING:%H:%M}")
        await self._press("meeting-mode-both" if MEETING_LINK in where else "meeting-mode-hall")
        await self._say(*where, "\n".join(agenda))
        if button_label(self.driver, ADVISORY) in self.driver.labels(self.secretary):
            await self._press(ADVISORY)
        await self._press("label-meeting_chair")
        await self._say(self.representatives[chair])

    async def _hold_meeting(
        self, meeting_id: int, meeting: DemoMeeting, present: Sequence[str]
    ) -> None:
        """Go through the agenda and issue the minutes. The first of those present chairs it."""
        await self._open(callbacks.TickAttendance(meeting_id))
        await self._say("\n".join(self._names(present)))
        await self._press("form-complete")
        items = await self._list_items(meeting_id)
        for item, script in zip(items, meeting.items, strict=True):
            await self._open(callbacks.ShowAgendaItem(item.id))
            if item.number > 1:
                await self._press("item-go-here")
            await self._take_item(item, script)
            self.clock.advance(timedelta(minutes=script.minutes))
        await self._open(callbacks.IssueMinutes(meeting_id))
        await self._say(self.representatives[present[0]])
        if button_label(self.driver, "form-skip") in self.driver.labels(self.secretary):
            ended_at = self.clock.now().astimezone(self.driver.app.context.zone)
            await self._say(f"{ended_at:%H:%M}")
        await self._press("form-send-minutes_issue")
        await self.driver.presses_keys(self._user_ids(present)[0], "minutes-sign")

    async def _take_item(self, item: AgendaItem, script: DemoItem) -> None:
        """Type an item's notes, and hold its vote and give its action items if it has any."""
        notes = {
            "label-item_heard": script.heard,
            "label-item_spoke": "\n".join(script.spoke),
            "label-item_decided": script.decided,
        }
        for label_key, text in notes.items():
            if text:
                await self._say(f"{button_label(self.driver, label_key)}: {text}")
        if script.motion:
            await self._count_hands(item, script)
        if script.election:
            await self._elect_council(item, script.election)
        if script.actions:
            due = f"{self.dates.second_assembly:%d.%m.%Y}"
            actions = zip(self._names(script.actions), script.actions.values(), strict=True)
            await self._open(callbacks.NewActionItems(item.id))
            await self._say("\n".join(f"{name} — {text} — {due}" for name, text in actions))

    async def _count_hands(self, item: AgendaItem, script: DemoItem) -> None:
        await self._press("item-add-vote", "ballot-kind-motion")
        await self._say(script.motion)
        if not (script.against or script.abstaining):
            await self._press("hall-unanimously")
            return
        ballot = (await self._list_ballots(item.meeting_id))[-1]
        for mark, ids in ((AGAINST, script.against), (ABSTAIN, script.abstaining)):
            for voter in await self._find_organisation_ids(ids):
                await self._open(EnterHand(ballot.id, voter, is_ticked=1, mark=mark))
        await self._open(EnterOtherHands(ballot.id, FOR))
        if script.dissent:
            user_id = self._user_ids(script.against)[0]
            await self.driver.says(user_id, "/menu")
            await self.driver.all_trigger({user_id: callbacks.AddDissent(ballot.id, acting_for=0)})
            await self.driver.says(user_id, script.dissent)
            await self.driver.presses_keys(user_id, "form-send-dissent")

    async def _elect_council(self, item: AgendaItem, question: str) -> None:
        """Hold a secret election, in which those present vote on their telephones."""
        await self._open(callbacks.NewBallot(item.id))
        await self._say(question)
        await self._press("ballot-kind-election", "ballot-elects-organisations")
        await self._say(self._content.council, str(len(COUNCIL)))
        await self._say("\n".join(self._names(CANDIDATES)))
        await self._press("form-complete", "ballot-secret-by-phone")
        await self._press("form-send-ballot", "hall-vote")
        ballot = (await self._list_ballots(item.meeting_id))[-1]
        candidate_ids = await self._find_organisation_ids(CANDIDATES)
        choices = []
        for positions in COUNCIL_MARKS:
            option_keys = [str(candidate_ids[position]) for position in positions]
            choices.append(choice_from_keys(ballot, option_keys))
        await self._cast_votes(ballot, islice(cycle(choices), len(VOTERS)))
        await self._open(CloseInHall(ballot.id))

    # Absentee votes

    async def _send_absentee_vote(self) -> None:
        """Send a motion and a ranking together. A quorum votes, so they need no signature."""
        await self._open(callbacks.NewAbsenteeVote())
        await self._press("ballot-kind-motion", "body-assembly")
        await self._say(self._content.absentee_motion)
        await self._press("label-absentee_opens_at")
        await self._say(f"{self.dates.first_assembly:%d.%m.%Y} 17:00")
        await self._set_deadline(self.dates.council)
        await self.driver.presses(self.secretary, self.driver.labels(self.secretary)[0])
        await self._press("absentee-add-question", "ballot-kind-choice")
        await self._say("\n".join(self._content.absentee_ranking))
        await self._press("label-ballot_kind", "ballot-kind-ranking")
        await self._press("form-send-absentee_question", "absentee-send-now")
        motion, ranking = await self._list_ballots(await self._find_latest_meeting_id())
        await self._cast_votes(motion, MOTION_VOTES)
        await self._cast_votes(ranking, RANKINGS)

    async def _set_deadline(self, day: date, field: str = "label-absentee_open_until") -> None:
        await self._press(field)
        await self._say(f"{day:%d.%m.%Y} {CLOSING_TIME:%H:%M}")

    async def _cast_votes(self, ballot: Ballot, choices: Iterable[str]) -> None:
        """Confirm the votes without ticking each option first, which would slow the first start."""
        votes = {}
        for user_id, choice in zip(self._user_ids(VOTERS), choices, strict=False):
            votes[user_id] = callbacks.CastVote(ballot.id, acting_for=0, version=0, choice=choice)
        await self.driver.all_trigger(votes)

    # The secretary's chat, and what it refers to

    @property
    def _content(self) -> DemoContent:
        return load_content(self.driver.language)

    async def _open(self, callback: Callback) -> None:
        await self.driver.all_trigger({self.secretary: callback})

    async def _say(self, *texts: str) -> None:
        await self.driver.says(self.secretary, *texts)

    async def _send_spreadsheet(
        self, title: str, header: tuple[str, ...], rows: tuple[tuple[str, ...], ...]
    ) -> None:
        content = render_xlsx(Table(title, header, rows, created_at=self.clock.now()))
        await self.driver.sends_file(self.secretary, f"{title}.xlsx", content, mime=XLSX_MIME)

    async def _press(self, *keys: str) -> None:
        await self.driver.presses_keys(self.secretary, *keys)

    def _user_ids(self, participant_ids: Iterable[str]) -> list[int]:
        return [self.telegram_ids[participant_id] for participant_id in participant_ids]

    def _names(self, participant_ids: Iterable[str]) -> list[str]:
        return [self.short_names[participant_id] for participant_id in participant_ids]

    async def _find_organisation_ids(self, participant_ids: Iterable[str]) -> list[int]:
        members = await self.driver.app.database.read(
            lambda store: store.bodies.list_members(ASSEMBLY_ID)
        )
        ids = {member.name: member.organisation_id for member in members}
        return [ids[name] for name in self._names(participant_ids)]

    async def _find_latest_meeting_id(self) -> int:
        """Return the id of the meeting or absentee vote that was created last."""

        def find(store: Store) -> int:
            meetings = store.meetings.list_all(is_remote=False)
            absentee_votes = store.meetings.list_all(is_remote=True)
            return max(meeting.id for meeting in meetings + absentee_votes)

        return await self.driver.app.database.read(find)

    async def _list_items(self, meeting_id: int) -> list[AgendaItem]:
        return await self.driver.app.database.read(lambda store: store.agenda.list_for(meeting_id))

    async def _list_ballots(self, meeting_id: int) -> list[Ballot]:
        return await self.driver.app.database.read(
            lambda store: store.ballots.list_for_meeting(meeting_id)
        )
