"""Translates single blocks, rows and buttons. `rendering.py` puts them together as a screen."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import partial
from typing import Any
from zlib import crc32

from babel.dates import format_date

from bot.framework.callbacks import Callback, CallbackCodec, StartLongJob
from bot.framework.i18n import Language, Translator, html_to_plain_text
from bot.framework.rendered import (
    ColumnStyle,
    RenderedBlock,
    RenderedButton,
    RenderedFigure,
    RenderedLead,
    RenderedRow,
    RenderedScreen,
    Style,
)
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    ButtonKind,
    Callout,
    Choice,
    Column,
    Facts,
    Figure,
    Figures,
    Heading,
    Icon,
    Lead,
    Options,
    Row,
    Screen,
    Section,
    ShortTime,
    Status,
    Table,
    Text,
    Value,
    list_block_buttons,
)
from bot.lib.charts.chart import Chart
from bot.lib.initials import organisation_initials, person_initials
from bot.lib.plain_dataclasses import replace
from bot.lib.vocabulary.dates import TABLE_DATE_PATTERNS

_AVATAR_HUES = 4
_SHORT_MONTH_CHARS = 3


@dataclass(frozen=True)
class BlockRenderer:
    """Translates into one language, without the buttons and links that are not available."""

    translator: Translator
    codec: CallbackCodec
    language: Language
    is_available: Callable[[Callback], bool]
    stamp: Callable[[Callback], str]

    def frame(self, screen: Screen) -> RenderedScreen:
        """Translate everything of a screen but its blocks."""
        return RenderedScreen(
            html="",
            alert=self.plain_text(screen.alert),
            document=" ".join(screen.attached_files),
            live=self.encode(screen.live),
            actions=self._actions(screen),
            source=self.encode(screen.source),
            calendar=screen.email.calendar,
        )

    def _actions(self, screen: Screen) -> tuple[RenderedButton, ...]:
        block_targets = [(button.callback, button.url) for button in screen.block_buttons]
        actions = []
        for button in screen.actions:
            is_in_block = (button.callback, button.url) in block_targets
            if button.kind is ButtonKind.TAB and button in screen.buttons:
                is_in_block = False  # a tab stays one, though a filter leads to the same list
            for action in self.buttons([button]):
                actions.append(action._replace(is_in_block=is_in_block))
        return tuple(actions)

    def block(self, block: Block) -> RenderedBlock | None:
        """Translate any block but a table or a group. A file has no block, and gives None."""
        return self.translator.translate_once(
            block, ("block", self.language), partial(self._block, block)
        )

    def _block(self, block: Block) -> RenderedBlock | None:  # noqa: PLR0911 - one case per block
        match block:
            case Text() if html := self.html(block):
                return RenderedBlock("text", html)
            case Heading():
                return self._heading(block)
            case Options():
                return self._options(block)
            case Callout():
                return self._callout(block)
            case Figures(items=[_, *_]):
                return self._figures(block)
            case Facts():
                return self._facts(block)
            case Section():
                return RenderedBlock("section", buttons=self._block_buttons(block))
            case Chart():
                return RenderedBlock("chart", chart=block.translate(self.plain_text))
        return None

    def _heading(self, heading: Heading) -> RenderedBlock:
        meta = []
        for fact in heading.meta:
            row = self._cells(fact.text)
            if not row.cells[0]:
                continue
            if fact.label and not self.translator.is_for_chat:  # a chat shows the text alone
                row = self._cells(fact.text, fact.label, fact.note)
            meta.append(replace(row, lead=self._lead(fact.icon)))
        return RenderedBlock(
            "heading",
            self.html(heading.text),
            rows=tuple(meta),
            eyebrow=self.html(heading.eyebrow),
            text=self.html(heading.summary),
            status=self.html(heading.status),
            style=_style(heading.status),
            lead=self._lead(heading.lead),
            buttons=self._block_buttons(heading),
            is_excerpt=heading.is_excerpt,
        )

    def _options(self, options: Options) -> RenderedBlock:
        block = RenderedBlock(
            "options",
            self.html(options.prompt),
            text=self.html(options.note),
            status=self.html(options.receipt),
            buttons=self._block_buttons(options),
        )
        if options.is_multiple:
            return replace(block, look="multiple")
        return block

    def _callout(self, callout: Callout) -> RenderedBlock:
        return RenderedBlock(
            "callout",
            self.html(callout.title),
            style=Style(callout.tone),
            quote=self.html(callout.quote),
            text=self.html(callout.text),
            buttons=self._block_buttons(callout),
        )

    def _figures(self, figures: Figures) -> RenderedBlock:
        block = RenderedBlock("figures", figures=tuple(map(self._figure, figures.items)))
        if figures.as_bars:
            return replace(block, look="bars")
        return block

    def _figure(self, figure: Figure) -> RenderedFigure:
        rendered = RenderedFigure(
            label=self.html(figure.label),
            number=self.html(figure.number),
            unit=self.html(figure.unit),
            note=self.html(figure.note),
            done=figure.done,
            total=figure.total,
            tone=figure.tone,
            link=self._link(figure.link),
        )
        if figure.mark is None:
            return rendered
        label = self.plain_text(figure.mark.label)
        return rendered._replace(mark=figure.mark.position, mark_label=label)

    def _facts(self, facts: Facts) -> RenderedBlock:
        rows = [self._cells(label, value) for label, value in facts.pairs if value is not None]
        return RenderedBlock("facts", rows=tuple(rows))

    def table(self, table: Table[Any], positions: Sequence[int]) -> RenderedBlock:
        """Translate a table with only the items at these positions, counted from 0."""
        variant = (self.language, *positions)
        return self.translator.translate_once(
            table, variant, partial(self._table, table, positions)
        )

    def _table(self, table: Table[Any], positions: Sequence[int]) -> RenderedBlock:
        rows = []
        for position in positions:
            row = self.row(table.to_row(table.items[position]))
            rows.append(replace(row, number=position + 1))
        block = RenderedBlock(
            "table",
            self.html(table.caption),
            rows=tuple(rows),
            columns=tuple(self.plain_text(column.label) for column in table.columns),
            column_styles=tuple(map(self._column_style, table.columns)),
            is_numbered=table.is_numbered,
            look=table.look.value,
            buttons=self._block_buttons(table),
            search=self.plain_text(table.search),
            text=self.html(table.note),
        )
        if table.totals:
            block = replace(block, totals=self.row(table.totals))
        if table.today:
            block = replace(block, today=table.today.isoformat())
        return block

    def _column_style(self, column: Column) -> ColumnStyle:
        return ColumnStyle(
            lead=self._lead(column.lead),
            is_main=column.is_main,
            is_numeric=column.is_numeric,
            is_highlighted=column.is_highlighted,
            is_locked=column.is_locked,
            order=column.order,
            options=self.buttons(column.options),
        )

    def row(self, row: Row) -> RenderedRow:
        values = (row.title, *row.details)
        status_style = None
        if row.status is not None:
            status_style = self._cell_style(row.status)
        return RenderedRow(
            cells=tuple(map(self.html, values)),
            styles=tuple(map(self._cell_style, values)),
            link=self._link(row.link),
            buttons=self.buttons(row.buttons),
            lead=self._lead(row.lead),
            status=self.html(row.status),
            status_style=status_style,
            tone=row.tone,
            group=self.html(row.group),
            span=tuple(day.isoformat() for day in row.span or ()),
            chat_link=self._link(row.chat_link),
            detail_links=tuple(map(self._link, row.detail_links)),
            email_label=self._email_label(row),
            is_chosen=row.is_chosen,
            number=row.number,
        )

    def _email_label(self, row: Row) -> str:
        if self.translator.has_full_dates and isinstance(row.lead, date):
            return format_date(row.lead, TABLE_DATE_PATTERNS[self.language], self.language)
        return self.html(row.email_label)

    def _cells(self, *values: Value) -> RenderedRow:
        cells = tuple(map(self.html, values))
        return RenderedRow(cells, styles=tuple(map(self._cell_style, values)))

    def _cell_style(self, value: Value) -> Style:
        if not isinstance(value, Choice):
            return _style(value)
        style = _style(value.text)._replace(field_hint=self.plain_text(value.hint))
        if value.date_button:
            options = self.buttons([value.date_button])
            return style._replace(options=options, field_date=str(value.day))
        if value.field:
            style = style._replace(
                field_target=self.encode(value.field.target),
                field_label=self.plain_text(value.field.label),
                field_text=value.field.text,
            )
        return style._replace(options=self.buttons(value.options), anchor=value.anchor)

    def _lead(self, lead: Lead) -> RenderedLead | None:
        match lead:
            case Icon():
                return RenderedLead("icon", lead.value)
            case Avatar():
                return render_avatar(lead)
            case date():
                month = format_date(lead, "MMMM", self.language)
                return RenderedLead("day", str(lead.day), month, month[:_SHORT_MONTH_CHARS])
        return None

    def _block_buttons(self, block: Block) -> tuple[RenderedButton, ...]:
        return self.buttons(list_block_buttons(block))

    def buttons(self, buttons: Iterable[Button]) -> tuple[RenderedButton, ...]:
        """Translate and encode those of the buttons that are available."""
        rendered = []
        for button in buttons:
            if button.callback is None or self.is_available(button.callback):
                translate = partial(self._button, button)
                rendered.append(self.translator.translate_once(button, self.language, translate))
        return tuple(rendered)

    def _button(self, button: Button) -> RenderedButton:
        data = self.encode(button.callback)
        if button.long_job and self.translator.is_for_chat:
            data = self.encode(StartLongJob(button.long_job, data))
        return RenderedButton(
            self.plain_text(button.label),
            data,
            button.url,
            button.kind,
            button.is_chosen,
            button.is_ballot_option,
            self.plain_text(button.hint),
            button.count,
            row=button.row,
            is_confirmation=button.is_confirmation,
        )

    def _link(self, callback: Callback | None) -> str:
        if callback is None or not self.is_available(callback):
            return ""
        return self.encode(callback)

    def html(self, value: Value) -> str:
        if value is None:
            return ""
        return self.translator.to_html(value, self.language)

    def plain_text(self, value: Value) -> str:
        if value is None:
            return ""
        return html_to_plain_text(self.html(value))

    def encode(self, callback: Callback | None) -> str:
        if callback is None:
            return ""
        return self.codec.encode(callback) + self.stamp(callback)


def render_avatar(avatar: Avatar) -> RenderedLead:
    """Return the initials of a name and their colour."""
    name = avatar.name or ""
    hue = crc32(name.encode()) % _AVATAR_HUES
    if avatar.is_organisation:
        return RenderedLead("organisation", organisation_initials(name), hue=hue)
    return RenderedLead("person", person_initials(name), hue=hue)


def _style(value: Value) -> Style:
    if isinstance(value, Status):
        return Style(value.tone)
    if isinstance(value, date | ShortTime) and not isinstance(value, datetime):
        return Style("date")
    return Style("")
