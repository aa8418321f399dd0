// One decision in the list, and the parts of it that its reader shows too.
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import { addsToTitle, citationOf } from '#catalogue/decisions/citation.ts';
import type { ListedDecision } from '#catalogue/decisions/schema.ts';
import { factsOf, matterFacts, rejectionText } from '#exports/decisions/facts.ts';
import { useFormat } from '../frame/format.ts';
import { useLanguage, useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { Badge } from '../ui/badge.tsx';
import { useBodyNames } from '../ui/body-label.tsx';
import { Button } from '../ui/button.tsx';
import { OutcomeBadge, useTerm } from '../ui/term.tsx';
import { messages } from './messages.ts';

interface Props {
  readonly decision: ListedDecision;
}

/** The others are in the reader. */
const attachmentsInRow = 3;

export function DecisionRow({ decision, href }: Props & { readonly href: string }): ReactNode {
  const { itemNumber, title } = decision;
  return (
    <li className="decision-row">
      <div className="decision-head">
        <h2 className="clamped">
          <Link href={href} data-row>
            <span className="muted">{itemNumber}</span> {title || '…'}
          </Link>
        </h2>
        <Marks decision={decision} />
      </div>
      <Details decision={decision} maxAttachments={attachmentsInRow} />
      <div className="row spread">
        <Source decision={decision} />
        <CopyCitation decision={decision} isQuiet />
      </div>
    </li>
  );
}

export function Marks({ decision }: Props): ReactNode {
  const t = useMessages(messages);
  const term = useTerm();
  const rejection = rejectionText(decision, useLanguage().language);
  const { yes = null, no = null } = decision.votes.find(({ deciding, doubtful }) => deciding && !doubtful) ?? {};
  return (
    <div className="row">
      {decision.kind !== 'business' && <Badge>{t.kinds[decision.kind]}</Badge>}
      {decision.topic && <Badge title={t.filters.topic}>{term('topic', decision.topic)}</Badge>}
      {decision.closed && <Badge tone="warning">{t.filters.closed}</Badge>}
      {decision.divided && <Badge tone="info">{t.filters.divided}</Badge>}
      {decision.confirmed && <Badge>{t.confirmed}</Badge>}
      {yes !== null && no !== null && (
        <Badge title={t.tally}>
          {yes}–{no}
        </Badge>
      )}
      {rejection && <Badge>{rejection}</Badge>}
      <OutcomeBadge outcome={decision.outcome} uncertain={decision.uncertain} />
    </div>
  );
}

export function Details({
  decision,
  maxAttachments = Infinity,
}: Props & { readonly maxAttachments?: number }): ReactNode {
  const t = useMessages(messages);
  const { text, title, attachments } = decision;
  const distinct = [...new Map(attachments.map((each) => [each.name, each])).values()];
  return (
    <>
      {text !== title && <p className="decision-text clamped">{text}</p>}
      <Operative decision={decision} />
      <Facts decision={decision} />
      {distinct.length > 0 && (
        <p className="decision-facts">
          <span className="muted">{t.attachments}:</span>
          {distinct.slice(0, maxAttachments).map(({ name, document }) => (
            <span key={name}>{document ? <Link href={links.document(document)}>{name}</Link> : name}</span>
          ))}
          {distinct.length > maxAttachments && <span className="muted">+{distinct.length - maxAttachments}</span>}
        </p>
      )}
    </>
  );
}

export function Operative({ decision }: Props): ReactNode {
  return addsToTitle(decision) && <p className="decision-text clamped muted">→ {decision.operative}</p>;
}

export function Facts({ decision }: Props): ReactNode {
  const { language } = useLanguage();
  const { date } = useFormat();
  const facts = factsOf(decision, language, date);
  const { later } = decision.matter ?? {};
  const [linked] = matterFacts(decision.matter, language, date);
  return (
    facts.length > 0 && (
      <p className="decision-facts">
        {facts.map(([label, value]) => (
          <span key={label + value}>
            <span className="muted">{label}:</span>{' '}
            {later && label === linked?.[0] ? <Link href={links.meeting(later.item)}>{value}</Link> : value}
          </span>
        ))}
      </p>
    )
  );
}

export function Source({ decision: { date, body, organization, page } }: Props): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const bodyNames = useBodyNames();
  return (
    <small className="muted">
      {[date ? format.date(date) : t.noDate, ...bodyNames(body, organization), t.page(page)].join(' · ')}
    </small>
  );
}

export function CopyCitation({ decision, isQuiet = false }: Props & { readonly isQuiet?: boolean }): ReactNode {
  const t = useMessages(messages);
  const { language } = useLanguage();
  const [state, setState] = useState<'copied' | 'refused' | null>(null);
  const citation = citationOf(decision, language);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(citation);
      setState('copied');
    } catch {
      // A browser has no clipboard for a server without HTTPS.
      setState('refused');
    }
  };
  return (
    <>
      <span className="row">
        <small role="status" className="muted">
          {state === 'copied' && t.copied}
        </small>
        <Button
          small={isQuiet}
          variant={isQuiet ? 'quiet' : 'primary'}
          onClick={copy}
          onBlur={() => state === 'copied' && setState(null)}
        >
          {t.copy}
        </Button>
      </span>
      {state === 'refused' && (
        <textarea
          className="decision-citation"
          readOnly
          rows={3}
          aria-label={t.citation}
          value={citation}
          ref={(field) => field?.select()}
        />
      )}
    </>
  );
}
