// `minutebook learn --store`: learns from reviewed documents, previews the effect, and applies it or rolls it back.

import { adviceAgainst } from '../../../learning/profile/report-text.ts';
import { type Learner, openLearner } from '../../../learning/store/learner.ts';
import { rebuildAll } from '../../../learning/store/rebuild.ts';
import { errorTable, MinutebookError } from '../../../pipeline/errors.ts';
import { findProfile, replaceProfile, rollBackProfile } from '../../../pipeline/profiles/repository.ts';
import { openStore } from '../../../pipeline/store/objects/address.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { findResult } from '../../../pipeline/store/records/repository.ts';
import { openRebuilder } from '../../../pipeline/workers/rebuild.ts';
import type { FactSummary } from '../../../schemas/edits/correction.ts';
import type { FailedDocument, Preview } from '../../../schemas/learning/teaching.ts';
import { listenForInterruption } from '../interruption.ts';
import { startCounting } from '../progress/counting.ts';
import type { Settings } from '../settings.ts';
import { counted, notice, oneLine, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';
import { valuesText } from './fact-view.ts';

export interface StoreLearnOptions {
  readonly store: string;
  readonly document?: string;
  readonly leaveOut?: string[];
  readonly apply?: true;
  readonly rollback?: string;
}

/** Removed and added facts shown per document. */
const maxLines = 6;

export async function learnInStore(options: StoreLearnOptions, settings: Settings): Promise<void> {
  const store = await openStore(options.store, { create: false });
  const learner = openLearner(store);
  if (options.rollback !== undefined) {
    const profile = await findProfile(store, options.rollback);
    await rollBackProfile(store, profile);
    if (!settings.json) print(`Rolled back "${oneLine(profile.name)}".`);
    const result = await update(store, await learner.affected(profile.name), settings);
    return settings.json ? printJson({ name: profile.name, ...result }) : undefined;
  }
  const profiles: Preview[] = [];
  const leaveOut = options.leaveOut && (await storedIds(store, options.leaveOut));
  for (const id of await startingDocuments(store, learner, options.document)) {
    const { profile, preview } = await learner.propose({ document: id, leaveOut });
    if (profiles.some(({ hash }) => hash === preview.hash)) continue;
    profiles.push(preview);
    if (!settings.json) print(previewText(preview));
    const advice = adviceAgainst(preview.score);
    if (advice !== null) notice(`"${oneLine(preview.name)}": ${advice}`);
    if (options.apply) await replaceProfile(store, profile, preview.replaces);
  }
  const affected = options.apply && (await Array.fromAsync(profiles, ({ name }) => learner.affected(name)));
  const result = affected && (await update(store, [...new Set(affected.flat())], settings));
  if (settings.json) printJson({ profiles, applied: options.apply === true, ...result });
  else
    print(
      options.apply
        ? 'To go back, run the command with --rollback NAME.'
        : 'Nothing was changed. Add --apply to update the documents.',
    );
}

async function storedIds(store: Store, named: readonly string[]): Promise<string[]> {
  const ids = named.filter((id) => id !== 'none');
  return Array.fromAsync(ids, async (id) => (await findResult(store, id)).id ?? id);
}

/** One document of each template to learn. */
async function startingDocuments(store: Store, learner: Learner, named: string | undefined): Promise<string[]> {
  if (named !== undefined) return [(await findResult(store, named)).id ?? named];
  const ids = (await learner.queue(Infinity)).templates.flatMap(({ examples }) => examples[0]?.id ?? []);
  if (ids.length > 0) return ids;
  throw new MinutebookError(
    'bad_args',
    `${store.place} has no reviewed document. Review one with \`minutebook review\`, or learn from files with --gold.`,
  );
}

async function update(
  store: Store,
  ids: readonly string[],
  settings: Settings,
): Promise<{ updated: number; failures: FailedDocument[] } | null> {
  const { jobs } = settings;
  const { signal, exitCode } = listenForInterruption();
  const rebuilder = openRebuilder({ store, address: store.place, jobs });
  const counting = startCounting(ids.length, settings, signal);
  try {
    const failures = await rebuildAll(rebuilder, ids, { jobs, signal, onProgress: counting.add }).finally(counting.end);
    for (const { id, message } of failures)
      notice(`${id.slice(0, shownDigits)} keeps its record: ${oneLine(message, 300)}`);
    if (failures.length > 0) process.exitCode = errorTable.partial.exitCode;
    const updated = ids.length - failures.length;
    if (!settings.json) print(`Updated ${counted(updated, 'document')}.`);
    return { updated, failures };
  } catch (error) {
    if (!signal.aborted) throw error;
    notice('`minutebook reextract --apply` updates the remaining documents.');
    process.exitCode = exitCode();
    return null;
  } finally {
    await rebuilder.close();
  }
}

function previewText(preview: Preview): string {
  const { name, examples, score, affected, documents, unchanged, lessons, turnedOff, leftOut } = preview;
  const { newMembers = [], renamed = [] } = preview;
  const percent = (share: number | null): string => (100 * (share ?? 0)).toFixed(1);
  const lines = (sign: string, facts: readonly FactSummary[]): string[] => [
    ...facts.slice(0, maxLines).map(({ role, values }) => `  ${sign} ${role} ${valuesText(values)}`),
    ...(facts.length > maxLines ? [`  ${sign} ${facts.length - maxLines} more; --json shows all`] : []),
  ];
  return [
    `Learned "${oneLine(name)}" from ${counted(examples, 'reviewed document')}.`,
    score
      ? `Leave-one-out F1: ${percent(score.rules)} with the rules, ${percent(score.profile)} with the profile.`
      : 'Review another one to get a score.',
    ...lessons.map(
      ({ list, meaning, phrases }) =>
        `  new ${list}${meaning ? ` (${meaning})` : ''}: ${oneLine(phrases.join(', '), 200)}`,
    ),
    ...(turnedOff.length > 0 ? [`It is turned off for: ${turnedOff.join(', ')}.`] : []),
    ...leftOut.map(({ id, name: file }) => `Left out: ${id.slice(0, shownDigits)}  ${oneLine(file)}`),
    `It applies to ${counted(affected, 'other document')}, and changes ${documents.length} of the ${documents.length + unchanged} previewed.`,
    ...(newMembers.length > 0 ? [`Check that these people are members: ${oneLine(newMembers.join(', '), 600)}`] : []),
    ...renamed.map(({ from, to }) => `Check this change of name: ${oneLine(from)} → ${oneLine(to ?? '(none)')}`),
    ...documents.flatMap(({ id, name: file, removed, added }) => [
      `\n${id.slice(0, shownDigits)}  ${oneLine(file)}`,
      ...lines('-', removed),
      ...lines('+', added),
    ]),
    '',
  ].join('\n');
}
