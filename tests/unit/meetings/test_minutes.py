"""Rules of minutes: whose they are, and the place of a text as the subject of a form."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as some

from bot.meetings.minutes.rules import Body, Part, Place, body_of, next_body


@pytest.mark.parametrize(
    ("title", "body"),
    [
        ("Общее собрание участников", Body.ASSEMBLY),
        ("Заседание совета кластера", Body.COUNCIL),
        ("Совет по развитию", Body.COUNCIL),
        ("Совещание участников", Body.ASSEMBLY),
        ("Учредительное собрание ассоциации", Body.FOUNDERS),
        ("Заседание рабочей группы", Body.GROUP),
        ("Cluster council", Body.COUNCIL),
    ],
)
def test_the_title_says_whose_meeting_it_is(title: str, body: Body):
    assert body_of(title) is body


def test_a_button_goes_through_all_bodies():
    seen = [Body.ASSEMBLY]
    while (following := next_body(seen[-1])) not in seen:
        seen.append(following)
    assert set(seen) == set(Body)


@given(some.integers(1, 10**6), some.integers(0, 999), some.sampled_from(Part))
def test_a_place_comes_back_from_its_number(meeting: int, item: int, part: Part):
    place = Place(meeting, item, part)
    assert Place.of_number(place.number) == place
