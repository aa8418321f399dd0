// Test double: takes two seconds for each 500 of its 2,000 pages.
import { setTimeout as sleep } from 'node:timers/promises';
import { done, onOrder, page, say } from './spoken.ts';

onOrder(async () => {
  for (let number = 1; number <= 2_000; number++) {
    if (number % 500 === 1) await sleep(2_000);
    say(page(number));
  }
  say(done('finished'));
});
