"""The names of the kinds of link and of the stages of a project."""

from __future__ import annotations

from bot.framework.screen import Text
from bot.plugins.cooperation.models import LinkKind, ProjectStage

LINK_KIND_LABELS: dict[LinkKind, Text] = {
    LinkKind.SUPPLY: Text("link-kind-supply"),
    LinkKind.SERVICE: Text("link-kind-service"),
    LinkKind.RND: Text("link-kind-rnd"),
    LinkKind.CLINICAL: Text("link-kind-clinical"),
    LinkKind.TRAINING: Text("link-kind-training"),
    LinkKind.SALES: Text("link-kind-sales"),
    LinkKind.INFRASTRUCTURE: Text("link-kind-infrastructure"),
    LinkKind.FINANCE: Text("link-kind-finance"),
}

STAGE_LABELS: dict[ProjectStage, Text] = {
    ProjectStage.IDEA: Text("project-stage-idea"),
    ProjectStage.DEVELOPMENT: Text("project-stage-development"),
    ProjectStage.PILOT: Text("project-stage-pilot"),
    ProjectStage.PRODUCTION: Text("project-stage-production"),
    ProjectStage.CLOSED: Text("project-stage-closed"),
}

HAS_CONTRACT_LABELS = {
    True: Text("link-has-contract-yes"),
    False: Text("link-has-contract-no"),
    None: Text("link-has-contract-unstated"),
}
