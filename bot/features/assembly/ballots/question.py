"""What stands above a ballot's options on its page and in its notice: the question and rules."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question, show_title
from bot.features.assembly.ballots import views
from bot.features.assembly.decisions.wording import voted_resolution
from bot.features.assembly.models import Ballot, Meeting, Option, Procedure
from bot.features.assembly.operations.absentee import shorten
from bot.framework import dates
from bot.framework.request import Context
from bot.framework.screen import (
    Aside,
    Block,
    Callout,
    Heading,
    Icon,
    Meta,
    Row,
    Screen,
    Table,
    Text,
    screen,
)

MAX_TITLE_CHARS = 250
"""A longer question is cut in the title, and quoted in full below it."""

_PUBLICITY = {
    Procedure.OPEN: Meta(
        Icon.EYE, Text("ballot-meta-open"), Text("email-procedure"), Text("email-vote-can-change")
    ),
    Procedure.SECRET: Meta(
        Icon.LOCK, Text("ballot-meta-secret"), Text("email-procedure"), Text("email-vote-is-final")
    ),
    Procedure.PAPER: Meta(Icon.LOCK, Text("ballot-meta-paper"), Text("email-procedure")),
}


def fits_title(ballot: Ballot) -> bool:
    return len(ballot.question) <= MAX_TITLE_CHARS and "\n" not in ballot.question


def title(ballot: Ballot) -> Text:
    if fits_title(ballot):
        return show_question(ballot.question)
    return show_question(ballot.question, shorten)


def summary(ballot: Ballot) -> Text | None:
    """Return what must stand beside the words: their correction, or that they are only minuted."""
    remarks = []
    if ballot.correction:
        remarks.append(Text.of("ballot-corrected", text=ballot.correction))
    if ballot.is_procedural:
        remarks.append(Text("ballot-procedural"))
    return views.lines(*remarks)


def deadline_meta(context: Context, vote: Meeting) -> Meta:
    return dates.deadline_meta(context, vote.ends_at)


def publicity_meta(ballot: Ballot) -> Meta:
    return _PUBLICITY[ballot.procedure]


def full_words(ballot: Ballot) -> Callout | None:
    """Quote a question that the title has cut."""
    if fits_title(ballot):
        return None
    return Callout("neutral", Text("ballot-put-to-vote"), quote=show_question(ballot.question))


def list_blocks(context: Context, meeting: Meeting, ballot: Ballot) -> list[Block | None]:
    """Return what a voter must read before the options of an uncounted ballot."""
    notes = views.list_rule_notes(context, ballot)
    if len(ballot.options) == 1:
        notes.insert(0, Text.of("ballot-single-option", option=show_title(ballot.options[0])))
    return [
        full_words(ballot),
        views.lines(*notes, views.left_out_line(context, meeting, ballot)),
        *_describe_resolution(ballot),
    ]


def _describe_resolution(ballot: Ballot) -> list[Block]:
    """Quote what a choice will resolve or, if each option has its own words, lead to those."""
    caption = Text("ballot-draft")
    draft = views.find_draft_resolution(ballot)
    if draft and ballot.is_for_or_against:
        return [Callout("neutral", caption, quote=draft)]
    if draft:
        return [Callout("neutral", caption, quote=draft, text=Text("ballot-draft-place"))]
    if not ballot.has_option_resolutions:
        return []
    gist = Text("ballot-resolutions-intro")
    if all(option.resolution and not option.resolution.is_typed for option in ballot.options):
        gist = Text("guide-resolution-gist")
    return [Heading(caption, link=views.resolutions_button(ballot)), gist]


def option_list(ballot: Ballot) -> Table[Option] | None:
    """List the options for a reader who has no buttons for them."""
    if ballot.is_for_or_against:
        return None

    def to_row(option: Option) -> Row:
        return Row(show_title(option), [views.describe_option(option)])

    return Table(ballot.options, to_row, caption=Text("ballot-options"))


def notice_part(context: Context, meeting: Meeting, ballot: Ballot) -> Screen:
    """Return a notice's blocks on one ballot, with its choices while a vote takes one press."""
    blocks = list_blocks(context, meeting, ballot)
    if ballot.is_open and views.takes_one_press(ballot):
        blocks.append(views.notice_options(ballot))
    else:
        blocks.append(option_list(ballot))
    blocks.append(Aside(views.terms_note(context, ballot)))
    buttons = [views.subject_button(ballot)]
    if ballot.is_on_legal_form and ballot.is_open:
        buttons.append(views.compare_button(ballot))
    return screen(*blocks, buttons=buttons)


def resolutions_screen(ballot: Ballot) -> Screen:
    """Return each option with what is resolved if it wins."""

    def to_row(option: Option) -> Row:
        name = Text.of("ballot-option-title", option=show_title(option))
        return Row(name, [voted_resolution(ballot, [option])])

    return screen(
        Heading(Text("ballot-resolutions-heading"), summary=Text("ballot-resolutions-intro")),
        Table(ballot.options, to_row),
        buttons=[views.card_button(ballot).as_back()],
        source=callbacks.ShowResolutions(ballot.id),
    )
