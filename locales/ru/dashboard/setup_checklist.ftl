# The steps from an empty cluster to its first meeting.

checklist = Первые шаги
checklist-step-done = Готово
checklist-describe = Опишите кластер
checklist-describe-hint = До этого участники не смогут войти.
checklist-describe-cluster = Описать кластер
checklist-add = { $count ->
        [0] Соберите участников
        [one] Добавлен { $count } участник
        [few] Добавлены { $count } участника
       *[other] Добавлено { $count } участников
    }
checklist-add-hint = Перешлите им приглашение или внесите их сами.
checklist-add-how = <b>Соберите участников.</b> { checklist-add-hint }
checklist-joined = { $joined ->
        [0] Примите заявки, а тех, кого внесли сами, пригласите подключиться
        [one] Подключился { $joined } из { $total }
       *[other] Подключились { $joined } из { $total }
    }
checklist-joined-hint = Кто подключился, тот может голосовать сам.
checklist-invite = Пригласить подключиться
checklist-meeting = Созовите первое собрание
checklist-meeting-hint = Приглашения и напоминания разошлём мы.
checklist-call-meeting = Созвать первое собрание
checklist-done = Первые шаги пройдены.
