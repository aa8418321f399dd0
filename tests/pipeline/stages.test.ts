import { describe, expect, it } from 'vitest';
import { pipeline } from '../../pipeline/pipeline.ts';
import { stageLabels } from '../../pipeline/stages/versions.ts';

describe('the way of a document', () => {
  it('goes through the stages of the house in their order', () => {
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

  it('is known by its labels to those who only look at results', () => {
    expect(stageLabels).toEqual(pipeline.stages.map(({ name, version }) => ({ name, version })));
  });
});
