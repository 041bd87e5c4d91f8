"""Callbacks of the buttons that all forms share.

A `version` field is the `Draft.version` that the button was shown for. It identifies the draft,
and makes the button outdated once the draft changes.
"""

from __future__ import annotations

from typing import Annotated

from bot.ui.callbacks import Callback

MAX_ANSWER_BYTES = 46


class ChooseAnswer(Callback, tag="fa"):
    version: int
    value: Annotated[str, MAX_ANSWER_BYTES]
    """A choice, a suggested correction, or "#<index>" of one of the question's suggestions."""


class StepBack(Callback, tag="fb"):
    version: int


class SkipQuestion(Callback, tag="fs"):
    """Skip an optional question or clear its answer."""

    version: int


class KeepAnswer(Callback, tag="fk"):
    """Continue without changing the existing answer."""

    version: int


class LeaveForm(Callback, tag="fl"):
    """Close the form without submitting it."""

    version: int


class EditAnswer(Callback, tag="fc"):
    version: int
    question_key: Annotated[str, 24]


class ShowEditMenu(Callback, tag="fi"):
    """Ask which answer to edit, in a long form or at a confirmation step."""

    version: int


class SubmitForm(Callback, tag="fd"):
    version: int
    subject_id: int
    form_name: Annotated[str, 20]


class ResumeForm(Callback, tag="fr"):
    subject_id: int
    form_name: Annotated[str, 20]


class AskToRestartForm(Callback, tag="fo"):
    subject_id: int
    form_name: Annotated[str, 20]


class RestartForm(Callback, tag="fx"):
    """Delete the draft and open an empty one."""

    subject_id: int
    form_name: Annotated[str, 20]


class AskToDeleteDraft(Callback, tag="fe"):
    subject_id: int
    form_name: Annotated[str, 20]


class DeleteDraft(Callback, tag="fz"):
    subject_id: int
    form_name: Annotated[str, 20]


class FinishParts(Callback, tag="fg"):
    """Use the collected messages as the answer."""

    version: int


class DiscardParts(Callback, tag="fn"):
    """Discard the collected messages and ask the question again."""

    version: int
