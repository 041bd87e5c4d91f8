# Dissenting opinions.

dissent-button = Особое мнение
dissent-button-of = Особое мнение: { $name }
dissent-change = Изменить особое мнение
question-dissent = <b>Напишите особое мнение,</b> до 1000 знаков. Оно войдёт в итоги и протокол с названием организации, даже если голосование тайное; изменить его можно, пока протокол не утверждён.
form-name-dissent = особое мнение
dissent-whose = Чьё особое мнение записать?
dissent-line = <b>Особое мнение, { $name }:</b> { $text }
dissent-recorded = Особое мнение записано: { $name }
dissent-notice = { $name } просит записать особое мнение
dissent-entered-by = { $organisation } (кто внёс: { $name })
dissent-written-itself = Организация { $name } записала особое мнение сама. Изменить его могут только её представители.
dissent-after-the-end = Особое мнение можно записать, когда голосование завершится.
dissent-only-against = Особое мнение записывает организация, которая голосовала против.
dissent-minutes-approved = Протокол № { NUMBER($number, useGrouping: 0) } уже утверждён, особое мнение в него не войдёт. Напишите об этом организаторам: «Спросить организаторов» в меню.
dissent-too-late = Особое мнение принимают в течение { $days } дней после голосования. Напишите об этом организаторам: «Спросить организаторов» в меню.

data-dissents = Ваши особые мнения
data-dissent = «{ $title }»
    { $organisation }: { $text }
