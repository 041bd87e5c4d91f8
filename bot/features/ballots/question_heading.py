"""What stands above a ballot's options on its page and in its notice: the question and rules."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import NamedTuple

from bot.features.assembly.ballot_words import show_question, show_title, show_titles
from bot.features.assembly.counting.majorities import needs_more_than_simple_majority
from bot.features.assembly.models import Ballot, Meeting, Option, Procedure
from bot.features.assembly.operations.absentee import shorten
from bot.features.assembly.views import covering_text, load_named_body
from bot.features.ballots import status_and_terms
from bot.features.ballots.callbacks import ShowResolutions
from bot.features.ballots.links import (
    card_button,
    material_buttons,
    reading_row,
    resolutions_button,
)
from bot.features.ballots.options_panel import (
    choice_panel,
    confirm_button,
    takes_one_press,
)
from bot.features.ballots.roll_changes import roll_change_line
from bot.features.decisions.wording import voted_resolution
from bot.framework import dates
from bot.framework.request import Context
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Callout,
    ChatOnly,
    Deadline,
    Folded,
    Group,
    Heading,
    Icon,
    Meta,
    NotInChat,
    Row,
    Screen,
    Table,
    Text,
    Value,
    by_channel,
    joined,
    lines,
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


class RollNotes(NamedTuple):
    """What voters are told of a ballot's roll. It takes the whole roll to find out."""

    left_out: Text | None
    changes: Text | None
    terms: Text | None


def describe_roll(context: Context, meeting: Meeting, ballot: Ballot) -> RollNotes:
    return RollNotes(
        status_and_terms.left_out_line(context, meeting, ballot),
        roll_change_line(context, ballot),
        status_and_terms.terms_note(context, ballot),
    )


def get_roll_notes(context: Context, meeting: Meeting, ballot: Ballot) -> RollNotes:
    """Return `describe_roll`, cached while the ballot is open: every vote redraws its card."""
    describe = partial(describe_roll, context, meeting, ballot)
    if not ballot.is_open:
        return describe()
    # The roll is fixed, but the notes name the present organisers among its representatives.
    organisers = [(each.person_id, each.name) for each in context.store.organisers.list_all()]
    key = (RollNotes, meeting.ref, ballot.id, *organisers)
    return context.app.cache.get(key, context.now, describe)


def fits_title(ballot: Ballot) -> bool:
    return len(ballot.question) <= MAX_TITLE_CHARS and "\n" not in ballot.question


def title(ballot: Ballot) -> Text:
    if fits_title(ballot):
        return show_question(ballot.question)
    return show_question(ballot.question, shorten)


def list_remarks(ballot: Ballot) -> list[Text]:
    """Return what must stand beside the words: their correction, or that they are only minuted."""
    remarks = []
    if ballot.correction:
        remarks.append(Text.of("ballot-corrected", text=ballot.correction))
    if ballot.is_procedural:
        remarks.append(Text("ballot-procedural"))
    return remarks


def summary(ballot: Ballot) -> Text:
    return lines(*list_remarks(ballot))


def heading(context: Context, meeting: Meeting, ballot: Ballot) -> Heading:
    """Return the question above the facts of a ballot that is still to be counted."""
    kind = Text("ballot-kind-secret" if ballot.is_secret else "ballot-kind-open")
    if ballot.has_candidates:
        kind = Text("ballot-secret-election" if ballot.is_secret else "ballot-open-election")
    seats = None
    if ballot.seats > 1:
        seats = Text.of("ballot-seat-count", seats=ballot.seats)
    body = load_named_body(context, meeting).name
    if meeting.is_remote:
        meta = [deadline_meta(context, meeting, kind), publicity_meta(ballot, joined(body, seats))]
    else:
        meta = [publicity_meta(ballot, joined(Text.of("ballot-kind-in-hall", kind=kind), seats))]
    return Heading(title(ballot), summary=by_channel(elsewhere=summary(ballot)), meta=meta)


