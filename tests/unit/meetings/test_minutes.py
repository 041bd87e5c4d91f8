"""Rules of minutes: whose they are, and the place of a text as the subject of a form."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as some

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
def test_the_title_says_whose_meeting_it_is(title: str, body: GoverningBody):
    assert guess_governing_body(title) is body


def test_a_button_goes_through_all_bodies():
    seen = [GoverningBody.ASSEMBLY]
    while (following := next_governing_body(seen[-1])) not in seen:
        seen.append(following)
    assert set(seen) == set(GoverningBody)


@given(some.integers(1, 10**6), some.integers(0, 999), some.sampled_from(NotesSection))
def test_a_place_comes_back_from_its_number(meeting: int, item: int, part: NotesSection):
    place = NotesLocation(meeting, item, part)
    assert NotesLocation.from_form_subject(place.form_subject) == place
