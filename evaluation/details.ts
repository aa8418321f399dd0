// Scores the details of decisions against labels: operative text, expenditure, dissent and elected people.
import * as z from 'zod';
import { isCarried } from '#extractors/assemble/details/place.ts';
import type { Decision } from '#schemas/record.ts';
import type { Compared } from './findings.ts';
import { pairUp } from './pairing.ts';
import { samePerson } from './person.ts';
import type { Tally } from './tally.ts';
import { containment, minSimilarity, tokenF1 } from './wording.ts';

/** All such facts of one document. `pdf` is relative to the folder of the minutes. */
export const detailLabels = z.object({
  pdf: z.string(),
  operative: z.array(z.object({ text: z.string() })),
  expenditure: z.array(z.object({ value: z.number(), currency: z.string().nullable() })),
  dissent: z.array(z.object({ name: z.string() })),
  elected: z.array(z.object({ name: z.string(), office: z.string().nullable() })),
});

function tally<Gold, Got>(gold: readonly Gold[], got: readonly Got[], match: (gold: Gold, got: Got) => number): Tally {
  const { pairs, extra, missed } = pairUp(gold, got, match);
  return { right: pairs.length, wrong: extra.length, missed: missed.length };
}

/** The sums of all decisions of a document, by value. */
export function compareAmounts(reference: Pick<Compared, 'items'>, got: Pick<Compared, 'items'>): Tally {
  const [wanted = [], found = []] = [reference, got].map(({ items }) =>
    items.flatMap(({ decisions }) => decisions).flatMap(({ amounts }) => amounts),
  );
  return tally(wanted, found, (one, other) => Number(one.value === other.value));
}

/** Facts are matched within the document, whatever their item. */
export function compareDetails(
  labels: z.infer<typeof detailLabels>,
  decisions: readonly Decision[],
): Record<string, Tally> {
  const operative = decisions.flatMap((each) => each.operative?.map(({ text }) => text).join(' ') || []);
  const sameText = (gold: { text: string }, got: string): number =>
    Number(tokenF1(gold.text, got) >= minSimilarity.same);
  // The record needs no operative text where the decision was found together with its motion.
  const inText = pairUp(labels.operative, operative, sameText).missed.filter((gold) =>
    decisions.some(
      ({ text }) =>
        text.length >= minSimilarity.found * gold.text.length && containment(gold.text, text) >= minSimilarity.found,
    ),
  );
  const spent = decisions.flatMap(({ outcome, amounts }) =>
    amounts.filter(({ kind }) => isCarried(outcome) && kind === 'expenditure'),
  );
  const dissent = decisions.flatMap((each) => each.dissent.flatMap(({ person, group }) => person ?? group ?? []));
  const elected = decisions.flatMap((each) => each.elected ?? []);
  const sameOffice = (one: string | null, other: string | null): boolean =>
    one === null || other === null ? one === other : containment(one, other) >= minSimilarity.found;
  return {
    'operative text': tally(labels.operative, operative, sameText),
    'operative text that the decision does not include': tally(
      labels.operative.filter((gold) => !inText.includes(gold)),
      operative,
      sameText,
    ),
    expenditure: tally(labels.expenditure, spent, (gold, got) => Number(gold.value === got.value)),
    'expenditure with currency': tally(labels.expenditure, spent, (gold, got) =>
      Number(gold.value === got.value && gold.currency === got.currency),
    ),
    dissent: tally(labels.dissent, dissent, (gold, got) => samePerson(gold.name, got)),
    'elected people': tally(labels.elected, elected, (gold, got) => samePerson(gold.name, got.name)),
    'elected people with office': tally(labels.elected, elected, (gold, got) =>
      sameOffice(gold.office, got.office) ? samePerson(gold.name, got.name) : 0,
    ),
  };
}
