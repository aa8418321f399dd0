// The box below the facts: what is selected, where it comes from, and what can be done with it.

import { type ReactNode, use } from 'react';
import { useFormat } from '#apps/review/frame/format.ts';
import { useLanguage, useMessages } from '#apps/review/frame/language.tsx';
import { useCan } from '#apps/review/frame/session.ts';
import { CommandButton, CommandRow } from '../commands/command-button.tsx';
import { CommandContext } from '../commands/commands.ts';
import { commandsIn } from '../commands/keys.ts';
import { selectedFacts } from '../cursor.ts';
import { FactForm } from '../editing/fact-form.tsx';
import { ItemExtracts } from '../extracts/extracts.tsx';
import { choicesOf } from '../facts/choices.ts';
import { doubtCount } from '../facts/doubts.ts';
import { type Fact, type FactKind, isPassage } from '../facts/facts.ts';
import { sourceOf } from '../facts/source.ts';
import { fieldsOf, useValueNames } from '../facts/value-names.ts';
import { linkTo } from '../links.ts';
import { disputeMessages } from '../messages/disputes.ts';
import { factMessages } from '../messages/facts.ts';
import { issueAdvice } from '../messages/issue-advice.ts';
import { doubtMessages } from '../messages/masks.ts';
import { messages } from '../messages/page.ts';
import { privacyMessages } from '../messages/privacy.ts';
import { publishingMessages } from '../messages/publishing.ts';
import { FactPapers } from '../papers/paper-links.tsx';
import { useWorkspace } from '../workspace.ts';
import { PersonParts } from './person.tsx';
import { ClosureCause } from './privacy.tsx';
import { Readings } from './readings.tsx';
import { TextActions } from './text-actions.tsx';

export function Inspector(): ReactNode {
  const t = useMessages(messages);
  const { record, cursor, copiedLink } = useWorkspace();
  return (
    <section className={useCan('review') ? 'inspector reviewing' : 'inspector'} aria-label={t.selected}>
      <Selected />
      <small className="copied" role="status">
        {copiedLink === linkTo(record.id, cursor) && t.copied}
      </small>
    </section>
  );
}

function Selected(): ReactNode {
  const t = useMessages(messages);
  const { cursor, editing, view, doubts } = useWorkspace();
  const { span, marked } = cursor;
  const selected = selectedFacts(cursor);
  const [fact] = selected;
  const [canRead, canReview] = [useCan('read'), useCan('review')];
  if (span && view.text) return <TextActions text={view.text} span={span} />;
  if (fact && editing) return <FactForm key={fact.key} facts={selected} kind={fact.kind} />;
  if (fact)
    return (
      <>
        {marked.length > 0 && <strong role="status">{t.marked(marked.length)}</strong>}
        {(marked.length === 0 || fact.issue) && <SelectedFact fact={fact} />}
        {marked.length === 0 && <ItemExtracts fact={fact} />}
        {marked.length === 0 && <FactPapers key={fact.key} fact={fact} />}
        {selected.every(({ dispute }) => dispute?.readings) ? (
          <Readings readings={selected.length === 1 ? fact.dispute?.readings : undefined} />
        ) : (
          <Choices kind={fact.kind} />
        )}
        <CommandRow
          names={[
            // On a warning, Y only dismisses.
            ...((fact.mask || fact.dispute || (fact.issue && !isPassage(fact))) &&
            marked.every((each) => each.issue && !isPassage(each))
              ? []
              : ['accept' as const]),
            ...(fact.dispute ? [] : ['dismiss' as const]),
            'newMeeting',
            ...(fact.issue?.code === 'NO_ATTENDANCE' ? ['signers' as const] : []),
            'decision',
            'vote',
            'edit',
            'editLine',
            'delete',
            'merge',
            'close',
            'open',
            'openOnward',
            'unmask',
            ...(fact.mask ? ['maskArchive' as const] : []),
            ...(fact.kind === 'mask' ? ['preview' as const] : []),
            marked.length > 0 ? 'unmark' : 'copyLink',
          ]}
        />
      </>
    );
  return (
    <>
      <p className="muted">
        {canReview && <strong>{t.doubts(doubtCount(doubts))} </strong>}
        {canRead ? t.readHint : t.publicHint} {canReview && t.reviewHint}
      </p>
      <CommandRow names={['nextFact', 'nextCheck', 'selectText', 'signers', 'preview']} />
    </>
  );
}

