import { casesIn } from './item-facts.ts';
import { testFacts } from './table.ts';

testFacts([...casesIn('votes'), ...casesIn('vote-lists'), ...casesIn('tallies')]);
