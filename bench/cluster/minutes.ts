// Writes one-page minutes that differ in council, date and business.
import { buffer } from 'node:stream/consumers';
import PQueue from 'p-queue';
import PDFDocument from 'pdfkit';
import type { Store } from '#pipeline/store/objects/store.ts';
import { completeArrivals } from '#pipeline/store/records/arrivals.ts';
import { inventedRecord, item, keep } from '#tests/catalogue/invented.ts';

const starts = ['Thorn', 'Ash', 'Mill', 'Stone', 'Raven', 'Elder', 'Wych', 'Hollow'];
const ends = ['wick', 'bury', 'field', 'combe', 'haven', 'ford', 'mere', 'stead'];
const things = ['piano', 'boiler', 'roof', 'kettle', 'clock', 'fence', 'notice board'];
const meetingsPerCouncil = 100;

export function smallMinutes(number: number): Promise<Buffer> {
  const council = Math.floor(number / meetingsPerCouncil);
  const town = `${starts[council % starts.length]}${ends[Math.floor(council / starts.length) % ends.length]}`;
  const date = new Date(Date.UTC(2010, number % meetingsPerCouncil, 1 + (council % 28)));
  const pdf = new PDFDocument({ size: 'A4', info: { CreationDate: date } });
  const heading = (text: string): unknown => pdf.moveDown().font('Helvetica-Bold').fontSize(13).text(text);
  const line = (text: string): unknown => pdf.font('Helvetica').fontSize(11).text(text);
  heading(`${town} Parish Council`);
  heading(`Minutes of the meeting held on ${date.toLocaleDateString('en-GB', { dateStyle: 'long', timeZone: 'UTC' })}`);
  line('Present: Cllr Maud Ferris (Chair), Cllr Owen Tarrant');
  heading('1. Allotments');
  line(`RESOLVED: that plot ${number + 1} be let.`);
  heading('2. Village hall');
  line(`RESOLVED: that the ${things[number % things.length]} be repaired.`);
  pdf.end();
  return buffer(pdf);
}

/** Stores the records of weekly meetings that were never read from a file. Returns their ids. */
export async function storeInvented(store: Store, length: number): Promise<string[]> {
  const records = Array.from({ length }, (_, number) => {
    const date = new Date(Date.UTC(1950, 0, 7 * number + 1)).toISOString().slice(0, 10);
    return inventedRecord({ name: `invented-${number}`, date, items: [item(1, `Grund ${number}`)] });
  });
  await new PQueue({ concurrency: 8 }).addAll(records.map((record) => () => keep(store, record)));
  await completeArrivals(store);
  return records.map(({ id }) => id);
}
