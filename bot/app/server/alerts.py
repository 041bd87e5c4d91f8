"""Tells the operator of a cluster's problems, and the organisers of those that affect members."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from datetime import datetime, timedelta
from functools import partial
from zoneinfo import ZoneInfo

import structlog

from bot.app.admin.operator_messages import send_to_operator
from bot.app.composition import App
from bot.app.server.health import STANDBY, STARTING, ProblemSource, cluster_down
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.features.home import status
from bot.framework.i18n import Language, Translator
from bot.framework.problems import Problem
from bot.framework.request import Context
from bot.framework.screen import Screen
from bot.lib.address import EMAIL, Address
from bot.lib.threads import wait_for_event
from bot.runtime.clock import make_clock
from bot.runtime.delivery.channel import DeliveryError
from bot.runtime.workers.base import Worker
from storage.database import DatabaseUnavailableError
from storage.store import Store

ALERT_AFTER = timedelta(minutes=10)
REPEAT_AFTER = timedelta(days=1)
RETRY_AFTER = timedelta(minutes=1)
CHECK_INTERVAL_SECONDS = 2.0
OVER_AFTER_SECONDS = 5.0
"""For how long an incident's problems must be gone, so that a flapping one counts as one."""
OVER_AFTER_START_SECONDS = 25.0
"""The same after a start, when the checks need up to a mail server's time-out to find a problem."""

STATE_FILE = "incidents.json"
STATE_FILE_BYTES = 16 * 1024
"""The file is padded to this size and overwritten in place, which works on a full disk."""

_DATABASE_CODES = ("database-unusable", "database-blocked", "cluster-down")
_STORAGE_CODES = ("disk-full", "folder-unwritable", *_DATABASE_CODES)
_BACKUP_CODES = ("backup-failed", "backup-overdue", "backup-missing")
_CAUSES = {
    "database-unusable": _DATABASE_CODES,
    "database-blocked": _STORAGE_CODES,
    "cluster-down": _STORAGE_CODES,
    "backup-failed": (*_STORAGE_CODES, *_BACKUP_CODES),
    "backup-overdue": (*_STORAGE_CODES, *_BACKUP_CODES),
    "backup-missing": (*_STORAGE_CODES, *_BACKUP_CODES),
    "worker-stuck": _STORAGE_CODES,
    "jobs-late": _STORAGE_CODES,
    "worker-failing": (*_STORAGE_CODES, *_BACKUP_CODES),
    "messages-late": (*_STORAGE_CODES, "telegram-down", "email-down"),
    "downloads-late": (*_STORAGE_CODES, "telegram-down"),
    "mailbox-down": ("email-down",),
    "operator-missing": ("no-organiser",),
}
"""The problems that can cause each problem, the root cause first.

A problem joins the incident of its cause, so a full disk makes one alert and not five.
"""

log = structlog.get_logger("veche.alerts")


@dataclass
class Incident:
    """A problem and its consequences, from when the first was seen until the last is gone.

    The field names are stored in STATE_FILE.
    """

    since: datetime
    summary: str = ""
    """The first sentence of the latest description, for the message that it is over."""
    effect: str = ""
    """The code of a problem that members could notice, or "". It stays once the incident is due.

    Otherwise messages that are still late after an outage would name it in the notice of its end.
    """
    is_due: bool = False
    """Whether it has lasted ALERT_AFTER."""
    told_at: datetime | None = None
    """When the latest message about it reached the operator."""
    told: list[str] = field(default_factory=list)
    """The operator's contacts that a message about it has reached."""
    is_staff_told: bool = False


