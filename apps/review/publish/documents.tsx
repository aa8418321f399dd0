// Lists the documents by what the public gets of them, and lets the user select some to clear, withdraw or release.

import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { DocumentPage } from '#catalogue/browse/documents.ts';
import type { PublicationPage } from '#operations/tasks/publication/list.ts';
import { api } from '../frame/api.ts';
import { useCatalogue, useCataloguePages } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links, withQuery } from '../frame/links.ts';
import { useOrganization } from '../frame/organization.ts';
import { AnswerButton } from '../publication/answer-dialog.tsx';
import { messages as answerMessages } from '../publication/messages.ts';
import { Badge } from '../ui/badge.tsx';
import { useBodyNames } from '../ui/body-label.tsx';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { FilterField } from '../ui/filter-field.tsx';
import { PagedList } from '../ui/paged-list.tsx';
import { ClearDialog, type Selected } from './clear-dialog.tsx';
import { Damage } from './damage.tsx';
import { messages } from './messages.ts';
import { Obstacle } from './obstacle.tsx';
import { PdfPreview } from './pdf-preview.tsx';
import { Remark } from './remark.tsx';

type Row = PublicationPage['documents'][number];
const statuses = ['waiting', 'public', 'withheld'] as const;

export function Documents(): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const { values, set } = useFilters(['show', 'q']);
  const publication = statuses.find((status) => status === values.show) ?? 'waiting';
  const { counts, damagedMasks } = useCatalogue<PublicationPage>('/v1/publication', { limit: '1' }).data ?? {};
  return (
    <section className="card stack">
      <h2>{t.choose}</h2>
      {damagedMasks && (
        <Damage>
          {t.damage.masks} <small lang="en">{damagedMasks}</small>
        </Damage>
      )}
      <div className="row">
        {statuses.map((status) => (
          <Button key={status} aria-pressed={status === publication} onClick={() => set({ show: status })}>
            {t.statuses[status]} <strong>{counts && format.number(counts[status])}</strong>
          </Button>
        ))}
        <FilterField label={t.filter} value={values.q} onChange={(q) => set({ q }, { replace: true })} />
      </div>
      <p className="muted">{t.hints[publication]}</p>
      <List key={`${publication} ${values.q}`} publication={publication} q={values.q} />
    </section>
  );
}

function List(filters: { readonly publication: (typeof statuses)[number]; readonly q: string }): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const bodyNames = useBodyNames();
  const { badges } = useMessages(answerMessages);
  // A cached row would have the revision from before the user's own corrections.
  const query = useCataloguePages('/v1/publication', filters, (page: PublicationPage) => page.documents, { gcTime: 0 });
  const [selected, setSelected] = useState<readonly Selected[]>([]);
  const [isConfirming, setConfirming] = useState(false);
  const [previewed, setPreviewed] = useState<Row | null>(null);
  const all = { ...filters, ...useOrganization() };
  const selectAll = useMutation({ mutationFn: () => wholeList(all, query.data ?? []), onSuccess: setSelected });
  const op = ({ waiting: 'clear', public: 'withdraw', withheld: 'release' } as const)[filters.publication];
  const hasAction = op !== 'release' || query.data?.some(({ withheld }) => withheld[0]?.reason === 'unchecked');
  const toggle = (row: Row, isOn: boolean): void =>
    setSelected(isOn ? [...selected, row] : selected.filter(({ id }) => id !== row.id));
  const rowOf = (row: Row): ReactNode => (
    <li key={row.id}>
      <input
        type="checkbox"
        aria-label={format.meeting(row.name, row.date)}
        checked={selected.some(({ id }) => id === row.id)}
        onChange={(event) => toggle(row, event.target.checked)}
      />
      <div>
        <Link href={links.document(row.id)}>
          {[...(row.body ? bodyNames(row.body, row.organization) : [row.name]), row.date && format.date(row.date)]
            .filter(Boolean)
            .join(' · ')}
        </Link>{' '}
        <small className="muted">{row.name}</small>{' '}
        {row.publicationAnswer && (row.publicationAnswer === 'already-public' || !row.cleared) && (
          <Badge tone="info">{badges[row.publicationAnswer]}</Badge>
        )}
        <Details row={row} />
        {op === 'clear' && <Obstacle id={row.id} revision={row.revision} recorded={row.obstacle} />}
      </div>
      {op !== 'release' && (
        <Button small onClick={() => setPreviewed(row)}>
          {t.preview}
        </Button>
      )}
    </li>
  );
  const onClose = (hasRun: boolean): void => {
    setConfirming(false);
    if (hasRun) setSelected([]);
  };
  return (
    <>
      {/* An answer can empty the list while its dialog still has a warning to show. */}
      {(!!query.data?.length || selected.length > 0) && (
        <div className="row">
          <Button
            disabled={selectAll.isPending}
            onClick={() => (selected.length > 0 ? setSelected([]) : selectAll.mutate())}
          >
            {selected.length > 0 ? t.selectNone : t.selectAll}
          </Button>
          {hasAction && (
            <Button
              variant={op === 'clear' ? 'primary' : 'danger'}
              disabled={selected.length === 0}
              onClick={() => setConfirming(true)}
            >
              {t[op].action(selected.length)}…
            </Button>
          )}
          <AnswerButton
            documents={[...new Map(selected.map(({ id, file }) => [file, id])).values()]}
            onSaved={() => setSelected([])}
          />
        </div>
      )}
      <Failure error={selectAll.error} />
      <PagedList
        query={query}
        empty={<p className="state">{op === 'clear' && !filters.q ? t.noneWaiting : t.empty}</p>}
      >
        {(rows) => <ul className="plain-list publish-list">{rows.map(rowOf)}</ul>}
      </PagedList>
      {isConfirming && <ClearDialog op={op} documents={selected} onClose={onClose} />}
      {previewed && (
        <PdfPreview
          id={previewed.id}
          name={format.meeting(previewed.name, previewed.date)}
          onClose={() => setPreviewed(null)}
        />
      )}
    </>
  );
}

