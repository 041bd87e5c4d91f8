"""Tries every route with an emailed link, which only the routes listed here may accept."""

from __future__ import annotations

from enum import StrEnum
from itertools import count
from pathlib import Path

from bot.channels.web import urls
from bot.framework.callbacks import Callback
from bot.framework.email_links import NO_SUBJECT, subject_of
from bot.framework.feature import Command
from bot.framework.records.models import Subject
from bot.framework.request import Sender
from bot.lib.address import email_address
from bot.runtime.inbound.events import (
    ButtonPress,
    FormPost,
    InboundEvent,
    IncomingUpdate,
    TextMessage,
)
from bot.runtime.link_tokens import LINK_PATH
from storage.store import Store
from tests.support import users
from tests.support.crawl.roles import DRAFT_NOTE
from tests.support.labels import ru
from tests.support.plugins import collect, collect_items
from tests.support.steps import absentee, meetings, polls
from tests.support.steps.announcements import send_announcement
from tests.support.steps.emails import ANNA_EMAIL, link_email
from tests.support.steps.people import add_colleague
from tests.support.web_client import PUBLIC_URL, FakeMailer, WebSite
from tests.support.world import World, make_settings

OPEN_TO_LINKS = {
    *("ShowAnnouncement", "Acknowledge", "GetStoredFile", "GetGeneratedFile"),
    *("ShowMeeting", "ShowAgenda", "RecordRsvp", "RecordGuestRsvp", "ShowActionItem"),
    *("ShowMinutes", "ShowMinutesFiles", "GetMinutesFile", "GetMinutesScan", "GetStoredMinutes"),
    *("ShowBallot", "ShowBallotDetails", "ShowBallotVotes", "ShowAbsenteeVote"),
    *("ShowResolutions", "CompareLegalForms", "ShowComparedForm"),
    *("ShowPoll", "ShowPollFor", "ShowPollAnswers", "AnswerPoll"),
    "ShowInboxAnswer",
    *collect_items("crawl", "OPEN_TO_LINKS"),
}
PHONE = "000-77-77"
"""Like DRAFT_NOTE, it is shown only with a session."""

_TEXT_FIELDS = {"record_type": "announcement", "builder": "meeting.calendar"}
_update_ids = count(10**6)


async def assert_links_reach_only_their_subject(folder: Path) -> None:
    """The link belongs to an organiser who also represents a member."""
    settings = make_settings(folder, public_url=PUBLIC_URL)
    world = await World.open(settings, flood_clock=count(step=60).__next__, mail=FakeMailer())
    try:
        await _populate(world)
        routes = world.app.context.features.routes
        declared = {route.trigger for route in routes if route.allows_email_link}
        assert {getattr(trigger, "__name__", trigger) for trigger in declared} == OPEN_TO_LINKS
        samples = [_sample(route.trigger) for route in routes if not isinstance(route.trigger, str)]
        await _check_refusals(world, samples)
        await _check_pages(world, samples)
    finally:
        await world.close()


async def _populate(world: World) -> None:
    users.add_accounts(world.telegram)
    await meetings.set_up_members(world)
    await add_colleague(world, users.participant(meetings.MANUFACTURER), person=users.ORGANISER)
    await link_email(world, users.ORGANISER, is_only_channel=False)
    await world.execute(f"UPDATE listings SET phone = '+7 383 {PHONE}'")
    await meetings.call_meeting(world)
    await absentee.send_vote(world)
    await polls.send_poll(world)
    await world.execute(f"UPDATE agenda_items SET spoke = '{DRAFT_NOTE}'")
    await send_announcement(world)
    for add_records in collect("crawl", "add_linked_records"):
        await add_records(world)


def _sample(callback_type: type[Callback]) -> Callback:
    """Return the button for the first object of each type."""

    def value(name: str, hint: object) -> object:
        if hint is int:
            return 1
        if isinstance(hint, type) and issubclass(hint, StrEnum):
            return next(iter(hint))
        return _TEXT_FIELDS.get(name, "for")

    return callback_type(*(value(*field) for field in callback_type.FIELD_TYPES.items()))


async def _check_refusals(world: World, samples: list[Callback]) -> None:
    app, meeting = world.app.context, Subject("meeting", 1)
    attempts: list[tuple[Subject, InboundEvent]] = [
        *((meeting, Command(name)) for name in app.routes if isinstance(name, str)),
        *(
            (meeting, FormPost(name, subject, 0, {}, {}, (), saves_only=False))
            for name in app.forms
            for subject in (0, 1)
        ),
        (meeting, TextMessage(ru("rsvp-coming"))),
    ]
    for callback in samples:
        own = subject_of(callback)
        subjects = {NO_SUBJECT, Subject(own.type, 2), Subject("organisation", 1)}
        if type(callback).__name__ not in OPEN_TO_LINKS:
            subjects |= {own, meeting}
        press = ButtonPress(app.renderer.codec.encode(callback), "")
        attempts += [(subject, press) for subject in subjects]
    before, replies = await _list_effects(world), set()
    for subject, event in attempts:
        sender = Sender(email_address(ANNA_EMAIL), "", link_subject=subject)
        update = IncomingUpdate(next(_update_ids), 1, sender, event, is_from_web=True)
        reply = await world.app.update_receiver._dispatcher.handle(update)
        assert reply, (subject, event)
        assert reply.refused, (subject, event)
        assert not reply.rendered.blocks, (subject, event)
        assert not reply.rendered.actions, (subject, event)
        replies.add(reply.rendered.alert)
    assert len(replies) == 1, "the refusal says nothing about the object"
    assert await _list_effects(world) == before


async def _list_effects(world: World) -> list[object]:
    return [await world.rows(f"SELECT * FROM {name}") for name in ("journal", "outbox", "drafts")]


async def _check_pages(world: World, samples: list[Callback]) -> None:
    """Open each route's address under the link of its own subject."""
    codec, browser = world.app.context.renderer.codec, WebSite(world).new_client()

    def sign(store: Store) -> list[str]:
        person = store.people.find_by_address(email_address(ANNA_EMAIL))
        recipient = store.emails.find_recipient(person.id)
        return [world.app.link_tokens.create(store, recipient, subject_of(c)) for c in samples]

    before, pages = await _list_effects(world), []
    for callback, token in zip(samples, await world.app.database.read(sign), strict=True):
        path = LINK_PATH + token + urls.to_path(codec, codec.encode(callback))
        response = await browser.client.get(path)
        assert response.status_code in {200, 404}, callback
        assert PHONE not in response.text, callback
        assert DRAFT_NOTE not in response.text, callback
        assert "<nav" not in response.text, callback
        assert not browser.client.cookies, callback
        pages.append(response.text)
    for title in (
        meetings.TITLE,
        absentee.QUESTION,
        polls.PLACES.splitlines()[0],
        *collect_items("crawl", "LINKED_TITLES"),
    ):
        assert any(title in page for page in pages)
    assert await _list_effects(world) == before
