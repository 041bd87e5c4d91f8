"""A draft goes on after its form has gained or lost a question."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import replace

import pytest

from bot.channels.web.urls import form_path
from bot.features.announcements.callbacks import NewAnnouncement
from bot.features.assembly.callbacks import CallMeeting
from bot.features.assembly.models import ASSEMBLY_ID
from bot.framework.forms import engine, questions
from bot.framework.forms.callbacks import ResumeForm, StepBack, SubmitForm
from bot.framework.forms.draft import (
    Answers,
    Control,
    Draft,
    FormState,
)
from bot.framework.forms.engine import REVIEW_STEP
from bot.framework.forms.question_types import Question
from bot.framework.request import Request
from bot.framework.screen import Screen
from bot.lib.parsing.text import line_parser
from tests.support.plugins import ALL_FEATURES
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.records.samples import Sample
from tests.support.records.setup import prepare_for, set_up_cluster
from tests.support.steps.people import as_organiser
from tests.support.users import ORGANISER
from tests.support.world import World

NEW_KEY = "meeting_place"
"""A question that the announcement's form lacks, and whose texts the locales have."""
NEW_QUESTION = questions.text_question(NEW_KEY, line_parser(100))
TEXT = {"announcement_text": Sample("Hello", "Hello")}


@pytest.fixture(params=[ChatClient, PageClient], ids=["chat", "page"])
async def client(request: pytest.FixtureRequest, world: World) -> Client:
    await set_up_cluster(world)
    return await request.param.connect(world, ORGANISER)


def change_form(
    world: World, name: str, *, add: Question | None = None, remove: str = ""
) -> list[Answers]:
    """Change a form of this world; return the list of what it submits."""
    route = world.app.context.forms[name]
    new_questions = [question for question in route.form.questions if question.key != remove]
    if add:
        new_questions.append(add)
    submitted = []

    def submit(request: Request, draft: Draft) -> Screen:
        if request.rehearsed is None:
            submitted.append(draft.answers)
        return route.submit(request, draft)

    form = replace(route.form, questions=tuple(new_questions))
    world.app.context.forms[name] = replace(route, form=form, submit=submit)
    return submitted


async def write_announcement(client: Client) -> None:
    """Stop at the review, whose "Send" is on the screen."""
    await client.send(NewAnnouncement())
    await client.fill(TEXT)
    if isinstance(client, PageClient):
        await client.page.fills(announcement_text="Hello")
        await client._read_page()
    assert client.find(SubmitForm)


async def test_new_question_with_a_default_is_submitted_with_it(world: World, client: Client):
    await write_announcement(client)
    submitted = change_form(world, "announcement", add=replace(NEW_QUESTION, default="Hall 1"))

    await client.press(SubmitForm)

    assert [answers[NEW_KEY] for answers in submitted] == ["Hall 1"]


async def test_new_question_without_a_default_is_asked(world: World, client: Client):
    await write_announcement(client)
    submitted = change_form(world, "announcement", add=NEW_QUESTION)

    await client.press(SubmitForm)
    assert submitted == []
    await client.fill({NEW_KEY: Sample("Hall 2", "Hall 2")})
    await client.submit()

    assert [(each["announcement_text"], each[NEW_KEY]) for each in submitted] == [
        ("Hello", "Hall 2")
    ]


async def test_answer_to_a_lost_question_is_not_submitted(world: World, client: Client):
    old_route = world.app.context.forms["announcement"]
    change_form(world, "announcement", add=replace(NEW_QUESTION, default="Hall 1"))
    await write_announcement(client)
    world.app.context.forms["announcement"] = old_route
    submitted = change_form(world, "announcement")

    await client.press(SubmitForm)

    assert [NEW_KEY in answers for answers in submitted] == [False]


