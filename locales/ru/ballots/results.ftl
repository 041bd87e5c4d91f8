# Results, votes by name, run-offs and the decision register.

ballot-second-round = { $title } (второй тур)
decision-class-advisory = Решение носит рекомендательный характер.
decision-class-founding_preparatory = Решение об учреждении оформляется отдельно и подписывается всеми учредителями.
decision-class-statutory = Решение принимается по правилам устава.
verdict-adopted = решение принято
verdict-not_adopted = решение не принято
verdict-no_quorum = кворума нет
verdict-run_off = будет второй тур
verdict-tie = из-за равенства нужно повторное голосование
verdict-tie-seats = из-за равенства заняты не все места
result-head = Голосование № { NUMBER($number, useGrouping: 0) } «{ $title }» завершено: { $verdict }
result-adopted-text = Принято: { $text }
result-winner = Победил вариант: { $option }
result-tally = { $choice }: { $votes }
result-tally-abstain = Воздержались: { $votes }
result-turnout = Участвовало { $took_part } из { $eligible }.
result-present = Присутствовало на собрании { $took_part } из { $eligible }, проголосовало { $voted }.{ $non_responders ->
        [0] { "" }
       *[other] { " " }Не голосовало { $non_responders }: присутствующие без голоса считаются участвовавшими.
    }
result-why = { $why } { $base }
result-base = { $threshold ->
        [majority] Нужно больше половины
        [two_thirds] Нужно не меньше двух третей
        [three_quarters] Нужно не меньше трёх четвертей
       *[unanimous] Нужны голоса всех
    } { $of ->
        [eligible] организаций с правом голоса (всего { $whole }).
        [present] присутствовавших (всего { $whole }): воздержавшиеся и не голосовавшие тоже считаются.
       *[voters] проголосовавших (всего { $whole }): воздержавшиеся тоже считаются.
    }
result-run-off = Второй тур откроется { $opens } и закроется { $closes }.
result-run-off-remote = Второй тур пройдёт без бумажных бюллетеней: заочно, тайным электронным голосованием.
days-off-one = { $first }
days-off-several = с { $first } по { $last }
result-run-off-put-off = Он назначен позже обычного, чтобы не занимать праздничные дни ({ $days }).
result-decision = В реестре: решение № { NUMBER($number, useGrouping: 0) } от { $on }
ballot-by-name = Голоса поимённо
ballot-result = Итоги
vote-by-name-entered = внесено за участника: { $ground ->
        [hand] по поднятой руке
        [online] по видеосвязи
        [paper] с бумаги
        [expired] по истёкшей доверенности
       *[phone] по телефону
    }
result-entered = Голосов внесено за участников: { $count }.
vote-missing = голоса нет
vote-absent = отсутствие при голосовании
votes-only-after-the-end = Голоса поимённо видны после завершения голосования, а до него — только число проголосовавших.
decision-list = Решения
decisions-empty = Решений пока нет. Решения, принятые голосованием, появятся здесь с номером и датой.
decisions-meeting = Принято на собрании { $at }, вопрос { $item } повестки.

# Decision wording.

resolution-option = По вопросу «{ $title }» выбрать: { $option }.
resolution-elected = По вопросу «{ $title }» избрать: { $option }.
resolution-legal-form = Рекомендовать организационно-правовую форму: { $option }.
resolution-proposal = Поддержать предложение «{ $title }».
resolution-open = Выбрать один из вариантов по вопросу «{ $title }».
resolution-open-election = По вопросу «{ $title }» избрать из предложенных кандидатов.
decision-word = Уточнить формулировку
decision-edited = Редакция организатора, на голосование не ставилась: { $text }
decision-with-note = { $text } ({ $note })
decision-no-vote = Внесено вручную, голосование не зарегистрировано.
decision-missing = Такого решения в реестре нет.
question-resolution = <b>Как записать решение?</b> Ваш текст появится рядом с тем, за который голосовали, с пометкой «редакция организатора».
form-name-resolution = формулировка решения
question-told_resolution = <b>Как записать решение?</b> Ваш текст появится рядом с тем, за который голосовали, с пометкой «редакция организатора».
form-name-told_resolution = формулировка решения
form-send-told_resolution = Сохранить и сообщить всем
decision-word-sure = <b>Добавить эту формулировку к решению № { NUMBER($number, useGrouping: 0) }?</b>
    { $text }

    { $people ->
        [one] Об этом узнает { $people } человек.
        [few] Об этом узнают { $people } человека.
       *[other] Об этом узнают { $people } человек.
    } Принятый текст и итог останутся прежними.
decision-reworded = Организатор уточнил формулировку решения

table-decisions = Решения
table-decision-number = Номер
table-decision-on = Дата
table-decision-title = Вопрос
table-decision-text = Решение
table-decision-option = Выбранный вариант
table-decision-votes = Голоса
table-decision-meeting = День собрания
table-decision-minutes = Протокол №
table-votes = Голоса поимённо
table-vote-ballot = Голосование
table-vote-title = № { NUMBER($number, useGrouping: 0) }. { $title }
table-vote-name = Организация
table-vote-choice = Голос
table-vote-how = Как внесён
table-vote-none = не голосовала

result-chart = № { NUMBER($number, useGrouping: 0) }: { $verdict }
result-chart-alt = Диаграмма итогов. { $explanation }
result-chart-needed = нужно голосов: { $count }
result-chart-quorum = кворум: { $count }
result-chart-turnout = Участвовали
result-chart-roll = Имеют право голоса
decision-number = № { NUMBER($number, useGrouping: 0) }
