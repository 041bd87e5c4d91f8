"""The cluster map: which organisations it shows, under which role, and in which words."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence

from bot.features.people.models import Organisation
from bot.framework.screen import Text, Value
from bot.plugins.cooperation.cluster_map.chart import ClusterMap
from bot.plugins.cooperation.cluster_map.models import (
    COUNT,
    ChainStage,
    Member,
    Role,
    Strength,
    Supply,
    Wording,
)
from bot.plugins.cooperation.models import Link
from bot.plugins.cooperation.rules import Connectedness

CORE_ROLE = "core_manufacturer"
STAGES: Sequence[tuple[Text, dict[str, Text]]] = (
    (
        Text("map-stage-resources"),
        {
            "science": Text("map-role-science"),
            "engineering": Text("map-role-engineering"),
            "supplier": Text("map-role-supplier"),
            "infrastructure": Text("map-role-infrastructure"),
            "education": Text("map-role-education"),
            "supplies": Text("map-role-supplies"),
        },
    ),
    (
        Text("map-stage-production"),
        {
            CORE_ROLE: Text("map-role-core_manufacturer"),
            "supplies_and_receives": Text("map-role-supplies_and_receives"),
        },
    ),
    (
        Text("map-stage-market"),
        {
            "medical": Text("map-role-medical"),
            "finance": Text("map-role-finance"),
            "distribution": Text("map-role-distribution"),
            "association": Text("map-role-association"),
            "authority": Text("map-role-authority"),
            "receives": Text("map-role-receives"),
            "other": Text("map-role-other"),
        },
    ),
)
"""The title of each column, and those of its roles: the register's, and then the guessed ones."""


def map_for_members(figures: Connectedness) -> ClusterMap[Value] | None:
    """Return the map without any trace of contracts, or None if there is no confirmed link."""
    return _make_map(figures, shows_contracts=False)


def map_for_staff(figures: Connectedness) -> ClusterMap[Value] | None:
    """Return the map for staff and the dossier, which marks the links that have a contract."""
    return _make_map(figures, shows_contracts=True)


def _make_map(figures: Connectedness, *, shows_contracts: bool) -> ClusterMap[Value] | None:
    if not figures.links:
        return None
    supplies = []
    for link in figures.links:
        strength = _find_strength(link, shows_contracts=shows_contracts)
        supplies.append(Supply(link.supplier_id, link.customer_id, strength))
    planned_count = len(figures.links) - figures.active_count
    wording = make_wording(planned_count, shows_contracts=shows_contracts)
    return ClusterMap(Text("map-alt"), _list_stages(figures), tuple(supplies), wording)


def make_wording(planned_count: int, *, shows_contracts: bool) -> Wording[Value]:
    return Wording(
        planned=Text("map-planned"),
        active=Text("map-active"),
        contract=Text("map-contract") if shows_contracts else "",
        more=Text.of("map-more", number=COUNT),
        unnamed=Text.of("map-unnamed", number=COUNT),
        inside=Text.of("map-inside", number=COUNT),
        counted=Text.of("map-counted", planned=planned_count),
        left_out=Text.of("map-left-out", number=COUNT),
    )


def _find_strength(link: Link, *, shows_contracts: bool) -> Strength:
    if not link.is_active:
        return Strength.PLANNED
    if shows_contracts and link.has_contract:
        return Strength.CONTRACT
    return Strength.ACTIVE


def _list_stages(figures: Connectedness) -> tuple[ChainStage[Value], ...]:
    """Sort voters and linked observers into roles. Those with the most links come first."""
    given = Counter(link.supplier_id for link in figures.links)
    received = Counter(link.customer_id for link in figures.links)
    link_counts = given + received
    shown = [each for each in figures.participants if each.votes or each.id in link_counts]
    shown.sort(key=lambda participant: -link_counts[participant.id])

    members = defaultdict(list)
    unlinked_counts: Counter[str] = Counter()
    for participant in shown:
        role = _find_role(participant, given, received)
        if participant.id in link_counts:
            members[role].append(Member(participant.id, participant.name))
        else:
            unlinked_counts[role] += 1

    has_roles = any(participant.details.cluster_role for participant in shown)
    stages: list[ChainStage[Value]] = []
    for stage_title, role_titles in STAGES:
        roles: list[Role[Value]] = []
        for role, title in role_titles.items():
            if members[role] or unlinked_counts[role]:
                is_core = role == CORE_ROLE
                roles.append(Role(title, tuple(members[role]), unlinked_counts[role], is_core))
        if roles:
            stages.append(ChainStage(stage_title if has_roles else "", tuple(roles)))
    return tuple(stages)


def _find_role(participant: Organisation, given: Counter[int], received: Counter[int]) -> str:
    """Return the role in the register, or else guess one from the direction of the links."""
    if participant.details.cluster_role:
        return participant.details.cluster_role
    if participant.id in given and participant.id in received:
        return "supplies_and_receives"
    if participant.id in given:
        return "supplies"
    if participant.id in received:
        return "receives"
    return "other"
