# The text of minutes and extracts. $number is "draft" before the issue.

minutes-doc-title = { $number ->
        [draft] ПРОЕКТ ПРОТОКОЛА
       *[other] ПРОТОКОЛ
    }
minutes-doc-extract = ВЫПИСКА ИЗ ПРОТОКОЛА
minutes-doc-of-absentee-vote = заочного голосования
minutes-doc-number = { $number ->
        [draft] № ___
       *[other] № { $number }
    }
minutes-doc-draft = Проект, не для подписания
minutes-doc-from-stored-text = Сохранённый текст протокола. Оформление и типовые формулировки могут отличаться от первоначального файла.
minutes-doc-edition = Редакция { $edition } от { $day }
minutes-doc-assembly = Общее собрание участников
minutes-doc-when = Время
minutes-doc-where = Место
minutes-hours = { $first }–{ $last }
minutes-hours-began = начало в { $time }
minutes-hours-ended = окончание — { $time }
minutes-day-and-time = { $day }, { $time }
minutes-period = с { $first }, по { $last }
minutes-doc-online = дистанционно
minutes-doc-period = Приём голосов
minutes-doc-way = Способ голосования
minutes-doc-way-value = { $way ->
        [secret] тайное
        [both] открытое поимённое и тайное
       *[open] открытое поимённое
    }, в электронной форме (система Veche)
minutes-doc-notice = Извещение
minutes-doc-notice-sent = направлено { $at }
minutes-doc-notice-moved = о переносе — { $at }
minutes-doc-notice-place = об изменении места — { $at }
minutes-doc-recorded-afterwards = через систему Veche не направлялось: собрание внесено после его проведения
minutes-doc-counted-from-bot = { $names }, по данным системы Veche
minutes-doc-counted-by-system = автоматически, системой Veche
minutes-doc-secretary-and-counter = Секретарь, подсчёт голосов
minutes-doc-quorum-needed = Для кворума требуется не менее { $count }.
minutes-doc-legal-form-item = Об организационно-правовой форме специализированной организации кластера
minutes-doc-election-item = О выборах в { $body }
minutes-doc-by-election-item = О довыборах в { $body }
minutes-doc-chair = Председатель
minutes-doc-secretary = Секретарь
minutes-doc-signer = От участников
minutes-doc-post = { $position } { $name }
minutes-doc-counters = Подсчёт голосов
minutes-doc-turnout = Присутствовали представители { $count } из { $eligible } { $eligible ->
        [one] организации
       *[other] организаций
    } с правом голоса{ $online ->
        [0] {""}
       *[other] , из них дистанционно — { $online }
    }{ $appendices ->
        [0] {""}
        [1] {" "}(приложение)
       *[other] {" "}(приложение № 1)
    }.
minutes-doc-turnout-remote = В голосовании { $count ->
        [one] приняла
       *[other] приняли
    } участие { $count } из { $eligible } { $eligible ->
        [one] организации
       *[other] организаций
    } с правом голоса{ $appendices ->
        [0] {""}
        [1] {" "}(приложение)
       *[other] {" "}(приложение № 1)
    }.
minutes-doc-turnout-withheld = В голосовании приняло участие меньше организаций, чем требуется для кворума.
minutes-doc-quorum = { $count ->
        [0] Кворум имеется.
        [1] Кворум имеется по всем вопросам, кроме вопроса № { $numbers }.
       *[other] Кворум имеется по всем вопросам, кроме вопросов № { $numbers }.
    }
minutes-doc-no-quorum = Кворум отсутствует.
minutes-doc-quorum-in-part = Кворум имелся, кроме времени, когда отсутствовали: { $names }.
minutes-doc-newcomers = Получили право голоса в ходе собрания и учтены только в последующих решениях: { $names }. До этого были представлены { $count } из { $of }, кворум { $quorate ->
        [1] имелся
       *[0] отсутствовал
    }.
