# The dossier: bodies, meetings and decisions.

## The chapter on bodies

bodies-chapter = Органы управления
bodies-lead = { $others ->
        [0] Единственный орган кластера — общее собрание участников.
        [1] В кластере действуют общее собрание участников и ещё один орган.
        [one] В кластере действуют общее собрание участников и ещё { $others } орган.
        [few] В кластере действуют общее собрание участников и ещё { $others } органа.
       *[many] В кластере действуют общее собрание участников и ещё { $others } органов.
    }
bodies-table = Органы кластера
bodies-column-body = Орган
bodies-column-members = Состав
bodies-all-participants = Все участники. Одна организация — один голос
bodies-observers = Наблюдатели участвуют без права голоса
bodies-elected = Состав избран: { $sources }
bodies-elected-by-assembly = Состав избран общим собранием: { $sources }
bodies-partly-elected = Избрано организаций — { $count } из { $total }: { $sources }. Остальные включены секретариатом
bodies-rules-of-all = Во всех органах { $rules }
bodies-rules = { $quorum ->
       *[gte_half] кворум — не менее половины организаций с правом голоса
        [gt_half] кворум — больше половины организаций с правом голоса
        [two_thirds] кворум — не менее двух третей организаций с правом голоса
        [none] кворум не требуется
    }; решение принимается { $threshold ->
       *[majority] большинством голосов
        [two_thirds] не менее чем двумя третями голосов
        [three_quarters] не менее чем тремя четвертями голосов
        [unanimous] голосами всех
    } { $base ->
       *[participating] участвующих
        [eligible] имеющих право голоса
    } и { $force ->
       *[advisory] носит рекомендательный характер
        [founding_preparatory] готовит учреждение организации, не заменяя решения её учредителей
        [statutory] становится окончательным после подписания протокола (орган действует по уставу)
    }.
bodies-dissolved = { $count ->
        [1] Распущен орган
       *[other] Распущены органы
    }: { $names }.

## The chapter on meetings, and the table of decisions by minutes

proceedings-chapter = Заседания и решения
proceedings-table = Решения по протоколам
proceedings-annexed = { $count ->
        [1] Протокол прилагается
       *[other] Протоколы прилагаются
    } ({ $annexes }).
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
proceedings-omitted-votes = Заочные голосования, по итогам которых решения не приняты, отдельно не приводятся.
proceedings-unregistered = Из ранних протоколов учтены только решения, принятые голосованием.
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
proceedings-earlier-force = Принято по прежним правилам: { $force ->
       *[advisory] носит рекомендательный характер
        [founding_preparatory] готовит учреждение организации, не заменяя решения её учредителей
        [statutory] орган действовал по уставу
    }.
proceedings-dissents-minuted = { $count ->
        [1] В протокол внесено особое мнение.
       *[other] В протокол внесены особые мнения.
    }
proceedings-dissent-entered = Заявлено особое мнение ({ $name }; внесено организаторами): { $text }
proceedings-dissent = Заявлено особое мнение ({ $name }): { $text }
proceedings-election = выборы
proceedings-ranking = рейтинг
proceedings-choice = выбор варианта
