"""What the fuzzer passes to this plug-in's parsers besides the text."""

from __future__ import annotations

from bot.plugins.figures.columns.models import ColumnKind, RegisterColumn

OTHER_ARGUMENTS = {
    "RegisterColumn": [
        RegisterColumn(name="Выручка", kind=kind, unit="млн руб.") for kind in ColumnKind
    ],
}
