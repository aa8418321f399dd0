// Joins the fragments of a table's decision cell, which a page break or the neighbouring columns interrupt.

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { joinedFacts } from '#extractors/parse/votes/vote-facts.ts';
import { hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import type { LabelledMatter } from './verdict-labels.ts';

/** Merges matters of a decision column that continue mid-sentence, and drops any that only open or close the meeting. */
export function cellsJoined(cells: readonly LabelledMatter[], segmented: Segmented): LabelledMatter[] {
  const out: LabelledMatter[] = [];
  for (const cell of cells) {
    const last = out.at(-1);
    if (last?.label === null && cell.label === null && continues(last, cell, segmented.layout.text)) {
      const texts = [...last.matter.texts, ...cell.matter.texts];
      const vote = joinedFacts(last.matter.vote, cell.matter.vote);
      out[out.length - 1] = { label: null, matter: { ...last.matter, texts, vote } };
    } else if (!isProcedure(cell, segmented)) out.push(cell);
  }
  return out;
}

function continues(above: LabelledMatter, below: LabelledMatter, text: string): boolean {
  const [end, start] = [above.matter.texts.at(-1)?.end ?? 0, below.matter.texts[0]?.start ?? 0];
  return !/[.!?]/u.test(text.charAt(end - 1)) && !/\p{Lu}/u.test(text.charAt(start));
}

const procedure = perLexicon(({ language: { meeting } }: Lexicon) =>
  listMatcher([...meeting.opened, ...meeting.closed]),
);

function isProcedure({ matter: { texts } }: LabelledMatter, segmented: Segmented): boolean {
  const first = segmented.folded.slice(texts[0]?.start, texts[0]?.end);
  return hasPhrase(procedure(segmented.lexicon), first) && outcomeIn(segmented, texts) === null;
}
