"""Renders the page of every form, and completes each one that a single press opens."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from dataclasses import replace
from pathlib import Path
from unittest.mock import patch

import pytest

from bot.features.assembly.models import FOR
from bot.features.people.callbacks import AcceptAsListed
from bot.framework.forms.callbacks import ChooseAnswer, ResumeForm, SubmitForm
from bot.framework.forms.draft import Draft, FormState
from bot.framework.forms.engine import new_draft
from bot.framework.forms.fields import is_asked_apart, page_questions
from bot.framework.forms.subjects import pack_callback
from tests.support import users
from tests.support.crawl.chat import ChatCrawler
from tests.support.crawl.cluster import Cluster
from tests.support.crawl.roles import Role
from tests.support.crawl.web import serve_from_copy
from tests.support.labels import ru
from tests.support.plugins import collect, collect_entries, collect_items
from tests.support.records.samples import DISTINCT_PICKERS
from tests.support.steps import assembly
from tests.support.steps.accounts import open_world_with_mail
from tests.support.steps.people import (
    admit_organisation,
    list_by_email,
    register_organisers,
    submit_application,
)
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World

ROLES = (Role.ORGANISER, Role.MAIN, Role.APPLICANT, Role.OUTSIDER)
ANSWERS = (
    "Иван Петров",
    "2026-03-20T12:00",
    "2026-03-01",
    "+7 913 123-45-67",
    "new@example.org",
    "импланты",
    "Иван Петров, new@example.org",
    users.participant(13).inn,
    users.participant(13).ogrn,
    users.participant(2).inn,
    f"{users.participant(2).short_name} — справка — 20.03.2026",
    Role.OUTSIDER.sender.name,
    "2026-03-10T12:00",
    "7",
    "Где встретимся?\nВ зале\nВ парке",
)
EXACT_ANSWERS = {
    "minutes_wrong": "Разное",
    "offered_legal_forms": "1 2",
    "paper_issued": "2",
    "paper_invalid": "0",
    "paper_totals": "2 0 0",
    "poll_dates": "20.03.2026\n23.03.2026\n24.03.2026",
    **collect_entries("crawl", "EXACT_ANSWERS"),
}
"""For the fields that are checked against the meeting, or need several ticks."""
EDITED_FIELDS = {
    *("text", "meeting_place", "body_name"),
    *("organisation_offers", "listing_name", "inbox_text"),
    *("inbox_answer_text", "action_text", "report_text", "item_title"),
    *("absentee_covering_text", "ballot_correction"),
    *collect_items("samples", "EDITED_FIELDS"),
}
"""Filled in even if not refused, because a prefilled form is reviewed only after a change.

