// Shows the places of a recurring prompt, and takes the answer for the whole archive.
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { Prompt, PromptPlace } from '#schemas/edits/prompts.ts';
import { api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { AnswerList, PlaceGroup, PlaceLink, useTicks } from '../look-alikes/place-list.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { QueryState } from '../ui/states.tsx';
import { promptMessages } from './messages.ts';
import { promptRoute } from './requests.ts';

/** A list is the items to make public. */
export type Answer = 'dismiss' | 'mask' | readonly PromptPlace[];

interface PlacesProps {
  readonly prompt: Prompt;
  onAnswer(answer: Answer): void;
}

export function PlacesDialog({ prompt, onAnswer, onClose }: PlacesProps & { onClose(): void }): ReactNode {
  const t = useMessages(promptMessages);
  const query = useQuery({
    queryKey: ['prompt-places', prompt.id],
    queryFn: ({ signal }) => api<{ places: PromptPlace[] }>(`${promptRoute}/${prompt.id}`, { signal }),
    // The list must not change while it is being read.
    staleTime: Infinity,
    gcTime: 0,
  });
  return (
    <Dialog title={t.subject(prompt)} wide onClose={onClose}>
      <p className="muted">{prompt.kind === 'closure' ? t.closureHelp : t.contactHelp}</p>
      <QueryState query={query}>{({ places }) => <Places {...{ prompt, places, onAnswer }} />}</QueryState>
    </Dialog>
  );
}

/** Items are shown whole and none is ticked in advance, so that no text becomes public unseen. */
function Places({ prompt, places, onAnswer }: PlacesProps & { readonly places: readonly PromptPlace[] }): ReactNode {
  const t = useMessages(promptMessages);
  const ticks = useTicks<PromptPlace>([]);
  const isClosure = prompt.kind === 'closure';
  return (
    <AnswerList
      buttons={
        <>
          {isClosure && (
            <Button variant="primary" disabled={ticks.ticked.size === 0} onClick={() => onAnswer([...ticks.ticked])}>
              {t.open(ticks.ticked.size)}
            </Button>
          )}
          <Button variant={isClosure ? 'default' : 'primary'} onClick={() => onAnswer('dismiss')}>
            {isClosure ? t.keep : t.leave}
          </Button>
          {!isClosure && <Button onClick={() => onAnswer('mask')}>{t.mask}</Button>}
        </>
      }
    >
      <PlaceGroup
        label={isClosure ? t.items : t.places}
        members={places}
        ticks={isClosure ? ticks : undefined}
        showsAll={isClosure}
        textOf={({ text }) => text}
        detailsOf={(place) => <PlaceLink place={place} />}
      />
    </AnswerList>
  );
}
