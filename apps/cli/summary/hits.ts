// Prints search results with their files, and says how to get from one to its document.
import pc from 'picocolors';
import type { Found } from '#catalogue/search/search.ts';
import type { Archive } from '#operations/archive/archive.ts';
import { print } from '../terminal.ts';
import { foundText } from '../views/search-view.ts';

interface HitOptions {
  readonly public?: boolean | undefined;
  readonly ids?: boolean | undefined;
}

export async function printHits(archive: Archive, found: Found, options: HitOptions = {}): Promise<void> {
  const ids = [...found.hits, ...(found.partial ?? [])].map(({ document }) => document);
  const paths = await archive.run('documentPaths', { ids, public: options.public });
  print(foundText(found, { paths, ids: options.ids }));
  if (ids.length > 0 && !options.ids)
    print(pc.dim('\n`minutebook show FILE` shows a meeting, and `minutebook corrections facts FILE` what to correct.'));
}