minutes-doc-without-vote = Без права голоса присутствовали: { $names }.
minutes-doc-agenda = ПОВЕСТКА ДНЯ
minutes-doc-question = По вопросу { $number }
minutes-doc-item = По вопросу { $number }
minutes-doc-late = { $title } (включён или изменён после извещения)

minutes-doc-not-considered = Вопрос не рассматривался.
minutes-doc-heard = СЛУШАЛИ:
minutes-doc-speaker = Докладчик — { $name }.
minutes-doc-spoke = ВЫСТУПИЛИ:
minutes-doc-remarks = ОТМЕЧЕНО:
minutes-doc-decided = РЕШИЛИ:
minutes-doc-agreed = РЕШИЛИ (без голосования):
minutes-doc-assigned = ПОРУЧИЛИ:
minutes-doc-understanding = Присутствовавшие договорились:
minutes-doc-understanding-note = Кворум отсутствовал, поэтому эта договорённость не является решением.
minutes-doc-voted = ГОЛОСОВАЛИ
minutes-doc-voted-cancelled = ГОЛОСОВАЛИ (голосование отменено)
minutes-doc-openly = открыто
minutes-doc-in-secret = тайно
minutes-doc-by-totals = { $procedure ->
        [paper] тайно, бюллетенями
       *[open] открыто, поднятием рук
    }
minutes-doc-on-question = по вопросу: «{ $question }»
minutes-doc-on-motion = по предложению «{ $question }»
minutes-doc-earlier-round = Итоги { $round ->
        [2] первого
       *[other] предыдущего
    } тура — в протоколе № { $number } от { $day }.
minutes-doc-earlier-round-day = { $round ->
        [2] Первый
       *[other] Предыдущий
    } тур завершился { $day }.
minutes-doc-seats = Мест — { $seats }, вариантов — { $options }{ $cast ->
        [0] .
       *[other] , голосовавших — { $cast }.
    }
minutes-doc-seats-election = Мест — { $seats }, кандидатов — { $options }{ $cast ->
        [0] .
       *[other] , голосовавших — { $cast }.
    }
minutes-doc-papers = Выдано бюллетеней — { $issued }, недействительных — { $invalid }.
minutes-doc-column-option = Вариант
minutes-doc-column-candidate = Кандидат
minutes-doc-column-votes = Голосов
minutes-doc-column-first-preferences = Первых предпочтений
minutes-doc-column-place = Место
minutes-doc-column-chosen = Выбран
minutes-doc-column-elected = Избрание
minutes-doc-column-day = Дата
minutes-doc-column-note = Примечание
minutes-doc-choice-for = За
minutes-doc-choice-against = Против
minutes-doc-choice-abstain = Воздержались
minutes-doc-choice-against_all = Против всех
minutes-doc-none-each = по 0
minutes-doc-yes = да
minutes-doc-no = нет
minutes-doc-to-next-round = следующий тур
minutes-doc-needed = Для принятия решения { $threshold ->
        [two_thirds] требуется не менее двух третей голосов
        [three_quarters] требуется не менее трёх четвертей голосов
        [unanimous] требуется единогласие
       *[majority] требуется более половины голосов
    } { $base ->
        [eligible] всех организаций с правом голоса
       *[participating] участвовавших
    }, то есть не менее { $count }.
minutes-doc-needed-to-elect = Для избрания требуется не менее { $count } { $count ->
        [one] голоса
       *[other] голосов
    }.
minutes-doc-by-most-votes = Решение принимается по наибольшему числу голосов; требуется не менее { $count }.
minutes-doc-by-schulze = Места определены по методу Шульце, попарным сравнением вариантов.
minutes-doc-seats-left = { $count ->
        [0] Заполнены все места.
       *[other] Незаполненных мест — { $count }.
    }
