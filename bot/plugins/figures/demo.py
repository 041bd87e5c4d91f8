"""The demo's own columns, and a request to fill some in."""

from __future__ import annotations

from bot.plugins.figures.columns.demo import seed_columns
from bot.plugins.figures.requests.demo import seed_figure_request
from bot.sandbox.demo.scene import Moment

STEPS = {Moment.PARTICIPANTS_LISTED: seed_columns, Moment.FIRST_MEETINGS_HELD: seed_figure_request}
