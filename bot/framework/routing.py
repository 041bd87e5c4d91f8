"""Declares routes on their handlers, and gives each handler the arguments that it names.

`Routes` lists those names. mypy cannot connect a function with its callback, so `check_parameters`
does that at start-up.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial, update_wrapper, wraps
from inspect import signature
from typing import Any, TypeVar, get_type_hints

from bot.framework import acting as acting_module
from bot.framework.acting import Acting, ActingFor, PickOrganisation
from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirm, Confirmation, run_if_agreed
from bot.framework.feature import (
    AnswerCheck,
    CommandPlace,
    DashboardSection,
    Feature,
    FormRoute,
    Handler,
    JobHandler,
    JobType,
    MenuEntry,
    MenuSection,
    PagePart,
    QueryBox,
    Route,
    merge_features,
)
from bot.framework.forms.callbacks import StepCallback
from bot.framework.forms.draft import Answers, Draft, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.reviews import Review
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.forms.subjects import pack_callback, unpack_callback
from bot.framework.permissions import Permission
from bot.framework.policies import keep_id, object_ids
from bot.framework.records import access, editing
from bot.framework.records import reviews as record_reviews
from bot.framework.records.declaration import RecordType, marker_of
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.framework.screen import Marker, Screen, Text
from bot.lib.refusal import require_target

H = TypeVar("H", bound=Callable[..., Screen])
T = TypeVar("T")

_USUAL_PLACE = CommandPlace()


class Routes:
    """Collects the routes and jobs of a feature.

    A route binds a command or a type of button to a handler: a plain function that takes a
    `Request` and returns a `Screen`. A *callback* is not a function here, but a button's data: an
    instance of a subclass of `Callback`. The methods `page`, `command`, `button`, `form` and `part`
    are decorators.

    After `request`, a handler's parameters are filled by name:

    * `announcement`, for a callback field `announcement_id`: the record, loaded and authorised;
    * the name of any other callback field: its value;
    * `acting_for`: an `ActingFor`, if the route has `acting`;
    * `answers`: those of the submitted form;
    * `initial_answers`: those with which that form opened, to tell what the user has changed;
    * `draft`: its `Draft`, for what is in `Draft.control`;
    * `callback`: the callback itself, for a handler that serves several types.

    The same goes for the functions given as `refresh`, `confirm`, `authorise`, `initial` and
    `preview`.
    """

    def __init__(
        self,
        permission: Permission,
        *,
        section: type[Callback] | None = None,
        marker: Marker | None = None,
    ) -> None:
        """Start an empty collection.

        Args:
            permission: What its routes need, unless they name another permission.
            section: The page whose entry the website's menu highlights on these routes' pages.
            marker: The emoji with which their messages begin in a chat.
        """
        self._permission = permission
        self._section = section
        self._marker = marker
        self._parts: list[Feature] = []

    def _or_default(self, permission: Permission | None) -> Permission:
        return permission or self._permission

    def page(  # noqa: PLR0913 - named options
        self,
        callback_type: type[Callback],
        *,
        permission: Permission | None = None,
        path: str = "",
        command: str = "",
        command_place: CommandPlace = _USUAL_PLACE,
        menu: tuple[str, int] | None = None,
        setting: tuple[str, int] | None = None,
        dashboard: tuple[str, int] | None = None,
        found_as: tuple[str, int] | None = None,
        query_box: QueryBox | None = None,
        required_channel: str = "",
        allows_email_link: bool = False,
        authorise: Callable[..., object] | None = None,
        is_download: bool = False,
    ) -> Callable[[H], H]:
        """Declare a handler that only shows something. Its button is a link on the web.

        A page with `command`, `menu`, `setting` or `dashboard` has a callback without fields.

        Args:
            callback_type: The class of the buttons that lead to it.
            path: Its address on the web, with "{}" for each field of the callback.
            command: A chat command that shows it too; see `Routes.command`.
            command_place: Where that command stands in Telegram's menu, and for which roles.
            menu: The locale key and the position of an entry that follows the menu's sections.
            setting: The same for an entry under "Settings".
            dashboard: The same for a section of the start page; see `DashboardSection`.
            found_as: The same for a name by which a search finds a page that is not in the menu.
            query_box: Adds a box to the website's header, whose text arrives as `Request.query`.
            required_channel: Its buttons are hidden unless this channel is configured.
            allows_email_link: Whether an emailed link may use it without signing in. Emails are
                forwarded, so it must show no contacts, and be harmless to repeat.
            authorise: A further check of rights, which raises `Refusal`. It is for a button that
                can name records of several types.
            is_download: Whether it answers with a generated file. In a chat too it then runs on the
                read connection, just before the update's transaction, so nobody's vote waits.
        """
        permission = self._or_default(permission)
        if menu:
            self.menu_entry(callback_type(), *menu, permission=permission)
        if setting:
            self.menu_entry(callback_type(), *setting, permission=permission, is_setting=True)
        if dashboard:
            label, position = dashboard
            section = DashboardSection(label, callback_type(), position)
            self._parts.append(Feature(dashboard=(section,)))

        def register(handler: H) -> H:
            show = _bind(handler)
            if is_download:
                show = _unless_prepared(show)
            if command:
                command_route = Route(
                    command, show, permission, command_place=command_place, is_download=is_download
                )
                self._parts.append(Feature(routes=(command_route,)))
            route = Route(
                callback_type,
                show,
                permission,
                required_channel=required_channel,
                path=path,
                found_as=found_as,
                query_box=query_box,
                section=self._section,
                marker=self._marker,
                functions=(handler,),
                allows_email_link=allows_email_link,
                authorise=_bind_optional(authorise),
                is_download=is_download,
            )
            self._parts.append(Feature(routes=(route,)))
            return handler

        return register

    def command(
        self,
        name: str,
        *,
        place: CommandPlace = _USUAL_PLACE,
        permission: Permission | None = None,
        refresh: Callable[..., Screen] | None = None,
    ) -> Callable[[H], H]:
        """Declare the handler of a chat command. It may take `payload`, the text after the name.

        Args:
            name: Without the slash. Telegram's menu and the help describe it with the locale
                message `command-<name>`.
            place: Where it stands in those two lists, and for which roles.
            refresh: Answers in place of the handler if the update is delivered twice. Required if
                the handler changes something.
        """

        def register(handler: H) -> H:
            route = Route(
                name,
                _bind(handler),
                self._or_default(permission),
                _bind_optional(refresh),
                command_place=place,
            )
            self._parts.append(Feature(routes=(route,)))
            return handler

        return register

    def menu_entry(
        self,
        callback: Callback,
        label: str,
        position: int,
        *,
        permission: Permission | None = None,
        is_hidden: Callable[[Request], bool] = lambda _request: False,
        is_setting: bool = False,
        is_pinned: bool = False,
    ) -> None:
        """Add a button to the menu, where `menu=` of `Routes.page` is not enough.

        `label` is a locale key, and a lower `position` comes first. For the rest, see `MenuEntry`.
        """
        permission = self._or_default(permission)
        entry = MenuEntry(label, callback, permission, position, is_hidden, is_setting, is_pinned)
        self._parts.append(Feature(menu=(entry,)))

    def shortcut(self, callback: Callback, label: str, position: int) -> None:
        """Add a button to the staff's menu in the chat, such as the one that calls a meeting.

        `label` is a locale key, and a lower `position` comes first.
        """
        entry = MenuEntry(label, callback, Permission.MANAGE, position)
        self._parts.append(Feature(shortcuts=(entry,)))

    def tab(
        self,
        section: MenuSection,
        callback: Callback,
        label: str,
        position: int,
        *,
        permission: Permission | None = None,
        is_hidden: Callable[[Request], bool] = lambda _request: False,
        count: Callable[[Request], int] = lambda _request: 0,
    ) -> None:
        """Declare a page as a tab of a section; for the arguments, see `MenuEntry`.

        The menu opens a section at the first tab that the user has. The page itself adds
        `bot.framework.menu.list_tabs` to its buttons.
        """
        permission = self._or_default(permission)
        entry = MenuEntry(
            label, callback, permission, position, is_hidden, section=section, count=count
        )
        self._parts.append(Feature(menu=(entry,)))

    def button(  # noqa: PLR0913 - named options
        self,
        callback_type: type[Callback],
        *,
        refresh: Callable[..., Screen],
        permission: Permission | None = None,
        confirm: Callable[..., Confirmation | None] | None = None,
        acting: Acting | None = None,
        allows_email_link: bool = False,
        authorise: Callable[..., object] | None = None,
        is_answer: bool = False,
        only_opens: bool = False,
        rests_on: Callable[..., Sequence[object]] | None = None,
    ) -> Callable[[H], H]:
        """Declare the handler of a button that changes something. On the web it is a POST.

        Args:
            callback_type: The class of the buttons that it handles.
            refresh: Shows the current state, for a press that is refused or delivered twice.
            confirm: Returns what the user must agree to first, or None to act at once.
            acting: Set if the action is done for an organisation. A user who has several is asked
                for which. The callback then needs the field `acting_for`.
            allows_email_link: As in `Routes.page`.
            authorise: As in `Routes.page`.
            is_answer: Whether a press redraws its message, even a notice, and even if it is
                refused. `refresh` must then return the card.
            only_opens: Whether it only opens a screen, a file or a form's step. It is then never
                held back as the second tap of a double tap.
            rests_on: Returns what a press relies on besides its records' `RecordType.wording`, such
                as the people for whom it acts. If that has changed since the button was shown,
                the press is refused. Its `repr` must be the same in every process.
        """

        def register(handler: H) -> H:
            route = Route(
                callback_type,
                _bind(handler),
                self._or_default(permission),
                refresh=_bind(refresh),
                section=self._section,
                marker=self._marker,
                functions=_without_none(handler, refresh, confirm, rests_on),
                allows_email_link=allows_email_link,
                authorise=_bind_optional(authorise),
                is_answer=is_answer,
                only_opens=only_opens,
                rests_on=_bind_optional(rests_on),
            )
            # "Yes" and a form's own buttons lead to an action that asks by itself.
            is_action = route.acts and not issubclass(callback_type, Confirm | StepCallback)
            if confirm or is_action:
                ask_first = partial(run_if_agreed, route, _bind_optional(confirm))
                update_wrapper(ask_first, handler)
                route = replace(route, handler=ask_first, confirmed_handler=ask_first)
            self._parts.append(Feature(routes=(_ask_for_whom(route, acting),)))
            return handler

        return register

    def form(  # noqa: PLR0913 - named options
        self,
        callback_type: type[Callback] | None,
        form: Form,
        *,
        refresh: Callable[..., Screen],
        permission: Permission | None = None,
        command: str = "",
        command_place: CommandPlace = _USUAL_PLACE,
        initial: Callable[..., Answers] | None = None,
        preview: Callable[..., Review | Text] | None = None,
        is_reviewed_on_page: bool = True,
        submit_label: Callable[[Request, FormState], Text] | None = None,
        checks: Mapping[str, AnswerCheck] | None = None,
        acting: Acting | None = None,
        sending_jobs: Sequence[str] = (),
    ) -> Callable[[H], H]:
        """Declare the handler of a submitted form, and the button that opens the form.

        That button's callback is the form's *subject*: it says what the form is about, fills the
        handler's parameters, and is authorised again at every step.

        Args:
            callback_type: The class of that button; None for a form that only other handlers open,
                with prefilled answers.
            refresh: Shows where the form was opened from, when it is discarded or submitted twice.
            command: A chat command that opens the form too, with 0 in any field of the callback.
                Any text after it is the first answer.
            command_place: As in `Routes.page`.
            initial: Returns defaults that depend on the moment or the subject, or a `FormState` to
                hide questions too. It may raise `Refusal` to keep the form from being opened.
            preview: Returns what submitting will do. With it, a page has a review too.
                The review's button is refused once the review would read differently.
            is_reviewed_on_page: False if `preview` is only for the chat.
            submit_label: Returns the label of the review's button, if that depends on the answers.
            checks: Checks that need the database, by question key. Each runs on the answer and
                again on submission, and returns None to accept it, or a screen to show instead.
            acting: As in `Routes.button`.
            sending_jobs: The kinds of jobs to which the handler may leave its messages. The review
                runs them too, so that it can quote what they send.
        """
        permission = self._or_default(permission)
        opener_type = callback_type or Callback

        def open_form(request: Request, callback: Callback) -> Screen:
            return open_form_with_defaults(request, form, pack_callback(callback))

        def register(handler: H) -> H:
            if callback_type:
                opener = Route(
                    callback_type,
                    wraps(handler)(open_form),
                    permission,
                    refresh=_bind(refresh),
                    section=self._section,
                    marker=self._marker,
                    opens_form=form,
                    functions=_without_none(handler, refresh, initial, preview),
                )
                self._parts.append(Feature(routes=(_ask_for_whom(opener, acting),)))
            if command:
                command_route = Route(
                    command,
                    lambda request, _command: open_form_with_defaults(request, form),
                    permission,
                    _bind(refresh),
                    command_place=command_place,
                    opens_form=form,
                )
                self._parts.append(Feature(routes=(command_route,)))
            form_route = FormRoute(
                form,
                permission,
                submit=_bind_to_draft(handler, opener_type),
                refresh=_bind_to_subject(refresh, opener_type),
                checks=checks or {},
                subject=lambda subject: object_ids(unpack_callback(opener_type, subject)),
                submit_label=submit_label,
                is_reviewed_on_page=is_reviewed_on_page,
                marker=lambda _request: self._marker,
                sending_jobs=sending_jobs,
            )
            if acting:
                check_acting = _bind_to_subject(_check_acting, opener_type)
                form_route = replace(form_route, authorise=check_acting)
            if initial:
                form_route = replace(form_route, initial=_bind_to_subject(initial, opener_type))
            if preview:
                form_route = replace(form_route, warning=_bind_to_draft(preview, opener_type))
            self._parts.append(Feature(forms=(form_route,)))
            return handler

        return register

    def part(self, page: type[Callback]) -> Callable[[H], H]:
        """Declare a handler whose blocks and buttons join another feature's page.

        It takes the arguments that the page's own handler can. See `PagePart`.
        """

        def register(handler: H) -> H:
            self._parts.append(Feature(page_parts=(PagePart(page, _bind(handler)),)))
            return handler

        return register

    def job(
        self,
        kind: str,
        handler: JobHandler,
        description: Text,
        *,
        about: str = "",
        is_closing: bool = False,
        is_digest: bool = False,
    ) -> None:
        """Declare a kind of scheduled job. `request.store.jobs.schedule` then sets its time.

        Args:
            kind: Its name, which is stored in the database.
            handler: Takes a `JobContext` and runs in a transaction. It must cope with being late,
                even after its record was deleted.
            description: What it does, for the staff's list of failed jobs.
            about: The `RecordType.name` of the record whose id begins the job's key, if any.
            is_closing: Whether it closes a ballot, meeting or poll, and so is retried until it
                succeeds. Any other job waits for staff after three failures.
            is_digest: Whether it sums up how things stand, and so runs only when its messages can
                be sent.
        """
        job_type = JobType(handler, description, about, is_closing, is_digest)
        self._parts.append(Feature(jobs={kind: job_type}))

    def feature(self, *record_types: RecordType[Any], hooks: Feature | None = None) -> Feature:
        """Return everything declared so far, with these record types and any other hooks.

        Raises:
            ValueError: If a command, a type of button or a name is declared twice, or a record
                type's policy lacks the permission to edit.
        """
        parts = list(self._parts)
        parts += [_declare(record_type) for record_type in record_types]
        if hooks is not None:
            parts.append(hooks)
        return merge_features(parts)


def _declare(record_type: RecordType[Any]) -> Feature:
    """Return the policy of a record type, and the forms that edit and cancel its records."""
    name = record_type.name
    if not record_type.policy.covers(record_type.editing.permission):
        raise ValueError(f"The policy of {name!r} lacks the permission to edit")

    form_route = partial(
        FormRoute,
        permission=record_type.editing.permission,
        refresh=lambda request, record_id: access.show_card(request, Subject(name, record_id)),
        subject=lambda record_id: {name: record_id},
        authorise=partial(editing.get_uncancelled, record_type),
        marker=lambda request: marker_of(request, record_type),
    )
    conflict_checks: dict[str, AnswerCheck] = {}
    for question in record_type.editing.form.questions:
        conflict_checks[question.key] = partial(editing.ask_again, record_type, question.key)
    edit = form_route(
        replace(
            editing.edit_form(record_type),
            is_reviewed_if=partial(record_reviews.needs_review, record_type),
        ),
        submit=partial(editing.save_edit, record_type),
        initial=partial(editing.initial_answers, record_type),
        checks=conflict_checks,
        warning=partial(record_reviews.review_edit, record_type),
        is_reviewed_on_page=False,
        sending_jobs=[editing.TELL_CHANGES_JOB, record_type.messages.news_job],
    )
    forms = [edit]
    if record_type.removal.cancel:
        cancel = form_route(
            editing.cancel_form(record_type),
            submit=partial(editing.submit_cancellation, record_type),
            warning=partial(record_reviews.review_cancellation, record_type),
            sending_jobs=[record_type.messages.news_job],
        )
        forms.append(cancel)
    return Feature(
        record_types={name: record_type},
        policies={name: replace(record_type.policy, load=record_type.get)},
        forms=tuple(forms),
    )


def _without_none(*functions: Callable[..., object] | None) -> tuple[Callable[..., object], ...]:
    return tuple(function for function in functions if function is not None)


def _bind(function: Callable[..., T]) -> Callable[[Request, Callback], T]:
    """Wrap a declared function so that its parameters are filled from a callback."""

    @wraps(function)
    def bound(request: Request, callback: Callback) -> T:
        return _call(function, request, callback)

    return bound


def _unless_prepared(handler: Handler) -> Handler:
    """Return a handler that answers with `Request.download`, if there is one."""

    @wraps(handler)
    def show(request: Request, trigger: Any) -> Screen:  # noqa: ANN401 - a callback or a command
        return request.download or handler(request, trigger)

    return show


def _bind_optional(function: Callable[..., T] | None) -> Callable[[Request, Callback], T] | None:
    if function is None:
        return None
    return _bind(function)


def _bind_to_subject(
    function: Callable[..., T], opener_type: type[Callback]
) -> Callable[[Request, int], T]:
    """Wrap a function so that its parameters are filled from the button that opened a form."""

    def bound(request: Request, subject: int) -> T:
        return _call(function, request, unpack_callback(opener_type, subject))

    return bound


def _bind_to_draft(
    function: Callable[..., T], opener_type: type[Callback]
) -> Callable[[Request, Draft], T]:
    """Wrap a function like `_bind_to_subject`, and let it take the draft's `answers` too."""

    def bound(request: Request, draft: Draft) -> T:
        callback = unpack_callback(opener_type, draft.subject)
        return _call(function, request, callback, draft)

    return bound


