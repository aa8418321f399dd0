// Locates the files of this package, whether it runs from TypeScript source or from the compiled bundle.

import { createRequire } from 'node:module';
import path from 'node:path';

/** The folder that holds package.json. */
export const packageRoot: string = path.dirname(createRequire(import.meta.url).resolve('minutebook/package.json'));

/** The compiled review app. */
export const reviewAppFolder: string = path.join(packageRoot, 'dist', 'review');

/** The style sheet and script of a published site. */
export const siteAssetsFolder: string = path.join(
  packageRoot,
  import.meta.url.endsWith('.ts') ? 'exports/site/assets' : 'dist/site',
);

/** Modules that are started as a process. The build makes each an entry point. */
export const programs = {
  cli: 'apps/cli/main.ts',
  'library-host': 'apps/library/host/main.ts',
  worker: 'pipeline/jobs/workers/worker.ts',
  'pdf-reader': 'pipeline/readers/formats/pdf-reader/child.ts',
  learner: 'operations/services/teaching/child.ts',
  publisher: 'operations/services/builds/child.ts',
  ocr: 'pipeline/readers/ocr/child.ts',
  converter: 'pipeline/readers/formats/sandboxed/child.ts',
  'pdf-writer': 'pipeline/public/pdf-writer/sandboxed/child.ts',
  query: 'catalogue/query/child.ts',
  indexer: 'catalogue/live/child.ts',
  'catalogue-reader': 'catalogue/live/reader-child.ts',
} as const;

/** The file to start for a program: source starts source, and the bundle starts the bundle. */
export function programPath(name: keyof typeof programs): string {
  return path.join(packageRoot, import.meta.url.endsWith('.ts') ? programs[name] : `dist/${name}.js`);
}
