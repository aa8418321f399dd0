// Builds a gold record from the inline labels of synthetic minutes, without running any extraction code.
import { type GoldRecord, goldRecord } from '#schemas/learning/gold.ts';
import { parseSource, type Tag } from './markup.ts';

const fields = ['organization', 'body', 'number', 'location', 'date', 'startTime', 'endTime'];

export function goldFromMarkup(markup: string, language: string): GoldRecord {
  const { text, tags } = parseSource(markup);
  const printed = ({ start, end }: Tag) => text.slice(start, end).replaceAll(/\s+/gu, ' ').trim();
  const valueAt = ({ values }: Tag, index: number) => (values[index] === '-' ? null : (values[index] ?? null));
  const countOf = (tag: Tag, index: number) => (valueAt(tag, index) === null ? null : Number(valueAt(tag, index)));
  const tagged = (role: string, from = 0, to = Infinity) =>
    tags.filter((tag) => tag.role === role && from <= tag.start && tag.start < to);
  const headings = tagged('heading');
  const items = headings.map((heading, index) => {
    const own = (role: string) => tagged(role, heading.start, headings[index + 1]?.start);
    return {
      number: valueAt(heading, 0),
      title: printed(heading),
      level: countOf(heading, 1) ?? 1,
      page: 1,
      public: null,
      caseNumber: null,
      decisions: own('decision').map((tag) => ({ text: printed(tag), outcome: valueAt(tag, 0) })),
      votes: own('vote').map((tag, at) => ({
        result: valueAt(tag, 0),
        counts: { yes: countOf(tag, 1), no: countOf(tag, 2), abstain: countOf(tag, 3) },
        mover: own('mover').map(printed)[at] ?? null,
        seconder: own('seconder').map(printed)[at] ?? null,
        ballots: [],
      })),
      attachments: own('attachment').map((tag) => ({ name: printed(tag), reference: null, public: null })),
    };
  });
  return goldRecord.parse({
    file: 'minutes.pdf',
    language,
    documentKind: 'minutes',
    meeting: Object.fromEntries(
      fields.flatMap((field) => tagged(field).map((tag) => [field, valueAt(tag, 0) ?? printed(tag)])),
    ),
    attendance: tagged('attendee').map((tag) => ({
      name: printed(tag),
      status: valueAt(tag, 0),
      role: valueAt(tag, 1),
    })),
    items,
  });
}
