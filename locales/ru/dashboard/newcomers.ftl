# What an accepted applicant is told of meetings, ballots and polls.

newcomer-meeting = Ближайшее собрание
newcomer-item = { $marker } { $title }
    <i>{ $detail }</i>
newcomer-answer-by = Ответить { $deadline }
newcomer-ballots = { $count ->
        [1] Идёт голосование
       *[other] Идут голосования
    }
newcomer-not-on-roll = Список голосующих составлен при открытии, и вашей организации в нём нет. Вы можете следить за голосованием и увидите итог.
newcomer-on-roll = Ваша организация — в списке голосующих.
newcomer-missed-ballots = { $count ->
        [1] Одно голосование началось до вашего вступления: вы увидите его итог
       *[other] Несколько голосований начались до вашего вступления: вы увидите их итоги
    }, а голосовать будете со следующего.
newcomer-more-ballots = Ещё { $count } — в разделе «Голосования».
newcomer-polls = { $count ->
        [1] Идёт опрос
       *[other] Идут опросы
    }
