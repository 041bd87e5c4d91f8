"""The list of minutes, their files, and the lines and buttons that all their screens share."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from zoneinfo import ZoneInfo

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question
from bot.features.assembly.models import Dissent, Meeting
from bot.features.assembly.operations.agenda import list_considered_ids
from bot.features.assembly.policies import runs_meeting
from bot.features.home.views import menu_button
from bot.features.minutes import signers
from bot.features.minutes.callbacks import (
    CorrectMinutes,
    FixMinutesTypo,
    GetMinutesScan,
    GetReplacedScan,
    GetStoredMinutes,
    ReplaceMinutesScan,
    ShowAllMinutes,
    ShowMinutesFiles,
    SignMinutes,
    WithdrawMinutesScan,
)
from bot.features.minutes.content import fingerprint, minutes_date, name_person
from bot.features.minutes.differences import describe_changes, name_topics
from bot.features.minutes.draft import is_typed_up_on_page
from bot.features.minutes.models import Content, Edition, ReplacedScan
from bot.features.minutes.state import MinutesState, load_state
from bot.features.minutes.summary import MAX_REFERENCE_CHARS, excerpt
from bot.framework.callbacks import Callback
from bot.framework.dates import month_and_year, short_day, with_days_as_details
from bot.framework.i18n import Language, Translator
from bot.framework.menu import list_tabs
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    Closing,
    Heading,
    Icon,
    Meta,
    Row,
    Screen,
    Status,
    Table,
    Text,
    by_channel,
    joined,
    lines,
    screen,
)

_FILE_IN_LANGUAGE_LABELS = {Language.RU: Text("minutes-in-ru"), Language.EN: Text("minutes-in-en")}


def title(edition: Edition, day: date) -> Text:
    """Return "Minutes No. 3" with the date, and with the edition if it is not the first."""
    return Text.of("minutes-title", number=str(edition.number), day=day, edition=edition.edition)


def chat_heading(edition: Edition, content: Content, *, is_asked: bool = False) -> Heading:
    """Return the news, the meeting and its turnout. `is_asked`: the reader is to sign."""
    news = Text.of("minutes-number", number=str(edition.number), edition=1)
    if edition.is_signed:
        news = Text.of("minutes-signed", title=news)
    elif is_asked:
        news = Text.of("minutes-please-sign", number=str(edition.number))
    if edition.edition > 1:
        news = Text.of("minutes-with-edition", title=news, edition=edition.edition)
    meeting = Text.of("minutes-comma", first=subject_line(content), second=content.day)
    meta = [Meta(Icon.CALENDAR, meeting)]
    if not content.is_turnout_withheld:
        turnout = Text.of(
            "minutes-turnout-and-quorum",
            remote=int(content.is_remote),
            count=content.voter_count,
            of=len(content.voters),
            quorum=max(content.quorum, 1),
        )
        meta.append(Meta(Icon.PEOPLE, turnout))
    for earlier, _newcomers in content.list_earlier_rolls():
        turnout = Text.of(
            "minutes-turnout-before-newcomers",
            count=earlier.voter_count,
            of=len(earlier.voters),
            quorum=max(earlier.quorum, 1),
        )
        meta.append(Meta(Icon.PEOPLE, turnout))
    return Heading(news, meta=meta)


def sign_prompt(edition: Edition, content: Content) -> Text:
    """Return a chat's line above Sign. It names the minutes, whose top may be out of sight."""
    count = len(content.resolutions)
    return Text.of("minutes-is-all-correct", number=str(edition.number), count=count)


def subject_line(content: Content) -> Text | None:
    return joined(show_question(content.title), content.body)


def status(edition: Edition) -> Status:
    if edition.is_signed:
        return Status(Text("minutes-status-signed"), "good")
    if edition.needs_signature:
        return Status(Text("minutes-status-unsigned"), "warning")
    return Status(Text("minutes-status-automatic"), "good")


