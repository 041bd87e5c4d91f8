"""Callbacks of the buttons that all forms share."""

from __future__ import annotations

from typing import Annotated

from bot.framework.callbacks import Callback

MAX_ANSWER_BYTES = 46


class StepCallback(Callback):
    """A button that becomes outdated once its draft changes."""

    version: int
    """The `Draft.version` that the button was shown for, which also identifies the draft."""


class ChooseAnswer(StepCallback, tag="fa"):
    """Answer the current question with a choice or a suggestion."""

    value: Annotated[str, MAX_ANSWER_BYTES]
    """A choice, a suggested correction, or "#<index>" of one of the question's suggestions."""


class TakeOffer(StepCallback, tag="fo"):
    """Answer the current question with a doubtful reading of the user's message."""

    number: int


class AddUnusedWords(StepCallback, tag="fw"):
    """Make the words of her message that went nowhere the covering text."""


class PickOption(StepCallback, tag="fp"):
    """Choose an option of a picker, untick it, or take a file out of a list."""

    option: int
    is_ticked: int


class ShowOptions(StepCallback, tag="fq"):
    """Show all of a picker's options again, after a typed text has narrowed them."""


class StepBack(StepCallback, tag="fb"):
    """Go back to the previous question."""


class SkipQuestion(StepCallback, tag="fs"):
    """Skip an optional question or clear its answer."""


class KeepAnswer(StepCallback, tag="fk"):
    """Continue without changing the existing answer."""


class LeaveForm(StepCallback, tag="fl"):
    """Close the form, and discard its draft."""


class ShowAnswers(StepCallback, tag="fe"):
    """List the answers of a complete draft, to choose one to change."""


class EditAnswer(StepCallback, tag="fc"):
    """Reopen a question from the review, or flip a switch."""

    question_key: Annotated[str, 40]


class UseCorrection(StepCallback, tag="ft"):
    """Answer a question with the text that was typed at the review."""

    question_key: Annotated[str, 40]


class ChangeAnswer(StepCallback, tag="fg"):
    """Give a question another of its choices, straight from the review."""

    key_and_choice: Annotated[str, 40]
    """The question's key, a space, and the choice."""


class SubmitForm(StepCallback, tag="fd"):
    """Submit the form. It names the form, so that a repeated press can show the subject."""

    form_subject: int
    form_name: Annotated[str, 28]


class SubmitSilently(StepCallback, tag="fn"):
    """Like `SubmitForm`, for an edit of which the recipients are not to be told."""

    form_subject: int
    form_name: Annotated[str, 28]


class ResumeForm(Callback, tag="fr"):
    """Show a draft's current step. It has no version, and so works as long as the draft exists."""

    form_subject: int
    form_name: Annotated[str, 28]


class RestartForm(StepCallback, tag="fx"):
    """Delete the draft and start the form again."""


class RestoreDraft(StepCallback, tag="fu"):
    """Bring back a draft that has just been discarded."""
