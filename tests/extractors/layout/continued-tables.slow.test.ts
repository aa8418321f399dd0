import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { pageEvidenceOf } from '#extractors/layout/evidence.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { roles, scoresPerRole, scoresPerToken } from '#extractors/tagger/labels.ts';
import { extractDraft, extractPages, extractPagesWithoutTagger } from '#pipeline/jobs/workers/extract-pages.ts';
import { installedNetwork, type Network } from '#pipeline/stages/tagger/network.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { column, type Placed, placedDocument } from '../placed-text.ts';
import { markedRows, members, plainStyle, type TableStyle, tableMinutes, wordings } from '../table-minutes.ts';

const styles = fc.record<TableStyle>({
  language: fc.constantFrom('en', 'da', 'de'),
  pitch: fc.constantFrom(14, 18, 24),
  boldHeader: fc.boolean(),
  ruled: fc.boolean(),
  centred: fc.constantFrom('marks', 'all', 'none'),
  repeatsHeader: fc.boolean(),
  running: fc.constantFrom('all', 'later', 'none'),
  footer: fc.boolean(),
  mirror: fc.constantFrom(0, 0, 28),
});

const breaks = fc.uniqueArray(fc.integer({ min: 0, max: members.length }), { minLength: 1, maxLength: 3 });
const marks = (columns: number) =>
  fc.array(fc.nat(columns - 1), { minLength: members.length, maxLength: members.length });
const runs = { seed: 29, numRuns: 25 };

function factsOf({ meeting, attendance, items }: MinutesRecord) {
  return {
    date: meeting.date,
    people: attendance.map(({ name, status }) => `${name} ${status}`),
    items: items.map(({ number, title, decisions, votes }) => ({
      number,
      title,
      decisions: decisions.map(({ text, outcome }) => ({ text, outcome })),
      votes: votes.map(({ counts, result }) => ({ counts, result })),
    })),
    ballots: items.flatMap(({ votes }) =>
      votes.map(({ ballots }) => ballots.map((own) => `${own.name} ${own.option}`)),
    ),
  };
}

const ruleFacts = async (document: ReadDocument) => factsOf((await extractPagesWithoutTagger(document)).record);
const statuses = (own: readonly number[]) => own.map((mark, i) => `${members[i]} ${['present', 'excused'][mark]}`);
const options = (own: readonly (number | null)[]) =>
  own.flatMap((mark, i) => (mark === null ? [] : `${members[i]} ${['yes', 'no', 'abstain'][mark]}`));

describe('moving a page break through a table leaves the facts unchanged', () => {
  it('attendance', () =>
    fc.assert(
      fc.property(styles, marks(2), breaks, async (style, own, at) => {
        const rows = markedRows(wordings[style.language].attendance, own);
        const whole = await ruleFacts(tableMinutes('attendance', rows, style));
        expect(whole.people).toEqual(statuses(own));
        expect(await ruleFacts(tableMinutes('attendance', rows, style, at))).toEqual(whole);
      }),
      runs,
    ));

  it('votes, of which one member may cast none', () =>
    fc.assert(
      fc.property(styles, marks(3), fc.nat(12), breaks, async (style, all, silent, at) => {
        const own = all.map((mark, i) => (i === silent ? null : mark));
        const rows = markedRows(wordings[style.language].votes, own);
        const whole = await ruleFacts(tableMinutes('votes', rows, style));
        expect(whole.ballots).toEqual([options(own)]);
        expect(await ruleFacts(tableMinutes('votes', rows, style, at))).toEqual(whole);
      }),
      runs,
    ));

  it('statuses and ballots, with the tagger', () =>
    fc.assert(
      fc.property(styles, marks(2), breaks, async (style, own, at) => {
        const tagged = async (kind: 'attendance' | 'votes') => {
          const rows = markedRows(wordings[style.language][kind], own);
          return factsOf((await extractPages(tableMinutes(kind, rows, style, at))).record);
        };
        expect((await tagged('attendance')).people).toEqual(statuses(own));
        expect((await tagged('votes')).ballots).toEqual([options(own)]);
      }),
      { ...runs, numRuns: runs.numRuns / 5 },
    ));
});

it('keeps marked absences and ballots that the network does not find', async () => {
  const network = await installedNetwork();
  const isBlinded = (i: number) =>
    ['attendee', 'vote'].includes(roles[Math.floor((i % scoresPerToken) / scoresPerRole)] ?? '');
  const blind: Network = {
    async run(window) {
      const scored = await network.run(window);
      return { ...scored, scores: scored.scores.map((score, i) => (isBlinded(i) ? -20 : score)) };
    },
  };
  const own = [0, 1, 0, 0, 1];
  const draftOf = (kind: 'attendance' | 'votes') =>
    extractDraft(tableMinutes(kind, markedRows(wordings.en[kind], own), plainStyle, [3]), blind);
  const excused = (await draftOf('attendance')).attendance.filter(({ status }) => status === 'excused');
  expect(excused.map(({ name }) => name)).toEqual([members[1], members[4]]);
  const ballots = (await draftOf('votes')).items.flatMap(({ votes }) => votes).flatMap((vote) => vote.ballots);
  expect(ballots.map(({ name, option }) => `${name} ${option}`)).toEqual(options(own));
});

