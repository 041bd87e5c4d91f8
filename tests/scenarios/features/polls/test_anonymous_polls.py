"""In an anonymous poll, only the person who gave an answer sees it (product rule 5)."""

from __future__ import annotations

import io
import re
import zipfile
from collections.abc import AsyncIterator, Sequence
from pathlib import Path

import pytest
from pydantic import SecretStr

from bot.channels.web import urls
from bot.features.assembly.callbacks import ShowPoll
from bot.features.polls.callbacks import (
    REPLACE,
    TICK,
    UNTICK,
    AnswerPoll,
    ClosePoll,
    ShowPollAnswers,
    ShowPollFor,
)
from bot.framework.callbacks import Callback
from bot.framework.records.callbacks import EditRecord, ShowCallList
from tests.support import users
from tests.support.imap_server import ImapInbox
from tests.support.labels import has_text, ru
from tests.support.plugins import ALL_FEATURES, INSTALLED
from tests.support.steps.callbacks import dispatch_callbacks, press, press_old
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_text,
    link_email,
    make_reply,
    open_email_world,
)
from tests.support.steps.groups import connect_group, list_posts, press_in_group
from tests.support.steps.inbox import let_staff_hear, reply_to_newest
from tests.support.steps.incoming_email import poll_inbox
from tests.support.steps.live_cards import advance_time
from tests.support.steps.meetings import call_meeting
from tests.support.steps.polls import edit_poll, send_poll, write_poll
from tests.support.steps.staff import add_organiser, remove_organiser
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.users import COLLEAGUE, ORGANISER, SECOND_ORGANISER
from tests.support.web_client import PUBLIC_URL, WebClient, WebSite, telegram_user_browser

FIRST, BY_EMAIL, THIRD, SILENT = (VOTER_BASE + number for number in range(1, 5))
"""`COLLEAGUE` and `ORGANISER` are listed for the organisation of `FIRST` too."""
POLL = "Где встретимся?\nВ зале\nВ парке\nВ кафе"
HALL, PARK, CAFE = 1, 2, 3
"""The keys of the options."""
_FIELD_VALUES = {"poll_id": 1, "record_id": 1, "record_type": "poll", "organisation_id": 1}
"""They name the poll, and the organisation of `FIRST`."""

Choices = Sequence[Sequence[int]]
"""The marks of `FIRST`, `BY_EMAIL` and `THIRD`."""


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        await add_voters(world, *range(1, 5))
        await add_representative(world, 1, COLLEAGUE)
        await add_representative(world, 1, ORGANISER)
        await link_email(world, BY_EMAIL)
        yield world


async def send_anonymous_poll(world: EmailWorld) -> None:
    await send_poll(world, POLL, ru("label-poll_several"), is_anonymous=True)


async def open_emailed_link(world: EmailWorld) -> WebClient:
    text = email_text(world.mail.emails_to(ANNA_EMAIL)[-1])
    page = WebSite(world).new_client()
    await page.opens(re.findall(rf"\({PUBLIC_URL}(/e/[^/]+)", text)[0])
    return page


async def answer(world: EmailWorld, choices: Choices) -> None:
    for person, keys in zip((FIRST, BY_EMAIL, THIRD), choices, strict=False):
        for key in keys:
            await press_old(world, person, AnswerPoll(1, 0, key, TICK))


def list_pages() -> list[Callback]:
    """Return every page that needs no record, or can be about the poll or that organisation."""
    pages = []
    for route in ALL_FEATURES.routes:
        if route.is_read_only and not isinstance(route.trigger, str):
            fields = route.trigger.FIELD_TYPES
            if fields.keys() <= _FIELD_VALUES.keys():
                pages.append(route.trigger(**{name: _FIELD_VALUES[name] for name in fields}))
    return pages


def read_chat(world: EmailWorld, person: int) -> list[object]:
    return [
        (message["text"], world._buttons(message["message_id"]))
        for message in world.messages(person)
    ]


