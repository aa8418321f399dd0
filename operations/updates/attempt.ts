// Turns a finished import into the result of one of its sources.

import { isUnreadWordFile, type Skipped, type Source, withParents } from '#pipeline/readers/formats/source.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import type { Fault } from '#pipeline/system/faults.ts';
import type { Place } from '#schemas/updates.ts';
import type { CompletedRun } from '../runs/run.ts';
import type { Attempt } from './results.ts';

interface Listed {
  /** By the path of each file of the source. */
  readonly stamps: ReadonlyMap<string, string>;
  readonly copying: readonly Source[];
  readonly forModel: ReadonlySet<string>;
  /** False for an import, whose budget no update may spend again. */
  readonly isUpdate: boolean;
  isOwn(path: string): boolean;
}

type Problems = Attempt['problems'];

const gone = {
  code: 'gone',
  message: 'It is no longer at the source, and stays in the archive.',
  advice: 'To erase it, remove the document.',
};
const losses = {
  'taken-down': {
    code: 'taken_down',
    message:
      'Its publisher has taken it down. It stays in the archive, but is not public until it returns or is approved.',
  },
  missing: { code: 'missing', message: 'It has vanished with most others, and stays as it was.' },
};
const unchecked = {
  code: 'unchecked',
  message: 'For a month, no update could tell whether its publisher still shows it.',
  advice: 'Look for it on the site. To withdraw it, run `minutebook publication --id ID --needs-approval`.',
  isAlarm: true,
};
const copying = { code: 'copying', message: 'It is incomplete or still being copied. A later update takes it.' };
const nothingThere = {
  code: 'no_documents',
  message: 'It gives no document.',
  advice: 'Check that it is connected and has not moved.',
  isAlarm: true,
};

const lostPage: Fault = { code: 'partial', message: 'A page could not be read.', stage: 'read' };

/** These may pass without a change to the file, so it is tried again. */
const passingCodes = ['bad_args', 'conflict', 'store_corrupt'];

export const isUnread = (file: Skipped): boolean => isUnreadWordFile(file) || file.reason === 'cannot be opened';

