"""Walks the everyday flows in the demo's chat, and keeps each screen as Telegram has it."""

from __future__ import annotations

from copy import deepcopy
from datetime import timedelta
from unittest.mock import patch

from bot.features.assembly import callbacks
from bot.features.assembly.models import ASSEMBLY_ID, BallotKind, Procedure
from bot.features.meetings.callbacks import ShowNextMeeting
from bot.framework.callbacks import Callback, LongJob, StartLongJob
from bot.framework.records.callbacks import EditRecord
from bot.runtime.inbound.router import Router
from bot.sandbox.demo.cluster import NEWCOMER, ORGANISERS, REPRESENTATIVE_ID_BASE, load_participants
from bot.sandbox.demo.content import load_content
from bot.sandbox.telegram.models import Message
from tests.support.steps import assembly as steps
from tests.support.world import World

DATE_POLL_ID = 2
STAFF = ORGANISERS[0]
MEMBER = REPRESENTATIVE_ID_BASE + 20
CHAIR = REPRESENTATIVE_ID_BASE + 1
_ANNOUNCEMENT_TEXTS = {
    "ru": (
        "Готовим досье кластера для министерства. "
        "Просим сообщить выручку и численность сотрудников за прошлый год."
    ),
    "en": (
        "We are preparing the cluster’s dossier for the ministry. "
        "Please give us your revenue and headcount for last year."
    ),
}


