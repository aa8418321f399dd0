import { describe, expect, it } from 'vitest';
import type { Code } from '../decided.ts';
import { decisionIn } from './marked.ts';

describe('sums in old minutes', () => {
  const grant = '«Til Læseforeningen bevilgedes for 1912-13 140 Kr.»\n';

  it.each<[Code, string, string]>([
    ['da', grant, '140 DKK expenditure'],
    ['da', `${grant}«" Sygeplejen " " 35 Kr.»`, '35 DKK expenditure'],
    ['da', `${grant}«" Sygeplejen " " 35»`, '35 DKK expenditure'],
    ['da', `${grant}«Hallen kaldes "Fremtiden" efter 35»`, ''],
    ['da', 'Smeden vil have 85 Kr. for Porten.\n«Bevilgedes.»', '85 DKK expenditure'],
    ['da', '«Pedellens Løn forhøjedes til 900 Kr.»', '900 DKK expenditure'],
    ['da', '«Der bevilgedes 3 Kr. pr. Dag.»', '3 DKK other'],
    ['da', '«Der bevilgedes 20 Rdl. til Broen.»', '20 null expenditure'],
    ['de', '«Dem Verein werden 40 fl. bewilligt.»', '40 null expenditure'],
  ])('%s: %j', async (code, text, expected) => {
    const { amounts } = await decisionIn(code, text);
    expect(amounts.map(({ value, currency, kind }) => `${value} ${currency} ${kind}`).join(', ')).toBe(expected);
  });
});
