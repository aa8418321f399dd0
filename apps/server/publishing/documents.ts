// Routes that list documents by what the public gets of them, and preview a public PDF.

import PQueue from 'p-queue';
import * as z from 'zod';
import { listInSteps } from '../../../catalogue/browse/document-steps.ts';
import {
  countPublication,
  documentPage,
  documentsQuery,
  publicationStatus,
} from '../../../catalogue/browse/documents.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { garbledPages } from '../../../pipeline/public/garbled.ts';
import { openPublicPdfs } from '../../../pipeline/public/pdf/public-pdf.ts';
import { publicMatches } from '../../../pipeline/public/undecided.ts';
import { readWithheldParts } from '../../../pipeline/public/view.ts';
import { readCorrections } from '../../../pipeline/review/corrections/state.ts';
import { readArchiveMasks } from '../../../pipeline/store/edits/archive-masks.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { documentState, readText } from '../../../pipeline/store/records/repository.ts';
import { orCorruption } from '../../../pipeline/system-errors.ts';
import type { Evidence } from '../../../schemas/evidence.ts';
import type { App, PlainApp, ServerContext } from '../app.ts';
import { content, errorResponses } from '../responses.ts';
import { requireRecord } from '../routes/corrections.ts';
import { documentPath } from '../schemas.ts';

const config = { scope: 'read' } as const;
const maxQuote = 200;

const withheldPart = z.object({
  type: z.string(),
  id: z.string(),
  title: z.string().describe('of an item or attachment'),
  reason: z.string().describe('as in withheld.ndjson, or `restricted`, or `unchecked` for a scan that awaits release'),
  outdated: z.boolean().optional().describe('it is withheld until it is extracted again'),
  words: z.string().describe('the wording that closes it, if any'),
});
const details = z.object({
  revision: z.string().optional().describe('to clear the document as it is listed'),
  withheld: z.array(withheldPart),
  masks: z.int().optional(),
  undecided: z.array(z.string()).optional().describe('public words that may be a masked name'),
  garbledPages: z.array(z.int()).optional().describe('pages with words whose letters are not known'),
  newText: z.string().optional().describe('set if a clearance has lapsed: the start of what it does not cover'),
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
const publicationPage = documentPage.extend({
  documents: z.array(documentPage.shape.documents.element.extend(details.shape)),
  counts: z.record(publicationStatus, z.int()).describe('in the whole archive'),
  damagedMasks: z.string().optional().describe('why the masks of the archive cannot be read, which stops publication'),
});
export type PublicationPage = z.infer<typeof publicationPage>;

export function addPublicationRoutes(app: App, context: ServerContext): void {
  const { store, catalogue, closing } = context;
  const summary = 'List documents with what is withheld from the public, and why';
  app.get(
    '/v1/publication',
    { config, schema: { summary, querystring: documentsQuery, response: { 200: publicationPage, ...errorResponses } } },
    async ({ query }) => {
      // The archivist must be able to see this list whatever is wrong with the archive.
      const checked = (await context.protect().catch(() => null))?.checked;
      const page = await listInSteps((use) => catalogue.read(false, use), query);
      const counts = await catalogue.read(false, countPublication);
      const documents = await Array.fromAsync(page.documents, async (row) => ({
        ...row,
        ...(await publicationDetails(store, row.id).catch(unreadable)),
        ...(checked?.[row.id]?.hold === 'damaged' && { damaged: true as const }),
      }));
      const masks = await orCorruption(readArchiveMasks(store));
      return { ...page, counts, documents, ...(masks instanceof Error && { damagedMasks: masks.message }) };
    },
  );
  const previews = new PQueue({ concurrency: 1 });
  const response = { 200: content('application/pdf', z.string(), 'The PDF.'), ...errorResponses };
  (app.withTypeProvider() as PlainApp).get(
    '/v1/documents/:id/public-pdf',
    {
      config,
      schema: { summary: 'The PDF that the public gets once the document is cleared', params: documentPath, response },
    },
    async (request, reply) => {
      const { id } = documentPath.parse(request.params);
      await requireRecord(context, id);
      const left = new AbortController();
      reply.raw.on('close', () => left.abort(new MinutebookError('conflict', 'The preview was closed.')));
      const signal = AbortSignal.any([closing, left.signal]);
      const { bytes } = await previews.add(async () => {
        signal.throwIfAborted();
        const publicStore = await context.protect(id);
        const { state, document } = await readCorrections(store, id);
        const pdfs = await openPublicPdfs(publicStore, { signal, isPreview: true });
        return pdfs.build(state.record, document.record?.version ?? '').finally(pdfs.close);
      });
      return reply.type('application/pdf').send(bytes);
    },
  );
}

export async function publicationDetails(store: Store, id: string): Promise<z.infer<typeof details>> {
  if ((await documentState(store, id)).damage.length > 0) return { withheld: [], damaged: true };
  const {
    state: { record: stored, revision, corrections: all },
    document,
  } = await readCorrections(store, id);
  const version = document.record?.version ?? '';
  const { withheld, withoutWording } = await readWithheldParts(store, stored, version);
  const record = withoutWording?.() ?? stored;
  const { review, closures = [], items } = record;
  const corrections = withoutWording ? all.filter(({ number }) => review?.lostMasks?.includes(number)) : all;
  const hasLapsed = !withoutWording && review?.clearance === 'lapsed';
  const text = hasLapsed || closures.length > 0 ? Buffer.from(await readText(store, record, version)).toString() : '';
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
    ...(closedAs !== undefined && { closedAs }),
    ...(unplaced.length > 0 && { unplaced }),
    ...(corrections.some(({ returned, state }) => returned && state !== 'undone') && { returned: true }),
    withheld: parts,
    masks: review?.masks?.length ?? 0,
    ...(undecided.length > 0 && { undecided }),
    ...(garbled.length > 0 && { garbledPages: garbled }),
    ...(hasLapsed && { newText: quote(review?.newText) }),
  };
}

/** One damaged or just removed record must not hide the others. */
function unreadable(error: unknown): z.infer<typeof details> {
  if (error instanceof MinutebookError && error.row.retry !== 'backoff') return { withheld: [], error: error.message };
  throw error;
}