class ChatFlows:
    def __init__(self, world: World) -> None:
        self._world = world
        self._content = load_content(world.language)
        self._announcement = (
            f"{self._content.programme_title}\n{_ANNOUNCEMENT_TEXTS[world.language]}"
        )
        self._screens: dict[str, Message] = {}

    async def walk(self) -> dict[str, Message]:
        """Return the screens by name."""
        await self._open_menus()
        await self._join()
        await self._announce_and_ask()
        await self._reach_a_milestone()
        await self._vote()
        await self._call_a_meeting()
        await self._hold_the_meeting()
        await self._pass_the_deadlines()
        await self._change_plans()
        await self._announce_at_night()
        return self._screens

    def _keep(self, name: str, person: int, position: int = -1) -> None:
        message_id = self._world.messages(person)[position]["message_id"]
        self._screens[name] = deepcopy(self._world.telegram.data.messages[message_id])

    def _keep_notice(self, name: str, person: int, key: str, **values: object) -> None:
        notice = self._world.find_messages(person, key, **values)[-1]
        self._keep(name, person, self._world.messages(person).index(notice))

    async def _wait(self, **delta: float) -> None:
        self._world.clock.tick(**delta)
        await self._world.settle()

    async def _say(self, name: str, person: int, *texts: str) -> None:
        await self._world.says(person, *texts)
        self._keep(name, person)

    async def _press(self, name: str, person: int, *keys: str) -> None:
        await self._world.presses_keys(person, *keys)
        self._keep(name, person)

    async def _press_at(self, name: str, person: int, row: int, column: int = 0) -> None:
        await self._world.presses(person, self._world.keyboard(person)[row][column])
        self._keep(name, person)

    async def _from_menu(self, name: str, person: int, *keys: str) -> None:
        await self._world.says(person, "/menu")
        await self._press(name, person, *keys)

    async def _open(self, name: str, person: int, callback: Callback) -> None:
        await self._world.says(person, "/menu")
        await self._world.all_trigger({person: callback})
        self._keep(name, person)

    async def _find_last_id(self, rows: str) -> int:
        [(last_id,)] = await self._world.rows(f"SELECT max(id) FROM {rows}")
        return last_id

    async def _open_menus(self) -> None:
        for role, person in (("member", MEMBER), ("organiser", STAFF)):
            await self._say(f"menu-{role}", person, "/menu")
            await self._press(f"tasks-{role}", person, "menu-tasks")
        await self._from_menu("register", MEMBER, "menu-participants")
        await self._press_at("organisation", MEMBER, 0, 1)
        await self._say("typed-sentence", MEMBER, "/menu", self._content.group_talk[0])
        await self._press("typed-sent", MEMBER, "inbox-send")
        edit_rules = self._world.app.context.renderer.codec.encode(EditRecord(ASSEMBLY_ID, "body"))
        await self._open("on-the-website", STAFF, StartLongJob(LongJob.RULES, edit_rules))
        with patch.object(Router, "route", side_effect=RuntimeError):
            await self._say("error", MEMBER, "/menu")

    async def _join(self) -> None:
        await self._say("start", NEWCOMER, "/start")
        await self._press("newcomer", NEWCOMER, "consent-agree")
        await self._press("apply-1", NEWCOMER, "newcomer-apply")
        await self._say("apply-1-refused", NEWCOMER, "549900011")
        await self._say("apply-2", NEWCOMER, "7707083893")
        await self._say("apply-3", NEWCOMER, self._content.sample_organisation)
        await self._press("apply-4", NEWCOMER, "cluster-role-core_manufacturer")
        await self._say("apply-5", NEWCOMER, "Lydia Grove, director")
        await self._say("apply-review", NEWCOMER, "+7 383 000-00-99")
        await self._press("apply-edit", NEWCOMER, "form-correct-rest")
        await self._press("apply-sent", NEWCOMER, "form-complete", "form-send-application")
        self._keep("application", STAFF)
        welcome_position = len(self._world.messages(NEWCOMER))
        await self._press("application-accepted", STAFF, "application-accept")
        self._keep("welcome", NEWCOMER, welcome_position)

    async def _announce_and_ask(self) -> None:
        await self._from_menu("announce-write", STAFF, "shortcut-announce")
        await self._say("announce-review", STAFF, self._announcement)
        await self._press("announce-card", STAFF, "send-now")
        self._keep("announcement", MEMBER)
        await self._open("poll", MEMBER, callbacks.ShowPoll(await self._find_last_id("polls")))
        await self._press_at("poll-answered", MEMBER, 1)
        await self._from_menu("vote-kind", STAFF, "absentee-new")
        options = "\n".join(self._content.agenda)
        await self._press("poll-body", STAFF, "ballot-kind-opinion_poll")
        await self._press("poll-question", STAFF, "body-assembly")
        await self._say("poll-names", STAFF, self._content.meeting_title, options)
        await self._press("poll-review", STAFF, "poll-anonymity-named")
        await self._press("poll-card", STAFF, "form-send-poll")
        await self._press_at("long-options", MEMBER, 0, 1)

    async def _reach_a_milestone(self) -> None:
        self._keep_notice("milestone-late", CHAIR, "news-was-due", day=...)
        await self._from_menu("road-map", MEMBER, "menu-roadmap")
        await self._from_menu("milestone-pick", STAFF, "shortcut-milestone")
        await self._press_at("milestone-card", STAFF, 0)
        await self._press("milestone-delete", STAFF, "record-delete")
        await self._press("milestone-result", STAFF, "confirm-keep", "action-done")
        await self._press_at("milestone-review", STAFF, 0)
        await self._press("milestone-marked", STAFF, "form-send-milestone_result")
        await self._world.presses_keys(STAFF, "action-tell-now")
        self._keep("milestone-reached", MEMBER)

    async def _vote(self) -> None:
        ballot_id = await self._find_last_id("ballots WHERE opened_at IS NOT NULL")
        await self._open("ballot-card", STAFF, callbacks.ShowBallot(ballot_id))
        await self._press("not-answered", STAFF, "call-list-button")
        await self._press("reminded", STAFF, "reminder-button")
        self._keep("ballot-reminder", MEMBER)
        await self._open("ballot", MEMBER, callbacks.ShowBallot(ballot_id))
        await self._press("ballot-voted", MEMBER, "guide-option-association")
        await self._press_at("ballot-compare", MEMBER, -2)
        await self._from_menu("vote-body", STAFF, "absentee-new", "ballot-kind-motion")
        await self._press("ballot-write", STAFF, "body-assembly")
        await self._say("ballot-review", STAFF, self._content.agenda_motion)
        await self._press_at("motion-card", STAFF, 0)
        self._keep("motion", MEMBER)
        await self._press("motion-voted", MEMBER, "ballot-choice-for")

        secret = await steps.add_ballot(
            self._world,
            await steps.add_meeting(self._world, is_remote=True),
            self._content.agenda_motion,
            kind=BallotKind.CHOICE,
            procedure=Procedure.SECRET,
            options=steps.options(self._content.council, self._content.sample_organisation),
        )
        await self._open("secret", MEMBER, callbacks.ShowBallot(secret.id))
        await self._press_at("secret-confirm", MEMBER, 0)
        await self._press("secret-receipt", MEMBER, "ballot-confirm")
        self._keep("secret-cast", MEMBER, -2)
        closed_id = await self._find_last_id("ballots WHERE closed_at IS NOT NULL")
        await self._open("ballot-closed", CHAIR, callbacks.ShowBallot(closed_id))

    async def _call_a_meeting(self) -> None:
        content = self._content
        day = self._world.clock.now() + timedelta(days=1)
        await self._from_menu("meeting-body", STAFF, "shortcut-meeting")
        await self._press("meeting-title", STAFF, "body-assembly")
        await self._say("meeting-when", STAFF, content.meeting_title)
        await self._say("meeting-hour", STAFF, f"{day:%d.%m.%Y}")
        await self._say("meeting-format", STAFF, "10:00")
        await self._press("meeting-place", STAFF, "meeting-mode-hall")
        answers = (content.meeting_place, "\n".join(content.agenda))
        await self._say("meeting-review", STAFF, *answers)
        await self._press("meeting-card", STAFF, "form-send-meeting")
        self._keep("invitation", MEMBER)
        await self._press("invitation-answered", MEMBER, "rsvp-coming")
        others = [REPRESENTATIVE_ID_BASE + number for number in (*range(1, 8), 10, 13, 14, 15)]
        await self._world.all_press_keys(others, "rsvp-coming")

    async def _hold_the_meeting(self) -> None:
        await self._wait(days=1)
        # The milestone's owner is an observer, so staff are told instead.
        self._keep_notice("milestone-soon", STAFF, "news-due-soon", day=...)
        meeting_id = await self._find_last_id("meetings")
        await self._open("meeting-day", STAFF, callbacks.ShowMeeting(meeting_id))
        await self._press_at("check-in", STAFF, 0)
        await self._press_at("check-in-marked", STAFF, -2)
        await self._press("agenda-item", STAFF, "item-run")
        await self._open(
            "motion-write", STAFF, callbacks.NewMotion(await self._find_last_id("agenda_items"))
        )
        await self._say("hands", STAFF, self._content.agenda_motion)
        await self._world.presses_keys(STAFF, "hall-mark-hands")
        await self._world.presses(STAFF, self._world.labels(STAFF)[0])
        await self._press("hands-marking", STAFF, "hall-segment-against")
        await self._press_at("hands-result", STAFF, -2)
        await self._press_at("minutes-chair", STAFF, 0)
        names = {member.person: member.name for member in load_participants(self._world.language)}
        await self._say("minutes-review", STAFF, names[CHAIR])
        await self._press("minutes-issued", STAFF, "form-send-minutes_issue")
        self._keep_notice("sign", CHAIR, "minutes-please-sign", number=...)
        await self._open("signed", CHAIR, callbacks.ShowMinutes(1))

    async def _pass_the_deadlines(self) -> None:
        await self._open("date-poll-card", STAFF, callbacks.ShowPoll(DATE_POLL_ID))
        await self._world.presses_keys(STAFF, "poll-close")
        self._keep_notice("poll-result", MEMBER, "poll-best-date", day=...)
        await self._open("meeting", MEMBER, ShowNextMeeting())
        await self._world.presses_keys(MEMBER, "rsvp-coming")
        await self._wait(days=8, hours=6)
        self._keep_notice("meeting-reminder", MEMBER, "meeting-see-you", on=...)
        self._keep_notice("ballot-result", MEMBER, "ballot-verdict-advisory-adopted")

    async def _change_plans(self) -> None:
        await self._open("meeting-eve", STAFF, ShowNextMeeting())
        await self._press("meeting-edit", STAFF, "record-edit")
        await self._world.presses_keys(STAFF, "label-meeting_start")
        day = self._world.clock.now() + timedelta(days=7)
        await self._world.says(STAFF, f"{day:%d.%m.%Y} 15:00")
        await self._world.presses_keys(STAFF, "record-save")
        await self._wait(hours=6)
        self._keep_notice("meeting-moved", MEMBER, "meeting-moved", to=...)
        await self._world.presses_keys(MEMBER, "rsvp-coming")
        await self._world.presses_keys(STAFF, "meeting-cancel")
        await self._say("meeting-cancel", STAFF, self._content.group_talk[0])
        await self._world.presses_keys(STAFF, "meeting-cancel-yes")
        self._keep("meeting-cancelled", MEMBER)

    async def _announce_at_night(self) -> None:
        await self._world.says(STAFF, "/menu")
        await self._world.presses_keys(STAFF, "shortcut-announce")
        await self._say("announce-review-night", STAFF, self._announcement)
        await self._world.presses_keys(STAFF, "label-announcement_confirm", "send-now")
        self._keep("announcement-confirm", MEMBER)
        await self._press("announcement-confirmed", MEMBER, "announcement-acknowledge")
