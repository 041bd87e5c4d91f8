"""The screen of minutes, their part of a meeting's card, and the messages about them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from textwrap import shorten

from bot.features.assembly import callbacks
from bot.features.assembly.ballots.views import mark_if_procedural
from bot.features.assembly.minutes import signers, wording
from bot.features.assembly.minutes.content import collect, fingerprint, list_dissents
from bot.features.assembly.minutes.models import Content, Edition, Result
from bot.features.assembly.minutes.state import MinutesState, load_state
from bot.features.assembly.models import Dissent, Meeting, Stage
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import show_meeting
from bot.framework.i18n import Language, refusal_text
from bot.framework.request import Request
from bot.framework.screen import (
    Attachments,
    Block,
    Button,
    Heading,
    Row,
    Screen,
    Status,
    Table,
    Text,
    Value,
    screen,
)

MAX_EXCERPT_CHARS = 200
"""Of a question or a dissent on a screen. The Word file has all of it."""


def title(edition: Edition, day: date) -> Text:
    """Return «Протокол № 3 от 2 марта 2026 г.», with the edition if it is not the first."""
    return Text.of("minutes-title", number=str(edition.number), day=day, edition=edition.edition)


def status(edition: Edition) -> Status:
    if edition.is_signed:
        return Status(Text("minutes-status-signed"), "good")
    if edition.needs_signature:
        return Status(Text("minutes-status-unsigned"), "warning")
    return Status(Text("minutes-status-automatic"), "good")


def file_button(meeting_id: int, language: Language, label: str = "minutes-get-file") -> Button:
    return Button(Text(label), callbacks.GetMinutesFile(meeting_id, 0, language))


def open_button(meeting_id: int, label: str = "minutes-open") -> Button:
    return Button(Text(label), callbacks.ShowMinutes(meeting_id))


def issue_button(state: MinutesState) -> Button:
    label = "minutes-reissue" if state.edition else "minutes-issue"
    return Button(Text(label), callbacks.IssueMinutes(state.meeting.id))


def _sign_button(edition: Edition, dissents: Sequence[Dissent]) -> Button:
    callback = callbacks.SignMinutes(edition.meeting_id, edition.edition, fingerprint(dissents))
    return Button(Text("minutes-sign"), callback)


def _dissent_button(meeting_id: int, results: Sequence[Result]) -> Button:
    if len(results) == 1:
        return Button(Text("dissent-button"), callbacks.AddDissent(results[0].ballot.id, 0))
    return Button(Text("dissent-button"), callbacks.ChooseDissent(meeting_id))


def _excerpt(text: str) -> str:
    return shorten(text, MAX_EXCERPT_CHARS, placeholder="…")


def _result_row(result: Result, results: Sequence[Result]) -> Row:
    ballot, decided = result.ballot, None
    is_last_round = not wording.has_next_round(result, results)
    if wording.is_resolution(result) and len(ballot.options) > 1 and is_last_round:
        decided = wording.resolution_text(result)
    details = [wording.correction_note(ballot), wording.numbers_line(result, results)]
    return Row(
        decided or mark_if_procedural(ballot, _excerpt(wording.question_text(ballot))), details
    )


def _results_and_dissents(results: Sequence[Result], dissents: Sequence[Dissent]) -> list[Block]:
    """The dissents come first, so that a signer finds them on the first page."""
    questions = {result.ballot.id: result.ballot.question for result in results}

    def dissent_row(dissent: Dissent) -> Row:
        question = shorten(questions[dissent.ballot_id], 60, placeholder="…")
        author = Text.of("minutes-dissent-by", name=dissent.organisation, question=question)
        return Row(author, [_excerpt(dissent.text)])

    return [
        Table(dissents, dissent_row, caption=Text.of("minutes-dissents", count=len(dissents))),
        Table(results, lambda each: _result_row(each, results), caption=Text("minutes-results")),
    ]


def _status_line(request: Request, state: MinutesState, edition: Edition) -> Text:
    """Say who signed the minutes, or what they wait for."""
    if state.meeting.cancel_reason:
        return Text.of("minutes-line-cancelled", reason=state.meeting.cancel_reason)
    if state.is_outdated:
        return Text("minutes-are-outdated")
    if edition.signed_by:
        return Text.of("minutes-line-signed", name=edition.signer_name, at=edition.signed_at)
    if edition.scan:
        return Text.of("minutes-line-scanned", name=edition.scanner_name, at=edition.signed_at)
    if edition.asked_id is None:
        return Text("minutes-line-paper" if edition.needs_signature else "minutes-line-automatic")
    return Text.of("minutes-line-asked", name=request.store.people.get(edition.asked_id).name)


def minutes_screen(request: Request, meeting: Meeting) -> Screen:
    state = load_state(request, meeting)
    if state.edition and state.content:
        shown = _issued_screen(request, state, state.edition, state.content)
    else:
        shown = _draft_screen(request, state)
    back = Button(Text("form-back"), show_meeting(meeting)).as_back()
    return replace(shown.append_buttons(back), source=callbacks.ShowMinutes(meeting.id))


def _may_issue_now(request: Request, state: MinutesState) -> bool:
    return signers.may_issue(request, state.meeting) and not state.find_obstacle(request.now)


def _obstacle_part(request: Request, state: MinutesState) -> Screen:
    """Tell those who issue what is in the way, with a button to a ballot that is still open."""
    obstacle = state.find_obstacle(request.now)
    if not (obstacle and signers.may_issue(request, state.meeting)):
        return screen()
    ballot = state.open_ballot
    finish = Button(Text("minutes-to-ballot"), callbacks.ShowBallot(ballot.id)) if ballot else None
    return screen(refusal_text(obstacle), buttons=[finish])


def _draft_screen(request: Request, state: MinutesState) -> Screen:
    meeting, is_runner = state.meeting, runs_meeting(request, state.meeting)
    dissents = list_dissents(request, meeting.id, state.results)
    obstacle = _obstacle_part(request, state)
    return screen(
        Heading(Text("minutes-draft" if is_runner else "minutes-not-issued")),
        Text.of("as-is", text=meeting.title),
        *obstacle.blocks,
        *_results_and_dissents(state.results, dissents),
        buttons=[
            issue_button(state).as_primary() if _may_issue_now(request, state) else None,
            *obstacle.buttons,
            file_button(meeting.id, request.language, "minutes-get-draft") if is_runner else None,
        ],
    )


def _issued_screen(
    request: Request, state: MinutesState, edition: Edition, content: Content
) -> Screen:
    meeting, dissents = state.meeting, list_dissents(request, state.meeting.id, content.results)
    is_current = not (state.is_outdated or meeting.cancel_reason)
    may_sign = is_current and not edition.is_signed
    may_sign = may_sign and signers.may_sign(request, request.actor.person_id, edition, content)
    may_scan = is_current and not state.has_scan and runs_meeting(request, meeting)
    may_issue = _may_issue_now(request, state)
    is_edited = may_issue and is_current and _is_edited(request, meeting, content)
    acting_ids = set(request.list_acting_ids())
    is_voter = any(each.organisation_id in acting_ids for each in content.voters)
    obstacle = _obstacle_part(request, state) if state.is_outdated else screen()

    sign, reissue = _sign_button(edition, dissents), issue_button(state)
    if may_issue and (is_edited or state.is_outdated):
        primary = reissue
    elif may_sign and edition.needs_signature:
        primary = sign
    else:
        primary = file_button(meeting.id, request.language)
    scan = callbacks.GetMinutesScan(meeting.id, edition.edition)
    add_scan = callbacks.AddMinutesScan(meeting.id, edition.edition)
    others = [
        *obstacle.buttons,
        file_button(meeting.id, request.language),
        Button(Text("minutes-get-scan"), scan) if edition.scan else None,
        sign if may_sign else None,
        Button(Text("minutes-fix-typo"), callbacks.FixMinutesTypo(meeting.id))
        if may_issue
        else None,
        Button(Text("minutes-add-scan"), add_scan) if may_scan else None,
        _dissent_button(meeting.id, content.results) if is_voter and content.results else None,
        Button(Text("minutes-files"), callbacks.ShowMinutesFiles(meeting.id)),
        reissue if may_issue else None,
    ]
    return screen(
        Heading(title(edition, content.day)),
        _subject_line(content),
        _status_line(request, state, edition),
        Text("minutes-line-edited") if is_edited else None,
        *obstacle.blocks,
        *_results_and_dissents(content.results, dissents),
        buttons=[primary.as_primary(), *(button for button in others if button != primary)],
    )


def _is_edited(request: Request, meeting: Meeting, content: Content) -> bool:
    """Return whether a new edition would read differently, apart from later dissents."""
    current = collect(request, meeting, content)
    return replace(current, cluster=content.cluster, dissents=content.dissents) != content


def _subject_line(content: Content) -> Text:
    return Text.of("minutes-subject", title=content.title, body=content.body)


def card_part(request: Request, meeting: Meeting) -> Screen:
    """Return the line and the buttons about the minutes for a meeting's or absentee vote's card.

    It is empty until the meeting has begun or the voting is over. At most one button is primary,
    and only once the meeting is over.
    """
    stage = meeting.stage(request.now)
    if stage is Stage.BEFORE or (meeting.is_remote and not meeting.closed_at):
        return screen()
    state = load_state(request, meeting)
    edition, show = state.edition, open_button(meeting.id)
    issue = issue_button(state) if _may_issue_now(request, state) else None
    if edition is None or state.content is None:
        if meeting.cancel_reason:
            return screen()
        is_over = stage is Stage.AFTER
        draft = open_button(meeting.id, "minutes-draft") if runs_meeting(request, meeting) else None
        return screen(
            Text("minutes-line-not-issued") if is_over else None,
            buttons=[issue.as_primary() if issue and is_over else issue, draft],
        )
    line = Text.of(
        "minutes-card-line",
        title=title(edition, state.content.day),
        status=_status_line(request, state, edition),
    )
    if issue and state.is_outdated:
        return screen(line, buttons=[issue.as_primary(), show])
    return screen(line, buttons=[show.as_primary()])


def files_screen(request: Request, editions: Sequence[Edition]) -> Screen:
    """List the extracts of the latest edition, which is the first, and then every other file."""
    latest, meeting_id = editions[0], editions[0].meeting_id
    content = request.store.minutes.load_content(latest)
    item_ids = {item.id for item in request.store.agenda.list_for(meeting_id)}
    extracts = [
        Row(f"{item.number}. {_excerpt(item.title)}", link=callbacks.GetExtract(item.id))
        for item in (section.item for section in content.sections)
        if item.id in item_ids
    ]
    rows = []
    for edition in editions:
        label = Text.of("minutes-edition", edition=edition.edition)
        typo = Text.of("minutes-edition-typo", typo=edition.typo) if edition.typo else None
        is_replaced = edition is not latest and not edition.is_signed
        details: list[Value] = [
            Text.of("as-is", text=edition.issued_at),
            Status(Text("minutes-status-replaced")) if is_replaced else status(edition),
            typo,
        ]
        file = callbacks.GetMinutesFile(meeting_id, edition.edition, request.language)
        rows.append(Row(label, details, link=file))
        if edition.scan:
            scan = callbacks.GetMinutesScan(meeting_id, edition.edition)
            rows.append(Row(Text.of("minutes-edition-scan", edition=edition.edition), link=scan))
    return screen(
        Heading(title(latest, content.day)),
        Table(extracts, lambda row: row, caption=Text("minutes-extracts")),
        Table(rows, lambda row: row, caption=Text("minutes-editions")),
        buttons=[
            *(
                file_button(meeting_id, language, f"minutes-in-{language}")
                for language in Language
                if language is not request.language
            ),
            open_button(meeting_id, "form-back").as_back(),
        ],
        source=callbacks.ShowMinutesFiles(meeting_id),
    )


# Messages


def notice(edition: Edition, content: Content) -> Screen:
    """Return what every recipient's message about an issue begins with. It has no buttons."""
    return screen(
        Heading(title(edition, content.day)),
        _subject_line(content),
        Text.of("minutes-edition-typo", typo=edition.typo) if edition.typo else None,
        *_results_and_dissents(content.results, content.dissents),
        Text("minutes-final-when-signed") if content.results and edition.needs_signature else None,
    )


