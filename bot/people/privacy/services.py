"""Erases a person together with the copies of their details in other people's records."""

from __future__ import annotations

from functools import lru_cache

from bot.people.privacy import redaction
from bot.ui.i18n import read_interface_text
from bot.ui.request import Context


def erase_with_mentions(context: Context, person_id: int, *, is_reviewed: bool = False) -> None:
    """Erase a person's own rows and redact their current and former details in stored text.

    An outsider must not choose what is removed, so text is searched only for someone known to the
    cluster, or if the operator saw the details (`is_reviewed`). Notices about outsiders carry
    `mentions_id` and need no search. What others wrote loses only full names, telephone numbers
    and emails. Official names and the details of other members always stay.
    """
    privacy = context.store.privacy
    is_searched = is_reviewed or privacy.is_known_to_cluster(person_id)
    details = privacy.list_details()[person_id] if is_searched else []
    context.store.people.erase(person_id, context.now)
    if not details:
        return
    others = map(redaction.spellings, privacy.list_current_details())
    protected = set(privacy.list_official_names()).union(*others)
    distinctive = [
        detail
        for detail in details
        if redaction.is_distinctive(detail) or (is_reviewed and " " in detail)
    ]
    uncommon = filter(_is_uncommon_name, details)

    redact_all = lru_cache(redaction.Redactor([*distinctive, *uncommon], protected).redact)
    redact_distinctive = lru_cache(redaction.Redactor(distinctive, protected).redact)
    staff_ids = [member.person_id for member in context.store.organisers.list_all()]
    privacy.redact_copies(person_id, redact_all, redact_distinctive, staff_ids)
    privacy.redact_prose(redact_distinctive)
    for name in privacy.list_typed_attendees().values():
        if redaction.is_spelling_of(name, distinctive) and redact_distinctive(name) != name:
            privacy.erase_typed_attendee(name)


def _is_uncommon_name(detail: str) -> bool:
    is_keyword = detail.isascii() and detail.islower()
    return (
        detail[:2].isalpha() and not is_keyword and detail.casefold() not in read_interface_text()
    )