def explain_outdated(state: MinutesState) -> Text:
    return Text.of("minutes-are-outdated", topics=name_topics(state.differences))


def changes_line(edition: Edition, content: Content) -> Text | None:
    """Say how an edition differs from the one before it."""
    return lines(typo_line(edition), describe_changes(content))


def typo_line(edition: Edition) -> Text | None:
    if not edition.typo:
        return None
    return Text.of("minutes-edition-typo", typo=edition.typo)


def file_button(meeting_id: int, language: Language) -> Button:
    """Return the button of the latest edition's Word file."""
    return Button(Text("minutes-get-file"), callbacks.GetMinutesFile(meeting_id, 0, language))


def draft_button(meeting_id: int, language: Language) -> Button:
    return replace(file_button(meeting_id, language), label=Text("minutes-get-draft"))


def open_button(meeting_id: int, label: str = "minutes-open") -> Button:
    return Button(Text(label), callbacks.ShowMinutes(meeting_id))


def issue_button(state: MinutesState) -> Button:
    label = Text("minutes-reissue") if state.edition else Text("minutes-issue")
    return Button(label, callbacks.IssueMinutes(state.meeting.id))


def begin_issue(request: Request, meeting: Meeting) -> Callback:
    """Return where the first "Issue the minutes" leads: to the draft while that is empty."""
    if is_typed_up_on_page(request, meeting):
        items = request.store.agenda.list_for(meeting.id)
        if items and not list_considered_ids(request, meeting, items):
            return callbacks.ShowMinutes(meeting.id)
    return callbacks.IssueMinutes(meeting.id)


def sign_button(edition: Edition, content: Content, dissents: Sequence[Dissent]) -> Button:
    seen = fingerprint(content, dissents)
    callback = SignMinutes(edition.meeting_id, edition.edition, seen)
    return Button(Text("minutes-sign"), callback, row=1)


def scan_button(edition: Edition) -> Button:
    callback = GetMinutesScan(edition.meeting_id, edition.edition)
    return Button(Text("minutes-get-scan"), callback, row=3)


def dissent_button(meeting_id: int, content: Content) -> Button | None:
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


def reader_buttons(
    edition: Edition, content: Content, language: Language, *, may_dissent: bool
) -> list[Button]:
    """Return the row that the card and the notice of minutes share."""
    download = file_button(edition.meeting_id, language)
    label = by_channel(chat=Text("minutes-download"), elsewhere=download.label)
    buttons = [replace(download, label=label, row=2)]
    dissent = dissent_button(edition.meeting_id, content)
    if may_dissent and dissent:
        buttons.append(dissent.in_row(2))
    return buttons


def may_issue_now(request: Request, state: MinutesState) -> bool:
    return signers.may_issue(request, state.meeting) and not state.find_obstacle(request.now)


def name_scanner(scanned: Edition | ReplacedScan) -> Text:
    return _translate_place(scanned.scanner_name or "")


def _translate_place(name_and_place: str) -> Text:
    """Return a stored name with the word "organiser" in the reader's language."""
    name, _comma, place = name_and_place.rpartition(", ")
    organiser = Text("minutes-signer-is-organiser")
    translator = Translator(ZoneInfo("UTC"))
    if place in {translator.to_plain_text(organiser, language) for language in Language}:
        return Text.of("minutes-comma", first=name, second=organiser)
    return Text.of("as-is", text=name_and_place)


def describe_replacement(replaced: ReplacedScan) -> Text:
    """Say who replaced or withdrew a scan, when and why."""
    return Text.of(
        "minutes-scan-replaced-by",
        withdrawn=int(replaced.is_withdrawn),
        name=_translate_place(replaced.replacer_name),
        at=replaced.replaced_at,
        reason=replaced.reason,
    )


