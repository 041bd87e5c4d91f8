"""Enters the reference minutes of July 2016 and compares the bot's output with them."""

from __future__ import annotations

import re
from datetime import date

from babel.dates import format_date

from tests.support.labels import ru
from tests.support.samples.assembly_of_2016 import (
    AGENDA,
    MEETING_BALLOTS,
    REFERENCE_MINUTES,
    reference_action_items,
    reference_resolutions,
)
from tests.support.users import ORGANISER
from tests.support.word_text import text_lines
from tests.support.world import World


async def enter_reference_notes(world: World, number: int) -> None:
    """On the screen of an item, type what it decided without a vote, or the last one's actions."""
    text, votes = reference_resolutions().get(number, ("", ""))
    if text and not votes:
        await world.says(ORGANISER, f"Решили: {text}")
    if number == len(AGENDA.splitlines()):
        await world.presses(ORGANISER, ru("item-actions"))
        lines = [" — ".join(action_item) for action_item in reference_action_items()]
        assert ru("action-given", count=6) in await world.says(ORGANISER, "\n".join(lines))


def assert_docx_matches_reference(content: bytes) -> None:
    """Assert that the DOCX minutes contain the reference data."""
    text = "\n".join(text_lines(content))
    body, *appendices = re.split(r"\nПриложение № \d\nк протоколу № 1 от 5 июля 2016 г.\n", text)
    expected = REFERENCE_MINUTES["expected"]
    turnout = f"{expected['registered_voting']} из {expected['eligible']} организаций"
    assert f"5 июля 2016 г.\t№ {REFERENCE_MINUTES['number']}\n" in body
    assert "Время\t10:00–12:30 (НСК)" in body
    assert f"{turnout} с правом голоса, из них дистанционно — {expected['online']}" in body
    assert "Кворум имеется." in body
    [without_vote] = re.findall("Без права голоса присутствовали: .*", body)
    for name in ("ЦКР НСО (демо)", "Минпромторг НСО (демо)", "Минэкономразвития НСО (демо)"):
        assert name in without_vote

    sections = dict(enumerate(body.split("\nДокладчик — ")[1:], 1))
    for number, line in enumerate(AGENDA.splitlines(), 1):
        title, speaker, _minutes = line.split(" — ")
        assert f"{number}.\t{title}\nДокладчик — {speaker}." in body
    for number, (resolution, votes) in reference_resolutions().items():
        if votes:
            assert f"ГОЛОСОВАЛИ: {votes}" in sections[number]
        else:
            assert f"РЕШИЛИ (без голосования):\n{number}.1.\t{resolution}" in sections[number]
    for ballot in MEETING_BALLOTS:
        numbers = ballot.vote_line.replace("Голосовали", "ГОЛОСОВАЛИ")
        numbers = numbers.replace(" Решение", "( Для принятия решения .*)? Решение")
        words = re.escape(ballot.question.rstrip("?"))
        pattern = rf"{numbers}.*\n(.*\n)?РЕШИЛИ:\n{ballot.item}\.\d\.\t{words}\."
        assert re.search(pattern, sections[ballot.item])
    for assignee, action, due in reference_action_items():
        day = format_date(date.fromisoformat(due), "d MMMM y 'г'.", locale="ru")
        name = assignee.replace("Все участники", "каждый участник")
        assert f"{action}. Ответственный — {name}, срок — {day}" in body
    titles = [appendix.partition("\n")[0] for appendix in appendices]
    assert titles == ["Список присутствовавших", "Результаты поимённого голосования"]
