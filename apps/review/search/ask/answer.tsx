// One cited answer. The model's words are only text, and every link is made here.

import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { useFormat } from '#apps/review/frame/format.ts';
import { useLanguage, useMessages } from '#apps/review/frame/language.tsx';
import { links, withQuery } from '#apps/review/frame/links.ts';
import { answerNotes, cellText, gapNotes, withheldNote } from '#exports/answer-notes.ts';
import type { CitedAnswer, QueryCitation, QuoteCitation } from '#schemas/assist/answer.ts';
import { bodyText } from '#schemas/organization.ts';
import { messages } from './messages.ts';

export function Answer({ answer }: { readonly answer: CitedAnswer }): ReactNode {
  const t = useMessages(messages);
  const { language } = useLanguage();
  const [first, ...notes] = answerNotes(answer, language, useFormat().date);
  return (
    <>
      {answer.statements.map(({ text, citations, lacksWithheld }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: an answer never changes.
        <div key={at} className="ask-statement">
          <p>
            {text} {lacksWithheld && <em>{withheldNote(language)}</em>}
          </p>
          {citations.map((citation) =>
            citation.type === 'quote' ? (
              <Quote key={JSON.stringify(citation)} {...citation} />
            ) : (
              <QueryResult key="query" {...citation} />
            ),
          )}
        </div>
      ))}
      {!answer.complete && <p className="notice warning">{[first, ...gapNotes(answer, language)].join(' ')}</p>}
      <small className="muted">
        {[answer.complete && first, ...notes, answer.statements.length > 0 && t.check].filter(Boolean).join(' ')}{' '}
        <Usage usage={answer.usage} />
      </small>
    </>
  );
}

function Quote({
  before,
  quote,
  after,
  document,
  item,
  span,
  body,
  organization,
  date,
  file,
  page,
}: QuoteCitation): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const place = span && withQuery(links.document(document), { start: String(span.start), end: String(span.end) });
  return (
    <Link href={place ?? links.item(item ?? document)}>
      <q>
        {before}
        <mark>{quote}</mark>
        {after}
      </q>{' '}
      <span className="muted">
        {[bodyText({ body, organization }), date ? format.date(date) : file, `${t.page} ${page}`]
          .filter(Boolean)
          .join(' · ')}
      </span>
    </Link>
  );
}

function QueryResult(citation: QueryCitation): ReactNode {
  const t = useMessages(messages);
  const { language } = useLanguage();
  const { tool, input, result } = citation;
  const names: Readonly<Record<string, string>> = tool === 'sql' ? {} : t.columns;
  return (
    <div className="ask-result">
      <table className="table">
        <thead>
          <tr>
            {result.columns.map((column, at) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: an answer never changes.
              <th key={at}>{names[column] ?? column}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {result.rows.map((row, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: an answer never changes.
            <tr key={index}>
              {row.map((cell, at) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: an answer never changes.
                <td key={at}>{cellText(cell, language)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {result.isPartial && `${t.moreRows} `}
      <Link href={queryLink(citation)}>{t.queries[tool]}</Link>
      {tool === 'sql' && (
        <details>
          <summary>{t.showSql}</summary>
          <code>{String(input.sql)}</code>
        </details>
      )}
    </div>
  );
}

/** The pages have the names of the tools' arguments in their addresses. */
function queryLink({ tool, input }: QueryCitation): string {
  const given = Object.fromEntries(Object.entries(input).map(([name, value]) => [name, [value].flat().join()]));
  if (tool === 'decisions') return links.decisions({ kind: 'all', open: given.id, ...given });
  if (tool === 'person')
    return given.name?.includes('/') ? links.person(given.name) : withQuery('/people', { q: given.name });
  return withQuery(`/${tool}`, { from: given.year, until: given.year, ...given, year: null });
}

export function Usage({ usage: { inputTokens, outputTokens, cost } }: Pick<CitedAnswer, 'usage'>): ReactNode {
  const t = useMessages(messages);
  const { number } = useFormat();
  return [t.tokens(number(inputTokens + outputTokens)), cost !== undefined && t.cost(number(cost))]
    .filter(Boolean)
    .join(', ');
}
