"""The Bot API's schema, read from python-telegram-bot's signatures: checks JSON, and makes some up.

The library's own parser checks no types, and keeps unknown fields without complaint.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Sequence
from datetime import datetime
from functools import cache
from types import UnionType
from typing import Any, NamedTuple, Union, get_args, get_origin, get_type_hints

import telegram
from telegram._utils import types as aliases

NAMESPACE = vars(aliases) | vars(telegram)
SAMPLES = {str: "sample", int: 7, float: 7.5, bool: True, datetime: 1_772_000_000}
JSON_TYPES = {str: (str,), int: (int,), float: (int, float), bool: (bool,), datetime: (int,)}
MARKED_KEYBOARDS = {telegram.ForceReply, telegram.ReplyKeyboardRemove}
REQUIRED_DESPITE_DEFAULT = {
    telegram.ChatMemberRestricted.__init__: {"can_react_to_messages"},
    telegram.Poll.__init__: {"allows_revoting", "members_only"},
    telegram.PollOption.__init__: {"persistent_id"},
}
"""Fields that have a default only to keep the order of the library's arguments."""


class Field(NamedTuple):
    annotation: Any
    is_required: bool


NEWER_FIELDS = {
    telegram.ChatMemberAdministrator.__init__: {"can_send_welcome_messages": Field(bool, False)},
}
"""What the fake sends of Bot API 10.3, and the library does not know yet."""


def read_annotations(function: Callable) -> dict[str, Any]:
    return get_type_hints(function, localns=NAMESPACE)


@cache
def list_fields(function: Callable) -> dict[str, Field]:
    """Return the fields of a constructor or a method. Keyword-only ones are the library's own."""
    annotations = read_annotations(function)
    also_required = REQUIRED_DESPITE_DEFAULT.get(function, ())
    fields = dict(NEWER_FIELDS.get(function, {}))
    for name, parameter in inspect.signature(function).parameters.items():
        if name != "self" and parameter.kind is not parameter.KEYWORD_ONLY:
            json_name = "from" if name == "from_user" else name
            is_required = parameter.default is parameter.empty or name in also_required
            fields[json_name] = Field(annotations[name], is_required)
    return fields


def parse(model: Any, body: Any) -> Any:
    """Check a JSON object against a class of the library, and return its instance."""
    check_value(model, body, model.__name__)
    return model.de_json(body, None)


def check_value(annotation: Any, value: Any, path: str) -> None:
    """Raise ValueError if a JSON value has a wrong, missing or unknown field at any depth."""
    problems = []
    for variant in _list_variants(annotation):
        try:
            _check_variant(variant, value, path)
        except ValueError as error:
            problems.append(str(error))
        else:
            return
    raise ValueError("; ".join(problems))


def check_fields(function: Callable, values: dict[str, Any], path: str) -> None:
    """Raise ValueError unless these JSON values are valid arguments of the function."""
    fields = list_fields(function)
    if unknown := values.keys() - fields.keys():
        raise ValueError(f"{path} has no {unknown}")
    for name, field in fields.items():
        if name in values:
            check_value(field.annotation, values[name], f"{path}.{name}")
        elif field.is_required:
            raise ValueError(f"{path} lacks {name}")


def make_sample(annotation: Any) -> Any:
    """Return the smallest JSON value of a type: objects have only their required fields."""
    variants = _list_variants(annotation)
    variant = int if int in variants else variants[0]  # not every string is a chat's id
    if _is_array(variant):
        return [make_sample(get_args(variant)[0])]
    if _is_object(variant):
        return _make_required_fields(variant) | _read_constants(variant)
    return SAMPLES[variant]


def _check_variant(variant: Any, value: Any, path: str) -> None:
    if _is_array(variant) and isinstance(value, list):
        for item in value:
            check_value(get_args(variant)[0], item, path)
    elif _is_object(variant) and isinstance(value, dict):
        fields = dict(value)
        for name, constant in _read_constants(variant).items():
            if fields.pop(name, None) != constant:
                raise ValueError(f"{path}.{name} is not {constant}")
        check_fields(variant.__init__, fields, path)
    elif type(value) not in JSON_TYPES.get(variant, ()):
        raise ValueError(f"{path} is no {variant}")


def _list_variants(annotation: Any) -> list[Any]:
    """Return the members of a union, the kinds of a class such as ChatMember, or the type."""
    if get_origin(annotation) in {Union, UnionType}:
        return [variant for member in get_args(annotation) for variant in _list_variants(member)]
    if _is_object(annotation):
        return annotation.__subclasses__() or [annotation]
    return [annotation]


@cache
def _read_constants(model: Any) -> dict[str, Any]:
    """Return the fields that a class sets by itself, such as the `status` of ChatMemberLeft."""
    if model.__base__ is telegram.TelegramObject and model not in MARKED_KEYBOARDS:
        return {}
    body = model(**_make_required_fields(model)).to_dict()
    return {name: body[name] for name in body.keys() - list_fields(model.__init__).keys()}


def _make_required_fields(model: Any) -> dict[str, Any]:
    fields = list_fields(model.__init__).items()
    return {name: make_sample(field.annotation) for name, field in fields if field.is_required}


def _is_array(annotation: Any) -> bool:
    return get_origin(annotation) in {Sequence, list, tuple}


def _is_object(annotation: Any) -> bool:
    return isinstance(annotation, type) and issubclass(annotation, telegram.TelegramObject)