function SelectedFact({ fact }: { readonly fact: Fact }): ReactNode {
  const t = useMessages(factMessages);
  const { onPage, wholePage } = useMessages(messages);
  const { sensitiveHint, suggestionHint } = useMessages(publishingMessages);
  const { hint, markerHint } = useMessages(doubtMessages);
  const format = useFormat();
  const { describe } = useValueNames();
  const {
    kind,
    evidence,
    issue,
    suggestion,
    confidence = suggestion?.probability || undefined,
    values = {},
    typed = [],
  } = fact;
  const [canRead, canReview] = [useCan('read'), useCan('review')];
  const disputes = useMessages(disputeMessages);
  const { language } = useLanguage();
  const { pages } = useWorkspace().record.extraction;
  const page = evidence[0]?.page ?? pages[Number(issue?.path.split('/extraction/pages/')[1]?.split('/')[0])]?.number;
  // The record's message is in English.
  const { unchecked } = useMessages(privacyMessages);
  const danish = issue?.path.endsWith('/unchecked') ? unchecked(page ?? 0, 0) : issue && issueAdvice[issue.code];
  const advice = language === 'da' ? danish : undefined;
  const source = sourceOf(fact);
  const entered = fieldsOf(values).flatMap((field) => (typed.includes(field) ? t.fields[field] : []));
  const origin = [
    page !== undefined && onPage(page),
    pages.some((each) => each.number === page && each.machineTranscription?.placed === false) && wholePage,
    evidence.some((entry) => entry.source === 'ocr') && 'OCR',
    source && `${t.source}: ${t.sources[source]}`,
    confidence !== undefined && `${t.confidence}: ${format.percent(confidence)}`,
    entered.length > 0 && `${t.typed}: ${entered.join(', ')}`,
  ];
  const { title: _title, text: _text, name: _name, value: _value, ...rest } = values;
  // The row has the lists of a decision.
  const details = kind === 'decision' ? { outcome: rest.outcome, number: rest.number } : rest;
  return (
    <>
      <p className="fact-origin">
        <strong>{suggestion || fact.contact ? `${t.suggested}: ${t.kinds[kind].toLowerCase()}` : t.kinds[kind]}</strong>
        <small className="muted truncate" title={evidence[0]?.rule}>
          {origin.filter(Boolean).join(' · ')}
        </small>
      </p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls */}
      <div className="fact-details" tabIndex={0}>
        {fact.finding && fact.finding !== 'none' && <p>{t.findings[fact.finding][1]}</p>}
        {issue ? (
          <p lang={advice ? language : 'en'}>{advice ?? issue.message}</p>
        ) : (
          <p>
            {(fact.contact && ('kind' in fact.contact ? suggestionHint : sensitiveHint)) ||
              (fact.dispute && canReview && disputes.hint) ||
              (fact.doubtfulMatch && (fact.doubtfulMatch.quote ? hint : markerHint)) ||
              describe(details) ||
              fact.text ||
              (fact.isMissing && t.missingHint)}
          </p>
        )}
        {kind === 'heading' && fact.item && <ClosureCause item={fact.item} />}
        {!canRead &&
          kind === 'heading' &&
          fact.item?.sections.map(({ heading, text, evidence: [first] }) => (
            <p key={first?.start}>
              <strong>{heading}</strong> {text}
            </p>
          ))}
      </div>
      {fact.contact && 'parts' in fact.contact && <PersonParts person={fact.contact} />}
    </>
  );
}

function Choices({ kind }: { readonly kind: FactKind }): ReactNode {
  const commands = use(CommandContext);
  const { textOf } = useValueNames();
  const buttons = commandsIn('choices').map((name, i) => {
    const values = choicesOf[kind]?.[i];
    const [field] = fieldsOf(values ?? {});
    if (!values || !field || !commands[name]) return null;
    return <CommandButton key={name} name={name} label={textOf(field, values[field])} small variant="quiet" />;
  });
  return <div className="command-row choices">{buttons}</div>;
}