def deadline_meta(context: Context, vote: Meeting, kind: Text | None = None) -> Meta:
    """Return the deadline, which a chat writes after the `kind`: "Voting until …"."""
    meta = dates.deadline_meta(context, vote.ends_at)
    until = Deadline(vote.ends_at, Text.of("until-date", day=vote.ends_at))
    in_chat = Text.of("ballot-sentences", first=kind or Text("ballot-kind-open"), second=until)
    return replace(meta, text=by_channel(chat=in_chat, elsewhere=meta.text))


def publicity_meta(ballot: Ballot, in_chat: Value = None) -> Meta:
    """Say how votes are published. A chat says that by the buttons, and has `in_chat` here."""
    meta = _PUBLICITY[ballot.procedure]
    return replace(meta, text=by_channel(chat=in_chat, elsewhere=meta.text))


def full_words(ballot: Ballot) -> Callout | None:
    """Quote a question that the title has cut."""
    if fits_title(ballot):
        return None
    return Callout("neutral", Text("ballot-put-to-vote"), quote=show_question(ballot.question))


def list_blocks(
    context: Context, meeting: Meeting, ballot: Ballot, roll: RollNotes
) -> list[Block | None]:
    """Return what a voter must read before an uncounted ballot's options, and a chat's fold."""
    notes: list[Text | None] = []
    if len(ballot.options) == 1:
        notes.append(Text.of("ballot-single-option", option=show_title(ballot.options[0])))
    for note in status_and_terms.list_rule_notes(context, ballot):
        is_in_heading = note.key == "ballot-seats" and ballot.seats > 1
        notes.append(by_channel(elsewhere=note) if is_in_heading else note)
    if meeting.is_remote:
        notes.append(status_and_terms.advisory_note(ballot))
    return [
        full_words(ballot),
        ChatOnly(summary(ballot)),
        lines(*notes, roll.left_out),
        _quote_resolution(ballot),
        _quote_typed_options(ballot),
        ChatOnly(roll.changes, _fold(meeting, ballot, roll)),
    ]


def _quote_resolution(ballot: Ballot) -> Block | None:
    """Quote what a choice will resolve. An election's ready-made words are in "Details"."""
    caption = Text("ballot-draft")
    draft = status_and_terms.find_draft_resolution(ballot)
    words = draft or status_and_terms.find_common_resolution(ballot)
    if words is None or (ballot.is_election and ballot.subject_resolution):
        return None
    on_page = NotInChat(Callout("neutral", caption, quote=words))
    return Group(ChatOnly(Text.of("ballot-captioned", caption=caption, text=words)), on_page)


def _quote_typed_options(ballot: Ballot) -> Block | None:
    """Quote the resolutions typed for single options. A page has them inside the buttons."""
    caption = Text("ballot-resolutions-heading")
    typed = [
        status_and_terms.option_line(option) for option in ballot.options if option.typed_resolution
    ]
    if not typed or ballot.is_for_or_against:
        return None
    return ChatOnly(Callout("neutral", caption, text=lines(*typed)))


def _find_gist(ballot: Ballot) -> Text | None:
    """Sum up the resolutions, if each option has its own."""
    if not ballot.has_option_resolutions or status_and_terms.find_draft_resolution(ballot):
        return None
    if all(option.resolution and not option.typed_resolution for option in ballot.options):
        if "existing_organisation" in ballot.option_keys:
            return Text("guide-resolution-gist-or-existing")
        return Text("guide-resolution-gist")
    return Text("ballot-resolutions-intro")


def list_resolutions_links(ballot: Ballot) -> list[Button]:
    """Lead from a page or an email to the options' own resolutions, if they have any."""
    if _find_gist(ballot) is None:
        return []
    return [resolutions_button(ballot).not_in_chat()]


