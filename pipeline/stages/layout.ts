// Stage: finds lines, columns, tables and running headers, and writes the canonical text.
import { layOut } from '#extractors/layout/lay-out.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { type PureStage, pure } from './stage.ts';

export const layout: PureStage<ReadDocument, Layout> = pure(labelOf('lay out'), layOut);
