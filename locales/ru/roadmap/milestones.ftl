# Milestone card, history and progress reports.

milestone-title = № { NUMBER($number, useGrouping: 0) }. { $title }
milestone-left = { $days ->
        [0] { $due } (сегодня)
        [one] { $due } (остался { $days } день)
        [few] { $due } (осталось { $days } дня)
       *[other] { $due } (осталось { $days } дней)
    }
milestone-left-late = { $days ->
        [one] { $due } (прошёл { $days } день)
        [few] { $due } (прошло { $days } дня)
       *[other] { $due } (прошло { $days } дней)
    }
milestone-needs = До неё нужны
milestone-done-on = выполнена { $day }
milestone-status-done = выполнена
milestone-status-planned = запланирована
milestone-status-in_progress = в работе
milestone-status-postponed = перенесена
milestone-status-reported = выполнение ждёт подтверждения
milestone-status-overdue = просрочена
milestone-status-cancelled = отменена
milestone-problem-is = <b>Проблема</b> ({ $at }): { $note }
milestone-move-asked = <b>{ $by } просит перенести срок на { $day }.</b> Причина: { $note }
milestone-organiser = организатор
milestone-by-representative = { $role } ({ $who })
milestone-by-organiser = { $who } ({ $role })
milestone-by-forgotten = { $role }
milestone-done-note = Что сделано: { $note }

milestone-start = Взять в работу
milestone-done = Отметить выполнение
milestone-problem = Есть проблема
milestone-problem-solved = Проблема решена
milestone-move = Перенести срок
milestone-file = Файл
milestone-history = История
milestone-card-back = К вехе
milestone-open = Веха № { NUMBER($number, useGrouping: 0) }

milestone-history-of = История вехи № { NUMBER($number, useGrouping: 0) }
milestone-event-added = { $at }, { $by }: внесена в дорожную карту
milestone-event-started = { $at }, { $by }: взята в работу
milestone-event-assigned = { $at }, { $by }: другой ответственный{ $note }
milestone-event-reopened = { $at }, { $by }: открыта снова
milestone-event-cancelled = { $at }, { $by }: отменена{ $note }
milestone-event-done = { $at }, { $by }: сообщено о выполнении, { $outcome }{ $note }{ $answer }
milestone-event-problem = { $at }, { $by }: проблема, { $outcome }{ $note }
milestone-event-postponement = { $at }, { $by }: перенос с { $was } на { $new }, { $outcome }{ $note }{ $answer }
milestone-event-note = . { $note }
milestone-event-answer = . Ответ: { $answer }
milestone-outcome-waiting = ждёт ответа
milestone-outcome-yes = принято
milestone-outcome-no = не принято

milestone-file-of = Файл о выполнении вехи № { NUMBER($number, useGrouping: 0) }.
milestone-sent-done = Отчёт о вехе № { NUMBER($number, useGrouping: 0) } отправлен: выполнение ждёт подтверждения.
milestone-sent-problem = Сообщение о проблеме с вехой № { NUMBER($number, useGrouping: 0) } отправлено организаторам.
milestone-sent-postponement = Просьба о переносе вехи № { NUMBER($number, useGrouping: 0) } отправлена организаторам.
milestone-reported-done = { $by } сообщает: веха № { NUMBER($number, useGrouping: 0) } выполнена
milestone-reported-problem = { $by } сообщает о проблеме с вехой № { NUMBER($number, useGrouping: 0) }
milestone-reported-postponement = { $by } просит перенести срок вехи № { NUMBER($number, useGrouping: 0) }
milestone-problem-over = Проблема с вехой № { NUMBER($number, useGrouping: 0) } «{ $title }» решена

milestone-not-yours = За эту веху отвечает другая организация: сообщать о ней могут её представители и организаторы.
milestone-is-done = Эта веха уже выполнена. Если это ошибка, организатор может открыть её снова.
milestone-is-cancelled = Эта веха отменена. Действующие вехи: /roadmap.
milestone-is-reported = О выполнении этой вехи уже сообщено. Дождитесь, пока организатор подтвердит или вернёт её.
milestone-is-in-work = Эта веха уже в работе.
milestone-due-past = Этот срок уже прошёл: { $day }. Укажите сегодняшний день или более поздний.
milestone-due-same = У вехи и сейчас этот срок. Укажите другой день.
milestone-report-settled = На это уже ответили. Показываем, как обстоят дела сейчас.
milestone-report-pending = Такое сообщение уже ждёт ответа организатора.
milestone-problem-known = О проблеме уже сообщено. Когда она решится, нажмите «Проблема решена»; тогда можно сообщить о новой.
milestone-move-pending = Просьба о переносе уже ждёт ответа организатора.
milestone-missing = Такой вехи нет. Дорожная карта: /roadmap.
milestone-no-file = К сообщению о выполнении файл не приложен.

