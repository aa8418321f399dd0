// Finds the running headers, footers, watermarks and columns of a page that meetings share. They apply to each of the meetings.
import type { PageModel } from '#schemas/pages.ts';
import type { Layout, PageBands, PageStamp } from '../layout/model.ts';
import { splitThresholds as t } from './thresholds.ts';

export interface SharedPages {
  readonly stampsOn: (page: number) => PageStamp[];
  readonly bandsOn: (page: number) => PageBands[];
}

/** Returns lookups by PDF page. Pages are laid out in groups and on demand, which bounds time and memory. */
export function sharedPages(pages: readonly PageModel[], layoutOf: (pages: PageModel[]) => Layout): SharedPages {
  const groups = new Map<number, { stamps: PageStamp[]; bands: PageBands[] }>();
  const groupOf = (page: number) => {
    const index = pages.findIndex(({ number }) => number === page);
    const start = Math.max(0, Math.min(index - (index % t.stampPages), pages.length - t.stampPages));
    const known = groups.get(start);
    if (known) return known;
    const layout = layoutOf(pages.slice(start, start + t.stampPages));
    const group = { stamps: stampsIn(layout), bands: bandsIn(layout) };
    groups.set(start, group);
    return group;
  };
  return {
    stampsOn: (page) => groupOf(page).stamps.filter((stamp) => stamp.page === page),
    bandsOn: (page) => groupOf(page).bands.filter((own) => own.page === page),
  };
}

function bandsIn({ bands, origins }: Layout): PageBands[] {
  return origins.map(({ page, side }, i) => ({ page, side, bands: bands.get(i + 1) ?? [] }));
}

function stampsIn({ furniture, origins }: Layout): PageStamp[] {
  return furniture
    .filter(({ kind }) => kind !== 'footnote' && kind !== 'struck')
    .map(({ kind, line }) => ({
      kind,
      text: line.text,
      baseline: line.baseline,
      page: origins[line.page - 1]?.page ?? line.page,
    }));
}
