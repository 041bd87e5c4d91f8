# Connectedness: figures, map, matrix and benchmarks.

connectedness-title = Связанность кластера
connectedness-links = Подтверждённых связей
connectedness-links-value = { $total }, из них действующих: { $active }
connectedness-pairs = Связанных пар
connectedness-group = Крупнейшая связанная группа
connectedness-part = { $part } из { $total }
connectedness-density = Плотность связей
connectedness-decimal = { $whole },{ $tenths } % возможных пар
connectedness-industrial = Промышленных участников
connectedness-against = { $count } (ориентир: от { $minimum }){ $unknown ->
        [0] {""}
       *[other] ; не учтены участники без роли в кластере: { $unknown }
    }
connectedness-basis = Пары, группа и плотность посчитаны по действующим связям участников с правом голоса.
connectedness-unlinked = Без действующих связей: { $count }
connectedness-linked = С действующими связями: { $count }
connectedness-awaiting = Ещё не подтвердили связь: { $count }
connectedness-counts = Поставляет: { $given }, получает: { $received }

connectedness-map = Кто кому поставляет
connectedness-map-part = { $shown } из { $total } партнёров: { $organisation }
connectedness-map-alt = Карта связей. Те же сведения есть в списке.
connectedness-legend = Стрелка — к получателю, пунктир — связь планируется
connectedness-legend-unlinked = Красным — участники без действующих связей

connectedness-matrix = Матрица в Excel
connectedness-matrix-title = Матрица связанности
connectedness-matrix-corner = Строки — поставщики, столбцы — получатели.
    В ячейках — число действующих связей,
    в скобках — планируемых.
connectedness-matrix-count = Действующих связей (планируемых)

benchmarks-title = Доли и ориентиры
benchmarks-share-rule = Ориентир: другие участники используют от { $minimum } % продукции каждого промышленного участника. Доли указывают сами организации.
benchmarks-share = { $name }: { $percent } %
benchmarks-below = Доля ниже ориентира: { $count }
benchmarks-undeclared = Доля не указана: { $count }
benchmarks-reached = Доля не ниже ориентира: { $count }
benchmarks-others = Доли остальных участников: { $count }
benchmarks-without-role = Роль в кластере не указана, заполните её в карточке: { $count }
benchmarks-checked = Это ориентиры, а не проверка соответствия закону. Дата сверки с действующими требованиями: { $day }.
benchmarks-unchecked = Это ориентиры, а не проверка соответствия закону. С действующими требованиями их ещё не сверяли.
benchmarks-edit = Изменить ориентиры
benchmarks-saved = Ориентиры сохранены.
benchmarks-count-shape = Нужно целое число, например 10.
form-name-benchmarks = ориентиры связанности
form-send-benchmarks = Сохранить
question-min_share_percent = <b>Какую долю продукции взять за ориентир?</b> В процентах, например 20.
question-min_industrial = <b>Какое число промышленных участников взять за ориентир?</b> Это производители, поставщики и инжиниринговые компании с правом голоса.
question-benchmarks_checked_on = <b>Когда вы сверяли ориентиры с действующими требованиями?</b> Например, 05.07.2016.
label-min_share_percent = Доля продукции, %
label-min_industrial = Промышленных участников
label-benchmarks_checked_on = Дата сверки
