# Ballot reminders.

ballot-reminder = <b>{ $name } has not voted yet.</b>
ballot-reminders = { $count ->
        [one] <b>{ $count } ballot is waiting for your vote.</b>
       *[other] <b>{ $count } ballots are waiting for your vote.</b>
    }
    { $lines }
ballot-reminder-line = No. { NUMBER($number, useGrouping: 0) } “{ $title }”. { $until }

ballot-pending = Ballot No. { $number }: { $title }
ballot-pending-button = Who has not voted

ballot-at-risk = <b>Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }” still lacks votes for a quorum: { $missing }.</b> It closes on { $at }.
ballot-pending-now = <b>Not voted yet: { $count }</b>
    { $lines }
