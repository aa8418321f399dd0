// Reads the route that an item prints: the bodies that are to handle it after this one, and whether one of them decides.
//
//   Sagsgang: Kulturudvalget, Økonomiudvalget og Byrådet        Final decision: Town Council        KFU/ØU/KB - Ny hal

import { disjoint, hull } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, listMatcher, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { bodiesIn } from '../history/heads.ts';
import { isOtherBody, type ThisMeeting } from '../history/history.ts';
import { type HeadDate, headDatesIn } from '../meeting/printed-dates.ts';
import { handlingThresholds as t } from './thresholds.ts';

export interface Stop {
  readonly body: Span;
  readonly date?: HeadDate | undefined;
  /** The line that names it. */
  readonly line: Span;
  /** As in `rankOf`. */
  readonly rank: number;
  /** It is only told of the matter. */
  readonly isInformed?: boolean;
}

export interface Route {
  readonly ahead: readonly Stop[];
  /** True if one of them is above the body that met, and is to decide. */
  readonly leadsUp: boolean;
}

const matchers = perLexicon(({ language: { effects, details, handling } }) => ({
  labels: listMatcher(effects.competence),
  informing: listMatcher([...effects.informing, ...handling.informed]),
  committees: listMatcher([...details.committees, ...effects.subordinates]),
  superiors: listMatcher(details.superiors),
}));

const councilRank = 2;

/** 2 for a council, 1 for a committee that others report to, and otherwise 0. */
function rankOf(folded: string, { lexicon }: Segmented): number {
  const { committees, superiors } = matchers(lexicon);
  if (hasPhrase(superiors, folded)) return hasPhrase(committees, folded) ? 1 : councilRank;
  return 0;
}

export function routeOf(item: ItemSegment, segmented: Segmented, meeting: ThisMeeting): Route {
  // The second name is the organization's, which may be "Elm Town Council".
  const [name = ''] = meeting.bodies;
  const rank = rankOf(fold(name), segmented);
  if (name === '' || rank === councilRank) return { ahead: [], leadsUp: false };
  const lists = labelledRoutes(item, segmented).map((stops) => {
    const coming = stops.filter(({ date }) => !date?.iso || date.iso >= (meeting.meetingDate ?? ''));
    const isOwn = (stop: Stop): boolean =>
      !isOtherBody(stop, segmented, { ...meeting, bodies: [name] }) || (rank > 0 && stop.rank === rank);
    return coming.slice(coming.findLastIndex(isOwn) + 1).filter((stop) => stop.rank >= rank);
  });
  const ahead =
    lists.find(({ length }) => length > 0) ?? abbreviatedRoute(item, segmented).filter((stop) => stop.rank > rank);
  return { ahead, leadsUp: ahead.some((stop) => stop.rank > rank && !stop.isInformed) };
}

function matchesIn(matcher: PhraseMatcher<true>, { folded }: Segmented, { start, end }: Span): Span[] {
  return findPhrases(matcher, folded.slice(start, end)).map((match) =>
    trimmed(folded, { start: start + match.start, end: start + match.end }),
  );
}

/** A label opens its line or sentence. The route goes on for as long as the lines after it are lists of bodies. */
function labelledRoutes(item: ItemSegment, segmented: Segmented): Stop[][] {
  const { text } = segmented.layout;
  const whole = hull([item.title, item.body]);
  return matchesIn(matchers(segmented.lexicon).labels, segmented, whole).flatMap((label) => {
    if (!/(?:[\n\t(]|\. )(?:\p{L}{1,20} ){0,2}$/u.test(text.slice(Math.max(0, label.start - 30), label.start)))
      return [];
    const stops: Stop[] = [];
    const after = text.slice(label.end, Math.min(whole.end, label.end + t.routeChars));
    for (const { index, 0: line } of after.matchAll(/\p{L}[^\n]{0,999}/gu)) {
      const found = stopsIn({ start: label.end + index, end: label.end + index + line.length }, segmented);
      if (found.length === 0) break;
      stops.push(...found);
    }
    return [stops];
  });
}

/** None if the line is prose: "The Council adopted the plan in 2019". */
function stopsIn(line: Span, segmented: Segmented): Stop[] {
  const { folded, lexicon } = segmented;
  const { superiors, informing, labels } = matchers(lexicon);
  // A dash between spaces divides two bodies here, but not in the heading of a meeting.
  const parts = Array.from(sliceOf(folded, line).matchAll(/(?:(?! [–>→-])[^;>→]){1,999}/gu), ({ index, 0: part }) => {
    const start = line.start + index;
    return trimmed(folded, { start: start + Number(/^[–-]/u.test(part)), end: start + part.length });
  });
  const names = [...parts.flatMap((part) => bodiesIn(segmented, part)), ...matchesIn(superiors, segmented, line)];
  const bodies = disjoint(names).sort((one, other) => one.start - other.start);
  const lead = folded.slice(line.start, bodies[0]?.start ?? line.end);
  if (countWords(lead) > 1) return [];
  const dates = headDatesIn(segmented, line, false);
  const stops: Stop[] = [];
  for (const [at, body] of bodies.entries()) {
    const end = bodies[at + 1]?.start ?? line.end;
    const date = dates.find(({ span }) => span.start >= body.end && span.end <= end);
    const [note = '', ...sentences] = (
      folded.slice(body.end, date?.span.start ?? end) + folded.slice(date?.span.end ?? end, end)
    ).split(/(?<!\bd)\. /u);
    const isProse = countWords(note) > t.routeNoteWords && !hasPhrase(labels, note);
    if (isProse && at === 0) return [];
    stops.push({
      body,
      date,
      line,
      rank: rankOf(sliceOf(folded, body), segmented),
      isInformed: hasPhrase(informing, `${lead} ${note}`),
    });
    if (isProse || sentences.length > 0) break;
  }
  return stops;
}

const countWords = (text: string): number => text.match(/\p{L}{1,50}/gu)?.length ?? 0;

const initials = String.raw`\p{Lu}{2,5}(?: ?[/,–-] ?\p{Lu}{2,5}){1,12}`;
const initialsAtEdge = new RegExp(String.raw`^${initials}(?= ?[:–-] )|(?<=[(–-] ?)${initials}(?=\)?$)`, 'u');

/** Initials before or after the title. Only those of the higher bodies are known. */
function abbreviatedRoute({ title }: ItemSegment, { layout, lexicon }: Segmented): Stop[] {
  const found = initialsAtEdge.exec(sliceOf(layout.text, title));
  if (found === null) return [];
  const { executiveInitials, councilInitials } = lexicon.language.handling;
  const line = { start: title.start + found.index, end: title.start + found.index + found[0].length };
  return Array.from(found[0].matchAll(/\p{Lu}{2,5}/gu), ({ index, 0: name }) => ({
    body: { start: line.start + index, end: line.start + index + name.length },
    line,
    rank: [executiveInitials, councilInitials].findIndex((list) => list.includes(name.toLowerCase())) + 1,
  }));
}
