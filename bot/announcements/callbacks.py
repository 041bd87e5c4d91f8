"""Button callbacks of the announcements domain.

Toggles carry the desired state, so a repeated press changes nothing.
"""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from bot.announcements.composing.rules import Importance, Topic
from bot.ui.callbacks import Callback


class AnnouncementCallback(Callback):
    """Base of the callbacks that refer to one announcement."""

    announcement_id: int


class ShowAnnouncements(Callback, tag="nl"):
    """List all announcements for staff, or those that a member received."""


class ShowAnnouncement(AnnouncementCallback, tag="no"):
    """Show the delivery card to staff, or the text to a recipient."""


class StartAnnouncement(Callback, tag="nw"):
    """Open the form for a new announcement."""


class ShowPreview(AnnouncementCallback, tag="np"):
    """Show the announcement as its recipients see it."""


class EditText(AnnouncementCallback, tag="ne"):
    """Open the form that replaces the text of an unsent announcement."""


class AttachFiles(AnnouncementCallback, tag="wf"):
    """Start adding files or more text to an unsent announcement."""


class AskToDiscardAnnouncement(AnnouncementCallback, tag="nd"):
    """Ask for confirmation before discarding a draft announcement."""


class DiscardAnnouncement(AnnouncementCallback, tag="nb"):
    """Discard a draft announcement after confirmation."""


class ContinueToAudience(AnnouncementCallback, tag="nk"):
    """Show the audience menu in a new message below the preview."""


class SendTestCopy(AnnouncementCallback, tag="tt"):
    """Send the announcement to the current user only."""


class ReplaceWithLastText(Callback, tag="nn"):
    """Replace the announcement's text with the author's latest message."""

    version: int
    """Version of the form draft when the button was shown."""


class Acknowledge(AnnouncementCallback, tag="wk"):
    """Confirm having read the announcement, from the message itself or a reminder."""


class Selection(StrEnum):
    """The state that a checkbox button sets."""

    ON = "i"
    OFF = "o"


class ShowAudienceMenu(AnnouncementCallback, tag="na"):
    """Show the ways to choose the recipients."""


class AddressToEverybody(AnnouncementCallback, tag="ny"):
    """Address the announcement to all participants."""


class ShowRolePicker(AnnouncementCallback, tag="nr"):
    """List the cluster roles that can be the audience."""


class AddressToRole(AnnouncementCallback, tag="ns"):
    """Address the announcement to the participants with one cluster role."""

    role: Annotated[str, 20]


class ShowOrganisationPicker(AnnouncementCallback, tag="nc"):
    """Show the organisations to select as recipients."""


class ToggleOrganisation(AnnouncementCallback, tag="nt"):
    """Select or deselect an organisation as a recipient."""

    organisation_id: int
    selection: Selection


class AddressToSelected(AnnouncementCallback, tag="nf"):
    """Address the announcement to the selected organisations."""


class StartCompetenceSearch(AnnouncementCallback, tag="ni"):
    """Open the form that selects organisations by competence."""


class ShowAudienceOptions(AnnouncementCallback, tag="nh"):
    """List the meetings or announcements on which the `Audience` with `key` can be based."""

    key: Annotated[str, 20]


class SelectAudienceOption(AnnouncementCallback, tag="nj"):
    """Select the organisations that the `Audience` with `key` returns for `option`."""

    option: int
    key: Annotated[str, 20]


class SetVotingOnly(AnnouncementCallback, tag="nv"):
    """Limit the recipients to voting representatives, or lift the limit."""

    selection: Selection


class SetImportance(AnnouncementCallback, tag="iu"):
    """Make the announcement urgent or normal."""

    importance: Importance


class ShowTopicPicker(AnnouncementCallback, tag="ik"):
    """List the topics that the announcement can have."""


class SetTopic(AnnouncementCallback, tag="it"):
    """Set the topic of the announcement."""

    topic: Topic


