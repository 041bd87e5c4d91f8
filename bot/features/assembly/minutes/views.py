"""The screen of minutes, their part of a meeting's card, and the messages about them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question
from bot.features.assembly.decisions.views import item_dissent_buttons
from bot.features.assembly.minutes import signers, wording
from bot.features.assembly.minutes.content import collect, fingerprint, list_dissents, name_person
from bot.features.assembly.minutes.models import FORMAT, Content, Edition
from bot.features.assembly.minutes.state import MinutesState, load_state
from bot.features.assembly.minutes.summary import (
    excerpt,
    list_assignments,
    show_reference,
    summarise,
)
from bot.features.assembly.models import Dissent, Meeting, Stage
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import show_meeting
from bot.framework.callbacks import Callback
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

_FILE_IN_LANGUAGE_TEXT_KEYS = {Language.RU: "minutes-in-ru", Language.EN: "minutes-in-en"}


def title(edition: Edition, day: date) -> Text:
    """Return "Minutes No. 3" with the date, and with the edition if it is not the first."""
    return Text.of("minutes-title", number=str(edition.number), day=day, edition=edition.edition)


def status(edition: Edition) -> Status:
    if edition.is_signed:
        return Status(Text("minutes-status-signed"), "good")
    if edition.needs_signature:
        return Status(Text("minutes-status-unsigned"), "warning")
    return Status(Text("minutes-status-automatic"), "good")


def file_button(meeting_id: int, language: Language, label: str = "minutes-get-file") -> Button:
    """Return the button of the latest edition's Word file. `label` is a locale key."""
    return Button(Text(label), callbacks.GetMinutesFile(meeting_id, 0, language))


def open_button(meeting_id: int, label: str = "minutes-open") -> Button:
    return Button(Text(label), callbacks.ShowMinutes(meeting_id))


def issue_button(state: MinutesState) -> Button:
    label = Text("minutes-reissue") if state.edition else Text("minutes-issue")
    return Button(label, callbacks.IssueMinutes(state.meeting.id))


def _sign_button(edition: Edition, content: Content, dissents: Sequence[Dissent]) -> Button:
    seen = fingerprint(content, dissents)
    callback = callbacks.SignMinutes(edition.meeting_id, edition.edition, seen)
    return Button(Text("minutes-sign"), callback)


def _scan_button(edition: Edition) -> Button:
    callback = callbacks.GetMinutesScan(edition.meeting_id, edition.edition)
    return Button(Text("minutes-get-scan"), callback)


def _dissent_button(meeting_id: int, content: Content) -> Button | None:
    """Return the button that leads to the only thing to dissent from, or else asks which."""
    targets: list[Callback] = []
    for section in content.sections:
        targets += [callbacks.AddDissent(result.ballot.id, 0) for result in section.results]
        if section.item.decided:
            targets.append(callbacks.AddItemDissent(section.item.id, 0))
    if not targets:
        return None
    if len(targets) == 1:
        return Button(Text("dissent-button"), targets[0])
    return Button(Text("dissent-button"), callbacks.ChooseDissent(meeting_id))


def _withdraw_buttons(request: Request, meeting_id: int, content: Content) -> list[Button]:
    """Return those that withdraw a dissent to typed resolutions, which have no ballot's card."""
    dissents = request.store.dissents.list_for_meeting(meeting_id)
    item_ids = {dissent.agenda_item_id for dissent in dissents}
    buttons = []
    for section in content.sections:
        if section.item.id not in item_ids:
            continue
        for button in item_dissent_buttons(request, section.item):
            if isinstance(button.callback, callbacks.WithdrawItemDissent):
                buttons.append(button)
    return buttons


def _signature_line(edition: Edition) -> Text:
    """Say who signed an edition, or who uploaded the signed paper."""
    if edition.signed_by:
        return Text.of("minutes-line-signed", name=edition.signer_name, at=edition.signed_at)
    return Text.of("minutes-line-scanned", name=edition.scanner_name, at=edition.signed_at)


