// Finds the closed items and attachments of one version of a meeting in the text of another.
import { textKey } from '#extractors/annotations/quotes.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import type { LoggedCorrection } from '#extractors/annotators/corrections/log.ts';
import { closuresOf } from '#extractors/privacy/closures/closures.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { covers } from '#extractors/privacy/masks/matches.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { isEntryClosure } from '#pipeline/stages/edits/added-corrections.ts';
import type { Attachment, Item, MinutesRecord } from '#schemas/record.ts';
import { hiddenAt, isPassedOn, keyOf, type Meeting, type Protection } from './meeting.ts';
import { branchesOf, type Relation, spanOf } from './relation.ts';

/** Fewer word pairs than this are in two texts by chance. */
const minPairs = 3;
/** The share of its word pairs by which an item is recognised, and the share of them that must not stay public. */
const shares = { same: 0.5, exposed: 0.3 };

/**
 * An item that a person has closed must be found. One that the minutes call closed may be missing, because the public
 * edition of minutes leaves it out.
 */
export function inheritedClosures(
  source: Meeting,
  target: Meeting,
  versions: readonly Meeting[],
  { expects, counterpartsOf, isFromExtract, toExtract }: Relation,
): Protection[] {
  const [reasons, withheld] = [source, target].map(({ record, text }) =>
    withheldItems(record, closuresOf(record, text)),
  );
  const isWithheld = ({ id }: Item): boolean => withheld?.has(id) === true;
  const sourceItems = source.record.items.filter(({ id }) => reasons?.has(id));
  // An extract has no other items to show which of its words are the template's.
  const publicPairs = pairsOutside(source, sourceItems).union(
    isFromExtract ? repeatedPairs(target) : new Set<string>(),
  );
  const ofItems = sourceItems.flatMap((item): Protection[] => {
    const twins = source.record.items.filter(
      ({ number, title }) => number === item.number && textKey(title) === textKey(item.title),
    );
    const key = keyOf(item.number, textKey(item.title), ...(twins[0] === item ? [] : [twins.indexOf(item)]));
    const { isByPerson, isFromVersion, since } = closureOf(source, key, spanOf(item), 'heading', versions);
    const inherited = { document: source.record.id, key: `${key}@${since}` };
    const [reason, isVersion, counterparts] = [reasons?.get(item.id), expects(spanOf(item)), counterpartsOf(item)];
    // A version has its own title page and closing motion to go by, but an extract has neither.
    const isDoubtful =
      (reason === 'possibly-closed' && !toExtract) ||
      (reason === 'closed-document' && !isFromExtract && toExtract?.isOpen !== false);
    const isShared = isVersion || isFromExtract || toExtract !== undefined;
    if (isFromVersion || (!isByPerson && (!isShared || isDoubtful || isMereAgenda(source.record)))) return [];
    const secret = pairsIn(source, spanOf(item)).difference(publicPairs);
    const holds = (pairs: ReadonlySet<string>, share: number, size = secret.size): boolean =>
      pairs.intersection(secret).size >= Math.max(minPairs, share * size);
    const namesakes = target.record.items.filter(({ title }) => textKey(title) === textKey(item.title));
    const same = target.record.items.filter((other) => {
      if (counterparts.includes(other)) return true;
      const pairs = pairsIn(target, spanOf(other));
      const isNamesake = namesakes.includes(other) && (namesakes.length === 1 || other.number === item.number);
      // A short item of the minutes may share a formula with the extract of another.
      const size = isFromExtract && !isByPerson && !isNamesake ? secret.size : Math.min(secret.size, pairs.size);
      return (isVersion && isByPerson && isNamesake) || holds(pairs, shares.same, size);
    });
    const opened = isByPerson ? [] : (target.record.review?.openedItems ?? []);
    const closed = same.filter((other) => !isWithheld(other) && !opened.includes(other.id)).map(({ id }) => id);
    const rest = pairsOutside(target, [...same, ...target.record.items.filter(isWithheld)]);
    const isUnplaced = isByPerson ? same.length === 0 || holds(rest, shares.exposed) : holds(rest, shares.same);
    const quote = `${item.number ?? ''} ${item.title}`.trim();
    const hold = { inherited: { ...inherited, key: `${key}-unplaced@${since}` }, quote, isUnplaced };
    return [...(isUnplaced && isVersion ? [hold] : []), ...(closed.length > 0 ? [{ inherited, quote, closed }] : [])];
  });
  const ofAttachments = attachmentsOf(source).flatMap(({ name, public: isPublic, evidence }): Protection[] => {
    if (isPublic !== false) return [];
    const key = keyOf(textKey(name));
    const { isByPerson, isFromVersion, since } = closureOf(
      source,
      key,
      hull(evidence.slice(0, 1)),
      'attachment',
      versions,
    );
    const closed = attachmentsOf(target)
      .filter(
        (other) => (other.public === null || (other.public && isByPerson)) && textKey(other.name) === textKey(name),
      )
      .map(({ id }) => id);
    const inherited = { document: source.record.id, key: `${key}@${since}` };
    return closed.length > 0 && !isFromVersion ? [{ inherited, quote: name, closed }] : [];
  });
  return [...ofItems, ...ofAttachments];
}

