"""Button callbacks of the meetings domain.

A field named `item` is the number of an item on the agenda; `agenda_item_id` is its database id.
"""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from bot.meetings.attendance.rules import AttendanceMode
from bot.meetings.minutes.rules import (
    GoverningBody,
    ItemOutcome,
    MinutesFileKind,
    NotesSection,
)
from bot.meetings.rsvp.rules import RsvpAnswer
from bot.meetings.scheduling_and_roles.rules import MeetingRole
from bot.ui.callbacks import Callback


class ShowMeetings(Callback, tag="tl"):
    """List the meetings, nearest first."""


class ShowNextMeeting(Callback, tag="tmn"):
    """Summarise the running or next meeting."""


class StartScheduleMeeting(Callback, tag="tn"):
    """Open the form for a new meeting."""


class StartScheduleMeetingAt(Callback, tag="polm"):
    """Open the form for a new meeting with this start, in ISO 8601."""

    starts: Annotated[str, 32]


class MeetingCallback(Callback):
    """Base of callbacks about one meeting. Permissions take roles at it into account."""

    meeting_id: int


class ShowMeeting(MeetingCallback, tag="tm"):
    """Show the meeting card for all organisations that the user represents."""


class ShowMeetingForOrganisation(MeetingCallback, tag="to"):
    """Show the meeting card for one of the user's organisations."""

    organisation_id: int


class RecordRsvp(MeetingCallback, tag="tr"):
    organisation_id: int
    answer: RsvpAnswer


class ShowAgenda(MeetingCallback, tag="ta"):
    """Show the agenda with its speakers and, for staff, editing buttons."""


class StartAddAgendaItems(MeetingCallback, tag="sb"):
    """Open the form for new agenda items, before or during the meeting."""


class DownloadMaterials(MeetingCallback, tag="sm"):
    """Send as many of the meeting's files as fit in a message."""


class StartRepeatMeeting(MeetingCallback, tag="sy"):
    """Open the form for a new meeting, prefilled from this one."""


class ShowRsvps(MeetingCallback, tag="tw"):
    """Show who is coming; those who run the meeting see all RSVPs."""


class DownloadCalendarFile(MeetingCallback, tag="tc"):
    """Send the meeting as an iCalendar file."""


class ManageMeeting(MeetingCallback, tag="tg"):
    """Show the current item of a meeting in progress, or else the meeting card."""


class CheckIn(MeetingCallback, tag="ui"):
    """Check in the user's own organisation."""

    organisation_id: int
    mode: AttendanceMode


class ShowMinutes(MeetingCallback, tag="up"):
    """Show the approved minutes, or the draft."""


class AgendaItemCallback(MeetingCallback):
    """Base of callbacks about one agenda item."""

    agenda_item_id: int


class ShowAgendaItem(AgendaItemCallback, tag="si"):
    """Show an agenda item with its editing buttons."""


class StartEditAgendaItem(AgendaItemCallback, tag="sw"):
    """Open the form for the item's title, speaker and duration."""


class MarkAsTypoFix(AgendaItemCallback, tag="sz"):
    """Declare that the changed title only fixes a typo in the meeting notice."""


class MoveAgendaItemUp(AgendaItemCallback, tag="su"):
    """Swap the item with the previous one."""


class MoveAgendaItemDown(AgendaItemCallback, tag="sd"):
    """Swap the item with the next one."""


class RemoveAgendaItem(AgendaItemCallback, tag="st"):
    """Remove the item from the agenda."""


class StartAddItemMaterials(AgendaItemCallback, tag="sf"):
    """Open the form for uploading files for the item."""


class ShowMaterials(MeetingCallback, tag="sk"):
    """List the files; staff also see who has downloaded them."""


class StartAddMaterials(MeetingCallback, tag="sg"):
    """Open the form for uploading files for the meeting as a whole."""


class MaterialCallback(MeetingCallback):
    """Base of callbacks about one meeting material."""

    material_id: int


class DownloadMaterial(MaterialCallback, tag="smf"):
    """Send the latest version of one file."""


class ShowMaterial(MaterialCallback, tag="sv"):
    """Show a material with its editing buttons."""


