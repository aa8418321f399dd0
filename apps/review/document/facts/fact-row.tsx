// The content of one row in the list of facts.

import { memo, type ReactNode } from 'react';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Badge } from '#apps/review/ui/badge.tsx';
import { TermBadge } from '#apps/review/ui/term.tsx';
import type { Reason } from '#extractors/privacy/closures/withheld.ts';
import { disputeMessages } from '../messages/disputes.ts';
import { factMessages } from '../messages/facts.ts';
import { issueTitles } from '../messages/issues.ts';
import { doubtMessages } from '../messages/masks.ts';
import { privacyMessages } from '../messages/privacy.ts';
import { publishingMessages } from '../messages/publishing.ts';
import { type Fact, isUncertain, needsCheck } from './facts.ts';
import { sourceOf } from './source.ts';
import { decisionLists, useValueNames } from './value-names.ts';

interface FactRowProps {
  readonly fact: Fact;
  /** Why its item is withheld from the public. */
  readonly reason: Reason | undefined;
  /** Its printed text, for facts that have none of their own. */
  readonly quote: string | undefined;
}

export const FactRow = memo(({ fact, reason, quote }: FactRowProps): ReactNode => {
  const t = useMessages(factMessages);
  const { disputed } = useMessages(disputeMessages);
  const titles = useMessages(issueTitles);
  const { uncheckedTitle } = useMessages(privacyMessages);
  const format = useFormat();
  const { nameOf, textOf } = useValueNames();
  const { kind, issue, values = {}, confidence = 1 } = fact;
  const title = issue?.path.endsWith('/unchecked') ? uncheckedTitle : issue && titles[issue.code];
  if (issue)
    return (
      <span className={`fact-text fact-issue ${needsCheck(fact) ? issue.severity : 'note'}`}>
        <strong>{title ?? issue.message}</strong> {issue.dismissed && `(${t.dismissed}) `}
        {fact.names ?? quote}
      </span>
    );
  if (kind === 'mask') return <MaskRow fact={fact} quote={quote} />;
  const source = sourceOf(fact);
  const finding = fact.finding !== 'none' && fact.finding;
  const isClosed = kind === 'heading' ? reason !== undefined : fact.isClosed;
  return (
    <>
      {(kind !== 'heading' || fact.suggestion) && (
        <span className="fact-label">{values.status ? nameOf('status', values.status) : t.kinds[kind]}</span>
      )}
      <span className="fact-content">
        <span className="fact-text">
          <FactText fact={fact} quote={quote} />
        </span>
        {decisionLists.map(
          (field) =>
            (values[field]?.length ?? 0) > 0 && (
              <small key={field} className="fact-text fact-detail">
                <b>{t.fields[field]}:</b> {textOf(field, values[field])}
              </small>
            ),
        )}
      </span>
      {isClosed && <Badge tone="danger">{reason === 'possibly-closed' ? t.possiblyClosed : t.closed}</Badge>}
      {source !== null && source !== 'rules' && source !== 'tagger' && (
        <small
          className={`fact-source ${source}`}
          role="img"
          aria-label={t.sources[source]}
          title={`${t.source}: ${t.sources[source]}`}
        >
          {source === 'correction' ? '✓' : t.sources[source]}
        </small>
      )}
      {fact.dispute && <Badge tone="warning">{disputed}</Badge>}
      {fact.suggestion && !fact.dispute && <Badge tone="info">{t.suggested}</Badge>}
      {fact.isMissing && <Badge tone="warning">{t.missing}</Badge>}
      {finding && (
        <Badge tone="warning" title={t.findings[finding][1]}>
          {t.findings[finding][0]}
        </Badge>
      )}
      {isUncertain(fact) && !fact.dispute && !finding && (
        <Badge tone="warning" title={t.lowConfidence}>
          {format.percent(confidence)}
        </Badge>
      )}
    </>
  );
});

function MaskRow({ fact: { text, mask, contact, doubtfulMatch }, quote }: Omit<FactRowProps, 'reason'>): ReactNode {
  const t = useMessages(publishingMessages);
  const { kinds, suggested } = useMessages(factMessages);
  const doubts = useMessages(doubtMessages);
  const subject =
    contact && 'subject' in contact && contact.subject
      ? `${t.subjects[contact.subject]}: “${contact.cue}”`
      : t.privatePerson;
  const cause = contact && ('kind' in contact ? t[contact.kind] : subject);
  const extent = doubtfulMatch
    ? doubts.question(doubtfulMatch.quote)
    : mask?.everywhere
      ? t.everywhere(mask.places)
      : t.once;
  return (
    <>
      <span className="fact-label">{kinds.mask}</span>
      <span className="fact-text">
        {text || quote} <small className="muted">{cause ?? extent}</small>
      </span>
      {contact && <Badge tone="info">{suggested}</Badge>}
      {doubtfulMatch && <Badge tone="warning">{doubtfulMatch.hidden ? doubts.hidden : doubts.shown}</Badge>}
      {mask?.isArchive && <Badge tone="neutral">{doubts.archive}</Badge>}
      {mask?.isLost && <Badge tone="danger">{t.lost}</Badge>}
    </>
  );
}

function FactText({ fact, quote }: Omit<FactRowProps, 'reason'>): ReactNode {
  const { kind, text, title, values = {}, suggestion } = fact;
  const t = useMessages(factMessages);
  const format = useFormat();
  const { nameOf, describe } = useValueNames();
  const { outcome, number, role, party, caseNumber, result, yes, no, abstain, mover, seconder } = values;
  if (kind === 'vote')
    return (
      <>
        {result && <TermBadge kind="result" value={result} isSuggested={!!suggestion} />}{' '}
        {describe({ yes, no, abstain }) || describe({ mover, seconder }) || quote || text}
      </>
    );
  if (text === '') return <i className="muted">{t.notFound}</i>;
  if (kind === 'date' || kind === 'previousMeeting' || kind === 'nextMeeting') return format.date(text);
  const office = role && role !== 'member' && role !== 'unknown' ? nameOf('role', role) : '';
  // One role covers several offices, such as a Danish formand and dirigent. The printed title tells which it is.
  const isNamed = office
    .toLowerCase()
    .split('/')
    .includes(title?.toLowerCase() || '-');
  const notes = [isNamed ? title : office, party, caseNumber, values.responsible, values.body];
  return (
    <>
      {outcome && <TermBadge kind="outcome" value={outcome} isSuggested={!!suggestion} />}{' '}
      {number && number !== text && <span className="fact-number">{number}</span>} {text}{' '}
      <small className="muted">{notes.filter(Boolean).join(' · ')}</small>
    </>
  );
}
