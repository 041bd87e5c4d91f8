command-poll = быстрый опрос участников
poll-new = Новый опрос
form-name-poll = новый опрос
question-poll = <b>Вопрос и варианты ответа,</b> каждый с новой строки. Например:

    Какой день вам подходит?
    вторник 10:00
    четверг 15:00
poll-needs-options = Нужны вопрос в первой строке и хотя бы два варианта под ним, каждый с новой строки.
poll-nobody-to-ask = Спросить пока некого: в кластере нет участников.

poll-head = Опрос: { $question }
poll-day = { $weekday ->
    [1] пн
    [2] вт
    [3] ср
    [4] чт
    [5] пт
    [6] сб
   *[7] вс
    }, { $day } { $month ->
    [1] января
    [2] февраля
    [3] марта
    [4] апреля
    [5] мая
    [6] июня
    [7] июля
    [8] августа
    [9] сентября
    [10] октября
    [11] ноября
   *[12] декабря
    }
poll-day-and-time = { $day }, { $time }
poll-joined = { $first }; { $second }
poll-on-dates = Это даты: будет видно, в какие из них соберётся кворум.
poll-not-a-date = «{ $option }» не читается как будущая дата, поэтому кворум по датам считаться не будет.
poll-terms = { $several ->
    [1] Можно выбрать несколько вариантов.
   *[0] Можно выбрать один вариант.
    } Ответы видны всем участникам поимённо. Опрос закроется { $at }.
poll-recipients = { $count ->
    [one] Его получит { $count } организация
    [few] Его получат { $count } организации
   *[many] Его получат { $count } организаций
    }: все участники, включая наблюдателей.
poll-send = Отправить опрос
poll-allow-several = Разрешить несколько ответов
poll-allow-one = Разрешить только один ответ
poll-edit = Изменить текст
poll-sent = Опрос отправлен.
poll-already-sent = Опрос уже отправлен.

poll-tally = <b>{ $option }</b> — { $count }
poll-tally-quorum = <b>{ $option }</b> — { $count }, кворум будет
poll-names = { $more ->
    [0] { $names }
   *[other] { $names } и ещё { $more }
    }
poll-turnout = Ответили: { $count } из { $total }.
poll-turnout-and-quorum = { $turnout } Кворум собрания — { $quorum }, не считая наблюдателей.
poll-own-pending = { $name }: ждём ваш ответ.
poll-own-saved = { $count ->
    [0] { $name }: ничего не отмечено.
   *[other] { $name }: ответ записан, его можно изменить.
    }
poll-chosen = ✓ { $option }
poll-answer-for = За { $name }
poll-other-organisation = Другая организация
poll-not-asked = За эту организацию вы не можете ответить в этом опросе.
poll-answers = Кто как ответил
poll-no-answer = нет ответа
poll-nothing-marked = ничего не отмечено
poll-open = К опросу
poll-schedule = Собрание: { $day }
poll-meeting-start = Начало собрания: { $at }. Его можно изменить перед отправкой.

poll-close = Закрыть опрос
poll-is-closed = Опрос закрыт.
poll-closed = Опрос «{ $title }» закрыт. { $count ->
    [0] Ни один вариант не выбран.
   *[other] Больше всего ответов ({ $count }): { $leaders }.
    }
poll-status-open = опрос, закроется { $at }
poll-status-closed = опрос закрыт
poll-task = ответить на опрос «{ $title }»
