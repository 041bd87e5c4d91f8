"""Finds the cluster's own invitations in a text. Staff pass them on; the bot never emails one."""

from __future__ import annotations

from functools import partial
from hashlib import sha256
from typing import TYPE_CHECKING

from bot.lib.credentials import list_possible_tokens, mask_tokens

if TYPE_CHECKING:
    from storage.store import Store


def is_invitation(store: Store, token: str) -> bool:
    """Return whether this is the token of an invitation, even of a used or expired one."""
    return store.invitations.find(sha256(token.encode()).hexdigest()) is not None


def find_invitation(store: Store, text: str) -> str:
    """Return the token of the first invitation in a text; "" if there is none."""
    for token in list_possible_tokens(text):
        if is_invitation(store, token):
            return token
    return ""


def mask_invitations(store: Store, text: str) -> str:
    """Replace the token of each invitation with an ellipsis."""
    return mask_tokens(text, partial(is_invitation, store))


def has_invitation(store: Store, text: str) -> bool:
    return mask_invitations(store, text) != text