minutes-doc-tie-for-seats = Поровну голосов получили: { $options }. Незаполненных мест — { $count }.
minutes-doc-second-round = { $is_election ->
        [True] Ни один кандидат не получил необходимого числа голосов. Во второй тур выходят кандидаты: { $options }.
       *[False] Ни один вариант не получил необходимого числа голосов. Во второй тур выходят варианты: { $options }.
    }
minutes-doc-no-majority = { $is_election ->
        [True] Ни один кандидат не получил необходимого числа голосов. Решение не принято.
       *[False] Ни один вариант не получил необходимого числа голосов. Решение не принято.
    }
minutes-doc-against-all = { $is_election ->
        [True] Большинство голосов подано против всех кандидатов. Решение не принято.
       *[False] Большинство голосов подано против всех вариантов. Решение не принято.
    }
minutes-doc-tie = Голоса разделились поровну. Решение не принято.
minutes-doc-vote-no-quorum = Кворум отсутствует. Голосование не состоялось.
minutes-doc-founding-note = { $subject ->
        [it] Оно
       *[named] Выбор организационно-правовой формы
    } не заменяет решения об учреждении юридического лица, которое учредители принимают отдельно и единогласно (статья 50.1 Гражданского кодекса Российской Федерации).
minutes-doc-vote-turnout = Участвовали — { $count }, для кворума требуется не менее { $quorum }.
minutes-doc-withheld = Голоса не оглашаются.
minutes-doc-assignment = { $text }. Ответственный — { $assignee }, срок — { $due }.
minutes-doc-everybody = каждый участник
minutes-doc-no-decision = Решение по вопросу не принималось.
minutes-doc-correction = Редакционная поправка: { $text }.
minutes-doc-as-voted = Примечание: исправлена опечатка; при голосовании было записано «{ $text }».
minutes-doc-left-out = К голосованию по этому вопросу не допускались: { $names }. Основание: { $reason }.
minutes-doc-away = Из участников заседания во время этого голосования отсутствовали: { $names }.
minutes-doc-away-typed = Из участников заседания при принятии этого решения отсутствовали: { $names }.
minutes-doc-dissent = Особое мнение
minutes-doc-dissent-text = ({ $name }): «{ $text }».

minutes-doc-force-advisory = { $count ->
        [1] Решение носит
       *[other] Решения носят
    } рекомендательный характер.
minutes-doc-force-founding_preparatory = Решения об учреждении оформляются отдельно и подписываются всеми учредителями.
minutes-doc-appendices = { $count ->
        [one] Приложение
       *[other] Приложения
    }: { $names }.
minutes-doc-copy-signed = Подписано в системе Veche
minutes-doc-copy-signature = { $name }
    { $at }
    Контрольный код исходного файла редакции { $edition }: { $code }.
    Отметка не является квалифицированной электронной подписью.
minutes-doc-signed = Протокол подписан в системе Veche { $day }: { $name }.
minutes-doc-signed-on-paper = Протокол подписан на бумаге; скан получен { $day }.
minutes-doc-unsigned = Протокол ещё не подписан.
minutes-doc-extract-true = Выписка верна.

minutes-doc-appendix = { $count ->
        [1] Приложение
       *[other] Приложение № { $index }
    }
    { $number ->
        [draft] к проекту протокола
       *[other] к протоколу № { $number }
    } от { $day }
minutes-doc-list-and-votes = Список участников и результаты поимённого голосования
minutes-doc-list = Список присутствовавших
minutes-doc-list-remote = Список участников голосования
minutes-doc-power = Доверенность
minutes-doc-power-number = № { $number }
minutes-doc-power-date = от { $day }
minutes-doc-power-expired = (срок истёк)
minutes-doc-note-observer = без права голоса
minutes-doc-note-online = дистанционно
minutes-doc-note-left = не до конца заседания
minutes-doc-note-away = не на всех голосованиях
minutes-doc-absent = Отсутствовали: { $names }.
minutes-doc-attendance-entered = { $all ->
        [1] Присутствие отмечено ведущими собрание.
       *[0] Присутствие отмечено ведущими собрание: { $names }.
    }
