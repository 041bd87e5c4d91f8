"""Causes the kinds of email of this plug-in that the demo has not sent."""

from __future__ import annotations

from bot.framework.acting import ActingFor
from bot.framework.request import Request
from bot.plugins.cooperation import services as cooperation
from tests.support.email_samples import load_latest


def _leave_project(request: Request) -> None:
    project = load_latest(request, "project")
    organisation_id, name = list(project.ticked.items())[-1]
    cooperation.leave_project(request, project, ActingFor(organisation_id, name, is_entered=False))


STEPS = [_leave_project]

WITHOUT_REVIEW = {"project participant left": "A button sends it, with nobody's typed words."}
