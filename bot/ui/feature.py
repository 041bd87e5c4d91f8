"""What each story offers to the house: routes, forms, entries of the menu and the desk."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, fields
from datetime import datetime
from itertools import chain
from typing import TYPE_CHECKING, Any

from bot.ui.callbacks import Callback
from bot.ui.forms.engine import Draft, Form
from bot.ui.i18n import Language
from bot.ui.parsing.rich_text import RichText
from bot.ui.pending_responses import Awaits, Matter
from bot.ui.permissions import Actor, Permission, Role, is_allowed
from bot.ui.request import Context, ForwardedFrom, JobContext, Request
from bot.ui.screen import Button, Screen, Text

if TYPE_CHECKING:
    from bot.reports.spreadsheet_writer import Table  # papers stand beside the words

Handler = Callable[[Request, Any], Screen]
JobHandler = Callable[[JobContext], None]
Submit = Callable[[Request, Draft], Screen]
Fresh = Callable[[Request, int], Screen]
Check = Callable[[Request, Draft, str], Screen | None]
BeforeSend = Callable[[Context, int, str], bool | Screen]
"""Whether a message to a person (their row) about something still holds.

A Screen says it in other words, where those that were planned are not true any more.
"""

DigestBuilder = Callable[[Context, int, Sequence[str]], Screen]
"""Says in one message to a person what several would have said, each about something."""


def always_send(_context: Context, _person_id: int, _key: str) -> bool:
    """Say of a kind of messages that it holds whenever it arrives: it tells what has happened."""
    return True


def id_from_key(about: str) -> int:
    """Return the id with which the subject of a message begins: of "5:2" that is 5."""
    return int(about.partition(":")[0])


@dataclass(frozen=True)
class Command:
    """A command of the chat and what followed it ("/start CODE")."""

    name: str
    payload: str = ""


@dataclass(frozen=True)
class ChatMembership:
    """The bot's rights in a group or a channel have changed; `kind` is "group" or "channel"."""

    chat_id: int
    title: str
    kind: str
    can_post: bool


ChatMembershipHandler = Callable[[Request, ChatMembership], None]


@dataclass(frozen=True)
class FreeMessage:
    """A message that answers no open question: a new one, or an earlier one that was changed.

    `album` names the album of which it is a part, `file_name` its file. What came by letter has
    that letter's name and subject; what was forwarded has its `speaker`. What `is_sought` stood in
    a field for a search.
    """

    message_id: int
    written: RichText
    album: str = ""
    file_name: str = ""
    is_edited: bool = False
    letter: tuple[str, str] = ("", "")
    speaker: ForwardedFrom | None = None
    is_sought: bool = False

    @property
    def is_letter(self) -> bool:
        return bool(self.letter[0])


MessageHandler = Callable[[Request, FreeMessage], Screen | None]
MessageSuggester = Callable[[Request, int], Screen | None]
"""Returns what a text can become that answered no question, by the id under which it is kept."""
DeepLinkHandler = Callable[[Request, str], Screen | None]
"""Answers a link of the bot by what follows `?start=`; None for one of another feature."""


@dataclass(frozen=True)
class Quoted:
    """A message of ours to which a person replies, with what its buttons ask for."""

    message_id: int
    text: str
    presses: tuple[Callback, ...]


ReplyHandler = Callable[[Request, FreeMessage, Quoted], Screen | None]
ReplyHinter = Callable[[Request, str, Quoted], Screen | None]
"""Says of words that read like a formal act that they are none, with the buttons that are."""


@dataclass(frozen=True)
class Subject:
    """Something about which people write to the organisers.

    `named` says what it is, and refuses those who may not see it; `opens` is the press that shows
    it to organisers.
    """

    named: Callable[[Request, int], Text]
    opens: Callable[[int], Callback]


