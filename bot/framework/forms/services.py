"""Form operations for features and the router: open, answer, submit, leave and resume."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from zlib import crc32

from bot.framework.confirmation import UnconfirmedError, asking_first
from bot.framework.email_links import NO_SUBJECT, subject_of
from bot.framework.feature import FormRoute
from bot.framework.forms import engine, hour_step, pickers, reading, reviews, text_keys, views
from bot.framework.forms.callbacks import ResumeForm, SubmitForm, SubmitSilently
from bot.framework.forms.draft import (
    Answers,
    Draft,
    FormState,
    Replacement,
    ShownReview,
    merge,
)
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Question, Widget
from bot.framework.forms.rehearsal import Outgoing, rehearse, rehearse_consequences
from bot.framework.i18n import match_label, refusal_text
from bot.framework.policies import authorise_form, form_object_ids
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.framework.screen import Button, Closing, ReplyKind, Screen, Text
from bot.lib.parsing.datetimes import HourNeededError
from bot.lib.parsing.rich_text import RichText, strip_html
from bot.lib.refusal import Refusal, is_refused

_TRANSITIONS = {
    "form-back": engine.step_back,
    "form-keep": engine.keep_answer,
    "form-remove": engine.skip_question,
    "form-skip": engine.skip_question,
}
"""The moves between steps, by the locale key of the button, whose label can also be typed."""


def load_route(request: Request, draft: Draft) -> FormRoute:
    """Return the route of an authorised draft, whose form has the questions for its subject."""
    return _with_questions(request, request.app.forms[draft.form], draft.subject)


def _with_questions(request: Request, route: FormRoute, subject: int) -> FormRoute:
    if route.form.build_for is None:
        return route
    return replace(route, form=route.form.build_for(request, subject))


def open_form_with_defaults(
    request: Request,
    form: Form,
    subject: int = 0,
    answers: Mapping[str, str] | None = None,
    *,
    step: str = "",
) -> Screen:
    """Start a form that was declared with `Routes.form`, or offer the user's draft of it.

    `answers` are those that the user has already given; they replace any such draft. Pass a
    `FormState` to hide questions or to set the preset as well.
    `step` is the key of the question to start at, even if it has an answer.

    Raises:
        Refusal: If the user may not fill in the form, or a required picker has no options.
    """
    route = authorise_form(request, form.name, subject)
    route = _with_questions(request, route, subject)
    form = route.form
    initial = _initial_answers(request, route, subject)
    draft = engine.new_draft(form, subject_id=subject, answers=answers or {}, initial=initial)
    saved = request.store.drafts.find(request.actor.id, form.name, subject)
    if saved and saved.has_changes and not answers:
        return views.saved_draft_screen(form, fit_to_form(request, saved)).marked(
            route.marker(request)
        )
    first = form.questions[0]
    may_be_preset = first.is_picker and not first.optional
    if form.has_single_question and not (may_be_preset or answers):
        # Ask it even if it has a default: the review of such a form has no button that leads to it.
        draft = replace(draft, step=first.key)
    if step:
        draft = engine.jump_to_question(form, draft, step)
    if saved and replace(draft, version=saved.version) == saved:
        draft = saved  # as after a double tap: the question in the chat keeps its buttons
    else:
        draft = replace(draft, version=_initial_version(request))
    first_step = save_and_show_step(request, draft)
    if subject:  # the card on which the form was opened stays
        return first_step.as_note()
    return first_step.shown_as(ReplyKind.STEP)


def open_form_to_read(
    request: Request,
    draft: Draft,
    message: RichText,
    written_at: datetime,
    source: Subject | None = None,
) -> Screen:
    """Start a form from a message and its files, or ask whether it replaces an earlier draft.

    Args:
        draft: Names the form and its subject, and has any answers that were given already.
        source: The record that holds the chat message. An edit of it will then reach the draft.

    Raises:
        Refusal: If the user may not fill in the form, or it reads no messages.
    """
    route = authorise_form(request, draft.form, draft.subject)
    form = route.form
    initial = _initial_answers(request, route, draft.subject)
    draft = engine.new_draft(form, subject_id=draft.subject, answers=draft.answers, initial=initial)
    draft = reading.add_files(form, replace(draft, step=""), message.file, request.local_now)
    draft = reading.add_text(request, form, draft, message.html, written_at)
    saved = request.store.drafts.find(request.actor.id, form.name, draft.subject)
    texts = draft.answers[reading.TEXTS_KEY]
    if saved and saved.answers.get(reading.TEXTS_KEY) == texts:  # as after a double tap
        draft = saved
    elif saved and saved.has_changes:
        waiting = Replacement(draft.state, source.key if source else "")
        saved = replace(saved, control=replace(saved.control, waiting=waiting))
        request.store.drafts.save(request.actor.id, saved, request.now, is_open=False)
        return views.saved_draft_screen(form, saved).marked(route.marker(request)).as_note()
    else:
        draft = replace(draft, version=_initial_version(request))
    step = save_and_show_step(request, draft).as_note()
    if source:
        request.store.typed_messages.move_to_draft(
            request.actor.id, source, draft, reading.step_of(0)
        )
    return step


def start_over(request: Request, draft: Draft) -> Screen:
    """Delete a draft and open the same form with its initial answers, or a new message's."""
    request.store.drafts.delete(request.actor.id, draft)
    waiting = draft.control.waiting or Replacement(FormState())
    form = request.app.forms[draft.form].form
    step = open_form_with_defaults(request, form, draft.subject, waiting.state)
    if waiting.source_key:
        request.store.typed_messages.move_to_draft(
            request.actor.id, Subject.from_key(waiting.source_key), draft, reading.step_of(0)
        )
    return step


