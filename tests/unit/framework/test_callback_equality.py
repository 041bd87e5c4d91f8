"""Callbacks compare and print like other frozen dataclasses."""

from __future__ import annotations

from dataclasses import field

from bot.framework.callbacks import Callback


class Open(Callback):
    number: int
    page: int = field(default=0, compare=False)


class Reopen(Open):
    pass


def test_callbacks_are_equal_by_type_and_compared_fields():
    assert {Open(1)} == {Open(1, page=2)}
    assert Open(1) not in [Open(2), Reopen(1), None]


def test_a_callback_prints_its_fields():
    assert repr(Reopen(1)) == "Reopen(number=1, page=0)"