@cache
def _parameter_names(function: Callable[..., object]) -> Sequence[str]:
    """Return the names of the parameters after `request`."""
    return list(signature(function).parameters)[1:]


def _call(
    function: Callable[..., T], request: Request, callback: Callback, draft: Draft | None = None
) -> T:
    """Call a declared function with the arguments that it names; see the module's docstring."""
    values: dict[str, Any] = {**vars(callback), "callback": callback, "answers": None}
    if draft:
        values["answers"] = draft.answers
        values["initial_answers"] = draft.initial_answers
        values["draft"] = draft
    arguments: list[object] = []
    for name in _parameter_names(function):
        if name == acting_module.FIELD:
            acting_for = request.checked_acting.pop(callback, None)
            if acting_for is None:
                acting_for = require_target(_resolve_acting(request, callback))
            arguments.append(acting_for)
        elif name in values:
            arguments.append(values[name])
        else:
            policy = request.app.features.policies[name]
            arguments.append(policy.load(request, values[f"{name}_id"]))
    return function(request, *arguments)


def _check_acting(_request: Request, acting_for: ActingFor) -> ActingFor:
    """Ask for `acting_for`, so that `_call` refuses a user who may not act for it."""
    return acting_for


def _resolve_acting(request: Request, callback: Callback) -> ActingFor | None:
    list_acting = request.app.routes[type(callback)].list_acting
    candidates = list_acting(request, callback) if list_acting else []
    return acting_module.resolve(candidates, getattr(callback, acting_module.FIELD))