def prepare_draft(request: Request, form_name: str, subject: int, answers: Answers) -> Draft:
    """Save a draft for the buttons of another screen, without opening it: typed text passes it by.

    Raises:
        Refusal: If the user may not fill in the form.
    """
    route = _with_questions(request, authorise_form(request, form_name, subject), subject)
    initial = _initial_answers(request, route, subject)
    draft = engine.new_draft(route.form, subject_id=subject, answers=answers, initial=initial)
    draft = replace(draft, version=_initial_version(request))
    request.store.drafts.save(request.actor.id, draft, request.now, is_open=False)
    show_confirmation(request, draft)  # that screen's buttons rest on the usual review
    return draft


def _initial_answers(request: Request, route: FormRoute, subject: int) -> FormState:
    """Return the answers with which a form opens; raise Refusal if it cannot be opened now."""
    form = route.form
    own = engine.to_state(route.initial(request, subject) if route.initial else {})
    initial = FormState({**form.defaults, **own, **_look_up_facts(request, form)}, own.control)
    for question in form.questions:
        if question.is_picker and not initial.get(question.key):
            initial = _preset_picker(request, form, question, initial, subject)
        elif question.is_picker and question.default == initial[question.key]:
            initial = _hide_if_no_other_option(request, question, initial, subject)
    return initial


def _look_up_facts(request: Request, form: Form) -> dict[str, str]:
    facts: dict[str, str] = {}
    for question in form.questions:
        if question.look_up:
            facts |= question.look_up(request)
    return facts


def fit_to_form(request: Request, draft: Draft) -> Draft:
    """Return a stored draft as its form now needs it. Nothing is saved.

    A form made from data may have other questions than when the draft was begun. A new one
    gets the answer with which it would open, or else is asked. Call this on every draft that is
    loaded to be shown or answered, once its form is authorised.
    """
    route = load_route(request, draft)
    if facts := _look_up_facts(request, route.form):
        draft = replace(
            draft,
            answers={**draft.answers, **facts},
            initial_answers={**draft.initial_answers, **facts},
        )
    if engine.lacks_initial_answers(route.form, draft):
        try:
            initial = _initial_answers(request, route, draft.subject)
        except Refusal:  # a draft may be finished even if no new one could be begun
            initial = FormState(route.form.defaults)
        draft = engine.add_initial_answers(route.form, draft, initial)
    return engine.repair_step(route.form, draft)


