"""Button callbacks of the menu, inquiries and messages held after a restore."""

from __future__ import annotations

from bot.home.inquiries.rules import Kind
from bot.ui.callbacks import Callback
from bot.ui.i18n import Language


class OpenMenu(Callback, tag="mm"):
    """Show the main menu."""


class OpenHelp(Callback, tag="mh"):
    """Show the help and the user's commands."""


class OpenLanguages(Callback, tag="ml"):
    """Show the choice of interface language."""


class SwitchLanguage(Callback, tag="ms"):
    language: Language


class OpenDesk(Callback, tag="dd"):
    """Show "My tasks"."""


class OpenRestoration(Callback, tag="yo"):
    """Show the outgoing messages held since a backup was restored."""


class SendHeld(Callback, tag="ys"):
    at: int
    """Unix time of the restore, so that an old button cannot act on a later one."""


class DropHeld(Callback, tag="yd"):
    at: int


class Ask(Callback, tag="qn"):
    """Open the form for writing to the organisers, optionally about a topic."""

    kind: Kind
    subject_id: int


class AskAboutAnnouncement(Callback, tag="qa"):
    """The form of `StartInquiry` found under announcements sent by version 0.3.0."""

    announcement_id: int


class AskFor(Callback, tag="qf"):
    """Choose for which of the user's organisations an inquiry was sent."""

    inquiry_id: int
    organisation_id: int


class OpenWritten(Callback, tag="ql"):
    """Show a page of the inquiries that the user has sent."""

    page: int


class OpenOwn(Callback, tag="qi"):
    """Show an inquiry and its answers to its author."""

    inquiry_id: int


class OpenInquiry(Callback, tag="qo"):
    """Show an inquiry to staff."""

    inquiry_id: int


class AnswerInquiry(Callback, tag="qr"):
    """Open the form for the first answer."""

    inquiry_id: int


class TakeFiles(Callback, tag="qt"):
    inquiry_id: int


class Supplement(Callback, tag="qs"):
    """Open the form for a further answer to an inquiry."""

    inquiry_id: int


class NoteRead(Callback, tag="qd"):
    """Close an inquiry without an answer."""

    inquiry_id: int


class PassOn(Callback, tag="qp"):
    """Send a saved free message to the organisers."""

    unaddressed_id: int


class PassOnLast(Callback, tag="qb"):
    """Send only the last of several merged free messages to the organisers."""

    unaddressed_id: int


class Announce(Callback, tag="qm"):
    """Turn a saved free message into an announcement."""

    unaddressed_id: int
