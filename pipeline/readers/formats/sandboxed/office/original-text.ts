// The text of a file before its conversion, as far as it is needed to check that conversion. It never reaches a record.

export interface OriginalRun {
  readonly text: string;
  /** It is hidden, deleted or moved away, so a reader does not see it. */
  readonly isConcealed: boolean;
}

export interface OriginalText {
  readonly body: readonly OriginalRun[];
  /** Headers, footers, notes, text boxes and list numbers, of which a conversion may lack some. */
  readonly asides: readonly OriginalRun[];
  /** A concealed object has text that is stored apart from it, such as the choices of a drop-down field. */
  readonly concealsObject: boolean;
}

export const dropDownField = /FORMDROPDOWN/i;
