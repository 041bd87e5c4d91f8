"""A recount written from docs/ballot-file.md. It must use only the standard library."""

from __future__ import annotations

import json
from fractions import Fraction
from math import ceil
from typing import Any

SHARES = {"two_thirds": Fraction(2, 3), "three_quarters": Fraction(3, 4), "unanimous": 1}


def recount(text: str | bytes) -> dict[str, Any]:
    file = json.loads(text)
    rules, paper, roll = file["rules"], file["paper"], file["roll"]
    votes = [vote["choice"] for vote in file["votes"]]
    took_part = sum(entry["present"] or entry["voted"] for entry in roll)
    voted = sum(entry["voted"] for entry in roll)
    if paper:
        votes = [total["choice"] for total in paper["totals"] for _ in range(total["count"])]
    if rules["procedure"] == "paper":
        took_part = voted = paper["issued"]
    quorum = {
        "gte_half": ceil(len(roll) / 2),
        "gt_half": len(roll) // 2 + 1,
        "two_thirds": ceil(2 * len(roll) / 3),
        "none": 0,
    }[rules["quorum"]]
    result = {"verdict": "no_quorum", "eligible": len(roll), "took_part": took_part}
    result |= {"quorum": quorum, "needed": 0, "tallies": {}, "pairwise": {}}
    result |= {"winners": [], "leaders": [], "tied": [], "order": []}
    if rules["procedure"] != "open" and voted < quorum:
        return result
    base = took_part if rules["base"] == "participating" else len(roll)
    figures, ruling = decide([option["key"] for option in file["options"]], votes, base, rules)
    return result | figures | (ruling if took_part >= quorum else {})


def decide(
    keys: list[str], votes: list[list[str]], base: int, rules: dict[str, Any]
) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the figures, and the ruling that holds if there is a quorum."""

    def needed_over(rival: int) -> int:
        share = max(1, ceil(SHARES.get(rules["threshold"], 0) * base))
        return {"majority": base // 2 + 1, "plurality": rival + 1}.get(rules["threshold"], share)

    if len(keys) <= 1:
        tallies = {key: votes.count([key]) for key in ("for", "against", "abstain")}
        needed = needed_over(tallies["against"])
        adopted = {"verdict": "adopted", "winners": ["for"]}
        ruling = adopted if tallies["for"] >= needed else {"verdict": "not_adopted"}
        return {"tallies": tallies, "needed": needed}, ruling

    is_ranking, against_all = rules["kind"] == "ranking", votes.count(["against_all"])
    tallied = [vote[:1] if is_ranking else vote for vote in votes]
    all_keys = [*keys, *(["against_all"] if rules["seats"] else []), "abstain"]
    tallies = {key: sum(key in vote for vote in tallied) for key in all_keys}
    if not is_ranking and rules["seats"] == rules["max_marks"] == 1:
        best = sorted(keys, key=lambda key: -tallies[key])
        needed = needed_over(max(tallies[best[1]], against_all))
        return {"tallies": tallies, "needed": needed}, single_choice(best, tallies, needed, rules)

    if is_ranking:
        needed, (pairwise, order) = against_all + 1, schulze(keys, votes)
    else:
        needed, pairwise = needed_over(against_all), {}
        levels = sorted({tallies[key] for key in keys}, reverse=True)
        order = [[key for key in keys if tallies[key] == level] for level in levels]
    qualified = {key for key in keys if sum(key in vote for vote in votes) >= needed}
    figures = {"tallies": tallies, "needed": needed, "order": order, "pairwise": pairwise}
    return figures, seats(order, qualified, rules["seats"])


def single_choice(
    best: list[str], tallies: dict[str, int], needed: int, rules: dict[str, Any]
) -> dict[str, Any]:
    first, second = tallies[best[0]], tallies[best[1]]
    if first >= needed:
        return {"verdict": "adopted", "winners": best[:1]}
    is_hopeless = rules["threshold"] != "plurality" and (len(best) == 2 or not second)
    if first <= tallies["against_all"] or is_hopeless:
        return {"verdict": "not_adopted"}
    above = [key for key in best if tallies[key] > second]
    equal = [key for key in best if tallies[key] == second]
    if rules["threshold"] != "plurality" and len(above + equal) == 2:
        return {"verdict": "run_off", "leaders": above + equal}
    return {"verdict": "tie", "leaders": above, "tied": equal}


def schulze(
    keys: list[str], votes: list[list[str]]
) -> tuple[dict[str, dict[str, int]], list[list[str]]]:
    ranks = [{key: vote.index(key) if key in vote else 99 for key in keys} for vote in votes]
    wins = {a: {b: sum(r[a] < r[b] for r in ranks) for b in keys if b != a} for a in keys}
    path = {(a, b): n if n > wins[b][a] else 0 for a in keys for b, n in wins[a].items()}
    for via in keys:
        for (a, b), strength in path.items():
            if via not in {a, b}:
                path[a, b] = max(strength, min(path[a, via], path[via, b]))
    order: list[list[str]] = []
    while left := [key for key in keys if not any(key in place for place in order)]:
        order.append([b for b in left if all(a == b or path[a, b] <= path[b, a] for a in left)])
    return wins, order


def seats(order: list[list[str]], qualified: set[str], count: int) -> dict[str, Any]:
    places = [[key for key in place if key in qualified] for place in order]
    if not any(places):
        return {"verdict": "not_adopted"}
    winners: list[str] = []
    for place in places:
        if len(winners) < count < len(winners + place):
            return {"verdict": "tie", "winners": winners, "tied": place}
        winners += place[: count - len(winners)]
    return {"verdict": "adopted" if count else "ordered", "winners": winners}