question-done_note = <b>Что сделано?</b> Результат, номер и дата документа. Организатор прочтёт это и подтвердит выполнение.
question-done_file = <b>Приложите документ,</b> если он есть: Word, Excel, PDF или фото до 20 МБ.
question-milestone_problem = <b>Что мешает?</b> Ответ получат организаторы и увидят все, кто откроет веху.
question-new_due = <b>На какой день перенести срок?</b> Например: 12 августа, в пятницу, через 2 недели.
question-why_moved = <b>Почему срок переносится?</b> Причина останется в истории вехи.
label-done_note = Что сделано
label-done_file = Документ
label-new_due = Новый срок
label-why_moved = Причина
form-name-milestone_done = сообщение о выполнении вехи
form-send-milestone_done = Отправить отчёт
form-name-milestone_problem = проблема с вехой
form-name-milestone_move = перенос срока вехи
form-send-milestone_move = Перенести срок
form-name-postponement = перенос срока вехи
form-send-postponement = Отправить просьбу
milestone-subject = веха «{ $title }»

milestones-pending-button = Напомнить, отметить ответ
milestone-by-word = со слов ответственного, { $source }; отметил { $who }
milestone-not-yet = Ещё не выполнена

# Organiser actions on milestones.

milestone-confirm = Подтвердить
milestone-return = Вернуть в работу
milestone-approve = Разрешить перенос
milestone-keep-due = Оставить срок
milestone-responsible = Ответственный
milestone-cancel = Отменить веху
milestone-reopen = Открыть снова
milestone-choose = Какая организация отвечает за веху № { NUMBER($number, useGrouping: 0) }?

milestone-reached = Веха № { NUMBER($number, useGrouping: 0) } «{ $title }» выполнена { $day }
milestone-opens = Теперь можно начинать
milestone-returned = Выполнение вехи № { NUMBER($number, useGrouping: 0) } «{ $title }» не подтверждено: она снова в работе
milestone-moved = Срок вехи № { NUMBER($number, useGrouping: 0) } «{ $title }» перенесён
milestone-was-due = Было
milestone-new-due = Стало
milestone-not-moved = Срок вехи № { NUMBER($number, useGrouping: 0) } «{ $title }» остаётся прежним
milestone-assigned = За веху № { NUMBER($number, useGrouping: 0) } «{ $title }» теперь отвечает { $name }
milestones-left-alone = Организация { $name } сейчас не участвует в кластере и не отвечает за вехи. Выберите, кто отвечает теперь
milestone-reopened = Веха № { NUMBER($number, useGrouping: 0) } «{ $title }» открыта снова
milestone-cancelled = Веха № { NUMBER($number, useGrouping: 0) } «{ $title }» отменена

milestone-cancel-sure = <b>Отменить веху № { NUMBER($number, useGrouping: 0) } «{ $title }»?</b> Она исчезнет из дорожной карты, вернуть её будет нельзя.
    Об отмене сразу узнают представители организации: { $name }.
    Причина: { $reason }

question-done_returned = <b>Чего не хватает?</b> Ответственный исправит и сообщит снова.
question-due_kept = <b>Почему срок остаётся прежним?</b> Ответ получит ответственный.
question-milestone_cancel = <b>Почему веха отменяется?</b> Веха исчезнет из дорожной карты, напоминаний о ней не будет.
form-name-done_returned = возврат вехи в работу
form-name-due_kept = отказ в переносе срока
form-name-milestone_cancel = отмена вехи
form-send-milestone_cancel = Отменить веху

milestone-not-done = Эта веха не выполнена: открывать её снова не нужно.
milestone-theirs-already = Эта организация и сейчас отвечает за веху. Выберите другую.
