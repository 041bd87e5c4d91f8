"""Makes up a value for any field of the Bot API, from aiogram's copy of the schema."""

from __future__ import annotations

import types
from datetime import datetime
from typing import Annotated, Any, Literal, Union, get_args, get_origin

from aiogram.types import Message
from pydantic import BaseModel

MESSAGE_FIELDS = {field.alias or name: field for name, field in Message.model_fields.items()}


def make_sample(annotation: Any) -> Any:
    """Return the smallest JSON value of a type: objects have only their required fields."""
    origin = get_origin(annotation)
    if origin in {Union, types.UnionType, Annotated}:
        return make_sample(get_args(annotation)[0])
    if origin is Literal:
        value = get_args(annotation)[0]
        return getattr(value, "value", value)
    if origin is list:
        return [make_sample(get_args(annotation)[0])]
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        sample = {}
        for name, field in annotation.model_fields.items():
            if field.is_required() or get_origin(field.annotation) is Literal:
                sample[field.alias or name] = make_sample(field.annotation)
        return sample
    return {str: "sample", int: 7, float: 7.5, bool: True, datetime: 1_772_000_000}.get(
        annotation, "sample"
    )
