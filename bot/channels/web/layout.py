"""Arranges a screen's flat list of blocks and buttons as the parts of a page."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from bot.channels.web.cards import PageCard
from bot.features.home.callbacks import ShowMenu
from bot.framework.rendered import RenderedBlock, RenderedButton, RenderedScreen
from bot.framework.screen import ButtonKind

_PANEL_KINDS = {"options", "callout"}
"""The blocks that have a frame and a title of their own."""
_MAX_BUTTONS_AT_FOOT = 2


@dataclass
class Group:
    """What a page sets apart with space: a caption with its blocks, a panel, or a section."""

    caption: RenderedBlock | None = None
    blocks: list[RenderedBlock] = field(default_factory=list)
    section: PageCard | None = None

    @property
    def is_panel(self) -> bool:
        return self.caption is None and bool(self.blocks) and self.blocks[0].kind in _PANEL_KINDS


@dataclass(frozen=True)
class Body:
    """The groups under a page's head. A phone shows them in the order of these fields."""

    before_aside: list[Group]
    aside: list[Group]
    after_aside: list[Group]


@dataclass(frozen=True)
class Actions:
    """The buttons that belong to no block, by their place."""

    options: list[RenderedButton]
    shown: list[RenderedButton]
    folded: list[RenderedButton]
    """Those under "…"."""
    fallbacks: list[RenderedButton]
    """Those at the foot of the page."""
    tabs: list[RenderedButton]


def arrange_body(card: PageCard) -> Body:
    """Group the blocks below a card's title. A section without a block of its own comes last."""
    blocks = card.rendered.body
    aside_positions = [position for position, block in enumerate(blocks) if block.is_aside]
    split = min(aside_positions, default=len(blocks))
    after_aside = group_blocks(
        [block for block in blocks[split:] if not block.is_aside], card.sections
    )
    placed_data = {button.data for button in card.rendered.actions if button.is_in_block}
    for section in card.sections:
        if section.section_data not in placed_data:
            after_aside.append(Group(section=section))
    aside = []
    for section in card.sections:
        aside += group_blocks([block for block in section.rendered.body if block.is_aside])
    aside += group_blocks([block for block in blocks if block.is_aside], card.sections)
    return Body(
        before_aside=group_blocks(blocks[:split], card.sections),
        aside=aside,
        after_aside=after_aside,
    )


def group_blocks(blocks: Sequence[RenderedBlock], sections: Sequence[PageCard] = ()) -> list[Group]:
    """Put each block under the caption before it, and texts that follow each other together.

    The sections among the blocks are taken from `sections`. One that is not there is left out.
    """
    groups: list[Group] = []
    for block in blocks:
        if block.kind == "section":
            groups += _list_section_groups(block, sections)
        elif block.kind == "heading":
            groups.append(Group(caption=block))
        elif block.kind == "facts" and not block.rows:
            continue
        elif groups and _belongs_to(groups[-1], block):
            groups[-1].blocks.append(block)
        elif block.kind == "table" and block.html:
            groups.append(Group(RenderedBlock("heading", block.html), [block]))
        else:
            groups.append(Group(blocks=[block]))
    return groups


def _list_section_groups(block: RenderedBlock, sections: Sequence[PageCard]) -> list[Group]:
    targets = [button.data for button in block.buttons]
    return [Group(section=section) for section in sections if section.section_data in targets]


def _belongs_to(group: Group, block: RenderedBlock) -> bool:
    if group.section or (block.kind == "table" and block.html):
        return False
    if group.blocks and group.blocks[0].kind == "table" and group.blocks[0].html:
        return False  # a table's own caption covers only the table
    if block.kind in _PANEL_KINDS:  # right under a caption, it stands for an empty list
        return not group.blocks
    if group.caption:
        return True
    return block.kind == "text" and group.blocks[-1].kind == "text"


def arrange_actions(rendered: RenderedScreen) -> Actions:
    """Show one primary button, one secondary and the common ones; fold the others under "…".

    A screen without an address is a question or a receipt. It shows all its buttons, and its way
    back too, which other screens have as a breadcrumb.

    If the main action is in a block and little else is offered, as for a member on a ballot's page,
    the rest goes to the foot, so that nothing stands between the title and that action.
    """

    def of_kind(*kinds: ButtonKind) -> list[RenderedButton]:
        buttons = []
        for button in rendered.actions:
            if button.kind in kinds and not button.is_in_block and button.data != ShowMenu.TAG:
                buttons.append(button)
        return buttons

    primary = of_kind(ButtonKind.PRIMARY)
    secondary = of_kind(ButtonKind.SECONDARY)
    rare = [*of_kind(ButtonKind.RARE), *of_kind(ButtonKind.DESTRUCTIVE)]
    fallbacks = of_kind(ButtonKind.FALLBACK)
    has_few_buttons = not (primary or rare) and len(secondary) <= _MAX_BUTTONS_AT_FOOT
    if rendered.source and has_few_buttons and _has_main_action_in_block(rendered):
        shown = []
        folded = []
        fallbacks = [*secondary, *fallbacks]
    elif rendered.source:
        shown = [*primary, *secondary[:1]]
        folded = [*secondary[1:], *rare]
    else:
        shown = [*primary, *secondary, *of_kind(ButtonKind.SECTION), *rare]
        shown += of_kind(ButtonKind.BACK)
        folded = []
    return Actions(
        options=of_kind(ButtonKind.OPTION),
        shown=[*shown, *of_kind(ButtonKind.COMMON)],
        folded=folded,
        fallbacks=fallbacks,
        tabs=of_kind(ButtonKind.TAB),
    )


def _has_main_action_in_block(rendered: RenderedScreen) -> bool:
    main_kinds = (ButtonKind.OPTION, ButtonKind.PRIMARY)
    return any(button.is_in_block and button.kind in main_kinds for button in rendered.actions)


@dataclass(frozen=True)
class TableColumn:
    """What all the cells of a column have in common."""

    position: int
    label: str
    """The head in one line, which a phone shows beside each cell."""
    classes: str


def list_columns(table: RenderedBlock) -> list[TableColumn]:
    columns = []
    for position, style in enumerate(table.column_styles):
        has_class = {
            "numeric": style.is_numeric,
            "leading": style.is_highlighted,
            "extra": not style.is_main,
            "locked": style.is_locked,
        }
        classes = " ".join(filter(has_class.get, has_class))
        label = table.columns[position].replace("\n", ", ")
        columns.append(TableColumn(position, label, classes))
    return columns
