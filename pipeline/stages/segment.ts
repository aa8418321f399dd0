// Stage: splits the text into the header, the items with their sections, and the closing.

import type { Layout } from '../../extractors/layout/model.ts';
import { prepareText } from '../../extractors/prepared-text.ts';
import type { Segmented } from '../../extractors/segment/model.ts';
import { segment as segmentLayout } from '../../extractors/segment/segment.ts';
import { type PureStage, pure } from './stage.ts';
import { labelOf } from './versions.ts';

export const segment: PureStage<Layout, Segmented> = pure(labelOf('segment'), (layout) =>
  segmentLayout(prepareText(layout)),
);
