// Loads the open document again after the server has changed its text.
import { useQueryClient } from '@tanstack/react-query';
import { useLocation } from 'wouter';
import { links } from '../frame/links.ts';
import { documentKey } from './queries.ts';
import { useWorkspace } from './workspace.ts';

export function useReload(): () => Promise<void> {
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const { id, file } = useWorkspace().record;
  return async () => {
    void client.invalidateQueries({ queryKey: ['catalogue'] });
    await client.refetchQueries({ queryKey: documentKey(id) });
    // New text can divide its file into other meetings.
    if (client.getQueryState(documentKey(id))?.error && location.pathname.endsWith(id))
      navigate(links.document(file.sha256), { replace: true });
  };
}