def _status_line(request: Request, state: MinutesState, edition: Edition) -> Text:
    """Say who signed the minutes, or what they wait for."""
    if state.meeting.cancel_reason:
        return Text.of("minutes-line-cancelled", reason=state.meeting.cancel_reason)
    if state.is_outdated:
        return Text("minutes-are-outdated")
    if edition.is_signed:
        return _signature_line(edition)
    if state.awaited_scan:
        return Text("minutes-line-awaiting-scan")
    if edition.asked_id is not None:
        return Text.of("minutes-line-asked", name=name_person(request, edition.asked_id).name)
    key = "minutes-line-paper" if edition.needs_signature else "minutes-line-automatic"
    return Text(key)


def minutes_screen(request: Request, meeting: Meeting) -> Screen:
    state = load_state(request, meeting)
    if state.edition and state.content:
        result = _issued_screen(request, state, state.edition, state.content)
    else:
        result = _draft_screen(request, state)
    back = Button(Text("form-back"), show_meeting(meeting)).as_back()
    return replace(result.append_buttons(back), source=callbacks.ShowMinutes(meeting.id))


def _may_issue_now(request: Request, state: MinutesState) -> bool:
    return signers.may_issue(request, state.meeting) and not state.find_obstacle(request.now)


def _obstacle_part(request: Request, state: MinutesState) -> Screen:
    """Tell those who issue what is in the way, with a button to a ballot that is still open."""
    obstacle = state.find_obstacle(request.now)
    if not (obstacle and signers.may_issue(request, state.meeting)):
        return screen()
    buttons = []
    if state.open_ballot:
        buttons.append(
            Button(Text("minutes-to-ballot"), callbacks.ShowBallot(state.open_ballot.id))
        )
    return screen(refusal_text(obstacle), buttons=buttons)


def _draft_screen(request: Request, state: MinutesState) -> Screen:
    meeting = state.meeting
    is_runner = runs_meeting(request, meeting)
    content = collect(request, meeting)
    if not is_runner:
        content = _without_typed(content)
    obstacle = _obstacle_part(request, state)

    buttons = []
    if _may_issue_now(request, state):
        buttons.append(issue_button(state).as_primary())
    buttons += obstacle.buttons
    if is_runner:
        buttons.append(file_button(meeting.id, request.language, "minutes-get-draft"))

    heading = Text("minutes-draft") if is_runner else Text("minutes-not-issued")
    return screen(
        Heading(heading),
        show_question(meeting.title),
        *obstacle.blocks,
        *summarise(content, content.dissents),
        buttons=buttons,
    )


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
    may_issue = _may_issue_now(request, state)
    is_edited = may_issue and state.is_current and _is_edited(request, meeting, content)
    obstacle = _obstacle_part(request, state) if state.is_outdated else screen()

    blocks: list[Block] = [
        Heading(title(edition, content.day)),
        _subject_line(content),
        _status_line(request, state, edition),
    ]
    if is_edited:
        blocks.append(Text("minutes-line-edited"))
    blocks += obstacle.blocks
    blocks += summarise(content, dissents)
    blocks += list_assignments(content)

    sign = None
    is_signable = state.is_current and not edition.is_signed
    if is_signable and signers.may_sign(request, request.actor.person_id, edition, content):
        sign = _sign_button(edition, content, dissents)

    if may_issue and (is_edited or state.is_outdated):
        primary = issue_button(state)
    elif sign and edition.needs_signature:
        primary = sign
    else:
        primary = file_button(meeting.id, request.language)

    buttons = [*obstacle.buttons, *_issued_buttons(request, state, edition, content, sign=sign)]
    others = [button for button in buttons if button != primary]
    return screen(*blocks, buttons=[primary.as_primary(), *others])


