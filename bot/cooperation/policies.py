"""Who may see and change introductions, links and surveys of links."""

from __future__ import annotations

from bot.people.policies import is_own_organisation
from bot.ui.permissions import Permission
from bot.ui.policies import Condition, Policy
from bot.ui.request import Request


def _is_addressee(request: Request, contact_request_id: int) -> bool:
    contact_request = request.store.contact_requests.get(contact_request_id)
    return is_own_organisation(request, contact_request.organisation_id)


_CONTACT_REQUEST = Policy(
    only_if={Permission.REQUEST_CONTACTS: Condition(_is_addressee, "contact-none")}
)

POLICIES = {
    "contact_request": _CONTACT_REQUEST,
}