function Details({
  row: {
    items,
    withheld,
    masks,
    undecided,
    garbledPages,
    newText,
    remark,
    supersededBy,
    error,
    damaged,
    unplaced,
    returned,
    closedAs,
    reason,
  },
}: {
  readonly row: Row;
}): ReactNode {
  const t = useMessages(messages);
  if (error) return <p className="notice danger">{error}</p>;
  if (damaged) return <Damage>{t.damage.history}</Damage>;
  if (reason === 'taken-down') return <p className="publish-withheld">{t.takenDown}</p>;
  if (reason === 'superseded') return <p className="publish-withheld">{t.replaced}</p>;
  if (returned) return <p className="publish-withheld">{t.damage.returned}</p>;
  if (closedAs !== undefined)
    return (
      <p className="publish-withheld">
        {t.closedAs} <q>{closedAs}</q>
      </p>
    );
  if (unplaced)
    return (
      <p className="publish-withheld">
        {unplaced.includes('') ? t.damage.lost : t.unplaced}{' '}
        {unplaced.some(Boolean) && <q>{unplaced.filter(Boolean).join('; ')}</q>}
      </p>
    );
  const open = items - withheld.filter(({ type }) => type === 'item').length;
  const causes = Map.groupBy(withheld, ({ reason, words }) => reason + words);
  const summary = [items > 0 ? t.items(open, items) : t.noItems, masks && t.masks(masks), supersededBy && t.superseded];
  return (
    <>
      {withheld[0]?.type !== 'document' && <p className="muted">{summary.filter(Boolean).join(' · ')}</p>}
      {undecided && (
        <p className="notice warning">
          {t.undecided} <q>{undecided.join('; ')}</q>
        </p>
      )}
      {garbledPages && (
        <p className="notice warning">
          {t.garbled} {garbledPages.join(', ')}
        </p>
      )}
      {newText !== undefined && (
        <p className="notice warning">
          {t.lapsed} {newText && <q>{newText}</q>}
        </p>
      )}
      {remark && <Remark words={remark} />}
      {Array.from(causes, ([cause, parts]) => (
        <p key={cause} className="publish-withheld">
          {parts[0]?.title && <strong>{parts.map(({ title }) => title).join('; ')}: </strong>}
          {t.reasons[parts[0]?.outdated ? 'outdated' : (parts[0]?.reason ?? '')]}{' '}
          {parts[0]?.words && <q className="muted">{parts[0].words}</q>}
        </p>
      ))}
    </>
  );
}

/** Includes the pages that are not loaded. Rows that are shown keep the revision that the user has seen. */
async function wholeList(filters: Record<string, string>, shown: readonly Row[]): Promise<Selected[]> {
  const all: Selected[] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const page: DocumentPage = await api(withQuery('/v1/documents', { ...filters, cursor, limit: '100' }));
    all.push(...page.documents.map((row) => shown.find(({ id }) => id === row.id) ?? row));
    cursor = page.next;
  }
  return all;
}
