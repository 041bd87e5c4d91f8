"""What a plug-in leaves in the core's tables does no harm once it is switched off.

The made-up plug-in had recipes. It could be switched off because the last one had been deleted.
"""

from __future__ import annotations

import json

from bot.features.inbox import filing
from bot.features.inbox.callbacks import ShowInboxItem
from bot.framework.feature import ANY_RECORD
from bot.framework.forms.callbacks import ResumeForm
from bot.framework.i18n import Language
from bot.framework.records.callbacks import ShowCallList, ShowHistory
from bot.framework.records.models import Action, Subject
from bot.framework.request import Request
from bot.framework.screen import Button, Text, screen
from storage.cards import NewCard
from tests.support.labels import ru
from tests.support.steps.callbacks import dispatch_callbacks, press
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

RECIPE = Subject("recipe", 1)
OLD_BUTTON = "recipe:1"
QUEUED_TEXT = "Новый рецепт"
REPLY = "Сколько соли?"


def leave_traces(request: Request) -> int:
    """Leave jobs, history, a live card and a queued message; return the user's id."""
    store = request.store
    person_id = request.actor.id
    now = request.now
    store.jobs.schedule("cook recipe", "1", now)
    for kind, job_type in request.app.features.jobs.items():
        if job_type.about == ANY_RECORD:
            store.jobs.schedule(kind, RECIPE.key, now)
    store.changes.add(RECIPE, Action.DELETED, person_id, now)
    card = NewCard(
        person_id=person_id,
        message_id=999,
        subject_type="",
        subject_id=0,
        page=OLD_BUTTON,
        is_watched=True,
    )
    store.cards.save(card, now)

    renderer = request.app.renderer
    button = Button(Text("record-open"), ShowInboxItem(1))
    message = screen(Text.of("as-is", text=QUEUED_TEXT), buttons=[button])
    body = renderer.render_message(message, Language.RU, today=request.today).to_json()
    body = body.replace(renderer.codec.encode(button.callback), OLD_BUTTON)
    store.outbox.enqueue(person_id, kind="new recipe", key=RECIPE.key, body=body, now=now)
    return person_id


async def leave_input(world: World, person_id: int) -> None:
    """Leave an open and a closed draft, a text target and a filed inbox item."""
    await world.execute(
        """INSERT INTO drafts
            (person_id, form, subject, step, answers, version, is_open, changed_at)
        VALUES (:id, 'recipe', 0, 'salt', '{}', 1, 1, 0),
            (:id, 'recipe_edit', 1, 'salt', '{"salt": "2"}', 2, 0, 0)""",
        id=person_id,
    )
    await world.execute(
        "INSERT INTO text_targets (person_id, callback_data) VALUES (:id, :data)",
        id=person_id,
        data=OLD_BUTTON,
    )
    undo = filing._Undo(
        asked=[RECIPE.type, RECIPE.id], organisation_id=1, before={}, after={}, copy=None
    )
    await world.execute(
        """INSERT INTO inbox_items (id, person_id, organisation, state, html, message_count,
            written_at, changed_at, subject_type, subject_id, filings)
        VALUES (1, :id, '', 'open', :html, 1, 0, 0, 'recipe', 1, :filings)""",
        id=person_id,
        html=REPLY,
        filings=json.dumps({f"{RECIPE.key}:1": undo}),
    )


async def test_nothing_fails_or_waits_for_ever(world: World) -> None:
    await add_voters(world, 2)
    await leave_input(world, await as_organiser(world, leave_traces))
    world.clock.tick(minutes=1)

    await world.settle()
    assert QUEUED_TEXT in world.screen(ORGANISER)
    assert await world.rows("SELECT id FROM cards WHERE message_id = 999 AND is_watched = 1") == []
    jobs = "SELECT DISTINCT state FROM jobs WHERE kind = 'cook recipe' OR key = 'recipe:1'"
    assert await world.rows(jobs) == [("cancelled",)]

    browser = await telegram_user_browser(world, ORGANISER)
    for path in ("/", "/tasks"):
        assert (await browser.client.get(path)).is_success
    await world.says(ORGANISER, "Две ложки")
    assert ru("form-out-of-date") in world.screen(ORGANISER)
    await world.says(ORGANISER, "Три ложки", "/menu", "/mydata")

    buttons = [ShowHistory.of(RECIPE), ShowCallList.of(RECIPE), ResumeForm(1, "recipe_edit")]
    payloads = [OLD_BUTTON, *map(world.app.context.renderer.codec.encode, buttons)]
    for alert, html in await dispatch_callbacks(world, ORGANISER, payloads):
        assert alert or html
    assert REPLY in await press(world, ORGANISER, ShowInboxItem(1))
    item = await as_organiser(
        world, lambda request: filing.take_back(request, request.store.inbox.find(1))
    )
    assert item.filed_keys == []
    assert await world.rows("SELECT update_id FROM handled_updates WHERE error_code <> ''") == []
