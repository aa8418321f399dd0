// Finds the lines that name a meeting at which a case was handled.
//
//   Udvalg: Økonomiudvalget  /  Dato: 09-04-2025  /  Punktnummer: 3
//   Økonomiudvalget, 18. september 2019, pkt. 153:
//   Beslutning i Teknisk Udvalg den 03-04-2019
//   22/09/2026 Økonomiudvalget

import type { MeetingHead } from '#extractors/annotations/regions.ts';
import { byStart, disjoint, hull, spansIn } from '#extractors/annotations/spans.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import type { HistoryLabel } from '#extractors/languages/word-lists/handling-words.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { findPhrases, hasPhrase, startsWithPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { outcomeIn } from '../decisions/outcome.ts';
import { handlingMatchers } from '../items/matchers.ts';
import { handlingThresholds as t } from '../items/thresholds.ts';
import { zoneLinesOf } from '../meeting/head-zone.ts';
import { namesInChunk } from '../meeting/name-readings.ts';
import { nameChunksOf } from '../meeting/name-tokens.ts';
import { headDatesIn } from '../meeting/printed-dates.ts';

/** In printed order. A line with only a date and some words is included: it is a head under a history label. */
export function meetingHeads(range: Span, segmented: Segmented): MeetingHead[] {
  const all = openings(range, segmented).flatMap((line) => lineHead(line, segmented) ?? []);
  // The short result of one meeting may share a paragraph with the head of the next.
  const startsWithResult = ({ start, end }: Span): boolean =>
    all.some(
      (next) =>
        next.body && start < next.start && next.start < end && outcomeIn(segmented, [{ start, end: next.start }]),
    );
  const lines = all.filter((head) => !startsWithResult(head));
  return disjoint([...fieldHeads(range, segmented), ...lines.filter(({ number }) => number), ...lines]).sort(byStart);
}

/** Of the heads above or on the decision labels, the one of the latest day. */
export const latestMeetingHead = memoised((segmented: Segmented): MeetingHead | undefined =>
  segmented.items
    .flatMap(({ body, sections }) => {
      const label = sections.findLast(({ role, heading }) => role === 'decision' && heading !== null)?.heading;
      return label ? meetingHeads({ start: body.start, end: label.end }, segmented) : [];
    })
    .filter(({ date, isFormal, body }) => date && (isFormal || body))
    .toSorted((a, b) => (b.date ?? '').localeCompare(a.date ?? ''))
    .at(0),
);

/** Paragraphs, table rows, and lines that start a sentence; each also up to a colon or tab after a number. */
function openings(range: Span, { layout: { blocks, text } }: Segmented): Span[] {
  return spansIn(blocks, range).flatMap((block) =>
    block.lines.flatMap(({ words }, i) => {
      const { start, end } = hull(words);
      if (start < range.start || end > range.end || /\p{Ll}/u.test(text.charAt(start))) return [];
      const [row = ''] = text.slice(start, Math.min(range.end, start + t.historyLineChars)).split('\n', 1);
      if (!/\d\d/u.test(row)) return [];
      const isWrapped = i > 0 && (block.lines[i - 1]?.words.length ?? 0) > t.historyNameWords / 2;
      if (isWrapped && !/[.:)]/u.test(text.charAt(start - 2))) return [];
      const cuts = Array.from(row.matchAll(/\d\)?(?: ?:(?=\s)|(?=\t))/gu), (cut) => start + cut.index + cut[0].length);
      const ends = [
        ...cuts.reverse(),
        start + row.length,
        ...(/^ \p{Ll}/u.test(text.slice(end, end + 2)) ? [] : [end]),
      ];
      const first = end < block.end ? ends.reverse() : ends;
      return [...new Set(first)].filter((at) => at - start < t.historyLineChars).map((at) => ({ start, end: at }));
    }),
  );
}

/** A name on one side of a date, and nothing but an item number on the other. */
function lineHead(line: Span, segmented: Segmented): MeetingHead | null {
  const { folded, lexicon, layout } = segmented;
  const printed = layout.text.slice(line.start, line.end);
  if (/\p{L}\.$/u.test(printed)) return null;
  const [date, another] = headDatesIn(segmented, line, true).filter(({ iso }) => iso);
  if (!date || another) return null;
  const time = /^,? (?:\p{L}{2}\.? )?\d\d?:\d\d$/u.exec(folded.slice(date.span.end, line.end))?.[0] ?? '';
  const [before, after] = [
    { start: line.start, end: date.span.start },
    { start: date.span.end + time.length, end: line.end },
  ];
  const leads = before.end <= before.start;
  const name = leads ? after : before;
  const words = sliceOf(folded, name).trim();
  if (!/^(?:[\s,:–-]{1,3})?\p{Lu}\p{L}/u.test(sliceOf(layout.text, name)) || wordCount(words) > t.historyNameWords)
    return null;
  if (!leads && !/^[\s,(–-]{0,3}(?:[\p{L}§º°. -]{1,20}\d[\d/.-]{0,9})?[\s):.]{0,3}$/u.test(sliceOf(folded, after)))
    return null;
  const number = itemNumber(segmented, after) ?? (words.includes('§') ? itemNumber(segmented, before) : null);
  const owner = ownerIn(name, segmented);
  const label = folded.slice(owner?.next ?? line.start, line.end);
  const [first = ''] = words.split(/,? /u);
  const roles = [label, first].map((each) => labelRole(each, lexicon));
  const isLabel = roles.some((role) => role === 'decision' || role === 'discussion' || role === 'history');
  // "Minutes of the Board, 3 May" are approved at this meeting, and "Decision: Paid by 3 May" is taken at it.
  const isPaper = hasPhrase(decisionMatchers(lexicon).papers, words);
  if (isPaper && (roles[0] !== 'decision' || words.includes(':'))) return null;
  // Capitals do not show that the word for a decision is no part of the name.
  const named = roles[1] === 'decision' && !leads ? { ...name, start: name.start + first.length } : name;
  const body = owner?.body ?? bodiesIn(segmented, named)[0] ?? null;
  const isSentence = printed.endsWith('.') || /: .{0,80} \p{Ll}{5}/u.test(printed);
  if (isSentence && !(number && body)) return null;
  const isAdvice = [...roles, labelRole(words.split(',')[0] ?? '', lexicon)].includes('recommendation');
  if (isAdvice && body === null) return null;
  // A body may be abbreviated: "Khall 29.5.2006 § 118".
  const isNamed = body !== null || wordCount(words) <= (isLabel ? 4 : 2);
  const isFormal = (isNamed && (number !== null || isLabel)) || (roles[0] === 'decision' && !words.includes(':'));
  return { ...line, body, date: date.iso, number, isFormal: isFormal && (body !== null || !words.includes(':')) };
}

