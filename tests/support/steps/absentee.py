"""Steps for absentee votes, through the screens of the Ballots section."""

from __future__ import annotations

from collections.abc import Mapping

from bot.features.absentee import services
from bot.features.absentee.callbacks import ShowGuide
from bot.features.assembly.callbacks import ShowAbsenteeVote
from bot.features.assembly.models import CLOSING_GRACE, LEGAL_FORM_KEYS, AbsenteeVote
from tests.support.labels import has_text, ru
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser
from tests.support.users import ORGANISER
from tests.support.world import EDIT, World

QUESTION = "Утвердить смету на 2026 год"


async def choose_kind(world: World, kind: str, *, person: int = ORGANISER) -> str:
    """Open the form, and answer its first question. If it asks who votes, the assembly does."""
    await world.says(person, "/ballots")
    shown = await world.presses(person, ru("absentee-new"), ru(f"ballot-kind-{kind}"))
    return await let_assembly_vote(world, shown, person=person)


async def let_assembly_vote(world: World, shown: str, *, person: int = ORGANISER) -> str:
    """Answer "Who votes?" if the screen `shown` asks it; return the screen that follows."""
    if has_text(shown, "question-absentee_body"):
        return await world.presses(person, ru("body-assembly"))
    return shown


async def compose_vote(world: World, text: str = QUESTION, *, person: int = ORGANISER) -> str:
    """Type a motion into the form, and return the review."""
    await choose_kind(world, "motion", person=person)
    return await world.says(person, text)


async def compose_choice(world: World, question: str, options: str, resolution: str = "") -> str:
    """Type a choice into the form, by default with the usual resolution; return the review."""
    await choose_kind(world, "choice")
    review = await world.says(ORGANISER, f"{question}\n{options}")
    if resolution:
        return await answer(world, ru("label-ballot_resolution"), resolution)
    return review


async def answer(world: World, field: str, text: str, *, person: int = ORGANISER) -> str:
    """In a review, open a field and type its answer, which may be the label of a choice."""
    await world.presses(person, field)
    return await world.says(person, text)


async def send_vote(
    world: World, text: str = QUESTION, fields: Mapping[str, str] | None = None
) -> AbsenteeVote:
    """Send a vote with these answers, by the label of the field. With options it is a choice."""
    fields = dict(fields or {})
    if options := fields.pop(ru("label-ballot_options"), ""):
        await compose_choice(world, text, options)
    else:
        await compose_vote(world, text)
    for field, value in fields.items():
        await world.presses(ORGANISER, EDIT)
        await answer(world, field, value)
    await start_vote(world)
    return await latest_vote(world)


async def start_vote(world: World, person: int = ORGANISER) -> str:
    """Press the blue button of a review, whose label depends on the kind and the time."""
    return await world.presses(person, world.labels(person)[0])


async def latest_vote(world: World) -> AbsenteeVote:
    [(vote_id,)] = await world.rows("SELECT max(id) FROM meetings WHERE is_remote = 1")
    assert vote_id, world.screen(ORGANISER)
    return await as_organiser(world, lambda request: services.find(request, vote_id))


async def open_vote_card(world: World, vote: AbsenteeVote, person: int = ORGANISER) -> str:
    return await press(world, person, ShowAbsenteeVote(vote.id))


async def reach_deadline(world: World, vote: AbsenteeVote) -> None:
    world.clock.current_time = vote.ends_at + CLOSING_GRACE
    await world.settle()


async def tick_legal_forms(world: World, person: int = ORGANISER) -> str:
    """Tick every form in the open question, and return the screen that follows."""
    await world.says(person, "\n".join(ru(f"guide-option-{key}") for key in LEGAL_FORM_KEYS))
    return await world.presses_keys(person, "form-complete")


async def draft_legal_form_ballot(world: World) -> str:
    """Return the organiser's review of a ballot that offers every legal form."""
    await press(world, ORGANISER, ShowGuide())
    await let_assembly_vote(world, await world.presses_keys(ORGANISER, "guide-put-to-vote"))
    return await tick_legal_forms(world)
