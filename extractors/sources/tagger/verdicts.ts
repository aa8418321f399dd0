// The facts of the rules as spans in the tagger's roles. They are features, and they take part in decoding.
import type { Attachment, Attendance, Decision, Item, Meeting, Vote } from '../../../schemas/record.ts';
import { meetingFields } from '../../annotations/annotation.ts';
import { factSpan, headingSpan } from '../../annotations/spans.ts';
import { maxLinkDistance } from '../../assemble/placement.ts';
import type { Segmented } from '../../segment/model.ts';
import type { Span } from '../../text/span.ts';
import type { Label } from './labels.ts';

/** What the rules found. */
export interface RuleFacts {
  readonly segmented: Segmented;
  readonly meeting: Meeting;
  readonly attendance: readonly Attendance[];
  readonly items: readonly Item[];
  readonly attachments: readonly Attachment[];
}

export interface Verdict extends Label {
  readonly rule: string;
  readonly confidence: number;
  /** Its text, which may leave out parts of the span. */
  readonly evidence: readonly Span[];
  /** The span of the whole fact, of which a name is only a part. */
  readonly entry: Span;
  readonly vote?: Vote;
  /** For a decision: no formal word states its outcome, so that is only assumed. */
  readonly isAssumed?: boolean;
  /** For a decision, where its votes and its outcome are printed. For a vote, where its decision is. */
  readonly related?: readonly Span[];
}

interface Cited {
  readonly confidence: number;
  readonly evidence: Item['evidence'];
}

export function verdictsOf({ segmented, meeting, attendance, items, attachments }: RuleFacts): Verdict[] {
  const { text } = segmented.layout;
  const at = ({ confidence, evidence }: Cited): Omit<Verdict, 'role'> => ({
    ...factSpan({ evidence }),
    entry: factSpan({ evidence }),
    confidence,
    evidence,
    rule: evidence[0]?.rule ?? '',
  });
  const named = (fact: Cited & { readonly name: string }): Omit<Verdict, 'role'> => {
    const whole = at(fact);
    const start = whole.start + text.slice(whole.start, whole.end).indexOf(fact.name);
    const name = { start, end: start + fact.name.length };
    return start < whole.start ? whole : { ...whole, ...name, evidence: [name] };
  };
  const verdicts: Verdict[] = [
    ...segmented.items.flatMap((item): Verdict[] => {
      const { numberSpan, confidence, level } = item;
      const own = (span: Span) => ({
        start: span.start,
        end: span.end,
        entry: span,
        evidence: [span],
        confidence,
        rule: '',
      });
      const heading: Verdict = { ...own(headingSpan(item)), role: 'heading', level: `${Math.min(level, 2)}` };
      return numberSpan ? [heading, { ...own(numberSpan), role: 'itemNumber' }] : [heading];
    }),
    ...meetingFields.map((role) => ({
      ...at({ confidence: meeting.confidence[role] ?? 0, evidence: meeting.evidence[role] ?? [] }),
      role,
    })),
    ...attendance.map(
      (each): Verdict => ({ ...named(each), role: 'attendee', status: each.status, office: each.role }),
    ),
    ...items.flatMap(({ decisions, votes }): Verdict[] => [
      ...decisions.map((each): Verdict => {
        const voting = votes.filter(({ id }) => each.votes.includes(id)).flatMap(({ evidence }) => evidence);
        return {
          ...at(each),
          role: 'decision',
          outcome: each.outcome,
          isAssumed: isAssumed(each),
          related: [...voting, ...outcomeAfter(each, text)],
        };
      }),
      ...votes.map((each): Verdict => {
        const related = decisions
          .filter((decision) => decision.votes.includes(each.id))
          .flatMap(({ evidence }) => evidence);
        return { ...at(each), role: 'vote', vote: each, result: each.result ?? 'unstated', related };
      }),
    ]),
    ...[...items.flatMap((item) => item.attachments), ...attachments].map(
      (each): Verdict => ({ ...named(each), role: 'attachment' }),
    ),
  ];
  return verdicts.filter(({ start, end }) => start < end);
}

/** The words that state the outcome of a motion, if they follow its text. */
function outcomeAfter(decision: Decision, text: string): Span[] {
  const { outcomeVerbatim: words } = decision;
  const { end } = factSpan(decision);
  const at = words && !decision.text.includes(words) ? text.slice(end, end + maxLinkDistance).indexOf(words) : -1;
  return words && at >= 0 ? [{ start: end + at, end: end + at + words.length }] : [];
}

/** "It was agreed to …" and a bare label say that something was decided, but not that it was adopted. */
function isAssumed({ outcomeVerbatim, evidence: [first] }: Decision): boolean {
  return first?.rule === 'decision-soft' || (first?.rule === 'decision-label' && outcomeVerbatim === null);
}
