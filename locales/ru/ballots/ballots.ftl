# A ballot's card, voting, results and details.

ballot-sentences = { $first } { $second }
ballot-numbered-option = { $place }. { $option }
ballot-listed-option = • { $option }
ballot-hinted-option = • <b>{ $option }.</b> { $hint }
ballot-option-title = <b>{ $option }</b>
ballot-captioned = <b>{ $caption }.</b> { $text }
ballot-strong = <b>{ $text }</b>
ballot-ticked = <b>✓ { $text }</b>
ballot-resolution = Проект решения: { $text }
ballot-draft = Проект решения
ballot-winner-place = (победивший вариант)
ballot-winners-place = (победители голосования)
ballot-put-to-vote = На голосование ставится
ballot-options = Варианты
ballot-resolutions = Точные тексты
ballot-resolutions-heading = Проекты решений
ballot-resolutions-intro = У каждого варианта свой текст решения. В протокол войдёт тот, что победит.
ballot-round = <b>{ $number ->
        [2] Второй тур
        [3] Третий тур
       *[other] Тур № { $number }
    }.</b> { $reason }
ballot-round-after-run_off = В прошлом туре ни один вариант не набрал нужного числа голосов; остались два лидера.
ballot-round-after-tie = В прошлом туре голоса разделились поровну.
ballot-round-after-no_quorum = В прошлом туре не было кворума.
ballot-round-after-not_adopted = В прошлом туре решение не набрало нужного числа голосов.
ballot-round-after-empty-seats = В прошлом туре заняты не все места.
ballot-round-after-recount = Его назначили до того, как исправили подсчёт прошлого тура.
ballot-single-option = Предлагается <b>{ $option }</b>
ballot-corrected = <i>Редакционная поправка: { $text }</i>
ballot-procedural = <i>Процедурный вопрос, не решение.</i>
ballot-is-advisory = Итог голосования — только рекомендация: участников он не обязывает.
ballot-seats = Нужно заполнить { $seats ->
        [one] { $seats } место
        [few] { $seats } места
       *[other] { $seats } мест
    }.
ballot-seats-in-body = { $body }: выборы на { $seats ->
        [one] { $seats } место
        [few] { $seats } места
       *[other] { $seats } мест
    }.
ballot-quorum = { $needed ->
        [0] Кворум не нужен.
       *[other] Кворум — { $needed } из { $eligible }.
    }
ballot-quorum-and-majority = { $quorum } Для решения нужно { $majority }.
ballot-review-majority =
    { $seats ->
        [1] Для решения
       *[other] Каждому победителю
    } нужно { $majority }.
ballot-needs-majority = Для решения нужно { $majority }.
ballot-most-votes-overruled = <b>По нынешним правилам «Больше голосов» не действует.</b> Для решения нужно { $majority }.
ballot-ranking-must-change = Голосовать по предпочтению нельзя: по нынешним правилам простого большинства мало. Измените вид на «{ ballot-kind-choice }», а если это следующий тур — удалите его и назначьте заново.
ballot-marked-procedural = { $question } (поправка или порядок ведения)
ballot-choice-for = За
ballot-choice-against = Против
ballot-choice-abstain = Воздержаться
ballot-choice-against_all = Против всех
ballot-hint-abstain = Учитывается в кворуме
ballot-hint-against_all = Не подходит ни один вариант

ballot-state-prepared = Подготовлено
ballot-state-open = Идёт голосование
ballot-state-cancelled = Отменено
ballot-state-unsigned = { $verdict }, ждёт подписи
ballot-verdict-adopted = Решение принято
ballot-verdict-not_adopted = Решение не принято
ballot-verdict-no_quorum = Кворума нет
ballot-verdict-run_off = Нужен второй тур
ballot-verdict-tie = Голоса разделились поровну
ballot-verdict-ordered = Порядок определён
ballot-verdict-advisory-adopted = Рекомендация принята
ballot-verdict-advisory-not_adopted = Рекомендация не принята
ballot-verdict-advisory-ordered = Порядок рекомендован
ballot-verdict-procedural-adopted = Предложение принято
ballot-verdict-procedural-not_adopted = Предложение отклонено

# The card.

ballot-is-prepared = Голосование ещё не началось
ballot-remote = { $body }, заочно
ballot-in-hall = { $body }, в зале
ballot-notice-in-hall = Голосование в зале
ballot-kind-open = Голосование
ballot-kind-secret = Тайное голосование
ballot-open-election = Открытые выборы
ballot-secret-election = Тайные выборы
ballot-kind-in-hall = { $kind } в зале
ballot-seat-count = { $seats } { $seats ->
        [one] место
        [few] места
       *[other] мест
    }
