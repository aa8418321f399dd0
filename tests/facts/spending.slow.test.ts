import { casesIn } from './item-facts.ts';
import { testFacts } from './table.ts';

testFacts([...casesIn('spending'), ...casesIn('doubtful-sums')]);
