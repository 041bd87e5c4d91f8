"""What a message to the organisers may be about."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.home.inquiries.rules import Kind, Subject, check_may_ask
from bot.refusal import Refusal
from bot.registry import ALL_FEATURES


@given(st.builds(Subject, st.sampled_from(list(Kind)[1:]), st.integers(1, 2**39)))
def test_a_draft_keeps_what_it_is_about_in_one_number(subject: Subject) -> None:
    assert Subject.of_number(subject.number) == subject


def test_drafts_of_earlier_versions_are_about_announcements() -> None:
    assert Subject.of_number(7) == Subject(Kind.ANNOUNCEMENT, 7)
    assert Subject.of_number(0) == Subject()


def test_every_kind_has_a_story_that_can_name_it() -> None:
    assert set(ALL_FEATURES.inquiry_topics) == set(Kind) - {Kind.NOTHING}


def test_nobody_writes_without_end_or_to_nobody() -> None:
    check_may_ask(unanswered=4, is_read=True)
    with pytest.raises(Refusal, match="questions-enough"):
        check_may_ask(unanswered=5, is_read=True)
    with pytest.raises(Refusal, match="questions-nobody-reads"):
        check_may_ask(unanswered=0, is_read=False)
