"""How minutes name a vote, keep it with its resolution, and list it in the appendix."""

from __future__ import annotations

from io import BytesIO

import docx
import pytest

from bot.features.assembly.models import BallotKind, BallotSubjectKind, Option
from bot.features.assembly.operations.ballots import cancel_ballot
from bot.framework.i18n import Language
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import hold_meeting, name_of, vote_by_hands
from tests.support.steps import assembly as steps
from tests.support.steps.minutes import issue_minutes, read_minutes
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE
from tests.support.word_text import text_lines
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await samples.add_members(world)
    return world


@pytest.mark.parametrize(
    ("kind", "russian", "english"),
    [
        (BallotSubjectKind.BODY, "О выборах в совет", "Election to “Совет”"),
        (
            BallotSubjectKind.BY_ELECTION,
            "О довыборах в совет",
            "By-election to “Совет”",
        ),
    ],
)
async def test_absentee_election_has_a_title(
    cluster: World, kind: BallotSubjectKind, russian: str, english: str
) -> None:
    body_id = await steps.add_body(cluster, "Совет", [1])
    vote = await steps.add_meeting(cluster, is_remote=True)
    ballot = await steps.add_ballot(
        cluster,
        vote,
        "Выборы в совет",
        kind=BallotKind.CHOICE,
        options=(Option("2", name_of(2)), Option("3", name_of(3))),
        subject_kind=kind,
        subject_id=body_id,
    )
    for number, choice in enumerate([*"ABBBB", "abstain"], 1):
        await steps.cast_vote(cluster, ballot, VOTER_BASE + number, choice)
    await samples.close(cluster, vote)

    lines = await read_minutes(cluster, vote)
    assert f"1.\t{russian}." in lines
    assert "ГОЛОСОВАЛИ открыто. Мест — 1, кандидатов — 2, голосовавших — 6." in lines
    assert "Воздержался" in lines
    assert "Воздержались" not in lines
    assert f"1.\t{english}." in text_lines(await samples.render(cluster, vote, Language.EN))


async def test_people_are_elected_as_candidates(cluster: World) -> None:
    meeting = await hold_meeting(cluster)
    options = steps.options("Орлова", "Ким")
    await vote_by_hands(
        cluster,
        meeting,
        "Ревизор",
        "ABBBBBB",
        kind=BallotKind.CHOICE,
        options=options,
        elects_people=True,
    )
    await issue_minutes(cluster, meeting)

    russian = "\n".join(await read_minutes(cluster, meeting))
    assert "открыто по вопросу: «Ревизор». Мест — 1, кандидатов — 2" in russian
    assert "\nКандидат\n" in russian
    assert "Для избрания требуется не менее 4 голосов." in russian
    assert "По вопросу «Ревизор» избрать следующего кандидата: Ким." in russian
    assert "вариант" not in russian.lower()
    english = "\n".join(text_lines(await samples.render(cluster, meeting, Language.EN)))
    assert "\nCandidate\n" in english
    assert "Election requires at least 4 votes." in english


async def test_appendix_has_most_votes_first(cluster: World) -> None:
    meeting = await hold_meeting(cluster)
    options = steps.options("Академпарк", "Экспоцентр")
    await vote_by_hands(
        cluster, meeting, "Где?", "ABBBBBB", kind=BallotKind.CHOICE, options=options
    )
    await issue_minutes(cluster, meeting)

    lines = await read_minutes(cluster, meeting)
    titles = [line for line in lines if line in {"Академпарк", "Экспоцентр"}]
    assert titles == ["Экспоцентр", "Академпарк"] * 2


async def test_vote_names_its_motion_among_others_and_stays_with_it(cluster: World) -> None:
    meeting = await hold_meeting(cluster, "Разное")
    await vote_by_hands(cluster, meeting, "Утвердить логотип.", "+++++++")
    await samples.take_notes(cluster, meeting, 1, decided="Собраться в марте")
    await issue_minutes(cluster, meeting)

    file = docx.Document(BytesIO(await samples.render(cluster, meeting, Language.RU)))
    [vote] = [each for each in file.paragraphs if each.text.startswith("ГОЛОСОВАЛИ")]
    assert "по предложению «Утвердить логотип»" in vote.text
    assert vote.paragraph_format.keep_with_next


async def test_a_page_may_end_between_a_table_of_options_and_its_resolution(cluster: World) -> None:
    """Otherwise the table, the resolution and the signatures move to the next page together."""
    meeting = await hold_meeting(cluster)
    options = steps.options("Академпарк", "Экспоцентр")
    await vote_by_hands(
        cluster, meeting, "Где?", "ABBBBBB", kind=BallotKind.CHOICE, options=options
    )
    await issue_minutes(cluster, meeting)

    file = docx.Document(BytesIO(await samples.render(cluster, meeting, Language.RU)))
    paragraphs = file.paragraphs
    resolved = next(n for n, each in enumerate(paragraphs) if each.text.startswith("РЕШИЛИ"))
    assert paragraphs[resolved].paragraph_format.keep_with_next
    assert not paragraphs[resolved - 1].paragraph_format.keep_with_next


async def test_a_cancelled_table_a_latecomer_and_abstentions_are_named(cluster: World) -> None:
    meeting = await steps.add_meeting(cluster)
    await steps.check_in(cluster, meeting, [1, 2, 3, 4, 5, 6])
    options = steps.options("Академпарк", "Экспоцентр")
    ballot = await vote_by_hands(
        cluster, meeting, "Где?", "ABBBBB", kind=BallotKind.CHOICE, options=options
    )
    await as_organiser(cluster, lambda request: cancel_ballot(request, ballot, "зал занят"))
    await vote_by_hands(cluster, meeting, "Утвердить логотип.", "++++00")
    await steps.check_in(cluster, meeting, [7])
    await issue_minutes(cluster, meeting)

    lines = await read_minutes(cluster, meeting)
    assert "голосование отменено" in lines[lines.index("Вариант") - 1]
    assert lines.count("не на всех голосованиях") == 1
    assert lines.index("не на всех голосованиях") > lines.index(name_of(7))
    assert lines[lines.index(f"{name_of(6)}; {name_of(5)}") - 2] == "Воздержались"


async def test_failed_election_speaks_of_candidates(cluster: World) -> None:
    meeting = await hold_meeting(cluster)
    for names, hands in ((["Орлова", "Ким"], "A      "), (["Орлова", "Ким", "Ершов"], "AAABBBC")):
        options = steps.options(*names)
        await vote_by_hands(
            cluster,
            meeting,
            "Ревизор",
            hands,
            kind=BallotKind.CHOICE,
            options=options,
            elects_people=True,
        )
    await issue_minutes(cluster, meeting)

    text = "\n".join(await read_minutes(cluster, meeting))
    assert text.count("Ни один кандидат не получил") == 2
    assert "вариант" not in text.lower()
