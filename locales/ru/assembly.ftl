# What meetings, ballots and minutes share, and the refusals of their operations.

body-assembly = Общее собрание

ballot-is-final = Итог уже окончательный, изменить его нельзя. Отменить решение можно только новым голосованием.
ballot-is-cancelled = Это голосование отменено. Причина: { $reason }
ballot-is-opened = Это голосование уже начато.
ballot-is-not-open = Сейчас это голосование не идёт.
ballot-is-not-counted = Голоса ещё не подсчитаны. Сначала завершите голосование.
ballot-is-on-paper = Это голосование идёт бумажными бюллетенями. Возьмите бюллетень у секретаря.
ballot-needs-totals = Чтобы завершить голосование бюллетенями, внесите его итоги.
ballot-has-pressed-votes = Кто-то уже проголосовал сам, поэтому внести одни числа нельзя. Отметьте остальные руки поимённо.
ballot-has-no-voters = Голосовать некому. Если вы исключили всех, измените «{ label-ballot_left_out }». Иначе добавьте организации с правом голоса в список участников, совет или группу.
ballot-has-no-next-round = Следующий тур не нужен или уже назначен.
ballot-differs-from-journal = Данные голосования № { $number } расходятся с журналом, поэтому его итог не может вступить в силу. Сообщите оператору, отмените голосование и проведите его заново.
ballot-words-are-fixed = За эти слова уже голосовали, изменить их нельзя. Добавьте редакционную поправку или отмените голосование.
ballot-round-is-outdated = Предыдущий тур исправили, и этот из него больше не следует. Уберите этот тур и продолжите с итога предыдущего.
ballot-pressed-by = { $name }, { $at }
ballot-one-vote = У организации один голос.
ballot-replace-question = { $person } уже голосует «{ $old }». Заменить на «{ $new }»?
ballot-replace-note = У организации один голос, и пока действует прежний. О замене мы сообщим коллеге.
ballot-keep-vote = Оставить
ballot-replace-vote = Заменить
ballot-was-reworded = Голос не записан: формулировку исправили. Прочитайте её и проголосуйте ещё раз.
ballot-not-on-roll = Этой организации нет в списке голосующих.
ballot-pressed-vote-stands = { $name }: голос подан представителем. Изменить или убрать его вы не можете.
ballot-pressed-vote-changed-by = { $name }: голос подан. Кто может его изменить: { $people }.
ballot-listed-too-late = { $name }: голос подан. Вас внесли в список после начала голосования, поэтому изменить его вы не можете.{ $count ->
        [0] { "" }
       *[other] { " " }Кто может: { $people }.
    }
ballot-secret-vote-stands = { $name }: голос уже подан. Тайный голос изменить нельзя.
ballot-secret-no-entry = Тайный голос нельзя внести за других. Организатор голосует тайно только за одну организацию и только если имеет это право с начала голосования.
ballot-nothing-marked = Отметьте хотя бы один вариант.
ballot-no-such-choice = Такого варианта нет. Откройте голосование заново.
ballot-too-many-marks = Слишком много отметок: можно не больше { $most }.
attendance-is-final = { $name }: организация участвовала в решении, которое уже вступило в силу, поэтому снять отметку нельзя. Такое решение можно только отменить новым.
attendance-has-vote = { $name }: представитель сам проголосовал на этом собрании. Снять отметку нельзя.

## A correction and what rests on it

correction-refused = Ничего не изменено
correction-ballot = { $round ->
        [1] «{ $question }»
       *[other] «{ $question }», тур { $round }
    }
correction-erases = { $question }: { $count ->
        [one] будет удалён { $count } голос.
        [few] будут удалены { $count } голоса.
       *[many] будут удалены { $count } голосов.
    }
correction-erases-totals = { $question }: внесённые числа будут удалены, и все голоса нужно будет отметить поимённо.
correction-recounts = { $question }: итог будет пересчитан, участвующих — { $present }.
correction-overturns = <b>Итог изменится: { $old } → { $new }.</b>
correction-verdict = { $verdict ->
        [adopted] принято
        [not_adopted] не принято
        [no_quorum] нет кворума
        [run_off] второй тур
        [tie] поровну
       *[ordered] порядок вариантов
    }
correction-verdict-with = { $verdict } ({ $options })
correction-loses-quorum = <b>У решения без голосования не будет кворума,</b> и оно потеряет силу.
correction-makes-final = { $question }: <b>итог вступит в силу,</b> исправить или отменить его будет нельзя.
correction-issues-minutes = Все итоги будут в силе, поэтому <b>будет выпущен протокол,</b> а участники получат сообщение.
correction-surplus-papers = { $question }: голосовавших окажется больше, чем присутствующих ({ $present }). Сначала исправьте подсчёт.
correction-mend-papers = Исправить подсчёт
correction-breaks-round = { $question }: следующий тур уже начат, а после исправления он окажется лишним или с другими кандидатами и местами. Сначала отмените этот тур, затем повторите исправление.
correction-cancel-round = Отменить следующий тур
correction-spoilt-papers = { $question }: бюллетеней больше, чем присутствующих. Сначала секретарю нужно исправить их число в этом голосовании.
correction-spoilt-round = { $question }: этот тур не следует из итогов предыдущего. Сначала организатору нужно отменить его.
ballot-later-round = { $question } (следующий тур)
ballot-to-earlier-round = Исправить прошлый тур
attendance-all-along-note = Поднятые руки вы внесёте следующим шагом. До тех пор считается, что они не голосовали:
ballot-round-is-too-late = Протокол подписан, и на этом собрании новый тур провести нельзя. Откройте прошлый тур и нажмите «Назначить следующий тур», чтобы провести его заочно.
ballot-awaits-earlier-round = Итог вступит в силу только после подписания протокола прошлого тура.
attendance-leaving-question = { $name }: ушли раньше или не приходили?
attendance-leaving-answers = <b>Ушли раньше:</b> присутствие, голоса и итоги сохранятся.

    <b>Не приходили:</b> отметка будет удалена и не учтётся ни в одном решении.
attendance-left-early = Ушли раньше
attendance-never-here = Не приходили
attendance-is-late = { $count ->
        [1] { $name }: отмечены как опоздавшие и в прежних решениях не учтены.
       *[other] Отмечены как опоздавшие и в прежних решениях не учтены: { $name }.
    }
attendance-all-along = Были с самого начала
attendance-all-along-many = Все они были с самого начала
attendance-all-along-question = { $name }: учесть присутствие в прежних решениях?
attendance-all-along-done = { $name }: присутствие учтено в прежних решениях.
attendance-all-along-hands = <b>Их голосов там пока нет:</b> откройте каждое голосование, где они поднимали руку, и внесите голос.
