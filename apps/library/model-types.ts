// The library's public types for the language model. See docs/assist.md.

import type { AnswerProgress, CitedAnswer } from '#schemas/assist/answer.ts';

export type { AnswerProgress, CitedAnswer };

export interface AskOptions
  extends Omit<ModelOptions, 'modelReads' | 'learnProfiles' | 'transcribe' | 'dryRun' | 'chunkSize'> {
  readonly model: string;
  /** Answers only from the minutes of this organization. */
  readonly organization?: string;
  /** For a follow-up question: `thread` of the previous answer. */
  readonly earlier?: CitedAnswer['thread'];
  /** Called before each request to the model. */
  readonly onProgress?: (progress: AnswerProgress) => unknown;
}

export interface ModelOptions {
  /** The model's name at the endpoint. Without it, nothing is sent. */
  readonly model?: string;
  /** A name that `--provider` takes, instead of `modelUrl`. */
  readonly provider?: string;
  /** The base URL of an OpenAI-compatible API. Default: MINUTEBOOK_MODEL_URL. */
  readonly modelUrl?: string;
  /** Default: MINUTEBOOK_MODEL_KEY. */
  readonly modelKey?: string;
  /** Required in an archive. Default for `extract` and `dryRun`: `all`. */
  readonly modelReads?: 'all' | 'sample' | 'doubtful';
  /** Learns profiles from the answers, which also change other meetings. `sample` always does. */
  readonly learnProfiles?: boolean;
  /** Sends scanned pages as images, which cannot be filtered for closed business. */
  readonly transcribe?: 'unreadable' | 'all';
  /** Reads offline and estimates the tokens. Nothing is sent. */
  readonly dryRun?: boolean;
  /** Of a million tokens, in any currency. */
  readonly price?: { readonly input: number; readonly output: number };
  /** Needs `price`. */
  readonly maxCost?: number;
  readonly maxTokens?: number;
  /** Seconds to wait for an answer. */
  readonly modelTimeout?: number;
  /** Added to each request; null removes a parameter. */
  readonly modelParameters?: Readonly<Record<string, unknown>>;
  /** Characters of text per request. */
  readonly chunkSize?: number;
  /** Also sends closed items, restricted documents and identity numbers. */
  readonly sendConfidential?: boolean;
}

export interface ModelReport {
  readonly selected: number;
  /** Documents that `modelReads` left to the offline reader. */
  readonly notSent: number;
  readonly documents: Readonly<
    Partial<Record<'applied' | 'unchanged' | 'rejected' | 'failed' | 'withheld' | 'waiting', number>>
  >;
  /** Facts on which the model and the offline reader differ, and that nobody has decided. */
  readonly disputes: number;
  /** The documents whose answer is from an earlier version and gives no topics, with an estimate for `askAgain`. */
  readonly earlierAnswers?: { readonly documents: number; readonly inputTokens: number; readonly outputTokens: number };
  /** Only with `transcribe`. */
  readonly pages?: Readonly<Record<'transcribed' | 'refused' | 'withheld' | 'waiting', number>>;
  readonly usage: { readonly requests: number; readonly inputTokens: number; readonly outputTokens: number };
  /** Only with `price`. */
  readonly cost?: number | undefined;
  /** The first few. */
  readonly problems: readonly { readonly id: string; readonly message?: string }[];
  /** Why the run ended early. In an archive, the same call resumes it. */
  readonly stop: 'budget' | 'endpoint' | 'interrupted' | null;
  readonly taught?: {
    readonly templates: readonly {
      readonly name: string;
      readonly documents: number;
      readonly read: number;
      /** With the model on held-out documents, from 0 to 1: without the profile, and with it. */
      readonly agreementBefore: number | null;
      readonly agreement: number | null;
      readonly applied: boolean;
    }[];
  };
}
