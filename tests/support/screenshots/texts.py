"""What the secretary pastes into the demo cluster. Cells are separated by tabs, as Excel's are."""

from __future__ import annotations

from bot.framework.i18n import Language

NEW_PARTICIPANTS = {
    Language.RU: (
        "Организация\tКонтактное лицо\tДолжность\tПочта\n"
        "ООО «ОртоЛаб»\tИрина Соколова\tДиректор\tsokolova@example.org\n"
        "АО «Сибирская оптика»\tПавел Крылов\tГенеральный директор\tkrylov@example.org\n"
        "ООО «БиоСенсор»\tЕлена Миронова\tДиректор\tmironova@example"
    ),
    Language.EN: (
        "Organisation\tContact person\tPosition\tEmail\n"
        "OrthoLab LLC\tIrene Falconer\tDirector\tfalconer@example.org\n"
        "Siberian Optics JSC\tPaul Wingate\tCEO\twingate@example.org\n"
        "BioSensor LLC\tHelen Merritt\tDirector\tmerritt@example"
    ),
}
"""The last address is incomplete, so that the preview has something to warn of."""

FIGURES = {
    Language.RU: (
        "Организация\tВзнос, руб.\tЭкспорт, млн руб.\n"
        "ООО «Обь-Имплант»\t120000\t48\n"
        "ООО «ДиагноТест-Регион»\t50000\t12\n"
        "ООО «НейроШаг»\t50000\t7"
    ),
    Language.EN: (
        "Organisation\tFee, roubles\tExports, million roubles\n"
        "Titan Implants LLC\t120000\t48\n"
        "DiagnoTest LLC\t50000\t12\n"
        "NeuroStep LLC\t50000\t7"
    ),
}
"""The demo has the first of these columns, and lacks the second."""
