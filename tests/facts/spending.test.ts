import { casesIn } from './item-facts.ts';
import { testFacts } from './table.ts';

testFacts(import.meta.filename, 9, casesIn('spending'));
