// What all slices of a file have in common: the geometry of its pages, its cover and its indexes.
import type { PageModel, ReadDocument } from '../../schemas/pages.ts';
import { originsOf } from '../layout/geometry/logical-pages.ts';
import { layOut } from '../layout/lay-out.ts';
import type { Layout, PageOrigin, PageStamp } from '../layout/model.ts';
import { backMatterStart, frontMatterEnd, isCover } from './front-matter.ts';
import { startOfFile } from './position.ts';
import { rowTextOf, type TextRow } from './rows.ts';
import { stampReader } from './shared-pages.ts';
import { splitThresholds as t } from './thresholds.ts';

export interface Volume {
  readonly byPage: ReadonlyMap<number, readonly PageOrigin[]>;
  readonly indexPages: readonly PageOrigin[];
  readonly cover: readonly string[];
  readonly stampsOn: (page: number) => PageStamp[];
}

export function volumeOf({ info, pages }: ReadDocument): Volume {
  const origins = originsOf(pages);
  const slice = { from: startOfFile, origins, unreadPages: 0, indexPages: [], cover: [], sharedStamps: [] };
  const layoutOf = (own: PageModel[]): Layout => layOut({ info: { ...info, slice }, pages: own });
  const [front, back] = [layoutOf(pages.slice(0, t.indexPages)), layoutOf(pages.slice(-t.indexPages))];
  const [frontText, backText] = [rowTextOf(front), rowTextOf(back)];
  const frontRows = frontText.rows.slice(0, frontMatterEnd(frontText));
  const byPage = Map.groupBy(frontRows, ({ lines }) => lines[0].page);
  const coverLines = front.lines.filter(({ page }) => byPage.has(page) && isCover(frontText, byPage.get(page) ?? []));
  return {
    byPage: Map.groupBy(origins, ({ page }) => page),
    indexPages: [...pagesOf(front, frontRows), ...pagesOf(back, backText.rows.slice(backMatterStart(backText)))],
    cover: coverLines.map(({ text }) => text),
    stampsOn: stampReader(pages, layoutOf),
  };
}

function pagesOf({ origins }: Layout, rows: readonly TextRow[]): Set<PageOrigin> {
  return new Set(rows.flatMap(({ lines }) => origins[lines[0].page - 1] ?? []));
}
