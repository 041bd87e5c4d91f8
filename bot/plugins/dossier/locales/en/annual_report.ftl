# The annual report: its form, and the Word file. A year is passed as a text, so that it has no separator.

form-name-report_period = annual report
form-send-report_period = Make the report
annual-form-year = Year
annual-form-year-prompt = <b>Which year is the report about?</b> That year’s figures, decisions and milestones are filled in for you.
annual-form-results = Results of the year
annual-form-results-prompt = <b>Results of { $year }.</b> A paragraph or two to open the report: what was achieved, and what remains open.
annual-form-plans = Plans
annual-form-plans-prompt = <b>Plans for { $year }.</b> A few sentences. Unfinished and coming milestones are added for you.
annual-ready = The report is ready. It shows things as they stood at the end of the year.
annual-ready-unfinished = The year is not over yet, so the report is as of { $day }.
annual-not-compared = Not compared with the year before: { $names }. Too few answered for both years, or the totals would give away a confidential answer. Ask for the figures again, also for earlier years, so that the same participants, at least three, answer for each year.

## The paper

annual-name = Annual report for { $year }
annual-title = REPORT
    on the cluster’s work in { $year }
annual-as-of = as of { $day }
annual-empty = Nothing has been recorded about the cluster’s work in this year.
annual-has-annex = Annex: list of the decisions of { $year }.
annual-annex = Annex
    to the report for { $year }
annual-annex-title = Decisions of { $year }

annual-figures = The year in figures
annual-size = { $participants } { $participants ->
        [one] participant
       *[other] participants
    }{ $observers ->
        [0] {""}
        [one] {" "}and { $observers } observer
       *[other] {" "}and { $observers } observers
    }
annual-only-observers = { $count } { $count ->
        [one] observer
       *[other] observers
    } and no voting participants
annual-standing = On { $day } the cluster had { $size }.
annual-standing-by-minutes = According to the general assembly’s minutes of { $day }, the cluster had { $size }.
annual-links = There { $count ->
        [one] was { $count } confirmed link
       *[other] were { $count } confirmed links
    } between organisations, active or planned.
annual-participants = Participants
annual-observers = Observers
annual-confirmed-links = Confirmed links
annual-at-year-end = { $label } at year end
annual-tile-newcomers = New participants
annual-tile-left = { $count ->
        [0] no departures
        [one] { $count } departure
       *[other] { $count } departures
    }
annual-tile-decisions = Decisions adopted
annual-tile-minutes = in { $count } { $count ->
        [one] set
       *[other] sets
    } of minutes
annual-tile-projects = Projects begun
annual-tile-plan = The year’s plan
annual-tile-not-due = done; { $count } not yet due
annual-comparison = Comparison with the previous year
annual-column-indicator = Indicator
annual-column-change = Change
annual-percent = { $number }%
annual-coverage = for { $count } of { $total } participants
annual-comparison-unfinished = Membership is shown as of { $day } for { $year }, and at year end for the previous year.
annual-comparison-basis = The totals cover only participants that gave figures for both years.

annual-bodies = Work of the bodies
annual-bodies-table = Meetings and decisions of the year
annual-column-body = Body
annual-column-meetings = Meetings
annual-column-absentee = Absentee votes
annual-column-decisions = Decisions
annual-column-turnout = Average turnout

annual-chronicle = Events of the year
annual-move-named = { $sentence }: { $names }.
annual-move-counted = { $sentence }: { $count } in all.
annual-entered = { $count ->
        [1] Participant
       *[other] Participants
    } entered in the register
annual-admitted = { $count ->
        [1] Participant
       *[other] Participants
    } admitted
annual-observers-added = { $count ->
        [1] Observer
       *[other] Observers
    } entered in the register
annual-became-observers = { $count ->
        [1] A participant became an observer
       *[other] Participants became observers
    }
annual-left = { $count ->
        [1] A participant
       *[other] Participants
    } left the cluster
annual-merged = { $count ->
        [1] Participant merged with another
       *[other] Participants merged with others
    } in the register
annual-project-begun = Project begun: { $title }.
annual-projects-begun = Projects begun: { $count } in all.
annual-assembly = { $body }, { $day }: “{ $words }”
annual-repealed = (later repealed)

annual-plan = The plan and its delivery
annual-plan-table = Milestones of the road map in { $year }
annual-also-reached = Reached in { $year }, though due in another year
annual-column-milestone = Milestone
annual-column-due = Due
annual-column-done = Outcome
annual-done = done
annual-reported = reported as done
annual-not-done = not completed
annual-not-due = not yet due

annual-next = Plans for { $year }
annual-next-table = Unfinished milestones and those of { $year }
annual-no-new-date = not set
annual-column-phase = Phase
