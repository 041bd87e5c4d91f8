"""A whole message or page: its blocks, its buttons and how to display it."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from bot.framework.callbacks import Callback
from bot.framework.screen_parts.blocks import (
    Attachments,
    Block,
    Callout,
    Group,
    Heading,
    LazyFile,
    Options,
    TextFile,
    flatten_blocks,
    list_block_buttons,
    select_for_chat,
    select_for_page,
)
from bot.framework.screen_parts.buttons import Button, ButtonKind
from bot.framework.screen_parts.reply_kinds import ReplyKind
from bot.framework.screen_parts.tables import Table
from bot.framework.screen_parts.values import (
    Marker,
    Text,
    Value,
    by_channel,
    lines,
)
from bot.lib.plain_dataclasses import replace
from bot.lib.refusal import Refusal


@dataclass(frozen=True)
class TextInput:
    """Where text typed on a screen goes. In a chat that holds until the next screen is shown."""

    target: Callback
    """Selects a handler in `Feature.text_handlers`, and is authorised like a button."""
    label: Text | None = None
    """Names the field on a web page; None for no field.

    Every action of the page submits the field first, unless that belongs to a `Section`.
    """
    submit_label: Text | None = None
    """That of the field's button, unless the screen has a button for `target` itself."""
    is_first: bool = False
    """Whether a page puts the field above the blocks, not below them."""
    is_saved_with_page: bool = False
    """Whether every action of the page submits it first, although it belongs to a `Section`."""


@dataclass(frozen=True)
class EmailVersion:
    """What the email of a screen has in place of its parts, or besides them."""

    subject: Value = None
    """Needed only if `Heading.eyebrow` and the title do not make a good one."""
    heading: Heading | None = None
    """Replaces the first heading, or heads the email of a message that has none."""
    body: tuple[Block, ...] | None = None
    """Replaces all the other blocks, except `Options`. It needs `heading`."""
    calendar: str = ""
    """An .ics file to attach, where no button can lead to it any more."""
    is_signed: bool = True
    """False if it must have no signature, because the reader is the secretariat."""
    is_resent: bool = False
    """Whether it replaces a message that went out. The email says so: the old one stays."""


