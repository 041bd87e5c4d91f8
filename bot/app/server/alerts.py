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
from bot.app.server.health import STARTING, ProblemSource, cluster_down
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.features.home import status
from bot.framework.i18n import Language, Translator
from bot.framework.problems import Problem
from bot.framework.request import Context
from bot.framework.screen import Screen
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
"""After a start, the checks need up to a mail server's time-out to find a problem again."""

STATE_FILE = "incidents.json"
STATE_FILE_BYTES = 16 * 1024
"""The file is padded to this size and overwritten in place, which works on a full disk."""

_DATABASE = ("database-unusable", "database-blocked", "cluster-down")
_STORAGE = ("disk-full", "folder-unwritable", *_DATABASE)
_BACKUPS = ("backup-failed", "backup-overdue", "backup-missing")
_CAUSES = {
    "database-unusable": _DATABASE,
    **dict.fromkeys(("database-blocked", "cluster-down"), _STORAGE),
    **dict.fromkeys(_BACKUPS, (*_STORAGE, *_BACKUPS)),
    **dict.fromkeys(("worker-stuck", "jobs-late"), _STORAGE),
    "worker-failing": (*_STORAGE, *_BACKUPS),
    "messages-late": (*_STORAGE, "telegram-down", "email-down"),
    "mailbox-down": ("email-down",),
    "operator-missing": ("no-organiser",),
}
"""The problems that explain a problem, the deepest first. It belongs to their incident."""

log = structlog.get_logger("veche.alerts")


