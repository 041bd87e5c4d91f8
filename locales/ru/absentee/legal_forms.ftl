# Labels for the legal form guide; the content is in a data file.

guide = Правовые формы
guide-aside = Справка
guide-aside-text = Чем различаются ассоциация, АНО, фонд и другие формы.
guide-body = Чем различаются правовые формы: учредители, управление, прибыль и ответственность.
guide-form = { $summary }.
guide-more = Подробнее
guide-summary = Особенности
guide-founders = Учредители
guide-governance = Управление
guide-profit = Прибыль
guide-member_liability = Ответственность
guide-exit = Выход
guide-laws = Закон
guide-back = Все формы
guide-column-form = Форма
guide-put-to-vote = Поставить на голосование
label-offered_legal_forms = Формы
question-offered_legal_forms = <b>Какие формы предложить на выбор?</b>
    
    Отметьте их. Свой вариант можно написать.
field-offered_legal_forms = <b>Какие формы предложить на выбор?</b>
guide-ask-with-own = { field-offered_legal_forms }
    
    К отмеченным добавится: { $options }
label-own_legal_forms = Свои варианты
question-own_legal_forms = <b>Какие ещё варианты предложить?</b>
    
    Каждый с новой строки.
question-legal_resolution = <b>Заменить готовый текст решения?</b>
    
    Напишите вариант и свой текст. Например:
    Ассоциация: Создать ассоциацию «Медтех»
guide-compare = Сравнение форм
guide-resolution-gist = Создать специализированную организацию кластера в той форме, которая победит.
guide-resolution-gist-or-existing = Создать специализированную организацию кластера в той форме, которая победит, или возложить её функции на действующую.
guide-comparison = Чем различаются формы
guide-compare-short = Сравнить
guide-is-no-advice = Это справка, а не совет юриста.
guide-to-forms = Справочник форм
guide-in-brief = <b>{ $name }</b>
    { $form ->
        [association] + У каждого участника есть голос
            − Прибыль не делят, нужны взносы
        [ano] + Быстро решает, удобна для субсидий
            − Участники не становятся её членами
        [ooo] + Просто создать, можно зарабатывать
            − Голоса по долям, до 50 участников
        [nao] + Можно привлечь капитал и регион
            − Голоса по акциям, нужен регистратор
        [fund] + Удобен для грантов
            − Нет членства, ликвидация через суд
        [economic_partnership] + Очень гибкое управление
            − Редкая форма, до 50 участников
       *[existing_organisation] + Не нужна регистрация, есть штат
            − Конфликт интересов с её бизнесом
    }
guide-back-to-comparison = К сравнению
guide-question = В какой форме создать специализированную организацию кластера?
guide-agenda-item = Об организационно-правовой форме специализированной организации кластера
guide-option-association = Ассоциация
guide-option-ano = АНО
guide-option-ooo = ООО
guide-option-nao = АО (непубличное)
guide-option-fund = Фонд
guide-option-economic_partnership = Хозяйственное партнёрство
guide-option-existing_organisation = Действующая организация
guide-option-other = Другая форма

# These are stored with a ballot when it is prepared.

guide-hint-association = Один участник — один голос, свободный вход и выход
guide-hint-ano = Некоммерческая организация, которой управляют учредители
guide-hint-ooo = Голоса зависят от долей; можно распределять прибыль
guide-hint-nao = Голоса зависят от акций; можно выплачивать дивиденды
guide-hint-fund = Членства нет; обязателен попечительский совет
guide-hint-economic_partnership = Правила задаёт соглашение; до 50 участников
guide-hint-existing_organisation = Без нового юридического лица; её выберут отдельно
guide-hint-other = Её выберут отдельным решением
guide-resolution-association = Создать специализированную организацию кластера в форме ассоциации (союза).
guide-resolution-ano = Создать специализированную организацию кластера в форме автономной некоммерческой организации.
guide-resolution-ooo = Создать специализированную организацию кластера в форме общества с ограниченной ответственностью.
guide-resolution-nao = Создать специализированную организацию кластера в форме непубличного акционерного общества.
guide-resolution-fund = Создать специализированную организацию кластера в форме фонда.
guide-resolution-economic_partnership = Создать специализированную организацию кластера в форме хозяйственного партнёрства.
guide-resolution-existing_organisation = Возложить функции специализированной организации кластера на действующую организацию, не создавая нового юридического лица. Организацию определить отдельным решением.
guide-resolution-other = Создать специализированную организацию кластера в иной организационно-правовой форме, чем предложенные на голосовании. Форму определить отдельным решением.
