"""The name under the cluster's papers, which staff type as text and which may be a person's.

A plug-in asks for it. It stays among the cluster's settings without that plug-in, so the core
shows and erases it.
"""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.people.models import Person
from bot.framework.request import Context
from bot.lib.parsing.text_folding import fold_words


def find_signer_name(context: Context, accounts: Sequence[Person]) -> str | None:
    """Return the signer's name if it is that of one of these accounts."""
    signer_name = context.store.cluster_settings.find_signer_name()
    if not signer_name:
        return None
    names = []
    for account in accounts:
        names.append(account.name)
        names += [listing.name for listing in context.store.listings.list_for_person(account.id)]
    if any(_may_stand_for(signer_name, name) for name in names if name):
        return signer_name
    return None


def _may_stand_for(typed_name: str, name: str) -> bool:
    """Return whether they share a whole word, and a second one or its initial.

    "A. V. Smith" stands for "Anna Smith", but not for "Boris Smith".
    """
    typed_words = set(fold_words(typed_name))
    words = {word for word in fold_words(name) if len(word) > 1}
    shared = words & typed_words
    abbreviated = {word for word in words - shared if word[0] in typed_words}
    return bool(shared) and (len(shared | abbreviated) > 1 or shared == typed_words)
