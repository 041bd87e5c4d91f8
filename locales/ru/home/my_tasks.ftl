# My tasks.

task-heading = Ждёт вас
task-empty = Сейчас от вас ничего не нужно.
task-more = И ещё { $count }: /desk
task-delete = Удалить
task-draft = черновик: { $form }
task-until = Срок: { $until }
task-late = <b>Срок прошёл:</b> { $until }
task-next-step = продолжить запуск кластера
