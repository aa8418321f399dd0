// The API requests of the document page.

import { keepPreviousData, type UseQueryResult, useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import type { CorrectionState, Suggestion, SuggestionList } from '#schemas/edits/correction.ts';
import type { MaskSuggestion, MaskSuggestionList, PersonToProtect } from '#schemas/edits/masks.ts';
import type { DocumentAnswer } from '#schemas/edits/publication-answer.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { FileMeetings, PageIndex, PageWords } from '#schemas/text-layer.ts';
import { ApiError, api } from '../frame/api.ts';
import { useCan } from '../frame/session.ts';

const pollMilliseconds = 2_000;

export function documentKey(id: string): readonly string[] {
  return ['document', id];
}

export function isNotReady(error: Error | null): boolean {
  return error instanceof ApiError && error.code === 'not_ready';
}

/** Never refreshed in the background, so that an edit always names the revision that the user saw. */
export function useDocument(id: string): UseQueryResult<CorrectionState> {
  const canRead = useCan('read');
  return useQuery({
    queryKey: documentKey(id),
    queryFn: () => (canRead ? correctionState(id) : recordState(id)),
    staleTime: Infinity,
    gcTime: 0,
    refetchInterval: ({ state }) => isNotReady(state.error) && pollMilliseconds,
  });
}

async function correctionState(id: string): Promise<CorrectionState> {
  const url = `/v1/documents/${id}/corrections`;
  return api<CorrectionState>(url).catch(async (error: unknown) => {
    if (!(error instanceof ApiError && error.status === 404)) throw error;
    // The error of the record route says whether the document is unknown, failed or still being processed.
    await recordState(id);
    return api<CorrectionState>(url);
  });
}

async function recordState(id: string): Promise<CorrectionState> {
  const record = await api<MinutesRecord>(`/v1/documents/${id}/record`);
  return { id, record, revision: '', status: record.review?.status ?? 'unreviewed', undoable: null, corrections: [] };
}

/** Undefined until it is loaded. */
export function usePublicationAnswer({ id, revision }: CorrectionState): DocumentAnswer | undefined {
  return useQuery({
    queryKey: ['publication-answer', id, revision],
    queryFn: ({ signal }) => api<DocumentAnswer>(`/v1/documents/${id}/publication-answer`, { signal }),
    placeholderData: (previous, query) => (query?.queryKey[1] === id ? previous : undefined),
    gcTime: 0,
    enabled: useCan('read'),
  }).data;
}

export function usePageIndex(record: MinutesRecord, enabled: boolean): UseQueryResult<PageIndex> {
  return useTextQuery(record, 'pages', enabled);
}

export function usePageWords(record: MinutesRecord, page: number, enabled: boolean): UseQueryResult<PageWords> {
  return useTextQuery(record, `pages/${page}`, enabled);
}

export function useMeetings(record: MinutesRecord): UseQueryResult<FileMeetings> {
  return useTextQuery(record, 'meetings', useCan('read') && record.file.part !== undefined);
}

/** Undefined until they are loaded. */
export function useSuggestions({ record, status }: CorrectionState): readonly Suggestion[] | undefined {
  const { data } = useTextQuery<SuggestionList>(record, 'suggestions', useCan('review') && status !== 'reviewed');
  return data?.textSha256 === record.extraction.textSha256 ? data.suggestions : undefined;
}

/** They change with what is masked or closed. */
export function useMaskSuggestions({
  id,
  record,
}: CorrectionState): readonly (MaskSuggestion | PersonToProtect)[] | undefined {
  const { extraction, review, closures } = record;
  const { data } = useQuery({
    queryKey: [
      'masks',
      id,
      extraction.textSha256,
      review?.masks?.length,
      review?.dismissedSuggestions,
      review?.releasedPages,
      closures,
    ],
    queryFn: ({ signal }) => api<MaskSuggestionList>(`/v1/documents/${id}/mask-suggestions`, { signal }),
    placeholderData: keepPreviousData,
    staleTime: Infinity,
    gcTime: 0,
    enabled: useCan('review'),
  });
  const all = useMemo(() => data && [...data.suggestions, ...data.people], [data]);
  return data?.textSha256 === extraction.textSha256 ? all : undefined;
}

/** For responses that corrections of facts do not change. */
function useTextQuery<Data>({ id, extraction }: MinutesRecord, path: string, enabled: boolean): UseQueryResult<Data> {
  return useQuery({
    queryKey: ['text', id, extraction.textSha256, path],
    queryFn: ({ signal }) => api<Data>(`/v1/documents/${id}/${path}`, { signal }),
    staleTime: Infinity,
    gcTime: 0,
    enabled,
  });
}
