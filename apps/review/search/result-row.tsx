// One search result. Its links open the document at the text that matched.
import { Fragment, type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { MarkedText, SearchResult } from '#catalogue/browse/results.ts';
import type { SimilarList } from '#catalogue/browse/similar.ts';
import { isPassages } from '#catalogue/search/definitions.ts';
import { resultLines } from '#exports/result-lines.ts';
import { markedOutcomes } from '#schemas/decision-summary.ts';
import { LinkDialog } from '../cases/matter-edits.tsx';
import { messages as caseMessages } from '../cases/messages.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useLanguage, useMessages } from '../frame/language.tsx';
import { links, withQuery } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { Badge } from '../ui/badge.tsx';
import { useBodyNames } from '../ui/body-label.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { EmptyState, QueryState } from '../ui/states.tsx';
import { OutcomeBadge, TermBadge } from '../ui/term.tsx';
import { messages } from './messages.ts';

/** A partial match also has the words that it lacks. */
export type ListedResult = SearchResult & { readonly missing?: readonly string[] };

export function ResultRow({ result }: { readonly result: ListedResult }): ReactNode {
  const { item, title, snippet, caseId, missing } = result;
  const t = useMessages(messages);
  const format = useFormat();
  const { language } = useLanguage();
  const [showsSimilar, setShowsSimilar] = useState(false);
  const [isLinking, setLinking] = useState(false);
  const { link } = useMessages(caseMessages);
  const canReview = useCan('review');
  const isOutside = isPassages(item);
  const page = snippet?.page ?? (isOutside ? null : result.page);
  const source = new Set([
    result.date && format.date(result.date),
    ...useBodyNames()(result.body, result.organization),
    page && `${t.page} ${page}`,
  ]);
  const evidence = evidenceLink(result);
  return (
    <li className="search-result">
      <div className="row">
        <h2>
          <Link
            href={
              isOutside || (snippet?.highlights.length && title.highlights.length === 0) ? evidence : links.item(item)
            }
            data-row
          >
            <span className="muted">{result.number}</span> {title.text ? <Highlighted {...title} /> : '…'}
          </Link>
        </h2>
        {markedOutcomes(result.decisions).map((marked) => (
          <OutcomeBadge key={marked.outcome} {...marked} />
        ))}
        {result.paper && <TermBadge kind="kind" value={result.paper} />}
        {isOutside && <Badge>{t.outside}</Badge>}
        {result.closed && <Badge tone="warning">{t.closed}</Badge>}
      </div>
      {snippet?.text && snippet.text !== title.text && (
        <Link className="search-snippet" href={evidence}>
          <Highlighted {...snippet} />
        </Link>
      )}
      {resultLines(result, language, snippet?.text).map(({ about, facts }, position) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two decisions may read the same, and the lines have no state.
        <p key={position} className="search-facts">
          {about && <small className="muted">{about}</small>}
          {facts.map(([label, value]) => (
            <span key={label}>
              <strong>{label}:</strong> {value}
            </span>
          ))}
        </p>
      ))}
      {missing && (
        <p className="search-missing muted">
          {missing.length === 0 ? t.lacksMinor : `${t.lacks}: ${missing.join(', ')}`}
        </p>
      )}
      <small className="row muted">
        <span>{[...source].filter(Boolean).join(' · ')}</span>
        {caseId && (
          <Link href={links.case(caseId)}>
            {t.case} {result.caseNumber}
          </Link>
        )}
        {!isOutside && (
          <button type="button" onClick={() => setShowsSimilar(true)}>
            {t.similar}
          </button>
        )}
        {!isOutside && canReview && (
          <button type="button" onClick={() => setLinking(true)}>
            {link}…
          </button>
        )}
      </small>
      {isLinking && <LinkDialog item={item} title={title.text} onClose={() => setLinking(false)} />}
      {showsSimilar && (
        <Dialog wide title={`${t.similar}: ${title.text}`} onClose={() => setShowsSimilar(false)}>
          <SimilarItems item={item} />
        </Dialog>
      )}
    </li>
  );
}

function evidenceLink({ document, item, snippet }: SearchResult): string {
  if (snippet === null) return links.item(item);
  // The document page does not list sections and passages as facts, so it needs their span.
  const hasSpan = snippet.kind !== 'decision' && snippet.start !== null;
  return withQuery(links.document(document), {
    fact: snippet.fact,
    ...(hasSpan && { start: String(snippet.start), end: String(snippet.end) }),
  });
}

export function Highlighted({ text, highlights }: MarkedText): ReactNode {
  return (
    <>
      {highlights.map(([start, end], index) => (
        <Fragment key={start}>
          {text.slice(highlights[index - 1]?.[1], start)}
          <mark>{text.slice(start, end)}</mark>
        </Fragment>
      ))}
      {text.slice(highlights.at(-1)?.[1])}
    </>
  );
}

function SimilarItems({ item }: { readonly item: string }): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const bodyNames = useBodyNames();
  const query = useCatalogue<SimilarList>('/v1/search/similar', { item });
  return (
    <QueryState query={query}>
      {({ items }) =>
        items.length === 0 ? (
          <EmptyState title={t.noSimilar} />
        ) : (
          <table className="table">
            <tbody>
              {items.map((other) => (
                <tr key={other.item}>
                  <td className="nowrap">{format.date(other.date)}</td>
                  <td>
                    <Link href={links.meeting(other.item)}>{other.title}</Link>
                  </td>
                  <td className="muted">{bodyNames(other.body, other.body && other.organization).join(' · ')}</td>
                </tr>
              ))}
            </tbody>
          </table>
        )
      }
    </QueryState>
  );
}
