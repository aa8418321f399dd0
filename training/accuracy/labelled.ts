// Scores minutes that have gold records.
import fs from 'node:fs';
import path from 'node:path';
import type { Sample } from '#evaluation/calibration/fit.ts';
import { calibrationTables } from '#evaluation/calibration/report.ts';
import { compareRecord } from '#evaluation/comparison.ts';
import { withoutConsentEntries } from '#evaluation/consent-entries.ts';
import type { PageReader } from '#evaluation/read-pages.ts';
import { f1, type Group, overall, sum, type Tallies } from '#evaluation/tally.ts';
import type { CalibrationTable } from '#extractors/confidence/confidence.ts';
import { extractDraft } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Network } from '#pipeline/stages/tagger/network.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { recordOf } from '../cross-validation.ts';
import { typesettings } from '../data/corpus.ts';
import { inventedPages } from '../data/invented.ts';
import { goldFromMarkup } from '../data/markup-gold.ts';
import { listOwnGold, type OwnGold, ownPages, usable } from '../data/own-gold.ts';
import { type Labelled, regressionSets, validationSets } from '../data/test-sets.ts';
import type { Sources } from '../options.ts';
import { markdownTable, points } from '../score-table.ts';
import { detailTable } from './details.ts';
import type { Figures } from './pages.ts';

export interface Model {
  /** Null for the rules alone. */
  readonly network: Network | null;
  readonly table?: CalibrationTable;
}

type Extracted = Sample & { readonly labels: string };

const columns: Readonly<Record<string, Group>> = {
  meeting: 'meeting',
  'attendance status': 'attendance.status',
  roles: 'attendance.role',
  items: 'items',
  decisions: 'decisions',
  outcomes: 'decisions.outcome',
  votes: 'votes',
  attachments: 'attachments',
  'decisions found': 'decisions.found',
  'of those, right outcome': 'decisions.found.outcome',
};

/** These sets get no score for attachments, and so no overall score. */
const fewAttachments = new Set(['councils', 'historical']);

export function* heldOutMinutes(): Iterable<Labelled> {
  const folder = path.join(packageRoot, 'fixtures', 'held-out');
  for (const file of fs.globSync('*.txt', { cwd: folder }).sort()) {
    const [name, markup] = [path.basename(file, '.txt'), fs.readFileSync(path.join(folder, file), 'utf8')];
    const gold = goldFromMarkup(markup, name.slice(0, 2));
    for (let variant = 0; variant < typesettings; variant++)
      yield { set: 'invented, held-out', gold, pages: inventedPages(markup, name, variant).document };
  }
}

export async function* ownMinutes({ gold, work }: Sources, reader: PageReader): AsyncIterable<Labelled> {
  const pagesOf = (each: OwnGold): Promise<ReadDocument> => ownPages(each, reader, path.join(work, 'pages'));
  for (const each of await usable(await listOwnGold(gold), pagesOf))
    yield { set: `own: ${each.directory}`, gold: each.gold, pages: await pagesOf(each) };
}

export function extractAll(minutes: AsyncIterable<Labelled>, { network, table }: Model): Promise<Extracted[]> {
  return Array.fromAsync(minutes, async ({ set, gold, pages, labels = '' }) => {
    const whole = recordOf(await extractDraft(pages, network), table);
    // The gold of these sets was labelled without consent entries.
    const record = set in validationSets || set in regressionSets ? withoutConsentEntries(whole, gold) : whole;
    return { set, gold, record, labels, organisation: '', weight: 0 };
  });
}

export function resultTable(samples: readonly Sample[]): string {
  const cells = (tallies: Tallies, hasAttachments: boolean): string[] => [
    points(hasAttachments ? overall(tallies) : null),
    ...Object.values(columns).map((group) =>
      points(hasAttachments || group !== 'attachments' ? f1(tallies[group]) : null),
    ),
  ];
  const rows = Array.from(
    Map.groupBy(samples, ({ set }) => set),
    ([set, own]) => {
      const tallies = sum(own.map(({ gold, record }) => compareRecord(gold, record).tallies));
      return [set, own.length, ...cells(tallies, !fewAttachments.has(set))];
    },
  );
  return markdownTable(['set', 'minutes', 'overall', ...Object.keys(columns)], rows);
}

export function validationFigures(samples: readonly Extracted[]): Figures {
  const detailed = samples.filter(({ labels }) => fs.existsSync(labels));
  return {
    results: resultTable(samples),
    ...(detailed.length > 0 && { details: detailTable(detailed) }),
    ...calibrationTables(samples),
  };
}