def _issued_buttons(
    request: Request,
    state: MinutesState,
    edition: Edition,
    content: Content,
    *,
    sign: Button | None,
) -> list[Button]:
    """Return all that the user can do with issued minutes. `sign` is None unless they may sign."""
    meeting = state.meeting
    may_issue = _may_issue_now(request, state)
    acting_ids = set(request.list_acting_ids())
    is_voter = any(voter.organisation_id in acting_ids for voter in content.voters)

    buttons = [file_button(meeting.id, request.language)]
    if edition.scan:
        buttons.append(_scan_button(edition))
    if sign:
        buttons.append(sign)
    if may_issue:
        buttons.append(Button(Text("minutes-fix-typo"), callbacks.FixMinutesTypo(meeting.id)))
    if state.is_current and not state.has_scan and runs_meeting(request, meeting):
        add_scan = callbacks.AddMinutesScan(meeting.id, edition.edition)
        buttons.append(Button(Text("minutes-add-scan"), add_scan))
    dissent = _dissent_button(meeting.id, content)
    if is_voter and dissent:
        buttons.append(dissent)
    buttons += _withdraw_buttons(request, meeting.id, content)
    buttons.append(Button(Text("minutes-files"), callbacks.ShowMinutesFiles(meeting.id)))
    if may_issue:
        buttons.append(issue_button(state))
    return buttons


def _is_edited(request: Request, meeting: Meeting, content: Content) -> bool:
    """Return whether a new edition would read differently, apart from later dissents."""
    current = collect(request, meeting, content)
    if content.format < FORMAT:  # it lacks fields that a new edition has, whatever was edited
        return current.plain_text != content.plain_text or current.attendance != content.attendance
    return replace(current, cluster=content.cluster, dissents=content.dissents) != content


def _subject_line(content: Content) -> Text:
    return Text.of("minutes-subject", title=show_question(content.title), body=content.body)


def card_part(request: Request, meeting: Meeting) -> Screen:
    """Return the line and the buttons about the minutes for a meeting's or absentee vote's card.

    It is empty until the meeting has begun or the voting is over. At most one button is primary,
    and only once the meeting is over.
    """
    stage = meeting.stage(request.now)
    if stage is Stage.BEFORE or (meeting.is_remote and not meeting.closed_at):
        return screen()
    state = load_state(request, meeting)
    if state.edition is None or state.content is None:
        return _unissued_card_part(request, state)

    line = Text.of(
        "minutes-card-line",
        title=title(state.edition, state.content.day),
        status=_status_line(request, state, state.edition),
    )
    show = open_button(meeting.id)
    if state.is_outdated and _may_issue_now(request, state):
        return screen(line, buttons=[issue_button(state).as_primary(), show])
    return screen(line, buttons=[show.as_primary()])


def _unissued_card_part(request: Request, state: MinutesState) -> Screen:
    meeting = state.meeting
    if meeting.cancel_reason:
        return screen()
    is_over = meeting.stage(request.now) is Stage.AFTER

    buttons = []
    if _may_issue_now(request, state):
        issue = issue_button(state)
        if is_over:
            issue = issue.as_primary()
        buttons.append(issue)
    if runs_meeting(request, meeting):
        buttons.append(open_button(meeting.id, "minutes-draft"))

    if is_over:
        return screen(Text("minutes-line-not-issued"), buttons=buttons)
    return screen(buttons=buttons)


def files_screen(request: Request, editions: Sequence[Edition]) -> Screen:
    """List the extracts of the latest edition, and then the files of all editions.

    Args:
        editions: At least one, the latest first.
    """
    latest = editions[0]
    meeting_id = latest.meeting_id
    content = request.store.minutes.load_content(latest)

    existing_item_ids = {item.id for item in request.store.agenda.list_for(meeting_id)}
    extract_rows = []
    for section in content.sections:
        item = section.item
        if item.id in existing_item_ids:
            label = f"{item.number}. {excerpt(item.title)}"
            extract_rows.append(Row(label, link=callbacks.GetExtract(item.id)))

    edition_rows = []
    for edition in editions:
        edition_rows += _edition_rows(edition, request.language, is_latest=edition is latest)

    buttons = []
    for language in Language:
        if language is not request.language:
            buttons.append(file_button(meeting_id, language, _FILE_IN_LANGUAGE_TEXT_KEYS[language]))
    buttons.append(open_button(meeting_id, "form-back").as_back())

    return screen(
        Heading(title(latest, content.day)),
        Table(extract_rows, lambda row: row, caption=Text("minutes-extracts")),
        Table(edition_rows, lambda row: row, caption=Text("minutes-editions")),
        buttons=buttons,
        source=callbacks.ShowMinutesFiles(meeting_id),
    )


