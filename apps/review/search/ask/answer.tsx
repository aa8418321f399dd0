// One cited answer. The model's words are only text, and every link is made here.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { answerNotes } from '../../../../exports/answer-notes.ts';
import type { CitedAnswer, QueryCitation, QuoteCitation } from '../../../../schemas/assist/answer.ts';
import { useFormat } from '../../frame/format.ts';
import { useLanguage, useMessages } from '../../frame/language.tsx';
import { links, withQuery } from '../../frame/links.ts';
import { messages } from './messages.ts';

export function Answer({ answer }: { readonly answer: CitedAnswer }): ReactNode {
  const t = useMessages(messages);
  const { language } = useLanguage();
  const [first, ...notes] = answerNotes(answer, language);
  return (
    <>
      {answer.statements.map(({ text, citations }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: an answer never changes.
        <div key={at} className="ask-statement">
          <p>{text}</p>
          {citations.map((citation) =>
            citation.type === 'quote' ? (
              <Quote key={JSON.stringify(citation)} {...citation} />
            ) : (
              <Link key="query" href={queryLink(citation)}>
                {t.queries[citation.tool]}
              </Link>
            ),
          )}
        </div>
      ))}
      {!answer.complete && <p className="notice warning">{first}</p>}
      <small className="muted">
        {[answer.complete && first, ...notes, answer.statements.length > 0 && t.check].filter(Boolean).join(' ')}{' '}
        <Usage usage={answer.usage} />
      </small>
    </>
  );
}

function Quote({ quote, document, item, span, body, date, file, page }: QuoteCitation): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const place = span && withQuery(links.document(document), { start: String(span.start), end: String(span.end) });
  return (
    <Link href={place ?? links.item(item ?? document)}>
      <q>{quote}</q>{' '}
      <span className="muted">
        {[body, date ? format.date(date) : file, `${t.page} ${page}`].filter(Boolean).join(' · ')}
      </span>
    </Link>
  );
}

/** The pages have the names of the tools' arguments in their addresses. */
function queryLink({ tool, input }: QueryCitation): string {
  const given = Object.fromEntries(Object.entries(input).map(([name, value]) => [name, [value].flat().join()]));
  if (tool === 'decisions') return links.decisions({ kind: 'all', open: given.id, ...given });
  return withQuery(`/${tool}`, { from: given.year, until: given.year, ...given, year: null });
}

export function Usage({ usage: { inputTokens, outputTokens, cost } }: Pick<CitedAnswer, 'usage'>): ReactNode {
  const t = useMessages(messages);
  const { number } = useFormat();
  return [t.tokens(number(inputTokens + outputTokens)), cost !== undefined && t.cost(number(cost))]
    .filter(Boolean)
    .join(', ');
}