def _preset_picker(
    request: Request, form: Form, question: Question, initial: FormState, subject: int
) -> FormState:
    """Hide an optional picker that has no options, and take the only option of a required one.

    An edit asks even then: it saves only what differs from the initial answers.
    """
    if question.optional and question.picker and question.picker.is_known_to_have_options(request):
        return initial
    options = pickers.list_options(request, question, subject)
    if question.optional:
        if options:
            return initial
        return initial.hiding(question.key)
    if not options and question.applies(initial):
        raise Refusal("pick-no-options", label=Text(text_keys.label_key(question.key)))
    if len(options) == 1 and not form.is_edit:
        [only_id] = options
        return initial.updated({question.key: str(only_id)})
    return initial


def _hide_if_no_other_option(
    request: Request, question: Question, initial: FormState, subject: int
) -> FormState:
    """Hide a picker that offers nothing but its default. Its answer is then not submitted."""
    ids = {str(option_id) for option_id in pickers.list_options(request, question, subject)}
    if ids == {question.default}:
        return initial.hiding(question.key)
    return initial


def save_draft(request: Request, draft: Draft) -> bool:
    """Save a draft; in a chat, make it the open one. Return whether that closed another.

    A page names its own draft, and leaves the chat's question waiting.
    """
    drafts = request.store.drafts
    is_in_chat = not request.sender.session
    closed_another = is_in_chat and drafts.close_open(request.actor.id, unless=draft)
    drafts.save(request.actor.id, draft, request.now, is_open=is_in_chat)
    return closed_another


def save_and_show_step(request: Request, draft: Draft, *, refusal: Refusal | None = None) -> Screen:
    """Save the draft and show its step, with `refusal` above it.

    If this interrupts another form, the step is sent as a new message, because people answer the
    latest question in the chat. An answer that has become unusable is asked again instead.
    """
    if unusable := _find_unusable_answer(request, draft):
        key, refusal = unusable
        form = load_route(request, draft).form
        restored = None
        if form.is_edit and draft.answers[key] != draft.initial_answers.get(key):
            restored = draft.initial_answers.get(key)  # so that "Back" keeps the record's value
        draft = replace(draft, answers=merge(draft.answers, {key: restored}))
        draft = engine.jump_to_question(form, draft, key)
    interrupted_another = save_draft(request, draft)
    response = show_step(request, draft, refusal=refusal)
    if interrupted_another:
        return response.as_note()
    return response


def _find_unusable_answer(request: Request, draft: Draft) -> tuple[str, Refusal] | None:
    """Return the key of the first answer that `Form.find_unusable_choices` rules out, and why."""
    form = load_route(request, draft).form
    submitted = engine.answers_to_submit(form, draft.state)
    for (key, choice), refusal in form.find_unusable_choices(request, draft).items():
        if submitted.get(key) == choice:
            return key, refusal
    return None


