// Loads the look-alikes of a correction, and corrects or restores them.
import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import type { BatchMark, LookAlike, Offer } from '#schemas/edits/look-alikes.ts';
import { api } from '../frame/api.ts';
import { withQuery } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { type BatchState, correcting, newBatchId, useBatch } from './batch.ts';

export interface OfferState extends Offer, BatchState {
  readonly isSearching: boolean;
  readonly isUnavailable: boolean;
  correct(ticked: readonly LookAlike[], declined: readonly LookAlike[]): void;
}

/** `asked` is one correction, all of them, or null for none. */
export function useOffer(asked: NonNullable<BatchMark['source']> | 'all' | null): OfferState {
  const source = asked === 'all' || asked === null ? undefined : asked;
  const url = withQuery('/v1/look-alikes', { document: source?.document, number: source?.number.toString() });
  const batch = useBatch();
  const { data, isError, isLoading } = useQuery({
    queryKey: ['look-alikes', asked],
    queryFn: ({ signal }) => api<Offer>(url, { signal }),
    enabled: useCan('review') && asked !== null,
    gcTime: 0,
  });
  // A result belongs to the correction that it was made from.
  const shown = useRef(url);
  const [isPending, reset] = [batch.progress !== null, batch.reset];
  useEffect(() => {
    if (shown.current !== url && !isPending) reset();
    shown.current = url;
  }, [url, isPending, reset]);
  return {
    ...(data ?? { lookAlikes: [], batches: [] }),
    ...batch,
    isSearching: isLoading,
    isUnavailable: isError,
    correct: (ticked, declined) => batch.run(correcting({ id: newBatchId(), source: data?.source }, ticked, declined)),
  };
}
