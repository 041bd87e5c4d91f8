"""The participants that are likely to meet a need, judging by their cards."""

from __future__ import annotations

from bot.people import callbacks
from bot.people.directory.rules import Search, SearchField, best_matching_excerpt
from bot.ui.request import Context
from bot.ui.screen import Block, Row, Table, Text

MAX_LIKELY_PARTNERS = 3


def find_likely_partner_ids(context: Context, need: str, owner_id: int) -> list[int]:
    """Search offers and specialisations; return the best organisations other than the owner."""
    matches = context.store.directory.search(Search(need, SearchField.OFFERS)).matches
    ids = [match.organisation_id for match in matches if match.organisation_id != owner_id]
    return ids[:MAX_LIKELY_PARTNERS]


def likely_partners_block(context: Context, need: str, owner_id: int) -> Block:
    """List the likely partners, each opening its card, or say that there are none."""

    def to_row(partner_id: int) -> Row:
        details = context.store.organisations.get(partner_id).details
        profile = "\n".join(filter(None, (details.offers, details.specialisation)))
        excerpt = best_matching_excerpt(profile, need)
        return Row(details.short_name, [excerpt], callbacks.ShowParticipant(partner_id))

    if ids := find_likely_partner_ids(context, need, owner_id):
        return Table(ids, to_row, caption=Text.of("directory-likely-partners", need=need))
    return Text.of("directory-no-likely-partners", need=need)
