"""What a feature registers with the application: routes, forms, menu entries and hooks."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, fields
from datetime import date, datetime, timedelta
from enum import StrEnum
from itertools import chain
from typing import TYPE_CHECKING, Any, TypeVar

from bot.framework.callbacks import Callback
from bot.framework.forms.draft import Answers, Draft, FormState
from bot.framework.forms.form import Form
from bot.framework.i18n import Language
from bot.framework.permissions import Permission, Role, is_allowed
from bot.framework.policies import ObjectIds, Policy
from bot.framework.problems import Problem
from bot.framework.records.models import Subject
from bot.framework.request import Context, JobContext, Request
from bot.framework.screen import (
    Block,
    Button,
    Figure,
    Icon,
    Marker,
    Options,
    Row,
    Screen,
    Text,
    Value,
)
from bot.lib.parsing.rich_text import RichText

if TYPE_CHECKING:
    from bot.framework.acting import ActingFor
    from bot.framework.forms.reviews import Review
    from bot.framework.records.declaration import RecordType
    from bot.framework.uploads import UploadKind
    from bot.lib.reports.spreadsheet_writer import Table

Handler = Callable[[Request, Any], Screen]
"""Answers a `Command` or a `Callback`; raises Refusal to reject it."""
JobHandler = Callable[[JobContext], None]
SubmitHandler = Callable[[Request, Draft], Screen]
SubjectHandler = Callable[[Request, int], Screen]
"""Shows the object that a form is about, given its id, without changing anything."""
AnswerCheck = Callable[[Request, Draft, str], Screen | None]
"""Checks one answer; returns None to accept it, or the screen to show instead."""


@dataclass(frozen=True)
class Command:
    """A chat command: "/start CODE" has the name "start" and the payload "CODE"."""

    name: str
    payload: str = ""
    html: str = field(default="", compare=False)
    """The payload with its formatting, if it was typed in a chat."""


@dataclass(frozen=True)
class SourceEmail:
    """The email in which a message came."""

    message_id: str
    subject: str
    is_unverified: bool
    """Whether the sender's address may be forged."""
    file_names: tuple[str, ...] = ()
    """The names of the message's files, which are saved only once the inbox has taken it."""
    rejected_names: tuple[str, ...] = ()
    """The names of attachments that are too large, too many or disguised."""


@dataclass(frozen=True)
class Quote:
    """The notice that a message replies to."""

    text: str
    subject: Subject | None
    is_excerpt: bool = False
    """Whether the sender chose the words, so that they are part of what is said."""


@dataclass(frozen=True)
class FreeMessage:
    """A message from a user that is not an answer to an open form."""

    content: RichText
    file_name: str = ""
    quote: Quote | None = None
    """The notice that it replies to. Every email has one, even if it is empty."""
    email: SourceEmail | None = None
    forwarded_from: str | None = None
    """The name of the original author of a forwarded message."""
    written_at: datetime | None = None
    """When its author wrote it in Telegram, which for a forwarded message may be days ago."""
    is_from_field: bool = False
    """Whether the text was typed into the web field of a `TextInput`, so its purpose is certain."""
    is_late: bool = False
    """Whether it came more than an hour after the chat's screen with the `TextInput`.

    A handler that asked for a value must then save it only through a review (product rule 6).
    """


MessageHandler = Callable[[Request, FreeMessage], Screen | None]
TextHandler = Callable[[Request, Any, FreeMessage], Screen | None]
"""Takes a text with the `TextInput.target` of the screen that it was typed on."""
DeepLinkHandler = Callable[[Request, str], Screen | None]
"""Handles the payload of a `?start=` link; returns None if it belongs to another feature."""


class Extension:
    """The base of hooks that a feature defines for others to fill in; see `Feature.extensions`."""


E = TypeVar("E", bound=Extension)


@dataclass(frozen=True)
class CommandPlace:
    """Where a command stands in Telegram's menu and the help, and for whom."""

    position: int = 50
    """Lower values come first. The default is after the members' sections, and before staff's."""
    roles: Collection[Role] = frozenset(Role)
    """Who has a use for it. They must also have the route's permission."""


@dataclass(frozen=True)
class QueryBox:
    """The words of the box in the website's header."""

    label: str
    """The locale key of the link that a phone has in its place."""
    hint: str
    """That of the words in the empty box."""
    help_topic: Row


Watch = Callable[["Request", Mapping[str, int]], Callable[[], Sequence[Text]] | None]
"""See `Feature.watches`."""