def notice_buttons(
    edition: Edition, content: Content, *, language: Language, is_asked: bool, may_dissent: bool
) -> list[Button]:
    meeting_id, results = edition.meeting_id, content.results
    buttons = [
        _sign_button(edition, content.dissents).as_primary() if is_asked else None,
        file_button(meeting_id, language),
        _dissent_button(meeting_id, results) if may_dissent and results else None,
        open_button(meeting_id, "record-open"),
    ]
    return list(filter(None, buttons))


def list_entered(content: Content) -> dict[int, Text]:
    """Return, by organisation id, the paragraph that says what others entered for it."""
    lines: dict[int, list[Text]] = {}
    for each in content.attendance:
        if each.took_part and each.is_entered:
            name = each.attendee.name if each.attendee else None
            lines[each.organisation_id] = [Text.of("minutes-entered-presence", name=name)]
    for result in content.results:
        question = shorten(result.ballot.question, 60, placeholder="…")
        for vote in result.votes:
            if vote.choice and vote.is_entered:
                choice = wording.choice_text(result.ballot, vote.choice)
                line = Text.of("minutes-entered-vote", question=question, choice=choice)
                lines.setdefault(vote.organisation_id, []).append(line)
    return {
        each.organisation_id: Text.of("minutes-entered", name=each.name, lines=tuple(own_lines))
        for each in content.attendance
        if (own_lines := lines.get(each.organisation_id))
    }


def signed_notice(edition: Edition, content: Content) -> Screen:
    return screen(
        Heading(Text.of("minutes-signed", title=title(edition, content.day))),
        _subject_line(content),
        Text.of("minutes-line-signed", name=edition.signer_name, at=edition.signed_at),
        buttons=[open_button(edition.meeting_id, "record-open")],
    )


def scan_notice(edition: Edition, content: Content) -> Screen:
    """A chat gets the files, and an email leads to them by the button."""
    scan = callbacks.GetMinutesScan(edition.meeting_id, edition.edition)
    return screen(
        Heading(Text.of("minutes-signed", title=title(edition, content.day))),
        _subject_line(content),
        Text.of("minutes-scan-by", name=edition.scanner_name),
        Attachments(edition.scan),
        buttons=[
            Button(Text("minutes-get-scan"), scan),
            open_button(edition.meeting_id, "record-open"),
        ],
    )
