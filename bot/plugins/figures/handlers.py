"""Everything that this plug-in registers."""

from __future__ import annotations

from bot.features.people.register_columns import RegisterColumns
from bot.framework.feature import Feature, merge_features
from bot.plugins.figures.columns import card, cells, export, history, register_page, services
from bot.plugins.figures.columns import handlers as columns
from bot.plugins.figures.requests import handlers as requests

_REGISTER_COLUMNS = RegisterColumns(
    extend_view=register_page.extend_view,
    list_for_export=export.list_columns,
    describe_loss=card.describe_loss,
)
_HOOKS = Feature(extensions={"figures": _REGISTER_COLUMNS}, on_merged=(services.merge_values,))

FEATURE = merge_features(
    (
        requests.FEATURE,
        columns.FEATURE,
        cells.FEATURE,
        history.FEATURE,
        card.FEATURE,
        register_page.FEATURE,
        _HOOKS,
    )
)