@dataclass(frozen=True)
class Route:
    """Binds a command or a button type to its handler and the required permission.

    Only `bot.framework.routing.Routes` builds these.
    """

    trigger: str | type[Callback]
    """A command name without the slash, or a callback class."""
    handler: Handler
    permission: Permission
    refresh: Handler | None = None
    """A read-only handler that shows the current state; required if `handler` changes data.

    It answers a callback that was refused, came from an outdated screen or was delivered twice.
    """
    required_channel: str = ""
    """The channel without which the route's buttons are hidden; "" always shows them."""
    path: str = ""
    """The address of the page, with "{}" for each field of the callback."""
    section: type[Callback] | None = None
    """The menu entry's page under which this one belongs, as `ShowMeetings` for a meeting's card.

    The website highlights it. Without one, it highlights the section that Back leads to.
    """
    authorise: Callable[[Request, Any], object] | None = None
    """Raises Refusal unless the user may press it; for a button whose object's type varies."""
    confirmed_handler: Callable[[Request, Any, int], Screen] | None = None
    """Handles "Yes", given the digest of the confirmation that the user agreed to."""
    list_acting: Callable[[Request, Any], list[ActingFor]] | None = None
    """Returns the organisations for which the user may do this."""
    list_entries: Callable[[Any, Any], Sequence[object]] | None = None
    """Returns what `Acting.rests_on` does, or [] if the press gives the user's own answer."""
    quote_acting: Callable[[Request, Callback], Screen] | None = None
    """See `Acting.quote`."""
    functions: tuple[Callable[..., object], ...] = ()
    """The declared functions, whose parameters are checked at start-up."""
    opens_form: Form | None = None
    """The form that the button opens, if it was declared with `Routes.form`."""
    allows_email_link: bool = False
    """Whether an emailed link for the callback's subject may use it without a session.

    Emails are forwarded, so it must show no contacts, and be harmless to repeat.
    """
    marker: Marker | None = None
    """Opens the chat message of a page."""
    is_answer: bool = False
    """Whether a press redraws its message, even a notice, and even if it is refused."""
    rests_on: Callable[[Any, Any], Sequence[object]] | None = None
    """See `Routes.button`."""
    only_opens: bool = False
    """Whether it only opens a screen, a file or a form's step, though it may write for that."""
    found_as: tuple[str, int] | None = None
    """The locale key and the position of a name by which a search finds a page outside the menu.

    As for a menu entry, the message `search-words-<key>` adds synonyms.
    """
    query_box: QueryBox | None = None
    """Set if the page answers `Request.query`. The website's header then has a box for it."""
    command_place: CommandPlace | None = None
    """Set for a command."""
    is_download: bool = False
    """See `Routes.page`."""

    @property
    def read_only_handler(self) -> Handler:
        """The handler that is safe to repeat: `refresh` if set, otherwise `handler`."""
        return self.refresh or self.handler

    @property
    def is_read_only(self) -> bool:
        return self.refresh is None

    @property
    def acts(self) -> bool:
        """Whether a press changes something or answers a question, unlike looking around."""
        return not (self.is_read_only or self.only_opens or self.opens_form)


@dataclass(frozen=True)
class FormRoute:
    """Binds a form to its submit handler, checks and the required permission."""

    form: Form
    permission: Permission
    submit: SubmitHandler
    """Acts on the completed draft, which is deleted afterwards."""
    refresh: SubjectHandler
    """Shows the form's subject after a repeated submission or when the draft is discarded."""
    checks: Mapping[str, AnswerCheck] = field(default_factory=dict)
    """Checks that need the database, by question key.

    Each runs when its question is answered and again on submission. If it returns a screen, that
    screen is shown and the answer is not saved.
    """
    subject: Callable[[int], ObjectIds] = lambda _subject: {}
    """Unpacks `Draft.subject` into ids, whose policies apply at every step."""
    warning: Callable[[Request, Draft], Review | Text | Screen] | None = None
    """Returns the review's wording (what submitting will do, and to whom), or its whole screen."""
    is_reviewed_on_page: bool = True
    """False if `warning` is only for the chat, and a page submits at once."""
    marker: Callable[[Request], Marker | None] = lambda _request: None
    """Returns what opens the form's messages in a chat."""
    submit_label: Callable[[Request, FormState], Text] | None = None
    """Returns the label of the review's button, where that depends on the answers."""
    authorise: Callable[[Request, int], object] | None = None
    """Given the subject, raises Refusal if the form no longer applies, as to a cancelled record."""
    initial: Callable[[Request, int], Answers] | None = None
    """Given the subject, returns the answers with which the form opens."""
    sending_jobs: Sequence[str] = ()
    """The kinds of jobs that send the form's messages. Its review runs them, to quote those."""

    @property
    def needs_confirmation(self) -> bool:
        """Whether a review precedes submission even on a page, which shows all answers."""
        return self.form.is_irreversible or (self.warning is not None and self.is_reviewed_on_page)

    def has_review_on_page(self, request: Request, draft: Draft) -> bool:
        """Return whether a page reviews this complete draft: always, or for these answers."""
        return self.needs_confirmation or self.form.is_reviewed_if(request, draft)


