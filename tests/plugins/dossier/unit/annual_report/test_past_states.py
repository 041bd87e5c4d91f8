"""The rarer turns in the history of the register, a link, a project and a milestone."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from itertools import product

import pytest

from bot.features.people.models import Act, MembershipChange, OrganisationStatus
from bot.features.roadmap.models import ActionItem, State
from bot.framework.records.models import Action
from bot.plugins.cooperation.models import Link, LinkKind, LinkState, Project, ProjectStage
from bot.plugins.dossier.annual_report import history
from bot.plugins.dossier.annual_report.membership import MoveKind, find_statuses, list_moves
from bot.plugins.dossier.annual_report.models import LinkAnswer, RecordChange

END = datetime(2027, 1, 1, tzinfo=UTC)
BEFORE = END - timedelta(days=30)
AFTER = END + timedelta(days=30)
CREATED = RecordChange(1, BEFORE, Action.CREATED)


def test_the_moves_of_a_year_add_up_to_the_change_in_participants():
    votes = OrganisationStatus.VOTES
    for first, *later in product(OrganisationStatus, repeat=4):
        changes = [MembershipChange(BEFORE, Act.ORGANISATION_ADDED, 1, None, first)]
        changes += [MembershipChange(END, Act.STATUS_CHANGED, 1, None, each) for each in later]

        kinds = [move.kind for move in list_moves(changes, END, AFTER)]

        lost_count = kinds.count(MoveKind.LEFT) + kinds.count(MoveKind.BECAME_OBSERVER)
        count = (first is votes) + kinds.count(MoveKind.ADMITTED) - lost_count
        assert count == (find_statuses(changes, AFTER)[1] is votes)


def test_an_old_participant_that_is_merged_into_its_new_record_is_not_new():
    changes = [
        MembershipChange(BEFORE, Act.ORGANISATION_ADDED, 1, None, "votes"),
        MembershipChange(END, Act.ORGANISATION_ADDED, 2, None, "votes"),
        MembershipChange(END, Act.ORGANISATIONS_MERGED, 1, 2, None),
    ]
    assert list_moves(changes, END, AFTER) == []


@pytest.mark.parametrize(
    ("ended_at", "confirmed_at", "is_counted"),
    [(AFTER, BEFORE, True), (BEFORE, BEFORE, False), (AFTER, AFTER, False), (AFTER, None, False)],
)
def test_a_link_counts_from_its_confirmation_to_its_end(
    ended_at: datetime, confirmed_at: datetime | None, is_counted: bool
):
    link = Link(supplier_id=1, customer_id=2, kind=LinkKind.SUPPLY, subject="", is_active=True)
    link = replace(link, state=LinkState.ENDED, asked_id=2)
    answers = [LinkAnswer(confirmed_at, is_confirmation=True)] if confirmed_at else []
    cancellation = RecordChange(1, ended_at, Action.CANCELLED)
    merge = MembershipChange(ended_at, Act.ORGANISATIONS_MERGED, 1, 2, None)

    assert history.was_confirmed(link, [CREATED, cancellation], answers, [], END) is is_counted
    assert history.was_confirmed(link, [CREATED], answers, [merge], END) is is_counted


@pytest.mark.parametrize(
    ("old_stage", "starts_on", "first_day"),
    [(ProjectStage.PILOT, BEFORE.date(), BEFORE.date()), (ProjectStage.IDEA, BEFORE.date(), None)],
)
def test_a_closed_project_has_begun_only_if_it_was_more_than_an_idea(
    old_stage: ProjectStage, starts_on: date, first_day: date | None
):
    project = Project(title="", goal="", lead_id=1, stage=ProjectStage.CLOSED, starts_on=starts_on)
    closing = RecordChange(1, AFTER, Action.EDITED, "project_stage", old_stage)
    assert history.find_first_day(project, [CREATED, closing], UTC) == first_day


def test_a_milestone_that_was_cancelled_only_later_stays_in_the_plan():
    milestone = ActionItem(text="", due=BEFORE.date(), state=State.CANCELLED)

    def rewind(cancelled_at: datetime) -> ActionItem | None:
        cancellation = RecordChange(1, cancelled_at, Action.CANCELLED)
        return history.rewind_milestone(milestone, [CREATED, cancellation], END)

    assert rewind(AFTER).is_open
    assert rewind(BEFORE) is None
