// Compiles the review app into dist/review/.
import path from 'node:path';
import { build } from 'vite';
import { packageRoot, reviewAppFolder } from '#pipeline/system/config/installation.ts';
import { compiledModule, inlinedSource } from './inline-languages.ts';

export async function bundleApp(outDir: string = reviewAppFolder): Promise<void> {
  await build({
    root: path.join(packageRoot, 'apps', 'review'),
    configFile: false,
    envDir: false,
    logLevel: 'warn',
    // Tests set NODE_ENV, and must still get the build that users get.
    define: { 'process.env.NODE_ENV': '"production"' },
    oxc: { jsx: { development: false } },
    plugins: [{ name: 'languages', load: { filter: { id: compiledModule }, handler: inlinedSource } }],
    build: {
      outDir,
      emptyOutDir: true,
      license: { fileName: 'THIRD-PARTY-LICENSES.md' },
      // The content security policy forbids inline assets.
      assetsInlineLimit: 0,
      reportCompressedSize: false,
      // "use client" in dependencies matters only to server rendering.
      rolldownOptions: { checks: { moduleLevelDirective: false, pluginTimings: false } },
      // Kilobytes. The word lists, which find sentences and names, take 1,100.
      chunkSizeWarningLimit: 2_000,
    },
  });
}

if (import.meta.main) await bundleApp();