def show_step(
    request: Request,
    draft: Draft,
    *,
    refusal: Refusal | None = None,
    only_ids: Sequence[int] = (),
) -> Screen:
    """Return the screen of the draft's current question or review, without saving the draft.

    `only_ids` narrows the options of a picker.
    """
    route = load_route(request, draft)
    form = route.form
    question = engine.current_question(form, draft)
    if question is None:
        step = show_confirmation(request, draft)
    elif question.is_picker:
        step = pickers.picker_screen(request, form, draft, question, only_ids)
    elif draft.control.typed_day:
        step = hour_step.hour_screen(request, form, draft, question, refusal)
        step = step.append(*reading.explain_doubt(request, form, draft))
    elif question.is_file_list:
        step = pickers.file_list_screen(request, form, draft, question)
    else:
        unusable = form.find_unusable_choices(request, draft)
        choices = [choice for choice in question.choices if (question.key, choice) not in unusable]
        question = replace(question, choices=replace(question.choices, values=tuple(choices)))
        step = views.question_screen(request, form, draft, question, refusal=refusal)
        step = step.append(*_attached_files(request, form, draft, question))
        offers = reading.show_offers(request, form, draft)
        step = step.append(*reading.explain_doubt(request, form, draft), *offers.blocks)
        step = step.prepend_buttons(*offers.buttons)
    if question:
        step = step.append_buttons(*question.buttons(request, draft))
    if form.build_for:  # the summary says whose questions these are
        step = step.append(Closing(form.summary))
    source = ResumeForm(draft.subject, draft.form)
    step = replace(step, source=source, version=draft.version, marker=route.marker(request))
    if refusal:
        return replace(step.prepend(refusal_text(refusal)), is_refusal=True)
    return step


def show_confirmation(request: Request, draft: Draft) -> Screen:
    """Return the review of a complete draft, and record what it shows for `is_as_reviewed`.

    A request that may only read cannot rehearse, so its button stands for the earlier review.
    The earlier record also stays if only the clock has moved, so that its buttons still work.
    """
    review, digest = _draw_review(request, draft)
    if request.store.sql.read_only:
        return review
    if draft.control.warned:  # or the review's button would count as the "Yes"
        unwarned = replace(draft, control=replace(draft.control, warned=0))
        request.store.drafts.save(request.actor.id, unwarned, request.now, is_open=False)
    shown = request.store.drafts.find_review(request.actor.id, draft.version)
    if shown is None or not _reads_the_same(request, draft, shown, digest):
        shown = ShownReview(digest, request.now)
        request.store.drafts.save_review(request.actor.id, draft.version, shown)
    return review


def _draw_review(request: Request, draft: Draft) -> tuple[Screen, int]:
    """Return the answers in words with the button that submits them, and a checksum of all that."""
    route = load_route(request, draft)
    form = route.form
    preview: reviews.Review | Text | Screen = reviews.Review(Text("form-review"))
    if form.is_edit and not (route.warning and draft.has_changes):
        preview = reviews.answers_screen(request, form, draft)
        if draft.has_changes or form.build_for:  # figures that are asked for may be the known ones
            preview = preview.append_buttons(submit_button(request, draft))
        preview = preview.append_buttons(views.leave_button(form, draft))
    elif route.warning:
        preview = route.warning(request, draft)
    elif not form.needs_review and draft.control.is_late:
        preview = reviews.review_late_answer(request, route, draft)
    if isinstance(preview, Screen):
        consequences = rehearse_consequences(request, route, draft)
        preview = reading.add_to_review(form, draft, preview).append(Closing(*consequences))
        return preview, _digest(request, preview)
    in_words = pickers.answers_in_words(request, form, draft.answers, draft.subject)
    submit = submit_button(request, draft)
    paper = None
    if isinstance(preview, reviews.Review) and preview.cards:
        outgoing = rehearse(request, route, draft, preview.cards, is_watched=True)
        paper = preview.paper
    else:
        outgoing = Outgoing(consequences=rehearse_consequences(request, route, draft))
    review = reviews.review_screen(form, draft, in_words, preview, submit, outgoing)
    review = reading.add_to_review(form, draft, review).append(Closing(*outgoing.consequences))
    return review, _digest(request, review, paper)


def _digest(request: Request, review: Screen, paper: object = None) -> int:
    """Leave out the addresses of links, which may hold an id that only the rehearsal allocated."""
    page = request.app.renderer.render_page(review, request.language)
    labels = [button.label for button in page.actions]
    return crc32(repr((strip_html(page.html), labels, paper)).encode())


