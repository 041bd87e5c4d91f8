# The cluster's rules, and what voters are told about departures from them.

rules-change = Изменить правила
form-name-rules = правила кластера
form-send-rules = Изменить правила
rules-sure = <b>Правила кластера.</b> Изменения действуют сразу. Созванные собрания и объявленные голосования сохранят свои правила.
question-rules_quorum = <b>Сколько организаций с правом голоса должно участвовать?</b>
label-rules_quorum = Кворум
rules-quorum-gte_half = Не менее половины
rules-quorum-gt_half = Больше половины
rules-quorum-two_thirds = Две трети
rules-quorum-none = Не нужен
question-rules_threshold = <b>Какое большинство нужно для решения по умолчанию?</b>
label-rules_threshold = Большинство
rules-threshold-majority = Больше половины
rules-threshold-two_thirds = Две трети
rules-threshold-three_quarters = Три четверти
rules-threshold-unanimous = Единогласно
question-rules_whole = <b>От кого считать большинство?</b>
label-rules_whole = Считается от
rules-whole-participating = Участвующих
rules-whole-eligible = Всех с правом голоса
question-rules_notice_days = <b>За сколько дней созывать собрание?</b> Если созвать позже, это будет указано в приглашении и протоколе.
label-rules_notice_days = Дней на извещение
rules-days-shape = Напишите число дней от 0 до { $most }.
question-rules_decision_class = <b>Какую силу имеют решения?</b> Выбирайте устав, только если устав зарегистрированной организации допускает такое голосование.
label-rules_decision_class = Решения
rules-decision-class-advisory = Рекомендательные
rules-decision-class-statutory = По уставу
rules-terms = кворум — { $quorum ->
       *[gte_half] не менее половины
        [gt_half] больше половины
        [two_thirds] две трети
        [none] не нужен
    }; для решения — { $threshold ->
       *[majority] больше половины голосов
        [two_thirds] две трети голосов
        [three_quarters] три четверти голосов
        [unanimous] все голоса
        [plurality] наибольшее число голосов
    } { $whole ->
       *[participating] участвующих
        [eligible] имеющих право голоса
    }

ballot-rules-cluster = Правила кластера
ballot-rules-plurality = У кого больше голосов
ballot-rules-no_quorum = Без кворума
ballot-weaker = У этого голосования свои правила: { $terms }. Они мягче правил кластера.
ballot-early-on = Разрешить закрыть досрочно
ballot-early-off = Ждать до срока
ballot-until-or-all = Голосовать можно до { $at }. Голосование закроется раньше, как только каждая организация сама подаст или подтвердит голос.
ballot-until-week = Голосовать можно неделю после открытия.
ballot-until-week-or-all = Голосовать можно неделю после открытия. Голосование закроется раньше, как только каждая организация сама подаст или подтвердит голос.

meeting-short-notice = Собрание созвано позже срока. Дней на извещение: { $days }, по правилам кластера — { $required }.
minutes-ballot-note = Голосование «{ $title }». { $note }
minutes-quorum-rule = По правилам кластера кворум { $quorum ->
       *[gt_half] — больше половины участников с правом голоса.
        [two_thirds] — две трети участников с правом голоса.
        [none] не нужен.
    }
roll-changed = С прошлого голосования: { $changes }. Имена — в «{ $button }».
roll-count-added = новых организаций в списке голосующих — { $count }
roll-count-removed = выбыло из списка голосующих — { $count }
roll-count-listed = представителей внесено организаторами — { $count }
roll-changes = Что изменилось с прошлого голосования
roll-change-added = { $organisation }: теперь голосует
roll-change-removed = { $organisation }: больше не голосует
roll-change-listed = { $organisation }: организаторы внесли представителя — { $name }
