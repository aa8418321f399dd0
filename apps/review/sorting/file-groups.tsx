// One side of Sort: its files in groups of similar names, to select singly or by the group.
import { type ReactNode, useState } from 'react';
import type { FileGroups, Side, SortedFile } from '#catalogue/browse/kinds.ts';
import { useCataloguePages } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { Badge } from '../ui/badge.tsx';
import { Button } from '../ui/button.tsx';
import { PagedList } from '../ui/paged-list.tsx';
import { messages } from './messages.ts';

/** By id. It also holds the files that the filter hides. */
export type Selected = ReadonlyMap<string, { readonly side: Side; readonly name: string }>;

interface ListProps {
  readonly side: Side;
  readonly q: string;
  readonly selected: Selected;
  onSelect(selected: Selected): void;
}

type Checkbox = (files: readonly SortedFile[], label: ReactNode) => ReactNode;

/** The others of a group are folded away, unless they are doubtful. */
const firstFiles = 3;

export function FileGroupList({ side, q, selected, onSelect }: ListProps): ReactNode {
  const t = useMessages(messages);
  const query = useCataloguePages('/v1/sorting', { side, q }, ({ groups, files }: FileGroups) =>
    groups.map((group) => ({ ...group, total: files })),
  );
  const checkbox: Checkbox = (files, label) => {
    const count = files.filter(({ id }) => selected.has(id)).length;
    const toggle = (): void => {
      const next = new Map(selected);
      for (const { id, name } of files)
        if (count === files.length) next.delete(id);
        else next.set(id, { side, name });
      onSelect(next);
    };
    const showPart = (input: HTMLInputElement | null): void => {
      if (input) input.indeterminate = count > 0 && count < files.length;
    };
    return (
      <label className="sorting-file">
        <input ref={showPart} type="checkbox" checked={count === files.length} onChange={toggle} />
        {label}
      </label>
    );
  };
  return (
    <section className="card" aria-label={t.sides[side]}>
      <h2>
        {t.sides[side]} <small className="muted">{query.data && t.files(query.data[0]?.total ?? 0)}</small>
      </h2>
      <PagedList query={query} empty={<p className="state">{t.none}</p>}>
        {(groups) => (
          <>
            {checkbox(
              groups.flatMap(({ files }) => files),
              t.selectAll,
            )}
            {groups.map(({ pattern, files }) => (
              <Group key={pattern} files={files} checkbox={checkbox} />
            ))}
          </>
        )}
      </PagedList>
    </section>
  );
}

function Group({ files, checkbox }: { readonly files: readonly SortedFile[]; readonly checkbox: Checkbox }): ReactNode {
  const t = useMessages(messages);
  const [isOpen, setOpen] = useState(false);
  const shown = isOpen ? files : files.filter(({ doubtful }, at) => doubtful || at < firstFiles);
  return (
    <div className="sorting-group">
      {files.length > 1 && checkbox(files, <strong>{t.group(files.length, files[0]?.name ?? '')}</strong>)}
      <ul className="plain-list">
        {shown.map((file) => (
          <li key={file.id} className="sorting-file">
            {checkbox([file], file.path)}
            {file.doubtful && <Badge tone="warning">{t.doubtful}</Badge>}
            {/* A tab of its own, so that the selection stays. */}
            <a href={links.document(file.id)} target="_blank" rel="noreferrer" aria-label={`${t.open} ${file.name}`}>
              {t.open}
            </a>
          </li>
        ))}
      </ul>
      {shown.length < files.length && (
        <Button small variant="quiet" onClick={() => setOpen(true)}>
          {t.showAll(files.length)}
        </Button>
      )}
    </div>
  );
}
