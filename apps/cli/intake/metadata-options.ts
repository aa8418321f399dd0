// The options that supply metadata, and what the commands print about it.
import { Option } from 'commander';
import pc from 'picocolors';
import type { MetadataReport } from '#pipeline/stages/edits/metadata/finding-aid.ts';
import { notices, oneLine } from '../terminal.ts';
import { row } from '../views/report-view.ts';

export const pathPatternOption = (): Option =>
  new Option('--path-pattern <pattern>', "read metadata from paths, such as '{organization}/{body}/{year}/*'");

export const dateOrderOption = (): Option =>
  new Option('--date-order <order>', 'order of day and month in supplied dates such as 03/04/2019').choices([
    'dmy',
    'mdy',
  ]);

export function metadataText({ matched, restricted, freeColumns }: MetadataReport): string {
  if (matched === 0) return pc.yellow('The metadata matched no file.');
  const free = freeColumns.length > 0 ? `free columns: ${oneLine(freeColumns.join(', '), 300)}` : '';
  const rows = [
    row('with metadata', matched, pc.green, free),
    row('restricted', restricted, pc.yellow, 'withheld from public output'),
  ];
  return rows.filter(Boolean).join('\n');
}

/** Also with --quiet, because a row that was not applied may hold a restriction. */
export const metadataWarnings = (report: MetadataReport | undefined): string[] =>
  (report?.warnings ?? []).map((warning) => `${pc.yellow('warning')} ${oneLine(warning, 600)}`);

export const showWarnings = (report: MetadataReport | undefined): void => notices(metadataWarnings(report));
