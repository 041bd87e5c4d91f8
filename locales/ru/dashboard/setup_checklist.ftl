# The steps from an empty cluster to its first meeting.

checklist = Первые шаги
checklist-step-done = Готово
checklist-describe = Опишите кластер
checklist-describe-hint = До этого участники не смогут войти.
checklist-describe-cluster = Описать кластер
checklist-add = { $count ->
        [0] Добавьте участников
        [one] Добавлен { $count } участник
        [few] Добавлены { $count } участника
       *[other] Добавлено { $count } участников
    }
checklist-add-hint = Для начала достаточно названий.
checklist-joined = { $joined ->
        [0] Пригласите их подключиться
        [one] Подключился { $joined } из { $total }
       *[other] Подключились { $joined } из { $total }
    }
checklist-joined-hint = Кто подключился, тот может голосовать сам.
checklist-invite = Пригласить участников
checklist-meeting = Созовите первое собрание
checklist-meeting-hint = Приглашения и напоминания разошлём мы.
checklist-call-meeting = Созвать первое собрание
checklist-done = Первые шаги пройдены.
