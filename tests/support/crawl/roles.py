"""The people and organisations of the crawled cluster."""

from __future__ import annotations

from enum import Enum, auto
from functools import cached_property

from bot.framework.request import Sender
from bot.lib.address import email_address, telegram_address
from tests.support import users


class Role(Enum):
    """A person, whose value is their Telegram account. Staff represent nobody."""

    ORGANISER = users.ORGANISER
    SECOND_ORGANISER = users.SECOND_ORGANISER
    MAIN = auto()
    """The main representative of the organisation that owns most private records."""
    DEPUTY = auto()
    """A colleague of MAIN, with a power of attorney."""
    CONTACT = auto()
    """Is listed beside MAIN as a contact, and has signed in by email."""
    LISTED = auto()
    """Is listed by email as a colleague of MAIN, and has never signed in."""
    FORMER = auto()
    """A colleague whose listing has ended."""
    EMAIL_MEMBER = auto()
    """The main representative of another organisation, who has no Telegram."""
    THIRD_MEMBER = auto()
    OBSERVER = auto()
    DEPARTED = auto()
    """The main representative of a former participant."""
    CHAIR = auto()
    """Chairs some meetings, of which they are a guest."""
    SECRETARY = auto()
    """The secretary of those meetings, who is a colleague of THIRD_MEMBER and not an organiser."""
    GUEST = auto()
    """A guest of those meetings."""
    APPLICANT = auto()
    OUTSIDER = auto()
    """Has given consent and begun an application."""
    STRANGER = auto()
    """Has not given consent."""

    @property
    def email(self) -> str:
        return f"{self.name.lower()}mailbox@example.org"

    @cached_property
    def sender(self) -> Sender:
        address = telegram_address(self.value)
        if self in {Role.EMAIL_MEMBER, Role.CONTACT, Role.LISTED}:
            address = email_address(self.email)
        return Sender(address, f"Человек {self.value}", "ru")


CRAWLED_ROLES = tuple(
    role for role in Role if role not in {Role.SECOND_ORGANISER, Role.THIRD_MEMBER}
)
"""The other two only help to set the cluster up, and receive notifications."""

OWN, NEIGHBOUR, THIRD, OBSERVING, LEFT, UNREPRESENTED, MERGED, DELETED = range(1, 9)
"""Organisation ids. LEFT is a former participant; MERGED was a duplicate of THIRD."""
ORGANISATIONS = {
    Role.MAIN: OWN,
    Role.DEPUTY: OWN,
    Role.FORMER: OWN,
    Role.CONTACT: OWN,
    Role.EMAIL_MEMBER: NEIGHBOUR,
    Role.THIRD_MEMBER: THIRD,
    Role.OBSERVER: OBSERVING,
    Role.DEPARTED: LEFT,
    Role.LISTED: OWN,
    Role.SECRETARY: THIRD,
}
LISTINGS = {role: id_ for id_, role in enumerate(ORGANISATIONS, start=1)}
ABSENT_LISTING = len(LISTINGS) + 1
"""Of the main representative of UNREPRESENTED, who has no address."""

MISSING = 999
"""An id that no object has."""

DRAFT_NOTE = "UnpublishedDraft"
"""What an organiser may see with a session, but not with an emailed link."""
