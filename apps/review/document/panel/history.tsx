// The corrections of a document, newest first.

import type { ReactNode } from 'react';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { useCan } from '#apps/review/frame/session.ts';
import { lookAlikeMessages } from '#apps/review/look-alikes/messages.ts';
import { Badge } from '#apps/review/ui/badge.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { EmptyState } from '#apps/review/ui/states.tsx';
import type { CorrectionEntry } from '#schemas/edits/correction.ts';
import { useValueNames } from '../facts/value-names.ts';
import { factMessages } from '../messages/facts.ts';
import { issueTitles } from '../messages/issues.ts';
import { messages } from '../messages/page.ts';
import { historyMessages } from '../messages/panels.ts';
import { publishingMessages } from '../messages/publishing.ts';
import { useWorkspace } from '../workspace.ts';

export function History(): ReactNode {
  const t = useMessages(historyMessages);
  const { corrections } = useWorkspace().state;
  if (corrections.length === 0) return <EmptyState title={t.empty} />;
  return (
    <ol className="correction-history plain-list">
      {corrections.toReversed().map((entry) => (
        <Entry key={entry.number} {...entry} />
      ))}
    </ol>
  );
}

function Entry({
  number,
  author,
  time,
  state,
  inherited,
  closedIn,
  redactedIn,
  batch,
  changes,
}: CorrectionEntry): ReactNode {
  const { badge } = useMessages(lookAlikeMessages);
  const publishing = useMessages(publishingMessages);
  const t = useMessages(historyMessages);
  const format = useFormat();
  const { editor } = useWorkspace();
  const canUndo = useCan('review') && state !== 'undone' && changes.every(({ op }) => op !== 'undo');
  return (
    <li className={state}>
      <div className="row">
        <small className="muted">
          #{number} · {author} · {format.dateTime(time)}
        </small>
        {inherited && (
          <Badge tone="neutral">
            {publishing[closedIn ? 'fromClosed' : redactedIn ? 'fromRedacted' : 'inherited']}
          </Badge>
        )}
        {batch && <Badge tone="neutral">{badge}</Badge>}
        {state !== 'applied' && <Badge tone={state === 'undone' ? 'neutral' : 'warning'}>{t[state]}</Badge>}
        {canUndo && (
          <Button small aria-label={`${t.undo} #${number}`} onClick={() => editor.save({ op: 'undo', number })}>
            {t.undo}
          </Button>
        )}
      </div>
      {changes.map((change) => (
        <Change key={JSON.stringify(change)} change={change} />
      ))}
      {state === 'unanchored' && changes[0]?.op !== 'mask' && <p className="notice warning">{t.unanchoredHint}</p>}
    </li>
  );
}

function Change({ change }: { readonly change: CorrectionEntry['changes'][number] }): ReactNode {
  const { operations } = useMessages(historyMessages);
  const { kinds } = useMessages(factMessages);
  const titles = useMessages(issueTitles);
  const { onPage, line, fromPicture, fromSecondEngine } = useMessages(messages);
  const { describe } = useValueNames();
  const { op, role = change.secondary, code, page, quote, values, number } = change;
  return (
    <div>
      <strong>{operations[op]}</strong>{' '}
      {[
        number && `#${number}`,
        change.line && line,
        change.picture && fromPicture,
        change.reread && fromSecondEngine(change.reread.join(', ')),
        role && kinds[role].toLowerCase(),
        code && (titles[code] ?? code),
        page && onPage(page),
      ]
        .filter(Boolean)
        .join(', ')}
      {quote && <q className="fact-text muted">{quote}</q>}
      {values && <p>{describe(values, '–')}</p>}
    </div>
  );
}
