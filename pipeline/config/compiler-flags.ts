// The V8 options of a process that runs the rules and the tagger. They only save time and memory.
import { setFlagsFromString } from 'node:v8';
import { onPinnedRuntime } from './runtime.ts';

const manyDocumentsFlags = onPinnedRuntime([
  // Ten times the default: for most of the rules, the top tier costs more to compile than it saves.
  '--invocation-count-for-turbofan=30000',
  // Rules that one document does not need would be compiled again for the next.
  '--no-flush-bytecode',
  // Little survives a minor collection, so more threads only add CPU time.
  '--no-parallel-scavenge',
]);

export const compilerFlags: readonly string[] = [
  // V8 would compile each of the rules' many regular expressions twice: to bytecode, then to machine code.
  '--no-regexp-tier-up',
  ...manyDocumentsFlags,
];

/** For a process that was started without the options. Modules that it loads later miss the compile cache. */
export function prepareForManyDocuments(): void {
  for (const flag of manyDocumentsFlags) setFlagsFromString(flag);
}

/**
 * The compile cache holds only the functions that were compiled while their module loaded. V8 rejects an entry that
 * was made with other options, so nothing may change one meanwhile.
 */
export async function compiledEagerly<Module>(load: () => Promise<Module>): Promise<Module> {
  setFlagsFromString('--no-lazy');
  return load().finally(() => setFlagsFromString('--lazy'));
}
