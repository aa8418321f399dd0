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
import type { Attachment, Decision, Item, Vote } from '../../schemas/record.ts';
import { fold } from '../text/folding.ts';

/** Text that begins this much further left (points) than a sub-item's heading is not the sub-item's. */
const outdent = 40;

/** Where evidence begins on its logical page. Its own box will not do: the PDF page may be turned or half of a spread. */
type Locate = (evidence: Evidence) => Pick<Evidence, 'page' | 'box'>;

interface Facts {
  readonly decisions: readonly Decision[];
  readonly votes: readonly Vote[];
  readonly attachments: readonly Attachment[];
}

/** Moves such decisions with their votes, and attachments, to the parent; a moved vote applies to all its sub-items. */
export function withParentFacts(items: readonly Item[], locate: Locate): Item[] {
  const moved = new Map<string, Facts>();
  const kept = items.map((item) => {
    const parent = items.find(({ id }) => id === item.parent);
    const isLast = items.findLast((other) => other.parent === item.parent) === item;
    const taken = parent ? factsOfParent(item, parent, isLast, items, locate) : null;
    if (!parent || !taken) return item;
    const before = moved.get(parent.id);
    moved.set(parent.id, before ? joined(before, taken) : taken);
    return renumbered(item, without(item, taken));
  });
  return kept.map((item) => {
    const taken = moved.get(item.id);
    if (!taken) return item;
    const entries = items.filter(({ parent }) => parent === item.id).map(({ id }) => id);
    return renumbered(
      item,
      joined(item, { ...taken, votes: taken.votes.map((vote) => ({ ...vote, appliesTo: entries })) }),
    );
  });
}

function factsOfParent(
  item: Item,
  parent: Item,
  isLast: boolean,
  items: readonly Item[],
  locate: Locate,
): Facts | null {
  // If several sub-items have such text, or it starts on the heading's line, it is the heading that is indented.
  const outdented = items.filter(
    (other) => other.parent === parent.id && other.decisions.some(({ evidence }) => isSetOut(evidence, other, locate)),
  );
  const isOutdented = outdented.length === 1 && !isRunIn(item, locate);
  const repeatsTitle = item.sections.some(
    ({ role, text }) => role === 'decision' && wordsOf(text).includes(wordsOf(`${parent.number} ${parent.title}`)),
  );
  const decisions = item.decisions.filter(
    (decision) =>
      (isLast && (repeatsTitle || names(decision, parent, item))) ||
      (isOutdented && isSetOut(decision.evidence, item, locate)),
  );
  const votes = item.votes.filter(({ id }) => decisions.some((decision) => decision.votes.includes(id)));
  const attachments = item.attachments.filter(({ evidence }) => isSetOut(evidence, item, locate));
  return decisions.length + attachments.length > 0 ? { decisions, votes, attachments } : null;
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

function joined(a: Facts, b: Facts): Facts {
  return {
    decisions: [...a.decisions, ...b.decisions],
    votes: [...a.votes, ...b.votes],
    attachments: [...a.attachments, ...b.attachments],
  };
}

function without(item: Item, taken: Facts): Facts {
  return {
    decisions: item.decisions.filter((decision) => !taken.decisions.includes(decision)),
    votes: item.votes.filter((vote) => !taken.votes.includes(vote)),
    attachments: item.attachments.filter((attachment) => !taken.attachments.includes(attachment)),
  };
}

/** Ids count within the item they stand in. */
function renumbered(item: Item, facts: Facts): Item {
  const ids = new Map(facts.votes.map((vote, i) => [vote.id, `${item.id}.v${i + 1}`]));
  return {
    ...item,
    decisions: facts.decisions.map((decision, i) => ({
      ...decision,
      id: `${item.id}.d${i + 1}`,
      votes: decision.votes.flatMap((id) => ids.get(id) ?? []),
    })),
    votes: facts.votes.map((vote, i) => ({ ...vote, id: `${item.id}.v${i + 1}` })),
    attachments: facts.attachments.map((attachment, i) => ({ ...attachment, id: `${item.id}.a${i + 1}` })),
  };
}
