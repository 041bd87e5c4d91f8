"""A poll that hides names tells a member nothing of the others' answers (product rule 5)."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.channels.web import urls
from bot.features.assembly.callbacks import ShowPoll
from bot.features.polls.callbacks import AnswerPoll, ClosePoll, ShowPollAnswers, ShowPollFor
from bot.framework.callbacks import Callback
from tests.support import users
from tests.support.labels import ru
from tests.support.plugins import ALL_FEATURES
from tests.support.steps.callbacks import dispatch_callbacks, press, press_old
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_text,
    link_email,
    open_email_world,
)
from tests.support.steps.groups import connect_group, list_posts
from tests.support.steps.live_cards import advance_time
from tests.support.steps.polls import edit_poll, send_poll
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import PUBLIC_URL, WebSite, telegram_user_browser

READER, EMAIL_READER, *RIVALS = (VOTER_BASE + number for number in range(1, 7))
HALL, PARK = 1, 2
"""The keys of the options."""
_FIELD_VALUES = {"poll_id": 1, "record_id": 1, "record_type": "poll", "organisation_id": 3}
"""They name the poll, and the first rival."""


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        await add_voters(world, *range(1, 7))
        await link_email(world, EMAIL_READER)
        yield world


async def answer(world: EmailWorld, *keys: int) -> None:
    """Let the rivals choose these options, in order. 0 is no answer."""
    for rival, key in zip(RIVALS, keys, strict=False):
        if key:
            await press_old(world, rival, AnswerPoll(1, 0, key, 1))


def list_pages() -> list[Callback]:
    """Return every page that needs no record, or that can be about the poll or a rival."""
    pages = []
    for route in ALL_FEATURES.routes:
        if route.is_read_only and not isinstance(route.trigger, str):
            fields = route.trigger.FIELD_TYPES
            if fields.keys() <= _FIELD_VALUES.keys():
                pages.append(route.trigger(**{name: _FIELD_VALUES[name] for name in fields}))
    return pages


async def read_everything(world: EmailWorld, group_id: int) -> dict[str, object]:
    """Return all that the two readers were sent and can open, by where it is."""
    for _ in range(2):
        await advance_time(world, minutes=6)
    emails = [email_text(email) for email in world.mail.emails_to(ANNA_EMAIL)]
    seen: dict[str, object] = {
        "messages": [message["text"] for message in world.messages(READER)],
        "emails": [re.sub(r"http\S+", "", text) for text in emails],
        "posts": list_posts(world, group_id),
    }
    visitor = WebSite(world).new_client()
    for position, path in enumerate(re.findall(rf"\({PUBLIC_URL}(/\S+)\)", " ".join(emails))):
        seen[f"emailed link {position}"] = await visitor.opens(path)

    codec = world.app.context.renderer.codec
    browser = await telegram_user_browser(world, READER)
    for page in list_pages():
        data = codec.encode(page)
        seen[f"{page} in the chat"] = await dispatch_callbacks(world, READER, [data])
        response = await browser.client.get(urls.to_path(codec, data))
        if "html" in response.headers["content-type"]:
            seen[f"{page} on the site"] = browser._load(response, response.status_code)
        else:
            seen[f"{page} as a file"] = response.status_code, len(response.content)
    await browser.opens("/")
    seen["search"] = await browser.searches("парке")
    return seen


@pytest.mark.parametrize(
    ("one", "other", "is_closed"),
    [
        pytest.param((), (HALL, PARK, PARK), False, id="open"),
        pytest.param((), (PARK,), True, id="closed with too few answers"),
        pytest.param((HALL, PARK, PARK, 0), (0, PARK, HALL, PARK), True, id="closed, same totals"),
    ],
)
async def test_nothing_that_a_member_can_read_depends_on_who_answered_what(
    cluster: EmailWorld, one: tuple[int, ...], other: tuple[int, ...], *, is_closed: bool
):
    group_id = await connect_group(cluster, READER)
    await send_poll(cluster, hides_names=True)
    await cluster.presses(READER, "В зале")
    start = await cluster.take_snapshot()
    email_count = len(cluster.mail.received)
    outcomes = []
    for keys in (one, other):
        await cluster.restore_snapshot(start)
        del cluster.mail.received[email_count:]
        await answer(cluster, *keys)
        answered = await cluster.rows("SELECT * FROM poll_answers WHERE marks <> ''")
        assert len(answered) == 1 + sum(map(bool, keys))
        if is_closed:
            await advance_time(cluster, days=9)
        outcomes.append(await read_everything(cluster, group_id))

    assert {f"{ShowPollAnswers(1)} in the chat", f"{ShowPollFor(1, 3)} on the site"} <= {
        *outcomes[0]
    }
    assert outcomes[0] == outcomes[1]


async def test_staff_see_the_names_and_a_member_the_final_totals(cluster: EmailWorld):
    await send_poll(cluster, hides_names=True)
    assert ru("poll-seen-by-staff") in cluster.screen(READER)
    assert "Ваш ответ: В зале" in await cluster.presses(READER, "В зале")
    await answer(cluster, PARK, PARK)
    rival = users.participant(3).short_name
    assert f"{rival}\nВ парке" in await press(cluster, ORGANISER, ShowPollAnswers(1))

    assert ru("poll-cannot-reopen") in await press(cluster, ORGANISER, ClosePoll(1))
    await cluster.presses(ORGANISER, ru("poll-close"))

    assert "В парке — 2" in cluster.screen(READER)
    await cluster.execute("UPDATE organisations SET status = 'former' WHERE id = 3")
    card = await press(cluster, READER, ShowPoll(1))
    assert "В парке — 2" in card, "a change would tell how the leaver had answered"
    assert f"{users.participant(1).short_name}: В зале" in card


async def test_names_are_never_shown_again_and_a_closed_poll_stays_closed(cluster: EmailWorld):
    await send_poll(cluster)
    await edit_poll(cluster, ru("label-poll_names"), ru("poll-names-hidden"))
    await cluster.presses(ORGANISER, ru("record-edit"))
    assert ru("label-poll_names") not in cluster.unfolded(ORGANISER)
    await cluster.presses(ORGANISER, ru("label-poll_until"))
    await cluster.says(ORGANISER, "20 марта")

    await advance_time(cluster, days=9)
    await cluster.presses(ORGANISER, ru("record-save-and-tell"))  # begun while it was open

    assert ru("poll-state-closed") in await press(cluster, READER, ShowPoll(1))
