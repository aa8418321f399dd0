// The start page's section on what has come into the archive.
import './news.css';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { News } from '#catalogue/news/schema.ts';
import { bodyText } from '#schemas/organization.ts';
import { LostCorrectionText } from '../document/versions/lost-correction.tsx';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { OutcomeBadge } from '../ui/term.tsx';
import { messages } from './messages.ts';

const periods = [7, 30, 90];
/** Entries in each list, and items of each meeting. */
const shown = 5;

const daysAgo = (days: number): string => new Date(Date.now() - days * 86_400_000).toISOString().slice(0, 10);

/** `allMeetings` counts those of the archive. If all are new, the list of meetings below already shows them. */
export function NewsSection({ allMeetings }: { readonly allMeetings: number }): ReactNode {
  const [t, format, canReview] = [useMessages(messages), useFormat(), useCan('review')];
  const [since, setSince] = useState('');
  const { data } = useCatalogue<News>('/v1/news', { since, limit: String(shown) });
  if (!data?.since) return null;
  const { meetings, papers, replaced, vanished, unordered, shortened, lostCorrections, searches, waiting } = data;
  const meeting = ({
    date,
    ...names
  }: Pick<News['waiting']['listed'][number], 'date' | 'body' | 'organization'>): string =>
    [format.date(date), bodyText(names)].filter(Boolean).join(' · ');
  return (
    <section className="card stack news" aria-label={t.news}>
      <div className="row spread">
        <h2>{t.news}</h2>
        <div className="row">
          <small className="muted">{`${t.since} ${format.dateTime(data.since)}`}</small>
          <select aria-label={t.period} value={since} onChange={({ target }) => setSince(target.value)}>
            <option value="">{t.latest}</option>
            {periods.map((days) => (
              <option key={days} value={daysAgo(days)}>
                {t.days(days)}
              </option>
            ))}
          </select>
        </div>
      </div>
      {meetings.total + papers + replaced.total + vanished.total + searches.length === 0 && (
        <p className="muted">{t.nothing}</p>
      )}
      <Group title={t.meetings(meetings.total)} total={meetings.total}>
        {(meetings.total < allMeetings ? meetings.listed : []).map(({ id, business, ...rest }) => (
          <li key={id}>
            <Link href={links.meeting(id)}>{meeting(rest)}</Link>
            <ul>
              {business.slice(0, shown).map((item) => (
                <Item key={item.item} {...item} />
              ))}
              {business.length > shown && <li className="muted">{t.more(business.length - shown)}</li>}
            </ul>
          </li>
        ))}
      </Group>
      <Group title={t.papers(papers)} total={papers} />
      <Group title={t.replaced(replaced.total)} total={replaced.total}>
        {replaced.listed.map(({ id, file, ...rest }) => (
          <li key={id}>
            <Link href={links.meeting(id)}>{meeting(rest)}</Link> <span className="muted">{file}</span>
          </li>
        ))}
      </Group>
      <Group title={t.vanished(vanished.total)} total={vanished.total}>
        {vanished.listed.map(({ id, file, isWithdrawn }) => (
          <li key={id}>
            <Link href={links.document(id)}>{file}</Link> {isWithdrawn && <span className="muted">{t.withdrawn}</span>}
          </li>
        ))}
      </Group>
      <Group title={t.unordered(unordered.total)} total={unordered.total}>
        {unordered.listed.map(({ id, path, others }) => (
          <li key={id}>
            <Link href={links.document(id)}>{path}</Link>{' '}
            <span className="muted">{others.map((each) => each.path).join(', ')}</span>
          </li>
        ))}
      </Group>
      <Group title={t.shortened(shortened.total)} total={shortened.total}>
        {shortened.listed.map(({ id, file, ...rest }) => (
          <li key={id}>
            <Link href={links.document(id)}>{meeting(rest)}</Link> <span className="muted">{file}</span>
          </li>
        ))}
      </Group>
      <Group title={t.lost(lostCorrections.total)} total={lostCorrections.total}>
        {lostCorrections.listed.map((lost) => (
          <li key={lost.key}>
            <Link href={links.document(lost.id)}>{lost.file}</Link>: <LostCorrectionText lost={lost} />
          </li>
        ))}
      </Group>
      {searches.map(({ id, name, total, listed, problem }) =>
        problem ? (
          <p key={id} className="notice warning">{`${name}: ${problem}`}</p>
        ) : (
          <Group key={id} title={<Link href={`/followed/${id}`}>{t.newHits(total, name)}</Link>} total={total}>
            {listed.map((hit) => (
              <Item key={hit.item} {...hit} place={meeting(hit)} />
            ))}
          </Group>
        ),
      )}
      {waiting.total > 0 && (
        <p>{canReview ? <Link href="/publish">{t.waiting(waiting.total)}</Link> : t.waiting(waiting.total)}</p>
      )}
    </section>
  );
}

interface GroupProps {
  readonly title: ReactNode;
  readonly total: number;
  readonly children?: readonly ReactNode[];
}

function Group({ title, total, children = [] }: GroupProps): ReactNode {
  const t = useMessages(messages);
  if (total === 0) return null;
  return (
    <div>
      <h3>{title}</h3>
      {children.length > 0 && (
        <ul className="plain-list">
          {children}
          {total > children.length && <li className="muted">{t.more(total - children.length)}</li>}
        </ul>
      )}
    </div>
  );
}

type ItemProps = News['meetings']['listed'][number]['business'][number] & { readonly place?: string };

function Item({ item, title, outcomes, uncertainOutcomes, place }: ItemProps): ReactNode {
  return (
    <li className="row">
      <Link className="clamped" href={links.meeting(item)}>
        {title}
      </Link>
      {outcomes.map((outcome) => (
        <OutcomeBadge key={outcome} outcome={outcome} uncertain={uncertainOutcomes.includes(outcome)} />
      ))}
      {place && <span className="muted">{place}</span>}
    </li>
  );
}
