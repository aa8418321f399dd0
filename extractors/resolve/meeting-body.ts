// Checks the likeliest name of the body against the organisation's name and the reading of the rules.
import type { FieldAnnotation } from '../annotations/annotation.ts';
import { hull, spansIn } from '../annotations/spans.ts';
import type { Segmented } from '../outline/model.ts';
import { bodiesIn } from '../parse/history/heads.ts';
import { headDatesIn } from '../parse/meeting/printed-dates.ts';
import { nominativesOf } from '../rules/meeting/plain-names.ts';
import { acceptedOnce, sourced, type Tagging } from '../tagger/decode/choice.ts';
import { overlaps, type Span, sliceOf } from '../text/span.ts';
import { isScanned } from './scanned.ts';

/** `fields` are the tagger's choices, with the date already settled. */
export function resolveBody(fields: readonly FieldAnnotation[], tagging: Tagging): FieldAnnotation | undefined {
  const [body, organization, date] = ['body', 'organization', 'date'].map((role) =>
    fields.find((field) => field.role === role),
  );
  // A profile has learned how its template names the body, or that it names none.
  if (tagging.isAdapted) return body;
  if (!body) return overlookedBody(tagging) ?? (date && (bodyBeforeDate(date, tagging) ?? decidingBody(date, tagging)));
  const ruled = tagging.candidates.find(({ role, verdict }) => role === 'body' && verdict)?.verdict?.entry;
  if (!ruled) return body;
  const { layout, lexicon } = tagging.rules.segmented;
  const nameAt = (span: Span): string => sliceOf(layout.text, span).toLowerCase();
  const isInflected = nominativesOf(nameAt(body), lexicon).includes(nameAt(ruled));
  // "~Advisory Board~ for the Harbour College"
  const holdsOrganization =
    organization && ruled.start === body.start && ruled.end < organization.start && organization.start < body.end;
  if (holdsOrganization && isScanned(layout, body)) return { ...body, ...ruled };
  return isInflected || dividesBetter(ruled, body, organization) ? { ...body, ...ruled } : body;
}

/** A house number before its street, or between that and a postcode. */
const street = /^(?:\d{2,5},? \p{Lu}\p{L}{0,30}\.? \p{Lu}|\p{Lu}[\p{L}. -]{3,40} \d{1,3}[a-zA-Z]?, \d{4,5} )/u;

/** "~Acorn Property Management~⏎40 Mill Road": a line without a noun for a body, above an address. */
export function isVenue(name: Span, segmented: Segmented): boolean {
  const around = spansIn(segmented.layout.blocks, { start: name.start, end: name.end + 2 });
  const lines = around.flatMap((block) => block.lines);
  const at = lines.findIndex(({ words }) => words[0]?.start === name.start && words.at(-1)?.end === name.end);
  const below = at < 0 ? undefined : lines[at + 1];
  if (!below || !street.test(below.text) || bodiesIn(segmented, name).length > 0) return false;
  return headDatesIn(segmented, hull(below.words), false).length === 0;
}

/** The first word of "ACORN BOARD" belongs to exactly one name: the organisation's if there is one, else the body's. */
function dividesBetter(ruled: Span, body: Span, organization: Span | undefined): boolean {
  if (ruled.end !== body.end) return false;
  if (!organization) return ruled.start < body.start;
  return organization.start === body.start && organization.end + 1 === ruled.start;
}

/**
 * The network misses a body that only a running header names. It also gives "Oakfield ~Parish Council~" to one role,
 * though that names both.
 */
function overlookedBody(tagging: Tagging): FieldAnnotation | undefined {
  const names = acceptedOnce(tagging, 'organization');
  const body = tagging.candidates.find(
    ({ role, verdict }) =>
      role === 'body' && verdict && (verdict.rule === 'body-running' || names.some((name) => overlaps(name, verdict))),
  );
  // The network may have only a part of the name that the rules found.
  return body && { ...sourced(body, body.verdict?.entry), role: 'body' };
}

/** "Decision of the ~Harbour Board~ on 3 May 2021": an extract has no header, and names its body with its date. */
function bodyBeforeDate(date: Span, { candidates, rules: { segmented } }: Tagging): FieldAnnotation | undefined {
  const body = candidates.findLast(({ role, end }) => role === 'body' && end < date.start);
  if (!body || !/^,? (?:\p{Ll}{1,3}\.? )?$/u.test(segmented.layout.text.slice(body.end, date.start))) return undefined;
  return bodiesIn(segmented, body).length > 0 ? { ...sourced(body), role: 'body' } : undefined;
}

/** The same label names the body if the meeting's date was taken from another place, such as a page header. */
function decidingBody(date: Span, { candidates, rules: { segmented } }: Tagging): FieldAnnotation | undefined {
  const daysIn = (span: Span): string[] => headDatesIn(segmented, span, true).flatMap(({ iso }) => iso ?? []);
  const [day] = daysIn(date);
  const labels = segmented.items
    .flatMap(({ sections }) => sections.flatMap(({ role, heading }) => (role === 'decision' && heading) || []))
    .filter((label) => day !== undefined && daysIn(label).includes(day));
  const body = candidates.find(
    ({ verdict }) => verdict?.rule === 'body-decision-label' && labels.some((label) => overlaps(label, verdict)),
  );
  return body && { ...sourced(body, body.verdict?.entry), role: 'body' };
}
