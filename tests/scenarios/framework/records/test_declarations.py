"""The parts of the general mechanisms that announcements do not use, tried on site visits.

A visit has a title, a date and a host. Organisations must answer by that date: with a comment or
by declining. The feature is declared here, and keeps its records in memory.
"""

from __future__ import annotations

import shutil
from collections.abc import AsyncIterator
from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import StrEnum
from pathlib import Path

import pytest

from bot.app import registry
from bot.features.people.models import ListingRole
from bot.framework.acting import Acting, ActingFor
from bot.framework.callbacks import Callback, CallbackCodec
from bot.framework.confirmation import Confirmation
from bot.framework.feature import merge_features
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Tell
from bot.framework.forms.questions import list_participants
from bot.framework.i18n import Translator
from bot.framework.permissions import Permission
from bot.framework.policies import Policy, check_policy_coverage
from bot.framework.records import copies, responses
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
)
from bot.framework.records.editing import created
from bot.framework.records.models import Action, Subject
from bot.framework.rendering import Renderer
from bot.framework.request import Context, Request
from bot.framework.routing import Routes, check_parameters
from bot.framework.screen import Button, Screen, Text, screen
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.labels import ru
from tests.support.steps.announcements import ANNA, BORIS, ORGANISER, set_up_audience
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.records import (
    ANNAS_ORGANISATION,
    BORISS_ORGANISATION,
    list_person,
    make_former,
    texts,
    wait,
)
from tests.support.users import STRANGER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World, make_settings

TEXTS = """
record-name-visit = Визит
form-name-visit = визит
form-send-visit = Назначить
label-visit_title = Название
question-visit_title = Как назвать?
label-visit_day = Дата
question-visit_day = Когда?
label-visit_host = Кто принимает
question-visit_host = Кто принимает?
form-name-visit_comment = комментарий
question-visit_comment = Что ответить?
"""


@dataclass(frozen=True)
class Visit:
    id: int
    answers: Answers

    @property
    def title(self) -> str:
        return self.answers["visit_title"]


class Tone(StrEnum):
    PRAISE = "p"
    COMPLAINT = "c"


class ShowVisit(Callback, tag="test-show"):
    visit_id: int


class NewVisit(Callback, tag="test-new"):
    pass


class Comment(Callback, tag="test-comment"):
    visit_id: int
    acting_for: int
    tone: Tone


class Decline(Callback, tag="test-decline"):
    visit_id: int
    acting_for: int


VISITS: dict[int, Visit] = {}


def load_visit(context: Context, visit_id: int) -> Visit | None:
    """Read a deletion from the history, which is rolled back while the user has yet to agree."""
    changes = context.store.changes.list_for(Subject("visit", visit_id))
    if any(change.action is Action.DELETED for change in changes):
        return None
    return VISITS.get(visit_id)


def words(text: str) -> Text:
    return Text.of("as-is", text=text)


def save(request: Request, visit: Visit, answers: Answers) -> None:
    if request.rehearsed is not None:  # unlike a database, VISITS is not rolled back
        return
    VISITS[visit.id] = Visit(visit.id, answers)
    day = date.fromisoformat(answers["visit_day"])
    due_at = request.app.calendar.start_of_day(day) + timedelta(hours=9)
    responses.ask(request, visit, list(list_participants(request)), due_at)


def buttons(visit: Visit) -> list[Button]:
    return [
        Button(words("Пожаловаться"), Comment(visit.id, 0, Tone.COMPLAINT)),
        Button(words("Отказаться"), Decline(visit.id, 0)),
    ]


VISIT = RecordType[Visit](
    model=Visit,
    load=load_visit,
    policy=Policy(any_object={Permission.MANAGE, Permission.READ}),
    title=lambda visit: visit.title,
    show=ShowVisit,
    show_list=NewVisit(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=Form(
            "visit",
            (
                questions.text_question("visit_title", str.strip),
                replace(questions.future_date_question("visit_day"), tell=Tell.ALWAYS),
                questions.pick_organisation("visit_host"),
            ),
        ),
        to_answers=lambda visit: visit.answers,
        save=save,
    ),
    removal=Removal(delete=lambda _request, _visit: None),
    messages=Messages(
        audience=copies.all_participants,
        notice=lambda _context, visit: screen(
            words(f"Визит: {visit.title}"), buttons=buttons(visit)
        ),
    ),
)

routes = Routes(Permission.READ)


@routes.page(ShowVisit, path="/visits/{}")
def show_visit(request: Request, visit: Visit) -> Screen:
    return card(request, visit, buttons=buttons(visit))


@routes.form(
    NewVisit,
    VISIT.editing.form,
    permission=Permission.MANAGE,
    command="visit",
    refresh=lambda request: request.app.show_home(request, None),
)
def submit_visit(request: Request, answers: Answers) -> Screen:
    save(request, Visit(1, answers), answers)
    return created(request, VISIT, 1)


