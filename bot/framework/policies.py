"""Authorisation: one policy per object type, applied to every id that a user sends.

Everything is denied by default. A callback field `<type>_id` needs a policy for `<type>` that lists
the route's permission, or the application does not start. The policies themselves are in
the features, and are registered through `Feature.policies` or `RecordType.policy`.

Button data can be old or forged, so the policies also apply to a form's subject at every step, to
refresh screens, to GET pages and to the buttons of a quoted message. Handlers check only business
rules, such as state and deadlines. A hook that takes an id from typed text calls `authorise`
itself.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from bot.framework.callbacks import Callback
from bot.framework.email_links import is_open_to_link
from bot.framework.permissions import Permission
from bot.lib.refusal import Refusal, require_target

if TYPE_CHECKING:
    from bot.framework.feature import Feature, FormRoute
    from bot.framework.request import Request

ObjectIds = Mapping[str, int]
"""The objects that an action concerns, as {object type: id}."""

_FIELDS_WITHOUT_POLICY = frozenset(
    {
        # Positions and values.
        *("page", "first_item", "count", "index", "option", "enabled", "is_ticked", "year"),
        # Only compared with the current state, to detect an outdated screen.
        *("version", "number", "fingerprint", "restore_timestamp"),
        *("digest", "match_id"),
        # Authorised by its handler, since its type varies.
        "topic_number",
        # The subject of a form, which `authorise_form` checks.
        "form_subject",
        # Looked up only among the organisations for which the user may act.
        "acting_for",
        # Looked up only on the roll of the ballot or meeting of the same callback.
        *("voter", "invitee", "guest"),
        # Looked up only among the participants, and only for staff.
        "recipient",
        # Looked up only among the failed jobs, and only for staff.
        "job",
    }
)


@dataclass(frozen=True)
class Condition:
    """What must hold between the user and an object, such as "it is their own"."""

    holds: Callable[[Request, Any], bool]
    """Tests the object that the policy's `load` returns. It may raise Refusal itself."""
    refusal_key: str = "button-expired"
    """The locale key of the message shown if it does not hold. It says nothing about the object."""


def keep_id(_request: Request, object_id: int) -> int:
    """Return the id itself: the `Policy.load` of a type whose handlers take the bare id."""
    return object_id


@dataclass(frozen=True)
class Policy:
    """Who may see and change the objects of one type. A permission not listed here is denied."""

    any_object: Collection[Permission] = ()
    """Permissions whose holders may use them on every object of the type."""
    only_if: Mapping[Permission, Condition] = field(default_factory=dict)
    """Permissions whose holders may use them only on the objects that meet a condition."""
    load: Callable[[Request, int], Any] = keep_id
    """Returns the object for conditions and handlers; raises Refusal if there is none."""

    def covers(self, permission: Permission) -> bool:
        return permission in self.any_object or permission in self.only_if

    def check(self, request: Request, permission: Permission, object_id: int) -> None:
        """Raise Refusal unless the user may use the permission on the object."""
        if not (request.has_permission(permission) and self.covers(permission)):
            raise Refusal("button-expired")
        loaded = self.load(request, object_id)
        condition = self.only_if.get(permission)
        if condition and not condition.holds(request, loaded):
            raise Refusal(condition.refusal_key)


def authorise(request: Request, permission: Permission, objects: ObjectIds) -> None:
    """Raise Refusal unless the user may use the permission on all the objects."""
    # If there are objects, `Policy.check` tests the permission for each of them.
    if not objects and not request.has_permission(permission):
        raise Refusal("button-expired")
    for object_type, object_id in objects.items():
        policy = request.app.features.policies[object_type]
        policy.check(request, permission, object_id)


def authorise_callback(request: Request, callback: Callback) -> None:
    """Raise Refusal unless the user may press this button."""
    route = request.app.routes[type(callback)]
    link_subject = request.actor.link_subject
    if link_subject is not None and not is_open_to_link(request.app, callback, link_subject):
        raise Refusal("button-expired")
    if route.authorise:
        authorise(request, route.permission, {})
        route.authorise(request, callback)
    else:
        authorise(request, route.permission, object_ids(callback))


def decode_and_authorise(request: Request, data: str) -> Callback:
    """Turn button data into a callback that the user may use.

    Data from a user must come this way before anything acts on it.

    Raises:
        Refusal: If the data is unknown or the button is not allowed.
    """
    callback = require_target(request.app.renderer.codec.find(data))
    authorise_callback(request, callback)
    return callback


def authorise_form(request: Request, form_name: str, subject: int) -> FormRoute:
    """Return a form's route; raise Refusal unless the user may fill it in for this subject."""
    route = request.app.forms.get(form_name)
    is_link = request.actor.link_subject is not None
    if route is None or is_link:
        raise Refusal("form-out-of-date")
    authorise(request, route.permission, form_object_ids(route, subject))
    if route.authorise:
        route.authorise(request, subject)
    return route


def form_object_ids(route: FormRoute, subject: int) -> ObjectIds:
    """Return the objects that a form's subject stands for; raise Refusal if it is forged."""
    try:
        return route.subject(subject)
    except LookupError as error:
        raise Refusal("form-out-of-date") from error


def object_ids(callback: Callback) -> ObjectIds:
    """Return the objects that a callback's `<type>_id` fields name."""
    ids = {}
    for name, value in vars(callback).items():
        if name.endswith("_id") and name not in _FIELDS_WITHOUT_POLICY:
            ids[name.removesuffix("_id")] = value
    return ids


def check_policy_coverage(features: Feature) -> None:
    """Raise ValueError if a route names an object that no policy covers."""
    for route in features.routes:
        if isinstance(route.trigger, str) or route.authorise:
            continue
        for object_type in _object_types(route.trigger):
            policy = features.policies.get(object_type)
            if policy is None or not policy.covers(route.permission):
                raise ValueError(
                    f"{route.trigger.__name__} needs a policy for {object_type!r} "
                    f"with {route.permission.name}. "
                    "A field is named after its record's class, as `action_item_id` for ActionItem."
                )


def _object_types(callback_type: type[Callback]) -> Iterator[str]:
    for name, hint in callback_type.FIELD_TYPES.items():
        if name in _FIELDS_WITHOUT_POLICY:
            continue
        if name.endswith("_id"):
            yield name.removesuffix("_id")
        elif hint is int and name not in callback_type.FIELDS_WITHOUT_POLICY:
            raise ValueError(
                f"Name {callback_type.__name__}.{name} `<type>_id`, or list it as needing no policy"
                " in the class's FIELDS_WITHOUT_POLICY"
            )