def is_as_reviewed(request: Request, draft: Draft) -> bool:
    """Return whether the draft's review would still read as it was last shown, if it was shown."""
    shown = request.store.drafts.find_review(request.actor.id, draft.version)
    if shown is None:
        return True
    _review, digest = _draw_review(request, draft)
    return _reads_the_same(request, draft, shown, digest)


def _reads_the_same(request: Request, draft: Draft, shown: ShownReview, digest: int) -> bool:
    """Compare a review that was shown with the present one, which has this digest.

    If they differ, it is drawn again for the time at which it was shown, so that the clock makes no
    difference.
    """
    if digest == shown.digest:
        return True
    then = shown.at.astimezone(request.now.tzinfo)  # the digest has the `repr` of times
    _review, digest_then = _draw_review(replace(request, now=then), draft)
    return digest_then == shown.digest


def submit_button(request: Request, draft: Draft) -> Button:
    route = load_route(request, draft)
    translator = request.app.renderer.translator
    key = translator.choose_key(text_keys.submit_key(route.form), "record-save")
    label = route.form.submit_label or Text(key)
    if route.submit_label:
        label = route.submit_label(request, draft.state)
    button = Button(label, SubmitForm(draft.version, draft.subject, draft.form))
    if route.form.is_destructive:
        return button.as_confirmation()
    return button.as_primary()


def _attached_files(request: Request, form: Form, draft: Draft, question: Question) -> list[Text]:
    """Name the files that have come ahead of the text which is being asked for."""
    if question.key in draft.answers:
        return []
    lines = []
    for other_question in form.questions:
        references = draft.answers.get(other_question.key)
        if other_question.is_file_list and references:
            names = pickers.in_words(request, other_question, references)
            lines.append(views.answer_line(other_question, names))
    return lines


def _initial_version(request: Request) -> int:
    """Return a version above those of all earlier drafts, whose buttons may still be in the chat.

    It starts as a timestamp in microseconds and grows by one per change, so it never reaches the
    versions of a later draft.
    """
    version = int(request.now.timestamp() * 1_000_000)
    for draft in request.store.drafts.list_for_person(request.actor.id):
        version = max(version, draft.version + 1)
    return version


def handle_answer(request: Request, draft: Draft, text: str) -> Screen:
    """Validate and save an answer, then show the next step or submit a form that has no review.

    An invalid answer gets the reason, and the same buttons.
    """
    route = load_route(request, draft)
    question = engine.current_question(route.form, draft)
    if question and question.is_picker:
        return _pick_by_name(request, draft, question, text)
    if draft.control.typed_day and text.isdecimal():
        text = f"at {text}"  # after "At what time?", a number can only be an hour
    try:
        if question:
            text = resolve_answer(request, question, draft, text)
            if matches := _search_next_pickers(request, route.form, draft, question, text):
                return matches
        updated = engine.apply_answer(route.form, draft, text, now=request.local_now)
    except engine.PartlyReadError as refusal:
        draft = replace(draft, answers=merge(draft.answers, refusal.updates))
        save_draft(request, draft)
        return show_step(request, draft, refusal=refusal)
    except HourNeededError as needed:
        return save_and_show_step(
            request, engine.keep_day(draft, needed.day), refusal=needed.reason
        )
    except Refusal as refusal:
        step = show_step(request, draft, refusal=refusal)
        return views.refused_answer_screen(step, question, refusal) if question else step
    if question and text in question.choices and reading.TEXTS_KEY in updated.answers:
        updated = reading.read_after_choice(request, route.form, replace(updated, step=draft.step))
    # One text may answer several questions.
    changed = {key for key, value in updated.answers.items() if value != draft.answers.get(key)}
    return _run_checks(request, updated, changed | {draft.step}) or continue_form(request, updated)


