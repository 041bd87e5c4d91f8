"""Issuing and checking emailed codes, for the chat and the website alike.

A `requester` is a hash that stands for the browser or Telegram account that asked for a code.
Nobody else can enter that code or use up its attempts.
"""

from __future__ import annotations

import hmac
import secrets
from collections.abc import Iterable

from bot.features.people.accounts import rules
from bot.framework.request import Context
from bot.lib.refusal import Refusal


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
    accounts, code = context.store.accounts, rules.find_code(text)
    pending = accounts.list_codes(requester, context.now)
    if not pending:
        return Refusal("code-expired")
    if not code:
        return Refusal("code-format", digits=rules.CODE_DIGITS)
    for each in pending:
        if hmac.compare_digest(each.code_hash, _hash_code(context, code)):
            accounts.delete_codes_of(requester)
            context.store.email_stops.lift(each.email)
            return each.email
    accounts.spend_attempt(requester)
    attempts_left = max(each.attempts_left for each in pending) - 1
    return Refusal("code-wrong", left=attempts_left) if attempts_left else Refusal("code-used-up")


def revoke_codes(context: Context, texts: Iterable[str]) -> list[str]:
    """Cancel and return those of these texts that are codes: somebody else can now read them."""
    delete = context.store.accounts.delete_code
    return [
        text for text in texts if delete(_hash_code(context, "".join(filter(str.isdigit, text))))
    ]


def _hash_code(context: Context, code: str) -> str:
    """The key is outside the database, since a plain hash of eight digits hides nothing."""
    return context.app.hash_address(f"sign-in code {code}")
