# Roadmap overview.

roadmap = <b>Roadmap</b>
roadmap-empty = <b>There is no roadmap yet.</b> The organisers create it from a template of 14 typical milestones or add milestones one at a time.
roadmap-goal = { $days ->
        [0] The official registration of the cluster is due today, { $day }.
        [one] { $days } day until the official registration of the cluster: { $day }.
       *[other] { $days } days until the official registration of the cluster: { $day }.
    }
roadmap-goal-late = { $days ->
        [one] The official registration of the cluster was due { $days } day ago: { $day }.
       *[other] The official registration of the cluster was due { $days } days ago: { $day }.
    }
roadmap-goal-reached = The official registration of the cluster was completed on { $day }.
roadmap-overdue-count = <b>Overdue: { $count }</b>
roadmap-today = <b>Due today</b>
    { $lines }
roadmap-soon = <b>In the next { $days } days</b>
    { $lines }
roadmap-later = Nothing is due in the next { $days } days. The next milestone:
    { $lines }
roadmap-all-done = There are no unfinished milestones.
roadmap-tab-overdue = Overdue: { $count }
roadmap-tab-phases = By phase
roadmap-tab-mine = My organisation
roadmap-new = New milestone
roadmap-template = From a template
roadmap-view-overdue = { $count ->
        [0] <b>Nothing is overdue.</b>
       *[other] <b>Overdue milestones: { $count }</b>
    }
roadmap-view-mine = { $count ->
        [0] <b>Your organisation is not responsible for any milestones.</b>
       *[other] <b>My organisation’s milestones: { $count }</b>
    }
roadmap-phases = <b>The roadmap by phase</b>
    { $lines }
roadmap-phase = <b>{ $phase }</b>: { $done } of { $total } done
roadmap-phase-line = { $phase }: { $done } of { $total } done

# Executive summary.

menu-briefing = Executive summary
briefing = <b>Executive summary, { $day }</b>
    { $lines }
briefing-file = Executive summary
briefing-voting = voting
briefing-observing = observers
briefing-count = Participants ({ $what }): { $count }
briefing-meeting = Next meeting: { $meeting }
briefing-decisions = <b>Latest decisions</b>
    { $lines }
briefing-decision = { $source }: { $text }
briefing-decided = { $title }. { $text }
briefing-entry = No. { NUMBER($number, useGrouping: 0) } of { $on }
briefing-entry-minuted = No. { NUMBER($number, useGrouping: 0) } of { $on } (minutes No. { NUMBER($minutes, useGrouping: 0) })
briefing-minuted = Minutes No. { NUMBER($minutes, useGrouping: 0) } of { $on }
briefing-phases = <b>Roadmap</b>
    { $lines }
briefing-phase = { $name }: { $done } of { $planned } done
briefing-overdue = <b>Overdue</b>
    { $lines }
briefing-actions = <b>Open action items</b>
    { $lines }
briefing-again = Refresh

table-roadmap = Roadmap
