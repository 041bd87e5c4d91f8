"""Temporary states of the cluster, for routes and forms that it otherwise always refuses."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.ballots import callbacks as ballots
from bot.ballots.voting.rules import VoteSource
from bot.cooperation import callbacks as cooperation
from bot.cooperation.needs.rules import Need
from bot.documents import callbacks as documents
from bot.documents.review.rules import Conclusion
from bot.home import callbacks as home
from bot.meetings import callbacks as meetings
from bot.people import callbacks as people
from bot.roadmap import callbacks as roadmap
from bot.ui.callbacks import Callback
from bot.ui.confirmation import Confirm
from bot.ui.forms import callbacks as forms
from bot.ui.records.callbacks import EditRecord
from tests.support.crawl.cluster import (
    ABSENT_LISTING,
    CLOSED,
    DELETED,
    DRAFT_BALLOT,
    FOREIGN,
    LEFT,
    NEIGHBOUR,
    OPEN_BALLOT,
    OWN,
    PLANNED,
    RUNNING,
    SENT_NEWS,
    THIRD,
    Action,
)
from tests.support.crawl.roles import Role


class OpenInvitationLink:
    """The step of opening the invitation link in the previous reply."""


@dataclass(frozen=True)
class Press:
    """The step of pressing the button with this label in the previous reply."""

    label: str


Step = Action | OpenInvitationLink | Press | type[Callback]


@dataclass(frozen=True)
class State:
    """How to reach a state. A callback class stands for that button of the previous reply."""

    buttons: Sequence[Callback | type[Callback]]
    """What every role presses in this state."""
    steps: Sequence[Role | Step] = ()
    """What ORGANISER does first; a role hands the remaining steps over to that person."""
    sql: str = ""
    """Runs after the steps, for what no button does at once: a count, a restore, an email."""
    initial_sql: str = ""
    """Runs before the steps."""


_ADD_ORGANISATION = people.NewOrganisation(), "ООО «Преемник»", forms.SubmitForm
_MERGE = people.MergeOrganisations(LEFT, DELETED + 1)
"""The other organisations are on the rolls of open ballots."""
_ADD_LATE_ITEM = meetings.StartAddAgendaItems(FOREIGN), "Новый вопрос", forms.SubmitForm
_MAKE_RANKED = """UPDATE ballots SET kind = 'ranked', options = '[["1", "A"], ["2", "B"]]'"""
_LATE_ITEM = 11
_CURRENT_ITEM = 7
"""Of the meeting FOREIGN."""
_ITEM_ACTIONS = (
    meetings.NextItem,
    meetings.MarkItemNoted,
    meetings.StartNote,
    meetings.StartMotion,
    meetings.StartUnanimousMotion,
)
_WITHDRAW_MOTION = ballots.WithdrawBallot(FOREIGN)
_TAKE_NOTE = (_WITHDRAW_MOTION, meetings.StartNote(FOREIGN, _CURRENT_ITEM), "Запись")
_DRAFT_POLL = ballots.CreatePoll(), "PollQuestion\n20.03.2026\n23.03.2026"
_PROVISIONAL_RESULT = (
    Role.SECOND_ORGANISER,
    ballots.EnterManualVote(RUNNING, NEIGHBOUR, VoteSource.HAND, "for"),
    ballots.EnterManualVote(RUNNING, THIRD, VoteSource.HAND, "against"),
    ballots.ConfirmCloseItemBallot(RUNNING),
)
_NEEDS = (Need("ProfileNeeds", OWN, ""), Need("ProjectNeed", OWN, "", project_id=1))

STATES = (
    # Needs and joint projects
    State([cooperation.ShowNeed(OWN, need.fingerprint) for need in _NEEDS]),
    State([cooperation.CloseNeed(OWN, need.fingerprint) for need in _NEEDS]),
    State([cooperation.AskToJoinProject(2, OWN)]),
    # People
    State(
        [people.TakeInvitation],
        [people.Invite(ABSENT_LISTING), Role.OUTSIDER, OpenInvitationLink()],
    ),
    State([_MERGE], _ADD_ORGANISATION),
    State([Confirm], [*_ADD_ORGANISATION, _MERGE]),
    State(
        [people.ReturnAsOrganiser()],
        [people.RemoveOrganiser(1), Confirm],
        sql="""UPDATE people SET signed_in_at = NULL
            WHERE id IN (SELECT person_id FROM organisers WHERE ended_at IS NULL)""",
    ),
    State(
        [documents.SetCouncilElection(CLOSED), documents.ChooseCouncilElection()],
        sql=f"UPDATE ballots SET kind = 'election' WHERE id = {CLOSED}",
    ),
    State([people.StartApplication()], [home.SetIdentifiersRequired(0)]),
    State([meetings.ShowChecklist()], sql="UPDATE listings SET ended_at = 1"),
    # Meetings
    State(
        [meetings.CloseMeeting(RUNNING), meetings.CloseMeeting(FOREIGN)],
        [_WITHDRAW_MOTION],
        f"UPDATE ballots SET meeting_id = NULL, agenda_item = NULL WHERE meeting_id = {RUNNING}",
    ),
    State([meetings.StartAddActionItems(FOREIGN, 3)], _ADD_LATE_ITEM),
    State(
        [action(id_, _CURRENT_ITEM) for action in _ITEM_ACTIONS for id_ in (FOREIGN, RUNNING)],
        [_WITHDRAW_MOTION],
    ),
    State([meetings.UndoNote], [meetings.ManageMeeting(RUNNING), meetings.StartNote, "Запись"]),
    State([meetings.VoteOnLastNote], [*_TAKE_NOTE, meetings.StartMotion(FOREIGN, _CURRENT_ITEM)]),
    State(
        [meetings.AdoptLastNote],
        [*_TAKE_NOTE, meetings.StartUnanimousMotion(FOREIGN, _CURRENT_ITEM)],
    ),
    State(
        [forms.ResumeForm(PLANNED, "meeting_change")],
        [meetings.StartChangeMeeting(PLANNED), forms.EditAnswer, "03.03.2026 12:00"],
    ),
    # Ballots
    State(
        [ballots.AskToExtendBallot(OPEN_BALLOT), ballots.ExtendBallot(OPEN_BALLOT, 1)],
        sql=f"UPDATE ballots SET took_part = 1 WHERE id = {OPEN_BALLOT}",
    ),
    State(
        [forms.ResumeForm(0, "rules")],
        [ballots.ChangeRules()],
        "UPDATE cluster_settings SET quorum = 'none'",
    ),
    State([ballots.ShowReview(RUNNING), ballots.ConfirmResults(RUNNING)], _PROVISIONAL_RESULT),
    State(
        [ballots.UpholdEntries(RUNNING), ballots.OrderRepeat(RUNNING)],
        [*_PROVISIONAL_RESULT, Role.EMAIL_MEMBER, ballots.DisputeEntry(2)],
    ),
    State(
        [ballots.ChooseLegalForms(DRAFT_BALLOT), ballots.SetLegalForm(DRAFT_BALLOT, 1, "fund")],
        sql=f"""UPDATE ballots SET kind = 'single_choice', options = '[["ano", "A"], ["ooo", "B"]]'
            WHERE id = {DRAFT_BALLOT}""",
    ),
    State(
        [ballots.PutToVote],
        [
            *_ADD_LATE_ITEM,
            _WITHDRAW_MOTION,
            meetings.GoToItem(FOREIGN, _LATE_ITEM),
            meetings.StartMotion,
            "Принять",
            meetings.ManageMeeting(FOREIGN),
        ],
    ),
    State(
        [ballots.CancelOpening(DRAFT_BALLOT + 2)],
        [
            *(ballots.CreateBallot(), "Предложение", "Устав", "Принять устав", "Большинство"),
            *("4 марта 10:00", "6 марта 18:00", "Поимённо", ballots.PublishBallot),
        ],
    ),
    State(
        [ballots.MarkManualVote(OPEN_BALLOT, FOREIGN, VoteSource.PHONE, "A")],
        sql=f"{_MAKE_RANKED} WHERE id = {OPEN_BALLOT}",
    ),
    State(
        [ballots.ShowPairwise(CLOSED)],
        initial_sql=f"UPDATE votes SET choice = 'A' WHERE ballot_id = {CLOSED}",
        sql=f"{_MAKE_RANKED} WHERE id = {CLOSED}",
    ),
    State(
        [ballots.StartPaperCount(RUNNING), ballots.StartPaperCount(FOREIGN)],
        sql=f"""UPDATE ballots SET procedure = 'paper', may_change = 0
            WHERE id IN ({RUNNING}, {FOREIGN})""",
    ),
    State(
        [ballots.RepeatBallot(CLOSED)],
        sql=f"UPDATE ballots SET verdict = 'not_adopted' WHERE id = {CLOSED}",
    ),
    State(
        [ballots.VoidBallot(OPEN_BALLOT)],
        [ballots.VerifyBallot(OPEN_BALLOT)],
        initial_sql=f"UPDATE ballots SET question = 'Другое' WHERE id = {OPEN_BALLOT}",
    ),
    State(
        [ballots.RewordDecision(CLOSED)],
        sql=f"UPDATE ballots SET meeting_id = NULL, agenda_item = NULL WHERE id = {CLOSED}",
    ),
    State([ballots.SetSeveralAnswers, ballots.EditPoll, ballots.SendPoll], _DRAFT_POLL),
    State([ballots.ClosePoll, ballots.ShowPollAnswers], [*_DRAFT_POLL, ballots.SendPoll]),
    State([ballots.ShowPoll], [*_DRAFT_POLL, ballots.SendPoll, ballots.ShowPollAnswers]),
    State([ballots.AnswerPoll], [*_DRAFT_POLL, ballots.SendPoll, Role.OBSERVER, "опрос"]),
    State(
        [ballots.ShowPollFor],
        [*_DRAFT_POLL, ballots.SendPoll, Role.MAIN, "опрос"],
        initial_sql=f"""UPDATE listings
            SET person_id = (SELECT person_id FROM listings WHERE id = 1)
            WHERE id = {ABSENT_LISTING}""",
    ),
    # Documents
    State([documents.DeleteVersion(3)], sql="UPDATE document_reviews SET edition = 1"),
    State([documents.AnswerComment(1, 0, conclusion) for conclusion in Conclusion]),
    State(
        [documents.DownloadCommentFile(1)],
        sql="""UPDATE review_comments
            SET file = (SELECT reference FROM files WHERE name = 'ReviewedFile.docx')""",
    ),
    # Road map, messages and forms
    State([roadmap.ChangeDueDate(2)], [roadmap.ApprovePostponement(2, 6)]),
    State(
        [forms.PickOption, forms.ShowOptions],
        [EditRecord(SENT_NEWS, "announcement"), Press("Организации")],
    ),
    State(
        [home.SendHeldMessages(1), home.DiscardHeldMessages(1)],
        sql="""INSERT INTO restore_times (name, at)
            VALUES ('pending restore', 1000000), ('backup', 0), ('restore', 1000000)""",
    ),
    State(
        [forms.ResumeForm(2, "inquiry_by_letter")],
        [home.AnswerInquiry(2)],
        "UPDATE drafts SET form = 'inquiry_by_letter' WHERE form LIKE 'inquiry%'",
    ),
    State([forms.AskToRestartForm(0, "application"), forms.RestartForm(0, "application")]),
)