ANY_RECORD = "*"
"""The `JobType.about` of a job for records of any type, whose key is a `Subject.key`."""


@dataclass(frozen=True)
class JobType:
    """A kind of scheduled job. `Routes.job` declares one."""

    handler: JobHandler
    """Must cope with being late: staff can run a failed job again when its record is long gone."""
    description: Text
    """What the job does, for the staff's list of failed jobs."""
    about: str = ""
    """The type of the record whose id begins the job's key; "" if it is about no single record."""
    is_closing: bool = False
    """Whether it closes a ballot, meeting or poll, and so is retried until it succeeds."""
    is_digest: bool = False
    """Whether it sums up how things stand, and so runs only when its messages can go."""


UNKNOWN_JOB = JobType(lambda _job: None, Text("failed-job-unknown"))
"""Stands for a kind that nothing declares, such as one left by a plug-in that is switched off."""


@dataclass(frozen=True)
class GroupPosts:
    """How group chats are told about records."""

    build: Callable[[Context, Any, int, str], Screen | None]
    """Returns a post as it should be now, or None if there should be no such post.

    The arguments are the context, the record, the chat's id and the name of the message kind.
    """
    post_new_date: Callable[[Context, Any, datetime], None]
    """Called when people are told of a record's new date, with the record and when it was set."""
    post_news: Callable[[Context, Any], None]
    """Called with the `roadmap.notices.News` of which all participants have just been told."""


class MenuSection(StrEnum):
    """The sections of the menu, in their order; see `bot.framework.menu`."""

    HOME = "home"
    MEETINGS = "meetings"
    BALLOTS = "ballots"
    DECISIONS = "decisions"
    ROADMAP = "roadmap"
    PARTICIPANTS = "participants"
    DOCUMENTS = "documents"
    MESSAGES = "messages"


@dataclass(frozen=True)
class MenuEntry:
    """A tab of a section or another button of the menu, for users who have its permission."""

    label: str
    """The locale key of the label."""
    callback: Callback
    permission: Permission
    position: int
    """Sort order; lower values come first. See also RARE_POSITION."""
    is_hidden: Callable[[Request], bool] = lambda _request: False
    """Whether a user with the permission has no use for it, or reaches the screen another way."""

    is_setting: bool = False
    """Whether it is listed under "Settings" instead of in the menu itself."""
    is_pinned: bool = False
    """Whether the chat shows it to members and staff last, and not under "More"."""
    section: MenuSection | None = None
    """The section of which it is a tab. Without one, the website lists it under the avatar."""
    count: Callable[[Request], int] = lambda _request: 0
    """Returns how many things in it wait for the user. It runs for every page."""

    def is_visible_to(self, request: Request) -> bool:
        return is_allowed(request.actor, self.permission) and not self.is_hidden(request)


RARE_POSITION = 80
"""From this position on, a member's chat has a menu entry under "More"."""

URGENT = 0
"""The position of a section that leads the start page and the chat's menu.

Its primary button is a task. All other sections stand in the start page's aside.
"""


@dataclass(frozen=True)
class DashboardSection:
    """A summary on the start page, for users who have the permission of its route."""

    label: str
    """The locale key of the title."""
    callback: Callback
    """The page to summarise. Its handler may raise Refusal if there is nothing to show."""
    position: int
    """Sort order. See also URGENT."""


NEAR_FUTURE = timedelta(days=14)
"""How far the weekly note looks ahead: staff then hear of an event at least a week before it."""


@dataclass(frozen=True)
class Overview:
    """What one feature adds to the start page of one user, and so to an organiser's weekly note."""

    summary: Value = None
    """A sentence or two under the greeting."""
    buttons: Sequence[Button] = ()
    """What the user can begin, such as a meeting."""
    question: Options | None = None
    """What the user can answer right there."""
    question_page: Callback | None = None
    """The card that has the same question. The task that leads to it is then left out."""
    running: Sequence[Figure] = ()
    """How far each thing that is going on has got."""
    coming: Sequence[tuple[date, Row]] = ()
    """The next events, each with its day. For staff, at least all those of the NEAR_FUTURE."""
    closing: Sequence[tuple[date, Row]] = ()
    """The ends of what is running. They stand among the events, but cause no weekly note."""
    aside: Sequence[Block] = ()


