// Works out the styles, shading and visibility of each cell of a Word table.
import { childrenOf, type Element, findAll } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { shadingOf, type Theme } from './colours.ts';
import { at, type Chain, isOn, isTrue, setting, valueAt } from './elements.ts';
import { isCollapsed, type Styles, type Surroundings } from './styles.ts';

/** The bits of `tblLook`, which newer files also write as attributes. */
const lookBits = {
  firstRow: 0x20,
  lastRow: 0x40,
  firstColumn: 0x80,
  lastColumn: 0x100,
  noHBand: 0x200,
  noVBand: 0x400,
};

type Place = readonly [index: number, count: number];

export function* cellsOf(
  table: Element,
  around: Surroundings,
  styles: Styles,
  theme: Theme,
): Iterable<[Element, Surroundings]> {
  const own = styles.chain(valueAt(table, 'tblPr', 'tblStyle'), 'table');
  const conditional = Map.groupBy(
    own.flatMap((style) => childrenOf(style, 'tblStylePr')),
    ({ attributes }) => attributes.type,
  );
  const properties = [table, ...own].map((each) => at(each, 'tblPr'));
  const rows = findAll(table, 'tr');
  for (const [y, row] of rows.entries()) {
    const cells = findAll(row, 'tc');
    const { hRule, val } = at(row, 'trPr', 'trHeight')?.attributes ?? {};
    const ground = setting([at(row, 'tblPrEx'), ...properties], 'shd');
    const isHidden = isOn([row], 'trPr', 'hidden') || isCollapsed(hRule, val);
    for (const [x, cell] of cells.entries()) {
      const chain = [
        ...conditionsOf(properties, [y, rows.length], [x, cells.length]).flatMap((type) => conditional.get(type) ?? []),
        ...own,
      ];
      const background =
        shadingOf(setting([cell, ...chain], 'tcPr', 'shd'), theme) ?? shadingOf(ground, theme) ?? around.background;
      const isMerged = y > 0 && at(cell, 'tcPr', 'vMerge') && valueAt(cell, 'tcPr', 'vMerge') !== 'restart';
      const hidden = isHidden || isMerged || at(cell, 'tcPr', 'cellDel') ? 'invisible' : around.hidden;
      yield [cell, { ...around, table: chain, background, hidden }];
    }
  }
}

/** The kinds of conditional formatting that apply to a cell, in falling precedence. */
function conditionsOf(properties: Chain, [y, rows]: Place, [x, columns]: Place): string[] {
  const look = setting(properties, 'tblLook')?.attributes ?? { val: '04A0' };
  const has = (name: keyof typeof lookBits): boolean =>
    name in look ? isTrue(look[name]) : (Number.parseInt(look.val ?? '', 16) & lookBits[name]) !== 0;
  const band = (index: number, size: string): number =>
    1 + (Math.floor(index / (Number(setting(properties, size)?.attributes.val) || 1)) % 2);
  const [top, bottom] = [has('firstRow') && y === 0, has('lastRow') && y === rows - 1];
  const [left, right] = [has('firstColumn') && x === 0, has('lastColumn') && x === columns - 1];
  return [
    (top || bottom) && (left || right) && `${top ? 'n' : 's'}${left ? 'w' : 'e'}Cell`,
    top && 'firstRow',
    bottom && 'lastRow',
    left && 'firstCol',
    right && 'lastCol',
    !(has('noHBand') || top || bottom) && `band${band(y - Number(has('firstRow')), 'tblStyleRowBandSize')}Horz`,
    !(has('noVBand') || left || right) && `band${band(x - Number(has('firstColumn')), 'tblStyleColBandSize')}Vert`,
    'wholeTable',
  ].filter((type) => type !== false);
}
