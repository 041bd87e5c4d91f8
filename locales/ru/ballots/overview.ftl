# Ballot list and card.

ballot-missing = Такого голосования нет. Список голосований: /ballots.

ballots-list = <b>Голосования</b>
    Чтобы увидеть карточку голосования, выберите его.
ballots-none = <b>Голосований пока нет.</b> Когда голосование откроется, представители голосующих организаций получат сообщение.
ballots-back = Все голосования
ballot-list-line = { $state ->
        [ahead] Скоро: { $title }
        [open] <b>{ $title }</b> (идёт)
       *[over] { $title } (завершено)
    }
ballot-prepared-line = Готовится: { $title }
ballot-decisions = Решения
ballot-guide = Справочник форм
ballot-new = Новое голосование

ballot-head = <b>Голосование № { NUMBER($number, useGrouping: 0) } «{ $title }»</b>
    { $question }
ballot-head-ahead = <b>Голосование «{ $title }»</b>
    { $question }
ballot-at-item = Вопрос { $item } повестки собрания.
ballot-option = — { $option }
ballot-opens = Откроется { $at }. { $until } Представители голосующих организаций получат сообщение.
ballot-until = Голосовать можно до { $at }.
ballot-until-or-earlier = Голосовать можно до { $at }. Организаторы могут закрыть голосование раньше.
ballot-until-by-hand = Закроют голосование организаторы.
ballot-until-minutes = { $minutes ->
        [one] Голосовать можно { $minutes } минуту после открытия.
        [few] Голосовать можно { $minutes } минуты после открытия.
       *[other] Голосовать можно { $minutes } минут после открытия.
    }
ballot-is-open = Голосование идёт. { $until }
ballot-turnout = Проголосовало { $took_part } из { $eligible }.
ballot-turnout-at-meeting = Проголосовало { $took_part }, на собрании присутствует { $present } из { $eligible }.
ballot-roll = Список имеющих право голоса составлен при открытии и не меняется. Итоги придут после закрытия.
ballot-check = Проверить список
ballot-checked = { $state ->
        [same] <b>С открытия голосования ничего не изменилось:</b> вопрос, правила подсчёта и список имеющих право голоса прежние.
       *[changed] <b>Вопрос, правила подсчёта или список имеющих право голоса изменились после открытия.</b> Сообщите об этом организаторам.
    }
    Контрольная сумма: <code>{ $checksum }</code>. Она посчитана при открытии и станет другой, если изменить хотя бы одно слово. Чтобы убедиться самостоятельно, запишите её и сверьте после закрытия.
ballot-more = Подробнее
ballot-rules-of = <b>Как считают голоса: «{ $title }»</b>
ballot-being-counted = Голосование завершено, итог подводится и придёт сообщением.
ballot-option-association = Ассоциация
ballot-option-ano = АНО
ballot-option-ooo = ООО
ballot-option-nao = АО (непубличное)
ballot-option-fund = Фонд
ballot-option-hoz_partnership = Хозяйственное партнёрство
ballot-option-existing_org = Действующая организация
ballot-option-other = Другая форма

ballot-open-card = Карточка голосования
ballot-progress = Ход голосования
ballot-subject = голосование «{ $title }»

task-ballot-ahead = голосование «{ $title }» откроется { $at }
task-ballot = проголосовать от имени организации { $name }: голосование № { NUMBER($number, useGrouping: 0) } «{ $title }»
