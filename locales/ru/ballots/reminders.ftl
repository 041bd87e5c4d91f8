# Ballot reminders.

ballot-reminder = <b>{ $name }: голоса ещё нет.</b>
ballot-reminders = { $count ->
        [one] <b>Вашего голоса ждёт { $count } голосование.</b>
        [few] <b>Вашего голоса ждут { $count } голосования.</b>
       *[other] <b>Вашего голоса ждут { $count } голосований.</b>
    }
    { $lines }
ballot-reminder-line = № { NUMBER($number, useGrouping: 0) } «{ $title }». { $until }

ballot-pending = Голосование № { $number }: { $title }
ballot-pending-button = Кто не проголосовал

ballot-at-risk = <b>Голосованию № { NUMBER($number, useGrouping: 0) } «{ $title }» не хватает голосов для кворума: { $missing }.</b> Оно закроется { $at }.
ballot-pending-now = <b>Ещё не проголосовали: { $count }</b>
    { $lines }
