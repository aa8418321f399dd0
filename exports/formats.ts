// All formats of export, by name.

import { akomaNtoso } from './akoma-ntoso/akoma-ntoso.ts';
import { bagit } from './bagit/bagit.ts';
import { csv } from './csv/csv-tables.ts';
import type { ExportFormat, FormatTraits } from './format.ts';
import { meilisearch } from './meilisearch/meilisearch.ts';
import { ndjson } from './ndjson/ndjson.ts';
import { workbook } from './office/workbook.ts';
import { oparl } from './oparl/oparl.ts';
import { opensearch } from './opensearch/opensearch.ts';
import { page } from './page/page.ts';
import { parquet } from './parquet/parquet.ts';
import { pdf } from './pdf/pdf.ts';
import { popolo } from './popolo/popolo.ts';
import { typesense } from './typesense/typesense.ts';

export const exportFormats: readonly ExportFormat[] = [
  csv,
  parquet,
  workbook,
  ndjson,
  opensearch,
  meilisearch,
  typesense,
  popolo,
  akomaNtoso,
  oparl,
  pdf,
  page,
  bagit,
];

/** It has a writer of its own, because it is updated in place. */
const datasetFormat: FormatTraits = {
  name: 'json',
  summary: 'the dataset: a JSON file for each meeting, with schemas, tables and changes; `update` keeps it current',
  refuses: { since: 'A dataset is updated in place, and its changes/ says what is new. Leave out --since.' },
};

export const allFormats: readonly FormatTraits[] = [datasetFormat, ...exportFormats];
