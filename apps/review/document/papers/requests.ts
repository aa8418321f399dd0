// Reads and edits the links between the open document and its papers or meetings.
import { type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import { api } from '#apps/review/frame/api.ts';
import { useCatalogue } from '#apps/review/frame/catalogue.ts';
import type { PaperEditRequest, PaperState } from '#apps/server/catalogue/paper-routes.ts';
import type { PaperList } from '#catalogue/browse/papers.ts';
import { useWorkspace } from '../workspace.ts';

/** Undefined until they are loaded. */
export function usePapers(): PaperList | undefined {
  return useCatalogue<PaperList>('/v1/papers', { id: useWorkspace().record.id }).data;
}

export type PaperEditor = UseMutationResult<PaperState, Error, PaperEditRequest>;

export function usePaperEditor(): PaperEditor {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: PaperEditRequest) => api<PaperState>('/v1/links/paper', { body }),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
}
