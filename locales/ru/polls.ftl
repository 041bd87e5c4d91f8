# Polls: the form, the notice, the results and entering an answer.

polls = Опросы

record-name-poll = Опрос
search-kind-poll = Опросы
form-name-poll = новый опрос
form-send-poll = Отправить опрос
label-poll_kind = Вид опроса
question-poll_kind = <b>Подобрать дату или узнать мнение?</b>
poll-kind-date = Опрос: подобрать дату
poll-kind-opinion = Опрос: узнать мнение
label-poll_body = Кому
question-poll_body = <b>Кого спросим?</b>

    Общее собрание — это все участники, включая наблюдателей.
label-poll_question = Вопрос
question-poll_question = <b>Какой вопрос и какие варианты?</b>

    Каждый с новой строки. Например:
    Где провести выставку?
    В технопарке
    В университете
field-poll_question = <b>Вопрос</b>
poll-ask-purpose = <b>Для чего подбираем дату?</b>

    Например: Когда вам удобно провести стратегическую сессию?
poll-ask-question-again = <b>Как сформулировать вопрос?</b>
label-poll_dates = Даты
question-poll_dates = <b>Какие даты предложить?</b>
    
    Каждая с новой строки. Например:
    завтра в 10:00
    через неделю в 15:00
field-poll_dates = <b>Даты</b> Каждая с новой строки, например «через неделю в 15:00».
label-poll_options = Варианты
question-poll_options = <b>Какие варианты?</b>

    Каждый с новой строки.
poll-options-how-to-add = Одна строка добавится к прежним, а список заменит их.
label-poll_anonymity = Анонимность
question-poll_anonymity = <b>Опрос с именами или анонимный?</b>
    
    В анонимном вы увидите, кто ответил, но не увидите как. Итог появится после закрытия, если ответят хотя бы три разных человека, не считая организаторов.
poll-anonymity-named = С именами
poll-anonymity-anonymous = Анонимный
label-poll_several = Можно несколько
question-poll_several = <b>Можно выбрать несколько вариантов</b>
label-poll_until = Срок
question-poll_until = <b>Когда закрыть опрос?</b>

    Напишите дату или, например, «через неделю» или «завтра в 12:00».
field-poll_until = <b>Когда закрыть опрос?</b>
poll-until-usual = До пяти рабочих дней
poll-needs-options = Нужны хотя бы два варианта. Отправьте все сразу, каждый с новой строки.
poll-too-many-options = Вариантов слишком много: не больше { $most }. Объедините похожие и отправьте список ещё раз.
poll-option-too-long = Вариант «{ $option }» длиннее { $longest } знаков. Сократите его и отправьте список ещё раз.
poll-same-options = Два варианта одинаковы. Уберите повтор и отправьте список ещё раз.
poll-bad-date = «{ $option }» не читается как будущая дата. Отправьте даты ещё раз, каждую с новой строки. Пример даты: «через неделю в 15:00».
poll-nobody-to-ask = Спросить некого: здесь пока нет ни одной организации.
poll-review = Отправить опрос?
poll-to = { $body }:
poll-edit-drops = ⚠️ <b>{ $count ->
        [one] Пропадёт ответ { $count } организации
       *[other] Пропадут ответы { $count } организаций
    }.</b> Исправленный вариант считается новым, даже если это опечатка. Мы объясним это и попросим ответить ещё раз.
poll-edit-leaves-out = ⚠️ <b>{ $count ->
        [one] Пропадёт ответ { $count } организации,</b> которую
       *[other] Пропадут ответы { $count } организаций,</b> которых
    } мы больше не спрашиваем.
poll-answer-dropped = Организаторы изменили варианты, поэтому ваша отметка снята. Пожалуйста, ответьте ещё раз.

poll-kind-dates = Выбор даты
poll-kind-opinions = Сбор мнений
poll-state-open = Идёт опрос
poll-state-closed = Опрос закрыт
poll-state-cancelled = Опрос отозван
poll-why-cancelled = Почему опрос отозван
poll-is-by-name = Ответы видны поимённо
poll-is-anonymous = Опрос анонимный: организаторы видят, кто ответил, но не видят ответов
poll-totals-follow = Общий итог покажем после закрытия, если ответят хотя бы три человека, не считая организаторов.
poll-too-few-answers = Итог не показываем: ответили меньше трёх человек, не считая организаторов.
poll-can-have-no-totals = ⚠️ <b>Итога не увидит никто, даже вы.</b> Нужны ответы трёх человек из трёх организаций, не считая организаторов, а столько не наберётся.
poll-would-have-no-totals = ⚠️ <b>Итога не увидит никто, даже вы:</b> пока ответили меньше трёх человек, не считая организаторов.
poll-closes-too-late = ⚠️ Опрос закроется только { $at }, а первая из дат — { $day }. Чтобы получить ответы вовремя, сократите срок.
poll-anonymous-is-awaited = Вашего ответа ждёт анонимный опрос «{ $question }»
poll-reply-is-by-name = ⚠️ <b>Сообщение не анонимно и в опросе не учитывается.</b> Организаторы видят его с вашим именем. На сам опрос отвечают только кнопками.
poll-email-reply-is-by-name = { email-answer-can-change }. Отвечайте кнопками: ответное письмо придёт организаторам с вашим именем и в опросе учтено не будет
poll-given-by-another = <b>За вашу организацию уже ответил другой человек.</b> Если выберете вариант, ваш ответ заменит прежний.
poll-answered-meanwhile = Ничего не записано: за вашу организацию уже ответил другой человек. Заменить его ответ можно в карточке опроса.
poll-not-shown-by-link = Письмо могут переслать, поэтому ваши отметки видны только после входа на сайт
poll-date = { $weekday }, { $day }, { $time }
poll-none-suits = Ни одна не подходит
poll-terms = { $several ->
        [1] Можно выбрать несколько вариантов.
       *[0] Можно выбрать один вариант.
    } { $anonymous ->
        [1] Опрос анонимный.
       *[0] Ответы видны всем участникам поимённо.
    } Опрос идёт до { $at }.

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
poll-your-answer-for = Ваш ответ за { $name }: { $answer }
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
poll-turnout = { $count ->
        [one] Ответила
       *[other] Ответили
    } { $count } из { $total }.
poll-turnout-so-far = { $count ->
        [one] Ответила
       *[other] Ответили
    } { $count } из { $total }.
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
poll-best-tied = Так же удобно: { $dates }.
poll-call-meeting = Созвать: { $day }
poll-call-meeting-on = Созвать собрание на { $day } { $month }
poll-call-meeting-at = Созвать на { $day } { $month }, { $time }
poll-open-meeting = Открыть собрание
poll-has-meeting = Собрание по опросу «{ $question }» уже созвано.
poll-staff-set-date = Дату назначат организаторы.
poll-what-next = Что дальше
poll-closes-itself = В срок опрос закроется сам, и всем придёт итог.

poll-answers = Кто как ответил
poll-who-answered = Кто ответил
poll-has-answered = ответ есть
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

poll-close = Закрыть и разослать итог всем
poll-close-without-totals = Закрыть без итога
poll-close-sure = Закрыть опрос?
poll-cannot-reopen = Он анонимный, поэтому открыть его снова будет нельзя.
poll-is-closed = Опрос закрыт.
poll-closed = Опрос «{ $title }» закрыт. { $outcome }
poll-outcome = Итог опроса
poll-nothing-chosen = Ни один вариант не выбран.
poll-leader = Больше всего голосов ({ $count }) набрал вариант «{ $option }».
poll-leaders = Больше всего голосов (по { $count }) набрали варианты: { $options }.
