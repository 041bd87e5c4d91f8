"""The private chat on a phone: the menu, ballots, lists, forms, button styles and deadlines."""

from __future__ import annotations

from collections.abc import Sequence

import pytest

from bot.channels.email.rendering import render_email
from bot.channels.web.markup import to_page_html
from bot.features.assembly.callbacks import ShowBallot
from bot.features.bodies.callbacks import NewBody
from bot.features.people.callbacks import ShowOrganisation
from bot.framework.i18n import Language
from bot.framework.screen import Deadline, Text, screen
from bot.sandbox.telegram.models import Json
from tests.support.email_frames import FRAME
from tests.support.labels import ru
from tests.support.steps.absentee import compose_vote, open_vote_card, send_vote
from tests.support.steps.callbacks import press
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

MEMBER = VOTER_BASE + 1
QUESTION = "Что мы выбираем?"
LEGAL_FORMS = [
    "Ассоциация",
    "АНО",
    "ООО",
    "АО (непубличное)",
    "Фонд",
    "Хозяйственное партнёрство",
    "Действующая организация",
    "Другая форма",
]
CANDIDATES = [f"Общество с ограниченной ответственностью «Завод № {number}»" for number in range(7)]


def keyboard(world: World, person: int) -> list[list[Json]]:
    return world.messages(person)[-1]["buttons"]


def styles(world: World, person: int) -> dict[str, str]:
    buttons = (button for row in keyboard(world, person) for button in row)
    return {button["text"]: button["style"] for button in buttons if "style" in button}


@pytest.mark.parametrize("person", [MEMBER, ORGANISER])
async def test_menu_shows_the_four_jobs_at_once(world: World, person: int) -> None:
    await add_voters(world, 1, 2, 3)
    await compose_vote(world)  # the organiser's menu also offers this draft and the next step

    await world.says(person, "/menu")

    assert {
        ru("menu-meetings"),
        ru("menu-ballots"),
        ru("menu-roadmap"),
        ru("menu-participants"),
    } <= {*world.labels(person)}


async def send_ballot(world: World, options: Sequence[str]) -> str:
    """Return the ballot's card as a voter sees it."""
    await add_voters(world, 1, 2, 3)
    vote = await send_vote(
        world,
        QUESTION,
        {
            ru("label-ballot_kind"): ru("ballot-kind-choice"),
            ru("label-ballot_options"): "\n".join(options),
        },
    )
    return await press(world, MEMBER, ShowBallot(vote.ballots[0].id))


async def test_many_options_stand_under_the_question(world: World) -> None:
    card = await send_ballot(world, LEGAL_FORMS)

    labels = world.labels(MEMBER)
    assert card.startswith(QUESTION)
    assert labels[: len(LEGAL_FORMS)] == LEGAL_FORMS
    assert labels[-1] == ru("form-back")
    assert len(keyboard(world, MEMBER)) <= 8


async def test_long_options_are_listed_in_full_and_their_buttons_differ(world: World) -> None:
    card = await send_ballot(world, CANDIDATES)

    labels = [label for row in world.keyboard(MEMBER) for label in row]
    assert all(candidate in card for candidate in CANDIDATES)
    assert len(set(labels)) == len(labels)
    assert max(map(len, labels)) <= 36


async def test_arrows_reach_every_item_of_a_long_list(world: World) -> None:
    await add_voters(world, *range(1, 25))
    await world.says(MEMBER, "/participants")
    items = set()
    while True:
        rows = keyboard(world, MEMBER)
        assert len(rows) <= 6
        items |= {button["data"] for row in rows for button in row}
        if "→" not in world.labels(MEMBER):
            break
        await world.presses(MEMBER, "→")
    assert sum(data.startswith(f"{ShowOrganisation.TAG}:") for data in items) == 24


async def test_form_counts_its_steps_until_the_review(world: World) -> None:
    await add_voters(world, 1, 2)
    assert " · шаг 1 из 2\n" in await press(world, ORGANISER, NewBody())
    assert " · шаг 2 из 2\n" in await world.says(ORGANISER, "Совет")


async def test_form_echoes_what_was_chosen(world: World) -> None:
    await add_voters(world, 1, 2)
    await world.says(ORGANISER, "/poll")
    kind = ru("poll-kind-date")
    echo = f"{kind} · {ru('body-assembly')}"
    assert (await world.presses(ORGANISER, kind)).startswith(f"{echo}\nДля чего")
    assert (await world.says(ORGANISER, "Когда встречаемся?")).startswith(f"{echo}\nКакие даты")


async def test_primary_and_destructive_buttons_are_coloured(world: World) -> None:
    await add_voters(world, 1, 2)
    await compose_vote(world)
    assert styles(world, ORGANISER) == {ru("absentee-start-motion"): "primary"}
    await world.presses(ORGANISER, ru("form-send-absentee_vote"), ru("record-delete"))
    assert list(styles(world, ORGANISER).values()) == ["danger"]


async def test_deadline_is_a_date_entity_in_the_chat_and_a_time_on_a_page(world: World) -> None:
    await add_voters(world, 1, 2)
    vote = await send_vote(world)

    await open_vote_card(world, vote, MEMBER)

    entities = world.messages(MEMBER)[-1]["entities"]
    times = [each["unix_time"] for each in entities if each["type"] == "date_time"]
    assert times == [vote.ends_at.timestamp()]

    renderer = world.app.context.renderer
    deadline = Text.of("as-is", text=Deadline(vote.ends_at))
    plain = Text.of("as-is", text=vote.ends_at)
    marked, unmarked = (renderer.render(screen(text), Language.RU) for text in (deadline, plain))
    on_page = to_page_html(marked.html, translate=str)
    assert on_page.startswith("<time datetime=")
    assert on_page.striptags() == to_page_html(unmarked.html, translate=str).striptags()
    assert render_email(marked, FRAME) == render_email(unmarked, FRAME)