A listing needs a name or an email, and a message a text or a file, so neither field is required.
"""
OPTION = re.compile(r'type="(?:radio|checkbox)" name="(\w+)" value="(\w+)"')
CHAT_WORDING = re.compile("одним сообщением|нажмите|пришлите", re.IGNORECASE)
MIN_SHARE_OPENED = 0.75
"""The other forms need another cluster setting, an email or several steps."""


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    async with open_world_with_mail(tmp_path) as world:
        yield world


async def complete(page: WebClient) -> bool:
    """Try each answer in the fields that are refused; return whether the form was submitted."""
    path = page.url
    for kind in (ru("ballot-kind-choice"), ru("poll-kind-date")):  # it has a page of its own
        if kind in (form.label for form in page.forms):
            await page.presses(kind)
    for answer in ANSWERS:
        if 'id="form"' not in page.html:
            await page.presses(ru("form-correct"))
        inputs = page.input_form.inputs
        keys = page.errors or (EDITED_FIELDS & inputs.keys())
        choices = dict(reversed(OPTION.findall(page.html)))
        values = {key: choices.get(key, answer) for key in keys if key in inputs}
        for _first, second in DISTINCT_PICKERS:
            if second in values:  # the first option is taken
                values[second] = dict(OPTION.findall(page.html))[second]
        values |= {key: text for key, text in EXACT_ANSWERS.items() if key in inputs}
        if any(f"{key}-file" in inputs for key in page.errors):
            await (
                page.attaches("a.csv", content=b"a;b")
                if ".csv" in page.html
                else page.attaches("a.pdf")
            )
        else:
            await page.fills(**values)
        tags = (f"{SubmitForm.TAG}:", f"{ChooseAnswer.TAG}:")
        if buttons := [form for form in page.forms if form.fields.get("data", "").startswith(tags)]:
            await page.submits(buttons[0])
        if page.url != path:
            return 'id="status" class="callout notice bad"' not in page.html
    return False


@pytest.mark.nightly
async def test_every_form_is_completed_on_its_page(tmp_path: Path) -> None:
    opened, completed = set(), set()
    async with Cluster.build(tmp_path, is_imported=False) as cluster:
        app, crawler = cluster.app.context, ChatCrawler(cluster)
        routes = [
            route
            for route in app.features.routes
            if not (route.is_read_only or isinstance(route.trigger, str))
        ]
        with serve_from_copy(cluster):
            for role in ROLES:
                page = await telegram_user_browser(cluster, int(role.sender.address.value))
                for visit in (
                    visit for route in routes for visit in crawler.try_objects(route, role)
                ):
                    assert not visit.error, visit.error
                    source = (
                        visit.reply.rendered.source if visit.is_accepted and visit.reply else ""
                    )
                    name = source.rpartition(":")[2]
                    if not source.startswith(f"{ResumeForm.TAG}:") or name in completed:
                        continue
                    opened.add(name)
                    with cluster.rolled_back():
                        await page.opens("/help")
                        press = next(form for form in page.forms if form.action == "/press")
                        await page.submits(press, data=visit.event.data)
                        assert page.url.startswith(f"/forms/{name}")
                        if await complete(page):
                            completed.add(name)
    assert completed == opened
    assert len(opened) >= MIN_SHARE_OPENED * len(app.forms)


async def test_every_form_has_labelled_inputs_and_a_submit_button(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))  # pickers need something to offer
    await list_by_email(world, "Анна Орлова", "orlova@example.org")
    meeting = await assembly.add_meeting(world)
    await assembly.check_in(world, meeting)
    for _ in range(2):  # the second decision can repeal the first
        ballot = await assembly.add_ballot(world, meeting)
        await assembly.enter_hands(world, ballot, {1: FOR, 2: FOR})
        await assembly.finalise(world, await assembly.close_ballot(world, ballot))
    page = await telegram_user_browser(world, users.ORGANISER)
    for add_options in collect("samples", "add_options"):
        await add_options(world)
    await submit_application(world, users.participant(2))
    [(application_id,)] = await world.rows("SELECT max(id) FROM applications")
    packed_subjects = {"application_listed": pack_callback(AcceptAsListed(application_id, 0))}
    subjects = {}
    for name, add_subject in collect_entries("samples", "FORM_SUBJECTS").items():
        subjects[name] = await add_subject(world)
    for name, route in world.app.context.forms.items():
        needs_subject = any(
            each.picker and each.picker.subject_options for each in route.form.questions
        )
        needs_subject |= name in {"ballot", "ballot_edit"}  # its body decides what it offers
        if name in subjects or route.form.build_for:
            draft = Draft(name, subjects.get(name, 0))
        else:
            draft = new_draft(route.form, subject_id=packed_subjects.get(name, int(needs_subject)))
        if route.form.questions and is_asked_apart(route.form, route.form.questions[0]):
            draft = replace(draft, step=page_questions(route.form, FormState())[0].key)
        with patch("bot.channels.web.actions.get_resumable_draft", return_value=draft):
            await page.opens(f"/forms/{name}")
        labels = re.findall("<legend.*?</legend>", page.html, re.DOTALL)
        assert labels, name
        assert page.input_form.inputs, name
        assert page.input_form.label, name
        assert not list(filter(CHAT_WORDING.search, labels))
