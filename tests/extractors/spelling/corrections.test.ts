import { describe, expect, it } from 'vitest';
import { lexiconFor } from '#extractors/languages/languages.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { matchesOnPages } from '#extractors/privacy/masks/page-matches.ts';
import { keepsClosureWords } from '#extractors/spelling/closure-words.ts';
import { withSpellingChecked } from '#extractors/spelling/spelling.ts';
import { withDoubleL } from '#extractors/spelling/titles.ts';
import { documentOf } from '../typeset.ts';
import { checked, clogged, layers, linesOf, minutes, scans } from './pages.ts';

/** How the last lines read on a page that starts with `lead`. */
const readAfter = (lead: readonly string[], ...lines: string[]): string[] =>
  linesOf(checked(scans([...lead, ...lines]))[0]).slice(lead.length);

describe.each(Object.entries(minutes))('a clogged e in %s', (_code, lines) => {
  it.each([
    ['our OCR', scans],
    ['a text layer', layers],
  ])('is corrected in %s', (_source, read) =>
    expect(linesOf(checked(read(clogged(lines)))[0])).toEqual([...lines, ...lines]),
  );

  it('leaves clean pages as they are', () => {
    const pages = [...scans(lines), ...layers(lines)];
    expect(checked(pages)).toEqual(pages);
  });
});

describe('the marks of a list', () => {
  it.each([
    [
      ['1. Opening', 'I-A. Roll call'],
      ['1. Opening', '1-A. Roll call'],
    ],
    [
      ['l.1 Roll call', '1.2 Agenda'],
      ['1.1 Roll call', '1.2 Agenda'],
    ],
    [
      ['% For: 10', '% Against: 20'],
      ['• For: 10', '• Against: 20'],
    ],
  ])('%j are corrected', (read, printed) => expect(readAfter(minutes.en, ...read)).toEqual(printed));

  it.each([
    [['I. Opening', 'I-A. Roll call', '1. Apologies']],
    [['I-A. Roll call', '1. Apologies', 'II-A. Accounts']],
    [['I-A. Roll call']],
    [['The rate rose by 2', '% The board agreed']],
  ])('%j stay', (read) => expect(readAfter(minutes.en, ...read)).toEqual(read));
});

describe('on a worn page', () => {
  it.each([
    ['en', 'tho Colloge in Soptombor', 'the College in September'],
    ['en', 'the nowly-eloctod Vice-Prosident', 'the newly-elected Vice-President'],
    ['en', 'GENERAL now not to do so', 'GENERAL now not to do so'],
    ['en', 'a ton of coal, no less', 'a ton of coal, no less'],
    ['da', 'Kloakudvalgots forslag blov vodtaget', 'Kloakudvalgets forslag blev vedtaget'],
    ['da', 'Sogneraadet stemte mod og gaar paa Gaarden', 'Sogneraadet stemte mod og gaar paa Gaarden'],
    ['de', 'dio Friedhofsmauor wurdo ernouert', 'die Friedhofsmauer wurde erneuert'],
    ['de', 'daß der Gemeinderath die Thür schloß', 'daß der Gemeinderath die Thür schloß'],
  ] as const)('%s: "%s" is "%s"', (code, read, printed) =>
    expect(readAfter(clogged(minutes[code]), read)).toEqual([printed]),
  );

  it('numbers, call signs and addresses stay', () => {
    const line = 'tho1 1o5 19o4 K1OTO WoRE $1o.5o mombers@example.org THO';
    expect(readAfter(clogged(minutes.en), line)).toEqual([line]);
  });

  it('a confusion that the document does not show stays', () =>
    expect(readAfter(clogged(minutes.en), 'the cornmittee')).toEqual(['the cornmittee']));

  it('a listed word stays if nothing in the document speaks for another', () =>
    expect(readAfter(clogged(minutes.en), 'a bon mot')).toEqual(['a bon mot']));

  it('a hyphenated word is corrected as one', () =>
    expect(readAfter(clogged(minutes.en), 'it was sug-', 'gostod')).toEqual(['it was sug-', 'gested']));

  it("a name takes the document's own spelling, and another person's name stays", () => {
    const names = ['Ida Verrick and Tom Hansen spoke', 'to Ida Verrick and Tom Hansen'];
    const read = 'with Ida Vorrick and Ann Hanson and Mr. Bolsover';
    expect(readAfter([...clogged(minutes.en), ...names], read)).toEqual([read.replace('Vorrick', 'Verrick')]);
  });

  it.each([
    ['Hansen', 'Hanson'],
    ['Verrick', 'Vorrick'],
  ])('%s does not replace the name %s of another person, even at the start of a sentence', (common, other) => {
    const lines = [`Tom ${common} and Ann ${other} attended.`, `${common} moved that it be paid.`, `${common} agreed.`];
    const last = `${other} moved that it be sold.`;
    expect(readAfter(clogged(minutes.en), ...lines, last)).toEqual([...lines, last]);
  });

  it('a corrected word keeps its box and its reading, and is less sure', () => {
    const pages = scans([...clogged(minutes.en), 'prosident']);
    const read = pages[0]?.words.at(-1);
    expect(checked(pages)[0]?.words.at(-1)).toEqual({
      ...read,
      text: 'president',
      readAs: 'prosident',
      confidence: 0.8,
    });
  });

  it('a mask still finds a name as it was read', () => {
    const lines = [...clogged(minutes.en), 'Edna Verrell and Edna Verrell', 'thanked Edna Vorroll today.'];
    const layout = layOut({ ...documentOf(lines), pages: checked(scans(lines)) });
    const hidden = matchesOnPages(layout, 'Edna Vorroll', 'en').filter(({ isHidden }) => isHidden);
    const places = hidden.map(({ start, end }) => layout.text.slice(start - 8, end + 6));
    expect(new Set(places)).toEqual(new Set(['thanked Edna Verrell today']));
  });
});

