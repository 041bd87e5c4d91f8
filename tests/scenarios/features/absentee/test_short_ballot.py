"""Beside staff's words and the options, a ballot has few of the bot's own."""

from __future__ import annotations

import re

import pytest

from tests.support.labels import en, ru
from tests.support.steps.absentee import (
    QUESTION,
    choose_kind,
    reach_deadline,
    send_vote,
    start_vote,
)
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

MAX_WORDS = 60
ANNA, BORIS = VOTER_BASE + 2, VOTER_BASE + 3
OPTIONS = "Омск\nТомск\nБердск"
MOTIONS = "1. Утвердить план\n2. Утвердить смету\n3. Утвердить отчёт"
STAFF_WORDS = {*f"{QUESTION} {OPTIONS} {MOTIONS}".split()}


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    return world


def count_words(shown: str) -> int:
    return len(
        [word for word in shown.split() if re.search(r"\w", word) and word not in STAFF_WORDS]
    )


async def send(world: World, kind: str) -> None:
    if kind == "legal_form":
        await choose_kind(world, kind)
        await world.presses_keys(ORGANISER, "guide-option-ano", "guide-option-ooo", "form-complete")
        await start_vote(world)
    elif kind == "choice":
        await send_vote(world, fields={ru("label-ballot_options"): OPTIONS})
    elif kind == "secret":
        await send_vote(world, fields={ru("label-ballot_procedure"): ru("ballot-procedure-secret")})
    else:
        await send_vote(world, MOTIONS if kind == "several" else QUESTION)


@pytest.mark.parametrize("kind", ["motion", "choice", "secret", "several", "legal_form"])
async def test_notice_is_short_in_both_languages(cluster: World, kind: str) -> None:
    """Even with its safeguards, which the limit does not count."""
    await cluster.says(BORIS, "/language")
    await cluster.presses(BORIS, en("language-en"))
    await send(cluster, kind)

    for voter in (ANNA, BORIS):
        notice = cluster.unfolded(voter)
        assert "18:00" in notice
        assert count_words(notice) <= MAX_WORDS, notice


@pytest.mark.parametrize(
    ("force", "status"),
    [
        ("advisory", "Рекомендация принята"),
        ("founding_preparatory", "Решение принято"),
        ("statutory", "Решение принято, ждёт подписи"),
    ],
)
async def test_result_has_one_line_of_status(cluster: World, force: str, status: str) -> None:
    await cluster.execute("UPDATE bodies SET legal_force = :force", force=force)
    vote = await send_vote(cluster)
    await cluster.all_press_keys([ANNA, BORIS], "ballot-choice-for")
    await reach_deadline(cluster, vote)

    first, *rest = cluster.screen(ANNA).splitlines()
    assert first == status
    assert not re.search("окончательн|рекомендац|подпи[сш]", " ".join(rest).lower())
