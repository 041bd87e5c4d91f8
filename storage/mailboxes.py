"""Finds the stored addresses that lead to one mailbox."""

from __future__ import annotations

from bot.lib.mailboxes import bare_name, is_same_mailbox, list_usual_spellings
from storage.sql import Repository


class MailboxRepository(Repository):
    def list_spellings(self, email: str) -> list[str]:
        """Return the spellings of a mailbox that people have, proven and older ones first.

        An address that has no other spellings is returned without a look-up, stored or not.
        """
        if list_usual_spellings(email) == [email]:
            return [email]
        rows = self._sql.all("list_similar_email_addresses", pattern=f"{bare_name(email)}%")
        return [row["address"] for row in rows if is_same_mailbox(row["address"], email)]