describe('corrections are not made', () => {
  it('for a single error', () => expect(readAfter(minutes.en, 'the prosident')).toEqual(['the prosident']));

  it('on the pages of another typewriter', () => {
    const pages = scans(clogged(minutes.en), ...Array(5).fill(minutes.en), [...minutes.en, 'the prosident']);
    expect(linesOf(checked(pages).at(-1)).at(-1)).toBe('the prosident');
  });

  it('in typed text or a transcription, for which no word list is loaded', () => {
    const lines = [...clogged(minutes.en), 'Clir Holm'];
    const transcription = { name: 'a.xml', sha256: '', format: 'alto', producer: null } as const;
    const machineTranscription = { model: 'a model', placed: true };
    const pages = [
      ...documentOf(lines).pages,
      ...layers(lines).flatMap((page) =>
        [{ transcription }, { machineTranscription }, { hasTypedCopy: true as const }].map((by) => ({
          ...page,
          ...by,
        })),
      ),
    ];
    expect(withSpellingChecked(pages, () => expect.unreachable())).toEqual(pages);
  });

  it.each([
    ['en', 'confidential', 'confidentiol', false],
    ['en', 'confidontial', 'confidential', true],
    ['da', 'fortroligt,', 'fortroligt.', true],
    ['da', 'lukkede', 'lukked.', false],
  ] as const)('if they lose a word of a closure (%s: %s to %s)', (code, read, corrected, isKept) =>
    expect(keepsClosureWords(read, corrected, lexiconFor(code))).toBe(isKept),
  );
});