@dataclass(frozen=True)
class Screen:
    """One message to a user, shown in the chat, as a web page or as an email.

    Build one with the function `screen`. It is immutable: its methods return copies, and
    `dataclasses.replace` sets any other field.
    """

    blocks: tuple[Block, ...]
    """The content. If empty, only the buttons of the pressed message change."""
    buttons: tuple[Button, ...] = ()
    """The actions besides those of the blocks, most useful first.

    A chat moves those that do not fit under "More". A page puts them beside the title or, if there
    is no `source`, below the blocks.
    """
    source: Callback | None = None
    """The read-only callback that shows this screen, and so its address on the web.

    Without it, as in a notice, there is no paging and no "More": everything is shown at once.
    """
    text_input: TextInput | None = None
    """Set if text typed after this screen goes to one of `Feature.text_handlers`."""
    alert: Text | None = None
    """A toast shown in response to the button press."""
    marker: Marker | None = None
    """The emoji that begins a chat message. By default a reply has that of its source's route."""
    kind: ReplyKind = ReplyKind.STEP
    """Where a chat shows it as a reply: by default, in place of the pressed message."""
    is_refusal: bool = False
    """Whether the screen explains why the user's input was rejected."""
    field_errors: Mapping[str, Refusal] = field(default_factory=dict)
    """Why fields of a posted form were rejected, by question key."""
    language: str = ""
    """The language that the user has just switched to; "" keeps that of the request."""
    live: Callback | None = None
    """The callback that rebuilds this screen, which makes it a live card.

    A card sent as a direct reply is refreshed periodically; one sent through the outbox is
    refreshed on `Request.redraw_cards`, by its kind's `restate` if it has one. Only the first page
    of a list is live.
    """
    has_secret: bool = False
    """Whether this is the receipt of a secret vote.

    The database's write-ahead log is emptied before it is sent, and a page shows it only once.
    """
    secret_receipt: Screen | None = None
    """A second chat message, with a secret vote's code. It is sent directly and never stored."""
    has_marks: bool = False
    """Whether a ballot's marks have changed, so that the message's earlier buttons are outdated."""
    version: int = 0
    """Tells apart the steps of a form, which share a `source`: each opens on its first page."""
    email: EmailVersion = field(default_factory=EmailVersion)
    """What differs when it goes out as an email."""
    replaces: Sequence[Callback] = ()
    """The screens that its page stands in for: a step that would end on one returns to it."""
    is_checklist: bool = False
    """Whether it lists things to mend, so that the site returns to it after each edit begun here.

    A chat needs no such return: it sends an edit's form as a new message, and the list stays.
    """
    task_count: int | None = None
    """How many tasks the user has, if the screen lists them: the site's menu takes this count."""

    def prepend(self, *blocks: Block) -> Screen:
        """Return a copy with these blocks first, also in its email's own body, if any."""
        extended = replace(self, blocks=(*blocks, *self.blocks))
        if self.email.body is None:
            return extended
        return extended.amend_email(body=(*blocks, *self.email.body))

    def append(self, *blocks: Block) -> Screen:
        """Return a copy with these blocks last, also in its email's own body, if any."""
        extended = replace(self, blocks=(*self.blocks, *blocks))
        if self.email.body is None:
            return extended
        return extended.amend_email(body=(*self.email.body, *blocks))

    def shown_as(self, kind: ReplyKind) -> Screen:
        """Return a copy of this `kind`."""
        return replace(self, kind=kind)

    def as_note(self) -> Screen:
        """Return a copy that a chat shows below the present screen, which stays usable."""
        return replace(self, kind=self.kind.as_note())

    def marked(self, marker: Marker | None) -> Screen:
        """Return a copy with this `marker`."""
        return replace(self, marker=marker)

    def with_toast(self, toast: Text) -> Screen:
        """Return a copy with an `alert` that only a chat shows."""
        return replace(self, alert=by_channel(chat=toast))

    def for_chat(self) -> Screen:
        """Return a copy with only the blocks and buttons that a chat shows."""
        return self._select(tuple(select_for_chat(self.blocks)), lambda button: button.is_in_chat)

    def for_page(self) -> Screen:
        """Return a copy with only the blocks and buttons that a page or an email shows."""
        return self._select(tuple(select_for_page(self.blocks)), lambda button: button.is_elsewhere)

    def amend_heading(self, **changes: Any) -> Screen:  # noqa: ANN401 - fields of `Heading`
        """Return a copy in which these fields of the first heading are replaced."""
        blocks: list[Block] = []
        for block in self.blocks:
            if isinstance(block, Heading) and block is self.heading:
                blocks.append(replace(block, **changes))
            else:
                blocks.append(block)
        return replace(self, blocks=tuple(blocks))

    def amend_options(self, **changes: Any) -> Screen:  # noqa: ANN401 - fields of `Options`
        """Return a copy in which these fields of its options, if it has any, are replaced."""
        blocks: list[Block] = []
        for block in self.blocks:
            if isinstance(block, Options):
                blocks.append(dataclasses.replace(block, **changes))
            else:
                blocks.append(block)
        return replace(self, blocks=tuple(blocks))

    def amend_email(self, **changes: Any) -> Screen:  # noqa: ANN401 - fields of `EmailVersion`
        """Return a copy in which these fields of `email` are replaced."""
        return replace(self, email=replace(self.email, **changes))

    def titled_for_email(self, title: Value, *, kind: Value = None) -> Screen:
        """Return a copy with a title that only its email has. A chat's short message needs none."""
        return self.amend_email(heading=Heading(title, eyebrow=kind))

    def introduced_for_email(self, opening: Text | None = None, *, kind: Value = None) -> Screen:
        """Return a copy whose email keeps the title, but begins differently.

        Args:
            opening: Its first sentence.
            kind: The small line above its title, such as "Reminder". It stays out of the subject.
        """
        heading = self.heading or Heading(None)
        heading = replace(heading, summary=lines(opening, heading.summary))
        if kind is None:
            return self.amend_email(heading=heading)
        heading = replace(heading, eyebrow=kind)
        return self.amend_email(heading=heading, subject=heading.text)

    def reworded_for_email(
        self, heading: Heading, *body: Block | None, subject: Value = None
    ) -> Screen:
        """Return a copy whose email has other blocks. The options and buttons stay."""
        blocks = tuple(block for block in body if block)
        return self.amend_email(heading=heading, body=blocks, subject=subject)

    def prepend_buttons(self, *buttons: Button) -> Screen:
        """Return a copy with these buttons before its own."""
        return replace(self, buttons=(*buttons, *self.buttons))

    def append_buttons(self, *buttons: Button) -> Screen:
        """Return a copy with these buttons after its own."""
        return replace(self, buttons=(*self.buttons, *buttons))

    def keep_buttons(self, is_kept: Callable[[Button], bool]) -> Screen:
        """Return a copy with only those of the `actions` for which `is_kept` is true."""
        return self._select(self.blocks, is_kept)

    def _select(self, blocks: Sequence[Block], is_kept: Callable[[Button], bool]) -> Screen:
        kept_blocks = tuple(_keep_buttons(blocks, is_kept))
        return replace(self, blocks=kept_blocks, buttons=tuple(filter(is_kept, self.buttons)))

    @property
    def flat_blocks(self) -> list[Block]:
        """The blocks of all channels, with those of each group in its place."""
        return list(flatten_blocks(self.blocks))

    @property
    def heading(self) -> Heading | None:
        """The first heading, which names the page."""
        for block in select_for_page(self.blocks):
            if isinstance(block, Heading):
                return block
        return None

    @property
    def option_blocks(self) -> list[Options]:
        """The `Options` among the `blocks`, without those inside groups."""
        return [block for block in self.blocks if isinstance(block, Options)]

    @property
    def block_buttons(self) -> list[Button]:
        """The buttons of the blocks, without those of a table's rows."""
        buttons: list[Button] = []
        for block in self.flat_blocks:
            buttons += list_block_buttons(block)
        return buttons

    @property
    def actions(self) -> list[Button]:
        """All buttons but those of rows, in the order in which a chat offers them.

        Those of options and callouts come first, then `buttons`, then links, sections and filters.
        To move a block's button in the chat, repeat it in `buttons`; a page still shows it once.
        An option stays beside another label: "Abstain" does, though "Confirm" casts the same vote.
        """
        first: list[Button] = []
        last: list[Button] = []
        own_targets = []
        own_labels = [button.label for button in self.buttons]
        for button in self.buttons:
            if button.kind is not ButtonKind.TAB:  # the filter "All" leads where its tab does
                own_targets.append((button.callback, button.url))
        for block in self.flat_blocks:
            for button in list_block_buttons(block):
                is_repeated = (button.callback, button.url) in own_targets
                if is_repeated and (button.label in own_labels or not isinstance(block, Options)):
                    continue
                if isinstance(block, Options | Callout):
                    first.append(button)
                else:
                    last.append(button)
        return [*first, *self.buttons, *last]

    @property
    def section_callbacks(self) -> list[Callback | None]:
        """The callbacks of its sections: other screens that a page shows in place.

        One counts even if `buttons` repeats it as another kind of button for the chat.
        """
        buttons = [*self.block_buttons, *self.buttons]
        return [button.callback for button in buttons if button.kind is ButtonKind.SECTION]

    @property
    def primary_button(self) -> Button | None:
        """The first of the `actions` that is marked as primary, if any."""
        for button in self.actions:
            if button.kind is ButtonKind.PRIMARY:
                return button
        return None

    @property
    def attached_files(self) -> list[str]:
        """The references of the files in all its `Attachments`."""
        references = []
        for block in self.flat_blocks:
            if isinstance(block, Attachments):
                references += block.references.split()
        return references

    @property
    def file(self) -> TextFile | LazyFile | None:
        """The first of the `blocks` that is a generated file, if any."""
        for block in self.blocks:
            if isinstance(block, TextFile | LazyFile):
                return block
        return None