def list_scan_changes(edition: Edition, editions: Sequence[Edition]) -> list[Button]:
    """Return the buttons by which staff replace and withdraw an edition's scan.

    Args:
        editions: Those that may have the signature which lets it be withdrawn. If there are
            several, the labels name the edition.
    """
    if not edition.scan:
        return []
    named = edition.edition if len(editions) > 1 else 0
    label = Text.of("minutes-replace-scan-of", edition=named)
    buttons = [Button(label, ReplaceMinutesScan(edition.meeting_id, edition.edition)).as_common()]
    if edition.is_confirmed_by_press(editions):
        label = Text.of("minutes-withdraw-scan-of", edition=named)
        buttons.append(Button(label, WithdrawMinutesScan(edition.meeting_id, edition.edition)))
    return buttons


def _describe_first_signature(edition: Edition) -> Text | None:
    """Say since when the edition is signed, if its present signature or scan came later."""
    if edition.signature_at == edition.signed_at:
        return None
    return Text.of("minutes-signed-since", at=edition.signed_at)


def signed_callout(edition: Edition) -> Callout:
    """Say who signed an edition, or who uploaded the signed paper."""
    at = edition.signature_at
    since = _describe_first_signature(edition)
    if edition.signed_by:
        line = Text.of("minutes-line-signed", name=edition.signer_name, at=at)
        return Callout("good", Text("minutes-state-signed"), text=lines(line, since))
    line = Text.of("minutes-line-scanned", name=name_scanner(edition), at=at)
    return Callout("good", Text("minutes-state-scanned"), text=lines(line, since))


def signature_receipt(edition: Edition, content: Content, buttons: Sequence[Button] = ()) -> Block:
    """Return `signed_callout`, which a chat words as the receipt of the signature."""
    callout = signed_callout(edition)
    at = edition.signature_at
    receipt = Text.of("minutes-receipt-scanned", name=name_scanner(edition), at=at)
    if edition.signed_by:
        receipt = Text.of("minutes-receipt-signed", name=edition.signer_name, at=at)
    effect = Text("minutes-resolutions-are-final") if content.resolutions else None
    caption = by_channel(chat=receipt, elsewhere=callout.title)
    in_chat = joined(_describe_first_signature(edition), effect)
    text = by_channel(chat=in_chat, elsewhere=callout.text)
    return Closing(Callout("good", caption, text=text, buttons=buttons))


def state_callout(request: Request, state: MinutesState, edition: Edition) -> Callout:
    """Say who signed the minutes, or what they wait for. It has no buttons."""
    if state.meeting.cancel_reason:
        reason = Text.of("minutes-line-cancelled", reason=state.meeting.cancel_reason)
        return Callout("neutral", Text("minutes-state-cancelled"), text=reason)
    if state.is_outdated:
        return Callout("warning", Text("minutes-state-outdated"), text=explain_outdated(state))
    if edition.is_signed:
        return signed_callout(edition)
    if state.awaited_scan:
        awaited = Text("minutes-line-awaiting-scan")
    elif edition.asked_id is not None:
        awaited = Text.of("minutes-line-asked", name=name_person(request, edition.asked_id).name)
    elif edition.needs_signature:
        awaited = Text("minutes-line-paper")
    else:
        return Callout("good", Text("minutes-state-automatic"), text=Text("minutes-line-automatic"))
    return Callout("warning", Text("minutes-state-unsigned"), text=awaited)


def describe_delivery(request: Request, state: MinutesState, edition: Edition) -> Text | None:
    """Tell whoever runs the meeting that the members have the minutes, so nothing is left to send.

    A later edition may have been issued without a message, so it is only said to be open to them.
    """
    if not (state.is_current and runs_meeting(request, state.meeting)):
        return None
    if edition.edition > 1:
        return Text("minutes-edition-is-open")
    if edition.issued_by is None:
        return Text("minutes-went-with-result")
    return Text("minutes-went-to-all")


