-- Which plug-in owns which tables. The core reads these lines, also when the plug-in's folder is gone.
-- A migration that creates a table for a plug-in has such a line too.

-- plugin cooperation: links, projects, project_participants
-- plugin discussion: ballot_comments
-- plugin documents: documents, document_versions, document_reviews, review_comments
-- plugin dossier: annual_report_texts
-- plugin figures: register_columns, register_cells, figure_requests
-- plugin spreadsheet_import: imports, import_tasks
