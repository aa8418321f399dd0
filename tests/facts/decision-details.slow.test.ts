import { casesIn } from './item-facts.ts';
import { testFacts } from './table.ts';

testFacts(import.meta.filename, 34, casesIn('decision-details'));
