"""Signs and verifies the tokens of emailed links, and removes them from text."""

from __future__ import annotations

import hmac
import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.framework.records.models import Subject
from bot.framework.request import Sender
from bot.lib.address import Address, email_address
from bot.lib.credentials import mask_emailed_signatures
from storage.emails import EmailRecipient
from storage.store import Store

LINK_PATH = "/e/"
"""The start of an emailed link's path. A token and the ordinary path of a page follow it."""
STOP_PATH = "/stop"
LINK_TTL = timedelta(days=60)

_SIGNATURE_CHARS = 32
_PATTERN = r"([0-9]{1,15})\.([a-z_]{0,30})\.([0-9]{1,18})\.([0-9]{1,7})\.key[0-9a-f]{32}"
_TOKEN_IN_URL = re.compile(rf"(?:/|%2[Ff])e(?:/|%2[Ff]){_PATTERN}")


@dataclass(frozen=True)
class EmailLink:
    """A link whose signature is valid."""

    token: str
    recipient: EmailRecipient
    subject: Subject
    is_expired: bool
    """Whether its last day has passed. An expired link can still stop the mail."""

    @property
    def address(self) -> Address:
        return email_address(self.recipient.address)

    @property
    def sender(self) -> Sender:
        return Sender(self.address, "", link_subject=self.subject)


class LinkTokens:
    """Makes tokens of the form `<person>.<subject type>.<subject id>.<last day>.key<signature>`.

    The signature also covers the person's ref and address: if either changes, the link is void.
    """

    def __init__(self, load_secret: Callable[[Store], str], now: Callable[[], datetime]) -> None:
        """Set up the signer. `load_secret` is called once, when the secret is first needed."""
        self._load_secret = load_secret
        self._secret = ""
        self._now = now

    def create(self, store: Store, recipient: EmailRecipient, subject: Subject) -> str:
        """Return a token that lets a recipient reach one subject for LINK_TTL."""
        last_day = (self._now() + LINK_TTL).toordinal()
        return self._sign(store, recipient, subject, last_day)

    def verify(self, store: Store, token: str) -> EmailLink | None:
        """Return the link; None if it is forged, or its address or person is gone."""
        match = re.fullmatch(_PATTERN, token)
        if match is None:
            return None
        person_id, subject_type, subject_id, last_day = match.groups()
        recipient = store.emails.find_recipient(int(person_id))
        if recipient is None:
            return None
        subject = Subject(subject_type, int(subject_id))
        expected_token = self._sign(store, recipient, subject, int(last_day))
        if not hmac.compare_digest(token, expected_token):
            return None
        is_expired = self._now().toordinal() > int(last_day)
        return EmailLink(token, recipient, subject, is_expired)

    def _sign(
        self, store: Store, recipient: EmailRecipient, subject: Subject, last_day: int
    ) -> str:
        if not self._secret:
            self._secret = self._load_secret(store)
        claims = f"{recipient.person_id}.{subject.type}.{subject.id}.{last_day}"
        signed = f"email link {claims} {recipient.ref} {recipient.address}"
        signature = hmac.new(self._secret.encode(), signed.encode(), "sha256").hexdigest()
        return f"{claims}.key{signature[:_SIGNATURE_CHARS]}"


def remove_link_tokens(text: str) -> str:
    """Turn emailed links into ordinary ones, or hide the signature if one is wrapped."""
    return mask_emailed_signatures(_TOKEN_IN_URL.sub("", text))
