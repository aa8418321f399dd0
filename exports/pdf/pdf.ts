// The PDF export: a searchable or a public PDF for each meeting. See docs/exports.md#searchable-pdfs.
import type { ExportFormat } from '../format.ts';

export const pdf: ExportFormat = {
  name: 'pdf',
  summary: 'searchable PDFs with bookmarks; with --public, redacted PDF/A files',
  isVerbatim: true,
  // Imported on demand, because it loads the whole pipeline.
  open: async (...parts) => (await import('./pdf-files.ts')).openPdfFiles(...parts),
};
