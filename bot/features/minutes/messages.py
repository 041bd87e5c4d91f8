"""What the messages about minutes say. `notices` decides who gets them."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from functools import cache, partial

from bot.features.assembly.ballot_words import show_question
from bot.features.minutes import wording
from bot.features.minutes.models import Content, Edition, ReplacedScan, Result
from bot.features.minutes.state import MinutesState
from bot.features.minutes.summary import fold_assignments, show_reference, summarise
from bot.features.minutes.views import (
    changes_line,
    chat_heading,
    describe_replacement,
    explain_outdated,
    name_scanner,
    open_button,
    reader_buttons,
    scan_button,
    sign_button,
    sign_prompt,
    signature_receipt,
    subject_line,
    title,
)
from bot.framework.i18n import Language
from bot.framework.screen import (
    Attachments,
    Button,
    Callout,
    ChatOnly,
    Closing,
    Facts,
    Heading,
    Marker,
    Markup,
    NotInChat,
    Screen,
    Text,
    Value,
    by_channel,
    joined,
    screen,
)


def notice(edition: Edition, content: Content) -> Screen:
    """Return what every recipient's message about an issue begins with. It has no buttons."""
    summary = summarise(content, content.dissents)
    if not fold_assignments(content).blocks:
        # A signer's fold then has only those present, who belong right under their number.
        summary = [Closing(*summary)]
    message = screen(
        chat_heading(edition, content), changes_line(edition, content), *summary
    ).marked(Marker.DOCUMENT)
    minutes = title(edition, content.day)
    opening = Text.of("email-minutes-opening", title=show_question(content.title))
    message = message.amend_email(
        subject=_email_subject(minutes, content),
        heading=Heading(minutes, eyebrow=content.body, summary=opening),
    )
    if edition.is_signed:
        return message.append(signature_receipt(edition, content))
    if edition.needs_signature and (content.results or content.resolutions):
        return message.append(NotInChat(Text("minutes-final-when-signed")))
    return message


def ask_to_sign(message: Screen, edition: Edition, content: Content) -> Screen:
    """Add the request for a signature to a notice, and to the subject of its email."""
    subject = Text.of(
        "email-subject-minutes-to-sign",
        number=str(edition.number),
        title=show_question(content.title),
    )
    request = Callout("warning", Text("minutes-you-are-asked"))
    prompt = Closing(sign_prompt(edition, content))
    message = message.amend_heading(text=chat_heading(edition, content, is_asked=True).text)
    return message.append(NotInChat(request), ChatOnly(prompt)).amend_email(subject=subject)


def reminder(edition: Edition, content: Content) -> Screen:
    """Return the minutes again, for the person who has yet to sign them."""
    message = notice(edition, content).prepend(Text("minutes-reminder"))
    message = message.append(ChatOnly(Closing(sign_prompt(edition, content))))
    subject = Text.of("email-subject-minutes-reminder", title=show_question(content.title))
    heading = Heading(
        _email_subject(title(edition, content.day), content),
        eyebrow=joined(Text("email-kind-reminder"), content.body),
    )
    return message.amend_email(subject=subject, heading=heading)


def outdated_request(state: MinutesState, edition: Edition, content: Content) -> Screen:
    """Return what stands in place of a request or a reminder while it cannot be signed."""
    message = notice(edition, content).append(Closing(explain_outdated(state)))
    return message.append_buttons(_minutes_button(edition))


def _email_subject(minutes: Text, content: Content) -> Text:
    """Name the meeting too: each body numbers its own minutes."""
    return Text.of("email-subject-minutes", minutes=minutes, title=show_question(content.title))


def notice_buttons(
    edition: Edition, content: Content, *, language: Language, is_asked: bool, may_dissent: bool
) -> list[Button]:
    buttons = []
    if is_asked:
        buttons.append(sign_button(edition, content, content.dissents).as_primary())
    buttons += reader_buttons(edition, content, language, may_dissent=may_dissent)
    buttons.append(open_button(edition.meeting_id, "record-open").not_in_chat())
    return buttons


