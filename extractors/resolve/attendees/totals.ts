// Compares each list of attendees with the total that is printed with it.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, overlap } from '#extractors/annotations/spans.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** The factor on the confidence of everyone in a list that does not add up. */
const doubt = 0.5;

/** "Present: 4 - Holm, Ek and Lund": one of them was not read, or the minutes are wrong. */
export function totalEqualsCount(readings: readonly Attendee[], { rules }: Tagging): readonly Attendee[] {
  const doubted = new Map<Attendee, Attendee>();
  for (const { span, length } of listsIn(rules)) {
    const total = printedTotal(rules.segmented.layout.text, span);
    const people = readings.filter((each) => overlap(each, span) > 0);
    if (total === null || total === length || total === people.length) continue;
    const message = `The attendance list gives a total of ${total}, but ${Math.max(length, people.length)} names were read.`;
    for (const [i, each] of people.entries()) {
      const contradiction = i === 0 ? ({ code: 'ATTENDANCE_CONTRADICTION', message } as const) : undefined;
      doubted.set(each, { ...each, confidence: doubt * each.confidence, contradiction });
    }
  }
  return readings.map((each) => doubted.get(each) ?? each);
}

/** Those whom a list of the rules gives, if there are as many of them as its printed total says. */
export function countedAttendees(readings: readonly Attendee[], { rules }: Tagging): Attendee[] {
  return listsIn(rules).flatMap(({ span }) => {
    const people = readings.filter((each) => overlap(each, span) > 0);
    return printedTotal(rules.segmented.layout.text, span) === people.length ? people : [];
  });
}

function listsIn({ reading }: Tagging['rules']): { readonly span: Span; readonly length: number }[] {
  const listed = reading.mentions.filter(({ rule }) => rule === 'attendance-list');
  return Array.from(Map.groupBy(listed, ({ list }) => list).values(), (list) => ({
    span: hull(list.map(({ person }) => person.span)),
    length: list.length,
  }));
}

/** "Present: 7 -", "Present 7 -" or "Present (7):" before the names, or "(7)" or "- 7" at the end of their line. Not where each has a number. */
function printedTotal(text: string, { start, end }: Span): number | null {
  if (/\(\d{1,3}\)|\d ?[-–] \p{Lu}/u.test(text.slice(start, end))) return null;
  const before = /(?:[:\p{L}]\s{1,3}(\d{1,3}) ?[-–:]|\p{L}:? \((\d{1,3})\) ?:?)\s{1,3}(?:\* ?)?$/u.exec(
    text.slice(Math.max(0, start - 16), start),
  );
  const after = /^\.? (?:\((\d{1,3})\)|[-–] (\d{1,3}))\.?\n/u.exec(text.slice(end, end + 12));
  const total = before?.[1] ?? before?.[2] ?? after?.[1] ?? after?.[2];
  return total === undefined ? null : Number(total);
}
