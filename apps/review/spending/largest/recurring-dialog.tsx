// Lists the sums that stand among the same words, and counts or leaves out the ticked ones together.
import { type ReactNode, useState } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import { lookAlikeMessages } from '#apps/review/look-alikes/messages.ts';
import { AnswerList, PlaceGroup, PlaceLink, useTicks } from '#apps/review/look-alikes/place-list.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { Dialog } from '#apps/review/ui/dialog.tsx';
import type { LookAlike } from '#schemas/edits/look-alikes.ts';
import { largestMessages } from './messages.ts';

interface RecurringProps {
  readonly sums: readonly LookAlike[];
  onSettle(ticked: readonly LookAlike[], counts: boolean): void;
  onClose(): void;
}

export function RecurringDialog({ sums, onSettle, onClose }: RecurringProps): ReactNode {
  const t = useMessages(largestMessages);
  const { help, sure } = useMessages(lookAlikeMessages);
  // The list must not change while it is being read.
  const [members] = useState(sums);
  const ticks = useTicks(members);
  const { size } = ticks.ticked;
  const settle = (counts: boolean) => (): void => onSettle([...ticks.ticked], counts);
  return (
    <Dialog title={t.recurringTitle} wide onClose={onClose}>
      <p className="muted">{help}</p>
      <AnswerList
        buttons={
          <>
            <Button variant="primary" disabled={size === 0} onClick={settle(true)}>
              {t.countAll(size)}
            </Button>
            <Button disabled={size === 0} onClick={settle(false)}>
              {t.leaveAllOut(size)}
            </Button>
          </>
        }
      >
        <PlaceGroup
          {...{ members, ticks }}
          label={sure}
          textOf={({ text }) => text}
          detailsOf={(place) => (
            <>
              <PlaceLink place={place} />
              {!place.title?.startsWith(place.text) && ` · ${place.title}`}
            </>
          )}
        />
      </AnswerList>
    </Dialog>
  );
}
