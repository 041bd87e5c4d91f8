"""The Schulze method by winning votes, with unranked options last.

Source: M. Schulze, "A new monotonic, clone-independent, reversal symmetric, and
Condorcet-consistent single-winner election method", Social Choice and Welfare 36 (2011).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import permutations

from bot.features.assembly.models import Pairwise, Ranking


def count_preferences(options: Sequence[str], rankings: Mapping[Ranking, int]) -> Pairwise:
    """Compare every two options, given the number of voters who cast each ranking."""
    pairwise = dict.fromkeys(permutations(options, 2), 0)
    for ranking, voters in rankings.items():
        ranks = dict.fromkeys(options, len(ranking))
        ranks |= {option: rank for rank, group in enumerate(ranking) for option in group}
        for first, second in pairwise:
            if ranks[first] < ranks[second]:
                pairwise[first, second] += voters
    return pairwise


def schulze_order(options: Sequence[str], pairwise: Pairwise) -> Ranking:
    """Order all options. Each place goes to those that no remaining option beats.

    Ties are never broken: equal options share a place, in the order of `options`.
    """
    strength = {
        (a, b): votes if votes > pairwise[b, a] else 0 for (a, b), votes in pairwise.items()
    }
    for via, a, b in permutations(options, 3):
        strength[a, b] = max(strength[a, b], min(strength[a, via], strength[via, b]))
    beats = {(a, b) for a, b in strength if strength[a, b] > strength[b, a]}

    places = []
    remaining = list(options)
    while remaining:
        unbeaten = tuple(b for b in remaining if not any((a, b) in beats for a in remaining))
        places.append(unbeaten)
        remaining = [option for option in remaining if option not in unbeaten]
    return tuple(places)