/** "~Byrådet~s beslutning", "The ~Board~'s meeting": a body in the genitive, and the offset of the word after it. */
function ownerIn(name: Span, segmented: Segmented): { body: Span; next: number } | undefined {
  const { folded, lexicon } = segmented;
  const text = sliceOf(folded, name);
  const word = Array.from(text.matchAll(/(?<=\p{L}{3})('?s) (\p{L}{3,30})/gu)).find(
    ([, , noun = '']) =>
      labelRole(noun, lexicon) === 'decision' ||
      wholeIn(meetingMatchers(lexicon).titleWords, noun)?.meaning === 'meeting',
  );
  if (!word) return undefined;
  const end = name.start + word.index;
  const body = bodiesIn(segmented, { start: name.start, end }).find((each) => each.end === end);
  return body && { body, next: end + word[0].indexOf(' ') + 1 };
}

interface Field {
  readonly label: HistoryLabel;
  readonly line: Span;
  readonly value: Span;
}

/** Two or three fields on neighbouring lines, a body among them. */
function fieldHeads(range: Span, segmented: Segmented): MeetingHead[] {
  const fields = linesIn(segmented.layout, range).map((line) => {
    const start = line.words[0]?.start ?? 0;
    return fieldIn(segmented, {
      start: Math.max(start, range.start),
      end: Math.min(line.words.at(-1)?.end ?? start, range.end),
    });
  });
  const heads: MeetingHead[] = [];
  for (let i = 0; i < fields.length; i++) {
    const run = runFrom(fields, i);
    const first = run[0];
    const last = run.at(-1);
    if (!first || !last || run.length < 2 || !run.some((field) => field.label === 'body')) continue;
    const valueFor = (label: HistoryLabel) => run.find((field) => field.label === label)?.value ?? null;
    const date = valueFor('date');
    heads.push({
      start: first.line.start,
      end: last.line.end,
      isFormal: true,
      body: valueFor('body'),
      date: date ? (headDatesIn(segmented, date, false)[0]?.iso ?? null) : null,
      number: valueFor('number'),
    });
    i += run.length - 1;
  }
  return heads;
}

function runFrom(fields: readonly (Field | null)[], from: number): Field[] {
  const run: Field[] = [];
  for (const field of fields.slice(from, from + 3)) {
    if (!field || run.some((other) => other.label === field.label)) break;
    run.push(field);
  }
  return run;
}

function fieldIn({ folded, layout, lexicon }: Segmented, line: Span): Field | null {
  const printed = layout.text.slice(line.start, line.end);
  if (printed.length > t.labelLineChars || !printed.includes(':')) return null;
  const match = startsWithPhrase(handlingMatchers(lexicon).history, folded.slice(line.start, line.end));
  if (!match) return null;
  const colon = /^\s?:\s?/u.exec(layout.text.slice(line.start + match.end, line.end));
  if (!colon) return null;
  const value = trimmed(layout.text, { start: line.start + match.end + colon[0].length, end: line.end });
  return value.start < value.end ? { label: match.meaning, line, value } : null;
}

/** The number after a word for items, or after a section sign. */
function itemNumber({ folded, lexicon }: Segmented, span: Span): Span | null {
  const text = folded.slice(span.start, span.end);
  const from = text.indexOf('§') + 1 || findPhrases(handlingMatchers(lexicon).itemWords, text)[0]?.end;
  const number = /^\s{0,2}(?:\p{L}{1,3}\.?\s)?(\d{1,4}(?:[/.-]\d{1,4}){0,2})/u.exec(text.slice(from));
  if (!from || !number?.[1]) return null;
  const end = span.start + from + number[0].length;
  return { start: end - number[1].length, end };
}

/** The names of bodies printed in a span, in order. */
export function bodiesIn(segmented: Segmented, span: Span): Span[] {
  const readings = nameChunksOf(segmented, zoneLinesOf(segmented, span)).flatMap((chunk) =>
    namesInChunk(segmented.lexicon, chunk),
  );
  const bodies = readings.filter((reading) => reading.what === 'body' && reading.certainty >= t.bodyCertainty);
  return bodies.flatMap((reading) => reading.spans.slice(0, 1)).sort((a, b) => a.start - b.start);
}
