"""The table in docs/benchmarks.md is generated from the report of a run."""

from __future__ import annotations

from tests.bench import results


def test_table_has_the_figures_of_the_report_and_keeps_the_rest(tmp_path, monkeypatch):
    document = tmp_path / "benchmarks.md"
    document.write_text(
        "# Benchmarks\n\n## The last run\n\nLong ago.\n\n"
        "| `start.again` | a restart | ≤ 9 s | met |\n| `gone` | old | none | 1 |\n\n## Method\n",
        encoding="utf-8",
    )
    monkeypatch.setattr(results, "DOCUMENT_PATH", document)
    monkeypatch.setattr(results, "REPORT_PATH", tmp_path / "bench.json")
    results.write_report(
        [
            results.value_at_most("start.again", 2.004, unit="s", goal=2),
            results.ratio_at_least("votes", ([600], [400]), against="echo", goal=1),
        ]
    )
    results.update_document()
    text = document.read_text(encoding="utf-8")
    assert text.endswith(
        "| `start.again` | a restart | ≤ 2 s | **not met:** 2 s |\n"
        "| `votes` | not described yet | ≥ 1 × | 600 a second, 1.50 × echo |\n\n## Method\n"
    )
    assert "Long ago" not in text
