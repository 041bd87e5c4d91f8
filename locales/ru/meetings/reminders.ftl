# Meeting reminders.

meeting-remind-reply = <b>Напоминаем: ответ нужен до { $until }.</b>
    Ещё не ответили: { $names }
meeting-remind = <b>Напоминаем о собрании.</b>

meeting-to-open-ahead = <b>Собрание «{ $title }» — { $at }.</b>
    В этот день откройте регистрацию: по ней считают кворум и составляют протокол. Утром придёт напоминание.
meeting-to-open-today = <b>Сегодня собрание «{ $title }»: { $at }.</b>
    Откройте регистрацию, когда начнут собираться участники.
meeting-to-open-now = <b>Собрание «{ $title }» должно было начаться, а регистрация не открыта.</b>
    Откройте её сейчас: без неё нет ни кворума, ни протокола.
meeting-to-open-past = <b>Собрание «{ $title }» прошло без регистрации.</b> Оно было назначено на { $at }.
    Внесите, кто на нём был: тогда можно внести голоса и составить протокол. Если собрания не было, перенесите или отмените его.

reminders-open = Напоминания
reminders-of = <b>Когда напомнить тем, кто придёт на собрание «{ $title }»</b>
    { $lines }
    Если время совпадает, приходит одно напоминание.
reminders-on = — { $name }: { $at }
reminders-off = — { $name }: не приходит
reminders-turn-on = Отключить: { $name }
reminders-turn-off = Включить: { $name }
meeting-reminder-week-before = за неделю
meeting-reminder-days-before = за три дня
meeting-reminder-day-before = накануне
meeting-reminder-soon = за два часа
meeting-reminder-hour-before = за час

meeting-replies-over = <b>Срок ответов истёк: собрание «{ $title }».</b> Начало: { $at }.
meeting-replies-all = Ответили все.
meeting-replies-missing = <b>Не ответили: { $count }</b>
    { $lines }
meeting-extend = Продлить срок и напомнить
meeting-extend-until = Если продлить срок, ответить можно будет до { $until }.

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
