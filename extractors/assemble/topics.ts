// Gives a decision of business the topic that a language model or a reviewer has stated. Nothing else guesses one.
import type { Decision } from '#schemas/record.ts';
import type { Topic } from '#schemas/topic.ts';
import { type FactAnnotation, originalOf } from '../annotations/annotation.ts';
import { markCorrected } from './typed-values.ts';

/** The latest correction that mentions the topic decides, and else the model. */
export function topicOf(annotation: FactAnnotation | undefined): Topic | undefined {
  if (annotation?.role !== 'decision') return undefined;
  const typed = annotation.values?.topic;
  if (typed !== undefined) return typed ?? undefined;
  return annotation.amends ? topicOf(annotation.amends) : annotation.topic;
}

export function withTopic(decision: Decision, annotation: FactAnnotation | undefined): Decision {
  if (annotation?.role !== 'decision' || decision.kind !== 'business') return decision;
  const topic = topicOf(annotation);
  const marked = topic === originalOf(annotation).topic ? decision : markCorrected(decision, 'decision', { topic });
  return topic ? { ...marked, topic } : marked;
}
