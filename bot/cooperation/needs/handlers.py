"""Adding, showing and closing needs, and telling likely partners in the weekly digest."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import chain

from bot.cooperation import callbacks
from bot.cooperation.introductions.handlers import contact_card_addition
from bot.cooperation.links.views import TO_COOPERATION
from bot.cooperation.needs import rules, views
from bot.cooperation.picker import OrganisationPicker
from bot.cooperation.projects.services import (
    get_open_project,
    get_participant,
    list_managed_parties,
    load_viewer,
    show_project_card,
)
from bot.people.organisations.partners import find_likely_partner_ids, likely_partners_block
from bot.people.organisations.rules import MAX_NEEDS_CHARS, list_added_needs
from bot.people.organisations.services import update_details
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, FreeMessage, Route, WeeklyNews
from bot.ui.forms.engine import Draft
from bot.ui.forms.questions import single_question_form
from bot.ui.forms.services import open_form
from bot.ui.parsing.text import paragraph_parser, reject_gibberish
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Block, Button, Heading, Screen, Table, Text, screen

MAX_NEEDS_IN_DIGEST = 8
NEEDS_PER_BATCH = 200
"""Each takes a search, and an import can add thousands."""

NEED_FORM = single_question_form("need", reject_gibberish(paragraph_parser(MAX_NEEDS_CHARS)))
PROJECT_NEED_FORM = replace(NEED_FORM, name="project_need")


def show_board(request: Request, _trigger: object) -> Screen:
    """List all open needs, those of the user's organisations first."""
    viewer = load_viewer(request)
    needs = request.store.needs.list_all()
    needs.sort(key=lambda need: need.owner_id not in viewer.own_ids)
    add = viewer.choose(callbacks.AddNeed, callbacks.ChooseNeedOwner())
    return screen(
        Heading(Text("needs")),
        views.needs_table(needs) if needs else Text("needs-none"),
        buttons=[Button(Text("need-add"), add).as_primary() if add else None, TO_COOPERATION],
        source=callbacks.ShowNeeds(),
    )


def choose_need_owner(
    request: Request, callback: callbacks.ChooseNeedOwner, message: FreeMessage | None = None
) -> Screen:
    return OrganisationPicker(
        question=Text("need-choose-owner"),
        choices=list_managed_parties(request),
        link=callbacks.AddNeed,
        choose=start_need,
        source=callback,
        back=views.BOARD_BUTTON,
    ).show(request, message)


def show_need(request: Request, callback: callbacks.ShowNeed) -> Screen:
    need = request.store.needs.find(callback.organisation_id, callback.fingerprint)
    if need is None:
        return show_board(request, callback).prepend(Text("need-gone"))
    may_close = load_viewer(request).acts_for(need.owner_id)
    partners = likely_partners_block(request, need.text, need.owner_id) if may_close else None
    is_own = need.owner_id in [own.id for own in request.list_own_organisations()]
    contact = screen() if is_own else contact_card_addition(request, need.owner_id)
    return views.need_screen(need, partners, contact, may_close=may_close)


def start_need(request: Request, callback: callbacks.AddNeed) -> Screen:
    owner = get_participant(request, callback.organisation_id)
    return open_form(request, NEED_FORM, subject_id=owner.id)


def start_project_need(request: Request, callback: callbacks.AddProjectNeed) -> Screen:
    project = get_open_project(request, callback.project_id)
    return open_form(request, PROJECT_NEED_FORM, subject_id=project.id)


def _get_form_target(request: Request, draft: Draft) -> tuple[int, int]:
    """Return (owner id, project id or 0)."""
    if draft.form == NEED_FORM.name:
        return draft.subject, 0
    return request.store.projects.get(draft.subject).lead_id, draft.subject


def _read_needs(request: Request, owner_id: int, project_id: int) -> str | None:
    if project_id:
        return request.store.projects.get(project_id).needs
    return request.store.organisations.get(owner_id).details.needs


def _save_needs(request: Request, owner_id: int, project_id: int, *, text: str) -> None:
    """Save and journal the whole text. On a card this is an edit like any other."""
    if project_id:
        projects = request.store.projects
        projects.update(replace(projects.get(project_id), needs=text or None))
        request.audit("project needs changed", project=project_id)
    else:
        owner = request.store.organisations.get(owner_id)
        update_details(request, owner, replace(owner.details, needs=text or None))


