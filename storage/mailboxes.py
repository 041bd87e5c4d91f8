"""Finds the stored addresses that lead to one mailbox."""

from __future__ import annotations

from functools import partial

from bot.lib.mailboxes import bare_name, is_same_mailbox, list_usual_spellings
from storage.sql import Repository


class MailboxRepository(Repository):
    def list_spellings(self, email: str) -> list[str]:
        """Return the spellings of a mailbox that people have, proven and older ones first.

        An address that has no other spellings is returned without a look-up, stored or not.
        """
        return list(self._sql.load_once(("spellings", email), partial(self._load_spellings, email)))

    def _load_spellings(self, email: str) -> list[str]:
        if list_usual_spellings(email) == [email]:
            return [email]
        # In every spelling, "+" or "@" follows the bare name. "A" sorts just after both.
        name = bare_name(email)
        rows = self._sql.all("list_similar_email_addresses", first=f"{name}+", last=f"{name}A")
        return [row["address"] for row in rows if is_same_mailbox(row["address"], email)]
