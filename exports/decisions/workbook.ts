// Writes a list of decisions as an Excel workbook of one sheet.
import writeExcelFile from 'write-excel-file/node';
import { citationOf } from '#catalogue/decisions/citation.ts';
import type { ListedDecision } from '#catalogue/decisions/schema.ts';
import type { OfficeLanguage } from '../format.ts';
import { decisionKindLabels, outcomeLabels, topicLabels } from '../labels.ts';
import { answers, type Value } from '../office/sheets.ts';
import { workbookOptions, worksheet } from '../office/worksheet.ts';
import { columnsWith, type DecisionColumn } from './columns.ts';
import { measureText, rejectionText } from './facts.ts';

export async function decisionsWorkbook(
  portions: AsyncIterable<readonly ListedDecision[]>,
  language: OfficeLanguage,
  warning?: string,
): Promise<Uint8Array> {
  const columns = columnsWith(warning);
  const rows: Value[][] = [];
  for await (const decisions of portions)
    rows.push(...decisions.map((decision) => cellsOf(decision, columns, language)));
  const content = [worksheet({ en: 'Decisions', da: 'Beslutninger', columns }, rows, language)];
  return writeExcelFile(content, workbookOptions(content)).toBuffer();
}

function cellsOf(decision: ListedDecision, columns: readonly DecisionColumn[], language: OfficeLanguage): Value[] {
  const outcomeText = (outcome: ListedDecision['outcome']): Value =>
    outcome === 'unknown' ? null : outcomeLabels[language][outcome];
  const worded = { ...decision, citation: citationOf(decision, language) };
  return columns.map(({ name, value }) => {
    if (name === 'outcome') return outcomeText(decision.outcome);
    if (name === 'later_outcome') return outcomeText(decision.matter?.later?.outcome ?? 'unknown');
    if (name === 'kind') return decisionKindLabels[language][decision.kind];
    if (name === 'topic') return decision.topic && topicLabels[language][decision.topic];
    if (name === 'measure') return measureText(decision);
    if (name === 'rejection') return rejectionText(decision, language);
    const cell = value(worded);
    return typeof cell === 'boolean' ? answers[language][cell ? 1 : 0] : cell;
  });
}
