// Counts the automatic numbers of a Word document.
import { childrenOf, type Element, findAll } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { listNumber } from '../numbering.ts';
import { at, byId, isOn, setting, valueAt } from './elements.ts';
import { withMarks } from './forms.ts';

const numberForms = new Map(
  Object.entries({ decimalZero: '01', lowerLetter: 'a', upperLetter: 'A', lowerRoman: 'i', upperRoman: 'I' }),
);

const boxOf = (format: Element | undefined): string | undefined =>
  /[☐☑☒]/.exec(withMarks(valueAt(format, 'lvlText') ?? '', at(format, 'rPr', 'rFonts')?.attributes.ascii ?? ''))?.[0];

/** Call the result for each paragraph in order. Lists that share a definition count on, unless one restarts. */
export function numberer(part: Element | undefined): (chain: readonly Element[]) => { label?: string; level?: number } {
  const [lists, definitions] = [byId(part, 'num', 'numId'), byId(part, 'abstractNum', 'abstractNumId')];
  const linked = new Map([...definitions.values()].map((each) => [valueAt(each, 'styleLink') ?? '', each]));
  const counters = new Map<Element, (number | undefined)[]>();
  const restarted = new Set<Element>();
  // Without a ticked one, a box is only a bullet.
  const hasTicks = findAll(part, 'lvl').some((format) => /[☑☒]/.test(boxOf(format) ?? ''));
  return (chain) => {
    const list = lists.get(setting(chain, 'pPr', 'numPr', 'numId')?.attributes.val);
    const named = definitions.get(valueAt(list, 'abstractNumId'));
    const definition = linked.get(valueAt(named, 'numStyleLink') ?? '?') ?? named;
    const depth = Number(setting(chain, 'pPr', 'numPr', 'ilvl')?.attributes.val ?? 0);
    if (!list || !definition || !(depth >= 0 && depth < 9)) return {};
    const levelIn = (parent: Element, level: number): Element | undefined =>
      childrenOf(parent).find(({ attributes }) => attributes.ilvl === String(level));
    const formatOf = (level: number): Element | undefined =>
      at(levelIn(list, level), 'lvl') ?? levelIn(definition, level);
    const startOf = (level: number): number => Number(valueAt(formatOf(level), 'start') ?? 1);
    // `lvlRestart` is the deepest level that restarts another, from 1.
    const countsOn = (level: number): boolean =>
      level <= depth || depth >= Number(valueAt(formatOf(level), 'lvlRestart') ?? level);
    const counts = counters.get(definition)?.map((count, level) => (countsOn(level) ? count : undefined)) ?? [];
    const restart = at(levelIn(list, depth), 'startOverride');
    const next = (counts[depth] ?? startOf(depth) - 1) + 1;
    counts[depth] = restart && !restarted.has(restart) ? Number(restart.attributes.val) : next;
    if (restart) restarted.add(restart);
    counters.set(definition, counts);
    const numberAt = (level: number): string => {
      const format = valueAt(formatOf(level), 'numFmt') ?? '';
      const form = isOn([formatOf(depth)], 'isLgl') && format !== 'decimalZero' ? '1' : numberForms.get(format);
      return format === 'none' ? '' : listNumber(counts[level] ?? startOf(level), form);
    };
    const bullet = (hasTicks && boxOf(formatOf(depth))) || '•';
    const pattern =
      valueAt(formatOf(depth), 'numFmt') === 'bullet' ? bullet : (valueAt(formatOf(depth), 'lvlText') ?? '');
    return { label: pattern.slice(0, 40).replace(/%([1-9])/g, (_, own) => numberAt(own - 1)), level: depth + 1 };
  };
}
