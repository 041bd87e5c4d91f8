"""Routes events to handlers, checks permissions and turns refusals into screens."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import replace
from functools import partial

from bot.core.inbound.events import (
    Edited,
    Incoming,
    InGroup,
    Mailed,
    Pressed,
    SentFile,
    SharedContact,
    Typed,
    Unreadable,
)
from bot.core.inbound.form_input import (
    answered_elsewhere,
    at_its_question,
    into_form,
    is_known_to,
    unasked,
    with_first_words_ahead,
)
from bot.people.onboarding.views import before_writing
from bot.people.staff.rules import code_in
from bot.refusal import Refusal
from bot.ui.app_context import AppContext
from bot.ui.callbacks import Callback, UnknownCallbackError
from bot.ui.feature import ChatMembership, Command, Handler, Quoted, Route
from bot.ui.forms import engine as forms
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import show_step
from bot.ui.i18n import refused
from bot.ui.permissions import Role, has_part, is_allowed
from bot.ui.request import Request
from bot.ui.screen import Button, Screen, Text, screen

ALERT_LIMIT = 200
"""Telegram's limit for the pop-up that answers a button press."""


class Router:
    """Finds the handler for an event and calls it if the user has permission."""

    def __init__(self, app_context: AppContext) -> None:
        self._house = app_context

    def answered(
        self, request: Request, incoming: Incoming, draft: Draft | None, *, is_new: bool
    ) -> Screen | None:
        """Run the handler for an update and return its screen, or None for no reply.

        `draft` is the open form that a message may answer. If `is_new` is False, as for a duplicate
        update, the action is not performed and only the current state is shown. A Refusal rolls
        back the handler's changes and is returned as a screen.
        """
        match incoming.said:
            case Pressed(shown_at=at) if at and request.store.restoration.has_lost(at):
                return self._out_of_date(request)
            case Pressed(data=data):
                return self._press(request, data, is_new=is_new)
            case ChatMembership() as placed:
                for handler in self._house.features.on_chat_membership if is_new else ():
                    handler(request, placed)
                return None
            case Mailed():
                return self._taken(request, incoming.said) if is_new else None
            case InGroup(bot=bot):
                return _only_private(request) if self._is_for_us(bot) else None
        if isinstance(incoming.said, Command):
            answer: Screen | None = self._command(request, incoming.said, is_new=is_new)
        else:
            answer = self._loose(request, incoming.said, draft, is_new=is_new)
        return self._without_keys(request, answer, draft, incoming)

    def _press(self, request: Request, data: str, *, is_new: bool) -> Screen:
        try:
            callback = self._house.renderer.codec.decode(data)
        except UnknownCallbackError:
            return self._out_of_date(request)
        route = self._house.routes[type(callback)]
        if not may_press(request, route, callback):
            return self._out_of_date(request)
        answer = self._routed(request, route, callback, is_new=is_new)
        renews = route.edit_in_place and not answer.send_as_new
        return replace(
            answer,
            edit_in_place=renews or answer.edit_in_place,
            remove_buttons=route.remove_buttons,
        )

    def _routed(
        self, request: Request, route: Route, callback: Callback, *, is_new: bool
    ) -> Screen:
        if not is_new:
            return self._shown(request, route.shows, callback)
        try:
            with request.store.undoable():
                return route.handler(request, callback)
        except Refusal as refusal:
            request.receipts.clear()
            return self._refused_press(request, route, callback, refusal)

    def shown_again(self, request: Request, data: str) -> Screen | None:
        """Return the current screen for encoded callback data, without performing its action.

        Returns None if the callback is unknown, not permitted for this user, or refused.
        """
        try:
            callback = self._house.renderer.codec.decode(data)
            route = self._house.routes[type(callback)]
            return route.shows(request, callback) if may_press(request, route, callback) else None
        except (UnknownCallbackError, Refusal):
            return None

    def _refused_press(
        self, request: Request, route: Route, callback: Callback, refusal: Refusal
    ) -> Screen:
        sentence = refused(refusal)
        is_short = len(self._house.renderer.texts.plain(sentence, request.language)) <= ALERT_LIMIT
        if route.refresh is None:
            return (
                Screen((), alert=sentence, refused=True)
                if is_short
                else Screen((sentence,), send_as_new=True, refused=True)
            )
        fresh = self._shown(request, route.refresh, callback)
        if is_short:
            return replace(fresh, alert=sentence, refused=True)
        return replace(fresh, paragraphs=(sentence, *fresh.paragraphs), refused=True)

    def _shown(self, request: Request, shows: Handler, callback: Callback) -> Screen:
        try:
            return shows(request, callback)
        except Refusal:
            return self._house.home(request, None)

    def _out_of_date(self, request: Request) -> Screen:
        home = self._house.home(request, None)
        return replace(home, alert=Text("press-out-of-date"), refused=True)

    def _is_for_us(self, bot: str) -> bool:
        return not bot or bot.lower() == self._house.identity.username.lower()

    def _command(self, request: Request, command: Command, *, is_new: bool) -> Screen:
        if is_new and request.actor.person_id is not None:
            request.store.drafts.leave_all(request.actor.id)
        route = self._house.routes.get(command.name)
        if route is None or not is_allowed(request.actor, route.permission):
            return self._home_after(request, Text("command-unknown"))
        try:
            with request.store.undoable():
                return (route.handler if is_new else route.shows)(request, command)
        except Refusal as refusal:
            return self._home_after(request, refused(refusal))

    def _home_after(self, request: Request, sentence: Text) -> Screen:
        """Show a message above the menu. An unregistered user gets only the greeting."""
        home = self._house.home(request, None)
        if request.actor.person_id is None:
            return home
        return replace(home, paragraphs=(sentence, *home.paragraphs))

    def _loose(
        self, request: Request, said: object, draft: Draft | None, *, is_new: bool
    ) -> Screen | None:
        """Try the reply handlers, then the open form, then treat it as a free message."""
        if is_new and (taken := self._taken(request, said)) is not None:
            return taken
        if draft is None or (isinstance(said, Edited) and not is_known_to(draft, said)):
            return self._unexpected(request, said, draft, is_new=is_new)
        route = self._house.forms.get(draft.form)
        if route is None or not is_allowed(request.actor, route.permission):
            request.store.drafts.drop(request.actor.id, draft)
            return self._house.home(request, None)
        if not is_new:
            return show_step(request, draft)
        try:
            step, draft = draft.step, at_its_question(request, said, route.form, draft)
            with request.store.undoable():
                answer = into_form(request, said, route.form, draft)
            return _with_correction(answer) if draft.step != step else answer
        except Refusal as refusal:
            request.receipts.clear()
            return show_step(request, draft, refusal=refusal)

    def _unexpected(
        self, request: Request, said: object, draft: Draft | None, *, is_new: bool
    ) -> Screen | None:
        if is_new and isinstance(said, Typed | SentFile) and said.asked:
            return answered_elsewhere(said)
        if isinstance(said, Typed) and (code := code_in(said.text)):
            return self._command(request, Command("start", code), is_new=is_new)
        claimed = self._claimed(request, said) if is_new else None
        if claimed or isinstance(said, Edited):
            return _aside(claimed, said, is_amid_form=draft is not None)
        if not is_new:
            return self._house.home(request, None)
        if request.actor.person_id is None:
            return before_writing(self._house, request.actor.address.channel, request.language)
        key = "not-understood-file" if isinstance(said, SentFile | Unreadable) else "not-understood"
        return self._home_after(request, Text(key))

    def _claimed(self, request: Request, said: object) -> Screen | None:
        message = unasked(said)
        if message is None or request.actor.person_id is None:
            return None
        handlers = self._house.features.message_handlers
        return _first(request, [partial(handler, request, message) for handler in handlers])

    def _taken(self, request: Request, said: object) -> Screen | None:
        message = unasked(said)
        replied_to = said.replied_to if isinstance(said, Typed | Mailed) else None
        if message is None or replied_to is None or request.actor.person_id is None:
            return None
        callbacks = tuple(self._known(replied_to.buttons))
        quoted = Quoted(replied_to.message_id, replied_to.text, callbacks)
        handlers = self._house.features.reply_handlers
        return _first(request, [partial(handler, request, message, quoted) for handler in handlers])

    def _known(self, buttons: Iterable[str]) -> Iterable[Callback]:
        for data in buttons:
            with suppress(UnknownCallbackError):
                yield self._house.renderer.codec.decode(data)

    def _without_keys(
        self, request: Request, answer: Screen | None, draft: Draft | None, incoming: Incoming
    ) -> Screen | None:
        """Remove the "share contact" keyboard once the form has left that question."""
        if answer is None or draft is None or answer.keys or answer.closing:
            return answer
        if draft.form not in self._house.forms:
            return answer
        question = forms.question_at(self._house.forms[draft.form].form, draft)
        if question is None or question.takes is not forms.Takes.CONTACT:
            return answer
        now_open = request.store.drafts.find_open(request.actor.id)
        if now_open is not None and (now_open.form, now_open.step) == (draft.form, draft.step):
            return answer
        is_taken = isinstance(incoming.said, SharedContact | Typed) and not answer.refused
        if is_taken:
            return replace(answer, closing=Text("form-contact-taken"))
        return with_first_words_ahead(answer)


