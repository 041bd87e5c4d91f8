# Polls: the form, the notice, the results and entering an answer.

polls = Опросы
poll-new = Провести опрос

record-name-poll = Опрос
search-kind-poll = Опросы
form-name-poll = новый опрос
form-send-poll = Отправить опрос
label-poll_question = Вопрос
question-poll_question = <b>О чём спросим?</b>

    Варианты можно дать сразу. Например:
    Какой день вам подходит?
    вторник 10:00
    четверг 15:00
field-poll_question = <b>Вопрос</b>
label-poll_options = Варианты
question-poll_options = <b>Какие варианты ответа?</b>

    Слова или даты, каждый вариант с новой строки.
field-poll_options = <b>Варианты ответа или даты</b> Каждый с новой строки.
poll-options-how-to-add = Один вариант добавится к прежним, а список заменит их.
poll-options-how-to-correct = Ответы сохранятся у вариантов, текст которых не изменился. Число, похожее на дату, возьмите в кавычки: «1.05».
label-poll_several = Можно несколько
question-poll_several = <b>Можно выбрать несколько вариантов</b>

    В опросе о датах это можно всегда.
label-poll_until = Срок
question-poll_until = <b>Когда закрыть опрос?</b>

    Например, «в пятницу» или «20 марта 12:00».
field-poll_until = <b>Когда закрыть опрос?</b>
poll-until-usual = До пяти рабочих дней
poll-needs-options = Нужны хотя бы два варианта, каждый с новой строки.
poll-too-many-options = Вариантов слишком много: не больше { $most }. Объедините похожие и отправьте список ещё раз.
poll-option-too-long = Вариант «{ $option }» длиннее { $longest } знаков. Сократите его.
poll-same-options = Два варианта одинаковы. Уберите повтор и отправьте список ещё раз.
poll-bad-date = «{ $option }» не читается как будущая дата. Напишите, например, «12 марта 15:00» или уберите этот вариант.
poll-nobody-to-ask = Спросить некого: в этом органе пока нет ни одной организации.
poll-preview = { $count ->
        [one] Сразу спросим { $count } организацию
        [few] Сразу спросим { $count } организации
       *[other] Сразу спросим { $count } организаций
    }.
poll-review = Отправить опрос?
poll-on-dates = Это даты: будет видно, в какие из них соберётся кворум. Ответ «Ни одна не подходит» добавится сам.
poll-not-a-date = «{ $option }» не читается как будущая дата, поэтому кворум по датам считаться не будет.

poll-kind-dates = Выбор даты
poll-state-open = Идёт опрос
poll-state-closed = Опрос закрыт
poll-state-cancelled = Опрос отозван
poll-why-cancelled = Почему опрос отозван
poll-is-by-name = Ответы видны поимённо
poll-date = { $weekday }, { $day }, { $time }
poll-none-suits = Ни одна не подходит
poll-terms = { $several ->
        [1] Можно выбрать несколько вариантов.
       *[0] Можно выбрать один вариант.
    } Ответы видны всем участникам поимённо. Опрос закроется { $at }.

poll-prompt-dates = Отметьте все удобные даты
poll-prompt-several = Отметьте все подходящие варианты
poll-prompt-one = Выберите один вариант
poll-awaits-answer = Ждём вашего ответа: он сохранится сразу после нажатия.
poll-receipt = <b>Ответ сохранён.</b> До закрытия опроса его можно изменить.
poll-open-until = Опрос { $until }
poll-prompt-sentence = { $prompt }.
poll-seen-by-name = Ответы видны участникам поимённо.
poll-suits-you = Вам удобно: { $dates }
poll-your-answer = Ваш ответ: { $answer }
poll-answer-named = { $name }: { $answer }
poll-option-numbers = { $count ->
        [1] вариант
       *[other] варианты
    } { $numbers }
poll-how-to-change = { $several ->
        [1] Можно отметить ещё. Повторное нажатие снимает отметку.
       *[0] До срока его можно изменить.
    }
poll-answer-recorded = Ответ записан
poll-mark-removed = Отметка снята
poll-other-organisation = За другую организацию
poll-answer-for-each = Ответьте за каждую свою организацию
poll-answer-of = Отвечает { $name }
poll-own-answer-stands = { $name }: организация уже ответила сама. Изменить ответ может только она.
poll-no-such-option = Этого варианта больше нет: опрос изменили. Выберите из нынешних.

poll-results = Ответы
poll-no-answers-yet = Пока никто не ответил
poll-results-follow = Итоги появятся здесь с первым ответом.
poll-no-answers = На опрос никто не ответил
poll-answered = Ответили
poll-turnout = Ответили { $count } из { $total }.
poll-turnout-so-far = Ответили { $count } из { $total }.
poll-unmarked = Без голосов: { $options }
poll-numbered = <b>{ $number }.</b> { $option }
poll-of-organisations = из { $total } { $total ->
        [one] организации
       *[other] организаций
    }
poll-names = { $more ->
        [0] { $names }
       *[other] { $names } и ещё { $more }
    }

poll-best-date = Удобнее всего { $day }
poll-best-date-so-far = Пока удобнее всего { $day }
poll-no-best-date = Ответившим не подошла ни одна дата
# $weekday is the ISO number, from 1 for Monday.
poll-on-weekday = { $weekday ->
        [1] В понедельник
        [2] Во вторник
        [3] В среду
        [4] В четверг
        [5] В пятницу
        [6] В субботу
       *[7] В воскресенье
    }
poll-at-time = { $day } в { $time }
poll-best-attendance = { $when } { $count ->
        [one] сможет { $count } организация
        [few] смогут { $count } организации
       *[many] смогут { $count } организаций
    }.
poll-best-quorum = { $missing ->
        [0] Для кворума этого достаточно.
        [one] До кворума не хватает { $missing } организации с правом голоса.
        [few] До кворума не хватает { $missing } организаций с правом голоса.
       *[many] До кворума не хватает { $missing } организаций с правом голоса.
    }
poll-best-tied = Так же удобно: { $dates }.
poll-quorate = · кворум будет
poll-call-meeting = Созвать: { $day }
poll-call-meeting-on = Созвать собрание на { $day } { $month }
poll-call-meeting-at = Созвать на { $day } { $month }, { $time }
poll-quorate-dates = Кворум соберётся { $dates }.
poll-staff-set-date = Дату назначат организаторы.
poll-what-next = Что дальше
poll-closes-itself = В срок опрос закроется сам, и всем придёт итог.
poll-staff-choose-date = Дату выберут организаторы по итогам опроса.

poll-answers = Кто как ответил
poll-grid = Кому когда удобно
poll-organisation = Организация
poll-own-name = <b>{ $name } (вы)</b>
poll-can-come = Смогут прийти
poll-suits = удобно
poll-does-not-suit = неудобно
poll-no-answer = нет ответа
poll-entered = внесено организаторами
poll-silent = { $count ->
        [one] Не ответила { $count } организация
        [few] Не ответили { $count } организации
       *[many] Не ответили { $count } организаций
    }: { $names }.
poll-find-organisation = Найти организацию
poll-how-to-enter = Чтобы внести ответ за организацию, выберите её в списке.
poll-enter = Внести ответ
poll-correct-entry = Исправить ответ

poll-close = Закрыть опрос
poll-is-closed = Опрос закрыт.
poll-closed = Опрос «{ $title }» закрыт. { $outcome }
poll-outcome = Итог опроса
poll-nothing-chosen = Ни один вариант не выбран.
poll-leader = Больше всего голосов ({ $count }) — за вариант: { $option }.
poll-leaders = Больше всего голосов (по { $count }) — за варианты: { $options }.
