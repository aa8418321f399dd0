// Shows one decision at its place on the page, for reading. Nothing in it changes a fact.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { DecisionPage, ListedDecision } from '../../../catalogue/decisions/schema.ts';
import type { MinutesRecord } from '../../../schemas/record.ts';
import { Excerpt } from '../document/pages/excerpt.tsx';
import { useDocument } from '../document/queries.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { Dialog } from '../ui/dialog.tsx';
import { EmptyState, QueryState } from '../ui/states.tsx';
import { messages } from './messages.ts';
import { CopyCitation, Details, Marks, Source } from './row.tsx';

export function Reader({ id, onClose }: { readonly id: string; onClose(): void }): ReactNode {
  const t = useMessages(messages);
  const query = useCatalogue<DecisionPage>('/v1/decisions', { id });
  return (
    <Dialog wide title={t.decision} onClose={onClose}>
      <QueryState query={query}>
        {({ decisions: [decision] }) => (decision ? <Content decision={decision} /> : <EmptyState title={t.gone} />)}
      </QueryState>
    </Dialog>
  );
}

function Content({ decision }: { readonly decision: ListedDecision }): ReactNode {
  const t = useMessages(messages);
  const [canRead, canReview] = [useCan('read'), useCan('review')];
  const { itemNumber, title, document, fact, uncertain } = decision;
  return (
    <div className="decision-reader">
      {canRead && <Pages decision={decision} />}
      <div className="stack">
        <h3>
          <span className="muted">{itemNumber}</span> {title}
        </h3>
        <Source decision={decision} />
        <Marks decision={decision} />
        {uncertain && <p className="notice warning">{t.uncertainHelp}</p>}
        <Details decision={decision} />
        <div className="row">
          <Link className="button" href={links.document(document, fact)}>
            {canReview ? t.edit : t.openMeeting}
          </Link>
          <CopyCitation decision={decision} />
        </div>
      </div>
    </div>
  );
}

function Pages({ decision }: { readonly decision: ListedDecision }): ReactNode {
  const t = useMessages(messages);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <section className="decision-pages" aria-label={t.page(decision.page)} tabIndex={0}>
      <QueryState query={useDocument(decision.document)}>
        {({ record }) => <Excerpt record={record} page={decision.page} places={evidenceOf(record, decision)} />}
      </QueryState>
    </section>
  );
}

function evidenceOf({ id, items }: MinutesRecord, listed: ListedDecision): MinutesRecord['items'][number]['evidence'] {
  return (
    items.flatMap(({ decisions }) => decisions).find((decision) => `${id}.${decision.id}` === listed.id)?.evidence ?? []
  );
}
