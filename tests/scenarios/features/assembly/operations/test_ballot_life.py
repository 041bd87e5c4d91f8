"""What can be done to a ballot at each stage of its life, whichever screen asks for it."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

from bot.features.assembly.models import (
    AGAINST,
    FOR,
    Ballot,
    BallotKind,
    BallotSubjectKind,
    Dissent,
    Option,
    PaperCount,
    Procedure,
    Verdict,
)
from bot.features.assembly.operations import ballots, integrity, meetings, votes
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Text
from bot.lib.refusal import Refusal
from tests.support import engines
from tests.support.samples.minutes import assign
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.steps.voting import open_remote_ballot
from tests.support.world import World

TOTALS = PaperCount(3, 0, {FOR: 3})
CHANGES: dict[str, Callable[[Request, Ballot], object]] = {
    "open": ballots.open_ballot,
    "close": ballots.close_ballot,
    "finalise": ballots.finalise,
    "cancel": lambda request, ballot: ballots.cancel_ballot(request, ballot, "Ошибка"),
    "reword": lambda request, ballot: ballots.save_wording(request, replace(ballot, question="?")),
    "vote": lambda request, ballot: votes.cast_vote(request, ballot, 3, FOR),
    "hand": lambda request, ballot: votes.enter_hands(request, ballot, {3: FOR}),
    "absent": lambda request, ballot: votes.mark_absent(request, ballot, 1),
    "totals": lambda request, ballot: votes.enter_paper_count(request, ballot, TOTALS),
    "next round": ballots.add_next_round,
}
BALLOT = Ballot(id=1, question="")
"""Stands for the first ballot."""


@cached_step
async def prepare(world: World, stage: str, procedure: Procedure = Procedure.OPEN) -> None:
    """Bring a motion in a hall of three to this stage. It is counted with two hands in favour."""
    await add_voters(world, 1, 2, 3)
    meeting = await steps.add_meeting(world)
    await steps.check_in(world, meeting)
    await steps.add_ballot(world, meeting, is_open=stage != "prepared", procedure=procedure)
    if stage == "cancelled":
        await change(world, "cancel")
    if stage in {"counted", "final"} and procedure is Procedure.PAPER:
        await change(world, "totals")
    elif stage in {"counted", "final"}:
        await steps.enter_hands(world, BALLOT, {1: FOR, 2: FOR})
        await change(world, "close")
    if stage == "final":
        await change(world, "finalise")


async def change(world: World, name: str) -> None:
    await as_organiser(world, lambda request: CHANGES[name](request, request.store.ballots.get(1)))


async def edit(world: World, **fields: Any) -> Ballot:
    def work(request: Request) -> None:
        ballots.save_wording(request, replace(request.store.ballots.get(1), **fields))

    await as_organiser(world, work)
    return await steps.load_ballot(world, 1)


async def list_mismatches(world: World) -> list[str]:
    return await world.app.database.read(lambda store: integrity.find_mismatches(store, 1))


async def check_refused(world: World, names: list[str], key: str) -> None:
    for name in names:
        with pytest.raises(Refusal, match=f"^{key}$"):
            await change(world, name)


@pytest.mark.parametrize("stage", ["final", "cancelled"])
async def test_nothing_changes_a_finished_ballot(world: World, stage: str):
    await prepare(world, stage)
    await check_refused(world, sorted(CHANGES.keys() - {"next round"}), f"ballot-is-{stage}")
    await check_refused(world, ["next round"], "ballot-has-no-next-round")


@pytest.mark.parametrize("procedure", [Procedure.OPEN, Procedure.PAPER])
async def test_a_prepared_ballot_takes_no_votes(world: World, procedure: Procedure):
    await prepare(world, "prepared", procedure)
    await check_refused(world, ["close", "vote", "absent", "totals"], "ballot-is-not-open")


async def test_an_open_ballot_is_not_reopened_or_made_final(world: World):
    await prepare(world, "open")
    await check_refused(world, ["open"], "ballot-is-opened")
    await check_refused(world, ["finalise"], "ballot-is-not-counted")


async def test_a_paper_ballot_takes_only_totals(world: World):
    await prepare(world, "open", Procedure.PAPER)
    await check_refused(world, ["close"], "ballot-needs-totals")
    await check_refused(world, ["hand", "vote"], "ballot-secret-no-entry")
    with pytest.raises(Refusal, match="ballot-is-on-paper"):
        await steps.cast_vote(world, BALLOT, 501, FOR)


async def test_a_counted_ballot_takes_no_pressed_vote_and_is_not_closed_again(world: World):
    await prepare(world, "counted")
    await check_refused(world, ["close"], "ballot-is-not-open")
    with pytest.raises(Refusal, match="ballot-is-not-open"):
        await steps.cast_vote(world, BALLOT, 503, AGAINST)


@pytest.mark.parametrize(
    ("procedure", "names"),
    [(Procedure.OPEN, ["reword", "hand", "absent"]), (Procedure.PAPER, ["totals"])],
)
async def test_no_correction_covers_up_an_altered_count(world, procedure, names):
    await prepare(world, "counted", procedure)
    await world.execute("UPDATE ballots SET verdict = 'not_adopted'")
    await check_refused(world, names, "ballot-differs-from-journal")


async def test_a_ballot_from_which_everybody_is_left_out_does_not_open(world: World):
    await add_voters(world, 1, 2, 3)
    meeting = await steps.add_meeting(world)
    with pytest.raises(Refusal, match="ballot-has-no-voters"):
        await steps.add_ballot(world, meeting, left_out_ids=(1, 2, 3), left_out_reason="Сделка")


async def test_a_cancelled_meeting_opens_no_ballot(world: World):
    await add_voters(world, 1, 2, 3)
    meeting = await steps.add_meeting(world)
    await as_organiser(world, lambda request: meetings.cancel_meeting(request, meeting, "Буран"))
    with pytest.raises(Refusal, match="record-is-cancelled"):
        await steps.add_ballot(world, meeting)


async def test_a_choice_that_was_not_offered_is_neither_pressed_nor_entered(world: World):
    await prepare(world, "open")
    with pytest.raises(Refusal, match="ballot-no-such-choice"):
        await steps.cast_vote(world, BALLOT, 501, "A")
    with pytest.raises(Refusal, match="ballot-no-such-choice"):
        await steps.enter_hands(world, BALLOT, {1: "A"})
    with pytest.raises(Refusal, match="ballot-not-on-roll"):
        await steps.enter_hands(world, BALLOT, {4: FOR})


async def test_a_member_cannot_vote_for_another_organisation(world: World):
    await prepare(world, "open")
    with pytest.raises(Refusal, match="acting-for-nobody"):
        await steps.as_person(world, 501, lambda r: CHANGES["vote"](r, r.store.ballots.get(1)))


async def test_a_pressed_vote_is_not_removed_by_marking_its_voter_absent(world: World):
    await prepare(world, "open")
    await steps.cast_vote(world, BALLOT, 501, AGAINST)
    await check_refused(world, ["absent"], "attendance-has-vote")


async def test_one_who_was_out_of_the_hall_loses_the_hand_and_the_ballot_is_recounted(world):
    await prepare(world, "counted")
    await change(world, "absent")

    assert await world.rows("SELECT organisation_id FROM votes") == [(2,)]
    assert await world.rows("SELECT organisation_id FROM ballot_rolls WHERE is_present = 0") == [
        (1,)
    ]
    assert (await steps.finalise(world, BALLOT)).verdict is Verdict.NOT_ADOPTED


async def test_a_reworded_ballot_can_still_become_final(world: World):
    await prepare(world, "counted")
    ballot = await edit(world, question="Перенести вопрос", is_procedural=True)

    assert ballot.question == "Перенести вопрос"
    assert ballot.wording_version == 1
    await change(world, "finalise")
    assert await world.rows("SELECT id FROM decisions") == []


async def test_options_and_resolution_are_reworded_but_no_option_is_added(world: World):
    await add_voters(world, 1, 2, 3)
    meeting = await steps.add_meeting(world)
    await steps.add_ballot(world, meeting, kind=BallotKind.CHOICE, options=steps.options("А", "Б"))

    ballot = await edit(world, options=steps.options("А", "В"), resolution="Выбрать ___.")

    assert ballot.options == steps.options("А", "В")
    assert ballot.resolution == "Выбрать ___."
    assert await list_mismatches(world) == []
    with pytest.raises(Refusal, match="ballot-words-are-fixed"):
        await edit(world, options=steps.options("А", "Б", "В"))


async def test_after_a_pressed_vote_only_a_correction_is_added_and_none_is_removed(world: World):
    await prepare(world, "open")
    await edit(world, correction="Опечатка")
    assert (await edit(world, correction="Первая")).correction == "Первая"
    await steps.cast_vote(world, BALLOT, 501, FOR)

    assert (await edit(world, correction="Вторая")).correction == "Первая → Вторая"
    assert (await edit(world)).correction == "Первая → Вторая"
    for fields in ({"correction": None}, {"question": "Иное"}, {"is_procedural": True}):
        with pytest.raises(Refusal, match="ballot-words-are-fixed"):
            await edit(world, **fields)


def test_the_words_that_say_what_happens_to_a_subject_are_fixed():
    adoption = Ballot(question="Принять устав", subject_kind="charter")
    assert not ballots.may_take_wording(adoption, replace(adoption, question="Отклонить устав"))
    assert not ballots.may_change_procedural(adoption)

    election = replace(adoption, subject_kind=BallotSubjectKind.BODY, options=steps.options("А"))
    assert ballots.may_take_wording(election, replace(election, question="Избрать совет"))
    assert not ballots.may_take_wording(election, replace(election, options=steps.options("Б")))
    assert not ballots.may_take_wording(election, replace(election, resolution="Распустить"))


async def test_a_finished_ballot_is_not_offered_for_rewording(world: World):
    await prepare(world, "final")
    assert not ballots.may_reword(await steps.load_ballot(world, 1))
    assert not ballots.may_reword(replace(BALLOT, cancel_reason="Ошибка"))


async def test_a_failed_ballot_has_one_next_round(world: World):
    await prepare(world, "open")
    await change(world, "close")
    await change(world, "next round")
    await check_refused(world, ["next round"], "ballot-has-no-next-round")


async def test_a_ballot_cannot_be_deleted_once_it_has_a_vote_or_a_result(world: World):
    def is_relied_on(request: Request) -> bool:
        return ballots.is_relied_on(request, request.store.ballots.get(1))

    await prepare(world, "open")
    assert not await as_organiser(world, is_relied_on)
    await steps.enter_hands(world, BALLOT, {1: FOR})
    assert await as_organiser(world, is_relied_on)
    await steps.enter_hands(world, BALLOT, {1: None})
    assert not await as_organiser(world, is_relied_on)
    await change(world, "close")
    assert await as_organiser(world, is_relied_on)


@pytest.mark.parametrize(
    ("stage", "sql"),
    [
        ("open", "UPDATE ballots SET closed_at = 1, verdict = 'adopted', cancel_reason = 'x'"),
        ("prepared", "UPDATE ballots SET opened_at = 1"),
        ("counted", "UPDATE ballots SET final_at = 1, file_sha256 = 'a'"),
        ("counted", "UPDATE ballots SET verdict = NULL, closed_at = NULL, cancel_reason = 'x'"),
        ("counted", "DELETE FROM votes; DELETE FROM ballot_rolls; DELETE FROM ballots"),
    ],
)
async def test_a_stage_that_was_forged_in_the_database_is_noticed(world, stage: str, sql: str):
    await prepare(world, stage)
    assert await list_mismatches(world) == []
    engines.current.tamper(world.settings.database_path, sql)
    assert await list_mismatches(world) != []


async def test_a_ballot_that_was_deleted_before_any_vote_is_no_damage(world: World):
    await prepare(world, "open")
    await as_organiser(world, lambda request: request.store.ballots.delete(1))
    assert await list_mismatches(world) == []


async def test_totals_that_were_put_into_an_uncounted_paper_ballot_are_noticed(world: World):
    await prepare(world, "open", Procedure.PAPER)
    totals = '{"issued": 3, "invalid": 0, "totals": {"for": 3}}'
    await world.execute("UPDATE ballots SET paper_count = :totals", totals=totals)
    assert await list_mismatches(world) == ["votes"]


async def test_a_resolution_that_was_changed_in_the_database_is_noticed(world: World):
    await prepare(world, "prepared")
    await change(world, "open")
    await world.execute("UPDATE ballots SET resolution = 'Распустить совет.'")
    assert await list_mismatches(world) == ["definition"]


async def test_finality_alone_brings_no_correction_into_the_register(world: World):
    await prepare(world, "counted")
    await edit(world, correction="План на год")
    await change(world, "finalise")
    assert await world.rows("SELECT correction FROM decisions") == [(None,)]
    assert await list_mismatches(world) == []


async def test_the_first_correction_may_follow_a_pressed_vote(world: World):
    await prepare(world, "open")
    await steps.cast_vote(world, BALLOT, 501, FOR)
    assert (await edit(world, correction="План на год")).correction == "План на год"


async def test_own_votes_in_a_hall_wait_for_the_signature_and_have_the_meetings_day(world: World):
    await prepare(world, "open")
    for account in (501, 502, 503):
        await steps.cast_vote(world, BALLOT, account, FOR)
    world.clock.tick(days=1)

    ballot = await steps.close_ballot(world, BALLOT)

    assert ballot.awaits_signature
    assert ballot.closed_at == world.clock.now()
    await change(world, "finalise")
    assert await world.rows("SELECT decided_on FROM decisions") == [("2026-03-02",)]


@pytest.mark.parametrize(
    ("stage", "name"),
    [("open", "close"), ("open", "cancel"), ("counted", "finalise")],
)
async def test_each_change_refreshes_the_cards_that_were_sent(world, monkeypatch, stage, name):
    await prepare(world, stage)
    refreshed = []
    monkeypatch.setattr(
        Context, "redraw_cards", lambda _, record, **_how: refreshed.append(Subject.of(record))
    )
    await change(world, name)
    assert Subject("ballot", 1) in refreshed


async def test_an_objection_keeps_only_its_own_ballot_from_being_deleted(world: World):
    await prepare(world, "open")
    other = await steps.add_ballot(
        world, await as_organiser(world, lambda r: r.store.meetings.get(1))
    )

    def work(request: Request) -> None:
        dissent = Dissent(1, 1, "", "Против", request.actor.id, is_entered=True, at=request.now)
        request.store.dissents.save(dissent)
        assert ballots.is_relied_on(request, request.store.ballots.get(1))
        assert not ballots.is_relied_on(request, other)

    await as_organiser(world, work)


async def test_an_election_keeps_its_resolution_when_its_question_is_reworded(world: World):
    await add_voters(world, 1, 2, 3)
    meeting = await steps.add_meeting(world)
    fields = {
        "kind": BallotKind.CHOICE,
        "options": (Option("1", "А"), Option("2", "Б")),
        "subject_kind": BallotSubjectKind.BODY,
    }
    council_id = await steps.add_body(world, "Совет", [1])
    opened = await steps.add_ballot(world, meeting, subject_id=council_id, **fields)

    reworded = await edit(world, question="Кого избрать?")

    assert "Совет" in reworded.subject_resolution.en
    assert reworded.subject_resolution == opened.subject_resolution
    with pytest.raises(Refusal, match="body-assembly-not-elected"):
        await steps.add_ballot(world, meeting, subject_id=1, **fields)


async def test_the_milestone_can_be_changed_after_a_vote_was_pressed(world: World):
    await add_voters(world, 1, 2, 3)
    meeting = await steps.add_meeting(world)
    await assign(world, meeting, 1, "Утвердить план", None)
    ballot = await steps.add_ballot(world, meeting)
    await steps.cast_vote(world, ballot, 501, FOR)
    assert (await edit(world, milestone_id=1)).milestone_id == 1


async def test_one_who_was_out_takes_part_again_by_pressing_a_vote(world: World):
    await prepare(world, "open")
    absent = "SELECT organisation_id FROM ballot_rolls WHERE is_present = 0"
    await change(world, "absent")
    assert await world.rows(absent) == [(1,)]
    await steps.cast_vote(world, BALLOT, 501, FOR)
    assert await world.rows(absent) == []


async def test_a_count_is_read_as_stored_and_counted_anew_only_if_none_is(world: World):
    await prepare(world, "counted")
    ballot = await steps.load_ballot(world, 1)
    await as_organiser(world, lambda request: request.store.votes.delete(ballot.id, [1]))
    assert (await as_organiser(world, lambda r: ballots.count(r, ballot))).voted == 2
    await world.execute("UPDATE ballots SET summary = NULL")
    assert (await as_organiser(world, lambda r: ballots.count(r, ballot))).voted == 1


async def test_the_earlier_count_of_a_ranking_has_no_first_preferences(world: World):
    await add_voters(world, 1, 2, 3)
    meeting = await steps.add_meeting(world)
    options = steps.options("Томск", "Омск")
    ballot = await steps.add_ballot(
        world, meeting, kind=BallotKind.RANKING, options=options, max_marks=2
    )
    await steps.enter_hands(world, ballot, {1: "AB"})
    await steps.close_ballot(world, ballot)
    await steps.enter_hands(world, ballot, {2: "AB"})
    earlier = await world.app.database.read(lambda store: store.ballots.find_earlier_count(1))
    assert earlier == (Verdict.NO_QUORUM, {})


@pytest.fixture
def remarks(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The keys of the remarks that are put above the sent messages about the minutes."""
    keys = []

    def note(_context: Context, subject: Subject, remark: Text) -> None:
        if subject.type == "minutes":
            keys.append(remark.key)

    monkeypatch.setattr(Context, "remark_on_cards", note)
    return keys


