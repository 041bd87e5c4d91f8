"""What the tests of every record type and form cannot guess about this plug-in."""

from __future__ import annotations

from bot.framework.forms.subjects import pack_ids
from tests.plugins.figures import steps
from tests.support.world import World


async def add_options(world: World) -> None:
    await steps.add_yearly_columns(world)


async def _ask_for_figures(world: World) -> int:
    """Return the subject of an answer: a request and an organisation."""
    await steps.ask_for_figures(world)
    return pack_ids(1, 1)


EDITED_FIELDS = {"column_name"}
FORM_SUBJECTS = {"figure_answer": _ask_for_figures}
SENT_TO_MANY = {"figure_request": {}}
FIXED_FIELDS = {
    "figure_in_total": "An answer is never printed more openly than its request first promised.",
}
