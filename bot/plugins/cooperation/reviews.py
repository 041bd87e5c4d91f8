"""The reviews of a new link and a new project, which quote what will be sent."""

from __future__ import annotations

from bot.features.people.reachability import describe_audience, warn_of_unreached
from bot.framework.forms.engine import Answers
from bot.framework.forms.questions import picked_ids
from bot.framework.forms.rehearsal import Rehearsal, commonest_notice, list_notices
from bot.framework.forms.reviews import Review
from bot.framework.request import Request
from bot.framework.screen import Screen, Text, lines
from bot.plugins.cooperation import forms
from bot.plugins.cooperation.labels import STAGE_LABELS
from bot.plugins.cooperation.models import ProjectStage


def _choose_asking_notice(rehearsal: Rehearsal) -> list[Screen]:
    """Return the message of the side that can answer. The other side's has no such buttons."""
    notices = list_notices(rehearsal)
    notices.sort(key=lambda notice: len(notice.actions), reverse=True)
    return notices[:1]


def review_link(request: Request, answers: Answers) -> Review:
    side_ids = [int(answers[forms.SUPPLIER]), int(answers[forms.CUSTOMER])]
    return Review(
        Text("link-review"),
        summary=Text("link-review-audience"),
        cards=_choose_asking_notice,
        quoted_keys=(forms.SUPPLIER, forms.CUSTOMER, "link_subject", "link_kind", "link_status"),
        edits=(
            {"link_subject": Text("label-link_subject"), "link_status": Text("label-link_status")},
            {"link_contract": Text("label-link_contract")},
        ),
        warnings=warn_of_unreached(request, side_ids),
    )


def review_project(request: Request, answers: Answers) -> Review:
    ids = {int(answers[forms.LEAD]), *picked_ids(answers.get(forms.PARTICIPANTS, ""))}
    stage = STAGE_LABELS[ProjectStage(answers[forms.STAGE])]
    return Review(
        Text("project-review"),
        summary=lines(
            describe_audience(request, Text("project-review-audience"), len(ids), request.now),
            Text.of("form-line", label=Text("label-project_stage"), value=stage),
        ),
        cards=commonest_notice,
        quoted_keys=("project_title", "project_goal", forms.LEAD, forms.STAGE),
        edits=(
            {
                forms.PARTICIPANTS: Text("label-project_participants"),
                forms.STAGE: Text("label-project_stage"),
            },
        ),
        warnings=warn_of_unreached(request, ids),
    )
