# Bodies: the general assembly, a council, a working group.

bodies = Совет и группы
bodies-only-assembly = Пока есть только общее собрание
bodies-hint = У совета или рабочей группы свой состав и свои правила: на их собрания зовут только их членов, и кворум считается от них.
body-new = Создать совет или группу
body-size = { $count ->
        [0] состав не определён
        [one] { $count } организация
        [few] { $count } организации
       *[many] { $count } организаций
    }
body-dissolved = Распущен
body-of-all = все участники кластера
body-is-elected = состав избран

record-name-body = Совет или группа
form-name-body = совет или группа
body-form-summary = У совета или группы будут свои собрания, голосования и протоколы.
body-review = { $name }: создать с такими правилами?
form-send-body = Создать
label-body_name = Название
question-body_name = <b>Как назвать совет или группу?</b>

    Например, «Совет кластера» или «Рабочая группа по уставу».
field-body_name = <b>Название</b> Например, «Совет кластера» или «Рабочая группа по уставу».
label-body_members = Состав
question-body_members = <b>Кто входит в состав?</b>

    Отметьте организации. Если состав будут избирать, никого не отмечайте.
field-body_members = <b>Состав</b> Если его будут избирать, никого не отмечайте.
label-body_quorum = Кворум
question-body_quorum = <b>Сколько организаций с правом голоса должно участвовать?</b>
body-quorum-gte_half = Не менее половины
body-quorum-gt_half = Больше половины
body-quorum-two_thirds = Две трети
body-quorum-none = Кворум не нужен
label-body_threshold = Большинство
question-body_threshold = <b>Какое большинство нужно для решения?</b>

    Отдельному вопросу можно назначить более строгое.
body-threshold-majority = Простое большинство
body-threshold-two_thirds = Две трети
body-threshold-three_quarters = Три четверти
body-threshold-unanimous = Единогласно
label-body_base = Считать от
question-body_base = <b>От кого считать большинство?</b>
body-base-participating = Участвующих
body-base-eligible = Всех с правом голоса
body-hint-participating = Кто не участвует, на итог не влияет
body-hint-eligible = Кто не участвует, тот решение не поддержал
label-body_notice_days = Срок созыва, дней
question-body_notice_days = <b>За сколько дней созывать собрание?</b>

    Созвать позже тоже можно, но мы об этом предупредим.
label-body_ballot_days = Заочное голосование, дней
question-body_ballot_days = <b>Сколько рабочих дней, самое меньшее, идёт заочное голосование?</b>
body-name-is-taken = Название «{ $name }» уже занято. Выберите другое.
body-days-shape = Напишите число дней от { $least } до { $most }.
label-body_legal_force = Статус решений
question-body_legal_force = <b>Какой статус у решений?</b>

    Рекомендательные решения участников не обязывают. Выбирайте «По уставу», только если устав зарегистрированной организации допускает такое голосование. Юридической силы решениям программа не придаёт.
label-first_legal_force = { label-body_legal_force }
question-first_legal_force = <b>Какой статус у решений этого органа?</b>

    Спрашиваем один раз: это будет сказано в протоколах.
    «{ body-legal-force-advisory }» — участников не обязывают.
    «{ body-legal-force-founding_preparatory }» — организации ещё нет, и вы решаете, как её создать.
    «{ body-legal-force-statutory }» — организация зарегистрирована; сверьте кворум с уставом.
body-legal-force-advisory = Рекомендательные
body-legal-force-founding_preparatory = Подготовка к учреждению
body-legal-force-statutory = По уставу
body-force-not-applied = Новый статус не коснулся собрания «{ $title }»
body-force-earlier = У его решений без голосования остался статус «{ $force }». Пока протокол не подписан, к ним можно применить новый. Уже оформленный протокол придётся оформить заново.
body-force-apply = Применить к собранию { $day }
body-force-cannot-apply = Статус решений этого собрания уже не изменить.
body-charter-note = Для решений по уставу предлагаем кворум «Больше половины» (статья 29 закона № 7-ФЗ): сверьте его с уставом и при необходимости измените. Любой итог станет окончательным только после подписания протокола.

