"""The layout of the dossier's summary in Word. Limited to a period, it is the cluster's report."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from bot.features.assembly.decisions.wording import decision_number, decision_text
from bot.features.assembly.minutes.files import IssuedMinutes
from bot.features.assembly.views import body_name
from bot.features.cooperation import connectedness
from bot.features.dossier import timeline
from bot.features.dossier.contents import Annex, Contents
from bot.features.dossier.models import ALL_TIME, ClusterProfile
from bot.features.people.models import OrganisationStatus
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


def profile_facts(profile: ClusterProfile) -> dict[str, Value]:
    """Return {locale key of the label: value}, with None for what is not stated."""
    return {
        "label-cluster_type": profile.cluster_type and Text(f"cluster-type-{profile.cluster_type}"),
        "label-cluster_specialisation": profile.specialisation,
        "label-specialised_organisation": profile.specialised_organisation,
        "label-registration_number": profile.registration_number,
    }


@dataclass(frozen=True)
class Summary:
    contents: Contents
    missing: Collection[Annex]
    """The annexes that the archive lacks a file of."""

    def render(self) -> bytes:
        """Return the DOCX file, without its empty sections. Blocks, and may raise RenderError."""
        contents = self.contents
        sections = {
            "general": [*self._general()],
            "participants": self._participants(),
            "bodies": [*self._bodies()],
            "roadmap": [*self._roadmap()],
            "links": [*self._links()],
            "projects": self._projects(),
            "meetings": self._meetings(),
            "decisions": self._decisions(),
            "annexes": [*self._annexes()],
        }
        title, time = contents.title
        blocks: list[Block] = [TitlePage(contents.cluster, title.upper(), (time,))]
        for number, name in enumerate(filter(sections.get, sections), 1):
            blocks += [heading(f"{number}. {self._t(name)}"), *sections[name]]
        language = contents.translate("doc-language")
        document = Document(
            tuple(blocks), contents.name, contents.cluster, language, contents.today
        )
        return render_process.render(document)

    def _t(self, name: str, /, **values: object) -> str:
        return self.contents.translate(f"dossier-{name}", **values)

    def _plain(self, *lines: Value) -> str:
        """Translate the values that are not empty, one on each line."""
        return "\n".join(self.contents.translate("as-is", text=line) for line in lines if line)

    def _facts(self, facts: Mapping[str, Value]) -> Block:
        """Return a table of the values that are not empty, by the locale keys of their labels."""
        translate = self.contents.translate
        rows = [(translate(key), self._plain(value)) for key, value in facts.items() if value]
        widths = {"dossier-column-fact": 45, "dossier-column-value": 55}
        return translated_table(widths, rows, translate)

    def _note(self, text: str) -> list[Block]:
        """Return a paragraph that follows a table."""
        return [paragraph(style=Style.GAP), paragraph(text)]

    def _table(self, widths: Mapping[str, int], rows: Iterable[Sequence[Value]]) -> list[Block]:
        """Return a table with numbered rows, or nothing; `widths` are by `dossier-column-<key>`."""
        columns = {"doc-column-number": 8} | {f"dossier-column-{k}": w for k, w in widths.items()}
        cells = [(str(number), *map(self._plain, row)) for number, row in enumerate(rows, 1)]
        return [translated_table(columns, cells, self.contents.translate)] if cells else []

    def _picture(self, chart: Chart[Value]) -> Picture:
        translated = chart.translate(self._plain)
        png = render_process.render(translated.as_wide() if chart.bars else translated)
        return Picture(png, translated.alt_text, is_landscape=bool(chart.bars))

    def _general(self) -> Iterator[Block]:
        contents = self.contents
        statuses = [each.status for each in contents.participants]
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
            yield from self._note(self._t("report-as-of", day=contents.today))

    def _participants(self) -> list[Block]:
        order, rows = list(OrganisationStatus), []
        by_name = sorted(self.contents.participants, key=lambda each: each.details.full_name)
        for each in sorted(by_name, key=lambda each: order.index(each.status)):
            details = each.details
            role = details.cluster_role and Text(f"cluster-role-{details.cluster_role}")
            status = self._t("status", status=str(each.status))
            rows.append(
                (
                    self._plain(details.full_name, details.address),
                    self._plain(details.inn, details.ogrn),
                    self._plain(status, role, details.specialisation),
                )
            )
        return self._table({"organisation": 40, "numbers": 25, "role": 29}, rows)

    def _bodies(self) -> Iterator[Block]:
        contents = self.contents
        elections = {decision.ballot_id: decision for decision in contents.decisions.values()}
        for body in contents.bodies:
            members = [
                each.name
                for each in contents.organisations.values()
                if each.is_participant and (body.is_assembly or each.id in body.member_ids)
            ]
            if body.cancel_reason or not members:
                continue
            name = Strong(self._plain(body_name(body)).removesuffix(".") + ". ")
            if body.is_assembly:
                yield paragraph(name, self._t("assembly-members"))
                continue
            election = elections.get(body.election_id or 0)
            text = self._t("elected", number=decision_number(election)) if election else ""
            yield paragraph(name, text or self._t("members"), keep_with_next=True)
            yield from self._table({"member": 94}, ([member] for member in members))

    def _roadmap(self) -> Iterator[Block]:
        milestones, today = self.contents.milestones, self.contents.today
        if not milestones:
            return
        done = sum(not each.is_open for each in milestones)
        yield paragraph(self._t("progress", done=done, total=len(milestones)), keep_with_next=True)
        rows = (
            (
                self._plain(each.text, each.result and self._t("result", result=each.result)),
                assignee_on_paper(each),
                self._plain(
                    each.due,
                    progress_on_paper(each, today),
                    None if each.done_on == each.due else each.done_on,
                ),
            )
            for each in milestones
        )
        yield from self._table({"milestone": 40, "owner": 29, "due": 25}, rows)
        yield from map(self._picture, timeline.draw_pages(milestones, today))

    def _links(self) -> Iterator[Block]:
        figures = self.contents.connectedness
        chart = connectedness.cluster_map(figures)
        if chart is None:
            return
        shares = connectedness.share_facts(figures).values
        industrial = {"connectedness-industrial": len(figures.industrial)}  # without its note
        yield self._facts({**connectedness.figures_facts(figures).values, **industrial, **shares})
        yield from self._note(self.contents.translate("connectedness-basis"))
        rows = (
            (
                link.supplier_name,
                link.customer_name,
                link.subject if link.is_active else self._t("planned", subject=link.subject),
            )
            for link in figures.links
        )
        yield from self._table({"supplier": 31, "customer": 31, "subject": 32}, rows)
        yield self._picture(chart)

    def _projects(self) -> list[Block]:
        rows = (
            (
                self._plain(each.title, self._t("goal", goal=each.goal)),
                self._plain(self._t("lead", name=each.lead_name), *each.participants.values()),
                self._plain(Text(f"project-stage-{each.stage}"), each.budget),
            )
            for each in self.contents.projects
        )
        return self._table({"project": 37, "participants": 38, "budget": 19}, rows)

    def _meetings(self) -> list[Block]:
        rows = [
            (
                each.content.day,
                self._name_meeting(each),
                self._t("turnout", count=each.content.voter_count, total=len(each.content.voters)),
                self._t("minutes", number=str(each.edition.number), annex=annex),
            )
            for annex, each in enumerate(self.contents.minutes, 1)
        ]
        table = self._table({"date": 25, "meeting": 33, "turnout": 15, "minutes": 21}, rows)
        has_gaps = table and self.contents.has_omitted_minutes
        return table + self._note(self._t("omitted-minutes")) if has_gaps else table

    def _name_meeting(self, minutes: IssuedMinutes) -> str:
        """Return its body and its title, unless the title begins with the body."""
        content = minutes.content
        body = self._plain(content.body or Text("body-assembly"))
        title = self._t("absentee-vote") if content.is_remote else content.title
        return title if title.startswith(body) else self._plain(body, title)

    def _decisions(self) -> list[Block]:
        contents, rows = self.contents, []
        bodies = {body.id: body_name(body) for body in contents.bodies}
        for each in contents.decisions.values():
            if each.decided_on in contents.period:
                repeal = contents.decisions.get(each.repealed_by_id or 0)
                mark = self._t("repealed", number=decision_number(repeal)) if repeal else None
                source = self._plain(decision_number(each), bodies[each.body_id])
                rows.append((source, self._plain(mark, decision_text(each))))
        widths = {"dossier-column-source": 35, "dossier-column-decision": 65}
        return [translated_table(widths, rows, contents.translate)] if rows else []

    def _annexes(self) -> Iterator[Block]:
        for annex in self.contents.annexes:
            title = f"{annex.title} {annex.remark}".strip()
            if annex in self.missing:
                title = self._t("sent-separately", title=title)
            yield paragraph(title.removesuffix(".") + ".", style=Style.ANNEXES)
