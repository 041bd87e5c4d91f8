"""Which bodies can be elected, and which ballots are worded as elections."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.models import ASSEMBLY_ID, Body
from tests.support.samples.ballots import make_choice


def test_neither_the_assembly_nor_a_dissolved_body_is_elected():
    council = Body(id=ASSEMBLY_ID + 1, name="Совет")
    assert council.is_electable
    assert not replace(council, cancel_reason="Распущен").is_electable
    assert not Body(id=ASSEMBLY_ID, name=None).is_electable


def test_a_choice_has_candidates_only_if_it_is_said_to_elect():
    assert not make_choice("ab").has_candidates
    assert make_choice("ab", elects_people=True).has_candidates
