# The organisers' weekly note.

note-title = Неделя в кластере
note-placeholder = Посмотрите, какие дела ждут вас на этой неделе.
note-eyebrow = Неделя в кластере · { $day }
note-task-count = { $count ->
        [one] вас ждёт { $count } дело
        [few] вас ждут { $count } дела
       *[other] вас ждут { $count } дел
    }
note-event-count = { $count ->
        [one] впереди { $count } событие
        [few] впереди { $count } события
       *[other] впереди { $count } событий
    }
note-start-with-task = Начните с самого срочного.
note-start-with-event = Срочных дел нет. Вот ближайшее событие.
note-other-tasks = Другие дела
note-more-tasks = И ещё { $count ->
        [one] { $count } дело
        [few] { $count } дела
       *[other] { $count } дел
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
