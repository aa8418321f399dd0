import { casesIn } from './item-facts.ts';
import { testFacts } from './table.ts';

testFacts(import.meta.filename, 2, casesIn('motions'));
