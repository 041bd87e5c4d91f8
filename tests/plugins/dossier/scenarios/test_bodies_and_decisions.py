"""The dossier's chapters on the bodies, and on their meetings and decisions."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from bot.features.assembly.callbacks import AddDissent, AddItemDissent
from bot.features.assembly.models import (
    ABSTAIN,
    AGAINST,
    FOR,
    BallotKind,
    LegalForce,
    Meeting,
    Threshold,
    VotingTerms,
)
from bot.framework.i18n import Language
from bot.plugins.dossier.chapters import bodies
from bot.plugins.dossier.decision_table import describe_counts
from bot.plugins.dossier.proceedings import Proceedings, ReportedMeeting
from bot.sandbox.demo.cluster import ORGANISERS
from tests.plugins.dossier.steps import download_dossier
from tests.support.demo import open_demo
from tests.support.labels import ru
from tests.support.samples.minutes import take_notes, vote_by_hands
from tests.support.steps import absentee, assembly, minutes, voting
from tests.support.steps.callbacks import press
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import participant
from tests.support.world import World

FIRST = VOTER_BASE + 2
SECOND = VOTER_BASE + 3
THIRD = VOTER_BASE + 4


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    return world


async def begin_meeting(world: World, *present_ids: int, **fields: Any) -> Meeting:
    chair_id = await minutes.person_id(world, FIRST)
    meeting = await assembly.add_meeting(world, chair_id=chair_id, **fields)
    await assembly.check_in(world, meeting, present_ids)
    return meeting


async def count_hands(world: World, meeting: Meeting, text: str, *hands: str, **fields: Any):
    ballot = await assembly.add_ballot(world, meeting, text, **fields)
    await assembly.enter_hands(world, ballot, dict(enumerate(hands, 1)))
    await assembly.close_ballot(world, ballot)


async def finish(world: World, meeting: Meeting) -> None:
    await minutes.issue_minutes(world, meeting)
    await minutes.sign_minutes(world, meeting, FIRST)


async def read(world: World) -> str:
    return (await download_dossier(world)).text


async def test_the_demos_decisions_are_those_of_its_register(tmp_path: Path):
    async with open_demo(tmp_path, Language.RU) as demo:
        [(count,)] = await demo.rows("SELECT COUNT(*) FROM decisions")
        text = (await download_dossier(demo, ORGANISERS[0])).text

    assert f"Проведено заседаний — 3, заочных голосований — 1. Принято решений — {count}." in text
    assert "Состав избран общим собранием: протокол № 1 от" in text
    assert "Общее собрание (заочно), протокол № 2 от" in text
    assert "· участвовали 17 из 21" in text
    assert f"{ru('proceedings-dissents-minuted', count=1)}\n14 / 1 / 2" in text
    assert f"\n{ru('proceedings-election')}\n" in text
    assert f"\n{ru('proceedings-ranking')}\n" in text


async def test_each_decision_has_its_clause_and_how_it_was_taken(cluster: World):
    long_text = "Утвердить план" + " и ещё один его пункт" * 140
    meeting = await begin_meeting(cluster)
    await count_hands(cluster, meeting, long_text, FOR, FOR, ABSTAIN)
    options = assembly.options("Омск", "Томск")
    await count_hands(
        cluster, meeting, "Выбрать город", "A", "A", "B", options=options, kind=BallotKind.CHOICE
    )
    await take_notes(cluster, meeting, 1, decided="Собраться в мае")
    await finish(cluster, meeting)

    text = await read(cluster)

    assert "Проведено заседаний — 1. Принято решений — 3." in text
    assert "Общее собрание, протокол № 1 от 02.03.2026 · участвовали 3 из 3" in text
    assert f"1.1\n{long_text}.\n2 / 0 / 1" in text
    assert "1.2\nВыбрать город: Омск.\nвыбор варианта\nза 2 из 3" in text
    assert "1.3\nСобраться в мае.\nВопрос: О плане работы.\nбез голосования" in text


async def test_what_awaits_a_signature_is_neither_listed_nor_counted(cluster: World):
    first = await begin_meeting(cluster)
    await count_hands(cluster, first, "Утвердить смету", FOR, FOR, AGAINST)
    await finish(cluster, first)
    second = await begin_meeting(cluster)
    await count_hands(cluster, second, "Повысить взнос", FOR, FOR, FOR)
    await minutes.issue_minutes(cluster, second)

    text = await read(cluster)

    assert "Проведено заседаний — 1. Принято решений — 1." in text
    assert "Повысить взнос" not in text
    assert ru("proceedings-unsigned", count=1) in text


async def test_a_final_decision_is_listed_while_its_minutes_wait_for_another(cluster: World):
    vote = await absentee.send_vote(cluster, "1. Купить томограф\n2. Продать склад")
    for account in (FIRST, SECOND, THIRD):
        await voting.vote(cluster, account, vote.ballots[0], ru("ballot-choice-for"))
    for number in (2, 3):
        name = participant(number).short_name
        await voting.enter_vote(cluster, vote.ballots[1], name, ru("ballot-choice-for"))
    await absentee.reach_deadline(cluster, vote)

    text = await read(cluster)

    assert "Проведено заочных голосований — 1. Принято решений — 1." in text
    assert ru("proceedings-minutes-unsigned") in text
    assert "Купить томограф.\n3 / 0 / 0" in text
    assert "Продать склад" not in text


async def test_a_meeting_without_a_quorum_has_no_decisions_and_no_empty_table(cluster: World):
    meeting = await begin_meeting(cluster, 1)
    await take_notes(cluster, meeting, 1, decided="Ввести взнос")
    await finish(cluster, meeting)

    text = await read(cluster)
    assert "На 1 заседании не было кворума. Решения не приняты." in text
    assert ru("proceedings-column-votes") not in text

    meeting = await begin_meeting(cluster)
    await count_hands(cluster, meeting, "Утвердить смету", FOR, FOR, FOR)
    await finish(cluster, meeting)

    text = await read(cluster)
    assert f"участвовали 1 из 3\n{ru('proceedings-no-quorum')}" in text
    assert "Ввести взнос" not in text


async def test_the_chair_of_a_meeting_is_not_taken_for_that_of_its_body(cluster: World):
    meeting = await begin_meeting(cluster)
    await count_hands(cluster, meeting, "Утвердить смету", FOR, FOR, FOR)
    await minutes.issue_minutes(cluster, meeting)

    await minutes.sign_minutes(cluster, meeting, FIRST)
    await assembly.add_body(cluster, "Совет", [1])

    chair = (await minutes.load_content(cluster, meeting)).chair
    text = await read(cluster)
    assert chair
    assert f"{ru('bodies-all-participants')}\n{chair.name}" not in text
    assert f"Совет\n{participant(2).short_name}\n—" not in text


async def test_rules_are_stated_once_unless_they_differ(cluster: World):
    await assembly.add_body(cluster, "Совет", [1, 2])
    assert "Во всех органах кворум — не менее половины" in await read(cluster)

    terms = VotingTerms(threshold=Threshold.TWO_THIRDS, legal_force=LegalForce.STATUTORY)
    await assembly.add_body(cluster, "Правление", [1, 2], terms=terms)

    text = await read(cluster)
    assert "Во всех органах" not in text
    assert "Общее собрание; Совет: кворум" in text
    assert text.count("рекомендательный характер") == 1
    assert "двумя третями голосов участвующих и становится окончательным" in text


async def test_the_members_of_a_large_body_are_counted_and_run_together(
    cluster: World, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setattr(bodies, "MAX_MEMBER_LINES", 2)
    await assembly.add_body(cluster, "Совет", [1, 2, 3])

    text = await read(cluster)

    names = text.partition("Совет\n3 организации:\n")[2].splitlines()[0]
    assert set(names.split("; ")) == {participant(number).short_name for number in (2, 3, 4)}


async def test_a_dissolved_body_that_has_met_is_only_named(cluster: World):
    body_id = await assembly.add_body(cluster, "Комиссия", [1, 2])
    meeting = await begin_meeting(cluster, body_id=body_id)
    await count_hands(cluster, meeting, "Утвердить смету", FOR, FOR)
    await finish(cluster, meeting)
    await cluster.execute(f"UPDATE bodies SET cancel_reason = 'Поссорились' WHERE id = {body_id}")

    text = await read(cluster)

    assert "Распущен орган: Комиссия." in text
    assert "Комиссия, протокол № 1" in text
    assert "Поссорились" not in text


@pytest.mark.parametrize(
    ("count", "words"), [(1, "held 1 meeting. They"), (2, "held 2 meetings. They")]
)
async def test_the_english_counts_agree_with_their_numbers(world: World, count: int, words: str):
    day = world.clock.now().date()
    meeting = ReportedMeeting(
        body_id=1, body=None, day=day, is_remote=False, minutes=None, decisions=()
    )
    translate = world.app.context.renderer.translator.for_language(Language.EN)

    assert words in describe_counts(Proceedings([meeting] * count, 0), translate)


async def test_decision_keeps_the_legal_force_under_which_it_was_taken(cluster: World) -> None:
    meeting = await begin_meeting(cluster, 1, 2, 3)
    await vote_by_hands(cluster, meeting, "Утвердить план", "+++")
    await minutes.issue_minutes(cluster, meeting)
    await minutes.sign_minutes(cluster, meeting, FIRST)
    note = ru("proceedings-earlier-force", force="advisory")
    assert note not in (await download_dossier(cluster)).text

    await cluster.execute("UPDATE bodies SET legal_force = 'statutory'")

    assert note in (await download_dossier(cluster)).text


async def test_a_correction_is_printed_only_once_it_is_signed(cluster: World):
    meeting = await begin_meeting(cluster)
    await count_hands(cluster, meeting, "Утвердить плон", FOR, FOR, FOR)
    await finish(cluster, meeting)
    await cluster.execute("UPDATE ballots SET correction = 'Утвердить смету'")
    await minutes.issue_minutes(cluster, meeting)
    paper = await read(cluster)
    assert "Утвердить плон" in paper
    assert "Утвердить смету" not in paper

    await minutes.sign_minutes(cluster, meeting, FIRST)
    assert "Утвердить смету" in await read(cluster)


@pytest.mark.parametrize("button", [AddDissent(1, 0), AddItemDissent(1, 0)])
async def test_a_dissent_that_the_minutes_lack_is_printed_in_full(cluster: World, button):
    async def dissent(account: int, text: str) -> None:
        await press(cluster, account, button)
        await cluster.says(account, text)
        await cluster.presses(account, cluster.labels(account)[0])

    meeting = await begin_meeting(cluster)
    await count_hands(cluster, meeting, "Утвердить план", FOR, FOR, AGAINST)
    await take_notes(cluster, meeting, 1, decided="Собираться по средам")
    await minutes.issue_minutes(cluster, meeting)
    await dissent(SECOND, "Нет сметы.")
    await finish(cluster, meeting)
    await dissent(THIRD, "Нас не спросили.")

    text = await read(cluster)
    late = ru("proceedings-dissent", name=participant(4).short_name, text="Нас не спросили.")
    assert text.count(late) == 1
    assert ru("proceedings-dissents-minuted", count=1) in text
    assert "Нет сметы" not in text
