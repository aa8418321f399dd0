// What a piece of a list of people can be read as.
import type { Span } from '#extractors/text/span.ts';
import type { Piece } from './name-pieces.ts';

type BareKind =
  'title' | 'organization' | 'party' | 'address' | 'contact' | 'honour' | 'remark' | 'aside' | 'none' | 'other';

export type Reading =
  | {
      readonly kind: 'name';
      readonly piece: Piece;
      readonly prefixes: readonly Span[];
      readonly name: Span;
      readonly rest: Rest | null;
    }
  | { readonly kind: BareKind; readonly piece: Piece };

/** What follows the name inside its piece. */
export interface Rest {
  readonly kind: 'organization' | 'remark' | 'title' | 'other';
  readonly span: Span;
}
