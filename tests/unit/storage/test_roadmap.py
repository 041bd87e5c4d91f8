"""Storage of milestones, their reports and the reminder job."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import date, datetime

import pytest

from bot.refusal import Refusal
from bot.roadmap.milestones.rules import (
    Milestone,
    MilestoneReport,
    MilestoneStatus,
    Phase,
    ReportKind,
)
from tests.support.database import MINUTE, NOW, DatabaseHarness
from tests.support.engines import INTEGRITY_ERRORS

DUE = date(2016, 7, 29)


@pytest.fixture
async def organisation(db: DatabaseHarness) -> int:
    """The id of an organisation, in a database with two people."""
    await db.add_people(2)
    return await db.add_organisation()


async def add_milestone(db: DatabaseHarness, organisation: int, **fields: object) -> int | None:
    milestone = Milestone(0, "", "Выставка", "", Phase.STRATEGY, DUE, organisation)
    return await db.run(lambda s: s.roadmap.add(replace(milestone, **fields)))


def make_report(kind: ReportKind, **kwargs: object) -> MilestoneReport:
    return MilestoneReport(1, kind, by=1, at=NOW, **kwargs)


def job_rows(db: DatabaseHarness) -> list[tuple[object, ...]]:
    return db.rows("SELECT kind, state, due_at FROM jobs")


async def test_milestone_round_trip(db: DatabaseHarness, organisation: int):
    await add_milestone(db, organisation)
    await add_milestone(db, organisation, yields="Каталог", offsets=(-14, 0, 7), needs=(1,))
    saved = await db.run(lambda s: s.roadmap.get(2))
    assert (saved.title, saved.yields, saved.due) == ("Выставка", "Каталог", DUE)
    assert (saved.offsets, saved.needs, saved.status) == (
        (-14, 0, 7),
        (1,),
        MilestoneStatus.PLANNED,
    )
    with pytest.raises(Refusal, match="milestone-missing"):
        await db.run(lambda s: s.roadmap.get(404))


async def test_template_milestone_is_unique_until_cancelled(db: DatabaseHarness, organisation: int):
    template_fields = {"title": "", "code": "m05"}
    ids = await asyncio.gather(
        *(add_milestone(db, organisation, **template_fields) for _ in range(10))
    )
    assert sorted(number or 0 for number in ids) == [0] * 9 + [1]
    await db.run(lambda s: s.roadmap.update_status(1, MilestoneStatus.CANCELLED))
    assert await add_milestone(db, organisation, **template_fields) == 2


async def test_only_one_concurrent_decision_on_a_report_succeeds(
    db: DatabaseHarness, organisation: int
):
    await add_milestone(db, organisation)
    report_id = await db.run(
        lambda s: s.roadmap.add_report(make_report(ReportKind.DONE, note="Готово"))
    )
    answers = [(is_accepted, actor_id) for is_accepted in (True, False) for actor_id in (1, 2)] * 5
    outcomes = await asyncio.gather(
        *(
            db.run(
                lambda s, is_accepted=is_accepted, actor_id=actor_id: s.roadmap.resolve_report(
                    report_id, is_accepted=is_accepted, actor_id=actor_id, now=NOW
                )
            )
            for is_accepted, actor_id in answers
        )
    )
    assert outcomes.count(True) == 1
    is_accepted, actor_id = answers[outcomes.index(True)]
    saved = db.rows("SELECT is_accepted, settled_by FROM milestone_reports")
    assert saved == [(int(is_accepted), actor_id)]


async def test_only_one_report_of_each_kind_can_be_pending(db: DatabaseHarness, organisation: int):
    await add_milestone(db, organisation)
    first = await db.run(
        lambda s: s.roadmap.add_report(make_report(ReportKind.PROBLEM, note="Нет данных"))
    )
    assert await db.run(lambda s: s.roadmap.add_report(make_report(ReportKind.PROBLEM))) is None
    assert await db.run(lambda s: s.roadmap.add_report(make_report(ReportKind.DONE))) is not None
    await db.run(lambda s: s.roadmap.resolve_report(first, is_accepted=True, actor_id=2, now=NOW))
    assert await db.run(lambda s: s.roadmap.add_report(make_report(ReportKind.PROBLEM))) is not None


async def test_one_job_is_scheduled_for_the_earliest_reminder(
    db: DatabaseHarness, organisation: int
):
    async def remind(milestone_id: int, at: datetime) -> None:
        await db.run(lambda s: s.roadmap.schedule_reminder(milestone_id, at))

    await add_milestone(db, organisation)
    await add_milestone(db, organisation)
    await remind(1, NOW + 5 * MINUTE)
    await remind(2, NOW + 3 * MINUTE)
    await remind(1, NOW + 9 * MINUTE)
    due = await db.run(lambda s: s.jobs.list_due(NOW + 3 * MINUTE, limit=9))
    assert [(job.kind, job.due_at) for job in due] == [("milestone reminders", NOW + 3 * MINUTE)]
    milestones = await db.run(lambda s: s.roadmap.list_with_reminder_due(NOW + 3 * MINUTE))
    assert [milestone.id for milestone in milestones] == [2]
    await db.run(lambda s: s.roadmap.update_status(2, MilestoneStatus.DONE, done_on=DUE))
    assert await db.run(lambda s: s.roadmap.list_with_reminder_due(NOW + 3 * MINUTE)) == []
    assert len(job_rows(db)) == 1


@pytest.mark.parametrize(
    "change",
    ["status = 'done'", "done_on = '2016-07-29'", "code = 'm05'"],
)
async def test_constraints_reject_an_inconsistent_milestone(
    db: DatabaseHarness, organisation: int, change: str
):
    await add_milestone(db, organisation)
    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)check"):
        db.execute(f"UPDATE milestones SET {change}")
