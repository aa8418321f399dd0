import { casesIn } from './item-facts.ts';
import { testFacts } from './table.ts';

testFacts(import.meta.filename, 19, casesIn('decision-details'));
