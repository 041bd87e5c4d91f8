"""Times of a review round, the order of answering, and the remarks of returned files."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime
from types import SimpleNamespace
from zoneinfo import ZoneInfo

import pytest

from bot.documents.review import rules
from bot.documents.review.rules import CommentContent, Response, ResponseState, Review
from bot.documents.word.rules import Readability, Remark, RemarkKind, Section, WordContent
from tests.support.samples.calendar import CALENDAR

ZONE = ZoneInfo("Asia/Novosibirsk")
FRIDAY = date(2026, 3, 13)


def march(day: int, hour: int, minute: int = 0) -> datetime:
    return datetime(2026, 3, day, hour, minute, tzinfo=ZONE)


def word(titles: list[str], *remarks: tuple[int | None, str]) -> WordContent:
    return WordContent(
        Readability.READ,
        tuple(Section(title, 1) for title in titles),
        tuple(Remark(RemarkKind.COMMENT, section, "", text) for section, text in remarks),
    )


def test_a_round_includes_its_last_day():
    review = Review(1, 1, 1, 1, "Стратегия", None, FRIDAY, None, 0)
    assert review.is_open_on(FRIDAY)
    assert not review.is_open_on(date(2026, 3, 14))
    assert not replace(review, closed_at=march(3, 10)).is_open_on(FRIDAY)
    assert rules.closing_time(FRIDAY, ZONE) == march(14, 0)
    assert rules.last_minute(FRIDAY, ZONE) == march(13, 23, 59)


def test_only_silence_is_a_missing_response():
    missing = [state for state in ResponseState if Response(1, "А", state, "").is_missing]
    assert missing == [ResponseState.NONE]


@pytest.mark.parametrize(
    ("due", "now", "expected"),
    [
        (FRIDAY, march(2, 10), march(10, 10)),
        (FRIDAY, march(10, 9), march(12, 10)),
        (FRIDAY, march(12, 10), None),
        (date(2026, 3, 16), march(13, 10), march(16, 9)),  # not on Sunday
    ],
)
def test_next_reminder_time(due: date, now: datetime, expected: datetime | None):
    assert rules.next_reminder_time(due, now, CALENDAR) == expected


def test_answers_are_sent_at_the_next_full_working_hour():
    assert rules.answer_notice_time(march(2, 10, 5), CALENDAR) == march(2, 11)
    assert rules.answer_notice_time(march(13, 19, 30), CALENDAR) == march(16, 9)


def test_next_unanswered_goes_round_and_never_repeats_the_current_comment():
    comments = [
        SimpleNamespace(id=id_, conclusion="noted" if id_ == 2 else None) for id_ in (1, 2, 3)
    ]
    assert [rules.next_unanswered(comments, after).id for after in (0, 1, 3)] == [1, 3, 1]
    assert rules.next_unanswered(comments[:2], 1) is None


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        (
            "a b c d e 1 f g h i j",
            "a b c d e 2 f g h i j",
            ("…b c d e 1 f g h i…", "…b c d e 2 f g h i…"),
        ),
        ("a a a a a a", "a a a a a a a", ("…a a a a", "…a a a a a")),
        ("", "new text", ("", "new text")),
    ],
)
def test_narrow_change(old: str, new: str, expected: tuple[str, str]):
    assert rules.narrow_change(old, new) == expected


def test_remarks_are_attached_by_title_whatever_the_numbers():
    sent = word(["1. Цели", "1.1 Итоги", "2. Взносы", "2.1 Итоги"])
    titles = ["1. Введение", "2. Цели", "2.1 Итоги", "3. ВЗНОСЫ", "3.1 Итоги"]
    returned = word(titles, (None, "a"), (0, "b"), (3, "c"), (4, "d"))

    assert rules.new_comments(returned, sent.sections, sent=[sent], submitted=[]) == [
        CommentContent("a"),
        CommentContent("b", "1. Введение", None),
        CommentContent("c", "2. Взносы", 2),
        CommentContent("d", "2.1 Итоги", 3),
    ]


def test_remarks_that_were_sent_out_or_submitted_are_not_new():
    titles = ["Цели", "Взносы"]
    sent = word(titles, (0, "drafter"))
    returned = word(titles, (0, "drafter"), (0, "typo"), (1, "typo"), (1, "typo"), (1, "drafter"))
    submitted = [CommentContent("typo", "Взносы", 1, file="document:earlier")]

    comments = rules.new_comments(returned, sent.sections, sent=[sent, sent], submitted=submitted)

    assert [(c.section_index, c.text) for c in comments] == [
        (0, "typo"),
        (1, "typo"),
        (1, "drafter"),
    ]


def chapters(*names: str) -> tuple[Section, ...]:
    return tuple(
        section
        for number, name in enumerate(names, 1)
        for section in (Section(f"Глава {number}. {name}", 1), Section(f"{number}.1. Цели", 2))
    )


@pytest.mark.parametrize(
    ("names", "expected"),
    [(("Новое", "Кадры", "Экспорт"), [None, 1, 3]), (("Экспорт",), [3]), (("Новое",), [None])],
)
def test_repeated_headings_are_told_apart_by_their_chapter(names, expected):
    remarks = [Remark(RemarkKind.COMMENT, 2 * index + 1, "", "a") for index in range(len(names))]
    returned = WordContent(Readability.READ, chapters(*names), tuple(remarks))
    comments = rules.new_comments(returned, chapters("Кадры", "Экспорт"), sent=[], submitted=[])
    assert [comment.section_index for comment in comments] == expected


def test_a_long_remark_is_shortened_and_recognised_when_sent_again():
    returned = word([], (None, "a" * 5000))
    [comment] = rules.new_comments(returned, [], sent=[], submitted=[])
    assert comment.text == "a" * 2999 + "…"
    assert comment.is_shortened
    assert not rules.CommentContent("a" * 3000, quotation="a…").is_shortened
    assert rules.new_comments(returned, [], sent=[], submitted=[comment]) == []


def test_a_file_resembles_the_text_sent_out_by_its_headings():
    sent = word(["1. Цели", "2. Взносы", "3. Итоги"])
    assert rules.resembles(word(["1. Взносы"]), sent)
    assert rules.resembles(WordContent(Readability.OTHER_FORMAT), sent)
    assert not rules.resembles(word(["Цели", "Органы", "Членство"]), sent)
    assert not rules.resembles(word([]), sent)


def test_a_request_waits_for_the_morning_unless_the_round_ends_first():
    assert rules.request_time(FRIDAY, march(2, 23), CALENDAR) == march(3, 9)
    assert rules.request_time(FRIDAY, march(13, 21), CALENDAR) == march(13, 21)


def test_a_narrowed_change_keeps_the_beginning_of_a_table_row():
    old, new = (f"Выручка | 10 | 20 | 30 | {last}" for last in (40, 55))
    assert rules.narrow_change(old, new) == (old, new)


def test_common_subheadings_do_not_make_another_document_similar():
    sent, other = (
        WordContent(Readability.READ, chapters(*names))
        for names in (("Кадры", "Экспорт"), ("Членство",))
    )
    assert not rules.resembles(other, sent)