def read_page(browser: WebClient) -> object:
    return browser.text, browser.chosen_options


async def read_pages(
    world: EmailWorld, person: int, pages: Sequence[Callback]
) -> dict[str, object]:
    seen: dict[str, object] = {}
    codec = world.app.context.renderer.codec
    browser = await telegram_user_browser(world, person)
    for page in pages:
        data = codec.encode(page)
        seen[f"{page} in the chat"] = await dispatch_callbacks(world, person, [data])
        response = await browser.client.get(urls.to_path(codec, data))
        if "content-disposition" in response.headers:
            seen[f"{page} as a file"] = read_file(response.content)
        else:
            browser._load(response, response.status_code)
            seen[f"{page} on the site"] = read_page(browser)
    if "search" in INSTALLED:
        await browser.opens("/")
        seen["search"] = await browser.searches("парке")
    return seen


def read_file(content: bytes) -> object:
    """Return an Office file's parts, without those that say when it was written."""
    if not zipfile.is_zipfile(io.BytesIO(content)):
        return content
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        names = [name for name in archive.namelist() if not name.startswith("docProps/")]
        return {name: archive.read(name) for name in names}


async def read_everything(
    world: EmailWorld, group_id: int, pages: Sequence[Callback]
) -> dict[str, object]:
    """Return all that others than the three were sent and can open, by where it is.

    The emails of `BY_EMAIL` are among it, since they may be forwarded.
    """
    for _ in range(2):
        await advance_time(world, minutes=6)
    emails = [email_text(email) for email in world.mail.emails_to(ANNA_EMAIL)]
    journal = await world.rows("SELECT entry FROM journal ORDER BY id")
    seen: dict[str, object] = {
        "emails": [re.sub(r"http\S+", "", text) for text in emails],
        "posts": list_posts(world, group_id),
        "journal": journal,
        "outbox": await world.rows("SELECT person_id, kind, body FROM outbox ORDER BY id"),
    }
    visitor = WebSite(world).new_client()
    for position, path in enumerate(re.findall(rf"\({PUBLIC_URL}(/\S+)\)", " ".join(emails))):
        await visitor.opens(path)
        seen[f"emailed link {position}"] = read_page(visitor)
    for person in (ORGANISER, SECOND_ORGANISER, COLLEAGUE, SILENT):
        seen[f"chat of {person}"] = read_chat(world, person)
        for place, content in (await read_pages(world, person, pages)).items():
            seen[f"{place} for {person}"] = content
    return seen


POLL_PAGES = [ShowPoll(1), ShowPollAnswers(1), ShowPollFor(1, 1), ShowCallList(1, "poll")]
SAME_TOTALS = ([HALL, CAFE], [PARK], [PARK]), ([PARK], [HALL], [PARK, CAFE])
OTHER_TOTALS = ([HALL], [HALL], [HALL]), ([PARK, CAFE], [CAFE], [PARK])
TOO_FEW = ([HALL], [HALL]), ([PARK, CAFE], [CAFE])


every_state = pytest.mark.parametrize(
    ("variants", "is_closed"),
    [
        pytest.param(OTHER_TOTALS, False, id="open"),
        pytest.param(TOO_FEW, True, id="closed with too few answers"),
        pytest.param(SAME_TOTALS, True, id="closed with the same totals"),
    ],
)


@pytest.mark.essential
@every_state
async def test_nothing_that_others_can_reach_depends_on_who_chose_what(
    cluster: EmailWorld, variants: Sequence[Choices], *, is_closed: bool
):
    await assert_look_the_same(cluster, variants, POLL_PAGES, is_closed=is_closed)


@pytest.mark.nightly
@every_state
async def test_no_page_of_any_section_depends_on_who_chose_what(
    cluster: EmailWorld, variants: Sequence[Choices], *, is_closed: bool
):
    await assert_look_the_same(cluster, variants, list_pages(), is_closed=is_closed)


