// Follows a long list of attendees to its end. The network loses it some way below its label, often at a page break.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { byStart, overlapIndex } from '#extractors/annotations/spans.ts';
import { namesIn } from '#extractors/languages/names/names.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameLength } from './names.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Lines in a row with one attendee each. The network reads a shorter list to its end. */
const minLines = 20;

/** "57. ~Bo Ek~, flat 12": a line with a full name, and the same words and signs around it as in the lines above. */
export function longListRunsOn(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  if (readings.length < minLines) return readings;
  const { layout, lexicon } = tagging.rules.segmented;
  const [attendeesAt, headingsAt] = [overlapIndex(readings), overlapIndex(accepted(tagging, 'heading'))];
  const formOf = (line: Span, name: Span): string =>
    `${layout.text.slice(line.start, name.start)}~${layout.text.slice(name.end, line.end)}`.replaceAll(/\d{1,9}/g, '0');
  const nameIn = (line: Span, form: string): Span | undefined => {
    const start = line.start + Math.max(0, layout.text.slice(line.start, line.end).search(/\p{L}/u));
    const [first] = headingsAt(line).length > 0 ? [] : namesIn(layout.text, { start, end: line.end }, lexicon);
    return first && nameLength(first.name) > 1 && formOf(line, first.nameSpan) === form ? first.nameSpan : undefined;
  };
  const added: Attendee[] = [];
  let run: { readonly last: Attendee; readonly form: string; readonly lines: number } | undefined;
  for (const { words } of layout.blocks.flatMap(({ lines }) => lines)) {
    const line = { start: words[0]?.start ?? 0, end: words.at(-1)?.end ?? 0 };
    const [own, ...others] = attendeesAt(line);
    const name = !own && run && run.lines >= minLines && nameIn(line, run.form);
    if (run && name) {
      const { status, office, confidence } = run.last;
      const shared = ['member', 'guest', 'staff'].includes(office) ? office : 'unknown';
      added.push({ ...name, role: 'attendee', source: 'tagger', confidence, status, office: shared });
    } else if (own && others.length === 0) {
      const form = formOf(line, own.entry?.nameSpan ?? own);
      run = { last: own, form, lines: run?.form === form ? run.lines + 1 : 1 };
    } else run = undefined;
  }
  return added.length > 0 ? [...readings, ...added].sort(byStart) : readings;
}
