"""Who may read and decide an application."""

from __future__ import annotations

from bot.features.people.applications.models import Application
from bot.framework.permissions import Permission
from bot.framework.policies import Condition, Policy
from bot.framework.request import Request


def _load(request: Request, application_id: int) -> Application:
    return request.store.applications.get(application_id)


def _is_applicant_or_staff(request: Request, application: Application) -> bool:
    return request.actor.is_organiser or application.person_id == request.actor.id


POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={Permission.USE_OWN_DATA: Condition(_is_applicant_or_staff, "application-none")},
    load=_load,
)
