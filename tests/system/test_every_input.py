"""No input does more than the person was told, in the chat or on the website.

Nothing writes to three organisations, deletes a file or clears another answer without a review, a
confirmation or words that say so. No text that comes five days late is saved without a review.
The words that count, and the exceptions, are in tests/support/crawl/surprises.py.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterable
from dataclasses import replace
from itertools import chain
from pathlib import Path

import pytest

from bot.features.assembly.callbacks import ShowBallot, ShowPoll
from bot.features.home.callbacks import ShowTasks
from bot.features.minutes.callbacks import CloseWithoutMinutes
from bot.features.people.callbacks import ShowDirectory, ShowListing, ShowOrganisation
from bot.features.roadmap.callbacks import ShowActionItem, ShowRoadmap
from bot.framework import confirmation
from bot.framework.callbacks import Callback
from bot.framework.forms.question_types import InputKind
from bot.framework.i18n import Language, Translator
from bot.framework.records import reviews
from bot.framework.screen import Text
from bot.runtime.inbound import form_input
from tests.support.crawl.assembly import OPEN_POLL, PHONED_BALLOT
from tests.support.crawl.cluster import Cluster
from tests.support.crawl.effects import Effects
from tests.support.crawl.roles import LISTINGS, OWN, Role
from tests.support.crawl.states import STATES
from tests.support.crawl.steps import State
from tests.support.crawl.surprises import Harm, Surprise, find_surprises
from tests.support.crawl.walk import Step, Walk
from tests.support.plugins import ALL_FEATURES

WALK_TIMEOUT_SECONDS = 3600
pytestmark = [pytest.mark.nightly, pytest.mark.timeout(WALK_TIMEOUT_SECONDS)]

_REACH_ALL = """UPDATE action_items
    SET state = 'done', done_on = published_on, achieved_result = 'Издано', notified_stage = '{}'
    WHERE published_on IS NOT NULL"""
_ROADMAP_PAGES = [ShowRoadmap(), *map(ShowActionItem, range(1, 11))]
MORE_STATES = (
    State(_ROADMAP_PAGES, sql=_REACH_ALL.format("done")),
    State(_ROADMAP_PAGES, sql=_REACH_ALL.format("planned")),  # nobody has heard yet
)
MIN_SHARE_GIVEN = 0.5
"""Of the buttons that act. The others are those of members, of the other channel or of forms."""
MIN_SHARE_ANSWERED_LATE = 0.8
"""Of the questions. The others are hidden in this cluster, or are switches that are not asked."""


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[Cluster]:
    """Without the warning about unsigned minutes, which could stand in for a missing review."""
    async with Cluster.build(tmp_path, is_imported=False) as built:
        with pytest.MonkeyPatch.context() as patch:
            patch.setitem(vars(built.app.context.features), "watches", ())
            yield built


def judge(cluster: Cluster, role: Role, steps: Iterable[Step]) -> set[Surprise]:
    effects = Effects(cluster)
    found: set[Surprise] = set()
    for step in steps:
        found.update(find_surprises(step, effects, cluster.person_ids[role]))
    return found


def with_tasks(state: State) -> State:
    """Add "My tasks", since some buttons stand only there."""
    return replace(state, buttons=[*state.buttons, ShowTasks()])


def walk_everywhere(cluster: Cluster, role: Role, *, is_on_website: bool) -> Walk:
    walk = Walk(cluster, role, is_on_website=is_on_website)
    steps = chain(
        walk.walk_pages(ALL_FEATURES.routes),
        () if is_on_website else walk.walk_notices(),
        walk.walk_states([*map(with_tasks, STATES), *MORE_STATES]),
        walk.walk_forms(ALL_FEATURES.routes),
    )
    found = sorted(judge(cluster, role, steps))
    assert not found, "\n".join(f"{each.input} {each.harm}: {each.detail}" for each in found)
    return walk


def share_of_buttons_given(walk: Walk) -> float:
    names = {name.split()[0] for name in walk.given}
    routes = [each for each in ALL_FEATURES.routes if each.acts and isinstance(each.trigger, type)]
    return sum(route.trigger.__name__ in names for route in routes) / len(routes)


def test_no_input_in_the_chat_surprises_staff(cluster: Cluster) -> None:
    walk = walk_everywhere(cluster, Role.ORGANISER, is_on_website=False)

    questions = set()
    for route in ALL_FEATURES.forms:
        for question in route.form.questions:
            if question.input_kind is not InputKind.FILE:
                questions.add(f"form {route.form.name} {question.key}")
    assert len(questions & walk.answered_late) >= MIN_SHARE_ANSWERED_LATE * len(questions)
    assert share_of_buttons_given(walk) >= MIN_SHARE_GIVEN


def test_no_input_on_the_website_surprises_staff(cluster: Cluster) -> None:
    walk = walk_everywhere(cluster, Role.ORGANISER, is_on_website=True)
    assert {"SetStatus", "SetOwner", "SetDue"} <= walk.given  # the cells of tables
    assert share_of_buttons_given(walk) >= MIN_SHARE_GIVEN


@pytest.mark.parametrize("is_on_website", [False, True])
@pytest.mark.parametrize("role", [Role.MAIN, Role.CHAIR, Role.APPLICANT])
def test_no_input_surprises_anybody_else(cluster: Cluster, role: Role, is_on_website: bool) -> None:
    assert walk_everywhere(cluster, role, is_on_website=is_on_website).given


# The walk notices defects that are put back on purpose.


def find_from(cluster: Cluster, state: State, harm: Harm, *, is_on_website: bool) -> set[str]:
    """Return the inputs that do this harm, on the way from a state's pages."""
    walk = Walk(cluster, Role.ORGANISER, is_on_website=is_on_website)
    found = judge(cluster, Role.ORGANISER, walk.walk_states([state]))
    return {each.input for each in found if each.harm is harm}


