"""A form asks what has no default, and its review shows what matters."""

from __future__ import annotations

import re

import pytest

from bot.features.assembly.callbacks import NewAbsenteeVote
from tests.support.labels import has_text, ru
from tests.support.records.clients import PageClient
from tests.support.steps.absentee import compose_vote
from tests.support.steps.records import attach
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3)
    return world


@pytest.fixture
async def at_review(cluster: World) -> World:
    await compose_vote(cluster)
    return cluster


def list_fields_in_view(html: str) -> list[str]:
    return re.findall(r'id="(\w+)-field"', html.partition('<details class="defaults">')[0])


async def test_page_folds_defaults_until_one_is_changed_or_refused(cluster: World):
    staff = await PageClient.connect(cluster, ORGANISER)
    await staff.send(NewAbsenteeVote())
    assert "Рассылка: Сейчас" in await staff.page.presses(ru("ballot-kind-motion"))
    usual = ["ballot_question", "ballot_procedure", "absentee_open_until", "absentee_files"]
    assert list_fields_in_view(staff.page.html) == usual
    assert ru("absentee-deadline-usual") not in staff.page.html, "the date itself is offered"

    await staff.page.fills(ballot_leaves_out="yes", absentee_open_until="2001-01-01T10:00")

    in_view = set(list_fields_in_view(staff.page.html))
    assert in_view >= {"ballot_leaves_out", "ballot_left_out", "absentee_open_until"}
    assert "ballot_majority" not in in_view


async def test_review_names_a_setting_only_once_it_is_changed(at_review: World):
    assert ru("label-absentee_files") not in at_review.screen(ORGANISER)

    await attach(at_review, "Смета.pdf")

    assert "Файлы: Смета.pdf" in at_review.unfolded(ORGANISER)


async def test_review_does_not_offer_to_send_a_ballot_that_is_too_short(at_review: World):
    await at_review.presses_keys(ORGANISER, "label-absentee_open_until")
    await at_review.says(ORGANISER, "завтра 12:00")
    assert has_text(at_review.unfolded(ORGANISER), "absentee-too-short", days=2, advised=...)
    assert ru("absentee-start-motion") not in at_review.labels(ORGANISER)

    await at_review.presses(ORGANISER, "Срок: исправить", "10 марта, 18:00")

    assert ru("absentee-start-motion") in at_review.labels(ORGANISER)


async def test_the_advised_deadline_is_offered_for_one_that_is_too_soon(at_review: World):
    await at_review.presses_keys(ORGANISER, "label-absentee_open_until")
    review = await at_review.says(ORGANISER, "завтра 12:00")
    await at_review.presses(ORGANISER, "Срок: исправить")
    [advised] = [label for label in at_review.labels(ORGANISER) if label.startswith("4 марта")]
    assert advised in review

    await at_review.presses(ORGANISER, advised)

    assert ru("absentee-start-motion") in at_review.labels(ORGANISER)
