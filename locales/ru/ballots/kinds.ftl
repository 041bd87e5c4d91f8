# Several choices, elections and rankings: the form.

ballot-kind-multiple_choice = Несколько вариантов
ballot-kind-election = Выборы
ballot-kind-ranked = По предпочтению
ballot-kind-legal_form_ranked = Правовая форма в один тур
question-ballot_seats = <b>Сколько вариантов должно победить?</b> Выберите или напишите число. Если «Только упорядочить», решение не принимается.
label-ballot_seats = Победителей
question-ballot_marks = <b>Сколько вариантов можно отметить?</b> Выберите или напишите число.
label-ballot_marks = Можно отметить
question-election_seats = <b>Сколько мест?</b> Выберите или напишите число.
label-election_seats = Мест
question-election_marks = <b>Сколько кандидатов можно отметить?</b> Если не указать — столько, сколько мест.
label-election_marks = Можно отметить
ballot-number-1 = 1
ballot-number-2 = 2
ballot-number-3 = 3
ballot-number-5 = 5
ballot-number-order = Только упорядочить
ballot-number-any = Сколько угодно
ballot-number-shape = Напишите число от 1 до { $most }: вариантов не больше.
question-ballot_seat_rule = <b>Что нужно, чтобы получить место?</b> Если нужно большинство по правилам кластера, часть мест может остаться свободной.
label-ballot_seat_rule = Правило
ballot-seat-rule-plurality = Больше отметок, чем у других
ballot-seat-rule-majority = Нужно большинство
question-ballot_procedure = <b>Поимённо или тайно?</b> Поимённые голоса публикуются вместе с итогом. Тайный голос нельзя изменить, и организатор не может его внести.
label-ballot_procedure = Способ
question-election_procedure = <b>Тайно или поимённо?</b> Выборы обычно тайные. Тайный голос нельзя изменить, и организатор не может его внести. Поимённые голоса публикуются вместе с итогом.
label-election_procedure = Способ
ballot-procedure-open = Поимённо
ballot-procedure-secret = Тайно
ballot-procedure-paper = Бюллетенями в зале
ballot-paper-impossible = Бюллетенями голосуют только на собрании. Выберите другой способ.

# Rules stated before voting.

decision-by-multiple_choice = { $seats ->
        [0] Варианты будут упорядочены по числу отметок; решение не принимается.
        [1] Победит тот, у кого больше отметок; при равенстве нужно повторное голосование.
       *[other] Мест: { $seats }. Их получат те, у кого больше отметок; при равенстве за последнее место нужно повторное голосование.
    }{ $threshold ->
        [majority] { " " }Для места нужны отметки больше половины
        [two_thirds] { " " }Для места нужны отметки не менее двух третей
        [three_quarters] { " " }Для места нужны отметки не менее трёх четвертей
        [unanimous] { " " }Для места нужны отметки всех
       *[plurality] { "" }
    }{ $of ->
        [eligible] { " " }организаций с правом голоса: { $needed } из { $eligible }.
        [present] { " " }организаций, присутствующих на собрании.
        [voters] { " " }проголосовавших организаций (воздержавшиеся — в их числе).
       *[rivals] { "" }
    } { $rule ->
        [gte_half] Кворум — не менее половины организаций с правом голоса: { $quorum } из { $eligible }.
        [gt_half] Кворум — больше половины организаций с правом голоса: { $quorum } из { $eligible }.
        [two_thirds] Кворум — не менее двух третей организаций с правом голоса: { $quorum } из { $eligible }.
       *[none] Кворум не нужен.
    }
decision-by-ranked = Варианты сравниваются попарно: сколько организаций поставили один выше другого (метод Шульце). { $seats ->
        [0] Варианты будут только упорядочены; решение не принимается.
        [1] Победит первый в итоговом порядке; при равенстве нужно повторное голосование.
       *[other] Победят первые { $seats } в итоговом порядке; при равенстве за последнее место нужно повторное голосование.
    } { $rule ->
        [gte_half] Кворум — не менее половины организаций с правом голоса: { $quorum } из { $eligible }.
        [gt_half] Кворум — больше половины организаций с правом голоса: { $quorum } из { $eligible }.
        [two_thirds] Кворум — не менее двух третей организаций с правом голоса: { $quorum } из { $eligible }.
       *[none] Кворум не нужен.
    }

# Marking and ranking.

ballot-how-to-mark = { $seats ->
        [0] { "" }
       *[other] Мест: { $seats }.{ " " }
    }{ $buttons ->
        [1] Отметьте не больше { $most } и подтвердите. Повторное нажатие снимает отметку.
       *[0] Можно отметить не больше { $most }.
    }
ballot-how-to-rank = { $buttons ->
        [1] Нажимайте варианты по порядку, начиная с лучшего, и подтвердите. Повторное нажатие убирает вариант.
       *[0] Варианты расставляют по порядку, начиная с лучшего.
    } Невыбранные делят последнее место.
ballot-marking-for = { $name }: этот голос не подан, пока он не подтверждён.
ballot-marked = Выбрано: <b>{ $choice }</b>
ballot-ranked-option = { $place }. { $option }
ballot-and = { $before }; { $last }

# Results.

verdict-ordered = варианты упорядочены
minutes-verdict-ordered = Варианты упорядочены, решение не предлагалось.
ballot-choice-ranked = Указали порядок
minutes-rankings = Указали порядок: { $ranked }, воздержались: { $abstained }.
decision-why-adopted-marks = Места получили те, у кого больше отметок.
decision-why-adopted-ranked = В сравнении один на один с любым из проигравших больше организаций предпочли победителя.
decision-why-adopted-by-paths = Попарные сравнения дали ничью или замкнулись в круг, поэтому решила самая сильная цепочка побед (метод Шульце).
decision-why-last-seat-tied = Равных по результату больше, чем свободных мест, поэтому нужно повторное голосование между ними.
decision-why-nobody-qualified = Ни один вариант не получил нужной поддержки.
decision-why-ordered = Варианты расставлены по поддержке; решение не принимается.
decision-why-seats-left = Осталось свободных мест: { $empty_seats }. У остальных не хватает поддержки.
result-elected = Избраны: { $options }
result-winners = Победили варианты: { $option }
result-repeated = Повторное голосование: № { NUMBER($number, useGrouping: 0) } «{ $title }».
result-tied = Поровну: { $options }. Осталось мест: { $seats }.
result-tied-first = Первое место делят: { $options }.
result-tied-second = Второе место делят: { $options }.
result-order = Порядок по методу Шульце: { $options }.
result-chart-ahead = опережает { $count } из { $rivals }
result-pairwise = Попарные сравнения
result-pair = { $option } — { $rival }: { $score }
result-pairwise-hint = Счёт показывает, сколько организаций поставили каждый из двух вариантов выше другого.
result-pairwise-missing = Сравнения видны после завершения голосования по предпочтению.
ballot-repeat-tied = Повторить между равными
