// Says that a correction has look-alikes, and what became of them.
import './look-alikes.css';
import { type ReactNode, useState } from 'react';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { BatchStatus } from './batch-status.tsx';
import { ListDialog } from './list-dialog.tsx';
import { lookAlikeMessages } from './messages.ts';
import type { OfferState } from './offer.ts';

interface NoticeProps {
  readonly offer: OfferState;
  /** The offer is that of all earlier corrections, whose batches the check-up lists itself. */
  readonly isForAll?: boolean;
}

export function LookAlikeNotice({ offer, isForAll = false }: NoticeProps): ReactNode {
  const t = useMessages(lookAlikeMessages);
  const [isOpen, setOpen] = useState(false);
  const { lookAlikes, batches, result } = offer;
  const sure = lookAlikes.filter((each) => each.sure).length;
  const isDeclined = sure === 0 && result?.isUndo === false;
  const corrected = isForAll ? 0 : batches.reduce((sum, { places }) => sum + places, 0);
  return (
    <div className="look-alike-notices" aria-live="polite">
      {corrected > 0 && (
        <div className="notice success">
          <p>
            {t.corrected(corrected)} <q>{batches[0]?.text}</q>
          </p>
          <Button small onClick={() => offer.undo(batches)}>
            {t.undo}
          </Button>
        </div>
      )}
      {result && result.places > 0 && (result.isUndo || isForAll) && (
        <p className="notice success">{(result.isUndo ? t.undone : t.corrected)(result.places)}</p>
      )}
      <BatchStatus batch={offer} />
      {offer.isSearching && <p className="notice">{t.searching}</p>}
      {offer.isUnavailable && <p className="notice">{t.unavailable}</p>}
      {lookAlikes.length > 0 && !isDeclined && (
        <div className="notice offer">
          <p>{sure === 0 ? t.similar(lookAlikes.length) : (isForAll ? t.remaining : t.same)(sure)}</p>
          <Button small variant={sure > 0 ? 'primary' : 'default'} onClick={() => setOpen(true)}>
            {t.show}
          </Button>
        </div>
      )}
      {isOpen && <ListDialog offer={offer} onClose={() => setOpen(false)} />}
    </div>
  );
}