@dataclass(frozen=True)
class Route:
    """A command or a press type, who may use it, and the function that answers.

    `fresh` shows the state as it is now and changes nothing: it answers a press that was refused,
    came from an old screen or was delivered twice. Without it, the handler itself changes nothing.
    `renews` tells that the button stands on the very card that the answer shows: it is put in its
    place even where that card is a document, as one that came by itself is. `moves_on` tells that
    the pressed message has done its part: its words stay, its buttons go. The buttons of a `door`
    are there where the cluster has that door. One that `begins` opens a form or sends something on
    its way: a page has a button for it, and not a link.
    """

    trigger: str | type[Callback]
    handler: Handler
    permission: Permission
    refresh: Handler | None = None
    edit_in_place: bool = False
    remove_buttons: bool = False
    door: str = ""
    has_side_effects: bool = False

    @property
    def shows(self) -> Handler:
        """The handler that changes nothing."""
        return self.refresh or self.handler

    @property
    def only_shows(self) -> bool:
        """Whether nothing changes, however often it is pressed."""
        return self.refresh is None and not self.has_side_effects


@dataclass(frozen=True)
class FormRoute:
    """A form, who may fill it in, and what becomes of it.

    `checks` look at one fresh answer with the store open, and again before sending: a Screen takes
    the place of the next question and leaves the answer unkept. `fresh` shows what the form is
    about, by the draft's subject: after a second sending, or when a form of one question is given
    up. `warns` says in the review what will happen to whom. `allows` raises Refusal when that
    subject does not take the form any more, as a cancelled meeting takes no change: its drafts go
    with it. `is_aside` says that people fill it in amid another form: that one is offered
    afterwards, even when it was left by a command.
    """

    form: Form
    permission: Permission
    submit: Submit
    refresh: Fresh
    checks: Mapping[str, Check] = field(default_factory=dict)
    warning: Callable[[Request, Draft], Text] | None = None
    precondition: Callable[[Request, int], object] | None = None
    is_aside: bool = False


@dataclass(frozen=True)
class MenuEntry:
    """A button of /menu, shown to those who may press it; lower `place` stands higher.

    `needless_for` are roles whose people find the way elsewhere. An entry of a `door` is there
    where the cluster has that door.
    """

    label: str
    callback: Callback
    permission: Permission
    place: int
    needless_for: frozenset[Role] = frozenset()
    door: str = ""

    def is_for(self, actor: Actor) -> bool:
        return is_allowed(actor, self.permission) and not self.needless_for & actor.roles


TODAY, IN_DANGER, USUAL_PLACE = 0, 1, 2
"""What leads the desk: what happens today, then what fails unless somebody acts."""


@dataclass(frozen=True)
class Task:
    """Something that waits for a person: until when, what, and the button that settles it.

    `instead` is the way to be rid of it, or another one. Rows of a lower `place` come first, and of
    one place the nearest deadline.
    """

    until: datetime | None
    text: Text
    button: Button
    instead: Button | None = None
    place: int = USUAL_PLACE

    @property
    def buttons(self) -> tuple[Button, ...]:
        return (self.button, self.instead) if self.instead else (self.button,)


TaskProvider = Callable[[Request], list[Task]]
TasksByIdProvider = Callable[[Context, int], list[Task]]
"""Returns what awaits an organisation, or a person, by their id."""


@dataclass(frozen=True)
class PersonalData:
    """What a feature keeps about whoever asks: `key` is the heading, with a paragraph for each."""

    key: str
    paragraphs: Sequence[Text]


PersonalDataProvider = Callable[[Request], PersonalData]
HistoryProvider = Callable[[Request, int], list[tuple[datetime, Text]]]
"""What an organisation has done, each with its time: a part of its history."""


@dataclass(frozen=True)
class Audience:
    """Organisations that can be chosen as readers of an announcement; `key` names the sentences.

    `options` are what there is to choose from, each with its label; `organisations` returns the ids
    of those that one option means, as things stand now.
    """

    key: str
    options: Callable[[Request], list[tuple[int, Text]]]
    organisations: Callable[[Context, int], list[int]]


ExportBuilder = Callable[[Context, Language], "Table"]
"""Makes what organisers take away as a spreadsheet, with headings in a language."""