@dataclass
class Incident:
    """A problem and its consequences, from when the first was seen until the last is gone."""

    since: datetime
    summary: str = ""
    """The first sentence of the latest description, for the message that it is over."""
    effect: str = ""
    """The code of the latest of its problems that members could notice; "" if there was none."""
    is_due: bool = False
    """Whether it has lasted ALERT_AFTER."""
    told_at: datetime | None = None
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
        """`find_app` returns None while this process does not serve the cluster."""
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
        self._open_until = dict.fromkeys(self._incidents, _after(OVER_AFTER_START_SECONDS))
        self._failed_at: dict[tuple[str, str], datetime] = {}

    async def _wait_for_work(self) -> None:
        await wait_for_event(self._wakeup, CHECK_INTERVAL_SECONDS)

    async def _run_once(self) -> None:
        await self.check()

    async def check(self) -> None:
        """Compare the current problems with the open incidents, and send what is due."""
        problems, app = self._list_problems(), self._find_app()
        if app:
            context = app.context
            self._cluster_name, self._language = context.cluster_name, context.default_language
        elif problems:  # nothing is known of the others while the cluster is not served
            self._open_until = dict.fromkeys(self._incidents, _after(OVER_AFTER_START_SECONDS))
        if any(problem.code in _DATABASE for problem in problems):
            app = None
        groups = _group([each for each in problems if each != STARTING], self._incidents)
        for code, group in groups.items():
            await self._continue(code, group, app)
        for code in self._incidents.keys() - groups.keys():
            if time.monotonic() >= self._open_until[code]:
                await self._end(code, app)
        self._save()

    async def _continue(self, code: str, problems: Sequence[Problem], app: App | None) -> None:
        now = self._now()
        incident = self._incidents.setdefault(code, Incident(now))
        incident.since = min(incident.since, now)  # the clock may have been put back
        self._open_until[code] = max(self._open_until.get(code, 0), _after(OVER_AFTER_SECONDS))
        effects = (each.code for each in problems if each.code in status.NOTICED_BY_MEMBERS)
        incident.effect = next(effects, incident.effect)
        incident.is_due |= now - incident.since >= ALERT_AFTER
        if not incident.is_due:
            return
        if incident.told_at is None or abs(now - incident.told_at) >= REPEAT_AFTER:
            lines = [problem.describe(self._language) for problem in problems]
            incident.summary = lines[0].partition(". ")[0].rstrip(".")
            if told := await self._tell_operator(code, "alert-open", "\n\n".join(lines)):
                incident.told_at, incident.told = now, sorted({*incident.told, *told})
        if incident.effect and not incident.is_staff_told and app:
            notice = status.problem_notice(incident.effect, incident.since)
            incident.is_staff_told = await self._tell_staff(app, code, "open", notice)

    async def _end(self, code: str, app: App | None) -> None:
        """If no channel worked meanwhile, this is the first that anybody hears of the incident."""
        incident = self._incidents[code]
        if incident.is_due:
            if incident.effect and app:
                notice = status.recovery_notice(incident.effect, incident.since)
                await self._tell_staff(app, code, "over", notice)
            told = await self._tell_operator(code, "alert-over", incident.summary)
            is_hopeless = self._now() - incident.since > 2 * REPEAT_AFTER
            if self._settings.operator_contact and not (told or is_hopeless):
                return
        del self._incidents[code], self._open_until[code]

    async def _tell_operator(self, code: str, key: str, details: str) -> list[str]:
        """Return the contacts reached. After a failure of all, wait RETRY_AFTER to try again."""
        incident, now = self._incidents[code], self._now()
        failed_at = self._failed_at.get((code, key))
        if failed_at and abs(now - failed_at) < RETRY_AFTER:
            return []
        translate = Translator(ZoneInfo("UTC")).for_language(self._language)
        cluster = self._cluster_name
        if self._settings.clusters_dir:
            cluster += f" ({self._settings.cluster_id})"
        subject = translate(key, cluster=cluster, code=code)
        since = translate("alert-since", since=f"{incident.since:%Y-%m-%d %H:%M} UTC")
        contacts = self._settings.operator_contact
        if key == "alert-over":
            contacts = tuple(each for each in contacts if each.value in incident.told) or contacts
        told = []
        for contact in contacts:
            try:
                await send_to_operator(self._settings, contact, subject, f"{details}\n\n{since}")
            except DeliveryError as error:
                log.warning("an alert was not sent", channel=contact.channel, reason=str(error))
            else:
                told.append(contact.value)
        if told:
            log.info("an alert was sent", alert=subject)
            self._failed_at.pop((code, key), None)
        else:
            self._failed_at[code, key] = now
        return told

    async def _tell_staff(self, app: App, code: str, state: str, notice: Screen) -> bool:
        """Queue a notice, except for those who were told as the operator; False if that fails."""
        incident = self._incidents[code]
        told = [each for each in self._settings.operator_contact if each.value in incident.told]
        key = f"{code} {incident.since.isoformat()} {state}"

        def queue(store: Store) -> None:
            status.notify_staff(Context(self._now(), store, app.context), notice, key, told)

        try:
            await app.database.transaction(queue)
        except DatabaseUnavailableError:
            return False
        return True

    def _load(self) -> None:
        with suppress(OSError, ValueError, LookupError, TypeError):
            state = json.loads(self._path.read_bytes())
            self._cluster_name, self._language = state["cluster"], Language(state["language"])
            for code, fields in state["incidents"].items():
                times = {
                    name: fields[name] and datetime.fromisoformat(fields[name])
                    for name in ("since", "told_at")
                }
                self._incidents[code] = Incident(**fields | times)

    def _save(self) -> None:
        """Leave out what is not yet due, unless it is of the kind that ends the process."""
        incidents = {
            code: asdict(incident)
            for code, incident in self._incidents.items()
            if incident.is_due or code in _DATABASE
        }
        state = {"cluster": self._cluster_name, "language": self._language, "incidents": incidents}
        content = (
            json.dumps(state, ensure_ascii=False, default=str).encode().ljust(STATE_FILE_BYTES)
        )
        with suppress(OSError):
            if not self._path.exists():  # a cluster that has never started has no folder yet
                self._path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
                self._path.touch(mode=0o600)
            if self._path.read_bytes() != content:
                with self._path.open("r+b") as file:
                    file.write(content)
                    file.truncate()


async def report_failed_start(settings: Settings, error: FatalError) -> None:
    """Count an error that ends the process; a service manager's restarts make it an alert."""
    problems, now = [cluster_down(str(error))], make_clock(settings.test_clock_file)
    await ProblemAlerts(settings, lambda: problems, lambda: None, now=now).check()


def _after(seconds: float) -> float:
    return time.monotonic() + seconds


def _group(problems: Sequence[Problem], open_codes: Collection[str]) -> dict[str, list[Problem]]:
    """Return the problems by the code of their incident, each cause before its consequences."""
    present = {problem.code for problem in problems}
    groups: dict[str, list[Problem]] = {}
    for problem in problems:
        causes = _CAUSES.get(problem.code, ())
        known = [each for codes in (open_codes, present) for each in causes if each in codes]
        groups.setdefault(known[0] if known else problem.code, []).append(problem)
    for code, group in groups.items():
        group.sort(key=partial(_is_consequence, code))
    return groups


def _is_consequence(code: str, problem: Problem) -> bool:
    return problem.code != code
