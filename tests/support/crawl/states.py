"""Temporary states of the cluster, for routes and forms that it otherwise always refuses."""

from __future__ import annotations

from bot.features.absentee.callbacks import (
    AddQuestion,
    CloseEarly,
    NewLegalFormBallot,
    SendNow,
    ShowGuide,
)
from bot.features.announcements.callbacks import KeepNewText, NewAnnouncement
from bot.features.assembly import callbacks as assembly
from bot.features.assembly.callbacks import TickAttendance
from bot.features.ballots.callbacks import ReplaceVote, ShowBallotSubject
from bot.features.bodies.callbacks import ApplyForce
from bot.features.home import callbacks as home
from bot.features.home.places import option_id
from bot.features.inbox.callbacks import FillForm
from bot.features.meetings.agenda.callbacks import MarkNoteDecided, UndoNote
from bot.features.meetings.attendance.callbacks import (
    AddGroupToCounts,
    AddToCounts,
    SaveTicksAsLeft,
    SetGuestPresence,
)
from bot.features.meetings.callbacks import NoteMessage
from bot.features.meetings.hall.callbacks import (
    AskForHands,
    CloseInHall,
    EnterHand,
    EnterOtherHands,
    EnterSelectedHands,
    MarkInBallotHall,
    MarkInTypedHall,
    SelectVoter,
)
from bot.features.minutes.callbacks import (
    CloseWithoutMinutes,
    CorrectMinutes,
    SignMinutes,
    WithdrawMinutesScan,
)
from bot.features.people import callbacks as people
from bot.features.polls.callbacks import NewOpinionPoll
from bot.features.roadmap.callbacks import KeepDone
from bot.framework.confirmation import Confirm
from bot.framework.forms import callbacks as forms
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from tests.support.crawl.assembly import (
    COUNCIL,
    FINISHED,
    FOREIGN,
    FOREIGN_DRAFT,
    HALL_BALLOTS,
    ISSUED,
    OPEN_VOTE,
    PHONED_VOTE,
    PLANNED,
    PREPARED_BALLOTS,
    REMOTE_BALLOT,
    REMOTE_SECRET_BALLOT,
    RUNNING,
    SIGNED,
    UNSENT_BALLOT,
    UNSENT_VOTE,
    first_item,
)
from tests.support.crawl.cluster import SENT_NEWS
from tests.support.crawl.roles import ABSENT_LISTING, DELETED, LEFT, LISTINGS, NEIGHBOUR, Role
from tests.support.crawl.steps import EditField, OpenInvitationLink, State
from tests.support.plugins import collect_items

_ADD_ORGANISATION = (
    people.NewOrganisation(),
    "ООО «Преемник»",
    forms.SkipQuestion,
    forms.ChooseAnswer,
    forms.SubmitForm,
)
_MERGE = people.MergeOrganisations(LEFT, DELETED + 1)
"""The other organisations are on the rolls of open ballots."""
_DEPUTY_ID = 4
"""People are numbered in the order of their roles."""
_DECIDE_ON_ADDRESS = (people.PassAddress(_DEPUTY_ID), people.AllowJoining(_DEPUTY_ID))
_PROVE_ADDRESS = f"""INSERT INTO successions (identity_id, listing_id, is_successor, proved_at)
    SELECT id, {LISTINGS[Role.DEPUTY]}, 1, 1 FROM identities
    WHERE address = '{Role.LISTED.email}'"""
_CLOSE_MEETINGS = "UPDATE meetings SET closed_at = starts_at WHERE closed_at IS NULL"
_DECIDE_NOTHING = f"UPDATE ballots SET cancel_reason = 'Ошибка' WHERE meeting_id = {PHONED_VOTE}"
_REMOTE_VOTES = [
    assembly.CastVote(id_, 0, 0, "for") for id_ in (REMOTE_BALLOT, REMOTE_SECRET_BALLOT)
]
_ALL_VOTE = (Role.EMAIL_MEMBER, *_REMOTE_VOTES, Role.SECRETARY, *_REMOTE_VOTES, Role.ORGANISER)
_MISS_VOTE = (
    EnterHand(PREPARED_BALLOTS[0], NEIGHBOUR, 1, "absent"),
    CloseInHall(PREPARED_BALLOTS[0]),
    Confirm,
)
_ALL_ALONG = AddToCounts(RUNNING, NEIGHBOUR)
_FIND_DRAFT = people.NewOrganisation(), "ООО «Преемник»", people.NewOrganisation()
_READ_LETTER = (
    assembly.CallMeeting(COUNCIL),
    "Тема: Экспорт\nДата: через месяц в 11:00\nМесто: зал 2\nПовестка: отчёт; план. Берите папку.",
    forms.ChooseAnswer,
)