body-dissolved-because = Причина — { $reason }
body-cancelled-title = Состав распущен
body-list-register = В него входят все участники кластера.
body-voters = { $count ->
        [0] Права голоса пока ни у кого нет
       *[other] { $count } с правом голоса
    }
body-member-elected = По итогам выборов { $day }
body-member-by-elected = По итогам довыборов { $day }
body-member-added = Внесли организаторы
body-list-empty = Состав пока не определён
body-list-empty-hint = Проведите выборы или нажмите «Изменить» и отметьте организации.
body-rules = Правила
body-rule-quorum = { $rule ->
       *[gte_half] Кворум — не менее половины голосующих
        [gt_half] Кворум — больше половины голосующих
        [two_thirds] Кворум — две трети голосующих
        [none] Кворум не нужен
    }{ $needed ->
        [0] .
       *[other] : { $needed } из { $voters }.
    }
body-rule-majority = Решение принято, если за него { $threshold ->
       *[majority] больше половины
        [two_thirds] не менее двух третей
        [three_quarters] не менее трёх четвертей
        [unanimous] голоса всех
    } { $base ->
       *[participating] участвующих в голосовании
        [eligible] имеющих право голоса
    }.
body-rule-notice = { $days ->
        [0] Собрание можно созвать в любой срок.
        [one] Собрание созывают за { $days } день.
        [few] Собрание созывают за { $days } дня.
       *[many] Собрание созывают за { $days } дней.
    }
body-rule-ballot = Заочное голосование идёт не меньше { $days } { $days ->
        [one] рабочего дня
       *[other] рабочих дней
    }.
body-rule-force = { $force ->
       *[advisory] Решения рекомендательные: участников они не обязывают.
        [founding_preparatory] Решения готовят учреждение организации.
        [statutory] Решения принимаются по уставу: любой итог окончателен только после подписания протокола.
    }
body-meetings = Собрания и протоколы
body-meetings-none = Собраний и заочных голосований ещё не было
body-meetings-none-hint = Они появятся здесь вместе со своими протоколами.
body-meeting = собрание
body-absentee-vote = заочное голосование
body-meeting-cancelled = Отменено
body-meeting-minutes = протокол № { $number }
body-call-meeting = Созвать собрание
body-repeat-meeting = Как в прошлый раз
body-elect = Провести выборы
body-change-members = Изменить состав
body-election = Итоги выборов
ballot-subject-body = Состав
ballot-is-election = В составе будут только избранные.
ballot-is-election-round = В составе будут только избранные во всех турах.
ballot-is-by-election = Довыборы: избранные дополнят нынешний состав.
body-is-dissolved = «{ $name }»: состав распущен.
body-assembly-not-elected = Общее собрание не избирают: в него входят все участники.

body-cancel = Распустить
body-cancelling = Роспуск совета или группы
question-body_reason = <b>Какова причина роспуска?</b>

    Собрания и протоколы останутся, а причину увидят все участники.
body-cancel-sure = Распустить «{ $title }»?
body-cancel-yes = Да, распустить
body-cancelled = Состав распущен.
body-cancelled-by = Распущен { $at }, { $name }

body-joined = { $organisation } теперь входит в состав. Вам будут приходить приглашения и голосования.
body-left = { $organisation } больше не входит в состав.
body-deleted-notice = Организаторы удалили совет или группу, куда входила ваша организация ({ $organisation }). Собраний там не было.

activity-body_added = Новый совет или группа: { $value }
activity-body_renamed = Новое название совета или группы: { $value }
activity-body_rules_changed = { $value }: изменены правила
activity-body_joined = { $value }: в состав внесена организация { $organisation }
activity-body_elected = { $value }: в состав избрана организация { $organisation }
activity-body_left = { $value }: из состава выбыла организация { $organisation }
activity-body_dissolved = { $value }: состав распущен
activity-body_deleted = { $value }: запись удалена
