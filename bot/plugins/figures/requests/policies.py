"""Who may open a request for figures, and whose values they see in it."""

from __future__ import annotations

from bot.features.people.models import Organisation
from bot.features.people.own_records import load_own_organisations
from bot.framework.permissions import Permission
from bot.framework.policies import Condition, Policy
from bot.framework.records import responses
from bot.framework.request import Context, Request
from bot.plugins.figures.requests.models import FigureRequest


def list_asked_ids(context: Context, figure_request: FigureRequest) -> list[int]:
    """Return the participants that a request asks, whether or not they have answered."""
    return [response.organisation_id for response in responses.list_for(context, figure_request)]


def list_represented(request: Request, figure_request: FigureRequest) -> list[Organisation]:
    """Return the asked organisations for which the user answers, and whose values they may see.

    A contact has none, and neither has an emailed link, which may have been forwarded.
    """
    if request.actor.link_subject is not None or not figure_request.takes_answers:
        return []
    ids = set(request.list_acting_ids()).intersection(list_asked_ids(request, figure_request))
    return [each for each in load_own_organisations(request) if each.id in ids]


def _may_read(request: Request, figure_request: FigureRequest) -> bool:
    if request.actor.is_organiser:
        return True
    return not set(request.list_own_ids()).isdisjoint(list_asked_ids(request, figure_request))


POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={Permission.READ: Condition(_may_read, "figures-not-asked")},
)