def card_part(request: Request, meeting: Meeting) -> Screen:
    """Return the state and the buttons of the minutes for a meeting's or absentee vote's card.

    A meeting must be over. For an absentee vote it is empty until the count.
    """
    if meeting.is_remote and not meeting.closed_at:
        return screen()
    state = load_state(request, meeting)
    if state.edition is None:
        return _unissued_card_part(request, state)

    callout = state_callout(request, state, state.edition)
    delivery = describe_delivery(request, state, state.edition)
    text = lines(title(state.edition, state.issued_content.day), callout.text, delivery)
    callout = replace(callout, text=text)
    show = open_button(meeting.id)
    if state.is_outdated and may_issue_now(request, state):
        return screen(callout, buttons=[issue_button(state).as_primary(), show])
    return screen(callout, buttons=[show.as_primary()])


def _unissued_card_part(request: Request, state: MinutesState) -> Screen:
    meeting = state.meeting
    if meeting.cancel_reason:
        return screen()

    buttons = []
    if may_issue_now(request, state):
        buttons.append(Button(Text("minutes-issue"), begin_issue(request, meeting)).as_primary())
    draft = open_button(meeting.id, "minutes-draft")
    if runs_meeting(request, meeting) and all(each.callback != draft.callback for each in buttons):
        buttons.append(draft)

    callout = Callout("neutral", Text("minutes-not-issued"))
    return screen(callout, buttons=buttons)


def correction_screen(state: MinutesState, edition: Edition, content: Content) -> Screen:
    """Offer the two ways to a new edition, and to change a scan, which needs none."""
    meeting_id = edition.meeting_id
    replace_words = Button(Text("minutes-fix-typo"), FixMinutesTypo(meeting_id))
    to_meeting = None
    if not state.meeting.is_remote:
        to_meeting = Button(Text("minutes-change-records"), callbacks.ShowMeeting(meeting_id))
        to_meeting = to_meeting.as_common()
    return screen(
        Heading(Text("minutes-correct"), summary=title(edition, content.day)),
        Text("minutes-reissue-hint"),
        buttons=[
            replace_words,
            to_meeting,
            issue_button(state).as_common(),
            *list_scan_changes(edition, [edition]),
            open_button(meeting_id, "form-back").as_back(),
        ],
        source=CorrectMinutes(meeting_id),
    )


def list_screen(request: Request) -> Screen:
    """Return the tab with the latest edition of all minutes, the most recent meeting first."""
    store = request.store
    editions = store.minutes.list_latest()
    bodies = store.decisions.load_cited_bodies()
    in_halls = store.meetings.list_all(is_remote=False)
    absentee_votes = store.meetings.list_all(is_remote=True)
    meetings = {meeting.id: meeting for meeting in [*in_halls, *absentee_votes]}
    days = {}
    for edition in editions:
        days[edition.meeting_id] = minutes_date(meetings[edition.meeting_id], request.app.zone)
    editions.sort(key=lambda edition: days[edition.meeting_id], reverse=True)

    def to_row(edition: Edition) -> Row:
        meeting = meetings[edition.meeting_id]
        number = Text.of("minutes-number", number=str(edition.number), edition=edition.edition)
        body = bodies[meeting.id]
        on_page = joined(number, body or Text("body-assembly"))
        badge = None
        if meeting.cancel_reason:
            badge = Status(Text("minutes-status-cancelled"))
        elif edition.awaits_signature:
            badge = status(edition)
        return Row(
            show_question(meeting.title),
            [by_channel(chat=joined(number, body), elsewhere=on_page)],
            link=callbacks.ShowMinutes(meeting.id),
            lead=days[meeting.id],
            status=badge,
            group=month_and_year(days[meeting.id]),
        )

    content: Block = with_days_as_details(Table(editions, to_row, search=Text("minutes-search")))
    if not editions:
        content = Callout("neutral", Text("minutes-none"), text=Text("minutes-none-hint"))
    source = ShowAllMinutes()
    return screen(
        Heading(Text("menu-decisions")),
        content,
        buttons=[*list_tabs(request, source), menu_button()],
        source=source,
    )


