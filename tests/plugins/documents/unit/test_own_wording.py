"""The core's general messages have their own wording for a review."""

from __future__ import annotations

from tests.support.labels import en


def test_a_review_rewords_only_the_messages_that_it_names():
    assert en("record-delete-sure", type="review") == "Delete the review?"
    assert en("response-task-due", type="review", deadline="by Friday") == "Comment by Friday"
    assert en("response-task", type="review") == en("response-task", type="unknown")


def test_a_correction_of_only_the_deadline_says_so():
    assert en("record-changed-kind", type="review", field="review_due") == "New deadline"
    assert en("record-changed-kind", type="review", field="review_note") == "Update"
