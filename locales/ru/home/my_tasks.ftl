# My tasks.

task-heading = Ждёт вас
task-count = { $count ->
        [0] Сейчас от вас ничего не нужно
        [one] Вас ждёт { $count } задача
        [few] Вас ждут { $count } задачи
       *[other] Вас ждут { $count } задач
    }
task-empty = Сейчас от вас ничего не нужно
task-empty-hint = Когда понадобится ваш ответ или голос, мы напишем, и это появится здесь.
task-more = И ещё { $count ->
        [one] { $count } задача
        [few] { $count } задачи
       *[other] { $count } задач
    }.
task-delete = Удалить
task-draft = Остался черновик
task-late = <b>срок прошёл</b> { $day }
task-was-due = срок прошёл { $day }
task-next-step = Запуск кластера ещё не закончен
with-marker = { $marker } { $text }
