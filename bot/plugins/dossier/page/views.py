"""The dossier's page, and the list of the records that one gap is about."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.framework.callbacks import LongJob
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Callout,
    Capitalised,
    Facts,
    Heading,
    Icon,
    Row,
    Screen,
    StatusTone,
    Table,
    Text,
    Value,
    by_channel,
    joined,
    screen,
)
from bot.plugins.dossier import callbacks, profile
from bot.plugins.dossier.labels import CLUSTER_TYPE_LABELS
from bot.plugins.dossier.models import ClusterProfile, GapKind
from bot.plugins.dossier.page.columns import ColumnState
from bot.plugins.dossier.page.gaps import Gap, GapItem
from bot.plugins.figures.columns.models import Printing

MAX_NAMED_ITEMS = 3
"""A gap with more items only counts them on the dossier's page."""
_MAX_EXCERPT_CHARS = 60
_MIN_SEARCHED_ITEMS = 15


@dataclass(frozen=True)
class _Wording:
    title_key: str
    """The message that says what is missing. It gets the `count` of the items."""
    effect_key: str
    """The message that says what this does to the paper."""
    icon: Icon
    list_key: str = "record-open"
    """The label of the button that lists the items, if there are several."""
    tone: StatusTone = "neutral"


_WORDINGS = {
    GapKind.PARTICIPANTS: _Wording(
        "gap-participants", "gap-participants-effect", Icon.PEOPLE, tone="warning"
    ),
    GapKind.MINUTES: _Wording(
        "gap-minutes", "gap-minutes-effect", Icon.DECISION, "gap-minutes-list", "warning"
    ),
    GapKind.FILES: _Wording(
        "gap-files", "gap-files-effect", Icon.ALERT, "gap-files-list", "warning"
    ),
    GapKind.DOCUMENTS: _Wording("gap-documents", "gap-documents-effect", Icon.FILE, tone="warning"),
    GapKind.LETTERHEAD: _Wording("gap-letterhead", "gap-letterhead-effect", Icon.BODY),
    GapKind.TEXTS: _Wording("gap-texts", "gap-texts-effect", Icon.FILE),
    GapKind.SIGNER: _Wording("gap-signer", "gap-signer-effect", Icon.PERSON),
    GapKind.REGISTRATION: _Wording("gap-registration", "gap-registration-effect", Icon.BODY),
    GapKind.INN: _Wording("gap-inn", "gap-inn-effect", Icon.PEOPLE, "gap-inn-mend"),
    GapKind.ROLE: _Wording("gap-role", "gap-role-effect", Icon.PEOPLE, "gap-role-mend"),
    GapKind.FULL_NAME: _Wording(
        "gap-full-name", "gap-full-name-effect", Icon.PEOPLE, "gap-full-name-mend"
    ),
    GapKind.ROAD_MAP: _Wording("gap-road-map", "gap-road-map-effect", Icon.MILESTONE),
    GapKind.LATE_MILESTONES: _Wording(
        "gap-late", "gap-late-effect", Icon.MILESTONE, "gap-late-list", "warning"
    ),
    GapKind.LINKS: _Wording("gap-links", "gap-links-effect", Icon.COOPERATION),
    GapKind.UNCONFIRMED_LINKS: _Wording(
        "gap-unconfirmed", "gap-unconfirmed-effect", Icon.COOPERATION, "gap-unconfirmed-list"
    ),
    GapKind.TOTALS: _Wording("gap-totals", "gap-totals-effect", Icon.INFO, "gap-totals-list"),
    GapKind.VALUES: _Wording("gap-values", "gap-values-effect", Icon.INFO, "gap-values-list"),
    GapKind.CONTRACTS: _Wording(
        "gap-contracts", "gap-contracts-effect", Icon.COOPERATION, "gap-contracts-mend"
    ),
    GapKind.ADDRESS: _Wording("gap-address", "gap-address-effect", Icon.PLACE, "gap-address-mend"),
}

_PRINTING_LABELS = {
    Printing.NOT_PRINTED: Text("dossier-page-not-printed"),
    Printing.TOTAL_ONLY: Text("dossier-page-total-only"),
    Printing.BY_ORGANISATION: Text("dossier-page-by-organisation"),
}
_COMPLETE = Callout("good", Text("dossier-complete"))

EDIT_TEXTS = Button(
    Text("dossier-edit-profile"), callbacks.EditClusterProfile(), long_job=LongJob.FORM
)


def list_blocks(
    gaps: Sequence[Gap], stored: ClusterProfile, columns: Sequence[ColumnState]
) -> list[Block]:
    """Return the gaps, and beside them the texts and the columns."""
    table = Table(gaps, _gap_row, caption=Text("dossier-lacks"))
    return [table.or_if_empty(_COMPLETE), Aside(*_list_texts(stored), _column_table(columns))]


def _title(gap: Gap) -> Text:
    return Text.of(_WORDINGS[gap.kind].title_key, count=len(gap.items))


