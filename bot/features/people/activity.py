"""The activity log: who changed the participants, their people, the staff, bodies or rules."""

from __future__ import annotations

from collections.abc import Collection

from bot.features.people import callbacks
from bot.features.people.models import Act, Activity, Listing
from bot.framework.permissions import Permission
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Heading, Row, Screen, ShortTime, Table, Text, screen

routes = Routes(Permission.READ)


def record(
    context: Context,
    act: Act,
    *,
    organisation_id: int | None = None,
    person_id: int | None = None,
    other_id: int | None = None,
    listing: Listing | None = None,
    value: str | None = None,
) -> None:
    """Journal an act and show it to all members. Never pass an address, a telephone or a reason.

    Args:
        other_id: The organisation that remains after a merge.
        listing: Stands for its organisation and its person.
        value: The new status or role, or an organisation's earlier name.
    """
    if listing:
        organisation_id, person_id = listing.organisation_id, listing.person_id
    context.store.activity.add(
        act,
        context.actor_id or None,
        context.now,
        organisation_id=organisation_id,
        other_id=other_id,
        person_id=person_id,
        listing_id=listing.id if listing else None,
        value=value,
    )
    details = {
        "organisation": organisation_id,
        "into": other_id,
        "person": context.store.people.get(person_id).ref if person_id else None,
        "value": None if act is Act.ORGANISATION_RENAMED else value,
    }
    context.audit(act.replace("_", " "), **{key: each for key, each in details.items() if each})


def record_for_body(
    context: Context, act: Act, body_id: int, name: str | None, organisation_ids: Collection[int]
) -> None:
    """As `record`, with one entry for each of these organisations, or a single one for none."""
    ids = sorted(organisation_ids)
    actor_id = None if act is Act.BODY_ELECTED else context.actor_id or None
    context.store.activity.add_each(act, actor_id, context.now, ids or [None], name)
    context.audit(act.replace("_", " "), body=body_id, organisations=" ".join(map(str, ids)))


@routes.page(callbacks.ShowActivity, path="/activity")
def show_activity(request: Request) -> Screen:
    def to_row(entry: Activity) -> Row:
        text = Text.of(
            f"activity-{entry.act}",
            organisation=entry.organisation,
            other=entry.other_organisation,
            person=entry.person or Text("person-nameless"),
            value=entry.value,
        )
        by_key = "activity-by-organiser" if entry.is_by_organiser else "activity-by"
        when = ShortTime(entry.at, request.now)
        return Row(text, [Text.of(by_key, at=when, name=entry.actor)])

    entries = request.store.activity.list_all()
    return screen(
        Heading(Text("activity-log")),
        Table(entries, to_row) if entries else Text("activity-none"),
        buttons=[Button(Text("menu-participants"), callbacks.ShowDirectory()).as_back()],
        source=callbacks.ShowActivity(),
    )


FEATURE = routes.feature()