async def stop_at_a_question_that_vanishes(world: World, client: Client) -> Draft:
    await client.send(CallMeeting(ASSEMBLY_ID))
    await as_organiser(world, edit_draft(lambda draft: replace(draft, step="vanished")))
    return await client.find_draft()


async def test_draft_at_a_vanished_question_is_resumed_at_the_next(world: World, client: Client):
    draft = await stop_at_a_question_that_vanishes(world, client)
    await client.send(ResumeForm(draft.subject, draft.form))
    assert (await client.find_draft()).step == "meeting_title"


async def test_page_of_a_draft_at_a_vanished_question_shows_its_fields(world: World):
    await set_up_cluster(world)
    client = await PageClient.connect(world, ORGANISER)
    await stop_at_a_question_that_vanishes(world, client)

    await client.page.reloads()
    await client.page.fills(meeting_title="Assembly")

    assert (await client.find_draft()).answers["meeting_title"] == "Assembly"


async def test_input_for_a_vanished_question_answers_no_other(world: World):
    await set_up_cluster(world)
    chat = ChatClient(world, ORGANISER)
    draft = await stop_at_a_question_that_vanishes(world, chat)

    await chat.send(StepBack(draft.version))
    assert {button.version for button in chat.buttons} == {draft.version + 1}
    await world.says(ORGANISER, "Meant for the old question")
    assert (await chat.find_draft()).answers == draft.answers

    await world.says(ORGANISER, "Assembly")
    assert (await chat.find_draft()).answers["meeting_title"] == "Assembly"


def edit_draft(change: Callable[[Draft], Draft]) -> Callable[[Request], None]:
    def work(request: Request) -> None:
        [draft] = request.store.drafts.list_for_person(request.actor.id)
        request.store.drafts.save(request.actor.id, change(draft), request.now, is_open=False)

    return work


def without_questions(draft: Draft, keys: Collection[str]) -> Draft:
    """Return the draft as a form without these questions would have saved it."""

    def strip(answers: Answers) -> Answers:
        return {key: value for key, value in answers.items() if key not in keys}

    def reveal(control: Control) -> Control:
        return replace(control, hidden=control.hidden.difference(keys))

    return replace(
        draft,
        answers=strip(draft.answers),
        initial_answers=strip(draft.initial_answers),
        control=reveal(draft.control),
        initial_control=reveal(draft.initial_control),
    )


async def test_edit_that_knew_no_question_gets_the_records_values(world: World):
    """Not the defaults: saving those would undo what the record has."""
    await set_up_cluster(world)
    chat = ChatClient(world, ORGANISER)
    record_type = ALL_FEATURES.record_types["meeting"]
    await prepare_for(world, record_type.name)
    record_id = await chat.create(record_type)
    await chat.start_editing(record_type, record_id)
    opened = await chat.find_draft()
    keys = [question.key for question in world.app.context.forms[opened.form].form.questions]
    await as_organiser(world, edit_draft(lambda draft: without_questions(draft, keys)))

    page = await PageClient.connect(world, ORGANISER)
    await page.page.opens(form_path(opened.form, opened.subject))
    await chat.send(ResumeForm(opened.subject, opened.form))

    resumed = await chat.find_draft()
    assert not resumed.has_changes
    assert resumed.state == opened.state


def test_draft_of_every_form_gets_any_one_question_that_it_lacks():
    for route in ALL_FEATURES.forms:
        form = route.form
        complete = {question.key: "" for question in form.questions} | form.defaults
        for question in engine.applicable_questions(form, FormState(complete)):
            draft = Draft(form.name, 0, REVIEW_STEP, complete, initial_answers=form.defaults)
            draft = without_questions(draft, [question.key])

            assert engine.lacks_initial_answers(form, draft)
            draft = engine.add_initial_answers(form, draft, FormState(form.defaults))
            draft = engine.repair_step(form, draft)

            assert draft.answers.get(question.key) == question.default
            assert draft.step == (question.key if question.default is None else REVIEW_STEP)
