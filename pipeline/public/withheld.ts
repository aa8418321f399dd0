// Decides which parts of a record the public view withholds.
import type { Reason } from '../../extractors/access/withheld.ts';

/** Holds no text from the document, so the list can be published. */
export interface Withheld {
  readonly document: string;
  readonly type: 'document' | 'item' | 'attachment';
  readonly id: string;
  readonly page: number | null;
  readonly reason: Reason;
  /** The pages for which it is withheld, because they were not checked for blacked-out words. */
  readonly uncheckedPages?: readonly number[];
  /** It is withheld until it is extracted again. */
  readonly outdated?: true;
}
