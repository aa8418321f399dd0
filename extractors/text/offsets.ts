// The span type, apart from span.ts so that modules below the layout can use it.

/** UTF-16 offsets into the canonical text, end exclusive. */
export interface Span {
  readonly start: number;
  readonly end: number;
}
