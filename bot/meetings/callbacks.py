"""Button callbacks of the meetings domain.

Pages are numbered from 0. A field named `item` is the number of an item on the agenda, whereas
`item_id` is its database id.
"""

from __future__ import annotations

from enum import StrEnum

from bot.meetings.attendance.rules import Mode
from bot.meetings.minutes.rules import Body, Ending, FileKind, Part, Was
from bot.meetings.reminders.rules import Reminder
from bot.meetings.rsvp.rules import Answer
from bot.ui.callbacks import Callback


class OpenMeetings(Callback, tag="tl"):
    page: int


class CallMeeting(Callback, tag="tn"):
    """Open the form for a new meeting."""


class OfMeeting(Callback):
    """Base of callbacks about one meeting. Permissions take roles at it into account."""

    meeting_id: int


class BackToMeetings(OfMeeting, tag="tb"):
    """Show the page of the meeting list that contains this meeting."""


class OpenMeeting(OfMeeting, tag="tm"):
    """Show the meeting card for all organisations that the user represents."""


class OpenFor(OfMeeting, tag="to"):
    """Show the meeting card for one of the user's organisations."""

    organisation_id: int


class Reply(OfMeeting, tag="tr"):
    organisation_id: int
    answer: Answer


class OpenAgenda(OfMeeting, tag="ta"):
    """Show the agenda with its speakers and materials."""


class AddItems(OfMeeting, tag="sb"):
    """Open the form for new agenda items, before or during the meeting."""


class TakeMaterials(OfMeeting, tag="sm"):
    """Send the first page of the meeting's files."""


class CallAgain(OfMeeting, tag="sy"):
    """Open the form for a new meeting, prefilled from this one."""


class OpenReplies(OfMeeting, tag="tw"):
    """Show who is coming; those who run the meeting see all RSVPs."""


class TakeCalendar(OfMeeting, tag="tc"):
    """Send the meeting as an iCalendar file."""


class Manage(OfMeeting, tag="tg"):
    """Show the management screen of the meeting."""


class CheckIn(OfMeeting, tag="ui"):
    """Check in the user's own organisation."""

    organisation_id: int
    mode: Mode


class OpenMinutes(OfMeeting, tag="up"):
    """Show the approved minutes, or a summary of the draft."""


class OpenSilent(OfMeeting, tag="ts"):
    """List non-responders. Only messages sent by earlier releases have this button."""

    page: int


class OpenAnswers(OfMeeting, tag="tq"):
    """Show another page of `ShowRsvps`."""

    page: int


class EditAgenda(OfMeeting, tag="se"):
    """Show the agenda with the buttons for changing it."""


class OfItem(OfMeeting):
    """Base of callbacks about one agenda item."""

    item_id: int


class OpenItem(OfItem, tag="si"):
    """Show an agenda item with its editing buttons."""


class RewriteItem(OfItem, tag="sw"):
    """Open the form for the item's title, speaker and duration."""


class CallCorrection(OfItem, tag="sz"):
    """Declare that the changed title only fixes a typo in the meeting notice."""


class RaiseItem(OfItem, tag="su"):
    """Swap the item with the previous one."""


class LowerItem(OfItem, tag="sd"):
    """Swap the item with the next one."""


class TakeItemOut(OfItem, tag="st"):
    """Remove the item from the agenda."""


class AddItemFiles(OfItem, tag="sf"):
    """Open the form for uploading files for the item."""


class TakeMore(OfMeeting, tag="sn"):
    """Send another page of the meeting's files."""

    page: int


class KeepMaterials(OfMeeting, tag="sk"):
    """Show staff the list of files and who has downloaded them."""


class AddFiles(OfMeeting, tag="sg"):
    """Open the form for uploading files for the meeting as a whole."""


class OfFile(OfMeeting):
    """Base of callbacks about one meeting material."""

    file_id: int


class OpenFile(OfFile, tag="sv"):
    """Show a material with its editing buttons."""


