"""What the website shows to a visitor who is not signed in. It never has a person's data."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.features.home import callbacks
from bot.features.home.models import PublicFigures
from bot.framework.app_context import AppContext
from bot.framework.records.declaration import Publicity
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Callout,
    Figure,
    Figures,
    Heading,
    Icon,
    Linkified,
    Row,
    Screen,
    Table,
    Text,
    Value,
    screen,
)
from bot.lib.address import EMAIL

if TYPE_CHECKING:
    from storage.store import Store

FRONT_PAGE_PATH = "/about"
"""Where those who are signed in can see the page too."""
APPLY_START_CODE = "apply"
"""The code of the start link that opens the application form."""
APPLY_PATH = f"/c/start/{APPLY_START_CODE}"

_ROLE_GROUPS = (
    (Text("front-makers"), {"core_manufacturer"}),
    (Text("front-suppliers"), {"supplier", "engineering", "distribution"}),
    (Text("front-science"), {"science", "education", "medical"}),
    (Text("front-support"), {"infrastructure", "finance", "authority", "association"}),
)
"""The values of `Organisation.cluster_role` that are counted together."""


@dataclass(frozen=True)
class FrontFigures:
    """The blocks for which the database is read."""

    totals: Figures | None
    by_role: list[Block]


def count_figures(app: AppContext, store: Store) -> FrontFigures:
    figures = store.cluster_settings.count_public_figures()
    of_records = [publicity.count(store) for publicity in _list_publicity(app)]
    return FrontFigures(_totals(figures, of_records), _role_blocks(figures.participants_by_role))


def front_screen(app: AppContext, figures: FrontFigures | None) -> Screen:
    """Introduce the cluster, and lead to the application and to signing in.

    `figures` is None unless staff have switched them on.
    """
    settings = app.cluster.get()
    first_paragraph, _, other_paragraphs = settings.front_text.partition("\n")
    summary: Value = Text("front-default-text")
    if first_paragraph:
        summary = Linkified(first_paragraph)
    blocks: list[Block | None] = [
        Heading(settings.name, eyebrow=Text("front-welcome"), summary=summary)
    ]
    if not settings.is_open:
        blocks.append(Callout("neutral", Text("front-not-open"), text=Text("front-not-open-text")))
        return screen(*blocks, source=callbacks.ShowMenu())

    role_blocks: list[Block] = []
    if figures:
        blocks.append(figures.totals)
        role_blocks = figures.by_role
    if other_paragraphs.strip():
        blocks.append(Heading(Text("front-about")))
        blocks.append(Text.of("as-is", text=Linkified(other_paragraphs.strip())))
    blocks.append(_benefits(app))
    blocks.append(_joining_steps(requires_identifiers=settings.requires_identifiers))
    blocks.append(Aside(_sign_in_callout(app), *role_blocks))
    return screen(*blocks, buttons=_apply_buttons(app), source=callbacks.ShowMenu())


def _list_publicity(app: AppContext) -> list[Publicity]:
    record_types = app.features.record_types.values()
    return [record_type.publicity for record_type in record_types if record_type.publicity]


def _benefits(app: AppContext) -> Table[Row]:
    rows = [Row(Text("front-partners"), [Text("front-partners-text")], lead=Icon.COOPERATION)]
    rows += [publicity.benefit for publicity in _list_publicity(app)]
    rows.append(Row(Text("front-vote"), [Text("front-vote-text")], lead=Icon.VOTE))
    return Table(rows, lambda row: replace(row, tone="good"), caption=Text("front-benefits"))


def _apply_buttons(app: AppContext) -> list[Button]:
    """Lead to the form after an emailed code, or in the bot, as far as the cluster has them."""
    on_website = Button(Text("menu-apply"), url=f"/login?next={APPLY_PATH}").as_primary()
    in_bot = Button(Text("front-apply-in-bot"), url=app.start_link(APPLY_START_CODE))
    if not app.identity.link:
        return [on_website]
    if EMAIL in app.channels:
        return [on_website, in_bot]
    return [in_bot.as_primary()]


def _joining_steps(*, requires_identifiers: bool) -> Table[Row]:
    needed = Text("front-apply-text")
    if requires_identifiers:
        needed = Text("front-apply-text-inn")
    steps = [
        Row(Text("front-apply"), [needed]),
        Row(Text("front-wait"), [Text("front-wait-text")]),
        Row(Text("front-come"), [Text("front-come-text")]),
    ]
    return Table(steps, lambda row: row, caption=Text("front-joining"), is_numbered=True)


def _sign_in_callout(app: AppContext) -> Callout:
    text = Text("front-member-text-bot")
    button = Button(Text("page-open-bot"), url=app.identity.link or "/login")
    if EMAIL in app.channels:
        text = Text("front-member-text")
        button = Button(Text("page-send-code"), url="/login")
    return Callout("neutral", Text("front-member"), text=text, buttons=[button])


def _totals(figures: PublicFigures, of_records: list[Figure]) -> Figures:
    """Return the counts that are not zero."""
    participants = sum(figures.participants_by_role.values())
    reached = figures.reached_milestones
    decisions_unit = Text.of("front-decisions-unit", count=figures.decisions)
    reached_unit = Text.of("front-reached-unit", total=figures.milestones)
    all_items = [
        Figure(Text("front-size"), participants, Text.of("front-size-unit", count=participants)),
        *of_records,
        Figure(Text("front-decided"), figures.decisions, decisions_unit),
        Figure(Text("front-reached"), reached, reached_unit),
    ]
    return Figures([figure for figure in all_items if figure.number])


def _role_blocks(counts_by_role: Mapping[str | None, int]) -> list[Block]:
    total = sum(counts_by_role.values())
    bars = []
    for label, roles in _ROLE_GROUPS:
        if count := sum(counts_by_role.get(role, 0) for role in roles):
            bars.append(Figure(label, count, done=count, total=total))
    if not bars:
        return []
    return [Heading(Text("front-who")), Figures(bars, as_bars=True)]
