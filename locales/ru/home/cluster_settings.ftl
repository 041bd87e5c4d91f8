# The cluster's settings.

command-settings = настройки кластера
cluster-settings = Настройки кластера
settings-identifiers = ИНН в заявке
settings-identifiers-required = обязателен
settings-identifiers-optional = необязателен
settings-identifiers-hint = Если он необязателен, иностранной компании или рабочей группе достаточно названия, имени и телефона. Сами вы всегда можете добавить или загрузить участников без ИНН.
settings-switch-from-required = Сделать необязательным
settings-switch-from-optional = Сделать обязательным
settings-saved = Сохранено.
