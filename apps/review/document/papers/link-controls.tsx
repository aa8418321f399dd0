// The controls with which a reviewer links and unlinks papers, and undoes that.
import { type ReactNode, useState } from 'react';
import { useCatalogue } from '#apps/review/frame/catalogue.ts';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { useCan } from '#apps/review/frame/session.ts';
import { Button } from '#apps/review/ui/button.tsx';
import { Dialog } from '#apps/review/ui/dialog.tsx';
import { Failure } from '#apps/review/ui/failure.tsx';
import { FilterField } from '#apps/review/ui/filter-field.tsx';
import { QueryState } from '#apps/review/ui/states.tsx';
import type { ChoiceList, ListedLink } from '#catalogue/browse/papers.ts';
import { useWorkspace } from '../workspace.ts';
import { paperMessages } from './messages.ts';
import type { PaperEditor } from './requests.ts';

interface LinkButtonProps {
  readonly label: string;
  /** The meeting, item or attachment that gets a paper. Without it, the open paper gets a meeting. */
  readonly target?: string;
  readonly editor: PaperEditor;
}

export function LinkButton({ label, target, editor }: LinkButtonProps): ReactNode {
  const t = useMessages(paperMessages);
  const [isOpen, setOpen] = useState(false);
  const { id } = useWorkspace().record;
  const latest = editor.data?.latest;
  if (!useCan('review')) return null;
  return (
    <>
      <div className="row">
        <Button small onClick={() => setOpen(true)}>
          {label}
        </Button>
        <small role="status">{editor.isSuccess && t.done[editor.variables.action]}</small>
        {latest && editor.variables?.action !== 'undo' && (
          <Button small onClick={() => editor.mutate({ action: 'undo', number: latest.number })}>
            {t.undo}
          </Button>
        )}
      </div>
      <Failure error={editor.error} />
      {isOpen && (
        <ChoiceDialog
          of={target ? 'papers' : 'meetings'}
          verb={t.link}
          onChoose={(other) =>
            editor.mutate({ action: 'link', ...(target ? { paper: other, target } : { paper: id, target: other }) })
          }
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}

interface ChoiceProps {
  readonly of: 'papers' | 'meetings';
  /** The label of each row's button. */
  readonly verb: string;
  onChoose(id: string): void;
  onClose(): void;
}

export function ChoiceDialog({ of, verb, onChoose, onClose }: ChoiceProps): ReactNode {
  const t = useMessages(paperMessages);
  const format = useFormat();
  const { id } = useWorkspace().record;
  const [q, setQ] = useState('');
  const query = useCatalogue<ChoiceList>('/v1/paper-choices', {
    id,
    q,
    ...(of === 'meetings' && { meetings: 'true' }),
  });
  const choose = (other: string): void => {
    onChoose(other);
    onClose();
  };
  const row = (other: ChoiceList['choices'][number]): ReactNode => (
    <tr key={other.id}>
      <th scope="row" className="paper-name">
        {other.path}
      </th>
      <td className="muted">{of === 'papers' ? other.title : other.body}</td>
      <td className="nowrap">{other.date && format.date(other.date)}</td>
      <td className="numeric">
        <Button small aria-label={`${verb}: ${other.path}`} onClick={() => choose(other.id)}>
          {verb}
        </Button>
      </td>
    </tr>
  );
  return (
    <Dialog wide title={of === 'papers' ? t.choosePaper : t.chooseMeeting} onClose={onClose}>
      <div className="stack">
        <FilterField label={t.find} value={q} onChange={setQ} />
        <QueryState query={query}>
          {({ choices }) =>
            choices.length === 0 ? (
              <p className="muted">{t.noChoices}</p>
            ) : (
              <table className="table">
                <tbody>{choices.map(row)}</tbody>
              </table>
            )
          }
        </QueryState>
      </div>
    </Dialog>
  );
}

export function UnlinkButton({ link, editor }: { readonly link: ListedLink; readonly editor: PaperEditor }): ReactNode {
  const t = useMessages(paperMessages);
  const { paper, paperName, attachment, meeting } = link;
  return (
    useCan('review') && (
      <Button
        small
        aria-label={`${t.unlink}: ${paperName}`}
        disabled={editor.isPending}
        onClick={() => editor.mutate({ action: 'unlink', paper, target: attachment ?? meeting })}
      >
        {t.unlink}
      </Button>
    )
  );
}
