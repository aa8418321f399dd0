// Formats a cited answer.
import pc from 'picocolors';
import { withShortIds } from '../../../catalogue/citations/ids.ts';
import { answerNotes } from '../../../exports/answer-notes.ts';
import type { CitedAnswer, Statement } from '../../../schemas/assist/answer.ts';
import { costText } from '../assist/report.ts';
import { counted, oneLine } from '../terminal.ts';
import { wrapped } from '../wrapping.ts';

const whole = (text: string): string => oneLine(text, Number.POSITIVE_INFINITY);

export const usageText = ({ inputTokens, outputTokens, cost }: CitedAnswer['usage']): string =>
  `${inputTokens.toLocaleString('en')} input and ${counted(outputTokens, 'output token')}${costText(cost)}`;

export function answerText(answer: CitedAnswer): string {
  const sources: string[] = [];
  const numberOf = (source: string): number => sources.indexOf(source) + 1 || sources.push(source);
  const statements = answer.statements.map(({ text, citations }) => {
    const numbers = new Set(citations.map((citation) => numberOf(sourceText(citation))));
    return wrapped(`${whole(text)} ${pc.cyan(`[${[...numbers].join(', ')}]`)}`, 0);
  });
  const notes = [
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

function sourceText(citation: Statement['citations'][number]): string {
  if (citation.type === 'query') {
    const { tool, input } = citation;
    if (tool === 'sql') return `minutebook query: ${whole(String(input.sql))}`;
    const flags = Object.entries(input).map(([name, value]) => {
      const flag = `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
      return value === true ? flag : `${name === 'query' ? '' : `${flag} `}${JSON.stringify([value].flat().join())}`;
    });
    return whole(['minutebook', tool, ...flags].join(' '));
  }
  const { body, date, file, page, pageEnd, item, document, quote } = citation;
  const where = [body, date, `${file}, p. ${page}${pageEnd ? `–${pageEnd}` : ''}`, withShortIds(item ?? document)];
  return `${whole(where.filter(Boolean).join(' · '))}\n${pc.dim(wrapped(`“${whole(quote)}”`, 4))}`;
}
