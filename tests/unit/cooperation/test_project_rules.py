"""Rules of needs, project roles and the priority ballot."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from bot.cooperation.needs.rules import Need, with_needs, without_need
from bot.cooperation.projects import rules
from bot.cooperation.projects.rules import Project, ProjectRole, RoleState, Stage, Viewer
from bot.refusal import Refusal

PROJECT = Project(1, 1, "Lead", "Title", "Goal")
ROLE = ProjectRole(
    1, 1, "Title", 1, "Lead", 2, "Member", "Tests", RoleState.CONFIRMED, is_current=True
)
LEAD_ROLE = replace(ROLE, organisation_id=1)
VIEWERS = {
    "lead": Viewer((1,)),
    "member": Viewer((2,)),
    "other": Viewer((3,)),
    "organiser": Viewer((), manages_all=True),
}


@pytest.mark.parametrize(
    ("role", "see", "answer", "end", "make_lead"),
    [
        (ROLE, "lead member other organiser", "", "lead member organiser", "lead organiser"),
        (LEAD_ROLE, "lead member other organiser", "", "", ""),
        (
            replace(ROLE, state=RoleState.INVITED),
            "lead member organiser",
            "member",
            "lead organiser",
            "",
        ),
        (
            replace(ROLE, state=RoleState.REQUESTED),
            "lead member organiser",
            "lead organiser",
            "member",
            "",
        ),
        (
            replace(ROLE, state=RoleState.INVITED, is_current=False),
            "lead member organiser",
            "",
            "",
            "",
        ),
    ],
)
def test_who_may_act_on_a_role(role, see, answer, end, make_lead):
    checks = (Viewer.may_see, Viewer.may_answer, Viewer.may_end, Viewer.may_make_lead)
    allowed = [" ".join(n for n, viewer in VIEWERS.items() if may(viewer, role)) for may in checks]
    assert allowed == [see, answer, end, make_lead]


def test_the_organisation_is_asked_for_only_if_there_are_several():
    viewers = (Viewer(()), Viewer((4,)), Viewer((4, 5)), Viewer((4,), manages_all=True))
    assert [viewer.choose(str, "ask") for viewer in viewers] == [None, "4", "ask", "ask"]


def test_only_confirmed_roles_are_participants():
    project = replace(PROJECT, roles=(LEAD_ROLE, replace(ROLE, state=RoleState.INVITED)))
    assert project.participants == [LEAD_ROLE]
    assert project.has_active_lead
    assert not replace(PROJECT, roles=(ROLE,)).has_active_lead


def test_a_project_cannot_end_before_it_starts():
    day = date(2026, 3, 2)
    rules.check_period(day, day)
    rules.check_period(None, day)
    with pytest.raises(Refusal, match="project-ends-too-early"):
        rules.check_period(day, date(2026, 3, 1))


def test_the_ballot_takes_the_twenty_open_projects_with_most_participants():
    projects = [replace(PROJECT, id=number) for number in range(1, 22)]
    projects += [replace(PROJECT, id=22, roles=(ROLE,)), replace(PROJECT, id=0, stage=Stage.CLOSED)]
    selected, left_out = rules.select_for_ballot(projects)
    assert [project.id for project in selected] == [*range(1, 20), 22]
    assert [project.id for project in left_out] == [20, 21]
    with pytest.raises(Refusal, match="project-ballot-too-few"):
        rules.select_for_ballot(projects[-2:])


def test_option_titles_fit_and_differ():
    titles = {7: "a" * 70, 8: "A" * 80, 9: "b" * 60}
    options = rules.ballot_options([replace(PROJECT, id=n, title=t) for n, t in titles.items()])
    assert {option.key: option.title for option in options} == {
        "7": "a" * 54 + "… (#7)",
        "8": "A" * 54 + "… (#8)",
        "9": "b" * 60,
    }


def test_tied_projects_share_a_priority():
    assert rules.priorities_from_ranking((("5",), ("1", "9"), ("2",))) == {5: 1, 1: 2, 9: 2, 2: 4}


def test_needs_are_added_and_removed_line_by_line():
    assert with_needs(None, "Moulds") == "Moulds"
    assert with_needs("Moulds", "moulds\nTests\ntests") == "Moulds\nTests"
    assert without_need("Moulds\n Tests \ntests", Need("Tests", 1, "")) == "Moulds"
    with pytest.raises(Refusal, match="need-exists"):
        with_needs("Moulds", "MOULDS")
    with pytest.raises(Refusal, match="need-no-room"):
        with_needs("Moulds", "x" * 494)


def test_a_fingerprint_depends_on_the_text_and_its_card_or_project():
    need = Need("Tests", 1, "")
    of_project = replace(need, project_id=1)
    others = (replace(need, text="Moulds"), replace(need, owner_id=2), of_project)
    assert need.fingerprint not in {other.fingerprint for other in others}
    assert replace(of_project, owner_id=2, text="tests").fingerprint == of_project.fingerprint


def test_a_new_title_or_goal_redefines_a_project():
    project = Project(1, 1, "Lead", "Title", "Goal")

    assert rules.is_redefined(project, replace(project, goal="Other"))
    assert not rules.is_redefined(project, replace(project, budget="5"))


def test_namesakes_are_among_their_options_until_renamed():
    projects = [Project(id_, 1, "Lead", "Long title " * 10, "Goal") for id_ in (1, 2)]
    options = rules.ballot_options(projects)

    assert rules.is_among_options(projects[1], options)
    assert not rules.is_among_options(replace(projects[1], title="Other"), options)


def test_the_ending_says_who_acted():
    role = ProjectRole(
        1, 1, "Title", 1, "Lead", 2, "Member", "Role", RoleState.CONFIRMED, is_current=True
    )
    viewers = (Viewer((2,)), Viewer((1,)), Viewer((), manages_all=True))

    assert [viewer.ending_of(role) for viewer in viewers] == [
        "left",
        "removed",
        "removed-by-organiser",
    ]
    assert Viewer((1,)).ending_of(replace(role, state=RoleState.INVITED)) == "withdrawn"
