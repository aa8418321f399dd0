// The document page: the PDF beside its facts.
import { ArchiveMasks } from './archive-masks.tsx';
import './document.css';
import './pages/pages.css';
import './facts/facts.css';
import './panel/panel.css';
import { type ReactNode, useEffect } from 'react';
import type { CorrectionState } from '#schemas/edits/correction.ts';
import { ApiError } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { Damage } from '../publish/damage.tsx';
import { ErrorState, Loading, QueryState } from '../ui/states.tsx';
import { CommandContext, useCommands } from './commands/commands.ts';
import { Shortcuts } from './commands/shortcuts.tsx';
import { FinishDialog } from './finish-dialog.tsx';
import { messages } from './messages/page.ts';
import { PageBar } from './pages/page-bar.tsx';
import { Pages } from './pages/pages.tsx';
import { Panel } from './panel/panel.tsx';
import { PublicPreview } from './public-preview.tsx';
import { isNotReady, useDocument } from './queries.ts';
import { Toolbar } from './toolbar.tsx';
import { useWorkspaceState, WorkspaceContext } from './workspace.ts';

export function DocumentPage({ params: { id } }: { readonly params: { readonly id: string } }): ReactNode {
  if (!/^[0-9a-f]{64}$/.test(id)) return <ErrorState error={new ApiError(404, { code: 'not_found' })} />;
  return <DocumentLoader key={id} id={id} />;
}

function DocumentLoader({ id }: { readonly id: string }): ReactNode {
  const t = useMessages(messages);
  const query = useDocument(id);
  const canRepair = useCan('review');
  if (canRepair && query.error instanceof ApiError && query.error.code === 'store_corrupt')
    return (
      <div className="page stack">
        <Damage>{t.damaged}</Damage>
        <small className="muted" lang="en">
          {query.error.message}
        </small>
      </div>
    );
  if (isNotReady(query.error)) return <Loading label={t.notReady} />;
  return <QueryState query={query}>{(state) => <LoadedDocument state={state} />}</QueryState>;
}

function LoadedDocument({ state }: { readonly state: CorrectionState }): ReactNode {
  const workspace = useWorkspaceState(state);
  const commands = useCommands(workspace);
  const canRead = useCan('read');
  const { listRef } = workspace;
  useEffect(() => listRef.current?.focus({ focusVisible: false, preventScroll: true }), [listRef]);
  return (
    <WorkspaceContext value={workspace}>
      <CommandContext value={commands}>
        <div className={canRead ? 'document-page' : 'document-page public'}>
          <Toolbar />
          {canRead && (
            <div className="page-pane">
              <PageBar />
              <Pages />
            </div>
          )}
          <Panel />
          {workspace.archiveMask !== null && (
            <ArchiveMasks name={workspace.archiveMask} onClose={() => workspace.setArchiveMask(null)} />
          )}
          {workspace.isFinishing && <FinishDialog onClose={() => workspace.setFinishing(false)} />}
          {workspace.isPreviewOpen && <PublicPreview onClose={() => workspace.setPreviewOpen(false)} />}
          {workspace.isHelpOpen && <Shortcuts onClose={() => workspace.setHelpOpen(false)} />}
        </div>
      </CommandContext>
    </WorkspaceContext>
  );
}
