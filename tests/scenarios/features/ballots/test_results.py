"""A ballot's card in every state, its result and its details."""

from __future__ import annotations

import json
from hashlib import sha256

import pytest

from bot.features.assembly.models import (
    Ballot,
    BallotKind,
    PaperCount,
    Procedure,
    Threshold,
    VotingTerms,
)
from bot.features.assembly.operations import ballots, votes
from bot.features.ballots.callbacks import ShowBallotVotes
from bot.features.ballots.details_page import export_votes
from bot.framework.i18n import Language
from tests.support import users
from tests.support.independent_recount import recount
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.assembly import options
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.steps.voting import open_card, open_details, open_remote_ballot
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

ACCOUNTS = (502, 503, 504, 505, 506)
MEMBER = ACCOUNTS[0]
NAMES = [users.participant(account - 500).short_name for account in ACCOUNTS]
PEOPLE = options("Анна", "Борис", "Вера")
BY_MOST_VOTES = VotingTerms(threshold=Threshold.PLURALITY)
CHOICE = {"kind": BallotKind.CHOICE, "options": PEOPLE}
ELECTION = {**CHOICE, "seats": 2, "max_marks": 2, "terms": BY_MOST_VOTES}
RANKING = {"kind": BallotKind.RANKING, "options": PEOPLE, "max_marks": 3}
PHONE_LINES, PHONE_COLUMNS = 34, 44


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4, 5, 6)
    return world


async def hold(world: World, choices: str, **fields: object) -> Ballot:
    ballot = await open_remote_ballot(world, **fields)
    for account, choice in zip(ACCOUNTS, choices.split(), strict=False):
        await assembly.cast_vote(world, ballot, account, choice)
    return await assembly.close_ballot(world, ballot)


@pytest.mark.parametrize(
    ("fields", "choices", "expected"),
    [
        ({}, "for for for against", ["Рекомендация принята", "■■■■■■□□ За — 3", "нужно было 3"]),
        ({}, "for against", ["нет кворума", "не хватило 1 организации", "Проголосовали 2 из 5"]),
        (CHOICE, "B B B A", ["план: Борис.", "Борис — 3\n■■□□□□□□ Анна — 1"]),
        (CHOICE, "A A B B abstain", ["Во второй тур выходят Анна и Борис", "Воздержались — 1"]),
        (CHOICE, "against_all against_all A", ["Рекомендация не принята", "Против всех — 2"]),
        ({**CHOICE, "options": PEOPLE[:1]}, "for for against", ["план: Анна.", "Против — 1"]),
        (
            ELECTION,
            "AB AC A",
            ["план: Анна.", "Поровну набрали Борис и Вера", "одно место не занято"],
        ),
        (RANKING, "CA CB AC", ["план: Вера.", "■■■■■■■■ Вера — 1-е", "□□□□□□□□ Борис — 3-е"]),
        ({**RANKING, "seats": 0}, "C C C", ["Порядок рекомендован", "Анна — 2-е", "Борис — 2-е"]),
    ],
)
async def test_a_result_is_the_verdict_bars_and_numbers(cluster, fields, choices, expected):
    ballot = await hold(cluster, choices, **fields)
    result = await open_card(cluster, MEMBER, ballot)
    assert [part for part in expected if part not in result] == []
    assert ("план:" in result) == ("план:" in expected[0])
    for account in (MEMBER, ORGANISER):
        await cluster.says(account, "/language")
        await cluster.presses(account, ru("language-en"))
        assert "Result check code" in await open_card(cluster, account, ballot)
        assert "Quorum" in await open_details(cluster, account, ballot)


