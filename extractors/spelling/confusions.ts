// Estimates from the non-words of some pages which letters are misread there, and how often.
//
//   Colloge, mombers, prosent, and elsewhere College   →   e is read as o
import { type Confusion, respellings } from './look-alikes.ts';
import { isNonWord } from './non-words.ts';
import type { OwnWords } from './own-words.ts';
import type { ScannedPage } from './scanned-pages.ts';
import { misreading, learning as t } from './thresholds.ts';

/** A non-word that one confusion explains, with the probability 0..1 of that explanation. */
interface Sighting {
  readonly word: string;
  readonly confusion: Confusion;
  readonly weight: number;
  /** The document also has the right spelling. An old or foreign spelling is used throughout instead. */
  readonly isSpelledBothWays: boolean;
  /** OCR is unsure of the word, which it is not of an old spelling in clean print. */
  readonly isDoubted: boolean;
}

export interface PageEvidence {
  readonly sightings: readonly Sighting[];
  /** The letters of its words. */
  readonly text: string;
}

export function evidenceOf({ tokens, dictionary }: ScannedPage, own: OwnWords): PageEvidence {
  const text = tokens.map(({ core }) => core).join(' ');
  if (dictionary === null) return { sightings: [], text };
  const nonWords = tokens.filter((token) => isNonWord(token, dictionary)).slice(0, t.nonWordsOfPage);
  const sightings = nonWords.flatMap(({ core, lower, word: { confidence = 1 } }) => {
    const sources = respellings(core).flatMap(({ text: printed, confusion }) => {
      const word = printed.toLowerCase();
      if (!dictionary.isListed(word) && own.count(word) <= own.count(lower) + 1) return [];
      const chance = t.assumedRate * (dictionary.frequency(word) + own.share(own.count(word)));
      return { confusion, chance, isSpelledBothWays: own.count(word) > 0 };
    });
    const total = sources.reduce((sum, { chance }) => sum + chance, dictionary.frequency(lower));
    return sources.map(({ chance, ...source }) => ({
      ...source,
      word: lower,
      weight: chance / total,
      isDoubted: confidence < misreading.sure,
    }));
  });
  return { sightings: sightings.filter(({ weight }) => weight >= t.leastWeight), text };
}

/** For each frequent confusion, the share of the printed letters that it affects. None if `page` itself is clean. */
export function confusionRates(page: PageEvidence, around: readonly PageEvidence[]): Map<Confusion, number> {
  const rates = new Map<Confusion, number>();
  const text = around.map((each) => each.text).join(' ');
  const all = Map.groupBy(
    around.flatMap(({ sightings }) => sightings),
    ({ confusion }) => confusion,
  );
  for (const [confusion, sightings] of all) {
    const isError =
      sightings.some((each) => each.isSpelledBothWays) ||
      distinctWeight(sightings.filter((each) => each.isDoubted)) >= t.doubtedWords;
    if (!isError || distinctWeight(sightings) < t.words) continue;
    const rate = rateOf(confusion, { sightings, text });
    // A ribbon or a carbon copy makes one page much worse than the next.
    if (rate >= t.leastRate) rates.set(confusion, Math.max(rate, (rate + rateOf(confusion, page)) / 2));
  }
  const shown = page.sightings.filter(({ confusion }) => rates.has(confusion));
  return distinctWeight(shown) >= t.wordsOfPage ? rates : new Map();
}

function rateOf(confusion: Confusion, { sightings, text }: PageEvidence): number {
  const misread = sightings.reduce((sum, each) => sum + (each.confusion === confusion ? each.weight : 0), 0);
  return misread / (misread + text.split(confusion.printed).length);
}

/** A name that recurs is one piece of evidence. */
function distinctWeight(sightings: readonly Sighting[]): number {
  return [...Map.groupBy(sightings, ({ word }) => word).values()].reduce(
    (sum, same) => sum + Math.max(...same.map(({ weight }) => weight)),
    0,
  );
}
