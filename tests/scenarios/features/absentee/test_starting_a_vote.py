"""Starting a poll or a ballot: the kind is asked first, and the review is the voter's card."""

from __future__ import annotations

import json
import re
from collections.abc import Callable

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.callbacks import ShowBallot
from bot.features.meetings.hall.callbacks import PutToVote
from tests.support.labels import en, has_text, ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import (
    answer,
    choose_kind,
    compose_vote,
    latest_vote,
    reach_deadline,
    start_vote,
)
from tests.support.steps.callbacks import press
from tests.support.steps.records import wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

ANNA, BORIS, VERA = (VOTER_BASE + number for number in (2, 3, 4))
LEGAL_FORMS = ["Association", "Autonomous non-profit", "Limited company"]
QUESTION_WITH_OPTIONS = (
    "Which legal form do we choose?\n1. Association\n2. Autonomous non-profit\n3. Limited company"
)

Translate = Callable[..., str]


@cached_step
async def set_up(world: World) -> None:
    await add_voters(world, 2, 3, 4)


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up(world)
    return world


@pytest.fixture(params=[ru, en], ids=["ru", "en"])
async def label(request: pytest.FixtureRequest, cluster: World) -> Translate:
    """Translates into the organiser's language."""
    if request.param is en:
        await cluster.says(ORGANISER, "/language")
        await cluster.presses(ORGANISER, en("language-en"))
    return request.param


@pytest.mark.essential
@pytest.mark.parametrize("is_after_command", [False, True])
async def test_question_with_options_goes_out_with_them(cluster: World, is_after_command: bool):
    if is_after_command:
        await cluster.says(ORGANISER, f"/ballot {QUESTION_WITH_OPTIONS}")
        await cluster.presses_keys(ORGANISER, "ballot-kind-choice")
    else:
        await choose_kind(cluster, "choice")
        await cluster.says(ORGANISER, QUESTION_WITH_OPTIONS)
    review = cluster.screen(ORGANISER)
    await start_vote(cluster)

    assert cluster.labels(ANNA)[:3] == LEGAL_FORMS
    assert " · ".join(LEGAL_FORMS) in review
    assert set(cluster.screen(ANNA).split()) <= set(review.split())


async def test_options_typed_as_a_motion_are_warned_of_and_one_press_gives_them(cluster: World):
    review = await compose_vote(cluster, QUESTION_WITH_OPTIONS)
    assert has_text(review, "ballot-warn-no-options")
    assert cluster.labels(ORGANISER)[0] == ru("absentee-start-motion")

    await cluster.presses_keys(ORGANISER, "ballot-give-options")
    assert review == await answer(cluster, ru("label-ballot_kind"), ru("ballot-kind-motion"))
    await cluster.presses_keys(ORGANISER, "ballot-give-options", "absentee-start-choice")

    assert cluster.labels(ANNA)[:3] == LEGAL_FORMS


@pytest.mark.parametrize("kind", ["date_poll", "opinion_poll"])
async def test_polls_begin_at_the_same_question_and_keep_what_was_typed(cluster: World, kind: str):
    await cluster.says(ORGANISER, "/ballot Когда встречаемся?")
    await cluster.presses_keys(ORGANISER, f"ballot-kind-{kind}")

    [(form, answers)] = await cluster.rows("SELECT form, answers FROM drafts")
    assert "poll" in form
    assert "Когда встречаемся?" in json.loads(answers).values()


async def test_who_votes_is_asked_once_a_council_has_members(cluster: World):
    await assembly.add_body(cluster, "Совет", (1, 2))
    await cluster.says(ORGANISER, "/ballot Утвердить смету")
    await cluster.presses_keys(ORGANISER, "ballot-kind-motion")
    assert cluster.labels(ORGANISER)[:2] == ["Общее собрание · 3", "Совет · 2"]

    assert "Совет, заочно и открыто. 2 организации" in await cluster.presses(ORGANISER, "Совет")
    await start_vote(cluster)

    assert ["Утвердить смету" in cluster.screen(each) for each in (ANNA, VERA)] == [True, False]


