// Offers to answer the selected privacy prompt of a meeting for the whole archive, if it recurs.
import type { ReactNode } from 'react';
import { startOf } from '../document/facts/facts.ts';
import { useWorkspace } from '../document/workspace.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { useAnswering } from './answering.tsx';
import { promptMessages } from './messages.ts';
import { usePrompts } from './requests.ts';

export function MeetingPrompt(): ReactNode {
  const t = useMessages(promptMessages);
  const { state, cursor, withheld, listRef } = useWorkspace();
  const { fact } = cursor;
  const isContact = fact?.contact !== undefined && 'kind' in fact.contact && fact.contact.kind !== 'address';
  const isWithheld = fact?.kind === 'heading' && withheld.has(fact.item?.id ?? '');
  const { prompts } = usePrompts(isContact || isWithheld ? state : null);
  const { show, view } = useAnswering(() => listRef.current?.focus());
  const prompt = prompts.find(
    ({ kind, spans = [], dismissed }) =>
      !dismissed &&
      (kind === 'closure' ? isWithheld : isContact) &&
      fact &&
      spans.some(({ start }) => start === startOf(fact)),
  );
  return (
    <>
      {view}
      {prompt && (
        <div className="notice offer">
          <p>{t.recurs(prompt)}</p>
          <Button small onClick={() => show(prompt)}>
            {t.show}
          </Button>
        </div>
      )}
    </>
  );
}