def _search_next_pickers(
    request: Request, form: Form, draft: Draft, question: Question, text: str
) -> Screen | None:
    """Offer what fits a name that was typed one step early, as at "Who is responsible?"."""
    if text in question.choices or not any(map(str.isalnum, text)):
        return None
    questions = form.questions_by_key
    for choice, key in question.choices.pickers.items():
        chosen = replace(draft, answers={**draft.answers, question.key: choice})
        if ids := pickers.find_options(pickers.list_offered(request, questions[key], chosen), text):
            chosen = engine.jump_to_question(form, chosen, key)
            save_draft(request, chosen)
            return show_step(request, chosen, only_ids=ids)
    return None


def _pick_by_name(request: Request, draft: Draft, question: Question, text: str) -> Screen:
    """Pick the options that a text names, or show those that fit it if it is ambiguous.

    A text that names none goes to `Question.parse_many`, if the picker has one.
    """
    try:
        named_ids, fitting_ids = pickers.match_typed(request, question, draft, text)
    except Refusal as refusal:
        if question.parse_many is None:
            return show_step(request, draft, refusal=refusal)
        form = load_route(request, draft).form
        return continue_form(request, engine.apply_answer(form, draft, text, now=request.local_now))
    if not named_ids:
        return show_step(request, draft, only_ids=fitting_ids)
    if question.widget is not Widget.CHECKBOXES:
        return pick_options(request, draft, question, named_ids, is_ticked=True)
    draft = pickers.with_ticks(question, draft, named_ids, is_ticked=True)
    save_draft(request, draft)
    return show_step(request, draft, only_ids=fitting_ids)


def pick_options(
    request: Request, draft: Draft, question: Question, ids: Sequence[int], *, is_ticked: bool
) -> Screen:
    """Answer a picker of one option and go on, or change the ticks of a picker of several."""
    if question.widget is not Widget.CHECKBOXES:
        draft = replace(draft, answers={**draft.answers, question.key: str(ids[0])})
        draft = engine.advance(load_route(request, draft).form, draft)
        return _run_checks(request, draft, [question.key]) or continue_form(request, draft)
    draft = pickers.with_ticks(question, draft, ids, is_ticked=is_ticked)
    save_draft(request, draft)
    return show_step(request, draft)


def _run_checks(request: Request, draft: Draft, keys: Collection[str]) -> Screen | None:
    """Check the answers with these keys; return the screen of the first check that fails."""
    for key, check in request.app.forms[draft.form].checks.items():
        if key not in keys:
            continue
        response = check(request, draft, draft.answers.get(key, ""))
        if response is not None:
            return response
    return None


def handle_typed_navigation(request: Request, draft: Draft, text: str) -> Screen | None:
    """Act on a typed button label such as "Back", "Skip" or "Cancel"; None for any other text."""
    form = load_route(request, draft).form
    transitions = dict(_TRANSITIONS)
    if question := engine.current_question(form, draft):
        transitions[question.skip_key] = engine.skip_question
    keys = (*transitions, "form-cancel")
    translate = request.app.renderer.translator.for_language(request.language)
    key = match_label(text, {key: translate(key) for key in keys})
    if key is None:
        return None
    has_no_step_to_go_to = form.has_single_question and key in {"form-back", "form-keep"}
    if key == "form-cancel" or has_no_step_to_go_to:
        return leave_draft(request, draft)
    return apply_transition(request, draft, transitions[key])


def resolve_answer(request: Request, question: Question, draft: Draft, text: str) -> str:
    """Return the value of the choice or suggestion with this label, else the text itself."""
    labels = {choice: text_keys.choice_label(question, choice) for choice in question.choices}
    for label, answer in question.suggest(draft.state).answers:
        labels[answer] = label
    translate = request.app.renderer.translator.to_plain_text
    translated = {value: translate(label, request.language) for value, label in labels.items()}
    return match_label(text, translated) or text


