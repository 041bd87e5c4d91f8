"""Typed notes, marks of hands, and the totals of ballot papers."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.assembly.models import (
    AgendaItem,
    Ballot,
    BallotKind,
    Option,
    PaperCount,
)
from bot.features.meetings.agenda import rules
from bot.features.meetings.hall.rules import (
    apply_mark,
    check_totals,
    format_totals,
    has_room,
    list_marks,
    parse_totals,
)
from bot.lib.refusal import Refusal

ITEM = AgendaItem(number=1, title="Budget", remarks="First")
OPTIONS = tuple(Option(str(number), f"Option {number}") for number in (1, 2, 3))
MOTION = Ballot(question="Approve")
CHOICE = replace(MOTION, kind=BallotKind.CHOICE, options=OPTIONS)
ELECTION = replace(CHOICE, seats=2, max_marks=2)
RANKED = replace(CHOICE, kind=BallotKind.RANKING, max_marks=3)


def test_a_heading_chooses_the_section_of_the_lines_after_it() -> None:
    item = rules.add_note(ITEM, "Second\nСЛУШАЛИ: Орлову\nо бюджете\nResolved:\nTo note")
    assert (item.heard, item.remarks, item.decided) == (
        "Орлову\nо бюджете",
        "First\nSecond",
        "To note",
    )


@pytest.mark.parametrize(
    ("text", "remarks", "decided"),
    [
        ("Решили доработать устав\nКим против", "Ким против", "доработать устав"),
        ("Обсудили проект. Решили: отложить\nСобраться", "Обсудили проект.", "отложить\nСобраться"),
        ("Решили следующее собрание провести в марте", "", "следующее собрание провести в марте"),
        ("Решили - взнос 5 000", "", "взнос 5 000"),
        ("РЕШИЛИ\n1. Отложить", "", "1. Отложить"),
        ("Решили единогласно: отложить", "", "отложить"),
        ("Решение: отложить", "", "отложить"),
        ("Принято решение не спешить", "", "не спешить"),
        ("Too high. Decided to wait", "Too high.", "to wait"),
        ("Решили задачу в прошлом году", "Решили задачу в прошлом году", ""),
        ("В Томске решили подождать", "В Томске решили подождать", ""),
        ("Решение принимать рано", "Решение принимать рано", ""),
    ],
)
def test_a_resolution_is_recognised_however_it_is_introduced(text: str, remarks: str, decided: str):
    empty = replace(ITEM, remarks="")
    for item in (rules.add_note(empty, text), rules.sort_notes(replace(empty, remarks=text))):
        assert (item.remarks, item.decided) == (remarks, decided)


def test_a_sentence_that_begins_with_heard_goes_to_the_report():
    item = rules.add_note(ITEM, "Слушали Орлову о бюджете\nКим возразил")

    assert (item.heard, item.remarks) == ("Орлову о бюджете", "First\nКим возразил")


def test_english_headings_are_those_that_the_minutes_print():
    item = rules.add_note(ITEM, "Report: Budget\nResolved: To note\nDiscussion: Too high")

    assert (item.heard, item.decided) == ("Budget", "To note")
    assert item.spoke == "Too high"


@pytest.mark.parametrize(
    ("text", "key"),
    [("Решили:", "item-note-empty"), ("a" * 20_000, "item-notes-full")],
    ids=range(2),
)
def test_a_note_without_words_or_room_is_refused(text: str, key: str) -> None:
    with pytest.raises(Refusal, match=key):
        rules.add_note(ITEM, text)


def test_a_note_is_undone_only_while_it_is_the_last() -> None:
    noted = rules.add_note(ITEM, "Second\nРешили: отложить")
    digest, lengths = rules.notes_digest(noted), rules.notes_lengths(ITEM)
    assert rules.undo_note(noted, digest, lengths) == ITEM
    longer = rules.add_note(noted, "Third")
    for shown, present in ((noted, longer), (longer, noted)):
        with pytest.raises(Refusal, match="item-notes-changed"):
            rules.undo_note(present, rules.notes_digest(shown), lengths)


def test_the_marks_are_the_choices_and_absence() -> None:
    assert list_marks(MOTION) == ("for", "against", "abstain", "absent")
    assert list_marks(CHOICE) == ("A", "B", "C", "against_all", "abstain", "absent")


@pytest.mark.parametrize(
    ("ballot", "before", "mark", "is_ticked", "after"),
    [
        (MOTION, "for", "against", True, "against"),
        (MOTION, "against", "against", False, None),
        (MOTION, "for", "against", False, "for"),
        (CHOICE, "A", "B", True, "B"),
        (ELECTION, "C", "A", True, "AC"),
        (ELECTION, "AC", "A", True, "AC"),
        (ELECTION, "abstain", "A", True, "A"),
        (ELECTION, "A", "A", False, None),
        (RANKED, "C", "A", True, "CA"),
        (RANKED, "CA", "abstain", True, "abstain"),
    ],
)
def test_a_mark_changes_a_vote(ballot, before, mark, is_ticked, after) -> None:
    assert apply_mark(ballot, before, mark, is_ticked=is_ticked) == after


def test_only_an_unfilled_selection_has_room_for_another_option() -> None:
    choices = [None, "A", "B", "AC", "abstain"]
    assert [c for c in choices if has_room(ELECTION, c, "B")] == [None, "A"]
    assert [c for c in choices if has_room(ELECTION, c, "abstain")] == [None]


def test_marks_are_read_per_option() -> None:
    totals = parse_totals(ELECTION, "4, 3\n1 0 1")
    assert totals == {"A": 4, "B": 3, "C": 1, "against_all": 0, "abstain": 1}
    check_totals(ELECTION, totals, 5)
    assert format_totals(ELECTION, PaperCount(6, 1, totals)) == "4 3 1 0 1"


CANDIDATES = replace(
    CHOICE,
    options=(Option("1", "Иванов Пётр"), Option("2", "Иванов Олег"), Option("3", "Завод 12")),
)


@pytest.mark.parametrize(
    ("ballot", "text", "numbers"),
    [
        (MOTION, "12/2/1", [12, 2, 1]),
        (MOTION, "за 12, против 2, воздержались 1", [12, 2, 1]),
        (MOTION, "Против — 2; «за» — 12 голосов, один воздержался.", [12, 2, 1]),
        (MOTION, "Голосовали: 12 за, против нет, воздержавшихся нет", [12, 0, 0]),
        (MOTION, "1. За 12\n2. Против 2\n3. Воздержаться 1", [12, 2, 1]),
        (MOTION, "12 in favour, two against and no abstentions", [12, 2, 0]),
        (MOTION, "for 4, against 2", [4, 2, 0]),
        (CANDIDATES, "Завод 12 5, за Олега Иванова 3, против всех 1", [0, 3, 5, 1, 0]),
    ],
)
def test_totals_are_read_as_people_say_them(ballot: Ballot, text: str, numbers: list[int]) -> None:
    assert list(parse_totals(ballot, text).values()) == numbers


@pytest.mark.parametrize(
    ("ballot", "text"),
    [
        (MOTION, "единогласно"),
        (MOTION, "за 12, за 2"),
        (MOTION, "за 12, против"),
        (MOTION, "за против 12 2"),
        (CANDIDATES, "Иванов 5"),
        (CANDIDATES, "за 5"),
    ],
)
def test_doubtful_totals_are_not_guessed(ballot: Ballot, text: str) -> None:
    with pytest.raises(Refusal, match="paper-not-understood"):
        parse_totals(ballot, text)


def test_a_paper_need_not_use_all_its_marks() -> None:
    check_totals(ELECTION, parse_totals(ELECTION, "4 2 1 0 0"), 6)


def test_equal_rankings_are_added_up() -> None:
    totals = parse_totals(RANKED, "3 1 = 2\n\n2,1,3: 1\n3 1 = 1\n0 = 1\n4 = 2")
    assert totals == {"CA": 3, "BAC": 1, "abstain": 1, "against_all": 2}
    assert parse_totals(RANKED, format_totals(RANKED, PaperCount(7, 0, totals))) == totals


@pytest.mark.parametrize(
    "line", ["1 1 = 2", "5 = 1", "4 1 = 1", "0 1 = 1", "1 2", ", = 1", "1 = -1"]
)
def test_an_invalid_ranking_is_refused(line: str) -> None:
    with pytest.raises(Refusal, match="paper-bad-ranking"):
        parse_totals(RANKED, line)


@pytest.mark.parametrize(
    ("ballot", "text", "key"),
    [
        (ELECTION, "5 0 0 0 1", "paper-too-many-votes"),
        (ELECTION, "5 0 0 1 0", "paper-too-many-votes"),
        (ELECTION, "4 4 1 0 1", "paper-too-many-votes"),
        (ELECTION, "1 -1 0 0 0", "paper-not-a-number"),
        (ELECTION, "1 1 1", "paper-wrong-length"),
        (MOTION, "3 2 1", "paper-too-many-votes"),
    ],
)
def test_impossible_totals_are_refused(ballot: Ballot, text: str, key: str) -> None:
    with pytest.raises(Refusal, match=key):
        check_totals(ballot, parse_totals(ballot, text), 5)


@pytest.mark.parametrize("text", ["Договорились ждать", "We agreed to wait", "Утвердить план"])
def test_other_words_are_a_resolution_once_their_author_says_so(text: str):
    noted = rules.add_note(ITEM, text)
    assert noted == replace(ITEM, remarks=f"First\n{text}")

    moved = rules.move_to_decided(noted, rules.notes_digest(noted), rules.notes_lengths(ITEM))
    assert moved == replace(ITEM, decided=text)
