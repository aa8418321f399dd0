// Inputs for the tests against real search engines.
import fs from 'node:fs';
import { PDFDocument } from '@cantoo/pdf-lib';

/** The fields of an item in the strict mapping of release 0.15.0. */
const releasedFields =
  `id document item language kind approval organization body date year number order title classification
  public caseNumber references text decisions outcomes results yes no abstain movers voters attachments attachmentReferences
  referredTo keywords mentionedPeople mentionedOrganizations mentionedPlaces pageStart pageEnd file path shelfMark sourceUrl
  meetings meetingItems uncertainOutcomes transcribedBy stemmed`.split(/\s+/);
export const asReleased = <Fields extends object>(fields: Fields, more: readonly string[] = []) =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => [...releasedFields, ...more].includes(name))) as Fields;

export const addedIn016 = 'decisionKinds organizationName bodyName bodyId bodyIds superseded dateNumber'.split(' ');

export async function volumeOf(...goldens: string[]): Promise<Uint8Array> {
  const volume = await PDFDocument.create();
  for (const name of goldens) {
    const part = await PDFDocument.load(
      fs.readFileSync(new URL(`../../../fixtures/golden/${name}/source.pdf`, import.meta.url)),
    );
    for (const page of await volume.copyPages(part, part.getPageIndices())) volume.addPage(page);
  }
  return volume.save();
}
