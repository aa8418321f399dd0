// Resolves the styles and the automatic numbers of a Word document.
import { childrenOf, type Element, findAll } from '../../../transcriptions/sandboxed/markup.ts';
import { listNumber } from './numbering.ts';

/** Styles are based on one another, and may form a circle. */
const maxStyleDepth = 20;
const numberForms = new Map(
  Object.entries({ decimalZero: '01', lowerLetter: 'a', upperLetter: 'A', lowerRoman: 'i', upperRoman: 'I' }),
);

/** The first element at a path of names. */
export const at = (parent: Element | undefined, ...path: string[]): Element | undefined =>
  path.reduce((outer, name) => childrenOf(outer, name)[0], parent);

export const valueAt = (parent: Element | undefined, ...path: string[]): string | undefined =>
  at(parent, ...path)?.attributes.val;

const byId = (root: Element | undefined, name: string, id: string): Map<string | undefined, Element> =>
  new Map(findAll(root, name).flatMap((each) => (id in each.attributes ? [[each.attributes[id], each] as const] : [])));

/** Gives a paragraph or a run, and then its styles, in falling precedence. */
export function styleChains(part: Element | undefined): (element: Element) => Element[] {
  const styles = byId(part, 'style', 'styleId');
  return (element) => {
    const chain = [element];
    let style = styles.get(valueAt(element, 'pPr', 'pStyle') ?? valueAt(element, 'rPr', 'rStyle'));
    for (; style && chain.length < maxStyleDepth; style = styles.get(valueAt(style, 'basedOn'))) chain.push(style);
    return chain;
  };
}

export function setting(chain: readonly Element[], ...path: string[]): Element | undefined {
  return chain.map((element) => at(element, ...path)).find((found) => found !== undefined);
}

export function isOn(chain: readonly Element[], ...path: string[]): boolean | undefined {
  const found = setting(chain, ...path);
  return found && !/^(?:0|false|off)$/.test(found.attributes.val ?? '');
}

/** Call the result for each paragraph in order. Lists that share a definition count on, unless one restarts. */
export function numberer(part: Element | undefined): (chain: readonly Element[]) => { label?: string; level?: number } {
  const [lists, definitions] = [byId(part, 'num', 'numId'), byId(part, 'abstractNum', 'abstractNumId')];
  const linked = new Map([...definitions.values()].map((each) => [valueAt(each, 'styleLink') ?? '', each]));
  const counters = new Map<Element, number[]>();
  const restarted = new Set<Element>();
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
    const counts = counters.get(definition)?.slice(0, depth + 1) ?? [];
    const restart = at(levelIn(list, depth), 'startOverride');
    const next = (counts[depth] ?? startOf(depth) - 1) + 1;
    counts[depth] = restart && !restarted.has(restart) ? Number(restart.attributes.val) : next;
    if (restart) restarted.add(restart);
    counters.set(definition, counts);
    const numberAt = (level: number): string => {
      const format = valueAt(formatOf(level), 'numFmt') ?? '';
      return format === 'none' ? '' : listNumber(counts[level] ?? startOf(level), numberForms.get(format));
    };
    const pattern = valueAt(formatOf(depth), 'numFmt') === 'bullet' ? '•' : (valueAt(formatOf(depth), 'lvlText') ?? '');
    return { label: pattern.slice(0, 40).replace(/%([1-9])/g, (_, own) => numberAt(own - 1)), level: depth + 1 };
  };
}
