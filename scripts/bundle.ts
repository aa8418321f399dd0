// Compiles the package's JavaScript into dist/.

import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type BuildOptions, build } from 'esbuild';
import { packageRoot, programs, siteAssetsFolder } from '#pipeline/system/config/installation.ts';
import packageFile from '../package.json' with { type: 'json' };
import { sources, stampName } from './build-stamp.ts';
import { compiledModule, inlinedSource } from './inline-languages.ts';

/**
 * Development dependencies are compiled in, because every run would load their many small modules at start-up. So is zod,
 * whose Fastify adapter must use the same copy. It is installed too, as the declarations import it.
 */
const external = Object.keys({ ...packageFile.dependencies, ...packageFile.peerDependencies }).filter(
  (name) => name !== 'zod',
);

/** The tagger's kernels hold parts of this compiler's standard library, such as its logarithm. */
const kernelLibrary = 'node_modules/assemblyscript';

const packageFolder = /^.{0,500}node_modules\/(?:@[^/]{1,100}\/)?[^/]{1,100}/;

const shared: BuildOptions = {
  absWorkingDir: packageRoot,
  bundle: true,
  format: 'esm',
  platform: 'node',
  target: 'node26',
  external,
  define: { 'import.meta.main': 'false' },
  // Otherwise each literal with \p{…} becomes `new RegExp(…)`, which is built again at every call.
  supported: { 'regexp-unicode-property-escapes': true },
  // Inlined CommonJS modules call require() for Node's own modules, and an ES module has none.
  banner: { js: 'const require = (name) => process.getBuiltinModule(name);' },
  logLevel: 'warning',
  plugins: [
    {
      name: 'languages',
      setup: ({ onLoad }) =>
        onLoad({ filter: compiledModule }, async (file) => ({ contents: await inlinedSource(file.path) })),
    },
  ],
};

export async function bundle(dist: string = path.join(packageRoot, 'dist')): Promise<void> {
  rmSync(path.join(dist, stampName), { force: true });
  rmSync(path.join(dist, 'chunks'), { recursive: true, force: true });
  await build({ ...shared, outdir: dist, entryPoints: ['index.ts'] });
  // Chunks shared with every command are many and small, and loading them would delay each worker.
  const { worker, 'pdf-reader': reader, ...others } = programs;
  const inputs = await Promise.all(
    [{ worker }, { 'pdf-reader': reader }, others].map((entries) => bundlePrograms(entries, dist)),
  );
  const unlisted = inputs
    .flat()
    .find((input) => !packageFolder.test(input) && !sources.includes(input.split('/')[0] ?? ''));
  if (unlisted !== undefined)
    throw new Error(`${unlisted} is compiled in, so add its folder to scripts/build-stamp.ts.`);
  cpSync(siteAssetsFolder, path.join(dist, 'site'), { recursive: true });
  const folders = [...inputs.flat().flatMap((input) => packageFolder.exec(input)?.[0] ?? []), kernelLibrary];
  writeFileSync(path.join(dist, 'THIRD-PARTY-LICENSES.txt'), [...new Set(folders)].map(licenceOf).join('\n\n'));
}

/** Returns the source files that went in. */
async function bundlePrograms(entryPoints: Record<string, string>, outdir: string): Promise<string[]> {
  const options = { entryPoints, outdir, splitting: true, chunkNames: 'chunks/[name]-[hash]' };
  return Object.keys((await build({ ...shared, ...options, metafile: true })).metafile.inputs);
}

function licenceOf(name: string): string {
  const folder = path.join(packageRoot, name);
  const files = readdirSync(folder).filter((candidate) => /^(?:licen[cs]e|notice)/i.test(candidate));
  if (files.length === 0) throw new Error(`${name} has no licence file, so it cannot be compiled in.`);
  const texts = files.map((file) => readFileSync(path.join(folder, file), 'utf8'));
  return [name.split('node_modules/').at(-1), ...texts].join('\n\n');
}

if (import.meta.main) await Promise.all([bundle(), (await import('./bundle-app.ts')).bundleApp()]);