class SendAgain(OfFile, tag="ss"):
    """Open the form for uploading a new version of the material."""


class RemoveFile(OfFile, tag="sx"):
    """Remove the material from the meeting."""


class KeepPage(OfMeeting, tag="sq"):
    """Show another page of `ShowMaterialsEditor`."""

    page: int


class Nudge(OfMeeting, tag="te"):
    """Former reminder button in messages of earlier releases; now lists non-responders."""


class ExtendReplies(OfMeeting, tag="sl"):
    """Extend an expired RSVP deadline and remind non-responders."""


class OpenReminders(OfMeeting, tag="sh"):
    """Show when attendees are reminded."""


class ChooseReminder(OfMeeting, tag="sj"):
    """Turn an attendee reminder on or off."""

    which: Reminder


class OpenRegistration(OfMeeting, tag="uo"):
    """Open check-in, asking for confirmation if it is unusually early."""


class OpenEarly(OfMeeting, tag="ue"):
    """Confirm opening check-in long before the meeting starts."""


class TakeOpeningBack(OfMeeting, tag="ub"):
    """Return the meeting to the announced state while check-in is still unused."""


class OpenRoll(OfMeeting, tag="ul"):
    page: int


class Tick(OfMeeting, tag="ut"):
    """Check an organisation in from the roll, on its behalf."""

    page: int
    organisation_id: int


class TickByName(OfMeeting, tag="uf"):
    """Check an organisation in from the roll, naming the representative who came."""

    page: int
    organisation_id: int
    person_id: int


class Untick(OfMeeting, tag="uu"):
    """Withdraw an organisation's check-in from the roll."""

    page: int
    organisation_id: int


class AskToTickExpected(OfMeeting, tag="uv"):
    """Preview the check-in of all organisations that promised to come."""


class TickExpected(OfMeeting, tag="uw"):
    """Check in all organisations that promised to come."""


class ShowCode(OfMeeting, tag="ud"):
    """Send an image of the check-in code for a projector."""


class PrintCode(OfMeeting, tag="uh"):
    """Send a printable poster with the check-in code."""


class AskToCloseMeeting(OfMeeting, tag="uq"):
    """Ask for confirmation before closing the meeting."""


class CloseMeeting(OfMeeting, tag="uc"):
    """Close the meeting. This cannot be undone."""


class ReadDraft(OfMeeting, tag="xe"):
    """Show the full text of the minutes, even if they are a draft."""


class TakeLetter(OfMeeting, tag="zp"):
    """Send the approved minutes as plain text to paste into an email."""


class OpenPresence(OfMeeting, tag="yh"):
    """Show the attendance in the draft minutes, for correction."""

    page: int


class CorrectPresence(OfMeeting, tag="yi"):
    """Mark an organisation as present or absent in the draft minutes."""

    organisation_id: int
    person_id: int
    """The representative who attended; 0 if not chosen."""
    was: Was


class CorrectSurely(CorrectPresence, tag="yj"):
    """Confirm a correction after the warning about votes and the quorum."""


class OpenItems(OfMeeting, tag="md"):
    """List the agenda items, to choose one whose notes to edit."""


class OpenItemCourse(OfMeeting, tag="mf"):
    """Show what the minutes say about one item."""

    item: int


class WritePart(OfMeeting, tag="mg"):
    """Open the form for one section of an item's notes."""

    item: int
    part: Part


class EndItem(OfMeeting, tag="yk"):
    """Record a standard outcome for an item that had no vote."""

    item: int
    how: Ending


class ChooseItem(Callback, tag="mo"):
    """Ask which agenda item a free message is a note for."""

    unaddressed_id: int
    meeting_id: int


class NoteAt(Callback, tag="mp"):
    """Append a free message to the discussion notes of an item."""

    unaddressed_id: int
    meeting_id: int
    item: int


class MakeOpinion(Callback, tag="xg"):
    """Turn the last discussion note of a ballot's item into a dissent."""

    ballot_id: int
    written: int
    """The revision of the notes that the button was shown for."""
    organisation_id: int
    """The dissenting organisation; 0 if not chosen yet."""


