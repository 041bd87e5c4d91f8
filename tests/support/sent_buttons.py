"""A sample of each type of button that may still be in a chat, with what it meant when sent.

Run this module before a release to add the new types.
"""

from __future__ import annotations

from enum import EnumType

from bot.framework.callbacks import Callback, CallbackCodec
from tests.support.paths import FIXTURES
from tests.support.plugins import ALL_FEATURES

SENT_BUTTONS = FIXTURES / "sent_buttons.txt"
BUTTON_TYPES = [each.trigger for each in ALL_FEATURES.routes if not isinstance(each.trigger, str)]


def describe(button: Callback) -> str:
    """Return what a button means, such as "ClosePoll poll_id=1"."""
    fields = [f"{name}={value}" for name, value in vars(button).items()]
    return " ".join([type(button).__name__, *fields])


def load_sent_buttons() -> dict[str, str]:
    """Return {a button's data: what `describe` said of it in the release that sent it}."""
    lines = SENT_BUTTONS.read_text(encoding="utf-8").splitlines()
    return dict(line.split(" ", 1) for line in lines)


def _make_sample(button_type: type[Callback]) -> Callback:
    values: list[object] = []
    for position, hint in enumerate(button_type.FIELD_TYPES.values(), start=1):
        if hint is int:
            values.append(position)
        elif isinstance(hint, EnumType):
            values.append(next(iter(hint)))
        else:
            values.append("x")
    return button_type(*values)


def add_present_buttons() -> None:
    codec = CallbackCodec(BUTTON_TYPES)
    buttons = load_sent_buttons()
    for sample in map(_make_sample, BUTTON_TYPES):
        buttons.setdefault(codec.encode(sample), describe(sample))
    lines = [f"{data} {meaning}\n" for data, meaning in sorted(buttons.items())]
    SENT_BUTTONS.write_text("".join(lines), encoding="utf-8")


if __name__ == "__main__":
    add_present_buttons()
