"""The buttons by which the features above `assembly` link to each other.

A field named `acting_for` is the id of the organisation for which the user acts. If it is 0, the
organisation is worked out, or asked for, when the button is pressed.

The callbacks for Edit, Delete, History and files serve every record, and are in
`bot.framework.records`.
"""

from __future__ import annotations

from typing import Annotated

from bot.framework.callbacks import Callback
from bot.framework.i18n import Language

# Bodies


class ShowBodies(Callback, tag="bodies"):
    pass


class CallMeeting(Callback, tag="bodycall"):
    """Open the meeting form for a body."""

    body_id: int


class CallMeetingFromPoll(Callback, tag="pollmeet"):
    """Open the meeting form for a poll's body, with one of its dates."""

    poll_id: int
    start: Annotated[str, 32]
    """A time with its offset in ISO format, or a period such as "10.03.2026 15:00-17:30"."""


# Polls


class NewPoll(Callback, tag="pollnew"):
    pass


class ShowPoll(Callback, tag="poll"):
    poll_id: int


# Meetings


class ShowMeetings(Callback, tag="mtgs"):
    pass


class ShowMeeting(Callback, tag="mtg"):
    meeting_id: int


class ShowAgenda(Callback, tag="agenda"):
    """Show the agenda items and the files of a meeting."""

    meeting_id: int


class NewMeeting(Callback, tag="mtgnew"):
    pass


class CopyMeeting(Callback, tag="mtgcopy"):
    """Call a meeting like this one."""

    meeting_id: int


# Attendance


class ShowAttendance(Callback, tag="att"):
    meeting_id: int


# Agenda and voting in the hall


class ShowAgendaItem(Callback, tag="item"):
    agenda_item_id: int


class AddNote(Callback, tag="itemnote"):
    """Add the text that is typed on an item's screen to its notes."""

    agenda_item_id: int


class ChooseTypedResolution(Callback, tag="typedlist"):
    """Ask which of a meeting's typed resolutions was voted on."""

    meeting_id: int


class VoteOnTyped(Callback, tag="typedvote"):
    """Turn a typed resolution into a motion."""

    agenda_item_id: int
    digest: int
    """A digest of the resolution's words."""


class SayWhenDecided(Callback, tag="typedwhen"):
    """Say whether those on whom a typed resolution's quorum hangs were there for it."""

    FIELDS_WITHOUT_POLICY = ("is_before",)

    agenda_item_id: int
    digest: int
    """A digest of the resolution's words."""
    is_before: int


class ShowTypedHall(Callback, tag="typedhall"):
    """Show who was in the hall for a typed resolution."""

    agenda_item_id: int
    digest: int = 0
    """A digest of the resolution's words; 0 asks which, if the item has several."""


class ShowBallotHall(Callback, tag="votehall"):
    """Show who was in the hall for a ballot."""

    ballot_id: int


class NewMotion(Callback, tag="motion"):
    agenda_item_id: int


class ShowHands(Callback, tag="hands"):
    """Show the screen on which those who run a meeting hold or correct one of its ballots."""

    ballot_id: int


class EnterPaperCount(Callback, tag="papers"):
    ballot_id: int


class NextRoundInHall(Callback, tag="hallround"):
    ballot_id: int


# Absentee votes


class ShowBallots(Callback, tag="blts"):
    pass


class ShowAbsenteeVote(Callback, tag="abs"):
    """Show the list of a vote's questions or, if it has only one, the page of that ballot."""

    absentee_vote_id: int


class NewElection(Callback, tag="elect"):
    body_id: int


class NewAbsenteeVote(Callback, tag="absnew"):
    """Start a poll or a remote ballot. The first question is which."""


class CompareLegalForms(Callback, tag="bltforms"):
    ballot_id: int


class CompareAllLegalForms(Callback, tag="allforms"):
    """Compare the forms that a new ballot could offer. The fields name the draft to return to."""

    form_subject: int
    form_name: Annotated[str, 28]


class SendCorrected(Callback, tag="absagain"):
    """Open the form with the questions of a cancelled ballot."""

    ballot_id: int


class NextRound(Callback, tag="round"):
    ballot_id: int


# A ballot


class NewBallot(Callback, tag="bltnew"):
    agenda_item_id: int


class ShowBallot(Callback, tag="blt"):
    ballot_id: int


Choice = Annotated[str, 20]
"""A vote's choice, written as in `Vote.choice`."""


class StartVoting(Callback, tag="votes"):
    absentee_vote_id: int
    acting_for: int


class CastVote(Callback, tag="cv"):
    IS_CONFIDENTIAL = True

    ballot_id: int
    acting_for: int
    version: int
    """The `Ballot.wording_version` that was shown with the button."""
    choice: Choice


# Minutes


class ShowMinutes(Callback, tag="min"):
    minutes_id: int
    """The id of the meeting or absentee vote."""


class NewAgendaItem(Callback, tag="itemnew"):
    meeting_id: int


class TickAttendance(Callback, tag="atttick"):
    meeting_id: int


class ShowDraftItem(Callback, tag="minitem"):
    """Show an agenda item as the minutes will print it, with the ways to add to it."""

    agenda_item_id: int


class ShowDraftHands(Callback, tag="minhands"):
    """Show the hands of a ballot on a page that leads back to the draft minutes."""

    FIELDS_WITHOUT_POLICY = ("is_correction",)

    ballot_id: int
    is_correction: int
    """Whether the ballot was counted already. If it was not, its count ends this step."""


class IssueMinutes(Callback, tag="minissue"):
    """Issue the minutes, or reissue them as a new edition."""

    minutes_id: int


class GetMinutesFile(Callback, tag="minfile"):
    minutes_id: int
    number: int
    """The number of the edition; 0 for the latest one, or for the draft."""
    language: Language


class GetExtract(Callback, tag="extract"):
    agenda_item_id: int


# Decisions and dissents


class ShowDecisions(Callback, tag="decs"):
    pass


class ShowBodyDecisions(Callback, tag="bodydecs"):
    body_id: int


class ShowDecision(Callback, tag="dec"):
    decision_id: int


class AddDissent(Callback, tag="dissent"):
    ballot_id: int
    acting_for: int


class AddItemDissent(Callback, tag="dissentitem"):
    """Dissent from what was resolved without a vote under an agenda item."""

    agenda_item_id: int
    acting_for: int


class WithdrawItemDissent(Callback, tag="undissentitem"):
    agenda_item_id: int
    acting_for: int


class ChooseDissent(Callback, tag="dissentto"):
    """Ask which of a meeting's ballots or typed resolutions the dissent is about."""

    minutes_id: int


# Action items


class NewActionItems(Callback, tag="actnew"):
    agenda_item_id: int
