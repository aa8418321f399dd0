// Adds the annotations of the newest usable answer of a language model, and reports the newer ones that were not usable.

import { sharedLength } from '#extractors/annotations/spans.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import { issueOf } from '#extractors/assemble/issues.ts';
import { compareReadings } from '#extractors/validation/disputes/comparison.ts';
import { type ModelFailure, type ModelInput, modelInput } from '#schemas/assist/model.ts';
import type { Issue, IssueCode } from '#schemas/codes.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { draftRecord, objectionTo } from './acceptance.ts';
import { withAnsweredClosures } from './closures.ts';
import { withoutSettled } from './held-out.ts';
import { readAnswer } from './reading.ts';

export type Attempt = Exclude<ModelInput, { type: 'revert' }>;

const failureMessages: Readonly<Record<ModelFailure, string>> = {
  unreachable: 'The endpoint could not be reached. Check --model-url and that the server is running.',
  timeout: 'The model did not answer in time. Raise --model-timeout, or lower --chunk-size or --jobs.',
  'rate-limited': 'The endpoint kept limiting the rate. Check your quota, or lower --jobs.',
  'http-error': 'The endpoint returned an error. Check the URL, the model name and the key.',
  'context-overflow': "Even a short part does not fit the model's context. Give the model a larger context.",
  truncated: 'The answer was cut off. Give the model a larger context or output limit.',
  refused: 'The model refused to answer. Try another model.',
  invalid: 'The answer does not follow the schema. Use a server that supports structured output.',
};

/** The answers and failures since the last revert, newest first. */
export function attemptsIn(inputs: readonly DocumentInput[]): Attempt[] {
  const all = inputs.filter(({ kind }) => kind === 'model').map(({ data }) => modelInput.parse(data));
  return all
    .slice(all.findLastIndex(({ type }) => type === 'revert') + 1)
    .filter((input) => input.type !== 'revert')
    .reverse();
}

/** For a meeting that its profile was learned from: that profile, and the facts without it. */
export interface Taught {
  readonly profile: Profile;
  readonly tagged: Annotated;
}

export function withModel(base: Draft, inputs: readonly DocumentInput[], taught?: Taught): Annotated {
  const attempts = attemptsIn(inputs);
  // A later request lacks what an earlier answer closed, so the closures of every answer hold.
  const parts = attempts.flatMap((attempt) => attempt.parts ?? []);
  return withAnsweredClosures(withNewestUsable(base, attempts, taught), parts);
}

function withNewestUsable(base: Draft, attempts: readonly Attempt[], taught?: Taught): Annotated {
  const problems: Issue[] = [];
  const reported = (input: Annotated): Annotated => {
    const issues = [...(base.issues ?? []), ...problems.slice(0, 1)];
    return problems.length === 0 ? input : { ...input, notes: { ...input.notes, issues } };
  };
  for (const attempt of attempts) {
    const result = applyAttempt(base, attempt, taught);
    if ('annotations' in result) return reported(result);
    problems.push(result);
  }
  return reported(base.input);
}

function applyAttempt(base: Draft, attempt: Attempt, taught?: Taught): Annotated | Issue {
  // A warning would lower the grade of a record whose facts have not changed.
  const issue = (code: IssueCode, message: string): Issue => issueOf(code, 'info', '', message);
  if (attempt.type === 'failure') return issue('MODEL_FAILED', failureMessages[attempt.reason]);
  const { model: name, promptVersion, parts } = attempt;
  const reading = readAnswer(base, parts);
  if (!reading)
    return issue('MODEL_STALE', `The text has changed since ${name} answered. Run minutebook assist again.`);
  const { facts, anchored, dropped, openings, privatePersons } = reading;
  const [before, after] = [draftRecord(taught ? assemble(taught.tagged) : base), draftRecord(facts)];
  const objection = objectionTo(parts, reading, before, after);
  if (objection) return issue('MODEL_REJECTED', `The answer of ${name} was not used: ${objection}.`);
  const model = {
    name,
    promptVersion,
    requests: parts.map(({ request }) => request),
    anchored,
    dropped,
    ...(privatePersons.length > 0 && { privatePersons }),
  };
  const differences = compareReadings(before, after, base.segmented.layout.text);
  // In withheld text, only the profile differs from the tagger.
  const compared = withoutSettled(differences, model.requests, taught?.profile).filter(
    ({ fact }) => !taught || sharedLength(fact.evidence, reading.ranges) > 0,
  );
  // The facts that the tagger may have missed say nothing about the model's reading.
  return { ...facts.input, notes: { ...facts.input.notes, model, compared, openings, missed: {} } };
}