def apply_transition(
    request: Request, draft: Draft, transition: Callable[[Form, Draft], Draft]
) -> Screen:
    """Apply an engine function such as `step_back` to the draft, then `continue_form`."""
    form = load_route(request, draft).form
    return continue_form(request, transition(form, draft))


def continue_form(request: Request, draft: Draft) -> Screen:
    """Save the draft and show its step, or submit it if it is complete and needs no review."""
    route = load_route(request, draft)
    if draft.step != engine.REVIEW_STEP or draft.control.is_late:
        return save_and_show_step(request, draft)
    if route.form.needs_review or route.form.is_reviewed_if(request, draft):
        return save_and_show_step(request, draft)
    return _submit_without_review(request, route, draft)


def submit_reviewed(
    request: Request, route: FormRoute, draft: Draft, *, is_silent: bool = False
) -> Screen:
    """Submit a draft if its review is still true (product rule 10).

    Otherwise a question that must be asked again, or the handler's own refusal, says more.

    The draft keeps a checksum of the review's words and the time for which it was drawn. The review
    is drawn again, if need be for that time, and must read the same. So a form lists nothing that
    it relies on, and a new minute or day does not outdate its review.

    Raises:
        Refusal: If the review is outdated. The caller must roll back.
    """
    if is_as_reviewed(request, draft):
        is_reviewed = request.store.drafts.find_review(request.actor.id, draft.version) is not None
        return submit_draft(
            request,
            route,
            draft,
            is_silent=is_silent,
            is_reviewed=is_reviewed,
            agreed_digest=draft.control.warned,
        )
    if obstacle := check_complete_draft(request, route, draft):
        return replace(obstacle, alert=Text("press-outdated"), is_refusal=True)
    reply = submit_draft(request, route, draft, is_silent=is_silent)
    if reply.is_refusal:
        return reply
    raise Refusal("press-outdated")


def submit_draft(
    request: Request,
    route: FormRoute,
    draft: Draft,
    *,
    is_silent: bool = False,
    is_reviewed: bool = False,
    agreed_digest: int | None = None,
) -> Screen:
    """Run the form's submit handler, delete the draft and return the handler's screen.

    Nothing is submitted if a check returns a screen, which is shown instead. For `is_reviewed` and
    `agreed_digest`, see `asking_first`.
    """
    if obstacle := check_complete_draft(request, route, draft):
        return obstacle
    submission = engine.to_submission(route.form, draft, is_silent=is_silent)
    try:
        objects = form_object_ids(route, draft.subject)
        with asking_first(request, objects, agreed_digest, is_reviewed=is_reviewed):
            result = route.submit(request, submission)
    except UnconfirmedError as error:
        warned = engine.advance(route.form, draft)
        warned = replace(warned, control=replace(warned.control, warned=error.digest))
        save_draft(request, warned)
        if not is_reviewed:  # "Yes" must not rest on a review of earlier answers
            request.store.drafts.forget_review(request.actor.id, warned.version)
        submit = SubmitSilently if is_silent else SubmitForm
        question = error.to_screen(submit(warned.version, warned.subject, warned.form))
        return question.append_buttons(views.leave_button(route.form, warned))
    except engine.QuestionNeededError as needed:
        return ask_needed_question(request, draft, needed)
    record = subject_of(result.source) if result.source else NO_SUBJECT
    request.store.typed_messages.move_to_record(request.actor.id, draft, record)
    request.store.drafts.delete(request.actor.id, draft)
    return result


def check_complete_draft(request: Request, route: FormRoute, draft: Draft) -> Screen | None:
    """Check the answers against the database; return the screen to show if one does not pass."""
    if stale := pickers.find_stale_answer(request, route.form, draft):
        key = stale.question.key
        answers = merge(draft.answers, {key: stale.remaining or None})
        draft = engine.jump_to_question(route.form, replace(draft, answers=answers), key)
        return save_and_show_step(request, draft, refusal=stale.refusal)
    if _find_unusable_answer(request, draft):
        return save_and_show_step(request, draft)
    # The checks of an edit may save the draft again, so they need all of its answers.
    if not route.form.is_edit:
        draft = engine.to_submission(route.form, draft)
    return _run_checks(request, draft, route.checks)


