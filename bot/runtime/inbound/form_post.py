"""Applies all fields of a web form at once, with the parsers and checks that a chat uses."""

from __future__ import annotations

import html
from dataclasses import dataclass, field, replace

from bot.framework.feature import FormRoute
from bot.framework.forms import engine, fields, pickers, services
from bot.framework.forms.draft import Draft, merge
from bot.framework.forms.question_types import InputKind, ParseContext, Question
from bot.framework.forms.questions import MOVE_REASON
from bot.framework.i18n import refusal_text
from bot.framework.policies import authorise_form
from bot.framework.request import Request
from bot.framework.screen import Linkified, Screen, Text, screen
from bot.lib.parsing.rich_text import RichText, keep_formatting
from bot.lib.refusal import Refusal
from bot.runtime.inbound.events import FormPost
from bot.runtime.inbound.form_input import check_file


def handle_form_post(request: Request, post: FormPost, *, is_new: bool) -> Screen:
    """Save the valid answers, and submit the form unless something must be fixed or checked.

    If the form can no longer be submitted, the reply quotes what was typed.
    """
    try:
        route = authorise_form(request, post.form_name, post.subject)
        if not is_new:
            return route.refresh(request, post.subject)
        draft = services.get_resumable_draft(request, post.form_name, post.subject)
    except Refusal as refusal:
        return _refusal_with_typed_text(request, post, refusal)
    route = services.load_route(request, draft)
    return _Submission(request, route, post, original=draft, draft=draft).handle()


def _refusal_with_typed_text(request: Request, post: FormPost, refusal: Refusal) -> Screen:
    """Explain a refusal and quote the typed fields, so that the user's text is not lost."""
    choice_keys = set()
    route = request.app.forms.get(post.form_name)
    if route is not None:
        for question in route.form.questions:
            if question.choices or question.is_picker:
                choice_keys.add(question.key)
    typed_texts = [text for key, text in post.texts.items() if text and key not in choice_keys]

    response = screen(refusal_text(refusal))
    if typed_texts:
        quote = Linkified("\n\n".join(typed_texts))
        response = response.append(Text.of("form-your-text", text=quote))
    return replace(response, is_refusal=True)


