"""Makes a press act on what was shown (product rule 10).

A button that acts ends with a stamp: a checksum of the `RecordType.wording` of each record that it
names, and of whatever else its route `rests_on`. Rendering adds it in every channel, and the press
is refused if the stamp would now be another, or is missing. It protects the person who presses and
grants nothing.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import TYPE_CHECKING

from bot.framework.callbacks import Callback, make_stamp, read_stamp
from bot.framework.policies import ObjectIds, object_ids
from bot.framework.rendering import Renderer
from bot.lib.refusal import Refusal

if TYPE_CHECKING:
    from bot.framework.request import Context, Request


def list_wordings(context: Context, objects: ObjectIds) -> list[object]:
    """Return the present wording of those of the objects that have one."""
    wordings = []
    for name, record_id in objects.items():
        record_type = context.app.features.record_types.get(name)
        if record_type and record_type.wording:
            record = context.find_record(record_type, record_id)
            wordings.append(record and record_type.wording(record))
    return wordings


def list_grounds(context: Context, callback: Callback) -> list[object]:
    """Return the present state of all that a press rests on; [] if there is nothing."""
    route = context.app.routes[type(callback)]
    if not route.acts:
        return []
    grounds = list_wordings(context, object_ids(callback))
    if route.rests_on:
        grounds += route.rests_on(context, callback)
    return grounds


def _find_stamp(context: Context, callback: Callback) -> str:
    try:
        grounds = list_grounds(context, callback)
    except Refusal:  # its handler will refuse too
        return ""
    return make_stamp(grounds) if grounds else ""


def encode_stamped(context: Context, callback: Callback) -> str:
    """Return the data that the callback's button would have if it were shown now."""
    return context.app.renderer.codec.encode(callback) + _find_stamp(context, callback)


def stamping_renderer(context: Context) -> Renderer:
    """Return the renderer for one screen. Its buttons for one record share the reading of it."""
    stamps: dict[Hashable, str] = {}

    def stamp(callback: Callback) -> str:
        key: Hashable = callback
        if not context.app.routes[type(callback)].rests_on:
            key = (type(callback), *object_ids(callback).values())
        if key not in stamps:
            stamps[key] = _find_stamp(context, callback)
        return stamps[key]

    return replace(context.app.renderer, stamp=stamp)


@contextmanager
def acting_as_shown(request: Request, callback: Callback, data: str) -> Iterator[None]:
    """Run a press in a savepoint; undo it and raise Refusal if its stamp is outdated or missing.

    The block runs first because its own refusal, such as "Voting has closed", says more. A press
    that rests on nothing any more is left to it altogether.
    """
    is_outdated = _find_stamp(request, callback) not in {read_stamp(data), ""}
    with request.savepoint():
        yield
        if is_outdated:
            raise Refusal("press-outdated")