ballot-closed-on = Голосование завершено { $day }
ballot-turnout = Проголосовали { $voted } из { $total }
ballot-meta-open = Итоги опубликуем поимённо
ballot-meta-secret = Голосование тайное, видно только, кто участвовал
ballot-meta-paper = Тайное голосование бумажными бюллетенями
ballot-meta-own-vote = Ваш голос — «{ $choice }»
ballot-cancelled-title = Голосование отменено
ballot-altered-title = Итогу нельзя верить
ballot-altered = Данные этого голосования повреждены или изменены в обход бота. Сообщите организаторам.
ballot-publicity-open = До закрытия голос можно изменить. Затем голоса опубликуем поимённо.
ballot-publicity-secret = В тайном голосовании видно только, кто участвовал. Изменить голос нельзя.
ballot-publicity-paper = Тайное голосование бумажными бюллетенями, в зале.
ballot-hand-totals = Голосовали поднятием рук, без поимённого учёта.
ballot-on-paper = Бюллетени выдают в зале
ballot-awaits-votes = Ждём голосов представителей
ballot-awaits-count = Голоса больше не принимаются, итог ещё не подведён
ballot-progress = Явка
ballot-voted = Проголосовали
ballot-of-organisations = из { $count ->
        [one] { $count } организации
       *[other] { $count } организаций
    }
ballot-of-present = из { $count ->
        [one] { $count } присутствующей
       *[other] { $count } присутствующих
    }
ballot-mark-quorum = кворум — { $needed }
ballot-quorum-missing = { $count ->
        [0] Кворум есть.
        [one] Для кворума нужен ещё { $count } голос.
        [few] Для кворума нужны ещё { $count } голоса.
       *[other] Для кворума нужно ещё { $count } голосов.
    }
ballot-materials = Материалы
ballot-voter-pending = { $name }: голоса ещё нет.
ballot-voter-contact = { $name }: голоса ещё нет. Голосует представитель, а вы получаете сообщения для сведения.
ballot-voter-voted = { $name }: голос подан.
ballot-voter-chose = { $name }: <b>{ $choice }</b>{ $source ->
        [entered] { " " }(внесён организатором)
        [hand] { " " }(по поднятой руке)
       *[other] { "" }
    }. Код голоса: <code>{ $code }</code>
ballot-voter-not-on-roll = Организации { $name } нет в списке голосующих. Он составлен при открытии и не меняется.
ballot-voter-left-out = Организация { $name } в этом голосовании не участвует. Причина: { $reason }
ballot-details = Подробнее
ballot-to-card = К голосованию
ballot-to-next-round = Следующий тур
ballot-to-minutes = Открыть протокол
ballot-minutes = Протокол
ballot-all-votes = Все голоса
ballot-get-minutes = Скачать протокол
ballot-to-decision = Решение в реестре
ballot-call-next-round = Назначить следующий тур
ballot-hold = Вести голосование
ballot-correct-count = Исправить подсчёт

# Voting.

ballot-go-vote = Проголосовать
ballot-your-vote = Голос вашей организации
ballot-vote-of = Голосует { $name }
ballot-for-whom = От чьего имени вы голосуете?
ballot-vote-for = От имени: { $name }
ballot-next-organisation = За другую организацию
ballot-prompt-motion = Как вы голосуете?
ballot-prompt-choice = Выберите вариант.
ballot-prompt-mark = Отметьте не больше { $most } и подтвердите.
ballot-prompt-rank = Нажимайте по порядку, начиная с лучшего, и подтвердите.
ballot-can-change = До срока голос можно изменить.
ballot-can-change-in-hall = До подсчёта голос можно изменить.
ballot-can-correct = Внесённый голос можно исправить, пока итог не стал окончательным.
ballot-published-by-name = Итоги опубликуем поимённо.
ballot-marked = <b>Отмечено { $count } из { $most }:</b> { $choice }
ballot-marked-in-list = <b>Отмечено { $count } из { $most }.</b>
ballot-mark-again = Тайный выбор не запоминается — отметьте вариант ещё раз.
ballot-mark-first = Сначала отметьте вариант
ballot-is-over = Голосование уже завершено
ballot-vote-recorded = Голос принят
ballot-vote-line = Голос { $name }{ $source ->
        [entered] {" "}внесён организатором:
        [hand] {" "}по поднятой руке:
       *[other] :
    } { $kind ->
        [for] за
        [against] против
       *[other] { $choice }
    }
