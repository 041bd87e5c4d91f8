"""The name under the dossier, which staff type as text and which may be a person's."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.people.models import Person
from bot.framework.request import Context
from bot.lib.parsing.text_folding import fold_words
from bot.plugins.dossier.repository import DossierRepository


def is_dossier_signer(context: Context, accounts: Sequence[Person]) -> bool:
    """Return whether the dossier's signer has a name of one of these accounts."""
    signer_name = context.store.use(DossierRepository).get_profile().signer_name
    if not signer_name:
        return False
    names = []
    for account in accounts:
        names.append(account.name)
        names += [listing.name for listing in context.store.listings.list_for_person(account.id)]
    return any(_may_stand_for(signer_name, name) for name in names if name)


def _may_stand_for(typed_name: str, name: str) -> bool:
    """Return whether they share a whole word, and a second one or its initial.

    "A. V. Smith" stands for "Anna Smith", but not for "Boris Smith".
    """
    typed_words = set(fold_words(typed_name))
    words = {word for word in fold_words(name) if len(word) > 1}
    shared = words & typed_words
    abbreviated = {word for word in words - shared if word[0] in typed_words}
    return bool(shared) and (len(shared | abbreviated) > 1 or shared == typed_words)
