"""`Form`: a sequence of questions, and how it is reviewed and submitted."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING

from bot.framework.forms.draft import (
    Draft,
)
from bot.framework.forms.question_types import ParseContext, Question
from bot.framework.screen import Button, Text, Value
from bot.lib.refusal import Refusal

if TYPE_CHECKING:
    from bot.framework.request import Context, Request
    from bot.lib.parsing.form_reading import Reading

UnusableChoices = Mapping[tuple[str, str], Refusal]
"""Why a choice cannot be used, by (question key, choice)."""


@dataclass(frozen=True)
class Form:
    """A sequence of questions, asked one at a time in a chat and all at once on the web.

    Pass it to `Routes.form`. The answers are strings, by `Question.key`, and "" means none. Until
    they are submitted, they are a `Draft` in the database. The *review* is the last screen, on
    which the user can check and change them.
    """

    name: str
    """Stored in drafts and buttons, and part of locale keys such as `form-name-<name>`."""
    questions: tuple[Question, ...]
    """In the order of asking. `bot.framework.forms.questions` builds the common kinds."""
    is_irreversible: bool = False
    """Submitting cannot be undone or affects somebody at once, so a review is always shown."""
    is_destructive: bool = False
    """Whether submitting cancels something, so that its button is red."""
    is_sent_at_once: bool = False
    """A chat submits it with the last answer, although it has several questions."""
    is_reviewed_if: Callable[[Request, Draft], bool] = lambda _request, _draft: False
    """Whether these answers get a review although the form does not usually need one."""
    is_edit: bool = False
    """It edits a record, so only the answers that were changed are checked."""
    custom_title: Text | None = None
    """Replaces the message `form-name-<name>` as the title."""
    echo: Callable[[Request, Draft], Value] | None = None
    """Returns what has been understood so far, which a chat shows above each question.

    It replaces "Meeting · step 2 of 4", which suits only a form of fixed length. Answers may be
    missing from the draft.
    """
    summary: Text | None = None
    """A sentence under the title of its page."""
    related_pages: Callable[[Request, int], Sequence[Button]] = lambda _request, _subject: ()
    """Given `Draft.subject`, returns links to what users expect among its fields, but is not."""
    submit_label: Text | None = None
    """Replaces the message `form-send-<name>` on the button that submits it."""
    find_unusable_choices: Callable[[Context, Draft], UnusableChoices] = lambda _context, _draft: {}
    """Returns the choices that the database rules out, given the draft's answers.

    They are not offered. If a later answer rules out an earlier one, that is asked again.
    """
    build_for: Callable[[Request, int], Form] | None = None
    """Returns this form with the questions for one subject, if those are made from data.

    It gets `Draft.subject`, and is called whenever a draft is used, so saved drafts follow the
    data. A question whose meaning has changed must therefore get another key.
    """
    read: Callable[[Request, str, ParseContext], Reading] | None = None
    """Returns what a whole message says about its questions; see `bot.framework.forms.reading`.

    It may run outside the transaction, so it must not use the request unless `read_uses_store`.
    """
    read_uses_store: bool = False
    """Whether `read` looks something up, and so runs within the transaction each time."""

    @property
    def title(self) -> Text:
        """What users call it: `custom_title`, or else the message `form-name-<name>`."""
        return self.custom_title or Text(f"form-name-{self.name}")

    @cached_property
    def questions_by_key(self) -> dict[str, Question]:
        """Its `questions` by their keys."""
        return {question.key: question for question in self.questions}

    @property
    def defaults(self) -> dict[str, str]:
        """The `Question.default` of each question that has one, by key."""
        return {each.key: each.default for each in self.questions if each.default is not None}

    @property
    def has_defaults(self) -> bool:
        """Whether it opens with answers: its `defaults`, or the values of the edited record."""
        return self.is_edit or bool(self.defaults)

    @property
    def needs_changes(self) -> bool:
        """Whether submitting the answers with which it opened would do nothing.

        A form of one picker opens complete if there is only one option, with nothing to change.
        """
        is_single_picker = self.has_single_question and self.questions[0].is_picker
        return self.is_edit or not (self.has_defaults or is_single_picker)

    @property
    def has_single_question(self) -> bool:
        """Whether it always has just one question, which a form with `build_for` does not."""
        return len(self.questions) == 1 and self.build_for is None

    @property
    def has_single_step(self) -> bool:
        """Whether it `has_single_question` and does not edit a record."""
        return self.has_single_question and not self.is_edit

    @property
    def needs_review(self) -> bool:
        """Whether a review screen precedes submission; otherwise the last answer submits."""
        if self.is_irreversible:
            return True
        return not self.has_single_step and not self.is_sent_at_once