def _edition_rows(edition: Edition, language: Language, *, is_latest: bool) -> list[Row]:
    """Return the row of an edition's Word file, and that of its scan if it has one."""
    if is_latest or edition.is_signed:
        badge = status(edition)
    else:
        badge = Status(Text("minutes-status-replaced"))
    details: list[Value] = [Text.of("as-is", text=edition.issued_at), badge, _typo_line(edition)]
    file = callbacks.GetMinutesFile(edition.meeting_id, edition.edition, language)
    rows = [Row(Text.of("minutes-edition", edition=edition.edition), details, link=file)]
    if edition.scan:
        scan = callbacks.GetMinutesScan(edition.meeting_id, edition.edition)
        rows.append(Row(Text.of("minutes-edition-scan", edition=edition.edition), link=scan))
    return rows


def _typo_line(edition: Edition) -> Text | None:
    if not edition.typo:
        return None
    return Text.of("minutes-edition-typo", typo=edition.typo)


# Messages


def notice(edition: Edition, content: Content) -> Screen:
    """Return what every recipient's message about an issue begins with. It has no buttons."""
    message = screen(
        Heading(title(edition, content.day)),
        _subject_line(content),
        _typo_line(edition),
        *summarise(content, content.dissents),
    )
    if edition.is_signed:
        return message.append(_signature_line(edition))
    if edition.needs_signature and (content.results or content.resolutions):
        return message.append(Text("minutes-final-when-signed"))
    return message


def notice_buttons(
    edition: Edition, content: Content, *, language: Language, is_asked: bool, may_dissent: bool
) -> list[Button]:
    buttons = []
    if is_asked:
        buttons.append(_sign_button(edition, content, content.dissents).as_primary())
    buttons.append(file_button(edition.meeting_id, language))
    dissent = _dissent_button(edition.meeting_id, content)
    if may_dissent and dissent:
        buttons.append(dissent)
    buttons.append(open_button(edition.meeting_id, "record-open"))
    return buttons


def list_entered(content: Content) -> dict[int, Text]:
    """Return, by organisation id, the paragraph that says what others entered for it."""
    lines: dict[int, list[Text]] = {}
    for attendance in content.attendance:
        if attendance.took_part and attendance.is_entered:
            name = attendance.attendee.name if attendance.attendee else None
            lines[attendance.organisation_id] = [Text.of("minutes-entered-presence", name=name)]
    for result in content.results:
        question = show_reference(result.ballot.question)
        for vote in result.votes:
            if vote.choice and vote.is_entered:
                choice = wording.choice_text(result.ballot, vote.choice)
                line = Text.of("minutes-entered-vote", question=question, choice=choice)
                lines.setdefault(vote.organisation_id, []).append(line)

    paragraphs = {}
    for attendance in content.attendance:
        own_lines = lines.get(attendance.organisation_id)
        if own_lines:
            paragraph = Text.of("minutes-entered", name=attendance.name, lines=tuple(own_lines))
            paragraphs[attendance.organisation_id] = paragraph
    return paragraphs


def signed_notice(edition: Edition, content: Content) -> Screen:
    return screen(
        Heading(Text.of("minutes-signed", title=title(edition, content.day))),
        _subject_line(content),
        Text.of("minutes-line-signed", name=edition.signer_name, at=edition.signed_at),
        buttons=[open_button(edition.meeting_id, "record-open")],
    )


def scan_notice(edition: Edition, content: Content) -> Screen:
    """Return the message with a signed paper. A chat gets its files, and an email a button."""
    return screen(
        Heading(Text.of("minutes-signed", title=title(edition, content.day))),
        _subject_line(content),
        Text.of("minutes-scan-by", name=edition.scanner_name),
        Attachments(edition.scan),
        buttons=[_scan_button(edition), open_button(edition.meeting_id, "record-open")],
    )
