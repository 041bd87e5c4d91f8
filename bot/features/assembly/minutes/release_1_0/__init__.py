"""Minutes as version 1.0.0 printed them. Do not reword or improve anything here.

That version stored an edition's content, and built its Word file at every download. After an
upgrade this package builds those files one last time, so that they are stored with the words that
people read and signed. An operator can upgrade, or restore an old backup, at any later time, so the
package stays.

It has its own copies of all that decides the words: the layout in `document`, the sentences in
`wording`, the messages in `minutes_1_0.ftl` and the patterns in `bot.lib.vocabulary.minutes_1_0`.
`test_minutes_of_1_0.py` compares its output with that of the release.
"""
