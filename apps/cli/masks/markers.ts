// Lists the words that OCR read through a marker, which wait for a decision.

import type { Command } from 'commander';
import { runTask } from '../archive.ts';
import { reportDamaged } from '../damaged-documents.ts';
import { settingsOf } from '../settings.ts';
import { oneLine, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';

export async function listMarkers(prefix: string | undefined, command: Command): Promise<void> {
  const { places, damaged } = await runTask(command, 'markedWords', { id: prefix });
  reportDamaged(damaged, command);
  if (settingsOf(command).json) return printJson(places);
  if (places.length === 0) return print('No word under a marker is waiting for a decision.');
  for (const { id, start, evidence, context } of places) {
    print(
      `${id.slice(0, shownDigits)} ${start}: under a marker or tape: meant to be hidden? Page ${evidence?.[0]?.page}, hidden until decided.`,
    );
    print(`  ${oneLine(context, 400)}`);
  }
  print(
    'Look at the page. `minutebook masks accept ID PLACE` masks a place, and `minutebook masks reject ID PLACE` releases it.',
  );
}
