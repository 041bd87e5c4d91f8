"""What features are written with: `Request`, `Screen`, `Routes`, `Form` and `RecordType`.

Behaviour that all features share belongs here, such as permissions, translation, paging, and the
Edit, Delete and History of every record. Anything about one kind of record belongs in its feature.
"""