def _gap_row(gap: Gap) -> Row:
    """Name a few items and say the effect. The button of a single item leads straight to it."""
    wording = _WORDINGS[gap.kind]
    details: list[Value] = []
    if len(gap.items) <= MAX_NAMED_ITEMS:
        details += _name_items(gap.items)
    effect = Text(wording.effect_key)
    buttons = gap.items[0].buttons
    if len(gap.items) > 1:
        buttons = [Button(Text(wording.list_key), callbacks.ShowDossierGap(gap.kind))]
    if details or len(gap.items) > 1:  # a chat has room for one detail
        effect = by_channel(elsewhere=effect)
    row = _row_with_buttons(_title(gap), [*details, effect], buttons)
    return replace(row, lead=wording.icon, tone=wording.tone)


def _row_with_buttons(title: Value, details: Sequence[Value], buttons: Sequence[Button]) -> Row:
    """Return a row whose number in a chat stands for its button, if it has only one."""
    row = Row(title, details, buttons=buttons)
    if len(buttons) == 1:
        return replace(row, chat_link=buttons[0].callback)
    return row


def _name_items(items: Sequence[GapItem]) -> list[Value]:
    """Return a line for each item that has a note, and one for all the others."""
    named: list[Value] = []
    for item in items:
        if item.note:
            named.append(Text.of("gap-item", name=item.name, note=item.note))
    if others := joined(*(item.name for item in items if not item.note)):
        named.append(others)
    return named


def gap_screen(kind: GapKind, gap: Gap | None) -> Screen:
    """List the items of a gap, each with its buttons. `gap` is None once it is mended."""
    back = Button(Text("form-back"), callbacks.ShowDossier()).as_back()
    source = callbacks.ShowDossierGap(kind)
    if gap is None:
        heading = Heading(Text("gap-mended"), summary=Text("gap-mended-hint"))
        return screen(heading, buttons=[back], source=source)

    def to_row(item: GapItem) -> Row:
        return _row_with_buttons(item.name or _title(gap), [item.note], item.buttons)

    table = Table(gap.items, to_row)
    if len(gap.items) >= _MIN_SEARCHED_ITEMS:
        table = replace(table, search=Text("page-filter"))
    heading = Heading(_title(gap), summary=Text(_WORDINGS[kind].effect_key))
    return screen(heading, table, buttons=[back], source=source)


def _list_texts(stored: ClusterProfile) -> list[Block]:
    """Show how each text begins; nothing while there are none, since that is a gap."""
    cluster_type = None
    if stored.cluster_type:
        cluster_type = CLUSTER_TYPE_LABELS[stored.cluster_type]
    values: dict[str, Value] = {
        "label-dossier_addressee": _excerpt(stored.addressee),
        "label-dossier_about": _excerpt(stored.about),
        "label-dossier_proposals": _excerpt(stored.proposals),
        "label-dossier_signer_name": stored.signer_name or stored.signer_post,
        "label-cluster_type": cluster_type,
        "label-cluster_specialisation": stored.specialisation,
        "label-specialised_organisation": stored.specialised_organisation,
        "label-cluster_legal_form": stored.legal_form,
    }
    if not any(values.values()):
        return []
    return [
        Heading(Text("dossier-profile"), link=EDIT_TEXTS),
        Facts(values),
        *profile.note_length(profile.to_answers(stored)),
    ]


def _excerpt(text: str | None) -> str | None:
    if text is None:
        return None
    return textwrap.shorten(text, _MAX_EXCERPT_CHARS, placeholder="…")


def _column_table(columns: Sequence[ColumnState]) -> Block | None:
    """List how each column is printed. A chat has a button for that list instead.

    It lists only the columns that need an explanation.
    """
    if not columns:
        return None
    show = Button(Text("dossier-columns-button"), callbacks.ShowDossierColumns())
    caption = Text("dossier-page-columns")
    surprising = [state for state in columns if _explain(state)]
    in_chat = Table(surprising, _describe_column, caption=caption, links=[show])
    return Table(columns, _column_row, caption=caption, in_chat=in_chat)


def columns_screen(columns: Sequence[ColumnState]) -> Screen:
    return screen(
        Heading(Text("dossier-page-columns")),
        Table(columns, _column_row),
        buttons=[Button(Text("form-back"), callbacks.ShowDossier()).as_back()],
        source=callbacks.ShowDossierColumns(),
    )


def _explain(state: ColumnState) -> Text | None:
    """Say why the paper will not have all that the column's setting suggests."""
    if state.prints_nothing and state.column.printing is Printing.TOTAL_ONLY:
        return Text("dossier-page-no-total")
    if state.promised_count:
        return Text.of("dossier-page-promised", count=state.promised_count)
    return None


def _describe_column(state: ColumnState) -> Row:
    printing = Capitalised(_PRINTING_LABELS[state.column.printing])
    return Row(state.column.name, [printing, _explain(state)])


def _column_row(state: ColumnState) -> Row:
    change = Button(Text("record-edit"), state.edit_printing)
    return replace(_describe_column(state), buttons=[change], chat_link=state.edit_printing)
