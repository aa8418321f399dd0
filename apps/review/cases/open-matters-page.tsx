// The page of postponed and referred matters of which no later mention was found.
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { OpenMatter, OpenMatterPage } from '#catalogue/browse/open-matters.ts';
import { useCataloguePages } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { useTitle } from '../frame/title.ts';
import { Badge } from '../ui/badge.tsx';
import { BodyLabel } from '../ui/body-label.tsx';
import { Button } from '../ui/button.tsx';
import { FilterField } from '../ui/filter-field.tsx';
import { useListKeys } from '../ui/list-keys.ts';
import { PagedList } from '../ui/paged-list.tsx';
import { EmptyState } from '../ui/states.tsx';
import { TermBadge } from '../ui/term.tsx';
import { LatestEdit, LinkDialog, type MatterEditor, useMatterEditor } from './matter-edits.tsx';
import { messages } from './messages.ts';
import { Operative } from './operative.tsx';

export function OpenMattersPage(): ReactNode {
  const t = useMessages(messages);
  const { values, set } = useFilters(['q']);
  const query = useCataloguePages('/v1/cases/open', values, (page: OpenMatterPage) => page.matters);
  const editor = useMatterEditor();
  const canReview = useCan('review');
  const [linking, setLinking] = useState<OpenMatter | null>(null);
  useTitle(t.openMatters);
  useListKeys();
  return (
    <div className="page stack">
      <div>
        <h1>{t.openMatters}</h1>
        <p className="muted">{t.openHelp}</p>
      </div>
      <div className="card stack">
        <FilterField label={t.filter} value={values.q} onChange={(q) => set({ q }, { replace: true })} />
        {canReview && <LatestEdit editor={editor} />}
        <PagedList query={query} empty={<EmptyState title={t.noneOpen} />}>
          {(matters) => (
            <table className="table">
              <thead>
                <tr>
                  {t.columns.map((heading) => (
                    <th key={heading}>{heading}</th>
                  ))}
                  <th className="numeric">{t.since}</th>
                </tr>
              </thead>
              <tbody>
                {matters.map((matter) => (
                  <MatterRow
                    key={matter.item}
                    matter={matter}
                    editor={canReview ? editor : null}
                    onLink={() => {
                      editor.reset();
                      setLinking(matter);
                    }}
                  />
                ))}
              </tbody>
            </table>
          )}
        </PagedList>
      </div>
      {linking && <LinkDialog {...linking} onClose={() => setLinking(null)} />}
    </div>
  );
}

interface MatterRowProps {
  readonly matter: OpenMatter;
  /** Null if the user may not edit. */
  readonly editor: MatterEditor | null;
  onLink(): void;
}

function MatterRow({ matter, editor, onLink }: MatterRowProps): ReactNode {
  const { item, body, organization, caseId, likeliest } = matter;
  const t = useMessages(messages);
  const format = useFormat();
  const button = (label: string, onClick: () => void): ReactNode => (
    <Button small disabled={editor?.isPending} onClick={onClick}>
      {label}
    </Button>
  );
  return (
    <tr>
      <td className="nowrap">{format.date(matter.date)}</td>
      <td className="open-matter text-cell">
        <div className="row">
          <Link href={links.meeting(item)} data-row>
            {matter.title || '…'}
          </Link>
          {matter.closed && <Badge tone="warning">{t.closed}</Badge>}
          {likeliest && <Badge tone="warning">{t.mayHaveReturned}</Badge>}
          {caseId && (
            <small>
              <Link href={links.case(caseId)}>
                {t.case} {matter.caseNumber}
              </Link>
            </small>
          )}
        </div>
        <p className="muted">{matter.text}</p>
        <Operative text={matter.operative} />
        <p>
          {t.noLaterMention}.{' '}
          {likeliest && (
            <>
              {t.likeliest} <Link href={links.meeting(likeliest.item)}>{likeliest.title || '…'}</Link> (
              {format.date(likeliest.date)}).
            </>
          )}
        </p>
        {editor && (
          <div className="row">
            {likeliest && button(t.sameMatter, () => editor.mutate({ action: 'link', items: [item, likeliest.item] }))}
            {button(`${t.link}…`, onLink)}
            {button(t.settle, () => editor.mutate({ action: 'settle', items: [item] }))}
          </div>
        )}
      </td>
      <td>
        <BodyLabel body={body} organization={organization} />
      </td>
      <td>
        <TermBadge kind="outcome" value={matter.outcome} />{' '}
        {matter.unconfirmed && <Badge tone="warning">{t.unconfirmed}</Badge>}
      </td>
      <td className="numeric open-since" data-label={t.since}>
        {format.number(matter.laterMeetings)}
      </td>
    </tr>
  );
}
