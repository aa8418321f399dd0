// Scores the held-out synthetic passages.
import path from 'node:path';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { closureRates } from '#tests/extractors/closures/rates.ts';
import { markdownTable } from '../score-table.ts';
import type { Figures } from './pages.ts';
import { type Scorers, scoreNotations } from './scorers.ts';

export function notationFigures(scorers: Scorers): Figures {
  const cases = path.join(packageRoot, 'fixtures', 'notations', 'held-out.jsonl');
  const { total, right, wrong } = scoreNotations(scorers, cases);
  const head = ['passages', 'read correctly', 'with a missing fact', 'with a false fact'];
  return { notations: markdownTable(head, [[total, right, total - right - wrong, wrong]]) };
}

export async function closureFigures(): Promise<Figures> {
  const { closed, open } = await closureRates('held-out');
  return {
    closures: `minutebook recognises ${closed.withheld} of ${closed.total} closures, and wrongly takes ${open.withheld} of ${open.total} similar passages for closures.`,
  };
}