@routes.form(
    Comment,
    questions.single_question_form("visit_comment", str.strip),
    refresh=show_visit,
    acting=Acting(),
)
def comment(
    request: Request, visit: Visit, acting_for: ActingFor, tone: Tone, answers: Answers
) -> Screen:
    responses.mark_answered(request, visit, acting_for)
    return screen(words(f"{visit.title}, {acting_for.name}, {tone.name}: {answers['text']}"))


def warn(_request: Request, visit: Visit, acting_for: ActingFor) -> Confirmation:
    return Confirmation([words(f"{acting_for.name} пропустит «{visit.title}»?")], words("Да, так"))


@routes.button(Decline, refresh=show_visit, confirm=warn, acting=Acting())
def decline(request: Request, visit: Visit, acting_for: ActingFor) -> Screen:
    responses.mark_answered(request, visit, acting_for)
    return screen(words(f"Отказ: {acting_for.name}"))


@pytest.fixture(scope="module")
def translator(tmp_path_factory: pytest.TempPathFactory) -> Translator:
    folder = tmp_path_factory.mktemp("visits") / "locales"
    shutil.copytree(Path(registry.__file__).parents[2] / "locales", folder)
    for language in ("ru", "en"):
        (folder / language / "visits.ftl").write_text(TEXTS, encoding="utf-8")
    return Translator(make_settings(folder).time_zone, folder)


@pytest.fixture
async def cluster(
    world: World, translator: Translator, monkeypatch: pytest.MonkeyPatch
) -> AsyncIterator[World]:
    """The standard audience, in an application that has visits too."""
    features = merge_features([world.app.context.features, routes.feature(VISIT)])
    check_policy_coverage(features)
    check_parameters(features)
    paths = {r.trigger: r.path for r in features.routes if not isinstance(r.trigger, str)}
    codec = CallbackCodec(paths, {trigger: path for trigger, path in paths.items() if path})
    context = replace(world.app.context, features=features, renderer=Renderer(translator, codec))
    await set_up_audience(world)
    monkeypatch.setattr("bot.app.composition.build_app_context", lambda _settings: context)
    yield await world.restart()
    VISITS.clear()


async def plan_visit(world: World, day: str = "20.03.2026") -> None:
    await world.says(ORGANISER, "/visit", "Экскурсия", day)
    await world.presses(ORGANISER, ANNAS_ORGANISATION, "Назначить")
    await wait(world)


async def change(world: World, label: str, answer: str) -> str:
    await world.presses(ORGANISER, ru("record-edit"), label)
    await world.says(ORGANISER, answer)
    return await world.presses(ORGANISER, ru("record-save"))


# A picker of one


async def test_a_picker_of_one_takes_a_typed_name_once_it_is_clear(cluster: World) -> None:
    await cluster.says(ORGANISER, "/visit", "Экскурсия", "20.03.2026")
    assert "Подходят 2 варианта" in await cluster.says(ORGANISER, "ООО")
    assert f"Кто принимает: {BORISS_ORGANISATION}" in await cluster.says(ORGANISER, "стери")

    await make_former(cluster, BORISS_ORGANISATION)
    assert "вариантов больше нет" in await cluster.presses(ORGANISER, "Назначить")
    await cluster.presses(ORGANISER, ANNAS_ORGANISATION, "Назначить")
    assert VISITS[1].answers["visit_host"] == "1"


async def test_a_picker_with_one_option_is_not_asked(cluster: World) -> None:
    await make_former(cluster, BORISS_ORGANISATION)
    review = await cluster.says(ORGANISER, "/visit", "Экскурсия", "20.03.2026")
    assert f"Кто принимает: {ANNAS_ORGANISATION}" in review


async def test_a_form_is_not_opened_if_a_picker_has_no_options(cluster: World) -> None:
    for name in (ANNAS_ORGANISATION, BORISS_ORGANISATION):
        await make_former(cluster, name)
    assert "«Кто принимает» пока не из чего выбирать" in await cluster.says(ORGANISER, "/visit")


# Editing


async def test_only_changed_fields_are_checked_in_the_chat(cluster: World) -> None:
    await plan_visit(cluster, "03.03.2026")
    await make_former(cluster, ANNAS_ORGANISATION)
    cluster.clock.tick(days=7)
    assert "Сохранено" in await change(cluster, "Название", "Осмотр")
    saved = {"visit_title": "Осмотр", "visit_day": "2026-03-03", "visit_host": "1"}
    assert VISITS[1].answers == saved
    await cluster.presses(ORGANISER, ru("record-edit"), "Дата")
    assert "уже прошёл" in await cluster.says(ORGANISER, "04.03.2026")