def check_needs_answer(request: Request, draft: Draft, answer: str) -> None:
    """Raise Refusal if the needs are already listed or do not fit."""
    rules.with_needs(_read_needs(request, *_get_form_target(request, draft)), answer)


def submit_needs(request: Request, draft: Draft) -> Screen:
    """Add the needs and show the likely partners for each."""
    owner_id, project_id = _get_form_target(request, draft)
    before, typed = _read_needs(request, owner_id, project_id), draft.answers["text"]
    _save_needs(request, owner_id, project_id, text=rules.with_needs(before, typed))
    added = list_added_needs(before, typed)
    partners = [likely_partners_block(request, need, owner_id) for need in added]
    has_partners = any(isinstance(block, Table) for block in partners)
    return screen(
        Heading(Text.of("need-added", count=len(added))),
        *partners,
        Text("need-added-hint" if has_partners else "need-added-unmatched"),
        buttons=[views.project_button(project_id) if project_id else None, views.BOARD_BUTTON],
    )


def close_need(request: Request, callback: callbacks.CloseNeed) -> Screen:
    need = request.store.needs.find(callback.organisation_id, callback.fingerprint)
    if need is None:
        raise Refusal("need-gone")
    remaining = rules.without_need(_read_needs(request, need.owner_id, need.project_id), need)
    _save_needs(request, need.owner_id, need.project_id, text=remaining)
    return show_board(request, callback).prepend(Text.of("need-closed", need=need.text))


def collect_new_needs(context: Context, batch: int) -> bool:
    """Choose today's recipients of each need that nobody has been told of; see `WeeklyNews`.

    Comparing with the cards covers every source of needs, including applications and imports.
    """
    repository = context.store.needs
    needs = {need.fingerprint: need for need in repository.list_all()}
    announced = repository.list_announced_fingerprints()
    for fingerprint in announced - needs.keys():
        repository.delete_announcements(fingerprint)
    start, end = batch * NEEDS_PER_BATCH, (batch + 1) * NEEDS_PER_BATCH
    for need in (needs[key] for key in list(needs)[start:end] if key not in announced):
        for partner_id in find_likely_partner_ids(context, need.text, need.owner_id):
            repository.add_announcement(need, partner_id, context.today)
    return end < len(needs)


def show_new_needs(
    context: Context, readers: Mapping[int, Sequence[int]]
) -> dict[int, list[Block]]:
    """List the needs collected today for each reader, except those closed since."""
    by_partner = context.store.needs.list_announced_to(chain(*readers.values()), context.today)
    return {
        person_id: _digest_blocks([*dict.fromkeys(need for id_ in ids for need in by_partner[id_])])
        for person_id, ids in readers.items()
    }


def _digest_blocks(needs: Sequence[rules.Need]) -> list[Block]:
    if not needs:
        return []
    blocks: list[Block] = [Heading(Text("needs-digest"))]
    blocks.append(views.needs_table(needs[:MAX_NEEDS_IN_DIGEST]))
    if rest := needs[MAX_NEEDS_IN_DIGEST:]:
        blocks.append(Text.of("needs-digest-more", count=len(rest)))
    return blocks


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowNeeds, show_board, Permission.READ),
        Route(callbacks.ShowNeed, show_need, Permission.READ),
        Route(callbacks.ChooseNeedOwner, choose_need_owner, Permission.REPRESENT),
        Route(callbacks.AddNeed, start_need, Permission.REPRESENT, show_board),
        Route(callbacks.AddProjectNeed, start_project_need, Permission.EDIT_PROJECTS, show_board),
        Route(callbacks.CloseNeed, close_need, Permission.REPRESENT, show_board),
    ),
    forms=(
        FormRoute(
            NEED_FORM,
            Permission.REPRESENT,
            submit_needs,
            show_board,
            checks={"text": check_needs_answer},
            subject="organisation",
            precondition=get_participant,
        ),
        FormRoute(
            PROJECT_NEED_FORM,
            Permission.EDIT_PROJECTS,
            submit_needs,
            show_project_card,
            checks={"text": check_needs_answer},
            subject="project",
            precondition=get_open_project,
        ),
    ),
    text_handlers={callbacks.ChooseNeedOwner: choose_need_owner},
    weekly_news=(WeeklyNews(collect_new_needs, show_new_needs),),
)
