// Tells what an output lacks or risks after an update has written it.
import type { PublishReport } from '#exports/site/options.ts';
import { editedText, releaseAdvice } from '#exports/site/report.ts';
import type { ExportSummary } from '#exports/summary.ts';
import type { Checked } from '#pipeline/public/protected-store.ts';
import { lackingText } from '#pipeline/public/unanswered.ts';
import type { Problem } from '#schemas/updates.ts';
import { type Unordered, unorderedMessage } from '../tasks/output/unordered.ts';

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

const behind: Problem = {
  code: 'behind',
  message: 'It lacks documents whose records are outdated or damaged.',
  advice: 'Run `minutebook upgrade`, which also verifies the store.',
  isAlarm: true,
};

/** An update fails for them by itself. */
const unorderedOf = ({ unordered = [] }: Unordered): Problem[] =>
  unordered.map(({ id, path }) => ({
    code: 'held',
    message: unorderedMessage,
    advice: 'Choose one with `minutebook versions order ID`.',
    path,
    document: id,
  }));

const alarmsOf = (unanswered: number | undefined, isBehind: boolean): Problem[] => [
  ...(unanswered ? [{ code: 'unanswered', message: lackingText({ unanswered }), isAlarm: true }] : []),
  ...(isBehind ? [behind] : []),
];

export function problemsOfSite(report: PublishReport): Problem[] {
  const { leftOut, withoutPdf, edited } = report;
  const errors = [...withoutPdf, ...leftOut.flatMap(({ documents }) => documents)].flatMap(({ id, name, message }) =>
    message ? { code: 'partial', message, path: name, document: id } : [],
  );
  // Nobody has chosen to hide these.
  const held = leftOut
    .filter(({ reason, unchecked }) => unchecked || reason === 'mask-unanchored')
    .flatMap(({ advice, documents }) =>
      documents.map(({ id, name }) => ({ code: 'held', message: 'It is left out.', advice, path: name, document: id })),
    );
  const garbled = 'It is public with garbled text, in which a name or a closed item may be missed.';
  const isBehind = leftOut.some(({ reason }) => reason === 'outdated' || reason === 'damaged');
  return [
    ...alarmsOf(report.unanswered, isBehind),
    ...errors,
    ...report.undecided.map(({ id, name }) => undecided(id, name)),
    ...report.garbled.map(({ id, name }) => ({ code: 'garbled', message: garbled, path: name, document: id })),
    ...(report.unchecked ?? []).map(({ id, name, pages }) => ({
      code: 'partial',
      message: `It is public without the items on unchecked pages: ${pages.join(', ')}.`,
      advice: releaseAdvice,
      path: name,
      document: id,
    })),
    ...held,
    ...unorderedOf(report),
    ...(report.withheldTexts ? [withheldTexts] : []),
    ...(edited ? [{ code: 'edited', message: editedText(edited) }] : []),
  ];
}

/** A push counts only the documents that have changed, so the check of a public index or dataset tells what else it lacks. */
export function problemsOfData(
  summary: Pick<ExportSummary, 'unanswered' | 'outdated' | 'undecided'> & Unordered,
  checked: Checked | undefined,
): Problem[] {
  const isBehind = Object.values(checked ?? {}).some(({ hold, isStale }) => (hold ? hold !== 'superseded' : isStale));
  return [
    ...alarmsOf(summary.unanswered, isBehind || !!summary.outdated),
    ...(summary.undecided ?? []).map((id) => undecided(id)),
    ...unorderedOf(summary),
  ];
}