async def assert_look_the_same(
    cluster: EmailWorld, variants: Sequence[Choices], pages: Sequence[Callback], *, is_closed: bool
) -> None:
    """Run the poll once with each variant, with a correction after the answers, and compare."""
    group_id = await connect_group(cluster, SILENT)
    await send_anonymous_poll(cluster)
    await advance_time(cluster, minutes=1)
    start = await cluster.take_snapshot()
    email_count = len(cluster.mail.received)
    outcomes = []
    for choices in variants:
        counters = cluster.telegram.data.counters  # the bot remembers which updates it has seen
        await cluster.restore_snapshot(start)
        cluster.telegram.data.counters = counters
        cluster.app.throttle._buckets.clear()
        del cluster.mail.received[email_count:]
        await answer(cluster, choices)
        assert len(await cluster.rows("SELECT * FROM poll_answers WHERE marks <> ''")) == len(
            choices
        )
        await press(cluster, SECOND_ORGANISER, ShowPoll(1))
        await cluster.presses(SECOND_ORGANISER, ru("record-edit"), "3")  # the deadline
        review = await cluster.says(SECOND_ORGANISER, "11 марта")
        await cluster.presses(SECOND_ORGANISER, ru("record-move-and-tell"))
        await advance_time(cluster, minutes=11)
        if is_closed:
            await advance_time(cluster, days=10)
        outcomes.append({"review": review} | await read_everything(cluster, group_id, pages))

    one, other = outcomes
    assert one.keys() == other.keys()
    for place in one:
        assert one[place] == other[place], place


async def test_staff_see_who_has_answered_and_everybody_the_final_totals(cluster: EmailWorld):
    await send_anonymous_poll(cluster)
    assert ru("poll-is-anonymous") in cluster.screen(FIRST)
    assert "Ваш ответ: В зале" in await cluster.presses(FIRST, "В зале")
    await answer(cluster, [[], [PARK], [PARK]])
    await press(cluster, SECOND_ORGANISER, ShowPoll(1))
    turnout = await cluster.presses(SECOND_ORGANISER, ru("poll-who-answered"))
    assert users.participant(3).short_name in turnout
    assert ru("poll-silent", count=1, names=users.participant(4).short_name) in turnout

    assert ru("poll-cannot-reopen") in await press(cluster, SECOND_ORGANISER, ClosePoll(1))
    assert "В парке — 2" in await cluster.presses(SECOND_ORGANISER, ru("poll-close"))

    assert "В парке — 2" in cluster.screen(SILENT)
    card = await press(cluster, FIRST, ShowPoll(1))
    assert f"{users.participant(1).short_name}: В зале" in card


async def test_staff_neither_enter_nor_file_an_answer(cluster: EmailWorld):
    await send_anonymous_poll(cluster)
    for effect in (TICK, REPLACE):
        refusal = await press_old(cluster, ORGANISER, AnswerPoll(1, 4, HALL, effect))
        assert ru("acting-for-nobody") in refusal
    await press(cluster, SECOND_ORGANISER, ShowCallList(1, "poll"))
    assert ru("call-list-how-to-enter") not in cluster.screen(SECOND_ORGANISER)

    await reply_to_newest(cluster, SILENT, "Нам всё равно")
    await cluster.presses(SILENT, ru("inbox-send"))
    assert "Нам всё равно" in await let_staff_hear(cluster)
    assert not [label for label in await cluster.all_labels(ORGANISER) if "В зале" in label]


async def test_colleague_replaces_the_whole_answer_and_only_knowingly(cluster: EmailWorld):
    group_id = await connect_group(cluster, COLLEAGUE)
    await send_anonymous_poll(cluster)
    await answer(cluster, [[HALL, CAFE]])
    refusal = ru("poll-answered-meanwhile")
    for key in (HALL, PARK):
        for effect in (TICK, UNTICK):
            assert refusal in await press_old(cluster, COLLEAGUE, AnswerPoll(1, 0, key, effect))
    assert await press_in_group(cluster, group_id, COLLEAGUE, "В зале") == refusal

    await advance_time(cluster, minutes=1)
    assert ru("poll-given-by-another") in cluster.screen(COLLEAGUE)
    assert "Ваш ответ: В зале\n" in await cluster.presses(COLLEAGUE, "В зале")
    assert "Ваш ответ: В зале; В парке\n" in await cluster.presses(COLLEAGUE, "В парке")

    card = await press(cluster, FIRST, ShowPoll(1))
    assert ru("poll-given-by-another") in card
    assert "Ваш ответ" not in card