ballot-code-line = Код голоса <code>{ $code }</code>
ballot-secret-cast = <b>✓ Принят голос { $name }</b>
    Видно только, что вы участвовали.
ballot-secret-cast-by = <b>Голос уже подан коллегой: { $person }</b>
    У { $name } один голос, и тайный голос изменить нельзя. Ваши отметки не учитываются.
ballot-keep-code = Сохраните код тайного голоса
ballot-secret-code = <code>{ $code }</code>

    По нему вы найдёте свой голос в итогах. Второй раз показать его мы не сможем.
ballot-how-to-vote = До закрытия голос можно изменить.
ballot-how-to-vote-secret = Выберите и подтвердите.
ballot-how-to-mark = Отметьте не больше { $most } и подтвердите.
ballot-how-to-rank = Нажимайте по порядку, начиная с лучшего, и подтвердите. Невыбранные делят последнее место.
ballot-chosen = Вы выбрали: { $choice }
ballot-confirm-open = <b>Голос ещё не подан.</b> Осталось его подтвердить.
ballot-confirm-change = <b>Действует прежний голос,</b> пока вы не подтвердите новый.
ballot-confirm-secret = <b>Голос ещё не подан.</b> После подтверждения изменить его нельзя.
ballot-panel-receipt = <b>{ $source ->
        [entered] Голос внесён организатором
        [hand] Голос записан по поднятой руке
       *[other] Голос принят
    }</b> { $day } в { $time }: { $choice }. Код голоса <code>{ $code }</code>
ballot-confirm = Подтвердить голос
ballot-receipt = Голос принят: { $name } — <b>{ $choice }</b>.
    «{ $question }», код голоса <code>{ $code }</code>
ballot-receipt-entered = Голос внесён: { $name } — <b>{ $choice }</b>.
    «{ $question }», код голоса <code>{ $code }</code>
ballot-receipt-secret = Голос принят: { $name }, «{ $question }».
    Сохраните код <code>{ $code }</code> для проверки голоса: он показан один раз.
ballot-secret-counted = Голосование тайное: ваш голос учтён, но код голоса повторно показать нельзя.
ballot-not-own-listed_late = Голос учитывается с пометкой, что вы стали представителем после начала голосования.
ballot-not-own-expired_power = Голос учитывается с пометкой, что срок вашей доверенности истёк. Передайте организаторам новую.
ballot-not-own-organiser = Голос учитывается с пометкой, что вы организатор и уже голосовали от имени другой организации.
ballot-next-question = Следующий вопрос
ballot-questions-remain = { $count ->
        [one] Остался { $count } вопрос
        [few] Осталось { $count } вопроса
       *[other] Осталось { $count } вопросов
    }
ballot-all-answered = На все вопросы есть ответ. Открытый голос можно изменить до закрытия.
ballot-replaced-title = Ваш голос заменён
ballot-vote-replaced = Его заменил другой представитель, { $person }.
ballot-vote-now = Теперь голос организации — <b>«{ $choice }»</b>.

# Votes that staff enter.

ballot-enter-vote = Внести голос
ballot-correct-entry = Исправить голос
ballot-entering = Вы вносите голос за организацию. Он будет помечен, и она об этом узнает.
ballot-result-resent = Если из-за внесённого или убранного голоса итог изменится, новый итог получат все, кому пришёл прежний.
ballot-take-back = Убрать внесённый голос
ballot-taken-back = { $name }: внесённый голос убран.
ballot-entered-title = Внесён ваш голос
ballot-vote-entered = Организаторы внесли { $count ->
        [1] голос
       *[other] голоса
    } от имени вашей организации ({ $name }).
ballot-entered-answer = «{ $question }» — <b>{ $choice }</b>
ballot-entered-if-wrong = Если это ошибка, проголосуйте сами, а после закрытия добавьте особое мнение.
ballot-taken-back-title = Внесённый голос отменён
ballot-vote-taken-back = Организаторы отменили голос, который внесли от имени вашей организации ({ $name }).

# Typed votes and codes.

ballot-code-found = Голос под этим кодом по вопросу «{ $question }»:
ballot-code-not-published = В подведённых итогах нет такого кода голоса. Проверьте его или повторите после закрытия голосования. Заменённые голоса не публикуются. Ваше сообщение не сохранено.

