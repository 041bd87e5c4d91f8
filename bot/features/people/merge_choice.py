"""The screen on which staff choose the organisation or person that a duplicate is merged into."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TypeVar

from bot.features.people.organisations.views import MAX_FOUND
from bot.framework.callbacks import Callback
from bot.framework.screen import (
    Button,
    ChatOnly,
    Heading,
    Screen,
    Table,
    Text,
    TextInput,
    Value,
    by_channel,
    screen,
)

T = TypeVar("T")


def merge_choice_screen(
    duplicate_name: Value,
    candidates: Table[T],
    matches: Sequence[T],
    *,
    words: str,
    whole_list: Callback,
    back: Callback,
) -> Screen:
    """List the candidates that match the typed words, or else all of them.

    Args:
        duplicate_name: The name of the record that will be merged.
        candidates: All that it can be merged into.
        matches: Those of them whose names contain `words`.
        words: What the user has typed; may be empty.
        whole_list: The page of this screen without typed words.
        back: The duplicate's card.
    """
    source: Callback | None = whole_list
    note = None
    if not matches:
        note = Text("pick-no-match")
    elif words:
        candidates = replace(candidates, items=matches[:MAX_FOUND])
        source = None  # a filtered list cannot be shown again
    summary = Text.of("merge-which", name=duplicate_name)
    return screen(
        Heading(Text("merge-title"), summary=by_channel(elsewhere=summary)),
        ChatOnly(summary),
        note,
        candidates,
        buttons=[Button(Text("form-back"), back).as_back()],
        source=source,
        text_input=TextInput(whole_list),
    )