describe('a heavy full stop', () => {
  const present = {
    en: [
      ...minutes.en,
      'Mr. A. Quill',
      'Mre Be Tarrant',
      'Mr, Ce Ferris',
      'Mre Do Ee Nandy',
      'Mr. F, Lind',
      'Mrs. Oakes',
    ],
    da: [...minutes.da, 'Hr. A. Holm', 'Hre Pe Lund', 'Hr, Ke Friis', 'Hre Ne Ce Krog', 'Hr. F, Lind'],
    de: [...minutes.de, 'Dr. A. Brandt', 'Dre Ke Vogel', 'Dr, Ge Sommer', 'Dre He We Roth', 'Dr. F, Lind'],
  };

  it.each([
    ['en', 'Mre Je Oo Verrick', 'Mr. J. O. Verrick'],
    ['en', 'lire We Verrick and Ur, Te 0. Holm', 'Mr. W. Verrick and Mr. T. O. Holm'],
    ['en', 'Mrs Quill and Mrs Oakes and Mrse Holm', 'Mr. Quill and Mrs Oakes and Mrs. Holm'],
    ['en', 'Mre, Oakes and Mre, Quill', 'Mrs. Oakes and Mr. Quill'],
    ['en', 'read the reporte It was late, The end', 'read the report. It was late. The end'],
    ['da', 'Hre Je Pe Madsen og Jens Ke Holm', 'Hr. J. P. Madsen og Jens K. Holm'],
    ['de', 'Profe Ee Winter und Dre Lange', 'Prof. E. Winter und Dr. Lange'],
  ] as const)('%s: "%s" is "%s"', (code, read, printed) => expect(readAfter(present[code], read)).toEqual([printed]));

  it.each([
    ['en', 'Mr. De Witt and Mr. Jo Holm said He Would'],
    ['en', 'by Ann Holm, Mr. Quill and Plan B, Harbour Road'],
    ['en', 'be it resolved, That the sum of 1,200, The'],
    ['en', 'the fire Department, Bro. Holm and the Mayor Pro Tem'],
    ['en', 'No No Quill and Mr. Holm No Mrs. Oakes'],
    ['da', 'Ja Ja Holm, og man valgte Hr. Lund'],
    ['da', 'Hr. Bo Holm og Per Lund, Kr. Friis'],
  ] as const)('%s: "%s" stays', (code, line) => expect(readAfter(present[code], line)).toEqual([line]));

  it('is not needed for broken titles, if they recur', () => {
    const lead = [...minutes.en, 'Mr. Quill, Mr. Lind and Mr. Holm'];
    const read = 'Ir. Nandy, ¥r. Oakes, Vr. J. 0. Ferris and My. Quill';
    expect(readAfter(lead, read)).toEqual(['Mr. Nandy, Mr. Oakes, Mr. J. O. Ferris and Mr. Quill']);
    expect(readAfter(lead, 'Ir. Nandy')).toEqual(['Ir. Nandy']);
  });

  it('is not assumed where the other stops are read well', () => {
    const line = 'Mr. A. Quill, Mr. B. Lind, Mrs Quill and Mr. Je Holm';
    expect(readAfter(minutes.en, line)).toEqual([line]);
  });
});

describe('a double l in a title', () => {
  it.each([
    ['Clir', 'Cllr'],
    ['ClIr.', 'Cllr.'],
    ['C1lrs:', 'Cllrs:'],
    ['Cllir', 'Cllr'],
    ['MIle', 'Mlle'],
  ])('%s is %s', (text, expected) => expect(withDoubleL(text)).toBe(expected));

  it.each(['Cllr', 'Mile', 'Mille', 'Clive', 'Cliff', 'Clip', 'Bills', 'XIIIe'])('%s stays', (text) =>
    expect(withDoubleL(text)).toBe(text),
  );

  it('is corrected in OCR and in the layer of a scan', () =>
    expect(checked([...scans(['Clir Holm']), ...layers(['Clir Holm'])]).flatMap(linesOf)).toEqual([
      'Cllr Holm',
      'Cllr Holm',
    ]));
});

describe('the split words of a text layer', () => {
  const joined = (code: keyof typeof minutes, line: string): string | undefined =>
    linesOf(checked(layers([...minutes[code], line]))[0]).at(-1);

  it.each([
    ['en', 'NEW BUSINE SS: the trea surer', 'NEW BUSINESS: the treasurer'],
    ['da', 'Næste mø de i besty rel sen', 'Næste møde i bestyrelsen'],
    ['de', 'Der Vorsit zende und die Angele genheit', 'Der Vorsitzende und die Angelegenheit'],
  ] as const)('are joined (%s: %s)', (code, read, printed) => expect(joined(code, read)).toBe(printed));

  it.each([
    ['en', 'went in to the club house, with W and Jo Hansen, 12 34'],
    ['da', 'over for skole leder Ander Sen'],
  ] as const)('are not two words that are meant (%s: %s)', (code, line) => expect(joined(code, line)).toBe(line));

  it('get one box around their pieces', () =>
    expect(checked(layers([...minutes.en, 'BUSINE SS']))[0]?.words.at(-1)).toMatchObject({
      box: [50, 124, 54, 10],
      readAs: 'BUSINE SS',
    }));
});
