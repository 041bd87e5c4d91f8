"""Button callbacks of the announcements domain.

Toggles carry the desired state, so a repeated press changes nothing.
"""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from bot.announcements.composing.rules import Importance, Topic
from bot.announcements.delivery_status.rules import How
from bot.ui.callbacks import Callback


class OfAnnouncement(Callback):
    """Base of the callbacks that refer to one announcement."""

    announcement_id: int


class OpenList(Callback, tag="nl"):
    """Show a page of the list of announcements."""

    page: int


class OpenCard(OfAnnouncement, tag="no"):
    """Show or refresh the staff's card of an announcement."""


class Compose(Callback, tag="nw"):
    """Open the form for a new announcement."""


class Preview(OfAnnouncement, tag="np"):
    """Show the announcement as its recipients see it."""


class Rewrite(OfAnnouncement, tag="ne"):
    """Open the form that replaces the text of an unsent announcement."""


class Attach(OfAnnouncement, tag="wf"):
    """Start adding files or more text to an unsent announcement."""


class Drop(OfAnnouncement, tag="nd"):
    """Ask for confirmation before discarding a draft announcement."""


class DropForGood(OfAnnouncement, tag="nb"):
    """Discard a draft announcement after confirmation."""


class GoOn(OfAnnouncement, tag="nk"):
    """Show the audience menu in a new message below the preview."""


class TryOut(OfAnnouncement, tag="tt"):
    """Send the announcement to the current user only."""


class TakeLast(Callback, tag="nn"):
    """Replace the announcement's text with the author's latest message."""

    version: int
    """Version of the form draft when the button was shown."""


class Acknowledge(OfAnnouncement, tag="wk"):
    """Confirm having read the announcement, from the message itself or a reminder."""


class Wanted(StrEnum):
    """The state that a checkbox button sets."""

    IN = "i"
    OUT = "o"


class AskAudience(OfAnnouncement, tag="na"):
    """Show the ways to choose the recipients."""


class TakeEverybody(OfAnnouncement, tag="ny"):
    """Address the announcement to all participants."""


class AskRole(OfAnnouncement, tag="nr"):
    """List the cluster roles that can be the audience."""


class TakeRole(OfAnnouncement, tag="ns"):
    """Address the announcement to the participants with one cluster role."""

    role: Annotated[str, 20]


class OpenChoice(OfAnnouncement, tag="nc"):
    """Show a page of organisations to select as recipients."""

    page: int


class Choose(OfAnnouncement, tag="nt"):
    """Select or deselect an organisation as a recipient."""

    organisation_id: int
    page: int
    wanted: Wanted


class TakeChosen(OfAnnouncement, tag="nf"):
    """Address the announcement to the selected organisations."""


class AskCompetence(OfAnnouncement, tag="ni"):
    """Open the form that selects organisations by competence."""


class AskOption(OfAnnouncement, tag="nh"):
    """List the meetings or announcements on which the `Audience` with `key` can be based."""

    key: Annotated[str, 20]


class TakeOption(OfAnnouncement, tag="nj"):
    """Select the organisations that the `Audience` with `key` returns for `option`."""

    option: int
    key: Annotated[str, 20]


class Narrow(OfAnnouncement, tag="nv"):
    """Limit the recipients to voting representatives, or lift the limit."""

    wanted: Wanted


class Rank(OfAnnouncement, tag="iu"):
    """Make the announcement urgent or normal."""

    importance: Importance


class AskTopic(OfAnnouncement, tag="ik"):
    """List the topics that the announcement can have."""


class FileUnder(OfAnnouncement, tag="it"):
    """Set the topic of the announcement."""

    topic: Topic


class SendUrgent(OfAnnouncement, tag="is"):
    """Send an urgent announcement after the warning, if it is still at `version`."""

    version: int


class SendNow(OfAnnouncement, tag="ng"):
    """Send the announcement, if it is still at `version`."""

    version: int


class AskTime(OfAnnouncement, tag="nm"):
    """Open the form that asks when to send the announcement."""


