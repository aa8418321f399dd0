// Previews of what the public gets.
import { readProtected } from '#catalogue/protection/meeting.ts';
import { approvalsIn } from '#catalogue/versions/taking-over/corrections.ts';
import { withheldForRemark } from '#extractors/privacy/publication/closed-remarks.ts';
import { readCorrections, withLayout } from '#pipeline/jobs/review/corrections/state.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { differencesOf } from '#pipeline/public/comparison.ts';
import { type PublicDocument, type PublicPages, publicDocumentOf } from '#pipeline/public/document.ts';
import { openPublicPdfs } from '#pipeline/public/pdf/public-pdf.ts';
import { previewOf } from '#pipeline/public/preview.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { readPublicView, type StoredView } from '#pipeline/public/view.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type PublicPreview, previewQuery } from '#schemas/public-preview.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { byId } from '../documents/stored.ts';
import { defineTask } from '../task.ts';

/** Shows what the public gets of a document, what is withheld, and how it differs from another version. */
export const publicPreview = defineTask({
  input: byId.extend(previewQuery.shape),
  async run({ store, protect }, { id, against }): Promise<PublicPreview> {
    const isCompared = against !== undefined;
    const publicStore = await protect(isCompared ? null : id);
    const { record, view, document, pages } = await previewed(publicStore, id, isCompared);
    const withheld = [...view.withheld];
    if (document === null)
      return {
        record: null,
        withheld,
        digest: null,
        paragraphs: [],
        values: [],
        ...(view.absence === 'superseded' && { superseded: true }),
      };
    const isAlreadyPublic = view.withoutWording !== undefined;
    const hasLapsed = !isCompared && !isAlreadyPublic && record.review?.clearance === 'lapsed';
    const other = hasLapsed ? await approvedVersion(store, id) : against;
    const earlier = other === undefined ? null : (await previewed(publicStore, other, true)).pages;
    if (isCompared && !(earlier && pages))
      throw new MinutebookError(
        'bad_args',
        'They cannot be compared, because one is withheld or has to be read again.',
      );
    const { added = [], removed = [] } = earlier && pages ? differencesOf(earlier, pages) : {};
    const uncovered = (hasLapsed && record.review?.newText) || [];
    const remark = document.text === null && !isAlreadyPublic && withheldForRemark(record, view.fullText() ?? '');
    return {
      record: document.record,
      withheld,
      digest: document.digest,
      ...previewOf(document, pages, { added: [...added, ...uncovered], removed }),
      ...(remark && { remark }),
    };
  },
});

interface Previewed {
  readonly record: MinutesRecord;
  readonly view: StoredView;
  readonly document: PublicDocument | null;
  readonly pages: PublicPages | null;
}

async function previewed(store: ProtectedStore, id: string, isCompared: boolean): Promise<Previewed> {
  const { state, document: stored } = await readCorrections(store, id);
  const { record } = state;
  const view = await readPublicView(store, record, stored.record?.version ?? '', { isPreview: true, isCompared });
  const document = publicDocumentOf(record, view, view.fullText());
  const laidOut = document && (await withLayout(store, state));
  return { record, view, document, pages: laidOut && document.onPages(laidOut.layout) };
}

/** The version whose approval this one has taken over, unless it has been removed. */
async function approvedVersion(store: Store, id: string): Promise<string | undefined> {
  const visited = new Set([id]);
  for (const each of visited) {
    const meeting = await readProtected(store, each);
    if (meeting && isCleared(meeting.record)) return each;
    const source = approvalsIn(meeting?.ownLog ?? []).findLast(({ undone }) => !undone)?.inherited?.document;
    if (source) visited.add(source);
  }
  return undefined;
}

/** Builds the PDF that the public gets of a document once it is cleared. */
export const publicPdfPreview = defineTask({
  input: byId,
  async run({ store, protect }, { id }, { signal }) {
    signal.throwIfAborted();
    const publicStore = await protect(id);
    const { state, document } = await readCorrections(store, id);
    const pdfs = await openPublicPdfs(publicStore, { signal, isPreview: true });
    return pdfs.build(state.record, document.record?.version ?? '').finally(pdfs.close);
  },
});
