import { describe, expect, it } from 'vitest';
import { actionsOf } from '../../../extractors/parse/items/actions.ts';
import { decisionsOf } from '../../../extractors/sources/rules/decisions/decisions.ts';
import { sliceOf } from '../../../extractors/text/span.ts';
import { danishText, englishText, segmentedText } from '../segmented-text.ts';

const nobody = { personId: () => null, attendanceStatements: [], meetingDate: null, bodies: [] };

/** Cells of a row at fixed places. */
const row = (number: string, subject: string, minuted: string, who: string) =>
  `${number.padEnd(6)}${subject.padEnd(26)}${minuted.padEnd(44)}${who}`.trimEnd();

describe('a table of items', () => {
  it('keeps the column of who is to act out of the decision, and reads what was said for what was decided', () => {
    const head = `!${row('Pkt.', 'Emne', 'Referat/beslutning', 'Ansvarlig')}`;
    const segmented = segmentedText([
      ...danishText,
      '',
      head,
      row('1', 'Godkendelse af referat', 'Godkendt.', 'Bo'),
      '',
      row('2', 'Vaskeriet', 'Maskinen er gammel og larmer.', 'Ida'),
      row('', '', 'Det blev besluttet at købe en ny.', ''),
      '',
      row('3', 'Eventuelt', 'Julefrokost i december.', 'Ib'),
    ]);
    const decided = segmented.items.map((item) =>
      decisionsOf(item, segmented, nobody).decisions.map(({ text }) => text),
    );
    expect(decided).toEqual([['Godkendt.'], ['Det blev besluttet at købe en ny.'], []]);
  });

  it('has decisions in the column of minutes and decisions where another tells the matter', () => {
    const line = (...cells: readonly string[]) =>
      cells
        .map((cell, i) => cell.padEnd(i === 0 ? 6 : 32))
        .join('')
        .trimEnd();
    const segmented = segmentedText([
      ...danishText,
      '',
      `!${line('Pkt.', 'Emne', 'Sagsfremstilling', 'Referat / beslutning')}`,
      line('1', 'Bænke', 'Der mangler to ved søen.', 'Vi prøver med en af træ.'),
      '',
      line('2', 'Hegnet', 'Det er faldet.', 'Bo ringer til tømreren.'),
      '',
      line('3', 'Eventuelt', 'Ingenting.', ''),
    ]);
    const decided = segmented.items.map((item) =>
      decisionsOf(item, segmented, nobody).decisions.map(({ text }) => text),
    );
    expect(decided).toEqual([['Vi prøver med en af træ.'], ['Bo ringer til tømreren.'], []]);
  });

  it('tells in a column of purposes what an item is for, not what was decided', () => {
    const line = (subject: string, purpose: string, minuted: string) =>
      `${subject.padEnd(26)}${purpose.padEnd(24)}${minuted}`.trimEnd();
    const segmented = segmentedText([
      ...danishText,
      '',
      `!${line('Emne', 'Formål', 'Referat')}`,
      line('1. Lejrskole', 'Beslutning', 'Der blev talt om prisen.'),
      line('', 'Må der tages betaling?', 'Beslutning: Udsat til næste møde.'),
      '',
      line('2. Skolefesten', 'Drøftelse', 'Der mangler hjælpere.'),
      '',
      line('3. Økonomi', 'Orientering', 'Der er penge nok.'),
    ]);
    const decided = segmented.items.map((item) =>
      decisionsOf(item, segmented, nobody).decisions.map(({ text }) => text),
    );
    expect(decided).toEqual([['Udsat til næste møde.'], [], []]);
  });

  it('takes the heading of an item for no head of columns, though its title is a label elsewhere', () => {
    const pair = (label: string, text: string) => `${label.padEnd(24)}${text}`;
    const segmented = segmentedText([
      ...danishText,
      ...['', `!${pair('Sag nr. 1', 'Meddelelser')}`, pair('Beslutning:', 'Til efterretning.'), ''],
      ...[`!${pair('Sag nr. 2', 'Havnen')}`, pair('Bilag:', 'Kort over havnen'), pair('Beslutning:', 'Godkendt.')],
    ]);
    const roles = segmented.items
      .at(-1)
      ?.sections.map(({ role, body }) => [role, sliceOf(segmented.layout.text, body)]);
    expect(roles).toEqual([
      ['attachments', 'Kort over havnen'],
      ['decision', 'Godkendt.'],
    ]);
  });

  it('takes "Action" beside "Owner" for tasks, not for what was decided', () => {
    const line = (ref: string, action: string, owner: string) => `${ref.padEnd(8)}${action.padEnd(40)}${owner}`;
    const segmented = segmentedText([
      ...englishText,
      ...['', '!1. Minutes', 'They were read.', '', '!2. Any other business', 'There was none.', ''],
      `!${line('Ref', 'Action', 'Owner')}`,
      line('1.1', 'Mend the fence by the mill', 'Holm'),
      line('1.2', 'Instruct solicitors on the lease', 'Ek'),
    ]);
    const last = segmented.items.at(-1);
    if (!last) throw new Error('no items');
    expect(decisionsOf(last, segmented, nobody).decisions).toEqual([]);
    expect(actionsOf(last, segmented, null).map(({ text, responsible }) => [text, responsible])).toEqual([
      ['Mend the fence by the mill', 'Holm'],
      ['Instruct solicitors on the lease', 'Ek'],
    ]);
  });

  it.each(['Clerk', 'PM', 'All members'])(
    'takes initials below "Action" for those who are to act, also beside an office: %s',
    (third) => {
      const line = (said: string, who: string) => `${said.padEnd(70)}${who}`.trimEnd();
      const segmented = segmentedText([
        ...['Minutes of the Board of the harbour', ''],
        `!${line('Item', 'Action')}`,
        ...['', '!1. The fence', line('The chair said that the gate was open and asked that it be shut.', 'BE')],
        ...['The Board approved the new fence by the mill.', ''],
        ...['!2. The boat', line('It was told that the boat had not been seen since the summer.', 'IH')],
        ...['The Board approved the search for it.', '', '!3. Any other business', line('There was none.', third), ''],
      ]);
      const decided = segmented.items.map((item) =>
        decisionsOf(item, segmented, nobody).decisions.map(({ text }) => text),
      );
      expect(decided).toEqual([
        ['The Board approved the new fence by the mill.'],
        ['The Board approved the search for it.'],
        [],
      ]);
    },
  );

  it('has no section below a head over nothing but amounts', () => {
    const line = (account: string, first: string, second: string) =>
      `${account.padEnd(24)}${first.padEnd(16)}${second}`;
    const segmented = segmentedText([
      ...danishText,
      ...['', '!1. Referat', 'Det blev læst.', '', '!2. Budget', 'Formanden gennemgik tallene.', ''],
      `!${line('Konto', 'Regnskab', 'Indstilling')}`,
      line('Skoler', '61 400', '62 600'),
      line('Veje', '12 100', '12 300'),
    ]);
    const last = segmented.items.at(-1);
    if (!last) throw new Error('no items');
    expect(last.sections.map(({ role }) => role)).toEqual(['other']);
  });

  it('reads rows that each begin with a label, whatever label stands in the title row', () => {
    const line = (label: string, text: string) => `${label.padEnd(20)}${text}`;
    const segmented = segmentedText([
      ...danishText,
      ...['', `!${line('Sag nr. 1', 'Meddelelser')}`, line('Sag fra:', 'Formanden')],
      ...[line('Beslutning:', 'Til efterretning.'), ''],
      ...['', `!${line('Sag nr. 2', 'Ny port ved havnen')}`, line('Indstilling:', 'At porten males.')],
      ...[line('Beslutning:', 'Porten males i maj.'), ''],
    ]);
    const decided = segmented.items.map((item) =>
      decisionsOf(item, segmented, nobody).decisions.map(({ text }) => text),
    );
    expect(decided).toEqual([['Til efterretning.'], ['Porten males i maj.']]);
  });
});
