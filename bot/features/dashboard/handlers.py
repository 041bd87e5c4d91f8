"""Everything that the dashboard registers."""

from __future__ import annotations

from bot.features.dashboard import overview, setup_checklist
from bot.framework.feature import merge_features

FEATURE = merge_features([setup_checklist.FEATURE, overview.FEATURE])
