# My tasks.

task-heading = Ждёт вас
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
task-next-step = Запуск кластера ещё не закончен