STATES = (
    State([_REMOTE_VOTES[0], ReplaceVote(REMOTE_BALLOT, 0, 0, "for")]),
    # People
    State(
        [people.TakeInvitation],
        [people.Invite(ABSENT_LISTING), Role.OUTSIDER, OpenInvitationLink()],
    ),
    State([_MERGE], _ADD_ORGANISATION, initial_sql=_CLOSE_MEETINGS),
    State([Confirm], [*_ADD_ORGANISATION, _MERGE], initial_sql=_CLOSE_MEETINGS),
    State(
        [people.ReturnAsOrganiser()],
        [people.RemoveOrganiser(1), Confirm],
        sql="""UPDATE people SET signed_in_at = NULL
            WHERE id IN (SELECT person_id FROM organisers WHERE ended_at IS NULL)""",
    ),
    State(
        [people.ShowErasureFindings(), people.CloseErasureFindings(1)],
        sql="INSERT INTO erasure_findings VALUES (1, 'organisation', 1, '')",
    ),
    State([*_DECIDE_ON_ADDRESS, people.LeaveAddress(_DEPUTY_ID)], sql=_PROVE_ADDRESS),
    *(State([Confirm], [press], initial_sql=_PROVE_ADDRESS) for press in _DECIDE_ON_ADDRESS),
    State([people.StartApplication()], sql="UPDATE cluster_settings SET requires_identifiers = 0"),
    State([forms.ShowAnswers], [Role.OUTSIDER, forms.ResumeForm(0, "application"), "+73830007711"]),
    State([home.ChangeTimeZone(option_id("Europe/Moscow"))]),
    State([home.ShowChecklist()], sql="UPDATE listings SET ended_at = 1"),
    # Meetings, ballots and minutes
    State(
        [ShowBallotSubject(PREPARED_BALLOTS[0])],
        sql=f"""UPDATE ballots SET subject_kind = 'body', subject_id = {COUNCIL}
            WHERE id = {PREPARED_BALLOTS[0]}""",
    ),
    *(
        State([UndoNote, MarkNoteDecided], [assembly.ShowAgendaItem(first_item(id_)), "Запись"])
        for id_ in (RUNNING, FOREIGN)
    ),
    *(
        State(
            [assembly.VoteOnTyped],
            [assembly.ShowAgendaItem(first_item(id_)), "Решили: утвердить план"],
        )
        for id_ in (RUNNING, FOREIGN)
    ),
    *(
        State(
            [assembly.SayWhenDecided],
            [assembly.ShowAgendaItem(first_item(id_)), "Решили: утвердить план"],
            initial_sql=f"UPDATE seats SET is_present = 1, has_left = 1 WHERE meeting_id = {id_}",
        )
        for id_ in (RUNNING, FOREIGN)
    ),
    *(
        State(
            [MarkInTypedHall],
            [
                assembly.ShowAgendaItem(first_item(id_)),
                "Решили: утвердить план",
                assembly.ShowTypedHall(first_item(id_)),
            ],
        )
        for id_ in (RUNNING, FOREIGN)
    ),
    State(
        [ApplyForce(RUNNING)],
        [assembly.ShowAgendaItem(first_item(RUNNING)), "Решили: утвердить план"],
        sql="UPDATE bodies SET legal_force = 'statutory'",
    ),
    State([MarkInBallotHall(HALL_BALLOTS[0], NEIGHBOUR, 0)]),
    State([AddGroupToCounts(RUNNING, NEIGHBOUR)], _MISS_VOTE),
    State([SaveTicksAsLeft(RUNNING)], [TickAttendance(RUNNING), forms.PickOption]),
    State([NoteMessage, FillForm], [home.ShowMenu(), "Запись"]),
    State([EnterSelectedHands(HALL_BALLOTS[0], "for")], [SelectVoter(HALL_BALLOTS[0], NEIGHBOUR)]),
    State([EnterOtherHands], [assembly.ShowHands(HALL_BALLOTS[0]), AskForHands]),
    *(
        State([EnterOtherHands], [assembly.ShowHands(id_)])
        for id_ in (PREPARED_BALLOTS[0], FOREIGN_DRAFT)
    ),
    State(
        [TickAttendance(RUNNING)],
        sql=f"""UPDATE seats SET is_present = 0
            WHERE meeting_id = {RUNNING} AND organisation_id = {NEIGHBOUR}""",
    ),
    State([_ALL_ALONG], _MISS_VOTE),
    State([SetGuestPresence], [assembly.ShowAttendance(RUNNING)]),
    State([SignMinutes], [Role.CHAIR, assembly.ShowMinutes(ISSUED)]),
    State(
        [SignMinutes],
        [
            assembly.IssueMinutes(PHONED_VOTE),
            forms.PickOption,
            forms.SubmitForm,
            Role.MAIN,
            assembly.ShowMinutes(PHONED_VOTE),
        ],
    ),
    State([WithdrawMinutesScan(SIGNED, 1)], [Role.MAIN, assembly.ShowMinutes(SIGNED), SignMinutes]),
    State([CloseWithoutMinutes(PHONED_VOTE)], sql=_DECIDE_NOTHING),
    State([Confirm], [CloseWithoutMinutes(PHONED_VOTE)], initial_sql=_DECIDE_NOTHING),
    State([CloseEarly(OPEN_VOTE)], _ALL_VOTE),
    State([Confirm], [*_ALL_VOTE, CloseEarly(OPEN_VOTE)]),
    # Messages and forms
    State(
        [forms.PickOption, forms.ShowOptions],
        [EditRecord(SENT_NEWS, "announcement"), EditField("announcement_recipients"), "ООО"],
    ),
    State([forms.ShowAnswers], [NewAnnouncement(), "Новости кластера"]),
    State([KeepNewText], [NewAnnouncement(), "Новости кластера", "Новости недели"]),
    State([assembly.CompareAllLegalForms], [AddQuestion(UNSENT_VOTE), "legal_form"]),
    State([forms.ChangeAnswer], [AddQuestion(UNSENT_VOTE), "motion", "Утвердить план"]),
    State(
        [home.SendHeldMessages(1), home.DiscardHeldMessages(1)],
        sql="""INSERT INTO restore_times (name, at)
            VALUES ('pending restore', 1000000), ('backup', 0), ('restore', 1000000)""",
    ),
    State(
        [home.RunJobAgain(0), home.RunJobAgain(9000)],
        sql="""INSERT INTO jobs (id, kind, key, due_at, not_before, state, finished_at)
            VALUES (9000, 'update poll members', '999', 0, 0, 'failed', 0)""",
    ),
    State([forms.TakeOffer], [assembly.CallMeeting(COUNCIL), "Совет через месяц в 11:00"]),
    State([forms.AddUnusedWords], _READ_LETTER),
    State([forms.UseCorrection], [*_READ_LETTER, "нет, в 12:00"]),
    State([forms.RestartForm], _FIND_DRAFT),
    State([forms.RestoreDraft], [*_FIND_DRAFT, forms.LeaveForm]),
    State([Confirm], [*_FIND_DRAFT, forms.RestartForm]),
    # The decision that completed an item is repealed.
    State(
        [KeepDone(1)],
        initial_sql="""UPDATE action_items SET state = 'done', done_on = due, decision_id = 1
            WHERE id = 1""",
        sql="UPDATE decisions SET repealed_by_id = (SELECT max(id) FROM decisions) WHERE id = 1",
    ),
    *collect_items("crawl", "STATES"),
)