# The result.

result-motion-adopted = За — { $votes ->
        [one] { $votes } голос
        [few] { $votes } голоса
       *[other] { $votes } голосов
    } из { $base }, нужно было { $needed }.
result-motion-rejected = За — { $votes } из { $base }, а нужно было { $needed }.
result-winner = За вариант «{ $option }» — { $votes ->
        [one] { $votes } голос
        [few] { $votes } голоса
       *[other] { $votes } голосов
    } из { $base }, нужно было { $needed }.
result-quorum-missed = Для кворума не хватило { $count ->
        [one] { $count } организации
       *[other] { $count } организаций
    }.
result-undecided = Голосование не состоялось.
result-cancelled = Итог отменён и силы не имеет.
result-bars = Как распределились голоса
result-share = · { $percent } %
result-place = { $place }-е место
result-mark-needed = нужно { $needed }
result-present = Присутствовали
result-took-part = Участвовали
result-count = Подсчёт
result-fact-recorded = Решение
result-fact-votes = Голоса
result-fact-code = Контрольный код итога
result-code = <code>{ $code }</code>
result-all-own = все поданы лично
result-not-own = { $count } из { $total } — через организаторов или с пометкой
ballot-votes = Кто как голосовал
ballot-votes-none = Не голосовали
ballot-votes-first-places = Здесь указано, кто какой вариант поставил первым. Полный порядок — в подробностях.
ballot-votes-not-public = Голоса публикуются поимённо только после подсчёта и только в открытом голосовании.
result-leaders = { $count ->
        [1] Впереди { $options }.
       *[other] Во второй тур выходят { $options }.
    }
result-tied = Поровну набрали { $options }.
result-and = { $others } и { $last }
result-evenly-split = Голоса разделились поровну: { $options }.
result-tally = { $choice }: { $votes }
result-choice-for = За
result-choice-against = Против
result-choice-abstain = Воздержались
result-choice-against_all = Против всех
result-more-options = Ещё { $count ->
        [one] { $count } вариант
        [few] { $count } варианта
       *[other] { $count } вариантов
    } — в подробностях.
result-turnout = { $took_part ->
        [one] Участвовала
       *[other] Участвовали
    } { $took_part } из { $eligible }{ $quorum ->
        [0] .
       *[other] , кворум — { $quorum }.
    }
result-attended = { $took_part ->
        [one] Присутствовала
       *[other] Присутствовали
    } { $took_part } из { $eligible }{ $quorum ->
        [0] .
       *[other] , кворум — { $quorum }.
    }
result-voted = { $took_part ->
        [one] Проголосовала
       *[other] Проголосовали
    } { $took_part } из { $eligible }{ $quorum ->
        [0] .
       *[other] , кворум — { $quorum }.
    }
result-news = { $verdict ->
        [no_quorum] Не состоялось: нет кворума
       *[other] { $label }
    }
result-unvoted = Без голосов: { $names }
result-others-unvoted = Остальные варианты — без голосов.
result-as-recommendation = { $verdict } (рекомендация)
result-silent = { $count ->
        [one] Не голосовала { $count }
       *[other] Не голосовали { $count }
    } из присутствовавших.
result-too-few-voted = Присутствующих — { $present } из { $of }, но для тайного голосования важны поданные голоса.
result-invalid = { $count ->
        [one] { $count } бюллетень недействителен
        [few] { $count } бюллетеня недействительны
       *[other] { $count } бюллетеней недействительны
    }.
result-needed = Для решения { $needed ->
        [one] нужен был { $needed } голос
        [few] нужно было { $needed } голоса
       *[other] нужно было { $needed } голосов
    }.
result-partly-elected = { $count ->
        [one] Избран
       *[other] Избраны
    } { $count } из { $of }: { $unfilled ->
        [1] одно место не занято
        [one] { $unfilled } место не занято
        [few] { $unfilled } места не заняты
       *[other] { $unfilled } мест не заняты
    }
result-elected = Избраны
result-not-elected = Не избраны
result-short-of = Не набрали { $needed ->
        [one] нужный { $needed } голос
       *[other] нужных { $needed } голосов
    }
result-silent-names = Не голосовали: { $names }
result-empty-seats = { $count ->
        [one] { $count } место не занято
        [few] { $count } места не заняты
       *[other] { $count } мест не заняты
    }.
