// Further sequences of updates, for changes to the catalogue.
import { describe } from 'vitest';
import { testSequences } from './sequences.ts';

describe('a catalogue after any sequence of updates', () => testSequences(43, 25));