async def test_emailed_link_answers_but_neither_shows_nor_probes_the_answer(cluster: EmailWorld):
    await send_anonymous_poll(cluster)
    page = await open_emailed_link(cluster)
    await page.presses("В зале")
    assert ru("poll-not-shown-by-link") in await page.presses("В кафе")
    assert page.chosen_options == []
    assert f'href="{PUBLIC_URL}/polls/1"' in page.html

    untick = await cluster.button_data(BY_EMAIL, AnswerPoll(1, 2, HALL, UNTICK))
    response = await page.client.post(page.url, data={"data": untick})
    assert ru("press-outdated") in page._load(response)

    browser = await telegram_user_browser(cluster, BY_EMAIL)
    await browser.opens("/polls/1")
    assert browser.chosen_options == ["В зале", "В кафе"]


async def test_options_are_fixed_by_an_answer_even_for_an_edit_begun_before(cluster: EmailWorld):
    await send_anonymous_poll(cluster)
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-poll_options"))
    await cluster.says(ORGANISER, "В зале\nВ парке")
    await answer(cluster, [[], [], [CAFE]])

    shown = await cluster.presses(ORGANISER, ru("record-save"))

    assert "уже нельзя" in shown + cluster.alert(ORGANISER)
    assert "Ваш ответ: В кафе" in await press(cluster, THIRD, ShowPoll(1))


async def test_answered_poll_with_names_cannot_become_anonymous(cluster: EmailWorld):
    await send_poll(cluster)
    await answer(cluster, [[HALL]])
    await press(cluster, ORGANISER, EditRecord(1, "poll"))
    assert ru("label-poll_anonymity") not in cluster.unfolded(ORGANISER)


async def test_names_are_never_shown_again_and_a_closed_poll_stays_closed(cluster: EmailWorld):
    await send_poll(cluster)
    await edit_poll(cluster, ru("label-poll_anonymity"), ru("poll-anonymity-anonymous"))
    await cluster.presses(ORGANISER, ru("record-edit"))
    assert ru("label-poll_anonymity") not in cluster.unfolded(ORGANISER)
    await cluster.presses(ORGANISER, ru("label-poll_until"))
    await cluster.says(ORGANISER, "20 марта")

    await advance_time(cluster, days=9)
    await cluster.presses_under(ORGANISER, "20 марта", ru("record-move-and-tell"))  # begun earlier

    assert ru("poll-state-closed") in await press(cluster, FIRST, ShowPoll(1))


async def assert_no_totals_after_closing(world: EmailWorld) -> None:
    warning = await press(world, SECOND_ORGANISER, ClosePoll(1))
    assert ru("poll-would-have-no-totals") in warning
    await world.presses(SECOND_ORGANISER, ru("poll-close-without-totals"))
    await advance_time(world, minutes=1)
    for person in (SECOND_ORGANISER, SILENT):
        assert ru("poll-too-few-answers") in await press(world, person, ShowPoll(1))
    assert ru("poll-too-few-answers") in email_text(world.mail.emails_to(ANNA_EMAIL)[-1])


async def test_two_answers_of_one_person_count_once_towards_the_totals(cluster: EmailWorld):
    group_id = await connect_group(cluster, SILENT)
    await add_representative(cluster, 4, THIRD)
    await send_anonymous_poll(cluster)
    for person, organisation_id in ((FIRST, 1), (THIRD, 3), (THIRD, 4)):
        await press_old(cluster, person, AnswerPoll(1, organisation_id, HALL, TICK))
    await assert_no_totals_after_closing(cluster)
    await advance_time(cluster, minutes=11)
    assert ru("poll-too-few-answers") in str(list_posts(cluster, group_id))


