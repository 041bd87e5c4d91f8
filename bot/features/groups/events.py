"""Answers what happens in a group or channel. No post ever turns into a personal screen."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any

from bot.features.announcements.callbacks import Acknowledge
from bot.features.assembly.callbacks import AnswerPoll, RecordRsvp
from bot.features.assembly.models import ASSEMBLY_ID
from bot.features.assembly.polls import services as poll_services
from bot.features.assembly.polls.rules import takes_several
from bot.features.assembly.polls.views import marks_text
from bot.features.groups import posts, services
from bot.features.groups.models import (
    ChatMembership,
    ChatProblem,
    ChatUpgrade,
    GroupChat,
    GroupCommand,
    GroupEvent,
    GroupPress,
)
from bot.framework.acting import FIELD, ActingFor, resolve
from bot.framework.app_context import AppContext
from bot.framework.callbacks import Callback
from bot.framework.i18n import refusal_text
from bot.framework.policies import authorise_callback, object_ids
from bot.framework.records import access
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Screen, Text, screen
from bot.lib.refusal import Refusal


def is_own(app: AppContext, command: GroupCommand) -> bool:
    """Return whether a command is meant for this bot; a group may have several."""
    is_for_us = command.bot_username.lower() in {"", app.identity.username.lower()}
    return is_for_us and command.name in app.routes


def handle(request: Request, telegram_id: int, event: GroupEvent) -> Screen | None:
    """Return the message that answers a command, the pop-up for a press, or else None.

    A press that must go on in the private chat gets a screen with only the button to there.
    """
    chat = request.store.group_chats.find_by_telegram_id(telegram_id)
    anybody = Context(request.now, request.store, request.app)
    match event:
        case GroupPress():
            return _answer_press(request, chat, event)
        case GroupCommand():
            reply = _answer_command(anybody, telegram_id, chat, event)
            return replace(reply, language=request.app.default_language)
        case ChatUpgrade(new_chat_id=new_chat_id) if chat:
            request.store.group_chats.move(chat.id, new_chat_id, request.now)
            services.catch_up(anybody, chat.id)
        case ChatMembership(can_post=False) if chat:
            services.set_problem(anybody, chat.id, ChatProblem.REMOVED)
        case ChatMembership(can_post=True) if chat and chat.problem is ChatProblem.REMOVED:
            if request.actor.is_organiser:
                services.set_connected(request, chat, is_connected=True)
        case ChatMembership(is_channel=True, can_post=True) if chat is None:
            if request.actor.is_organiser:  # Telegram passes no code to a channel
                services.connect(request, telegram_id, event.title, ASSEMBLY_ID)
    return None


def _answer_command(
    context: Context, telegram_id: int, chat: GroupChat | None, command: GroupCommand
) -> Screen:
    if not command.code:
        key = "group-only-private" if chat and chat.is_connected else "group-greeting"
        link = Button(Text("group-open-private"), url=context.app.identity.link)
        return screen(Text.of(key, cluster=context.app.cluster_name), buttons=[link])
    try:
        body_id = services.claim_code(context, command.code, telegram_id)
        if not command.is_by_admin:
            key = "group-try-again" if command.is_by_admin is None else "group-not-admin"
            return screen(Text(key))
        chat = services.connect(context, telegram_id, command.title, body_id, command.topic_id)
    except Refusal as refusal:
        return screen(refusal_text(refusal))
    services.use_code(context, command.code)
    return screen(Text("group-connected"), services.describe_purpose(context, chat))


def _run(request: Request, callback: Callback) -> None:
    """Do what the button does in the private chat, and drop the screen that it would show."""
    request.app.routes[type(callback)].handler(request, callback)


def _answer_rsvp(request: Request, callback: RecordRsvp, own: ActingFor) -> Text:
    _run(request, callback)
    return Text.of("group-answer-saved", name=own.name, answer=Text(f"rsvp-{callback.answer}"))


def _answer_poll(request: Request, callback: AnswerPoll, own: ActingFor) -> Text:
    """The shared buttons show no ticks, so a second press takes one of several marks back."""
    poll = access.load(request, Subject("poll", callback.poll_id))
    is_marked = callback.option in poll_services.list_marks(request, poll, own.organisation_id)
    _run(request, replace(callback, is_ticked=int(not (is_marked and takes_several(poll)))))
    marks = poll_services.list_marks(request, poll, own.organisation_id)
    key = "group-answer-saved" if marks else "group-answer-removed"
    return Text.of(key, name=own.name, answer=marks_text(poll, marks))


def _acknowledge(request: Request, callback: Acknowledge, own: ActingFor) -> Text:
    _run(request, callback)
    return Text.of("announcement-noted", name=own.name)


_ACTIONS: Mapping[type[Callback], Callable[[Request, Any, ActingFor], Text]] = {
    RecordRsvp: _answer_rsvp,
    AnswerPoll: _answer_poll,
    Acknowledge: _acknowledge,
}
"""The only buttons that act in a group. Each returns its pop-up."""


def _answer_press(request: Request, chat: GroupChat | None, press: GroupPress) -> Screen:
    callback = request.app.renderer.codec.find(press.data)
    is_lost = press.shown_at and request.store.held_messages.is_in_lost_period(press.shown_at)
    if chat is None or callback is None or type(callback) not in _ACTIONS or is_lost:
        return Screen((), alert=Text("group-button-expired"))
    with suppress(Refusal):
        authorise_callback(request, callback)
        try:
            with request.savepoint():
                if own := _find_own(request, callback):
                    own_press = replace(callback, **{FIELD: own.organisation_id})
                    return Screen((), alert=_ACTIONS[type(callback)](request, own_press, own))
        except Refusal as refusal:
            return Screen((), alert=refusal_text(refusal))
    [subject] = (Subject(*each) for each in object_ids(callback).items())
    link = request.app.start_link(posts.start_code(subject))
    return screen(buttons=[Button(Text("group-open"), url=link)])


def _find_own(request: Request, callback: Callback) -> ActingFor | None:
    """Return the user's only organisation that is asked; None if they must choose.

    Raises:
        Refusal: If they can answer for none, or nobody can answer any more.
    """
    list_acting = request.app.routes[type(callback)].list_acting
    return resolve(list_acting(request, callback) if list_acting else [], chosen_id=0)