async def test_only_changed_fields_are_checked_on_the_page(cluster: World) -> None:
    await plan_visit(cluster, "03.03.2026")
    await make_former(cluster, ANNAS_ORGANISATION)
    cluster.clock.tick(days=7)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/visits/1")
    await page.presses(ru("record-edit"))
    assert "Сохранено" in await page.saves(visit_title="Осмотр")
    saved = {"visit_title": "Осмотр", "visit_day": "2026-03-03", "visit_host": "1"}
    assert VISITS[1].answers == saved
    await page.presses(ru("record-edit"))
    await page.fills(visit_day="2026-03-04")
    assert list(page.errors) == ["visit_day"]


async def test_a_new_date_is_told_unasked_and_a_new_title_is_not(cluster: World) -> None:
    await plan_visit(cluster)
    await change(cluster, "Название", "Осмотр")
    await change(cluster, "Дата", "23.03.2026")
    await wait(cluster, minutes=10)
    notice, correction = texts(cluster, ANNA)[-2:]
    assert notice == "Осмотр — см. ниже"
    assert correction.startswith("Уточнение\nОсмотр\n")
    assert "\nДата\nБыло: 20 марта" in correction
    assert "Стало: 23 марта" in correction
    assert "Название" not in correction


async def test_a_notice_goes_at_night_and_is_recalled_by_that_time(cluster: World) -> None:
    cluster.clock.tick(hours=13)
    await plan_visit(cluster)
    assert cluster.screen(ANNA) == "Визит: Экскурсия"
    await cluster.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    assert "направили вам сообщение 2 марта, 23:00" in cluster.screen(ANNA)


# Reminders


async def list_reminder_days(world: World, *, days: int) -> list[int]:
    """Let the days pass; return those of the month on which Anna was reminded."""
    stop_redrawing(world)
    reminded = []
    for _ in range(days):
        before = len(texts(world, ANNA, "Ждём ответа"))
        world.clock.tick(days=1)
        await world.settle()
        reminded += [world.clock.now().day] * (len(texts(world, ANNA, "Ждём ответа")) - before)
    return reminded


async def test_reminders_come_three_working_days_before_and_on_the_day(cluster: World) -> None:
    await plan_visit(cluster, "17.03.2026")  # a Tuesday
    assert await list_reminder_days(cluster, days=20) == [12, 17]
    assert "Не ответили 2 организации" in await cluster.says(ORGANISER, "/desk")


async def test_a_moved_deadline_adds_no_third_reminder(cluster: World) -> None:
    await plan_visit(cluster, "17.03.2026")
    assert await list_reminder_days(cluster, days=10) == [12]
    await change(cluster, "Дата", "27.03.2026")
    assert await list_reminder_days(cluster, days=17) == [27]


# Acting for an organisation


async def test_a_form_gets_every_field_of_its_button(cluster: World) -> None:
    await plan_visit(cluster)
    assert await cluster.presses(BORIS, "Пожаловаться") == "Что ответить?"
    restarted = await cluster.restart()
    receipt = await restarted.says(BORIS, "Далеко")
    assert receipt == f"Экскурсия, {BORISS_ORGANISATION}, COMPLAINT: Далеко"


async def test_staff_pick_the_organisation_before_a_form_on_the_page(cluster: World) -> None:
    await plan_visit(cluster)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/visits/1")
    assert "отмечен как внесённый организатором" in await page.presses("Пожаловаться")
    await page.presses(BORISS_ORGANISATION)
    assert f"{BORISS_ORGANISATION}, COMPLAINT: Далеко" in await page.writes("Далеко")
    await wait(cluster)
    assert cluster.screen(BORIS).startswith(ru("response-entered"))


async def test_the_right_to_act_is_checked_again_when_a_form_is_submitted(cluster: World) -> None:
    await plan_visit(cluster)
    await list_person(cluster, ANNA, BORISS_ORGANISATION)
    await cluster.presses(ANNA, "Пожаловаться", BORISS_ORGANISATION)
    await make_former(cluster, BORISS_ORGANISATION)
    assert "вы не можете отвечать за неё" in await cluster.says(ANNA, "Далеко")


async def test_the_organisation_is_asked_before_the_confirmation(cluster: World) -> None:
    await plan_visit(cluster)
    await list_person(cluster, ANNA, BORISS_ORGANISATION)
    question = await cluster.presses(ANNA, "Отказаться", BORISS_ORGANISATION)
    assert question == f"{BORISS_ORGANISATION} пропустит «Экскурсия»?"
    await change(cluster, "Название", "Осмотр")
    assert (await cluster.presses(ANNA, "Да, так")).endswith("пропустит «Осмотр»?")
    assert await cluster.presses(ANNA, "Да, так") == f"Отказ: {BORISS_ORGANISATION}"


async def test_a_contact_does_not_act_unless_the_route_allows_it(cluster: World) -> None:
    await start_and_consent(cluster, STRANGER)
    await list_person(cluster, STRANGER, ANNAS_ORGANISATION, ListingRole.CONTACT)
    await plan_visit(cluster)
    await cluster.presses(STRANGER, "Отказаться")
    assert "вы не можете отвечать за неё" in cluster.alert(STRANGER)
