"""The buttons of the inbox."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from bot.framework.callbacks import Callback

ChoiceKey = Annotated[str, 44]
"""A `FilingChoice.key`."""


class Topic(StrEnum):
    """The types whose cards offer "Write to the organisers". A reply can have any subject."""

    GENERAL = "g"
    MEETING = "m"
    ANNOUNCEMENT = "n"
    APPLICATION = "a"
    ACTION_ITEM = "i"


class ShowInbox(Callback, tag="inbox"):
    pass


class ShowInboxItem(Callback, tag="qo"):
    inbox_item_id: int


class WriteToOrganisers(Callback, tag="qn"):
    topic_number: int = 0
    """The id of the record that it is about."""
    topic: Topic = Topic.GENERAL


class SendToOrganisers(Callback, tag="qp"):
    inbox_item_id: int


class FillForm(Callback, tag="qj"):
    """Start an organiser's job from her own held message."""

    inbox_item_id: int
    form_subject: int
    form_name: Annotated[str, 28]


class AnswerItem(Callback, tag="qr"):
    inbox_item_id: int


class FileItem(Callback, tag="qf"):
    inbox_item_id: int
    choice: ChoiceKey


class SetItemClosed(Callback, tag="qd"):
    inbox_item_id: int
    enabled: int
    """1 to close the item, 0 to reopen it."""


class ShowInboxAnswer(Callback, tag="qa"):
    inbox_answer_id: int
