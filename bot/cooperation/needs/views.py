"""The board of needs, and needs as rows of other screens."""

from __future__ import annotations

from collections.abc import Sequence

from bot.cooperation import callbacks
from bot.cooperation.needs.rules import Need
from bot.people.callbacks import ShowOrganisation
from bot.ui.callbacks import Callback
from bot.ui.screen import Block, Button, Heading, Row, Screen, Table, Text, screen

BOARD_BUTTON = Button(Text("needs-all"), callbacks.ShowNeeds()).as_back()


def project_button(project_id: int) -> Button:
    return Button(Text("project-open"), callbacks.ShowProject(project_id))


def need_link(need: Need) -> Callback:
    return callbacks.ShowNeed(need.owner_id, need.fingerprint)


def _owner_text(need: Need) -> Text:
    if need.project_title:
        return Text.of("need-of-project", name=need.owner_name, project=need.project_title)
    return Text.of("as-is", text=need.owner_name)


def needs_table(needs: Sequence[Need]) -> Table[Need]:
    return Table(
        needs,
        lambda need: Row(need.text, [_owner_text(need)], need_link(need)),
        columns=("need-column", "need-owner"),
    )


def need_screen(need: Need, partners: Block | None, contact: Screen, *, may_close: bool) -> Screen:
    """Show a need; `contact` offers an introduction to its owner, or says why it cannot."""
    owner = Button(Text("need-open-owner"), ShowOrganisation(need.owner_id))
    close = Button(Text("need-close"), callbacks.CloseNeed(need.owner_id, need.fingerprint))
    return screen(
        Heading(need.text),
        Text.of("need-sought-by", owner=_owner_text(need)),
        partners,
        *contact.blocks,
        buttons=[
            *(button.as_primary() for button in contact.buttons),
            close.as_destructive() if may_close else owner,
            project_button(need.project_id) if need.project_id else None,
            BOARD_BUTTON,
        ],
        source=need_link(need),
    )
