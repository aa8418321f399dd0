// The warning for a read-only store whose change journal is out of date.
import { notice } from './terminal.ts';

export function warnOfStaleFeed(): void {
  notice(
    'The store is read-only and its change feed lacks the latest changes. Run `minutebook changes` with write access.',
  );
}
