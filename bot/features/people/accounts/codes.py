"""Issuing and checking emailed codes, for the chat and the website alike.

A `requester` is a hash that stands for the browser or Telegram account that asked for a code.
Nobody else can enter that code or use up its attempts.
"""

from __future__ import annotations

import hmac
import secrets
from collections.abc import Collection

from bot.features.people.accounts import rules
from bot.features.people.staff import links
from bot.framework.invitation_links import is_invitation
from bot.framework.request import Context
from bot.lib.mailboxes import is_same_mailbox
from bot.lib.refusal import Refusal

_CODE_ENTERED = "code entered"


def issue_code(context: Context, requester: str, email: str) -> str:
    """Return a new code for the caller to send. Earlier ones stay valid, as mail may be slow."""
    code = "".join(secrets.choice("0123456789") for _ in range(rules.CODE_DIGITS))
    stored = rules.SignInCode(email, _hash_code(context, code), rules.CODE_ATTEMPTS)
    context.store.accounts.add_code(requester, stored, context.now + rules.CODE_TTL)
    return code


def redeem_code(context: Context, requester: str, text: str) -> str | Refusal:
    """Use up the code in a typed text, and return the email address that it proves.

    The proof opens an address that was stopped or has bounced.
    The refusal of a wrong code is returned, because raising it would roll the attempt back.
    """
    accounts = context.store.accounts
    code = rules.find_code(text)
    pending = accounts.list_codes(requester, context.now)
    if not pending:
        return Refusal("code-expired")
    if not code:
        return Refusal("code-format", digits=rules.CODE_DIGITS)
    for issued in pending:
        if hmac.compare_digest(issued.code_hash, _hash_code(context, code)):
            accounts.delete_codes_of(requester)
            context.store.rate_limits.add(_CODE_ENTERED, requester, context.now + rules.CODE_TTL)
            context.store.email_stops.lift(issued.email)
            return issued.email
    accounts.spend_attempt(requester)
    attempts_left = max(issued.attempts_left for issued in pending) - 1
    if attempts_left:
        return Refusal("code-wrong", left=attempts_left)
    return Refusal("code-used-up")


def has_just_entered_code(context: Context, requester: str) -> bool:
    """Return whether the requester entered a right code so recently that it may come again."""
    return context.store.rate_limits.count(_CODE_ENTERED, requester, context.now) > 0


def revoke_codes(
    context: Context, texts: Collection[str], *, only_sent_to: Collection[str] | None = None
) -> list[str]:
    """Cancel and return those of these texts that are codes: somebody else can now read them.

    With `only_sent_to`, the codes of all other mailboxes stay valid.
    """
    accounts = context.store.accounts
    emails_by_hash = accounts.list_emails_by_code_hash() if texts else {}
    revoked = []
    for text in texts if emails_by_hash else ():
        code_hash = _hash_code(context, "".join(filter(str.isdigit, text)))
        email = emails_by_hash.get(code_hash)
        if email is None:
            continue
        if only_sent_to is None or any(is_same_mailbox(email, other) for other in only_sent_to):
            accounts.delete_code(code_hash)
            revoked.append(text)
    return revoked


def is_secret_token(context: Context, token: str) -> bool:
    """Return whether this ends an invitation, an organiser's link or a link that signs in."""
    if is_invitation(context.store, token) or links.is_valid(context, token):
        return True
    return context.store.sessions.find_link(rules.hash_text(token), context.now) is not None


def _hash_code(context: Context, code: str) -> str:
    """Hash a code with a key from outside the database: a plain hash of 8 digits hides nothing."""
    return context.app.hash_address(f"sign-in code {code}")