minutes-doc-absent-remote = Не голосовали: { $names }.
minutes-doc-named-votes = Результаты поимённого голосования
minutes-doc-vote = { $subject }:
minutes-doc-round = { $subject }, тур { $number }
minutes-doc-vote-cancelled = { $subject } (голосование отменено):
minutes-doc-column-choice = Голос
minutes-doc-column-count = Всего
minutes-doc-column-organisations = Организации
minutes-doc-vote-abstain = Воздержался
minutes-doc-not-voting = Не голосовали
minutes-doc-source-entered = Голос за организацию внёс организатор.
minutes-doc-source-hand = Голос внесён при подсчёте по поднятой руке.
minutes-doc-source-listed_late = Голос подан представителем, которого добавили после начала голосования.
minutes-doc-source-expired_power = Голос подан представителем по истёкшей доверенности.
minutes-doc-source-organiser = Голос подан организатором, который представляет эту организацию и уже голосовал за другую.
minutes-doc-code = вопрос { $number } — { $code }
minutes-doc-codes = Контрольные коды голосований: { $codes }.
minutes-doc-only-code = Контрольный код голосования: { $code }.
minutes-doc-provenance = { $source ->
        [own] Голоса поданы самими участниками в системе Veche.
        [entered] Голоса внесены в систему Veche { $remote ->
            [1] организатором
           *[0] при подсчёте
        }.
       *[mixed] Голосов, поданных участниками в системе Veche, — { $own }, внесённых { $remote ->
            [1] организатором
           *[0] при подсчёте
        } — { $entered }.
    }

# A ballot's decision and its line of numbers, on paper and on the screen.

minutes-comma = { $first }, { $second }
minutes-ranked-place = { $place }) { $titles }
minutes-semicolon = { $first }; { $second }
minutes-space = { $first } { $second }
minutes-sentence = { $text }.
minutes-choice-for = «за»
minutes-choice-against = «против»
minutes-choice-abstain = «воздержались»
minutes-choice-against_all = «против всех»
minutes-resolved-order = По вопросу «{ $question }» установить очерёдность: { $order }.
minutes-tally = { $choice } — { $votes }
minutes-round = { $number ->
        [1] Первый тур.
        [2] Второй тур.
        [3] Третий тур.
       *[other] Тур № { $number }.
    }
minutes-seats = Число мест — { $count }.
minutes-round-winners = Прошли в этом туре: { $names }.
minutes-not-voting = не голосовали — { $count }
minutes-numbers = { $procedure ->
        [secret] Голосовали тайно
        [paper] Голосовали тайно, бюллетенями (выдано — { $issued }, недействительных — { $invalid })
        [hands] Голосовали открыто, поднятием рук
       *[open] Голосовали
    }{ $kind ->
        [ranking] {" "}(первые предпочтения)
       *[other] {""}
    }: { $tallies }. { $verdict }
minutes-verdict = { $verdict ->
        [unanimous] Решение принято единогласно
        [adopted] Решение принято
       *[rejected] Решение не принято
    }
minutes-verdict-procedural = { $verdict ->
        [unanimous] Предложение принято единогласно
        [adopted] Предложение принято
       *[rejected] Предложение отклонено
    }
minutes-needed = { $verdict } (требовалось голосов: { $count })
minutes-ranked = { $verdict }; места определены методом Шульце
minutes-ranked-order = { $verdict }; места по методу Шульце: { $order }
minutes-seats-left = { $verdict }; незаполненных мест — { $count }
minutes-no-quorum = Решение не принято: нет кворума (участвовали { $count }, требовалось { $quorum }).
minutes-run-off = Необходимого большинства нет; во второй тур выходят: { $names }.
minutes-tie = Голоса разделились поровну, нужен следующий тур: { $names }.
minutes-cancelled = Голосование отменено. Причина: { $reason }.
minutes-withheld = Тайное голосование не состоялось: нет кворума. Голоса не оглашаются.
