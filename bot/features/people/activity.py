"""The activity log: who changed the participants, their people, the staff, bodies or rules."""

from __future__ import annotations

from collections.abc import Collection

from bot.features.people import callbacks
from bot.features.people.labels import BACK_TO_REGISTER
from bot.features.people.members import rights_have_changed
from bot.features.people.models import Act, Activity, Listing
from bot.framework.dates import clock_time, local_day, weekday_and_day
from bot.framework.permissions import Permission
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Callout,
    Capitalised,
    Heading,
    Icon,
    Marker,
    Row,
    Screen,
    Table,
    Text,
    Value,
    by_channel,
    joined,
    screen,
)

routes = Routes(Permission.READ, section=callbacks.ShowDirectory, marker=Marker.ORGANISATION)

_ACT_TEXT_KEYS = {
    Act.ORGANISATION_ADDED: "activity-organisation_added",
    Act.ORGANISATION_RENAMED: "activity-organisation_renamed",
    Act.ORGANISATION_DELETED: "activity-organisation_deleted",
    Act.ORGANISATIONS_MERGED: "activity-organisations_merged",
    Act.STATUS_CHANGED: "activity-status_changed",
    Act.PERSON_LISTED: "activity-person_listed",
    Act.PERSON_RENAMED: "activity-person_renamed",
    Act.ROLE_CHANGED: "activity-role_changed",
    Act.POWER_CHANGED: "activity-power_changed",
    Act.LISTING_ENDED: "activity-listing_ended",
    Act.INVITATION_TAKEN: "activity-invitation_taken",
    Act.ORGANISER_ADDED: "activity-organiser_added",
    Act.ORGANISER_REMOVED: "activity-organiser_removed",
    Act.RULES_CHANGED: "activity-rules_changed",
    Act.BODY_ADDED: "activity-body_added",
    Act.BODY_RENAMED: "activity-body_renamed",
    Act.BODY_RULES_CHANGED: "activity-body_rules_changed",
    Act.BODY_JOINED: "activity-body_joined",
    Act.BODY_ELECTED: "activity-body_elected",
    Act.BODY_LEFT: "activity-body_left",
    Act.BODY_DISSOLVED: "activity-body_dissolved",
    Act.BODY_DELETED: "activity-body_deleted",
}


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
    listing_id = None
    if listing:
        listing_id = listing.id
        organisation_id = listing.organisation_id
        person_id = listing.person_id
    context.store.activity.add(
        act,
        context.actor_id or None,
        context.now,
        organisation_id=organisation_id,
        other_id=other_id,
        person_id=person_id,
        listing_id=listing_id,
        value=value,
    )

    details: dict[str, int | str] = {}
    if organisation_id:
        details["organisation"] = organisation_id
    if other_id:
        details["into"] = other_id
    if person_id:
        details["person"] = context.store.people.get(person_id).ref
    if value and act is not Act.ORGANISATION_RENAMED:  # the journal holds no names
        details["value"] = value
    context.audit(act.replace("_", " "), **details)
    rights_have_changed(context, person_id, organisation_id)


def record_for_body(
    context: Context, act: Act, body_id: int, name: str | None, organisation_ids: Collection[int]
) -> None:
    """Journal an act on a body, and show it once for each organisation, or once if none is given.

    An election is shown without an actor, since it is not the act of whoever made it final.
    """
    ids = sorted(organisation_ids)
    actor_id = None if act is Act.BODY_ELECTED else context.actor_id or None
    context.store.activity.add_each(
        act, actor_id, context.now, ids or [None], body_id=body_id, value=name
    )
    context.audit(act.replace("_", " "), body=body_id, organisations=" ".join(map(str, ids)))


@routes.page(callbacks.ShowActivity, path="/activity")
def show_activity(request: Request) -> Screen:
    def to_row(entry: Activity) -> Row:
        text = Text.of(
            _ACT_TEXT_KEYS[entry.act],
            organisation=entry.organisation,
            other=entry.other_organisation,
            person=entry.person or Text("person-nameless"),
            value=entry.value,
        )
        by: Value = clock_time(request, entry.at)
        if entry.is_by_organiser:
            by = Text.of("activity-by-organiser", at=by, name=entry.actor)
        elif entry.actor:
            by = joined(by, entry.actor)
        day = Capitalised(weekday_and_day(request, local_day(request, entry.at)))
        return Row(text, [by], lead=_choose_icon(entry), group=day)

    entries = request.store.activity.list_all()
    log = Table(entries, to_row).or_if_empty(Callout("neutral", Text("activity-none")))
    return screen(
        Heading(Text("activity-log"), summary=by_channel(elsewhere=Text("activity-log-body"))),
        log,
        buttons=[Button(BACK_TO_REGISTER, callbacks.ShowDirectory()).as_back()],
        source=callbacks.ShowActivity(),
    )


def _choose_icon(entry: Activity) -> Icon:
    if entry.act is Act.RULES_CHANGED or entry.act.startswith("body_"):
        return Icon.BODY
    if entry.person:
        return Icon.PERSON
    return Icon.PEOPLE


FEATURE = routes.feature()
