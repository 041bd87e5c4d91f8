"""What a message to the organisers may be about."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.home.inquiries.rules import Topic, TopicKind, check_can_send_inquiry
from bot.refusal import Refusal
from bot.registry import ALL_FEATURES


@given(st.builds(Topic, st.sampled_from(list(TopicKind)[1:]), st.integers(1, 2**39)))
def test_a_draft_keeps_what_it_is_about_in_one_number(subject: Topic) -> None:
    assert Topic.from_draft_subject(subject.draft_subject) == subject


def test_drafts_of_earlier_versions_are_about_announcements() -> None:
    assert Topic.from_draft_subject(7) == Topic(TopicKind.ANNOUNCEMENT, 7)
    assert Topic.from_draft_subject(0) == Topic()


def test_every_kind_has_a_story_that_can_name_it() -> None:
    assert set(ALL_FEATURES.inquiry_topics) == set(TopicKind) - {TopicKind.GENERAL}


def test_nobody_writes_without_end_or_to_nobody() -> None:
    check_can_send_inquiry(unanswered_count=4, has_readers=True)
    with pytest.raises(Refusal, match="questions-enough"):
        check_can_send_inquiry(unanswered_count=5, has_readers=True)
    with pytest.raises(Refusal, match="questions-nobody-reads"):
        check_can_send_inquiry(unanswered_count=0, has_readers=False)
