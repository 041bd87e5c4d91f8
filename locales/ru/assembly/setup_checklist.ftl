# The checklist of a new cluster.

checklist = Первые шаги
checklist-step-done = { $step } ✓
checklist-describe = Опишите кластер, чтобы участники могли войти
checklist-describe-cluster = Описать кластер
checklist-add = { $count ->
        [0] Добавьте участников: списком или по одному
       *[other] Добавлено участников: { $count }
    }
checklist-wait = Пригласите их присоединиться
checklist-meeting = Созовите первое собрание
checklist-call-meeting = Созвать первое собрание
checklist-done = Первые шаги пройдены.
checklist-joined = Присоединились { $joined } из { $total }
checklist-invite = Пригласить участников