def _ask_for_whom(route: Route, acting: Acting | None) -> Route:
    """Return a route that first fills in the callback's organisation, asking if it must."""
    if acting is None:
        return route

    def list_acting(request: Request, callback: Callback) -> list[ActingFor]:
        concerned_ids = None
        if acting.among:
            concerned_ids = _call(acting.among, request, callback)
        return acting_module.list_candidates(request, acting, concerned_ids)

    def list_entries(request: Request, callback: Callback) -> Sequence[object]:
        if not acting_module.is_entry(request, acting, callback):
            return []
        return _call(acting.rests_on, request, callback)

    @wraps(route.handler)
    def handle(request: Request, callback: Callback) -> Screen:
        acting_for = _resolve_acting(request, callback)
        if acting_for is None:
            secrets = [name for name in acting.secret_fields if getattr(callback, name)]
            emptied = replace(callback, **dict.fromkeys(secrets, acting_module.WITHHELD))
            action = request.app.renderer.codec.encode(emptied)
            return acting_module.show_picker(request, PickOrganisation(action))
        resolved = replace(callback, **{acting_module.FIELD: acting_for.organisation_id})
        request.checked_acting[resolved] = acting_for
        return route.handler(request, resolved)

    functions = _without_none(*route.functions, acting.among, acting.quote, acting.rests_on)
    return replace(
        route,
        handler=handle,
        list_acting=list_acting,
        list_entries=list_entries,
        quote_acting=_bind_optional(acting.quote),
        functions=functions,
    )


