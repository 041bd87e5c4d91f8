"""Makes a press act on what was shown (product rule 10).

A button that acts ends with a stamp: a checksum of the `RecordType.wording` of each record that it
names, and of whatever else its route `rests_on`. Rendering adds it in every channel, and the press
is refused if the stamp would now be another, or is missing. It protects the person who presses and
grants nothing.

A button by which staff enter or remove an organisation's answer also rests on that answer; see
`Acting.rests_on`. Marks that the same person has made since do not outdate it.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.framework.callbacks import Callback, make_stamp, read_stamp
from bot.framework.policies import ObjectIds, object_ids
from bot.framework.rendering import Renderer
from bot.lib.plain_dataclasses import replace
from bot.lib.refusal import Refusal

if TYPE_CHECKING:
    from bot.framework.request import Context, Request


@dataclass(frozen=True)
class HarmlessEntry:
    """An entry that may have been made since the button was shown, such as the user's own mark.

    These end a list of grounds, oldest first. The stamp of [roll, first] is accepted for
    [roll, first, second], so quick marks all count. It is refused once `first` has been removed.
    """

    organisation_id: int = 0


def describe_entry(
    context: Context, organisation_id: int, author_id: int | None, answer: object
) -> object:
    """Return an organisation's answer as one of the grounds of a press that would replace it."""
    if author_id == context.actor_id:
        return HarmlessEntry(organisation_id)
    return author_id, answer


def list_wordings(context: Context, objects: ObjectIds) -> list[object]:
    """Return the present wording of those of the objects that have one."""
    wordings = []
    for name, record_id in objects.items():
        record_type = context.app.features.record_types.get(name)
        if record_type and record_type.wording:
            record = context.find_record(record_type, record_id)
            wordings.append(record and record_type.wording(record))
    return wordings


def list_grounds(context: Context, callback: Callback, *, is_for_user: bool = True) -> list[object]:
    """Return the present state of all that a press rests on; [] if there is nothing.

    `is_for_user` is False in a message for other people, whose buttons give their own answers.
    """
    route = context.app.routes[type(callback)]
    if not route.acts:
        return []
    grounds = list_wordings(context, object_ids(callback))
    if route.rests_on:
        grounds += route.rests_on(context, callback)
    if route.list_entries and is_for_user:
        grounds += route.list_entries(context, callback)
    return grounds


def _find_grounds(
    context: Context, callback: Callback, *, is_for_user: bool = True
) -> list[object]:
    try:
        return list_grounds(context, callback, is_for_user=is_for_user)
    except Refusal:  # its handler will refuse too
        return []


def _to_stamp(grounds: list[object]) -> str:
    return make_stamp(grounds) if grounds else ""


def _accepts(grounds: list[object], stamp: str) -> bool:
    earlier = list(grounds)
    while stamp != _to_stamp(earlier):
        if not (earlier and isinstance(earlier.pop(), HarmlessEntry)):
            return False
    return True


def encode_stamped(context: Context, callback: Callback) -> str:
    """Return the data that the callback's button would have if it were shown now."""
    return context.app.renderer.codec.encode(callback) + _to_stamp(_find_grounds(context, callback))


def stamping_renderer(context: Context, *, is_for_user: bool) -> Renderer:
    """Return the renderer for one screen. Its buttons for one record share the reading of it."""
    stamps: dict[Hashable, str] = {}

    def stamp(callback: Callback) -> str:
        route = context.app.routes[type(callback)]
        key: Hashable = (type(callback), *object_ids(callback).values())
        if route.rests_on or (route.list_entries and is_for_user):
            key = callback
        if key not in stamps:
            stamps[key] = _to_stamp(_find_grounds(context, callback, is_for_user=is_for_user))
        return stamps[key]

    return replace(context.app.renderer, stamp=stamp)


@contextmanager
def acting_as_shown(request: Request, callback: Callback, data: str) -> Iterator[None]:
    """Run a press in a savepoint; undo it and raise Refusal if its stamp is outdated or missing.

    The block runs first because its own refusal, such as "Voting has closed", says more. A press
    that rests on nothing any more is left to it altogether.
    """
    grounds = _find_grounds(request, callback)
    with request.savepoint():
        yield
        if grounds and not _accepts(grounds, read_stamp(data)):
            raise Refusal("press-outdated")
