"""Causes the kinds of email of this plug-in that the demo has not sent."""

from __future__ import annotations

from dataclasses import replace

from bot.framework.acting import ActingFor
from bot.framework.records.editing import created
from bot.framework.request import Request
from bot.plugins.cooperation import services as cooperation
from bot.plugins.cooperation.forms import link_to_answers
from bot.plugins.cooperation.handlers import LINK
from bot.plugins.cooperation.models import LinkState
from tests.support.email_samples import load_latest


def _leave_project(request: Request) -> None:
    project = load_latest(request, "project")
    organisation_id, name = list(project.ticked.items())[-1]
    cooperation.leave_project(request, project, ActingFor(organisation_id, name, is_entered=False))


def _tell_staff_of_project(request: Request) -> None:
    cooperation.tell_staff_of_project(request, load_latest(request, "project"))


def _enter_link(request: Request) -> None:
    """State the latest link again, as staff."""
    link_id = cooperation.add_link(
        request, replace(load_latest(request, "link"), subject="Pallets")
    )
    created(request, LINK, link_id)


def _answer_link(request: Request, state: LinkState) -> None:
    link = replace(load_latest(request, "link"), state=LinkState.PROPOSED)
    acting_for = ActingFor(link.customer_id, link.customer_name, is_entered=False)
    cooperation.answer_link(request, link, acting_for, state)


def _confirm_link(request: Request) -> None:
    _answer_link(request, LinkState.CONFIRMED)


def _dispute_link(request: Request) -> None:
    _answer_link(request, LinkState.DISPUTED)


def _change_link(request: Request) -> None:
    link = load_latest(request, "link")
    cooperation.save_link(request, link, link_to_answers(link) | {"link_subject": "Pallets"})


STEPS = [
    _leave_project,
    _tell_staff_of_project,
    _enter_link,
    _confirm_link,
    _dispute_link,
    _change_link,
]
TYPES_WITH_OWN_STEPS = ["link"]
"""Its notice goes to other readers in each state, so only the steps above send what is real."""

WITHOUT_REVIEW = {
    "project participant left": "A button sends it, with nobody's typed words.",
    "project created": "It repeats the title, goal and lead, which the review shows.",
}
