// Tells what an output lacks or risks after an update has written it.

import { editedText } from '#exports/output/edited-files.ts';
import type { PublishReport } from '#exports/site/options.ts';
import type { EntriesSummary } from '#exports/summary.ts';
import { type Absence, absences, missingText } from '#pipeline/public/missing.ts';
import type { Problem } from '#schemas/updates.ts';
import type { Named } from '../tasks/output/lacking.ts';

const maxPaths = 10;

const undecided = (document: string, path = document.slice(0, 12)): Problem => ({
  code: 'undecided',
  message: 'It is public with words that may be a masked name.',
  advice: 'Decide them with `minutebook masks doubts`.',
  path,
  document,
});

/** Without the text, because problems are stored. */
const withheldTexts: Problem = {
  code: 'withheld_text',
  message: 'A published search, or a name that was typed, is left out because it has masked words.',
  advice: 'To see which, run `minutebook publish`.',
};

/** The codes of those that fail every update. */
const alarms: Partial<Record<Absence, string>> = { unanswered: 'unanswered', outdated: 'behind', damaged: 'behind' };

/** A person has to look at each of these documents. */
const isListed = (reason: Absence): boolean => ['held', 'unchecked', 'unordered', 'failed'].includes(reason);

export function problemsOfEntries(summary: EntriesSummary & Named): Problem[] {
  const { missing, lacking = [], undecided: ids = [], unfinishedImports } = summary;
  // The import of a rejected file has reported it.
  const failures = missing.filter(({ isFailure, reason }) => isFailure && !isListed(reason) && reason !== 'rejected');
  return [
    ...Array.from(
      Map.groupBy(failures, ({ reason }) => alarms[reason] ?? reason),
      ([code, own]) => ({
        code,
        message: own.map(missingText).join(' '),
        ...(code === 'unfinished-import' &&
          unfinishedImports && { path: unfinishedImports.slice(0, maxPaths).join(', ') }),
        ...(own.some(({ reason }) => alarms[reason]) && { isAlarm: true }),
      }),
    ),
    ...lacking
      .filter(({ reason }) => isListed(reason))
      .map(({ id, name, reason }) => ({
        code: reason === 'failed' ? reason : 'held',
        message: 'It is left out, wholly or in part.',
        advice: absences[reason].advice,
        path: name,
        document: id,
      })),
    ...ids.map((id) => undecided(id)),
  ];
}

export function problemsOfSite(report: PublishReport): Problem[] {
  const { leftOut, withoutPdf, edited } = report;
  const errors = [...withoutPdf, ...leftOut.flatMap(({ documents }) => documents)].flatMap(({ id, name, message }) =>
    message ? { code: 'partial', message, path: name, document: id } : [],
  );
  const garbled = 'It is public with garbled text, in which a name or a closed item may be missed.';
  return [
    ...problemsOfEntries({ ...report, undecided: [] }),
    ...errors,
    ...report.undecided.map(({ id, name }) => undecided(id, name)),
    ...report.garbled.map(({ id, name }) => ({ code: 'garbled', message: garbled, path: name, document: id })),
    ...(report.withheldTexts ? [withheldTexts] : []),
    ...(edited ? [{ code: 'edited', message: editedText(edited) }] : []),
  ];
}
