"""A `dataclasses.replace` for the small records of which each screen makes dozens of copies.

The standard one passes every field through `__init__` again, which is slow for a frozen dataclass
with twenty fields. This one copies the attributes. So use it only for a class whose attributes are
just its fields: without `__post_init__`, `cached_property`, slots or fields that `__init__` omits.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

__all__ = ["replace"]

if TYPE_CHECKING:  # mypy checks the names and types of the changes only for the standard one
    from dataclasses import replace
else:

    def replace(original: object, /, **changes: object) -> object:
        """Return a copy with these fields changed; raise TypeError for an unknown field."""
        copy = object.__new__(type(original))
        attributes = vars(copy)
        attributes.update(vars(original), **changes)
        if len(attributes) != len(vars(original)):
            raise TypeError(f"{type(original).__name__} lacks one of the fields {list(changes)}")
        return copy
