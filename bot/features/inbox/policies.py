"""Who may read the inbox.

Staff see an item once it is sent. Until then only its author can reach it, in order to send it.
An answer is read by staff and by its recipient.
"""

from __future__ import annotations

from bot.features.inbox.models import InboxAnswer, InboxItem, ItemState
from bot.framework.permissions import Permission
from bot.framework.policies import Condition, Policy
from bot.framework.request import Request


def _is_sent(_request: Request, item: InboxItem) -> bool:
    return item.state is not ItemState.HELD


def _is_own(request: Request, item: InboxItem) -> bool:
    return item.person_id == request.actor.id


def _is_staff_or_recipient(request: Request, answer: InboxAnswer) -> bool:
    return request.actor.is_organiser or answer.recipient_id == request.actor.id


ITEM_POLICY = Policy(
    only_if={Permission.MANAGE: Condition(_is_sent), Permission.USE_OWN_DATA: Condition(_is_own)}
)
ANSWER_POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={Permission.USE_OWN_DATA: Condition(_is_staff_or_recipient)},
)
