"""Texts that explain decision rules and outcomes, in both languages."""

from __future__ import annotations

from itertools import product
from zoneinfo import ZoneInfo

import pytest

from bot.ballots.overview.rules import BallotKind
from bot.ballots.quorum_and_counting.majorities import (
    DecisionClass,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.ballots.quorum_and_counting.rules import describe_adoption_rule
from bot.ui.i18n import Language, Translator
from bot.ui.screen import Text
from tests.support.samples.ballots import outcome_from_tallies

TEXTS = Translator(ZoneInfo("Asia/Novosibirsk"))
DEFAULT_TERMS = VotingTerms(
    QuorumRule.GTE_HALF, Threshold.MAJORITY, ThresholdBase.PARTICIPATING, DecisionClass.ADVISORY
)
NON_PROFIT_TERMS = VotingTerms(
    QuorumRule.GT_HALF, Threshold.TWO_THIRDS, ThresholdBase.ELIGIBLE, DecisionClass.STATUTORY
)
PLURALITY_TERMS = VotingTerms(
    QuorumRule.NONE, Threshold.PLURALITY, ThresholdBase.PARTICIPATING, DecisionClass.ADVISORY
)
REMOTE = {"eligible": 20, "options": 0, "at_meeting": False}


def render_message(key: str, values: dict[str, object], language: Language = Language.RU) -> str:
    return TEXTS.to_plain_text(Text(key, values), language)


def test_motion_rule_states_the_threshold_and_the_quorum():
    assert render_message(
        *describe_adoption_rule(BallotKind.FOR_AGAINST, DEFAULT_TERMS, **REMOTE)
    ) == (
        "Решение будет принято, если «за» проголосует больше половины проголосовавших организаций "
        "(воздержавшиеся — в их числе). Кворум — не менее половины организаций "
        "с правом голоса: 10 из 20."
    )
    assert render_message(
        *describe_adoption_rule(BallotKind.FOR_AGAINST, NON_PROFIT_TERMS, **REMOTE)
    ) == (
        "Решение будет принято, если «за» проголосует не менее двух третей организаций с правом "
        "голоса: 14 из 20. Кворум — больше половины организаций с правом голоса: 11 из 20."
    )
    assert render_message(
        *describe_adoption_rule(BallotKind.FOR_AGAINST, PLURALITY_TERMS, **REMOTE)
    ) == ("Решение будет принято, если «за» будет больше голосов, чем «против». Кворум не нужен.")


def test_meeting_rule_refers_to_the_organisations_present():
    key, values = describe_adoption_rule(
        BallotKind.FOR_AGAINST, DEFAULT_TERMS, eligible=20, options=0, at_meeting=True
    )

    assert render_message(key, values, Language.EN) == (
        "The proposal will be adopted if more than half of the organisations present at the "
        "meeting vote “for” (those that abstain or do not vote are included in the count). "
        "The quorum is at least half of those entitled to vote: 10 of 20."
    )


def test_run_off_is_mentioned_only_with_more_than_two_options():
    text_by_option_count = {
        options: render_message(
            *describe_adoption_rule(
                BallotKind.SINGLE_CHOICE,
                DEFAULT_TERMS,
                eligible=20,
                options=options,
                at_meeting=False,
            )
        )
        for options in (2, 3)
    }

    assert "второй тур" in text_by_option_count[3]
    assert "второй тур" not in text_by_option_count[2]
    assert text_by_option_count[2].startswith(
        "Победит вариант, за который проголосует больше половины"
    )


@pytest.mark.parametrize("language", Language)
def test_every_combination_of_terms_renders(language: Language):
    for kind, *terms, at_meeting in product(
        BallotKind, QuorumRule, Threshold, ThresholdBase, DecisionClass, (True, False)
    ):
        rules = describe_adoption_rule(
            kind, VotingTerms(*terms), eligible=21, options=3, at_meeting=at_meeting
        )
        text = render_message(*rules, language)
        assert text.endswith(".")
        assert "  " not in text
        assert " ." not in text


MOTION_TALLIES = [(9, 0, 0), (9, 4, 3), (8, 8, 0), (4, 9, 3)]
THREE_OPTION_TALLIES = [
    (9, 4, 3, 0),
    (0, 0, 0, 12),
    (8, 0, 0, 10),
    (8, 6, 2, 2),
    (8, 4, 4, 0),
    (5, 5, 5, 1),
    (1, 1, 1, 0),
]
TWO_OPTION_TALLIES = [(9, 9, 0), (9, 8, 2)]


@pytest.mark.parametrize("language", Language)
def test_every_outcome_reason_renders(language: Language):
    rows = [
        *(
            (BallotKind.FOR_AGAINST, ("for", "against", "abstain"), votes)
            for votes in MOTION_TALLIES
        ),
        *((BallotKind.SINGLE_CHOICE, ("a", "b", "abstain"), votes) for votes in TWO_OPTION_TALLIES),
        *(
            (BallotKind.SINGLE_CHOICE, ("a", "b", "c", "abstain"), votes)
            for votes in THREE_OPTION_TALLIES
        ),
    ]
    keys = set()
    for kind, choices, votes in rows:
        tallies = dict(zip(choices, votes, strict=True))
        outcome = outcome_from_tallies(
            kind, DEFAULT_TERMS, tallies, eligible=20, took_part=sum(votes)
        )
        keys.add(outcome.explanation_key)
        assert render_message(
            outcome.explanation_key, outcome.explanation_values, language
        ).endswith(".")
    assert len(keys) == 12


def test_a_tie_for_second_place_is_explained():
    tallies = {"a": 8, "b": 4, "c": 4, "abstain": 0}
    outcome = outcome_from_tallies(
        BallotKind.SINGLE_CHOICE, DEFAULT_TERMS, tallies, eligible=20, took_part=16
    )

    assert render_message(outcome.explanation_key, outcome.explanation_values) == (
        "Лидер набрал 8, а нужно было 9. Второе место делят варианты с равным числом голосов, "
        "поэтому вместо второго тура нужно повторное голосование между ними и лидером."
    )
