"""The reviews of new links and a new project, which quote what will be sent."""

from __future__ import annotations

from dataclasses import replace

from bot.features.people.reachability import describe_audience, warn_of_unreached
from bot.framework.forms.draft import Answers
from bot.framework.forms.questions import picked_ids
from bot.framework.forms.rehearsal import Rehearsal, commonest_notice, list_notices
from bot.framework.forms.reviews import Review
from bot.framework.records.copies import NOTICE
from bot.framework.request import Request
from bot.framework.screen import Screen, Text, joined, lines
from bot.plugins.cooperation import forms, pasted_links, rules, views
from bot.plugins.cooperation.labels import LINK_KIND_LABELS, STAGE_LABELS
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


def review_table(request: Request, answers: Answers) -> Review:
    """List each new link as it was understood, and then the lines that add nothing."""
    pasted = pasted_links.read_table(request, answers)
    quoted_keys = (forms.TABLE, "link_kind", "link_status")
    warnings = []
    if pasted.known:
        titles = lines(*map(views.link_title, pasted.known))
        warnings.append(Text.of("links-pasted-known", titles=titles))
    if pasted.left_out:
        warnings.append(Text.of("links-pasted-left-out", lines=lines(*pasted.left_out)))
    if not pasted.new_rows:
        question = Text("links-pasted-none-new")
        return Review(question, quoted_keys=quoted_keys, warnings=warnings, refused_key=forms.TABLE)

    own_ids = request.list_acting_ids()
    described = []
    side_ids: set[int] = set()
    for number, new in enumerate(pasted.new_rows, 1):
        stated = replace(new, link=rules.state_link(new.link, own_ids, is_staff=True))
        described.append(_describe_row(number, stated))
        side_ids.update(new.link.side_ids)
    audience = describe_audience(request, Text("links-pasted-audience"), len(side_ids), request.now)
    return Review(
        Text.of("links-pasted-review", count=len(described)),
        summary=lines(*described),
        cards=_choose_asking_notice,
        quoted_keys=quoted_keys,
        edits=({"link_kind": Text("label-link_kind"), "link_status": Text("label-link_status")},),
        warnings=[
            *warnings,
            Text.of("links-pasted-effect", audience=audience),
            *warn_of_unreached(request, side_ids),
        ],
    )


def _describe_row(number: int, new: pasted_links.NewRow) -> Text:
    link = new.link
    parts = [views.link_title(link), LINK_KIND_LABELS[link.kind], views.active_or_planned(link)]
    if not link.is_confirmed:
        parts.append(views.confirmation_text(link))
    if new.unused:
        parts.append(Text.of("roadmap-row-unused", words="; ".join(new.unused)))
    return Text.of("roadmap-row", number=number, row=joined(*parts))


def _choose_participants_notice(rehearsal: Rehearsal) -> list[Screen]:
    """Return the message of a project's participants, even if more organisers get theirs."""
    notices = [each for each in rehearsal.notifications if each.kind is NOTICE]
    return commonest_notice(replace(rehearsal, notifications=notices))


def review_project(request: Request, answers: Answers) -> Review:
    ids = {int(answers[forms.LEAD]), *picked_ids(answers.get(forms.PARTICIPANTS, ""))}
    stage = STAGE_LABELS[ProjectStage(answers[forms.STAGE])]
    to_staff = None
    if not request.actor.is_organiser:
        to_staff = Text("project-review-staff")
    return Review(
        Text("project-review"),
        summary=lines(
            describe_audience(request, Text("project-review-audience"), len(ids), request.now),
            to_staff,
            Text.of("form-line", label=Text("label-project_stage"), value=stage),
        ),
        cards=_choose_participants_notice,
        quoted_keys=("project_title", "project_goal", forms.LEAD, forms.STAGE),
        edits=(
            {
                forms.PARTICIPANTS: Text("label-project_participants"),
                forms.STAGE: Text("label-project_stage"),
            },
            {forms.NEEDS: Text("project-seeks")},
        ),
        warnings=warn_of_unreached(request, ids),
    )
