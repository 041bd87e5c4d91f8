# My tasks.

task-heading = <b>Ждёт вас</b>
    { $lines }
task-week = <b>Чего ждут от вас и вашей организации в ближайшие две недели</b>
    { $lines }
task-empty = <b>Сейчас от вас ничего не нужно.</b> Когда что-то понадобится, оно появится здесь.
task-more = И ещё { $count }: они появятся здесь, когда вы закончите с этими.
task-line = — { $what }
task-numbered = ({ $number }) { $what }
task-button-numbered = { $label } ({ $number })
task-line-until = — { $what }, до { $until }
task-line-late = — <b>{ $what }, срок прошёл:</b> { $until }
task-delete = Удалить
task-draft = черновик: { $form }, { $step } из { $total }
task-vote = Голосование № { NUMBER($number, useGrouping: 0) }
