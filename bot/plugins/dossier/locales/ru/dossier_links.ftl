# The dossier's chapter on connectedness, and the annexed register.

dossier-links-some-linked = Действующие связи с другими участниками есть у { $count } из { $total } { $total ->
        [one] организации
       *[other] организаций
    } с правом голоса.
dossier-links-all-linked = Действующие связи с другими участниками есть у каждой организации с правом голоса.
dossier-links-counts = Действующих связей — { $active }{ $contracted ->
        [0] {""}
       *[other] , из них с указанным договором — { $contracted }
    }{ $planned ->
        [0] {""}
       *[other] ; планируемых — { $planned }
    }.
dossier-links-confirmed-only = Учтены только подтверждённые связи.
dossier-links-only-planned = Планируемых связей — { $planned }; действующих пока нет. { $basis }
dossier-links-map = Карта кластера. Стрелка ведёт от поставщика к получателю

dossier-links-with-contract = Договор хотя бы с одним участником кластера указан у { $count } из { $total } { $total ->
        [one] промышленного участника
       *[other] промышленных участников
    }.
dossier-links-own = Ниже приведены сведения самих участников
dossier-links-partly-entered = Ниже учтены и сведения, которые сами участники не подтверждали
dossier-links-source = { $source }.
dossier-links-decree = { $source }; соответствие требованиям постановления Правительства Российской Федерации от 31.07.2015 № 779 в досье не оценивается.
dossier-links-industrial = Связи промышленных участников
dossier-links-participant = Участник
dossier-links-active = Действующих связей
dossier-links-contracted = Из них с договором
dossier-links-planned = Планируемых связей
dossier-links-share = Доля продукции в кластере, %
dossier-links-shares-entered = Долю внесли организаторы: { $names }.
dossier-links-share-unknown = Прочерк — сведений нет.

dossier-links-table = Кооперационные связи (матрица — в приложении { $annex })
dossier-links-subject-and-contract = Предмет, договор
dossier-links-group-contracted = Действуют, указан договор
dossier-links-group-no-contract = Действуют, договор не указан
dossier-links-group-planned = Планируются
dossier-links-contract = Договор: { $contract }
dossier-links-contract-number = Договор { $contract }
dossier-links-contract-stated = договор указан

## The annexed register

dossier-register = Реестр участников
dossier-register-full-name = Полное наименование
dossier-register-short-name = Краткое наименование
dossier-register-status = Статус
dossier-register-takes-part = { $status ->
        [observes] Наблюдатель
       *[votes] Участник
    }
dossier-register-remark = Прочерк — сведений нет или они отдельно не приводятся.
