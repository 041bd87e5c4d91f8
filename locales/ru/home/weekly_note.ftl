# The organisers' weekly note.

note-title = Неделя в кластере
note-placeholder = Посмотрите, какие дела ждут вас на этой неделе.
note-eyebrow = Неделя в кластере · { $day }
note-task-count = { $count ->
        [one] вас ждёт { $count } задача
        [few] вас ждут { $count } задачи
       *[other] вас ждут { $count } задач
    }
note-event-count = { $count ->
        [one] впереди { $count } событие
        [few] впереди { $count } события
       *[other] впереди { $count } событий
    }
note-start-with-task = Начните с самого срочного.
note-start-with-event = Срочных задач нет. Вот ближайшее событие.
note-other-tasks = Другие задачи
note-more-tasks = И ещё { $count ->
        [one] { $count } задача
        [few] { $count } задачи
       *[other] { $count } задач
    }
note-more-events = И ещё { $count ->
        [one] { $count } событие
        [few] { $count } события
       *[other] { $count } событий
    }
note-answers = Как идут ответы
note-count = { $number } { $unit }
note-until = До { $day }
note-subject = Неделя в кластере: { $summary }
note-why = Сводка приходит раз в неделю, пока есть дела.
