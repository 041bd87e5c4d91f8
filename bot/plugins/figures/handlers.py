"""Everything that this plug-in registers."""

from __future__ import annotations

from bot.framework.feature import merge_features
from bot.plugins.figures.columns import cells, history
from bot.plugins.figures.columns import handlers as columns
from bot.plugins.figures.requests import handlers as requests

FEATURE = merge_features((requests.FEATURE, columns.FEATURE, cells.FEATURE, history.FEATURE))