result-withheld = Тайно проголосовало меньше кворума, поэтому голоса не публикуются.
result-check-code = Контрольный код итога <code>{ $code }</code>
result-dissents = В подробностях есть { $count ->
        [1] особое мнение
        [one] { $count } особое мнение
        [few] { $count } особых мнения
       *[other] { $count } особых мнений
    }.
result-no-dissents = Пока нет. Не согласны — напишите почему.

# The details.

ballot-details-heading = Подробности голосования № { $number }
ballot-rules = Правила
ballot-verify = Как проверить итог
ballot-fact-body = Кто решает
ballot-fact-quorum = Кворум
ballot-fact-majority = Для решения
ballot-fact-seats = Мест
ballot-fact-marks = Можно выбрать вариантов
ballot-fact-force = Юридическая сила
ballot-fact-opened = Открыто
ballot-fact-closed = Закрыто
ballot-fact-final = Итог стал окончательным
ballot-rule-quorum = { $rule ->
        [gte_half] не менее половины, { $needed } из { $eligible }
        [gt_half] больше половины, { $needed } из { $eligible }
        [two_thirds] не менее двух третей, { $needed } из { $eligible }
       *[none] не нужен
    }
ballot-rule-majority = { $rule ->
        [plurality] больше голосов, чем у остальных вариантов
       *[other] { $rule ->
            [two_thirds] не менее двух третей голосов
            [three_quarters] не менее трёх четвертей голосов
            [unanimous] согласие всех
           *[majority] больше половины голосов
        } { $base ->
            [eligible] организаций с правом голоса
           *[participating] участвующих, считая воздержавшихся
        }
    }
ballot-rule-schulze = победить в попарных сравнениях (метод Шульце)
ballot-rule-order-only = победителя нет, варианты только упорядочиваются
ballot-force-advisory = рекомендация, участников не обязывает
ballot-force-founding_preparatory = подготовка к учреждению; само учреждение оформляют и подписывают все учредители
ballot-force-statutory = принимается по уставу; итог окончателен только после подписания протокола
ballot-force-procedural = поправка или порядок ведения: только в протокол
ballot-secrecy-limits = <b>Пределы тайны.</b> Выбор хранится отдельно от названия организации, но:
    • тот, кто обслуживает сервер, и Telegram могут узнать голос;
    • его может выдать сравнение резервных копий, сделанных до и после;
    • кодом голоса или редким набором отметок можно доказать другому, как вы голосовали;
    • единогласный итог раскрывает всех;
    • подмену до закрытия обнаружат только сами голосовавшие, проверив свои коды.
ballot-file = Файл голосования
ballot-file-not-yet = Файл появится после подсчёта голосов.
ballot-file-hash = Контрольный код изменится, если изменить хоть один голос. Это начало отпечатка файла голосования (SHA-256): <code>{ $sha256 }</code>
ballot-code-hint = Чтобы найти свой голос, пришлите код голоса боту или введите его на этой странице сайта.
ballot-code-field = Код голоса
ballot-previous-round = Предыдущий тур
ballot-all-options = Все варианты
ballot-pairwise = Попарные сравнения: сколько организаций поставили вариант выше другого
ballot-pair = { $option } — { $rival }: { $score }
ballot-state-dissent = Изложить
ballot-dissents = Особые мнения
ballot-roll = Список голосующих
ballot-left-out = Не участвуют в голосовании. Причина: { $reason }
ballot-column-organisation = Организация
ballot-column-vote = Голос
ballot-column-source = Как подан
ballot-roll-voted = голос подан
ballot-roll-none = голоса нет
ballot-roll-absent = отсутствие
ballot-source-own = представителем, { $person }
ballot-source-entered = внесён организатором, { $person }
ballot-source-hand = по поднятой руке
ballot-source-listed_late = представителем, добавленным после начала, { $person }
ballot-source-expired_power = по истёкшей доверенности, { $person }
ballot-source-organiser = организатором за вторую организацию, { $person }

table-votes = Голоса поимённо
table-vote-number = Голосование
table-vote-question = Вопрос
table-vote-result = Итог

# After a restore.

ballot-restore-reason = Данные восстановлены из резервной копии, и часть голосов могла пропасть. Если итог уже объявляли, сохраните письмо или сообщение с итогами и протокол; иначе нужно голосовать заново.
ballot-cancelled-by-restore = <b>Голосование «{ $title }» отменено.</b> { $reason }