async def test_a_halls_result_is_marked_as_corrected_only_if_its_figures_change(world, remarks):
    await prepare(world, "open")
    await steps.enter_hands(world, BALLOT, {1: FOR, 2: FOR})
    await change(world, "close")
    await as_organiser(world, lambda r: ballots.recount(r, r.store.ballots.get(1)))
    assert remarks == []
    await change(world, "hand")
    assert remarks == ["card-result-corrected"]


async def test_a_halls_ranking_is_marked_as_corrected_only_if_its_order_changes(world, remarks):
    await add_voters(world, 1, 2, 3)
    meeting = await steps.add_meeting(world)
    options = steps.options("Томск", "Омск")
    ballot = await steps.add_ballot(
        world, meeting, kind=BallotKind.RANKING, options=options, max_marks=2
    )
    await steps.enter_hands(world, ballot, {1: "AB", 2: "AB", 3: "BA"})
    await steps.close_ballot(world, ballot)
    await edit(world, question="Где собраться?")
    assert remarks == []
    await steps.enter_hands(world, ballot, {2: "BA"})
    assert remarks == ["card-result-corrected"]


async def test_a_remote_result_is_marked_as_corrected_even_if_two_votes_swap(world, remarks):
    await add_voters(world, 1, 2, 3)
    ballot = await open_remote_ballot(world)
    await steps.enter_hands(world, ballot, {1: FOR, 2: AGAINST})
    await steps.close_ballot(world, ballot)
    await steps.enter_hands(world, ballot, {1: AGAINST, 2: FOR})
    assert remarks == ["card-result-corrected"]


