"""The answers of the forms that issue minutes: the first ones, and what follows from each."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.models import Meeting
from bot.features.assembly.operations import times
from bot.features.assembly.operations.meetings import check_may_be_dated
from bot.features.minutes import chairs, choices, forms, officers, services, signers, typos
from bot.features.minutes.content import collect, collect_outline, name_person, with_voters
from bot.features.minutes.models import Content
from bot.features.minutes.state import MinutesState, load_state
from bot.framework.forms import engine
from bot.framework.forms.draft import Answers, Draft, FormState, merge
from bot.framework.forms.form import Form
from bot.framework.forms.questions import yes_or_no
from bot.framework.forms.services import save_and_show_step
from bot.framework.request import Request
from bot.framework.rollback import rolled_back
from bot.framework.screen import NotInChat, Screen, Text
from bot.lib.refusal import Refusal, require_target


def apply_to_meeting(request: Request, meeting: Meeting, answers: Answers) -> Meeting:
    """Return the meeting with the officers and the times that the minutes will state."""
    return times.as_issued(
        forms.with_officers(meeting, answers),
        request.now,
        began_at=forms.read_time(answers, forms.BEGAN),
        ended_at=forms.read_time(answers, forms.ENDED),
    )


def collect_as_answered(request: Request, state: MinutesState, answers: Answers) -> Content:
    """Return the outline of the minutes with these answers, apart from names that were typed."""
    meeting = apply_to_meeting(request, state.meeting, answers)
    content = collect_outline(request, meeting, state.content, choices.read_corrections(answers))
    return replace(
        content,
        secretary=content.secretary or name_person(request, request.actor.id),
        counters=answers.get(forms.COUNTERS, content.counters) or None,
    )


def collect_draft(request: Request, meeting: Meeting) -> Content:
    """Return the minutes with what the user has answered in the issue form, if it is open."""
    answers = forms.find_issue_answers(request, meeting.id)
    if not answers:
        return collect(request, meeting)
    outline = collect_as_answered(request, load_state(request, meeting), answers)
    content = with_voters(request, outline)
    chair = officers.with_typed_name(content.chair, answers)
    secretary = officers.with_typed_name(content.secretary, answers)
    return replace(content, chair=chair, secretary=secretary)


# Issuing


def open_issue(request: Request, minutes: Meeting) -> FormState:
    """Return the issue form's first answers; refuse if nothing can be issued.

    The chair, an early beginning and an unknown end are asked, unless somebody has answered for an
    earlier edition.
    """
    state = load_state(request, minutes)
    services.check_may_issue(request, state)
    content = collect_as_answered(request, state, {})
    answers = {
        forms.COUNTERS: content.counters or "",
        forms.HELD_AT: minutes.held_at.isoformat(),
        forms.SIGNER_FITS_CHAIR: "",
    }
    was_answered = state.edition and state.edition.issued_by
    if was_answered or not chairs.list_candidates(request, minutes, content):
        answers[forms.CHAIR] = str(minutes.chair_id or signers.NOBODY)
    if was_answered or minutes.held_at >= minutes.starts_at:
        answers[forms.BEGAN] = ""
    if was_answered or content.ended_at:
        answers[forms.ENDED] = ""

    for key, differences in choices.list_differences(request, minutes, state.content).items():
        answers[forms.differences_key(key)] = "\n".join(differences)

    hidden = []
    if not request.actor.is_organiser:
        hidden.append(forms.SECRETARY)
    if minutes.is_remote:
        hidden += [forms.BEGAN, forms.ENDED]
    if not content.results:
        hidden.append(forms.COUNTERS)
    return FormState(_follow_officers(request, state, answers)).hiding(*hidden)


def _follow_officers(request: Request, state: MinutesState, answers: Answers) -> Answers:
    """Return the answers with the signer who fits the chair, and with what else must be asked."""
    content = collect_as_answered(request, state, answers)
    chair = answers.get(forms.CHAIR, "")
    earlier_chair = answers[forms.SIGNER_FITS_CHAIR]
    updates: dict[str, str | None] = {
        forms.SIGNER_FITS_CHAIR: chair,
        forms.IS_NEWS: yes_or_no(state.is_news(content)),
    }
    has_chosen_signer = earlier_chair and answers.get(forms.SIGNER, earlier_chair) != earlier_chair
    if chair != earlier_chair and not has_chosen_signer:
        state = replace(state, meeting=forms.with_officers(state.meeting, answers))
        updates[forms.SIGNER] = _propose_signer(request, state, content)
    answers = merge(answers, updates)
    return merge(answers, officers.ask_for_names(request, content, answers))


def _propose_signer(request: Request, state: MinutesState, content: Content) -> str | None:
    signer_id = signers.propose(request, state, content)
    return None if signer_id is None else str(signer_id)


def _with_hidden_answers(request: Request, draft: Draft) -> Draft:
    """Return the stored draft in place of one that is being submitted, which lacks `IS_NEWS`.

    What follows from the answers is worked out again then: somebody may have signed meanwhile.
    """
    if forms.IS_NEWS in draft.answers:
        return draft
    return require_target(request.store.drafts.find(request.actor.id, draft.form, draft.subject))


def follow_officer(request: Request, draft: Draft, _answer: str) -> Screen | None:
    """Go on from a choice of the chair, the signer or the secretary."""
    draft = _with_hidden_answers(request, draft)
    state = load_state(request, request.store.meetings.get(draft.subject))
    answers = _follow_officers(request, state, draft.answers)
    return _continue_with(request, forms.ISSUE_FORM, draft, answers)


def _continue_with(request: Request, form: Form, draft: Draft, answers: Answers) -> Screen | None:
    """Show the next step with these answers; None if the draft has them already."""
    if answers == draft.answers:
        return None
    draft = engine.advance(form, replace(draft, answers=answers))
    step = save_and_show_step(request, draft)
    if draft.step == engine.REVIEW_STEP:
        return step
    return step.prepend(NotInChat(Text("minutes-further-question")))


def check_times(request: Request, draft: Draft, answer: str) -> None:
    """Refuse an end before the beginning, and another day for minutes that have been signed."""
    if not answer:
        return
    meeting = apply_to_meeting(request, request.store.meetings.get(draft.subject), draft.answers)
    if meeting.began_at is None:
        return
    check_may_be_dated(request, meeting, meeting.began_at)
    if meeting.ended_at and meeting.ended_at < meeting.began_at.replace(second=0, microsecond=0):
        raise Refusal("date-end-early")


# Replacing words


def open_typo(request: Request, minutes: Meeting) -> Answers:
    state = load_state(request, minutes)
    if state.edition is None:
        raise Refusal("minutes-line-not-issued")
    services.check_may_issue(request, state)
    return {forms.IS_NEWS: ""}


def check_typo(request: Request, draft: Draft, _answer: str) -> Screen | None:
    """Ask again for words that the minutes lack; else find who must sign, and who be told."""
    draft = _with_hidden_answers(request, draft)
    meeting = request.store.meetings.get(draft.subject)
    wrong = draft.answers.get(forms.WRONG)
    if wrong and not typos.list_matches(request, meeting, wrong):
        draft = replace(draft, answers=merge(draft.answers, {forms.WRONG: None}))
        draft = engine.jump_to_question(forms.TYPO_FORM, draft, forms.WRONG)
        refusal = Refusal("minutes-typo-not-found", text=wrong)
        return save_and_show_step(request, draft, refusal=refusal)

    right = draft.answers.get(forms.RIGHT)
    if not (wrong and right):
        return None
    state = load_state(request, meeting)
    with rolled_back(request):
        content = collect_outline(
            request, typos.mend(request, meeting, wrong, right), state.content
        )
    updates: dict[str, str | None] = {forms.IS_NEWS: yes_or_no(state.is_news(content))}
    if updates[forms.IS_NEWS] != draft.answers[forms.IS_NEWS]:
        updates[forms.SIGNER] = _propose_signer(request, state, content)
    return _continue_with(request, forms.TYPO_FORM, draft, merge(draft.answers, updates))
