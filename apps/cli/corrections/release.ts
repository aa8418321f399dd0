// `minutebook corrections release-all`: lists the withheld web pages and Word files of a delivery, and releases them.

import type { Command } from 'commander';
import type { UncheckedDocument } from '#operations/tasks/corrections.ts';
import { runTask } from '../archive.ts';
import { reportDamaged } from '../damaged-documents.ts';
import { settingsOf } from '../settings.ts';
import { counted, oneLine, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';
import { tableText } from '../views/table-view.ts';

export async function releaseAll(delivery: string | undefined, apply: boolean, command: Command): Promise<void> {
  const { author } = command.opts();
  const {
    documents,
    uncheckedScans: scans,
    damaged,
  } = await runTask(command, 'releaseAll', { delivery, apply, author });
  reportDamaged(damaged, command);
  if (settingsOf(command).json) return printJson({ applied: apply, documents, uncheckedScans: scans });
  if (documents.length === 0) print('No web page or Word file is waiting to be released.');
  else if (apply)
    print(`Released ${counted(documents.length, 'document')}. Each still needs a clearance before it is published.`);
  else printPreview(documents);
  if (scans > 0)
    print(
      `Not included: ${counted(scans, 'other document')} with unchecked pages. Release those with \`minutebook corrections release ID\`.`,
    );
}

function printPreview(documents: readonly UncheckedDocument[]): void {
  for (const [warning, own] of Map.groupBy(documents, (each) => each.warning)) {
    const rows = own.map(({ id, name, pages, items }) => [id.slice(0, shownDigits), name, pages, items]);
    print(`${oneLine(warning, Infinity)}\n${tableText(['id', 'file', 'pages', 'items'], rows)}\n`);
  }
  print(
    `Nothing was changed. Compare the text (\`minutebook show ID\`) with the originals, and mask what they hide. Then add --apply to release ${counted(documents.length, 'document')}.`,
  );
}
