// Warns that removing or restricting a file leaves other versions of its meetings as they are.
import pc from 'picocolors';
import type { OtherVersion } from '#catalogue/versions/other-versions.ts';
import { notice, oneLine } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';

export function warnOfVersion({ id, path, onRemoval }: OtherVersion, action: 'removed' | 'restricted'): void {
  const name = `${oneLine(path, 300)} (${id.slice(0, shownDigits)})`;
  const isWithheld = action === 'removed' && onRemoval === 'withheld';
  const hold = isWithheld ? ' It is withheld from the public instead, unless you add --keep-versions.' : '';
  notice(`${pc.yellow('warning')} ${name} has another version of the same meeting, and is not ${action}.${hold}`);
}
