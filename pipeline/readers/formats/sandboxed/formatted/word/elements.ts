// Looks up the elements and properties of WordprocessingML.
import { type Element, findAll } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';

/** Elements that hold properties, in falling precedence. */
export type Chain = readonly (Element | undefined)[];

/** The first element at a path of names. */
export const at = (parent: Element | undefined, ...path: string[]): Element | undefined =>
  path.reduce(
    (outer, name) =>
      outer?.children.find((child): child is Element => typeof child !== 'string' && child.name === name),
    parent,
  );

export const valueAt = (parent: Element | undefined, ...path: string[]): string | undefined =>
  at(parent, ...path)?.attributes.val;

export const byId = (root: Element | undefined, name: string, id: string): Map<string | undefined, Element> =>
  new Map(findAll(root, name).flatMap((each) => (id in each.attributes ? [[each.attributes[id], each] as const] : [])));

export function setting(chain: Chain, ...path: string[]): Element | undefined {
  return at(
    chain.find((element) => at(element, ...path)),
    ...path,
  );
}

export const isTrue = (value: string | undefined): boolean => value !== undefined && !/^(?:0|f|false|off)$/.test(value);

export function isOn(chain: Chain, ...path: string[]): boolean | undefined {
  const found = setting(chain, ...path);
  return found && isTrue(found.attributes.val ?? 'true');
}

const units: Readonly<Record<string, number>> = {
  pt: 1,
  in: 72,
  cm: 72 / 2.54,
  mm: 72 / 25.4,
  pc: 12,
  pi: 12,
  px: 0.75,
};

/** A length with a unit, or a number of which `perPoint` make a point. NaN if it is missing. */
export function points(length: string | undefined, perPoint: number): number {
  return Number.parseFloat(length ?? '') * (units[length?.slice(-2) ?? ''] ?? 1 / perPoint);
}
