// Lets the user's own model read the keyed meetings, once they have agreed to the cost.
import fs from 'node:fs';
import path from 'node:path';
import type { Usage } from '#assist/endpoint/budget.ts';
import type { AssistReport } from '#assist/runs/report.ts';
import type { Build } from '#bench/compare/builds.ts';
import { copyOf, runMinutebook, updateCatalogue } from '#bench/compare/readings.ts';
import { type Imported, type Measured, scored } from '../measure.ts';

export interface Trial {
  /** The options of `minutebook assist` that name the model. */
  readonly flags: readonly string[];
  /** The folder in which the replies are kept, so that none is paid for twice. */
  readonly replies: string;
  agrees(estimate: Usage): Promise<boolean>;
}

export interface Tried {
  readonly measured: Measured[];
  readonly reports: AssistReport[];
}

/** Null if the user declines. After an archive at which the endpoint kept failing, no other is sent. */
export async function tryModel(archives: readonly Imported[], trial: Trial, build: Build): Promise<Tried | null> {
  const { MINUTEBOOK_MODEL_KEY } = process.env;
  const withKey = { ...build, settings: MINUTEBOOK_MODEL_KEY ? { MINUTEBOOK_MODEL_KEY } : {} };
  const assist = (store: string, ...more: string[]): AssistReport =>
    JSON.parse(runMinutebook(withKey, ['assist', '--store', store, '--all', '--json', ...trial.flags, ...more]));
  const copies = archives.flatMap((archive) => {
    if (archive.store === null) return [];
    const [store, kept] = [copyOf(archive.store, 'tried'), path.join(trial.replies, archive.name)];
    copyIfPresent(kept, path.join(store, 'answers'));
    return [{ archive, store, kept }];
  });
  if (!(await trial.agrees(totalOf(copies.map(({ store }) => assist(store, '--dry-run')))))) return null;
  const tried: Tried = { measured: [], reports: [] };
  for (const { archive, store, kept } of copies) {
    console.error(`Asking about ${archive.name}`);
    try {
      tried.reports.push(assist(store));
    } finally {
      copyIfPresent(path.join(store, 'answers'), kept);
    }
    updateCatalogue(store, build);
    tried.measured.push(scored({ ...archive, store }));
    if (tried.reports.at(-1)?.stop) break;
  }
  return tried;
}

export function totalOf(reports: readonly AssistReport[]): Usage {
  const sum = (part: Exclude<keyof Usage, 'budgetReached'>): number =>
    reports.reduce((total, { usage }) => total + usage[part], 0);
  return {
    requests: sum('requests'),
    inputTokens: sum('inputTokens'),
    outputTokens: sum('outputTokens'),
    budgetReached: false,
  };
}

function copyIfPresent(from: string, to: string): void {
  if (fs.existsSync(from)) fs.cpSync(from, to, { recursive: true });
}
