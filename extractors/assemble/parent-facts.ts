// Facts printed behind the last sub-item → facts of the item above, where they name it or are set out from the sub-item.
//
//   CONSENT CALENDAR                              ← the decision is this item's …
//   A. Minutes of 18 November
//   B. Bills for November
//   Lewis moved to approve the Consent Calendar.  ← … though it stands behind B
//
//   (19)      REPORT on evictions
//             A. Report of the committee
//     Adopted Motion - see attached               ← set further left than A: item 19's
import type { Evidence } from '../../schemas/evidence.ts';
import type { Decision, Item } from '../../schemas/record.ts';
import { fold } from '../text/folding.ts';

/** Text that begins this much further left (points) than a sub-item's heading is not the sub-item's. */
const outdent = 40;

/** Where evidence begins on its logical page. Its own box will not do: the PDF page may be turned or half of a spread. */
type Locate = (evidence: Evidence) => Pick<Evidence, 'page' | 'box'>;

/** The decisions and attachments that belong to the parent of the item in which they are printed. */
export function factsOfParents(items: readonly Item[], locate: Locate): Set<object> {
  return new Set(
    items.flatMap((item) => {
      const parent = items.find(({ id }) => id === item.parent);
      return parent ? factsOfParent(item, parent, items, locate) : [];
    }),
  );
}

function factsOfParent(item: Item, parent: Item, items: readonly Item[], locate: Locate): object[] {
  const isLast = items.findLast((other) => other.parent === item.parent) === item;
  // If several sub-items have such text, or it starts on the heading's line, it is the heading that is indented.
  const outdented = items.filter(
    (other) => other.parent === parent.id && other.decisions.some(({ evidence }) => isSetOut(evidence, other, locate)),
  );
  const isOutdented = outdented.length === 1 && !isRunIn(item, locate);
  const repeatsTitle = item.sections.some(
    ({ role, text }) => role === 'decision' && wordsOf(text).includes(wordsOf(`${parent.number} ${parent.title}`)),
  );
  // "Approved on the Consent Agenda." below every sub-item is each one's own.
  const isFormula = ({ text }: Decision): boolean =>
    items.some(
      (other) => other !== item && other.parent === parent.id && other.decisions.some((each) => each.text === text),
    );
  const decisions = item.decisions.filter(
    (decision) =>
      (isLast && (repeatsTitle || (names(decision, parent, item) && !isFormula(decision)))) ||
      (isOutdented && isSetOut(decision.evidence, item, locate)),
  );
  return [...decisions, ...item.attachments.filter(({ evidence }) => isSetOut(evidence, item, locate))];
}

function isSetOut(evidence: readonly Evidence[], item: Item, locate: Locate): boolean {
  const [fact, heading] = [evidence[0], item.evidence[0]];
  return fact !== undefined && heading !== undefined && locate(fact).box[0] < locate(heading).box[0] - outdent;
}

function isRunIn({ evidence, sections }: Item, locate: Locate): boolean {
  const [heading, text] = [evidence.at(-1), sections[0]?.evidence[0]].map((entry) => entry && locate(entry));
  return heading !== undefined && text?.page === heading.page && text.box[1] < heading.box[1] + heading.box[3] / 2;
}

/** Whether the decision contains the parent's title of two or more words, or two long opening words that only it has. */
function names(decision: Decision, parent: Item, item: Item): boolean {
  const title = wordsOf(parent.title).trim();
  const opening = /^\p{L}{5,30} \p{L}{5,30}/u.exec(title)?.[0];
  const name = opening && !wordsOf(item.title).includes(opening) ? opening : title;
  return name.includes(' ') && wordsOf(decision.text).includes(` ${name} `);
}

function wordsOf(text: string): string {
  return ` ${fold(text).replaceAll(/[^\p{L}\p{N}]{1,9}/gu, ' ')} `;
}
