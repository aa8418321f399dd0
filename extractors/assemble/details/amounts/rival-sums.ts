// Steps that make a sum unknown because of the other sums around it. They need no words but "and".
import { perLexicon } from '../../../languages/lexicon.ts';
import type { Segmented } from '../../../outline/model.ts';
import { listMatcher } from '../../../text/phrases/matcher.ts';
import { hasCue } from '../words.ts';
import type { Reading } from './owners.ts';
import { doubted, isCounted, type Sum } from './states.ts';

const conjunctions = perLexicon(({ language }) => listMatcher(language.general.and));

/** If the title or report prints the same sum with words that rule it out, the two mentions contradict each other. */
export function mentionsAgree(sums: readonly Sum[]): Sum[] {
  const denied = new Set(
    sums.flatMap(({ wording, value, list }) => (wording === 'doubtful' && list === undefined ? value : [])),
  );
  return sums.filter(({ value, list, isGiven }) => denied.has(value) && list === undefined && !isGiven).map(doubted);
}

/** "a digger for £9,000 with a trade-in of £2,000": the sums of one sentence are added up only if they are a list. */
export function sentenceAddsOnlyList(sums: readonly Sum[], { place: { segmented } }: Reading): Sum[] {
  const stated = sums.filter((sum) => isCounted(sum) && !sum.isGiven && sum.head !== 'payments');
  return [...Map.groupBy(stated, ({ sentence }) => sentence.start).values()].flatMap((rivals) =>
    isList(rivals, segmented) ? [] : rivals.map(doubted),
  );
}

/** Each entry is set off from the one before it. Between only two, a comma is not enough if prose follows it. */
function isList(sums: readonly Sum[], { layout, folded, lexicon }: Segmented): boolean {
  return sums.slice(1).every((sum, i) => {
    const gap = { start: sums[i]?.end ?? 0, end: sum.start };
    const printed = layout.text.slice(gap.start, gap.end);
    const isSetOff = sums.length > 2 ? /[,;•+]|^ \p{Lu}/u : /[;•+]|, (?:\p{Lu}|$)/u;
    return isSetOff.test(printed) || hasCue(conjunctions(lexicon), folded, gap);
  });
}