describe('a continued table', () => {
  const row = (y: number, name: string, x: number): Placed[] => [
    { text: name, x: 60, y },
    { text: 'X', x, y },
  ];
  const header = (y: number, yes = 220, no = 310): Placed[] =>
    Object.entries({ Member: 60, Aye: yes, Nay: no }).map(([text, x]) => ({ text, x, y, bold: true }));
  const { head, motion } = wordings.en;
  const first = [
    ...column([...head, '', ...motion], 60, 90),
    ...header(190),
    ...row(208, 'Anna Holm', 220),
    ...row(226, 'Bruno Berger', 310),
  ];
  const ballotsOf = async (...pages: Placed[][]) =>
    (await ruleFacts(placedDocument(...pages.map((texts) => ({ texts }))))).ballots;
  const three = ['Anna Holm yes', 'Bruno Berger no', 'Clara Lund yes'];

  it('cites each row on its own page, also on a mirrored one', async () => {
    const rows = markedRows(wordings.en.votes, [0, 1, 0, 0]);
    const { record } = await extractPagesWithoutTagger(tableMinutes('votes', rows, { ...plainStyle, mirror: 28 }, [3]));
    const places = record.items[0]?.votes[0]?.ballots.map(({ evidence: [own] }) => `${own?.page} ${own?.box?.[0]}`);
    expect(places).toEqual(['1 60', '1 60', '2 88', '2 88']);
    expect(record.issues.map(({ code }) => code)).not.toContain('TEXT_LOST');
  });

  it('may be announced as continued on both pages', async () => {
    const second = [{ text: 'Roll call (continued)', x: 60, y: 90 }, ...row(108, 'Clara Lund', 220)];
    expect(await ballotsOf([...first, { text: '(cont.)', x: 400, y: 250 }], second)).toEqual([three]);
  });

  it('may repeat its header with other widths', async () => {
    expect(await ballotsOf(first, [...header(90, 300, 420), ...row(108, 'Clara Lund', 300)])).toEqual([three]);
  });

  it('is not the table of the next vote', async () => {
    const one = [
      ...first,
      ...row(244, 'Clara Lund', 220),
      ...column(['Motion carried.', '', 'Ek moved to adjourn.'], 60, 270),
    ];
    const names = ['Anna Holm', 'Bruno Berger', 'Clara Lund'];
    const other = [...header(90), ...names.flatMap((name, i) => row(108 + 18 * i, name, 310))];
    expect(await ballotsOf(one, [...other, { text: 'Motion failed.', x: 60, y: 170 }])).toEqual([
      three,
      names.map((name) => `${name} no`),
    ]);
  });

  it('keeps its rows apart inside a frame', async () => {
    const level = [178, 194, 250].map((y) => ({ x1: 56, x2: 400, y1: y, y2: y, width: 0.5 }));
    const upright = [56, 400].map((x) => ({ x1: x, x2: x, y1: 178, y2: 250, width: 0.5 }));
    const pages = [{ texts: first, rules: [...level, ...upright] }, { texts: row(90, 'Clara Lund', 220) }];
    expect((await ruleFacts(placedDocument(...pages))).ballots).toEqual([three]);
  });

  it('leaves a heading at the top of the next page in the text', () => {
    const second = [{ text: 'Amendment', x: 60, y: 90, bold: true }, ...header(110), ...row(128, 'Clara Lund', 220)];
    const { text, bodyEnd } = layOut(placedDocument({ texts: first }, { texts: second }));
    expect(text.slice(0, bodyEnd)).toContain('Amendment\nMember\tAye\tNay\nClara Lund');
  });

  it('cites the cells of a row that runs over the page break once each', () => {
    const cells = (y: number, ...texts: string[]): Placed[] =>
      texts.map((text, i) => ({ text, x: 60 + 170 * i, y })).filter(({ text }) => text !== '');
    const rows = [
      ...cells(720, 'Date', 'Department', 'Position'),
      ...cells(738, '02/03/19', 'Library', 'Archivist'),
      ...cells(756, '09/03/19', 'Parks and', 'Head of'),
    ];
    const rest = [...cells(90, '', 'gardens', 'maintenance'), ...cells(108, '16/03/19', 'Harbour', 'Pilot')];
    const layout = layOut(placedDocument({ texts: rows }, { texts: rest }));
    const evidence = pageEvidenceOf(layout, { start: 0, end: layout.bodyEnd }, 'section');
    expect(evidence.map(({ page }) => page)).toEqual([1, 2, 1, 2]);
    const cited = evidence.flatMap(({ start, end }) => layout.text.slice(start, end).split(/\s+/u));
    expect(cited).toEqual(layout.text.trim().split(/\s+/u));
  });
});
