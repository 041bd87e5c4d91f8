"""/settings: showing and changing the cluster's rules and other settings."""

from __future__ import annotations

from dataclasses import asdict, replace
from functools import partial

from bot.ballots.callbacks import ChangeRules
from bot.ballots.quorum_and_counting.majorities import ClusterRules
from bot.home.callbacks import SetIdentifiersRequired, ShowClusterSettings
from bot.home.menu.views import menu_button
from bot.people import activity
from bot.people.models import Act
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, MenuEntry, Route
from bot.ui.forms.engine import Draft, Form
from bot.ui.forms.questions import choice_question, text_question
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Button, Facts, Heading, Screen, Text, screen

MAX_NOTICE_DAYS = 90
_PREFIX = "rules_"


def _parse_days(text: str) -> str:
    days = text.strip()
    if days not in map(str, range(MAX_NOTICE_DAYS + 1)):
        raise Refusal("rules-days-shape", most=MAX_NOTICE_DAYS)
    return days


def answers_from_rules(rules: ClusterRules) -> dict[str, str]:
    """Return the rules as answers to `RULES_FORM`, by question key."""
    columns = {**asdict(rules.terms), "notice_days": rules.notice_days}
    return {_PREFIX + name: str(value) for name, value in columns.items()}


RULES_FORM = Form(
    "rules",
    (
        choice_question("rules_quorum", ("gte_half", "gt_half", "two_thirds", "none")),
        choice_question(
            "rules_threshold", ("majority", "two_thirds", "three_quarters", "unanimous")
        ),
        choice_question("rules_whole", ("participating", "eligible")),
        text_question("rules_notice_days", _parse_days),
        choice_question("rules_decision_class", ("advisory", "statutory")),
    ),
)


def show_settings(request: Request, _trigger: object) -> Screen:
    """Show the rules to any member, and to organisers also the other settings and the actions."""
    rules = request.store.cluster_settings.get_rules()
    view = screen(
        Heading(Text("cluster-settings")),
        rules_facts(rules),
        buttons=[menu_button()],
        source=ShowClusterSettings(),
    )
    if not request.has_permission(Permission.MANAGE):
        return view
    is_required = request.store.cluster_settings.get().requires_identifiers
    state = "required" if is_required else "optional"
    switch = SetIdentifiersRequired(int(not is_required))
    change = Button(Text("rules-change"), ChangeRules())
    return view.append(
        Facts({"settings-identifiers": Text(f"settings-identifiers-{state}")}),
        Text("settings-identifiers-hint"),
    ).prepend_buttons(change, Button(Text(f"settings-switch-from-{state}"), switch))


def start_changing_rules(request: Request, _callback: ChangeRules) -> Screen:
    answers = answers_from_rules(request.store.cluster_settings.get_rules())
    return open_form(request, RULES_FORM, initial=answers)


def rules_warning(_request: Request, _draft: Draft) -> Text:
    return Text("rules-sure")


def submit_rules(request: Request, draft: Draft) -> Screen:
    """Apply the new rules to the meetings and ballots that are called from now on."""
    if draft.answers == answers_from_rules(request.store.cluster_settings.get_rules()):
        return show_settings(request, None).prepend(Text("settings-saved"))
    columns = {key.removeprefix(_PREFIX): value for key, value in draft.answers.items()}
    terms: dict[str, str | int] = {**columns, "notice_days": int(columns["notice_days"])}
    request.store.cluster_settings.save_rules(terms)
    activity.record(request, Act.RULES_CHANGED)
    return show_settings(request, None).prepend(Text("settings-saved"))


def set_identifiers_required(request: Request, callback: SetIdentifiersRequired) -> Screen:
    settings, is_required = request.store.cluster_settings, bool(callback.required)
    settings.save(replace(settings.get(), requires_identifiers=is_required))
    request.audit("settings changed", requires_identifiers=int(is_required))
    return show_settings(request, callback).prepend(Text("settings-saved"))


_route = partial(Route, permission=Permission.MANAGE)


def rules_facts(rules: ClusterRules) -> Facts:
    terms = rules.terms
    return Facts(
        {
            "label-rules_quorum": Text(f"rules-quorum-{terms.quorum}"),
            "label-rules_threshold": Text(f"rules-threshold-{terms.threshold}"),
            "label-rules_whole": Text(f"rules-whole-{terms.whole}"),
            "label-rules_notice_days": str(rules.notice_days),
            "label-rules_decision_class": Text(f"rules-decision-class-{terms.decision_class}"),
        }
    )


FEATURE = Feature(
    routes=(
        Route("settings", show_settings, Permission.READ),
        Route(ShowClusterSettings, show_settings, Permission.READ),
        _route(ChangeRules, start_changing_rules, has_side_effects=True),
        _route(SetIdentifiersRequired, set_identifiers_required, refresh=show_settings),
    ),
    forms=(
        FormRoute(
            RULES_FORM,
            Permission.MANAGE,
            submit_rules,
            show_settings,
            warning=rules_warning,
        ),
    ),
    menu=(
        MenuEntry(
            "cluster-settings",
            ShowClusterSettings(),
            Permission.READ,
            20,
            is_setting=True,
        ),
    ),
)
