// The preview of a learned profile: for each document, the facts that differ before and after.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { FactSummary } from '#schemas/edits/correction.ts';
import type { Preview } from '#schemas/learning/teaching.ts';
import { factMessages } from '../document/messages/facts.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { Badge } from '../ui/badge.tsx';
import { TermBadge, useTerm } from '../ui/term.tsx';
import { type Choice, LeaveOut } from './leave-out.tsx';
import { messages } from './messages.ts';

interface ChangesProps {
  readonly preview: Preview;
  /** Absent once the profile is applied. */
  readonly choice: Choice | undefined;
}

export function Changes({ preview: { affected, documents, unchanged }, choice }: ChangesProps): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const previewed = documents.length + unchanged;
  if (affected === 0) return <p className="muted">{t.noOthers}</p>;
  return (
    <>
      <h2>{t.changes(documents.length, previewed)}</h2>
      {previewed < affected && <p className="muted">{t.sample(affected)}</p>}
      {documents.map(({ id, name, date, removed, added }, index) => (
        <details key={id} className="card" open={index === 0}>
          <summary>
            <strong>{name}</strong>
            {date && <span className="muted">{format.date(date)}</span>}
            {removed.length > 0 && <Badge tone="danger">{t.removed(removed.length)}</Badge>}
            {added.length > 0 && <Badge tone="success">{t.added(added.length)}</Badge>}
            {choice?.leftOut.has(id) && <Badge>{t.isLeftOut}</Badge>}
          </summary>
          <div className="row">
            {choice && <LeaveOut id={id} name={name} choice={choice} />}
            <Link href={`/documents/${id}`}>{t.open}</Link>
          </div>
          <div className="teach-columns">
            <Facts title={t.before} facts={removed} />
            <Facts title={t.after} facts={added} />
          </div>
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