class ProblemAlerts(Worker):
    """Sends one message for an incident after ten minutes, then daily, and one when it is over.

    The operator's messages need neither the database nor the outbox. Open incidents are kept in
    the data folder, since a restart is often the remedy, and a failing start may repeat for days.
    """

    name = "alerts"

    def __init__(
        self,
        settings: Settings,
        list_problems: ProblemSource,
        find_app: Callable[[], App | None],
        *,
        now: Callable[[], datetime],
    ) -> None:
        """Load the open incidents. `find_app` returns None unless this process has the cluster."""
        super().__init__()
        self._settings = settings
        self._list_problems = list_problems
        self._find_app = find_app
        self._now = now
        self._path = settings.data_dir / STATE_FILE
        self._cluster_name = settings.cluster_name
        self._language = Language(settings.default_language)
        self._incidents: dict[str, Incident] = {}
        self._load()
        self._open_until = dict.fromkeys(self._incidents, _deadline_in(OVER_AFTER_START_SECONDS))
        self._failed_at: dict[tuple[str, str], datetime] = {}

    async def _wait_for_work(self) -> None:
        await wait_for_event(self._wakeup, CHECK_INTERVAL_SECONDS)

    async def _run_once(self) -> None:
        await self.check()

    async def check(self) -> None:
        """Compare the current problems with the open incidents, and send what is due."""
        problems = [problem for problem in self._list_problems() if problem != STANDBY]
        app = self._find_app()
        if app:
            self._cluster_name = app.context.cluster_name
            self._language = app.context.default_language
        elif problems:  # other incidents cannot be seen to end while the cluster is not served
            deadline = _deadline_in(OVER_AFTER_START_SECONDS)
            self._open_until = dict.fromkeys(self._incidents, deadline)
        if any(problem.code in _DATABASE_CODES for problem in problems):
            app = None  # notices to staff could not be queued
        problems = [problem for problem in problems if problem != STARTING]
        groups = _group_by_incident(problems, self._incidents)
        for code, group in groups.items():
            await self._update_incident(code, group, app)
        for code in self._incidents.keys() - groups.keys():
            if time.monotonic() >= self._open_until[code]:
                await self._end_incident(code, app)
        self._save()

    async def _update_incident(
        self, code: str, problems: Sequence[Problem], app: App | None
    ) -> None:
        """Open or prolong an incident, and send the messages about it that are due."""
        now = self._now()
        incident = self._incidents.setdefault(code, Incident(now))
        incident.since = min(incident.since, now)  # the clock may have been put back
        self._open_until[code] = max(
            self._open_until.get(code, 0), _deadline_in(OVER_AFTER_SECONDS)
        )
        effects = [each.code for each in problems if each.code in status.NOTICED_BY_MEMBERS]
        if effects and not (incident.effect and incident.is_due):
            incident.effect = effects[0]
        if now - incident.since >= ALERT_AFTER:
            incident.is_due = True
        if not incident.is_due:
            return
        if incident.told_at is None or abs(now - incident.told_at) >= REPEAT_AFTER:
            lines = [problem.describe(self._language) for problem in problems]
            incident.summary = lines[0].partition(". ")[0].rstrip(".")
            reached = await self._tell_operator(code, "alert-open", "\n\n".join(lines))
            if reached:
                incident.told_at = now
                incident.told = sorted({*incident.told, *reached})
        if incident.effect and not incident.is_staff_told and app:
            notice = status.problem_notice(incident.effect, incident.since)
            incident.is_staff_told = await self._tell_staff(app, code, "open", notice)

    async def _end_incident(self, code: str, app: App | None) -> None:
        """Say that an incident is over, and forget it once the operator has been reached.

        If no channel worked meanwhile, this is the first that anybody hears of the incident.
        """
        incident = self._incidents[code]
        if incident.is_due:
            if incident.effect and app:
                notice = status.recovery_notice(incident.effect, incident.since)
                await self._tell_staff(app, code, "over", notice)
            reached = await self._tell_operator(code, "alert-over", incident.summary)
            is_too_old_to_retry = self._now() - incident.since > 2 * REPEAT_AFTER
            if self._settings.operator_contact and not (reached or is_too_old_to_retry):
                return
        del self._incidents[code]
        del self._open_until[code]

    async def _tell_operator(self, code: str, key: str, details: str) -> list[str]:
        """Send the alert with the text `key`, and return the contacts that it has reached.

        If it has reached none, calls do nothing for the next RETRY_AFTER.
        """
        incident = self._incidents[code]
        now = self._now()
        failed_at = self._failed_at.get((code, key))
        if failed_at and abs(now - failed_at) < RETRY_AFTER:
            return []
        translate = Translator(ZoneInfo("UTC")).for_language(self._language)
        cluster = self._cluster_name
        subject = translate(key, cluster=cluster, code=code)
        since = translate("alert-since", since=f"{incident.since:%Y-%m-%d %H:%M} UTC")
        contacts = self._settings.operator_contact
        if key == "alert-over":
            contacts = self._list_alerted_contacts(incident) or contacts
        reached = []
        for contact in contacts:
            if contact.channel == EMAIL and self._is_email_down():
                continue
            try:
                await send_to_operator(
                    self._settings,
                    contact,
                    subject,
                    f"{details}\n\n{since}",
                    cluster=cluster,
                    language=self._language,
                )
            except DeliveryError as error:
                log.warning("an alert was not sent", channel=contact.channel, reason=str(error))
            else:
                reached.append(contact.value)
        if reached:
            log.info("an alert was sent", alert=subject)
            self._failed_at.pop((code, key), None)
        else:
            self._failed_at[code, key] = now
        return reached

    def _is_email_down(self) -> bool:
        """Return whether the bot is sparing the mail server, which an alert must do too."""
        app = self._find_app()
        return bool(app and app.smtp_client and app.smtp_client.find_outage())

    def _list_alerted_contacts(self, incident: Incident) -> tuple[Address, ...]:
        contacts = self._settings.operator_contact
        return tuple(contact for contact in contacts if contact.value in incident.told)

    async def _tell_staff(self, app: App, code: str, state: str, notice: Screen) -> bool:
        """Queue a notice, except for those who were told as the operator; False if that fails."""
        incident = self._incidents[code]
        alerted = self._list_alerted_contacts(incident)
        key = f"{code} {incident.since.isoformat()} {state}"
        # By email, "Emails are not being sent" would arrive only when it is no longer true.
        needs_chat = state == "open" and incident.effect == "email-down"

        def queue(store: Store) -> None:
            context = Context(self._now(), store, app.context)
            status.notify_staff(context, notice, key, alerted, needs_chat=needs_chat)

        try:
            await app.database.transaction(queue)
        except DatabaseUnavailableError:
            return False
        return True

    def _load(self) -> None:
        with suppress(OSError, ValueError, LookupError, TypeError):
            state = json.loads(self._path.read_bytes())
            self._language = Language(state["language"])
            self._cluster_name = state["cluster"]
            for code, fields in state["incidents"].items():
                for name in ("since", "told_at"):
                    if fields[name]:
                        fields[name] = datetime.fromisoformat(fields[name])
                self._incidents[code] = Incident(**fields)

    def _save(self) -> None:
        """Write the incidents that are due to STATE_FILE.

        An incident of the database is saved before it is due, because it may end the process.
        """
        incidents = {}
        for code, incident in self._incidents.items():
            if incident.is_due or code in _DATABASE_CODES:
                incidents[code] = asdict(incident)
        state = {"cluster": self._cluster_name, "language": self._language, "incidents": incidents}
        state_json = json.dumps(state, ensure_ascii=False, default=str)
        content = state_json.encode().ljust(STATE_FILE_BYTES)
        with suppress(OSError):
            if not self._path.exists():  # a cluster that has never started has no folder yet
                self._path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
                self._path.touch(mode=0o600)
            if self._path.read_bytes() != content:
                with self._path.open("r+b") as file:
                    file.write(content)
                    file.truncate()