QUESTION_STATES = (
    # The officers are three people, since an issuer cannot sign, and none has a full name.
    State(
        [assembly.IssueMinutes(FINISHED)],
        [assembly.ShowMinutes(FINISHED)],
        initial_sql=f"UPDATE meetings SET chair_id = 1 WHERE id = {FINISHED}",
        sql="UPDATE people SET full_name = NULL",
    ),
    # What signed minutes print has changed since.
    *(
        State([assembly.IssueMinutes(SIGNED)], [CorrectMinutes(SIGNED)], initial_sql=sql)
        for sql in (
            "UPDATE listings SET position = 'Советник'",
            "UPDATE action_items SET text = 'Составить смету'",
        )
    ),
    # No body has chosen the force of its decisions.
    *(
        State([start], [page], sql="UPDATE bodies SET has_chosen_force = 0")
        for start, page in (
            (assembly.NewMeeting(), assembly.ShowMeetings()),
            (assembly.NewAbsenteeVote(), assembly.ShowBallots()),
            (assembly.NewBallot(first_item(PLANNED)), assembly.ShowAgendaItem(first_item(PLANNED))),
            (NewLegalFormBallot(), ShowGuide()),
        )
    ),
    # A cancelled choice is sent again.
    State(
        [assembly.SendCorrected],
        [
            EditRecord(UNSENT_VOTE, "absentee_vote"),
            EditField("ballot_kind"),
            "choice",
            "Омск\nТомск",
            SendNow(UNSENT_VOTE),
            assembly.CastVote(UNSENT_BALLOT, NEIGHBOUR, 0, "abstain"),  # or it is only deleted
            RemoveRecord(UNSENT_VOTE, "absentee_vote"),
            "Ошибка",
            forms.SubmitForm,
            assembly.ShowAbsenteeVote(UNSENT_VOTE),
        ],
    ),
    # An opinion poll has no answers yet.
    State(
        [EditRecord],
        [NewOpinionPoll(), forms.PickOption, "Где?\nОмск\nТомск", "named", forms.SubmitForm],
    ),
    *collect_items("crawl", "QUESTION_STATES"),
)
"""States in which a form asks what it otherwise does not. Only the browser's test enters them.

The steps end at a page, and the button is the one on it that opens the form.
"""
