// Stage: splits the text into the header, the items with their sections, and the closing.

import { isSaidMinutes, metadataIn, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { prepareText } from '#extractors/outline/prepared-text.ts';
import { segment as segmentLayout } from '#extractors/outline/segment.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import { type PureStage, pure } from './stage.ts';

export const segment: PureStage<Layout, Segmented> = pure(labelOf('segment'), (layout, _original, { meeting }) =>
  segmentLayout(prepareText(layout, { isSaidMinutes: isSaidMinutes(suppliedBy(metadataIn(meeting?.inputs ?? []))) })),
);
