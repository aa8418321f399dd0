// The matrix of how often two members of a body voted alike in divided votes.
import './agreement.css';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { Agreement } from '#catalogue/decisions/agreement.ts';
import { DateField } from '../decisions/fields.tsx';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useTitle } from '../frame/title.ts';
import { bodyNames } from '../ui/body-names.ts';
import { EmptyState, QueryState } from '../ui/states.tsx';
import { agreementMessages } from './agreement-messages.ts';

export function AgreementPage(): ReactNode {
  const t = useMessages(agreementMessages);
  const { values, set } = useFilters(['body', 'from', 'until']);
  const query = useCatalogue<Agreement>('/v1/people/agreement', values);
  const { bodies = [], body = null } = query.data ?? {};
  const chosen = bodies.find(({ id }) => id === body);
  useTitle(t.title);
  return (
    <div className="page stack agreement-page">
      <h1>{t.title}</h1>
      <div className="row">
        {bodies.length > 0 && (
          <select aria-label={t.body} value={chosen?.id ?? ''} onChange={({ target }) => set({ body: target.value })}>
            {!chosen && <option value="">{t.body}</option>}
            {bodies.map(({ id, name, organization }) => (
              <option key={id} value={id}>
                {bodyNames(name, organization).join(', ')}
              </option>
            ))}
          </select>
        )}
        <DateField label={t.from} value={values.from} onChange={(from) => set({ from })} />
        <DateField label={t.until} value={values.until} onChange={(until) => set({ until })} />
      </div>
      <QueryState query={query}>
        {(agreement) =>
          chosen?.namedVotes ? (
            <>
              <p>
                <strong>{t.basis(chosen.namedVotes, chosen.dividedVotes)}</strong>{' '}
                <span className="muted">{t.help}</span>{' '}
                <Link href={links.decisions({ ...values, body, divided: 'true', kind: 'all' })}>{t.decisions}</Link>
              </p>
              <Matrix {...agreement} />
              {agreement.omittedMembers > 0 && <p className="notice">{t.omitted(agreement.omittedMembers)}</p>}
            </>
          ) : (
            <EmptyState title={t.none}>{chosen ? t.basis(0, chosen.dividedVotes) : t.noDivided}</EmptyState>
          )
        }
      </QueryState>
    </div>
  );
}

function Matrix({ members, pairs }: Agreement): ReactNode {
  const t = useMessages(agreementMessages);
  const byKey = new Map(
    pairs.flatMap((pair) => [`${pair.one} ${pair.other}`, `${pair.other} ${pair.one}`].map((key) => [key, pair])),
  );
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <section className="card agreement" aria-label={t.matrix} tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">{t.member}</th>
            {members.map(({ id, name }) => (
              <th key={id} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {members.map(({ id, name, against, votes }) => (
            <tr key={id}>
              <th scope="row">
                <Link href={links.person(id)}>{name}</Link>
                <small className="muted">{t.against(against, votes)}</small>
              </th>
              {members.map((other) => (
                <Cell key={other.id} pair={byKey.get(`${id} ${other.id}`)} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** The share of the accent colour in a cell of full agreement, at which its text is still easy to read. */
const darkestPercent = 42;

function Cell({ pair }: { readonly pair: Agreement['pairs'][number] | undefined }): ReactNode {
  const t = useMessages(agreementMessages);
  const format = useFormat();
  if (!pair) return <td className="muted">–</td>;
  const share = pair.alike / pair.votes;
  return (
    <td
      style={{
        background: `color-mix(in srgb, var(--accent) ${Math.round(darkestPercent * share ** 2)}%, var(--surface))`,
      }}
    >
      <strong>{format.percent(share)}</strong>
      <small>{t.of(pair.alike, pair.votes)}</small>
      {pair.against > 0 && <small>{t.bothAgainst(pair.against)}</small>}
    </td>
  );
}