@pytest.mark.parametrize("account", [MEMBER, ORGANISER])
async def test_the_result_of_a_large_election_fits_one_phone_screen(cluster, account):
    names = options(*(f"ООО «Медицинская техника {number}»" for number in range(20)))
    fields = ELECTION | {"options": names, "seats": 3, "max_marks": 3}
    ballot = await hold(cluster, "ABC ABC ABD against_all abstain", **fields)
    result = await open_card(cluster, account, ballot)

    assert sum(len(line) // PHONE_COLUMNS + 1 for line in result.splitlines()) <= PHONE_LINES
    assert len(cluster.messages(account)[-1]["buttons"]) <= 6
    assert ballot.file_sha256 not in result
    assert names[3].title in result
    assert ru("result-others-unvoted") in result


async def test_the_page_draws_bars_without_a_chart(cluster):
    ballot = await hold(cluster, "for for for against")
    browser = await telegram_user_browser(cluster, MEMBER)
    page = (await browser.client.get(f"/ballots/{ballot.id}")).text
    assert '<rect class="on" width="75.0%"' in page
    assert ru("result-mark-needed", needed=3) in page
    assert "■" not in page
    assert "/chart/" not in page


async def test_the_page_of_a_result_names_the_voters_of_an_open_ballot_only(cluster):
    ballot = await hold(cluster, "for for against")
    secret = await hold(cluster, "for for against", procedure=Procedure.SECRET)
    running = await open_remote_ballot(cluster)
    await assembly.cast_vote(cluster, running, ACCOUNTS[1], "against")
    browser = await telegram_user_browser(cluster, MEMBER)

    page = " ".join((await browser.opens(f"/ballots/{ballot.id}")).split())
    assert f"Против {NAMES[2]} Не голосовали" in page
    assert "Ваш голос — «За»" in page
    assert "№" not in page
    for other in (secret, running):
        assert NAMES[1] not in await browser.opens(f"/ballots/{other.id}")
        assert NAMES[1] not in await press(cluster, MEMBER, ShowBallotVotes(other.id))


@pytest.mark.essential
async def test_the_check_code_the_hash_and_the_file_agree(cluster):
    ballot = await hold(cluster, "CA CB AC", **RANKING)
    result = await open_card(cluster, MEMBER, ballot)
    details = await cluster.presses(MEMBER, ru("ballot-details"))
    await cluster.presses(MEMBER, ru("ballot-file"))
    data = last_file(cluster, MEMBER)
    file_hash = sha256(data).hexdigest()

    assert file_hash in details
    assert f"{file_hash[:4]}-{file_hash[4:8]}".upper() in result
    assert recount(data) == json.loads(data)["result"]
    assert "Человек" not in data.decode()
    assert "Вера — Анна: 2 : 1" in details


async def test_the_details_say_who_voted_how_and_who_was_left_out(cluster):
    ballot = await open_remote_ballot(cluster, left_out_ids=(5,), left_out_reason="Сторона сделки")
    await assembly.cast_vote(cluster, ballot, MEMBER, "for")
    await assembly.enter_hands(cluster, ballot, {2: "against"})
    await assembly.close_ballot(cluster, ballot)
    details = await open_details(cluster, ACCOUNTS[2], ballot)

    assert "не менее половины, 2 из 4" in details
    assert f"{NAMES[0]}\nЗа · представителем, Человек 502" in details
    assert f"{NAMES[1]}\nПротив · внесён организатором" in details
    assert f"{NAMES[2]}\nголоса нет" in details
    assert f"Сторона сделки\n• {NAMES[4]}" in details
    table = await as_organiser(cluster, lambda request: export_votes(request, Language.RU))
    assert {row[3]: row[4] for row in table.rows}[NAMES[1]] == ru("ballot-choice-against")


async def test_a_hall_ballot_leads_those_who_run_it_on_until_it_is_final(cluster):
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting, is_open=False, procedure=Procedure.PAPER)

    async def check(text: str, staff_label: str | None) -> None:
        for account in (MEMBER, ORGANISER):
            assert text in await open_card(cluster, account, ballot)
            labels = {ru("ballot-choice-for"), ru("ballot-hold"), ru("ballot-correct-count")} & {
                *cluster.labels(account)
            }
            assert labels == ({staff_label} if account == ORGANISER and staff_label else set())
            assert NAMES[4] in await open_details(cluster, account, ballot)

    await check("ещё не началось", ru("ballot-hold"))
    ballot = await as_organiser(cluster, lambda request: ballots.open_ballot(request, ballot))
    await check(ru("ballot-on-paper"), ru("ballot-hold"))
    totals = PaperCount(5, 1, {"for": 4})
    await as_organiser(cluster, lambda request: votes.enter_paper_count(request, ballot, totals))
    await check("ждёт подписи", ru("ballot-correct-count"))
    await assembly.finalise(cluster, ballot)
    await check("1 бюллетень недействителен", None)


@pytest.mark.parametrize("is_counted", [False, True])
async def test_a_cancelled_ballot_has_numbers_only_if_it_was_counted(cluster, is_counted):
    ballot = await open_remote_ballot(cluster)
    await assembly.cast_vote(cluster, ballot, MEMBER, "against")
    if is_counted:
        await assembly.close_ballot(cluster, ballot)
    ballot = await assembly.load_ballot(cluster, ballot.id)
    await as_organiser(cluster, lambda request: ballots.cancel_ballot(request, ballot, "Опечатка"))

    card = await open_card(cluster, ACCOUNTS[1], ballot)
    assert "Причина: Опечатка" in card
    assert ru("ballot-choice-for") not in cluster.labels(ACCOUNTS[1])
    details = await open_details(cluster, ORGANISER, ballot)
    assert ("Против" in card) == ("Против" in details) == is_counted
