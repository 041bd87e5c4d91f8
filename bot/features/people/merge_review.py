"""What the confirmation of a merge lists: every value that it drops or changes."""

from __future__ import annotations

from collections.abc import Iterator

from bot.features.people.labels import LISTING_ROLE_LABELS
from bot.features.people.listings import views as listing_views
from bot.features.people.listings.rules import find_listing, find_main, higher_role
from bot.features.people.models import Listing, Organisation
from bot.features.people.organisations import forms
from bot.framework.forms import text_keys
from bot.framework.forms.views import answer_line
from bot.framework.request import Context
from bot.framework.screen import Text, Value

_NAME_KEY = forms.PREFIX + "short_name"
_FULL_NAME_KEY = forms.PREFIX + "full_name"


def review_organisations(
    context: Context, duplicate: Organisation, survivor: Organisation
) -> list[Text]:
    """List what a merge does to the two cards, their people and their open answers."""
    added, dropped = _compare_cards(duplicate, survivor)
    if duplicate.votes and not survivor.votes:
        dropped.insert(0, Text.of("merge-drops-vote", name=duplicate.name))

    moving = context.store.listings.list_for(duplicate.id)
    staying = context.store.listings.list_for(survivor.id)
    for listing in moving:
        if kept := find_listing(staying, listing.person_id):
            dropped += _compare_listings(context, listing, kept, listing_views.title(kept))
    moving_main = find_main(moving)
    main = find_main(staying)
    if moving_main and main and moving_main.person_id != main.person_id:
        names = {"name": listing_views.title(moving_main), "main": listing_views.title(main)}
        dropped.append(Text("merge-drops-main", names))

    organisations = context.store.organisations
    for title in organisations.list_answered_by_both(duplicate.id, survivor.id, context.now):
        dropped.append(Text.of("merge-drops-answer", title=title, name=survivor.name))
    return _under_headings(added, dropped)


def review_people(context: Context, duplicate_id: int, survivor_id: int) -> list[Text]:
    """List what a merge of two people changes in the organisations that list both."""
    organisations = context.store.organisations.list_for_person(survivor_id)
    names = {organisation.id: organisation.name for organisation in organisations}
    staying = {
        each.organisation_id: each for each in context.store.listings.list_for_person(survivor_id)
    }
    added = []
    dropped: list[Text] = []
    for listing in context.store.listings.list_for_person(duplicate_id):
        kept = staying.get(listing.organisation_id)
        if kept is None:
            continue
        name = names[listing.organisation_id]
        dropped += _compare_listings(context, listing, kept, name)
        if higher_role(kept.role, listing.role) is not kept.role:
            added.append(Text.of("merge-role", name=name, role=LISTING_ROLE_LABELS[listing.role]))
    return _under_headings(added, dropped)


def _compare_cards(
    duplicate: Organisation, survivor: Organisation
) -> tuple[list[Text], list[Text]]:
    """Return the lines about the fields that the survivor gets, and about those that are dropped.

    The confirmation itself shows both short names, and warns of a full name that is taken over.
    """
    theirs = forms.to_answers(duplicate)
    ours = forms.to_answers(survivor)
    added = []
    dropped = []
    for question in forms.EDIT_FORM.questions:
        key = question.key
        if key == _NAME_KEY or theirs[key] in {"", ours[key]}:
            continue
        if ours[key]:
            label = text_keys.label_of(question)
            dropped.append(
                _conflict(label, question.display(ours[key]), question.display(theirs[key]))
            )
        elif key != _FULL_NAME_KEY:
            added.append(Text.of("merge-line", line=answer_line(question, theirs[key])))
    return added, dropped


def _compare_listings(
    context: Context, ended: Listing, kept: Listing, owner: Value
) -> Iterator[Text]:
    """Yield a line for each detail that both listings have, and that differs."""
    pairs = (
        (Text("label-listing_position"), kept.position, ended.position),
        (Text("label-listing_phone"), kept.phone, ended.phone),
    )
    for label, ours, theirs in pairs:
        if ours and theirs and ours != theirs:
            yield _conflict(Text.of("merge-detail-of", label=label, name=owner), ours, theirs)
    if kept.power and ended.power and kept.power != ended.power:
        yield _conflict(
            Text.of("merge-detail-of", label=Text("label-listing_power"), name=owner),
            listing_views.describe_power(kept.power, context.today),
            listing_views.describe_power(ended.power, context.today),
        )


def _conflict(label: Value, kept: object, dropped: object) -> Text:
    return Text.of("merge-conflict", label=label, kept=kept, dropped=dropped)


def _under_headings(added: list[Text], dropped: list[Text]) -> list[Text]:
    texts = []
    if added:
        texts.append(Text.of("merge-adds", lines=tuple(added)))
    if dropped:
        texts.append(Text.of("merge-drops", lines=tuple(dropped)))
    return texts
