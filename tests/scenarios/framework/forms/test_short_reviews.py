"""A review says little besides the recipient's card."""

from __future__ import annotations

import re

import pytest

from tests.support.labels import en, ru
from tests.support.snapshots import cached_step
from tests.support.steps.groups import connect_group
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

MAX_LINES = 5
MAX_LINE_CHARS = 160
CHOICE = "Where?\nTomsk\nOmsk"
JOBS = {
    "meeting": [
        "/meetings",
        "meeting-new",
        "Forum",
        "20.04.2026 10:00",
        "meeting-mode-hall",
        "Hall",
        "Plans",
    ],
    "date poll": ["/ballot", "ballot-kind-date_poll", "When?", "20.04.2026\n21.04.2026"],
    "opinion poll": ["/ballot", "ballot-kind-opinion_poll", CHOICE, "poll-anonymity-anonymous"],
    "motion": ["/ballot", "ballot-kind-motion", "Approve the budget"],
    "choice": ["/ballot", "ballot-kind-choice", CHOICE],
    "election": [
        "/ballot",
        "ballot-kind-election",
        "ballot-elects-people",
        "Chair\nAnn Lee\nBen Rivers",
        "1",
        "ballot-procedure-secret",
    ],
    "legal form": [
        "/ballot",
        "ballot-kind-legal_form",
        "guide-option-ano",
        "guide-option-fund",
        "form-complete",
    ],
    "announcement": ["/announce", "The hall has changed"],
}
"""The steps to each review: the keys of buttons, and what is typed."""


@cached_step
async def set_up(world: World) -> None:
    await add_voters(world, 2, 3)
    await connect_group(world, title="First group")
    await connect_group(world, title="Second group")


def list_lines_around_card(message: dict) -> list[str]:
    [card] = [entity for entity in message["entities"] if entity["type"] == "blockquote"]
    units = message["text"].encode("utf-16-le")  # Telegram counts in units of two bytes
    around = units[: 2 * card["offset"]] + units[2 * (card["offset"] + card["length"]) :]
    return [line for line in around.decode("utf-16-le").splitlines() if line]


@pytest.mark.essential
@pytest.mark.parametrize("label", [ru, en])
@pytest.mark.parametrize("job", JOBS)
async def test_a_review_has_at_most_five_short_lines_besides_the_card(world: World, job, label):
    await set_up(world)
    if label is en:
        await world.says(ORGANISER, "/language")
        await world.presses(ORGANISER, en("language-en"))
    for step in JOBS[job]:
        if re.match("[a-z]+-", step):
            await world.presses(ORGANISER, label(step))
        else:
            await world.says(ORGANISER, step)

    lines = list_lines_around_card(world.messages(ORGANISER)[-1])
    assert label("form-correct-rest") in world.labels(ORGANISER)
    assert len(lines) <= MAX_LINES, lines
    assert max(map(len, lines)) <= MAX_LINE_CHARS, lines
