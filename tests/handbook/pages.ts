// The manual's task pages, which quote the product. The tests of the portable ZIP cover installation.md.
import fs from 'node:fs';
import path from 'node:path';
import { packageRoot } from '#pipeline/system/config/installation.ts';

export const manualFolder = path.join(packageRoot, 'docs');

export const pages = [
  'README.md',
  'tutorial.md',
  'tutorial-da.md',
  'help-da.md',
  'importing.md',
  'updating.md',
  'assist.md',
  'transcriptions.md',
  'review.md',
  'publishing.md',
  'questions.md',
  'operating.md',
  'glossary.md',
  'troubleshooting.md',
];

export const readPage = (page: string) => fs.readFileSync(path.join(manualFolder, page), 'utf8');
