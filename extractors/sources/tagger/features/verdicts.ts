// Turns the verdicts of the rules into features of the text that they cover.
import { attributeNames } from '../labels.ts';
import type { RuleFacts, Verdict } from '../verdicts.ts';
import type { Marked } from './word-lists.ts';

export function verdictMarks({ segmented, items }: RuleFacts, verdicts: readonly Verdict[]): Marked[] {
  const { head, tail, announced, kind, outlineMargin = 0 } = segmented;
  return [
    ...verdicts.flatMap(marksOf),
    { ...head, features: ['zone=head'] },
    { ...tail, features: ['zone=tail'] },
    { start: head.end, end: tail.start, features: [`kind=${kind}`, `outline=${Math.ceil(3 * outlineMargin)}`] },
    ...announced.map(({ start, end }) => ({ start, end, features: ['announced'] })),
    ...segmented.items.flatMap(({ sections, body, level }, i) => [
      { ...body, features: [`item=${items[i]?.classification}`, `under=${Math.min(level, 2)}`] },
      ...sections.flatMap(({ role, heading, body: text }) =>
        heading
          ? [
              { ...heading, features: [`label=${role}`] },
              { ...text, features: [`section=${role}`] },
            ]
          : [],
      ),
    ]),
    ...items.flatMap(({ actions, history }) => [
      ...actions.flatMap(({ evidence }) => evidence.map(({ start, end }) => ({ start, end, features: ['action'] }))),
      ...history.flatMap(({ evidence }) => evidence.map(({ start, end }) => ({ start, end, features: ['history'] }))),
    ]),
  ];
}

function marksOf(verdict: Verdict): Marked[] {
  const { role, rule, confidence, evidence } = verdict;
  const values = attributeNames.flatMap((name) => (verdict[name] ? `${name}=${verdict[name]}` : []));
  const features = [role, `${role}.rule=${rule}`, `${role}.score=${Math.round(5 * confidence)}`, ...values];
  return [
    ...evidence.map(({ start, end }) => ({ start, end, features })),
    { start: verdict.start, end: verdict.start + 1, features: [`${role}.start`] },
    { start: verdict.end - 1, end: verdict.end, features: [`${role}.end`] },
  ];
}