class Unplan(OfAnnouncement, tag="nz"):
    """Turn a scheduled announcement back into a draft."""


class AskToStop(OfAnnouncement, tag="wq"):
    """Ask for confirmation before cancelling the queued messages."""


class Stop(OfAnnouncement, tag="wx"):
    """Cancel the queued messages; delivered ones stay."""


class OpenReport(OfAnnouncement, tag="nu"):
    """Show a page of delivery counts by organisation."""

    page: int


class OpenUnreached(OfAnnouncement, tag="wu"):
    """Found only in old messages; now shows the non-responders."""

    page: int


class OpenHolders(OfAnnouncement, tag="wh"):
    """List the recipients whose copy could not be corrected or withdrawn."""

    page: int


class OpenTelling(OfAnnouncement, tag="wt"):
    """Found only in old messages; now shows the non-responders."""

    organisation_id: int


class NoteTold(OfAnnouncement, tag="wn"):
    """Found only in old messages; now shows the non-responders."""

    organisation_id: int
    how: How


class TakeTable(OfAnnouncement, tag="wb"):
    """Download the delivery status of every recipient as a spreadsheet."""


class TakeLetter(OfAnnouncement, tag="wl"):
    """Get the announcement as plain text to email by hand."""


class OpenCopy(OfAnnouncement, tag="wo"):
    """Send the announcement again to the recipient who pressed the button."""


class AcknowledgeHere(OfAnnouncement, tag="wc"):
    """Confirm having read the announcement, from the task list."""


class ShowAgain(OfAnnouncement, tag="wd"):
    """Request the announcement again, from the task list."""


class AskToAcknowledge(OfAnnouncement, tag="wa"):
    """Add the "I have read it" button to a draft (1) or remove it (0)."""

    wanted: int


class OpenSilent(OfAnnouncement, tag="ws"):
    """Found only in old messages; now shows the non-responders."""

    page: int


class Remind(OfAnnouncement, tag="wr"):
    """Found only in old messages; now shows the non-responders."""


class Link(Callback, tag="cl"):
    """Allow announcements to be posted in a group or channel."""

    chat_id: int


class Decline(Callback, tag="cd"):
    """Reject an offered chat or unlink a linked one."""

    chat_id: int


class OpenChat(Callback, tag="co"):
    """Show the status of a group or channel."""

    chat_id: int


class OpenChats(Callback, tag="cs"):
    """List the linked chats and those awaiting a decision."""


class OpenPosts(OfAnnouncement, tag="cp"):
    """Show the chats in which the announcement is or will be posted."""


class ChooseChats(OfAnnouncement, tag="cc"):
    """Add a chat to those in which the announcement will be posted."""

    chat_id: int


class LeaveOut(OfAnnouncement, tag="cx"):
    """Remove a chat from those in which the announcement will be posted."""

    chat_id: int


class AskText(OfAnnouncement, tag="ct"):
    """Open the form for the corrected text of a sent announcement."""


class AskToMake(Callback, tag="cq"):
    """Ask for confirmation before applying a correction."""

    correction_id: int


class Make(Callback, tag="cm"):
    """Replace the announcement's text for all recipients."""

    correction_id: int


class AskToWithdraw(OfAnnouncement, tag="nq"):
    """Ask for confirmation before withdrawing a sent announcement."""


class Withdraw(OfAnnouncement, tag="nx"):
    """Withdraw a sent announcement after confirmation."""


class OpenNotifications(Callback, tag="io"):
    """Show the user's quiet hours setting and muted topics."""


class OpenBelow(Callback, tag="ib"):
    """Show the preferences in a new message, leaving the announcement intact."""


class KeepQuiet(Callback, tag="iq"):
    """Hold normal announcements during quiet hours (1) or deliver them any time (0)."""

    wanted: int


class Mute(Callback, tag="im"):
    """Mute (1) or unmute (0) a topic."""

    topic: Topic
    wanted: int
