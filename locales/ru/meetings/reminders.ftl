# Meeting reminders.

meeting-remind-reply = Вы придёте? Ещё не ответили: { $names }
meeting-remind = Напоминаем о собрании: { $title }
meeting-remind-check-in = Отметиться можно будет в карточке собрания, когда организаторы откроют регистрацию.

meeting-to-open-ahead = Собрание «{ $title }» — { $at }
meeting-to-open-ahead-hint = В этот день откройте регистрацию: по ней считают кворум и составляют протокол. Утром придёт напоминание.
meeting-to-open-today = Сегодня собрание «{ $title }»: { $at }
meeting-to-open-today-hint = Откройте регистрацию, когда начнут собираться участники.
meeting-to-open-now = Собрание «{ $title }» должно было начаться, а регистрация не открыта
meeting-to-open-now-hint = Откройте её сейчас: без неё нет ни кворума, ни протокола.
meeting-to-open-past = Собрание «{ $title }» прошло без регистрации
meeting-to-open-past-hint = Оно было назначено на { $at }.
    Внесите, кто на нём был: тогда можно внести голоса и составить протокол. Если собрания не было, перенесите или отмените его.

meeting-replies-over = Ответы на приглашение: { $title }
meeting-replies-missing = Не ответили

# Organiser tasks for meetings.

task-meeting-under-way = идёт собрание: { $title }
task-quorum-phone = <b>для кворума не хватает ответов: { $title }, { $at }.</b> Обещали участвовать { $promised }, нужно { $needed }. Позвоните:
    { $lines }
task-quorum-move = <b>кворума не будет: { $title }, { $at }.</b> Ответили все, обещали участвовать { $promised }, нужно { $needed }. Перенесите собрание.
task-replies-due = ещё не ответили { $count ->
        [one] { $count } организация
        [few] { $count } организации
       *[other] { $count } организаций
    }: { $title }
