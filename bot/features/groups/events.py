"""Answers what happens in a group or channel. No post ever turns into a personal screen."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from bot.features.announcements.callbacks import Acknowledge
from bot.features.assembly.models import ASSEMBLY_ID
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
from bot.features.meetings.attendance.callbacks import RecordRsvp
from bot.features.meetings.attendance.labels import RSVP_LABELS
from bot.features.polls import services as poll_services
from bot.features.polls.callbacks import TICK, UNTICK, AnswerPoll
from bot.features.polls.rules import takes_several
from bot.features.polls.wording import marks_text
from bot.framework.acting import FIELD, ActingFor, resolve
from bot.framework.app_context import AppContext
from bot.framework.callbacks import Callback
from bot.framework.i18n import refusal_text
from bot.framework.policies import authorise_callback, object_ids
from bot.framework.records import access
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Screen, Text, screen
from bot.framework.stamps import acting_as_shown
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
    # A context has no actor, so nothing that is built from it can be personal.
    context = Context(request.now, request.store, request.app)
    match event:
        case GroupPress():
            return _answer_press(request, chat, event)
        case GroupCommand():
            reply = _answer_command(context, telegram_id, chat, event)
            return replace(reply, language=request.app.default_language)
        case ChatUpgrade(new_chat_id=new_chat_id) if chat:
            request.store.group_chats.move(chat.id, new_chat_id, request.now)
            services.catch_up(context, chat.id)
        case ChatMembership(can_post=False) if chat:
            services.set_problem(context, chat.id, ChatProblem.REMOVED)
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
    """Connect the chat if the command has a code, and otherwise point to the private chat."""
    if not command.code:
        if command.is_reply:
            key = "group-reply-in-private"
        elif chat and chat.is_connected:
            key = "group-only-private"
        else:
            key = "group-greeting"
        link = Button(Text("group-open-private"), url=context.app.identity.link)
        return screen(Text.of(key, cluster=context.app.cluster_name), buttons=[link])
    try:
        body_id = services.claim_code(context, command.code, telegram_id)
        if command.is_by_other_chat:
            return screen(Text("group-sent-as-channel"))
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


def _answer_rsvp(request: Request, callback: RecordRsvp, acting_for: ActingFor) -> Text:
    _run(request, callback)
    return Text.of("group-answer-saved", name=acting_for.name, answer=RSVP_LABELS[callback.answer])


def _answer_poll(request: Request, callback: AnswerPoll, acting_for: ActingFor) -> Text:
    """Mark an option or, in a poll that takes several marks, take an existing mark back.

    Shared buttons cannot show an organisation's ticks, so the same button has to do both. Nor
    can they say that a colleague has answered an anonymous poll, so they never replace that answer.
    """
    poll = access.load(request, Subject("poll", callback.poll_id))
    old_marks = poll_services.list_marks(request, poll, acting_for.organisation_id)
    takes_mark_back = callback.option in old_marks and takes_several(poll)
    _run(request, replace(callback, effect=UNTICK if takes_mark_back else TICK))

    marks = poll_services.list_marks(request, poll, acting_for.organisation_id)
    key = "group-answer-saved" if marks else "group-answer-removed"
    return Text.of(key, name=acting_for.name, answer=marks_text(poll, marks))


def _acknowledge(request: Request, callback: Acknowledge, acting_for: ActingFor) -> Text:
    _run(request, callback)
    return Text.of("announcement-noted", name=acting_for.name)


_ACTIONS: Mapping[type[Callback], Callable[[Request, Any, ActingFor], Text]] = {
    RecordRsvp: _answer_rsvp,
    AnswerPoll: _answer_poll,
    Acknowledge: _acknowledge,
}
"""The only buttons that act in a group. Each returns its pop-up."""


def _answer_press(request: Request, chat: GroupChat | None, press: GroupPress) -> Screen:
    """Act for the user's only organisation, or else lead them to the private chat."""
    callback = request.app.renderer.codec.find(press.data)
    # After a restore from a backup, the ids in a button may belong to other records.
    is_lost = press.shown_at and request.store.held_messages.is_in_lost_period(press.shown_at)
    if chat is None or callback is None or type(callback) not in _ACTIONS or is_lost:
        return _pop_up(Text("group-button-expired"))

    try:
        authorise_callback(request, callback)
    except Refusal:
        return _link_to_private_chat(request, callback)

    try:
        with acting_as_shown(request, callback, press.data):
            acting_for = _find_only_organisation(request, callback)
            if acting_for:
                action = _ACTIONS[type(callback)]
                resolved_callback = replace(callback, **{FIELD: acting_for.organisation_id})
                return _pop_up(action(request, resolved_callback, acting_for))
    except Refusal as refusal:
        return _pop_up(refusal_text(refusal))
    return _link_to_private_chat(request, callback)


def _pop_up(text: Text) -> Screen:
    return Screen((), alert=text)


def _link_to_private_chat(request: Request, callback: Callback) -> Screen:
    """Return a screen with only the button that opens the callback's record."""
    [(record_type, record_id)] = object_ids(callback).items()
    link = request.app.start_link(posts.start_code(Subject(record_type, record_id)))
    return screen(buttons=[Button(Text("group-open"), url=link)])


def _find_only_organisation(request: Request, callback: Callback) -> ActingFor | None:
    """Return the user's only organisation that is asked; None if they must choose.

    Raises:
        Refusal: If they can answer for none, or nobody can answer any more.
    """
    list_acting = request.app.routes[type(callback)].list_acting
    candidates = list_acting(request, callback) if list_acting else []
    return resolve(candidates, chosen_id=0)