def check_parameters(features: Feature) -> None:
    """Raise TypeError if a declared function has a parameter that its route cannot fill."""
    for route in features.routes:
        if isinstance(route.trigger, str):
            continue
        available = _available_types(features, route, route.trigger)
        for function in route.functions:
            hints = get_type_hints(function, include_extras=True)
            for name in _parameter_names(function):
                where = f"{function.__module__}.{function.__name__}"
                if name == "callback" and issubclass(route.trigger, hints[name]):
                    continue
                if name not in available:
                    raise TypeError(
                        f"{where} wants `{name}`, but {route.trigger.__name__} "
                        f"gives only {sorted(available)}"
                    )
                if hints.get(name, available[name]) != available[name]:
                    raise TypeError(f"`{name}` of {where} must be annotated as {available[name]}")


def _available_types(
    features: Feature, route: Route, callback_type: type[Callback]
) -> dict[str, object]:
    """Return the parameters that a route can fill, as {name: type}."""
    available: dict[str, object] = dict(callback_type.FIELD_TYPES)
    for name, policy in features.policies.items():
        if f"{name}_id" in available and policy.load is not keep_id:
            record_type = features.record_types.get(name)
            if record_type:
                available[name] = record_type.model
            else:
                available[name] = get_type_hints(policy.load).get("return")
    if bool(route.list_acting) != (acting_module.FIELD in available):
        raise TypeError(
            f"{callback_type.__name__} needs both `acting` and the field {acting_module.FIELD}"
        )
    if route.list_acting:
        available[acting_module.FIELD] = ActingFor
    if route.opens_form:
        available["answers"] = Answers
        available["initial_answers"] = Answers
        available["draft"] = Draft
    return available
