// The V8 options of the processes that handle documents. They only save time and memory.
import { setFlagsFromString } from 'node:v8';

/** Leaves the options out on a later Node.js: V8 drops options between major versions, and an unknown one stops it. */
export const testedFlags = (flags: readonly string[]): readonly string[] =>
  process.versions.node.startsWith('26.') ? flags : [];

/** Sets such options in the running process. */
export function setTestedFlags(...flags: readonly string[]): void {
  for (const flag of testedFlags(flags)) setFlagsFromString(flag);
}

const sharedFlags = testedFlags([
  // Time is spread over thousands of functions, so inlining costs the middle tier more than it saves.
  '--no-maglev-inlining',
  // Three times the default: most functions that run this seldom never repay their compilation.
  '--invocation-count-for-maglev=1500',
  // Little survives a minor collection, so more threads only add CPU time.
  '--no-parallel-scavenge',
]);

/** Only for the start of a process. */
const startFlags = testedFlags([
  // V8 would wait for several calls before it caches a function's property lookups, and nearly all are called again.
  '--no-lazy-feedback-allocation',
  // What outlives a minor collection still ends with its document, so it should not be allocated as old.
  '--no-allocation-site-pretenuring',
  // The middle tier would compile the body of each loop twice.
  '--no-maglev-loop-peeling',
]);

export const readerFlags = (heapMebibytes: number): readonly string[] =>
  testedFlags([
    ...startFlags,
    ...sharedFlags,
    // The default is 3,000. A reader is replaced too soon for V8's top tier to pay off on all but the hottest code.
    '--invocation-count-for-turbofan=200000',
    // Code for a kind of font that one document lacks would be compiled again for the next.
    '--no-flush-bytecode',
    `--initial-old-space-size=${Math.min(128, Math.ceil(heapMebibytes / 4))}`,
  ]);

const manyDocumentsFlags = testedFlags([
  ...sharedFlags,
  // The default is 3,000. For most of the rules, the top tier costs more to compile than it saves.
  '--invocation-count-for-turbofan=100000',
  // Rules that one document does not need would be compiled again for the next.
  '--no-flush-bytecode',
]);

export const compilerFlags = testedFlags([
  // V8 would compile each of the rules' many regular expressions twice: to bytecode, then to machine code.
  '--no-regexp-tier-up',
  ...startFlags,
  ...manyDocumentsFlags,
]);

/** From this many documents, a catalogue update gains more from these options than it loses by compiling modules again. */
export const manyDocuments = 50;

/** For a process that was started without the options. Modules that it loads later miss the compile cache. */
export function prepareForManyDocuments(): void {
  setTestedFlags(...manyDocumentsFlags);
}

/**
 * The compile cache holds only the functions that were compiled while their module loaded. V8 rejects an entry that
 * was made with other options, so nothing may change one meanwhile.
 */
export async function compiledEagerly<Module>(load: () => Promise<Module>): Promise<Module> {
  setTestedFlags('--no-lazy');
  return load().finally(() => setTestedFlags('--lazy'));
}
