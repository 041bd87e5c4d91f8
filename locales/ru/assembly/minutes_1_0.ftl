# The words of the minutes that version 1.0.0 issued. Never reword them: see
# bot/features/assembly/minutes/release_1_0. The present words are in minutes_document.ftl.

minutes-1-0-resolution-proposal = Принять предложение: «{ $question }»
minutes-1-0-resolution-with-winners = { $text }: { $winners }.
minutes-1-0-resolution-answer = По вопросу «{ $question }» выбрать: { $winners }.
minutes-1-0-doc-title = { $number ->
        [draft] ПРОЕКТ ПРОТОКОЛА
       *[other] ПРОТОКОЛ № { $number }
    }
minutes-1-0-doc-edition = Редакция { $edition } от { $day }
minutes-1-0-doc-assembly = Общее собрание участников
minutes-1-0-doc-when = Дата и время
minutes-1-0-doc-when-value = { $day }, { $hours }
minutes-1-0-doc-where = Место проведения
minutes-1-0-doc-online = дистанционно
minutes-1-0-doc-form = Форма проведения
minutes-1-0-doc-form-absentee = заочное голосование
minutes-1-0-doc-period = Срок голосования
minutes-1-0-doc-period-value = с { $first_day }, { $first_time }, по { $last_day }, { $last_time }
minutes-1-0-doc-chair = Председатель
minutes-1-0-doc-secretary = Секретарь
minutes-1-0-doc-signer = От участников
minutes-1-0-doc-post = { $position } { $name }
minutes-1-0-doc-counters = Подсчёт голосов
minutes-1-0-doc-counted-by-bot = автоматически, в системе Veche
minutes-1-0-doc-turnout = Присутствовали представители { $count } из { $eligible } { $eligible ->
        [one] организации
       *[other] организаций
    } с правом голоса{ $online ->
        [0] {""}
       *[other] , из них дистанционно — { $online }
    }{ $list ->
        [0] {""}
       *[other] {" "}(приложение № 1)
    }.
minutes-1-0-doc-turnout-remote = В голосовании { $count ->
        [one] приняла
       *[other] приняли
    } участие { $count } из { $eligible } { $eligible ->
        [one] организации
       *[other] организаций
    } с правом голоса{ $list ->
        [0] {""}
       *[other] {" "}(приложение № 1)
    }.
minutes-1-0-doc-turnout-withheld = В голосовании приняло участие меньше организаций, чем требуется для кворума.
minutes-1-0-doc-quorum = { $count ->
        [0] Кворум имеется.
        [1] Кворум имеется по всем вопросам, кроме вопроса № { $numbers }.
       *[other] Кворум имеется по всем вопросам, кроме вопросов № { $numbers }.
    }
minutes-1-0-doc-no-quorum = Кворум отсутствует.
minutes-1-0-doc-without-vote = Без права голоса присутствовали: { $names }.
minutes-1-0-doc-agenda = ПОВЕСТКА ДНЯ
minutes-1-0-doc-agenda-remote = ВОПРОСЫ, ПОСТАВЛЕННЫЕ НА ГОЛОСОВАНИЕ
minutes-1-0-doc-question = По вопросу { $number }
minutes-1-0-doc-item = По вопросу { $number }
minutes-1-0-doc-late = { $title } (включён в повестку дополнительно)
minutes-1-0-doc-not-considered = Вопрос не рассматривался.
minutes-1-0-doc-heard = СЛУШАЛИ:
minutes-1-0-doc-speaker-alone = Сообщение по вопросу повестки дня. Докладчик — { $name }.
minutes-1-0-doc-speaker = Докладчик — { $name }.
minutes-1-0-doc-spoke = ВЫСТУПИЛИ:
minutes-1-0-doc-decided = РЕШИЛИ:
minutes-1-0-doc-agreed = РЕШИЛИ (без голосования):
minutes-1-0-doc-moved = ПРЕДЛОЖЕНО:
minutes-1-0-doc-assigned = ПОРУЧИЛИ:
minutes-1-0-doc-assignment = { $text }. Ответственный — { $assignee }, срок — { $due }.
minutes-1-0-doc-everybody = каждый участник
minutes-1-0-doc-no-decision = Решение по вопросу не принималось.
minutes-1-0-doc-correction = Редакционная поправка: { $text }.
minutes-1-0-doc-as-voted = Примечание: исправлена опечатка; при голосовании было записано «{ $text }».
minutes-1-0-doc-left-out = К голосованию по этому вопросу не допускались: { $names }. Основание: { $reason }.
minutes-1-0-doc-away = Из участников заседания во время этого голосования отсутствовали: { $names }.
minutes-1-0-doc-dissent = Особое мнение { $name }:
minutes-1-0-doc-force-advisory = Решения носят рекомендательный характер.
minutes-1-0-doc-force-founding_preparatory = Решения об учреждении оформляются отдельно и подписываются всеми учредителями.
minutes-1-0-doc-force-statutory = Решения приняты в порядке, установленном уставом.
minutes-1-0-doc-appendices = { $count ->
        [one] Приложение
       *[other] Приложения
    }: { $names }.
