# Polls: the form, the notice, the results and entering an answer.

polls = Опросы
polls-none = Опросов пока не было.
poll-new = Новый опрос
poll-status-open = опрос, закроется { $at }
poll-status-closed = опрос закрыт
poll-status-cancelled = опрос отозван

record-name-poll = Опрос
form-name-poll = новый опрос
form-send-poll = Отправить опрос
label-poll_question = Вопрос
question-poll_question = <b>Напишите вопрос.</b> Варианты ответа можно дать сразу под ним, каждый с новой строки. Например:

    Какой день вам подходит?
    вторник 10:00
    четверг 15:00
field-poll_question = <b>Вопрос</b>
label-poll_options = Варианты
question-poll_options = <b>Варианты ответа или даты,</b> каждый с новой строки. Один вариант добавится к прежним, а список заменит их. Ответы сохранятся у вариантов, которые остались или в которых исправлена одна буква. Число, похожее на дату, возьмите в кавычки: «1.05».
field-poll_options = <b>Варианты ответа или даты</b> Каждый с новой строки. При правке ответы сохранятся у вариантов, которые остались или в которых исправлена одна буква. Число, похожее на дату, возьмите в кавычки: «1.05».
label-poll_several = Можно несколько
question-poll_several = <b>Можно выбрать несколько вариантов</b> В опросе о датах это можно всегда.
label-poll_until = Срок
question-poll_until = <b>Когда закрыть опрос?</b> Например, «в пятницу» или «20 марта 12:00». Закрытый опрос с новым сроком откроется снова.
field-poll_until = <b>Когда закрыть опрос?</b> Закрытый опрос с новым сроком откроется снова.
poll-until-usual = Неделя или до последней даты
poll-needs-options = Нужны хотя бы два варианта, каждый с новой строки.
poll-too-many-options = Вариантов слишком много: не больше { $most }. Объедините похожие и пришлите список ещё раз.
poll-option-too-long = Вариант «{ $option }» длиннее { $longest } знаков и не поместится на кнопке. Сократите его.
poll-same-options = Два варианта одинаковы. Уберите повтор и пришлите список ещё раз.
poll-bad-date = «{ $option }» не читается как будущая дата. Напишите, например, «12 марта 15:00» или уберите этот вариант.
poll-nobody-to-ask = Спросить некого: в этом органе пока нет ни одной организации.
poll-preview = <b>Проверьте опрос.</b> { $count ->
        [one] Опрашивается { $count } организация
        [few] Опрашиваются { $count } организации
       *[many] Опрашиваются { $count } организаций
    }.
poll-on-dates = Это даты: будет видно, в какие из них соберётся кворум. Ответ «Ни одна не подходит» добавится сам.
poll-not-a-date = «{ $option }» не читается как будущая дата, поэтому кворум по датам считаться не будет.

poll-heading = Опрос: { $question }
poll-date = { $weekday }, { $day }, { $time }
poll-none-suits = Ни одна не подходит
poll-joined = { $first }; { $second }
poll-terms = { $several ->
        [1] Можно выбрать несколько вариантов.
       *[0] Можно выбрать один вариант.
    } Ответы видны всем участникам поимённо. Опрос закроется { $at }.
poll-tally = <b>{ $option }</b> — { $count }{ $quorate ->
        [1] , кворум будет
       *[0] {""}
    }
poll-names = { $more ->
        [0] { $names }
       *[other] { $names } и ещё { $more }
    }
poll-turnout = Ответили: { $count } из { $total }.
poll-quorum = Для кворума нужно организаций с правом голоса: { $quorum }.
poll-own = { $count ->
        [0] { $name }: ждём ваш ответ.
       *[other] { $name }: ответ записан, его можно изменить.
    }
poll-answer-for = За { $name }
poll-answer-of = <b>{ $name }:</b> { $answer }
poll-answers = Кто как ответил
poll-no-answer = нет ответа
poll-entered = { $answer } (внесено организаторами)
poll-enter = Внести ответ
poll-correct-entry = Исправить ответ
poll-own-answer-stands = { $name }: организация уже ответила сама. Изменить ответ может только она.
poll-no-such-option = Этого варианта больше нет: опрос изменили. Выберите из нынешних.
poll-call-meeting = Созвать: { $day }

poll-close = Закрыть опрос
poll-is-closed = Опрос закрыт.
poll-closed = Опрос «{ $title }» закрыт. { $count ->
        [0] Ни один вариант не выбран.
       *[other] Больше всего ответов ({ $count }): { $leaders }.
    }
poll-cancelled-because = <b>Опрос отозван.</b> Причина: { $reason }
