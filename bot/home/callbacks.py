"""Button callbacks of the home domain."""

from __future__ import annotations

from bot.home.inquiries.rules import Kind
from bot.ui.callbacks import Callback
from bot.ui.i18n import Language


class OpenMenu(Callback, tag="mm"):
    """The menu."""


class OpenHelp(Callback, tag="mh"):
    """What the bot does and how to talk to it."""


class OpenLanguages(Callback, tag="ml"):
    """The choice of language."""


class SwitchLanguage(Callback, tag="ms"):
    """Another language from now on."""

    language: Language


class OpenDesk(Callback, tag="dd"):
    """My desk."""


class OpenRestoration(Callback, tag="yo"):
    """What waits since a copy was brought back."""


class SendHeld(Callback, tag="ys"):
    """Let it go out; `at` is the second at which the copy was brought back."""

    at: int


class DropHeld(Callback, tag="yd"):
    """Let nobody get it."""

    at: int


class Ask(Callback, tag="qn"):
    """Write to the organisers about something, or about nothing in particular."""

    kind: Kind
    subject_id: int


class AskAboutAnnouncement(Callback, tag="qa"):
    """The same, from under announcements that version 0.3.0 has sent."""

    announcement_id: int


class AskFor(Callback, tag="qf"):
    """A message is for this one of several organisations."""

    inquiry_id: int
    organisation_id: int


class OpenWritten(Callback, tag="ql"):
    """What I wrote to the organisers, from a page on."""

    page: int


class OpenOwn(Callback, tag="qi"):
    """One message of mine with its answers."""

    inquiry_id: int


class OpenInquiry(Callback, tag="qo"):
    """A message as it stands, to organisers."""

    inquiry_id: int


class AnswerInquiry(Callback, tag="qr"):
    """Answer it first."""

    inquiry_id: int


class TakeFiles(Callback, tag="qt"):
    """The files that came with it."""

    inquiry_id: int


class Supplement(Callback, tag="qs"):
    """Add to an answer."""

    inquiry_id: int


class NoteRead(Callback, tag="qd"):
    """It needs no answer."""

    inquiry_id: int


class PassOn(Callback, tag="qp"):
    """What was written to nobody is for the organisers."""

    unaddressed_id: int


class PassOnLast(Callback, tag="qb"):
    """Only the last message is for the organisers; what joined up with it is not."""

    unaddressed_id: int


class Announce(Callback, tag="qm"):
    """What an organiser wrote to nobody is an announcement."""

    unaddressed_id: int
