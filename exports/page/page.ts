// The PAGE XML export: an image and its text for each page. See docs/exports.md#page-xml.
import type { ExportFormat } from '../format.ts';

export const page: ExportFormat = {
  name: 'page',
  summary: 'page images with their text as PAGE XML, including corrected lines',
  isVerbatim: true,
  // Imported on demand, because it loads the whole pipeline.
  open: async (...parts) => (await import('./page-files.ts')).openPageFiles(...parts),
};
