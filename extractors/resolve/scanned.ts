// Tells where the constraints for scans apply.
import { linesIn } from '../layout/evidence.ts';
import type { Layout } from '../layout/model.ts';
import { isScan } from '../layout/scans/scan.ts';
import type { Span } from '../text/span.ts';

/** True if the span begins on a scanned page. */
export function isScanned(layout: Layout, span: Span): boolean {
  const page = layout.pages[(linesIn(layout, span)[0]?.page ?? 0) - 1];
  return page !== undefined && isScan(page);
}
