// The items of a meeting's summary, with their decisions, votes, sums and attachments. Procedure is folded away.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { SummaryItem } from '#catalogue/browse/summary.ts';
import type { ListedDecision } from '#catalogue/decisions/schema.ts';
import { tallyOf } from '#exports/decisions/facts.ts';
import { messages as decisionMessages } from '../decisions/messages.ts';
import { Facts, Marks, Operative } from '../decisions/row.tsx';
import { useLanguage, useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { Badge } from '../ui/badge.tsx';
import { messages } from './messages.ts';

interface Props {
  /** The id of the item that the address names. */
  readonly linked: string;
  /** Shows a fact on its page. */
  onOpen(document: string, fact: string): void;
}

const isProcedure = ({ kind }: ListedDecision): boolean => kind === 'procedure';

export function Items({ items, ...props }: Props & { readonly items: readonly SummaryItem[] }): ReactNode {
  const t = useMessages(messages);
  // An item that heads others stays, because they may be business.
  const folded = items.filter(
    ({ level, decisions, votes }, at) =>
      decisions.length > 0 &&
      decisions.every(isProcedure) &&
      votes.length === 0 &&
      (items[at + 1]?.level ?? 0) <= level,
  );
  const list = (chosen: readonly SummaryItem[], isFolded: boolean): ReactNode =>
    chosen.map((item) => <Item key={item.id} item={item} isFolded={isFolded} {...props} />);
  return (
    <section className="card" aria-label={t.agenda}>
      <h2>{t.agenda}</h2>
      {items.length === 0 && <p className="muted">{t.noItems}</p>}
      {list(
        items.filter((item) => !folded.includes(item)),
        false,
      )}
      {folded.length > 0 && (
        <details className="summary-item" open={folded.some(({ id }) => id === props.linked) || undefined}>
          <summary>{t.procedure(folded.flatMap(({ decisions }) => decisions).length)}</summary>
          {list(folded, true)}
        </details>
      )}
    </section>
  );
}

function Item({
  item,
  isFolded,
  linked,
  onOpen,
}: Props & { readonly item: SummaryItem; readonly isFolded: boolean }): ReactNode {
  const t = useMessages(messages);
  const { filters, attachments } = useMessages(decisionMessages);
  const { language } = useLanguage();
  const { id, number, title, level, closed, decisions, votes } = item;
  const procedure = isFolded ? [] : decisions.filter(isProcedure);
  const opener = (fact: string, text: ReactNode): ReactNode => (
    <button type="button" className="fact-opener clamped" onClick={() => onOpen(item.document, fact)}>
      {text}
    </button>
  );
  const row = (decision: ListedDecision): ReactNode => (
    <div key={decision.id} className="summary-decision">
      <div className="decision-head">
        {opener(decision.fact, decision.text === title ? t.onPage : decision.text)}
        <Marks decision={{ ...decision, closed: false }} />
      </div>
      <Operative decision={decision} />
      <Facts decision={decision} />
    </div>
  );
  return (
    <div id={id} className="summary-item" data-level={level} aria-current={id === linked || undefined}>
      <h3>
        {opener(
          item.fact,
          <>
            <span className="muted">{number}</span> {title || '…'}
          </>,
        )}
        {closed && <Badge tone="warning">{filters.closed}</Badge>}
      </h3>
      {decisions.filter((decision) => !procedure.includes(decision)).map(row)}
      {votes.map((vote) => (
        <div key={vote.fact} className="summary-decision">
          {opener(vote.fact, [vote.motion ?? t.vote, tallyOf(vote, language)].filter(Boolean).join(' – '))}
        </div>
      ))}
      {item.attachments.length > 0 && <Files label={attachments} files={item.attachments} />}
      {procedure.length > 0 && (
        <details>
          <summary>{t.procedure(procedure.length)}</summary>
          {procedure.map(row)}
        </details>
      )}
    </div>
  );
}

export function Files({
  label,
  files,
}: {
  readonly label?: string;
  readonly files: SummaryItem['attachments'];
}): ReactNode {
  const distinct = new Map(files.map((file) => [file.paper ?? file.name, file]));
  return (
    <p className="decision-facts">
      {label && <span className="muted">{label}:</span>}
      {Array.from(distinct, ([key, { name, paper }]) => (
        <span key={key}>{paper ? <Link href={links.document(paper)}>{name}</Link> : name}</span>
      ))}
    </p>
  );
}
