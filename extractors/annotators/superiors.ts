// Detects that a committee's approval must be confirmed by a higher body.
//
//   Approved, subject to ratification by the Council.        Sagen afgøres af: Byrådet
import type { Decision, Item } from '#schemas/record.ts';
import { firstOffset, hull } from '../annotations/spans.ts';
import { sentencesOf } from '../assemble/details/place.ts';
import { cuesIn, detailWords, hasCue } from '../assemble/details/words.ts';
import type { Draft } from '../assemble/draft.ts';
import { perLexicon } from '../languages/lexicon.ts';
import { routeOf } from '../parse/items/route.ts';
import { isForAnother } from '../parse/statements/own-recommendations.ts';
import { fold } from '../text/folding.ts';
import { listMatcher } from '../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../text/span.ts';

/** Characters on either side of the forwarding words in which the higher body is named. */
const nameReach = 45;
/** Characters after a decision in which a sentence may still forward it. */
const lineReach = 160;
/** Letters by which the forms of a body's name differ. */
const maxEnding = 4;

/** Other items from which a meeting has a word of its own for recommending. */
const minRecommendations = 2;

const saysRecommended = ({ outcome, outcomeVerbatim }: Decision): boolean =>
  outcome === 'recommended' && outcomeVerbatim !== null;

const matchers = perLexicon(({ language: { effects, details } }) => ({
  subordinates: listMatcher([...details.committees, ...effects.subordinates]),
  forwarding: listMatcher(effects.forwarding),
  informing: listMatcher(effects.informing),
}));

/** Whether the body that met has the last word, or undefined if nothing shows that. `own` is the text of the decision. */
export function isFinal(
  own: readonly Span[],
  operative: readonly Span[],
  item: Item,
  draft: Draft,
): boolean | undefined {
  return awaitsSuperior(own, operative, item, draft) ? false : undefined;
}

/** False unless the body that met is one that reports to another. */
function awaitsSuperior(own: readonly Span[], operative: readonly Span[], item: Item, draft: Draft): boolean {
  const { meeting, segmented, context } = draft;
  const { folded, lexicon } = segmented;
  const { subordinates, forwarding, informing } = matchers(lexicon);
  const name = fold(meeting.body ?? meeting.organization ?? '');
  const noun = cuesIn(subordinates, name, { start: 0, end: name.length }).at(-1);
  const segment = segmented.items[item.order - 1];
  if (!noun || !segment) return false;
  const stem = sliceOf(name, noun).slice(0, Math.max(noun.end - noun.start - maxEnding, maxEnding + 1));
  const superiorsIn = (span: Span): Span[] =>
    cuesIn(detailWords(lexicon).superiors, folded, span).filter((cue) => !sliceOf(folded, cue).startsWith(stem));
  const forwards = (sentence: Span): boolean =>
    cuesIn(forwarding, folded, sentence).some(
      ({ start, end }) =>
        superiorsIn({
          start: Math.max(sentence.start, start - nameReach),
          end: Math.min(sentence.end, end + nameReach),
        }).length > 0,
    ) && !hasCue(informing, folded, sentence);
  const { end } = hull(own);
  const next = item.decisions.map(({ evidence }) => firstOffset(evidence)).find((start) => start >= end);
  const after = { start: end, end: Math.max(end, Math.min(end + lineReach, next ?? Infinity, segment.body.end)) };
  const sentences = [...sentencesOf(draft, [...own, ...operative]), ...sentencesOf(draft, [after]).slice(0, 1)];
  if (sentences.some(forwards) || isForAnother(operative, segmented, context)) return true;
  // A clerk who writes "Recommended" under other items means what "Approved" says.
  if (draft.items.filter((each) => each !== item && each.decisions.some(saysRecommended)).length >= minRecommendations)
    return false;
  return routeOf(segment, segmented, { ...context, bodies: [name] }).leadsUp;
}
