// The V8 options of a process that runs the rules and the tagger. They only save time and memory.
import { onPinnedRuntime } from '../config/runtime.ts';

export const compilerFlags: readonly string[] = [
  // V8 would compile each of the rules' many regular expressions twice: to bytecode, then to machine code.
  '--no-regexp-tier-up',
  // It would also optimise much of the tagger's WebAssembly, which costs memory. Only a few functions gain.
  '--wasm-tiering-budget=2000000000',
  ...onPinnedRuntime([
    // Most of that WebAssembly never runs, so each function is validated only at its first call.
    '--wasm-lazy-validation',
    // Ten times the default: for most of the rules, the top tier costs more to compile than it saves.
    '--invocation-count-for-turbofan=30000',
  ]),
];