async def report_failed_start(settings: Settings, error: FatalError) -> None:
    """Record an error that ends the process as an incident.

    If a service manager keeps restarting the process for ALERT_AFTER, the operator is told.
    """
    problems = [cluster_down(str(error))]
    now = make_clock(settings.test_clock_file)
    alerts = ProblemAlerts(settings, list_problems=lambda: problems, find_app=lambda: None, now=now)
    await alerts.check()


def _deadline_in(seconds: float) -> float:
    return time.monotonic() + seconds


def _group_by_incident(
    problems: Sequence[Problem], open_codes: Collection[str]
) -> dict[str, list[Problem]]:
    """Return the problems by the code of their incident, each cause before its consequences."""
    present_codes = {problem.code for problem in problems}
    groups: dict[str, list[Problem]] = {}
    for problem in problems:
        code = _find_incident_code(problem, open_codes, present_codes)
        groups.setdefault(code, []).append(problem)
    for code, group in groups.items():
        group.sort(key=partial(_is_consequence, code))
    return groups


def _find_incident_code(
    problem: Problem, open_codes: Collection[str], present_codes: Collection[str]
) -> str:
    """Return the code of a cause that has an open incident or else is present, or else its own."""
    causes = _CAUSES.get(problem.code, ())
    for codes in (open_codes, present_codes):
        for cause in causes:
            if cause in codes:
                return cause
    return problem.code


def _is_consequence(code: str, problem: Problem) -> bool:
    return problem.code != code
