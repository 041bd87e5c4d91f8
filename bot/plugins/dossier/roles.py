"""The order of participants by their roles, which all the dossier's lists of them share."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.people.models import Organisation

GROUP_TITLES = {
    "core_manufacturer": "map-role-core_manufacturer",
    "supplier": "map-role-supplier",
    "engineering": "map-role-engineering",
    "science": "map-role-science",
    "education": "map-role-education",
    "medical": "map-role-medical",
    "distribution": "map-role-distribution",
    "infrastructure": "map-role-infrastructure",
    "finance": "map-role-finance",
    "authority": "map-role-authority",
    "association": "map-role-association",
    None: "participants-without-role",
}
"""The locale key for each role in the cluster, in the order of the table."""

Groups = dict[str | None, list[Organisation]]
"""The participants that vote, by role."""


def group_by_role(voters: Sequence[Organisation]) -> Groups:
    groups: Groups = {role: [] for role in GROUP_TITLES}
    for voter in voters:
        groups.get(voter.details.cluster_role, groups[None]).append(voter)
    return {role: members for role, members in groups.items() if members}


def sort_by_role(voters: Sequence[Organisation]) -> list[Organisation]:
    ordered = []
    for members in group_by_role(voters).values():
        ordered += members
    return ordered