class StartReplaceMaterial(MaterialCallback, tag="ss"):
    """Open the form for uploading a new version of the material."""


class RemoveMaterial(MaterialCallback, tag="sx"):
    """Remove the material from the meeting."""


class OpenCheckIn(MeetingCallback, tag="uo"):
    """Open check-in, asking for confirmation if it is unusually early."""


class OpenCheckInEarly(MeetingCallback, tag="ue"):
    """Confirm opening check-in long before the meeting starts."""


class UndoOpenCheckIn(MeetingCallback, tag="ub"):
    """Return the meeting to the announced state while check-in is still unused."""


class ShowRoll(MeetingCallback, tag="ul"):
    """Show who has checked in, with a button to change it for each organisation."""


class CheckInOrganisation(MeetingCallback, tag="ut"):
    """Check an organisation in from the roll, on its behalf."""

    organisation_id: int


class CheckInRepresentative(MeetingCallback, tag="uf"):
    """Check an organisation in from the roll, naming the representative who came."""

    organisation_id: int
    person_id: int


class WithdrawCheckIn(MeetingCallback, tag="uu"):
    """Withdraw an organisation's check-in from the roll."""

    organisation_id: int


class ConfirmWithdrawCheckIn(WithdrawCheckIn, tag="uua"):
    """Withdraw a check-in at a closed meeting, after the warning about votes and the quorum."""


class StartRecordAttendee(MeetingCallback, tag="uta"):
    """Ask for the name of an unlisted person who came for an organisation."""

    organisation_id: int


class StartRecordGuest(MeetingCallback, tag="utg"):
    """Ask for the name of someone who represents no organisation on the roll."""


class WithdrawGuest(MeetingCallback, tag="uug"):
    guest_id: int
    """Id of the guest's check-in at this meeting."""


class AskToCheckInExpected(MeetingCallback, tag="uv"):
    """Preview the check-in of all organisations that promised to come."""


class CheckInExpected(MeetingCallback, tag="uw"):
    """Check in all organisations that promised to come."""


class ShowCheckInCode(MeetingCallback, tag="ud"):
    """Send an image of the check-in code for a projector."""


class DownloadCheckInPoster(MeetingCallback, tag="uh"):
    """Send a printable poster with the check-in code."""


class ChooseCurrentItem(MeetingCallback, tag="tgl"):
    """List the agenda, to continue the meeting with another item."""


class ShowProjector(MeetingCallback, tag="tgp"):
    """Show what the whole hall may see of a meeting in progress."""


class GoToItem(AgendaItemCallback, tag="tgg"):
    """Make this item the current one."""


class NextItem(AgendaItemCallback, tag="tgn"):
    """Move on from this item."""


class MarkItemNoted(AgendaItemCallback, tag="tgk"):
    """Resolve to take note of the item, and move on."""


class StartMotion(AgendaItemCallback, tag="tgv"):
    """Ask for the wording of a motion to put to the vote."""


class StartUnanimousMotion(AgendaItemCallback, tag="tgu"):
    """Ask for the wording of a motion that everyone present supports."""


class StartNote(AgendaItemCallback, tag="tgw"):
    """Ask for a note on the item."""


class UndoNote(AgendaItemCallback, tag="tgz"):
    """Remove the item's last note."""

    revision_id: int
    """The revision of the notes that the button was shown for."""


class AdoptLastNote(UndoNote, tag="tgy"):
    """Make the item's last note a motion that everyone present supports."""


class VoteOnLastNote(UndoNote, tag="tgx"):
    """Make the item's last note a motion and put it to the vote."""


class AskToCloseMeeting(MeetingCallback, tag="uq"):
    """Ask for confirmation before closing the meeting."""


class CloseMeeting(MeetingCallback, tag="uc"):
    """Close the meeting. This cannot be undone."""


class DownloadMinutesText(MeetingCallback, tag="zp"):
    """Send the approved minutes as plain text to paste into an email."""


class ShowMinutesItems(MeetingCallback, tag="md"):
    """List the agenda items, to choose one whose notes to edit."""


class ShowItemNotes(MeetingCallback, tag="mf"):
    """Show what the minutes say about one item."""

    item: int


class StartEditNotes(MeetingCallback, tag="mg"):
    """Open the form for one section of an item's notes."""

    item: int
    section: NotesSection


