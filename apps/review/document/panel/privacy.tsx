// Says why text is withheld or must be seen again: unchecked pages, words that are new since a clearance, and closures.

import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { useMessages } from '#apps/review/frame/language.tsx';
import { links } from '#apps/review/frame/links.ts';
import { useCan } from '#apps/review/frame/session.ts';
import { Button } from '#apps/review/ui/button.tsx';
import { isClosedDocument } from '#extractors/privacy/closures/closed-text.ts';
import { pagesOf, uncheckedPages } from '#extractors/privacy/closures/unchecked.ts';
import type { Span } from '#extractors/text/span.ts';
import { uncheckedText } from '#pipeline/public/unchecked-text.ts';
import type { Item } from '#schemas/record.ts';
import { CommandButton } from '../commands/command-button.tsx';
import { messages } from '../messages/page.ts';
import { privacyMessages } from '../messages/privacy.ts';
import { publishingMessages } from '../messages/publishing.ts';
import { selectionOf } from '../pages/selection.ts';
import { useWorkspace } from '../workspace.ts';

export function PrivacyNotices(): ReactNode {
  const t = useMessages(privacyMessages);
  const { lapsedHint, closedDocument } = useMessages(publishingMessages);
  const { effective: record, answer } = useWorkspace();
  const { closures = [], review } = record;
  if (!useCan('read')) return null;
  return (
    <>
      <UncheckedPages />
      {isClosedDocument(record, closures) && (
        <div className="notice privacy">
          <p>
            {closedDocument} {record.supplied?.restricted && t.restricted}
          </p>
          <Passages spans={closures.flatMap(({ scope, evidence }) => (scope === 'document' ? evidence : []))} />
        </div>
      )}
      {answer !== 'already-public' && review?.clearance === 'lapsed' && (
        <div className="notice warning privacy">
          <p>{review.newText ? t.newText : lapsedHint}</p>
          <Passages spans={review.newText ?? []} />
          <CommandButton name="clear" small />
        </div>
      )}
    </>
  );
}

/** Each withholds the document until it is undone. */
export function LostMasks(): ReactNode {
  const t = useMessages(publishingMessages);
  const { state, effective, editor } = useWorkspace();
  const canReview = useCan('review');
  const lost = state.corrections.filter(({ number }) => effective.review?.lostMasks?.includes(number));
  const unplaced = lost.filter(({ changes }) => changes[0]?.unplaced);
  return (
    <>
      {lost.length > unplaced.length && <p className="notice danger">{t.lostHint}</p>}
      {unplaced.map(({ number, returned, closedIn, changes: [first] }) => (
        <div key={number} className="notice danger privacy">
          <p>
            {closedIn ? t.closedPaper : first?.quote ? t.unplaced : t[returned ? 'returned' : 'lostCorrection']}{' '}
            {first?.quote && <q>{first.quote}</q>}{' '}
            {closedIn && <Link href={links.document(closedIn)}>{t.openMinutes}</Link>}
          </p>
          <p>{closedIn ? t.closedPaperHint : t.unplacedHint}</p>
          {canReview && (
            <Button small onClick={() => editor.save({ op: 'undo', number })}>
              {closedIn ? t.releasePaper : t.checked}
            </Button>
          )}
        </div>
      ))}
    </>
  );
}

/** A scan's pages are released one at a time, because each must be looked at. A text's have one cause. */
function UncheckedPages(): ReactNode {
  const t = useMessages(privacyMessages);
  const { show } = useMessages(messages);
  const { effective: record, editor, cursor, view } = useWorkspace();
  const canReview = useCan('review');
  const pages = uncheckedPages(record);
  const page = pages.includes(view.currentPage) ? view.currentPage : pages[0];
  const cause = record.extraction.pages.find(({ number }) => number === page)?.unchecked;
  if (page === undefined) return null;
  const isText = uncheckedText(record).length > 0;
  const released = isText ? pages : [page];
  const lines = view.index.data?.pages.flatMap((each) => (released.includes(each.number) ? each.lines : [])) ?? [];
  return (
    <div className="notice warning privacy">
      <p>
        <strong>{isText ? t.uncheckedText : t.unchecked(page, pages.length - 1)}</strong>{' '}
        {isText ? t.textHint : cause ? `${t.causes[cause]} ${t.uncheckedHint}` : t.garbledHint}
      </p>
      <details key={page}>
        <summary>{t.layer}</summary>
        <Passages spans={lines.map(([start, end]) => ({ start, end }))} />
      </details>
      <div className="row">
        <Button small onClick={() => cursor.scrollTo({ page })}>
          {show}
        </Button>
        {canReview && (
          <Button small onClick={() => editor.save(released.map((page) => ({ op: 'release', page }) as const))}>
            {isText ? t.releaseText : t.release(page)}
          </Button>
        )}
      </div>
    </div>
  );
}

/** The words that withhold an item, or else the reason. */
export function ClosureCause({ item }: { readonly item: Item }): ReactNode {
  const t = useMessages(privacyMessages);
  const { effective: record, withheld } = useWorkspace();
  const reason = withheld.get(item.id);
  const [page] = pagesOf(item, uncheckedPages(record));
  if (reason === undefined) return page !== undefined && <p>{t.unchecked(page, 0)}</p>;
  const own = (record.closures ?? []).filter(({ items, suspectedItems }) =>
    [...items, ...suspectedItems].includes(item.id),
  );
  const spans = own.flatMap(({ evidence }) => evidence);
  const otherwise = own.length > 0 ? t.keptClosed : reason === 'closed-parent' ? t.closedParent : t.outOfSequence;
  if (spans.length === 0) return item.closedReason ? <q>{item.closedReason}</q> : <p>{otherwise}</p>;
  return (
    <div className="closure-cause">
      <strong>{t.closedBy}</strong>
      <Passages spans={spans} />
    </div>
  );
}

/** Each selects its text on the page, where it can be masked. */
function Passages({ spans }: { readonly spans: readonly Span[] }): ReactNode {
  const { cursor, view } = useWorkspace();
  const text = view.text?.text;
  const distinct = new Map(spans.map(({ start, end }) => [start, { start, end }]));
  if (text === undefined || distinct.size === 0) return null;
  return (
    <ul className="passages plain-list">
      {Array.from(distinct.values(), (span) => (
        <li key={span.start}>
          <button type="button" onClick={() => cursor.selectText(selectionOf(span))}>
            {text.slice(span.start, span.end)}
          </button>
        </li>
      ))}
    </ul>
  );
}
