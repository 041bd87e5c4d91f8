# Ballot reminders.

ballot-reminder = <b>{ $name } has not voted yet.</b>
ballot-reminders = { $count ->
        [one] <b>{ $count } ballot is waiting for your vote.</b>
       *[other] <b>{ $count } ballots are waiting for your vote.</b>
    }
    { $lines }
ballot-reminder-line = No. { NUMBER($number, useGrouping: 0) } “{ $title }”. { $until }

ballot-silent = Ballot No. { $number }: { $title }
ballot-silent-button = Who has not voted
