// Wraps every constraint, row of the outcome table and step for sums, so that a benchmark can see which ones act and can run without one.
import { answerRows, askRows } from '#extractors/annotations/outcome-table.ts';
import { sumSteps } from '#extractors/assemble/details/amounts/steps.ts';
import { attachmentConstraints } from '#extractors/resolve/attachments/attachments.ts';
import { attendeeConstraints } from '#extractors/resolve/attendees/attendees.ts';
import { decisionConstraints } from '#extractors/resolve/decisions/decisions.ts';
import { headingConstraints } from '#extractors/resolve/headings/headings.ts';
import { voteConstraints } from '#extractors/resolve/votes/votes.ts';

type AnyConstraint = (readings: readonly unknown[], context: unknown) => readonly unknown[];

const tables = {
  attendee: attendeeConstraints,
  heading: headingConstraints,
  vote: voteConstraints,
  decision: decisionConstraints,
  attachment: attachmentConstraints,
  sum: sumSteps,
} as unknown as Record<string, Record<string, AnyConstraint>>;

export interface Switches {
  /** The wrapped constraints, as `TABLE.NAME`. */
  readonly names: readonly string[];
  /** Those of them that are still to be measured. */
  readonly measured: Set<string>;
  /** A constraint adds its name here when it adds, changes or drops a reading. */
  readonly acted: Set<string>;
  /** The constraints named here are skipped. */
  readonly off: Set<string>;
}

/** Wraps the constraints whose name matches. It changes the tables for the rest of the process, so call it once. */
export function installSwitches(pattern: RegExp): Switches {
  const [names, acted, off] = [[] as string[], new Set<string>(), new Set<string>()];
  for (const [role, table] of Object.entries(tables))
    for (const [key, constraint] of Object.entries(table)) {
      const name = `${role}.${key}`;
      if (!pattern.test(name)) continue;
      names.push(name);
      table[key] = (readings, context) => {
        if (off.has(name)) return readings;
        const [before, after] = [new Set(readings), constraint(readings, context)];
        // A step for sums returns only those that it has judged.
        const hasDropped = role !== 'sum' && after.length !== before.size;
        if (hasDropped || after.some((each) => !before.has(each))) acted.add(name);
        return after;
      };
    }
  for (const rows of [answerRows, askRows] as Record<string, (typeof askRows)[string]>[])
    for (const [key, row] of Object.entries(rows)) {
      const name = `outcome.${key}`;
      if (!pattern.test(name)) continue;
      names.push(name);
      rows[key] = (proposal, answer) => {
        const outcome = off.has(name) ? undefined : row(proposal, answer);
        if (outcome) acted.add(name);
        return outcome;
      };
    }
  return { names, measured: new Set(names), acted, off };
}