class MakeResolution(OfMeeting, tag="mq"):
    """Turn the last discussion note of an item into a resolution."""

    item: int
    written: int
    """The revision of the notes that the button was shown for."""
    after: int
    """Leading characters to drop: the "Speaker: " prefix of a forwarded message."""


class NameHeads(OfMeeting, tag="me"):
    """Open the form for the chair, secretary and tellers named in the minutes."""


class AskToApprove(OfMeeting, tag="mi"):
    """Ask for confirmation before the minutes are numbered and published."""


class TurnBody(OfMeeting, tag="lo"):
    """Assign the draft minutes to another body, which has its own numbering."""

    body: Body


class Approve(OfMeeting, tag="mj"):
    """Approve the minutes under the number shown. This cannot be undone."""

    number: int


class SendCorrected(OfMeeting, tag="lq"):
    """Open the form for uploading draft minutes edited in a word processor."""


class SendSigned(OfMeeting, tag="lr"):
    """Open the form for uploading a scan of the signed minutes."""


class DropFile(OfMeeting, tag="ym"):
    """Discard an edited file that was uploaded by mistake."""

    file_id: int


class Correct(OfMeeting, tag="ls"):
    """Open the form for publishing a correction to approved minutes."""


class FileIsMinutes(OfMeeting, tag="lt"):
    """Confirm that a file sent outside a form is the edited or signed minutes."""

    file_id: int
    kind: FileKind


class PaperKind(StrEnum):
    """A DOCX report generated from the records of a meeting."""

    MINUTES = "minutes"
    ATTENDANCE = "attendance"
    VOTES = "votes"


class OpenFiles(OfMeeting, tag="mk"):
    """List the stored files of the minutes and the available reports."""


class TakePaper(OfMeeting, tag="my"):
    """Send a generated report."""

    kind: PaperKind


class TakeKept(OfMeeting, tag="mz"):
    """Send a stored file of the minutes."""

    file_id: int


class TakeSheet(OfMeeting, tag="lh"):
    """Send the printable list that attendees sign at the venue."""


class ChooseExtract(OfMeeting, tag="lm"):
    """Ask which item an extract from the minutes should cover."""


class TakeExtract(OfMeeting, tag="ln"):
    item: int


class OpenDuties(OfMeeting, tag="mn"):
    """List the action items of the meeting."""


class EntrustItem(OfMeeting, tag="mr"):
    """Open the form for action items under an agenda item (0: the whole meeting)."""

    item: int


class OfDuty(Callback):
    """Base of callbacks about one action item."""

    duty_id: int


class OpenDuty(OfDuty, tag="mt"):
    """Show the card of the action item."""


class ReportDone(OfDuty, tag="mu"):
    """Mark the action item as done."""


class Reopen(OfDuty, tag="mv"):
    """Reopen an action item that was marked as done."""


class Drop(OfDuty, tag="mw"):
    """Cancel an open action item."""


class MakeMilestone(OfDuty, tag="mx"):
    """Create a roadmap milestone from the action item."""


class Change(OfMeeting, tag="th"):
    """Open the form for changing the time, place, link or RSVP deadline."""


class Cancel(OfMeeting, tag="tx"):
    """Open the form that asks why the meeting is cancelled."""


class Office(StrEnum):
    """A role that a person holds at one meeting."""

    CHAIR = "chair"
    MINUTE_TAKER = "minute_taker"
    TELLER = "teller"
    INVITED = "invited"


class OpenOffices(OfMeeting, tag="tf"):
    """Show who holds which role at the meeting."""


class NameOfficer(OfMeeting, tag="tv"):
    """Open the form that asks who gets the role."""

    office: Office


class TakeOffice(OfMeeting, tag="ty"):
    """Remove a person's role at the meeting."""

    person_id: int
    office: Office


class TakeLetterLetters(OfMeeting, tag="zm"):
    """Send the current meeting notice as plain text to paste into an email."""
