// Shows a decision or another fact at its place on the page, for reading. Nothing in it changes a fact.
import type { ReactNode } from 'react';
import { Link, useRoute } from 'wouter';
import type { DecisionPage, ListedDecision } from '#catalogue/decisions/schema.ts';
import { factAt, factsOf } from '../document/facts/facts.ts';
import { Excerpt } from '../document/pages/excerpt.tsx';
import { useDocument } from '../document/queries.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { Dialog } from '../ui/dialog.tsx';
import { EmptyState, QueryState } from '../ui/states.tsx';
import { CountAsBusiness } from './count-as-business.tsx';
import { messages } from './messages.ts';
import { CopyCitation, Details, Marks, Source } from './row.tsx';

export function Reader({ id, onClose }: { readonly id: string; onClose(): void }): ReactNode {
  const t = useMessages(messages);
  const query = useCatalogue<DecisionPage>('/v1/decisions', { id });
  return (
    <Dialog wide title={t.decision} onClose={onClose}>
      <QueryState query={query}>
        {({ decisions: [decision] }) =>
          decision ? (
            <Content document={decision.document} fact={decision.fact} decision={decision} />
          ) : (
            <EmptyState title={t.gone} />
          )
        }
      </QueryState>
    </Dialog>
  );
}

interface FactProps {
  readonly document: string;
  /** JSON Pointer into its record. */
  readonly fact: string;
  /** Given if the fact is one. */
  readonly decision?: ListedDecision | undefined;
}

export function FactDialog({
  title,
  onClose,
  ...fact
}: FactProps & { readonly title: string; onClose(): void }): ReactNode {
  const t = useMessages(messages);
  return (
    <Dialog wide title={fact.decision ? t.decision : title} onClose={onClose}>
      <Content {...fact} />
    </Dialog>
  );
}

function Content({ document, fact, decision }: FactProps): ReactNode {
  const t = useMessages(messages);
  const [canRead, canReview] = [useCan('read'), useCan('review')];
  const [isInSummary] = useRoute('/meetings/:id');
  return (
    <div className="decision-reader">
      {canRead && <Pages document={document} fact={fact} />}
      <div className="stack">
        {decision && (
          <>
            <h3>
              <span className="muted">{decision.itemNumber}</span> {decision.title}
            </h3>
            <Source decision={decision} />
            <Marks decision={decision} />
            {decision.uncertain && <p className="notice warning">{t.uncertainHelp}</p>}
            <Details decision={decision} />
          </>
        )}
        <div className="row">
          <Link className="button" href={links.document(document, fact)}>
            {canReview ? t.edit : t.openMinutes}
          </Link>
          {canReview && decision?.kind === 'step' && decision.measure && <CountAsBusiness decision={decision} />}
          {decision && !isInSummary && (
            <Link className="button" href={links.meeting(decision.item)}>
              {t.openMeeting}
            </Link>
          )}
          {decision && <CopyCitation decision={decision} />}
        </div>
      </div>
    </div>
  );
}

function Pages({ document, fact }: FactProps): ReactNode {
  const t = useMessages(messages);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <section className="decision-pages" aria-label={t.minutes} tabIndex={0}>
      <QueryState query={useDocument(document)}>
        {({ record }) => {
          const places = factAt(factsOf(record), fact)?.evidence ?? [];
          return <Excerpt record={record} page={places[0]?.page ?? record.file.part?.firstPage ?? 1} places={places} />;
        }}
      </QueryState>
    </section>
  );
}
