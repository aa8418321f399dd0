// Maps what this meeting is only told: decisions that were taken elsewhere.
//
//   6. Planning decisions notified by the District Council
//   24/0117/FUL Porch at 3 Mill Lane. Permission granted.      <- the district's decision
//   RESOLVED that the decisions be noted.
import type { Region } from '#extractors/annotations/regions.ts';
import { hull, itemSpan, spansIn, united } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { ItemSegment } from '#extractors/outline/model.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findDates } from '#extractors/text/dates.ts';
import { hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { outside, type Span, sliceOf } from '#extractors/text/span.ts';
import { decidedByOthers } from './other-bodies.ts';
import { isOwnAct, isUnderDecisionLabel, ownNames, votedIn } from './own-business.ts';
import { rulingsOfAuthorities } from './rulings.ts';
import type { Survey } from './survey.ts';

/** Words of a line that heads a list of results. */
const maxHeadingWords = 14;
/** Characters at the start of a paragraph that say which meeting it tells of. */
const openingLength = 300;
/** A planning application has a number such as 24/0117/FUL. */
const applicationNumber = /[\p{L}\d][/.]\d{3,6}\/[\p{L}\d]|\d\/\d{4,6}\b/u;

const meetingWords = perLexicon(({ language }) => listMatcher(language.meeting.meetings));

export function reportRegions(survey: Survey): Region[] {
  const suspects = united(survey.candidates.filter(({ role }) => role === 'decision' || role === 'vote'));
  const spans = survey.outline.items.flatMap((item) => [
    ...announced(item, survey),
    ...chronicle(item, survey),
    ...earlierElections(item, survey),
    ...decidedByOthers(item, suspects, survey),
    ...rulingsOfAuthorities(item, survey).flatMap((span) => withoutResponse(span, undefined, survey)),
  ]);
  return united([...spans, ...planningResults(survey)]).map((span) => ({ ...span, kind: 'report' }));
}

/** The folded titles of an item and of its parent. */
function titlesOf(item: ItemSegment, { outline: { items, folded } }: Survey): string[] {
  const parent = item.parent ? items.filter(({ id }) => id === item.parent) : [];
  return [item, ...parent].map(({ title }) => sliceOf(folded, title));
}

/** A range without the meeting's own response: a vote, a resolution, taking note, or what stands under a decision label of `item`. */
function withoutResponse(range: Span, item: ItemSegment | undefined, survey: Survey): Span[] {
  const { outline } = survey;
  const { layout, folded, lexicon } = outline;
  const notes = (sentence: Span): boolean => outcomeIn(outline, [sentence])?.outcome === 'noted';
  const responses = sentencesIn(layout.text, range, lexicon).filter((sentence) => {
    const words = sliceOf(folded, sentence);
    const isLabelled =
      item && isUnderDecisionLabel(sentence, item) && !hasPhrase(regionMatchers(lexicon).permits, words);
    return isLabelled || isOwnAct(words, lexicon) || notes(sentence);
  });
  // "RESOLVED:" stands for the text below it, but "The following were noted:" introduces the decisions of others.
  const continued = responses.flatMap(({ start, end }) =>
    folded[end - 1] === ':' && !notes({ start, end }) ? spansIn(layout.blocks, { start: end + 1, end: end + 2 }) : [],
  );
  return outside(range, united([...responses, ...continued, ...votedIn(range, survey)]), layout.text);
}

/** "Bekanntgabe nichtöffentlich gefasster Beschlüsse". Sub-items with votes may be later business that the outline put there. */
function announced(item: ItemSegment, survey: Survey): Span[] {
  const { items, folded, lexicon } = survey.outline;
  if (!hasPhrase(regionMatchers(lexicon).announced, sliceOf(folded, item.title))) return [];
  const children = items.filter(({ parent }) => parent === item.id);
  const isList = children.every(({ body }) => spansIn(survey.votes, body).length === 0);
  return [item, ...(isList ? children : [])].flatMap((each) => withoutResponse(each.body, each, survey));
}

/** The verdicts on planning applications below a heading of results, or in the minutes of a body that can only comment. */
function planningResults(survey: Survey): Span[] {
  const { layout, folded, lexicon, items } = survey.outline;
  const { planning, notified, results, applications, permits, grants, consultees, granting } = regionMatchers(lexicon);
  if (lexicon.language.regions.permits.length === 0) return [];
  const names = ownNames(survey);
  const onlyComments = hasPhrase(consultees, names);
  const mayGrant = !onlyComments && hasPhrase(granting, names);
  let listHead: ItemSegment | undefined;
  return items.flatMap((item) => {
    const [whole, titles] = [itemSpan(item), titlesOf(item, survey)];
    // Each application of the list may be an item.
    const isEntry = applicationNumber.test(sliceOf(folded, item.heading));
    if (!isEntry && item.parent !== listHead?.id) listHead = undefined;
    const isPlanning = isEntry || titles.some((title) => hasPhrase(planning, title));
    if (!isPlanning && !listHead && !applicationNumber.test(sliceOf(folded, whole))) return [];
    const verdicts = spansIn(layout.blocks, whole).filter((block) => {
      const words = sliceOf(folded, block);
      const isHeading = wordCount(words) <= maxHeadingWords;
      if (isHeading && (hasPhrase(notified, words) || (!mayGrant && hasPhrase(results, words)))) listHead = item;
      else if (isHeading && hasPhrase(applications, words) && !hasPhrase(permits, words)) listHead = undefined;
      return (listHead && hasPhrase(permits, words)) || (onlyComments && hasPhrase(grants, words));
    });
    const others = verdicts.length > 0 ? withoutResponse(whole, item, survey) : [];
    return verdicts.flatMap((block) =>
      spansIn(others, block).map(({ start, end }) => ({
        start: Math.max(start, block.start),
        end: Math.min(end, block.end),
      })),
    );
  });
}

/** An annual report that goes through the year's meetings, each in a paragraph that opens with its date. */
function chronicle(item: ItemSegment, survey: Survey): Span[] {
  const { layout, folded, lexicon } = survey.outline;
  if (!hasPhrase(regionMatchers(lexicon).annualReports, sliceOf(folded, item.title))) return [];
  const entries = spansIn(layout.blocks, item.body).filter(({ start, end }) => {
    const opening = folded.slice(start, Math.min(end, start + openingLength));
    const isDated = /\b\d{1,2}\/\d{1,2}\b/u.test(opening) || findDates(opening, lexicon.calendar).length > 0;
    return isDated && hasPhrase(meetingWords(lexicon), opening);
  });
  return entries.length > 2 ? withoutResponse(hull(entries), item, survey) : [];
}

/** "Ann Holm, treasurer, elected 2019", in a list of the board. */
function earlierElections({ body }: ItemSegment, { outline, meeting, decisions }: Survey): Span[] {
  const { layout, folded } = outline;
  const lines = spansIn(decisions, body).flatMap((decision) => linesIn(layout, decision));
  return lines
    .map(({ words }) => hull(words))
    .filter((line) => {
      const year = /(?:19|20)\d\d(?=\)?\.?$)/u.exec(folded.slice(line.start, line.end));
      const found = year && year[0] < (meeting.meetingDate ?? '').slice(0, 4) ? outcomeIn(outline, [line]) : null;
      return found?.outcome === 'elected' && found.span.end + 1 === line.start + (year?.index ?? 0);
    })
    .map(({ start, end }) => ({
      start: layout.text[start - 1] === '\t' ? layout.text.lastIndexOf('\n', start) + 1 : start,
      end,
    }));
}