minutes-1-0-doc-automatic = Итоги определены голосами, которые участники подали сами. Протокол составлен автоматически и подписи не требует.
minutes-1-0-doc-signed = Протокол подписан в системе Veche { $day }: { $name }.
minutes-1-0-doc-signed-on-paper = Протокол подписан на бумаге; скан получен { $day }.
minutes-1-0-doc-appendix = Приложение № { $index }
    { $number ->
        [draft] к проекту протокола
       *[other] к протоколу № { $number }
    } от { $day }
minutes-1-0-doc-list = Список присутствовавших
minutes-1-0-doc-list-remote = Список участников голосования
minutes-1-0-doc-power = доверенность
minutes-1-0-doc-power-number = № { $number }
minutes-1-0-doc-power-date = от { $day }
minutes-1-0-doc-power-expired = (срок истёк)
minutes-1-0-doc-note-observer = без права голоса
minutes-1-0-doc-note-online = дистанционно
minutes-1-0-doc-note-left = не до конца заседания
minutes-1-0-doc-absent = Отсутствовали: { $names }.
minutes-1-0-doc-absent-remote = Не голосовали: { $names }.
minutes-1-0-doc-named-votes = Результаты поимённого голосования
minutes-1-0-doc-vote = { $subject }:
minutes-1-0-doc-round = { $subject }, тур { $number }
minutes-1-0-doc-vote-cancelled = { $subject } (голосование отменено):
minutes-1-0-doc-column-choice = Голос
minutes-1-0-doc-column-count = Всего
minutes-1-0-doc-column-organisations = Организации
minutes-1-0-doc-not-voting = не голосовали
minutes-1-0-doc-entered-mark = * Голос внесён организатором или приравнен к внесённому (например, подан по истёкшей доверенности).
minutes-1-0-doc-code = № { $number } — { $code }
minutes-1-0-doc-provenance = { $source ->
        [own] Голоса поданы самими участниками в системе Veche.
        [entered] Голоса внесены в систему Veche при подсчёте.
       *[mixed] Голосов, поданных участниками в системе Veche, — { $own }, внесённых при подсчёте — { $entered }.
    } Контрольные коды голосований: { $codes }.
minutes-1-0-doc-late-dissents = Особые мнения, поступившие после оформления протокола
minutes-1-0-doc-late-dissent = { $name }, по вопросу { $number }, { $day }:
minutes-1-0-comma = { $first }, { $second }
minutes-1-0-semicolon = { $first }; { $second }
minutes-1-0-space = { $first } { $second }
minutes-1-0-sentence = { $text }.
minutes-1-0-choice-for = «за»
minutes-1-0-choice-against = «против»
minutes-1-0-choice-abstain = «воздержались»
minutes-1-0-choice-against_all = «против всех»
minutes-1-0-resolved-elect = По вопросу «{ $question }» избрать: { $winners }.
minutes-1-0-resolved-order = По вопросу «{ $question }» установить очерёдность: { $order }.
minutes-1-0-tally = { $choice } — { $votes }
minutes-1-0-round = { $number ->
        [1] Первый тур.
        [2] Второй тур.
        [3] Третий тур.
       *[other] Тур № { $number }.
    }
minutes-1-0-seats = Число мест — { $count }.
minutes-1-0-round-winners = Прошли в этом туре: { $names }.
minutes-1-0-not-voting = не голосовали — { $count }
minutes-1-0-numbers = { $procedure ->
        [secret] Голосовали тайно
        [paper] Голосовали тайно, бюллетенями (выдано — { $issued }, недействительных — { $invalid })
       *[open] Голосовали
    }{ $kind ->
        [ranking] {" "}(первые предпочтения)
       *[other] {""}
    }: { $tallies }. { $verdict }
minutes-1-0-verdict = { $verdict ->
        [unanimous] Решение принято единогласно
        [adopted] Решение принято
       *[rejected] Решение не принято
    }
minutes-1-0-verdict-procedural = { $verdict ->
        [unanimous] Предложение принято единогласно
        [adopted] Предложение принято
       *[rejected] Предложение отклонено
    }
minutes-1-0-needed = { $verdict } (требовалось голосов: { $count })
minutes-1-0-ranked = { $verdict }; места определены методом Шульце
minutes-1-0-ranked-order = { $verdict }; места по методу Шульце: { $order }
minutes-1-0-seats-left = { $verdict }; незаполненных мест — { $count }
minutes-1-0-no-quorum = Решение не принято: нет кворума (участвовали { $count }, требовалось { $quorum }).
minutes-1-0-run-off = Необходимого большинства нет; во второй тур выходят: { $names }.
minutes-1-0-tie = Голоса разделились поровну, нужен следующий тур: { $names }.
minutes-1-0-cancelled = Голосование отменено. Причина: { $reason }.
minutes-1-0-withheld = Тайное голосование не состоялось: нет кворума. Голоса не оглашаются.
minutes-1-0-doc-column-number = №
minutes-1-0-doc-column-organisation = Организация
minutes-1-0-doc-column-person = Представитель
minutes-1-0-doc-column-authority = Полномочия
