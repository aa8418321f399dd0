// Tells what an output lacks or risks after an update has written it.
import type { PublishReport } from '#exports/site/options.ts';
import { editedText } from '#exports/site/report.ts';
import type { EntriesSummary } from '#exports/summary.ts';
import { type Absence, absences, missingText } from '#pipeline/public/missing.ts';
import type { Problem } from '#schemas/updates.ts';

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
const isHeld = (reason: Absence): boolean => ['held', 'unchecked', 'unordered'].includes(reason);

export function problemsOfEntries({ missing, lacking = [], undecided: ids = [] }: EntriesSummary): Problem[] {
  // A file that could not be read is a problem of its source, with its own exit code.
  const failures = missing.filter(({ isFailure, reason }) => isFailure && reason !== 'failed' && !isHeld(reason));
  return [
    ...Array.from(
      Map.groupBy(failures, ({ reason }) => alarms[reason] ?? reason),
      ([code, own]) => ({
        code,
        message: own.map(missingText).join(' '),
        ...(own.some(({ reason }) => alarms[reason]) && { isAlarm: true }),
      }),
    ),
    ...lacking
      .filter(({ reason }) => isHeld(reason))
      .map(({ id, name, reason }) => ({
        code: 'held',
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
