// Maps the text of earlier minutes that is quoted while they are corrected.
//
//   1. Minutes of the last meeting
//   Minute 7 should read: "RESOLVED that a grant of £750 be made."      <- that meeting's decision
//   RESOLVED that the minutes be approved as corrected.
import type { Region } from '#extractors/annotations/regions.ts';
import { hull, spansIn, united } from '#extractors/annotations/spans.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { firstPhrase, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { isOwnAct, reportsDecision } from './own-business.ts';
import type { Survey } from './survey.ts';

/** Characters between the words that introduce a quotation and its first mark: room for "as follows:". */
const leadReach = 24;
/** Folded text has plain quotation marks. A single mark counts only at the edge of a word. */
const quotation = /"[^"]{12,1200}"|(?<![\p{L}\d])'\p{L}.{12,1200}?'(?!\p{L})/gu;

export function correctionRegions({ outline, decisions }: Survey): Region[] {
  const { folded, lexicon, items, layout } = outline;
  const { minutes, corrections } = regionMatchers(lexicon);
  const spans = items.flatMap(({ title, body }) => {
    const text = folded.slice(body.start, body.end);
    const isOnMinutes = hasPhrase(minutes, sliceOf(folded, title));
    if (!isOnMinutes && !hasPhrase(corrections, text)) return [];
    const quotes = Array.from(text.matchAll(quotation), ({ index, 0: { length } }) => ({
      start: body.start + index,
      end: body.start + index + length,
    }));
    const sentences = sentencesIn(layout.text, body, lexicon);
    const introduced = sentences.flatMap((sentence, i) =>
      isOnMinutes || hasPhrase(minutes, sliceOf(folded, sentence))
        ? correctedBy(sentence, sentences.slice(i + 1), quotes, outline)
        : [],
    );
    // Any quotation under that title is from those minutes, if the item is decided outside it and it is no motion of this meeting.
    const isDecided = spansIn(decisions, body).some((each) => spansIn(quotes, each).length === 0);
    const isMotion = (quote: Span): boolean =>
      hasPhrase(minutes, sliceOf(folded, quote)) ||
      hasPhrase(
        voteMatchers(lexicon).moverBefore,
        folded.slice(Math.max(body.start, quote.start - leadReach), quote.start),
      );
    const quoted = quotes.filter(
      (quote) => isOnMinutes && isDecided && spansIn(decisions, quote)[0] && !isMotion(quote),
    );
    return [...introduced, ...quoted];
  });
  return united(spans).map((span) => ({ ...span, kind: 'correction' }));
}

/** The corrected text. The sentence that introduces it stays this meeting's own if it resolves the correction. */
function correctedBy(sentence: Span, following: readonly Span[], quotes: readonly Span[], outline: Segmented): Span[] {
  const { folded, lexicon } = outline;
  const { minutes, corrections } = regionMatchers(lexicon);
  const words = folded.slice(sentence.start, sentence.end);
  const cue = firstPhrase(corrections, words);
  if (!cue) return [];
  const [lead, from] = [words.slice(0, cue.start), sentence.start + cue.end];
  const quote = quotes.find(({ start }) => start >= from && start <= from + leadReach);
  const colon = words.indexOf(':', cue.end);
  // A label such as "Resolved:" may stand between the colon and the text.
  const least = following[0] && folded[following[0].end - 1] === ':' ? 2 : 1;
  // A whole minute, which opens with its heading, runs up to the approval of the minutes.
  const isWhole = following[0] !== undefined && /\p{L}$/u.test(sliceOf(folded, following[0]));
  const approval = following.findIndex((each) => hasPhrase(minutes, sliceOf(folded, each)));
  const decided = following.findIndex((each) => outcomeIn(outline, [each]));
  const count = isWhole && decided > 1 && decided < approval ? decided + 1 : least;
  const unquoted = words.endsWith(':')
    ? hull(following.slice(0, count))
    : { start: colon < 0 ? from : sentence.start + colon + 1, end: sentence.end };
  if (!quote && hasPhrase(minutes, sliceOf(folded, unquoted))) return [];
  const isOwn =
    isOwnAct(lead, lexicon) || reportsDecision(lead, lexicon) || hasPhrase(decisionMatchers(lexicon).soft, lead);
  if (!isOwn) return [hull([{ start: sentence.start, end: from }, quote ?? unquoted])];
  return quote || colon >= 0 ? [quote ?? unquoted] : [];
}