async def test_only_a_new_correction_after_the_count_is_remarked_on(world, remarks):
    await prepare(world, "open")
    await edit(world, correction="Утвердить план")
    await change(world, "close")
    await edit(world, is_procedural=True)
    assert remarks == []
    await edit(world, correction="Утвердить план на год")
    assert remarks == ["card-wording-corrected"]


async def test_a_hall_meeting_has_no_result_to_send_again(world: World):
    meeting = await steps.add_meeting(world)
    closed = replace(meeting, closed_at=meeting.ends_at)
    await as_organiser(world, lambda request: ballots.schedule_result(request, closed))
    assert await world.app.database.read(lambda s: s.jobs.list_waiting(ballots.RESULT_JOB)) == []


async def test_a_remote_ballot_has_the_day_of_its_opening_until_it_closes(world: World):
    await add_voters(world, 1, 2, 3)
    ballot = await open_remote_ballot(world)
    opened_on = await as_organiser(world, lambda request: request.today)
    world.clock.tick(days=1)
    assert await as_organiser(world, lambda r: ballots.decision_date(r, ballot)) == opened_on


async def test_a_ballot_that_was_ever_pressed_is_relied_on_even_without_votes(world: World):
    await prepare(world, "open")
    pressed = replace(await steps.load_ballot(world, 1), is_pressed=True)
    assert await as_organiser(world, lambda request: ballots.is_relied_on(request, pressed))
