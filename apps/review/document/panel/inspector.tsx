// The box below the facts: what is selected, where it comes from, and what can be done with it.
import type { ReactNode } from 'react';
import { useFormat } from '../../frame/format.ts';
import { useMessages } from '../../frame/language.tsx';
import { useCan } from '../../frame/session.ts';
import { CommandRow } from '../commands/command-button.tsx';
import { commandsIn } from '../commands/keys.ts';
import { FactForm } from '../editing/fact-form.tsx';
import { type Fact, sourceOf } from '../facts/facts.ts';
import { fieldsOf, useValueNames } from '../facts/value-names.ts';
import { linkTo } from '../links.ts';
import { factMessages } from '../messages/facts.ts';
import { messages } from '../messages/page.ts';
import { useWorkspace } from '../workspace.ts';

export function Inspector(): ReactNode {
  const t = useMessages(messages);
  const { record, cursor, copiedLink } = useWorkspace();
  return (
    <section className="inspector" aria-label={t.selected}>
      <Selected />
      <small className="copied" role="status">
        {copiedLink === linkTo(record.id, cursor) && t.copied}
      </small>
    </section>
  );
}

function Selected(): ReactNode {
  const t = useMessages(messages);
  const { cursor, editing, view } = useWorkspace();
  const { fact, span } = cursor;
  const [canRead, canReview] = [useCan('read'), useCan('review')];
  if (span && view.text)
    return (
      <>
        <p className="truncate" aria-live="polite">
          <q>{view.text.text.slice(span.start, span.end)}</q>
        </p>
        <CommandRow names={commandsIn('add')} />
        <CommandRow
          quiet
          names={[...commandsIn('fields'), 'split', 'newMeeting', 'moveStart', 'moveEnd', 'copyLink']}
        />
      </>
    );
  if (fact) return editing ? <FactForm key={fact.key} fact={fact} /> : <SelectedFact fact={fact} />;
  return (
    <>
      <p className="muted">
        {canRead ? t.readHint : t.publicHint} {canReview && t.reviewHint}
      </p>
      <CommandRow names={['nextFact', 'nextCheck', 'selectText']} />
    </>
  );
}

function SelectedFact({ fact }: { readonly fact: Fact }): ReactNode {
  const t = useMessages(factMessages);
  const { onPage } = useMessages(messages);
  const format = useFormat();
  const { describe } = useValueNames();
  const { kind, evidence, confidence, issue, values = {}, typed = [] } = fact;
  const canRead = useCan('read');
  const source = sourceOf(fact);
  const entered = fieldsOf(values).flatMap((field) => (typed.includes(field) ? t.fields[field] : []));
  const origin = [
    evidence[0] && onPage(evidence[0].page),
    evidence.some((entry) => entry.source === 'ocr') && 'OCR',
    source && `${t.source}: ${t.sources[source]}`,
    confidence !== undefined && `${t.confidence}: ${format.percent(confidence)}`,
    entered.length > 0 && `${t.typed}: ${entered.join(', ')}`,
  ];
  const { title: _title, text: _text, name: _name, value: _value, ...details } = values;
  return (
    <>
      <p className="row">
        <strong>{t.kinds[kind]}</strong>
        <small className="muted" title={evidence[0]?.rule}>
          {origin.filter(Boolean).join(' · ')}
        </small>
      </p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls */}
      <div className="fact-details" tabIndex={0}>
        {issue ? <p lang="en">{issue.message}</p> : <p>{describe(details) || fact.text}</p>}
        {kind === 'heading' && fact.item?.closedReason && <q>{fact.item.closedReason}</q>}
        {!canRead &&
          kind === 'heading' &&
          fact.item?.sections.map(({ heading, text, evidence: [first] }) => (
            <p key={first?.start}>
              <strong>{heading}</strong> {text}
            </p>
          ))}
      </div>
      <CommandRow names={['decision', 'vote', 'edit', 'delete', 'merge', 'close', 'open', 'copyLink']} />
    </>
  );
}
