// Reads the meeting that the open document belongs to.

import { useCatalogue } from '#apps/review/frame/catalogue.ts';
import type { MeetingOutline } from '#catalogue/browse/meeting.ts';
import { useWorkspace } from '../workspace.ts';

/** Undefined until it is loaded. */
export function useMeetingOutline(): MeetingOutline | undefined {
  const { data, isPlaceholderData } = useCatalogue<MeetingOutline>('/v1/meeting', { id: useWorkspace().record.id });
  return isPlaceholderData ? undefined : data;
}
