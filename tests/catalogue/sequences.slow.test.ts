// A few sequences of updates after every change.
import { describe } from 'vitest';
import { testSequences } from './sequences.ts';

describe('a catalogue after any sequence of updates', () => testSequences(42, 8));
