import { describe, expect, it } from 'vitest';
import { lexicons } from '#extractors/languages/languages.ts';
import { numberMark } from '#extractors/layout/number-marks.ts';
import { fold } from '#extractors/text/folding.ts';

const danish = lexicons.find(({ language }) => language.code === 'da');

const marks: [string, string | null, number[]][] = [
  ['1. Valg af dirigent', '1', [1]],
  ['Punkt 3: Regnskab', '3', [3]],
  ['Sag nr. 74 Lokalplan', '74', [74]],
  ['§42 Budget', '42', [42]],
  ['12) Eventuelt', '12', [12]],
  ['4,', '4', [4]],
  ['4, 5 og 6 blev godkendt', null, []],
  ['a) Drift', 'a', [1]],
  ['(b) Anlæg', 'b', [2]],
  ['IV. Valg', 'iv', [4]],
  ['7.A. Havnen', '7.a', [7, 1]],
  ['4-B Skolen', '4-b', [4, 2]],
  ['10.1.2 Veje', '10.1.2', [10, 1, 2]],
  ['24/017 Apologies', '24/017', [17]],
  ['129/2013 Budget', '129/2013', [129]],
  ['DL-056-07-13 - Havnen', 'dl-056-07-13', [56]],
  ['D2018-66 Havnen', null, []],
  ['D2018-66: Havnen', 'd2018-66', [66]],
  ['DEL-2023-12 - Havnen', 'del-2023-12', [12]],
  ['D2025-027- Havnen', 'd2025-027', [27]],
  ['E.2 Havnen', 'e.2', [5, 2]],
  ['5(b) Havnen', '5(b)', [5, 2]],
  ['089 Budget', '089', [89]],
  ['058-2016', '058-2016', [58]],
  ['1.- Lectura', '1', [1]],
  ['2º.- Ruegos', '2', [2]],
  ['3/ Finances', '3', [3]],
  ['39 § Budget', '39', [39]],
  ['2.500 kr. blev bevilget', null, []],
  ['12. maj 2022', '12', [12]],
  ['$ 4. Val', '4', [4]],
  ['£ 7. Val', '7', [7]],
  ['8 7. Val', '7', [7]],
  ['8 7 Val', null, []],
  ['03/25/19 AMP', null, []],
  ['0.00 Konto', null, []],
  ['i stedet mødte Holm', null, []],
  ['Budget 2022', null, []],
  ['3 2024_GR_00023 – Havnen', '3', [3]],
  ['3 2024 – Havnen', null, []],
  ['20-0113', '20-0113', [113]],
  ['20-0113 kr.', null, []],
  ['7-A 2031-7700', '7-a', [7, 1]],
  ['4-A 2031-6079: Havnen', '4-a', [4, 1]],
  ['4 2031-6079 Havnen', null, []],
  ['ad 3.) Havnen', '3', [3]],
];

const initialled: [string, string | null][] = [
  ['KR sag 23/2031 Budget', '23/2031'],
  ['KSag 23/31 Budget', '23/31'],
  ['Ksag 23/31 Budget', '23/31'],
  ['O-sag 3 Budget', '3'],
  ['KB § 45 Budget', '45'],
  ['Punkt to: Budget', 'to'],
  ['Punkt to i planen', null],
  ['KB § 45', '45'],
  ['CA-1 Vejsalt', 'ca-1'],
  ['ca-1 time', null],
  ['PL45. Afbud', 'pl45'],
  ['I sag 23 Budget', null],
  ['Se punkt 3 ovenfor', null],
  ['Punkt i planen', null],
  ['Punkt I Planen', 'i'],
];

describe('number marks', () => {
  it.each(initialled)('reads %j as printed as %j', (text, number) => {
    if (!danish) throw new Error('no Danish');
    expect(numberMark(fold(text), danish, text)?.text ?? null).toBe(number);
  });

  it.each(marks)('reads %j as %j', (text, number, value) => {
    if (!danish) throw new Error('no Danish');
    const mark = numberMark(fold(text), danish);
    expect(mark?.text ?? null).toBe(number);
    expect(mark?.value ?? []).toEqual(value);
  });
});