def list_entered(content: Content, organisation_ids: Collection[int]) -> dict[int, Text]:
    """Return, by id, the paragraph that says what others entered for each organisation given."""
    lines: dict[int, list[Text]] = {organisation_id: [] for organisation_id in organisation_ids}
    for attendance in content.attending:
        if attendance.organisation_id in lines and attendance.is_entered:
            name = attendance.attendee.name if attendance.attendee else None
            lines[attendance.organisation_id].append(Text.of("minutes-entered-presence", name=name))
    standing = [result for result in content.results if not result.ballot.cancel_reason]
    for result in standing:
        describe = cache(partial(_describe_entered_vote, result))  # few choices, many voters
        for vote in result.votes:
            if vote.organisation_id in lines and (vote.choice is None or vote.is_entered):
                lines[vote.organisation_id].append(describe(vote.choice))

    paragraphs = {}
    for attendance in content.attendance:
        own_lines = lines.get(attendance.organisation_id)
        if own_lines:
            paragraph = Text.of("minutes-entered", name=attendance.name, lines=tuple(own_lines))
            paragraphs[attendance.organisation_id] = paragraph
    return paragraphs


def _describe_entered_vote(result: Result, choice: str | None) -> Text:
    question = show_reference(result.ballot.question)
    if result.ballot.previous_id:
        question = Text.of("ballot-later-round", question=question)
    if choice is None:
        return Text.of("minutes-entered-no-vote", question=question)
    words = wording.choice_text(result.ballot, choice)
    return Text.of("minutes-entered-vote", question=question, choice=words)


def _minutes_button(edition: Edition) -> Button:
    button = open_button(edition.meeting_id)
    return replace(button, label=by_channel(chat=button.label, elsewhere=Text("record-open")))


def signed_notice(edition: Edition, content: Content) -> Screen:
    message = screen(
        chat_heading(edition, content),
        signature_receipt(edition, content),
        buttons=[_minutes_button(edition)],
    )
    return _reword_signed(message, edition, content, Text("email-minutes-signed"))


def scan_notice(edition: Edition, content: Content) -> Screen:
    """Return the message with a signed paper. A chat gets its files, and an email a button."""
    message = screen(
        chat_heading(edition, content),
        Text.of("minutes-scan-by", name=name_scanner(edition)),
        Attachments(edition.scan),
        buttons=[scan_button(edition).not_in_chat(), _minutes_button(edition)],
    )
    return _reword_signed(message, edition, content, Text("email-minutes-scan"))


def replacement_notice(
    edition: Edition, content: Content, replaced: ReplacedScan, file_names: str
) -> Screen:
    """Return the message that says who replaced or withdrew which scan, with any new files.

    Args:
        file_names: Those of the old scan.
    """
    news = Text.of(
        "minutes-scan-is-replaced",
        withdrawn=int(replaced.is_withdrawn),
        number=str(edition.number),
        edition=edition.edition,
    )
    old_scan = Text.of(
        "minutes-old-scan", names=file_names, name=name_scanner(replaced), at=replaced.scanned_at
    )
    texts = [describe_replacement(replaced), old_scan, Text("minutes-scan-changes-nothing")]
    meeting = Text.of("minutes-comma", first=subject_line(content), second=content.day)
    buttons = [_minutes_button(edition)]
    if edition.scan:
        buttons.insert(0, scan_button(edition).not_in_chat())
    message = screen(
        Heading(news, summary=meeting), *texts, Attachments(edition.scan), buttons=buttons
    )
    return message.marked(Marker.DOCUMENT).reworded_for_email(
        Heading(_email_subject(title(edition, content.day), content), eyebrow=content.body),
        Text.of("minutes-sentence", text=news),
        *texts,
        subject=_email_subject(news, content),
    )


def retired_scan_notice(edition: Edition, sent_html: str) -> Screen:
    """Return the words of a message with a scan, under the remark that this is no longer it."""
    remark = Text.of("minutes-scan-is-retired", withdrawn=int(not edition.scan))
    words = Text.of("as-is", text=Markup(sent_html))
    return screen(remark, words, buttons=[_minutes_button(edition)])


def _reword_signed(message: Screen, edition: Edition, content: Content, opening: Text) -> Screen:
    minutes = title(edition, content.day)
    facts: dict[str, Value] = {}
    if edition.signed_by:
        facts = {"email-signer": edition.signer_name, "email-when": edition.signature_at}
    return message.marked(Marker.DOCUMENT).reworded_for_email(
        Heading(_email_subject(minutes, content), eyebrow=content.body),
        opening,
        Facts(facts),
        subject=_email_subject(Text.of("minutes-signed", title=minutes), content),
    )
