import { describe, expect, it } from 'vitest';
import { pipeline } from '#pipeline/pipeline.ts';
import { stageLabels } from '#pipeline/system/config/stage-versions.ts';

describe('the pipeline', () => {
  it('keeps the released stage labels, in order', () => {
    expect(pipeline.stages.map(({ name }) => name)).toEqual([
      'intake',
      'read',
      'judge',
      'recognise',
      'lay out',
      'split',
      'segment',
      'extract',
      'tag',
      'annotate',
      'assemble',
      'validate',
      'emit',
    ]);
  });

  it('has the labels from which store keys are derived', () => {
    expect(stageLabels).toEqual(pipeline.stages.map(({ name, version }) => ({ name, version })));
  });
});
