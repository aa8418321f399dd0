// Lists the pages whose text is partly garbled, where a mask or a closure may be missed. The review app uses this module too.
import type { MinutesRecord } from '#schemas/record.ts';

export function garbledPages({ issues, extraction }: Pick<MinutesRecord, 'issues' | 'extraction'>): number[] {
  const paths = new Set(issues.map(({ path }) => path));
  return extraction.pages.flatMap(({ number }, i) => (paths.has(`/extraction/pages/${i}/garbled`) ? number : []));
}