async def test_examples_of_a_choice_work_as_they_stand(cluster: World, label: Translate):
    await cluster.says(ORGANISER, "/ballot")
    prompt = await cluster.presses(ORGANISER, label("ballot-kind-choice"))
    question, *options = prompt.splitlines()[-3:]
    await cluster.says(ORGANISER, question)
    await cluster.says(ORGANISER, "\n".join(options))
    prompt = await cluster.presses(ORGANISER, label("label-ballot_resolution"))
    assert await cluster.says(ORGANISER, question) == label("ballot-resolution-is-question")
    beginning = prompt.rpartition(": ")[2]

    assert f"{beginning} {label('ballot-winner-place')}." in await cluster.says(
        ORGANISER, beginning
    )
    await start_vote(cluster)
    assert cluster.labels(ANNA)[:2] == options


@pytest.mark.parametrize(
    ("kind", "line", "expected"),
    [
        ("choice", "Томск, Омск или Бердск", ["Томск", "Омск", "Бердск"]),
        (
            "choice",
            "Food and drink; 1,5 days (in May, online)",
            ["Food and drink", "1,5 days (in May, online)"],
        ),
        ("election", "Орлова А. А., Б. Заречный и Ким", ["Орлова А. А.", "Б. Заречный", "Ким"]),
        (
            "election",
            "Ann Lee (CEO, Titan), and Ben Rivers",
            ["Ann Lee (CEO, Titan)", "Ben Rivers"],
        ),
    ],
)
async def test_options_typed_in_one_line_go_out_apart(cluster, kind, line, expected):
    await choose_kind(cluster, kind)
    remaining_answers = []
    if kind == "election":
        await cluster.presses_keys(ORGANISER, "ballot-elects-people")
        remaining_answers = ["1", ru("ballot-procedure-open")]
    await cluster.says(ORGANISER, "Выбор", line, *remaining_answers)
    await start_vote(cluster)

    assert cluster.labels(ANNA)[: len(expected)] == expected


@pytest.mark.parametrize("candidate", ["Анна Орлова, директор", "Анна Орлова, ООО «Обь»"])
async def test_single_candidate_keeps_her_position(cluster: World, candidate: str):
    await choose_kind(cluster, "election")
    await cluster.presses_keys(ORGANISER, "ballot-elects-people")
    await cluster.says(ORGANISER, "Избрать председателя", candidate)
    await cluster.presses_keys(ORGANISER, "ballot-procedure-open")
    await start_vote(cluster)

    assert candidate in cluster.screen(ANNA)


async def test_example_of_an_election_of_people_works_and_its_secrecy_is_asked(cluster, label):
    await cluster.says(ORGANISER, "/ballot")
    prompt = await cluster.presses(
        ORGANISER, label("ballot-kind-election"), label("ballot-elects-people")
    )
    post, *people = prompt.splitlines()[-3:]
    await cluster.says(ORGANISER, "\n".join([post, *people]), "1")
    assert cluster.labels(ORGANISER)[0] == label("ballot-procedure-open")
    review = await cluster.presses(ORGANISER, label("ballot-procedure-secret"))
    await start_vote(cluster)

    assert f"{post}: …" in review
    assert cluster.labels(ANNA)[:2] == people
    assert (await latest_vote(cluster)).ballots[0].is_secret


async def test_election_of_people_is_headed_as_one_also_when_it_is_sent_again(cluster: World):
    await choose_kind(cluster, "election")
    await cluster.presses_keys(ORGANISER, "ballot-elects-people")
    await cluster.says(ORGANISER, "Избрать председателя\nОлег Ким\nВера Орлова", "1")
    await cluster.presses_keys(ORGANISER, "ballot-procedure-open")
    await start_vote(cluster)
    assert ru("ballot-open-election") in cluster.screen(ANNA)

    await cluster.presses(ANNA, "Олег Ким")
    await press(cluster, ORGANISER, ShowBallot(1))
    await cluster.presses_keys(ORGANISER, "ballot-cancel")
    await cluster.says(ORGANISER, "Ошибка в имени")
    await cluster.presses_keys(ORGANISER, "ballot-cancel-yes", "ballot-send-corrected")
    review = await cluster.says(ORGANISER, "Избрать председателя совета")

    assert ru("ballot-open-election") in review


