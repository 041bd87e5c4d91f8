"""A long list is loaded only as far as it is read."""

from __future__ import annotations

from collections.abc import Sequence

from bot.lib.batches import BATCH_SIZE, load_in_batches


def test_only_the_batches_that_are_read_are_loaded_and_each_once():
    ids = list(range(3 * BATCH_SIZE, 0, -1))
    batches = []

    def load(wanted: Sequence[int]) -> dict[int, str]:
        batches.append(wanted)
        return {record_id: str(record_id) for record_id in wanted}

    get = load_in_batches(ids, load)

    assert [get(ids[0]), get(ids[1]), get(1)] == [str(ids[0]), str(ids[1]), "1"]
    assert batches == [ids[:BATCH_SIZE], ids[-BATCH_SIZE:]]
