// The stage versions. They are separate from the stages, so commands that only look up results need not load those.
import pdfjs from 'pdfjs-dist/package.json' with { type: 'json' };
import checksums from '../../../models/tagger/checksums.json' with { type: 'json' };
import type { StageLabel } from './build.ts';
import { engineVersion, ocrStages } from './ocr-version.ts';

/**
 * By label, in the order of the stages. Raise a version whenever the same input may give another output.
 * Labels are stored in failures and hashed into store keys, so they cannot change: `recognise` is the stage `ocr`,
 * `tag` also covers `resolve`, and `annotate` also covers `amend`.
 */
const versions = {
  intake: '1',
  read: `13 pdfjs ${pdfjs.version}`,
  judge: '5',
  recognise: `${ocrStages.current} ${engineVersion}`,
  'lay out': '29',
  split: '13',
  segment: '28',
  extract: '39',
  tag: `40 ${checksums['network.onnx']}`,
  annotate: '35',
  assemble: '36',
  validate: '26',
  emit: '4',
};

/** The label of one stage. */
export function labelOf(name: keyof typeof versions): StageLabel {
  return { name, version: versions[name] };
}

/** The labels of all stages, in their order. */
export const stageLabels: readonly StageLabel[] = Object.entries(versions).map(([name, version]) => ({
  name,
  version,
}));
