"""The layout of the dossier's summary in Word. Limited to a period, it is the cluster's report."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass

from bot.features.assembly.decisions.wording import decision_source, decision_text
from bot.features.assembly.minutes.files import IssuedMinutes
from bot.features.assembly.views import body_name
from bot.features.cooperation import connectedness
from bot.features.cooperation.labels import STAGE_LABELS
from bot.features.dossier import timeline
from bot.features.dossier.contents import Annex, Contents
from bot.features.dossier.models import ALL_TIME, ClusterProfile, ClusterType
from bot.features.people.labels import CLUSTER_ROLE_LABELS
from bot.features.people.models import Organisation, OrganisationStatus
from bot.features.roadmap.views import assignee_on_paper, progress_on_paper
from bot.framework.screen import Text, Value
from bot.lib.chart import Chart
from bot.lib.reports import render_process
from bot.lib.reports.docx_model import (
    Block,
    Document,
    Picture,
    Strong,
    Style,
    TitlePage,
    heading,
    paragraph,
)
from bot.lib.reports.layout import translated_table

_CLUSTER_TYPE_LABELS = {
    ClusterType.INDUSTRIAL: Text("cluster-type-industrial"),
    ClusterType.INNOVATIVE: Text("cluster-type-innovative"),
    ClusterType.REGIONAL: Text("cluster-type-regional"),
}

# The columns of each table: the locale key of the heading -> the relative width.
_NUMBER_COLUMN = {"doc-column-number": 8}
_FACT_COLUMNS = {"dossier-column-fact": 45, "dossier-column-value": 55}
_PARTICIPANT_COLUMNS = {
    "dossier-column-organisation": 40,
    "dossier-column-numbers": 25,
    "dossier-column-role": 29,
}
_MEMBER_COLUMNS = {"dossier-column-member": 94}
_MILESTONE_COLUMNS = {
    "dossier-column-milestone": 40,
    "dossier-column-owner": 29,
    "dossier-column-due": 25,
}
_LINK_COLUMNS = {
    "dossier-column-supplier": 31,
    "dossier-column-customer": 31,
    "dossier-column-subject": 32,
}
_PROJECT_COLUMNS = {
    "dossier-column-project": 37,
    "dossier-column-participants": 38,
    "dossier-column-budget": 19,
}
_MEETING_COLUMNS = {
    "dossier-column-date": 25,
    "dossier-column-meeting": 33,
    "dossier-column-turnout": 15,
    "dossier-column-minutes": 21,
}
_DECISION_COLUMNS = {"dossier-column-source": 35, "dossier-column-decision": 65}


def profile_facts(profile: ClusterProfile) -> dict[str, Value]:
    """Return {locale key of the label: value}, with None for what is not stated."""
    cluster_type = _CLUSTER_TYPE_LABELS[profile.cluster_type] if profile.cluster_type else None
    return {
        "label-cluster_type": cluster_type,
        "label-cluster_specialisation": profile.specialisation,
        "label-specialised_organisation": profile.specialised_organisation,
        "label-registration_number": profile.registration_number,
    }


def _status_then_name(organisation: Organisation) -> tuple[int, str]:
    return list(OrganisationStatus).index(organisation.status), organisation.details.full_name


@dataclass(frozen=True)
class Summary:
    """The summary of one dossier or report. Each of its sections has a method."""

    contents: Contents
    missing: Collection[Annex]
    """The annexes that the archive lacks a file of."""

    def render(self) -> bytes:
        """Return the DOCX file, without its empty sections. Blocks, and may raise RenderError."""
        contents = self.contents
        sections = {
            "dossier-general": list(self._general()),
            "dossier-participants": self._participants(),
            "dossier-bodies": list(self._bodies()),
            "dossier-roadmap": list(self._roadmap()),
            "dossier-links": list(self._links()),
            "dossier-projects": self._projects(),
            "dossier-meetings": self._meetings(),
            "dossier-decisions": self._decisions(),
            "dossier-annexes": list(self._annexes()),
        }
        title, time = contents.title
        blocks: list[Block] = [TitlePage(contents.cluster, title.upper(), (time,))]
        filled_keys = [key for key, section in sections.items() if section]
        for number, key in enumerate(filled_keys, 1):
            blocks.append(heading(f"{number}. {self._translate(key)}"))
            blocks += sections[key]
        language = self._translate("doc-language")
        document = Document(
            tuple(blocks), contents.name, contents.cluster, language, contents.today
        )
        return render_process.render(document)

    def _translate(self, key: str, /, **values: object) -> str:
        return self.contents.translate(key, **values)

    def _plain(self, *lines: Value) -> str:
        """Translate the values that are not empty, one on each line."""
        return "\n".join(self.contents.translate("as-is", text=line) for line in lines if line)

    def _facts(self, facts: Mapping[str, Value]) -> Block:
        """Return a table of the values that are not empty, by the locale keys of their labels."""
        rows = []
        for key, value in facts.items():
            if value:
                rows.append((self._translate(key), self._plain(value)))
        return translated_table(_FACT_COLUMNS, rows, self.contents.translate)

    def _note(self, text: str) -> list[Block]:
        """Return a paragraph that follows a table."""
        return [paragraph(style=Style.GAP), paragraph(text)]

    def _table(self, columns: Mapping[str, int], rows: Sequence[Sequence[Value]]) -> list[Block]:
        """Return a table with numbered rows, or nothing if there are no rows."""
        if not rows:
            return []
        numbered_rows = []
        for number, row in enumerate(rows, 1):
            cells = [self._plain(value) for value in row]
            numbered_rows.append((str(number), *cells))
        return [
            translated_table({**_NUMBER_COLUMN, **columns}, numbered_rows, self.contents.translate)
        ]

    def _picture(self, chart: Chart[Value]) -> Picture:
        is_landscape = bool(chart.bars)
        translated = chart.translate(self._plain)
        laid_out = translated.as_wide() if is_landscape else translated
        return Picture(
            render_process.render(laid_out), translated.alt_text, is_landscape=is_landscape
        )

    def _general(self) -> Iterator[Block]:
        contents = self.contents
        statuses = [participant.status for participant in contents.participants]
        yield self._facts(
            {
                "dossier-name": contents.cluster,
                **profile_facts(contents.profile),
                "dossier-voter-count": statuses.count(OrganisationStatus.VOTES),
                "dossier-observer-count": statuses.count(OrganisationStatus.OBSERVES),
                "dossier-former-count": statuses.count(OrganisationStatus.FORMER),
            }
        )
        if contents.period != ALL_TIME:
            yield from self._note(self._translate("dossier-report-as-of", day=contents.today))

    def _participants(self) -> list[Block]:
        rows = []
        for participant in sorted(self.contents.participants, key=_status_then_name):
            details = participant.details
            status = self._translate("dossier-status", status=str(participant.status))
            role = CLUSTER_ROLE_LABELS[details.cluster_role] if details.cluster_role else None
            row = (
                self._plain(details.full_name, details.address),
                self._plain(details.inn, details.ogrn),
                self._plain(status, role, details.specialisation),
            )
            rows.append(row)
        return self._table(_PARTICIPANT_COLUMNS, rows)

    def _bodies(self) -> Iterator[Block]:
        contents = self.contents
        decisions_by_ballot = {
            decision.ballot.id: decision
            for decision in contents.decisions.values()
            if decision.ballot
        }
        for body in contents.bodies:
            member_rows = []
            for organisation in contents.organisations.values():
                is_member = body.is_assembly or organisation.id in body.member_ids
                if is_member and organisation.is_participant:
                    member_rows.append([organisation.name])
            if body.cancel_reason or not member_rows:
                continue
            name = Strong(self._plain(body_name(body)).removesuffix(".") + ". ")
            if body.is_assembly:
                yield paragraph(name, self._translate("dossier-assembly-members"))
                continue
            ballot_ids = {body.election_ids.get(member_id, 0) for member_id in body.member_ids}
            if ballot_ids <= decisions_by_ballot.keys():  # every member was elected
                elections = [decisions_by_ballot[ballot_id] for ballot_id in sorted(ballot_ids)]
                sources = [self._plain(decision_source(election)) for election in elections]
                introduction = self._translate("dossier-elected", source="; ".join(sources))
            else:
                introduction = self._translate("dossier-members")
            yield paragraph(name, introduction, keep_with_next=True)
            yield from self._table(_MEMBER_COLUMNS, member_rows)

    def _roadmap(self) -> Iterator[Block]:
        milestones = self.contents.milestones
        today = self.contents.today
        if not milestones:
            return
        done_count = sum(not milestone.is_open for milestone in milestones)
        progress = self._translate("dossier-progress", done=done_count, total=len(milestones))
        yield paragraph(progress, keep_with_next=True)

        rows = []
        for milestone in milestones:
            description = [milestone.text]
            if milestone.result:
                description.append(self._translate("dossier-result", result=milestone.result))
            timing: list[Value] = [milestone.due, progress_on_paper(milestone.stage(today))]
            if milestone.done_on != milestone.due:
                timing.append(milestone.done_on)
            rows.append(
                (self._plain(*description), assignee_on_paper(milestone), self._plain(*timing))
            )
        yield from self._table(_MILESTONE_COLUMNS, rows)
        for chart in timeline.draw_pages(milestones, today):
            yield self._picture(chart)

    def _links(self) -> Iterator[Block]:
        figures = self.contents.connectedness
        chart = connectedness.cluster_map(figures)
        if chart is None:
            return
        facts = connectedness.list_figures(figures)
        # On paper this is the bare number, without the note on those whose role is unknown.
        facts["connectedness-industrial"] = len(figures.industrial)
        facts.update(connectedness.list_shares(figures))
        yield self._facts(facts)
        yield from self._note(self._translate("connectedness-basis"))

        rows = []
        for link in figures.links:
            subject = link.subject
            if not link.is_active:
                subject = self._translate("dossier-planned", subject=link.subject)
            rows.append((link.supplier_name, link.customer_name, subject))
        yield from self._table(_LINK_COLUMNS, rows)
        yield self._picture(chart)

    def _projects(self) -> list[Block]:
        rows = []
        for project in self.contents.projects:
            goal = self._translate("dossier-goal", goal=project.goal)
            lead = self._translate("dossier-lead", name=project.lead_name)
            row = (
                self._plain(project.title, goal),
                self._plain(lead, *project.participants.values()),
                self._plain(STAGE_LABELS[project.stage], project.budget),
            )
            rows.append(row)
        return self._table(_PROJECT_COLUMNS, rows)

    def _meetings(self) -> list[Block]:
        rows = []
        for annex_number, minutes in enumerate(self.contents.minutes, 1):
            content = minutes.content
            turnout = self._translate(
                "dossier-turnout", count=content.voter_count, total=len(content.voters)
            )
            source = self._translate(
                "dossier-minutes", number=str(minutes.edition.number), annex=annex_number
            )
            rows.append((content.day, self._name_meeting(minutes), turnout, source))
        blocks = self._table(_MEETING_COLUMNS, rows)
        if rows and self.contents.has_omitted_minutes:
            blocks += self._note(self._translate("dossier-omitted-minutes"))
        return blocks

    def _name_meeting(self, minutes: IssuedMinutes) -> str:
        """Return its body and its title, unless the title begins with the body."""
        content = minutes.content
        body = self._plain(content.body or Text("body-assembly"))
        title = self._translate("dossier-absentee-vote") if content.is_remote else content.title
        if title.startswith(body):
            return title
        return self._plain(body, title)

    def _decisions(self) -> list[Block]:
        contents = self.contents
        rows = []
        for decision in contents.decisions.values():
            if decision.decided_on not in contents.period:
                continue
            repeal_note = None
            if decision.repealed_by_id in contents.decisions:
                repeal = contents.decisions[decision.repealed_by_id]
                repeal_note = self._translate("dossier-repealed", source=decision_source(repeal))
            source = self._plain(decision_source(decision))
            rows.append((source, self._plain(repeal_note, decision_text(decision))))
        if not rows:
            return []
        return [translated_table(_DECISION_COLUMNS, rows, contents.translate)]

    def _annexes(self) -> Iterator[Block]:
        for annex in self.contents.annexes:
            title = f"{annex.title} {annex.remark}".strip()
            if annex in self.missing:
                title = self._translate("dossier-sent-separately", title=title)
            yield paragraph(title.removesuffix(".") + ".", style=Style.ANNEXES)
