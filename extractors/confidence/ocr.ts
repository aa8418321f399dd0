// Lowers the confidence of facts whose words OCR was unsure of. The calibration data has too few scans to fit this.
import type { Evidence } from '#schemas/evidence.ts';
import type { Word } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { linesIn } from '../layout/evidence.ts';
import type { Layout } from '../layout/model.ts';
import { overlaps } from '../text/span.ts';
import { meanOf } from './features.ts';

/**
 * On degraded scans, nearly all words are right from an OCR confidence of `sure`, and clean scans have few below it.
 * There the share of correct words is about `floor + slope * confidence`.
 */
const reliability = { sure: 0.85, floor: 0.3, slope: 0.7 } as const;

/** The fields of the meeting that one misread word makes wrong. */
export const exactFields: readonly string[] = ['date', 'startTime', 'endTime', 'previousMeeting', 'nextMeeting'];

/** The cited words that OCR read, without stray punctuation. */
export function ocrWordsOf(layout: Layout, evidence: readonly Evidence[]): Word[] {
  return evidence
    .flatMap((span) => linesIn(layout, span).flatMap(({ words }) => words.filter((word) => overlaps(word, span))))
    .map(({ word }) => word)
    .filter(({ text, confidence }) => confidence !== undefined && /[\p{L}\p{N}]/u.test(text));
}

export const hasDigit = ({ text }: Word): boolean => /\d/u.test(text);

/** A field that the user supplied does not depend on the page. */
export function isSupplied({ supplied, meeting }: MinutesRecord, field: string): boolean {
  return supplied !== undefined && Reflect.get(supplied, field) === Reflect.get(meeting, field);
}

function chanceRight({ confidence = 1 }: Word): number {
  return confidence >= reliability.sure ? 1 : reliability.floor + reliability.slope * confidence;
}

/** A date, time, name or number is as reliable as its worst word. Other text tolerates a misread word. */
export function withOcrConfidence(record: MinutesRecord, layout: Layout): MinutesRecord {
  if (layout.pdfPages.every(({ ocrConfidence }) => ocrConfidence === null)) return record;
  const lowered = (confidence: number, evidence: readonly Evidence[], isExact: boolean): number => {
    const words = ocrWordsOf(layout, evidence);
    if (words.length === 0) return confidence;
    const critical = words.filter((word) => isExact || hasDigit(word)).map(chanceRight);
    const factor = critical.reduce((one, other) => Math.min(one, other), meanOf(words.map(chanceRight)));
    return Number((confidence * factor).toFixed(3));
  };
  const each = <Fact extends { confidence: number; evidence: Evidence[] }>(facts: Fact[], isExact = false): Fact[] =>
    facts.map((fact) => ({ ...fact, confidence: lowered(fact.confidence, fact.evidence, isExact) }));
  const { meeting } = record;
  const fields = Object.entries(meeting.confidence).map(([field, confidence]) => [
    field,
    isSupplied(record, field)
      ? confidence
      : lowered(confidence, meeting.evidence[field] ?? [], exactFields.includes(field)),
  ]);
  return {
    ...record,
    meeting: { ...meeting, confidence: Object.fromEntries(fields) },
    attendance: each(record.attendance, true),
    items: each(record.items).map((item) => ({
      ...item,
      decisions: each(item.decisions),
      votes: each(item.votes),
      attachments: each(item.attachments),
    })),
    attachments: each(record.attachments),
  };
}
