"""Button callbacks of the meetings domain."""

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
    """An organiser calls a meeting."""


class OfMeeting(Callback):
    """Whatever is pressed about one meeting."""

    meeting_id: int


class BackToMeetings(OfMeeting, tag="tb"):
    """The page of the list on which a meeting stands."""


class OpenMeeting(OfMeeting, tag="tm"):
    """Its card, with all the organisations that the person acts for."""


class OpenFor(OfMeeting, tag="to"):
    """Its card, with one of several organisations that the person acts for."""

    organisation_id: int


class Reply(OfMeeting, tag="tr"):
    organisation_id: int
    answer: Answer


class OpenAgenda(OfMeeting, tag="ta"):
    """Its items with their speakers."""


class AddItems(OfMeeting, tag="sb"):
    """Add items to the agenda, also while the meeting goes on."""


class TakeMaterials(OfMeeting, tag="sm"):
    """The files for it."""


class CallAgain(OfMeeting, tag="sy"):
    """Call another meeting like this one."""


class OpenReplies(OfMeeting, tag="tw"):
    """Who comes; to organisers, who answered what."""


class TakeCalendar(OfMeeting, tag="tc"):
    """The file for a calendar."""


class Manage(OfMeeting, tag="tg"):
    """What an organiser may do about it."""


class CheckIn(OfMeeting, tag="ui"):
    """The organisation registers on the day."""

    organisation_id: int
    mode: Mode


class OpenMinutes(OfMeeting, tag="up"):
    """The minutes, once it is closed."""


class OpenSilent(OfMeeting, tag="ts"):
    """Those who have not replied, in messages of earlier versions."""

    page: int


class OpenAnswers(OfMeeting, tag="tq"):
    """A page of who answered what, or of who comes."""

    page: int


class EditAgenda(OfMeeting, tag="se"):
    """The agenda, to be changed by an organiser."""


class OfItem(OfMeeting):
    """Whatever is pressed about one item."""

    item_id: int


class OpenItem(OfItem, tag="si"):
    """One item, with what can be done with it."""


class RewriteItem(OfItem, tag="sw"):
    """Write it anew."""


class CallCorrection(OfItem, tag="sz"):
    """Its title has only lost a typing error since the notice."""


class RaiseItem(OfItem, tag="su"):
    """One place up."""


class LowerItem(OfItem, tag="sd"):
    """One place down."""


class TakeItemOut(OfItem, tag="st"):
    """It is not discussed."""


class AddItemFiles(OfItem, tag="sf"):
    """Files for this item."""


class TakeMore(OfMeeting, tag="sn"):
    """The next files."""

    page: int


class KeepMaterials(OfMeeting, tag="sk"):
    """The files as organisers see them."""


class AddFiles(OfMeeting, tag="sg"):
    """More files for the whole meeting."""


class OfFile(OfMeeting):
    """Whatever is pressed about one file."""

    file_id: int


class OpenFile(OfFile, tag="sv"):
    """One file, with what can be done with it."""


class SendAgain(OfFile, tag="ss"):
    """A new edition of it."""


class RemoveFile(OfFile, tag="sx"):
    """Take it away."""


class KeepPage(OfMeeting, tag="sq"):
    """A page of the files as organisers see them."""

    page: int


class Nudge(OfMeeting, tag="te"):
    """Who has not replied, in messages of earlier versions."""


class ExtendReplies(OfMeeting, tag="sl"):
    """Give the silent another day, and remind them."""


class OpenReminders(OfMeeting, tag="sh"):
    """When those who come are reminded."""


class ChooseReminder(OfMeeting, tag="sj"):
    """Turn a reminder on or off."""

    which: Reminder


class OpenRegistration(OfMeeting, tag="uo"):
    """An organiser opens the registration."""


class OpenEarly(OfMeeting, tag="ue"):
    """The organiser opens it long before the meeting, and was asked."""


class TakeOpeningBack(OfMeeting, tag="ub"):
    """Nobody has registered yet: the meeting becomes what it was."""


class OpenRoll(OfMeeting, tag="ul"):
    page: int


class Tick(OfMeeting, tag="ut"):
    """An organiser registers an organisation."""

    page: int
    organisation_id: int


class TickByName(OfMeeting, tag="uf"):
    """An organiser registers an organisation by the one of its people who came."""

    page: int
    organisation_id: int
    person_id: int


class Untick(OfMeeting, tag="uu"):
    """An organiser takes a registration back."""

    page: int
    organisation_id: int


class AskToTickExpected(OfMeeting, tag="uv"):
    """Show who promised to come, to register them together."""


class TickExpected(OfMeeting, tag="uw"):
    """Register them."""


class ShowCode(OfMeeting, tag="ud"):
    """Show the code, large."""


class PrintCode(OfMeeting, tag="uh"):
    """A sheet for the door."""


class AskToCloseMeeting(OfMeeting, tag="uq"):
    """Ask before a meeting is closed."""


class CloseMeeting(OfMeeting, tag="uc"):
    """Close it: this cannot be undone."""


class ReadDraft(OfMeeting, tag="xe"):
    """The text of a draft."""


