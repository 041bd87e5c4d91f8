"""The generated demo matches its source data."""

from __future__ import annotations

from pathlib import Path

from bot.address import telegram_address
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo import cluster as demo
from bot.sandbox.demo.hints import list_hints
from storage.sql import from_micros
from tests.support.world import START_TIME, World, make_settings


async def test_demo_state_matches_its_data_and_old_messages_are_read(
    tmp_path: Path,
):
    clock = SandboxClock(real=lambda: START_TIME)
    settings = make_settings(tmp_path, organisers=tuple(map(telegram_address, demo.ORGANISERS)))
    world = await World.open(settings, clock=clock, flood_clock=lambda: 0.0)
    demo.create_accounts(world)
    await demo.seed_cluster(world, clock)
    status_by_inn = {p.inn: p.status for p in demo.load_participants()}
    members = await world.rows("SELECT inn FROM organisations")
    pending = await world.rows("SELECT inn FROM applications WHERE status = 'sent'")
    prepared_ballot_items = await world.rows(
        "SELECT agenda_item FROM ballots WHERE called_at IS NULL"
    )
    drafts = await world.rows("SELECT COUNT(*) FROM drafts")
    [(poll_due,)] = await world.rows("SELECT due FROM milestones WHERE code = 'm05'")
    [(poll_ends,)] = await world.rows(
        "SELECT closes_at FROM ballots WHERE called_at IS NOT NULL AND verdict = ''"
    )
    [(assembly,)] = await world.rows("SELECT starts_at FROM meetings")
    await world.app.close()

    assert {inn for (inn,) in members} == {i for i, s in status_by_inn.items() if s == "confirmed"}
    assert {inn for (inn,) in pending} == {i for i, s in status_by_inn.items() if s == "pending"}
    assert prepared_ballot_items == [(3,)]
    assert from_micros(poll_ends).date().isoformat() == poll_due, "the milestone matches the poll"
    assert poll_ends < assembly, "the poll closes before the assembly"
    assert drafts == [(1,)]
    unread = {
        person: world.telegram.dialogs(person)[0]["unread"] for person in world.telegram.data.people
    }
    overdue = {2001: 1}  # the assignee of the overdue milestone has a reminder
    expected = dict.fromkeys(demo.ORGANISERS, len(pending)) | overdue
    assert {person: count for person, count in unread.items() if count} == expected
    assert clock.now() == START_TIME
    for organiser in demo.ORGANISERS:
        undecided = [m for m in world.messages(organiser) if "Отклонить" in str(m["buttons"])]
        assert len(undecided) == len(pending), "decided cards have no review buttons"


def test_guide_mentions_only_demo_users():
    people = {*demo.ORGANISERS, *demo.NEWCOMERS, demo.COLLEAGUE_ID}
    people |= {participant.person for participant in demo.load_participants()}
    for is_empty in (False, True):
        assert {hint.person for hint in list_hints(is_empty=is_empty)} <= people