PRIORITY_AT_RISK = 1
"""The priority of a task about something that fails unless somebody acts."""
PRIORITY_APPLICANT_WAITS = 2
"""That of an application, whose sender can do nothing in the cluster until it is decided."""
PRIORITY_NORMAL = 3


@dataclass(frozen=True)
class Task:
    """An item of a user's "My tasks" list, with the button that deals with it."""

    deadline: datetime | None
    text: Text
    """A sentence that says what has happened, or the subject of a request."""
    button: Button
    secondary_button: Button | None = None
    """Dismisses the task or offers an alternative action."""
    priority: int = PRIORITY_NORMAL
    """The sort order, lower values first. Tasks of equal priority are sorted by deadline."""
    detail: Value = None
    """A quiet second line, such as what the task is about. The list adds the deadline to it."""
    icon: Icon = Icon.INFO
    is_late: bool = False
    """Whether it is about somebody else's deadline that has passed."""
    is_optional: bool = False
    """Whether nobody else waits for it, as for a draft. The weekly note leaves it out."""
    has_confidential_detail: bool = False
    """Whether `detail` may quote what must not be emailed. The weekly note then leaves it out."""
    advice: Text | None = None
    """What to do, if `text` does not say it. The weekly note adds it, since it has no buttons."""
    in_chat: Row | None = None
    """Its title, one detail and link in a chat, if the chat words it in its own way."""
    marker: Marker | None = None
    """That of its subject, if the route of `button` has none."""

    @property
    def buttons(self) -> tuple[Button, ...]:
        if self.secondary_button is None:
            return (self.button,)
        return (self.button, self.secondary_button)


TaskProvider = Callable[[Request], list[Task]]


@dataclass(frozen=True)
class PagePart:
    """What one feature adds to a page of another, which it then need not import."""

    page: type[Callback]
    """The page. Its handler must call `bot.framework.parts.page_parts`."""
    build: Handler
    """Returns blocks and buttons, given the page's callback. It checks who may see them."""


@dataclass(frozen=True)
class NoticePart:
    """What one feature adds to the messages that another sends about a record."""

    model: type
    """The record's class. Its notice must call `bot.framework.parts.notice_parts`."""
    build: Callable[[Context, Any], Screen]
    """Returns blocks and buttons, given the record. All recipients get the same."""


ProblemFinder = Callable[[Context], list[Problem]]
"""Returns current problems for `check`, `/readyz` and the metrics. Must not write."""

ExportBuilder = Callable[[Context, Language], "Table"]
"""Builds a table for a spreadsheet export, with headings in the given language."""