async def test_somebody_who_was_an_organiser_meanwhile_does_not_count(cluster: EmailWorld):
    await send_anonymous_poll(cluster)
    await add_organiser(cluster, THIRD)
    await advance_time(cluster, minutes=1)
    await remove_organiser(cluster, THIRD)
    await advance_time(cluster, minutes=1)
    for person in (FIRST, THIRD, SILENT):
        await press_old(cluster, person, AnswerPoll(1, 0, HALL, TICK))
    await assert_no_totals_after_closing(cluster)


async def test_totals_are_settled_at_the_close(cluster: EmailWorld):
    await add_organiser(cluster, THIRD)
    await remove_organiser(cluster, THIRD)  # before the poll, which is no obstacle
    await advance_time(cluster, minutes=1)
    await send_anonymous_poll(cluster)
    await answer(cluster, [[HALL], [PARK], [PARK]])
    await advance_time(cluster, days=9)

    await add_organiser(cluster, FIRST)
    await cluster.execute("DELETE FROM responses")  # as a merge takes away who answered

    assert "В парке — 2" in await press(cluster, ORGANISER, ShowPoll(1))
    assert ru("record-edit") not in await cluster.all_labels(ORGANISER)


async def test_review_warns_if_too_few_people_are_asked(cluster: EmailWorld):
    warning = ru("poll-can-have-no-totals")
    await add_organiser(cluster, SILENT)
    await write_poll(cluster, POLL, "poll-kind-opinion")
    assert warning not in await cluster.presses(ORGANISER, ru("poll-anonymity-anonymous"))
    await cluster.presses(ORGANISER, ru("form-cancel"))

    await add_organiser(cluster, THIRD)
    await write_poll(cluster, POLL, "poll-kind-opinion")
    assert warning in await cluster.presses(ORGANISER, ru("poll-anonymity-anonymous"))


async def test_reply_in_words_goes_only_after_a_warning(cluster: EmailWorld):
    await send_poll(cluster, "Вы довольны?\nДа\nНет", is_anonymous=True)
    assert ru("poll-reply-is-by-name") in await reply_to_newest(cluster, SILENT, "Нет, совсем")
    assert "Нет, совсем" not in await let_staff_hear(cluster)
    assert "Ваш ответ: Нет" in await cluster.presses(SILENT, "Нет")


async def test_a_plain_message_gets_the_warning_while_the_answer_is_awaited(cluster: EmailWorld):
    await call_meeting(cluster)
    await cluster.presses(SILENT, ru("rsvp-coming"))  # so the offer also mentions the meeting
    await send_poll(cluster, "Вы довольны?\nДа\nНет", is_anonymous=True)
    offer = await cluster.says(SILENT, "Нет")
    assert "Вы довольны" in offer
    assert ru("poll-reply-is-by-name") in offer


async def test_email_warns_against_a_reply_and_so_does_the_receipt(
    tmp_path: Path, inbox: ImapInbox
):
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        await add_voters(world, 2)
        await link_email(world, BY_EMAIL)
        await send_anonymous_poll(world)
        await inbox.deliver(make_reply(world.mail.emails_to(ANNA_EMAIL)[0], "Нет"))
        await poll_inbox(world)
        notice, receipt = map(email_text, world.mail.emails_to(ANNA_EMAIL))
    assert has_text(notice, "poll-email-reply-is-by-name")
    assert has_text(receipt, "poll-reply-is-by-name")


async def test_somebody_with_two_organisations_is_warned_before_replacing(cluster: EmailWorld):
    await add_representative(cluster, 3, COLLEAGUE)
    await send_anonymous_poll(cluster)
    await answer(cluster, [[HALL]])
    assert ru("poll-given-by-another") in await press(cluster, COLLEAGUE, ShowPollFor(1, 1))
