// Holds back the scans of an import while the user is offered the OCR models.
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import {
  availableEngine,
  type EngineChoice,
  wouldUseModels,
} from '#pipeline/system/config/ocr-models/engine-choice.ts';
import type { Result, Task } from './result.ts';

/** Resolves when the user has downloaded the models or declined, or has not answered in time. */
export type ModelsOffer = () => Promise<void>;

type Run = (task: Task) => Promise<Result>;

/** All tasks of the returned function get the same engine, and `offer` is made once at most. */
export function withOneEngine(run: Run, configuration: Configuration, offer?: ModelsOffer): Run {
  let ocrEngine: EngineChoice = offer && wouldUseModels(configuration) ? 'ask' : availableEngine(configuration);
  let answered: Promise<void> | undefined;
  return async (task) => {
    const result = await run({ ...task, ocrEngine });
    if (!result.needsEngine) return result;
    answered ??= offer?.().then(() => {
      ocrEngine = availableEngine(configuration);
    });
    await answered;
    return run({ ...task, ocrEngine });
  };
}
