"""The participants that are likely to meet a need, judging by their cards."""

from __future__ import annotations

from bot.people import callbacks
from bot.people.models import Organisation
from bot.people.organisations import search
from bot.ui.request import Context
from bot.ui.screen import Block, Row, Table, Text

MAX_LIKELY_PARTNERS = 3


def _find_likely_partners(context: Context, need: str, owner_id: int) -> list[Organisation]:
    organisations = context.store.organisations.list_all()
    others = [each for each in organisations if each.is_participant and each.id != owner_id]
    return search.find_suppliers(need, others)[:MAX_LIKELY_PARTNERS]


def find_likely_partner_ids(context: Context, need: str, owner_id: int) -> list[int]:
    """Search offers and specialisations; return the best organisations other than the owner."""
    return [partner.id for partner in _find_likely_partners(context, need, owner_id)]


def likely_partners_block(context: Context, need: str, owner_id: int) -> Block:
    """List the likely partners, each opening its card, or say that there are none."""

    def to_row(partner: Organisation) -> Row:
        excerpt = search.best_matching_excerpt(search.describe_offers(partner), need)
        return Row(partner.name, [excerpt], callbacks.ShowOrganisation(partner.id))

    if partners := _find_likely_partners(context, need, owner_id):
        return Table(partners, to_row, caption=Text.of("directory-likely-partners", need=need))
    return Text.of("directory-no-likely-partners", need=need)