class TakeLetter(OfMeeting, tag="zp"):
    """Approved minutes as the text of a letter."""


class OpenPresence(OfMeeting, tag="yh"):
    """Who was there, by the draft."""

    page: int


class CorrectPresence(OfMeeting, tag="yi"):
    """An organisation was there, or was not; `person_id` is who came, 0 where nobody was named."""

    organisation_id: int
    person_id: int
    was: Was


class CorrectSurely(CorrectPresence, tag="yj"):
    """The organiser has read how it voted, and what becomes of the quorum."""


class OpenItems(OfMeeting, tag="md"):
    """The items of the minutes, to correct one."""


class OpenItemCourse(OfMeeting, tag="mf"):
    """What the minutes say of one item."""

    item: int


class WritePart(OfMeeting, tag="mg"):
    """Write a part of an item anew."""

    item: int
    part: Part


class EndItem(OfMeeting, tag="yk"):
    """Say in one press what came of an item."""

    item: int
    how: Ending


class ChooseItem(Callback, tag="mo"):
    """A text is for the minutes: of which item?"""

    unaddressed_id: int
    meeting_id: int


class NoteAt(Callback, tag="mp"):
    """Write a text down at an item: what was said, or what was resolved."""

    unaddressed_id: int
    meeting_id: int
    item: int


class MakeOpinion(Callback, tag="xg"):
    """What was noted last at the item of a ballot is a dissenting opinion.

    `organisation_id` is whose, 0 as long as nobody has said it.
    """

    ballot_id: int
    written: int
    organisation_id: int


class MakeResolution(OfMeeting, tag="mq"):
    """What was noted last at an item was a decision; `written` is the row of those words.

    They begin `after` so many signs, which name the speaker of what was forwarded.
    """

    item: int
    written: int
    after: int


class NameHeads(OfMeeting, tag="me"):
    """Say who chaired, who took the minutes, who counted."""


class AskToApprove(OfMeeting, tag="mi"):
    """Ask before minutes get their number and everybody reads them."""


class TurnBody(OfMeeting, tag="lo"):
    """They are the minutes of another body, which counts its own."""

    body: Body


class Approve(OfMeeting, tag="mj"):
    """Number the minutes and tell everybody: this cannot be undone."""

    number: int


class SendCorrected(OfMeeting, tag="lq"):
    """The minutes were corrected in Word: take that file."""


class SendSigned(OfMeeting, tag="lr"):
    """The minutes are signed: take the scan."""


class DropFile(OfMeeting, tag="ym"):
    """The corrected file was the wrong one: the minutes that the bot draws count again."""

    file_id: int


class Correct(OfMeeting, tag="ls"):
    """Something is wrong in approved minutes."""


class FileIsMinutes(OfMeeting, tag="lt"):
    """A file that was sent unasked is that of the minutes."""

    file_id: int
    kind: FileKind


class PaperKind(StrEnum):
    """What is drawn of the records of a meeting."""

    MINUTES = "minutes"
    ATTENDANCE = "attendance"
    VOTES = "votes"


class OpenFiles(OfMeeting, tag="mk"):
    """Which files there are."""


class TakePaper(OfMeeting, tag="my"):
    """Have a file drawn."""

    kind: PaperKind


class TakeKept(OfMeeting, tag="mz"):
    """Have a file that was sent, as it came."""

    file_id: int


class TakeSheet(OfMeeting, tag="lh"):
    """Have the list on which people sign in the hall, before anybody has come."""


class ChooseExtract(OfMeeting, tag="lm"):
    """Of which item is an extract wanted?"""


class TakeExtract(OfMeeting, tag="ln"):
    item: int


class OpenDuties(OfMeeting, tag="mn"):
    """What was given to whom at a meeting."""


class EntrustItem(OfMeeting, tag="mr"):
    """Say who does what by an item of the agenda."""

    item: int


class OfDuty(Callback):
    """Whatever is pressed about one assignment."""

    duty_id: int


class OpenDuty(OfDuty, tag="mt"):
    """Its card."""


class ReportDone(OfDuty, tag="mu"):
    """The responsible organisation has done it."""


class Reopen(OfDuty, tag="mv"):
    """An organiser finds that it is not done."""


class Drop(OfDuty, tag="mw"):
    """An organiser takes it back."""


class MakeMilestone(OfDuty, tag="mx"):
    """Let it be a milestone of the road map."""


class Change(OfMeeting, tag="th"):
    """Change time, place or the deadline for replies."""


class Cancel(OfMeeting, tag="tx"):
    """Call it off."""


class Office(StrEnum):
    """The roles at one meeting."""

    CHAIR = "chair"
    MINUTE_TAKER = "minute_taker"
    TELLER = "teller"
    INVITED = "invited"


class OpenOffices(OfMeeting, tag="tf"):
    """Who is what at it."""


class NameOfficer(OfMeeting, tag="tv"):
    """Give somebody a role at it; it asks to whom."""

    office: Office


class TakeOffice(OfMeeting, tag="ty"):
    """Take a role at it back."""

    person_id: int
    office: Office


class TakeLetterLetters(OfMeeting, tag="zm"):
    """The notice of a meeting, as it stands now."""
