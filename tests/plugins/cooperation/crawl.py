"""What the route crawl needs to know about links and joint projects."""

from __future__ import annotations

import re

from bot.features.people.organisations.handlers import ORGANISATION
from bot.framework.forms.callbacks import SubmitForm
from bot.plugins.cooperation import callbacks as cooperation
from bot.plugins.cooperation.handlers import LINK
from tests.support import users
from tests.support.crawl.cluster import PARTICIPANTS, Cluster, Stage, to_samples
from tests.support.crawl.rights import (
    BY_MEMBERS,
    BY_STAFF,
    INSIDERS,
    MEMBERS,
    MY_ORGANISATION,
    OWN_PEOPLE,
    STAFF,
    Grant,
)
from tests.support.crawl.roles import (
    NEIGHBOUR,
    OWN,
    THIRD,
    Role,
)
from tests.support.records.clients import ChatClient


async def _add_cooperation(cluster: Cluster) -> None:
    """OWN supplies NEIGHBOUR: link 1 is confirmed, link 2 awaits OWN. OWN leads project 1."""
    act, main = cluster.act, ChatClient(cluster, Role.MAIN.value)
    sides = {"link_supplier": str(OWN), "link_customer": str(NEIGHBOUR)}
    agreed = sides | {"link_subject": "AgreedLink", "link_contract": "ContractNumber"}
    await main.create(LINK, given=to_samples(agreed))
    project = {
        "project_title": "ProjectTitle",
        "project_goal": "ProjectGoal",
        "project_participants": str(THIRD),
        "project_needs": "ProjectNeed",
    }
    await main.send(cooperation.NewProject())
    await main.fill(to_samples(project))
    await main.submit()
    await main.edit(ORGANISATION, OWN, to_samples({"organisation_cluster_share": "73"}))
    milestone = ("ProjectMilestone", "01.06.2026", SubmitForm)
    await act(Role.ORGANISER, cooperation.NewProjectMilestone(1), *milestone)
    await act(Role.EMAIL_MEMBER, cooperation.ConfirmLink(1, 0))
    names = [PARTICIPANTS[id_].short_name for id_ in (OWN, NEIGHBOUR)]
    await act(
        Role.EMAIL_MEMBER, cooperation.NewLink(), *names, "ProposedLink", "rnd", "no", SubmitForm
    )
    await cluster.deliver_receipts()


STEPS = {Stage.RECORDS_ADDED: _add_cooperation}
_LINK_TABLE = f"{PARTICIPANTS[OWN].short_name} | {PARTICIPANTS[THIRD].short_name} | Поддоны"
NEEDED_ANSWERS = {
    "link_customer": users.participant(THIRD + 1).short_name,
    "link_table": _LINK_TABLE,
}
EXACT_ANSWERS = {"link_table": _LINK_TABLE}
OPEN_TO_LINKS = {"ShowLink", "ShowProject"}
ORGANISATION_COLUMNS = {("links", "asked_id")}

SECRETS = {
    "ProjectTitle ProjectGoal ProjectNeed ProjectMilestone": INSIDERS,
    "AgreedLink": INSIDERS,
    "DeclaredShare": STAFF | OWN_PEOPLE,
    "ProposedLink ContractNumber": STAFF | OWN_PEOPLE | {Role.EMAIL_MEMBER},
}
SECRET_PATTERNS = {
    # The field takes only a number.
    "DeclaredShare": re.compile(r"%(?:[:\s]|<[^>]+>)+73\b|\b73 ?% (?:продукции|of its)")
}
PUBLICATIONS = [(["ConfirmLink"], "ProposedLink", INSIDERS)]
OWNED = {
    "project": f"SELECT id FROM projects WHERE lead_id IN ({MY_ORGANISATION})",
}
TABLES = {
    "links": [
        BY_STAFF,
        *(Grant(MEMBERS, "organisation", f"{side}_id") for side in ("supplier", "customer")),
    ],
    "projects": [BY_STAFF, Grant(MEMBERS, "organisation", "lead_id")],
    "project_participants": [BY_STAFF, BY_MEMBERS, Grant(MEMBERS, "project")],
}
ROUTE_GRANTS = {
    ("form project", "project_participants"): [Grant(MEMBERS)],
    # Stating, correcting or removing a link changes what the other side is asked.
    **{
        (route, table): [Grant(MEMBERS)]
        for route in ("form link", "form link_edit", "form link_cancel", "RemoveRecord")
        for table in ("responses", "jobs")
    },
}

TICKS = {
    cooperation.ConfirmLink: "links WHERE id = :link_id AND state = 'confirmed'",
    cooperation.DisputeLink: "links WHERE id = :link_id AND state = 'disputed'",
}


UNCHECKED = ("LeaveProject", "StartLinkSurvey")
"""These change no record in the crawl of cards."""
