"""Button callbacks of the announcements domain."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from bot.announcements.composing.rules import Importance, Topic
from bot.announcements.delivery_status.rules import How
from bot.ui.callbacks import Callback


class OfAnnouncement(Callback):
    """A press that concerns one announcement."""

    announcement_id: int


class OpenList(Callback, tag="nl"):
    """The announcements, from a page on."""

    page: int


class OpenCard(OfAnnouncement, tag="no"):
    """Where an announcement stands; its progress is refreshed by the same press."""


class Compose(Callback, tag="nw"):
    """Write a new one."""


class Preview(OfAnnouncement, tag="np"):
    """Exactly as people will see it."""


class Rewrite(OfAnnouncement, tag="ne"):
    """Replace a text that nobody has got yet."""


class Attach(OfAnnouncement, tag="wf"):
    """Add files, and words, to a text that nobody has got yet."""


class Drop(OfAnnouncement, tag="nd"):
    """Ask before an unsent text is thrown away."""


class DropForGood(OfAnnouncement, tag="nb"):
    """Throw it away."""


class GoOn(OfAnnouncement, tag="nk"):
    """From the preview to the audience, which comes as a message of its own."""


class TryOut(OfAnnouncement, tag="tt"):
    """Send it to the organiser alone, as people would get it."""


class TakeLast(Callback, tag="nn"):
    """Let the text that came last take the place of the earlier one."""

    version: int


class Acknowledge(OfAnnouncement, tag="wk"):
    """Say "I have read it"."""


class Wanted(StrEnum):
    """What a tick is to become: pressed twice, a button still means the same."""

    IN = "i"
    OUT = "o"


class AskAudience(OfAnnouncement, tag="na"):
    """Ask whom it is for."""


class TakeEverybody(OfAnnouncement, tag="ny"):
    """Address all participants."""


class AskRole(OfAnnouncement, tag="nr"):
    """Ask which cluster role it is for."""


class TakeRole(OfAnnouncement, tag="ns"):
    """Address the participants of one cluster role."""

    role: Annotated[str, 20]


class OpenChoice(OfAnnouncement, tag="nc"):
    """The list to choose organisations from, from a page on."""

    page: int


class Choose(OfAnnouncement, tag="nt"):
    """Tick an organisation, or take the tick away."""

    organisation_id: int
    page: int
    wanted: Wanted


class TakeChosen(OfAnnouncement, tag="nf"):
    """Address the ticked organisations."""


class AskCompetence(OfAnnouncement, tag="ni"):
    """Ask what the organisations should be able to do."""


class AskOption(OfAnnouncement, tag="nh"):
    """Ask which announcement or meeting is meant: a feature names organisations by it."""

    key: Annotated[str, 20]


class TakeOption(OfAnnouncement, tag="nj"):
    """Tick the organisations that a feature names by this announcement or meeting."""

    option: int
    key: Annotated[str, 20]


class Narrow(OfAnnouncement, tag="nv"):
    """Address main representatives alone, or everybody who acts for an organisation."""

    wanted: Wanted


class Rank(OfAnnouncement, tag="iu"):
    """Make an announcement urgent or normal: pressed twice it means the same."""

    importance: Importance


class AskTopic(OfAnnouncement, tag="ik"):
    """Ask what it is about."""


class FileUnder(OfAnnouncement, tag="it"):
    """Choose its topic."""

    topic: Topic


class SendUrgent(OfAnnouncement, tag="is"):
    """Send an urgent one that was looked at in this version, after the warning."""

    version: int


class SendNow(OfAnnouncement, tag="ng"):
    """Send what was looked at in this version."""

    version: int


class AskTime(OfAnnouncement, tag="nm"):
    """Let it be sent at a time."""


class Unplan(OfAnnouncement, tag="nz"):
    """Do not send it at that time."""


class AskToStop(OfAnnouncement, tag="wq"):
    """Ask before what waits is given up."""


class Stop(OfAnnouncement, tag="wx"):
    """Give up what waits; what was sent stays."""


class OpenReport(OfAnnouncement, tag="nu"):
    """What became of it, by organisation."""

    page: int


class OpenUnreached(OfAnnouncement, tag="wu"):
    """Whom to phone, in messages of earlier versions."""

    page: int


class OpenHolders(OfAnnouncement, tag="wh"):
    """Who keeps a text that was taken back or corrected."""

    page: int


class OpenTelling(OfAnnouncement, tag="wt"):
    """One organisation that is to be told, in messages of earlier versions."""

    organisation_id: int


class NoteTold(OfAnnouncement, tag="wn"):
    """It has been told, in messages of earlier versions."""

    organisation_id: int
    how: How


class TakeTable(OfAnnouncement, tag="wb"):
    """All copies as a table."""


class TakeLetter(OfAnnouncement, tag="wl"):
    """The words, to be sent by mail."""


class OpenCopy(OfAnnouncement, tag="wo"):
    """Show it again to somebody whom it was for."""


class AcknowledgeHere(OfAnnouncement, tag="wc"):
    """Say "I have read it" on the desk."""


class ShowAgain(OfAnnouncement, tag="wd"):
    """Send it again from the desk."""


class AskToAcknowledge(OfAnnouncement, tag="wa"):
    """Put the button under it, or take it away; `wanted` is 1 or 0."""

    wanted: int


class OpenSilent(OfAnnouncement, tag="ws"):
    """Who has not acknowledged, in messages of earlier versions."""

    page: int


class Remind(OfAnnouncement, tag="wr"):
    """Remind them, in messages of earlier versions."""


class Link(Callback, tag="cl"):
    """Let announcements go to a chat."""

    chat_id: int


class Decline(Callback, tag="cd"):
    """Let no announcements go there, or no more of them."""

    chat_id: int


class OpenChat(Callback, tag="co"):
    """How a chat stands."""

    chat_id: int


class OpenChats(Callback, tag="cs"):
    """The chats that take announcements."""


class OpenPosts(OfAnnouncement, tag="cp"):
    """In which of them an announcement is posted."""


class ChooseChats(OfAnnouncement, tag="cc"):
    """Post it there as well."""

    chat_id: int


class LeaveOut(OfAnnouncement, tag="cx"):
    """Do not post it there."""

    chat_id: int


class AskText(OfAnnouncement, tag="ct"):
    """Ask for the new text of an announcement that is out."""


class AskToMake(Callback, tag="cq"):
    """Ask before the new text takes the place of the old one."""

    correction_id: int


class Make(Callback, tag="cm"):
    """Let the new text take the place of the old one."""

    correction_id: int


class AskToWithdraw(OfAnnouncement, tag="nq"):
    """Ask before it is taken back."""


class Withdraw(OfAnnouncement, tag="nx"):
    """Take it back."""


class OpenNotifications(Callback, tag="io"):
    """When announcements come, and about what."""


class OpenBelow(Callback, tag="ib"):
    """The same, from under an announcement, which stays as it is."""


class KeepQuiet(Callback, tag="iq"):
    """Let normal announcements wait for the end of quiet hours, or not; `wanted` is 1 or 0."""

    wanted: int


class Mute(Callback, tag="im"):
    """Mute a topic or let it come again; `wanted` is 1 or 0."""

    topic: Topic
    wanted: int
