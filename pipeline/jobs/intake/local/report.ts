import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import type { ProfileUsage } from '#pipeline/stages/profiles/usage.ts';
import {
  type FailureGroup,
  failureGroups,
  type NamedSummary,
  type Quality,
  qualityOf,
} from '#pipeline/store/records/quality.ts';

export interface Report extends Quality {
  readonly failed: number;
  readonly failures: readonly FailureGroup[];
  /** Had their record in the store before. */
  readonly known: number;
  readonly duplicates: readonly { readonly name: string; readonly of: string }[];
  /** Not done because the run was interrupted or the store gave way. */
  readonly left: number;
  /** Only if there were profiles to select from. */
  readonly profiles?: ProfileUsage;
  /** Only if files were split: how many, and into how many meetings. */
  readonly volumes?: { readonly files: number; readonly meetings: number };
}

/** The report on a run that was to work through `total` files. */
export function reportOn(outcomes: readonly Outcome[], total: number): Report {
  const withStatus = (status: Outcome['status']) => outcomes.filter((outcome) => outcome.status === status);
  const failed = withStatus('failed');
  const volumes = outcomes.flatMap(({ summary }) => summary?.meetings ?? []);
  return {
    ...qualityOf(outcomes.flatMap(namedSummary)),
    failed: failed.length,
    failures: failureGroups(
      failed.flatMap(({ source, fault }) => (fault ? [{ name: source.relative, ...fault }] : [])),
    ),
    known: withStatus('known').length,
    duplicates: withStatus('duplicate').map(duplicate),
    left: withStatus('stopped').length + total - outcomes.length,
    ...(volumes.length > 0 && {
      volumes: { files: volumes.length, meetings: volumes.reduce((sum, count) => sum + count) },
    }),
  };
}

/** The name of the document's profile: null if it matched none, undefined if the run made no selection for it. */
export function profileOfOutcome({ summary, knownProfile }: Outcome): string | null | undefined {
  return summary === null ? knownProfile : (summary.profile?.name ?? null);
}

function namedSummary({ id, source, summary }: Outcome): NamedSummary[] {
  return id === null || summary === null ? [] : [{ id, name: source.relative, summary }];
}

function duplicate({ source, duplicateOf }: Outcome): { name: string; of: string } {
  return { name: source.relative, of: duplicateOf?.relative ?? '' };
}
