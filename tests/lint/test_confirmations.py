"""The house keeps these by itself: what cannot be undone is asked first, and answers stay put."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from importlib import import_module

from bot.registry import FEATURES
from bot.ui.callbacks import Callback
from tests.lint.test_codebase import WINGS, name_of, parsed, sources
from tests.support.paths import ROOT

CANNOT_BE_UNDONE = {
    "aw": "withdraw an application",
    "cm": "put a corrected text in the place of an announcement",
    "fx": "throw a draft away",
    "fz": "delete a draft",
    "gv": "hand the vote over",
    "is": "send an urgent announcement",
    "je": "erase a contact",
    "kd": "throw a prepared ballot away",
    "kt": "extend a ballot, which is possible once",
    "kx": "close a ballot",
    "mj": "approve minutes",
    "nb": "throw an unsent announcement away",
    "nx": "withdraw an announcement",
    "od": "leave the organisers",
    "pe": "erase one's data",
    "uc": "close a meeting",
    "wx": "stop a campaign",
    "xl": "take one's organisation out of the cluster",
}
"""Buttons of acts that nothing takes back, by the tags of their presses."""


FORMS_THAT_WEIGH = {
    "inquiry_by_letter": "answer for the organisers, which anybody may have written in a letter",
    "mandate_end": "end somebody's mandate",
    "meeting_cancel": "cancel a meeting",
    "milestone_cancel": "cancel a milestone",
    "minutes_correction": "tell everybody what is wrong in approved minutes",
    "refusal_reason": "refuse an application",
    "told_resolution": "tell everybody that a decision reads otherwise",
    "suspension": "suspend an organisation",
}
"""Forms of one answer that must not act on that answer alone, by their names."""


def resolve(node: ast.expr, module: object) -> object:
    """Return the object that a dotted name refers to in a module, or None."""
    if isinstance(node, ast.Attribute):
        return getattr(resolve(node.value, module), node.attr, None)
    return getattr(module, node.id, None) if isinstance(node, ast.Name) else None


def makers_of_buttons() -> Iterator[tuple[str, str]]:
    """Every function of a view with the tag of each press that it puts on a button."""
    for path in sources("bot"):
        if path.name != "views.py":
            continue
        module = import_module(".".join(path.relative_to(ROOT).with_suffix("").parts))
        for maker in parsed(path).body:
            for node in ast.walk(maker) if isinstance(maker, ast.FunctionDef) else ():
                press = resolve(node.func, module) if isinstance(node, ast.Call) else None
                if isinstance(press, type) and issubclass(press, Callback):
                    yield press.TAG, maker.name


def test_what_cannot_be_undone_is_asked_first():
    makers = {(tag, maker) for tag, maker in makers_of_buttons() if tag in CANNOT_BE_UNDONE}
    assert {tag for tag, _ in makers} == CANNOT_BE_UNDONE.keys()
    assert {(tag, maker) for tag, maker in makers if not maker.startswith("sure")} == set()


def test_a_form_that_cannot_be_undone_says_what_will_happen():
    forms = [route for feature in FEATURES for route in feature.forms]
    assert [
        route.form.name for route in forms if route.form.is_irreversible and not route.warning
    ] == []


def test_one_careless_answer_does_nothing_that_weighs():
    forms = [route.form for feature in FEATURES for route in feature.forms]
    assert {form.name for form in forms if form.is_irreversible} == FORMS_THAT_WEIGH.keys()


def test_where_an_answer_comes_is_no_matter_of_a_feature():
    said = [path for wing in WINGS for path in sources(f"bot/{wing}")]
    assert [name_of(path) for path in said if "send_as_new=True" in path.read_text("utf-8")] == []
