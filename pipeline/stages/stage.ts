// Defines a stage, and chains stages into a pipeline in which each takes the output of the one before.

import type { Found } from '#extractors/annotators/annotators.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import type { CalibrationTable } from '#extractors/confidence/confidence.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import type { StageLabel } from '#pipeline/system/config/build.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { Companions, ReadDocument } from '#schemas/pages.ts';
import type { ReadingContext } from './edits/kept-scans.ts';
import type { PlannedMeeting } from './edits/plan.ts';
import type { ProfileOffer } from './profiles/offer.ts';
import type { Network } from './tagger/network.ts';

/** What passes between stages: the document and the output so far. */
export interface Carried<Content> {
  readonly original: Original;
  readonly content: Content;
}

/** Choices for one document that are not part of the configuration. */
export interface DocumentOptions extends Pick<ReadingContext, 'ocrEngine'> {
  /** The inputs of a run without a store. */
  readonly inputs?: readonly DocumentInput[] | undefined;
  /** Whether a run without a store splits volumes. The configuration hash stays that of an import. */
  readonly split?: boolean | undefined;
  /** In a volume, extracts only the meetings whose range, inputs or profile changed. */
  readonly changedOnly?: boolean | undefined;
  /** In a volume, extracts only the meeting with this id. For runs that store nothing. */
  readonly only?: string | undefined;
  /** In a volume, stores the later meetings as they finish and keeps only their summaries. */
  readonly emitEarly?: boolean | undefined;
}

/** The only I/O that a stage may use. */
export interface Context extends DocumentOptions, ReadingContext {
  /** Set for the stages that run once per meeting. */
  readonly meeting?: PlannedMeeting;
  /** The file had neither inputs nor a record when its job began. The job looks for new inputs at its end. */
  readonly isFirstReading?: boolean;
  /** Set if `read` gives pages that have passed the OCR stage before. */
  readonly isInspected?: boolean;
  /** Replaces the committed confidence weights while new ones are fitted. */
  readonly calibration?: CalibrationTable | undefined;
  /** Replaces the package's tagger while a new one is scored. */
  readonly network?: Network | undefined;
  /** The profiles of a run without a store. Otherwise the store's profiles are used. */
  readonly offer?: ProfileOffer | undefined;
  /** Is given the candidates and annotations of each meeting, for `extract --explain` and suggestions. */
  readonly onAnnotated?: ((found: Found, annotated: Annotated) => void) | undefined;
  /** Reads a PDF in the sandbox; rejects with a MinutebookError. `companions` are stored with a text. */
  read(path: string, signal: AbortSignal, companions?: Companions): Promise<ReadDocument>;
  /** Called as each stage starts, which in a volume is several times per meeting. */
  readonly onProgress?: (() => void) | undefined;
}

export interface Stage<Input, Output> extends StageLabel, UnlabelledStage<Input, Output> {}

/** Progress events, failures and versions count a stage without a label as part of the stage before it. */
export interface UnlabelledStage<Input, Output> {
  run(input: Input, context: Context): Output | Promise<Output>;
}

/** Stages in their order. */
export interface Pipeline<Input, Output> {
  readonly stages: readonly StageLabel[];
  /** Calls `enter` before each stage that has a label. Stops between two stages when the signal is aborted. */
  run(input: Input, context: Context, enter: (stage: string) => void): Promise<Output>;
  to<Next>(stage: UnlabelledStage<Output, Next>): Pipeline<Input, Next>;
  /** This pipeline, and then all stages of another. */
  join<Next>(rest: Pipeline<Output, Next>): Pipeline<Input, Next>;
}

/** A pipeline of one stage, to be extended with `to`. */
export function startWith<Input, Output>(first: Stage<Input, Output>): Pipeline<Input, Output> {
  return pipelineOf([first], (input, context, enter) => step(first, input, context, enter));
}

export type PureStage<Input, Output> = Stage<Carried<Input>, Carried<Output>>;

/** A stage without I/O. */
export function pure<Input, Output>(
  label: StageLabel,
  change: (content: Input, original: Original, context: Pick<Context, 'build' | 'calibration' | 'meeting'>) => Output,
): PureStage<Input, Output> {
  return {
    ...label,
    run: ({ original, content }, context) => ({ original, content: change(content, original, context) }),
  };
}

/** Keeps the last output of a `changedOnly` run, so that a series of corrections reads and lays out its volume once. */
export function reusedForUpdates<Content>(
  stages: Pipeline<Original, Carried<Content>>,
  /** Identifies what else the output depends on. */
  variantOf: (original: Original, context: Context) => Promise<string>,
): Pipeline<Original, Carried<Content>> {
  let last: { readonly key: string; readonly content: Content } | null = null;
  return pipelineOf(stages.stages, async (original, context, enter) => {
    if (!context.changedOnly) return stages.run(original, context, enter);
    const { store, build } = context;
    // Another store may have read the same file with another OCR engine.
    const key = `${store.place} ${original.sha256} ${build.version} ${await variantOf(original, context)}`;
    if (last?.key !== key) last = null;
    last ??= { key, content: (await stages.run(original, context, enter)).content };
    return { original, content: last.content };
  });
}

export function pipelineOf<Input, Output>(
  stages: readonly StageLabel[],
  run: Pipeline<Input, Output>['run'],
): Pipeline<Input, Output> {
  return {
    stages,
    run,
    to: (stage) =>
      pipelineOf(isLabelled(stage) ? [...stages, stage] : stages, async (input, context, enter) =>
        step(stage, await run(input, context, enter), context, enter),
      ),
    join: (rest) =>
      pipelineOf([...stages, ...rest.stages], async (input, context, enter) =>
        rest.run(await run(input, context, enter), context, enter),
      ),
  };
}

const isLabelled = (stage: object): stage is StageLabel => 'name' in stage;

async function step<Input, Output>(
  stage: UnlabelledStage<Input, Output>,
  input: Input,
  context: Context,
  enter: (stage: string) => void,
): Promise<Output> {
  context.signal.throwIfAborted();
  if (isLabelled(stage)) {
    enter(stage.name);
    context.onProgress?.();
  }
  return stage.run(input, context);
}