def reword(monkeypatch: pytest.MonkeyPatch, words: dict[str, str]) -> None:
    """Give the messages with these keys other words."""
    translate = Translator._format

    def translate_or_replace(translator: Translator, text: Text, language: Language) -> str:
        return words.get(text.key) or translate(translator, text, language)

    monkeypatch.setattr(Translator, "_format", translate_or_replace)


def test_late_text_is_found_if_nothing_counts_as_late(cluster: Cluster, monkeypatch) -> None:
    monkeypatch.setattr(form_input, "is_late", lambda *_arguments: False)
    walk = Walk(cluster, Role.ORGANISER, is_on_website=False)
    steps = walk.walk_states([State([ShowOrganisation(OWN)])])
    found = judge(cluster, Role.ORGANISER, steps)
    name = "form organisation_edit organisation_address"
    assert {each.detail for each in found if each.input == name} == {
        "typed",
        "forwarded",
        "edited",
    }


@pytest.mark.parametrize("is_on_website", [False, True])
def test_a_dropped_power_of_attorney_is_found(cluster: Cluster, monkeypatch, is_on_website: bool):
    monkeypatch.setattr(reviews, "_describe_dropped", lambda *_arguments: [])
    state = State([ShowListing(LISTINGS[Role.DEPUTY])])
    for harm in (Harm.CLEARS, Harm.DELETES):
        assert find_from(cluster, state, harm, is_on_website=is_on_website)


def test_presses_are_found_if_they_are_not_confirmed(cluster: Cluster, monkeypatch) -> None:
    monkeypatch.setattr(confirmation, "require_agreement", lambda *_arguments: None)
    assert "SetStatus" in find_from(
        cluster, State([ShowDirectory()]), Harm.CLEARS, is_on_website=True
    )
    closing = next(each for each in STATES if isinstance(each.buttons[0], CloseWithoutMinutes))
    state = State([ShowTasks()], sql=closing.sql)
    for harm in (Harm.SENDS, Harm.DELETES):
        assert "CloseWithoutMinutes" in find_from(cluster, state, harm, is_on_website=False)


@pytest.mark.parametrize(
    ("key", "former_words", "page", "is_on_website", "button"),
    [
        ("record-remind", "Напомнить", ShowPoll(OPEN_POLL), False, "RemindByHand poll"),
        ("ballot-result-resent", " ", ShowBallot(PHONED_BALLOT), False, "TakeBackVote"),
        ("action-all-told", " ", ShowRoadmap(), True, "SetOwner"),
    ],
)
def test_a_press_is_found_if_it_does_not_say_whom(
    cluster: Cluster,
    monkeypatch: pytest.MonkeyPatch,
    key: str,
    former_words: str,
    page: Callback,
    is_on_website: bool,
    button: str,
) -> None:
    reword(monkeypatch, {key: former_words})
    assert button in find_from(cluster, State([page]), Harm.SENDS, is_on_website=is_on_website)
