# The dossier's title page, summary, participants, projects and signature.

## The title page and the end

cover-topic-participants = participants
cover-topic-bodies = governing bodies
cover-topic-decisions = decisions
cover-topic-connectedness = cooperation
cover-topic-projects = joint projects
cover-topic-roadmap = road map
cover-topics = { $first } and { $last }
dossier-signing-date = Date: ____________________
dossier-preparer = Prepared by: { $contacts }

## The summary

summary-no-participants = No participants of the cluster have been recorded yet.
summary-participants = Participants
summary-with-vote = with a vote
summary-observers = Observers
summary-without-vote = without a vote
summary-industrial = { $count } industrial
summary-in-year = { $year }, { $coverage }
summary-links = Active links
summary-between-participants = between participants
summary-with-contract = { $count } with a contract
summary-projects = Joint projects
summary-closed-projects = { $count } closed
summary-roadmap = Road map
summary-part = { $count } of { $total }
summary-done = { $total ->
    [one] milestone
   *[other] milestones
} reached
summary-planned = { $count ->
    [one] milestone
   *[other] milestones
} planned

summary-formalisation = Progress of formalisation
summary-bodies = Governing bodies
summary-body-names = { $names }{ $others ->
    [0] {""}
   *[other] {" "}and { $others } more
} (section { $chapter })
summary-ogrn = State registration number (OGRN): { $number }
summary-registration-number = Registration number: { $number }
summary-form-chosen = Legal form chosen: { $form } ({ $source })
summary-form-named = Legal form: { $form }
summary-without-ballot = { $source }, without a vote
summary-form-voting = The legal form is being chosen: voting is open until { $day }
summary-form-put-to-vote = The choice of legal form has been put to the vote
summary-form-planned = The choice of legal form { $tense ->
    [past] was
   *[present] is
} planned for { $day }
summary-registration-planned = Registration { $tense ->
    [past] was
   *[present] is
} planned for { $day }
summary-registered = The organisation has been registered
summary-contracts = Contracts within the cluster
summary-contracts-stated = Stated for { $count } of { $total } industrial { $total ->
    [one] participant
   *[other] participants
} (section { $chapter })
summary-yes-count = { $count } of { $total } { $total ->
    [one] participant
   *[other] participants
}{ $unknown ->
    [0] {""}
   *[other] {" "}(known for { $known })
}
summary-next = Next milestone
summary-final = Final milestone
summary-priority-projects = Priority projects
summary-proposals = Proposals

## The register's own columns

dossier-total = Total
dossier-total-yes = { $count } “yes”
dossier-total-covers = for { $count } { $count ->
    [one] participant
   *[other] participants
}
dossier-column-in-year = { $label } in { $year }
dossier-sum-sentence = { $label }: { $amount } in total { $coverage }.
dossier-answers-sentence = { $label }: “yes” in { $count } of { $known } answers.
dossier-column-of-plans = { $label } (planned)

## Participants

participants-chapter = Participants
participants-lead = The cluster has { $count } voting { $count ->
    [one] participant
   *[other] participants
}{ $industrial ->
    [0] {""}
    [one] , of which { $industrial } is industrial (manufacturing, supply, or engineering and testing)
   *[other] , of which { $industrial } are industrial (manufacturers, suppliers, engineering and testing)
}.
participants-no-voters = The cluster has no voting participants yet.
participants-observer-count = There { $count ->
    [one] is { $count } observer
   *[other] are { $count } observers
}.
participants-observers = Observers (without a vote):
participants-table = Participants of the cluster
participants-table-by-role = Participants by their role in the cluster
participants-table-further = Further details of the participants
participants-table-totals = Totals for the participants
participants-column-name = Name
participants-column-name-and-specialisation = Name and specialisation
participants-column-inn = Tax and reg. nos. (INN, OGRN)
participants-column-identifiers = Tax and registration nos.
participants-column-figure = Indicator
participants-dash = A dash means “not known”.
participants-dash-or-withheld = A dash means that the value is not known, or may not be shown by organisation.
participants-total-includes-withheld = The total includes values that are not shown by organisation.
participants-only-known = Only the participants with a value are listed.
participants-register = The register of participants has further details ({ $annex }).
participants-without-role = Other participants

## Projects

projects-chapter = Joint projects
projects-lead = The cluster has { $count } joint { $count ->
    [one] project
   *[other] projects
}{ $closed ->
    [0] {""}
    [one] , of which { $closed } is closed
   *[other] , of which { $closed } are closed
}.
projects-lead-ideas = { $count ->
    [1] One is
   *[other] Of these, { $count } are
} at the idea stage.
projects-lead-members = Project work involves { $count } of { $total } { $total ->
    [one] participant
   *[other] participants
}.
projects-lead-all-members = Project work involves every voting participant.
projects-lead-passports = { $count ->
    [1] The project’s passport names
   *[other] The project passports name
} the organisations involved ({ $annexes }).
projects-column-project = Project
projects-column-stage = Stage
projects-column-stage-and-dates = Stage and dates
projects-column-budget = Budget
projects-former-lead = { $name } (has left the cluster)
projects-members = Lead: { $lead }{ $count ->
    [0] {""}
    [one] ; { $count } partner
   *[other] ; { $count } partners
}
projects-goal = Goal: { $goal }
projects-result = Expected result: { $result }
projects-needs = Needed: { $needs }
projects-months = { $first }–{ $last }
projects-from = from { $first }
projects-until = until { $last }
