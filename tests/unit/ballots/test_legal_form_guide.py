"""Completeness of the guide to legal forms and of its ballot preset."""

from __future__ import annotations

from dataclasses import fields

from bot.ballots.legal_form_guide.rules import Suitability, load_guide


def test_preset_lists_the_first_forms_of_the_guide_and_other():
    preset = load_guide().ballot_preset

    assert preset == (
        "association",
        "ano",
        "ooo",
        "nao",
        "fund",
        "hoz_partnership",
        "existing_org",
        "other",
    )
    assert tuple(form.id for form in load_guide().forms)[: len(preset) - 1] == preset[:-1]


def test_every_legal_form_is_described_in_both_languages():
    for form in load_guide().forms:
        for field in fields(form):
            translations = getattr(form, field.name)
            if field.name not in {"id", "fit", "laws"}:
                assert translations["ru"], (form.id, field.name)
                assert translations["en"], (form.id, field.name)
        assert all(law["ru"] and law["en"] for law in form.laws)


def test_unsuitable_forms_are_listed_with_a_reason():
    unsuitable = [form for form in load_guide().forms if form.fit is Suitability.NONE]

    assert {form.id for form in unsuitable} >= {"np", "pao", "simple_partnership"}
    assert all(form.fit_reason["ru"] for form in unsuitable)
