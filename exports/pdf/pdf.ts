// The PDF export: a searchable or a public PDF for each meeting. See docs/exports.md#searchable-pdfs.
import type { ExportFormat } from '../format.ts';

export const pdf: ExportFormat = {
  name: 'pdf',
  summary: 'redacted PDF/A files; with --all, searchable PDFs with bookmarks',
  isVerbatim: true,
  // Imported on demand, because it loads the whole pipeline.
  open: async (...parts) => (await import('./pdf-files.ts')).openPdfFiles(...parts),
};
