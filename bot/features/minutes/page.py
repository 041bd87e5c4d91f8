"""The screen of one meeting's minutes: a draft, or the latest edition with its signature.

The Sign button belongs to a callout that follows every resolution. As one of the screen's own
buttons it would stand beside the title of a web page, above what it signs.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import cache

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question
from bot.features.assembly.models import Dissent, Meeting, MeetingStage
from bot.features.assembly.policies import may_see, runs_meeting
from bot.features.assembly.views import altered_callout, show_meeting
from bot.features.decisions.views import item_dissent_buttons, withdraw_label
from bot.features.minutes import draft, signers, views
from bot.features.minutes.answers import collect_draft
from bot.features.minutes.callbacks import AddMinutesScan, CorrectMinutes, ShowMinutesFiles
from bot.features.minutes.content import collect_outline, list_dissents
from bot.features.minutes.models import Content, Edition
from bot.features.minutes.state import MinutesState, load_state
from bot.features.minutes.summary import (
    describe_attendance,
    fold_assignments,
    show_reference,
    summarise,
)
from bot.framework.callbacks import LongJob
from bot.framework.i18n import refusal_text
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    ButtonKind,
    Callout,
    ChatOnly,
    Closing,
    Heading,
    Icon,
    Meta,
    NotInChat,
    Screen,
    Section,
    Text,
    by_channel,
    lines,
    screen,
)


def minutes_screen(request: Request, meeting: Meeting) -> Screen:
    state = load_state(request, meeting)
    if state.edition and not may_see(request, meeting):
        result = _former_member_screen(request, state, state.edition, state.issued_content)
    elif state.edition:
        result = _issued_screen(request, state, state.edition, state.issued_content)
    else:
        result = _draft_screen(request, state)
    return replace(result, source=callbacks.ShowMinutes(meeting.id))


def _warn_of_altered(state: MinutesState) -> list[Block]:
    altered = [ballot for ballot in state.ballots if ballot.mismatches]
    return [replace(altered_callout(), quote=show_reference(each.question)) for each in altered]


def _with_next_step(request: Request, state: MinutesState, callout: Callout) -> Callout:
    """Offer the issue to those who may do it, or tell them what is in its way."""
    if not signers.may_issue(request, state.meeting):
        return callout
    obstacle = state.find_obstacle(request.now)
    if obstacle is None:
        return replace(callout, buttons=[views.issue_button(state).as_primary()])
    callout = replace(callout, text=lines(callout.text, refusal_text(obstacle)))
    if state.open_ballot is None:
        return callout
    to_ballot = Button(Text("minutes-to-ballot"), callbacks.ShowBallot(state.open_ballot.id), row=1)
    return replace(callout, buttons=[to_ballot])


def _draft_screen(request: Request, state: MinutesState) -> Screen:
    meeting = state.meeting
    is_typed_up = runs_meeting(request, meeting) and draft.is_typed_up_on_page(request, meeting)
    if is_typed_up:
        content = collect_draft(request, meeting)
    else:
        content = collect_outline(request, meeting)
    title = Text("minutes-open")
    buttons = []
    if runs_meeting(request, meeting):
        title = Text("minutes-draft")
        buttons.append(views.draft_button(meeting.id, request.language))
    else:
        content = _without_typed(content)
    buttons.append(Button(Text("form-back"), show_meeting(meeting)).as_back())

    callout = Callout("neutral", Text("minutes-not-issued"))
    if is_typed_up:
        if meeting.stage(request.now) is not MeetingStage.BEFORE:
            callout = replace(callout, text=Text("minutes-draft-hint"))
        body = draft.list_blocks(request, meeting, content)
    else:
        body = summarise(content, content.dissents)
    page = screen(
        Heading(title, summary=views.subject_line(content)),
        _with_next_step(request, state, callout),
        *_warn_of_altered(state),
        *body,
        buttons=buttons,
    )
    if is_typed_up:
        return replace(page, is_checklist=True, replaces=draft.list_replaced(meeting))
    return page


def _without_typed(content: Content) -> Content:
    """Leave out what was typed as decided: members read a meeting's notes once they are issued."""
    sections = []
    for section in content.sections:
        voted = tuple(resolution for resolution in section.resolutions if not resolution.is_typed)
        item = replace(section.item, decided="")
        sections.append(replace(section, item=item, resolutions=voted))
    return replace(content, sections=tuple(sections))