def always_states_rules(meeting: Meeting, ballot: Ballot) -> bool:
    """Return whether its card has even the usual rules: in a choice, leading may not be enough."""
    is_choice = not (ballot.is_for_or_against or ballot.is_election)
    return ballot.is_on_legal_form or (is_choice and meeting.is_remote)


def _fold(meeting: Meeting, ballot: Ballot, roll: RollNotes) -> Block | None:
    """Fold the ready-made words, the covering text and the rules. The rules alone stay open."""
    paragraphs: list[Text | None] = []
    if gist := _find_gist(ballot):
        paragraphs.append(Text.of("ballot-captioned", caption=Text("ballot-draft"), text=gist))
    if meeting.is_remote:
        paragraphs.append(covering_text(meeting))
    hints = _list_hinted_options(ballot)
    if hints or any(paragraphs):
        return Folded(*paragraphs, lines(*hints), roll.terms)
    if always_states_rules(meeting, ballot) or needs_more_than_simple_majority(ballot.terms):
        return roll.terms
    return None


def _list_hinted_options(ballot: Ballot) -> list[Text]:
    """Return a line for every option if any has a hint: a part of them would read as the choice.

    An option with a typed resolution has only its title, since those words stand above the fold.
    """
    hinted = [option for option in ballot.options if option.hint and not option.typed_resolution]
    if not hinted:
        return []
    options = []
    for option in ballot.options:
        if option in hinted:
            hint = status_and_terms.describe_option(option)
            options.append(Text.of("ballot-captioned", caption=show_title(option), text=hint))
        else:
            options.append(Text.of("ballot-option-title", option=show_title(option)))
    return options


def option_list(ballot: Ballot) -> Block | None:
    """List the options for a reader who has no buttons for them."""
    if ballot.is_for_or_against:
        return None

    def to_row(option: Option) -> Row:
        return Row(show_title(option), [status_and_terms.describe_option(option)])

    table = Table(ballot.options, to_row, caption=Text("ballot-options"))
    if all(
        map(status_and_terms.describe_option, ballot.options)
    ):  # a chat has them in `list_blocks`
        return NotInChat(table)
    titles = Text.of("absentee-options", options=show_titles(ballot.options))
    return Group(NotInChat(table), ChatOnly(titles))


def notice_part(context: Context, meeting: Meeting, ballot: Ballot) -> Screen:
    """Return a notice's blocks and buttons for one ballot, the same for every recipient.

    An email has the choices only if an open vote takes one press, because it turns buttons into
    links. A link is logged, which would expose a secret choice, and cannot carry earlier marks.
    """
    roll = describe_roll(context, meeting, ballot)
    blocks = list_blocks(context, meeting, ballot, roll)
    buttons = reading_row(context, meeting, ballot)
    panel = choice_panel(meeting, ballot)
    if not ballot.is_open_electronically:
        blocks.append(option_list(ballot))
    elif takes_one_press(ballot):
        blocks.append(panel)
    else:
        choices = [button.chat_only() for button in panel.buttons]
        blocks += [NotInChat(option_list(ballot)), replace(panel, buttons=choices)]
        buttons.append(confirm_button(ballot, 0, "").chat_only())

    buttons += [link.not_in_chat() for link in material_buttons(context, ballot)]
    buttons += list_resolutions_links(ballot)
    return screen(*blocks, NotInChat(Aside(roll.changes)), buttons=buttons)


def resolutions_screen(ballot: Ballot) -> Screen:
    """Return each option with what is resolved if it wins."""

    def to_row(option: Option) -> Row:
        name = Text.of("ballot-option-title", option=show_title(option))
        return Row(name, [voted_resolution(ballot, [option])])

    return screen(
        Heading(Text("ballot-resolutions-heading"), summary=Text("ballot-resolutions-intro")),
        Table(ballot.options, to_row),
        buttons=[card_button(ballot).as_back()],
        source=ShowResolutions(ballot.id),
    )
