### The picture of the cluster map. A role's title has room for about 25 characters.

map-alt = Карта кластера: кто кому поставляет, по ролям участников. Те же сведения есть в тексте.
map-stage-resources = Разработка и ресурсы
map-stage-production = Производство
map-stage-market = Рынок и поддержка
map-role-science = Наука
map-role-engineering = Инжиниринг и испытания
map-role-supplier = Поставщики
map-role-infrastructure = Инфраструктура
map-role-education = Образование
map-role-core_manufacturer = Производители
map-role-medical = Медицинские организации
map-role-finance = Финансы
map-role-distribution = Сбыт и сервис
map-role-association = Отраслевые объединения
map-role-authority = Органы власти
map-role-supplies = Поставляют
map-role-supplies_and_receives = Поставляют и получают
map-role-receives = Получают
map-role-other = Другие участники
map-planned = планируется
map-active = связь действует
map-contract = действует, указан договор
map-counted = { $planned ->
        [0] число связей от поставщиков к получателям
       *[other] число связей от поставщиков к получателям, включая планируемые
    }

## The number is put in after translation, so it cannot select a plural form.

map-more = и ещё { $number }
map-unnamed = организаций: { $number }
map-inside = связей в группе: { $number }
map-left-out = показаны основные направления; других связей между группами — { $number }
