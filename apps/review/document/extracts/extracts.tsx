// Shows the extracts of a meeting as one agenda, and leads between an item of the minutes and its extract.
import './extracts.css';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { useMessages } from '#apps/review/frame/language.tsx';
import { links } from '#apps/review/frame/links.ts';
import type { MeetingOutline } from '#catalogue/browse/meeting.ts';
import type { Fact } from '../facts/facts.ts';
import { useWorkspace } from '../workspace.ts';
import { extractMessages } from './messages.ts';
import { useMeetingOutline } from './requests.ts';

/** The tab with all items of the meeting. */
export function MeetingAgenda(): ReactNode {
  const t = useMessages(extractMessages);
  const { record } = useWorkspace();
  const outline = useMeetingOutline();
  if (outline === undefined) return null;
  const { parts, items } = outline;
  const isOpen = ({ document, extracts }: MeetingOutline['items'][number]): boolean =>
    (document === record.id && parts.length > 1) || extracts.some(({ id }) => id === record.id);
  return (
    <div className="document-details stack">
      <p className="muted">{parts.length > 1 ? t.files(parts.length) : t.repeated}</p>
      <ul className="plain-list meeting-agenda">
        {items.map((item) => (
          <li key={item.id} aria-current={isOpen(item) || undefined}>
            <Link href={links.item(item.id)}>{`${item.number ?? ''} ${item.title}`.trim()}</Link>
            {item.decisions.length > 0 && <p>{item.decisions.join(' · ')}</p>}
            <ExtractLinks extracts={item.extracts} />
          </li>
        ))}
      </ul>
    </div>
  );
}

function ExtractLinks({ extracts }: Pick<MeetingOutline['items'][number], 'extracts'>): ReactNode {
  const t = useMessages(extractMessages);
  return extracts.map(({ id, name }) => (
    <small key={id} className="extract-link">
      {t.extract}: <Link href={links.document(id)}>{name}</Link>
    </small>
  ));
}

/** For a selected fact of the whole minutes. */
export function ItemExtracts({ fact }: { readonly fact: Fact }): ReactNode {
  const { record } = useWorkspace();
  const item = useMeetingOutline()?.items.find(({ id }) => id === `${record.id}.${fact.item?.id}`);
  return item && <ExtractLinks extracts={item.extracts} />;
}

/** In the toolbar: the way to the neighbouring extracts, or to the item in the whole minutes. */
export function ExtractNavigation(): ReactNode {
  const t = useMessages(extractMessages);
  const { record } = useWorkspace();
  const { parts = [], items = [] } = useMeetingOutline() ?? {};
  const at = parts.findIndex(({ id }) => id === record.id);
  const repeated = items.find(({ extracts }) => extracts.some(({ id }) => id === record.id));
  if (at < 0 && repeated) return <Link href={links.item(repeated.id)}>{t.inMinutes}</Link>;
  if (at < 0 || parts.length < 2) return null;
  const step = (to: number, label: string, symbol: string): ReactNode => {
    const part = parts[to];
    return (
      part && (
        <Link className="button" href={links.document(part.id)} aria-label={label} title={label}>
          {symbol}
        </Link>
      )
    );
  };
  return (
    <span className="row nowrap extract-steps">
      {step(at - 1, t.previous, '←')}
      {t.position(at + 1, parts.length)}
      {step(at + 1, t.next, '→')}
    </span>
  );
}