/** When a person last closed an item, its parents or an attachment, or took back an opening. Empty if none has. */
export function closedSince(source: Meeting, itemId?: string, attachmentId?: string): string {
  const closures = attachmentsOf(source)
    .filter(({ id }) => id === attachmentId)
    .map(({ name, evidence }) => closureOf(source, keyOf(textKey(name)), hull(evidence.slice(0, 1)), 'attachment', []));
  const itemWith = (id?: string | null): Item | undefined => source.record.items.find((item) => item.id === id);
  for (let item = itemWith(itemId); item; item = itemWith(item.parent))
    closures.push(closureOf(source, keyOf(item.number, textKey(item.title)), spanOf(item), 'heading', []));
  const reclosed = source.ownLog
    .filter(({ undone, changes }) => undone && changes.some(({ op }) => op === 'open'))
    .map((entry) => hiddenAt(source, entry));
  return [...closures.map(({ since }) => since), ...reclosed].sort().at(-1) ?? '';
}

/** Who closed an item or attachment, and when. */
function closureOf(
  source: Meeting,
  key: string,
  span: Span,
  role: 'heading' | 'attachment',
  versions: readonly Meeting[],
): { isByPerson: boolean; isFromVersion: boolean; since: string } {
  const words = textKey(sliceOf(source.text, span));
  // The anchor may reach past a short item.
  const isHere = (quote: string): boolean => words.includes(quote) || quote.startsWith(words);
  const closes = ({ undone, inherited, changes }: LoggedCorrection): boolean =>
    !undone &&
    (inherited?.key.split('@')[0] === key ||
      changes.some(
        (each) => each.op === 'close' && each.role === role && isHere(textKey(each.anchors[0]?.quote ?? '')),
      ));
  // A correction from before a volume was divided may be stored with another of its meetings.
  const own = source.ownLog.filter(closes);
  const entries = own.length > 0 ? own : source.log.filter((entry) => !entry.inherited && closes(entry));
  const times = entries
    .filter((entry) => !isEntryClosure(entry) && !isPassedOn(source, entry, versions))
    .map((entry) => hiddenAt(source, entry));
  const isByPerson = entries.length > 0;
  return { isByPerson, isFromVersion: isByPerson && times.length === 0, since: times.sort().at(-1) ?? '' };
}

const attachmentsOf = ({ record }: Meeting): Attachment[] =>
  [record, ...record.items].flatMap((each) => each.attachments);

function pairsOf(words: Meeting['words']): Set<string> {
  return new Set(words.slice(1).map(({ key }, at) => `${words[at]?.key} ${key}`));
}

const pairsIn = ({ words }: Meeting, span: Span): Set<string> => pairsOf(spansIn(words, span));

function pairsOutside({ words }: Meeting, items: readonly Item[]): Set<string> {
  const spans = items.map(spanOf);
  return pairsOf(words.filter((word) => !spans.some((span) => covers(span, word))));
}

/** The word pairs that are in several items, or also outside them, as in a table of contents. */
function repeatedPairs(meeting: Meeting): Set<string> {
  const branches = branchesOf(meeting).map((items) => pairsIn(meeting, hull(items.map(spanOf))));
  const [seen, repeated] = [pairsOutside(meeting, meeting.record.items), new Set<string>()];
  for (const pair of branches.flatMap((pairs) => [...pairs])) (seen.has(pair) ? repeated : seen).add(pair);
  return repeated;
}

/** Minutes that a user has called an agenda keep their decisions, and still close their other versions. */
export function isMereAgenda({ documentKind, items }: MinutesRecord): boolean {
  return documentKind === 'agenda' && items.every(({ decisions }) => decisions.length === 0);
}
