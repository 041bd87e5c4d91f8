# Meetings, ballots, polls and decisions on the start page.


overview-assembly = Общее собрание
overview-meeting = «{ $title }»
overview-meeting-in = { $meeting } — { $days ->
        [0] сегодня в { $time }
        [1] завтра в { $time }
        [one] через { $days } день
        [few] через { $days } дня
       *[other] через { $days } дней
    }.
overview-meeting-running = { $meeting } идёт сейчас.
overview-meeting-summary = { $when } { $missing ->
        [0] Обещавших прийти хватает для кворума.
        [one] Для кворума нужна ещё { $missing } организация.
        [few] Для кворума нужны ещё { $missing } организации.
       *[other] Для кворума нужно ещё { $missing } организаций.
    }
overview-vote-summary = Идёт голосование: голоса принимаются { $until }.

overview-voted = { $count ->
        [one] из { $total } проголосовала
        [few] из { $total } проголосовали
       *[other] из { $total } проголосовали
    }
overview-promised = { $count ->
        [one] из { $total } обещала быть
        [few] из { $total } обещали быть
       *[other] из { $total } обещали быть
    }
overview-present = из { $total } на собрании
overview-promised-ways = Очно — { $in_person }, онлайн — { $online }
overview-can-come-count = В самый удобный день { $count ->
        [one] сможет прийти { $count }
        [few] смогут прийти { $count }
       *[other] смогут прийти { $count }
    }
overview-answered = { $count ->
        [one] из { $total } ответила
        [few] из { $total } ответили
       *[other] из { $total } ответили
    }
overview-can-come = { $count ->
        [one] из { $total } сможет прийти
        [few] из { $total } смогут прийти
       *[other] из { $total } смогут прийти
    }
overview-quorum-reached = Кворум есть
overview-quorum-expected = Для кворума достаточно
overview-quorum-missing = { $count ->
        [one] Нужна ещё { $count } организация
        [few] Нужны ещё { $count } организации
       *[other] Нужно ещё { $count } организаций
    }
overview-in-hall = Голосование идёт в зале

overview-vote-closes = Закроется голосование
overview-poll-closes = Закроется опрос
overview-decisions = Последние решения
overview-all-decisions = Все

# Tasks during a meeting

task-check-in = отметьтесь, если вы на месте
task-check-in-button = Отметиться
task-hall-vote = Голосование идёт в зале, ждём вашего голоса
task-hall-vote-button = Проголосовать