async def test_advised_deadline_is_still_accepted_most_of_an_hour_later(cluster, label):
    await cluster.says(ORGANISER, "/ballot 1. Утвердить смету\n2. Принять устав")
    await cluster.presses(ORGANISER, label("ballot-kind-motion"))
    refusal = await answer(cluster, label("label-absentee_open_until"), "03.03.2026 10:00")
    [advice] = re.findall(r"(?:Подойдёт|Choose) (.+) (?:или позже|or later)", refusal)
    await wait(cluster, minutes=55)

    await cluster.presses(ORGANISER, cluster.labels(ORGANISER)[0])
    assert advice in await cluster.says(ORGANISER, advice)
    await start_vote(cluster)

    assert len((await latest_vote(cluster)).ballots) == 2


async def test_review_under_an_item_is_the_card_that_the_hall_gets(cluster: World):
    await assembly.add_body(cluster, "Совет", (3,))
    await assembly.check_in(cluster, await assembly.add_meeting(cluster))
    await press(cluster, ORGANISER, callbacks.NewBallot(1))
    await cluster.presses_keys(ORGANISER, "ballot-kind-election", "ballot-elects-organisations")
    await cluster.presses(ORGANISER, "Совет", ru("ballot-election-effect-replace"))
    await cluster.says(ORGANISER, "3", "Обь-Имплант, биокерамика")
    review = await cluster.presses_keys(ORGANISER, "form-complete", "ballot-secret-by-phone")
    assert await cluster.rows("SELECT id FROM ballots") == []
    await cluster.presses_keys(ORGANISER, "form-send-ballot")
    await press(cluster, ORGANISER, PutToVote(1))

    assert ru("ballot-secret-election") in cluster.screen(ANNA)
    assert "Избрать совет" not in cluster.screen(ANNA)
    assert set(cluster.screen(ANNA).split()) <= set(review.split())
    assert has_text(review, "ballot-warn-few-candidates", seats=3)
    assert has_text(review, "ballot-warn-unseated", names=...)
    assert "Избрать совет" in await cluster.presses(ANNA, "Подробнее")


async def test_website_asks_the_kind_first_and_then_shows_only_its_fields(cluster: World):
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/ballots")
    await page.presses(ru("absentee-new"), ru("ballot-kind-motion"))
    assert "ballot_options" not in page.input_form.inputs

    review = await page.fills(ballot_question=QUESTION_WITH_OPTIONS)
    assert review.count(ru("review-card")) == 1
    await page.presses(ru("ballot-give-options"), ru("form-correct"))
    assert page.input_form.fields["ballot_options"].splitlines() == LEGAL_FORMS
    await page.presses(ru("form-change-answer"), ru("ballot-kind-choice"))
    await page.presses(ru("absentee-start-choice"))

    assert (await latest_vote(cluster)).ballots[0].option_titles == LEGAL_FORMS


async def test_legal_form_asks_only_for_the_forms(cluster: World):
    await choose_kind(cluster, "legal_form")
    await cluster.presses_keys(ORGANISER, "guide-option-ano")
    assert "АНО, ООО" in await cluster.presses_keys(ORGANISER, "guide-option-ooo")
    assert f"{ru('form-complete')} · 2" in cluster.labels(ORGANISER)
    review = await cluster.presses_keys(ORGANISER, "form-complete")
    await start_vote(cluster)

    assert ru("guide-resolution-gist") in review
    assert cluster.labels(ANNA)[:2] == ["АНО", "ООО"]


@pytest.mark.essential
@pytest.mark.parametrize("is_typed_at_the_list", [False, True])
async def test_legal_form_takes_an_option_of_her_own(cluster: World, is_typed_at_the_list: bool):
    own = "Не создавать, работать по соглашению"
    await choose_kind(cluster, "legal_form")
    if is_typed_at_the_list:
        assert own in await cluster.says(ORGANISER, own)
    await cluster.presses_keys(ORGANISER, "guide-option-ano", "guide-option-ooo", "form-complete")
    if not is_typed_at_the_list:
        await answer(cluster, ru("label-own_legal_forms"), f"{own}\nано")
    await start_vote(cluster)

    vote = await latest_vote(cluster)
    assert vote.ballots[0].option_titles == ["АНО", "ООО", own]
    assert ru("guide-hint-ano") in cluster.screen(ANNA)
    assert ru("guide-compare-short") in str(cluster.labels(ANNA))
    await cluster.all_press({ANNA: own, BORIS: own, VERA: "АНО"})
    await reach_deadline(cluster, vote)
    assert ru("resolution-answer", question=ru("guide-question"), winners=own) in cluster.screen(
        ANNA
    )