def _issued_screen(
    request: Request, state: MinutesState, edition: Edition, content: Content
) -> Screen:
    meeting = state.meeting
    dissents = list_dissents(request, meeting.id, content)
    is_edited = (
        views.may_issue_now(request, state)
        and state.is_current
        and _is_edited(request, meeting, content)
    )
    signing = _signing_callout(request, state, edition, content, dissents)

    is_asked = (
        signing is not None
        and not edition.is_signed
        and edition.asked_id == request.actor.person_id
    )
    blocks: list[Block | None] = [
        ChatOnly(views.chat_heading(edition, content, is_asked=is_asked)),
        NotInChat(_heading(state, edition, content)),
        views.describe_delivery(request, state, edition),
    ]
    if not is_asked or state.awaited_scan:  # whoever is asked reads that beside the button
        blocks.append(_state_block(request, state, edition, content))
    if is_edited:
        edited = Callout("warning", Text("minutes-state-edited"), text=Text("minutes-line-edited"))
        blocks.append(_with_next_step(request, state, edited))
    blocks += _warn_of_altered(state)
    if changes := views.changes_line(edition, content):
        blocks.append(changes)
    blocks += summarise(content, dissents)
    if not (content.results or content.resolutions):
        blocks.append(Text("minutes-no-resolutions"))
    blocks += [fold_assignments(content), *describe_attendance(content)]
    if signing:
        if is_edited:  # the reissue is the main action
            demoted = [replace(button, kind=ButtonKind.SECONDARY) for button in signing.buttons]
            signing = replace(signing, buttons=demoted)
        blocks.append(Closing(signing))
    blocks.append(Aside(Section(Text("minutes-files"), ShowMinutesFiles(meeting.id))))
    page = screen(*blocks)

    download = views.file_button(meeting.id, request.language)
    if page.primary_button is None:
        download = download.as_primary()
    shown_callbacks = [button.callback for button in page.block_buttons]
    may_dissent = bool(_dissent_buttons(request, edition, content))
    shared_row = views.reader_buttons(edition, content, request.language, may_dissent=may_dissent)
    buttons = [download.not_in_chat(), *map(Button.chat_only, shared_row)]
    for button in _list_other_buttons(request, state, edition, content):
        if button.callback not in shown_callbacks or button.kind is ButtonKind.SECTION:
            buttons.append(button)
    return page.append_buttons(*buttons)


def _former_member_screen(
    request: Request, state: MinutesState, edition: Edition, content: Content
) -> Screen:
    """Return the minutes as they were issued, for a voter that has left the cluster since."""
    buttons = [views.file_button(edition.meeting_id, request.language).as_primary()]
    if edition.scan:
        buttons.append(views.scan_button(edition))
    return screen(
        ChatOnly(views.chat_heading(edition, content)),
        NotInChat(_heading(state, edition, content)),
        views.state_callout(request, state, edition),
        *summarise(content, content.dissents),
        *describe_attendance(content),
        buttons=buttons,
    )


def _heading(state: MinutesState, edition: Edition, content: Content) -> Heading:
    badge = None
    if state.is_current and edition.awaits_signature:
        badge = views.status(edition)
    return Heading(
        views.title(edition, content.day),
        summary=show_question(content.title),
        status=badge,
        meta=[Meta(Icon.BODY, content.body or Text("body-assembly"))],
    )


def _state_block(
    request: Request, state: MinutesState, edition: Edition, content: Content
) -> Block:
    """Return the state of issued minutes, with the next step or the signed paper."""
    callout = views.state_callout(request, state, edition)
    if state.is_outdated and not state.meeting.cancel_reason:
        return _with_next_step(request, state, callout)
    buttons = []
    if edition.scan:
        buttons.append(views.scan_button(edition))
    buttons += _add_scan_buttons(request, state, edition)
    if edition.is_signed and state.is_current:
        return views.signature_receipt(edition, content, buttons)
    return replace(callout, buttons=buttons)