def _keep_buttons(blocks: Sequence[Block], is_kept: Callable[[Button], bool]) -> Iterator[Block]:
    """Yield the blocks with only the kept buttons. Options or a section without any are dropped."""
    for block in blocks:
        buttons = list_block_buttons(block)
        kept = [button for button in buttons if is_kept(button)]
        if isinstance(block, Group):
            yield type(block)(*_keep_buttons(block.blocks, is_kept))
        elif len(kept) == len(buttons):
            yield block
        elif isinstance(block, Heading):
            yield replace(block, link=None)
        elif isinstance(block, Table):
            links = [button for button in kept if button in block.links]
            filters = [button for button in kept if button not in block.links]
            yield replace(block, filters=filters, links=links)
        elif isinstance(block, Callout) or (isinstance(block, Options) and kept):
            yield dataclasses.replace(block, buttons=kept)  # forgets `Options.actions`


def screen(
    *blocks: Block | None,
    buttons: Sequence[Button | None] = (),
    source: Callback | None = None,
    live: Callback | None = None,
    text_input: TextInput | None = None,
) -> Screen:
    """Build a screen, leaving out the blocks and buttons that are None."""
    return Screen(
        blocks=tuple(block for block in blocks if block),
        buttons=tuple(button for button in buttons if button),
        source=source,
        live=live,
        text_input=text_input,
    )
