// The preview of a learned profile: for each document, the facts that differ before and after.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { FactSummary } from '../../../schemas/correction.ts';
import type { Preview } from '../../../schemas/teaching.ts';
import { factMessages } from '../document/messages/facts.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { Badge } from '../ui/badge.tsx';
import { TermBadge, useTerm } from '../ui/term.tsx';
import { messages } from './messages.ts';

export function Changes({ preview: { affected, documents } }: { readonly preview: Preview }): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  if (affected === 0) return <p className="muted">{t.noOthers}</p>;
  return (
    <>
      <h2>{t.changes(documents.length, affected)}</h2>
      {documents.map(({ id, name, date, removed, added }, index) => (
        <details key={id} className="card" open={index === 0}>
          <summary>
            <strong>{name}</strong>
            {date && <span className="muted">{format.date(date)}</span>}
            {removed.length > 0 && <Badge tone="danger">{t.removed(removed.length)}</Badge>}
            {added.length > 0 && <Badge tone="success">{t.added(added.length)}</Badge>}
            {removed.length + added.length === 0 && <Badge>{t.unchanged}</Badge>}
          </summary>
          <div className="teach-columns">
            <Facts title={t.before} facts={removed} />
            <Facts title={t.after} facts={added} />
          </div>
          <Link href={`/documents/${id}`}>{t.open}</Link>
        </details>
      ))}
    </>
  );
}

function Facts({ title, facts }: { readonly title: string; readonly facts: readonly FactSummary[] }): ReactNode {
  const numbered = facts.map((fact, position) => ({ fact, position }));
  return (
    <div>
      <h3>{title}</h3>
      <ul className="plain-list">
        {facts.length === 0 && <li className="muted">–</li>}
        {numbered.map(({ fact, position }) => (
          <Fact key={position} fact={fact} />
        ))}
      </ul>
    </div>
  );
}

function Fact({ fact: { role, values } }: { readonly fact: FactSummary }): ReactNode {
  const t = useMessages(messages);
  const term = useTerm();
  const { kinds } = useMessages(factMessages);
  const { title, text, name, value, number, outcome, result, status } = values;
  const label = [number, title ?? text ?? name ?? value].filter(Boolean).join(' ');
  const counts = (['yes', 'no', 'abstain'] as const).map(
    (option) => typeof values[option] === 'number' && `${term('ballot', option)} ${values[option]}`,
  );
  const office = values.role && values.role !== 'member' && term('role', values.role);
  const parts = [
    label,
    ...counts,
    values.mover,
    values.seconder,
    office,
    values.party,
    values.reference,
    values.caseNumber,
  ]
    .filter(Boolean)
    .join(' · ');
  return (
    <li>
      <span className="muted teach-role">{(values.level ?? 1) > 1 ? t.subItem : kinds[role]}</span>
      {role === 'heading' ? <strong>{parts}</strong> : <span>{parts}</span>}
      <span className="teach-aside">
        {outcome && <TermBadge kind="outcome" value={outcome} />}
        {result && <TermBadge kind="result" value={result} />}
        {status && <TermBadge kind="attendance" value={status} />}
      </span>
    </li>
  );
}
