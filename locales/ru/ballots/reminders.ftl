# Ballot reminders.

ballot-reminder = <b>{ $name }: голоса ещё нет.</b>
ballot-reminders = { $count ->
        [one] <b>Вашего голоса ждёт { $count } голосование.</b>
        [few] <b>Вашего голоса ждут { $count } голосования.</b>
       *[other] <b>Вашего голоса ждут { $count } голосований.</b>
    }
    { $lines }
ballot-reminder-line = № { NUMBER($number, useGrouping: 0) } «{ $title }». { $until }

ballot-silent = Голосование № { $number }: { $title }
ballot-silent-button = Кто не проголосовал
