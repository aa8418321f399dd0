// Replaces the modules that compile the languages and the tagger's kernels with their values, so that no bundle compiles.
import { pathToFileURL } from 'node:url';

export const compiledModule = /[\\/](?:languages[\\/]compiled[\\/][a-z-]{1,40}|kernels[\\/]compiled)\.ts$/;

/** Runs a module, and returns source code that exports the same values as literals. */
export async function inlinedSource(file: string): Promise<string> {
  const values: Record<string, unknown> = await import(pathToFileURL(file).href);
  return Object.entries(values)
    .map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`)
    .join('\n');
}
