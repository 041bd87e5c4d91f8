# The dossier and the annual report: bodies, meetings and decisions.

## The table of decisions by minutes

proceedings-held-both = Проведено заседаний — { $meetings }, заочных голосований — { $votes }.
proceedings-held-meetings = Проведено заседаний — { $count }.
proceedings-held-votes = Проведено заочных голосований — { $count }.
proceedings-without-quorum = На { $count } { $count ->
        [one] заседании
       *[other] заседаниях
    } не было кворума.
proceedings-decided = { $count ->
        [0] Решения не приняты
       *[other] Принято решений — { $count }
    }{ $repealed ->
        [0] {""}
       *[other] , из них позднее отменено — { $repealed }
    }.
proceedings-omitted-votes = Заочные голосования, по итогам которых решения не приняты, в таблице не показаны.
proceedings-unsigned = { $count ->
        [1] Не учтено одно заседание или заочное голосование, протокол которого ещё не подписан.
       *[other] Не учтены заседания и заочные голосования, протоколы которых ещё не подписаны: их { $count }.
    }
proceedings-column-clause = Пункт
proceedings-column-decision = Решение
proceedings-column-votes = За / против / воздержались
proceedings-in-absentia = { $body } (заочно)
proceedings-group = { $body }, протокол № { $number } от { $day }
proceedings-group-dated = { $body }, { $day }
proceedings-minutes-unsigned = протокол ещё не подписан
proceedings-no-quorum = Кворума не было, решения не приняты.
proceedings-no-decisions = Решения не приняты.
proceedings-no-voted-decisions = Решений, принятых голосованием, нет. Итоги обсуждения записаны в протоколе.
proceedings-repealed = Отменено ({ $source }).
proceedings-item = Вопрос: { $title }.
proceedings-dissents-minuted = { $count ->
        [1] В протокол внесено особое мнение.
       *[other] В протокол внесены особые мнения.
    }
proceedings-dissent = Заявлено особое мнение.
proceedings-election = выборы
proceedings-ranking = рейтинг
proceedings-choice = выбор варианта
