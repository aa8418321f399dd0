import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { boundaryAt, isInRange, positionAt } from '#extractors/meetings/position.ts';
import { sliceDocument } from '#extractors/meetings/slice.ts';
import { extractMeetings } from '#pipeline/jobs/workers/extract-pages.ts';
import { textLayerOf } from '#pipeline/public/text-layer.ts';
import { planMeetings } from '#pipeline/stages/edits/plan.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { emptyInfo } from '#tests/empty-record.ts';
import { type Placed, pageOf } from '../layout/placed.ts';
import { recognised } from '../recognised.ts';

const wordings = {
  en: {
    title: 'Minutes of Committee Meeting',
    dates: ['March 5, 1974', 'April 2, 1974', 'May 7, 1974'],
    opening: 'Holm called the meeting to order at 8:00 PM in the village hall. Present were Holm, Lind and Farrow.',
    business: [
      'Lind said that the fence by the pond has fallen down. The Committee approved the purchase of twelve posts.',
      'Farrow showed a plan for the summer fair, with stalls along the green and a tent for teas in case of rain. The Committee agreed to hire a band for the evening, and to ask the school for the loan of its benches and tables.',
      'Holm read a letter about the noise of the mower. The Committee deferred the matter until the autumn.',
    ],
    clerk: 'A. B. Mellor, Secretary',
  },
  da: {
    title: 'Referat af bestyrelsesmøde',
    dates: ['5. marts 1974', '2. april 1974', '7. maj 1974'],
    opening: 'Formanden åbnede mødet kl. 20 i forsamlingshuset. Til stede var Holm, Lind og Madsen.',
    business: [
      'Lind oplyste, at hegnet ved gadekæret er væltet. Bestyrelsen vedtog at købe tolv nye stolper til det.',
      'Madsen viste en plan for sommerfesten med boder langs plænen og et telt til kaffen, hvis det regner. Det blev vedtaget at hyre et orkester til om aftenen og at spørge skolen, om vi kan låne dens borde og bænke.',
      'Holm læste et brev om støjen fra plæneklipperen op. Sagen blev udsat til efter sommerferien.',
    ],
    clerk: 'A. B. Krog, sekretær',
  },
  de: {
    title: 'Protokoll der Vorstandssitzung',
    dates: ['5. März 1974', '2. April 1974', '7. Mai 1974'],
    opening: 'Der Vorsitzende eröffnete die Sitzung um 20 Uhr im Vereinsheim. Anwesend waren Holm, Lind und Maurer.',
    business: [
      'Lind berichtete, dass der Zaun am Teich umgefallen ist. Der Vorstand beschloss, zwölf Pfähle zu kaufen.',
      'Maurer zeigte einen Plan für das Sommerfest, mit Ständen an der Wiese und einem Zelt für den Fall, dass es regnet. Es wurde beschlossen, für den Abend eine Kapelle zu bestellen und die Schule um ihre Bänke zu bitten.',
      'Holm verlas einen Brief über den Lärm des Rasenmähers. Die Sache wurde auf den Herbst vertagt.',
    ],
    clerk: 'A. B. Krug, Schriftführer',
  },
};
type Wording = (typeof wordings)['en'];

function newsletter(
  { title, dates, opening, business, clerk }: Wording,
  count: number,
  header: Placed[] = [],
): ReadDocument {
  const wrap = new RegExp(`\\S.{0,${Math.floor(96 / count) - 1}}(?= |$)`, 'gu');
  const lines = dates.flatMap((date, i): Placed[] => [
    ...[title, date].map((text) => ({ text, bold: true })),
    ...[...(`${opening} ${business[i]}`.match(wrap) ?? []), clerk, ''].map((text) => ({ text })),
  ]);
  const rows = Math.ceil(lines.length / count);
  const placed = lines.map((line, i) => ({
    ...line,
    x: 40 + (Math.floor(i / rows) * 522) / count,
    y: 90 + 13 * (i % rows),
  }));
  return { info: emptyInfo(1), pages: [pageOf([...header, ...placed])] };
}

const header = ['Page 7', 'The Courier', 'June 1974'].map((text, i) => ({ text, x: 40 + 200 * i, y: 55 }));

describe.each(Object.entries(wordings))('short meetings in %s', (_, wording) => {
  it.each([
    ['two columns', newsletter(wording, 2)],
    ['three columns', newsletter(wording, 3)],
    ['three scanned columns below a running header', recognised(newsletter(wording, 3, header))],
  ])('in %s each get their date and their own text in order', async (_, document) => {
    const meetings = await extractMeetings(document);
    expect(meetings.map(({ record }) => record.meeting.date)).toEqual(['1974-03-05', '1974-04-02', '1974-05-07']);
    const { title, dates, opening, business, clerk } = wording;
    expect(meetings.map(({ text }) => text.split('\f')[0]?.trim().replaceAll('\n', ' '))).toEqual(
      dates.map((date, i) => [title, date, opening, business[i], clerk].join(' ')),
    );
  });
});

describe('positions in columns', () => {
  const document = newsletter(wordings.en, 3);
  const layout = layOut(document);
  const boundaries = findBoundaries(layout);
  const ranges = planMeetings('file', boundaries, []).flatMap(({ range }) => range ?? []);

  it('place every word in its own meeting only', () => {
    for (const range of ranges) {
      const own = layOut(sliceDocument(document, range));
      for (const { start } of own.lines.flatMap(({ words }) => words))
        expect(ranges.filter((each) => isInRange(positionAt(own, start), each))).toEqual([range]);
    }
    expect(ranges).toHaveLength(3);
  });

  it("let a reviewer's boundary cut a column", () => {
    expect(boundaryAt(layout, layout.text.lastIndexOf(wordings.en.title))).toEqual(boundaries[1]);
  });

  it('mark the text of the other meetings on the page, and no other', () => {
    for (const range of ranges) {
      const own = layOut(sliceDocument(document, range));
      const others = textLayerOf(own, range).index.pages.flatMap(({ before, after }) => [...before, ...after]);
      const unmarked = layout.lines.filter(
        ({ box: [x], baseline: y }) =>
          !others.some((box) => box[0] <= x && x < box[0] + box[2] && box[1] <= y && y < box[1] + box[3]),
      );
      expect(unmarked.map(({ text }) => text)).toEqual(own.lines.map(({ text }) => text));
    }
  });

  it('leave a page whole if an input of an earlier release does not say which column it is for', () => {
    const { column, ...earlier } = positionAt(layout, layout.text.indexOf('hire a band'));
    const planned = (at: typeof earlier) =>
      planMeetings('file', boundaries, [{ kind: 'metadata', number: 1, at, data: {} }]).map(
        ({ inputs }) => inputs.length,
      );
    expect(planned(earlier)).toEqual([1]);
    expect(planned({ ...earlier, ...{ column } })).toEqual([0, 1, 0]);
  });
});
