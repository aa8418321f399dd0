// Combines the metadata parts of one request. Each applies to all its files, so parts that disagree are refused.
import { isDeepStrictEqual } from 'node:util';
import { combine, conflicts, restrictionOf } from '#pipeline/stages/edits/metadata/combination.ts';
import type { FindingAid, MetadataOptions } from '#pipeline/stages/edits/metadata/finding-aid.ts';
import { openFindingAid } from '#pipeline/stages/edits/metadata/open.ts';
import type { SheetFile } from '#pipeline/stages/edits/metadata/sheet.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';

interface Sheet {
  readonly name: string;
  readonly bytes: Buffer;
}

export interface MetadataPart extends Omit<MetadataOptions, 'metadata'> {
  readonly sheet?: Sheet;
}

/** They are held in memory, and parsed again with each further part. */
const maxSheets = 10;

export class UploadMetadata {
  /** For the files that arrive next. */
  aid: FindingAid | undefined;
  /** True if some of the metadata came after a file. */
  isLate = false;
  #sheets: readonly Sheet[] = [];
  #settings: Omit<MetadataPart, 'sheet' | 'values'> = {};
  #values: Supplied | undefined;
  /** Those from before the first file, and any restriction. A later part may show that the others meant one file. */
  #certainValues: Supplied | undefined;
  #files = 0;
  #filesBeforeValues: number | undefined;
  #hasValuesPerFile = false;

  /** Throws `bad_args` for an invalid or contradictory part. Its restriction still counts. */
  async add({ sheet, values, ...settings }: MetadataPart): Promise<void> {
    this.isLate = this.#files > 0;
    const before = [this.#sheets, this.#settings, this.#certainValues];
    if (values) this.#addValues(values);
    for (const name of ['pathPattern', 'dateOrder'] as const)
      if (settings[name] !== undefined && (this.#settings[name] ?? settings[name]) !== settings[name])
        throw new MinutebookError('bad_args', `The request has two different values of "${name}". Send only one.`);
    const isNewSheet = sheet && !this.#sheets.some(({ bytes }) => bytes.equals(sheet.bytes));
    const sheets = isNewSheet ? [...this.#sheets, sheet] : this.#sheets;
    if (sheets.length > maxSheets)
      throw new MinutebookError('limit', `The request has more than ${maxSheets} metadata sheets. Combine them.`);
    const allSettings = { ...this.#settings, ...settings };
    if (isDeepStrictEqual(before, [sheets, allSettings, this.#certainValues])) return;
    this.aid = await open(sheets, { ...allSettings, values: this.#certainValues });
    this.#sheets = sheets;
    this.#settings = allSettings;
  }

  /** The sheets and settings so far, without the values. */
  get parts(): Omit<MetadataPart, 'sheet' | 'values'> & { readonly sheet: SheetFile[] | undefined } {
    return { ...this.#settings, sheet: filesOf(this.#sheets) };
  }

  /** Call before each file is accepted. */
  nextFile(): void {
    if (this.#hasValuesPerFile) throw valuesPerFile('The upload has different metadata values between its files.');
    this.#files += 1;
  }

  /** Opens `aid` anew after the last part. An upload that has failed gets only the values that are certain. */
  async reopen({ isComplete }: { readonly isComplete: boolean }): Promise<void> {
    this.aid = await open(this.#sheets, { ...this.#settings, values: isComplete ? this.#values : this.#certainValues });
  }

  #addValues(values: Supplied): void {
    const earlier = this.#values ?? {};
    if (!this.isLate || values.restricted)
      this.#certainValues = combine(this.#certainValues ?? {}, this.isLate ? restrictionOf(values) : values);
    const disputed = conflicts(earlier, values).join(', ');
    if (disputed) throw valuesPerFile(`The metadata parts of the upload disagree on ${disputed}.`);
    this.#values = combine(earlier, values);
    this.#filesBeforeValues ??= this.#files;
    if (this.#files > this.#filesBeforeValues && !isDeepStrictEqual(earlier, combine({}, values)))
      this.#hasValuesPerFile = true;
  }
}

const filesOf = (sheets: readonly Sheet[]): SheetFile[] | undefined =>
  sheets.length > 0 ? sheets.map(({ name, bytes }) => ({ name, open: () => [bytes] })) : undefined;

const open = (sheets: readonly Sheet[], options: MetadataOptions): Promise<FindingAid | undefined> =>
  openFindingAid({ ...options, metadata: filesOf(sheets) });

function valuesPerFile(problem: string): MinutebookError {
  const advice = 'Values apply to all files, so send a sheet with a row for each file, or one upload per file.';
  return new MinutebookError('bad_args', `${problem} ${advice}`);
}
