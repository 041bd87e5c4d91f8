"""Who may see and change inquiries, and messages typed outside any form."""

from __future__ import annotations

from bot.ui.permissions import Permission
from bot.ui.policies import Condition, Policy
from bot.ui.request import Request


def _is_own_inquiry(request: Request, inquiry_id: int) -> bool:
    return request.store.inquiries.get(inquiry_id).person_id == request.actor.id


def _is_own_message(request: Request, free_message_id: int) -> bool:
    return request.store.free_messages.find_owner_id(free_message_id) == request.actor.id


_OWN_MESSAGE = Condition(_is_own_message, "inquiry-offer-is-old")

POLICIES = {
    "inquiry": Policy(
        any_object={Permission.MANAGE},
        only_if={Permission.ASK_ORGANISERS: Condition(_is_own_inquiry, "inquiry-not-yours")},
    ),
    "free_message": Policy(
        only_if={
            Permission.ASK_ORGANISERS: _OWN_MESSAGE,
            Permission.MANAGE: _OWN_MESSAGE,
        }
    ),
}