def _add_scan_buttons(request: Request, state: MinutesState, edition: Edition) -> list[Button]:
    if state.is_current and not state.has_scan and runs_meeting(request, state.meeting):
        add_scan = AddMinutesScan(edition.meeting_id, edition.edition)
        return [Button(Text("minutes-add-scan"), add_scan, row=0 if edition.is_signed else 3)]
    return []


def _signing_callout(
    request: Request,
    state: MinutesState,
    edition: Edition,
    content: Content,
    dissents: Sequence[Dissent],
) -> Callout | None:
    """Return the Sign button with what it does; None if the user cannot sign now."""
    if edition.signed_by or not state.is_current:
        return None
    if not signers.may_sign(request, request.actor.person_id, edition, content):
        return None
    sign = views.sign_button(edition, content, dissents)
    dissent = _dissent_buttons(request, edition, content)
    if not edition.awaits_signature:
        hint = Text("minutes-sign-is-optional")
        return Callout("neutral", Text("minutes-you-may-sign"), text=hint, buttons=[sign])

    buttons = [sign.as_primary(), *dissent]
    effect = by_channel(
        chat=views.sign_prompt(edition, content), elsewhere=Text("minutes-sign-effect")
    )
    if edition.asked_id != request.actor.person_id:
        title = by_channel(elsewhere=Text("minutes-you-may-sign"))
        return Callout("neutral", title, text=effect, buttons=buttons)
    buttons += _add_scan_buttons(request, state, edition)
    title = by_channel(elsewhere=Text("minutes-you-are-asked"))
    return Callout("warning", title, text=effect, buttons=buttons)


def _dissent_buttons(request: Request, edition: Edition, content: Content) -> list[Button]:
    """Return a page's button that adds a dissent, if the user acts for one of the voters."""
    acting_ids = set(request.list_acting_ids())
    is_voter = any(voter.organisation_id in acting_ids for voter in content.voters)
    dissent = views.dissent_button(edition.meeting_id, content)
    if is_voter and dissent:
        return [dissent.not_in_chat()]
    return []


def _list_other_buttons(
    request: Request, state: MinutesState, edition: Edition, content: Content
) -> list[Button]:
    """Return what else the user can do with issued minutes. A callout may have some already."""
    meeting = state.meeting
    buttons = []
    if views.may_issue_now(request, state):
        buttons.append(
            Button(
                Text("minutes-correct"),
                CorrectMinutes(meeting.id),
                long_job=LongJob.MINUTES,
                row=3,
            )
        )
    if edition.scan:
        buttons.append(views.scan_button(edition))
    if request.actor.is_organiser:
        buttons += views.list_scan_changes(edition, [edition])
    buttons += _dissent_buttons(request, edition, content)
    buttons += _withdraw_buttons(request, meeting.id, content)
    buttons.append(Section(Text("minutes-files"), ShowMinutesFiles(meeting.id)).button)
    buttons.append(Button(Text("form-back"), show_meeting(meeting)).as_back())
    return buttons


def _withdraw_buttons(request: Request, meeting_id: int, content: Content) -> list[Button]:
    """Return those that withdraw a dissent to typed resolutions, which have no ballot's card."""
    dissents = list_dissents(request, meeting_id, content)
    items = {section.item.id: section.item for section in content.sections}
    list_buttons = cache(lambda item_id: item_dissent_buttons(request, items[item_id]))
    buttons = []
    for dissent in dissents:
        if dissent.agenda_item_id is None:
            continue
        withdraw = callbacks.WithdrawItemDissent(dissent.agenda_item_id, dissent.organisation_id)
        for button in list_buttons(dissent.agenda_item_id):
            if button.callback == withdraw:
                buttons.append(replace(button, label=withdraw_label(dissent, dissents)))
    return buttons


def _is_edited(request: Request, meeting: Meeting, content: Content) -> bool:
    """Return whether a new edition would read differently, apart from later dissents."""
    current = collect_outline(request, meeting, content)
    if not content.has_clauses:  # it lacks fields that a new edition has, whatever was edited
        return current.plain_text != content.plain_text or current.attendance != content.attendance
    return replace(current, cluster=content.cluster, dissents=content.dissents) != content