@dataclass
class _Submission:
    """One post of a form, while its fields are applied to the draft one after another."""

    request: Request
    route: FormRoute
    post: FormPost
    original: Draft
    """The draft as it was stored before the post."""
    draft: Draft
    """The draft with the fields that have been applied so far."""
    errors: dict[str, Refusal] = field(default_factory=dict)
    """Why fields were rejected, by question key."""
    filled_keys: set[str] = field(default_factory=set)
    """Answers that were extracted from another field, which the user has not seen yet."""

    def handle(self) -> Screen:
        for question in self.route.form.questions:
            try:
                self._apply_field(question)
            except Refusal as refusal:
                # The next attempt adds to the saved files, or is an edit of the saved text.
                keep = question.input_kind is InputKind.FILE or bool(question.text.correction_hint)
                self._reject(question.key, refusal, keep=keep)
        self.draft = engine.advance(self.route.form, self.draft)
        if not self.post.saves_only:
            required_errors = {}
            for question in self._questions():
                if question.key not in self.draft.answers:
                    required_errors[question.key] = Refusal("form-field-required")
            self.errors = required_errors | self.errors  # a more specific error wins
        response = self._run_checks() or self._finish()
        return replace(response, field_errors=self.errors)

    def _questions(self) -> list[Question]:
        """Return the page's questions that apply to the present answers."""
        state = self.draft.state
        questions = fields.page_questions(self.route.form, state)
        return [question for question in questions if question.when(state)]

    def _apply_field(self, question: Question) -> None:
        """Parse one field into the draft; raise Refusal if it is invalid."""
        key = question.key
        answers = self.draft.answers
        saved_text = fields.field_text(question, self.original, self.request.app.zone)
        text = self._posted_text(question, saved_text)
        state = self.draft.state
        if text:
            state = state.updated({key: text})
        if not question.applies(state):
            return
        if len(text) > question.text.max_page_chars and not question.is_picker:
            raise Refusal("text-too-long", limit=question.text.max_page_chars)
        # A ticked choice overrides one that was inferred from an earlier field.
        is_unchanged = text == saved_text.strip() and text not in question.choices
        if question.input_kind is InputKind.FILE:
            self._apply_files(question)
        elif question.input_kind is InputKind.MESSAGE:
            new_text = None if is_unchanged else text
            self._apply_message(question, new_text)
        elif not text and question.choices and self._reveals_questions(key):
            # The answer was inferred from another field, so the page hid the fields that depend
            # on it. Ask for the choice instead.
            self._set(key, None)
            self.filled_keys.discard(key)
        elif is_unchanged and answers.get(key):
            self._check_saved(question, answers[key])
        elif text:
            self._apply_text(question, text)
        else:
            self._clear(question)

    def _posted_text(self, question: Question, saved_text: str) -> str:
        text = self.post.texts.get(question.key, saved_text)
        if self.post.version != self.original.version:
            text = text or saved_text  # answered elsewhere after the page was opened
        if question.is_picker and self.route.form.is_edit:
            return pickers.with_unlisted(self.request, question, self.original, text)
        return text

    def _check_saved(self, question: Question, answer: str) -> None:
        if engine.needs_check(self.route.form, self.draft, question.key, answer):
            question.parse(answer, self._context())

    def _reveals_questions(self, key: str) -> bool:
        """Return whether some question applies only because of the answer with this key."""
        state = self.draft.state
        unanswered = state.updated({key: None})
        for question in self.route.form.questions:
            if question.when(state) and not question.when(unanswered):
                return True
        return False

    def _apply_text(self, question: Question, text: str) -> None:
        """Parse a typed text, which may answer further questions too."""
        typed = fields.as_typed(question, text)
        if question.input_kind is InputKind.FORMATTED:
            typed = keep_formatting(self.original.answers.get(question.key, ""), text)
        answer = services.resolve_answer(self.request, question, self.draft, typed)
        parsed = engine.parse_answers(question, answer, self._context())
        self._set(question.key, None)
        for key, value in parsed.items():
            if value and value != self.draft.answers.get(key) and key in self.post.texts:
                self.filled_keys.add(key)
            self._set(key, value)
        self.filled_keys.discard(question.key)

    def _apply_files(self, question: Question) -> None:
        entries = self.draft.answers.get(question.key, "").split()
        remaining = [entry for entry in entries if entry not in self.post.removed]
        if remaining:
            self._set(question.key, " ".join(remaining))
        else:
            self._clear(question)
        for reference in self._accepted_uploads(question):
            self._set(question.key, question.parse(reference, self._context()))

    def _apply_message(self, question: Question, new_text: str | None) -> None:
        """Save the text and the last file as one answer."""
        saved = fields.saved_content(question, self.draft)
        markup = saved.html if new_text is None else html.escape(new_text, quote=False)
        files = [file for file in saved.files if file not in self.post.removed]
        files += self._accepted_uploads(question)
        last_file = files[-1] if files else ""
        message = RichText(markup, last_file)
        self._set(question.key, question.parse(message.to_json(), self._context()))

    def _accepted_uploads(self, question: Question) -> list[str]:
        references = []
        for file in self.post.files.get(question.key, ()):
            try:
                check_file(file, question.files.extensions)
                references.append(file.reference)
            except Refusal as refusal:
                self._reject(question.key, refusal, keep=True)
        return references

    def _run_checks(self) -> Screen | None:
        """Run the form's checks, and return the screen of the first that gives one.

        Before each check the draft is saved as waiting for that answer, which is how the check
        would find it in a chat.
        """
        for key, check in self.route.checks.items():
            answers = dict(self.draft.answers)
            answer = answers.pop(key, None)
            if answer is None:
                continue
            waiting = replace(self.draft, step=key, answers=answers)
            services.save_draft(self.request, waiting)
            try:
                with self.request.savepoint():
                    if response := check(self.request, self.draft, answer):
                        return response
            except Refusal as refusal:
                self._reject(key, refusal)
        return None

    def _finish(self) -> Screen:
        """Show the fields again, or the review, or else submit the form."""
        request = self.request
        route = self.route
        draft = engine.advance(route.form, self.draft)
        conflict = self._find_conflict()
        notice = conflict or self._find_notice()
        if notice or self.errors:
            if draft.step == engine.REVIEW_STEP:
                draft = replace(draft, step=self._questions()[0].key)
            step = services.save_and_show_step(request, draft)
            if notice:
                step = step.prepend(notice)
            if conflict:
                step = replace(step, is_refusal=True)
            return step
        if draft.step != engine.REVIEW_STEP or route.has_review_on_page(request, draft):
            return services.save_and_show_step(request, draft)
        try:
            with request.savepoint():
                return services.submit_draft(request, route, draft, is_silent=route.form.is_edit)
        except Refusal as refusal:
            draft = replace(draft, step=self._questions()[0].key)
            return services.save_and_show_step(request, draft, refusal=refusal)

    def _find_conflict(self) -> Text | None:
        """Return a message if the draft or its questions have changed since the page was shown."""
        if self.post.version != self.original.version:
            return Text("form-changed-elsewhere")
        keys = {question.key for question in self._questions()}
        if self.route.form.build_for and not keys <= self.post.texts.keys():
            return Text("form-questions-changed")
        return None

    def _find_notice(self) -> Text | None:
        """Return the reason to show the fields again even if all of them are valid."""
        # The end of a moved record follows its start, which needs no second look.
        if self.filled_keys and MOVE_REASON not in self.post.texts:
            return Text("form-fields-filled")
        is_unchanged = not (self.errors or self.draft.has_changes)
        if self.route.needs_confirmation and is_unchanged and self.route.form.needs_changes:
            return Text("form-unchanged")
        if self.post.saves_only:
            return Text("form-saved")
        return None

    def _context(self) -> ParseContext:
        return ParseContext(
            self.draft.answers, self.request.local_now, self.draft.control, is_whole_answer=True
        )

    def _set(self, key: str, value: str | None) -> None:
        """Set an answer, or remove it with None."""
        self.draft = replace(self.draft, answers=merge(self.draft.answers, {key: value}))

    def _clear(self, question: Question) -> None:
        """Mark an optional question as skipped, and a required one as unanswered."""
        if question.optional:
            self._set(question.key, "")
        else:
            self._set(question.key, None)

    def _reject(self, key: str, refusal: Refusal, *, keep: bool = False) -> None:
        """Record a field's error and remove its answer, unless `keep` protects a saved one."""
        self.errors.setdefault(key, refusal.with_traceback(None))
        if not (keep and self.draft.answers.get(key)):
            self._set(key, None)
