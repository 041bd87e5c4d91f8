# The steps from an empty cluster to its first meeting.

checklist = Первые шаги
checklist-step-done = Готово
checklist-describe = Опишите кластер
checklist-describe-cluster = Описать кластер
checklist-add = { $count ->
        [0] Соберите участников
        [one] Добавлен { $count } участник
        [few] Добавлены { $count } участника
       *[other] Добавлено { $count } участников
    }
checklist-joined = { $joined ->
        [0] Примите заявки, а тех, кого внесли сами, пригласите подключиться
        [one] Подключился { $joined } из { $total }
       *[other] Подключились { $joined } из { $total }
    }
checklist-invite = Пригласить подключиться
checklist-meeting = Созовите первое собрание
checklist-call-meeting = Созвать первое собрание
checklist-done = Первые шаги пройдены.