class ConfirmUrgentSend(AnnouncementCallback, tag="is"):
    """Send an urgent announcement after the warning, if it is still at `version`."""

    version: int


class SendNow(AnnouncementCallback, tag="ng"):
    """Send the announcement, if it is still at `version`."""

    version: int


class StartScheduling(AnnouncementCallback, tag="nm"):
    """Open the form that asks when to send the announcement."""


class UnscheduleAnnouncement(AnnouncementCallback, tag="nz"):
    """Turn a scheduled announcement back into a draft."""


class AskToStopSending(AnnouncementCallback, tag="wq"):
    """Ask for confirmation before cancelling the queued messages."""


class StopSending(AnnouncementCallback, tag="wx"):
    """Cancel the queued messages; delivered ones stay."""


class ShowDeliveryReport(AnnouncementCallback, tag="nu"):
    """Show the delivery counts by organisation."""


class DownloadDeliveryReport(AnnouncementCallback, tag="wb"):
    """Download the delivery status of every recipient as a spreadsheet."""


class DownloadEmailText(AnnouncementCallback, tag="wl"):
    """Get the announcement as plain text to email by hand."""


class ResendCopy(AnnouncementCallback, tag="wo"):
    """Send the announcement again to the recipient who pressed the button."""


class AcknowledgeFromTasks(AnnouncementCallback, tag="wc"):
    """Confirm having read the announcement, from the task list."""


class AcknowledgeFromCard(AnnouncementCallback, tag="wca"):
    """Confirm having read the announcement, after opening it from the list."""


class ResendCopyFromTasks(AnnouncementCallback, tag="wd"):
    """Request the announcement again, from the task list."""


class SetAcknowledgementRequired(AnnouncementCallback, tag="wa"):
    """Add the "I have read it" button to a draft (1) or remove it (0)."""

    required: int


class LinkChat(Callback, tag="cl"):
    """Allow announcements to be posted in a group or channel."""

    chat_id: int


class DeclineChat(Callback, tag="cd"):
    """Reject an offered chat or unlink a linked one."""

    chat_id: int


class ShowChat(Callback, tag="co"):
    """Show the status of a group or channel."""

    chat_id: int


class ShowChats(Callback, tag="cs"):
    """List the linked chats and those awaiting a decision."""


class ShowChatPosts(AnnouncementCallback, tag="cp"):
    """Show the chats in which the announcement is or will be posted."""


class SelectChat(AnnouncementCallback, tag="cc"):
    """Add a chat to those in which the announcement will be posted."""

    chat_id: int


class DeselectChat(AnnouncementCallback, tag="cx"):
    """Remove a chat from those in which the announcement will be posted."""

    chat_id: int


class StartCorrection(AnnouncementCallback, tag="ct"):
    """Open the form for the corrected text of a sent announcement."""


class AskToApplyCorrection(Callback, tag="cq"):
    """Ask for confirmation before applying a correction."""

    correction_id: int


class ApplyCorrection(Callback, tag="cm"):
    """Replace the announcement's text for all recipients."""

    correction_id: int


class AskToWithdrawAnnouncement(AnnouncementCallback, tag="nq"):
    """Ask for confirmation before withdrawing a sent announcement."""


class WithdrawAnnouncement(AnnouncementCallback, tag="nx"):
    """Withdraw a sent announcement after confirmation."""


class ShowPreferences(Callback, tag="io"):
    """Show the user's quiet hours setting and muted topics."""


class ShowPreferencesBelow(Callback, tag="ib"):
    """Show the preferences in a new message, leaving the announcement intact."""


class SetQuietHours(Callback, tag="iq"):
    """Hold normal announcements during quiet hours (1) or deliver them any time (0)."""

    enabled: int


class SetTopicMuted(Callback, tag="im"):
    """Mute (1) or unmute (0) a topic."""

    topic: Topic
    muted: int