@dataclass(frozen=True)
class Feature:
    """The routes, forms and hooks that a feature registers with the application.

    Every field is a tuple or a mapping, so `merge_features` can combine any number of features.
    """

    routes: tuple[Route, ...] = ()
    """Commands and buttons, each with its handler and permission."""

    forms: tuple[FormRoute, ...] = ()
    """Forms, each with its submit handler and permission."""

    menu: tuple[MenuEntry, ...] = ()
    """Entries of the main menu."""

    jobs: Mapping[str, JobHandler] = field(default_factory=dict)
    """Handlers of scheduled jobs, by job kind. A handler must cope with being run late."""

    tasks: tuple[TaskProvider, ...] = ()
    """List the current user's open tasks, for "My tasks"."""

    organisation_tasks: tuple[TasksByIdProvider, ...] = ()
    """List the open tasks of an organisation, given its id."""

    person_tasks: tuple[TasksByIdProvider, ...] = ()
    """List the tasks assigned to a person rather than to their organisation, given their id."""

    message_handlers: tuple[MessageHandler, ...] = ()
    """Handle a message that answers no form. The first to return a screen or refuse wins."""

    message_suggestions: tuple[MessageSuggester, ...] = ()
    """Suggest a use for a text that no feature recognised, given the id of the saved text."""

    reply_handlers: tuple[ReplyHandler, ...] = ()
    """Handle a reply to a bot message, even during a form. The first to answer or refuse wins."""

    reply_hints: tuple[ReplyHinter, ...] = ()
    """Explain that a reply which reads like a vote or an RSVP is not one, and offer the buttons."""

    deep_links: tuple[DeepLinkHandler, ...] = ()
    """Handle the payload of a `?start=` link. The first to return a screen wins."""

    on_chat_membership: tuple[ChatMembershipHandler, ...] = ()
    """Called when the bot's rights in a Telegram group or channel change."""

    inquiry_topics: Mapping[str, Subject] = field(default_factory=dict)
    """What people can ask the organisers about, by kind.

    A button with a field `<kind>_id` links its message to the topic of that kind.
    """

    personal_data: tuple[PersonalDataProvider, ...] = ()
    """Describe what is stored about the current user: one section of `/mydata` each."""

    history: tuple[HistoryProvider, ...] = ()
    """List dated events for the history of an organisation, given its id."""

    audiences: tuple[Audience, ...] = ()
    """Groups of organisations that can be chosen as recipients of an announcement."""

    pending_responses: Mapping[Matter, Awaits] = field(default_factory=dict)
    """How to list and remind those who have not responded, by the kind of request."""

    exports: Mapping[str, ExportBuilder] = field(default_factory=dict)
    """Spreadsheet exports, by name. The title of each is the locale message `table-<name>`."""

    before_send: Mapping[str, BeforeSend] = field(default_factory=dict)
    """Checks that a queued message is still valid, by message kind. Every kind needs one.

    A check runs in the transaction that takes the message from the outbox, and must not write.
    It returns True to send the message, False to drop it, or a screen to send instead.
    """

    digests: Mapping[str, DigestBuilder] = field(default_factory=dict)
    """Combine several messages queued for the same person into one, by message kind."""


def merge_features(features: Sequence[Feature]) -> Feature:
    """Combine features into one, keeping the entries of each hook in the given order.

    Raises:
        ValueError: If a mapping key, route trigger, form name or audience key occurs twice.
    """
    hooks: dict[str, Any] = {}
    for hook in fields(Feature):
        values = [getattr(feature, hook.name) for feature in features]
        if isinstance(hook.default, tuple):
            hooks[hook.name] = tuple(chain.from_iterable(values))
        else:
            items = [item for mapping in values for item in mapping.items()]
            _check_unique(hook.name, (key for key, _value in items))
            hooks[hook.name] = dict(items)
    merged = Feature(**hooks)
    _check_unique("routes", (route.trigger for route in merged.routes))
    _check_unique("forms", (route.form.name for route in merged.forms))
    _check_unique("audiences", (audience.key for audience in merged.audiences))
    return merged


def _check_unique(hook_name: str, keys: Iterable[object]) -> None:
    duplicates = [key for key, count in Counter(keys).items() if count > 1]
    if duplicates:
        raise ValueError(f"Duplicate keys in Feature.{hook_name}: {duplicates}")
