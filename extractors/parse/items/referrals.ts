// The route and the sentences of an item → the bodies that will handle it next, with their days.
//
//   Det behandles i Hovedudvalget den 11. november, Økonomiudvalget d. 6. december og Byrådet d. 13. december.
//   Referred to the Finance Committee.

import { evidenceOf } from '#extractors/layout/evidence.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { nextDayAfter } from '#extractors/text/dates.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Referral } from '#schemas/record.ts';
import { bodiesIn } from '../history/heads.ts';
import type { ThisMeeting } from '../history/history.ts';
import { type HeadDate, headDatesIn } from '../meeting/printed-dates.ts';
import { handlingMatchers } from './matchers.ts';
import { routeOf, type Stop } from './route.ts';
import { handlingThresholds as t } from './thresholds.ts';

/**
 * Days without a year are the first such day on or after the meeting's ISO day. What the case tells of its way so far
 * is past: beside a decision only days that lie ahead count.
 */
export function referralsOf(item: ItemSegment, segmented: Segmented, meeting: ThisMeeting): Referral[] {
  const { meetingDate } = meeting;
  const decided = item.sections.some(({ role }) => role === 'decision');
  const found = item.sections.flatMap(({ role, body }) => {
    if (role === 'history' || role === 'attachments') return [];
    const referrals = inText(segmented, body, meetingDate);
    const telling = !decided || role === 'decision' || role === 'next-steps';
    return telling
      ? referrals
      : referrals.filter(({ date }) => date !== null && (meetingDate === null || date >= meetingDate));
  });
  const route = routeOf(item, segmented, meeting).ahead.map((stop) => referralTo(stop, segmented, meetingDate));
  const isToldWithDay = ({ body }: Referral): boolean => found.some((each) => each.date && each.body === body);
  return lastOfEach([...route.filter((each) => each.date || !isToldWithDay(each)), ...found]);
}

function inText(segmented: Segmented, text: Span, meetingDate: string | null): Referral[] {
  const { folded, layout, lexicon } = segmented;
  const keys = wordKeysWithin(folded, text.start, text.end);
  const marks = findPhrases(handlingMatchers(lexicon).referred, keys.folded, keys);
  if (marks.length === 0) return [];
  const sentences = sentencesIn(layout.text, text, lexicon);
  const marked = sentences.filter(({ start, end }) =>
    marks.some((mark) => text.start + mark.start >= start && text.start + mark.start < end),
  );
  return marked.flatMap((sentence) => inSentence(segmented, sentence, meetingDate));
}

/** The same body and day told again, in the decision say, is one referral: the last telling stands. */
function lastOfEach(referrals: readonly Referral[]): Referral[] {
  const keyOf = (referral: Referral) => `${referral.body.toLowerCase()} ${referral.date}`;
  return referrals.filter((referral, i) => !referrals.some((other, k) => k > i && keyOf(other) === keyOf(referral)));
}

function inSentence(segmented: Segmented, sentence: Span, meetingDate: string | null): Referral[] {
  const { folded, lexicon } = segmented;
  const [match] = findPhrases(handlingMatchers(lexicon).referred, folded.slice(sentence.start, sentence.end));
  if (!match) return [];
  const rest = { start: sentence.start + match.end, end: sentence.end };
  const dates = headDatesIn(segmented, rest, false);
  const referrals: Referral[] = [];
  let from = rest.start;
  let gap: number = t.bodyDistance;
  for (const body of bodiesIn(segmented, rest)) {
    if (body.start - from > gap) break;
    const date = dates.find((candidate) => isDateOf(segmented, body, candidate));
    referrals.push(referralTo({ body, date, line: sentence }, segmented, meetingDate));
    from = date?.span.end ?? body.end;
    gap = t.listGap;
  }
  return referrals;
}

function referralTo(
  { body, date, line }: Omit<Stop, 'rank'>,
  { layout }: Segmented,
  meetingDate: string | null,
): Referral {
  return {
    body: sliceOf(layout.text, body),
    date: date ? dayOf(date, meetingDate) : null,
    text: sliceOf(layout.text, line),
    evidence: evidenceOf(layout, { start: body.start, end: date?.span.end ?? body.end }, 'referral'),
  };
}

/** Only link words and a weekday stand between a body and its date. */
function isDateOf({ folded, lexicon }: Segmented, body: Span, date: HeadDate): boolean {
  if (date.span.start < body.end || date.span.start - body.end > t.dateGap) return false;
  const between = folded.slice(body.end, date.span.start).trim();
  if (between === '' || between === ',') return true;
  return findPhrases(handlingMatchers(lexicon).dateLinks, between).some((link) => link.end >= between.length - 1);
}

function dayOf(date: HeadDate, meetingDate: string | null): string | null {
  if (date.iso !== null) return date.iso;
  return meetingDate === null ? null : nextDayAfter(meetingDate, date.month, date.day);
}
