// Formats a cited answer.

import pc from 'picocolors';
import { withShortIds } from '#catalogue/citations/ids.ts';
import { answerNotes, cellText, gapNotes, withheldNote } from '#exports/answer-notes.ts';
import type { CitedAnswer, QueryCitation, QuoteCitation } from '#schemas/assist/answer.ts';
import { bodyText } from '#schemas/organization.ts';
import { costText } from '../assist/report.ts';
import { counted, oneLine } from '../terminal.ts';
import { tableText } from '../views/table-view.ts';
import { wrapped } from '../wrapping.ts';

const whole = (text: string): string => oneLine(text, Number.POSITIVE_INFINITY);

export const usageText = ({ inputTokens, outputTokens, cost }: CitedAnswer['usage']): string =>
  `${inputTokens.toLocaleString('en')} input and ${counted(outputTokens, 'output token')}${costText(cost)}`;

export function answerText(answer: CitedAnswer, showsSql = false): string {
  const sources: string[] = [];
  const numberOf = (source: string): number => sources.indexOf(source) + 1 || sources.push(source);
  const statements = answer.statements.map(({ text, citations, lacksWithheld }) => {
    const numbers = new Set(
      citations.map((each) => numberOf(each.type === 'query' ? queryText(each, showsSql) : quoteText(each))),
    );
    const note = lacksWithheld ? ` ${pc.yellow(withheldNote('en'))}` : '';
    return wrapped(`${whole(text)} ${pc.cyan(`[${[...numbers].join(', ')}]`)}${note}`, 0);
  });
  const notes = [
    ...gapNotes(answer, 'en'),
    ...answerNotes(answer, 'en'),
    `${counted(answer.usage.requests, 'request')}: ${usageText(answer.usage)}.`,
  ];
  return [
    statements,
    sources.map((source, at) => `${pc.cyan(`[${at + 1}]`)} ${source}`),
    notes.map((note) => wrapped(whole(note), 0)),
  ]
    .filter(({ length }) => length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

function queryText({ tool, input, result }: QueryCitation, showsSql: boolean): string {
  const flags = Object.entries(input).map(([name, value]) => {
    if (name === 'list') return `--${value}`;
    const flag = `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    const isArgument = name === 'query' || name === 'name';
    return value === true ? flag : `${isArgument ? '' : `${flag} `}${JSON.stringify([value].flat().join())}`;
  });
  const sql = showsSql ? `minutebook query: ${input.sql}` : 'The result of a query, whose SQL --sql shows';
  const table = tableText(
    result.columns,
    result.rows.map((row) => row.map((cell) => cellText(cell, 'en-GB'))),
  );
  const lines = [...table.split('\n'), ...(result.isPartial ? ['It has more rows.'] : [])];
  return [whole(tool === 'sql' ? sql : ['minutebook', tool, ...flags].join(' ')), ...lines].join('\n    ');
}

function quoteText({
  body,
  organization,
  date,
  file,
  page,
  pageEnd,
  item,
  document,
  before,
  quote,
  after,
}: QuoteCitation): string {
  const where = [
    bodyText({ body, organization }),
    date,
    `${file}, p. ${page}${pageEnd ? `–${pageEnd}` : ''}`,
    withShortIds(item ?? document),
  ];
  return `${whole(where.filter(Boolean).join(' · '))}\n${pc.dim(wrapped(`“${whole(before + quote + after)}”`, 4))}`;
}
