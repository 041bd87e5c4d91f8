"""Follows the lines of a list through an edit, by their exact words and their places."""

from __future__ import annotations

from collections.abc import Mapping, Sequence


def match_lines(
    old: Sequence[str], new: Sequence[str], *, only_equal_runs: bool = False
) -> dict[int, int]:
    """Return {index in `new`: index in `old`} for the lines that were kept or rewritten.

    An unchanged line is found wherever it has moved. The changed lines that follow it are paired
    in order with those that followed it before. How alike their words are plays no part.

    Args:
        only_equal_runs: Pair such lines only if there are as many as before.
    """
    places: dict[str, list[int]] = {}
    for index, line in enumerate(old):
        places.setdefault(line, []).append(index)
    matches = {}
    for index, line in enumerate(new):
        if places.get(line):
            matches[index] = places[line].pop(0)

    old_runs = _list_changed_runs(len(old), {index: index for index in matches.values()})
    for preceding, new_run in _list_changed_runs(len(new), matches).items():
        old_run = old_runs.get(preceding, [])
        if len(old_run) == len(new_run) or not only_equal_runs:
            matches.update(zip(new_run, old_run, strict=False))
    return matches


def _list_changed_runs(count: int, unchanged: Mapping[int, int]) -> dict[int, list[int]]:
    """Group the changed lines by the old index of the unchanged one above them; -1 at the top."""
    runs: dict[int, list[int]] = {}
    preceding = -1
    for index in range(count):
        if index in unchanged:
            preceding = unchanged[index]
        else:
            runs.setdefault(preceding, []).append(index)
    return runs
