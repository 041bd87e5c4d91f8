"""The names of the phases of the road map and of the stages of an action item."""

from __future__ import annotations

from bot.features.roadmap.models import ActionItemStage, Phase
from bot.framework.screen import Text

PHASE_LABELS = {
    Phase.INITIATION: Text("phase-initiation"),
    Phase.ASSEMBLY: Text("phase-assembly"),
    Phase.STRATEGY: Text("phase-strategy"),
    Phase.LEGAL_FORM: Text("phase-legal_form"),
    Phase.AGREEMENT: Text("phase-agreement"),
    Phase.FORMALISATION: Text("phase-formalisation"),
    Phase.DEVELOPMENT: Text("phase-development"),
}

STAGE_LABELS = {
    ActionItemStage.PLANNED: Text("action-stage-planned"),
    ActionItemStage.SOON: Text("action-stage-soon"),
    ActionItemStage.OVERDUE: Text("action-stage-overdue"),
    ActionItemStage.REPORTED: Text("action-stage-reported"),
    ActionItemStage.DONE: Text("action-stage-done"),
    ActionItemStage.CANCELLED: Text("action-stage-cancelled"),
}
"""As the spreadsheet of the road map words them. Screens have `views.status`."""
