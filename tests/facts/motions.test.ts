import { casesIn } from './item-facts.ts';
import { testFacts } from './table.ts';

testFacts(import.meta.filename, 7, casesIn('motions'));
