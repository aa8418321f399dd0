// The title block → the meeting's title, number and kind, and what the paper says of its own state.

import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import { watermarkStatus } from '#extractors/languages/watermark-status.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { watermarkThresholds } from '#extractors/layout/geometry/thresholds.ts';
import type { Line } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type HeadZone, headZoneOf, type ZoneLine } from '#extractors/parse/meeting/head-zone.ts';
import { headDatesIn } from '#extractors/parse/meeting/printed-dates.ts';
import { meetingThresholds as t } from '#extractors/parse/meeting/thresholds.ts';
import { findPhrases, hasPhrase, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { ApprovalStatus, Meeting } from '#schemas/record.ts';
import type { Claim } from './claims.ts';
import type { HeadField } from './head-fields.ts';
import type { Passage } from './passages.ts';

/** Short lines of the title block and the running lines: prose tells of other papers. */
function titleLines({ folded }: Segmented, zone: HeadZone): ZoneLine[] {
  const short = ({ span }: ZoneLine) => span.end - span.start <= t.titleLineChars;
  const prose = (line: ZoneLine) =>
    /[.]\s?$/u.test(folded.slice(line.span.start, line.span.end)) && line.span.end - line.span.start > 30;
  return [...zone.head.filter((line) => line.title && short(line) && !prose(line)), ...zone.running.filter(short)];
}

/** The title as printed: the line that calls the paper minutes, else the one that names a meeting, with its block. */
export function titleOf(segmented: Segmented, zone: HeadZone): Claim<string> | null {
  const { folded, layout, lexicon } = segmented;
  const { titleWords, names } = meetingMatchers(lexicon);
  const lines = titleLines(segmented, zone).toSorted(
    (a, b) => a.line.page - b.line.page || a.line.baseline - b.line.baseline,
  );
  const meanings = lines.map(({ span }) =>
    findPhrases(titleWords, folded.slice(span.start, span.end)).map((match) => match.meaning),
  );
  const at = [
    meanings.findIndex((found) => found.includes('title')),
    meanings.findIndex((found) => found.length > 0),
    lines.findIndex(({ span }) => hasPhrase(names, folded.slice(span.start, span.end))),
  ].find((index) => index >= 0);
  const line = at === undefined ? undefined : lines[at];
  if (!line) return null;
  const kin = lines.filter((other) => other.block === line.block);
  const span = { start: kin[0]?.span.start ?? line.span.start, end: kin.at(-1)?.span.end ?? line.span.end };
  return { value: sliceOf(layout.text, span), spans: [span], strength: t.strength.titleLine, rule: 'title-line' };
}

/** The meeting's own number: "møde nr. 6", "18/2012". */
export function numberOf(segmented: Segmented, zone: HeadZone, fields: readonly HeadField[]): Claim<string> | null {
  const { folded, layout } = segmented;
  const field = fields.find(({ label, value }) => label === 'number' && value.start < value.end);
  const printed = field
    ? /^\s{0,2}(?:\p{L}{1,3}\.?\s)?((?:\p{Lu}{2,5}\/)?\d{1,4}(?:\s?[/-]\s?\d{1,4})?)(?!\d)/u.exec(
        layout.text.slice(field.value.start, field.value.end),
      )
    : null;
  if (field && printed?.[1])
    return numberClaim(
      segmented,
      field.value.start + printed[0].length - printed[1].length,
      printed[1],
      t.strength.label,
    );
  for (const { span } of titleLines(segmented, zone)) {
    for (const { slots } of findPhrases(
      meetingMatchers(segmented.lexicon).numbers,
      folded.slice(span.start, span.end),
    )) {
      const start = span.start + (slots.number?.start ?? 0);
      const whole = /^\d{1,4}(?:\s?[/-]\s?\d{2,4})?(?!\d|[.:]\d|\s?-\s?\d|\s?\(\d)/u.exec(
        layout.text.slice(start, start + 14),
      );
      if (whole && slots.number && !isOfDate(segmented, span, start))
        return numberClaim(segmented, start, whole[0], t.strength.titleLine);
    }
  }
  return loneNumber(segmented, zone);
}

/** `KORVELAN KUNTA    PÖYTÄKIRJA    6/2013    118`, `ACTA DEL PLENO  2025-0003`: by itself in the title block, or in a running head beside the word for minutes. */
function loneNumber(segmented: Segmented, { head, running }: HeadZone): Claim<string> | null {
  const { folded, layout, lexicon } = segmented;
  const lines = [...head.filter(({ title }) => title), ...running];
  const number = lines.find(({ span, line, running: runs }) => {
    if (!/^(?:\d{1,3}\s?\/\s?(?:19|20)\d{2}|(?:19|20)\d{2}-\d{4})$/u.test(layout.text.slice(span.start, span.end)))
      return false;
    if (!runs) return true;
    const beside = running.filter((other) => other.line.page === line.page && isBeside(other.line, line));
    return beside.some((other) =>
      hasPhrase(meetingMatchers(lexicon).titleWords, folded.slice(other.span.start, other.span.end)),
    );
  });
  return number
    ? numberClaim(segmented, number.span.start, sliceOf(layout.text, number.span), t.strength.running)
    : null;
}

function isBeside(a: Line, b: Line): boolean {
  return Math.abs(a.baseline - b.baseline) <= t.besideEm * b.size;
}

/** `styremøte 22. mai`: the number is a day. */
function isOfDate(segmented: Segmented, line: Span, at: number): boolean {
  return headDatesIn(segmented, line, false).some(({ span }) => span.start <= at && span.end > at);
}

function numberClaim({ layout }: Segmented, start: number, printed: string, strength: number): Claim<string> {
  const span = { start, end: start + printed.length };
  return { value: sliceOf(layout.text, span), spans: [span], strength, rule: 'meeting-number' };
}

type Kind = NonNullable<Meeting['classification']>;

/** Ordinary, extraordinary …: the first such word of the title block, else of the sentence that tells of the meeting. */
export function classificationOf(
  segmented: Segmented,
  zone: HeadZone,
  passages: readonly Passage[],
): Claim<Kind> | null {
  const matchers = meetingMatchers(segmented.lexicon);
  const telling = passages.filter(
    ({ lead, span }) => lead && hasPhrase(matchers.held, segmented.folded.slice(span.start, span.end)),
  );
  const spans = [...titleLines(segmented, zone), ...telling].map(({ span }) => span);
  const found = firstMeaning(segmented, spans, matchers.classification);
  return found
    ? { value: found.meaning, spans: [found.span], strength: t.strength.nearTitle, rule: 'meeting-kind' }
    : null;
}

/** What the paper says of itself: draft, provisional, approved, corrected. */
export function approvalStatusOf(segmented: Segmented): ApprovalStatus {
  const stamped = stampedStatus(segmented);
  if (stamped) return stamped;
  const found = firstMeaning(
    segmented,
    titleLines(segmented, headZoneOf(segmented)).map(({ span }) => span),
    meetingMatchers(segmented.lexicon).status,
  );
  return found?.meaning ?? 'unknown';
}

/** A watermark counts up to the page of the first item. Further on, it may belong to an appended draft. */
function stampedStatus({ layout, items }: Segmented): ApprovalStatus | undefined {
  const lastPage = (items[0] && linesIn(layout, items[0].heading)[0]?.page) ?? 1;
  return layout.furniture
    .filter(
      ({ kind, line }) =>
        kind === 'watermark' &&
        line.page <= lastPage &&
        new Set(line.text.split(/\s+/u)).size <= watermarkThresholds.maxWords,
    )
    .flatMap(({ line }) => watermarkStatus(line.text) ?? [])[0];
}

/** The first phrase in the matcher's order in the first span that has any. */
function firstMeaning<T>(
  { folded }: Segmented,
  spans: readonly Span[],
  matcher: PhraseMatcher<T>,
): { meaning: T; span: Span } | null {
  for (const span of spans) {
    const match = findPhrases(matcher, folded.slice(span.start, span.end))[0];
    if (match)
      return { meaning: match.meaning, span: { start: span.start + match.start, end: span.start + match.end } };
  }
  return null;
}