def files_screen(request: Request, editions: Sequence[Edition]) -> Screen:
    """List the extracts of the latest edition, and then the files of all editions.

    Args:
        editions: At least one, the latest first.
    """
    latest = editions[0]
    meeting_id = latest.meeting_id
    content = request.store.minutes.load_content(latest)

    rows = []
    existing_item_ids = {item.id for item in request.store.agenda.list_for(meeting_id)}
    for section in content.sections:
        item = section.item
        if item.id in existing_item_ids:
            words = excerpt(item.title, MAX_REFERENCE_CHARS)
            label = by_channel(chat=words, elsewhere=f"{item.number}. {words}")
            link = callbacks.GetExtract(item.id)
            rows.append(Row(label, link=link, lead=Icon.FILE, group=Text("minutes-extracts")))

    zone = ZoneInfo(content.time_zone)  # as in the Word files, even if the cluster has another now
    for edition in editions:
        rows += _edition_rows(request, edition, zone, is_latest=edition is latest)
    for number, replaced in enumerate(request.store.minutes.list_replaced_scans(meeting_id), 1):
        rows.append(_replaced_scan_row(request, replaced, number))

    buttons = []
    for language in Language:
        if language is not request.language:
            file = callbacks.GetMinutesFile(meeting_id, 0, language)
            buttons.append(Button(_FILE_IN_LANGUAGE_LABELS[language], file))
    if request.actor.is_organiser:
        for edition in editions:
            buttons += list_scan_changes(edition, editions)
    buttons.append(open_button(meeting_id, "form-back").as_back())

    return screen(
        Heading(Text("minutes-files"), summary=by_channel(chat=title(latest, content.day))),
        Table(rows, lambda row: row),
        buttons=buttons,
        source=ShowMinutesFiles(meeting_id),
    )


def _replaced_scan_row(request: Request, replaced: ReplacedScan, number: int) -> Row:
    """Return what became of a scan. Only those who may open it get its link."""
    title = Text.of(
        "minutes-replaced-scan", edition=replaced.edition, withdrawn=int(replaced.is_withdrawn)
    )
    row = Row(
        title, [describe_replacement(replaced)], lead=Icon.FILE, group=Text("minutes-old-scans")
    )
    if signers.may_open_replaced_scan(request, replaced):
        return replace(row, link=GetReplacedScan(replaced.meeting_id, number))
    return row


def _edition_rows(
    request: Request, edition: Edition, zone: ZoneInfo, *, is_latest: bool
) -> list[Row]:
    """Return the row of an edition's Word file and, once it is signed, of its originals or scan."""
    if is_latest or edition.is_signed:
        badge = status(edition)
    else:
        badge = Status(Text("minutes-status-replaced"))
    issued_on = short_day(request, edition.issued_at.astimezone(zone).date())
    file_row = Row(
        Text.of("minutes-edition", edition=edition.edition),
        [joined(issued_on, badge), typo_line(edition)],
        link=callbacks.GetMinutesFile(edition.meeting_id, edition.edition, request.language),
        lead=Icon.FILE,
        group=Text("minutes-editions"),
    )
    rows = [file_row]
    if edition.signed_by:
        for language in Language:
            label = Text.of(
                "minutes-edition-stored", edition=edition.edition, language=language.value
            )
            link = GetStoredMinutes(edition.meeting_id, edition.edition, language)
            rows.append(replace(file_row, title=label, details=(), link=link))
    if not edition.scan:
        return rows
    scan_row = replace(
        file_row,
        title=Text.of("minutes-edition-scan", edition=edition.edition),
        details=(),
        link=GetMinutesScan(edition.meeting_id, edition.edition),
    )
    return [*rows, scan_row]
