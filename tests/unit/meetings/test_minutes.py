"""Minutes: the body that met, and references to editable sections."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.meetings.minutes.rules import (
    GoverningBody,
    NotesLocation,
    NotesSection,
    guess_governing_body,
    next_governing_body,
)


@pytest.mark.parametrize(
    ("title", "body"),
    [
        ("Общее собрание участников", GoverningBody.ASSEMBLY),
        ("Заседание совета кластера", GoverningBody.COUNCIL),
        ("Совет по развитию", GoverningBody.COUNCIL),
        ("Совещание участников", GoverningBody.ASSEMBLY),
        ("Учредительное собрание ассоциации", GoverningBody.FOUNDERS),
        ("Заседание рабочей группы", GoverningBody.GROUP),
        ("Cluster council", GoverningBody.COUNCIL),
    ],
)
def test_meeting_body_is_inferred_from_the_title(title: str, body: GoverningBody):
    assert guess_governing_body(title) is body


def test_switching_the_body_cycles_through_all_values():
    seen = [GoverningBody.ASSEMBLY]
    while (following := next_governing_body(seen[-1])) not in seen:
        seen.append(following)
    assert set(seen) == set(GoverningBody)


@given(st.integers(1, 10**6), st.integers(0, 999), st.sampled_from(NotesSection))
def test_section_reference_round_trips_through_an_integer(
    meeting: int, item: int, part: NotesSection
):
    reference = NotesLocation(meeting, item, part)
    assert NotesLocation.from_form_subject(reference.form_subject) == reference