class SetItemOutcome(MeetingCallback, tag="yk"):
    """Record a standard outcome for an item that had no vote."""

    item: int
    outcome: ItemOutcome


class StartEditSignatories(MeetingCallback, tag="me"):
    """Open the form for the chair, secretary and tellers named in the minutes."""


class AskToApproveMinutes(MeetingCallback, tag="mi"):
    """Ask for confirmation before the minutes are numbered and published."""


class SetGoverningBody(MeetingCallback, tag="lo"):
    """Assign the draft minutes to another body, which has its own numbering."""

    body: GoverningBody


class ApproveMinutes(MeetingCallback, tag="mj"):
    """Approve the minutes under the number shown. This cannot be undone."""

    number: int


class StartUploadEditedMinutes(MeetingCallback, tag="lq"):
    """Open the form for uploading draft minutes edited in a word processor."""


class StartUploadSignedMinutes(MeetingCallback, tag="lr"):
    """Open the form for uploading a scan of the signed minutes."""


class DiscardMinutesFile(MeetingCallback, tag="ym"):
    """Discard an edited file that was uploaded by mistake."""

    minutes_file_id: int


class StartMinutesCorrection(MeetingCallback, tag="ls"):
    """Open the form for publishing a correction to approved minutes."""


class AttachMinutesFile(MeetingCallback, tag="lt"):
    """Confirm that a file sent outside a form is the edited or signed minutes."""

    file_id: int
    kind: MinutesFileKind


class ReportKind(StrEnum):
    """A DOCX report generated from the records of a meeting."""

    MINUTES = "minutes"
    ATTENDANCE = "attendance"
    VOTES = "votes"


class ShowMinutesFiles(MeetingCallback, tag="mk"):
    """List the stored files of the minutes and the available reports."""


class DownloadReport(MeetingCallback, tag="my"):
    """Send a generated report."""

    kind: ReportKind


class DownloadMinutesFile(MeetingCallback, tag="mz"):
    """Send a stored file of the minutes."""

    minutes_file_id: int


class DownloadSignInSheet(MeetingCallback, tag="lh"):
    """Send the printable list that attendees sign at the venue."""


class ChooseExtract(MeetingCallback, tag="lm"):
    """Ask which item an extract from the minutes should cover."""


class DownloadExtract(MeetingCallback, tag="ln"):
    item: int


class ShowActionItems(MeetingCallback, tag="mn"):
    """List the action items of the meeting."""


class StartAddActionItems(MeetingCallback, tag="mr"):
    """Open the form for action items under an agenda item (0: the whole meeting)."""

    item: int


class ActionItemCallback(Callback):
    """Base of callbacks about one action item."""

    action_item_id: int


class ShowActionItem(ActionItemCallback, tag="mt"):
    """Show the card of the action item."""


class CompleteActionItem(ActionItemCallback, tag="mu"):
    """Mark the action item as done."""


class ReopenActionItem(ActionItemCallback, tag="mv"):
    """Reopen an action item that was marked as done."""


class CancelActionItem(ActionItemCallback, tag="mw"):
    """Cancel an open action item."""


class ConvertActionItemToMilestone(ActionItemCallback, tag="mx"):
    """Create a roadmap milestone from the action item."""


class StartChangeMeeting(MeetingCallback, tag="th"):
    """Open the form for changing the time, place, link or RSVP deadline."""


class StartCancelMeeting(MeetingCallback, tag="tx"):
    """Open the form that asks why the meeting is cancelled."""


class ShowMeetingRoles(MeetingCallback, tag="tf"):
    """Show who holds which role at the meeting."""


class StartAssignMeetingRole(MeetingCallback, tag="tv"):
    """Open the form that asks who gets the role."""

    role: MeetingRole


class RevokeMeetingRole(MeetingCallback, tag="ty"):
    """Remove a person's role at the meeting."""

    person_id: int
    role: MeetingRole


class DownloadNoticeText(MeetingCallback, tag="zm"):
    """Send the current meeting notice as plain text to paste into an email."""


class ShowChecklist(Callback, tag="setup"):
    """Show the steps from an empty cluster to its first meeting."""
