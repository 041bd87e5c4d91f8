"""Who may read the inbox.

Staff see an item once it is sent. Until then only its author can reach it, in order to send it.
An emailed link, which may have been forwarded, opens no item that may be confidential.
An answer is read by staff and by its recipient.
"""

from __future__ import annotations

from bot.features.inbox.confidential import is_confidential
from bot.features.inbox.models import InboxAnswer, InboxItem, ItemState
from bot.framework.permissions import Permission
from bot.framework.policies import Condition, Policy
from bot.framework.request import Request


def _needs_session(request: Request, item: InboxItem) -> bool:
    return request.actor.link_subject is not None and is_confidential(request, item)


def _is_open_to_staff(request: Request, item: InboxItem) -> bool:
    return item.state is not ItemState.HELD and not _needs_session(request, item)


def _is_open_to_sender(request: Request, item: InboxItem) -> bool:
    return item.person_id == request.actor.id and not _needs_session(request, item)


def _is_staff_or_recipient(request: Request, answer: InboxAnswer) -> bool:
    return request.actor.is_organiser or answer.recipient_id == request.actor.id


ITEM_POLICY = Policy(
    only_if={
        Permission.MANAGE: Condition(_is_open_to_staff),
        Permission.USE_OWN_DATA: Condition(_is_open_to_sender),
    }
)
ANSWER_POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={Permission.USE_OWN_DATA: Condition(_is_staff_or_recipient)},
)