def _aside(answer: Screen | None, said: object, *, is_amid_form: bool) -> Screen | None:
    """Leave an open question or confirmation its buttons. Album files share one reply."""
    is_aside = is_amid_form or isinstance(said, Typed)
    return replace(answer, send_as_new=True) if answer and is_aside else answer


def _first(request: Request, answers: Iterable[Callable[[], Screen | None]]) -> Screen | None:
    """Return the first screen that a handler gives; a Refusal counts as a screen."""
    try:
        with request.store.undoable():
            return next((answer for say in answers if (answer := say())), None)
    except Refusal as refusal:
        request.receipts.clear()
        return Screen((refused(refusal),), refused=True)


def _with_correction(answer: Screen) -> Screen:
    """Prepend a note that the edit of an earlier answer was accepted, if it was."""
    said = () if answer.refused else (Text("form-corrected"),)
    return replace(answer, paragraphs=(*said, *answer.paragraphs))


def _only_private(request: Request) -> Screen:
    link = Button(Text("group-open-private"), url=request.app.identity.link)
    return screen(Text("group-only-private"), buttons=[[link]])


def may_press(request: Request, route: Route, callback: Callback) -> bool:
    """Return whether the user has the route's permission.

    If the callback has a `meeting_id`, the user's role in that meeting counts too.
    """
    meeting_id = getattr(callback, "meeting_id", 0)
    return is_allowed(request.actor, route.permission, meeting_id=meeting_id)


def offered(request: Request, answer: Screen) -> Screen:
    """Return the screen without the buttons for channels that are not configured.

    For a user with only some of the organisers' rights, such as a secretary, buttons that they have
    no permission to press are removed too.
    """
    is_helper = Role.ORGANISER not in request.actor.roles and has_part(request.actor)

    def is_offered(callback: Callback | None) -> bool:
        if callback is None:
            return True
        route = request.app.routes[type(callback)]
        has_door = not route.door or route.door in request.app.channels
        return has_door and (not is_helper or may_press(request, route, callback))

    rows = (tuple(b for b in row if is_offered(b.callback)) for row in answer.buttons)
    return replace(answer, buttons=tuple(row for row in rows if row))