@dataclass(frozen=True)
class Feature:
    """The routes, forms and hooks that a feature registers with the application.

    `Routes.feature` builds one from what was declared. A field for which `Routes` has no method is
    a hook, and is passed as in `routes.feature(hooks=Feature(tasks=(list_tasks,)))`. Every field is
    a tuple or a mapping, so `merge_features` can combine any number of features.
    """

    routes: tuple[Route, ...] = ()
    """Commands and buttons, each with its handler and permission."""

    forms: tuple[FormRoute, ...] = ()
    """Forms, each with its submit handler and permission."""

    policies: Mapping[str, Policy] = field(default_factory=dict)
    """Who may see and change what, by object type."""

    record_types: Mapping[str, RecordType[Any]] = field(default_factory=dict)
    """The kinds of record that have the general Edit, Remove and History, by name."""

    menu: tuple[MenuEntry, ...] = ()
    """Entries of the main menu."""
    shortcuts: tuple[MenuEntry, ...] = ()
    """The buttons of the chat's menu with which staff begin their everyday jobs."""
    dashboard: tuple[DashboardSection, ...] = ()
    """Whole screens that are summaries on the start page."""
    overviews: tuple[Callable[[Request], Overview], ...] = ()
    """Give the start page its figures and coming events. They run for anybody who has consented."""

    jobs: Mapping[str, JobType] = field(default_factory=dict)
    """The kinds of scheduled job, by name. The names are stored, so they never change."""

    tasks: tuple[TaskProvider, ...] = ()
    """List the current user's open tasks, for "My tasks" and the organisers' weekly note."""

    confidential_message_handlers: tuple[MessageHandler, ...] = ()
    """Answer a message that must not be stored, before any form or other handler."""

    text_handlers: Mapping[type[Callback], TextHandler] = field(default_factory=dict)
    """Handle text typed after a screen with `Screen.text_input`, by the class of its target.

    Each gets the request, that target and the `FreeMessage`. In a chat, returning None leaves the
    text to `message_handlers`.
    """

    message_handlers: tuple[MessageHandler, ...] = ()
    """Handle a message that answers no form. The first to return a screen wins.

    Each gets the request and a `FreeMessage`, and returns None to pass it on. The inbox has both
    the first handler, for replies to notices, and the last, which takes anything.
    """

    deep_links: tuple[DeepLinkHandler, ...] = ()
    """Handle the payload of a `?start=` link. The first to return a screen wins."""

    group_posts: Mapping[str, GroupPosts] = field(default_factory=dict)
    """The types of record that group chats see, by name."""

    on_members_changed: tuple[Callable[[Context], None], ...] = ()
    """Called when the participants or their people have changed.

    An import calls them once for each row, so they should only schedule a job.
    """

    on_merged: tuple[Callable[[Request, int, int], Text | None], ...] = ()
    """Move a feature's rows when two organisations are merged.

    Each gets the ids of the one that goes and the one that stays, and may return a line for the
    receipt.
    """

    watches: tuple[Watch, ...] = ()
    """Warn of what any button or form does to a feature's records, such as issued minutes.

    Each is called before the action, with the ids of the objects that it names, by type. It returns
    None if it has nothing to watch, or a function that lists the consequences after the action.
    A form's review shows them. Any other action is undone until the user has agreed to them.
    """

    extensions: Mapping[str, Extension] = field(default_factory=dict)
    """Hooks whose class belongs to a feature, each under a unique name.

    Ballots decide on a `bot.features.assembly.ballot_subjects.BallotSubject`, whose name is their
    `subject_kind`. `bot.features.people.register_columns.RegisterColumns` extends the register.
    """

    citations: Mapping[str, Callable[[Context, int], Row]] = field(default_factory=dict)
    """Refer to an object of another feature, such as a decision, by its type and given its id.

    The row's title is the citation, its one detail the object's words, and its link opens it.
    """

    page_parts: tuple[PagePart, ...] = ()
    """Blocks and buttons for the pages of other features. `Routes.part` declares one."""

    notice_parts: tuple[NoticePart, ...] = ()
    """Blocks and buttons for the notices of other features."""

    uploads: tuple[UploadKind[Any, Any], ...] = ()
    """The kinds of file that a worker reads, outside any transaction."""

    exports: Mapping[str, ExportBuilder] = field(default_factory=dict)
    """Spreadsheet exports, by name. The title of each is the locale message `table-<name>`."""

    problems: tuple[ProblemFinder, ...] = ()
    """Find what the operator should know of. Run after every change, so they must be quick."""

    integrity_checks: tuple[ProblemFinder, ...] = ()
    """Find damaged or altered records. They may read the whole database.

    They run at the start, daily, and for the console command `check`.
    """

    @property
    def closing_jobs(self) -> tuple[str, ...]:
        """The kinds of job that are never given up."""
        return tuple(kind for kind, job_type in self.jobs.items() if job_type.is_closing)

    def select_extensions(self, kind: type[E]) -> dict[str, E]:
        """Return the `extensions` of one class, by name."""
        return {name: each for name, each in self.extensions.items() if isinstance(each, kind)}


def merge_features(features: Sequence[Feature]) -> Feature:
    """Combine features into one, keeping the entries of each hook in the given order.

    Raises:
        ValueError: If a mapping key, route trigger or form name occurs twice.
    """
    hooks: dict[str, Any] = {}
    for hook in fields(Feature):
        values = [getattr(feature, hook.name) for feature in features]
        if isinstance(hook.default, tuple):
            hooks[hook.name] = tuple(chain.from_iterable(values))
        else:
            _check_unique(hook.name, chain.from_iterable(values))
            hooks[hook.name] = {}
            for mapping in values:
                hooks[hook.name].update(mapping)
    merged = Feature(**hooks)
    _check_unique("routes", (route.trigger for route in merged.routes))
    _check_unique("forms", (route.form.name for route in merged.forms))
    return merged


def _check_unique(hook_name: str, keys: Iterable[object]) -> None:
    duplicates = [key for key, count in Counter(keys).items() if count > 1]
    if duplicates:
        raise ValueError(f"Duplicate keys in Feature.{hook_name}: {duplicates}")