export function attemptOf(place: Place, run: CompletedRun, listed: Listed): Attempt {
  const { isOwn } = listed;
  const { report, stop } = run;
  const outcomes = run.outcomes.filter(({ source }) => isOwn(source.path));
  const skipped = report.skipped.filter(({ path }) => isOwn(path));
  const finished = outcomes.filter(
    ({ status, fault }) => status !== 'stopped' && !passingCodes.includes(fault?.code ?? ''),
  );
  const done = new Set(finished.flatMap(({ source }) => [source.path, source.folder?.path]));
  // A ZIP file in a bucket has one stamp for all its files.
  const stamped = (path: string): string => withParents(path).find((each) => listed.stamps.has(each)) ?? path;
  const open = [
    ...run.sources.filter(({ path }) => !done.has(path)),
    ...listed.copying,
    ...skipped.filter((each) => each.needsLibreOffice),
  ];
  const stamps = new Map(listed.stamps);
  for (const { path } of open) stamps.delete(stamped(path));
  const stampOf = (path: string): string | undefined => stamps.get(stamped(path));
  const downloads = (report.failedDownloads ?? []).filter(({ address }) => isOwn(address));
  const isEmpty = place.kind === 'address' ? downloads.length > 0 : listed.stamps.size === 0;
  const isDown = isEmpty && outcomes.length === 0 && !stop;
  const model = modelProblems(run, listed.isUpdate);
  const problems: Problems = [
    ...(stop ? [{ code: stop.code, message: stop.message, isAlarm: true }] : []),
    ...(isDown && !downloads.some(({ address }) => address === place.place) ? [nothingThere] : []),
    ...outcomes.flatMap(({ source: { path, relative }, id, status, fault, summary, hasLostPage }): Problems => {
      const file = { path: relative, document: id ?? undefined, stamp: stampOf(path) };
      const { code, message, advice = errorTable[code].advice } = fault ?? lostPage;
      const isFaulty = status === 'failed' || hasLostPage || summary?.codes.includes('PAGE_FAILED');
      return isFaulty ? [{ code, message, advice, ...file }] : [];
    }),
    ...skipped.filter(isUnread).map(({ path, warning = 'It cannot be opened.' }) => ({
      code: 'not_pdf',
      message: warning,
      path,
      stamp: stampOf(path),
    })),
    ...skipped.flatMap(({ path, reason, warning: message }) =>
      reason === 'removed before' && message ? { code: 'removed_before', message, path, stamp: stampOf(path) } : [],
    ),
    ...(report.replacements ?? []).flatMap(({ id, name, lostItems }): Problems => {
      if (!lostItems) return [];
      const message = `It has ${lostItems.now} of the ${lostItems.before} items of the version before it, which is no longer counted or public.`;
      const advice = `To choose between them, run \`minutebook versions ${id.slice(0, 12)}\`.`;
      return [{ code: 'lost_items', message, advice, path: name, document: id }];
    }),
    ...(report.restored ?? []).map(({ id, path, counts }) => ({
      code: 'restored',
      ...(counts
        ? {
            message: 'Its publisher shows this earlier version instead of the last one, so it counts now.',
            advice: `To see both, run \`minutebook versions ${id.slice(0, 12)}\`.`,
          }
        : {
            message: 'An earlier version is back in its place, but the later one still counts.',
            advice: `To let it count, run \`minutebook versions order ${id.slice(0, 12)}\`.`,
          }),
      path,
      document: id,
    })),
    ...(report.unchecked ?? []).map(({ id, path }) => ({ ...unchecked, path, document: id })),
    ...downloads.map(({ address, isGap, ...failure }) => ({
      ...failure,
      ...(address !== place.place && { path: address }),
      ...((address === place.place || isGap) && { isAlarm: true }),
    })),
    ...(report.gone ?? []).map(({ id, path, state }) => ({
      ...(state ? losses[state] : gone),
      ...(state === 'taken-down' && {
        advice: `Its address may have another document now, so read it first: \`minutebook show ${id.slice(0, 12)}\`. To publish it again, run \`minutebook corrections clear ${id.slice(0, 12)}\`.`,
      }),
      path,
      document: id,
    })),
    ...listed.copying.map(({ relative }) => ({ ...copying, path: relative })),
    ...model,
  ];
  const { inputTokens = 0, outputTokens = 0 } = report.assist?.usage ?? {};
  const isUnasked =
    report.assist?.stop === 'interrupted' ||
    (report.assist?.stop === 'budget' && listed.isUpdate) ||
    (model[0]?.code === 'model_failed' && inputTokens + outputTokens === 0);
  const read = outcomes.filter(({ status }) => status === 'read' || status === 'partly-read');
  const successors = new Set(report.replacements?.map(({ id }) => id));
  return {
    state: stop || isDown || downloads.some(({ code }) => code === 'vanished') ? 'failed' : 'updated',
    count: read.length,
    replaced: read.filter(({ id }) => id && successors.has(id)).length || undefined,
    problems,
    stamps: [...stamps.values()],
    pending: isUnasked ? [...listed.forModel] : [],
  };
}

function modelProblems({ report: { assist } }: CompletedRun, isUpdate: boolean): Problems {
  const advice = isUpdate
    ? 'The next update goes on with the rest.'
    : 'To let it read the rest, run `minutebook assist`.';
  if (assist?.stop === 'budget') return [{ code: 'budget', message: 'The language model reached its budget.', advice }];
  if (!assist?.documents.failed) return [];
  const { message = 'The language model failed.' } = assist.problems.find(({ status }) => status === 'failed') ?? {};
  return [{ code: 'model_failed', message, advice: errorTable.model_failed.advice }];
}
