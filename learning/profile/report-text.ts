// Formats the results of learning as tables.
import { f1, overallGroups } from '#evaluation/tally.ts';
import type { LearningReport, SeriesScores } from '../series.ts';
import type { Learned, ScorePair } from './learn.ts';

const percent = (share: number | null): string => (share === null ? '-' : (100 * share).toFixed(1));
const row = (head: string, ...cells: (string | number)[]): string =>
  head.padEnd(22) + cells.map((cell) => String(cell).padStart(9)).join('');

/** Null unless the profile scores worse than none. */
export function adviceAgainst(score: ScorePair | null | undefined): string | null {
  const { rules = null, profile = null } = score ?? {};
  if (rules === null || profile === null || profile >= rules) return null;
  return 'This profile scores worse than none, so using it is not recommended. Add examples, or leave out one that is unlike the others.';
}

export function leaveOneOutLines({ leaveOneOut, profile }: Learned): string[] {
  const fallback: readonly string[] = profile.useRules ?? [];
  if (leaveOneOut === null)
    return [
      'A leave-one-out score needs at least two examples. Label another one to see what the profile gains.',
      ...(fallback.length > 0 ? [`The profile is turned off for: ${fallback.join(', ')}.`] : []),
    ];
  return [
    row('leave-one-out F1', 'without', 'profile'),
    ...Object.entries(leaveOneOut).map(
      ([group, scores]) =>
        row(group, percent(scores.rules), percent(scores.profile)) +
        (fallback.includes(group) ? '  worse, so it is turned off' : ''),
    ),
  ];
}

export function learningLines(report: LearningReport): string[] {
  const columns = ['rules', 'profile', 'ceiling'] as const;
  const heads = ['without', 'profile', 'ceiling'];
  const line = (name: string, scores: SeriesScores): string =>
    row(name, ...columns.map((column) => percent(scores[column].overall)), scores.documents, scores.matched);
  return [
    row('F1 by group', ...heads),
    ...overallGroups.map((group) => row(group, ...columns.map((column) => percent(f1(report[column].tallies[group]))))),
    '',
    row('F1 by organisation', ...heads, 'scored', 'matched'),
    ...report.organizations.map((scores) => line(scores.folder, scores)),
    line('overall', report),
  ];
}