def ask_needed_question(
    request: Request, draft: Draft, needed: engine.QuestionNeededError
) -> Screen:
    form = load_route(request, draft).form
    draft = replace(draft, answers=merge(draft.answers, needed.updates))
    return save_and_show_step(request, engine.advance(form, draft), refusal=needed.reason)


def _submit_without_review(request: Request, route: FormRoute, draft: Draft) -> Screen:
    """Submit; on a refusal, roll back and show the reason. A one-step draft is then deleted.

    An edit is silent, since nobody has been asked whether to tell of it.
    """
    try:
        with request.savepoint():
            return submit_draft(request, route, draft, is_silent=route.form.is_edit)
    except Refusal as refusal:
        if not route.form.has_single_step:
            return save_and_show_step(request, draft, refusal=refusal)
        return _discard_with_reason(request, draft, refusal)


def _discard_with_reason(request: Request, draft: Draft, refusal: Refusal) -> Screen:
    """Delete a draft that cannot be submitted, and show the reason above the form's subject."""
    request.store.drafts.delete(request.actor.id, draft)
    response = _show_subject(request, draft)
    return replace(response.prepend(refusal_text(refusal)), is_refusal=True)


def _show_subject(request: Request, draft: Draft) -> Screen:
    """Show what a form was about, or the home screen if that has been deleted."""
    try:
        return request.app.forms[draft.form].refresh(request, draft.subject)
    except Refusal:
        return request.app.show_home(request, None)


def get_resumable_draft(request: Request, form_name: str, subject_id: int) -> Draft:
    """Return the user's draft; raise Refusal if there is none or it may not be submitted."""
    authorise_form(request, form_name, subject_id)
    draft = request.store.drafts.find(request.actor.id, form_name, subject_id)
    if draft is None:
        raise Refusal("form-answered-elsewhere")
    return fit_to_form(request, draft)


def list_resumable_drafts(request: Request) -> list[Draft]:
    """Return the user's drafts that may still be submitted: the open one, then latest first."""
    drafts = request.store.drafts.list_for_person(request.actor.id)
    return [fit_to_form(request, draft) for draft in drafts if _is_authorised(request, draft)]


def find_open_draft(request: Request) -> Draft | None:
    """Return the draft that the user is filling in; None if none, or if no longer permitted."""
    if request.actor.person_id is None:
        return None
    draft = request.store.drafts.find_open(request.actor.id)
    if draft is None or not _is_authorised(request, draft):
        return None
    return fit_to_form(request, draft)


def _is_authorised(request: Request, draft: Draft) -> bool:
    return not is_refused(lambda: authorise_form(request, draft.form, draft.subject))


def find_unfinished_draft(request: Request) -> Draft | None:
    """Return the open or else latest resumable draft in which the user entered something."""
    for draft in list_resumable_drafts(request):
        if draft.has_changes:
            return draft
    return None


def show_open_form(request: Request) -> Screen:
    """Show the open form's current step, or the home screen. Answers outdated form buttons."""
    draft = find_open_draft(request)
    if draft is None:
        return request.app.show_home(request, None)
    return show_step(request, draft)


def leave_draft(request: Request, draft: Draft) -> Screen:
    """Discard a draft, and offer to bring it back.

    If it has at most one answer to lose, its subject is shown instead.
    """
    route = load_route(request, draft)
    if route.form.has_single_question or not draft.has_changes:
        request.store.drafts.delete(request.actor.id, draft)
        return _show_subject(request, draft)
    request.store.drafts.discard(request.actor.id, draft, request.now)
    discarded = views.discarded_screen(route.form, draft, _show_subject(request, draft).source)
    return discarded.marked(route.marker(request))
