// Says what is withheld of one document, and why.
import * as z from 'zod';
import { takenDownIds } from '#catalogue/protection/taken-down.ts';
import { garbledPages } from '#extractors/privacy/closures/unchecked.ts';
import { withheldForRemark } from '#extractors/privacy/publication/closed-remarks.ts';
import { readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { recordedObstacle } from '#pipeline/public/obstacles.ts';
import { publicMatches } from '#pipeline/public/undecided.ts';
import { readWithheldParts, sourceOf } from '#pipeline/public/view.ts';
import { withoutWording } from '#pipeline/public/wording.ts';
import { readAnswer } from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, findDocument, readRecord } from '#pipeline/store/records/repository.ts';
import type { DocumentAnswer } from '#schemas/edits/publication-answer.ts';
import type { Evidence } from '#schemas/evidence.ts';
import { defineTask } from '../task.ts';

const maxQuote = 200;

const withheldPart = z.object({
  type: z.string(),
  id: z.string(),
  title: z.string().describe('of an item or attachment'),
  reason: z.string().describe('as in withheld.ndjson, or `restricted`, or `unchecked` for a scan that awaits release'),
  outdated: z.boolean().optional().describe('it is withheld until it is extracted again'),
  words: z.string().describe('the wording that closes it, if any'),
});
export const withholding = z.object({
  revision: z.string().optional().describe('to clear the document as it is listed'),
  obstacle: z
    .string()
    .optional()
    .describe('why the app would not approve it among several, apart from suggested masks'),
  withheld: z.array(withheldPart),
  masks: z.int().optional(),
  undecided: z.array(z.string()).optional().describe('public words that may be a masked name'),
  garbledPages: z.array(z.int()).optional().describe('pages with words whose letters are not known'),
  newText: z.string().optional().describe('set if a clearance has lapsed: the start of what it does not cover'),
  remark: z.string().optional().describe('words on closed business, for which the text outside the items is withheld'),
  error: z.string().optional().describe('why the record could not be read'),
  damaged: z.literal(true).optional().describe('its history or another version is damaged; see POST /v1/repairs'),
  returned: z.literal(true).optional().describe('it was removed and imported again, and awaits release'),
  closedAs: z
    .string()
    .optional()
    .describe('the closed attachment or item that it may be the file of; it awaits release'),
  unplaced: z
    .array(z.string())
    .optional()
    .describe('hidden in another version and not found here; empty text stands for a lost correction'),
});
export type Withholding = z.infer<typeof withholding>;

export async function publicationDetails(store: Store, id: string): Promise<Withholding> {
  if ((await documentState(store, id)).damage.length > 0) return { withheld: [], damaged: true };
  const { state, document } = await readCorrections(store, id);
  const { record: stored, revision, corrections: all } = state;
  const obstacle = recordedObstacle(stored);
  const version = document.record?.version ?? '';
  const view = await readWithheldParts(store, stored, version);
  const { withheld, withoutWording, fullText } = view;
  const record = sourceOf(view, stored);
  const { review, closures = [], items } = record;
  const corrections = withoutWording ? all.filter(({ number }) => review?.lostMasks?.includes(number)) : all;
  const hasLapsed = !withoutWording && review?.clearance === 'lapsed';
  const text = fullText() ?? '';
  const remark = withoutWording ? undefined : withheldForRemark(record, text)?.slice(0, maxQuote);
  const quote = (places: readonly Evidence[] = []): string =>
    places
      .map(({ start, end }) => text.slice(start, end))
      .join(' ')
      .slice(0, maxQuote);
  const titles = new Map([
    ...items.map((item) => [item.id, `${item.number ?? ''} ${item.title}`.trim()] as const),
    ...[record, ...items].flatMap(({ attachments }) => attachments.map((each) => [each.id, each.name] as const)),
  ]);
  const parts = withheld.map((part) => {
    const closure = closures.find(({ scope, items: closed, suspectedItems }) =>
      part.reason === 'closed-document' ? scope === 'document' : [...closed, ...suspectedItems].includes(part.id),
    );
    const reason = record.supplied?.restricted
      ? 'restricted'
      : part.uncheckedPages && !closure
        ? 'unchecked'
        : part.reason;
    return {
      type: part.type,
      id: part.id,
      title: titles.get(part.id) ?? '',
      reason,
      words: quote(closure?.evidence),
      ...(part.outdated && { outdated: true }),
    };
  });
  const undecided = publicMatches(record);
  const garbled = garbledPages(record);
  const unplaced = corrections.flatMap(({ state, closedIn, changes: [first] }) =>
    state !== 'undone' && !closedIn && first?.unplaced ? (first.quote ?? '') : [],
  );
  const closedAs = corrections.find(({ state, closedIn }) => state !== 'undone' && closedIn)?.changes[0]?.quote;
  return {
    revision,
    ...(obstacle && { obstacle }),
    ...(closedAs !== undefined && { closedAs }),
    ...(unplaced.length > 0 && { unplaced }),
    ...(corrections.some(({ returned, state }) => returned && state !== 'undone') && { returned: true }),
    withheld: parts,
    ...(remark && { remark }),
    masks: review?.masks?.length ?? 0,
    ...(undecided.length > 0 && { undecided }),
    ...(garbled.length > 0 && { garbledPages: garbled }),
    ...(hasLapsed && { newText: quote(review?.newText) }),
  };
}

/** Tells whether the file of one document is already public, and what then remains closed in it. */
export const publicationAnswer = defineTask({
  input: z.strictObject({ id: z.string() }),
  async run({ store }, { id }): Promise<DocumentAnswer | null> {
    const document = await findDocument(store, id);
    if (document === null) return null;
    const answer = (await readAnswer(store, document.fileId)) ?? null;
    const loaded = answer === 'already-public' ? await readRecord(store, document.record) : null;
    const own = { [document.id]: { file: document.fileId, version: document.record?.version ?? null } };
    const isTakenDown = (await takenDownIds(store, own)).length > 0 || undefined;
    return { answer, isTakenDown, ...(loaded && { withoutWording: await withoutWording(store, loaded.record) }) };
  },
});
