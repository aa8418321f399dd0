// Turns the verdicts of the rules into features of the text that they cover.
import { findDates } from '../../../text/dates.ts';
import type { Span } from '../../../text/span.ts';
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

/** Whether a date or a body in a sentence is this meeting's, which tells its own decision from an earlier one. */
export function meetingMarks({ segmented, meeting }: RuleFacts, { start, end }: Span): Marked[] {
  const text = segmented.folded.slice(start, end);
  const dates = findDates(text, segmented.lexicon.calendar).map((date) => {
    const order = date.iso && meeting.date ? Math.sign(date.iso.localeCompare(meeting.date, 'en')) : 'unknown';
    return { start: start + date.start, end: start + date.end, features: ['dated', `dated=${order}`] };
  });
  const [body] = meeting.evidence.body ?? [];
  const name = body ? segmented.folded.slice(body.start, body.end) : '';
  const at = name === '' ? -1 : text.indexOf(name);
  return at < 0 ? dates : [...dates, { start: start + at, end: start + at + name.length, features: ['ownBody'] }];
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
